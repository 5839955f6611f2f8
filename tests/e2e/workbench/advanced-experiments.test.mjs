// The experiments of a second week, each in a fresh lab and with the mouse alone.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import {
  button, choose, counts, fromMenu, fromMore, goes, isSeen, pick, reads, region, showView, stand, state, step, tab, words, writeButton,
} from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

const pass = async (page, millis) => stand(page, (await state(page)).simulated_us + 1_000 * millis);

/** Waits until the table of *All differences* has these highest terms for the two runs. */
async function haveTerms(page, pattern) {
  await button(page, /^(All differences|About this comparison)/).click();
  await reads(page.getByRole("row", { name: /^Highest term/ }), pattern);
  await page.keyboard.press("Escape");
}

walk("PreVote keeps the leader that a returning server deposes", async (page) => {
  await stand(page, 400_000);
  await choose(page, "S1", words.isolate);
  await pass(page, 1_500);
  await button(page, words.heal).click();
  await button(page, words.whatIf).click();
  await button(page, "With PreVote").press("Enter");

  const changed = region(page, "With PreVote");
  await haveTerms(page, /term\s+([3-9]|\d\d)\s+1$/);
  await isSeen(changed.locator(".ribbon"));
  await button(page, /^All differences/).click();
  await button(page, words.goThere).click();
  await haveTerms(page, /term\s+2\s/);

  await button(changed, words.continueWith).click();
  await button(page.getByRole("group", { name: "In effect" }), "PreVote").click();
  assert(await region(page, words.settings).getByRole("checkbox", { name: /^PreVote/ }).isChecked());
}, LAPTOP);

walk("each side of What if… explains its own run", async (page) => {
  await stand(page, 400_000);
  await writeButton(page).click();
  await pass(page, 200);
  await button(page, words.crashLeader).click();
  await button(page, words.whatIf).click();
  await button(page, "With PreVote").press("Enter");

  await button(page, /^(All differences|About this comparison)/).waitFor();
  await page.keyboard.press("End");
  await haveTerms(page, /\s[2-9]$/);

  const answer = region(page, "Why: With PreVote");
  await button(region(page, "With PreVote"), "Why?").click();
  await answer.locator("button.why-moment", { hasText: /You crashed S3/ }).click();
  await haveTerms(page, /term\s+1\s/);
  await button(answer, /^Back to/).click();
  await haveTerms(page, /term\s+[2-9]\s/);

  await region(page, "With PreVote").locator(".request").click();
  await reads(answer, /x=1/);
  await region(page, "Your run").locator("[data-entry='1-2']").click();
  await reads(region(page, "Why: Your run"), /committed/);
  await goes(answer);
  await button(page, "Close the explanation").click();
  await goes(region(page, "Why: Your run"));
}, LAPTOP);

walk("a phone shows the logs under every view, on one screen", async (page) => {
  await stand(page, 400_000);
  await writeButton(page).click();
  for (const view of ["Messages", "Clients", words.metrics]) {
    await showView(page, view);
    await page.getByRole("checkbox", { name: words.logs }).check();
    await isSeen(page.locator("[data-entry='5-1']"));
    assert(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), view);
  }
}, { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true });

walk("a read that waits stands beside a stale one", async (page) => {
  await stand(page, 400_000);
  await writeButton(page).click();
  await pass(page, 200);
  await choose(page, "S3", words.isolate);
  await pass(page, 700);
  await button(page, "Send as client B").click();
  await writeButton(page).click();
  await pass(page, 400);
  await choose(page, "S3", "Read here");
  await button(page, words.whatIf).click();
  await button(page, "With local reads").press("Enter");

  // Until the outcomes are known, the runs stand at their end. Then they go back to the stale read.
  await page.getByRole("status").filter({ hasText: /returns the stale value 1/ }).waitFor();
  await reads(region(page, "Your run"), /Guarantees hold[^]*waits for S3/);
  await reads(region(page, "With local reads"), /not linearizable/);
}, LAPTOP);

