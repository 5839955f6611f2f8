// A run is found again: by its link, when the page is loaded anew, and after another took its place.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { eventually } from "../support/eventually.mjs";
import { otherVisitor, walk } from "../support/harness.mjs";
import { isInSight } from "../support/layout.mjs";
import {
  alert, becomes, button, choose, counts, download, dropFiles, enter, fromMenu, goes, inClock, isMoment, moment, newRun, node,
  openSettings, reads, said, seek, stand, state, words, write,
} from "../support/user.mjs";

const VISITS = JSON.parse(await readFile(new URL("../../stored/visits.json", import.meta.url), "utf8"));
/** The links of the first release, with what they showed. The native tests open those of all releases. */
const LINKS = VISITS.slice(0, 5).map(({ address, shows }) => ({ fragment: address, shows: promised(shows.state) }));

/** Of a state what such a link promises. */
function promised({ seed, simulated_us, leader, ops, nodes }) {
  const of = ({ id, role, term, commit, log, state }) => ({ id, role, term, commit, log, state });
  return { seed, simulated_us, leader, ops, nodes: nodes.map(of) };
}

const shows = (page, wanted) => eventually(async () => assert.deepEqual(promised(await state(page)), wanted));

const hasSeed = (page, seed) => eventually(async () => assert.equal((await state(page)).seed, seed));

/** The page writes the run down now, as when somebody turns to another tab. */
const remember = (page) => page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

/** A run of that seed in which S1 has crashed. It stands, and is remembered. */
async function leave(page, seed) {
  await newRun(page, seed);
  await choose(page, "S1", "Crash");
  await stand(page, 1_000_000);
  await remember(page);
  return moment(page);
}

/** Another tab of the same visitor. */
async function openTab(page, url) {
  const other = await page.context().newPage();
  await other.goto(url);
  await node(other, "S1").waitFor();
  return other;
}

walk("links and runs from earlier versions still open", async (page) => {
  const own = page.url();
  for (const { fragment, shows: wanted } of LINKS) {
    await page.evaluate((fragment) => (location.hash = fragment), fragment);
    await shows(page, wanted);
    // Their speed was the default, which is the automatic pace now.
    await inClock(page, (menu) => menu.getByRole("button", { name: words.automatic, pressed: true }).waitFor());
  }
  // A page that opens with the link shows it, too; and one that finds it in either storage.
  const [{ fragment, shows: wanted }] = LINKS;
  await shows(await openTab(page, `${own}#${fragment}`), wanted);
  for (const storage of ["localStorage", "sessionStorage"]) {
    const context = await otherVisitor(page);
    await context.addInitScript(
      ([storage, fragment]) => window[storage].setItem("flotilla-run", fragment),
      [storage, fragment],
    );
    const other = await context.newPage();
    await other.goto(own);
    await shows(other, wanted);
    await context.close();
  }

  // The fields of Settings take the same numbers.
  await stand(page, 0, 'title = "T"');
  const panel = await openSettings(page, "Elections");
  const heartbeat = panel.getByRole("textbox", { name: /^Heartbeat/ });
  await enter(heartbeat, "0,04 s");
  await enter(heartbeat, "2.000");
  await reads(panel.getByRole("alert"), /2000/);
  await heartbeat.press("Escape");
  await openSettings(page, "Network");
  await enter(panel.getByRole("textbox", { name: words.lossShare }), "1,5 %");
  const file = `${(await download(page, words.save)).content}`;
  for (const line of ['heartbeat = "40ms"', "loss = 0.015"]) assert(file.includes(line), file);

  // A lecture shows five short keys on a laptop.
  await page.setViewportSize({ width: 1366, height: 650 });
  const lecture = await readFile(new URL("../../stored/files/lecture-with-stores.toml", import.meta.url), "utf8");
  await dropFiles(page, ["lecture.toml", lecture]);
  await button(page, words.presentLecture).click();
  for (const value of ["Rome", "Po", "rice", "jazz", "golf"]) {
    const cells = page.locator(".store").getByText(value, { exact: true });
    await counts(cells, 5);
    await eventually(async () => assert(await cells.last().evaluate(isInSight), value));
  }
});

walk("after a reload, the form goes on with the key of the last write", async (page) => {
  await leave(page, 7);
  await stand(page, 1_000_000);
  await write(page, "score", "5");
  await page.reload();
  const field = (name) => page.getByRole("textbox", { name }).inputValue();
  await eventually(async () => assert.deepEqual([await field(words.key), await field(words.value)], ["score", "6"]));
});

