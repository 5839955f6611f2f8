// A student brings the log of their own Raft, and the page leads them to the bug.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { becomes, button, counts, dropFiles, goTo, node, openTab, reads, words } from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

const example = await readFile(new URL("../../../examples/example.log", import.meta.url), "utf8");
/** The example's lines, with servers that count from 0. Its first 14 lines have no mistake. */
const lines = example.trimEnd().replace(/"(nid|vote)":(\d)/g, (_, field, id) => `"${field}":${id - 1}`).split("\n");
const fine = lines.slice(0, 14);

const headline = (page) => page.locator(".narration");
const findings = (page) => page.locator(".warnings");
const report = (page) => page.locator(".full-report");
const ownLines = (page) => page.getByRole("region", { name: "Your log" });

/** The line of a server in term 1, which server 0 leads. */
function state(ts, nid, role, commands = [], commit = 0) {
  const log = commands.map((command) => [1, command]);
  return JSON.stringify({ ts, nid, name: "State", role, term: 1, vote: 0, commit, log });
}

const elected = [
  ...[0, 1, 2].map((nid) => JSON.stringify({ ts: 0.1, nid, name: "InitState", role: "Follower", term: 0, log: [] })),
  state(0.2, 0, "Candidate"),
  state(0.3, 1, "Follower"),
  state(0.3, 2, "Follower"),
  state(0.4, 0, "Leader"),
];

function isInView(locator) {
  const isOnTop = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  return eventually(async () => assert(await locator.evaluate(isOnTop), `${locator} is in view`));
}

/** Fails if a text or a label of the page has a name such as S3. */
async function hasOnlyOwnNames(page) {
  const texts = await page.locator("#app").evaluate((app) => {
    const labelled = [...app.querySelectorAll("[aria-label], [title]")];
    return [document.title, app.innerText, ...labelled.flatMap((it) => [it.ariaLabel, it.title])];
  });
  assert.equal(texts.join("\n").match(/.*\bS\d\b.*/g), null);
}

