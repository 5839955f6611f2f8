// Every view can be read and used by everybody: in both themes, and in every common window.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { eventually } from "../support/eventually.mjs";
import { walk } from "../support/harness.mjs";
import { isInSight, misfits } from "../support/layout.mjs";
import {
  between, button, clock, drawn, dropFiles, enter, fromHeader, fromMenu, fromMore, goes, goTo, hasFocus, link, newRun, node, openCard,
  openSettings, openStores, openTab, pick, reads, region, seek, stand, stateOf, tab, words,
  writeButton,
} from "../support/user.mjs";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const WINDOWS = [[1920, 1080], [1366, 650], [820, 1180], [1024, 768], [390, 844]];
/** A dialog or a menu that fits into those with the least room fits into the others. */
const SMALL = WINDOWS.slice(-2);
const DIALOG = "[role=dialog]:visible, dialog:visible, [role=menu]:visible";

/** Something of everything: two terms, logs that differ, a node that is down, a network that is cut, an operation that
 * waits, messages on their way. */
const RUN = `title = "Something of everything"
seed = 7
until = "10s"
[[step]]
at = "1s"
put = { key = "x", value = "1" }
[[step]]
at = "1400ms"
crash = "leader"
[[step]]
at = "2400ms"
isolate = "leader"
[[step]]
at = "2500ms"
put = { key = "z", value = "4" }
`;
const MOMENT_US = 2_820_000;

const BROKEN = `title = "A rule is broken"
[raft]
mutant = "apply-before-commit"
[[step]]
at = "500ms"
isolate = "leader"
[[step]]
at = "510ms"
put = { key = "x", value = "1" }
`;

const dialog = (page) => page.getByRole("dialog").first();
const help = (name) => async (page) => {
  await fromHeader(page, words.help);
  await dialog(page).getByRole("tab", { name }).click();
};
const opens = (item) => async (page) => {
  await fromMore(page, item);
  await dialog(page).waitFor();
};
const pops = (opener) => async (page) => {
  await opener(page).click();
  await page.locator(DIALOG).waitFor();
};
const panel = (name) => (page) => openTab(page, name);

/** Each view, and how one comes to it from the cluster. Escape leads back. */
const VIEWS = {
  "first visit": async () => {},
  path: async (page) => {
    await goTo(page, words.learn);
    await page.locator(".path").getByText("Figure 7: Log Matching").waitFor();
  },
  lessons: async (page) => {
    await page.evaluate(() => (location.hash = "lessons"));
    await page.locator("summary", { hasText: "Putting it together" }).click();
  },
  search: async (page) => {
    await page.evaluate(() => (location.hash = "search/split+vote"));
    await page.getByRole("article").locator("canvas").waitFor();
  },
  "your Raft": (page) => goTo(page, words.yourRaft),
  teach: async (page) => {
    await page.evaluate(() => (location.hash = "teach"));
    await link(page, "Start grading").waitFor();
  },
  "a question": (page) => openCard(page, "on-a-majority-and-lost/still-lost"),
  "an answer": async (page) => {
    await openCard(page, "on-a-majority-and-lost/still-lost");
    await button(page, words.notSure).click();
    await button(page, words.watchAgain).waitFor();
  },
  "a task": (page) => openCard(page, "set-it-again/apply-it-twice"),
  "a challenge": async (page) => {
    await page.evaluate(() => (location.hash = "lesson/challenges/lose-a-write"));
    await button(page, /^S1 → S2/).waitFor();
  },
  partition: (page) => fromMore(page, words.partition),
  members: opens("Change the members…"),
  load: (page) => openSettings(page, "Load"),
  "loss and latency": (page) => openSettings(page, "Network"),
  "a node's menu": async (page) => {
    await node(page, "S2").focus();
    await page.keyboard.press("Shift+F10");
    await page.getByRole("menu").waitFor();
  },
  "a server's card": (page) => region(page, words.logs).getByRole("button", { name: /^S2/ }).click(),
  stores: openStores,
  "the header's menu": pops((page) => button(page, words.runMenu)),
  "more actions": pops((page) => button(page, words.more)),
  "the clock's menu": pops(clock),
  "the properties": pops((page) => button(page, /Guarantees hold/)),
  "the settings of clients": (page) => openSettings(page, "Clients"),
  keys: help(words.keys),
  legend: help(words.legend),
  glossary: help(words.glossary),
  editor: (page) => fromMenu(page, words.edit),
  "a wrong file": (page) => dropFiles(page, ["wrong.toml", "untl = 7"]),
  inspector: async (page) => {
    await page.locator("[data-entry]").first().click();
    await openTab(page, words.inspector);
  },
  "figure 2": panel(words.figure2),
  "let me decide": async (page) => {
    await seek(page, 0);
    await openTab(page, words.figure2);
    await button(page, "Back to the explanation").click();
    const figure = page.locator(".why-tab");
    await figure.getByRole("checkbox").check();
    await page.keyboard.press("s");
    await button(figure, "Refuse the vote").click();
    await link(figure, "Open it in Rules").waitFor();
  },
  history: panel(words.history),
  metrics: panel(words.metrics),
  network: panel(words.networkPanel),
  story: panel(words.story),
  events: panel(words.events),
  operations: panel(words.operations),
  "space-time": async (page) => {
    await tab(page, words.spacetime).click();
    await page.getByRole("application", { name: words.diagram }).waitFor();
  },
  branches: async (page) => {
    await seek(page, 1_300_000);
    await node(page, "S1").focus();
    await page.keyboard.press("Enter");
    await stand(page, MOMENT_US);
    await fromMenu(page, words.branches);
  },
  comparison: async (page) => {
    await VIEWS.branches(page);
    await button(page, words.compare).click();
    await region(page, words.comparison).waitFor();
  },
  "what if": (page) => button(page, words.whatIf).click(),
  "a broken rule": (page) => stand(page, 1_000_000, BROKEN),
  "a presentation": async (page) => {
    // A window that fills the screen cannot be resized.
    await page.evaluate(() => (document.documentElement.requestFullscreen = () => {}));
    await fromMenu(page, words.fullScreen);
  },
  "preparing a presentation": async (page) => {
    await fromMenu(page, words.prepare);
    await button(page, /^Add a stop/).click();
    await page.getByRole("textbox", { name: "Caption of stop 1" }).fill("S1 does not know of it yet.");
  },
};

