// The picture of the cluster: what it shows of a run, and what hands and keys can do to it.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { ROOT } from "../support/site.mjs";
import { becomes, between, button, counts, drawn, fromHeader, hasFocus, inClock, link, node, openCard } from "../support/user.mjs";
import { choose, reads, region, requests, seek, showView, stand, state, stateOf, step, words, write } from "../support/user.mjs";
import { coveredWords, writings } from "../support/writings.mjs";

const STORY = `title = "A write, a partition, and a snapshot"
step = [
  { at = "50ms", timeout = "S1" },
  { at = "200ms", put = { key = "x", value = "3", node = "S1" } },
  { at = "400ms", partition = [["S1", "S2"], ["S3", "S4"], ["S5"]] },
  { at = "420ms", heal = true },
  { at = "600ms", snapshot = "S1" },
]`;
const [AMBER, WATER, RED] = [[240, 173, 43], [220, 236, 246], [179, 38, 30]];
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const WIDE = { viewport: { width: 1920, height: 1200 } };

const canvas = (page) => page.locator(".stage-sheet > canvas");

/** Counts the pixels of the stage that have a colour. */
async function pixels(page, colour) {
  await drawn(page);
  return canvas(page).evaluate((canvas, colour) => {
    const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
    const hasColour = (at) => data[at + 3] === 255 && colour.every((part, place) => Math.abs(data[at + place] - part) < 2);
    let count = 0;
    for (let at = 0; at < data.length; at += 4) count += hasColour(at);
    return count;
  }, colour);
}

/** The stage has water at its right edge, where a river of the table begins. */
async function meetsTheStage(page, river) {
  const [stage, { y, height }] = [await canvas(page).boundingBox(), await river.boundingBox()];
  const pixel = (canvas, y) => [...canvas.getContext("2d").getImageData(canvas.width - 1, y, 1, 1).data.slice(0, 3)];
  for (const part of [0.2, 0.8]) assert.deepEqual(await canvas(page).evaluate(pixel, y + part * height - stage.y), WATER);
}

const texts = async (page) => (await writings(page)).map(({ text }) => text);
const description = (page, id) => node(page, id).getAttribute("aria-description");
const count = (all, text) => all.filter((one) => one === text).length;

walk("the stage shows replication, commits, partitions and snapshots", async (page) => {
  await stand(page, 208_000, STORY);
  const logs = region(page, words.logs);
  assert.equal(count(await texts(page), "x=3"), 4, "four copies are on their way");
  await counts(logs.getByText("x=3"), 1);
  await counts(logs.getByText("on its way"), 4);
  await reads(logs.locator(".copies"), /^1 of 5\s+needs 3$/);
  assert.match(await description(page, "S1"), /counts 1 of the 3 copies that a commit needs/);
  await page.locator(".narration .chip.is-stored").waitFor();
  await stand(page, 390_000);
  await page.locator(".narration .chip.is-committed").waitFor();
  await counts(logs.locator(".copies"), 0);
  await counts(logs.locator("[data-entry$='-2'] > .committed"), 5);
  const seats = () => page.locator("[data-node]").evaluateAll((all) => all.map((server) => server.style.cssText));
  const usual = await seats();
  assert.equal(await pixels(page, WATER), 0);
  await button(page, words.partition).click();
  await counts(logs.locator(".log-river"), 1);
  // A river needs a moment to fill.
  await page.waitForTimeout(1_500);
  assert.equal(await pixels(page, WATER), 0, "the preview of a cut has no water");
  await button(page, "Cancel").click();

  await stand(page, 410_000);
  assert((await pixels(page, WATER)) > 5_000, "rivers part the groups");
  assert.deepEqual(await seats(), usual, "the servers keep their seats");
  await counts(logs.locator(".log-river"), 2);
  for (const river of await logs.locator(".log-river svg").all()) await eventually(() => meetsTheStage(page, river));
  assert.match(await description(page, "S1"), /reaches too few servers to commit\. Its group is S1, S2\./);
  assert.match(await description(page, "S5"), /isolated from all other servers/);
  await stand(page, 700_000);
  assert.equal(await pixels(page, WATER), 0);
  await reads(logs.locator(".snapshot-mark"), /^snapshot 1–2: x=3$/);
  await counts(logs.locator(".entry").getByText("x=3"), 4);
}, WIDE);

