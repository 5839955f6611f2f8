// The panel of settings, the starting points with three servers and with three regions, and the row of actions that stands still.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight, misfits } from "../support/layout.mjs";
import {
  allAgree, button, choose, counts, drawn, enter, everywhere, fromMore, goes, hasFocus, hurry, isMoment, loaded, moment, newLeader, node,
  openSettings, openTab, pick, reads, requests, said, showView, stand, state, words, write,
} from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

const pass = async (page, millis) => stand(page, (await state(page)).simulated_us + 1_000 * millis);
const hasValue = (field, value) => eventually(async () => assert.equal(await field.inputValue(), value));

walk("load, random faults and network settings apply and undo", async (page) => {
  await stand(page, 1_000_000);
  const operations = async () => Object.values((await state(page)).ops).reduce((all, some) => all + some, 0);

  await showView(page, words.metrics);
  await button(page, "Settings of the load…").click();
  const load = page.getByRole("group", { name: words.beginLoad });
  const rate = load.getByRole("textbox", { name: words.operationsASecond });
  await enter(rate, 1001);
  await reads(load.getByRole("alert"), /^Enter a number from 0.01 to 1000/);
  await enter(rate, 100);
  await load.getByRole("checkbox", { name: words.beginLoad }).click();
  await stand(page, 3_000_000);
  const asked = await operations();
  assert(asked > 150, `${asked} operations`);
  await button(page, words.stopLoad).click();
  await stand(page, 6_000_000);
  assert.equal(await operations(), asked);
  await button(page, "Undo “stop the load”").click();

  // A running load follows its settings.
  await enter(rate, 10);
  await button(page, "Undo the new setting").click();
  await hasValue(rate, "100");
  await enter(rate, 10);
  await button(page, /^End: load: 10 a second/).waitFor();
  await stand(page, 4_000_000);
  assert((await operations()) < asked + 30);
  await load.getByRole("checkbox", { name: words.beginLoad }).click();
  await goes(button(page, words.stopLoad));

  // More begins it as it was last set.
  await fromMore(page, words.beginLoad);
  await button(page, /^End: load: 10 a second/).waitFor();
  await button(page, "Undo “load”").click();

  const chaos = page.getByRole("group", { name: words.chaos });
  await enter(chaos.getByRole("textbox", { name: words.seed }), "seven");
  await reads(chaos.getByRole("alert"), /^Enter a whole number from 0 to 18446744073709551615/);
  await enter(chaos.getByRole("textbox", { name: words.seed }), 7);
  await chaos.getByRole("checkbox", { name: words.chaos }).click();
  await pass(page, 3_000);
  await button(page, words.stopChaos).click();
  await chaos.getByRole("checkbox", { name: words.chaos, checked: false }).waitFor();
  assert((await state(page)).nodes.every(({ role }) => role !== "down" && role !== "paused"));

  await stand(page, 0, 'title = "T"');
  await fromMore(page, words.setUpNetwork);
  await hasFocus(button(page, /^Network/));
  const loss = page.getByRole("textbox", { name: words.lossShare });
  // A click selects the old value.
  await loss.click();
  await page.keyboard.type("100\n");
  // Where every message is lost nobody is elected.
  await stand(page, 3_000_000);
  assert.equal((await state(page)).leader, null);
  await button(page, /^Undo/).click();
  await hasValue(loss, "0");
  await button(page, words.closeSettings).click();
  await hasFocus(button(page, words.settings));
});

