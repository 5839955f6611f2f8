// The lab's controls by mouse, finger and keyboard: pauses for reading, far servers, and small windows.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { chips, elected, entries, wait } from "../support/lab.mjs";
import {
  becomes, between, button, choose, counts, drawn, fromMenu, goes, node, openSettings, openStores, openTab, reads, said, stand,
  state, stateOf, tab, words, write,
} from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const touch = (width, height) => ({ viewport: { width, height }, hasTouch: true, isMobile: true });

const SLOW = `title = "Slow"
network = { latency = "2s" }
raft = { election_timeout = "20s..30s" }
step = [{ at = "10ms", timeout = "S4" }]`;

/** Plays and clicks between two frames, so that the message has no time to move. */
async function clickMessageInPlay(page) {
  await page.evaluate(() => [window.flotilla.pause(), window.flotilla.seek(1_010_000)]);
  await drawn(page);
  await page.evaluate(() => window.addEventListener("click", () => window.flotilla.play(), { capture: true, once: true }));
  await page.mouse.click(...(await between(page, "S4", "S2")));
  await page.getByText(words.drop, { exact: true }).waitFor();
  await button(page, words.play).waitFor();
}

walk("the run resumes when a message's explanation or menu closes", async (page) => {
  await stand(page, 1_010_000, SLOW);
  await clickMessageInPlay(page);
  await button(page, "Close the side panel").click();
  await button(page, words.pause).waitFor();

  await fromMenu(page, "Present full screen");
  await page.locator("main.presentation").waitFor();
  for (const close of [() => page.keyboard.press("Escape"), () => page.mouse.click(3, 300), () => button(page, words.play).click()]) {
    await clickMessageInPlay(page);
    await close();
    await goes(page.locator(".stage-menu"));
    await button(page, words.pause).waitFor();
  }
}, LAPTOP);

walk("a server moves far away and back, Undo works on a Cyrillic keyboard, and clicks choose one link", async (page) => {
  const mark = button(page, /^End: S2: 60.ms away$/);
  await stand(page, 410_000);
  await choose(page, "S2", /^Move it far away/);
  await mark.waitFor();
  await choose(page, "S2", "Move it back to the others");
  await counts(page.locator(".effect"), 0);

  await page.locator("body").dispatchEvent("keydown", { key: "я", code: "KeyZ", ctrlKey: true });
  await mark.waitFor();

  await button(page, words.partition).click();
  await button(page, "One link only…").click();
  for (const id of ["S1", "S3", "S4", "S2"]) await node(page, id).click();
  await button(page, "Cut S4 – S2").waitFor();
  assert.deepEqual((await state(page)).nodes.filter(({ role }) => role === "down"), []);
  await button(page, "Cut S2 → S4").click();
  await button(page, "Undo the cut").waitFor();
  await button(page, words.heal).waitFor();
}, LAPTOP);

walk("each time of an inspected entry has one line", async (page) => {
  await stand(page, 3_400_000);
  await page.locator("#write").click();
  await stand(page, 3_600_000);
  await page.locator("[data-entry='1-2']").click();
  await openTab(page, words.inspector);

  const cells = page.locator(".milestones td", { hasText: /3\.\d+/ });
  await counts(cells, 20);
  const lines = await cells.evaluateAll((all) => all.map((cell) => {
    const range = document.createRange();
    range.selectNode(document.createTreeWalker(cell, window.NodeFilter.SHOW_TEXT).nextNode());
    return range.getClientRects().length;
  }));
  assert.equal(Math.max(...lines), 1);
}, LAPTOP);

walk("with nine servers, a phone keeps the results above the form, and the form above the player; Back closes its sheets", async (page) => {
  const panel = await openSettings(page);
  await button(page, words.runMenu).tap();
  await page.getByRole("menu").first().waitFor();
  await page.goBack();
  await counts(page.locator(":popover-open"), 0);
  await panel.waitFor();
  await page.goBack();
  await goes(panel);

  await stand(page, 410_000, `title = "Nine"\nnodes = 9`);
  await page.locator("#write").tap();
  await eventually(async () => {
    const parts = [".requests", ".act", ".transport"];
    const [results, form, player] = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
    assert(results.y + results.height <= form.y + 1);
    assert(form.y + form.height <= player.y + 1);
  });

  // A remark covers neither a row nor the forecast, whether or not it has room under them.
  await tab(page, words.timers).tap();
  for (const nodes of [9, 5]) {
    await stand(page, 1_020_000, `title = "T"\nnodes = ${nodes}\nuntil = "60s"\nstep = [{ at = "1s", crash = "leader" }]`);
    await page.locator("#write").tap();
    await button(page, /^Undo/).tap();
    await page.evaluate(() => window.scrollTo(0, 0));
    await reads(said(page), /is undone/);
    const remark = await said(page).boundingBox();
    await page.locator(".race-line").waitFor();
    for (const part of await page.locator(".logs tbody tr, .race-line").all()) {
      const { y, height } = await part.boundingBox();
      assert(y + height <= remark.y || remark.y + remark.height <= y, `the remark covers “${await part.innerText()}”`);
    }
  }
}, touch(390, 664));

walk("keys write, crash the leader and restart all; fields take what is typed; a long value keeps the page's width", async (page) => {
  await elected(page);
  const key = page.getByRole("textbox", { name: words.key });
  await key.click();
  await page.keyboard.type("a");
  assert.equal(await key.inputValue(), "a");
  await page.keyboard.press("Escape");
  assert.equal(await key.inputValue(), "x");

  const panel = await openSettings(page, "Network");
  const loss = panel.getByRole("textbox", { name: /^Loss/ });
  await loss.click();
  await page.keyboard.type("1\n5\n");
  await button(page, /^End: 5.% of messages lost/).waitFor();
  await loss.click();
  await page.keyboard.type("2\n");
  await button(page, /^End: 2.% of messages lost/).waitFor();
  await page.keyboard.type("0\n7");
  await page.keyboard.press("Escape");
  await counts(button(page, /of messages lost/), 0);
  await eventually(async () => assert.equal(await loss.inputValue(), "0"));
  await page.keyboard.press("Escape");
  await counts(panel, 0);

  await page.keyboard.press("w");
  await chips(page, "x=1 waits for S3");
  await page.keyboard.press("s");
  await page.keyboard.press("c");
  await becomes(page, "S3", "down");
  await counts(entries(page, "x=1"), 5);
  await page.keyboard.press("r");
  await becomes(page, "S3", "follower");
  await write(page, "colour", "p".repeat(300));
  await wait(page, 1000);
  assert.equal((await stateOf(page, "S3")).state.colour.length, 300);
  assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await openStores(page);
  await reads(page.getByRole("dialog", { name: "Stores" }), /colour[^]*x/);
});
