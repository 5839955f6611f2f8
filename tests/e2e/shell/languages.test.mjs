// Tests how the page chooses and fetches its languages, and what Chinese needs. No test here needs a complete translation.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { alert, button, card, dropFiles, fromMenu, goes, loaded, node, openCard, pick, reads, region, stand, words } from "../support/user.mjs";

const CHINESE = /\p{Script=Han}/u;

const shows = (page, code) => page.locator(`html[lang=${code}]`).waitFor();

async function chooseLanguage(page, name) {
  await page.locator("#run").click();
  await pick(page, name);
}

/** The names of the translations that the page has fetched. */
const fetched = (page) =>
  page.evaluate(() => performance.getEntriesByType("resource").flatMap(({ name }) => name.match(/(?<=locales\/)[^?]+/) ?? []));

walk("the page fetches only the language that it shows", async (page) => {
  await openCard(page, "two-leaders/how-many-lead");
  assert.deepEqual(await fetched(page), []);
  await chooseLanguage(page, "简体中文");
  await card(page).getByText(CHINESE).first().waitFor();
  assert.deepEqual(await fetched(page), ["zh.txt", "zh.course.txt"]);
});

walk("the first screen needs no translation of the course", async (page) => {
  await shows(page, "zh");
  await page.getByText(CHINESE).first().waitFor();
  assert.deepEqual(await fetched(page), ["zh.txt"]);
}, { locale: "zh-CN" });

walk("a language that does not load leaves English", async (page) => {
  // Some hosts answer with a page of their own.
  await page.route("**/locales/*", (route) => route.fulfill({ body: "<html>" }));
  await page.reload();
  await loaded(page);
  await alert(page).getByText("Español").waitFor();
  await shows(page, "en");
  await page.unrouteAll();
  await button(alert(page), "Try again").click();
  await shows(page, "es");
  await goes(alert(page));
}, { locale: "es-ES" });

walk("Enter in an input method sends no form", async (page) => {
  await stand(page, 1_000_000);
  const value = page.getByRole("textbox", { name: words.value, exact: true });
  await value.fill("");
  await page.evaluate(() => {
    window.sent = [];
    document.addEventListener("submit", () => window.sent.push(document.activeElement.value), true);
  });
  const input = await page.context().newCDPSession(page);
  await input.send("Input.imeSetComposition", { text: "ni", selectionStart: 2, selectionEnd: 2 });
  await page.keyboard.press("Enter");
  await input.send("Input.insertText", { text: "你" });
  await page.keyboard.press("Enter");
  assert.deepEqual(await page.evaluate(() => window.sent), ["你"]);
});

walk("a saved picture breaks a Chinese sentence into lines", async (page) => {
  await stand(page, 1_001_000, `title = "A long key"\n[[step]]\nat = "1s"\nget = { key = "${"键".repeat(80)}" }`);
  await chooseLanguage(page, "简体中文");
  await shows(page, "zh");
  await page.locator("#run").click();
  await pick(page, /图片…$|picture…$/);
  const form = page.getByRole("dialog");
  await form.locator("[name=format]").selectOption({ index: 1 });
  const saved = page.waitForEvent("download");
  await form.locator("[type=submit]").click();
  const svg = await readFile(await (await saved).path(), "utf8");
  const lines = [...svg.matchAll(/<text x="0"[^>]*>([^<]*)/g)].map(([, line]) => line);
  // The sentence begins with a few letters and a name. Lines that break only at spaces would break there.
  assert(lines.length > 1 && lines[0].length > 15, lines.join("|"));
}, { viewport: { width: 360, height: 740 } });

walk("the language follows the browser and the user's choice", async (page) => {
  const lang = () => page.evaluate(() => document.documentElement.lang);
  await region(page, "Clúster").waitFor();
  assert.equal(await lang(), "es");
  await eventually(async () => assert.match(await page.title(), /(servidor|votos|plazo|lidera).* · Flotilla$/));
  await fromMenu(page, "Português", "Menú");
  await eventually(async () => assert.equal(await lang(), "pt"));
  await page.reload();
  await button(page, "Relato").waitFor();
  assert.equal(await lang(), "pt");
  await fromMenu(page, "English");
  await button(page, words.details).waitFor();
}, { locale: "es-ES" });

walk("refusals appear in the page's language", async (page) => {
  await page.getByRole("region", { name: "Clúster" }).waitFor();
  await page.evaluate(() => window.flotilla.pause());
  await page.evaluate(() => window.flotilla.seek(0));
  await node(page, "S1").click({ button: "right" });
  const item = page.getByRole("menuitem", { name: "Traspasarle el liderazgo" });
  assert.equal(await item.getAttribute("title"), "No hay líder.");
  await page.keyboard.press("Escape");
  const trace = await readFile(new URL("../../data/traces/etcd.ndjson", import.meta.url), "utf8");
  await dropFiles(page, ["etcd.ndjson", trace]);
  await page.getByText("ninguna violación · 11 de 15 propiedades comprobadas").waitFor();
}, { locale: "es-ES" });

walk("numbers have the language's decimal sign, and a user's value keeps its own", async (page) => {
  const network = 'network = { latency = "20.5ms", loss = 0.025 }';
  await page.evaluate((network) => {
    window.flotilla.load(`title = "T"\nuntil = "9s"\n${network}\nstep = [{ at = "1s", put = { key = "x", value = "1.5 s" } }]`);
    window.flotilla.pause();
    window.flotilla.run_until(2_500_000);
  }, network);
  await button(page, /20,5 ms/).waitFor();
  await button(page, "Relato").click();
  await reads(page.locator(".story-rows"), /1,000 s.*x=1\.5 s/s);

  await button(page, "Ajustes").click();
  await button(page, /^Red 20,5 ms.*2,5 %/).click();
  const loss = page.getByRole("textbox", { name: /^Pérdida/ });
  assert.equal(await loss.inputValue(), "2,5");
  await loss.press("ArrowUp");
  await button(page, /^Red/).click();
  await button(page, /^Red 20,5 ms.*3,5 %/).waitFor();
}, { locale: "es-ES" });
