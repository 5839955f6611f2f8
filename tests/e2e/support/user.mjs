// What a user does and sees. The page's words are here only: where one changes, change it here.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { eventually } from "./eventually.mjs";
import { isInSight } from "./layout.mjs";

const TABS_MAX = 80;

/** Accessible names, and texts that the tests read. */
export const words = {
  // The places.
  lab: "Lab",
  learn: /^Learn/,
  rules: "Rules",
  exam: "Exam questions",
  yourRaft: "Your Raft",
  teach: "Teach",
  tools: "Tools",
  // The header.
  seed: "Seed",
  settings: "Settings",
  closeSettings: "Close the settings",
  // The way into the side panel has the name of the first tab.
  details: /^(Story|Presentation|Full report)$/,
  runMenu: "Menu",
  present: "Present",
  fullScreen: "Present full screen",
  help: "Help",
  safety: "Safety",
  // The cluster.
  cluster: "Cluster",
  faults: "Faults",
  crashLeader: /^Crash (the )?leader$/,
  partition: "Cut the network",
  apply: /^Cut off /,
  more: "More",
  heal: "Heal",
  addServer: "Add a server",
  beginLoad: "Write and read continuously",
  stopLoad: /^End: load/,
  chaos: "Random faults",
  stopChaos: "End: random faults",
  setUpNetwork: "Loss and latency…",
  setUpLink: "Latency and loss…",
  // Operations.
  operations: "Operations",
  key: "Key",
  value: "Value",
  write: "Write",
  read: "Read",
  // Time.
  time: "Time",
  playhead: "Playhead",
  play: "Play",
  automatic: "Automatic",
  pause: "Pause",
  step: "Step",
  stepBack: "Step back",
  oneEvent: "One event forward",
  oneEventBack: "One event back",
  next: "Next important event",
  previous: "Previous important event",
  elected: "a leader is elected",
  undo: "Undo",
  redo: "Redo",
  speed: "Speed",
  // Panels.
  spacetime: "Messages",
  clients: "Clients",
  diagram: "Space-time diagram",
  inspector: "Server",
  figure2: "Figure 2",
  history: "History",
  metrics: "Metrics",
  networkPanel: "Links",
  comparison: "The branch “original run”",
  logs: "Logs",
  store: "Store",
  timers: "Timers",
  variables: "Variables",
  stateView: "State",
  story: "Story",
  events: "Events",
  everyEvent: "Every event",
  goToIndex: "Go to index",
  why: "Why",
  inspect: "Inspect",
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  all: "All",
  // Files and links.
  edit: "Edit the scenario",
  scenario: "Scenario",
  editorText: "Text of the scenario",
  save: "Save as a scenario",
  seeds: "200 seeds",
  repeatSeeds: "Repeat with 200 seeds",
  copyLink: "Copy link",
  prepare: "Prepare a presentation",
  presentation: "Presentation",
  putBack: "Put the stop back",
  link: "Link",
  lastRun: "Go back to the previous run",
  // Menus of a node.
  crash: "Crash",
  restart: "Restart",
  pauseNode: "Pause",
  resume: "Resume",
  isolate: "Isolate",
  askWhy: "Ask why",
  snapshot: "Take a snapshot",
  wipe: "Wipe its disk",
  giveVote: "Make it a voter",
  makeLearner: "Make it a learner",
  remove: "Remove from the cluster",
  diskHangs: "The disk hangs: it writes nothing",
  // Forms.
  operationsASecond: "Operations per second",
  untilStopped: "Until it is stopped",
  lossShare: "Loss",
  usualSettings: "Defaults",
  readsRule: "A server answers reads",
  mend: "Run again with Raft's rules",
  set: "Set",
  asNetwork: "Use the usual settings",
  drop: "Drop",
  duplicate: "Duplicate",
  delay: "Delay",
  deliverNow: "Deliver now",
  // Branches.
  branches: "Branches",
  compare: "Compare with original run",
  whatIf: "What if…",
  continueWith: "Continue with this run",
  goThere: "Go there",
  // In the panels.
  whyNobody: "Why?",
  allFields: "All fields of this implementation",
  copyJson: "Copy as JSON",
  copyCsv: "Copy as CSV",
  jumpToHead: "Jump to the last entry",
  nextStale: "Next stale read",
  earlier: "Earlier",
  follow: "Follow",
  wayOfEntry: "Replication",
  operationsInTime: "Operations over time",
  timeRead: "Selected time",
  // Lessons.
  nextCard: "Next",
  nextLesson: "Next lesson",
  notSure: "Not sure",
  watchAgain: "Watch again",
  slower: "Slower",
  skip: "Skip to the answer",
  startAgain: "Start again",
  showMe: "Show me",
  tour: "New to Raft? Take the tour",
  back: "Previous",
  dismiss: "Hide the invitation to the tour",
  yourName: "Your name",
  showWork: "Hand in…",
  handIn: "Copy the link to hand in",
  somebodyElse: "Start as someone else",
  noNameYet: /^Continue the work \w+ without a name/,
  copyToLab: "Copy to the lab",
  backToLesson: "Back to the lesson",
  repeat: /^Review missed questions/,
  ask: "Ask about Raft",
  allLessons: "All lessons",
  recap: "Recap",
  saveProgress: "Export progress",
  addProgress: "Import progress",
  notProgress: "This is not a progress file.",
  forget: "Delete progress",
  reallyForget: "Really delete all progress?",
  // Exam questions.
  ownLogs: "Type your own logs",
  practise: "Practise",
  check: "Check",
  examTable: "Table of the logs",
  canOccur: "Can these logs occur?",
  whoWins: "Who can win?",
  backToQuestion: "Back to the question",
  // Help.
  keys: "Keys",
  legend: "Legend",
  glossary: "Glossary",
  // Exports, and what takes long.
  addRun: "Add this run to the lecture",
  presentLecture: "Present the lecture",
  saveLecture: "Save the lecture",
  linkLecture: "Copy a link to the lecture",
  exports: "Export",
  exportLog: "Export the event log (text)",
  exportEvents: "Export events (JSON lines)",
  exportShiViz: "Export for ShiViz",
  savePicture: "Save a picture…",
  pictures: "Save a picture",
  savePictures: "Save",
  onTheWay: "Simulating",
  stop: "Stop",
  whatIsWrong: "Errors",
  newRunAfterPanic: "new run",
};