walk("a setting starts a new run, Undo returns, and violations are named", async (page) => {
  await stand(page, 410_000);
  await write(page, "x", "1");
  const own = await moment(page);

  const panel = await openSettings(page, "Elections");
  const heartbeat = panel.getByRole("textbox", { name: /^Heartbeat/ });
  await heartbeat.click();
  await page.mouse.wheel(0, 100);
  await hasValue(heartbeat, "50");
  await enter(heartbeat, "1,000");
  await reads(panel.getByRole("alert"), /can mean 1000 or 1\./);
  await heartbeat.press("Escape");
  await hasValue(heartbeat, "50");
  await counts(panel.getByRole("alert"), 0);
  await enter(heartbeat, "1,5 s");
  await hasValue(heartbeat, "1500");
  await panel.getByText(/can time out between two heartbeats/).waitFor();
  await button(page, /^Undo/).click();

  const seed = panel.getByRole("textbox", { name: words.seed });
  const [low, high] = ["from", "to"].map((end) => page.getByRole("textbox", { name: `Election timeout: ${end}` }));
  await enter(seed, "18446744073709551616");
  await reads(panel.getByRole("alert"), /^Enter a whole number/);
  // Enter confirms the whole range, also in the field that has not changed.
  await low.fill("400");
  await low.press("Tab");
  await high.press("Enter");
  await reads(panel.getByRole("alert").last(), /^The maximum must be at least the minimum/);
  await isMoment(page, own);

  // The new run also ends the invalid seed.
  await high.clear();
  await high.pressSequentially("500,5\n");
  await button(page, /^election timeout 400.*500.5/).waitFor();
  await hasValue(seed, "1");
  await counts(panel.getByRole("alert"), 0);
  await panel.getByRole("checkbox", { name: /^PreVote/ }).click();
  await button(page, "2 settings").waitFor();
  await button(page, /^Undo/).click();
  await button(page, /^election timeout 400.*500.5/).waitFor();
  await button(page, /^Undo/).click();
  await isMoment(page, own);
  await hasValue(high, "300");
  await panel.getByRole("checkbox", { name: /^PreVote/, checked: false }).waitFor();

  await page.evaluate(() => (location.hash = "rules/apply-before-commit"));
  await button(page, "Try in the lab").click();
  await panel.getByText(/has changed rules: Apply uncommitted entries/).waitFor();
  await panel.getByRole("radio", { name: "3" }).check();
  await enter(seed, 7);
  await page.getByText("Changed on purpose: Apply uncommitted entries").waitFor();
  const started = await state(page);
  assert.deepEqual([started.seed, started.nodes.length], [7, 3]);

  // A leader that is cut off applies a write, and its successor applies a no-op at the same index.
  await hurry(page);
  await newLeader(page);
  await button(page, words.partition).click();
  await button(page, words.apply).click();
  await write(page, "x", "1");
  const safety = page.getByRole("status", { name: words.safety });
  await reads(safety, /State Machine Safety violated at/);
  await button(page, words.mend).click();
  await reads(safety, /✓ Guarantees hold/);

  // A read that asks nobody can be stale. The node that answers is cut off from new writes.
  await openSettings(page, "Clients");
  await panel.getByRole("radio", { name: "followers" }).check();
  await panel.getByRole("combobox", { name: words.readsRule }).selectOption("local, may be stale");
  await button(page, words.closeSettings).click();
  await newLeader(page);
  await write(page, "x", "1");
  await everywhere(page, "x", "1");
  await button(page, words.read).click();
  const operations = await openTab(page, words.operations);
  await reads(operations, /read x → 1\s+✓\s*ok/);
  const [, reader] = (await operations.innerText()).match(/read x → 1[^S]*(S\d)/);
  await page.getByRole("tab", { name: words.cluster }).click();
  await choose(page, reader, words.isolate);
  await openTab(page, words.operations);
  await write(page, "x", "2");
  await reads(operations, /write x=2\s+✓\s*ok/);
  await button(page, "Send as client B").click();
  await button(page, words.read).click();
  await reads(safety, /not linearizable since/);
  await reads(operations, /ok .*, stale: it misses a saved write/);
});