walk("a link shares the run and bad links do no harm", async (page) => {
  await leave(page, 7);
  await stand(page, 1_000_000);
  await button(page, words.write).click();
  await stand(page, 2_000_000);
  await seek(page, 1_500_000);
  const before = await moment(page);
  await fromMenu(page, words.copyLink);
  await page.getByText(/Link copied\. It has \d+ characters/).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(page.url(), link);
  assert.equal(await page.getByText(/Discord/).count(), 0);
  const context = await otherVisitor(page);
  const other = await context.newPage();
  await other.goto(link);
  await isMoment(other, before);
  await other.getByText("Somebody shared this run").waitFor();
  await button(other, words.play).waitFor();
  await eventually(async () => assert.equal(await other.getByRole("textbox", { name: words.value }).inputValue(), "2"));
  // Where the browser does not let the page copy, one copies by hand.
  await other.evaluate(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  await fromMenu(other, words.copyLink);
  const field = other.getByRole("textbox", { name: words.link });
  assert.equal(await field.inputValue(), other.url());
  await context.close();

  // The native tests open every hostile link. The page opens some of each kind.
  const corpus = await readFile(new URL("../../data/links/hostile.txt", import.meta.url), "utf8");
  const links = corpus.split("\n").filter((_, place) => place % 15 === 0);
  for (const link of links) {
    await page.evaluate(async (link) => {
      location.hash = link;
      // One frame for the event, and one for its result.
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
    }, link);
  }
  assert.equal(await page.locator("body script:not(body > script), iframe, object").count(), 0);
  await page.evaluate(() => (location.hash = "1.AAAA"));
  await reads(alert(page), /The link could not be opened/);
  await stand(page, 1_000_000, 'title = "T"\nseed = 9');
  assert.equal((await state(page)).seed, 9);
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("the page offers a file instead of a long link", async (page) => {
  const value = randomBytes(2_000).toString("hex");
  await stand(page, 1_000_000, `title = "T"\n[[step]]\nput = { key = "x", value = "${value}" }`);
  await fromMenu(page, words.copyLink);
  await page.getByText(/Discord allows at most 2,000 characters/).waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, words.save).click()]);
  assert((await readFile(await file.path(), "utf8")).includes(value));
}, { permissions: ["clipboard-read", "clipboard-write"] });

walk("the previous run can be restored", async (page) => {
  const back = button(said(page), words.lastRun);
  const before = await leave(page, 7);
  await newRun(page, 8);
  await back.click();
  await isMoment(page, before);
  await dropFiles(page, ["other.toml", 'title = "Another one"\nseed = 9\nuntil = "3s"']);
  await hasSeed(page, 9);
  await page.keyboard.press("Control+z");
  await isMoment(page, before);
  await page.keyboard.press("Control+y");
  await hasSeed(page, 9);
  await choose(page, "S2", "Crash");
  await page.keyboard.press("Control+z");
  await said(page).getByText("is undone").waitFor();
  assert.equal((await state(page)).seed, 9);
  await fromMenu(page, words.lastRun);
  await isMoment(page, before);
});

walk("the page works when storage is full or blocked", async (page) => {
  await leave(page, 7);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await choose(page, "S2", "Crash");
  await remember(page);
  await reads(alert(page), /cannot remember/);
  await page.reload();
  await hasSeed(page, 7);

  // A lecturer's work holds up leaving, until the browser has room for it.
  await page.evaluate(() => {
    for (let size = 2 ** 23, key = 0; size >= 1; key++) {
      try {
        localStorage.setItem(key, "x".repeat(size));
      } catch {
        size /= 2;
      }
    }
  });
  await page.evaluate(() => (location.hash = "teach/homework"));
  await button(page, "Add 3 exercises").click();
  await reads(alert(page), /cannot remember/);
  const mayLeave = () => page.evaluate(() => window.dispatchEvent(new Event("beforeunload", { cancelable: true })));
  assert.equal(await mayLeave(), false);
  await page.evaluate(() => localStorage.clear());
  assert.equal(await mayLeave(), true);
  await goes(alert(page));
  await page.reload();
  await page.getByText("3 items. Points: 3.").waitFor();
  await page.evaluate(() => (location.hash = ""));

  await page.addInitScript(() => {
    for (const storage of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(window, storage, {
        get: () => {
          throw new DOMException("forbidden", "SecurityError");
        },
      });
    }
  });
  await page.reload();
  await node(page, "S1").click();
  await becomes(page, "S1", "down");
});

walk("a panic is reported and loses no run", async (page) => {
  const own = page.url();
  /** The panic also ends the call itself. */
  const panic = () => page.evaluate(() => window.flotilla.panic()).catch(() => {});
  const notice = page.getByRole("alert").filter({ hasText: "fire drill" });
  await leave(page, 7);
  await panic();
  await notice.waitFor();
  await page.reload();
  await becomes(page, "S1", "down");
  await hasSeed(page, 7);

  // A run that panicked does not come back where a new one was asked for.
  await leave(page, 5);
  await panic();
  await Promise.all([page.waitForEvent("load"), notice.getByRole("button", { name: words.newRunAfterPanic }).click()]);
  await hasSeed(page, 1);
  await hasSeed(await openTab(page, own), 1);
}, { mayComplain: true });