/** A part of the page. */
export const region = (page, name) => page.getByRole("region", { name, exact: true });

/** A button, by its whole name or by a pattern. */
export const button = (page, name) => page.getByRole("button", { name, exact: true });

export const link = (page, name) => page.getByRole("link", { name, exact: true });

export const tab = (page, name) => page.getByRole("tab", { name, exact: true });

/** What the page says of what was just done. */
export const said = (page) => page.locator(".said");

/** What went wrong, if anything. */
export const alert = (page) => page.getByRole("alert").filter({ hasText: /./ });

/** The button that a node is. */
// The headline is a button too, and may begin with the same name.
export const node = (page, id) => button(page, new RegExp(`^${id}, `)).and(page.locator("[data-node]"));

/** A point of the straight way between two servers, in the window. */
export async function between(page, one, other, part = 0.5) {
  const boxes = await Promise.all([one, other].map((id) => node(page, id).boundingBox()));
  const [from, to] = boxes.map(({ x, y, width, height }) => [x + width / 2, y + height / 2]);
  return from.map((start, axis) => start + part * (to[axis] - start));
}

/** The line with the user's requests. */
export const requests = (page) => region(page, "Your requests");

/** Opens the table of all keys and values. */
export async function openStores(page) {
  await page.locator(".store > button").first().click();
  await page.getByRole("dialog", { name: "Stores" }).waitFor();
}

/** Waits until all parts of the page have appeared. The stage comes first. */
export const loaded = (page) => page.locator("main:not([aria-busy]) [data-node]").first().waitFor();

/** The card that is open. */
export const card = (page) => page.locator("article.card");

/** Hands the homework in under this name. Gives the link, and the text of the dialog. */
export async function handIn(page, student) {
  await button(page, words.showWork).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("textbox", { name: words.yourName }).fill(student);
  await button(dialog, words.handIn).click();
  await reads(dialog, /Link copied/);
  const shown = await dialog.innerText();
  await button(dialog, "Close").click();
  return { link: await page.evaluate(() => navigator.clipboard.readText()), shown };
}

/** Opens a card of a lesson by its address. */
export async function openCard(page, address) {
  await page.evaluate((hash) => (location.hash = hash), `lesson/${address}`);
  await card(page).locator(".ask").waitFor();
}

/** Presses a button of the header, which a phone has in its menu. */
export async function fromHeader(page, name) {
  const own = button(page.getByRole("banner"), name);
  await ((await own.isVisible()) ? own.click() : fromMenu(page, name));
}

/** Presses a place in the header. Three links are under Tools, and a narrow window has all behind a button. */
export async function goTo(page, place) {
  const places = page.getByRole("navigation", { name: "Places" });
  await places.waitFor();
  if (!(await link(places, place).count())) await places.getByRole("button").click();
  await link(places, place).click();
}

/** Chooses one of the four views. The lab has them in a menu of its header where they do not fit. */
export async function showView(page, name) {
  const menu = page.locator("#views");
  await drawn(page);
  await tab(page, name).or(menu).click();
  if (await page.locator("#views-panel:popover-open").count()) await pick(page, name);
}