walk("a student finds the line that caused a violation", async (page) => {
  await goTo(page, words.yourRaft);
  await page.getByText("Show the function").click();
  await reads(page.locator("pre").last(), /^\/\/.*\nfunc \(rf \*Raft\) trace/);
  await page.getByRole("link", { name: "Try an example" }).click();
  await reads(findings(page), /^Cause: S2 votes for S3.* line 15\s+Usual fix: Compare the terms/);
  await openTab(page, "Full report");
  await reads(report(page), /line 16\s+Leader Completeness is violated[^]*This write could be lost: x=1[^]*The whole run/);

  const log = ["=== RUN   TestAgree", ...fine, "--- PASS: TestAgree", "=== RUN   TestRejoin", ...lines];
  await dropFiles(page, ["run.log", log.join("\n")]);
  await reads(headline(page), /^Server 2, the leader of term 2/);
  await becomes(page, "2", "leader");
  await button(findings(page), "line 32").click();
  await reads(headline(page), /^Server 1 votes for server 2, whose log is less up to date/);
  await becomes(page, "2", "candidate");

  // Nothing offers to change the run.
  await node(page, "2").click();
  await reads(page.locator(".caption"), /erver 2/);
  await becomes(page, "2", "candidate");
  await counts(page.getByRole("button", { name: /^(Write|Crash)/ }), 0);
  await counts(page.getByRole("alert").filter({ hasText: /./ }), 0);

  await hasOnlyOwnNames(page);
  await openTab(page, "Your log");
  for (const tab of await page.getByRole("tab").all()) {
    await tab.click();
    await hasOnlyOwnNames(page);
  }

  const runs = page.getByRole("combobox", { name: "Choose a run from the log" });
  assert.deepEqual(await runs.locator("option").allTextContents(), ["✕ run 2, TestRejoin: Leader Completeness", "✓ run 1, TestAgree"]);
  await runs.selectOption({ index: 1 });
  await button(page, "✓ no violation · 10 of 15 properties checked").click();
  await reads(page.getByRole("dialog"), /to check Election Certificate\. Print the list of voters in conf/i);
  await page.keyboard.press("Escape");

  // Only a passed test makes the badge green.
  await page.evaluate(() => (location.hash = "your-raft"));
  await page.getByRole("heading", { name: "Drop or paste your log here" }).evaluate((heading, log) => {
    const clipboardData = new window.DataTransfer();
    clipboardData.setData("text/plain", log);
    heading.dispatchEvent(new window.ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, [...elected, state(0.5, 0, "Leader", ["x=1"])].join("\n"));
  await button(page, /^No violation found/).waitFor();
  assert.equal(await page.locator(".safety.good").count(), 0);
  await reads(findings(page), /ends with server 0 as the leader of term 1\. Entry 1 is stored, but/);

  // A cluster that saves nothing looks like two good runs. Without times, the lines keep their order.
  await dropFiles(page, ["twice.log", [...fine, ...fine].join("\n").replace(/"ts":\d+,/g, "")]);
  await reads(findings(page), /restart and forget their terms\?/);
  await button(page, "Treat this point as a restart").click();
  await page.getByRole("button", { name: /is violated/ }).waitFor();
}, LAPTOP);

walk("the page shows differing entries and stalls", async (page) => {
  const many = Array.from({ length: 60 }, (_, index) => `c${index + 1}`);
  const differing = [
    ...elected,
    state(0.5, 0, "Leader", many),
    "\u001b[31mappending <b>again</b>\u001b[0m",
    state(0.6, 1, "Follower", ["c1", "c1"]),
    state(9.1, 2, "Follower", ["c1"]),
  ];
  await dropFiles(page, ["differs.log", differing.join("\n")]);
  await button(page, /^✕ Log Matching is violated/).waitFor();
  await openTab(page, "Your log");
  const marked = page.locator(".panel-logs td.suspect, .panel-logs td .suspect");
  await counts(marked, 2);
  await isInView(marked.first());
  await reads(ownLines(page), /9\s+appending <b>again<\/b>\s+10\s+server 1: follower, term 1, vote 0, last index 2/);
  // The ribbon has the run after the violation, too.
  assert.match(await page.getByRole("slider").getAttribute("aria-valuetext"), /\b9(\.0+)? s/);
  await button(ownLines(page), "4").click();
  await becomes(page, "0", "candidate");

  const stalled = [
    "=== RUN   TestAgree",
    ...elected,
    state(0.5, 0, "Leader", ["x"]),
    state(0.6, 1, "Follower", ["x"]),
    state(0.7, 0, "Leader", ["x"], 1),
    ...Array.from({ length: 400 }, (_, beat) => `heartbeat ${beat}`),
    state(10.7, 1, "Follower", ["x"], 1),
    "    config.go:605: one(101) failed to reach agreement",
    "--- FAIL: TestAgree (10.70s)",
  ];
  // Old programs end their lines with CR, and Windows begins a file with a byte order mark.
  await dropFiles(page, ["stalls.log", `\ufeff${stalled.join("\r")}`]);
  await button(page, /^✕ the test failed · no violation/).waitFor();
  await reads(headline(page), /^Server 2 has/);
  // The lines show the end, as the picture does.
  await reads(ownLines(page).locator("[aria-current]"), /^412\s+server 1: follower/);
  await openTab(page, "Full report");
  await button(page, "line 413").click();
  await openTab(page, "Your log");
  await reads(ownLines(page).locator("[aria-current]"), /^413\s+config.go:605: one\(101\) failed/);
  const top = ownLines(page).getByText("heartbeat 341", { exact: true });
  await button(ownLines(page), "Earlier lines").click();
  await reads(ownLines(page), /heartbeat 100\b/);
  await isInView(top);
}, LAPTOP);

walk("the page counts from 0, and says that a test failed", async (page) => {
  const fromZero = [...elected, state(0.5, 0, "Leader", ["x"]), state(0.6, 1, "Follower", ["x"])];
  await dropFiles(page, ["zero.log", fromZero.join("\n").replaceAll('"commit":0', '"commit":-1')]);
  await becomes(page, "0", "leader");
  await openTab(page, "Your log");
  await button(ownLines(page), "9").click();
  await reads(page.locator(".panel-logs .log-index").first(), /^0$/);
  await counts(page.locator(".panel-logs").getByRole("button", { name: /^index 0, term 1, x/i }), 2);

  // Without -v, pytest does not show which test printed which lines.
  const summary = ["=== short test summary info ===", "FAILED test_raft.py::test_rejoin - assert 1 == 2"];
  const unnamed = ["=== test session starts ===", ...fine, ...fine, ...summary];
  await dropFiles(page, ["unnamed.log", unnamed.join("\n").replace(/"ts":\d+,/g, "")]);
  await button(page, /^⚠ no violation, but a test failed/).waitFor();
}, LAPTOP);

walk("a student gets the recorder, and opens a recording", async (page) => {
  await goTo(page, words.yourRaft);
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Download record.go" }).click()]);
  assert.match(await readFile(await file.path(), "utf8"), /^\/\/go:build ignore\n[^]*\nfunc main\(\)/);

  const recording = [
    "flotilla-recording 1",
    "0 test | TestVote",
    ...[0, 1].flatMap((s) => [`1 start s=${s} ends=a${s},b${s}`, `1 state s=${s} term=0 vote=-1`]),
    "2 state s=0 g=1 at=campaign@raft.go:10 term=1 vote=0",
    "3 call s=0 id=1 to=1 method=RequestVote at=campaign@raft.go:12 term=1 last=0 lastTerm=0",
    "4 begin s=1 id=1 g=2",
    "5 state s=1 g=2 at=RequestVote@raft.go:30 term=1 vote=0",
    "5 save s=1 term=1 vote=0 length=1",
    "6 end s=1 id=1 term=1 granted=1",
    "7 reply s=0 id=1 g=1",
    "8 state s=1 g=3 at=ticker@raft.go:50 vote=-1",
    "9 passed",
  ];
  await dropFiles(page, ["raft-recording.txt", recording.join("\n")]);
  await reads(headline(page), /^Server 1 cleared its vote for server 0/);
  await reads(findings(page), /This shows in ticker \(raft.go:50\)/);
  await openTab(page, "Your log");
  await reads(ownLines(page), /erver 0 sends RequestVote \(term 1, .*\) to server 1 · campaign \(raft.go:12\)/);
  await reads(ownLines(page), /server 1 persists its state: term 1, votedFor 0/);
  await reads(ownLines(page), /server 1 sets votedFor -1 · ticker/);

  // The same run fails for another reason: its leader sends nothing.
  const links = ["a0", "b0", "a1", "b1"].map((end) => `9 link end=${end}`);
  const heartbeat = "10 call s=0 id=2 to=1 method=AppendEntries at=send@raft.go:70 term=1 prev=0 prevTerm=0 commit=0 entries=1x1";
  const failed = [...recording.slice(0, -1), ...links, heartbeat, "2100000 time", "2100000 fatal | one(7) failed to reach agreement"];
  const values = "2100000 approach s=0 step=appendEntries goal=send@raft.go:70 at=send@raft.go:68 ran=2000000 | send@raft.go:68: S1<b = false";
  await dropFiles(page, ["failed.txt", [...failed, values].join("\n")]);
  await reads(findings(page), /^Likely cause: raft.go:68, in send/);
  await reads(headline(page), /^Server 0 is the leader, but has sent no heartbeat/);
  await reads(page.locator(".recorded-bar"), /one\(7\) failed to reach agreement/);
  await openTab(page, "Full report");
  await reads(report(page), /S1<b\D+false[^]*Other findings[^]*Broken rule\s+In ticker/);
});

walk("a finding leaves the picture its room, and leads to a question about its rule", async (page) => {
  const recording = await readFile(new URL("../../stored/files/recorded-truncation.txt", import.meta.url), "utf8");
  await dropFiles(page, ["recording.txt", recording]);
  await reads(headline(page), /removed its entry 1, although/);
  assert((await page.locator(".deck").boundingBox()).height > LAPTOP.viewport.height / 2);
  await counts(ownLines(page), 0);
  assert.doesNotMatch(await findings(page).innerText(), /removed its entries|The whole run/);
  await button(page, /^✕ a rule is broken · \d violation/).waitFor();

  await page.getByRole("link", { name: "Practise this rule" }).click();
  await page.waitForURL(/#be-the-server\/entries-6$/);
  await page.goBack();
  await reads(headline(page), /removed its entry 1, although/);
}, LAPTOP);
