// Tests how the published site starts: without a network, after an update, in frames, from a file and from its archive.
// It must run no scripts but its own.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { gunzipSync, gzipSync } from "node:zlib";
import { eventually, PATIENCE_MS } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { DIST, HANGS, launch, limitFrames, ROOT, serveSite, SHORT_VISITS, slowLine } from "../support/site.mjs";
import { button, card, dropFiles, handIn, loaded, openCard, openTab, stand, words } from "../support/user.mjs";

const OPTIONS = { timeout: 120_000 };
const LESSON = "first-election";

let browser;
before(async () => {
  browser = await launch(SHORT_VISITS);
});
after(() => browser.close());

async function open(context, url) {
  const page = await context.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  await page.addInitScript(limitFrames);
  await page.goto(url);
  return page;
}

/** A site, and a page of a browser that has stored it. */
async function visit(locale = "en-US", headers = undefined) {
  // The page stores nothing on hosts that other projects use.
  const site = await serveSite({ host: "flotilla.localhost", headers });
  const context = await browser.newContext({ locale });
  const page = await open(context, site.url);
  await loaded(page);
  await page.evaluate(() => window.flotilla.pause());
  await eventually(async () => assert(await page.evaluate(() => navigator.serviceWorker.controller !== null)));
  return { site, context, page };
}

test("a slow visit shows five servers and the progress of the download", OPTIONS, async () => {
  const site = await serveSite({ encoding: "gzip" });
  const page = await browser.newPage({ locale: "en-US" });
  // Only streaming compilation can start this page.
  await page.addInitScript(() => delete WebAssembly.instantiate);
  const speedUp = await slowLine(page);
  await page.goto(site.url, { waitUntil: "commit" });
  const bar = await page.getByRole("progressbar").elementHandle();
  assert.match(await page.locator("#app").innerText(), /S1\s*S2\s*S3\s*S4\s*S5\s*Raft lets/);
  await page.waitForFunction((bar) => bar.position > 0 && bar.position < 1, bar);
  await speedUp();
  await loaded(page);
  await page.waitForFunction((bar) => bar.position === 1, bar);
  await page.close();
  site.close();
});

walk("the one style sheet has the rules of all its sources", async (page) => {
  const isOfThePage = (name) => name.endsWith(".css") && path.dirname(name) !== "manual";
  const names = readdirSync(path.join(ROOT, "styles"), { recursive: true }).filter(isOfThePage);
  const source = names.map((name) => readFileSync(path.join(ROOT, "styles", name), "utf8")).join("");
  const [written, ...sent] = await page.evaluate(async (source) => {
    const sheets = [await new window.CSSStyleSheet().replace(source), ...document.styleSheets];
    // A value with `var()` keeps its line breaks.
    const text = (rule) => rule.cssText.replace(/\s+/g, " ");
    const isWritten = (rule) => rule.selectorText !== "#flotilla_end_of_file";
    return sheets.map((sheet) => Array.from(sheet.cssRules).filter(isWritten).map(text).sort());
  }, source);
  assert.deepEqual(sent, [written]);
});

test("the site works offline after one visit", OPTIONS, async () => {
  const { site, context, page } = await visit();
  site.close();
  await gradeEarlierWorksheet(context, site.url);
  await openCard(page, "split-vote/what-ends-a-tie");
  await page.reload();
  await button(page, words.showMe).click();
  await card(page).locator(".right").waitFor();
  await page.goto(`${site.url}#search/paxos`);
  await page.getByRole("heading", { name: "How does Raft differ from Paxos?" }).waitFor();

  await page.getByRole("link", { name: /How Raft works/ }).click();
  await page.getByRole("link", { name: "Español" }).click();
  await page.waitForURL(/\/es\/how-raft-works/);
  await page.evaluate(() => Promise.all(Array.from(document.images, (image) => image.decode())));
  await page.locator('#figure-opening [data-node="1"]').click();
  await page.getByRole("button", { name: "Pausar" }).waitFor();
  await context.close();
});

async function gradeEarlierWorksheet(context, url) {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const student = await open(context, url);
  await loaded(student);
  const sheet = readFileSync(path.join(ROOT, "crates/course/frozen/worksheet-elections-2.en.toml"), "utf8");
  await dropFiles(student, ["sheet.toml", sheet]);
  await student.getByRole("complementary", { name: "Experiment" }).getByRole("textbox").fill("Its timer ran out first.");
  const { link } = await handIn(student, "Ana");
  await student.close();

  const lecturer = await open(context, `${url}#teach/grade`);
  await button(lecturer, "Choose files…").waitFor();
  await dropFiles(lecturer, ["links.txt", link]);
  await lecturer.getByText("earlier edition").waitFor();
  await button(lecturer, "Grade with it").click();
  await button(lecturer, "Read the written answers").waitFor();
  await lecturer.close();
}

