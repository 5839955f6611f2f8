// Takes the pictures in docs/pictures: the film of the README, and those of the guides.
// `node tools/screenshot.mjs [NAME…]` takes only the named ones of `PICTURES`.

import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { ROOT, start } from "../support/site.mjs";
import { button, choose, dropFiles, fromMenu, goTo, link, loaded, openCard, seek, stand, state, step, tab, words, write } from "../support/user.mjs";

/** The longest motion on the stage takes 1.5 s. */
const SETTLED_MS = 1_700;
const FRAME_MS = 150;
/** The film begins before the partition, and ends after the repair. */
const FILM_US = { from: 195_000, to: 900_000 };
const FILM_COLOURS = 95;
const PHOTO_COLOURS = 128;
const LAPTOP = { viewport: { width: 1366, height: 650 }, colorScheme: "light" };
const PROJECTOR = { width: 1280, height: 720 };
/** Narrow, so that its words can be read in the README. */
const FILM_WINDOW = { width: 1200, height: 620 };
const FILM = `title = "Two clients, and two leaders"
until = "1200ms"
step = [
  { at = "0ms", timeout = "S1" },
  { at = "100ms", request = { put = "city", value = "Rome", beside = "S1" } },
  { at = "200ms", partition = [["S1", "S2"], ["S3", "S4", "S5"]] },
  { at = "230ms", request = { put = "city", value = "Paris", beside = "S1" } },
  { at = "600ms", request = { put = "city", value = "Berlin", beside = "S4" } },
  { at = "800ms", heal = true },
]`;
const CRASH = `title = "The leader crashes"
until = "2s"
[[step]]
at = "400ms"
put = { key = "x", value = "1" }
[[step]]
at = "600ms"
crash = "leader"
`;

const LINKS = `title = "Four kinds of link"
until = "2s"
step = [
  { at = "500ms", cut = { between = ["S1", "S3"] } },
  { cut = { from = "S4", to = "S5" } },
  { link = { between = ["S1", "S2"], latency = "60ms" } },
  { at = "520ms", intermittent = { between = ["S2", "S3"], period = "200ms" } },
]`;
const PROXY = `title = "The proxy looks for the leader"
nodes = 3
until = "2s"
step = [
  { auto_retry = true },
  { proxy = { reads = "followers" } },
  { at = "400ms", request = { put = "x", value = "1", beside = "S3" } },
  { at = "590ms", crash = "S3" },
  { at = "600ms", request = { put = "x", value = "2", beside = "S3" } },
]`;

const { open, close } = await start();
const file = (name) => path.join(ROOT, "docs", "pictures", name);

/** Each frame has only the pixels that differ from the frame before it, which keeps the file small. */
function gif(frames) {
  const { width, height } = frames[0];
  const sample = Buffer.concat(frames.filter((_, place) => place % 20 === 0).map(({ data }) => data));
  const palette = gifenc.quantize(new Uint8Array(sample), FILM_COLOURS);
  const [encoder, transparentIndex] = [gifenc.GIFEncoder(), palette.length];
  let before;
  for (const [place, { data, delay }] of frames.entries()) {
    const pixels = gifenc.applyPalette(new Uint8Array(data), palette);
    const changed = pixels.map((colour, at) => (before?.[at] === colour ? transparentIndex : colour));
    const first = place === 0 ? { palette: [...palette, [0, 0, 0]] } : {};
    encoder.writeFrame(changed, width, height, { ...first, delay, transparent: true, transparentIndex, dispose: 1 });
    before = pixels;
  }
  encoder.finish();
  return encoder.bytes();
}

/** The animations of the style sheets do not follow the page's clock by themselves. */
function advanceAnimations(milliseconds) {
  for (const animation of document.getAnimations()) {
    const before = animation.playState === "running" ? 0 : animation.currentTime;
    animation.pause();
    animation.currentTime = before + milliseconds;
  }
}

