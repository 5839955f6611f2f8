// Homework: students do a task in the page, each in a way of their own, and the program grades their links.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { eventually } from "../../support/eventually.mjs";
import { otherVisitor, walk } from "../../support/harness.mjs";
import { ROOT, serveFrame } from "../../support/site.mjs";
import {
  becomes, button, card, choose, download, dropFiles, fromMenu, goTo, handIn, hasFocus, link, node, reads, region,
  said, stateOf, tab, words,
} from "../../support/user.mjs";

const FLOTILLA = process.env.FLOTILLA ?? path.join(ROOT, "target/debug/flotilla");
const OTHERS = 67;
const DAMAGED = 10;

/** The assignment in the manual. */
async function assignment() {
  const manual = await readFile(path.join(ROOT, "docs/homework-reference.md"), "utf8");
  return manual.split("```toml\n").find((text) => text.includes("stop-the-commits")).split("```")[0];
}

const TWO_TASKS = `title = "Two tasks"
[[step]]
at = "4s"
pause = "S5"
[lesson]
id = "two-tasks"
[[lesson.card]]
id = "one"
at = "2s"
ask = "Pause S3."
goal = { roles = { S3 = "paused" } }
[[lesson.card]]
id = "two"
ask = "Pause S1 and S2."
goal = { roles = { S1 = "paused", S2 = "paused" } }
forbid = ["crash"]
[[lesson.card]]
id = "three"
at = "4s"
text = "S5 is paused."
`;

/** What each of them does to three servers. */
const WAYS = { "Ana Peña": words.pauseNode, "=Bo": words.isolate, "Cy, the third": words.diskHangs };

/** Does the homework, and gives the link that the page copies. */
async function solve(page, student, item) {
  await button(page, words.startAgain).click();
  for (const id of ["S1", "S2", "S3"]) await choose(page, id, item);
  await button(page, words.play).click();
  await reads(card(page), /Solved!/);
  const work = await handIn(page, student);
  assert.match(work.shown, /Solved: 1 of 1/);
  return work.link;
}

