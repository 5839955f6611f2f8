// What one does to a cluster, and what becomes of it.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import {
  allAgree, becomes, button, choose, clock, drawn, everywhere, fromMore, hurry, inClock, isSafe, pick, newLeader, node, openStores,
  openTab, reads, region, requests, stand, state, stateOf, tabTo, words, write,
} from "../support/user.mjs";

/** Waits until the browser shows this problem at the field. */
const isRefused = (field, problem) =>
  eventually(async () => assert.match(await field.evaluate((field) => field.validationMessage), problem));

walk("the narration leaves time to read", async (page) => {
  const line = page.locator(".narration");
  await reads(line, /^S\d times out first\. It starts an election/);
  await reads(line, /^S\d wins term 1 with 3 of 5 votes\.$/);
  const leader = await newLeader(page);
  await node(page, leader).click();
  await button(page, words.write).click();
  await reads(line, /^The leader learns that x=1 is on a majority, 3 of 5 servers: committed\.$/);
  await reads(line, /^S\d, S\d and S\d learn from the leader that x=1 is committed, and apply it\.$/);
  // The clock may still stand at the sentence's moment.
  const { simulated_us: told } = await state(page);
  // Nothing more is to come: time passes faster, and the page says so.
  await reads(clock(page), /Speed: auto/);
  await eventually(async () => assert((await state(page)).simulated_us > told));
  // The line leads to its moment, and so does a line of the event log.
  await line.getByRole("button").click();
  await eventually(async () => assert((await state(page)).simulated_us <= told));
  const event = (await openTab(page, words.events)).locator("li button").first();
  await eventually(async () => {
    const at = Math.round(Number.parseFloat(await event.locator("time").innerText()) * 1e6);
    await event.click();
    assert.equal((await state(page)).simulated_us, at);
  });
  // A click on a paused node resumes it.
  const [other] = (await state(page)).nodes.filter(({ role }) => role === "follower");
  await choose(page, other.id, words.pauseNode);
  await becomes(page, other.id, "paused");
  await node(page, other.id).click();
  await becomes(page, other.id, "follower");
});

walk("the space bar toggles play or presses the focused control", async (page) => {
  const space = async (then) => {
    await page.keyboard.press("Space");
    await button(page, then).waitFor();
  };
  await stand(page, 400_000);
  await node(page, "S1").click();
  await becomes(page, "S1", "down");
  await space(words.pause);
  await space(words.play);
  // An ordinary button is not pressed again either, not even by a key that is held.
  await button(page, words.write).click();
  for (let repeats = 0; repeats < 3; repeats += 1) await page.keyboard.down("Space");
  await page.keyboard.up("Space");
  await button(page, words.pause).waitFor();
  await space(words.play);
  const operations = Object.values((await state(page)).ops).reduce((all, some) => all + some);
  assert.deepEqual([(await stateOf(page, "S1")).role, operations], ["down", 1]);
  // A field keeps its spaces.
  const value = page.getByRole("textbox", { name: words.value });
  await value.click({ clickCount: 3 });
  await page.keyboard.type("a b");
  assert.equal(await value.inputValue(), "a b");

  await tabTo(page, node(page, "S1"));
  await space(words.play);
  await becomes(page, "S1", "follower");
});

walk("selecting a server does not filter the next event", async (page) => {
  await stand(page, 400_000);
  const follower = (await state(page)).nodes.find(({ role }) => role === "follower").id;
  await node(page, follower).click();
  await button(page, words.write).click();
  const stops = async (forward) => {
    const events = [];
    for (let count = 0; count < 2; count += 1) {
      await forward();
      await drawn(page);
      events.push((await state(page)).events);
    }
    return events;
  };
  const selected = await stops(() => inClock(page, (menu) => button(menu, words.next).click()));
  assert.equal((await state(page)).ops.ok, 1, "the commit comes first, and then the client's answer");
  await page.keyboard.press("Escape");
  for (let count = 0; count < 2; count += 1) await page.keyboard.press("p");
  assert.deepEqual(await stops(() => page.keyboard.press("n")), selected);
});

walk("a write survives a leader crash", async (page) => {
  await hurry(page);
  const first = await newLeader(page);
  await write(page, "x", "1");
  await everywhere(page, "x", "1");
  await button(page, words.crashLeader).click();
  await becomes(page, first, "down");
  await newLeader(page, [first]);
  await page.keyboard.press("Control+z");

  // Undo has led to before the crash. It happens once more, and the node comes back.
  await node(page, first).click();
  await becomes(page, first, "down");
  await button(page, words.play).click();
  await newLeader(page, [first]);
  await write(page, "y", "<b>🚢</b>");
  await openStores(page);
  await reads(region(page, words.stateView), /<b>🚢<\/b>/);
  await page.keyboard.press("Escape");
  await button(page, words.read).click();
  await reads(requests(page), /read y\s+✓ <b>🚢<\/b>, from S\d/);
  await node(page, first).click();
  await everywhere(page, "y", "<b>🚢</b>");
  await allAgree(page);
  await isSafe(page);
});

