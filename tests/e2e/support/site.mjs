// The built site, served from a sub-path as a static host might serve it, and a Chromium that opens it.

import { readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";

export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
export const DIST = process.env.DIST ?? path.join(ROOT, "dist");
const SUB_PATH = "/some/where/";

const MIME_TYPES = {
  ".css": "text/css",
  ".go": "text/plain; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".log": "text/plain",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".toml": "text/plain; charset=utf-8",
  ".txt": "text/plain",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
  ".zip": "application/zip",
};

/** In place of a file, this leaves its requests without a response. */
export const HANGS = Symbol("hangs");

const CHROMIUM_FLAGS = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--disable-background-networking"];

/** Flags for tests, not for benchmarks. A test's page lives for seconds, so V8 should optimise only the hottest code.
 * The budget counts the bytes of code that a function has run. V8 validates a function at its first call;
 * size.test.mjs loads the program without these flags. */
export const SHORT_VISITS = ["--js-flags=--wasm-tiering-budget=500000000 --no-maglev --wasm-lazy-validation"];

/** Serves dist/ below SUB_PATH, with `vary` as its header `Vary`. With `encoding: "gzip"`, it compresses all files before
 * the first request. Chromium resolves every `host` that ends with `.localhost` to this machine. Resolves to the address,
 * the files by their paths, the requests so far, and functions that make the server hang, and stop it. `headers` gives
 * further headers for a path. In place of a file, a `URL` redirects there, and a number is the status of a refusal. */
export async function serveSite({ encoding = undefined, host = "127.0.0.1", vary = "Origin", headers = () => ({}) } = {}) {
  const bodies = new Map();
  for (const entry of readdirSync(DIST, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = path.join(entry.parentPath, entry.name);
    const body = readFileSync(file);
    bodies.set(SUB_PATH + path.relative(DIST, file), encoding ? gzipSync(body) : body);
  }
  bodies.set(SUB_PATH, bodies.get(`${SUB_PATH}index.html`));
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url.slice(SUB_PATH.length));
    const { pathname } = new URL(request.url, "http://localhost");
    const body = bodies.get(pathname);
    const type = MIME_TYPES[path.extname(pathname) || ".html"];
    if (body === HANGS) return undefined;
    if (body instanceof URL) return response.writeHead(302, { location: body.href }).end();
    if (typeof body === "number") return response.writeHead(body, { "content-type": type }).end("Refused.");
    if (!body || !type) return response.writeHead(404).end();
    const compression = encoding ? { "content-encoding": encoding } : {};
    response.writeHead(200, { "content-type": type, vary, ...compression, ...headers(pathname) }).end(body);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  // A test that fails before it closes the server must still end.
  server.unref();
  const url = `http://${host}:${server.address().port}${SUB_PATH}`;
  const close = () => {
    server.close();
    server.closeAllConnections();
  };
  const hang = () => server.removeAllListeners("request");
  return { url, files: bodies, requests, hang, close };
}

/** Serves a page of another origin, which shows this address in a frame with these attributes. With another `host` than
 * the address has, it is also another site. */
export async function serveFrame(url, { attributes = 'width="960" height="540"', host = "127.0.0.1" } = {}) {
  const page = `<!DOCTYPE html><title>Another page</title><iframe src="${url}" ${attributes} style="border: 0"></iframe>`;
  const server = createServer((_, response) => response.writeHead(200, { "content-type": "text/html" }).end(page));
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  server.unref();
  return { address: `http://${host}:${server.address().port}/`, close: () => server.close() };
}

/** For benchmarks: the viewport that the variable WINDOW names, such as `1366x650`, or else the usual one. */
export function windowOr(usual) {
  const [width, height] = process.env.WINDOW?.split("x").map(Number) ?? [];
  return width ? { width, height } : usual;
}

export function launch(flags = []) {
  const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
  return chromium.launch({ executablePath, args: [...CHROMIUM_FLAGS, ...flags] });
}

/** Gives the page a slow line with a latency of 150 ms. Resolves to a function that lifts the limit. */
export async function slowLine(page, megabits = 1.6) {
  const session = await page.context().newCDPSession(page);
  const limit = (latency, downloadThroughput) =>
    session.send("Network.emulateNetworkConditions", { offline: false, latency, downloadThroughput, uploadThroughput: -1 });
  await session.send("Network.enable");
  await limit(150, (megabits * 1_000_000) / 8);
  return () => limit(0, -1);
}

/** Leaves what the browser keeps of somebody who has been here before: they are not invited to a lesson. Playwright's
 * `storageState` would open a page of its own for that. */
function markVisited() {
  try {
    if (self === top) localStorage["flotilla-lessons"] ??= "";
  } catch {
    // A blank page has no storage.
  }
}

/** For tests: gives the page about 20 frames a second, as a slow computer does. Without a GPU, 60 frames take a whole core.
 * Unlike Firefox and WebKit, Chromium has no setting for this. */
export function limitFrames() {
  const { requestAnimationFrame, setTimeout } = window;
  let pause = Promise.resolve();
  window.requestAnimationFrame = (draw) => {
    const frame = (time) => {
      pause = new Promise((ended) => setTimeout(ended, 50));
      draw(time);
    };
    pause.then(() => requestAnimationFrame(frame));
  };
}

/** The site and a browser. `open(options, ...scripts)` gives the page of a new browser and the list of what went wrong in it.
 * The options are those of Playwright's contexts, and `isFirstVisit`: whether its user has never been here before. With
 * `startsBlank`, the caller opens the first address itself. The page calls the scripts before anything else. */
export async function start(flags = []) {
  const site = await serveSite();
  const browser = await launch(flags);
  const open = async ({ isFirstVisit = false, startsBlank = false, ...options } = {}, ...scripts) => {
    // Storing the site takes time, and only the tests of that need it.
    const defaults = { viewport: { width: 1280, height: 800 }, locale: "en-US", serviceWorkers: "block" };
    const context = await browser.newContext({ ...defaults, baseURL: site.url, ...options });
    if (!isFirstVisit) await context.addInitScript(markVisited);
    for (const script of scripts.filter(Boolean)) await context.addInitScript(script);
    const problems = watch(context, site.url);
    const page = await context.newPage();
    if (!startsBlank) await page.goto(site.url);
    return { page, problems, close: () => context.close() };
  };
  const close = async () => {
    await browser.close();
    site.close();
  };
  return { url: site.url, open, close };
}

/** Collects what no page of the context may do: fail, open a dialog, or ask another host for anything. */
function watch(context, url) {
  const problems = [];
  context.on("console", (message) => {
    if (message.type() === "error") problems.push(`console: ${message.text()}`);
  });
  context.on("weberror", (error) => problems.push(`uncaught: ${error.error().message}`));
  context.on("dialog", (dialog) => {
    problems.push(`dialog: ${dialog.message()}`);
    dialog.dismiss();
  });
  context.on("request", (request) => {
    const isLocal = [url, "data:", "blob:"].some((prefix) => request.url().startsWith(prefix));
    if (!isLocal) problems.push(`asked for ${request.url()}`);
  });
  return problems;
}

/** For `open`: keeps the page's WebAssembly memory where a benchmark can read it. */
export function keepMemory() {
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const original = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const made = await original.apply(WebAssembly, given);
      const exported = Object.values((made.instance ?? made).exports);
      window.memory = exported.find((one) => one instanceof WebAssembly.Memory);
      return made;
    };
  }
}
