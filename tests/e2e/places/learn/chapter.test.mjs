// A student reads the chapters, and plays their figures.

import assert from "node:assert/strict";
import { eventually } from "../../support/eventually.mjs";
import { otherVisitor, walk } from "../../support/harness.mjs";
import { isInSight } from "../../support/layout.mjs";
import { button, counts, goTo, link, loaded, reads, state, words } from "../../support/user.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

const figure = (page, id) => page.locator(`#figure-${id}`);
const headline = (figure) => figure.locator(".live .figure-headline");
const server = (figure, number) => figure.locator(`[data-node="${number}"]`);
const open = (page, language = "en", chapter = "how-raft-works") => page.goto(`answers/${language}/${chapter}.html`);
const boxes = (page) => page.locator("figure").evaluateAll((all) => all.map((one) => [one.offsetTop, one.offsetHeight]));

async function scrollTo(page, id) {
  await figure(page, id).evaluate((element) => element.scrollIntoView({ block: "center" }));
  await server(figure(page, id), 1).waitFor();
  return figure(page, id);
}

/** Brings an element to the top, and stays longer than the chapter needs to take that for a rest. */
async function restAt(page, selector) {
  await page.locator(selector).evaluate(async (element) => {
    element.scrollIntoView();
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    await new Promise((resolve) => setTimeout(resolve, 250));
  });
}

/** Rests in each section, up to this one. */
async function readUpTo(page, anchor) {
  const anchors = await page.locator("main > h2").evaluateAll((all) => all.map((heading) => heading.id));
  for (const passed of anchors.slice(0, anchors.indexOf(anchor) + 1)) await restAt(page, `#${passed}`);
}

const storedPlace = (page) => page.evaluate(() => localStorage.getItem("flotilla-lessons")?.match(/^chapter.*/gm)?.join());

walk("a reader crashes a leader in the text, and continues that run in the lab", async (page) => {
  await goTo(page, words.learn);
  await page.getByRole("link", { name: /How Raft works/ }).click();
  const opening = figure(page, "opening");
  await reads(headline(opening), /S1 is their leader/);
  await page.getByRole("banner").getByText(words.tools).click();
  await link(page.getByRole("banner"), words.yourRaft).press("Tab");
  await counts(link(page.getByRole("banner"), words.yourRaft), 0);
  // Only the bookmark may change.
  const traces = () => page.evaluate(() => [location.href, history.length, { ...localStorage, "flotilla-lessons": "" }, { ...sessionStorage }]);
  const before = await traces();

  await server(opening, 1).click();
  await reads(headline(opening), /^S[2-5] is the leader\.$/);
  await button(opening, "Pause").waitFor();

  // Out of view, it pauses and keeps its run.
  await scrollTo(page, "snapshot");
  await counts(opening.locator("canvas"), 0);
  await scrollTo(page, "opening");
  await button(opening, "Play").waitFor();
  assert.deepEqual(await traces(), before);

  await link(opening, "Continue in the lab").click();
  await loaded(page);
  await eventually(async () => assert.equal((await state(page)).nodes[0].role, "down"));
  await page.goBack();
  await eventually(async () => assert(await server(opening, 1).evaluate(isInSight)));
}, LAPTOP);

walk("the switch shows the harm that a rule prevents", async (page) => {
  await open(page);
  const repair = await scrollTo(page, "repaired");
  const before = await boxes(page);
  await button(repair, "Next").click();
  await reads(headline(repair), /so it rejects the message\.$/);
  await button(repair, "Without").click();
  await reads(headline(repair), /^Suppose S2 accepts/);
  await counts(repair.getByRole("button", { name: "Without", pressed: true }), 1);

  await server(repair, 4).click();
  await counts(headline(repair).getByText("Suppose S2"), 0);
  await button(repair, "Return").click();
  await button(repair, "Next").click();
  await reads(headline(repair), /The copies disagree\.$/);
  await reads(repair.locator(".harm-picture"), /Store of S2\s*x: 2.*Store of S3\s*x: 3/s);
  assert.deepEqual(await boxes(page), before);
  await button(repair, "Again").click();
  await reads(headline(repair), /^Before the partition ended/);

  // The second key is the repeat of a held one.
  await page.keyboard.down("ArrowRight");
  await reads(headline(repair), /^Suppose S2 accepts/);
  await counts(repair.locator(".is-coming"), 0);
  await page.keyboard.down("ArrowRight");
  await page.keyboard.up("ArrowRight");
  await repair.locator(".try strong").click();
  await page.keyboard.press("ArrowLeft");
  await reads(headline(repair), /^Before the partition ended/);
  assert.deepEqual(await boxes(page), before);
}, { ...LAPTOP, startsBlank: true });