const DOOMED = `title = "A write without a majority"
step = [
  { at = "50ms", timeout = "S1" },
  { at = "200ms", partition = [["S1", "S2"], ["S3", "S4", "S5"]] },
  { put = { key = "x", value = "2", node = "S1" } },
  { at = "260ms", timeout = "S3" },
]`;

walk("the table says that an entry will be overwritten only once that is certain", async (page) => {
  const doomed = region(page, words.logs).getByText("will be overwritten");
  await stand(page, 255_000, DOOMED);
  await reads(page.locator(".copies"), /^2 of 5\s+needs 3$/);
  await counts(doomed, 0);
  await stand(page, 500_000);
  await counts(doomed, 2);
  // The old leader is listed first, and knows of no commit at index 2.
  const filled = await page.locator("[data-entry$='-2']:has(> .committed)").evaluateAll((all) => all.map((entry) => entry.dataset.entry));
  assert.deepEqual(filled, ["3-2", "4-2", "5-2"]);
  await counts(page.locator(".copies"), 0);
}, LAPTOP);

walk("an animation ends in the same picture as a jump", async (page) => {
  await stand(page, 390_000, STORY);
  const picture = async () => drawn(page).then(() => canvas(page).evaluate((canvas) => canvas.toDataURL()));
  const leading = await pixels(page, AMBER);
  await node(page, "S1").press("Enter");
  await becomes(page, "S1", "down");
  await eventually(async () => assert((await pixels(page, AMBER)) < leading - 2_000, "the leader's colour fades"));
  const { simulated_us: now } = await state(page);
  const ended = await eventually(async () => {
    const before = await picture();
    await page.waitForTimeout(1_100);
    assert((await picture()) === before, "the stage comes to rest");
    return before;
  });
  await seek(page, 100_000);
  assert((await picture()) !== ended);
  await seek(page, now);
  assert((await picture()) === ended, "the jump shows the same");
}, WIDE);

walk("the stage responds to hover, clicks and arrow keys", async (page) => {
  await stand(page, 390_000, STORY);
  const tip = page.locator(".stage-tip");
  await node(page, "S2").hover();
  await reads(tip, /^Click to crash S2$/);
  const { x, y, width } = await node(page, "S1").boundingBox();
  await page.mouse.move(x + width / 2, y - 4);
  await reads(tip, /^the leader$/);

  await stand(page, 399_000);
  await page.mouse.click(...(await between(page, "S2", "S3")));
  await page.getByRole("menuitem", { name: "Cut both directions" }).click();
  await button(page, /^Undo/).first().waitFor();
  await reads(page.locator(".narration"), /cut at S2 ↔ S3/);
  await eventually(async () => assert((await texts(page)).includes("S2 × S3")));
  assert.match(await description(page, "S2"), /Its messages do not reach S3\./);

  await page.mouse.click(...(await between(page, "S3", "S4")));
  await page.getByRole("menuitemradio", { name: /^Down and up every 800.ms$/ }).click();
  await reads(page.locator(".narration"), /intermittent at S3 ↔ S4/);
  await eventually(async () => assert.match((await texts(page)).join("|"), /S3 × S4\|down and up\|every 800.ms/));

  await node(page, "S5").focus();
  await page.keyboard.press("ArrowRight");
  await hasFocus(node(page, "S1"));
  await page.keyboard.press("Shift+F10");
  await page.getByRole("menuitem", { name: words.isolate }).waitFor();
}, WIDE);