async function film(page) {
  await page.setViewportSize(FILM_WINDOW);
  await stand(page, FILM_US.from, FILM);
  await page.mouse.move(0, 0);
  await sleep(SETTLED_MS);

  // The page's clock advances only between frames, so a slow machine makes the same film.
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 5_000);
  const frames = [];
  await page.evaluate(() => window.flotilla.play());
  while ((await state(page)).simulated_us < FILM_US.to) {
    await page.clock.runFor(FRAME_MS);
    await page.evaluate(advanceAnimations, FRAME_MS);
    frames.push({ ...PNG.sync.read(await page.screenshot()), delay: FRAME_MS });
  }
  await writeFile(file("flotilla.gif"), gif(frames));
}

/** Fewer colours halve the size of the file. */
function withFewerColours(screenshot) {
  const picture = PNG.sync.read(screenshot);
  const pixels = new Uint8Array(picture.data);
  const palette = gifenc.quantize(pixels, PHOTO_COLOURS);
  gifenc.applyPalette(pixels, palette).forEach((colour, at) => picture.data.set(palette[colour], at * 4));
  return PNG.sync.write(picture, { colorType: 2, filterType: 0, deflateStrategy: 0 });
}

async function photograph(page, name) {
  await page.evaluate(() => document.fonts.ready);
  await page.mouse.move(0, 0);
  await sleep(SETTLED_MS);
  await writeFile(file(`${name}.png`), withFewerColours(await page.screenshot()));
}

async function lesson(page) {
  await openCard(page, "longest-log/best-log");
  await photograph(page, "lesson");
}

async function challenge(page) {
  await page.evaluate(() => (location.hash = "lesson/challenges/figure-8"));
  await button(page, "Time out: S1").click();
  for (let steps = 0; steps < 4; steps += 1) await step(page);
  await button(page, "Write: S1").click();
  await photograph(page, "challenge");
}

async function exam(page) {
  await goTo(page, words.exam);
  await button(page, /^S5 \d votes/).hover();
  await photograph(page, "exam");
}

/** The leader is cut off from the majority, and its card explains that. */
async function partition(page) {
  await page.evaluate(() => window.flotilla.pause());
  await seek(page, 400_000);
  const { leader } = await state(page);
  await button(page, words.partition).click();
  await button(page, words.apply).click();
  await write(page, "x", "1");
  await stand(page, 560_000);
  await choose(page, leader, words.askWhy);
  await photograph(page, "partition");
}

async function links(page) {
  await stand(page, 620_000, LINKS);
  await photograph(page, "links");
}

async function proxy(page) {
  await stand(page, 608_000, PROXY);
  await photograph(page, "proxy");
}

async function regions(page) {
  await page.evaluate(() => (location.hash = "lab/regions"));
  await button(page, /^Oregon/).waitFor();
  await stand(page, 1_520_000);
  await write(page, "x", "1");
  await stand(page, 1_995_000);
  await photograph(page, "regions");
}

/** The numbers are those of the table in docs/lab.md. */
async function lab(page) {
  await page.evaluate(() => window.flotilla.pause());
  await seek(page, 400_000);
  await choose(page, "S1", "Slow disk: 50 ms per write");
  await button(page, words.partition).click();
  await button(page, words.apply).click();
  await write(page, "x", "1");
  await stand(page, 520_000);
  await button(page.locator(".words"), words.whyNobody).click();
  await page.locator(".details").waitFor();

  const parts = [".words button.why", ".view-choice > .tabs", ".effect", ".details > .tabs", ".operation-form", ".play"];
  for (const [place, part] of parts.entries()) {
    const { x, y, height } = await page.locator(part).boundingBox();
    const style = `position: fixed; z-index: 9; left: ${x - 23}px; top: ${y + height / 2 - 11}px; width: 22px; border-radius: 50%;
      background: var(--accent); color: white; font-weight: 600; line-height: 22px; text-align: center`;
    await page.evaluate(([number, style]) => {
      const label = document.body.appendChild(document.createElement("div"));
      label.textContent = number;
      label.style.cssText = style;
    }, [place + 1, style]);
  }
  await photograph(page, "lab");
}

