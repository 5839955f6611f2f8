// What one server knows, and each follower's decision in its row.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { walk } from "../support/harness.mjs";
import { misdrawnLogs } from "../support/layout.mjs";
import { ROOT } from "../support/site.mjs";
import {
  becomes, button, choose, counts, drawn, goes, hasFocus, isSeen, node, reads, region, showView, stand, step, words,
} from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };

const PARTITION = `title = "A partition"
until = "5s"
step = [
  { at = "10ms", timeout = "S1" },
  { at = "200ms", request = { put = "x", value = "1" } },
  { at = "400ms", partition = [["S1", "S2"], ["S3", "S4", "S5"]] },
  { at = "450ms", request = { put = "x", value = "2" } },
  { at = "1500ms", heal = true },
]`;
const FIGURE_7 = await readFile(path.join(ROOT, "examples/scenarios/figure_7.toml"), "utf8");

const headline = (page) => page.locator(".narration");
const showEverything = (page) => button(page, "Show everything");

walk("an old leader sees only its own log and what the others have confirmed", async (page) => {
  await stand(page, 1_400_000, PARTITION);
  await choose(page, "S1", "See what S1 knows");
  await reads(headline(page), /^S1 believes that it is the leader of term 1\.$/);
  await hasFocus(showEverything(page));

  const logs = region(page, words.logs);
  await reads(logs, /2 of 5 copies\s+a commit takes 3 in all/);
  await counts(logs.getByText("S1 cannot see more"), 4);
  await counts(page.locator(".log-river, .requests"), 0);
  assert.doesNotMatch(await page.locator("main").ariaSnapshot(), /term 2/);

  await button(logs, "S4").click();
  await reads(headline(page), /^S4 believes that /);
  await node(page, "S3").click();
  await reads(headline(page), /^You crashed S3\. S4 believes/);
  await button(page, "S3, state unknown").waitFor();

  await page.keyboard.press("Escape");
  await becomes(page, "S3", "down");
  await choose(page, "S1", "See what S1 knows");
  await showView(page, "Messages");
  await showView(page, "Cluster");
  await goes(showEverything(page));

  // The headline is about S1, so Why? does not ask about the stuck write.
  await choose(page, "S1", "See what S1 knows");
  await page.locator(".words > .why").click();
  await goes(showEverything(page));
  await page.getByRole("heading", { level: 2, name: "Server S1" }).waitFor();
}, LAPTOP);

walk("a screen reader cannot tell a crashed leader from one that is cut off", async (page) => {
  const pictures = [];
  for (const fault of ['crash = "leader"', 'isolate = "leader"']) {
    await stand(page, 1_130_000, `title = "T"\nuntil = "5s"\nstep = [{ at = "1ms", timeout = "S1" }, { at = "1s", ${fault} }]`);
    await choose(page, "S2", "See what S2 knows");
    await reads(headline(page), /^S2 believes that S1 is the leader of term 1\.$/);
    await drawn(page);

    const descriptions = await page.locator("[data-node]").evaluateAll((all) => all.map((one) => one.ariaDescription));
    assert.match(descriptions[0], /^silent for /);
    pictures.push([await page.locator(".deck").ariaSnapshot(), descriptions, await page.title()]);
  }
  assert.deepEqual(pictures[0], pictures[1]);
}, LAPTOP);

for (const [name, options] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  walk(`a ${name} shows each rejection and overwrite of Figure 7 in its row, and compares it on a press`, async (page) => {
    const verdicts = page.locator(".row-verdict");
    await stand(page, 0, FIGURE_7);
    for (let count = 0; count < 4; count++) await step(page);
    await reads(page.locator(".narration"), /^Six followers check entry 10/);
    await counts(page.locator(".row-verdict.says-no"), 4);
    await counts(page.locator(".verdict-frame:not(.joins-above)"), 1);
    assert.deepEqual(await page.locator(".deleted-row .entry").allInnerTexts(), ["6", "7", "7"]);

    const ofS7 = button(page, "S7: rejects, entry 10 has term 3, not 6. Why?");
    if (options === PHONE) {
      const { x, y } = await page.locator("[data-entry='7-2']").boundingBox();
      await page.touchscreen.tap(x + 8, y + 8);
    } else {
      await button(page, /^S6: rejects/).focus();
      await page.keyboard.press("ArrowDown");
      await page.keyboard.press("Enter");
    }
    await region(page, /^Why did S7 reject/).waitFor();
    await reads(page.locator(".repair-caption"), /^AppendEntries S1 → S7: prevLogIndex 10, prevLogTerm 6$/);
    for (const part of await page.locator(".repair-caption, .repair-previous, .repair .entry").all()) await isSeen(part);
    assert.deepEqual(await page.locator(".repair-sign").allInnerTexts(), ["≠"]);

    await page.keyboard.press("Escape");
    await hasFocus(ofS7);
    await reads(page.locator(".narration"), /^Six followers check entry 10/);

    const overwrites = [];
    for (let count = 0; count < 14; count++) {
      for (const part of await verdicts.or(page.locator(".deleted-row .entry")).all()) await isSeen(part);
      await counts(page.locator(".repair, .logs .fold-mark, .decision-line del"), 0);
      assert.deepEqual(await page.evaluate(misdrawnLogs), []);
      const names = await verdicts.evaluateAll((all) => all.map((one) => one.ariaLabel));
      overwrites.push(...names.filter((words) => words.includes("overwrites")).map((words) => words.slice(0, 2)));
      await step(page);
    }
    assert.deepEqual(overwrites.sort(), ["S4", "S5", "S6", "S7"]);
  }, options);
}
