// The page around the stage: every control is near, nothing moves by itself, and nothing covers what is needed.

import assert from "node:assert/strict";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight } from "../support/layout.mjs";
import {
  button, card, clock, counts, drawn, fromMenu, fromMore, hurry, newLeader, node, openCard, reads, region, stand, state, words,
} from "../support/user.mjs";

const DESKTOP = { viewport: { width: 1440, height: 900 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const SERVERS = ["S1", "S2", "S3", "S4", "S5"];

const WRITE = `title = "A write"
until = "10s"
[[step]]
at = "1s"
put = { key = "x", value = "1" }`;

const CLOCK = /^Simulated time/;
const TABS = ["Story", "Why", "Server",  "Links"];
const CUTS = [/^Cut off /, "Three groups", "One link only…"];
const SETTINGS = ["Seed", "Random seed", "Start again", "Defaults", "3 servers and a proxy", "Figure 2 only"];

/** Each row has the presses that lead somewhere, and the controls that are shown there. Only the less common
 * settings need a third press. */
const ANYWHERE = [
  [[], ["Key", "Value", "Write", "Read",  "Heal", "Undo the cut", "Play", "Playhead"]],
  [[], ["Step", "Step back"]],
  [[CLOCK], ["Next important event", "Previous important event"]],
  [["Menu"], [
    "Present full screen", "Prepare a presentation", "Copy link", "Branches", "Go back to the previous run",
    "Open a file…", "Save as a scenario", "Edit the scenario", "Save a picture…", "Export the events…", "Dark", "Español",
  ]],
  [["More"], ["Add a server", "Write and read continuously", "Random faults", "Change the members…", "Redo"]],
  [["More", words.setUpNetwork], [/^Loss/]],
  [[CLOCK], ["Speed", "Automatic", "To the start", "To the end", "One event forward", "One event back", "a leader is elected"]],
  [[CLOCK, "a message is sent…"], ["RequestVote"]],
  [[/^S4$/], ["Inspect", "Crash: S4", "More: S4"]],
  [[/^S4$/, "More: S4"], ["Time out now", "Take a snapshot", "Clock at half speed", "Remove from the cluster"]],
  [["More"], ["Delete the key “x”", "Lose the client's next reply", "Restart all"]],
  [["More", "Cut the network"], CUTS],
  [[/^S4$/, "More: S4"], ["Write here", "Read here", "Isolate"]],
  [["Menu", "Help"], ["Keys", "Legend", "Glossary"]],
  [["Menu"], [words.startAgain]],
];
const settings = (...way) => [
  [[...way, "Settings"], SETTINGS],
  [[...way, "Settings", /^Elections/], ["Timeouts by hand", /^PreVote/]],
  [[...way, "Settings", /^Clients ./], ["Retry automatically"]],
  [[...way, "Settings", /^Load and random faults/], ["Operations per second", "Random faults"]],
];
const VIEWS = ["Cluster", "Messages", "Clients", "Metrics"];
const ON_A_DESKTOP = [[[], [...VIEWS, words.timers, words.variables, "Legend", words.crashLeader]], [["Story"], TABS], ...settings()];
const ON_A_PHONE = [[["Cluster"], VIEWS], [["More"], [words.crashLeader]], [["Menu", "Story"], TABS], ...settings("Menu")];

const ROLES = ["button", "menuitem", "menuitemradio", "tab", "slider", "textbox", "searchbox", "checkbox"];

function control(page, name) {
  const all = ROLES.map((role) => page.getByRole(role, { name, exact: true }));
  return all.reduce((one, other) => one.or(other), page.locator("summary:visible", { hasText: name })).last();
}

async function reachAll(page, rows) {
  await stand(page, 1_500_000, WRITE);
  await node(page, "S2").click({ button: "right" });
  await control(page, words.isolate).click();
  for (const [presses, shown] of rows) {
    for (const name of presses) await control(page, name).click();
    for (const name of shown) await control(page, name).waitFor();
    await page.keyboard.press("Escape");
    await drawn(page);
    for (const close of await button(page, /^Close the (side panel|settings)$/).all()) await close.click();
    // A press on a row that is still drawn as selected would deselect it.
    await counts(page.getByRole("button", { name: /^S4$/, pressed: true }), 0);
  }
}

walk("every control is reachable in three presses", (page) => reachAll(page, [...ANYWHERE, ...ON_A_DESKTOP]), DESKTOP);

walk("every control is reachable in three taps on a phone", (page) => reachAll(page, [...ANYWHERE, ...ON_A_PHONE]), PHONE);

walk("servers drag between groups and the speed shifts no layout", async (page) => {
  await stand(page, 1_000_000);
  const parts = [region(page, words.cluster), node(page, "S1"), page.locator(".ribbon"), clock(page)];
  const places = () => Promise.all(parts.map((part) => part.boundingBox()));
  const before = await places();
  await hurry(page);
  await button(page, words.play).click();
  await eventually(async () => assert((await state(page)).simulated_us > 10_000_000));
  assert.deepEqual(await places(), before);

  await button(page, words.pause).click();
  await button(page, words.partition).click();
  await button(page, "Cut off S3 and S4").waitFor();
  await node(page, "S4").dragTo(node(page, "S1"));
  await button(page, "Cut off S3").waitFor();
}, { ...DESKTOP, reducedMotion: "reduce" });

walk("clients and hints cover nothing", async (page) => {
  const isFree = (part) => eventually(async () => assert(await part.evaluate(isInSight), `${part} is covered`));
  await stand(page, 1_000_000);
  await fromMore(page, words.beginLoad);
  await stand(page, 2_000_000);
  await page.getByRole("img", { name: "load: keeps asking" }).waitFor();
  await page.getByRole("img", { name: /^proxy: thinks S\d leads$/ }).waitFor();

  await stand(page, 1_000_000, WRITE);
  await node(page, await newLeader(page)).click();
  await stand(page, 1_010_000);
  await page.evaluate(() => (document.documentElement.requestFullscreen = () => {}));
  await fromMenu(page, words.fullScreen);
  for (const name of [/^client c1: writes x=1/, /^proxy: waits for S\d/]) await page.locator(".presentation").getByRole("img", { name }).waitFor();
  for (const id of SERVERS) await isFree(node(page, id));
  await page.keyboard.press("Escape");

  await openCard(page, "set-it-again/apply-it-twice");
  await button(page, "Hint").click();
  await reads(card(page).locator("em"), /\w/);
  for (const part of await page.locator(".act button, [data-node]").all()) await isFree(part);
}, { viewport: { width: 1280, height: 720 } });

walk("a server's menu is not cut off in Spanish", async (page) => {
  for (const size of [{ width: 1024, height: 768 }, PHONE.viewport]) {
    await page.setViewportSize(size);
    for (const id of ["S1", "S3"]) {
      await node(page, id).click({ button: "right" });
      if (size === PHONE.viewport) await page.getByRole("menuitem", { name: `Más para ${id}` }).click();
      const last = page.getByRole("menuitem", { name: "Retirar del clúster" });
      await eventually(async () => assert(await last.evaluate(isInSight), `${id} at ${size.width}`));
      await page.keyboard.press("Escape");
    }
  }
}, { locale: "es-ES" });