/** The pointer holds a timer in the band of a split vote. */
async function timers(page) {
  await stand(page, 400_000);
  await write(page, "x", "1");
  await stand(page, 1_000_000);
  await button(page, words.crashLeader).click();
  await stand(page, 1_040_000);
  await tab(page, words.timers).click();
  for (const handle of await page.locator(".timer-handle").all()) {
    await handle.click();
    await page.locator(".timer-strip").waitFor();
    const [band] = await page.locator(".timer-strip .is-split").all();
    if (!band) continue;

    const { x, y, width, height } = await handle.boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move((await band.boundingBox()).x + 2, y + height / 2);
    await sleep(SETTLED_MS);
    return writeFile(file("timers.png"), withFewerColours(await page.screenshot()));
  }
  throw new Error("no timer has a band");
}

async function metrics(page) {
  await stand(page, 400_000);
  await tab(page, words.metrics).click();
  await button(page, words.beginLoad).click();
  await stand(page, 1_500_000);
  await button(page, words.crashLeader).click();
  await stand(page, 2_900_000);
  await photograph(page, "metrics");
}

async function rules(page) {
  await page.evaluate(() => (location.hash = "rules/forget-vote/verdict"));
  await page.locator(".rules-verdict .is-unsafe").first().waitFor();
  await photograph(page, "rules");
}

async function yourRaft(page) {
  await dropFiles(page, ["recording.txt", await readFile(path.join(ROOT, "tests/stored/files/recorded-vote.txt"), "utf8")]);
  await page.locator(".likely-cause").waitFor();
  await photograph(page, "your-raft");
}

async function grading(page) {
  await goTo(page, words.teach);
  await link(page, "Start grading").click();
  const names = ["stop-commits.toml", "stop-commits-class.csv"];
  const texts = await Promise.all(names.map((name) => readFile(path.join(ROOT, "tests/stored/files", name), "utf8")));
  await dropFiles(page, ...names.map((name, place) => [name, texts[place]]));
  await page.locator(".grades .graded").first().waitFor();
  await photograph(page, "grading");
}

async function spacetime(page) {
  await page.setViewportSize({ width: 1490, height: 650 });
  await stand(page, 850_000, await readFile(path.join(ROOT, "tests/data/two-leaders-and-repair.toml"), "utf8"));
  await tab(page, words.spacetime).click();
  await photograph(page, "spacetime");
}

/** An isolated follower returns, with and without PreVote. */
async function whatIf(page) {
  await page.evaluate(() => window.flotilla.pause());
  await seek(page, 400_000);
  await choose(page, "S1", words.isolate);
  await stand(page, 1_900_000);
  await button(page, words.heal).click();
  await button(page, words.whatIf).click();
  await button(page, "With PreVote").click();
  await button(page, /^All differences/).waitFor();
  await photograph(page, "what-if");
}

async function presentation(page) {
  await page.setViewportSize(PROJECTOR);
  await stand(page, 0, CRASH);
  await fromMenu(page, words.prepare);
  const stops = [[590_000, "x=1 is committed. Now the leader crashes."], [1_000_000, "The new leader has x=1, too."]];
  for (const [place, [at, caption]] of stops.entries()) {
    await seek(page, at);
    await button(page, /^Add a stop at/).click();
    await page.getByRole("textbox", { name: `Caption of stop ${place + 1}` }).fill(caption);
  }
  await button(page, words.present).last().click();
  await photograph(page, "presentation");
}

const PICTURES = {
  film, lesson, challenge, exam, partition, links, proxy, regions, lab, timers, metrics, spacetime, whatIf, presentation,
  rules, yourRaft, grading,
};

const asked = process.argv.slice(2);
for (const name of asked.length > 0 ? asked : Object.keys(PICTURES)) {
  const { page } = await open(LAPTOP);
  await loaded(page);
  await PICTURES[name](page);
  await page.close();
}
await close();
