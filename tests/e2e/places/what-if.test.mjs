// What if… by keyboard and in small windows, and the visits that every browser makes.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../support/eventually.mjs";
import { VISITS } from "../support/every-browser.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight } from "../support/layout.mjs";
import { ROOT } from "../support/site.mjs";
import { button, counts, fromHeader, fromMenu, hasFocus, reads, region, stand, state, step, words } from "../support/user.mjs";
import { coveredWords } from "../support/writings.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

const announced = (page, text) => page.getByRole("status").filter({ hasText: text }).waitFor();

async function askAbout(page, name, at) {
  await stand(page, at, await readFile(`${ROOT}tests/data/what-if/${name}.toml`, "utf8"));
  await fromHeader(page, words.whatIf);
}

for (const [name, visit] of Object.entries(VISITS)) {
  walk(`${name} in Chromium`, (page, site) => {
    const control = (name) => button(page, name).or(page.getByRole("link", { name })).or(page.getByRole("menuitem", { name })).first();
    const tab = {
      goto: (url) => page.goto(url),
      evaluate: (script, ...values) => page.evaluate(`(${script})(...${JSON.stringify(values)})`),
      shows: (name) => control(name).waitFor(),
      press: (name) => control(name).click(),
    };
    return visit(tab, site);
  }, { ...LAPTOP, startsBlank: true });
}

walk("a needed rule leads to its comparison, which is announced and keeps the focus", async (page) => {
  await askAbout(page, "outdated-candidate", 2_000_000);
  await announced(page, /^Press a rule/);
  await button(page, /^A server refuses a candidate whose log is less up to date\. Without that, x=1 is saved and then lost/).press("Enter");

  await announced(page, /x=1 is saved and then lost\. In your run, x=1 is saved/);
  const change = await page.locator(".chosen-change").innerText();
  await hasFocus(button(page, change));
  await button(page, /^All differences/).press("Enter");
  await reads(page.getByRole("row", { name: /^Writes saved/ }), /1\s+0$/);
  await page.keyboard.press("Escape");

  await page.evaluate(() => window.flotilla.seek(440_000));
  await step(page);
  await announced(page, /^Your run: .*x=1/);
  await hasFocus(button(page, words.step).and(page.locator(".hop")));

  await button(page, change).press("Enter");
  await hasFocus(region(page, "Repeat the same actions with one change"));
}, LAPTOP);

walk("a difference by chance is not red, but a lost write is", async (page) => {
  const red = page.locator(".compared-outcome .bad");
  await stand(page, 500_000);
  await fromHeader(page, words.whatIf);
  await announced(page, /^Flotilla found no rule whose absence loses a saved write/);
  await page.goBack();

  await askAbout(page, "by-chance", 1_553_000);
  await button(page, "With PreVote").press("Enter");
  await announced(page, /x=1 is saved\. This depends on timing\.$/);
  await counts(red, 0);

  await button(page, "With PreVote").press("Enter");
  await button(page, /^A server applies only committed entries/).click();
  await announced(page, /In your run, x=2 is overwritten, and its client does not learn the outcome/);
  await reads(red, /x=2 is saved and then lost/);
}, LAPTOP);

walk("the stage's client has no tick for a stale read", async (page) => {
  await askAbout(page, "old-leader-read", 1_600_000);
  await button(page, "With ReadIndex").press("Enter");
  await announced(page, /returns the stale value 1/);
  await eventually(async () => assert.match(await region(page, "Your run").ariaSnapshot(), /client: read x=1, ✕ stale/));
}, LAPTOP);

walk("a phone shows both runs above each other, each with its result, on one screen", async (page) => {
  await askAbout(page, "deaf-leader", 2_000_000);
  await button(page, "With CheckQuorum").press("Enter");
  // Only screen readers get the heading about both runs.
  await counts(page.getByRole("status").filter({ hasText: /still stuck/ }), 1);
  const runs = [["Your run", /^In your run, the cluster is still stuck/], ["With CheckQuorum", /^With the change, the cluster works again/]];
  for (const [name, result] of runs) {
    const run = region(page, name);
    const lastEntry = run.locator("[data-entry^='5-']").last();
    for (const part of [run.getByRole("heading", { name: result }), button(run, /^S3, .*term \d+$/), lastEntry]) {
      await eventually(async () => assert(await part.evaluate(isInSight), `${part}`));
    }
  }
  assert(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight));

  await fromMenu(page, "Continue with the changed run", "Continue…");
  await button(page, words.write).waitFor();
  assert((await state(page)).nodes.some(({ term }) => term > 1));

  // These rings have no room for the tags of messages.
  await askAbout(page, "outdated-candidate", 2_000_000);
  await button(page, /^A server refuses a candidate whose log is less up to date\. Without/).tap();
  await page.getByRole("heading", { name: /x=1 is saved and then lost/ }).waitFor();
  await page.evaluate(() => window.flotilla.seek(440_000));
  await step(page);
  for (const ring of [0, 1]) await eventually(async () => assert.deepEqual(await coveredWords(page, ring), []));
}, { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

walk("at 200 % zoom, the rings have room for names, and a challenge for its instructions", async (page) => {
  const height = async (part) => (await part.boundingBox()).height;
  await askAbout(page, "deaf-leader", 2_000_000);
  await button(page, "With CheckQuorum").press("Enter");
  await announced(page, /still stuck/);
  for (const stage of await page.locator(".twin .stage-slot").all()) assert((await height(stage)) >= 200);

  await page.evaluate(() => (location.hash = "lesson/challenges/lose-a-write"));
  const instructions = page.locator(".challenge > .card-task");
  assert((await height(instructions)) >= (await height(instructions.locator("> :first-child"))));
}, { viewport: { width: 683, height: 325 } });
