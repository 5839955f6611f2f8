// The course: its path, the ten lessons, and the recap.

import assert from "node:assert/strict";
import { eventually } from "../../support/eventually.mjs";
import { walk } from "../../support/harness.mjs";
import { printedPages } from "../../support/layout.mjs";
import { button, card, counts, goTo, hasFocus, link, node, openCard, pick, reads,  words } from "../../support/user.mjs";

// In the format of earlier versions. Of the ten lessons, only "two-are-left" and "two-majorities" remain.
const PROGRESS = Object.entries({
  "first-election": ["first-timer", "votes-needed", "when-done", "leader-gone", "stop-the-cluster"],
  "split-vote": ["what-ends-a-tie", "voted-for-another"],
  "only-the-leader-knew": ["who-hears-first", "does-it-survive"],
  "two-leaders": ["how-many-lead", "two-leaders-two-writes", "make-two-leaders"],
  "longest-log": ["best-log", "make-it-lead-anyway"],
  "one-place-equal": ["no-holes", "equal-before-too", "extra-entries"],
  "on-a-majority-and-lost": ["still-lost", "panel-e"],
  "ask-the-old-leader": ["from-memory"],
  "five-equal-timers": ["all-at-once", "end-the-tie"],
  "three-dashboards": ["what-do-they-show"],
}).flatMap(([lesson, cards]) => cards.map((card) => `${lesson}/${card}\n`)).join("");

async function openAllLessons(page) {
  await goTo(page, words.learn);
  await link(page, words.allLessons).click();
}

/** Goes to the next card. */
async function turn(page) {
  const address = page.url();
  await button(page, words.nextCard).click();
  await page.waitForURL((url) => url.href !== address);
}

walk("a student finishes the course and prints a recap", async (page) => {
  const answer = async (how) => {
    while (!(await card(page).locator(".ask").count())) await turn(page);
    await button(page, how).click();
    await page.keyboard.press("ArrowRight");
  };
  await page.evaluate((progress) => localStorage.setItem("flotilla-lessons", progress), PROGRESS);
  await page.reload();
  await openAllLessons(page);
  await button(page, /^What counts as a majority/).click();
  await page.locator(".lesson-position").getByText("What counts as a majority?").waitFor();
  await answer(words.showMe);
  await turn(page);
  await answer(words.showMe);
  await turn(page);
  await answer(words.showMe);
  await button(page, words.nextLesson).click();
  await page.locator(".lesson-position").getByText("Why joint consensus?").waitFor();
  await answer(words.notSure);
  await button(page, words.recap).click();

  const points = page.getByRole("main", { name: words.recap }).getByRole("listitem");
  await counts(points, 10);
  await counts(points.filter({ hasText: "You missed" }), 1);
  await reads(points.last(), /^Why joint consensus\?.*You missed a question here\.$/s);
  const pictures = await points.locator("canvas").evaluateAll((all) => all.map((canvas) => canvas.toDataURL()));
  assert.equal(new Set(pictures).size, 10, "each point has a picture of its own");
  assert.equal(await printedPages(page), 1);
  assert.equal(new URL(page.url()).hash, "#lesson/recap");
  await page.reload();
  await points.last().click();
  await card(page).getByText("Which servers can commit writes?").waitFor();

  // Any other picture plays its moment.
  await openAllLessons(page);
  await link(page, "Recap: The ten lessons").click();
  await points.nth(1).click();
  await button(page, words.watchAgain).or(button(page, words.skip)).waitFor();

  await goTo(page, words.learn);
  await reads(page.locator(".path > li").nth(3), /^✓/);
  await link(page, words.allLessons).click();
  await button(page, /^A network partition Lesson 5 · correct on the first try/).waitFor();
  await button(page, /^What counts as a majority\? Lesson 1 · done/).waitFor();

  // A link to the last card does not finish a lesson.
  await openCard(page, "first-outage/one-is-back");
  await answer(words.showMe);
  await button(page, words.nextCard).click();
  await reads(page.locator(".lesson-position"), /1 of 3$/);
});

walk("the list leads through a section to its recap and its text", async (page) => {
  await openAllLessons(page);
  await counts(page.locator(".series canvas:visible"), 10);

  const section = page.locator(".series", { hasText: "When the old leader is still alive" });
  await section.locator("summary").press("Enter");
  await button(section, "What a deposed leader can commit").click();
  await reads(page.locator(".lesson-position"), /^What a deposed/);
  await eventually(async () => {
    await page.keyboard.press("PageDown");
    assert.equal(new URL(page.url()).hash, "#lesson/recap/when-the-old-leader-is-still-alive");
  });
  await counts(page.getByRole("main", { name: words.recap }).getByRole("listitem"), 3);
  await button(page, words.nextLesson).click();
  await reads(page.locator(".lesson-position"), /^What a heartbeat may change/);

  await openAllLessons(page);
  await link(page, "Changing the members").click();
  await reads(page.locator("h2:target"), /^Changing the members$/);
  await page.locator("#figure-joint-change .try a").click();
  await page.getByText("This run is a figure of “Raft in real systems”.").waitFor();
  await link(page, "Back to the chapter").click();
  await page.locator("#figure-joint-change:target").waitFor();
});