/** Comes to every view in turn, each from the cluster. */
async function visit(page, check) {
  for (const [name, open] of Object.entries(VIEWS)) {
    await open(page);
    await check(name);
    await eventually(async () => {
      await page.keyboard.press("Escape");
      assert.equal(await page.locator(DIALOG).count(), 0, `${name} is left`);
    });
    await goTo(page, words.lab);
    await tab(page, words.cluster).click();
    for (const close of await button(page, /^Close the (side panel|settings)$/).all()) await close.click();
    await stand(page, MOMENT_US, RUN);
  }
}

/** What axe finds wrong with the view in a theme. */
async function barriers(page, colorScheme, rules) {
  await page.emulateMedia({ colorScheme });
  const options = { resultTypes: ["violations"], preload: false, ...rules };
  return page.evaluate(async (options) => {
    // The page below a dialog or a menu has been looked at.
    const over = [...document.querySelectorAll("[role=dialog], dialog, [role=menu]")].find((one) => one.checkVisibility());
    const { violations } = await window.axe.run(over ?? document, options);
    return violations.map(({ help, nodes }) => `${help}: ${nodes.map(({ target }) => target.join(" ")).join(", ")}`);
  }, options);
}

/** How long things may take to come to their places in a window of another size. */
const SETTLED_MS = 5_000;

/** What does not fit once everything has come to its place. */
async function misfitsAtRest(page) {
  const deadline = Date.now() + SETTLED_MS;
  for (;;) {
    const found = await page.evaluate(misfits);
    if (found.length === 0 || Date.now() > deadline) return found;
    await drawn(page);
  }
}

walk("every view is accessible, and fits common windows", async (page) => {
  const matters = [
    ...["S1", "S2", "S3", "S4", "S5"].map((id) => node(page, id)),
    writeButton(page),
    ...[words.heal, words.more].map((name) => button(page, name)),
    ...[words.runMenu, words.play].map((name) => button(page, name)),
    region(page, words.logs).getByRole("button", { name: /^S5/ }),
    clock(page),
    page.getByRole("slider", { name: words.playhead }),
  ];
  const mattersOnWide = [...[words.crashLeader, words.settings, words.details].map((name) => button(page, name)), page.locator(".hop")];
  const found = [];
  await stand(page, MOMENT_US, RUN);
  await page.evaluate(AXE);
  await visit(page, async (view) => {
    // Only colours depend on the theme.
    for (const barrier of await barriers(page, "dark", { runOnly: ["color-contrast"] })) found.push(`${view}, dark: ${barrier}`);
    for (const barrier of await barriers(page, "light")) found.push(`${view}, light: ${barrier}`);

    const isDialog = await page.locator(DIALOG).count() > 0;
    for (const [width, height] of isDialog ? SMALL : WINDOWS) {
      const where = `${view} in ${width} × ${height}`;
      await page.setViewportSize({ width, height });
      for (const problem of await misfitsAtRest(page)) found.push(`${where}: ${problem}`);
      if (view !== "first visit") continue;
      const wanted = width > 600 ? [...matters, ...mattersOnWide] : matters;
      // The figure takes a moment to fit into another window.
      for (const one of wanted) {
        await eventually(async () => assert(await one.evaluate(isInSight), `${where}: ${one} is out of sight`));
      }
    }
    await page.setViewportSize({ width: 1280, height: 800 });
    await goes(page.locator("#places"));
  });
  assert.deepEqual(found, []);
}, { reducedMotion: "reduce" });