const NAMES = `title = "Two names"
step = [
  { at = "50ms", timeout = "S1" },
  { at = "200ms", put = { key = "name", value = "alice", node = "S1" } },
  { at = "300ms", put = { key = "name", value = "bob", node = "S1" } },
]`;

walk("stage labels are at least 12 px on a laptop", async (page) => {
  const rpcs = async () => (await texts(page)).filter((text) => /^(RequestVote|AppendEntries)/.test(text));
  const smallest = async () => Math.min(...(await writings(page)).map(({ size }) => size));
  await stand(page, 55_000, NAMES);
  assert.deepEqual(await rpcs(), ["RequestVote"]);
  await stand(page, 208_000);
  assert.deepEqual(await rpcs(), ["AppendEntries"]);
  // These moments cover a whole round of heartbeats.
  for (let at = 400_000; at < 450_000; at += 8_000) {
    await stand(page, at);
    assert.deepEqual(await rpcs(), [], "a heartbeat has no name");
  }
  const written = await texts(page);
  assert.deepEqual(["leader", "follower", "term 1"].map((text) => count(written, text)), [1, 4, 5]);
  assert((await smallest()) >= 12);

  const { height } = await canvas(page).boundingBox();
  await counts(region(page, words.logs).getByText(/^name=(alice|bob)$/), 10);
  await fromHeader(page, words.details);
  await page.locator(".details").waitFor();
  assert.equal((await canvas(page).boundingBox()).height, height, "Details leave the ring its height");
}, LAPTOP);

walk("clicking a moving message opens its card", async (page) => {
  const caption = page.locator(".caption");
  await stand(page, 20_000, `title = "Slow"
    network = { latency = "2s" }
    raft = { election_timeout = "20s..30s" }
    step = [{ at = "10ms", timeout = "S4" }]`);
  await node(page, "S5").click();
  await becomes(page, "S5", "down");
  assert.equal(await caption.count(), 0);
  // At the lowest speed, the message is on its way for half an hour. A click meets the picture that was drawn last.
  await inClock(page, (menu) => menu.getByRole("slider", { name: words.speed }).press("Home"));
  await button(page, words.play).click();
  await drawn(page);
  await page.mouse.click(...(await between(page, "S4", "S2", 0.7)));
  await reads(caption, /RequestVote[^]*Drop/);
  await button(page, words.play).waitFor();
  await stand(page, 2_100_000);
  await counts(caption.getByText(words.drop), 0);
}, WIDE);

walk("the stage shows both groups of a joint configuration", async (page) => {
  await stand(page, 362_000, `title = "Joint"
    nodes = 3
    step = [
      { at = "50ms", timeout = "S3" },
      { at = "200ms", put = { key = "x", value = "1", node = "S3" } },
      { at = "300ms", members = ["S3", "S4", "S5"] },
    ]`);
  const written = await texts(page);
  assert.deepEqual(["old group", "new group"].map((text) => count(written, text)), [2, 2], written.join("|"));
  assert.match(written.join(" "), /in both groups/);
  await reads(region(page, words.logs), /S4,S5 learner[^]*old\+new\s+old \d of 3\s+new \d of 3/);
  assert.match(await description(page, "S1"), /a majority of S1, S2, S3 and a majority of S3, S4, S5/);
});

walk("the stage marks retries and violations", async (page) => {
  await stand(page, 1_500_000, `title = "Retries"
    raft = { check_quorum = false }
    proxy = { timeout = "100ms" }
    step = [{ at = "50ms", timeout = "S1" }, { at = "200ms", crash = ["S3", "S4", "S5"] }, { put = { key = "x", value = "1" } }]`);
  await button(page, /, a retry, which/).first().waitFor();
  await counts(page.locator(".suspect"), 0);

  await stand(page, 60_000_000, await readFile(path.join(ROOT, "examples/wrong-rules/commit-prior-term.toml"), "utf8"));
  await seek(page, (await state(page)).violations[0].at_us);
  await button(page, /^index .*involved in the reported problem/).first().waitFor();
  assert((await pixels(page, RED)) > 300);
  assert((await page.locator("[data-node][aria-description*='It is involved in the reported problem']").count()) > 0);
}, WIDE);