/** The view of the run in which a part stands. */
const IN_VIEW = {
  [words.operations]: words.clients,
  [words.history]: words.clients,
  [words.metrics]: words.metrics,
  [words.seeds]: words.metrics,
};

/** The item of the menu that opens a tool. */
const IN_MENU = { [words.branches]: words.branches, [words.scenario]: words.edit, [words.exports]: "Export the events…" };

/** Opens a part of a view, a tab of the side panel or a tool, and gives it. */
export async function openTab(page, name) {
  if (name in IN_VIEW) {
    await showView(page, IN_VIEW[name]);
    if (name === words.operations) await page.getByRole("checkbox", { name: "Table" }).check();
  } else if (name in IN_MENU) {
    await fromMenu(page, IN_MENU[name]);
  } else {
    if ((await tab(page, words.why).count()) === 0) await fromHeader(page, words.details);
    await tab(page, words.why).waitFor();
    // Only a recorded run has a tab for its events.
    const isSwitch = name === words.events && (await tab(page, name).count()) === 0;
    const isInWhy = name === words.figure2;
    await tab(page, isSwitch ? words.story : isInWhy ? words.why : name).click();
    if (isInWhy) await button(page, name).click();
    if (isSwitch) await page.getByRole("checkbox", { name: words.everyEvent }).check();
  }
  const view = region(page, name);
  await view.waitFor();
  return view;
}

export const repeatSeeds = async (page) => button(await openTab(page, words.seeds), words.repeatSeeds).click();

/** What the command line would print of this moment. */
export const state = (page) => page.evaluate(() => window.flotilla.state());

export const stateOf = async (page, id) => (await state(page)).nodes.find((node) => node.id === id);

/** The same for the same moment of the same run. */
export async function moment(page) {
  const { digest, events, seed, simulated_us } = await state(page);
  return { digest, events, seed, simulated_us };
}

/** Waits until the page is at this moment. */
export const isMoment = (page, wanted) => eventually(async () => assert.deepEqual(await moment(page), wanted));

/** Waits until the page shows what it was last told. */
export const drawn = (page) =>
  page.evaluate(() => new Promise((then) => requestAnimationFrame(() => requestAnimationFrame(then))));

/** Time stands at this simulated time, of the run that is shown or of a scenario. */
export async function stand(page, at, scenario = undefined) {
  await page.evaluate(
    ([at, scenario]) => {
      if (scenario !== undefined) window.flotilla.load(scenario);
      window.flotilla.pause();
      window.flotilla.run_until(at);
    },
    [at, scenario],
  );
  await drawn(page);
  await button(page, words.play).waitFor();
}

/** Presses Step, and waits for the end of the hop. */
export async function step(page) {
  // A row of the timers can offer Step, too.
  await button(page, words.step).and(page.locator(".hop")).click();
  await drawn(page);
  await page.locator(".hop:not([aria-busy])").waitFor();
}

export const seek = (page, at) => page.evaluate((at) => window.flotilla.seek(at), at);

/** Waits until one node leads that is none of `except`, and gives its id. */
export function newLeader(page, except = []) {
  return eventually(async () => {
    const leaders = (await state(page)).nodes.filter(({ id, role }) => role === "leader" && !except.includes(id));
    assert.equal(leaders.length, 1, "one node leads");
    return leaders[0].id;
  });
}

/** Waits until a node is what `role` says, as its button does. */
export const becomes = (page, id, role) => button(page, new RegExp(`^${id}, ${role}, term \\d+$`)).waitFor();

/** Waits until every node has applied the value to its state machine. */
export function everywhere(page, key, value) {
  return eventually(async () => {
    const { nodes } = await state(page);
    assert(nodes.length > 0);
    for (const { id, state } of nodes) assert.equal(state[key], value, `${key} on ${id}`);
  });
}

/** Waits until all logs and all states are equal. */
export function allAgree(page) {
  return eventually(async () => {
    const [first, ...others] = (await state(page)).nodes;
    for (const other of others) {
      assert.deepEqual([other.log, other.state], [first.log, first.state], `${other.id} and ${first.id}`);
    }
  });
}

/** No safety property has been violated, and clients cannot tell the cluster from one server. */
export async function isSafe(page) {
  const { violations, linearizable } = await state(page);
  assert.deepEqual({ violations, linearizable }, { violations: [], linearizable: true });
}

/** Waits until the text of a part of the page matches. */
export const reads = (part, pattern) => eventually(async () => assert.match(await part.innerText(), pattern));

/** Waits until there are so many. */
export const counts = (locator, count) => eventually(async () => assert.equal(await locator.count(), count));

export const isSeen = (part) => eventually(async () => assert(await part.evaluate(isInSight), `${part} is out of sight`));

export const goes = (locator) => locator.waitFor({ state: "detached" });

