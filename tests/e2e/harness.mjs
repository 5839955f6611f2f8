// What the tests stand on: walks through the page, each in a new visitor's browser, which must not complain.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { PATIENCE_MS } from "./eventually.mjs";
import { limitFrames, SHORT_VISITS, start } from "./site.mjs";
import { loaded } from "./user.mjs";

/** The walk through every view takes over four minutes on a busy machine. */
const WALK_TIMEOUT_MS = 900_000;

/** Walks that run at the same time each need a browser, because all pages of a browser share its clipboard. */
const idleBrowsers = [];
after(() => Promise.all(idleBrowsers.map((browser) => browser.close())));

/** A test that walks through the page: `body` is given the page, in which the lab has started, and the site's address.
 * The options are those of `open` in site.mjs, `mayComplain` for a walk in which the page is meant to fail, and `init`,
 * which the page calls before it starts. */
export function walk(name, body, { mayComplain = false, init, ...options } = {}) {
  test(name, { timeout: WALK_TIMEOUT_MS }, async (context) => {
    const browser = idleBrowsers.pop() ?? (await start(SHORT_VISITS));
    context.after(() => idleBrowsers.push(browser));

    const { page, problems, close } = await browser.open(options, limitFrames, init);
    try {
      page.context().setDefaultTimeout(PATIENCE_MS);
      if (!options.startsBlank) await loaded(page);
      await body(page, browser.url);
      if (!mayComplain) assert.deepEqual(problems, [], "the page complained");
    } catch (error) {
      if (problems.length > 0) error.message += `\nThe page complained:\n${problems.join("\n")}`;
      throw error;
    } finally {
      await close();
    }
  });
}

/** The browser of a second person in a walk: one of Playwright's contexts, with its options. The walk must close it. */
export async function otherVisitor(page, options = {}) {
  const context = await page.context().browser().newContext(options);
  await context.addInitScript(limitFrames);
  return context;
}
