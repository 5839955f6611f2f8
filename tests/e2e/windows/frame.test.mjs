// Every screen with a workbench has the lab's frame.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { misfits } from "../support/layout.mjs";
import { ROOT } from "../support/site.mjs";
import { button, counts, fromHeader, fromMenu, goes, goTo, isSeen, node, showView, stand, tab, words } from "../support/user.mjs";

const [HANDED_IN] = /#\S+/.exec(await readFile(`${ROOT}tests/data/homework/handed-in/chat.txt`, "utf8"));

const visit = (page, address) => page.evaluate((address) => (location.hash = address), address);
const closePanel = (page) => button(page, "Close the side panel").click();

/** How each screen opens, the first tab of its side panel, and whether it has a form. */
const SCREENS = [
  { open: (page) => stand(page, 500_000), firstTab: words.story, hasForm: true },
  {
    open: async (page) => {
      await fromMenu(page, words.prepare);
      for (const name of [/^Add a stop/, words.write, words.play]) await isSeen(button(page, name));
      await button(page, /^Add a stop/).click();
      await isSeen(page.getByRole("textbox", { name: "Caption of stop 1" }));
      await closePanel(page);
    },
    firstTab: words.presentation,
    hasForm: true,
  },
  {
    open: async (page) => {
      await goTo(page, words.exam);
      await button(page, "Show how it is lost").click();
      await button(page, "Skip to the end").click();
      // Nobody can act on a proof.
      await node(page, "S1").click();
      await page.getByRole("heading", { name: "Server S1" }).waitFor();
      await counts(button(page, /^Crash/), 0);
      await closePanel(page);
    },
    firstTab: words.story,
  },
  {
    open: async (page) => {
      await visit(page, HANDED_IN);
      await button(page, "Dismiss").click();
    },
    firstTab: words.story,
  },
  {
    open: async (page) => {
      await visit(page, "example-log");
      await page.locator(".recorded-bar").waitFor();
    },
    firstTab: "Full report",
    isRecorded: true,
  },
];

for (const [device, options] of Object.entries({
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
})) {
  walk(`the lab, Prepare, a proof, a submission and a report share one frame on a ${device}`, async (page) => {
    const header = page.getByRole("banner");
    for (const { open, firstTab, hasForm, isRecorded } of SCREENS) {
      await open(page);
      await eventually(async () => assert.deepEqual(await page.evaluate(misfits), []));
      if (hasForm) await isSeen(button(page, words.write));

      if (device === "phone") await button(header, words.cluster).click();
      const views = header.getByRole(device === "phone" ? "menuitem" : "tab");
      const offered = isRecorded ? ["Cluster", "Messages", "Metrics"] : ["Cluster", "Messages", "Clients", "Metrics"];
      await eventually(async () => assert.deepEqual(await views.allTextContents(), offered));
      await views.filter({ hasText: words.spacetime }).click();
      await page.getByRole("application", { name: words.diagram }).waitFor();
      await showView(page, words.cluster);

      await fromHeader(page, firstTab);
      await counts(tab(page, firstTab).and(page.locator("[aria-selected=true]")), 1);
      await closePanel(page);
      await goes(tab(page, firstTab));
    }
  }, { ...options, reducedMotion: "reduce" });
}