walk("a server's button describes its timer, partition and action", async (page) => {
  await stand(page, 20_000, STORY);
  assert.match(await description(page, "S2"), /election timer expires in \d+ ms.*Enter: crash/);
  await button(page, words.partition).click();
  await button(page, /^S5, .*, side 2$/).press("Enter");
  await button(page, /^S5, .*, side 1$/).waitFor();
  await page.keyboard.press("Escape");
  await openCard(page, "first-election/first-timer");
  await eventually(async () => assert.match(await description(page, "S2"), /expires in \d+ ms.*Enter: answer/));
});

walk("a paused canvas follows the pixel ratio", async (page) => {
  await stand(page, 390_000, STORY);
  const widths = () => page.locator(".stage-sheet > canvas, .ribbon canvas").evaluateAll((all) => all.map((it) => it.width));
  const before = await widths();
  const screen = await page.context().newCDPSession(page);
  await screen.send("Emulation.setDeviceMetricsOverride", { ...page.viewportSize(), deviceScaleFactor: 2, mobile: false });
  // An emulated ratio alone does not make Chromium look at its media queries again.
  await page.emulateMedia({ media: "screen" });
  await eventually(async () => assert.deepEqual(await widths(), before.map((width) => 2 * width)));
});

walk("a write travels, is counted by name, and is saved, each under its headline", async (page) => {
  const headline = page.locator(".narration");
  const logs = region(page, words.logs);
  await stand(page, 500_000);
  // The page pauses itself, because a slow test could miss the commit.
  await page.evaluate(() => {
    window.told = [];
    new MutationObserver((_, observer) => {
      const words = document.querySelector(".narration").textContent;
      if (window.told.at(-1) !== words) window.told.push(words);
      if (!document.querySelector(".wait-ring")) return;
      observer.disconnect();
      window.flotilla.pause();
    }).observe(document.body, { childList: true, subtree: true, characterData: true });
    window.flotilla.play();
  });
  await write(page, "x", "1");
  await button(page, words.play).waitFor();

  assert.match((await page.evaluate(() => window.told)).join("|"), /Client A writes x=1\.\|S3 appends x=1.*Followers confirm/);
  await reads(headline, /3 of 5 servers: committed\.$/);
  await reads(logs.locator(".copies"), /^3 of 5\s+committed$/);
  await counts(logs.locator(".confirmation"), 2);
  const written = await texts(page);
  assert(written.includes("3 of 5 counted") && count(written, "S3") === 2, written.join(" "));
}, LAPTOP);

walk("numbers replace the counter's places from ten servers on", async (page) => {
  await stand(page, 15_000, 'title = "Many"\nnodes = 51\nstep = [{ at = "10ms", timeout = "S1" }]');
  const written = await texts(page);
  assert(written.includes("1 of 51") && written.includes("S51"), written.join(" "));
});

const HEALED = `title = "A healing"
step = [
  { at = "0ms", timeout = "S3" },
  { at = "300ms", request = { put = "x", value = "1", beside = "S3" } },
  { at = "600ms", crash = "S5" },
  { at = "700ms", restart = "S5" },
  { at = "900ms", partition = [["S3", "S4"], ["S1", "S2", "S5"]] },
  { at = "1000ms", request = { put = "x", value = "2", beside = "S3" } },
  { at = "1600ms", request = { put = "x", value = "3", beside = "S1" } },
  { at = "2000ms", heal = true },
]`;

