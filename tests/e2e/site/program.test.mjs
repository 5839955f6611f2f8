// The page and the command line are one simulator, which pages around this one can drive; and it works only when
// there is something to do.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { ROOT } from "../support/site.mjs";
import {
  button, choose, clock, counts, hurry, moment, newLeader, node, openTab, reads, repeatSeeds, showView, stand, state, tab, words,
} from "../support/user.mjs";

const FLOTILLA = process.env.FLOTILLA ?? path.join(ROOT, "target/debug/flotilla");
const SCENARIOS = path.join(ROOT, "examples/scenarios");

/** Within which a page that has come to rest must do nothing. */
const WATCHED_MS = 400;

/** More than any page can do in real time. */
const HEAVY = `title = "Heavy"
until = "600s"
[[step]]
load = { clients = 50, rate = 10000, keys = 5, writes = 1.0, until = "600s" }
`;

/** What the command line prints of a run. Whether its expectations held is not asked here. */
function runNatively(file) {
  const { stdout, stderr } = spawnSync(FLOTILLA, ["run", "--json", file], { encoding: "utf8" });
  assert(stdout, `flotilla printed no run: ${stderr}`);
  return JSON.parse(stdout);
}

walk("scenarios run the same in the page and the program", async (page) => {
  const files = readdirSync(SCENARIOS).filter((name) => name.endsWith(".toml"));
  assert(files.length > 0);
  for (const name of files) {
    const file = path.join(SCENARIOS, name);
    const native = runNatively(file);
    const { digest, events } = await page.evaluate(
      ([text, end]) => {
        window.flotilla.load(text);
        window.flotilla.pause();
        window.flotilla.run_until(end);
        return window.flotilla.state();
      },
      [readFileSync(file, "utf8"), native.simulated_us],
    );
    assert.deepEqual({ digest, events }, { digest: native.digest, events: native.events }, name);
  }
});

walk("an embedding page controls the lab through window.flotilla", async (page) => {
  const call = (name, ...given) => page.evaluate(([name, given]) => window.flotilla[name](...given), [name, given]);
  await assert.rejects(call("load", "title = 7"), /title/);
  await assert.rejects(call("load", 7), /a string/);
  await assert.rejects(call("seek", -1), /a number of microseconds/);
  await call("load", 'title = "Given"\nseed = 4');
  await call("run_until", 2_000_000);
  await call("pause");
  await call("seek", 1_000_000);
  const { seed, simulated_us } = await call("state");
  assert.deepEqual({ seed, simulated_us }, { seed: 4, simulated_us: 1_000_000 });
  await call("play");
  await eventually(async () => assert((await call("state")).simulated_us > 1_000_000));
});

/** In the page, before anything else: counts the frames and timers that it asks for. A hidden page gets no frame. */
function countWork() {
  const { requestAnimationFrame, setTimeout } = window;
  const held = [];
  window.wait = (then, millis) => setTimeout(then, millis);
  window.work = 0;
  window.requestAnimationFrame = (each) => {
    if (document.hidden) return held.push(each);
    window.work += 1;
    return requestAnimationFrame(each);
  };
  window.setTimeout = (...given) => {
    window.work += 1;
    return setTimeout(...given);
  };
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden) held.splice(0).forEach((each) => requestAnimationFrame(each));
  });
}

/** Waits until the page asks for nothing for a while. */
async function rests(page) {
  await eventually(async () => {
    const asked = await page.evaluate(async (watched) => {
      const before = window.work;
      await new Promise((then) => window.wait(then, watched));
      return window.work - before;
    }, WATCHED_MS);
    assert.equal(asked, 0, "the page works");
  });
}

walk("a paused or hidden page does no work", async (page) => {
  await page.addInitScript(countWork);
  await page.reload();
  await newLeader(page);
  await stand(page, 3_000_000, HEAVY.replace("10000", "50"));
  await page.locator("[data-entry]").first().click();
  await rests(page);
  for (const name of [words.inspector, words.figure2, words.history, words.metrics, words.networkPanel]) {
    await openTab(page, name);
    await rests(page);
  }
  await tab(page, words.spacetime).click();
  await rests(page);
  await page.keyboard.press(".");
  await eventually(async () => assert((await state(page)).simulated_us > 3_000_000));
  await tab(page, words.cluster).click();
  await rests(page);
  await choose(page, "S1", "Crash");
  await rests(page);

  // A browser gives a hidden page no frame.
  const hide = (hidden) =>
    page.evaluate((hidden) => {
      Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
      Object.defineProperty(document, "visibilityState", { value: hidden ? "hidden" : "visible", configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  await button(page, words.play).click();
  await hide(true);
  await rests(page);
  const { simulated_us: before } = await state(page);
  await hide(false);
  await eventually(async () => assert((await state(page)).simulated_us > before));

  // It stays alive where it cannot keep up, and says so.
  await stand(page, 1_000_000, HEAVY);
  await hurry(page);
  await button(page, words.play).click();
  await reads(clock(page), /only (1\/)?[\d.]+ ×/);
  await button(page, words.pause).click();
  await rests(page);
});

walk("a run repeats with 200 seeds and opens the longest outage", async (page) => {
  await stand(page, 1_000_000);
  await node(page, await newLeader(page)).click();
  await stand(page, 3_000_000);
  const before = await moment(page);
  await repeatSeeds(page);
  const row = page.getByRole("row", { name: /^without a leader/ });
  await page.locator("progress[value='200']").waitFor();
  // Each run has a leader of its own, and that one crashes.
  const [, median, , , longest] = (await row.innerText()).split("\t");
  assert.match(median, /^1\d\d ms$/);
  assert(parseFloat(longest) > parseFloat(median));
  assert.deepEqual(await moment(page), before, "the run itself stays as it is");
  const seed = row.getByRole("button");
  const wanted = Number((await seed.getAttribute("title")).match(/\d+/)[0]);
  await seed.click();
  await eventually(async () => assert.equal((await state(page)).seed, wanted));
  // The table is not measured again when the view opens again.
  await showView(page, words.cluster);
  await page.evaluate(() => (window.Worker = undefined));
  await openTab(page, words.seeds);
  await reads(row, new RegExp(longest.trim()));
  await counts(page.getByText("about an earlier run"), 0);
});

walk("200 seeds say what went wrong, and name their run", async (page) => {
  // S1 has its own disk, so no other follower can stand in for it.
  const cluster = 'title = "Slow"\nnodes = 3\nuntil = "2s"\nnode = [{ id = "S1", sync = "2ms" }]';
  await stand(page, 2_000_000, `${cluster}\nstep = [{ at = "1s", crash = "S1" }, { request = { put = "x", value = "1", node = "S1" } }]`);
  await repeatSeeds(page);
  await page.locator("progress[value='200']").waitFor();
  const parts = /(\d+) of \1 operations failed.*leaves out \d+ runs.*Slow, up to 2 s.*client waiting time.*elections.*0 in every run: skipped/s;
  await reads(page.locator(".seeds"), parts);

  await stand(page, 1_000_000, 'title = "Other"\nnodes = 3');
  await openTab(page, words.seeds);
  await page.getByText("This table is about an earlier run").waitFor();
});
