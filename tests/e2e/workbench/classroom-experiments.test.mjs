// Classroom experiments in a fresh lab. The mouse does every action; a script only lets time pass.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { chips, elected, entries, requestTexts, wait } from "../support/lab.mjs";
import {
  button, choose, counts, everywhere, isMoment, isSafe, loaded, moment, node, openSettings, openTab, reads, region, said, stand,
  state, step, tab, words, write,
} from "../support/user.mjs";

const headline = (page) => page.locator(".narration");
const shows = (locator, texts) => eventually(async () => assert.deepEqual(await locator.allTextContents(), texts));

/** In the page: each store as its visible keys and values. */
function storeTexts() {
  const keys = [...document.querySelectorAll(".store-key")].map((key) => key.textContent);
  return [...document.querySelectorAll(".logs tr:has(.store)")].map((row) => {
    const pairs = [...row.querySelectorAll(".store bdi")].map((value, place) => `${keys[place]}: ${value.textContent}`);
    return row.querySelector(".store.is-down")?.textContent ?? pairs.filter((pair) => !pair.endsWith("–")).join(" ");
  });
}

async function stores(page, ...texts) {
  await tab(page, words.store).click();
  await eventually(async () => assert.deepEqual(await page.evaluate(storeTexts), texts));
}

async function click(page, ...servers) {
  for (const id of servers) await node(page, id).click();
}

async function stepUntil(page, pattern) {
  for (let steps = 0; steps < 12; steps += 1) {
    await step(page);
    if (pattern.test(await headline(page).innerText())) return;
  }
  assert.fail(`Step does not lead to ${pattern}: ${await headline(page).innerText()}`);
}

walk("three writes wait for a majority, and are saved in order", async (page) => {
  await elected(page);
  await click(page, "S1", "S2", "S4");
  await button(page, words.write).click({ clickCount: 3 });
  await wait(page, 30_000);
  await reads(headline(page), /^x=1, x=2 and x=3 wait\. S3 cannot commit: it can count on only 2 of 5 servers/);
  await counts(entries(page, /x=\d$/), 6);
  await chips(page, "x=1 waits for S3", "x=2 waits for S3", "x=3 waits for S3");
  await tab(page, words.variables).click();
  await reads(region(page, words.logs), /2 \+3/);
  await click(page, "S1");
  await wait(page, 500);
  await chips(page, "x=1 ✓ saved", "x=2 ✓ saved", "x=3 ✓ saved");
  // The stores of S2 and S4 were empty, and so have lost nothing.
  await stores(page, "x: 3", "", "x: 3", "", "x: 3");
  await shows(page.locator(".remark.kept small"), Array(2).fill(" this log, term 1, vote for S3"));
  await reads(page.locator(".remark.kept").first(), /^(log )?on disk/);
  await click(page, "S5");
  await stores(page, "x: 3", "", "x: 3", "", "store lost: it was only in memory");
});

walk("a write that never left is overwritten, and its retry takes effect once", async (page) => {
  await elected(page);
  await write(page, "y", "1");
  await counts(entries(page, "y=1"), 1);
  await button(page, words.crashLeader).click();
  await reads(headline(page), /Only its own log has y=1/);
  await wait(page, 1000);
  await reads(headline(page), /^y=1 is gone: it was never committed/);
  await write(page, "z", "2");
  await wait(page, 200);
  await counts(entries(page, "y=1"), 1);
  await click(page, "S3");
  await wait(page, 3000);
  await reads(headline(page), /^S3 has caught up/);
  await counts(entries(page, "y=1"), 0);
  await stores(page, ...Array(5).fill("z: 2"));
  await chips(page, "y=1 outcome unknown", "z=2 ✓ saved");

  await button(page, "Retry: y=1").click();
  await wait(page, 500);
  await chips(page, "y=1 ✓ saved", "z=2 ✓ saved");
  await counts(entries(page, "y=1"), 5);
  await everywhere(page, "y", "1");
  await isSafe(page);
});

walk("two leaders have two histories, until the network heals", async (page) => {
  await elected(page);
  await button(page, words.partition).click();
  await button(page, words.apply).click();
  await wait(page, 1000);
  for (const letter of ["B", "A"]) {
    await button(page, `Send as client ${letter}`).click();
    await button(page, words.write).dblclick();
  }
  await wait(page, 300);
  await chips(page, "x=1 ✓ saved", "x=2 ✓ saved", "x=3 waits for S3", "x=4 waits for S3");
  await stores(page, "x: 2", "x: 2", "x: 2", "", "");
  await reads(headline(page), /^x=3 and x=4 are stuck at the old leader. x=1 and x=2 are saved/);
  await choose(page, "S3", "Read here");
  await wait(page, 100);
  await reads(headline(page), /^S3 cannot read x: it must confirm/);
  await wait(page, 900);
  await reads(headline(page), /^The client could not read x\. S\d leads\. The old leader S3 cannot commit/);
  await button(page, words.heal).click();
  await wait(page, 500);
  await reads(headline(page), /^x=3 and x=4 are gone/);
  await reads(await openTab(page, words.story), /S3 learns that term \d has begun, and steps down[^]*overwrites x=3, x=4/);
  await everywhere(page, "x", "2");
});

