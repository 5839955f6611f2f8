// The race of the election timers, by mouse, keyboard and touch.

import assert from "node:assert/strict";
import { eventually } from "./eventually.mjs";
import { walk } from "./harness.mjs";
import { isInSight, misfits } from "./layout.mjs";
import { button, counts, drawn, newLeader, reads, stand, stateOf, tab, words } from "./user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };

const handle = (page, id) => page.getByRole("slider", { name: `Election timeout of ${id}` });
const forecast = (page) => page.locator(".race-line");
const fits = (page) => eventually(async () => assert.deepEqual(await page.evaluate(misfits), []));

async function middle(part) {
  const { x, y, width, height } = await part.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

const afterCrash = (nodes) => `title = "T"\nnodes = ${nodes}\nuntil = "60s"\nstep = [{ at = "1s", crash = "leader" }]`;

walk("a dragged timer splits the vote, and a typed one wins", async (page) => {
  await stand(page, 1_020_000, afterCrash(5));
  await tab(page, words.timers).and(page.locator("[aria-selected=true]")).waitFor();
  await counts(page.locator(".timer-handle"), 4);
  const [, winner] = /^(S\d) would win/.exec(await forecast(page).innerText());
  // Not every timer has a band, because the latencies decide who gets the other votes. The longest one here has.
  const lengths = await page.locator(".timer-handle").evaluateAll((all) => all.map((one) => [Number(one.ariaValueNow), one.id.slice(-2)]));
  const [, id] = lengths.sort(([one], [other]) => other - one)[0];

  const from = await middle(handle(page, id));
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((await middle(page.locator(".timer-strip .is-split").first())).x + 4, from.y, { steps: 2 });
  await reads(forecast(page), /^Nobody would win\. S\d and S\d would get 2 votes each/);
  await fits(page);
  await page.mouse.up();
  await stand(page, 2_500_000);
  assert((await stateOf(page, await newLeader(page))).term > 2);
  await tab(page, words.store).and(page.locator("[aria-selected=true]")).waitFor();

  await button(page, /^Undo/).click();
  await reads(forecast(page), new RegExp(`^${winner} would win`));
  await handle(page, id).press("Home");
  await reads(forecast(page), new RegExp(`^${id} would win`));
  await page.keyboard.press("Escape");
  await reads(forecast(page), new RegExp(`^${winner} would win`));

  await handle(page, id).press("Enter");
  const field = page.getByRole("textbox", { name: /^Election timeout of/ });
  await field.fill("soon");
  await field.press("Enter");
  assert.match(await field.evaluate((input) => input.validationMessage), /from \d+ to 600/);
  await field.fill("100");
  await field.press("Enter");
  await stand(page, 1_500_000);
  assert.equal(await newLeader(page), id);

  await stand(page, 1_020_000, afterCrash(9));
  await page.locator(".timer-handle").last().click();
  assert(await page.locator(".timer-handle").last().evaluate(isInSight));
  await fits(page);
}, LAPTOP);

walk("a finger makes two timers end together", async (page) => {
  await stand(page, 1_020_000, afterCrash(3));
  await counts(page.locator(".timer-handle"), 0);
  const place = await tab(page, words.timers).boundingBox();
  await tab(page, words.timers).tap();
  await counts(page.locator(".timer-handle"), 2);
  assert.deepEqual(await tab(page, words.timers).boundingBox(), place);

  const from = await middle(page.locator(".timer-handle").first());
  const to = await middle(page.locator(".timer-handle").last());
  const screen = await page.context().newCDPSession(page);
  for (const [type, x] of [["touchStart", from.x], ["touchMove", from.x + 40], ["touchMove", to.x], ["touchEnd"]]) {
    await screen.send("Input.dispatchTouchEvent", { type, touchPoints: x ? [{ x, y: from.y }] : [] });
    await drawn(page);
  }
  await reads(forecast(page), /^Nobody would win\. S\d and S\d would each vote for themselves/);
  await fits(page);

  await stand(page, 2_500_000);
  assert((await stateOf(page, await newLeader(page))).term > 2);
  await tab(page, words.logs).tap();
  await page.locator(".logs .entry").first().waitFor();
}, PHONE);
