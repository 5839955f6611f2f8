// "Raft in five minutes", and the bar that every lesson has.

import assert from "node:assert/strict";
import { eventually } from "../../support/eventually.mjs";
import { walk } from "../../support/harness.mjs";
import { isInSight, misfits } from "../../support/layout.mjs";
import { button, card, counts, link, node, reads, state, words } from "../../support/user.mjs";

const TOUR = "lesson/raft-in-five-minutes";
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const onward = (page) => page.locator("#card-onward");
const isAt = (page, id) => eventually(() => assert.equal(new URL(page.url()).hash, `#${TOUR}/${id}`));

async function open(page, id) {
  await page.evaluate((hash) => (location.hash = hash), `${TOUR}/${id}`);
  await card(page).locator(".card-task h2").waitFor();
}

/** What the reader does at each task. */
const ACTS = {
  "you-write": (page) => button(page, words.write).click(),
  "you-crash": (page) => node(page, "S1").click(),
  "you-cut": async (page) => {
    await button(page, words.partition).click();
    await button(page, words.apply).click();
  },
  "you-heal": (page) => button(page, words.heal).click(),
};

walk("a newcomer takes the tour on a phone, and the bar stands still", async (page) => {
  await button(page, words.tour).click();
  await isAt(page, "one-server");
  const corners = async () => {
    const [back, next] = await Promise.all([button(page, words.back), onward(page)].map((one) => one.boundingBox()));
    return [back.x, back.y, next.x + next.width, next.y].map(Math.round);
  };
  const first = await corners();
  const acted = [];
  for (let id = "one-server"; id !== "the-end"; id = page.url().split("/").at(-1)) {
    if (id in ACTS) {
      await ACTS[id](page);
      await reads(card(page), /Solved!/);
      acted.push(id);
    }
    if (id === "it-survives") await button(page, words.showMe).click();
    assert.deepEqual(await corners(), first, id);
    assert(await onward(page).evaluate(isInSight), id);
    await onward(page).click();
    await page.waitForURL((url) => !url.hash.endsWith(`/${id}`));
  }
  assert.deepEqual(acted, Object.keys(ACTS));
  assert.deepEqual((await state(page)).nodes.map(({ log }) => log), Array(5).fill([1, 1, 2, 3, 3]));
  assert.deepEqual(await page.evaluate(misfits), []);
  await button(page, "How Raft works").click();
  await link(page.locator(".onward"), "Be the server").click();
  await page.getByText(/Question 1 of/).waitFor();
}, { ...PHONE, isFirstVisit: true });

walk("the first card has the servers of the second, and Write stands under the client", async (page) => {
  await open(page, "one-server");
  await node(page, "S5").waitFor();

  await open(page, "you-write");
  const write = button(page, words.write);
  await write.waitFor();
  const [client, { x }] = await Promise.all([page.locator(".stage-client").boundingBox(), write.boundingBox()]);
  assert(Math.abs(x - client.x) < 100, `${x} and ${client.x}`);
}, { viewport: { width: 1366, height: 650 } });

walk("a remote turns the captions, and a double click answers nothing", async (page) => {
  await open(page, "one-server");
  await counts(page.locator(".transport, .stage-client"), 0);
  await page.keyboard.press("PageDown");
  await isAt(page, "the-leader");
  await onward(page).dblclick();
  await isAt(page, "you-write");
  await reads(onward(page), /^Show me$/);
  await page.keyboard.press("PageUp");
  await isAt(page, "the-leader");

  // The line about this decision would name commitIndex, which the tour never explains.
  await open(page, "committed");
  await page.locator("p.commit-note", { hasText: "Only S1 knows it now" }).waitFor();
  await counts(page.locator(".decision-line"), 0);
});