walk("a mouse can press Next in every figure", async (page) => {
  const covered = [];
  for (const chapter of ["raft-in-real-systems", "how-raft-works"]) {
    await open(page, "en", chapter);
    for (const id of await page.locator("[data-figure]").evaluateAll((all) => all.map((one) => one.dataset.figure))) {
      const shown = await scrollTo(page, id);
      const place = () => shown.locator(".figure-place").getAttribute("data-place");
      const before = await place();
      // Playwright's own click would scroll and try again until nothing covers the button.
      const { x, y, width, height } = await shown.locator("[data-press=next]").boundingBox();
      await page.mouse.click(x + width / 2, y + height / 2);
      await eventually(async () => assert.notEqual(await place(), before)).catch(() => covered.push(id));
    }
  }
  assert.deepEqual(covered, []);
}, { ...LAPTOP, startsBlank: true });

walk("on a phone, a reader shortens a lease with the switch, and finds it again in the lab", async (page) => {
  await open(page, "en", "raft-in-real-systems");
  for (const [, height] of await boxes(page)) assert(height <= 664, `a figure is ${height} px high`);

  const clock = await scrollTo(page, "slow-clock");
  const chart = () => clock.locator(".figure-logs canvas").evaluate((canvas) => canvas.toDataURL());
  await reads(headline(clock), /Without a margin/);
  const before = await chart();
  await button(clock, "With a margin").click();
  await reads(headline(clock), /^With the margin/);
  await eventually(async () => assert.notEqual(await chart(), before));

  await link(clock, "Continue in the lab").click();
  await loaded(page);
  await server(page, 1).focus();
  await eventually(async () => assert.match(await page.locator("main").innerHTML(), /its lease expires in 83 ms/));
}, { viewport: { width: 360, height: 664 }, hasTouch: true, isMobile: true, startsBlank: true });

walk("on a phone, the main button leads to the harm, which takes the place of the ring", async (page) => {
  await open(page);
  const repair = await scrollTo(page, "repaired");
  const main = repair.locator("[data-press=next]");
  for (const place of [2, 3, 4, 5]) {
    await main.click();
    await repair.locator(`[data-place="${place} / 5"]`).waitFor();
    await counts(repair.locator(".is-coming"), 0);
  }
  await main.and(button(repair, "Without")).click();
  await reads(headline(repair), /^Suppose S2 accepts/);
  await counts(repair.locator(".is-coming"), 0);
  await button(repair, "Next").click();
  await repair.locator(".harm-picture").waitFor();

  // The ring learns of its new size in the next frame, and is drawn in a later one.
  for (let frame = 0; frame < 5; frame++) await page.evaluate(() => new Promise(requestAnimationFrame));
  const opacities = await repair.locator(".pictures").evaluateAll((all) => all.map((box) => window.getComputedStyle(box).opacity));
  assert.deepEqual(opacities, ["0", "1"]);
}, { viewport: { width: 360, height: 664 }, startsBlank: true });