walk("the cluster has room and nine logs are visible", async (page) => {
  await stand(page, MOMENT_US, RUN);
  const { width, height } = await page.locator(".deck").boundingBox();
  assert(width * height >= 0.55 * 1440 * 900, `the ring and the logs are ${width} × ${height}`);
  const controls = page.locator(":is(button, input, select, [role=slider]):not(#cluster *, .logs *):visible");
  assert((await controls.count()) <= 35, `${await controls.count()} controls`);
  await stand(page, 1_000_000, 'title = "Nine"\nnodes = 9');
  for (const [width, height] of WINDOWS) {
    await page.setViewportSize({ width, height });
    await eventually(async () => assert(await page.locator("[data-entry='9-1']").evaluate(isInSight), `${width} × ${height}`));
  }
  // Details stay as they were left.
  await openTab(page, words.events);
  await page.reload();
  await region(page, words.events).waitFor();
}, { viewport: { width: 1440, height: 900 } });

/** Half of the way of the first RequestVote: S5 asks S2. */
const HALF_WAY_US = 264_000;
const SLOW = 'title = "T"\nseed = 1\n[network]\nlatency = "100ms"';

const pressMessage = async (page) => page.mouse.click(...(await between(page, "S5", "S2")));

walk("a message offers its actions in a card or menu", async (page) => {
  await stand(page, HALF_WAY_US, SLOW);
  await pressMessage(page);
  const caption = page.locator(".caption");
  await reads(caption, /^RequestVote RPC[^]*S5 → S2[^]*candidateId\s*S5[^]*Drop\s*Duplicate\s*More/);
  await button(caption, /^More/).click();
  await reads(page.getByRole("menu"), /Delay by 100\sms\s*Deliver now/);
  await page.keyboard.press("Escape");
  await button(caption, /^Drop/).click();
  await reads(caption, /dropped[^]*None: the request was lost/);
  await goes(button(caption, /^Drop/));
  await newRun(page);
  await goes(caption);

  await stand(page, HALF_WAY_US, SLOW);
  await fromMenu(page, words.fullScreen);
  await page.locator(".presentation [data-node]").first().waitFor();
  await drawn(page);
  await pressMessage(page);
  const menu = page.locator(".stage-menu");
  await reads(menu, /S5 .* S2/);
  await pick(page, words.deliverNow);
  await goes(menu);
  assert.equal((await stateOf(page, "S2")).term, 1);
});

walk("terms are explained and the focus returns", async (page) => {
  // The proxy appears only in a run that uses it.
  await stand(page, HALF_WAY_US, `${SLOW}\n[[step]]\nat = "1ms"\nput = { key = "x", value = "1" }`);
  for (const [term, means] of [["proxy", /routes the clients/], ["candidate", /votes/]]) {
    await page.locator(`.stage [data-term=${term}]`).first().hover();
    await reads(page.getByRole("tooltip"), means);
    await page.mouse.move(0, 0);
    await goes(page.getByRole("tooltip"));
  }

  await stand(page, MOMENT_US, RUN);
  await openStores(page);
  const states = region(page, words.stateView);
  await button(states, "x").press("Enter");
  await button(states, "Close").press("Enter");
  await hasFocus(button(states, "x"));
  await page.keyboard.press("Escape");

  // Tab closes the list that it leaves.
  await button(page, words.tools).click();
  await link(page, words.yourRaft).press("Tab");
  await goes(page.locator(":popover-open"));
});

walk("fields and tabs show the current state", async (page) => {
  // No message is in flight, so a press on the stage finds the link.
  await stand(page, 1_020_000, 'title = "T"');
  await fromMore(page, words.setUpNetwork);
  await enter(page.getByRole("textbox", { name: "Latency: from" }), 5);
  await button(page, "Change a single link…").click();

  const network = await openTab(page, words.networkPanel);
  const cell = (name) => button(network, new RegExp(`^${name}: .*latency 5–50 ms`));
  await button(network, /^S1 to S2: /).click();
  const form = network.getByRole("group", { name: "S1 to S2" });
  await form.getByRole("checkbox").uncheck();
  await form.getByRole("textbox").nth(1).fill("50");
  await button(form, words.set).click();
  await cell("S1 to S2").waitFor();
  await form.getByRole("checkbox").check();
  await button(form, words.set).click();
  await cell("S2 to S1").waitFor();
  await page.mouse.click(...(await between(page, "S2", "S3")));
  await pick(page, words.setUpLink);
  await enter(dialog(page).getByRole("textbox", { name: words.lossShare }), 30);
  await page.keyboard.press("Escape");
  for (const link of ["S2 to S3", "S3 to S2"]) await button(network, new RegExp(`^${link}: .*loss 30 %`)).waitFor();

  await fromMenu(page, words.prepare);
  await seek(page, 500_000);
  await node(page, "S1").click();
  await fromMenu(page, words.branches);
  await button(page, words.compare).click();
  await region(page, words.comparison).waitFor();
});
