// What a user sees and does in a fresh lab.

import assert from "node:assert/strict";
import { eventually } from "./eventually.mjs";
import { drawn, stand, state } from "./user.mjs";

export const entries = (page, text) => page.locator(".logs .entry").and(page.getByTitle(text));
export const wait = async (page, ms) => stand(page, (await state(page)).simulated_us + 1000 * ms);

/** The texts of the requests on the line, without the times that the saved ones took. */
export async function requestTexts(page) {
  const texts = await page.locator(".request:not(.is-fold)").allTextContents();
  return texts.map((text) => text.replace(/(?<=saved)( in|,) [\d.]+\sm?s$/, ""));
}

/** The line shows the latest request of each client and some open ones, and unfolds the others. */
export async function chips(page, ...texts) {
  const fold = page.locator(".request.is-fold");
  await drawn(page);
  const isFolded = await fold.isVisible();
  if (isFolded) await fold.click();
  await eventually(async () => assert.deepEqual((await requestTexts(page)).sort(), texts.sort()));
  if (isFolded) await fold.click();
}

/** S3 is the leader, and time stands. */
export const elected = (page) => stand(page, 410_000);