walk("time stands at the overwrite, and its message rests beside the receiver", async (page) => {
  await stand(page, 820_000, await readFile(path.join(ROOT, "tests/data/two-leaders-and-repair.toml"), "utf8"));
  // The page pauses itself, because a slow test could miss the wait.
  await page.evaluate(() => new Promise((paused) => {
    new MutationObserver((_, observer) => {
      if (!document.querySelector(".wait-ring")) return;
      observer.disconnect();
      paused(window.flotilla.pause());
    }).observe(document.body, { childList: true, subtree: true });
    window.flotilla.play();
  }));

  await reads(page.locator(".narration"), /^S2 overwrites city=Paris/);
  await reads(region(page, words.logs), /S2 finds equal terms at entry 2, but not at entry 3/);
  await reads(page.locator(".deleted-row .entry"), /city=\s*Paris$/);
  await button(page, "S2: accepts, overwrites from entry 3. Why?").waitFor();
  assert((await writings(page)).every(({ text }) => !text.startsWith("AppendEntries")));

  await page.mouse.click(...(await between(page, "S5", "S2", 0.78)));
  await reads(page.locator("#answer"), /S2 gets AppendEntries from S5/);
  await becomes(page, "S2", "follower");

  // After a healing, many messages are under way.
  const names = async () => (await texts(page)).filter((text) => /^(AppendEntries|heartbeat|accepted|rejected)/.test(text));
  await stand(page, 2_000_000, HEALED);
  await step(page);
  await button(page, /^S3: (accepts|rejects)/).waitFor();
  assert.deepEqual(await names(), []);
  assert.deepEqual(await coveredWords(page), []);

  await stand(page, 3_000_000);
  await choose(page, "S4", "Time out now");
  assert.deepEqual(await coveredWords(page), []);
  for (const receiver of ["S1", "S2", "S3", "S5"]) {
    const { x, y, width, height } = await button(page, new RegExp(`^S4 → ${receiver}: RequestVote`)).boundingBox();
    const [from, to] = [await between(page, "S4", receiver, 0), await between(page, "S4", receiver, 1)];
    const angle = (point) => Math.atan2(point[1] - from[1], point[0] - from[0]);
    assert(Math.cos(angle([x + width / 2, y + height / 2]) - angle(to)) > 0.9, `the message lies towards ${receiver}`);
  }

  await choose(page, "S1", "Time out now");
  assert.equal(count(await texts(page), "RequestVote"), 1, "only the headline's message has a name");
  await button(page, /^S4 → S2: RequestVote/).click();
  await eventually(async () => assert.equal(count(await texts(page), "RequestVote"), 2, "the selected message has one, too"));
}, LAPTOP);

walk("the timeline names a crash and a retry at their ticks", async (page) => {
  await page.locator(".ribbon canvas").evaluate((canvas) => {
    const context = canvas.getContext("2d");
    context.clearRect = () => (window.names = []);
    context.fillText = (text, x) => window.names.push({ text, x });
  });
  await stand(page, 600_000);
  await write(page, "x", "1");
  await stand(page, 610_000);
  await button(page, words.crashLeader).click();
  await stand(page, 2_000_000);
  await button(page, "Retry: x=1").click();
  const times = { "Crash S3": 610_000, "Retry x=1": 2_000_000 };
  // The retry has its name also while it is the end of the run.
  for (const now of [2_000_000, 3_000_000]) {
    await stand(page, now);
    await eventually(async () => {
      const names = await page.evaluate(() => window.names.filter(({ text }) => /x=1|Crash/.test(text)));
      assert.deepEqual(names.map(({ text }) => text).sort(), Object.keys(times));

      const { width } = await page.locator(".ribbon-track").boundingBox();
      const axis = await page.locator(".ribbon").getAttribute("aria-valuemax");
      for (const { text, x } of names) assert(Math.abs(x - 3 - (width * times[text]) / axis) < 3, `${text} starts at ${x}`);
    });
  }

  // The tense of a leader's name follows the playhead.
  const isNamed = (pattern) => eventually(async () => assert.match(await page.evaluate(() => JSON.stringify(window.names)), pattern));
  await isNamed(/S3 led/);
  await seek(page, 500_000);
  await isNamed(/S3 leads/);
}, LAPTOP);

