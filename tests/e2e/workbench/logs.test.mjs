// The user's keys and values get the room first. These tests measure what is visible.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight, misdrawnLogs } from "../support/layout.mjs";
import { ROOT } from "../support/site.mjs";
import {
  button, choose, counts, drawn, fromHeader, newLeader, node, openStores, reads, region, requests, stand, state, step, tab, words, write,
} from "../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };

const WRITES = [
  "data1=hola", "name=Ada", "city=Medellín", "balance=100", "城市=北京", "país=Perú", "user=Alexander", "user=Alexandra",
  "door=open", "window=open", "名字=王小明", "café=crème", "cidade=São Paulo", "country=Colombia", "城市=上海", "año=2024",
  "colour=turquoise", "fruit=piña", "天气=晴朗", "name=Grace",
];

const POWER_CUT = `title = "T"
step = [{ timeout = "S1" }, { at = "500ms", put = { key = "x", value = "1" } }, { at = "700ms", crash = "all" }, { at = "710ms", restart = "all" }]`;

const FIVE_WAIT = `title = "T"
step = [{ timeout = "S1" }, { at = "500ms", isolate = "S1" },
${[1, 2, 3, 4, 5].map((value) => `{ request = { put = "x", value = "${value}", beside = "S1" } }`).join(", ")}]`;

const scenario = (name) => readFile(path.join(ROOT, `tests/data/${name}.toml`), "utf8");

const pass = async (page, millis) => stand(page, (await state(page)).simulated_us + 1_000 * millis);

const boxes = (parts) => parts.evaluateAll((all) => all.map((part) => part.getBoundingClientRect().toJSON()));

async function writeAll(page, commands) {
  for (const command of commands) {
    await write(page, ...command.split("="));
    await pass(page, 150);
  }
}

/** In the page: the texts of the entries, stores and requests. A text that sticks out of its box counts as empty. */
function visibleTexts() {
  const within = (box) => (part) => {
    const range = document.createRange();
    range.selectNodeContents(part);
    const text = range.getBoundingClientRect();
    const middle = (text.top + text.bottom) / 2;
    const fits = [part, box, box.closest(".log-table, .requests")].every((around) => {
      const { left, right, top, bottom } = around.getBoundingClientRect();
      return text.left >= left - 1 && text.right <= right + 1 && middle > top + 4 && middle < bottom - 4;
    });
    return fits ? part.textContent : "";
  };
  const texts = (box, selector) => [...box.querySelectorAll(selector)].map(within(box));
  const all = (selector) => [...document.querySelectorAll(selector)];

  return {
    entries: all(".logs .entry").map((entry) => ({ title: `${entry.title},`, lines: texts(entry.firstElementChild, "bdi") })),
    stores: all(".logs tr:has(.store.is-rest)").map((row) => ({
      id: row.querySelector(".own-name").textContent,
      pairs: [...row.querySelectorAll(".store")].flatMap((cell) => texts(cell, "bdi")).filter((text) => text && text !== "–"),
      rest: texts(row.querySelector(".is-rest"), "small").join(""),
      isMarked: row.querySelector(".store .differs") !== null,
    })),
    requests: all(".requests > ol").flatMap((list) => texts(list, "b, small")),
  };
}

/** The commands are whole, each store accounts for all its keys, and no request is cut. */
function showsData(page, commands) {
  return eventually(async () => {
    const { entries, stores, requests } = await page.evaluate(visibleTexts);
    for (const command of commands) {
      assert.equal(entries.find(({ title }) => title.includes(` ${command},`))?.lines.join(""), command);
    }

    const { nodes } = await state(page);
    const storeOf = (id) => nodes.find((node) => node.id === id).state;
    for (const { id, pairs, rest } of stores) {
      const count = Object.keys(storeOf(id)).length;
      assert(count === 0 || pairs.length > 0 || rest !== "", `the store of ${id} looks empty`);
      assert.equal(pairs.length + (parseInt(rest) || 0), count, `${id} shows ${pairs} ${rest}`);
    }
    const unmarked = stores.filter(({ isMarked }) => !isMarked);
    for (const { id, pairs } of unmarked) {
      const alike = unmarked.find((other) => `${other.pairs}` === `${pairs}`);
      assert.deepEqual(storeOf(id), storeOf(alike.id), "stores look alike, but differ without a mark");
    }

    assert(requests.every((text) => text && !text.includes("…")), `a request is cut: ${requests}`);
    assert.deepEqual(await page.evaluate(misdrawnLogs), []);
  });
}