walk("the metrics show what the crash of the leader costs", async (page) => {
  await stand(page, 400_000);
  await tab(page, words.metrics).click();
  await button(page, words.beginLoad).click();
  await pass(page, 1_000);
  await button(page, words.crashLeader).click();
  await pass(page, 1_000);

  const dashboard = page.locator(".dashboard");
  await isSeen(dashboard.locator(".metrics-ticks"));
  await reads(dashboard, /crash S3/);
  await reads(page.locator(".metrics-summary"), /^The cluster had one outage, of \d+.ms\./);
  await counts(dashboard.locator(".standstill"), 1);
  const gap = dashboard.locator(".standstill").first();
  const length = parseInt(await gap.innerText());
  assert(length > 100 && length < 700, `${length} ms`);

  const { x, y, width } = await gap.boundingBox();
  await page.mouse.move(x + width + 25, y + 100);
  const wait = dashboard.locator(".plot", { hasText: "Slowest reply" }).locator(".plot-value");
  await eventually(async () => assert(parseInt(await wait.innerText()) > length / 2));
}, LAPTOP);

walk("two of five servers are replaced at once", async (page) => {
  await stand(page, 400_000);
  await fromMore(page, "Change the members…");
  const dialog = page.getByRole("dialog");
  for (const name of ["S1", "S2", "S7"]) await dialog.getByRole("checkbox", { name }).click();
  await reads(dialog, /Choose S6 first/);
  await dialog.getByRole("checkbox", { name: "S6" }).click();
  await button(dialog, "Change the members").click();

  const change = region(page, "Joint consensus");
  for (let steps = 0; steps < 20 && !(await change.isVisible()); steps += 1) await step(page);
  await reads(change, /old\s+S1S2S3S4S5\s+\d of 5\s+needs 3\s+new\s+S3S4S5S6S7\s+\d of 5[^]*second entry follows/);
  await pass(page, 500);
  await reads(change, /Entry 3 ✓\scommitted[^]*Entry 4 ✓\scommitted\s+new\s+S3S4S5S6S7\s+5 of 5/);
  await counts(page.locator(".logs tr.is-receded"), 2);
  await isSeen(button(region(page, words.logs), /^S7/));
}, LAPTOP);

walk("a mark ends what is in effect, and the toolbar keeps to one row", async (page) => {
  await stand(page, 400_000);
  await choose(page, "S4", "Slow disk: 50 ms per write");
  await choose(page, "S3", words.isolate);
  await fromMore(page, words.beginLoad);
  await pass(page, 1_000);
  await button(page, words.details).click();

  const isOneRow = (row) => row.scrollWidth <= row.clientWidth && row.clientHeight <= 60;
  for (const [width, height] of [[800, 580], [1200, 650], [1366, 650]]) {
    await page.setViewportSize({ width, height });
    for (const language of ["Español", "Português", "English"]) {
      await page.locator("#run").click();
      await pick(page, language);
      await page.locator(`html[lang^=${{ Español: "es", Português: "pt", English: "en" }[language]}]`).waitFor();
      await eventually(async () => assert(await page.locator(".act").evaluate(isOneRow), `${language} in ${width}`));
    }
    await isSeen(button(page, /^Undo/));
  }

  await button(page, "Close the side panel").click();
  await button(page, "End: S4: slow disk").click();
  await button(page, words.stopLoad).click();
  await goes(page.getByRole("group", { name: "In effect" }));
}, LAPTOP);

walk("twelve entries do not fold, and stay beside the editor", async (page) => {
  await stand(page, 400_000);
  for (let written = 0; written < 11; written += 1) await button(page, words.write).click();
  await pass(page, 400);
  await counts(page.locator(".logs [data-entry^='1-']"), 12);
  await fromMenu(page, words.edit);
  await isSeen(page.locator("[data-entry='5-12']"));
  await counts(page.getByRole("textbox", { name: words.goToIndex }), 0);
}, LAPTOP);
