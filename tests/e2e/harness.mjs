// What the tests stand on: walks through the page, each in a new visitor's browser, which must not complain.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { PATIENCE_MS } from "./eventually.mjs";
import { SHORT_VISITS, start } from "./site.mjs";
import { loaded } from "./user.mjs";

/** The walks through every view take over four minutes on a busy machine. */
const WALK_TIMEOUT_MS = 600_000;


let site;
before(async () => {
  site = await start(SHORT_VISITS);
});
after(() => site.close());

/** A test that walks through the page: `body` is given the page, which has started. The options are those of
 * Playwright's contexts, `mayComplain` for a walk in which the page is meant to fail, and `init`, which the page calls
 * before it starts. */
export function walk(name, body, { mayComplain = false, init, ...options } = {}) {
  test(name, { timeout: WALK_TIMEOUT_MS }, async () => {
    const { page, problems, close } = await site.open(options, init);
    try {
      page.context().setDefaultTimeout(PATIENCE_MS);
      await loaded(page);
      await body(page);
      if (!mayComplain) assert.deepEqual(problems, [], "the page complained");
    } catch (error) {
      if (problems.length > 0) error.message += `\nThe page complained:\n${problems.join("\n")}`;
      throw error;
    } finally {
      await close();
    }
  });
}
