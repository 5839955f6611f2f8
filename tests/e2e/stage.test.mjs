// The picture of the cluster: what it shows of a run, and what hands and keys can do to it.

import assert from "node:assert/strict";
import { eventually } from "./eventually.mjs";
import { walk } from "./harness.mjs";
import { becomes, between, button, drawn, hasFocus, node, reads, seek, stand, state, words } from "./user.mjs";

const STORY = `title = "A write, a partition, and a snapshot"
step = [
  { at = "50ms", timeout = "S1" },
  { at = "200ms", put = { key = "x", value = "3", node = "S1" } },
  { at = "400ms", partition = [["S1", "S2"], ["S3", "S4"], ["S5"]] },
  { at = "420ms", heal = true },
  { at = "600ms", snapshot = "S1" },
]`;
const [AMBER, WATER] = [[230, 159, 0], [224, 229, 234]];
const WIDE = { viewport: { width: 1920, height: 1200 } };

const canvas = (page) => page.locator(".stage-sheet > canvas");

/** Counts the pixels of the stage that have a colour. */
async function pixels(page, colour) {
  await drawn(page);
  return canvas(page).evaluate((canvas, colour) => {
    const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
    const hasColour = (at) => data[at + 3] === 255 && colour.every((part, place) => Math.abs(data[at + place] - part) < 2);
    let count = 0;
    for (let at = 0; at < data.length; at += 4) count += hasColour(at);
    return count;
  }, colour);
}

/** Returns the texts that the stage writes in one frame. */
function texts(page) {
  return canvas(page).evaluate(async (canvas) => {
    const [context, written] = [canvas.getContext("2d"), []];
    context.clearRect = () => (written.length = 0);
    context.fillText = (text) => written.push(text);
    window.flotilla.pause();
    await new Promise((then) => requestAnimationFrame(() => requestAnimationFrame(then)));
    delete context.clearRect;
    delete context.fillText;
    return written;
  });
}

const count = (all, text) => all.filter((one) => one === text).length;

walk("the stage shows entries on their way, a commit, rivers and a snapshot", async (page) => {
  await stand(page, 208_000, STORY);
  assert.equal(count(await texts(page), "x=3"), 5, "one entry in the leader's log, and four copies on their way");
  assert.match(await node(page, "S1").getAttribute("aria-description"), /on 1 of the 3 servers that it needs/);
  await page.locator(".narration .chip.is-stored").waitFor();
  await stand(page, 390_000);
  await page.locator(".narration .chip.is-committed").waitFor();
  assert.equal(await pixels(page, WATER), 0);

  await stand(page, 410_000);
  assert((await pixels(page, WATER)) > 5_000, "rivers part the groups");
  assert.match(await node(page, "S1").getAttribute("aria-description"), /reaches no majority\. Its group is S1, S2\./);
  assert.match(await node(page, "S5").getAttribute("aria-description"), /cut off from everybody/);
  await stand(page, 700_000);
  assert.equal(await pixels(page, WATER), 0);
  const written = await texts(page);
  assert.deepEqual([count(written, "x=3"), count(written, "1")], [5, 4], "the leader's lid has the state, and no first entry");
}, WIDE);

walk("a motion ends in the picture that a jump shows at once", async (page) => {
  await stand(page, 390_000, STORY);
  const picture = async () => drawn(page).then(() => canvas(page).evaluate((canvas) => canvas.toDataURL()));
  const leading = await pixels(page, AMBER);
  await node(page, "S1").press("Enter");
  await becomes(page, "S1", "down");
  await eventually(async () => assert((await pixels(page, AMBER)) < leading - 3_000, "the leader's colour fades"));
  const { simulated_us: now } = await state(page);
  const ended = await eventually(async () => {
    const before = await picture();
    await page.waitForTimeout(1_100);
    assert((await picture()) === before, "the stage comes to rest");
    return before;
  });
  await seek(page, 100_000);
  assert((await picture()) !== ended);
  await seek(page, now);
  assert((await picture()) === ended, "the jump shows the same");
}, WIDE);

walk("the pointer reads what it rests on, and presses entries and links; the arrows go from server to server", async (page) => {
  await stand(page, 390_000, STORY);
  const tip = page.locator(".stage-tip");
  await node(page, "S2").hover();
  await reads(tip, /^Press: crash S2$/);
  // The second of five slots is left of the tray's middle.
  const { x, y, width, height } = await node(page, "S2").boundingBox();
  await page.mouse.move(x + 0.05 * width, y + 1.25 * height);
  await reads(tip, /^Entry 2, term 1: committed/);

  await stand(page, 399_000);
  await page.mouse.click(...(await between(page, "S2", "S3")));
  await page.getByRole("menuitem", { name: "Cut both directions" }).click();
  await button(page, /^Undo/).first().waitFor();
  await reads(page.locator(".narration"), /cut at S2 ↔ S3/);

  await node(page, "S5").focus();
  await page.keyboard.press("ArrowRight");
  await hasFocus(node(page, "S1"));
  await page.keyboard.press("Shift+F10");
  await page.getByRole("menuitem", { name: words.isolate }).waitFor();
}, WIDE);

walk("from ten servers on, numbers replace the marks for votes", async (page) => {
  await stand(page, 15_000, 'title = "Many"\nnodes = 51\nstep = [{ at = "10ms", timeout = "S1" }]');
  const written = await texts(page);
  assert(written.includes("1/26") && written.includes("S51"), written.join(" "));
});
