// Visits that Chromium, Firefox and WebKit all make. Each gets the site's address, and a tab with `goto`, `evaluate`,
// `shows` and `press`. The last two find a control by its visible name.

import assert from "node:assert/strict";
import { eventually } from "./eventually.mjs";
import { misdrawnLogs } from "./layout.mjs";
import { words } from "./user.mjs";

const LEADER_CRASHES = `title = "The leader crashes"
until = "2s"
step = [
  { at = "400ms", crash = "leader" },
  { at = "1100ms", request = { put = "x", value = "1" } },
  { at = "1300ms", request = { put = "y", value = "2" } },
]`;

const TWO_LEADERS_FAIL = `title = "Two leaders fail"
seed = 7
until = "2900ms"
step = [
  { at = "1s", request = { put = "x", value = "1" } },
  { at = "1400ms", crash = "leader" },
  { at = "2400ms", isolate = "leader" },
  { at = "2410ms", request = { put = "x", value = "2" } },
]`;

const DEAF_LEADER = `title = "The leader hears nobody"
until = "2s"
step = [{ at = "400ms", cut = { from = ["S1", "S2", "S4", "S5"], to = "S3" } }]`;

const reads = (tab, text) => eventually(async () => assert.match(await tab.evaluate(() => document.body.innerText), text));

/** Loads the page anew, whatever the last visit has left. */
async function open(tab, url) {
  await tab.goto("about:blank");
  await tab.goto(url);
  await tab.shows(/^S1, /);
}

async function openRun(tab, url, scenario, millis) {
  await open(tab, `${url}#lab`);
  await tab.evaluate((scenario, at) => {
    window.flotilla.load(scenario);
    window.flotilla.pause();
    window.flotilla.run_until(at);
  }, scenario, 1_000 * millis);
}

/** Goes to a time, and measures the tables once the clock shows it. */
async function checkLogsAt(tab, millis) {
  await tab.evaluate((at) => void window.flotilla.seek(at), 1_000 * millis);
  await reads(tab, new RegExp(`${(millis / 1_000).toFixed(3)}\\d*\\ss\\s+Speed`));
  await eventually(async () => assert.deepEqual(await tab.evaluate(misdrawnLogs), [], `at ${millis} ms`));
}

/** Waits for the needed rules, which move the other changes down. */
async function askWhatIf(tab) {
  await tab.press(words.whatIf);
  await reads(tab, /Press a rule|no rule stands out/);
}

export const VISITS = {
  async "the logs are drawn right forward and back"(tab, url) {
    await openRun(tab, url, LEADER_CRASHES, 1_000);
    for (const millis of [1_000, 235, 1_200, 2_000, 1_305, 1_105, 235, 100, 2_000]) await checkLogsAt(tab, millis);
  },

  async "both logs of a comparison are drawn right"(tab, url) {
    await openRun(tab, url, TWO_LEADERS_FAIL, 2_900);
    await askWhatIf(tab);
    await tab.press(/^Without “isolate/);
    await reads(tab, /x=2 is saved\.\s+In your run, x=2 stays stuck/);
    for (const millis of [2_900, 1_200, 2_415, 500, 2_900]) await checkLogsAt(tab, millis);

    // The explanation takes room from both tables, and gives it back.
    for (const control of [/^Why\?$/, "Close the explanation"]) {
      await tab.press(control);
      await checkLogsAt(tab, 2_900);
    }
  },

  async "What if… begins with the outcome"(tab, url) {
    await openRun(tab, url, DEAF_LEADER, 2_000);
    await askWhatIf(tab);
    await tab.press("With CheckQuorum");
    await reads(tab, /With the change, the cluster works again after 0\.\d+ s\.\s+In your run, the cluster is still stuck/);
    await tab.press(/^All differences/);
    await reads(tab, /the highest term is/);
  },

  async "Why? marks its glossary words, and leads to What if…"(tab, url) {
    await openRun(tab, url, LEADER_CRASHES, 1_000);
    // Until the next frame, the button belongs to the previous run's headline.
    await reads(tab, /S1 leads\. S\d is down/);
    await tab.press(/^Why\?$/);
    await reads(tab, /How it came to this/);
    const styles = await tab.evaluate(() =>
      Array.from(document.querySelectorAll("[data-term]"), (word) => getComputedStyle(word))
        .map(({ textDecorationLine, textDecorationStyle }) => `${textDecorationLine} ${textDecorationStyle}`));
    assert(styles.includes("underline dotted"), `the words have ${styles}`);

    await tab.press(/^What if not\?/);
    await reads(tab, /Without “crash [^”]+” at 0\.400 s\s+With the change, the cluster can commit all the time/);
  },

  async "a figure of the chapter plays, and continues in the lab"(tab, url) {
    await tab.goto(`${url}answers/en/how-raft-works.html`);
    await tab.press(/^S1, leader/);
    await tab.shows(/^S[2-5], leader/);
    await tab.press("Continue in the lab");
    await tab.shows(words.whatIf);
    await tab.shows(/^S1, down/);
  },

  async "the fold of a section covers none of its lessons"(tab, url) {
    await tab.goto(`${url}#lessons`);
    await tab.shows("Replicated state machines");
    const [heading, fold, shown, unfolded] = await tab.evaluate(() => {
      const section = document.querySelector(".series");
      section.querySelector("summary").click();
      return ["h4", "summary", "button", "details button"].map((part) => section.querySelector(part).getBoundingClientRect().toJSON());
    });
    for (const part of [heading, shown, unfolded]) assert(part.right <= fold.left + 1 || part.top >= fold.bottom - 1);
  },

  async "a challenge can be solved"(tab, url) {
    await open(tab, `${url}#lesson/challenges/three-copies`);
    await tab.press("Write: S1");
    for (const message of [/^S1 → S4/, /^S1 → S5/]) {
      await tab.press(message);
      await tab.press(words.drop);
    }
    for (let steps = 0; steps < 2; steps += 1) {
      await tab.press(words.step);
      await tab.evaluate(() => new Promise((then) => requestAnimationFrame(() => requestAnimationFrame(then))));
      await eventually(async () => assert(await tab.evaluate(() => !document.querySelector("button[aria-busy]"))));
    }
    await reads(tab, /Solved in the fewest actions!/);
  },
};
