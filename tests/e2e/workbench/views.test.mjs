// The views tell what happens and why, and lead to where it happened.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import {
  button, counts, goes, hasFocus, moment, openTab, reads, region, requests, runUntil, seek, stand, state, stateOf, tabTo,
  tab, words,
} from "../support/user.mjs";

const now = async (page) => (await state(page)).simulated_us;

/** Waits until the playhead is there, to some microseconds. */
const isAt = (page, at, off = 0) =>
  eventually(async () => assert(Math.abs((await now(page)) - at) <= off, `${await now(page)} instead of ${at}`));

/** In the page: a hash of a canvas, and how many of its pixels have the colour of a token. */
function look(area, token) {
  const canvas = area.querySelector("canvas");
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  const colour = getComputedStyle(document.documentElement).getPropertyValue(`--${token}`);
  const [red, green, blue] = colour.match(/[0-9a-f]{2}/gi).map((two) => Number.parseInt(two, 16));
  let [hash, coloured] = [0, 0];
  for (let at = 0; at < data.length; at += 4) {
    hash = (Math.imul(hash, 31) + data[at] + 7 * data[at + 1] + 13 * data[at + 3]) | 0;
    if (data[at] === red && data[at + 1] === green && data[at + 2] === blue) coloured += 1;
  }
  return { hash, coloured };
}

/** Waits until an act has changed what is drawn. */
async function redraws(area, act) {
  const { hash } = await area.evaluate(look, "ink");
  await act();
  await eventually(async () => assert.notEqual((await area.evaluate(look, "ink")).hash, hash));
}

/** Presses a key, and gives what the caption says then. */
async function told(page, caption, key) {
  const before = await caption.innerText();
  await page.keyboard.press(key);
  await eventually(async () => assert.notEqual(await caption.innerText(), before));
  return caption.innerText();
}

