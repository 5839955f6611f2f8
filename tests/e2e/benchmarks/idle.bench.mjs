// The processor time that an idle lab takes in all processes of a Chromium without a GPU. No test:
// `node benchmarks/idle.bench.mjs [SECONDS] [ROUNDS] [SITE…]` measures the sites in turns. A site is a directory like dist/.
// `WINDOW=1366x650` sets the size of the window.

import { DIST, windowOr } from "../support/site.mjs";
import { loaded, newLeader } from "../support/user.mjs";

const [seconds = 60, rounds = 3, ...given] = process.argv.slice(2);
const directories = given.length > 0 ? given : [DIST];
const VIEWPORT = windowOr({ width: 1440, height: 900 });
/** The first election and its entry are over by then, in simulated µs. */
const SETTLED = 1_000_000;

/** `site.mjs` reads DIST when it is imported, so each site gets a copy of the module. */
async function startSite(directory) {
  process.env.DIST = directory;
  const { start } = await import(`../support/site.mjs?${encodeURIComponent(directory)}`);
  return start();
}

/** Returns the processor seconds so far for each kind of process. */
async function processorTimes(session) {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  const times = {};
  for (const { type, cpuTime } of processInfo) times[type] = (times[type] ?? 0) + cpuTime;
  return times;
}

/** Returns the percent of one core that each kind of process takes. */
async function measure(directory) {
  const site = await startSite(directory);
  try {
    const { page } = await site.open({ viewport: VIEWPORT });
    await loaded(page);
    await page.evaluate((at) => window.flotilla.run_until(at), SETTLED);
    await newLeader(page);
    await page.waitForTimeout(3000);
    const session = await page.context().browser().newBrowserCDPSession();
    const before = await processorTimes(session);
    await page.waitForTimeout(seconds * 1000);
    const after = await processorTimes(session);
    return Object.entries(after).map(([type, time]) => [type, (100 * (time - (before[type] ?? 0))) / seconds]);
  } finally {
    await site.close();
  }
}

const totals = directories.map(() => 0);
for (let round = 0; round < rounds; round += 1) {
  for (const [place, directory] of directories.entries()) {
    const shares = await measure(directory);
    const total = shares.reduce((sum, [, share]) => sum + share, 0);
    const parts = shares.filter(([, share]) => share >= 0.1).map(([type, share]) => `${type} ${share.toFixed(1)}`);
    console.log(`${directory}: ${total.toFixed(1)} % of a core (${parts.join(", ")})`);
    totals[place] += total;
  }
}
for (const [place, directory] of directories.entries()) {
  const [mean, ratio] = [totals[place] / rounds, totals[place] / totals[0]];
  console.log(`mean of ${directory}: ${mean.toFixed(1)} %, ${ratio.toFixed(2)} of the first`);
}
