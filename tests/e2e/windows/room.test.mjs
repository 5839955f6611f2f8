// How the ring, the logs and an answer share the window.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { wait } from "../support/lab.mjs";
import { misfits } from "../support/layout.mjs";
import { button, counts, drawn, everywhere, isSeen, link, node, reads, region, state, tab, words } from "../support/user.mjs";
import { coveredWords, writings } from "../support/writings.mjs";

const LAPTOP = { width: 1366, height: 650 };
const PROJECTOR = { width: 1920, height: 1080 };
const PHONES = [{ width: 390, height: 844 }, { width: 360, height: 640 }];
const STILL = { reducedMotion: "reduce", isFirstVisit: true };
const TOUCH = { hasTouch: true, isMobile: true };

const widthOf = async (page, selector) => (await page.locator(selector).boundingBox()).width;

/** Unlike `stand`, it works in every language. */
async function runUntil(page, at, scenario = undefined) {
  await page.evaluate(([at, scenario]) => {
    if (scenario) window.flotilla.load(scenario);
    window.flotilla.pause();
    window.flotilla.run_until(at);
  }, [at, scenario]);
  await drawn(page);
}

async function isReadable(page, where) {
  await eventually(async () => {
    assert.deepEqual(await coveredWords(page), [], where);
    assert.deepEqual((await writings(page)).filter(({ isCut }) => isCut), [], where);
    // A small server takes presses beyond its box.
    assert.deepEqual((await page.evaluate(misfits)).filter((problem) => !/^“S\d, .*wider/.test(problem)), [], where);
  });
}

const BROKEN_LINKS = `title = "T"
step = [
  { at = "500ms", cut = { between = ["S1", "S3"] } },
  { cut = { from = "S4", to = "S5" } },
  { link = { between = ["S1", "S2"], latency = "60ms", loss = 0.3 } },
  { intermittent = { between = ["S2", "S5"], period = "800ms" } },
]`;
const PROXY_SEARCHES = `title = "T"
nodes = 3
step = [
  { auto_retry = true },
  { proxy = { reads = "followers" } },
  { at = "590ms", crash = "S3" },
  { at = "600ms", request = { put = "x", value = "1", beside = "S3" } },
]`;

/** A write has just been committed in a cluster with so many servers in each region. */
function inRegions(...counts) {
  const names = ["Virginia", "Oregon", "Ireland", "Singapore"];
  let servers = 0;
  const tables = counts.map((count, place) => {
    const nodes = Array.from({ length: count }, () => `"S${(servers += 1)}"`);
    const latencies = names.slice(0, place).map((name, other) => `${name} = "${20 + 10 * place + other}ms"`);
    return `[[region]]\nname = "${names[place]}"\nnodes = [${nodes}]\nlatency = { ${latencies} }`;
  });
  return `title = "T"
network.latency = "1ms"
step = [{ timeout = "S1" }, { at = "585ms", request = { put = "x", value = "1", beside = "S1" } }]
${tables.join("\n")}`;
}
const REGIONS = { TWO_REGIONS: inRegions(3, 2), THREE_REGIONS: inRegions(2, 2, 1), FOUR_REGIONS: inRegions(2, 1, 1, 1) };

for (const locale of ["en", "es"]) {
  for (const [device, windows, options] of [["a large window", [LAPTOP, PROJECTOR], {}], ["a phone", PHONES, TOUCH]]) {
    walk(`no word covers another or a server on ${device}, also in a partition: ${locale}`, async (page) => {
      for (const viewport of windows) {
        await page.setViewportSize(viewport);
        for (const [name, scenario] of Object.entries({ BROKEN_LINKS, PROXY_SEARCHES, ...REGIONS })) {
          await runUntil(page, 680_000, scenario);
          await isReadable(page, `${name} at ${viewport.width}`);
          assert.equal(await page.locator(".is-region").count() > 0, name in REGIONS, `${name} at ${viewport.width}`);
        }

        for (const servers of [3, 5, 7, 9]) {
          const where = `${servers} servers at ${viewport.width}`;
          await runUntil(page, 0, `title = "T"\nuntil = "60s"\nnodes = ${servers}`);
          await isReadable(page, `${where}, at first`);

          await runUntil(page, 1_000_000);
          await page.locator("#write").click();
          await runUntil(page, 1_500_000);
          await isReadable(page, `${where}, after a write`);

          for (const control of ["#cut", "#cut-off", "#write"]) await page.locator(control).click();
          await runUntil(page, 3_000_000);
          await isReadable(page, `${where}, in a partition`);

          for (const server of [1, 2]) await page.locator(`[data-node="${server}"]`).click();
          await isReadable(page, `${where}, after two crashes`);

          const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
          if (servers <= 5 || !options.isMobile) assert.equal(overflow, 0, where);
        }
      }
    }, { ...STILL, ...options, viewport: windows[0], locale });
  }
}

