// Takes the pictures of the README: a film of an election, a write and a crash, and the steps of the first walk.

import { writeFile } from "node:fs/promises";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { ROOT, start } from "./site.mjs";
import { button, loaded, node, seek, state, words, write } from "./user.mjs";

/** The longest motion on the stage takes 1.5 s. */
const SETTLED_MS = 1_700;
const FRAME_MS = 150;
/** The film's last picture stays this long. */
const END_MS = 2_000;
const COLOURS = 47;
const LAPTOP = { viewport: { width: 1366, height: 650 }, colorScheme: "light" };

const { open, close } = await start();
const file = (name) => path.join(ROOT, "docs", name);

/** Each frame has only the pixels that differ from the frame before it, which keeps the file small. */
function gif(frames) {
  const { width, height } = frames[0];
  const sample = Buffer.concat(frames.filter((_, place) => place % 20 === 0).map(({ data }) => data));
  const palette = gifenc.quantize(new Uint8Array(sample), COLOURS);
  const [encoder, transparentIndex] = [gifenc.GIFEncoder(), palette.length];
  let before;
  for (const [place, { data }] of frames.entries()) {
    const pixels = gifenc.applyPalette(new Uint8Array(data), palette);
    const changed = pixels.map((colour, at) => (before?.[at] === colour ? transparentIndex : colour));
    const delay = place === frames.length - 1 ? END_MS : FRAME_MS;
    const first = place === 0 ? { palette: [...palette, [0, 0, 0]] } : {};
    encoder.writeFrame(changed, width, height, { ...first, delay, transparent: true, transparentIndex, dispose: 1 });
    before = pixels;
  }
  encoder.finish();
  return encoder.bytes();
}

async function film() {
  const { page } = await open(LAPTOP);
  await node(page, "S1").waitFor();
  // The page's clock advances only between frames, so a slow machine makes the same film.
  await page.evaluate(() => window.flotilla.pause());
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 5_000);
  await seek(page, 100_000);
  await page.evaluate(() => window.flotilla.play());
  const frames = [];
  const shoot = async (until, more) => {
    for (let left = more; left > 0; left -= until(await state(page)) ? 1 : 0) {
      await page.clock.runFor(FRAME_MS);
      frames.push(PNG.sync.read(await page.screenshot()));
    }
  };
  await shoot(({ leader }) => leader !== null, 20);
  await button(page, words.write).dispatchEvent("click");
  await shoot(({ ops }) => ops.ok > 0, 16);
  const { leader: first } = await state(page);
  await node(page, first).dispatchEvent("click");
  await shoot(({ leader }) => leader !== null && leader !== first, 12);
  await writeFile(file("flotilla.gif"), gif(frames));
  await page.close();
}

async function photograph(page, name) {
  await page.evaluate(() => document.fonts.ready);
  await page.mouse.move(0, 0);
  await sleep(SETTLED_MS);
  await page.screenshot({ path: file(`${name}.png`) });
}

/** From the empty page to a write that survives its leader. */
async function walk() {
  const { page } = await open({ ...LAPTOP, isFirstVisit: true });
  await loaded(page);
  await page.evaluate(() => window.flotilla.pause());
  await seek(page, 100_000);
  await photograph(page, "walk-1-open");
  await seek(page, 165_000);
  await photograph(page, "walk-2-votes");
  await seek(page, 400_000);
  await write(page, "x", "3");
  await seek(page, 414_000);
  await photograph(page, "walk-3-write");
  await seek(page, 500_000);
  await photograph(page, "walk-4-committed");
  await node(page, "S3").click();
  await photograph(page, "walk-5-crash");
  await seek(page, 900_000);
  await node(page, "S3").click();
  await seek(page, 1_100_000);
  await photograph(page, "walk-6-survived");
}

await film();
await walk();
await close();