walk("a task names its means and answers a wrong attempt", async (page) => {
  await openCard(page, "longest-log/make-it-lead-anyway");
  await reads(card(page), /^Your turn.*“Time out now”/s);
  const choose = async (server, item) => {
    await node(page, server).click({ button: "right" });
    await pick(page, item);
  };
  // The seed decides which server has which log.
  for (let hints = 0; hints < 3; hints += 1) await button(page, /hint/i).click();
  const [, winner, wanted] = /until (S\d) is the leader and has repaired (S\d)/.exec(await card(page).innerText());
  await choose(winner, "Time out now");
  await button(page, words.play).click();
  await card(page).getByText(/^Another server is the leader/).waitFor();
  await choose(wanted, "Time out now");
  await reads(card(page), /Solved!/);
});

walk("the path fits a laptop, and follows the reader through a chapter", async (page) => {
  const main = page.locator(".path .primary");
  await goTo(page, words.learn);
  await counts(page.locator(".path canvas"), 5);
  await page.getByText(/^About \d+ minutes in all\. Steps 1 and 2 teach basic Raft\.$/).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 650);
  assert((await page.locator(":is(main, .page-head nav) :is(a, button, input, summary):visible").count()) <= 25);

  assert.equal(await link(page.getByRole("main"), words.exam).getAttribute("href"), "#practice");

  await page.evaluate(() => (location.hash = "lesson/raft-in-five-minutes/majority-of-votes"));
  await reads(page.locator(".lesson-position"), /10 of 29$/);
  await goTo(page, words.learn);
  await page.reload();
  await link(page, "Continue: Raft in five minutes").click();
  await reads(page.locator(".lesson-position"), /10 of 29$/);
  await goTo(page, words.learn);

  await link(page, "Start: How Raft works").click();
  await page.locator("#one-server-and-its-log").evaluate((heading) => heading.scrollIntoView());
  await page.waitForFunction(() => localStorage.getItem("flotilla-lessons")?.includes("one-server-and-its-log"));
  await link(page, "Learn").click();
  await page.getByText("You were at “One server and its log”.").waitFor();
  await main.click();
  await reads(page.locator("h2:target"), /^One server and its log$/);

  for (const quiz of await page.locator(".quiz").all()) await quiz.locator("summary").first().click();
  await link(page.locator(".onward"), "Be the server").click();
  await page.getByText(/Question 1 of/).waitFor();
  await goTo(page, words.learn);
  await reads(page.locator(".path > li").nth(1), /^✓/);
  await reads(page.locator(".path > [aria-current]"), /Be the server/);
}, { viewport: { width: 1366, height: 650 } });

walk("a wrong vote loses a write, by keys and without scrolling on a phone", async (page) => {
  const headline = page.getByRole("heading", { level: 2 });
  const fits = async () => assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 664);
  await page.evaluate(() => (location.hash = "be-the-server/votes-5"));
  await reads(headline, /^You are S2\./);
  await hasFocus(headline);
  await fits();

  await page.keyboard.press("1");
  await reads(headline.and(page.locator(":not(.is-coming)")), /S3 wins without x=2/);
  await page.keyboard.press("Enter");
  await reads(page.locator(".harm-picture"), /write x=2\s*saved by S1\s*read x → 1/);
  await reads(headline, /A saved write is lost/);
  await fits();

  await page.keyboard.press("Enter");
  await reads(headline, /^S2 refuses, because/);
  await reads(page.locator(".round-verdict"), /^[^✓✕]*own last term 2 > lastLogTerm 1\s*✕ Your answer is wrong/);
  await fits();

  await page.keyboard.press("Enter");
  await page.getByText("Question 6 of 9").waitFor();
  await hasFocus(headline);
}, { viewport: { width: 390, height: 664 } });

walk("the last question of Be the server leads to the lessons of the path", async (page) => {
  await page.evaluate(() => (location.hash = "be-the-server/commits/end"));
  await link(page, "Next: Predict what happens").click();
  await page.locator(".lesson-position").getByText("Figure 7: Log Matching").waitFor();
});
