// Lessons: what a reader does with them, and what an author does.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../../support/eventually.mjs";
import { otherVisitor, walk } from "../../support/harness.mjs";
import { isInSight } from "../../support/layout.mjs";
import {
  becomes, button, card, counts, drawn, focused, fromMenu, goes, goTo, hasFocus, isMoment, link, moment, newLeader,
  node, openCard, pick, reads, region, said, state, stateOf, words,
} from "../../support/user.mjs";

const DAY_MS = 86_400_000;
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

/** What is told after an answer. */
const told = (page) => card(page).locator(".told");

/** Waits until the run has shown which answer is right, and gives it. */
async function rightAnswer(page) {
  const right = card(page).locator(".right");
  await right.waitFor();
  return right.innerText();
}

walk("a first visit shows the lab and a dismissible invitation", async (page) => {
  const invitation = button(page, words.tour);
  const leader = await newLeader(page);
  await counts(card(page), 0);
  for (const part of [invitation, button(page, words.write), region(page, words.logs)]) assert(await part.evaluate(isInSight));
  const [above, stage] = [await invitation.boundingBox(), await region(page, words.cluster).boundingBox()];
  assert(above.y + above.height <= stage.y, "the invitation covers nothing");
  await node(page, leader).click();
  await becomes(page, leader, "down");
  // It stays until it is used or dismissed.
  await invitation.waitFor();
  await fromMenu(page, words.dismiss);
  await goes(invitation);
  await page.reload();
  await link(page, words.learn).waitFor();
  await counts(invitation, 0);
}, { isFirstVisit: true, viewport: { width: 1366, height: 650 } });

walk("the first question is answered and returns if missed", async (page) => {
  await openCard(page, "first-election/first-timer");
  const ask = card(page).getByText(/^The first server to time out starts an election/);
  await ask.waitFor();
  // Also at 200 % zoom.
  const usual = page.viewportSize();
  await page.setViewportSize({ width: 720, height: 450 });
  for (const one of [ask, node(page, "S5")]) await eventually(async () => assert(await one.evaluate(isInSight)));
  await page.setViewportSize(usual);
  const stage = () => region(page, words.cluster).boundingBox();
  await drawn(page);
  const asked = await stage();
  await node(page, "S1").click();
  const right = await rightAnswer(page);
  assert.deepEqual(await stage(), asked, "the cluster stands still");
  await hasFocus(button(page, words.nextCard));
  assert.equal((await stateOf(page, right)).role, "candidate");
  await reads(told(page), right === "S1" ? /^Correct\./ : /^Not quite\./);

  // The lab goes on with the same run, and leads back. The question stays answered, also after a look at the next one.
  await button(page, words.copyToLab).click();
  await reads(said(page), /copy of the run|script continues/);
  await counts(button(page, words.tour), 0);
  await link(page, words.backToLesson).click();
  await reads(told(page), right === "S1" ? /^Correct\./ : /^Not quite\./);
  await button(page, words.nextCard).click();
  await reads(card(page), /is a candidate: it starts term 1/);
  await page.keyboard.press("ArrowLeft");
  await reads(told(page), right === "S1" ? /^Correct\./ : /^Not quite\./);

  // A question that was missed returns the next day, also after a reload.
  await page.reload();
  await button(page, words.notSure).click();
  await page.clock.setFixedTime(Date.now() + DAY_MS);
  await page.reload();
  await goTo(page, words.learn);
  await button(page, words.repeat).click();
  await card(page).getByText(/^The first server to time out starts an election/).waitFor();
}, { isFirstVisit: true });

walk("only possible answers have a ring, and the answer leaves the cluster its size", async (page) => {
  const rings = page.locator("[data-node].is-answer");
  await openCard(page, "longest-log/best-log");
  await counts(rings, 3);
  // Entries of the starting state show their terms.
  await reads(region(page, words.logs), /^[^=]*\b3\b[^=]*$/);
  const stage = () => page.locator(".stage-slot").evaluate(({ offsetTop, offsetHeight }) => ({ offsetTop, offsetHeight }));
  await page.locator(".has-views-below").waitFor();
  const asked = await stage();
  assert(asked.offsetHeight >= 200);

  await rings.first().tap();
  await counts(rings, 0);
  // The verdict, which may have come already, needs a few pixels more.
  const playing = await stage();
  assert.equal(playing.offsetTop, asked.offsetTop);
  assert(Math.abs(playing.offsetHeight - asked.offsetHeight) <= 16, `from ${asked.offsetHeight} to ${playing.offsetHeight} px`);
}, { ...PHONE, viewport: { width: 390, height: 844 } });

/** Where the reader is in the lesson: the number of the card, and of all. */
async function place(page) {
  const text = await page.locator(".lesson-position .card-place").innerText();
  return text.match(/\d+/g).map(Number);
}

/** Reads a lesson from its first card on. Before `next` turns a card, `learn` has to bring its answer. */
async function readLesson(page, first, learn, next) {
  await openCard(page, first);
  const [, count] = await place(page);
  for (let at = 1; at <= count; at += 1) {
    await eventually(async () => assert.deepEqual(await place(page), [at, count]));
    const isQuestion = await button(page, words.notSure).isVisible();
    await learn(isQuestion);
    await button(page, words.skip).waitFor();
    await next();
    await reads(told(page), isQuestion ? /^The answer: .{20}/s : /This is one way to do it\. .{20}/s);
    if (isQuestion) await rightAnswer(page);
    if (at < count) await next();
  }
}