walk("a minority leader commits nothing and healing repairs its log", async (page) => {
  await hurry(page);
  const leader = await newLeader(page);
  await write(page, "x", "1");
  await everywhere(page, "x", "1");
  await button(page, words.partition).click();
  await button(page, words.apply).waitFor();
  await page.keyboard.press("Escape");
  // The groups that are offered leave the leader in the smaller part.
  await button(page, words.partition).click();
  await button(page, words.apply).click();
  const second = await newLeader(page, [leader]);
  await button(page, "Send as client B").click();
  await write(page, "x", "2");
  await eventually(async () => assert.equal((await stateOf(page, second)).state.x, "2"));
  // The old leader takes a write that is sent to it, but cannot commit it.
  const length = async () => (await stateOf(page, leader)).log.length;
  const before = await length();
  await choose(page, leader, "Write here");
  await eventually(async () => assert((await length()) > before));
  assert.equal((await stateOf(page, leader)).state.x, "1");
  await button(page, words.heal).click();
  await everywhere(page, "x", "2");
  await becomes(page, leader, "follower");

  // A node that is paused and one that is isolated take up what they missed.
  const [paused, isolated] = ["S1", "S2", "S3"].filter((id) => id !== second);
  await choose(page, paused, words.pauseNode);
  await becomes(page, paused, "paused");
  await choose(page, isolated, words.isolate);
  await write(page, "x", "3");
  await eventually(async () => assert.equal((await stateOf(page, second)).state.x, "3"));
  assert.equal((await stateOf(page, isolated)).state.x, "2");
  await choose(page, paused, words.resume);
  await button(page, words.heal).click();
  await everywhere(page, "x", "3");
  await allAgree(page);
  await isSafe(page);
  await reads(page.getByRole("status", { name: words.safety }), /✓ Guarantees hold/);

  // One whose disk hangs is not needed either.
  await choose(page, paused, words.diskHangs);
  await button(page, new RegExp(`^${paused}, .*, disk hangs$`)).waitFor();
  await write(page, "x", "4");
  await eventually(async () => assert.equal((await stateOf(page, second)).state.x, "4"));
});

walk("a server is added, restored by snapshot and removed", async (page) => {
  await hurry(page);
  const leader = await newLeader(page);
  await fromMore(page, words.addServer);
  await becomes(page, "S6", "follower");
  // What a node is already it cannot be made, and the menu says so.
  await node(page, "S6").click({ button: "right" });
  await page.getByRole("menuitem", { name: words.giveVote, disabled: true }).waitFor();
  await page.keyboard.press("Escape");

  await write(page, "x", "1");
  await everywhere(page, "x", "1");
  await choose(page, "S6", "Crash");
  await choose(page, "S6", "Wipe its disk");
  await choose(page, leader, words.snapshot);
  await eventually(async () => assert((await stateOf(page, leader)).snapshot > 0));
  await choose(page, "S6", "Restart");
  await everywhere(page, "x", "1");
  assert((await stateOf(page, "S6")).snapshot > 0, "it was sent the snapshot");

  await choose(page, "S6", "Make it a learner");
  await becomes(page, "S6", "learner");
  await choose(page, "S6", "Remove from the cluster");
  await becomes(page, "S6", "not a member");
  await isSafe(page);
});

walk("keys and values have size limits", async (page) => {
  await stand(page, 1_000_000);
  const [key, value] = [words.key, words.value].map((name) => page.getByRole("textbox", { name }));
  await write(page, "", "1");
  await isRefused(key, /^Type 1 to 256 characters/);
  await write(page, "ж".repeat(256), "x".repeat(4097));
  await isRefused(value, /^Type 0 to 4096 characters/);
  await button(page, words.read).click();
  await write(page, "y", "");
  // The fields come back as they were left.
  await button(page, words.partition).click();
  await page.keyboard.press("Escape");
  assert.equal(await key.inputValue(), "y");
  await stand(page, 2_000_000);
  assert.equal((await state(page)).ops.ok, 2);
  await everywhere(page, "y", "");
});

walk("a wrong rule is compared with the correct one", async (page) => {
  await page.evaluate(() => (location.hash = "rule/commit-prior-term"));
  await button(page, words.copyToLab).click();
  await reads(page.locator(".narration"), /^S3, the leader of term 4, did not have entry 1/);
  await button(page, words.play).waitFor();
  const { simulated_us: fall } = await state(page);
  await button(page, words.mend).click();
  await hurry(page);
  await eventually(async () => assert((await state(page)).simulated_us >= fall));
  await isSafe(page);
});

walk("a tablet says that a tap crashes a server, and a finger opens a server's menu", async (page) => {
  await reads(page.locator(".invitation"), /Tap a server to crash it/);
  await button(page, "Actions for S2").tap();
  await pick(page, "Pause");
  await becomes(page, "S2", "paused");
}, { viewport: { width: 820, height: 1100 }, hasTouch: true, isMobile: true });