walk("captions and questions work in print, and without their file or a script", async (page, url) => {
  await page.route("**/opening.toml*", (route) => route.fulfill({ body: "<h1>Please log in</h1>" }));
  await open(page);
  await counts(figure(page, "opening").getByRole("listitem"), 4);
  await counts(figure(page, "repaired").getByRole("listitem"), 0);
  await page.emulateMedia({ media: "print" });
  await counts(figure(page, "repaired").getByRole("listitem"), 7);
  await counts(figure(page, "repaired").locator("#figure-conflict"), 1);
  await counts(page.locator(".quiz details p:not(:visible)"), 0);

  const context = await otherVisitor(page, { javaScriptEnabled: false });
  try {
    const plain = await context.newPage();
    await plain.goto(`${url}answers/en/how-raft-works.html`);
    const quiz = plain.getByRole("group", { name: /three servers, with these logs/ });
    const looks = await quiz.locator("details").evaluateAll((all) => all.map((choice) => window.getComputedStyle(choice).borderColor));
    assert.equal(new Set(looks).size, 1);
    await counts(quiz.getByRole("row", { name: "S3 1 2 2" }), 1);
    await counts(quiz.locator("p:visible"), 0);

    await quiz.getByText("Only S3").click();
    await reads(quiz.locator("p:visible"), /^Not quite\. Its log is the most up to date/);
    await quiz.getByText("S2 or S3").press("Enter");
    await reads(quiz.locator("p:visible").last(), /^Correct\./);
    await counts(plain.locator(".practise a:not([target=_blank])"), 0);
  } finally {
    await context.close();
  }
}, { ...LAPTOP, startsBlank: true });

walk("the chapter remembers first choices, and Learn leads back to a missed question", async (page) => {
  const quiz = (id) => page.locator(`#question-${id}`);
  await open(page);
  await quiz("overtaken").getByText("It is 6.").dblclick();
  await reads(quiz("overtaken").locator("p:visible"), /^Correct\./);
  await quiz("two-of-four").getByText("Yes, half of the servers have it.").click();
  await quiz("two-of-four").getByText("No, it needs one more copy.").click();
  await page.reload();
  await reads(quiz("overtaken").locator("p:visible"), /^Correct\./);
  await reads(quiz("two-of-four").locator("p:visible"), /^Not quite\. Two halves/);

  await restAt(page, "h1");
  await readUpTo(page, "what-must-be-on-disk");
  await page.goto("index.html#learn");
  await page.getByText(/^2 of \d+ questions answered\.$/).waitFor();
  await page.getByText("One missed question").click();
  await link(page, "How many copies are enough?").click();
  await quiz("two-of-four").and(page.locator(":target")).waitFor();
  await reads(quiz("two-of-four").locator("p:visible"), /^Not quite\. Two halves/);

  await quiz("two-of-four").getByText("No, it needs one more copy.").click();
  await link(page, "Learn").click();
  await page.getByText(/^2 of \d+ questions answered\.$/).waitFor();
  await counts(page.getByText("One missed question"), 0);
  await counts(page.getByText("You were at “What must be on disk”."), 1);
}, { ...LAPTOP, startsBlank: true });

walk("a reader's place moves only when they read on from it", async (page) => {
  const place = "chapter/how-raft-works/electing-a-leader";
  const step = page.locator(".path > li").nth(1);
  await open(page);
  await readUpTo(page, "electing-a-leader");
  assert.equal(await storedPlace(page), place);

  // From the place, the contents lead further down and further up.
  for (const [title, anchor] of [["Repairing a log", "repairing-a-log"], ["One server and its log", "one-server-and-its-log"]]) {
    await restAt(page, "#electing-a-leader");
    await link(page.getByRole("navigation"), title).click();
    await restAt(page, `#${anchor}`);
    assert.equal(await storedPlace(page), place, title);
  }

  // The reader follows a result of the search, and reads from there to the end.
  await page.goto("index.html#search/cheat+sheet");
  await link(page, "The rules on one page").click();
  for (const selector of ["#the-rules-on-one-page", "#check-yourself", ".onward"]) await restAt(page, selector);
  await link(page.locator(".onward"), "Be the server").click();
  await page.getByText(/Question 1 of/).waitFor();
  assert.equal(await storedPlace(page), place);

  await goTo(page, words.learn);
  await reads(step, /^2.*You were at “Electing a leader”/s);
  await link(step, "Continue: How Raft works").click();
  await page.locator("#electing-a-leader:target").waitFor();
  await restAt(page, "#electing-a-leader");
  await restAt(page, "#one-write-step-by-step");
  assert.equal(await storedPlace(page), "chapter/how-raft-works/one-write-step-by-step");

  // At the end, the chapter still waits for its questions.
  await readUpTo(page, "where-to-go-next");
  await page.locator("#question-clock-command summary").first().click();
  await link(page, "Learn").click();
  await reads(step, /^2.*1 of \d+ questions answered/s);
  await link(step, "Continue: How Raft works").click();
  await page.locator("#question-overtaken:target").waitFor();

  // A second reading has a place again.
  await restAt(page, "h1");
  await readUpTo(page, "five-servers-one-order");
  assert.equal(await storedPlace(page), "chapter/how-raft-works/five-servers-one-order");
}, { ...LAPTOP, startsBlank: true });