/** In the page: the texts beside the ring that leave their box, or lie over another text. */
function cutOrCovered() {
  const problems = [];
  const texts = [];
  const walker = document.createTreeWalker(document.querySelector(".side"), window.NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    const box = parentElement.closest(".entry-mark, .commit-note, .store, .slot, .under-logs > *, .requests, td, th");
    // Only a screen reader gets the words of a thin river.
    const isUnseen = parentElement.closest(".visually-hidden, .overwritten, .has-thin-rivers .log-river");
    if (!data.trim() || !box || isUnseen) continue;

    const range = document.createRange();
    range.selectNode(walker.currentNode);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // A line is higher than its letters.
      const text = { data, left: left + 1, right: right - 1, top: top + height / 4, bottom: bottom - height / 4 };
      const edges = [box, parentElement.closest("bdi") ?? box].map((around) => around.getBoundingClientRect());
      const leaves = (edge) => text.left < edge.left || text.right > edge.right || text.top < edge.top || text.bottom > edge.bottom;
      const meets = (other) => text.left < other.right && other.left < text.right && text.top < other.bottom && other.top < text.bottom;
      if (edges.some(leaves) || /\S…|…\S/.test(data)) problems.push(`“${data}” is cut`);
      for (const other of texts.filter(meets)) problems.push(`“${data}” lies over “${other.data}”`);
      texts.push(text);
    }
  }
  for (const term of document.querySelectorAll(".logs .entry-mark b")) {
    if (!term.checkVisibility()) problems.push("an entry has no term");
  }
  return problems;
}

/** A leader is cut off, and both sides get writes. The network heals after 1.4 s. */
function conflictAmong(nodes) {
  const request = (command, at, node) => {
    const [key, value] = command.split("=");
    return `{ at = "${at}ms", request = { put = "${key}", value = "${value}", node = "${node}" } }`;
  };
  const steps = [
    '{ manual_timeouts = true }, { timeout = "S1" }',
    ...WRITES.slice(0, 11).map((command, count) => request(command, 100 + 40 * count, "S1")),
    '{ at = "700ms", isolate = "S1" }',
    request(WRITES[11], 710, "S1"),
    '{ at = "800ms", timeout = "S2" }',
    ...WRITES.slice(12).map((command, count) => request(command, 900 + 40 * count, "S2")),
    '{ at = "1400ms", heal = true }',
  ];
  return `title = "T"\nnodes = ${nodes}\nstep = [${steps}]`;
}

for (const locale of ["es", "zh"]) {
  walk(`no screen cuts or covers a word of the logs: ${locale}`, async (page) => {
    const problems = new Set();
    for (const nodes of [3, 5, 9]) {
      await page.evaluate((text) => window.flotilla.load(text), conflictAmong(nodes));
      for (const at of [905_000, 1_300_000, 1_440_000]) {
        await page.evaluate((at) => [window.flotilla.pause(), window.flotilla.run_until(at)], at);
        for (const [width, height] of [[360, 640], [390, 844], [820, 1100], [1024, 700], [1366, 650], [2560, 1300]]) {
          await page.setViewportSize({ width, height });
          await drawn(page);
          // Where a phone scrolls, the requests slide over the logs, and have their own room at the end.
          await page.evaluate(() => window.scrollTo(0, document.documentElement.scrollHeight));
          await drawn(page);
          const found = [...(await page.evaluate(cutOrCovered)), ...(await page.evaluate(misdrawnLogs))];
          for (const problem of found) problems.add(`${nodes} servers at ${width} × ${height}: ${problem}`);
        }
      }
    }
    assert.deepEqual([...problems], []);
  }, { ...LAPTOP, locale });
}

walk("the latest write is whole, and the stores are one press away", async (page) => {
  const writes = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((number) => `stock=25${number}`);
  await stand(page, 410_000);
  await writeAll(page, ["name=Ada", ...writes]);
  await showsData(page, ["name=Ada", ...writes].slice(-8));
  await counts(page.locator(".store-arrow"), 5);

  await page.locator(".decision-line").click();
  await region(page, /^Why did/).waitFor();
  await showsData(page, writes.slice(-4));

  for (const [width, height] of [[360, 640], [390, 664]]) {
    await page.setViewportSize({ width, height });
    await showsData(page, writes.slice(-1));
    await counts(page.locator("[data-entry^='1-']"), 11);
  }
  assert(await page.locator(".entry").first().evaluate(isInSight), "the answer covers the logs");
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 664);

  await button(page, "Close the side panel").click();
  await tab(page, words.store).click();
  await reads(page.locator(".logs"), /name\s+stock[^]*Ada\s+259\s*$/);
  await button(requests(page), /^9 more requests$/).click();
  await counts(page.locator(".request:not(.is-fold)"), 10);

  await page.keyboard.press("Escape");
  await stand(page, 600_000, FIVE_WAIT);
  await button(requests(page), "3 more requests wait").waitFor();
}, { ...LAPTOP, hasTouch: true });

