// A lecturer joins runs to a lecture, saves it, opens it in another browser and presents it with one remote.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../../support/eventually.mjs";
import { otherVisitor, walk } from "../../support/harness.mjs";
import { button, card, download, dropFiles, fromMenu, goes, goTo, hasFocus, openCard, reads, seek, stand, state, words } from "../../support/user.mjs";

const RUNS = [
  ["The leader crashes", 'seed = 7\n[[step]]\nat = "1s"\ncrash = "leader"', [[900_000, "One leads."], [2_000_000, "Another leads."]]],
  ["A mistake", 'nodes = 1\nuntil = "1s"', []],
  ["An election", 'nodes = 3\nuntil = "1s"', [[500_000, "Two votes of three."]]],
];

const field = (page, name) => page.getByRole("textbox", { name, exact: true });

const lists = (page, titles) => eventually(async () => {
  const fields = page.getByRole("textbox", { name: /^Title of run/ });
  assert.deepEqual(await fields.evaluateAll((all) => all.map((one) => one.value)), titles);
});

const counter = (page) => page.locator(".stop-counter");

const isAt = (page, title, [at, caption]) => eventually(async () => {
  assert.equal(await page.getByRole("main").getByRole("heading", { level: 1 }).textContent(), title);
  assert.equal(await page.getByRole("main").getByRole("status").textContent(), caption);
  assert.equal((await state(page)).simulated_us, at);
});

walk("a lecturer prepares, saves, reopens and presents a lecture", async (page) => {
  for (const [title, text, stops] of RUNS) {
    await page.evaluate((text) => window.flotilla.load(text), `title = "${title}"\n${text}\n`);
    await fromMenu(page, words.prepare);
    await button(page, words.addRun).click();
    if (await button(page, words.pause).isVisible()) await button(page, words.pause).click();
    // Stops that are set after a run was added belong to the lecture, too.
    for (const [place, [at, caption]] of stops.entries()) {
      await seek(page, at);
      await button(page, /^Add a stop at/).click();
      await hasFocus(field(page, `Caption of stop ${place + 1}`));
      await page.keyboard.insertText(caption);
    }
  }
  await field(page, "Title of the lecture").fill("Raft, week 1");
  await button(page, "Remove run 1").click();
  await lists(page, ["A mistake", "An election"]);
  await page.getByRole("group", { name: "Lecture" }).getByRole("button", { name: "Undo" }).click();
  await button(page, "Remove run 2").click();
  await button(page, "Move run 2 up").click();
  await field(page, "Title of run 2").fill("A crash");
  await page.reload();
  await fromMenu(page, words.prepare);
  await lists(page, ["An election", "A crash"]);
  const file = await download(page, words.saveLecture);
  assert.equal(file.name, "raft-week-1.toml");
  assert.match(String(file.content), /\[\[run\.stop\]\]\nat = "900ms"\ncaption = "One leads\."\n/);

  const context = await otherVisitor(page, { permissions: ["clipboard-read", "clipboard-write"] });
  try {
    const hall = await context.newPage();
    await hall.goto(page.url().split("#")[0]);
    await button(hall, words.runMenu).waitFor();
    const edited = `# Next year\n${file.content}`;
    await dropFiles(hall, [file.name, edited]);
    await lists(hall, ["An election", "A crash"]);
    assert.equal(String((await download(hall, words.saveLecture)).content), edited);
    await button(hall, words.linkLecture).click();
    await reads(hall.locator(".run-notes"), /Link copied/);
    const link = await hall.evaluate(() => navigator.clipboard.readText());
    await button(hall, words.presentLecture).click();
    await isAt(hall, "An election", RUNS[2][2][0]);

    await hall.goto("about:blank");
    await hall.goto(link);
    await isAt(hall, "An election", RUNS[2][2][0]);
    await hall.keyboard.press("PageDown");
    await isAt(hall, "A crash", RUNS[0][2][0]);
    await reads(counter(hall), /^2 of 3$/);
    const marks = await hall.locator(".stop-mark").evaluateAll((all) => all.map((one) => one.matches(".reached")));
    assert.deepEqual(marks, [true, false]);
    await hall.keyboard.press("PageDown");
    await hall.keyboard.press("PageDown");
    await isAt(hall, "A crash", RUNS[0][2][1]);
    await reads(counter(hall), /^3 of 3\s+The end$/);
    await hall.keyboard.press("PageUp");
    await hall.keyboard.press("PageUp");
    await isAt(hall, "An election", RUNS[2][2][0]);
  } finally {
    await context.close();
  }
});

walk("saving a lecture offers to add the run on the screen, and earlier work can be deleted", async (page) => {
  await stand(page, 0, 'title = "First"');
  await fromMenu(page, words.prepare);
  await button(page, words.addRun).click();
  await stand(page, 500_000, 'title = "Second"');
  await button(page, /^Add a stop at/).click();
  await field(page, "Caption of stop 1").fill("A new stop.");
  const save = async (answer) => {
    await button(page, words.saveLecture).click();
    const [file] = await Promise.all([page.waitForEvent("download"), button(page, answer).click()]);
    return readFile(await file.path(), "utf8");
  };
  assert.doesNotMatch(await save("Continue without it"), /Second/);
  const text = await save("Add it and continue");
  assert.match(text, /First.*Second.*A new stop/s);

  // A lesson's menu opens the file, too.
  await openCard(page, "first-election/first-timer");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), fromMenu(page, "Open a file…")]);
  await chooser.setFiles({ name: "week-1.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
  await goes(card(page));
  await lists(page, ["First", "Second"]);

  // Another lecture replaces it. The keyboard deletes it, after a first thought of keeping it.
  await field(page, "Title of the lecture").fill("Week 1");
  await dropFiles(page, ["week-2.toml", 'title = "Week 2"\n[[run]]\ntitle = "Third"']);
  await lists(page, ["Third"]);
  await goTo(page, words.teach);
  const earlier = button(page, "Earlier work");
  const remove = button(page, "Delete “Week 1: a lecture with 2 runs”");
  for (const answer of ["Cancel", "Delete"]) {
    await earlier.press("Enter");
    await remove.press("Enter");
    await reads(page.getByRole("dialog"), /Week 1: a lecture with 2 runs/);
    await hasFocus(button(page, "Cancel"));
    await button(page.getByRole("dialog"), answer).press("Enter");
    await hasFocus(earlier);
  }
  await earlier.press("Enter");
  await page.getByRole("group", { name: "Earlier work" }).waitFor();
  await goes(remove);
});
