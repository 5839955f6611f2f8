// Plays the built page under a controlled clock, saves its frames as one contact sheet, and prints when each headline came.
// The film is the same on a fast and a slow machine.
//
//   node tools/film.mjs write.png --from 500 --press 0:Write --seconds 13
//   node tools/film.mjs figure-7.png --scenario ../../examples/scenarios/figure_7.toml --every 1.5 --seconds 30

import { readFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { start } from "../support/site.mjs";
import { button, loaded } from "../support/user.mjs";

const TICK_MS = 50;
const SHEET_WIDTH = 2000;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    // A scenario file. Without one, the film shows the run of the address.
    scenario: { type: "string" },
    address: { type: "string", default: "" },
    // The simulated time at which the film begins, in ms.
    from: { type: "string", default: "0" },
    // "SECOND:NAME" presses the button whose name begins so. The option may repeat.
    press: { type: "string", multiple: true, default: [] },
    // The real seconds of the whole film, and between two frames.
    seconds: { type: "string", default: "12" },
    every: { type: "string", default: "1" },
    columns: { type: "string", default: "3" },
    window: { type: "string", default: "1366x650" },
    dark: { type: "boolean", default: false },
    "reduced-motion": { type: "boolean", default: false },
  },
});
if (positionals.length !== 1) throw new Error("Name the one PNG file to write, as in: node tools/film.mjs film.png");

const millis = (seconds) => TICK_MS * Math.round((1000 * Number(seconds)) / TICK_MS);
const presses = options.press.map((press) => {
  const [, second, name] = press.match(/^([\d.]+):(.+)$/) ?? [];
  if (!name) throw new Error(`Write a press as SECOND:NAME, such as 0:Write, and not as ${press}`);
  return { at: millis(second), name: new RegExp(`^${RegExp.escape(name)}\\b`) };
});

/** The controlled clock does not reach the animations of CSS, so each tick moves them by hand. Returns the headline. */
function advanceAnimations(step) {
  for (const animation of document.getAnimations()) {
    if (animation.playState === "running") {
      animation.pause();
      animation.currentTime = 0;
    }
    animation.currentTime += step;
    if (animation.currentTime >= animation.effect.getComputedTiming().endTime) animation.finish();
  }
  return document.querySelector(".narration")?.textContent ?? "";
}

async function openRun(site) {
  const [width, height] = options.window.split("x").map(Number);
  const { page, problems } = await site.open({
    viewport: { width, height },
    hasTouch: width < 600,
    colorScheme: options.dark ? "dark" : "light",
    reducedMotion: options["reduced-motion"] ? "reduce" : "no-preference",
    startsBlank: true,
  });
  await page.clock.install();
  await page.goto(`${site.url}#${options.address}`);
  await loaded(page);
  await page.evaluate(() => window.flotilla.pause());
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000));

  const scenario = options.scenario && (await readFile(options.scenario, "utf8"));
  await page.evaluate(
    ([scenario, from]) => {
      if (scenario) window.flotilla.load(scenario);
      window.flotilla.seek(0);
      if (from > 0) window.flotilla.run_until(from);
      window.flotilla.play();
    },
    [scenario, 1000 * Number(options.from)],
  );
  return { page, problems };
}

async function record(page) {
  const frames = [];
  let told;
  for (let now = 0; now <= millis(options.seconds); now += TICK_MS) {
    for (const { name } of presses.filter(({ at }) => at === now)) await button(page, name).first().dispatchEvent("click");
    await page.clock.runFor(TICK_MS);

    const second = `${(now / 1000).toFixed(2)} s`;
    const headline = await page.evaluate(advanceAnimations, TICK_MS);
    if (headline !== told) console.log(second.padStart(8), headline);
    told = headline;
    if (now % millis(options.every) === 0) frames.push({ second, png: await page.screenshot() });
  }
  return frames;
}

async function saveSheet(site, frames) {
  const { page } = await site.open({ viewport: { width: SHEET_WIDTH, height: 100 }, startsBlank: true });
  const figure = ({ second, png }) => `<div>${second}<img style="width:100%" src="data:image/png;base64,${png.toString("base64")}"></div>`;
  const grid = `display:grid;gap:8px;grid-template-columns:repeat(${Number(options.columns)},1fr);font:bold 16px sans-serif`;
  await page.setContent(`<body style="${grid}">${frames.map(figure).join("")}</body>`);
  await page.screenshot({ path: positionals[0], fullPage: true });
}

const site = await start();
try {
  const { page, problems } = await openRun(site);
  await saveSheet(site, await record(page));
  if (problems.length > 0) throw new Error(problems.join("\n"));
} finally {
  await site.close();
}