walk("a write waits for the next leader, and a follower refuses one", async (page) => {
  await elected(page);
  await choose(page, "S1", "Write here");
  await reads(headline(page), /^S1 refuses “write x=1”: it is not the leader, and names S3/);
  await wait(page, 10);
  await button(page, words.crashLeader).click();
  await button(page, words.write).click();
  await wait(page, 100);
  await chips(page, "x=1 refused by S1", "x=2 seeks the leader");
  await wait(page, 1000);
  await button(page, words.read).click();
  await wait(page, 100);
  await chips(page, "x=1 refused by S1", "x=2 ✓ saved", `read x ✓ 2, from ${(await state(page)).leader}`);
  await shows(page.locator(".store .is-read"), ["2"]);
});

/** Client A stands beside S3, which has saved x=0 for it. */
async function withClient(page) {
  await elected(page);
  await counts(page.locator(".stage-stand"), 0);
  await counts(page.getByRole("img", { name: "client: that is you" }), 1);
  await write(page, "x", "0");
  await wait(page, 100);
}

async function believes(page, pattern) {
  await button(page, "Client A, beside S3").click();
  await reads(page.locator(".client-belief"), pattern);
  await page.keyboard.press("Escape");
}

walk("a client tries the crashed leader, and then finds the next", async (page) => {
  await withClient(page);
  await button(page, words.crashLeader).click();
  await believes(page, /takes S3 for the leader/);
  await button(page, words.write).click();
  await wait(page, 4);
  await believes(page, /does not know the leader. S3 refused the connection/);
  await wait(page, 1000);
  await believes(page, new RegExp(`takes ${(await state(page)).leader} for the leader`));
  await chips(page, "x=0 ✓ saved", "x=1 ✓ saved");
});

walk("the minority's client waits, and its retry is saved once", async (page) => {
  await withClient(page);
  await button(page, words.partition).click();
  await button(page, words.apply).click();
  await button(page, words.write).click();
  await button(page, "Send as client B").click();
  await button(page, words.write).click();
  await wait(page, 1500);
  await eventually(async () => assert.deepEqual(await requestTexts(page), ["x=0 ✓ saved", "x=1 waits for S3", "x=2 ✓ saved"]));

  await button(page, words.heal).click();
  await wait(page, 500);
  await counts(entries(page, "x=1"), 0);
  await button(page, "Retry: x=1").click();
  await wait(page, 500);
  await counts(entries(page, "x=1"), 5);
  await everywhere(page, "x", "1");
});

walk("a retry after a lost reply is already saved", async (page) => {
  await withClient(page);
  await button(page, "Client A, beside S3").click();
  await button(page, "Lose the next reply").click();
  await button(page, words.write).dblclick();
  await wait(page, 200);
  await button(page, "Retry: x=1").click();
  await wait(page, 200);
  await chips(page, "x=0 ✓ saved", "x=1 ✓ already saved", "x=2 ✓ saved");
  await everywhere(page, "x", "2");
});

walk("Step plays one hop at a time, and goes back to the same stops", async (page) => {
  await stand(page, 560_000);
  await button(page, words.crashLeader).click();
  const stops = [];
  for (const sentence of [/times out/, / vote for S\d in term 2/, /wins term 2/, /append the leader's/, /commits/, /learn from the leader/]) {
    await step(page);
    await reads(headline(page), sentence);
    stops.push(await moment(page));
  }
  await step(page);
  await reads(said(page), /at rest/);
  for (const stop of stops.reverse()) {
    await button(page, words.stepBack).click();
    await isMoment(page, stop);
  }
});

walk("Figure 8 by hand", async (page) => {
  const timeOut = (id) => button(page, `Time out: ${id}`).click();
  await openSettings(page, "Elections");
  await button(page, "Figure 2 only").click();
  await page.waitForURL(/#lab\/figure-2$/);
  await elected(page);
  await page.getByRole("checkbox", { name: "Timeouts by hand" }).click();
  await button(page, words.closeSettings).click();
  // (a) S1 replicates an entry to S2 alone.
  await timeOut("S1");
  await stepUntil(page, /S1 wins term 2/);
  await click(page, "S3", "S4", "S5");
  await button(page, words.write).click();
  await stepUntil(page, /S2 appends/);
  // (b) S5 wins without it, and appends another.
  await click(page, "S1", "S3", "S4", "S5");
  await reads(headline(page), /waits for you to time out a server/);
  await timeOut("S5");
  await stepUntil(page, /S5 wins term 3/);
  // The form's client still takes S1 for the leader.
  await choose(page, "S5", "Write here");
  // (c) S1 replicates its entry to a majority. The votes of term 3 are given, so it times out twice.
  await click(page, "S5", "S1");
  await timeOut("S1");
  await timeOut("S1");
  await stepUntil(page, /x=1 is on a majority, but not committed/);
  await counts(entries(page, /x=1$/), 4);
  // (d) S5 overwrites it.
  await click(page, "S1", "S5");
  await timeOut("S5");
  await timeOut("S5");
  await stepUntil(page, /S5 wins term 5/);
  await click(page, "S1");
  await wait(page, 1000);
  await counts(entries(page, "x=1"), 0);
  await counts(entries(page, "x=2"), 5);
  await isSafe(page);

  await page.reload();
  await loaded(page);
  await counts(entries(page, "x=2"), 5);
});