walk("a laptop shows ten entries, lists the requests, and says what no row shows", async (page) => {
  const writes = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((number) => `data${number}=hola`);
  const listed = requests(page).locator(".request:not(.is-fold) b");
  await stand(page, 410_000);
  await writeAll(page, writes.slice(0, 4));
  await counts(listed, 4);
  await counts(page.locator(".request.is-fold"), 0);

  await writeAll(page, writes.slice(4));
  await showsData(page, writes);
  await counts(page.locator("[data-entry^='1-']"), 10);
  assert.deepEqual(await listed.allTextContents(), writes.slice(-4));

  await counts(page.locator(".commit-note"), 0);
  const rows = await boxes(page.locator(".log-name"));
  for (const id of ["S1", "S2", "S3", "S4", "S5"]) await node(page, id).click();
  await reads(page.locator("thead .commit-note"), /^data9=hola is committed, like all entries before it\. No server knows it now\.$/);
  await page.getByRole("table", { name: /^data9=hola is committed/ }).waitFor();
  assert.deepEqual(await boxes(page.locator(".log-name")), rows);
  assert.deepEqual(await page.evaluate(cutOrCovered), []);

  await page.setViewportSize({ width: 390, height: 664 });
  await reads(page.locator(".under-logs"), /No server knows it now/);

  // At 200 % zoom, the sentence shares its line with a decision.
  await page.setViewportSize({ width: 683, height: 325 });
  await stand(page, 800_000, POWER_CUT);
  await tab(page, words.logs).click();
  for (let steps = 0; (await page.locator(".decision-line").count()) === 0; steps++) {
    assert(steps < 10, "no step leads to a decision");
    await step(page);
    await drawn(page);
  }
  await reads(page.locator(".commit-note"), /^x=1 is committed\.$/);
  assert(await page.locator(".commit-note").evaluate(isInSight));
}, LAPTOP);

walk("a large window shows nine writes, and the side panel leaves their type alone", async (page) => {
  const writes = Array.from({ length: 12 }, (_, count) => `stock=${250 + count}`);
  await stand(page, 410_000);
  await writeAll(page, writes);
  await showsData(page, writes.slice(-9));

  const type = () => page.locator(".log-name").first().evaluate((name) => getComputedStyle(name).fontSize);
  const before = await type();
  await fromHeader(page, words.details);
  await counts(page.locator(".store-arrow"), 5);
  assert.equal(await type(), before);
}, { ...LAPTOP, viewport: { width: 1920, height: 950 } });

walk("five keys have their columns, and long words stay whole and distinct", async (page) => {
  await stand(page, 410_000);
  assert.deepEqual(await page.locator(".store").allTextContents(), Array(5).fill("empty"));
  await writeAll(page, ["city=Lisbon", "country=Portugal", "river=Tagus", "food=sardines", "music=fado"]);
  await counts(page.locator(".store-key"), 5);
  const [entry] = await boxes(page.locator(".logs .entry-mark"));
  const [value] = await boxes(page.locator(".store bdi"));
  assert.equal(value.height, entry.height);

  const writes = ["account:17:balance=100", "account:42:balance=100"];
  await writeAll(page, writes);
  await showsData(page, writes);

  await stand(page, 410_000, 'title = "T"');
  await writeAll(page, ["country=Portugal", "river=Tagus", "city=Ciudad Autónoma de Buenos Aires"]);
  assert((await page.locator(".store-key").count()) > 1, "a long value pushes the other keys out");
  await openStores(page);
  await counts(region(page, words.stateView).getByRole("cell", { name: "Ciudad Autónoma de Buenos Aires" }), 5);
  assert(await region(page, words.stateView).getByRole("columnheader", { name: /^S5/ }).evaluate(isInSight));
}, LAPTOP);

