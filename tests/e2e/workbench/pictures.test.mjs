// Pictures of every view are saved as files that other programs draw alike, and what is printed is complete.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { inflateSync } from "node:zlib";
import pngjs from "pngjs";
import { walk } from "../support/harness.mjs";
import {
  button, choose, counts, fromMenu, isMoment, moment, openTab, reads, region, repeatSeeds, seek, stand, tab, words, write,
} from "../support/user.mjs";

// The fills of terms 1 and 2, and ink, all in the light theme.
const [AMBER, VIOLET, INK] = [[240, 173, 43], [161, 144, 251], [27, 31, 36]];
const DARK_PAPER = [18, 22, 27];

const SCENARIO = `title = "A leader crashes"
seed = 9
until = "9s"
[[step]]
at = "1s"
crash = "leader"
`;

const form = (page) => page.getByRole("dialog", { name: words.pictures });

/** Saves a picture: `choices` are the places in the lists of the form by their names. */
async function save(page, part, choices = {}, files = 1) {
  await fromMenu(page, words.savePicture);
  await form(page).locator("[name=part]").selectOption({ label: part });
  for (const [name, index] of Object.entries(choices)) await form(page).locator(`[name=${name}]`).selectOption({ index });
  const downloads = [];
  const all = new Promise((resolve) => {
    page.on("download", function took(file) {
      downloads.push(file);
      if (downloads.length < files) return;
      page.off("download", took);
      resolve();
    });
  });
  await form(page).getByRole("button", { name: words.savePictures, exact: true }).click();
  await all;
  await form(page).waitFor({ state: "detached" });
  return Promise.all(downloads.map(async (file) => ({ name: file.suggestedFilename(), content: await readFile(await file.path()) })));
}

const PNG = { format: 0 };
const SVG = { format: 1 };

/** Width, height and pixels. */
const decoded = (png) => pngjs.PNG.sync.read(png);

/** How a browser draws a picture on its own: width, height and pixels. */
async function drawn(page, { name, content }) {
  const type = name.endsWith("svg") ? "image/svg+xml" : "image/png";
  const url = `data:${type};base64,${content.toString("base64")}`;
  // The page itself loads nothing but its own files.
  const blank = await page.context().newPage();
  const copy = await blank.evaluate(async (url) => {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
    canvas.getContext("2d").drawImage(image, 0, 0);
    // Raw pixels would take seconds to leave the browser.
    return canvas.toDataURL();
  }, url);
  await blank.close();
  return decoded(Buffer.from(copy.split(",")[1], "base64"));
}

/** How many pixels have about that colour: the edges of thin lines are paler. */
function count({ data }, colour) {
  let found = 0;
  for (let at = 0; at < data.length; at += 4) {
    const isNear = colour.every((part, place) => Math.abs(data[at + place] - part) < 40);
    if (isNear && data[at + 3] > 250) found += 1;
  }
  return found;
}

/** Whether something shines through. */
const isClear = ({ data }) => data.some((part, place) => place % 4 === 3 && part < 255);

/** librsvg draws about as much in each colour as the browser does, which has other fonts and thinner lines. */
function isDrawnAlike({ content }, browser, colours) {
  const program = process.env.RSVG_CONVERT ?? "rsvg-convert";
  // `cargo xtask test` empties the variable if the program is missing, and lists this check as left out.
  if (!program) return;
  const size = [`--width=${browser.width}`, `--height=${browser.height}`];
  const { data } = decoded(execFileSync(program, size, { input: content, maxBuffer: 1 << 28 }));
  assert.equal(data.length, browser.data.length);
  for (const colour of colours) {
    const [here, there] = [count(browser, colour), count({ data }, colour)];
    assert(there > here / 3 && there < 3 * here, `${there} instead of ${here} pixels of rgb(${colour})`);
  }
}