walk("messages, servers, entries and operations are explained", async (page) => {
  const why = page.getByRole("group", { name: words.why, exact: true });
  await stand(page, 178_000, 'title = "T"\nseed = 1');
  await openTab(page, words.networkPanel);
  await button(page, "RequestVoteReply").first().click();
  await reads(why, /grants S\d its vote in term 1\. .* receives the message at 0\.\d+ s\.\s.* See Figure 2, RequestVote RPC\./s);
  await button(page, words.inspect).click();
  const inspector = region(page, words.inspector);
  await inspector.getByRole("heading", { name: "RequestVote RPC" }).waitFor();
  await button(inspector, words.allFields).click();
  // The focus stays in the view when the message arrives, and Escape ends the selection.
  const copy = inspector.getByRole("button", { name: words.copyJson });
  await copy.focus();
  await stand(page, 405_000);
  await inspector.getByText(/It arrived at 0\.\d+ s\.$/).waitFor();
  await hasFocus(copy);
  await tab(page, words.why).click();
  await reads(why, /S3 gets RequestVoteReply from S\d.*Is the message's term current\?/s);
  await button(page, words.inspect).click();
  await button(inspector, words.allFields).focus();
  await page.keyboard.press("Escape");
  await goes(inspector.getByText(/It arrived/));
  await hasFocus(inspector.locator(":focus"));

  await button(page, /^index 1, term/).first().click();
  await reads(inspector.locator(".whole-command"), /^no-op$/);
  await reads(inspector, /This entry is committed: this server's commitIndex is 1 .* \(§5\.4\.2\)\./);
  await inspector.getByText(/^Committed at 0\.\d+ s\. S3 was the first to learn of the commit\.$/).waitFor();
  const way = inspector.getByRole("table", { name: words.wayOfEntry }).getByRole("cell");
  await eventually(async () =>
    assert.equal((await way.allInnerTexts()).filter((text) => /^\d+\.\d+ s$/.test(text)).length, 20),
  );
  await copy.click();
  const { node: on, index, entry } = JSON.parse(await page.evaluate(() => navigator.clipboard.readText()));
  assert.deepEqual({ on, index, kind: entry.kind }, { on: "S1", index: 1, kind: "no-op" });
  await button(inspector.getByRole("table"), "S2").click();
  await inspector.getByRole("heading", { name: "Server S2" }).waitFor();

  await button(page, words.write).click();
  await stand(page, 600_000);
  await button(page, "Close the side panel").click();
  await button(requests(page), /^x=1/).click();
  await why.getByText(/^Client A got the reply from S3 after /).waitFor();
  await page.keyboard.press("Escape");
  await stand(page, 110_000, 'title = "T"\n[[step]]\nat = "100ms"\ncrash = ["S1", "S2", "S3"]');
  await button(page, words.whyNobody).click();
  await reads(region(page, "Why could nothing be decided?"), /only 2 of 5 servers, and needed 3\. S1, S2 and S3 were down/);
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("the logs fold 10,000 entries and keep their difference in sight", async (page) => {
  const log = (term) => `[${"1, ".repeat(7_000)}${`${term}, `.repeat(3_000)}]`;
  const nodes = [2, 2, 3].map((term, place) => `[[node]]\nid = "S${place + 1}"\nlog = ${log(term)}\ncommit = 5000\n`);
  await stand(page, 0, `title = "Long"\nuntil = "20s"\n${nodes.join("")}`);
  const logs = region(page, words.logs);
  const entry = (index) => button(logs, new RegExp(`^index ${index}, `));
  await counts(entry(10_000), 3);
  await counts(entry(7_001), 3);
  // Without a leader or a commit, no copy of an entry is the wrong one.
  await counts(logs.locator(".differs"), 0);
  await counts(logs.getByRole("img", { name: /^entries \d+–6999, term 1$/ }), 3);
  await logs.getByRole("textbox", { name: words.goToIndex }).fill("5000");
  await page.keyboard.press("Enter");
  await counts(entry(5_000), 3);
  await counts(entry(9_999), 0);
  const fold = button(logs, /^Unfold the entries 1–/);
  const [, lastFolded] = /–(\d+)$/.exec(await fold.getAttribute("aria-label"));
  await fold.click();
  await counts(entry(lastFolded), 3);
  await counts(entry(5_000), 0);
  await counts(entry(7_001), 3);
  await logs.getByRole("textbox", { name: words.goToIndex }).fill("100");
  await logs.getByRole("textbox", { name: words.goToIndex }).blur();
  await counts(entry(100), 3);
  await button(logs, words.jumpToHead).click();
  await counts(entry(9_999), 3);
  // Tab reaches each timer, which needs the arrows for itself. It reaches the first name, and the arrows everything else.
  await logs.getByRole("tab", { name: words.timers }).click();
  await counts(logs.locator("[role=slider][tabindex='0']"), 3);
  await logs.getByRole("tab", { name: words.store }).click();
  await counts(logs.locator("table [tabindex='0']"), 1);
  await button(logs, "S1").focus();
  for (const key of ["ArrowDown", "End", "ArrowLeft"]) await page.keyboard.press(key);
  await hasFocus(entry(10_000).nth(1));
  for (const key of ["Home", "Enter"]) await page.keyboard.press(key);
  await logs.getByRole("button", { name: /^S2/, pressed: true }).waitFor();
});

walk("nine long logs show their terms and the leader's indices", async (page) => {
  await stand(page, 3_000_000, 'title = "T"\nnodes = 9\n[[step]]\nload = { clients = 4, rate = 100, keys = 9, writes = 1.0, until = "2s" }');
  const logs = region(page, words.logs);
  const entries = logs.getByRole("row").filter({ has: button(page, / leader$/) }).locator(".entry");
  await entries.filter({ hasText: /^\d+$/ }).nth(12).waitFor();
  const cut = await logs.locator(".entry *").evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).length);
  assert.equal(cut, 0);
  await button(logs, / leader$/).click();
  await logs.getByRole("tab", { name: words.variables }).click();
  await reads(logs.locator("thead"), /currentTerm\s+votedFor\s+commitIndex\s+matchIndex\s+nextIndex\s*$/);
  await counts(logs.locator("td.log-note").getByText(/^\d+( \+\d+)?$/), 9 + 9 + 8 + 8);
  // An arrow shows the nextIndex of each follower.
  await counts(logs.locator(".is-next"), 8);
});

walk("Figure 2 counts rule firings and jumps to them", async (page) => {
  await stand(page, 1_000_000, 'title = "T"\nseed = 1\n[[step]]\nat = "600ms"\nput = { key = "x", value = "1" }');
  const figure = await openTab(page, words.figure2);
  const line = (name) => figure.locator(".figure-line").filter({ has: button(page, name) });
  const fired = (name, count) => reads(line(name).locator(".figure-count"), new RegExp(`^${count}$`));
  const [leads, commits] = [/^Become leader with the votes/, /^When a majority stores an entry of the current term/];
  await fired(leads, 1);
  await fired(commits, 2);
  await button(line(leads), /^Previous/).click();
  await reads(line(leads).locator(".figure-now"), /^S3 becomes leader of term 1/);
  await fired(commits, 0);
  await button(line(commits), commits).click();
  await reads(line(commits).locator(".figure-now"), /advances its commitIndex to 1/);
  await fired(commits, 1);
  await page.keyboard.press("ArrowRight");
  await fired(commits, 2);
  await page.keyboard.press("End");
  await hasFocus(figure.locator(".figure-text").last());
  await hasFocus(figure.locator(".figure-text[tabindex='0']"));
  await counts(figure.locator(".figure-text[tabindex='0']"), 1);
  await figure.getByRole("combobox").selectOption("S3");
  const { term } = await stateOf(page, "S3");
  await reads(figure.getByRole("region", { name: words.stateView, exact: true }), new RegExp(`currentTerm\\s+${term}\\s`));
});

walk("the network view shows and edits links and messages", async (page) => {
  await stand(page, 400_000, 'title = "T"\nseed = 1\n[network]\nlatency = "200ms"');
  const network = await openTab(page, words.networkPanel);
  const cell = (from, to) => button(network, new RegExp(`^${from} to ${to}: `));
  const is = (from, to, pattern) => eventually(async () => assert.match(await cell(from, to).getAttribute("aria-label"), pattern));
  await cell("S1", "S2").click();
  // The arrows pass over the diagonal, and stop at the edge.
  for (const [key, from, to] of [["ArrowDown", "S3", "S2"], ["ArrowRight", "S3", "S4"], ["End", "S3", "S5"], ["ArrowRight", "S3", "S5"]]) {
    await page.keyboard.press(key);
    await hasFocus(cell(from, to).and(page.locator("[tabindex='0']")));
  }
  const form = network.getByRole("group", { name: "S1 to S2" });
  await button(form, "Cut S1 ↔ S2").click();
  await is("S2", "S1", / cut/);
  await button(form, "Heal S1 ↔ S2").click();
  await form.getByRole("checkbox", { name: "Both directions" }).uncheck();
  await form.getByRole("textbox", { name: words.lossShare }).fill("12.5");
  await button(form, words.set).click();
  await is("S1", "S2", /loss 12.5 %$/);
  await button(form, words.asNetwork).click();
  await is("S1", "S2", /S2: (?!.*loss)/);
  await button(page, "Undo “reset the conditions of S1 → S2”").click();
  await is("S1", "S2", /loss 12.5 %$/);
  await cell("S2", "S1").dblclick();
  await is("S2", "S1", / cut/);
  await is("S1", "S2", /S2: (?!.*cut)/);
  await button(page.getByRole("group", { name: words.faults }), words.heal).click();
  await is("S2", "S1", /S1: (?!.*cut)/);

  const rows = network.locator(".under-way").getByRole("listitem");
  const count = await rows.count();
  assert(count > 1, `${count} messages`);
  await button(rows.first(), words.drop).click();
  await counts(rows, count - 1);
  await hasFocus(button(rows.first(), words.drop));
  await button(rows.first(), words.duplicate).click();
  await counts(rows, count);
  const [first] = await rows.allInnerTexts();
  await button(rows.first(), words.delay).click();
  await eventually(async () => assert.notEqual(await rows.first().innerText(), first));
  const delivered = await rows.first().innerText();
  await button(rows.first(), words.deliverNow).click();
  await stand(page, 400_000);
  await eventually(async () => assert.notEqual(await rows.first().innerText(), delivered));
});

walk("metrics can be read, followed and copied", async (page) => {
  const writes = '[[step]]\nload = { clients = 2, rate = 50, keys = 2, writes = 1.0, until = "2s" }\n';
  await stand(page, 2_000_000, `title = "T"\nseed = 1\nuntil = "2s"\n${writes}[[step]]\nat = "1s"\ncrash = "leader"`);
  const metrics = await openTab(page, words.metrics);
  const plots = metrics.getByRole("slider", { name: words.timeRead });
  const says = (pattern) => eventually(async () => assert.match(await plots.getAttribute("aria-valuetext"), pattern));
  const { x, y, width } = await plots.boundingBox();
  await page.mouse.move(x + 0.45 * width, y + 60);
  await says(/\ss\. Leader: S\d, term 1\./);
  // Just after the crash nobody can commit.
  await page.mouse.move(x + 0.54 * width, y + 60);
  await says(/The cluster had an outage\. Leader: no leader\./);
  await page.mouse.down();
  await page.mouse.up();
  await isAt(page, 1_080_000, 20_000);
  await plots.focus();
  await page.keyboard.press("Home");
  await says(/^From 0\ss to 0\.1\ss/);
  await button(metrics, words.zoomIn).click();
  await reads(metrics.locator(".dashboard .metrics-ticks"), /^0\D[^]*1\.\d+/);
  await button(metrics, words.copyCsv).click();
  const { ops } = await state(page);
  await eventually(async () => {
    const csv = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(csv, new RegExp(`^what,count\nelections,\\d+\n[^]*\noperations_ok,${ops.ok}\n`));
  });
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("the history marks stale reads and steps through them", async (page) => {
  const mutant = (name) => readFile(new URL(`../../../examples/wrong-rules/${name}.toml`, import.meta.url), "utf8");
  await stand(page, 60_000_000, `${await mutant("read-without-quorum")}\n[[step]]\nget = { key = "x", node = "S1", client = "c3" }`);
  const history = await openTab(page, words.history);
  await reads(history, /Not linearizable\. “write x=2” was saved before the read began, so the read cannot return 1\./);
  const lanes = history.getByRole("application", { name: words.operationsInTime });
  await eventually(async () => assert((await lanes.evaluate(look, "bad")).coloured > 30));
  await redraws(lanes, () => history.getByRole("checkbox", { name: "True time" }).check());
  await redraws(lanes, () => button(history, words.zoomIn).click());
  const caption = history.locator(".chart-caption");
  // The button shows the read, although another key was chosen.
  const key = history.getByRole("combobox", { name: words.key });
  await key.fill("nothing");
  await button(history, words.nextStale).click();
  await reads(caption, /, stale[,;]/);
  await eventually(async () => assert.equal(await key.inputValue(), ""));
  await lanes.focus();
  const [, answered] = / to (\S+) s/.exec(await caption.innerText());
  await page.keyboard.press("Enter");
  await isAt(page, Math.round(Number(answered) * 1e6));
  await stand(page, 60_000_000, await mutant("read-without-quorum_twin"));
  await history.getByRole("checkbox", { name: "True time" }).uncheck();
  await reads(history, /Linearizable so far: if each operation takes effect at its numbered point/);
  await reads(history.getByRole("list", { name: "Events in sight" }), /write x=2 by c1: saved by S3, \d+.ms, number 2 in the order/);
});

walk("Clients proves a violation in two steps, and shows its table on request", async (page) => {
  await stand(page, 520_000, await readFile(new URL("../../data/why/two-witnesses.toml", import.meta.url), "utf8"));
  const history = await openTab(page, words.history);
  await reads(history, /both before and after “write x=2”[^]*x was 1 before it was 2[^]*x was 2 before it was 1/);
  await counts(page.locator(".operations"), 0);
  await counts((await openTab(page, words.operations)).locator(".is-framed"), 3);
});

walk("Messages opens at the last news, scrolls back, and leads to an event", async (page) => {
  const repair = await readFile(new URL("../../data/two-leaders-and-repair.toml", import.meta.url), "utf8");
  await stand(page, 60_000_000, repair.replace("1200ms", "60s"));
  await tab(page, words.spacetime).click();
  const diagram = page.getByRole("application", { name: words.diagram });
  const inSight = page.getByRole("list", { name: "Events in sight" });
  await reads(inSight, /heal[^]*read city/);

  await counts(region(page, words.logs), 0);
  await page.getByRole("checkbox", { name: words.logs }).check();
  await region(page, words.logs).waitFor();

  await diagram.hover();
  await page.mouse.wheel(0, -10_000);
  await reads(inSight, /S1 becomes leader of term 1/);
  await page.mouse.move(0, 0);
  await diagram.focus();
  const event = await told(page, page.locator(".chart-caption"), "ArrowLeft");
  await page.keyboard.press("Enter");
  await isAt(page, Math.round(Number.parseFloat(event) * 1e6));

  await page.getByRole("checkbox", { name: "True time" }).check();
  await page.reload();
  await tab(page, words.spacetime).click();
  await page.getByRole("checkbox", { name: "True time", checked: true }).waitFor();
});

walk("Why? explains the event that was chosen in Messages", async (page) => {
  const scenario = await readFile(new URL("../../../examples/wrong-rules/truncate-on-heartbeat.toml", import.meta.url), "utf8");
  await stand(page, 101_000, scenario);
  await tab(page, words.spacetime).click();
  await reads(page.getByRole("list", { name: "Events in sight" }), /S3 deletes the entries/);

  await page.getByRole("application", { name: words.diagram }).focus();
  await told(page, page.locator(".chart-caption"), "ArrowLeft");
  await page.keyboard.press("Enter");
  await button(page, "Why?").click();
  await reads(region(page, "S3 gets AppendEntries from S1"), /S3 deletes entries, because a rule is changed/);
});

walk("the space-time diagram shows events and their causes", async (page) => {
  const load = '[[step]]\nload = { clients = 2, rate = 30, keys = 3, writes = 0.6, until = "4s" }\n';
  await stand(page, 900_000, `title = "T"\nseed = 49\nuntil = "10m"\n${load}[[step]]\nat = "520ms"\ncrash = "leader"`);
  await seek(page, 600_000);
  await runUntil(page, words.elected);
  await eventually(async () => assert((await state(page)).leader));
  const elected = await moment(page);
  await page.keyboard.press("d");
  const diagram = page.getByRole("application", { name: words.diagram });
  const caption = page.locator(".chart-caption");
  await tabTo(page, diagram);
  const { coloured } = await diagram.evaluate(look, "accent");
  // The arrows begin with the last event that happened.
  const [, leader] = /^\S+ s: .*(S\d) becomes leader of term 2/.exec(await told(page, caption, "ArrowRight"));
  // What led to it and what it led to are in the accent colour.
  await eventually(async () => assert((await diagram.evaluate(look, "accent")).coloured > coloured));
  assert.match(await told(page, caption, "Shift+ArrowRight"), new RegExp(`S\\d receives AppendEntries .*from ${leader}`));
  await page.keyboard.press("Enter");
  await isAt(page, Math.round(Number.parseFloat(await caption.innerText()) * 1e6));
  assert.match(await told(page, caption, "Shift+ArrowLeft"), /becomes leader/);
  await page.keyboard.press("Enter");
  await isAt(page, elected.simulated_us);

  await redraws(diagram, () => page.keyboard.press("+"));
  const { x, y, width } = await diagram.boundingBox();
  await page.mouse.move(x + width / 2, y + 60);
  await redraws(diagram, () => page.mouse.wheel(0, -400));
  const before = await moment(page);
  await page.mouse.down();
  await redraws(diagram, () => page.mouse.move(x + width / 2 + 120, y + 60, { steps: 4 }));
  await page.mouse.up();
  assert.deepEqual(await moment(page), before, "a drag goes nowhere in time");

  // While time runs the playhead is followed, until one looks elsewhere.
  const follows = (is) => page.getByRole("button", { name: words.follow, pressed: is }).waitFor();
  await follows(true);
  await redraws(diagram, () => button(page, words.play).click());
  await button(page, words.earlier).click();
  await follows(false);
  await button(page, words.follow).click();
  await follows(true);
  await page.keyboard.press("d");
  await region(page, words.cluster).waitFor();
});

/** In the page: adds a cell to the logs as a new entry does, and makes the browser style it. */
function addCell() {
  const cell = document.querySelector(".logs .entry").parentElement;
  const copy = cell.cloneNode(true);
  cell.after(copy);
  copy.getBoundingClientRect();
}

walk("a new entry makes the browser restyle few elements", async (page) => {
  await stand(page, 410_000);
  await button(page, words.write).click();
  await stand(page, 600_000);
  await openTab(page, words.figure2);
  // A rule with `:has()` costs nothing until its element has appeared.
  await page.locator("[data-node]").first().hover();
  await page.locator(".stage-tip").waitFor();

  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await page.evaluate(addCell);
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const counted = traceEvents.filter(({ name }) => name === "UpdateLayoutTree").map(({ args }) => args.elementCount ?? 0);
  assert(Math.max(...counted) > 0, "the trace has no restyling");
  assert(Math.max(...counted) <= 100, `${counted} elements are restyled`);
}, { viewport: { width: 1440, height: 900 } });