walk("a press before the program shows progress, and then counts", async (page) => {
  let arrive;
  const arrival = new Promise((resolve) => (arrive = resolve));
  await page.route("**/*.wasm", (route) => arrival.then(() => route.continue()));
  await open(page);
  await page.evaluate(() => document.fonts.ready);
  const before = await boxes(page);

  const opening = figure(page, "opening");
  await opening.locator(".stills .figure-ring").click({ position: { x: 207, y: 50 } });
  await opening.getByText("Flotilla is loading…").waitFor();
  arrive();
  await opening.getByRole("button", { name: /^S1, down/ }).waitFor();
  assert.deepEqual(await boxes(page), before);
}, { ...LAPTOP, startsBlank: true });

walk("a press before the figure's file shows that it loads, and then counts", async (page) => {
  let arrive;
  const arrival = new Promise((resolve) => (arrive = resolve));
  await page.route("**/repaired.toml*", (route) => arrival.then(() => route.continue()));
  await open(page);
  await scrollTo(page, "opening");

  const repair = figure(page, "repaired");
  await button(repair, "Without").click();
  await repair.getByRole("progressbar").waitFor();
  arrive();
  await repair.getByRole("button", { name: "Without", pressed: true }).waitFor();
  await counts(repair.getByRole("progressbar"), 0);
}, { ...LAPTOP, startsBlank: true });

walk("a figure says that the download failed", async (page) => {
  await page.route("**/*.wasm", (route) => route.abort());
  await open(page);
  await button(figure(page, "candidate"), "Next").click();
  await figure(page, "candidate").getByText(/The download of Flotilla failed/).waitFor();
}, { mayComplain: true, startsBlank: true });

walk("each figure fits a phone, and the lab keeps its language", async (page) => {
  for (const chapter of ["raft-in-real-systems", "how-raft-works"]) {
    await open(page, "es", chapter);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
    for (const [, height] of await boxes(page)) assert(height <= 664, `a figure is ${height} px high`);
  }

  await figure(page, "candidate").locator("a").click();
  await page.waitForURL(/index\.html#figure\/candidate(\/.+)?$/);
  await loaded(page);
  await page.locator("a[href='answers/es/how-raft-works.html#figure-candidate']").click();
  await eventually(async () => assert(await server(figure(page, "candidate"), 1).evaluate(isInSight)));
}, { viewport: { width: 360, height: 664 }, hasTouch: true, isMobile: true, startsBlank: true });

walk("a lecturer presents the chapter, takes a detour, and copies a figure", async (page) => {
  await goTo(page, words.teach);
  await button(page, "Present “How Raft works”").click();
  const caption = page.locator(".slides .narration");
  await reads(page.locator(".slide-text"), /^The Raft consensus algorithm/);

  await button(page, "Sections").click();
  await page.getByRole("menuitem", { name: "Repairing a log" }).click();
  await reads(page.locator(".slide-text"), /^After a change of leader/);
  await page.evaluate(() => (location.hash = "teach/how-raft-works/rule/5"));
  await reads(page.locator(".slide-text"), /^The rule: check the previous entry/);
  await page.keyboard.press("PageDown");
  await reads(caption, /so it rejects the message\.$/);

  await server(page, 4).click();
  await button(page, "Return to the caption").waitFor();
  await page.keyboard.press("PageDown");
  await page.reload();
  await reads(caption, /so it rejects the message\.$/);

  await button(page, "Copy to my lecture").click();
  await page.getByText("Stops: 5").waitFor();
}, { viewport: { width: 1280, height: 720 } });

walk("a script gets the run of a figure without its file", async (page) => {
  await page.route("**/repaired.toml*", (route) => route.abort());
  const now = await page.evaluate(() => {
    location.hash = "figure/conflict";
    return window.flotilla.state().simulated_us;
  });
  assert.equal(now, 860_000);
});