walk("a lesson works with the keyboard alone", async (page) => {
  const on = () => page.keyboard.press("ArrowRight");
  const answer = async (isQuestion) => {
    await hasFocus(page.locator("#card-words"));
    if (!isQuestion) return on();
    const notSure = button(page, words.notSure);
    for (let tabs = 0; tabs < 9 && !(await focused(notSure)); tabs += 1) await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
  };
  await readLesson(page, "first-outage", answer, on);
  await page.keyboard.press("ArrowLeft");
});

walk("skipped questions show their answers and score nothing", async (page) => {
  // A click with the same place and time as the last one would count as a double click.
  const on = () => page.locator("#card-onward").dispatchEvent("click");
  await readLesson(page, "a-forgotten-vote", on, on);
  await page.clock.setFixedTime(Date.now() + DAY_MS);
  await page.reload();
  await goTo(page, words.learn);
  await link(page, words.allLessons).click();
  const lesson = button(page, /^Why votedFor must be on disk/);
  await reads(lesson, /done\s+★ 0 of \d$/);
}, PHONE);

walk("an answer is replayed slowly and explored in the lab", async (page) => {
  await openCard(page, "first-election/when-done");
  const entry = card(page).locator(".card-task .chip").first();
  await eventually(async () => assert.doesNotMatch(await entry.getAttribute("class"), /is-committed/));
  await button(page, words.notSure).click();
  await button(page, words.skip).click();
  await card(page).locator(".chip.is-committed").first().waitFor();
  const outcome = await moment(page);
  // The session's unit tests check the pace.
  await button(page, words.slower).click();
  await button(page, words.skip).click();
  await button(page, words.copyToLab).click();
  await reads(page.locator(".caption"), /^\w+: (write|read) /);
  await button(page, words.play).waitFor();
  await isMoment(page, outcome);
});

walk("a task accepts different solutions", async (page) => {
  const isDone = () => reads(told(page), /Solved!/);
  const leader = async () => (await state(page)).leader;
  const follower = async () => (await state(page)).nodes.find(({ role }) => role === "follower");
  // With one server down already, nothing is committed when two more are. The leader can go first…
  await openCard(page, "first-election/stop-the-cluster");
  const first = await leader();
  await node(page, first).click();
  await button(page, words.play).click();
  await newLeader(page, [first]);
  await node(page, (await follower()).id).click();
  await isDone();
  // …or a follower first. What is not part of the task cannot be done.
  await page.reload();
  await card(page).waitFor();
  await node(page, (await follower()).id).click({ button: "right" });
  assert.deepEqual(await page.getByRole("menuitem").allInnerTexts(), [words.crash]);
  await pick(page, words.crash);
  await button(page, words.play).click();
  await node(page, (await follower()).id).click();
  await isDone();
});

const OWN = `# For Monday
title = "Mine"
nodes = 3
[[step]]
at = "1s"
put = { key = "x", value = "1" }
[lesson]
id = "mine"
[[lesson.card]]
id = "how-many"
at = "1s"
ask = "How many copies are enough?"
[[lesson.card.answer]]
text = "2 of 3"
holds = { ops = { ok = 1 } }
why = "2 of 3 servers had it."
[[lesson.card.answer]]
text = "all 3"
`;

walk("an author sees lesson errors and shares a link", async (page) => {
  await fromMenu(page, words.edit);
  const text = page.getByRole("textbox", { name: words.editorText });
  await text.fill(OWN.replace("ok = 1", "ok = 7").replace("text = \"all 3\"", "text = \"all 3\"\nholds = { leader = \"none\" }"));
  await page.keyboard.press("Control+Enter");
  await page.getByText(/card `how-many`, seed 1: no answer is right/).waitFor();
  await text.fill(OWN);
  await page.keyboard.press("Control+Enter");
  await goes(text);
  await card(page).getByText("How many copies are enough?").waitFor();
  await fromMenu(page, words.edit);
  assert.equal(await text.inputValue(), OWN, "it is still its author's text");
  await page.goBack();
  await fromMenu(page, words.copyLink);
  await page.getByText("Link copied.").waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  const context = await otherVisitor(page);
  const other = await context.newPage();
  await other.goto(copied);
  await card(other).getByText("How many copies are enough?").waitFor();
  await other.keyboard.press(await button(other, "all 3").locator("kbd").innerText());
  await reads(told(other), /^Not quite\./);
  await counts(card(other).locator(".right"), 1);
  await context.close();
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("progress moves to another browser", async (page) => {
  await openCard(page, "first-election/first-timer");
  await button(page, words.notSure).click();
  await rightAnswer(page);
  await goTo(page, words.learn);
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, words.saveProgress).click()]);
  const progress = await readFile(await file.path());

  // There, the question that was missed returns the next day.
  const context = await otherVisitor(page);
  const other = await context.newPage();
  await other.clock.setFixedTime(Date.now() + DAY_MS);
  await other.goto(page.url());
  const add = (name, buffer) =>
    other.locator("main input[type=file]").setInputFiles({ name, mimeType: "text/plain", buffer });
  await add("scenario.toml", Buffer.from(OWN));
  await other.getByText(words.notProgress).waitFor();
  await add(file.suggestedFilename(), progress);
  await goes(other.getByText(words.notProgress));
  await reads(other.locator(".progress-news"), /has added or updated:.*one question.*your place in one lesson/s);
  await button(other, words.repeat).waitFor();

  // The second click of a double click neither confirms nor closes the question.
  await other.evaluate(() => (window.pressesTwice = true));
  await button(other, "Delete progress").dblclick();
  await other.evaluate(() => (window.pressesTwice = false));
  await reads(other.getByRole("dialog"), /one question, task or challenge.*All Flotilla sites at 127\.0\.0\.1:\d+ share/s);
  await button(other.getByRole("dialog"), /^Delete$/).click();
  await goes(button(other, words.repeat));
  await context.close();
});
