// The lab on a phone: its clients, its sheets, and the lines under its logs can be read in full.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { misfits } from "../support/layout.mjs";
import {
  button, counts, drawn, enter, fromMenu, isSeen, node, pick, reads, region, requests, stand, state, words,
} from "../support/user.mjs";
import { writings } from "../support/writings.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };
const SMALL = { width: 360, height: 640 };

const needsNoScrolling = (part) =>
  eventually(async () => assert(await part.evaluate((one) => one.scrollHeight <= one.clientHeight), `${part} scrolls`));

async function runUntil(page, at) {
  await page.evaluate((at) => [window.flotilla.pause(), window.flotilla.run_until(at)], at);
  await drawn(page);
}

/** Client A writes to the old leader, and client B to the new one. It calls `check` at each rest, also after the healing. */
async function writeOnBothSides(page, check = () => {}) {
  await page.evaluate(() => window.flotilla.load('title = "T"\nuntil = "60s"'));
  const presses = [["#write"], ["#cut", "#cut-off", "#write"], [".client-name:not(.is-chosen)", "#write"], ["#heal"]];
  await runUntil(page, 1_000_000);
  for (const [count, controls] of presses.entries()) {
    for (const control of controls) await page.locator(control).tap();
    await runUntil(page, (count + 2) * 1_500_000);
    await check();
  }
}

walk("a small phone cuts no outcome, and moves nothing, in any language", async (page) => {
  const cutWords = () =>
    page.locator(".requests small, .log-key > span, .narration, .next-question, .remedy").evaluateAll((all) =>
      all
        .filter((one) => {
          const [own, around] = [one, one.closest("li, .under-logs, .words")].map((part) => part.getBoundingClientRect());
          return one.scrollWidth > one.clientWidth + 1 || own.right > around.right + 1 || own.bottom > around.bottom + 3;
        })
        .map((one) => one.textContent),
    );
  const places = () => Promise.all([".stage", ".logs", ".requests", ".act"].map((part) => page.locator(part).boundingBox()));
  const fillForm = async (key, value) => {
    await page.locator("input[name=key]").fill(key);
    await page.locator("input[name=value]").fill(value);
  };

  for (const language of ["English", "Español", "Português", "中文"]) {
    await page.locator("#run").tap();
    await page.getByRole("menuitemradio", { name: language }).tap();
    await eventually(async () => assert.equal(await page.locator("#write").innerText() === words.write, language === "English"));

    let first;
    await writeOnBothSides(page, async () => {
      first ??= await places();
      assert.deepEqual(await places(), first, language);
      assert.deepEqual(await cutWords(), [], language);
      assert.deepEqual((await page.evaluate(misfits)).filter((problem) => !/^“S\d.*wider/.test(problem)), [], language);
      assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), SMALL.height, language);
    });
    await isSeen(page.locator(".log-key"));

    await fillForm("account:17:birthplace", "Ciudad Autónoma de Buenos Aires");
    await page.locator("#write").tap();
    for (const at of [7_505_000, 8_000_000]) {
      await runUntil(page, at);
      await reads(page.locator(".narration"), /Ciudad/);
      assert.deepEqual(await cutWords(), [], language);
    }
    await fillForm("x", "1");
  }
}, { ...PHONE, viewport: SMALL });