walk("the first screen explains itself, and no row moves until the first write is saved", async (page) => {
  const places = () => page.locator(".stage, .log-name").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  const headline = page.locator(".narration");

  for (const viewport of [LAPTOP, PROJECTOR]) {
    await page.setViewportSize(viewport);
    await runUntil(page, 0, 'title = "T"\nuntil = "60s"');
    await reads(headline, /^Five servers keep the same data, even if two crash\. Raft is how they agree\.$/);
    const parts = [words.tour, words.crashLeader, words.partition].map((name) => button(page, name));
    for (const part of [...parts, page.getByRole("img", { name: "client: that is you" })]) await isSeen(part);
    await reads(region(page, words.cluster), /Each ring is a timer/);
    await reads(page.locator(".invitation"), /press Write[^]*Click a server/);
    await eventually(async () => assert(await widthOf(page, ".stage") >= viewport.width / 2));
    const first = await places();
    const seat = await page.locator(".stage-client").boundingBox();

    for (let at = 100_000; at <= 1_000_000; at += 100_000) {
      await runUntil(page, at);
      assert.deepEqual(await places(), first, `at ${at}`);
      await counts(tab(page, words.store).and(page.locator("[aria-selected=true]")), 1);
    }
    await reads(headline, /^Five servers .* S\d leads\.$/);
    await reads(region(page, words.logs), /a no-op, an entry without a write/);

    await link(page, "Skip to Write").press("Enter");
    await page.keyboard.type("cat\n");
    for (const ms of [5, 15, 400]) {
      await wait(page, ms);
      assert.deepEqual(await places(), first, `${ms} ms later`);
    }
    await reads(headline, /cat=\d is saved/);
    assert.deepEqual(await page.locator(".stage-stand").boundingBox(), seat);
    await counts(page.locator(".invitation, .timer-note"), 0);
    await isSeen(button(page, words.tour));
  }
}, { ...STILL, viewport: LAPTOP });

walk("the divide waits for the pointer, and the ring gives way to the side panel", async (page) => {
  await runUntil(page, 1_000_000);
  const whole = await widthOf(page, ".stage");

  await node(page, "S2").hover();
  const server = await node(page, "S2").boundingBox();
  for (let written = 1; written <= 4; written++) {
    await page.locator("#write").press("Enter");
    await wait(page, 300);
    await everywhere(page, "x", `${written}`);
    assert.deepEqual(await node(page, "S2").boundingBox(), server);
  }
  await page.mouse.move(0, 0);
  await eventually(async () => assert(await widthOf(page, ".stage") < whole - 100));

  const logs = await widthOf(page, ".side");
  await button(page.locator(".words"), "Why?").click();
  await eventually(async () => assert.equal(Math.round(await widthOf(page, ".stage")), 300));
  assert(await widthOf(page, ".side") > logs - 60);
  assert.deepEqual(await page.locator("[data-entry^='1-'] bdi").allTextContents(), ["no-op", "x=1", "x=2", "x=3", "x=4"]);
  await button(page, "Close the side panel").click();

  // The logs of a load grow while the user only watches.
  await runUntil(page, 0, 'title = "T"\nuntil = "60s"\nstep = [{ timeout = "S1" }, { at = "30ms", load = { rate = 200, writes = 1.0 } }]');
  await eventually(async () => assert.equal(await widthOf(page, ".stage"), whole));
  await button(page, words.play).click();
  await eventually(async () => assert((await state(page)).nodes[0].log.length > 8));
  await drawn(page);
  assert.equal(await widthOf(page, ".stage"), whole);
  await button(page, words.pause).click();
  await eventually(async () => assert(await widthOf(page, ".stage") < whole));
}, { ...STILL, viewport: LAPTOP });

walk("a phone keeps the ring or the logs above an answer", async (page) => {
  const isAboveAnswer = async (selector) => {
    await eventually(async () => {
      const sheet = await page.locator(".details").boundingBox();
      assert(Math.abs(sheet.y - PHONES[1].height / 2) < 8, `the sheet begins at ${sheet.y}`);
      const bottoms = await page.locator(selector).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().bottom));
      assert(bottoms.length > 0 && bottoms.every((bottom) => bottom > 0 && bottom <= sheet.y), `${selector} ends at ${bottoms}`);
    });
  };
  const ask = () => page.locator(".words .why").tap();

  await runUntil(page, 1_000_000, 'title = "T"\nuntil = "60s"\nnodes = 9');
  await ask();
  await isAboveAnswer("[data-node]");
  await button(page, "Close the side panel").tap();

  await page.locator("#write").tap();
  await runUntil(page, 1_500_000);
  await ask();
  await isAboveAnswer(".log-name, .folded-rows");
  await counts(page.locator(".log-name"), 4);
  await reads(page.locator(".folded-rows"), /^(S\d, ){4}S\d: the same as a log above$/);
  await button(page, "Close the side panel").tap();
  await counts(page.locator(".log-name"), 9);
}, { ...STILL, ...TOUCH, viewport: PHONES[1] });
