// The first minutes in the lab: the main job stays in sight, and nothing gets in its way.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight, misfits } from "../support/layout.mjs";
import {
  becomes, button, counts, drawn, fromMore, moment, newLeader, node, pick, reads, stand, words,
} from "../support/user.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, isFirstVisit: true, reducedMotion: "reduce" };

for (const locale of ["en", "es"]) {
  walk(`a phone shows the ring, the logs and the form without scrolling, and stands still: ${locale}`, async (page) => {
    const fitsAt = async (at) => {
      await page.evaluate((at) => [window.flotilla.pause(), window.flotilla.run_until(at)], at);
      await drawn(page);
      await eventually(async () => {
        assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 664);
        assert((await page.locator(".stage").boundingBox()).height >= 190);
        // A small server takes presses beyond its box.
        assert.deepEqual((await page.evaluate(misfits)).filter((problem) => !/^“S\d, .*wider/.test(problem)), []);
      });
    };

    const namedBox = (part) => ({ name: part.querySelector(".own-name")?.textContent, ...part.getBoundingClientRect().toJSON() });
    const boxes = async (selector) => Promise.all((await page.locator(selector).all()).map((part) => part.evaluate(namedBox)));
    const places = () => boxes(".stage, .beside-tabs button, .log-name, .act");

    await fitsAt(410_000);
    assert(await page.locator(".invitation").evaluate(isInSight));
    const atRest = await places();
    await page.locator("#write").tap();
    await fitsAt(600_000);
    assert.deepEqual(await places(), atRest);

    for (const id of ["#cut", "#cut-off"]) {
      await page.locator(id).tap();
      await fitsAt(600_000);
      assert.deepEqual(await places(), atRest, id);
    }
    assert(await page.locator(".client-name").nth(1).evaluate(isInSight));
    assert.deepEqual(await page.locator(".is-in-water .own-name").allTextContents(), ["S3", "S4"]);

    // A second leader moves no control.
    const heal = await page.locator(".heal").boundingBox();
    await fitsAt(2_000_000);
    assert.deepEqual(await page.locator(".heal").boundingBox(), heal);

    // The first write moves nothing under the mark of a setting either.
    await page.evaluate(() => window.flotilla.load('title = "T"\nraft.pre_vote = true\nstep = [{ timeout = "S4" }]'));
    await page.locator(".effect").waitFor();
    await fitsAt(1_000_000);
    const underMark = await places();
    await page.locator("#write").tap();
    await page.locator(".requests").waitFor();
    await fitsAt(1_200_000);
    assert.deepEqual(await places(), underMark);

    // The preview cuts off S4 and S5. The taps lead through all ten cuts between neighbours.
    await page.locator("#cut").tap();
    await drawn(page);
    const clients = await boxes(".stage-stand");
    for (const server of [4, 1, 5, 2, 1, 3, 2, 4, 3, 5]) {
      await page.locator(`[data-node="${server}"]`).tap();
      await drawn(page);
      assert.deepEqual(await boxes(".stage-stand"), clients, `the client, after S${server}`);
      assert.deepEqual(await places(), underMark, `after S${server}`);
    }
  }, { ...PHONE, locale });
}

walk("a phone reaches the actions of a server without a long press, and a tap outside only closes", async (page) => {
  await stand(page, 410_000);
  await page.locator("#write").tap();
  await stand(page, 600_000);
  const before = await moment(page);
  const headline = page.locator(".narration button");
  const cases = [
    [() => page.locator("#views").tap(), node(page, "S2")],
    [() => button(page, words.more).tap(), headline],
    [() => node(page, "S3").click({ button: "right" }), headline],
    [() => fromMore(page, "Change the members…"), page.locator(".play")],
  ];
  const opened = page.locator("[role=menu], dialog");
  for (const [open, under] of cases) {
    const { x, y, width, height } = await under.boundingBox();
    await open();
    await opened.waitFor();
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await counts(opened, 0);
    assert.deepEqual(await moment(page), before);
  }

  await counts(page.locator(".stage-more:visible"), 0);
  await fromMore(page, "Actions for S2");
  await button(page, "Pause: S2").tap();
  await button(page, "Close the side panel").tap();
  await becomes(page, "S2", "paused");
}, PHONE);

walk("a label opens its menu, its last words restart, and a click hides the tip", async (page) => {
  const tip = page.locator(".stage-tip");
  await stand(page, 410_000);
  await node(page, "S3").click();
  await becomes(page, "S3", "down");
  const { x, y, width, height } = await node(page, "S3").boundingBox();
  await page.mouse.move(x + width / 2 + 3, y + height / 2);
  await drawn(page);
  await counts(tip, 0);

  await node(page, "S1").hover();
  await node(page, "S3").hover();
  await reads(tip, /restart S3/);

  await page.locator(".stage-restart").click();
  await becomes(page, "S3", "follower");
  await stand(page, 2_000_000);
  const leader = await newLeader(page);
  const successor = leader === "S5" ? "S4" : "S5";
  await button(page, `Actions for ${leader}`).click();
  await pick(page, `Transfer leadership to ${successor}`);
  await stand(page, 2_200_000);
  await becomes(page, successor, "leader");
});

walk("the playhead never moves back while the run grows", async (page) => {
  const places = [];
  for (const at of [390_000, 410_000, 590_000, 610_000, 990_000, 1_010_000]) {
    await stand(page, at);
    places.push((await page.locator(".ribbon-head").boundingBox()).x);
  }
  assert.deepEqual(places, places.toSorted((one, other) => one - other));
});