walk("terms stay in sight beside the side panel, and named commands stay longest", async (page) => {
  const terms = (server) => page.locator(`[data-entry^='${server}-'] b`);
  const showsTerms = (server, expected) => eventually(async () => assert.equal((await terms(server).allTextContents()).join(""), expected));
  await stand(page, 6_900_000, await scenario("screen/twelve-entries"));
  await fromHeader(page, words.details);
  await showsTerms(5, "111223344555");
  await showsData(page, ["x=4"]);
  await reads(page.locator(".displaced-remarks"), /^S1, S2: will be overwritten$/);

  await tab(page, words.variables).click();
  await page.setViewportSize({ width: 1075, height: 650 });
  await showsTerms(5, "44555");
  await stand(page, 2_900_000, await scenario("screen/five-writes"));
  await showsTerms(1, "11222");
  assert.deepEqual(await page.locator(".fold").allTextContents(), Array(5).fill(""));
  await reads(page.locator(".log-index").first(), /^1–2$/);
  await page.locator(".fold").first().click();
  await counts(page.locator("[data-entry='1-1'], [data-entry='1-2']"), 2);
  await button(page, words.jumpToHead).click();

  await button(page, "Close the side panel").click();
  await page.setViewportSize({ width: 360, height: 640 });
  await stand(page, 6_900_000, await scenario("screen/twelve-entries"));
  await tab(page, words.logs).click();
  await showsTerms(5, "111223344555");
  await reads(page.locator(".displaced-remarks"), /^S1, S2: will be overwritten$/);
  assert.deepEqual(await page.evaluate(cutOrCovered), []);

  await page.setViewportSize(LAPTOP.viewport);
  await stand(page, 410_000, 'title = "T"');
  await fromHeader(page, words.details);
  await tab(page, words.store).click();
  await choose(page, "S3", words.isolate);
  await writeAll(page, WRITES.slice(0, 1));
  await pass(page, 1_000);
  await button(page, "Send as client B").click();
  await writeAll(page, WRITES.slice(1, 5));
  await page.getByRole("textbox", { name: words.value }).fill("shut");
  await choose(page, "S3", "Write here");
  await pass(page, 1_000);
  await reads(page.locator(".narration"), /data1=hola/);
  await showsData(page, ["data1=hola", "城市=shut"]);
}, LAPTOP);

for (const [where, options, most] of [["a laptop", LAPTOP, 31], ["a phone", PHONE, 20]]) {
  walk(`the first screen of ${where} has at most ${most} controls`, async (page) => {
    await newLeader(page);
    const controls = page.locator(":is(button, input, select, [role=slider]):not(#cluster *, .logs *):visible");
    const names = await controls.evaluateAll((all) => all.map((control) => control.ariaLabel ?? control.textContent));
    assert(names.length <= most, `${names.length} controls: ${names}`);
  }, { ...options, isFirstVisit: true });

  walk(`the marks take one row, and a note covers nothing on ${where}`, async (page) => {
    await page.evaluate(() => (location.hash = "figure/conflict"));
    const fold = button(page, /^\d (settings|more|in effect)$/);
    await fold.waitFor();
    const marks = await boxes(page.locator(".effect"));
    assert(marks.every(({ top }) => top < marks[0].bottom));
    for (const mark of await page.locator(".effect").all()) assert(await mark.evaluate(isInSight));
    if (options === LAPTOP) assert(await button(page, words.story).evaluate(isInSight));

    const [note, headline] = await boxes(page.locator(".run-note, .narration"));
    assert(note.bottom <= headline.top);
    await fold.click();
    await button(page, "no no-ops").click();
    await region(page, words.settings).getByRole("checkbox", { name: /no-op/, checked: false }).waitFor();
  }, options);
}

walk("after Step, messages have no tags, but can be picked", async (page) => {
  await stand(page, 10_000, 'title = "T"\n[network]\nlatency = "10ms"');
  await choose(page, "S2", "Time out now");
  await counts(page.locator(".is-tag"), 4);
  await step(page);
  await counts(page.locator(".is-tag"), 0);
  const replies = button(page, /^S\d → S2: .*has not left yet/);
  await counts(replies, 4);
  await replies.first().click();
  await button(page, /^Drop/).click();
  await counts(replies, 3);
}, LAPTOP);

for (const [where, options] of [["a laptop", LAPTOP], ["a phone", PHONE]]) {
  walk(`a decision outlines what it compares, and moves and covers nothing on ${where}`, async (page) => {
    await page.evaluate(() => (location.hash = "figure/conflict"));
    await page.locator(".run-note").waitFor();
    await stand(page, 860_000);
    await button(page, words.heal).click();
    await stand(page, 889_000);
    // The old leader steps down first, and a phone loses the row with its button.
    await step(page);
    await reads(page.locator(".decision-line"), /It adopts the term/);
    const columns = await boxes(page.locator(".log-index"));
    await step(page);
    const line = page.locator(".decision-line");
    await reads(line, /S\d compares the terms of entry 3: 1\s≠\s2\. It rejects/);
    await counts(button(page, /^S[12]: rejects, entry 3 has term 1, not 2/), 1);
    assert.deepEqual(await boxes(page.locator(".log-index")), columns);

    const framed = await page.locator(".verdict-frame + [data-entry]").evaluateAll((all) => all.map((entry) => entry.dataset.entry));
    assert.match(`${framed}`, /^[12]-3,4-3$/);
    assert(await line.evaluate(isInSight));
    // The verdict has taken the place of this remark, which now has the line of the key.
    await counts(page.locator(".displaced-remarks", { hasText: "will be overwritten" }), options === LAPTOP ? 1 : 0);
    await counts(page.locator(".log-key"), 0);
    assert.deepEqual(await page.evaluate(cutOrCovered), []);
    await showsData(page, ["y=4", "y=5"]);
  }, options);
}