/** The button that opens the speed, the steps and "Run until…". */
export const clock = (page) => page.locator("#clock");

/** Uses the clock's menu, and closes it. */
export async function inClock(page, use) {
  const menu = page.getByRole("dialog", { name: words.time });
  await clock(page).click();
  await use(menu);
  if (await page.locator(":popover-open").count()) await page.keyboard.press("Escape");
  await goes(menu);
}

export const runUntil = (page, event) => inClock(page, (menu) => button(menu, event).click());

/** Lets time run as fast as the slider goes. */
export const hurry = (page) => inClock(page, (menu) => menu.getByRole("slider", { name: words.speed }).press("End"));

/** With two leaders, it names the one of the higher term. */
export const writeButton = (page) => button(page, /^Write( to S\d)?$/);

/** Writes through the form, with the mouse. */
export async function write(page, key, value) {
  await page.getByRole("textbox", { name: words.key }).fill(key);
  await page.getByRole("textbox", { name: words.value }).fill(value);
  await writeButton(page).click();
}

/** Opens the settings, unfolds the section with this title if one is named, and gives the panel. */
export async function openSettings(page, section = undefined) {
  const panel = region(page, words.settings);
  await page.getByRole("banner").getByRole("button", { name: words.runMenu }).waitFor();
  if (!(await panel.count())) await fromHeader(page, words.settings);
  await panel.waitFor();
  if (section !== undefined) {
    const title = button(panel.getByRole("heading"), new RegExp(`^${section}`));
    if ((await title.getAttribute("aria-expanded")) === "false") await title.click();
  }
  return panel;
}

/** Types into a field, and confirms it. */
export async function enter(field, text) {
  await field.fill(`${text}`);
  await field.press("Enter");
}

/** Starts a new run, with another seed or the same. */
export async function newRun(page, seed = undefined) {
  if (seed === undefined) return fromMenu(page, words.startAgain);
  const panel = await openSettings(page);
  await enter(panel.getByRole("textbox", { name: words.seed }), seed);
  await button(page, words.closeSettings).click();
}

/** Chooses from the menu that is open. */
export function pick(page, item) {
  const [one, choice] = ["menuitem", "menuitemradio"].map((role) => page.getByRole(role, { name: item, exact: true }));
  return one.or(choice).click();
}

/** Opens the menu of a node and chooses. */
export async function choose(page, id, item) {
  await node(page, id).click({ button: "right" });
  await pick(page, item);
}

/** Chooses from the menu of a button, by default from the header's. */
export async function fromMenu(page, item, opener = words.runMenu) {
  await button(page, opener).click();
  await pick(page, item);
}

export const fromMore = (page, item) => fromMenu(page, item, words.more);

/** Saves a file with the menu of the run, or with another `press`, and gives it. */
export async function download(page, item, press = fromMenu) {
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, item)]);
  return { name: file.suggestedFilename(), content: await readFile(await file.path()) };
}

/** Drops files in the middle of the page: pairs of a name and a text. */
export async function dropFiles(page, ...files) {
  const transfer = await page.evaluateHandle((files) => {
    const transfer = new DataTransfer();
    for (const [name, text] of files) transfer.items.add(new File([text], name));
    return transfer;
  }, files);
  await page.dispatchEvent("main", "dragenter", { dataTransfer: transfer });
  await page.dispatchEvent("main", "drop", { dataTransfer: transfer });
}

/** Whether the focus is on what the locator means. */
export const focused = (locator) => locator.evaluateAll((all) => all.includes(document.activeElement));

/** Waits until the focus is there. */
export const hasFocus = (locator) => eventually(async () => assert(await focused(locator), `the focus is on ${locator}`));

/** Presses `key` until the focus is on what the locator means. */
export async function pressUntil(page, key, locator) {
  for (let pressed = 0; pressed < TABS_MAX; pressed += 1) {
    if (await focused(locator)) return;
    await page.keyboard.press(key);
  }
  assert.fail(`${key} does not lead to ${locator}`);
}

/** Moves the focus there with the Tab key, or back with Shift and Tab: beyond the last thing on the page is the
 * browser's own bar. */
export async function tabTo(page, locator) {
  await locator.first().waitFor();
  if (await locator.first().evaluate((target) => target.matches("[data-node][tabindex='-1']"))) {
    // The servers are one stop, and the arrows lead from one to the next.
    await tabTo(page, page.locator("[data-node][tabindex='0']"));
    return pressUntil(page, "ArrowRight", locator);
  }
  const isBefore = await locator.first().evaluate((target) => {
    const { activeElement, body } = document;
    const order = target.compareDocumentPosition(activeElement);
    return activeElement !== body && (order & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  });
  await pressUntil(page, isBefore ? "Shift+Tab" : "Tab", locator);
}