for (const file of readdirSync(path.join(ROOT, "course")).filter((name) => name.endsWith(".md"))) {
  const name = path.basename(file, ".md");
  test(`${name} and its whole lecture work offline`, OPTIONS, async () => {
    const { site, context, page } = await visit();
    site.close();
    // Leaving a page cancels its requests, which would count as failures.
    await page.goto("about:blank");
    const failed = [];
    page.on("requestfailed", (request) => failed.push(request.url()));
    const pictures = () => page.evaluate(() => Promise.all(Array.from(document.images, (image) => image.decode().then(() => image.src))));

    await page.goto(`${site.url}#teach/${name}`);
    const onward = page.locator("#card-onward");
    const diagrams = new Set();
    while (!(await onward.getAttribute("aria-disabled"))) {
      await page.keyboard.press("PageDown");
      for (const picture of await pictures()) diagrams.add(picture);
    }
    const text = readFileSync(path.join(ROOT, "course", file), "utf8");
    assert.equal(diagrams.size, text.match(/\.(diagram|messages)\.svg/g).length);

    await page.goto(`${site.url}answers/en/${name}.html`);
    assert.equal((await pictures()).length, text.match(/^> !\[/gm).length);
    assert.deepEqual(failed, []);
    await context.close();
  });
}

test("only the reader's language is stored, also after an update", OPTIONS, async () => {
  const { site, context, page } = await visit("zh-CN");
  const storedIn = (version) =>
    page.evaluate(async (version) => {
      const name = (await caches.keys()).find((name) => name.endsWith(version ?? document.documentElement.dataset.version));
      const requests = name ? await (await caches.open(name)).keys() : [];
      return requests.flatMap(({ url }) => url.match(/(?<=locales\/)[^?]+/) ?? []).sort();
    }, version);
  await eventually(async () => assert.deepEqual(await storedIn(), ["zh.course.txt", "zh.txt"]));
  publish(site, "two");
  await page.evaluate(async () => void (await (await navigator.serviceWorker.getRegistration()).update()));
  await eventually(async () => assert.deepEqual(await storedIn(" two"), ["zh.course.txt", "zh.txt"]));
  site.close();
  await page.reload();
  await openCard(page, "two-leaders/how-many-lead");
  await card(page).getByText(/\p{Script=Han}/u).first().waitFor();
  await context.close();
});

/** Publishes the site anew, as that version and with another text in a lesson. */
function publish({ url, files }, version) {
  const { pathname } = new URL(url);
  const change = (name, ...change) => files.set(pathname + name, `${files.get(pathname + name)}`.replaceAll(...change));
  const [, old] = `${files.get(pathname)}`.match(/data-version="(\w+)"/);
  const pages = [...files.keys()].filter((file) => file.endsWith(".html")).map((file) => file.slice(pathname.length));
  for (const name of ["", "worker.js", ...pages]) change(name, old, version);

  const lesson = `lessons/${LESSON}.toml`;
  const hash = () => createHash("sha256").update(files.get(pathname + lesson)).digest("base64");
  const oldHash = hash();
  change(lesson, "The first server to time out", `In ${version} the first server to time out`);
  change("worker.js", oldHash, hash());
}

/** Closes all pages, and waits until the new worker is active. With Playwright attached to the workers, Chromium may never
 * load a page that opens while the old worker stops. */
async function letNewWorkerTakeOver(context) {
  const worker = context.serviceWorkers().at(-1);
  const reaches = (state) => eventually(async () => assert.equal(await worker.evaluate(() => self.serviceWorker.state), state));
  await reaches("installed");
  await Promise.all(context.pages().map((page) => page.close()));
  await reaches("activated");
}

/** A browser stops an idle worker. While it starts that worker again, Chromium preloads the page. */
async function stopWorkers(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
  await session.detach();
}

test("an update applies on the next visit", OPTIONS, async () => {
  const mayKeepPage = (file) => (file.endsWith("/") ? { "cache-control": "max-age=86400" } : {});
  const { site, context, page } = await visit("en-US", mayKeepPage);
  const reads = async (page, text) => {
    await openCard(page, `${LESSON}/first-timer`);
    await card(page).getByText(text).waitFor();
  };
  publish(site, "two");
  await stopWorkers(page);
  const next = await open(context, site.url);
  await reads(next, /^In two the first server to time out/);
  await reads(page, /^The first server to time out/);

  // Without a network it is the newest version that was stored as a whole.
  await eventually(async () => {
    assert(await next.evaluate(async () => (await navigator.serviceWorker.getRegistration()).waiting));
  });
  site.close();
  await next.reload();
  await reads(next, /^In two the first server to time out/);

  // The files of the old version go with the last page that uses them.
  assert.equal(await next.evaluate(async () => (await caches.keys()).length), 3);
  await letNewWorkerTakeOver(context);
  const last = await open(context, site.url);
  await eventually(async () => assert.equal(await last.evaluate(async () => (await caches.keys()).length), 2));
  await reads(last, /^In two the first server to time out/);
  await context.close();
});

const SPLIT_VOTE = "lessons/split-vote.toml";
const WORKS_OFFLINE = /lectures work without a network/;

/** Makes the host send a changed file. Gives the function that ends this. */
function alter({ url, files }, name, change) {
  const file = new URL(url).pathname + name;
  const body = files.get(file);
  files.set(file, change(`${body}`));
  return () => files.set(file, body);
}

const refuse = (site, name) => alter(site, name, () => undefined);

test("the stored site takes only intact files, and pages to which the host has added", OPTIONS, async () => {
  const site = await serveSite({ host: "flotilla.localhost" });
  const half = (text) => text.slice(0, text.length / 2);
  const damages = {
    "answers/en/how-raft-works.html": () => "<html><body>Log in</body></html>",
    "answers/es/how-raft-works.html": half,
    "answers/pt/how-raft-works.html": (page) => page.replace(/data-version="\w+"/, 'data-version="old"'),
    [SPLIT_VOTE]: half,
  };
  const repairs = Object.entries(damages).map(([name, damage]) => alter(site, name, damage));
  alter(site, "answers/zh/how-raft-works.html", (page) => `${page}<!-- Served by a host -->`);

  const context = await browser.newContext({ locale: "en-US" });
  const page = await open(context, `${site.url}#teach`);
  await page.getByText(/may not work without a network/).waitFor();

  for (const repair of repairs) repair();
  site.requests.length = 0;
  await page.reload();
  await page.getByText(`Bookmark exactly this address: ${site.url}`).waitFor();
  const fetched = site.requests.filter((file) => /^(answers|lessons)\//.test(file)).map((file) => file.split("?")[0]);
  assert.deepEqual(fetched.sort(), Object.keys(damages));
  await context.close();
  site.close();
});

/** Apache with `AddEncoding gzip .gzip`. */
const callsProgramEncoded = (file) => (file.includes(".gzip.") ? { "content-encoding": "gzip" } : {});

for (const [form, host] of [["packed", { encoding: "gzip" }], ["unpacked", { headers: callsProgramEncoded }]]) {
  test(`a program that arrives ${form} loads once, and is stored`, OPTIONS, async () => {
    // With `Vary: Origin`, Chromium would not give the page's copy to the worker.
    const site = await serveSite({ host: "flotilla.localhost", vary: "Accept-Encoding", ...host });
    const context = await browser.newContext({ locale: "en-US" });
    const page = await open(context, `${site.url}#teach`);
    await page.getByText(`Bookmark exactly this address: ${site.url}`).waitFor();
    assert.equal(site.requests.filter((file) => file.includes(".wasm")).length, 1);

    site.close();
    await page.reload();
    await page.getByText(WORKS_OFFLINE).waitFor();
    await context.close();
  });
}

test("the stored site refuses a damaged file that the page has loaded", OPTIONS, async () => {
  const site = await serveSite({ host: "flotilla.localhost" });
  const style = readdirSync(DIST).find((name) => /^flotilla-.*\.css$/.test(name));
  const repair = alter(site, style, (text) => `${text}/* Added by a host */`);
  const context = await browser.newContext({ locale: "en-US" });
  const page = await open(context, `${site.url}#teach`);
  await page.getByText(/may not work without a network/).waitFor();

  repair();
  await page.reload();
  await page.getByText(`Bookmark exactly this address: ${site.url}`).waitFor();
  await context.close();
  site.close();
});

test("Teach knows its copy while the connection hangs", OPTIONS, async () => {
  const { site, context, page } = await visit();
  await page.goto(`${site.url}#teach`);
  await page.getByText(WORKS_OFFLINE).waitFor();

  site.hang();
  await page.reload();
  await page.getByText(WORKS_OFFLINE).waitFor();
  await context.close();
  site.close();
});

test("the stored site mends a refused file and a cleared cache", OPTIONS, async () => {
  const site = await serveSite({ host: "flotilla.localhost" });
  const allow = refuse(site, SPLIT_VOTE);
  const context = await browser.newContext({ locale: "en-US" });
  const page = await open(context, `${site.url}#teach`);
  await page.getByText(/may not work without a network/).waitFor();

  allow();
  site.requests.length = 0;
  await page.reload();
  await page.getByText(WORKS_OFFLINE).waitFor();
  const version = await page.locator("html").getAttribute("data-version");
  assert.deepEqual(site.requests.filter((file) => file.startsWith("lessons/")), [`${SPLIT_VOTE}?${version}`]);

  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await page.reload();
  await page.getByText(WORKS_OFFLINE).waitFor();
  site.close();
  await page.reload();
  await page.getByText(WORKS_OFFLINE).waitFor();
  await openCard(page, "split-vote/what-ends-a-tie");
  await context.close();
});

test("an incomplete update leaves the complete copy", OPTIONS, async () => {
  const { site, context } = await visit();
  publish(site, "two");
  refuse(site, SPLIT_VOTE);
  const next = await open(context, `${site.url}#teach`);
  await next.getByText(/an earlier version of the lectures opens/).waitFor();

  await letNewWorkerTakeOver(context);
  site.close();
  const last = await open(context, `${site.url}#teach`);
  await last.getByText(WORKS_OFFLINE).waitFor();
  await openCard(last, "split-vote/what-ends-a-tie");
  await context.close();
});

for (const [fault, body] of [["is missing", undefined], ["hangs", HANGS]]) {
  test(`the stored version is offered if the program of an update ${fault}`, OPTIONS, async () => {
    const { site, context } = await visit();
    const program = readdirSync(DIST).find((name) => name.endsWith(".wasm"));
    publish(site, "two");
    for (const name of ["", "worker.js"]) alter(site, name, (text) => text.replaceAll(program, "two.wasm"));
    alter(site, "two.wasm", () => body);

    const next = await context.newPage();
    await next.goto(`${site.url}#teach`, { waitUntil: "commit" });
    await next.getByRole("link", { name: "Open the version that this browser has stored" }).click();
    await next.getByText(WORKS_OFFLINE).waitFor();
    assert.equal(next.url(), `${site.url}#teach`);

    // Without its start script, a page can offer nothing, so the stored one opens by itself.
    alter(site, "", (text) => text.replace(/start-\w+\.js/, "start-two.js"));
    alter(site, "start-two.js", () => body);
    await next.reload({ waitUntil: "commit" });
    await next.getByText(WORKS_OFFLINE).waitFor();
    await context.close();
    site.close();
  });
}

test("the stored version opens if a script or a style sheet of an update is broken, but not if it only lacks comments", OPTIONS, async () => {
  const { site, context, page } = await visit();
  const version = () => page.locator("html").getAttribute("data-version");
  const stored = await version();
  publish(site, "two");
  alter(site, "worker.js", () => undefined);

  for (const [file, name] of [[/start-\w+\.js/, "start-two.js"], [/flotilla-\w+\.css/, "flotilla-two.css"]]) {
    const whole = readFileSync(path.join(DIST, readdirSync(DIST).find((other) => file.test(other))), "utf8");
    const repair = alter(site, "", (text) => text.replace(file, name));
    // Workers that are installed already look for this comment.
    assert(whole.endsWith("/*! end of file */\n"), name);
    const intact = [whole, whole.replaceAll(/\/\*[^]*?\*\//g, "")];
    for (const body of ["<!DOCTYPE html><title>Not found</title>", "Not found", "", whole.slice(0, whole.length / 2), ...intact]) {
      alter(site, name, () => body);
      await page.reload({ waitUntil: "commit" });
      assert.equal(await version(), intact.includes(body) ? "two" : stored, `${name} with ${body.length} characters`);
    }
    repair();
  }

  for (const name of ["manual.css", "manual/theme.js"]) {
    const repair = alter(site, name, () => HANGS);
    await page.goto(`${site.url}answers/en/how-raft-works.html`, { waitUntil: "commit" });
    assert.equal(await version(), stored, name);
    await page.getByRole("heading", { name: "How Raft works" }).waitFor();
    repair();
  }
  await context.close();
  site.close();
});

test("a stored page follows a redirect, and opens without its .html", OPTIONS, async () => {
  const { site, context, page } = await visit();
  const moved = new URL("answers/es/how-raft-works.html", site.url);
  alter(site, "answers/en/how-raft-works.html", () => moved);
  await page.goto(`${site.url}answers/en/how-raft-works.html#repairing-a-log`);
  assert.equal(page.url(), `${moved}#repairing-a-log`);

  site.close();
  await page.goto(`${site.url}answers/en/`);
  await page.goto(`${site.url}answers/en/how-raft-works#repairing-a-log`);
  await page.getByRole("heading", { name: "How Raft works" }).waitFor();
  await context.close();
});

test("a host that wants a password is asked by the browser itself", OPTIONS, async () => {
  const { site, context, page } = await visit();
  alter(site, "answers/en/how-raft-works.html", () => 401);
  const response = await page.goto(`${site.url}answers/en/how-raft-works.html#repairing-a-log`);
  assert.equal(page.url(), `${site.url}answers/en/how-raft-works.html?sign-in=#repairing-a-log`);
  assert.deepEqual([response.status(), response.fromServiceWorker()], [401, false]);
  await context.close();
  site.close();
});

test("the only hidden file turns off Jekyll", () => {
  const hidden = readdirSync(DIST, { recursive: true }).filter((file) => path.basename(file).startsWith("."));
  assert.deepEqual(hidden, [".nojekyll"]);
});

test("the page leaves no worker and no cache on a host that other projects share", OPTIONS, async () => {
  const site = await serveSite();
  const context = await browser.newContext({ locale: "en-US" });
  const page = await open(context, site.url);
  await openCard(page, `${LESSON}/first-timer`);
  const left = await page.evaluate(async () => {
    const registrations = await navigator.serviceWorker.getRegistrations();
    return [registrations.map(({ scope }) => scope), await caches.keys()];
  });
  assert.deepEqual(left, [[], []]);
  await context.close();
  site.close();
});

test("a page that cannot start says what it needs", OPTIONS, async () => {
  const site = await serveSite();
  const context = await browser.newContext({ locale: "en-US" });
  const says = async (url, text) => {
    const page = await open(context, url);
    await page.getByRole("status").filter({ hasText: text }).waitFor();
  };
  await says(pathToFileURL(path.join(DIST, "index.html")).href, "Run “node serve.js”");
  await says(pathToFileURL(path.join(ROOT, "index.html")).href, "Run “cargo xtask serve”");

  const page = await context.newPage();
  const frame = async (sandbox) => {
    await page.setContent(`<iframe src="${site.url}" sandbox="${sandbox}" width="1200" height="800"></iframe>`);
    return page.frameLocator("iframe");
  };
  const enough = "allow-scripts allow-same-origin allow-forms";
  await (await frame("allow-scripts")).getByText(`sandbox="${enough}"`).waitFor();
  const inner = await frame(enough);
  // A private window stores nothing for a frame of another site, so the page begins in the lab.
  await inner.getByRole("textbox", { name: words.key, exact: true }).fill("x");
  await inner.getByRole("textbox", { name: words.value, exact: true }).fill("hello");
  await inner.getByRole("button", { name: words.write, exact: true }).click();
  await inner.getByRole("region", { name: "Your requests" }).getByText("hello").first().waitFor();
  await context.close();
  site.close();
});

test("a host with too strict a policy is told one that works", OPTIONS, async () => {
  let policy = "default-src 'self'";
  const site = await serveSite({ headers: () => ({ "content-security-policy": policy }) });
  const page = await open(browser, site.url);
  const advice = await page.getByText(/Content-Security-Policy .* forbids WebAssembly/).innerText();
  policy = advice.slice(advice.indexOf("default-src"));
  assert(readFileSync(path.join(ROOT, "docs/hosting-reference.md"), "utf8").includes(`Content-Security-Policy: ${policy}\n`));

  await page.addInitScript(() => {
    window.refused = [];
    addEventListener("securitypolicyviolation", (event) => window.refused.push(event.effectiveDirective));
  });
  await page.reload();
  await openCard(page, `${LESSON}/first-timer`);
  assert.deepEqual(await page.evaluate(() => window.refused), []);
  await page.close();
  site.close();
});

test("a broken download is not blamed on the browser", OPTIONS, async () => {
  const site = await serveSite();
  const [file, program] = [...site.files].find(([name]) => name.endsWith(".wasm"));
  const unpacked = gunzipSync(program);
  for (const [body, message] of [
    [program.subarray(0, 100_000), /download of Flotilla failed/],
    [unpacked.subarray(0, 100_000), /download of Flotilla failed/],
    [undefined, /download of Flotilla failed/],
    [gzipSync(Buffer.alloc(unpacked.length)), /could not start/],
  ]) {
    site.files.set(file, body);
    const page = await open(browser, site.url);
    await page.getByText(message).waitFor();
    await page.getByRole("link", { name: /How Raft works/ }).click();
    await page.getByRole("heading", { name: "How Raft works" }).waitFor();
    await page.close();
  }
  site.close();
});

test("an old browser is told which versions work", OPTIONS, async () => {
  const site = await serveSite();
  const messages = { "en-US": "too old", "es-MX": "demasiado antiguo", "pt-AO": "antigo demais", "tlh": "too old" };
  for (const [locale, message] of Object.entries(messages)) {
    const context = await browser.newContext({ locale });
    await context.addInitScript(() => delete HTMLElement.prototype.popover);
    const page = await open(context, site.url);
    await page.getByRole("status").filter({ hasText: message }).getByText("Firefox 128").waitFor();
    await context.close();
  }
  site.close();
});

walk("the page runs no foreign scripts and escapes user text", async (page) => {
  const MARKUP = "<img src=x onerror=hacked=1>";
  const attacks = await page.evaluate(async (markup) => {
    const refused = [];
    // The browser reports both some time after it has refused them.
    const reported = new Promise((all) => {
      document.addEventListener("securitypolicyviolation", ({ effectiveDirective }) => {
        if (refused.push(effectiveDirective) === 2) all();
      });
    });
    const script = document.createElement("script");
    script.textContent = "hacked = 1";
    document.head.append(script);
    document.head.insertAdjacentHTML("beforeend", markup);
    await new Promise((loaded) => document.querySelector("img").addEventListener("error", loaded));
    document.querySelector("img").remove();
    await reported;
    return { refused, hacked: window.hacked };
  }, MARKUP);
  assert.deepEqual(attacks, { refused: ["script-src-elem", "script-src-attr"], hacked: undefined });

  const isText = async () => {
    // Tabs that are no longer shown keep their content.
    // The headline shortens a long value.
    await page.getByText(MARKUP.slice(0, 20)).filter({ visible: true }).first().waitFor();
    assert.equal(await page.locator("img").count(), 0);
  };
  await stand(page, 2_000_000, `title = "${MARKUP}"\n[[step]]\nat = "1s"\nrequest = { put = "${MARKUP}", value = "${MARKUP}" }`);
  for (const name of [words.inspector, words.history, words.metrics]) {
    await openTab(page, name);
    await isText();
  }
  await dropFiles(page, [`${MARKUP}.toml`, `"${MARKUP}" = 1`]);
  await isText();
  const trace = readFileSync(path.join(ROOT, "tests/data/traces/etcd.ndjson"), "utf8");
  await dropFiles(page, ["trace.ndjson", trace.replaceAll('"nid":"1"', `"nid":"${MARKUP}"`)]);
  await page.locator(".recorded-bar").waitFor();
  await isText();
}, { mayComplain: true });

test("the archive serves the site without Rust", OPTIONS, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "flotilla-"));
  const env = { ...process.env, PATH: [path.dirname(process.execPath), "/usr/bin", "/bin"].join(path.delimiter) };
  // Packing takes seconds, in which the other tests of this process must go on.
  const packed = await promisify(execFile)("npm", ["pack", DIST], { cwd: folder, env });
  const archive = packed.stdout.trim();
  const busy = createServer().listen(0, "127.0.0.1");
  await new Promise((listening) => busy.on("listening", listening));
  const { port } = busy.address();
  const program = spawn("npx", ["--yes", `./${archive}`, "--port", `${port}`], { cwd: folder, env, detached: true });
  try {
    const said = await new Promise((told) => program.stdout.setEncoding("utf8").once("data", told));
    const [url] = said.match(/http:\S+\d/);
    assert.notEqual(new URL(url).port, `${port}`);
    const page = await open(await browser.newContext(), url);
    await openCard(page, `${LESSON}/first-timer`);
    await page.close();
  } finally {
    process.kill(-program.pid);
    busy.close();
    rmSync(folder, { recursive: true });
  }
});
