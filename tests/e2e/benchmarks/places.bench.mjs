// The processor time of the main action of each place, on a usual input and on one ten times as large. No test:
// `node benchmarks/places.bench.mjs [WORD]` times the actions that have this word in their name.

import { setTimeout as sleep } from "node:timers/promises";
import { start } from "../support/site.mjs";
import { button, card, dropFiles, goTo, link, loaded, stand, words, writeButton } from "../support/user.mjs";

const [word = ""] = process.argv.slice(2);

const ROUNDS = 5;
/** The page rests once it uses less than this share of a core for a whole pause. */
const RESTING_SHARE = 0.1;
const PAUSE_MS = 300;

const HARMLESS = [
  "term-rises-by-two", "vote-in-lower-term", "next-index-starts-at-one", "no-leader-id", "mismatch-deletes-entries",
  "never-delete-committed", "commit-index-can-fall", "vote-only-once", "vote-keeps-timer", "candidate-rejects-leader",
];
const HOMEWORK = `title = "Stop the commits"
[lesson]
id = "stop-the-commits"
[[lesson.card]]
id = "task"
points = 1
at = "2s"
ask = "Make the cluster unable to commit for 5 s."
goal = { can_commit = false, for = "5s" }
`;

const many = (count, make) => Array.from({ length: count }, (_, index) => make(index + 1));
const open = (page, address) => page.evaluate((hash) => (location.hash = hash), address);

async function typeIntoLogs(page, logs) {
  await open(page, "logs");
  const field = page.getByRole("textbox", { name: /^Logs/ });
  await field.fill(logs.map((log, index) => `S${index + 1}: ${log}`).join("\n"));
  await field.press("ControlOrMeta+End");
  return (round) => page.keyboard.press(round % 2 === 0 ? "Backspace" : logs.at(-1).at(-1));
}

/** Each prepares an input of its size, and gives the action. */
const ACTIONS = {
  "Lab, a write after so many others": [[20, 200], async (page, writes) => {
    const steps = many(writes, (n) => `{ at = "${1000 + 100 * n}ms", request = { put = "x", value = "${n}", beside = "S1" } }`);
    await stand(page, 2e6 + 1e5 * writes, `title = "T"\nuntil = "60s"\nstep = [${steps}]`);
    return () => writeButton(page).click();
  }],

  "Learn, the next card of so many": [[8, 80], async (page, cards) => {
    const steps = many(cards, (n) => `{ at = "${n}s", put = { key = "x", value = "${n}" } }`);
    const texts = many(cards, (n) => `{ id = "c${n}", at = "${n}s", text = "A client writes x=${n}." }`);
    await dropFiles(page, ["lesson.toml", `title = "T"\nstep = [${steps}]\n[lesson]\nid = "t"\ncard = [${texts}]`]);
    await card(page).waitFor();
    return () => button(page, words.nextCard).click();
  }],

  "Rules, the verdict on so many changes": [[1, 9], async (page, changes) => {
    await goTo(page, words.rules);
    const chosen = (round) => [...HARMLESS.slice(round), ...HARMLESS.slice(0, round)].slice(0, changes);
    return (round) => open(page, `rules/${chosen(round).join("+")}/verdict`);
  }],

  "Exam questions, a key in the paper's figure": [[8, 7], (page, figure) => typeIntoLogs(page, figure === 8
    ? ["1 2 4", "1 2", "1 2", "1", "1 3"]
    : ["1 1 1 4 4 5 5 6 6 6", "1 1 1 4 4 5 5 6 6", "1 1 1 4", "1 1 1 4 4 5 5 6 6 6 6", "1 1 1 4 4 5 5 6 6 6 7 7", "1 1 1 4 4 4 4", "1 1 1 2 2 2 3 3 3 3 3"])],

  "Exam questions, a key in nine logs of so many entries": [[3, 30], (page, entries) =>
    typeIntoLogs(page, many(9, (server) => many(entries - server % 3, (index) => Math.ceil(index / 4)).join(" ")))],

  "Your Raft, a log of so many lines": [[3_000, 30_000], async (page, lines) => {
    const line = (index, nid) => JSON.stringify({
      ts: index / 100, nid, name: "State", role: nid === 1 ? "Leader" : "Follower", term: 1, vote: 1,
      commit: index - 1, log: { from: index, terms: [1] },
    });
    const log = many(lines / 3, (index) => many(3, (nid) => line(index, nid))).flat().join("\n");
    return (round) => dropFiles(page, [`raft-${round}.log`, log]);
  }],

  "Teach, grading so many files": [[30, 300], async (page, students) => {
    await goTo(page, words.teach);
    await link(page, "Start grading").click();
    await dropFiles(page, ["homework.toml", HOMEWORK]);
    await page.getByText("Assignment: Stop the commits").waitFor();
    const work = (n) => [`student-${n}.toml`, `step = [{ at = "${3000 + n}ms", crash = ["S1", "S2", "S3"] }]\n${HOMEWORK}`];
    return (round) => dropFiles(page, ...many(students, (n) => work(round * students + n)));
  }],
};

/** Waits until the page rests, and gives the processor time of its process, in milliseconds. */
async function timeAtRest(devtools) {
  const now = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return 1000 * metrics.find(({ name }) => name === "ProcessTime").value;
  };
  for (let before = await now(); ; ) {
    await sleep(PAUSE_MS);
    const after = await now();
    if (after - before < RESTING_SHARE * PAUSE_MS) return after;
    before = after;
  }
}

async function medianTime(site, prepare, size) {
  const { page, close } = await site.open({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });
  await loaded(page);
  await stand(page, 500_000);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const act = await prepare(page, size);

  const times = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const before = await timeAtRest(devtools);
    await act(round);
    times.push(await timeAtRest(devtools) - before);
  }
  await close();
  return times.sort((one, other) => one - other)[Math.floor(ROUNDS / 2)];
}

const site = await start();
try {
  for (const [name, [sizes, prepare]] of Object.entries(ACTIONS)) {
    if (!name.includes(word)) continue;
    const results = [];
    for (const size of sizes) results.push(`${size}: ${(await medianTime(site, prepare, size)).toFixed(0)} ms`);
    console.log(`${name}. ${results.join(", ")}`);
  }
} finally {
  await site.close();
}
