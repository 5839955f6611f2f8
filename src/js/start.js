// Starts the program, in index.html and in the chapter. The page forbids inline scripts, so this is a file.
// Old browsers must be able to parse it, or they could not say that they are too old: use neither `?.` nor `??`.

/** The first versions with popovers, which every menu is, and with a text alternative in `content`, which many signs have. */
const BROWSERS = "Chrome 114, Edge 114, Firefox 128, Safari 17.4";

/** After this time without the program, the page offers a stored version. */
const PATIENCE_MS = 4000;

/** A Content-Security-Policy under which the whole site works. docs/hosting-reference.md has it too. */
const HOST_POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'";

/** A gzipped file begins with this byte, and WebAssembly with 0. */
const GZIP_FIRST_BYTE = 0x1f;

const isSupported = "popover" in HTMLElement.prototype;

const root = document.documentElement;

/** The texts of this file in each language. The build takes them from `locales`. */
const data = document.getElementById("translations");
const TRANSLATIONS = data ? JSON.parse(data.textContent) : { en: {} };

/** Other projects use these hosts, too. A worker there would answer in their place. */
const SHARED_HOSTS = ["localhost", "127.0.0.1", "[::1]"];

const isSharedHost = SHARED_HOSTS.includes(location.hostname);

/** The way from this page up to the site. */
const site = root.dataset.site || "";

/** In the chapter, the links to the program's files wait in this template, so that they do not hold up the text. */
const laterLinks = document.getElementById("program");

/** The link to the program's script. Only a built page has it. */
const program = (laterLinks ? laterLinks.content : document).querySelector("link[rel=modulepreload]");

/** The build sets its `max` to the number of bytes in the unpacked program. */
const progressBar = document.querySelector("progress");

/** The script in which a language is written: `Hant` for `zh-TW`. */
function script(code) {
  try {
    return new Intl.Locale(code).maximize().script;
  } catch {
    // The browser is too old, or the code is not valid.
    return "";
  }
}

/** The language that the reader chose on an earlier visit, or else the first of the browser's that the page speaks. */
function preferredLanguage() {
  const wanted = Array.from(navigator.languages || []);
  try {
    // A frame remembers nothing.
    if (self === top) wanted.unshift(localStorage.getItem("flotilla-language") || "");
  } catch {
    // The browser forbids storage.
  }
  const known = Object.keys(TRANSLATIONS);
  const primary = (code) => code.toLowerCase().split("-")[0];
  const match = (code) => {
    const related = known.filter((it) => primary(it) === primary(code));
    return related.find((it) => it === code) || related.find((it) => script(it) === script(code)) || related[0];
  };
  return wanted.map(match).find(Boolean) || "en";
}

/** A link of a plain page names its language, as in `?lang=es`. That counts as the reader's choice, and leaves the address. */
function takeLinkedLanguage() {
  const url = new URL(location.href);
  const code = url.searchParams.get("lang");
  if (!Object.keys(TRANSLATIONS).includes(code)) return "";
  url.searchParams.delete("lang");
  try {
    if (self === top) {
      if (code !== preferredLanguage()) localStorage.setItem("flotilla-language", code);
      history.replaceState(history.state, "", url.href);
    }
  } catch {
    // The browser forbids storage, so the address keeps the language.
  }
  return code;
}

function say(english, values) {
  const text = TRANSLATIONS[root.lang][english] || english;
  return text.replace(/\{(\w+)\}/g, (_, name) => values[name]);
}

/** The paths of the translations of the page and of the course. English needs none. */
function languageFiles() {
  return root.lang === "en" ? [] : [`locales/${root.lang}.txt`, `locales/${root.lang}.course.txt`];
}

/** The program shows the language in the `lang` attribute. Its translations load while the program does. */
function chooseLanguage() {
  root.lang = takeLinkedLanguage() || preferredLanguage();
  if (root.lang === "en") return;
  const aboutRaft = say("Raft lets several servers agree on one list of commands, even when some of them crash.");
  document.getElementById("about-raft").textContent = aboutRaft;
  const toChapter = document.getElementById("to-chapter");
  toChapter.textContent = say("Read “How Raft works” (65 minutes)");
  toChapter.href = `answers/${root.lang}/how-raft-works.html`;
  const href = `${site}${languageFiles()[0]}?${root.dataset.version || ""}`;
  const preload = { rel: "preload", as: "fetch", crossOrigin: "anonymous", href };
  document.head.append(Object.assign(document.createElement("link"), preload));
}

/** A file of the program is missing or incomplete. */
class DownloadError extends Error {}

/** Only a policy keeps a browser with WebAssembly from compiling the empty module. */
function policyForbidsWebAssembly() {
  try {
    new WebAssembly.Module(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0));
    return false;
  } catch {
    return "WebAssembly" in window;
  }
}

function problem(reason) {
  if (!isSupported) {
    return say("This browser is too old for Flotilla. Use one of these versions or a newer one: {browsers}.", {
      browsers: BROWSERS,
    });
  }
  if (!program || location.protocol === "file:") {
    return say("Flotilla needs a web server. Run “{command}” in the folder of this file, and open the address that it prints.", {
      command: program ? "node serve.js" : "cargo xtask serve",
    });
  }
  if (self.origin === "null") {
    return say("This page is embedded in an iframe that blocks features Flotilla needs. Add {attribute} to the iframe.", {
      attribute: 'sandbox="allow-scripts allow-same-origin allow-forms"',
    });
  }
  if (policyForbidsWebAssembly()) {
    return say("The Content-Security-Policy of this web server forbids WebAssembly, which Flotilla needs. Ask its administrator to use this policy: {policy}", {
      policy: HOST_POLICY,
    });
  }
  if (reason instanceof DownloadError) {
    return say("The download of Flotilla failed. Check your connection, and reload the page.");
  }
  return say("Flotilla could not start: {reason}. Reload the page, or use a newer browser.", { reason });
}