walk("three servers with retries serve their client through crashes, without Retry", async (page, url) => {
  const roles = async (role) => (await state(page)).nodes.filter((node) => node.role === role).map(({ id }) => id);
  const click = async (ids) => {
    for (const id of ids) await node(page, id).click();
  };
  /** Lets time pass, and looks at the client's latest request. */
  const ends = async (pattern) => {
    await pass(page, 3_000);
    await reads(requests(page).locator(".request:not(.is-fold)").last(), pattern);
  };
  const read = () => button(page, words.read).click();

  await page.goto(`${url}#lab/three`);
  await loaded(page);
  await reads(said(page), /The proxy finds the leader, retries by itself, and reads from followers/);
  const proxy = (name) => page.getByRole("img", { name }).waitFor();
  await proxy("proxy: ready");
  await stand(page, 1_000_000);
  await write(page, "data1", "hola");
  await ends(/saved/);
  await counts(page.locator(".logs tr", { has: page.locator(".store", { hasText: "hola" }) }), 3);
  await read();
  await pass(page, 500);
  await reads(requests(page), new RegExp(`hola, from (${(await roles("follower")).join("|")})`));

  // The leader crashes before a write, and then during one.
  await button(page, words.crashLeader).click();
  await write(page, "data1", "before");
  await pass(page, 5);
  await proxy(/^proxy: tries S1, last try: S3, no connection$/);
  await ends(/before\s.*saved/);
  await click(await roles("down"));
  await pass(page, 1_000);
  await write(page, "data1", "during");
  await pass(page, 5);
  await button(page, words.crashLeader).click();
  await ends(/during\s.*saved/);
  await click(await roles("down"));
  await pass(page, 1_000);

  const [one, other] = await roles("follower");
  await click([one]);
  await read();
  await ends(new RegExp(`during, from ${other}`));
  await click([other]);
  await read();
  await pass(page, 1_000);
  await reads(page.locator(".narration"), /^The read waits: no majority confirms/);

  await click([one, other]);
  await pass(page, 3_000);
  await read();
  await ends(/during, from S\d/);
  await everywhere(page, "data1", "during");
  await allAgree(page);
}, { ...LAPTOP, startsBlank: true });

walk("in three regions, a write takes the time of its nearest majority", async (page, url) => {
  const inRegion = async (region, item) => {
    await button(page, new RegExp(`^${region}:`)).click();
    await pick(page, item);
  };
  const takes = async (value, time) => {
    await write(page, "x", value);
    await pass(page, 1_000);
    await reads(requests(page), new RegExp(`x=${value}\\s+✓ saved in ${time}\\sms`));
  };

  await page.goto(`${url}#lab/regions`);
  await loaded(page);
  await reads(said(page), /latencies are examples/);
  await stand(page, 2_000_000);
  await takes("1", 71);
  await reads(page.locator(".logs tr:has(.is-deciding)"), /S3.*Oregon.*70\sms\s+majority/s);

  await inRegion("Oregon", "Crash all");
  await takes("2", 85);
  await inRegion("Oregon", "Restart all");
  await inRegion("Virginia", "Latency to Oregon…");
  await enter(page.getByRole("dialog").getByLabel(/Latency/).first(), 40);
  await page.keyboard.press("Escape");
  await pass(page, 1_000);
  await takes("3", 81);

  await inRegion("Oregon", "Cut off");
  assert.match(await button(page, /^Oregon:/).getAttribute("aria-description"), /Virginia and Oregon: cut; .*Oregon and Ireland: cut/);
  await inRegion("Ireland", "Use a client here");
  await takes("4", "\\d{3}");
}, { ...LAPTOP, startsBlank: true });

walk("in every language, a partition moves no control of the row, and a reload leaves the header as it is", async (page) => {
  const boxes = (selector) => page.locator(selector).evaluateAll((all) => all.map((part) => part.getBoundingClientRect().toJSON()));
  const controls = () => boxes(".operation-form :is(input, .pair > button):visible, .faults > :is(.pair, #more), #cut:visible, #heal:visible");

  for (const language of ["English", "Español", "Português", "简体中文"]) {
    await page.locator("#run").click();
    await page.getByRole("menuitemradio", { name: language }).click();
    await eventually(async () => assert.equal(await page.locator("#write").innerText() === words.write, language === "English"));

    for (const [width, height] of [[360, 740], [390, 664], [820, 1_180], [1_024, 768], [1_366, 650]]) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => [window.flotilla.load('title = "T"'), window.flotilla.pause(), window.flotilla.run_until(410_000)]);
      await page.locator("#cut").waitFor();
      await drawn(page);
      const before = await controls();
      assert(before.length >= 6);

      await page.locator("#write").click();
      await page.locator("#cut").click();
      await page.locator("#cut-off").click();
      await page.evaluate(() => window.flotilla.run_until(2_000_000));
      await hasFocus(page.locator("#heal"));
      const where = `${language} at ${width}`;
      assert(await page.locator(".client-choice > button, .client-name").last().evaluate(isInSight), where);
      assert.deepEqual(await controls(), before, where);
    }

    const [header] = await boxes(".page-head");
    await page.reload();
    await page.locator(".said button").first().waitFor();
    assert.deepEqual(await boxes(".page-head"), [header], language);
    await eventually(async () => assert.deepEqual(await page.evaluate(misfits), [], language));
  }
}, { ...LAPTOP, reducedMotion: "reduce" });
