// A reader asks a question: in the search, and on the plain pages.

import assert from "node:assert/strict";
import { otherVisitor, walk } from "../../support/harness.mjs";
import { isInSight } from "../../support/layout.mjs";
import { button, card, hasFocus, link, reads, region, words } from "../../support/user.mjs";

walk("a reader asks from the lab, reads the answer and watches its run", async (page) => {
  const field = page.getByRole("searchbox", { name: words.ask });
  const best = page.getByRole("article");
  await page.keyboard.press("/");
  await hasFocus(field);
  await page.keyboard.type("six nodes split 3-3");
  await reads(best, /An even split.*A majority of six is four.*§5\.2/s);
  assert(await best.locator("canvas").evaluate(isInSight));
  await page.waitForURL(/#search\/six\+nodes\+split\+3-3$/);
  await button(best, "Watch the run").click();
  await button(page, words.skip).click();
  await reads(card(page).locator(".told"), /^The answer:/);
  await page.goBack();
  await page.reload();
  await reads(best, /A majority of six/);

  await field.fill("What is a leader?");
  await reads(region(page, "leader"), /accepts the clients' commands/);
  assert(await region(page, "Other answers").locator("summary").nth(1).evaluate(isInSight));
  await field.fill("What is the difference between term and index?");
  await reads(region(page, "term"), /logical clock/);
  await reads(region(page, "index"), /position of an entry/);
  await field.fill("leader ".repeat(150_000));
  await page.getByText(/^A search can have at most 500/).waitFor();
  await field.fill("zebra");
  await page.getByText(/^Nothing fits/).waitFor();
  await field.fill("raise the term by two");
  await link(region(page, "Changes to the rules"), "Raise the term by two").click();
  await reads(page.getByRole("main"), /Raft only compares terms/);
}, { viewport: { width: 1366, height: 650 } });

walk("the plain pages need no script, and lead to the lessons", async (page, site) => {
  const context = await otherVisitor(page, { javaScriptEnabled: false });
  const plain = await context.newPage();
  await plain.goto(`${site}answers/en/index.html`);
  await link(plain, "Can a partition leave two leaders?").click();
  const answer = plain.locator("section:has(#two-leaders)");
  await reads(answer, /two leaders, but in different terms/);
  const lesson = await link(answer, "Try it in a lesson").getAttribute("href");
  await link(plain, "Español").click();
  await reads(answer, /dos líderes/);
  await page.goto(new URL(lesson, plain.url()).href);
  await context.close();
  await reads(card(page), /Which write is committed/);
}, { startsBlank: true });
