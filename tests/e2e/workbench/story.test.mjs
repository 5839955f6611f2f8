// The story so far, and the button Why? in the lab and before an audience.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { becomes, button, counts, drawn, fromMenu, hasFocus, inClock, node, openTab, reads, region, stand, state, words } from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 740 }, hasTouch: true, isMobile: true };

const wait = async (page, ms) => stand(page, (await state(page)).simulated_us + 1000 * ms);
const story = (page) => region(page, words.story);
const rows = (page) => story(page).getByRole("listitem");

async function writeAndCrash(page) {
  await stand(page, 410_000);
  await button(page, words.write).click();
  await wait(page, 200);
  await node(page, "S3").click();
  await becomes(page, "S3", "down");
  await wait(page, 600);
  await button(page, words.story).click();
  await reads(story(page), /You wrote x=1[^]*x=1 is saved[^]*You crashed S3[^]*wins term/);
}

walk("the story fits its panel, leads to its moments, and is copied", async (page) => {
  await writeAndCrash(page);
  assert(await story(page).locator(".scroller").evaluate((list) => list.scrollHeight <= list.clientHeight));
  await button(story(page), "Copy as text").click();
  await page.getByText("The story is copied.").waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /0\.410 s {2}You wrote x=1 as client A\./);

  // The list stands still while the user is in it, and then follows the playhead.
  const count = await rows(page).count();
  await button(story(page), /^0\.410 s You wrote/).click();
  await eventually(async () => assert.equal((await state(page)).simulated_us, 410_000));
  await reads(story(page).locator("[aria-current]"), /You wrote x=1/);
  await counts(rows(page), count);

  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await hasFocus(region(page, "Why did S3 win term 1?"));
  await page.keyboard.press("Escape");
  await hasFocus(button(story(page), /^Why\?: S3 wins term 1/));

  await page.locator(".narration button").click();
  await counts(rows(page), 3);
  await button(story(page), /^What if not\?: You wrote/).click();
  await counts(page.locator(".twin"), 2);
}, { ...LAPTOP, permissions: ["clipboard-read", "clipboard-write"] });

walk("Why? keeps its place and its headline", async (page) => {
  await stand(page, 0);
  const why = button(page, "Why?");
  const place = await why.boundingBox();
  // At the automatic speed, a turning point would take the headline.
  await inClock(page, (menu) => menu.getByRole("slider", { name: words.speed }).fill("17"));
  await button(page, words.play).click();
  await why.hover();
  const held = await page.locator(".narration").innerText();
  await eventually(async () => assert((await state(page)).simulated_us > 400_000));
  assert.equal(await page.locator(".narration").innerText(), held);

  await why.click();
  await hasFocus(page.locator("#answer[aria-describedby]"));
  const { x, y } = await why.boundingBox();
  assert(x === place.x && Math.abs(y - place.y) <= 2, `it has moved to ${x}, ${y}`);
  await page.keyboard.press("Escape");
  await hasFocus(why);
  await counts(page.locator(".details"), 0);

  await page.mouse.move(0, 0);
  await reads(page.locator(".narration"), /S3 leads\.$/);
}, LAPTOP);

walk("the headline follows the run after Escape has closed an answer", async (page) => {
  await stand(page, 0);
  await inClock(page, (menu) => menu.getByRole("slider", { name: words.speed }).fill("17"));
  await button(page, words.play).click();
  const why = button(page, "Why?");
  await why.press("Enter");
  await hasFocus(page.locator("#answer"));

  await page.keyboard.press("Escape");
  await hasFocus(why);
  await reads(page.locator(".narration"), /S3 leads\.$/);
}, LAPTOP);

walk("a presentation answers in large type, and Escape closes the answer first", async (page) => {
  await stand(page, 410_000);
  await fromMenu(page, "Present full screen");
  await page.locator(".presentation").waitFor();
  await button(page, "Why?").click();
  const answer = region(page, "Why did S3 win term 1?");
  const size = await answer.locator(".decides").evaluate((text) => Number.parseFloat(getComputedStyle(text).fontSize));
  assert(size >= 24, `${size} px`);

  await hasFocus(answer);
  await page.keyboard.press("Escape");
  await counts(answer, 0);
  await hasFocus(button(page.locator(".presentation"), "Why?"));
}, LAPTOP);

/** The boxes of the servers in the window, once the stage has drawn itself at its present size. */
async function seats(page) {
  await drawn(page);
  await drawn(page);
  const boxes = await Promise.all(["S1", "S2", "S3", "S4", "S5"].map((id) => node(page, id).boundingBox()));
  return boxes.map(({ x, y, width }) => [x, y, width].map(Math.round));
}

const SEATED_WINDOWS = {
  "a laptop": LAPTOP,
  "a wide window": { viewport: { width: 1920, height: 1080 } },
  "an upright tablet": { ...PHONE, viewport: { width: 820, height: 1180 } },
  "a phone": { ...PHONE, viewport: { width: 390, height: 664 } },
};

for (const [name, options] of Object.entries(SEATED_WINDOWS)) {
  walk(`closing the side panel puts every server back in ${name}`, async (page) => {
    const openers = {
      "Why?": () => button(page.locator(".words"), "Why?").click(),
      "a server's name": () => button(region(page, words.logs), "S1").click(),
      "the story": () => openTab(page, words.story),
    };

    const logsWidth = async () => (await page.locator(".side").boundingBox()).width;

    await stand(page, 410_000);
    for (const hasRequest of [false, true]) {
      if (hasRequest) await button(page, words.write).click();
      await wait(page, 200);
      await page.evaluate(() => window.scrollTo(0, 0));
      const before = await seats(page);
      const logs = await logsWidth();

      for (const [opener, open] of Object.entries(openers)) {
        await open();
        await page.locator(".details").waitFor();
        await drawn(page);
        // The least share of the logs shrinks with the deck, but not their need.
        if (!options.hasTouch) assert(await logsWidth() > logs - 10, `${opener} has opened the panel`);
        await button(page, "Close the side panel").click();
        await counts(page.locator(".details"), 0);
        assert.deepEqual(await seats(page), before, `the panel of ${opener} is closed`);
      }
    }
  }, options);
}
