// The race of the election timers, by mouse, keyboard and touch.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight, misfits } from "../support/layout.mjs";
import { button, counts, drawn, newLeader, reads, stand, stateOf, tab, words } from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };

const handle = (page, id) => page.getByRole("slider", { name: `Time left until ${id} times out` });
const forecast = (page) => page.locator(".race-line");
const fits = (page) => eventually(async () => assert.deepEqual(await page.evaluate(misfits), []));

/** In the page: the names of bands that reach into another server's row. */
function namesOutsideTheirRow() {
  const isOutside = (name) => {
    const own = name.getBoundingClientRect();
    const row = name.closest("tr").getBoundingClientRect();
    return own.height > 0 && (own.top < row.top - 1 || own.bottom > row.bottom + 1);
  };
  return [...document.querySelectorAll(".timer-strip b")].filter(isOutside).map((name) => name.textContent);
}

async function middle(part) {
  const { x, y, width, height } = await part.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

const afterCrash = (nodes) => `title = "T"\nnodes = ${nodes}\nuntil = "60s"\nstep = [{ at = "1s", crash = "leader" }]`;
const BEHIND = `title = "T"\nuntil = "60s"\nstep = [
  { at = "500ms", crash = "S1" }, { request = { put = "x", value = "1", node = "leader" } }, { at = "1s", crash = "leader" }, { at = "1020ms", restart = "S1" }]`;
/** At this moment the followers of S3 wait for the next heartbeat, in µs. */
const QUIET = 1_000_000;

/** Drags a handle to the place that `aim` finds while the handle is held. The forecast says `foreseen` before and after the release. */
async function drag(page, held, aim, foreseen = undefined) {
  const from = await middle(held);
  const screen = await page.context().newCDPSession(page);
  const hasTouch = await page.evaluate(() => navigator.maxTouchPoints > 0);
  const touch = (type, x) => screen.send("Input.dispatchTouchEvent", { type, touchPoints: x ? [{ x, y: from.y }] : [] });

  await (hasTouch ? touch("touchStart", from.x) : page.mouse.move(from.x, from.y).then(() => page.mouse.down()));
  await page.locator(".timer-strip").waitFor();
  for (const x of [from.x + 40, await aim()]) {
    await (hasTouch ? touch("touchMove", x) : page.mouse.move(x, from.y));
    await drawn(page);
  }
  await fits(page);
  assert.deepEqual(await page.evaluate(namesOutsideTheirRow), []);
  if (foreseen) await reads(forecast(page), foreseen);
  await (hasTouch ? touch("touchEnd") : page.mouse.up());
  await drawn(page);
  if (foreseen) await reads(forecast(page), foreseen);
}

/** The names of the servers whose timers run. The shortest bar comes first. */
async function byLength(page) {
  const lengths = await page.locator(".timer-handle").evaluateAll((all) => all.map((one) => [Number(one.ariaValueNow), one.id.slice(-2)]));
  return lengths.sort(([one], [other]) => one - other).map(([, id]) => id);
}

const toNow = (page) => async () => (await page.locator(".timer-strip").boundingBox()).x + 1;

/** The experiments of the manual. The tab *Timers* must be open. */
async function experiments(page) {
  await stand(page, 0, 'title = "T"');
  await counts(page.locator(".timer-handle"), 5);
  const [shortest] = await byLength(page);
  await stand(page, 500_000);
  assert.equal(await newLeader(page), shortest);

  // Not every timer has a band, because the latencies decide who gets the other votes. The longest one here has.
  await stand(page, 1_020_000, afterCrash(5));
  await counts(page.locator(".timer-handle"), 4);
  const nearBand = async () => {
    await page.locator(".timer-strip b").getByText("split vote", { exact: true }).waitFor();
    return (await middle(page.locator(".timer-strip .is-split").first())).x + 4;
  };
  await drag(page, handle(page, (await byLength(page)).at(-1)), nearBand, /^Nobody would win term \d+\. S\d and S\d would get 2 votes each/);
  await stand(page, 2_500_000);
  assert((await stateOf(page, await newLeader(page))).term > 2);

  await stand(page, 1_020_000, afterCrash(3));
  await counts(page.locator(".timer-handle"), 2);
  const otherEnd = async () => (await middle(page.locator(".timer-handle").last())).x;
  await drag(page, page.locator(".timer-handle").first(), otherEnd, /^Nobody would win term \d+\. S\d and S\d would each vote for themselves/);
  await stand(page, 2_500_000);
  assert((await stateOf(page, await newLeader(page))).term > 2);

  await stand(page, 1_030_000, BEHIND);
  await drag(page, handle(page, "S1"), async () => {
    await reads(forecast(page), /S1 cannot win: its log is behind/);
    return toNow(page)();
  });

  for (const [preVote, leader] of [[false, "S1"], [true, "S3"]]) {
    await stand(page, QUIET, `title = "T"\nuntil = "60s"\nraft.pre_vote = ${preVote}\nstep = [{ timeout = "S3" }]`);
    await reads(forecast(page), /^If S3 crashed now, S\d would win\./);
    await drag(page, handle(page, "S1"), toNow(page));
    await stand(page, 1_500_000);
    assert.equal(await newLeader(page), leader);
  }
}

walk("the mouse and the keyboard decide the race", async (page) => {
  // The user's own run leaves time to guess.
  await stand(page, QUIET);
  await button(page, words.crashLeader).click();
  await stand(page, QUIET + 40_000);
  await counts(page.locator(".timer-handle"), 0);
  await button(page, "Who will lead next? Watch the timers").click();
  await counts(page.locator(".timer-handle"), 4);
  await counts(page.locator(".timer-vote > *"), 0);
  await button(page, "Show who would win").click();
  await reads(forecast(page), /^S\d would win term 2/);
  await counts(page.locator(".timer-vote > *"), 4);

  await stand(page, 1_020_000, afterCrash(5));
  await counts(page.locator(".timer-handle"), 4);
  const [, winner] = /^(S\d) would win/.exec(await forecast(page).innerText());
  const id = (await byLength(page)).at(-1);
  await drag(page, handle(page, id), toNow(page));
  await stand(page, 2_500_000);
  await tab(page, words.timers).and(page.locator("[aria-selected=true]")).waitFor();

  await button(page, /^Undo/).click();
  await reads(forecast(page), new RegExp(`^${winner} would win`));
  await handle(page, id).press("Home");
  await reads(forecast(page), new RegExp(`^${id} would win`));
  await page.keyboard.press("Escape");
  await reads(forecast(page), new RegExp(`^${winner} would win`));

  // A press on the middle of a bar grabs it, and a click on its number selects that.
  const bar = await middle(page.locator(".timer-bar").first());
  await page.mouse.click(bar.x, bar.y);
  await page.locator(".timer-strip").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(`#timer-${id} ~ .timer-words b`).click();
  const field = page.getByRole("textbox", { name: /^Milliseconds left/ });
  await field.and(page.locator(":focus")).waitFor();
  await page.keyboard.type("12");
  await page.locator(".timer-strip").waitFor();
  await page.keyboard.type("3");
  assert.equal(await field.inputValue(), "123");
  await field.fill("soon");
  await field.press("Enter");
  assert.match(await field.evaluate((input) => input.validationMessage), /from 0 to 3\d\d/);
  await field.fill("0,05 s");
  await field.press("Enter");
  await reads(forecast(page), new RegExp(`^${id} would win`));
  assert.equal(await handle(page, id).getAttribute("aria-valuenow"), "50");
  await stand(page, 1_500_000);
  assert.equal(await newLeader(page), id);

  await stand(page, 1_020_000, afterCrash(9));
  await page.locator(".timer-handle").last().click();
  assert(await page.locator(".timer-handle").last().evaluate(isInSight));
  await fits(page);

  await experiments(page);
}, LAPTOP);

walk("a finger decides the race", async (page) => {
  await page.evaluate(() => (location.hash = "lab/race"));
  await page.locator(".timer-handle").first().waitFor();
  await stand(page, 1_020_000, afterCrash(3));
  await counts(page.locator(".timer-handle"), 2);
  await reads(forecast(page), /Drag a bar/);

  // A tap that slips only grabs.
  const held = page.locator(".timer-handle").first();
  const left = await held.getAttribute("aria-valuenow");
  const { x, y } = await middle(held);
  const screen = await page.context().newCDPSession(page);
  for (const [type, touchPoints] of [["touchStart", [{ x, y }]], ["touchMove", [{ x: x + 5, y }]], ["touchEnd", []]]) {
    await screen.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
  await page.locator(".timer-strip").waitFor();
  assert.equal(await held.getAttribute("aria-valuenow"), left);

  const place = await tab(page, words.timers).boundingBox();
  await tab(page, words.logs).tap();
  await counts(page.locator(".timer-handle"), 0);
  await tab(page, words.timers).tap();
  await counts(page.locator(".timer-handle"), 2);
  assert.deepEqual(await tab(page, words.timers).boundingBox(), place);

  await experiments(page);
  await tab(page, words.logs).tap();
  await page.locator(".logs .entry").first().waitFor();
}, PHONE);