function explain(reason) {
  const line = document.getElementById("loading");
  // Without the line, the program has started. It reports its own failures.
  if (line) line.textContent = problem(reason);
  progressBar.hidden = true;
  offerEarlierCopy();
}

function failDownload() {
  throw new DownloadError();
}

/** Resolves to the number of bytes that arrived. */
async function showProgress(response) {
  const reader = response.body.getReader();
  let bytes = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    bytes += chunk.value.length;
    progressBar.value = bytes;
  }
  return bytes;
}

async function isPacked(response) {
  const reader = response.clone().body.getReader();
  const { value = [] } = await reader.read();
  reader.cancel().catch(() => {});
  return value[0] === GZIP_FIRST_BYTE;
}

/** The build packs the program: see xtask/src/site.rs. But if the host sends it with `Content-Encoding`, the browser has
 * unpacked it already. */
async function unpacked(response) {
  const body = (await isPacked(response)) ? response.body.pipeThrough(new window.DecompressionStream("gzip")) : response.body;
  return new Response(body, { headers: { "content-type": "application/wasm" } });
}

async function runProgram() {
  // The browser is loading both files already.
  const { default: run } = await import(program.href).catch(failDownload);
  const address = document.querySelector("link[as=fetch]").href;
  const response = await fetch(address).then(unpacked).catch(failDownload);

  // The bar reads a copy, so that the browser compiles the program while it arrives.
  const arrived = showProgress(response.clone()).catch(() => 0);
  try {
    await run({ module_or_path: response });
  } catch (error) {
    throw (await arrived) === progressBar.max ? error : new DownloadError();
  }
}

/** Teach shows this state: see src/ui/places/teach/offline.rs. */
function reportCopy(state) {
  root.dataset.offline = state;
  window.dispatchEvent(new Event("flotilla-offline"));
}

const neededCopy = () => ({ version: root.dataset.version, translations: languageFiles() });

/** Asks the worker of this page to confirm a state of its copy. Unlike `storeSite`, this never waits for the network. */
function lookAtCopy(hopesFor) {
  const worker = navigator.serviceWorker.controller;
  const isOurs = worker && worker.scriptURL === new URL(`${site}worker.js`, location.href).href;
  if (isOurs) worker.postMessage(Object.assign(neededCopy(), { onlyLooks: true, hopesFor }));
}

/** The program of an update may be missing or hang, although an earlier version is stored. */
function offerEarlierCopy() {
  const line = document.getElementById("loading");
  if (!line || root.dataset.offline !== "storing") return;

  navigator.serviceWorker.onmessage = (event) => {
    if (event.data !== "earlier" || line.querySelector("a")) return;
    const textContent = say("Open the version that this browser has stored");
    line.append(" ", Object.assign(document.createElement("a"), { href: `?stored${location.hash}`, textContent }));
  };
  lookAtCopy("earlier");
}

/** Asks the newest worker to fetch what the stored site lacks. It answers with a message. */
async function storeSite() {
  try {
    const registration = await navigator.serviceWorker.register(`${site}worker.js`);
    // Without a network, the known worker is the newest.
    await registration.update().catch(() => {});
    const worker = registration.installing || registration.waiting || registration.active;
    worker.postMessage(neededCopy());
  } catch {
    if (root.dataset.offline === "storing") reportCopy("incomplete");
  }
}

function checkCopy() {
  reportCopy("storing");
  lookAtCopy("complete");
  const whenIdle = window.requestIdleCallback || setTimeout;
  whenIdle(storeSite);
}

function keepSiteStored() {
  navigator.serviceWorker.onmessage = (event) => reportCopy(event.data);
  new MutationObserver(checkCopy).observe(root, { attributeFilter: ["lang"] });
  addEventListener("online", checkCopy);
  checkCopy();
}

async function start() {
  if (laterLinks) {
    await new Promise((loaded) => addEventListener("load", loaded));
    document.head.append(laterLinks.content);
  }

  // Only a published site has a version. Frames need no worker of their own.
  // Without HTTPS, and in some private windows, there are no workers. Then the site needs the network.
  const keepsCopy = root.dataset.version && self === top && !isSharedHost && navigator.serviceWorker;
  if (keepsCopy) reportCopy("storing");

  // The next reload tries the update again.
  if (["?stored", "?sign-in="].includes(location.search)) history.replaceState(history.state, "", location.pathname + location.hash);

  const offer = setTimeout(offerEarlierCopy, PATIENCE_MS);
  await runProgram();
  window.clearTimeout(offer);
  if (keepsCopy) keepSiteStored();
}

// Each language has a chapter of its own.
if (!laterLinks) chooseLanguage();
document.getElementById("loading").textContent = say("Flotilla is loading…");
addEventListener("error", (event) => explain(event.message));
addEventListener("unhandledrejection", (event) => explain(event.reason));
if (isSupported) {
  // In a frame without an origin, and from a file, the browser reports neither.
  start().catch(explain);
} else {
  explain();
}