walk("a win shows no count of copies", async (page) => {
  await stand(page, 0, 'title = "T"\nnetwork.latency = "10ms"\nstep = [{ timeout = "S3" }]');
  await seek(page, 25_000);
  await reads(page.locator(".narration"), /wins term 1 with 3 of 5 votes/);
  await counts(page.locator(".copies"), 0);

  // The labels of nine servers reach the edges of a narrow stage.
  await page.setViewportSize({ width: 1280, height: 800 });
  await stand(page, 0, 'title = "T"\nnodes = 9\nnetwork.latency = "10ms"\nstep = [{ timeout = "S3" }]');
  await seek(page, 25_000);
  await reads(page.locator(".narration"), /wins term 1 with 5 of 9 votes/);
  assert.deepEqual((await writings(page)).filter(({ isCut }) => isCut), []);
}, LAPTOP);

walk("a suggested write does not repeat the value before it", async (page) => {
  const pass = () => page.evaluate(() => window.flotilla.run_until(window.flotilla.state().simulated_us + 1e6));
  await stand(page, 400_000);
  await write(page, "name", "Ada");
  await pass();
  await choose(page, "S3", words.isolate);
  await pass();
  await page.evaluate(() => window.flotilla.play());
  await button(page, "Write to the old leader").click();
  await pass();
  await reads(page.locator(".narration"), /^name=Ada2 is stuck at the old leader\.$/);
}, LAPTOP);

walk("the headline of a stuck cluster offers a write on each side, and then leads to What if…", async (page) => {
  const pass = () => page.evaluate(() => window.flotilla.run_until(window.flotilla.state().simulated_us + 1e6));
  await stand(page, 400_000);
  await write(page, "x", "1");
  await pass();
  await choose(page, "S3", words.isolate);
  await pass();
  await page.evaluate(() => window.flotilla.play());
  await button(page, "Write to the old leader").click();
  await pass();
  await reads(page.locator(".narration"), /^x=2 is stuck at the old leader\.$/);
  await button(page, "Write as client B").click();
  await pass();
  await reads(requests(page), /x=3\s+✓\s*saved/);
  await reads(page.locator(".next-question"), /^What will client A hear if you heal\?$/);

  const follow = async (control) => {
    await control.click();
    await pass();
  };
  const offered = (name) => button(page.locator(".words"), name);
  await follow(page.locator("#heal"));
  await reads(page.locator(".next-question"), /What if it retries\?$/);

  // Without the requests and the servers in sight, a button stands for the question.
  await showView(page, words.metrics);
  await follow(offered("Retry"));
  await follow(offered(/^Crash S\d$/));
  await follow(offered(/^Restart S\d$/));
  await showView(page, words.cluster);

  await follow(offered("Write, and lose the reply"));
  await follow(offered("Retry"));
  await reads(page.locator(".next-question"), /^How many servers can crash before writes stop\?$/);
  await follow(node(page, "S1"));
  for (let count = 0; count < 2; count++) await follow(offered("Crash another server"));

  await offered("Restart S1").press("Enter");
  await eventually(async () => assert.notEqual((await stateOf(page, "S1")).role, "down"));
  await hasFocus(page.locator("#cluster"));
  await pass();
  await offered("What if a rule were missing?").click();
  // The page repeats the run a hundred times, which takes longer than the usual limit on a busy machine.
  await page.locator(".needed-rules li").first().waitFor({ timeout: 180_000 });
  await reads(page.locator(".needed-rules li").first(), /is saved and then lost\.$/);
  await link(page, "See in Rules why Raft needs each rule").click();
  await page.waitForURL(/#rules$/);
}, LAPTOP);
