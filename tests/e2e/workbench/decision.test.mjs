// A student follows a repair in the tab Why, and then decides for the servers.

import assert from "node:assert/strict";
import { walk } from "../support/harness.mjs";
import { button, counts, fromHeader, hasFocus, link, loaded, reads, step, tab, tabTo, words } from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

async function openRepair(page) {
  await page.goto(new URL("#figure/conflict", page.url()).href);
  await loaded(page);
  await button(page, words.play).waitFor();
  await button(page, words.heal).click();
  await fromHeader(page, words.details);
  await hasFocus(page.locator(".details"));
  await tab(page, words.why).click();
  return page.locator(".why-tab");
}

const overflow = (why) => why.evaluate((page) => page.scrollHeight - page.clientHeight);

walk("the answers of a repair fit the panel, and lead from reply to reply", async (page) => {
  const why = await openRepair(page);
  const deciding = why.locator(".decides");
  for (let presses = 0; !(await page.locator(".narration").innerText()).startsWith("S2 rejects"); presses++) {
    assert(presses < 8, "S2 rejects the AppendEntries");
    await step(page);
  }

  for (const values of [/log\[3\].term 1 ≠ prevLogTerm 2/, /rejected prevLogIndex 3/, /log\[2\].term 1 ≠/, /rejected prevLogIndex 2/]) {
    await reads(deciding, values);
    assert.equal(await overflow(why), 0);
    await button(why, /^What does S\d do with it\?$/).click();
  }
  await reads(why, /Why did S2 overwrite entries.*overwrote its own log.*entry 2 has term 1, the new one term 2.*partitioned.*Raft's rule/s);
  assert.equal(await overflow(why), 0);
  await reads(page.locator(".repair-former .is-deleted").first(), /x=2$/);

  await button(why, "The message and the checks").click();
  await reads(why, /S2 gets AppendEntries from S4.*deletes log\[2–3\].*success true/s);
  await button(why, "What does S4 do with it?").click();
  await reads(why, /Changes\s*.*matchIndex/s);
}, LAPTOP);

walk("a wrong answer by keyboard names the check, and leads to its rule", async (page) => {
  const why = await openRepair(page);
  await why.getByRole("checkbox", { name: "Let me decide" }).check();
  await step(page);
  await reads(why, /Does S1 accept this AppendEntries\?/);
  await counts(why.locator(".decision-checks"), 0);
  assert.equal(await overflow(why), 0);

  await why.locator(".caption").focus();
  await tabTo(page, button(why, "Accept"));
  await page.keyboard.press("Enter");
  await reads(why.locator("[aria-live]"), /The right answer is “Reject”/);
  await reads(why.locator(".decides"), /Does the previous entry match/);
  await hasFocus(why.locator(".caption"));

  await link(why, "Open it in Rules").click();
  await hasFocus(button(page, /^Reject the message unless the log has an entry at prevLogIndex/));
  await page.goBack();
  await button(why, "Next question").click();
  await button(why, "Reject").click();
  await reads(why, /Your answer is right\..*S2 gets AppendEntries.*log\[3\]/s);
}, LAPTOP);
