// A lecturer prepares a presentation, and an audience sees it: on a projector, and in a frame of somebody else's slides.

import assert from "node:assert/strict";
import { eventually } from "../../support/eventually.mjs";
import { otherVisitor, walk } from "../../support/harness.mjs";
import { isInSight, misfits } from "../../support/layout.mjs";
import { serveFrame } from "../../support/site.mjs";
import { becomes, button, fromMenu, hasFocus, node, openCard, reads, region, seek, stand, state, step, tab, words } from "../../support/user.mjs";

const RUN = `title = "How a leader is replaced"
seed = 7
until = "10s"
[[step]]
at = "1s"
put = { key = "x", value = "1" }
[[step]]
at = "1400ms"
crash = "leader"
`;
const STOPS = [
  [900_000, "¿Quién dirige = S4? <b>\"A\" & 'B'</b>"],
  [1_390_000, "x←1 is committed. Now the leader crashes."],
  [2_500_000, "S3 has taken over, and nothing was lost. ".repeat(5).slice(0, 200)],
];

const caption = (page) => page.getByRole("main").getByRole("status");

/** Waits until the presentation stands at that stop. */
const isAtStop = (page, place) => eventually(async () => {
  const [at, text] = STOPS[place];
  assert.equal((await state(page)).simulated_us, at);
  assert.equal(await caption(page).textContent(), text);
  assert(await button(page, words.play).isVisible(), "time stands");
});

/** Everything fits, and all five logs can be read. */
async function fits(page, leastText) {
  const logs = region(page, words.logs);
  await eventually(async () => {
    assert.deepEqual(await page.evaluate(misfits), []);
    const entries = await logs.locator("[data-entry]").all();
    assert(entries.length >= 5, "every log has an entry");
    for (const one of [...entries, ...await logs.getByRole("rowheader").all()]) {
      assert(await one.evaluate(isInSight), `${one} is in sight`);
    }
  });
  const hidden = await logs.locator(".log-table").evaluate((one) => one.scrollWidth - one.clientWidth);
  assert.equal(hidden, 0, "the last column is whole");
  const sizes = await logs.locator(":is(th, .entry-mark)")
    .evaluateAll((all) => all.map((one) => parseFloat(getComputedStyle(one).fontSize)));
  assert(Math.min(...sizes) >= leastText, `the smallest text of the logs has ${Math.min(...sizes)} px`);
}

walk("a lecturer presents stops on a projector and in slides", async (page) => {
  await stand(page, STOPS[2][0], RUN);
  await fromMenu(page, words.prepare);
  for (const [at, text] of [STOPS[2], STOPS[0], [1_000_000, "A mistake"], STOPS[1]]) {
    await seek(page, at);
    await button(page, /^Add a stop at/).click();
    await hasFocus(page.getByRole("textbox", { name: /^Caption of stop/ }).and(page.locator(":focus")));
    await page.keyboard.insertText(text);
  }
  // What is done after a stop was set does not belong to it.
  await seek(page, STOPS[2][0]);
  await node(page, "S2").click();
  await becomes(page, "S2", "down");
  await button(page, "Delete stop 1").click();
  await button(page, words.putBack).click();
  await button(page, "Delete stop 2").click();
  // It is there to be seen, and to be changed afterwards.
  await button(page, words.present).last().click();
  await isAtStop(page, 0);
  await page.keyboard.press("Escape");
  const first = page.getByRole("textbox", { name: "Caption of stop 1" });
  for (const [, text] of [STOPS[1], STOPS[0]]) {
    await button(page, "Move stop 2 up").click();
    await eventually(async () => assert.equal(await first.inputValue(), text));
  }
  await page.reload();
  await fromMenu(page, words.prepare);
  await page.getByRole("region", { name: words.presentation }).getByRole("button", { name: words.copyLink, exact: true }).click();
  await page.getByText(/Link copied\. It has \d+ characters/).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const context = await otherVisitor(page, { viewport: { width: 1280, height: 720 } });
  const audience = await context.newPage();
  await audience.goto(link);
  await isAtStop(audience, 0);
  await audience.getByRole("heading", { name: "How a leader is replaced" }).waitFor();
  await fits(audience, 18);
  // One press plays on to the next stop, a second one is there at once.
  await audience.keyboard.press("PageDown");
  await button(audience, words.pause).waitFor();
  assert.equal(await caption(audience).textContent(), STOPS[0][1]);
  await isAtStop(audience, 1);
  await audience.keyboard.press("PageDown");
  await audience.keyboard.press("PageDown");
  await isAtStop(audience, 2);
  await becomes(audience, "S2", "follower");
  await fits(audience, 18);
  await audience.keyboard.press("PageUp");
  await isAtStop(audience, 1);
  // Whatever somebody asks to see is tried, and then the presentation goes on as it was prepared.
  await node(audience, "S1").click();
  await becomes(audience, "S1", "down");
  await step(audience);
  assert((await state(audience)).simulated_us > STOPS[1][0]);
  await becomes(audience, "S1", "down");
  await audience.getByText("This is no longer the prepared run.").waitFor();
  await fits(audience, 18);
  await button(audience, "Back to the stop").click();
  await isAtStop(audience, 1);
  await audience.getByText("This is the prepared run again.").waitFor();
  await node(audience, "S1").click();
  await button(audience, words.play).click();
  await eventually(async () => assert((await state(audience)).simulated_us > STOPS[1][0] + 100_000));
  await becomes(audience, "S1", "down");
  await audience.keyboard.press("PageDown");
  await audience.keyboard.press("PageDown");
  await isAtStop(audience, 2);
  await becomes(audience, "S1", "follower");
  // After the last stop, the page tells what happens.
  await button(audience, words.play).click();
  await eventually(async () => assert.notEqual(await caption(audience).textContent(), STOPS[2][1]));

  const { address, close } = await serveFrame(link);
  try {
    await audience.goto(address);
    const frame = audience.frames().at(-1);
    await isAtStop(frame, 0);
    await fits(frame, 13);
    await button(frame, words.play).click();
    await isAtStop(frame, 1);
    await audience.keyboard.press("PageUp");
    await isAtStop(frame, 0);
    await audience.keyboard.press("Escape");
    await button(frame, words.runMenu).waitFor();
  } finally {
    close();
    await context.close();
  }
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("a lesson's run is presented paused, and shows its indices", async (page) => {
  await openCard(page, "both-lists-count/replace-two-of-three");
  await page.evaluate(() => (document.documentElement.requestFullscreen = () => {}));
  await fromMenu(page, words.fullScreen);
  await tab(page, words.variables).click();
  await reads(region(page, words.logs), /nextIndex/);
  assert.equal((await state(page)).simulated_us, 1_015_000);
  await button(page, words.play).waitFor();
});

walk("a lecturer does what the class asks for, and the arrows still step", async (page) => {
  await stand(page, STOPS[0][0], RUN);
  await fromMenu(page, "Present full screen");
  const variables = tab(page, words.variables);
  const now = async () => (await state(page)).simulated_us;
  for (const control of [variables, node(page, "S2")]) {
    await control.click();
    const before = await now();
    await page.keyboard.press("ArrowLeft");
    await eventually(async () => assert(await now() < before));
    await seek(page, STOPS[0][0]);
  }

  await button(page, "Write").click();
  await button(page, words.partition).click();
  await node(page, "S1").click();
  await button(page, words.apply).click();
  await button(page, "Heal").click();
  await page.reload();
  assert.equal(await variables.getAttribute("aria-selected"), "true");
});