walk("a phone reads the clients, the answer, the settings and a server's actions in full", async (page) => {
  await writeOnBothSides(page);
  await reads(requests(page), /client A\s+x=2\s+outcome unknown\s+Retry\s+client B\s+x=3\s+✓ saved/);
  await reads(page.locator(".next-question"), /What if it retries/);

  // The first tap on a name chooses the client, and the second opens its details.
  await button(requests(page), "Send as client A").tap();
  await reads(page.locator(".client-name.is-chosen"), /client A/);
  await counts(page.locator(":popover-open"), 0);
  await page.locator(".client-name.is-chosen").tap();
  await isSeen(button(page, "Lose the next reply"));
  await page.goBack();

  // The logs stay above the answer, also at the moment of a cause.
  await button(page.locator(".words"), "Why?").tap();
  await reads(region(page, "Why is x=2 gone?"), /You healed the network[^]*Raft's rule/);
  for (const part of [page.locator("#answer-reasons"), page.locator(".log-name").last()]) await isSeen(part);

  // Each sheet has its own entry in the history, so Back adds none.
  const entry = () => page.evaluate(() => window.navigation.currentEntry.index);
  const belowMenu = await entry();
  await button(page, words.runMenu).tap();
  await eventually(async () => assert.equal(await entry(), belowMenu + 1));
  await page.goBack();
  await counts(page.locator(":popover-open"), 0);
  assert.equal(await entry(), belowMenu);

  await button(page, /^You partitioned/).tap();
  await isSeen(page.locator(".log-name").last().or(node(page, "S5")).filter({ visible: true }));
  await button(page, /^Back to/).tap();
  await isSeen(page.locator("#answer-reasons"));
  await page.getByRole("checkbox", { name: "Let me decide" }).check();
  await isSeen(page.locator(".hop"));
  await page.getByRole("checkbox", { name: "Let me decide" }).uncheck();

  await fromMenu(page, words.story);
  const row = button(region(page, words.story), /You partitioned the network/).first();
  await row.tap();
  await isSeen(page.locator(".log-name").last());
  await isSeen(row);

  await fromMenu(page, words.settings);
  const settings = region(page, words.settings);
  await counts(settings.getByRole("heading", { level: 3 }), 6);
  await isSeen(settings.getByRole("textbox", { name: words.seed }));
  await button(settings, /^Network/).tap();
  await enter(settings.getByRole("textbox", { name: /^Loss/ }), 20);
  await button(settings, /^Network/).tap();
  await reads(button(settings, /^Network/), /20 %/);

  // A refused number is marked, and its message scrolls into sight.
  await button(settings, /^Elections/).tap();
  const heartbeat = settings.getByRole("textbox", { name: /^Heartbeat/ });
  const { y, height } = await heartbeat.boundingBox();
  await page.setViewportSize({ width: 390, height: Math.ceil(y + height) + 2 });
  await enter(heartbeat, 0);
  await counts(heartbeat.and(page.locator("[aria-invalid=true]")), 1);
  await isSeen(settings.getByRole("alert"));
  await page.setViewportSize(PHONE.viewport);
  await button(page, words.closeSettings).tap();

  await button(page, "Actions for S4").tap();
  await counts(page.getByRole("menuitem"), 7);
  await needsNoScrolling(page.locator(".stage-menu"));
  await page.getByRole("menuitem", { name: /^More for S4 disk/ }).tap();
  const [ring, sheet] = await Promise.all([".stage", ".stage-menu"].map((part) => page.locator(part).boundingBox()));
  assert(ring.y + ring.height <= sheet.y + 1, "the sheet covers the ring");
  await page.getByRole("menuitemradio", { name: /slow/i }).first().tap();
  await reads(page.locator(".in-effect"), /disk|2 in effect|1 more/);
}, PHONE);

walk("the line under a phone's logs has one voice, and its header names only a violation", async (page) => {
  const line = page.locator(".under-logs");
  await stand(page, 1_000_000);
  await page.locator("#write").tap();
  await stand(page, 1_500_000);
  await reads(line, /committed\s+not yet, as far as this server knows/);

  // This headline needs both lines, so its button stands under the logs.
  await node(page, "S3").tap();
  await stand(page, 2_500_000);
  const label = (await writings(page)).filter(({ text }) => /down|restart/.test(text));
  assert.deepEqual(label.map(({ text }) => text), ["down", "tap to restart"]);
  assert(label[0].bottom < label[1].top, "the hint stands under the role");
  await button(line, "Restart S3").tap();
  await eventually(async () => assert((await state(page)).nodes.every(({ role }) => role !== "down")));

  await eventually(async () => {
    await page.locator(".hop:not([aria-busy])").tap();
    await line.locator(".decision-line").waitFor({ timeout: 3_000 });
  });
  await counts(page.locator(".log-key"), 0);
  await line.locator(".decision-line").tap();
  await page.locator(".details").waitFor();
  await isSeen(page.locator("[data-entry='5-1']"));
  await button(page, "Close the side panel").tap();

  await counts(page.locator("#safety"), 0);
  await button(page, words.runMenu).tap();
  await pick(page, "Guarantees hold");
  await reads(page.getByRole("dialog"), /✓\s+Election Safety/);
  await page.goBack();

  const steps = `{ manual_timeouts = true }, { partition = [["S1", "S2"], ["S3"]] }, { timeout = "S1" },
    { at = "100ms", crash = "S2" }, { wipe = "S2" }, { restart = "S2" }, { partition = [["S1"], ["S2", "S3"]] }, { timeout = "S3" }`;
  await stand(page, 500_000, `title = "T"\nnodes = 3\nstep = [${steps}]`);
  await reads(page.getByRole("banner"), /Election Safety violated at/);
  await isSeen(page.locator("#safety > span"));
}, PHONE);

walk("a phone keeps a tapped row of the story in sight, also after a slow jump", async (page) => {
  const steps = '{ at = "9s", crash = "leader" }, { at = "10s", every = "1s", times = 6, put = { key = "x", value = "1" } }';
  await stand(page, 20_000_000, `title = "T"\nuntil = "20s"\nstep = [${steps}]`);
  await fromMenu(page, words.story);
  const row = button(region(page, words.story), /^9\.\d+ s .*term 2/).last();

  // The clock races as on a slow phone, so the jump takes several frames.
  await page.evaluate(() => {
    let millis = performance.now();
    performance.now = () => (millis += 20);
  });
  await row.tap();
  await isSeen(row.and(page.locator("[aria-current] > *")));
}, PHONE);