walk("homework solved in the page is graded by the program", async (page) => {
  const task = await assignment();
  await dropFiles(page, ["task.toml", task]);
  await card(page).getByText("unable to commit for 5 s").waitFor();
  await node(page, "S1").click();
  await reads(said(page), /^This task forbids: crash\.$/i);
  // Who loads the page anew goes on with the task.
  for (const id of ["S2", "S3"]) await choose(page, id, words.pauseNode);
  await page.reload();
  await becomes(page, "S3", "paused");
  await choose(page, "S4", words.pauseNode);
  await button(page, words.play).click();
  await reads(card(page), /The goal must hold for 5 s\. It has held for [\d.]+ s/);
  await reads(card(page), /Solved!/);
  const links = [];
  for (const [student, item] of Object.entries(WAYS)) links.push(await solve(page, student, item));

  // The page warns that this link contains a solution.
  await button(page, words.copyToLab).click();
  await fromMenu(page, words.copyLink);
  await page.getByText("including your work on this homework").waitFor();

  const folder = await mkdtemp(path.join(tmpdir(), "flotilla-homework-"));
  try {
    const write = (name, text) => writeFile(path.join(folder, name), text);
    await write("task.toml", task);
    const damaged = Array.from({ length: DAMAGED }, (_, at) => links[at % links.length].slice(0, -1 - at));
    await write("links.csv", ["Link", ...links, ...damaged].map((link) => `${link}\n`).join(""));
    const files = Array.from({ length: OTHERS }, (_, at) => `student-${at}.toml`);
    for (const [at, name] of files.entries()) {
      const nodes = at % 2 === 0 ? '["S1", "S2", "S3"]' : '"S4"';
      await write(name, task.replace("[lesson]", `[[step]]\nat = "${2_100 + at}ms"\npause = ${nodes}\n[lesson]`));
    }
    const { stdout, stderr } = spawnSync(FLOTILLA, ["grade", "--json", "task.toml", "links.csv", ...files], {
      cwd: folder,
      encoding: "utf8",
    });
    assert.equal(stderr, "links.csv:1: Flotilla treated “Link” as a heading, not as a student.\n");
    const rows = stdout.trim().split("\n").map((line) => JSON.parse(line));
    assert.equal(rows.length, links.length + DAMAGED + OTHERS);
    const met = rows.map(({ tasks }) => tasks[0]?.met);
    assert.deepEqual(met.slice(0, links.length), [true, true, true]);
    assert.deepEqual(rows.slice(0, links.length).map(({ student }) => student), Object.keys(WAYS));
    assert(met.slice(links.length, links.length + DAMAGED).every((met) => met === undefined));
    assert.deepEqual(met.slice(links.length + DAMAGED), files.map((_, at) => at % 2 === 0));

    // The link in a row shows what the student did.
    await page.goto(`${page.url().split("#")[0]}${rows[1].link}`);
    await page.getByText("=Bo met 1 of 1 task.").waitFor();
    await button(page, words.play).click();
    await button(page, words.story).click();
    await page.mouse.move(0, 0);
    await reads(region(page, words.story), /isolated? S1/);
  } finally {
    await rm(folder, { recursive: true });
  }
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("a task resumes where it was left", async (page) => {
  const isLeft = async () => {
    await card(page).getByText("Pause S1 and S2.").waitFor();
    assert.deepEqual([(await stateOf(page, "S1")).role, (await stateOf(page, "S4")).role], ["paused", "follower"]);
  };
  /** Reads what the card says of the conditions. */
  const conditions = (...expected) =>
    eventually(async () => {
      const lines = await card(page).getByRole("listitem").allTextContents();
      assert.deepEqual(lines.map((line) => line.trim()), expected);
    });
  // The page names a mistake in the lesson until a corrected file is opened.
  const mistake = page.getByText("the goal is already reached when the card opens");
  await dropFiles(page, ["tasks.toml", TWO_TASKS.replace('"4s"\npause = "S5"', '"1s"\npause = "S3"')]);
  await mistake.waitFor();
  await dropFiles(page, ["tasks.toml", TWO_TASKS]);
  await mistake.waitFor({ state: "hidden" });
  await button(page, words.nextCard).click();
  await reads(card(page), /Not allowed: Crash/);
  await conditions("Not yet: S1: paused", "Not yet: S2: paused");
  await choose(page, "S1", words.pauseNode);
  await conditions("Met: S1: paused", "Not yet: S2: paused");
  for (const key of [".", ",", "ArrowRight", "ArrowLeft"]) {
    await page.keyboard.press(key);
    await button(page, words.play).waitFor();
    await isLeft();
  }
  await page.reload();
  await isLeft();
  // Who looks something up in a lesson comes back by the browser's button.
  await button(page, words.help).click();
  await tab(page, words.glossary).click();
  await page.getByRole("dialog").getByRole("link", { name: "Lesson" }).first().click();
  await button(page, words.notSure).waitFor();
  await page.goBack();
  await isLeft();
  // The lab allows more than the task.
  await button(page, words.copyToLab).click();
  await node(page, "S4").click();
  assert.match(`${(await download(page, words.save)).content}`, /pause = "S5"/, "the author's later step stays");
  await button(page, "Continue the homework").click();
  await isLeft();
  await choose(page, "S2", words.pauseNode);
  await button(page, words.play).click();
  await reads(card(page), /Solved!/);
  // What comes later in the lesson is still there.
  await button(page, words.nextCard).click();
  await card(page).getByText("S5 is paused.").waitFor();
  await becomes(page, "S5", "paused");
});

walk("homework leads out of a frame, or warns that its work is not stored", async (page) => {
  await dropFiles(page, ["tasks.toml", TWO_TASKS]);
  await card(page).getByText("Pause S3.").waitFor();
  await fromMenu(page, words.copyLink);
  await page.getByText("Link copied.").waitFor();
  const assigned = await page.evaluate(() => navigator.clipboard.readText());

  const size = 'width="1100" height="620"';
  const sandbox = 'sandbox="allow-scripts allow-same-origin allow-forms"';
  const plain = await serveFrame(assigned, { attributes: size, host: "localhost" });
  const strict = await serveFrame(assigned, { attributes: `${size} ${sandbox}`, host: "localhost" });
  const context = await otherVisitor(page, { locale: "en-US", serviceWorkers: "block" });
  const failures = [];
  context.on("weberror", (error) => failures.push(error.error().message));
  try {
    const course = await context.newPage();
    const frame = course.frameLocator("iframe");
    const newTab = link(frame, "Open in a new tab");
    const warning = frame.getByRole("alert").getByText("Your work is not stored here.");
    const solveFirst = async (place) => {
      await choose(place, "S3", words.pauseNode);
      await button(place, words.play).click();
      await reads(card(place), /Solved!/);
    };

    // The new tab has the whole homework, and keeps the work.
    await course.goto(plain.address);
    const [own] = await Promise.all([context.waitForEvent("page"), newTab.press("Enter")]);
    await frame.getByRole("status").getByText("A new tab has opened.").waitFor();
    await solveFirst(own);
    await own.reload();
    await reads(card(own), /Solved!/);
    assert.equal(await own.evaluate(() => window.opener), null);
    await own.close();

    // This frame allows neither tabs nor the clipboard.
    await course.goto(strict.address);
    await newTab.click();
    await frame.getByRole("status").getByText("The browser did not open a new tab.").waitFor();
    await button(frame, words.copyLink).click();
    const field = frame.getByRole("textbox", { name: "Link", exact: true });
    await hasFocus(field);
    assert.equal(await field.inputValue(), assigned);

    const entries = () => course.evaluate(() => window.history.length);
    const before = await entries();
    await button(frame, "Continue here").press("Enter");
    await hasFocus(frame.locator("#card-words"));
    await solveFirst(frame);
    await button(frame, words.nextCard).click();
    await card(frame).getByText("Pause S1 and S2.").waitFor();
    await course.keyboard.press("Escape");
    await warning.waitFor();
    await button(frame, words.showWork).click();
    await frame.getByRole("textbox", { name: words.yourName }).fill("Ana");
    await button(frame, words.handIn).click();
    await page.goto(await frame.getByRole("dialog").getByRole("textbox", { name: "Link", exact: true }).inputValue());
    await page.getByText("Ana met 1 of 2 tasks.").waitFor();
    await button(frame, "Close").click();

    // The warning stays on other screens, and none of them is in the history.
    const atCard = course.frames()[1].url();
    await goTo(frame, words.teach);
    await link(frame, "Start grading").click();
    await frame.getByRole("heading", { name: "Grade homework" }).waitFor();
    await warning.waitFor();
    assert.equal(await entries(), before);

    // A browser that reloads the frame at the address of a card finds the homework there.
    assert.equal(atCard, assigned);
    assert.deepEqual(failures, []);
  } finally {
    plain.close();
    strict.close();
    await context.close();
  }
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("a lecturer puts homework together, and grades three students", async (page) => {
  const item = (number) => page.getByRole("list", { name: "Items of the homework" }).getByRole("listitem").nth(number - 1);
  await goTo(page, words.teach);
  await link(page, "Put homework together").click();
  await page.getByRole("textbox", { name: "Title of the homework" }).fill("Week 3");
  const lessons = page.getByRole("combobox", { name: "Lesson" });
  await lessons.selectOption("Leader election");
  const offer = (kind) => page.getByRole("region", { name: "From the course" }).getByRole("listitem").filter({ hasText: kind });
  await offer(/^Question/).nth(1).getByRole("button", { name: /^Add/ }).click();
  await item(1).getByText("Right answer.").waitFor();
  await button(page, "Add a task").click();
  await button(page, "Move item 2 up").click();
  await item(1).getByRole("combobox", { name: "Choose a goal" }).selectOption("Keep the cluster without a leader for 2 s.");
  await item(1).getByText("Goal: there is no leader, for 2 s").waitFor();
  await item(1).getByRole("combobox", { name: "Choose a goal" }).selectOption("Make the cluster unable to commit for 5 s.");
  await item(1).getByRole("checkbox", { name: "Pause" }).check();
  await item(1).getByRole("textbox", { name: "Task" }).fill("Stop all commits for 5 s.");
  await item(1).getByRole("textbox", { name: "Points" }).fill("4");
  await button(page, "Add 3 exercises").click();
  await page.getByText("5 items. Points: 8.").waitFor();
  await button(page, "Try as a student").click();
  await card(page).getByText("Stop all commits for 5 s.").waitFor();
  await card(page).getByText("Goal: no leader can commit, for 5 s").waitFor();
  await link(page, "Back to setting homework").click();
  const file = await download(page, "Save your file", (page, name) => button(page, name).click());
  await button(page, "Copy the students' link").click();
  await page.getByText("Give it to your students.").waitFor();
  const assigned = await page.evaluate(() => navigator.clipboard.readText());

  /** The student says that only S1 can win each election. */
  const work = async (firstName, name, solves) => {
    await page.goto(assigned);
    await card(page).waitFor();
    if (await button(page, words.somebodyElse).count()) await button(page, words.somebodyElse).click();
    for (const id of solves ? ["S1", "S2", "S3"] : ["S1"]) await choose(page, id, words.pauseNode);
    await button(page, words.nextCard).click();
    await card(page).getByText("Your first answer counts.").waitFor();
    await card(page).locator(".answers button").first().click();
    await button(page, words.skip).click();
    await button(page, words.nextCard).click();
    await page.getByRole("textbox", { name: words.yourName }).fill(firstName);
    await button(page, "Show my exercise").click();
    for (const isLast of [false, false, true]) {
      await page.getByRole("checkbox", { name: "S1" }).check();
      await button(page, "Submit the answer").click();
      await page.getByRole("region", { name: "Result" }).waitFor();
      if (!isLast) await button(page, words.nextCard).click();
    }
    return handIn(page, name);
  };
  const students = [await work("Ana Peña", "Ana Peña", true), await work("Bo Smiht", "Bo Smith", false), await work("Ana Peña", "Cy Young", true)];

  await goTo(page, words.teach);
  await button(page, "Grade it").click();
  await dropFiles(page, ["links.txt", students.map((it) => it.link).join("\n")]);
  const rows = page.getByRole("region", { name: "Grades" }).getByRole("row");
  await reads(rows.nth(2), /^Bo Smith.*Goal (not reached|did not hold long enough)/s);
  await reads(rows.nth(3), /No grade.*the same as those of Ana Peña/s);
  assert(await rows.nth(3).getByText("the same as those of").evaluate((note) => note.getBoundingClientRect().right <= innerWidth));
  const table = await download(page, "Save the table", (page, name) => button(page, name).click());
  const met = `${table.content}`.trim().split("\n").slice(1).map((line) => line.split(",")[1]);
  assert.deepEqual(met, [...students.slice(0, 2).map((it) => it.shown.match(/Solved: (\d) of 5/)[1]), ""]);

  // The program gives the same table.
  const folder = await mkdtemp(path.join(tmpdir(), "flotilla-homework-"));
  try {
    await writeFile(path.join(folder, file.name), file.content);
    await writeFile(path.join(folder, "links.txt"), students.map((it) => it.link).join("\n"));
    const site = page.url().split("#")[0];
    const { stdout } = spawnSync(FLOTILLA, ["grade", "--site", site, "week-3.toml", "links.txt"], { cwd: folder, encoding: "utf8" });
    assert.equal(stdout, `${table.content}`);
  } finally {
    await rm(folder, { recursive: true });
  }
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("two tabs put the same homework together", async (page) => {
  await goTo(page, words.teach);
  await link(page, "Put homework together").click();
  await button(page, "Add 3 exercises").click();
  const other = await page.context().newPage();
  await other.goto(page.url());
  await other.getByRole("searchbox", { name: "Search the course" }).fill("split brain");
  await button(other, /^Question Which write is committed/).click();
  await other.getByText("Only x=2, on S3. Right answer.").waitFor();
  await button(other, "Add: Which write is committed?").click();
  await other.close();
  await page.getByText("4 items. Points: 4.").waitFor();
  await button(page, "New homework").click();
  await page.reload();
  await button(page, "Homework (4 items)").click();
  await page.getByText("4 items. Points: 4.").waitFor();

  await button(page, "New homework").click();
  await button(page, "Delete “Homework (4 items)”").click();
  await button(page.getByRole("dialog"), "Delete").click();
  await page.getByRole("region", { name: "Earlier homework" }).waitFor({ state: "hidden" });
});