walk("other programs render exported pictures alike", async (page) => {
  await stand(page, 2_000_000, SCENARIO);
  await write(page, "x", "1");
  await stand(page, 2_300_000);
  await write(page, '<i>&"', "1");
  await stand(page, 2_320_000);

  const views = [
    ["Cluster", [AMBER, VIOLET, INK], '<i>&"=1 to its log'],
    ["Logs", [AMBER, VIOLET, INK], "x=1"],
    ["History", [INK], "write x=1"],
    ["Space-time diagram", [VIOLET, INK], "client A"],
    ["Cluster of the second run", [VIOLET, INK], "S1"],
  ];
  for (const [name, colours, text] of views) {
    if (name === "History") await openTab(page, name);
    if (name === "Space-time diagram") await page.keyboard.press("d");
    if (name === "Cluster of the second run") {
      await page.keyboard.press("d");
      await seek(page, 2_310_000);
      await choose(page, "S1", "Crash");
      await stand(page, 2_900_000);
      await fromMenu(page, words.branches);
      await button(page, words.compare).click();
      await region(page, name).waitFor();
    }
    const [svg] = await save(page, name, SVG);
    const content = `${svg.content}`;
    // What is written is text wherever it is drawn, and the picture needs nothing of the page.
    const said = await page.evaluate((text) => {
      const { documentElement } = new DOMParser().parseFromString(text, "image/svg+xml");
      return documentElement.textContent;
    }, content);
    assert(said.includes(text), `${name}: ${said}`);
    if (name === "Space-time diagram") assert.match(said, /entry \d+: <i>&"=1/, "a broadcast names its entry");
    if (name === "History") assert.match(said, /Linearizable/, "the verdict is in the picture");
    if (name === "Cluster") assert.match(said, /no-op.*x=1/, "the logs are in the picture");
    if (name === "Cluster") assert.match(said, /S\d le(d|ads) · term 1.*Crash S\d/, "the ribbon is in the picture");
    assert.doesNotMatch(content, /var\(|color-mix|<style|href|url\(["']?[^#]/);
    const browser = await drawn(page, svg);
    for (const colour of colours) assert(count(browser, colour) > 20, `${name} has nothing in rgb(${colour})`);
    isDrawnAlike(svg, browser, colours);
    const [png] = await save(page, name, { ...PNG, ground: 1 });
    assert(!isClear(await drawn(page, png)), `${name} has holes in its white ground`);
  }
});

walk("a picture of the logs includes all nine servers", async (page) => {
  await stand(page, 2_000_000, "title = \"Nine\"\nnodes = 9");
  const [svg] = await save(page, "Logs", SVG);
  for (let id = 1; id <= 9; id++) assert.match(`${svg.content}`, new RegExp(`>S${id}<`));
}, { viewport: { width: 1280, height: 720 } });

walk("a picture of 200 seeds has its curves, and explains its lower bounds", async (page) => {
  await stand(page, 1_200_000, 'title = "T"\nuntil = "1200ms"\nstep = [{ at = "1s", crash = "leader" }]');
  await repeatSeeds(page);
  await page.locator("progress[value='200']").waitFor();
  await region(page, words.seeds).evaluate((section) => section.scrollIntoView());

  const [{ content }] = await save(page, words.metrics, SVG);
  assert.match(`${content}`, /≥ marks a lower bound/);
  // No other line of this picture has so many points.
  const lengths = `${content}`.matchAll(/ d="([^"]*)"/g).map(([, points]) => points.split("L").length);
  assert(lengths.some((length) => length > 50));
});

walk("a saved sentence keeps the space beside an entry", async (page) => {
  await stand(page, 2_000_000, SCENARIO);
  await write(page, "x", "1");
  await stand(page, 2_500_000);
  const [svg] = await save(page, "Cluster", SVG);
  assert.match(`${svg.content}`, /<text [^>]*xml:space="preserve"> is saved\./);
});

walk("a picture of what a server knows shows no more than that", async (page) => {
  await stand(page, 900_000, 'title = "T"\nstep = [{ at = "1ms", timeout = "S1" }, { at = "100ms", isolate = "S1" }]');
  await choose(page, "S1", "See what S1 knows");
  const [svg] = await save(page, "Cluster", SVG);
  assert.match(`${svg.content}`, />S1 believes that it is the leader of term 1\.</);
  assert.doesNotMatch(`${svg.content}`, /term [2-9]/);
});

const writes = (count) => `title = "Writes"\nuntil = "60s"\nstep = [${Array.from(
  { length: count },
  (_, index) => `{ at = "${500 + 200 * index}ms", request = { put = "x", value = "${index}" } }`,
)}]`;
const written = ({ content }) => Array.from(`${content}`.matchAll(/>write x=(\d+)</g), ([, value]) => Number(value));

walk("a saved diagram holds the whole run, or says which part", async (page) => {
  await stand(page, 3_000_000, writes(12));
  for (const [view, part] of [[words.history, "History"], [words.spacetime, words.diagram]]) {
    await (view === words.history ? openTab(page, view) : tab(page, view).click());
    const inSight = written((await save(page, part, { ...SVG, extent: 1 }))[0]);
    assert(inSight.includes(11) && !inSight.includes(0), `${part}: ${inSight}`);
    // In true time, the words would have no room.
    const trueTime = page.getByRole("checkbox", { name: "True time" });
    await trueTime.check();
    const [whole] = await save(page, part, { ...SVG, extent: 0 });
    await trueTime.uncheck();
    assert.deepEqual(written(whole).sort((one, other) => one - other), [...Array(12).keys()], part);
  }

  await stand(page, 13_000_000, writes(60));
  await tab(page, words.spacetime).click();
  const { width, height } = decoded((await save(page, words.diagram, PNG))[0].content);
  assert(width > 1000 && height > 3000 && height <= 4096, `${width} × ${height}`);
  await fromMenu(page, words.savePicture);
  await reads(form(page), /only the part from \S+\ss to 13/);
});

walk("several moments export as one sheet or separate files", async (page) => {
  await stand(page, 2_000_000, SCENARIO);
  await write(page, "x", "1");
  const before = await moment(page);
  const [sheet] = await save(page, "Cluster", { ...PNG, ground: 2, moments: 1 });
  const { width, height, data } = await drawn(page, sheet);
  assert(width > 1500 && height > 700, `${width} × ${height}`);
  assert.equal(data[3], 0, "there is no background");
  await isMoment(page, before);

  const files = await save(page, "Cluster", { ...SVG, moments: 2, sheet: 1 }, 6);
  const names = files.map(({ name }) => name);
  assert.deepEqual(names.slice(0, 2), ["a-leader-crashes-seed9-cluster-01-2.000s.svg", "a-leader-crashes-seed9-cluster-02-2.050s.svg"]);
  const sizes = files.map(({ content }) => `${content}`.match(/viewBox="[^"]*"/)[0]);
  assert.equal(new Set(sizes).size, 1, "they fit over each other");
  await isMoment(page, before);
});

/** How often a PDF fills something with a colour. */
function fills(pdf, colour) {
  let drawn = "";
  for (const [, packed] of pdf.toString("latin1").matchAll(/stream\r?\n([^]*?)endstream/g)) {
    try {
      drawn += inflateSync(Buffer.from(packed, "latin1")).toString("latin1");
    } catch {
      // It is none that is packed.
    }
  }
  const all = [...drawn.matchAll(/([\d.]+) ([\d.]+) ([\d.]+) rg/g)];
  return all.filter(([, ...parts]) => parts.every((part, place) => Math.abs(255 * part - colour[place]) < 1)).length;
}

walk("printing uses light colours and needs no backgrounds", async (page) => {
  await stand(page, 2_000_000, SCENARIO);
  const pdf = await page.pdf({ printBackground: false });
  // The entries of both terms on the four nodes that are up, these nodes, and messages.
  assert(fills(pdf, AMBER) >= 4, "entries of term 1");
  assert(fills(pdf, VIOLET) >= 10, "nodes in term 2, its entries and messages");
  assert(fills(pdf, INK) > 20, "dark ink");
  assert.equal(fills(pdf, DARK_PAPER), 0, "nothing is dark that is paper");
  await counts(page.locator(".printed"), 0);
}, { colorScheme: "dark" });
