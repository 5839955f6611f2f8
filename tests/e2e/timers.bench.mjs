// The time from grabbing a timer until its strip is in the page, and the longest frame meanwhile. No test:
// `node timers.bench.mjs [SEEDS]` crashes the leader with each seed, and grabs each timer.

import { start } from "./site.mjs";
import { loaded, stand } from "./user.mjs";

const [seeds = 10] = process.argv.slice(2);

/** In the page. Both times are in milliseconds. */
async function grab(handle) {
  const press = (key) => handle.dispatchEvent(new window.KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  const frame = () => new Promise((then) => requestAnimationFrame(() => setTimeout(() => then(performance.now()))));

  const began = await frame();
  press("Enter");
  let last = began;
  let longest = 0;
  do {
    const now = await frame();
    longest = Math.max(longest, now - last);
    last = now;
  } while (!document.querySelector(".timer-strip"));

  press("Escape");
  await frame();
  return { wait: last - began, longest };
}

const site = await start();
try {
  const { page } = await site.open({ viewport: { width: 1366, height: 650 } });
  await loaded(page);
  for (const nodes of [5, 9]) {
    const grabs = [];
    for (let seed = 1; seed <= seeds; seed += 1) {
      await stand(page, 1_020_000, `title = "T"\nseed = ${seed}\nnodes = ${nodes}\nstep = [{ at = "1s", crash = "leader" }]`);
      for (const handle of await page.locator(".timer-handle").all()) grabs.push(await handle.evaluate(grab));
    }

    for (const name of ["wait", "longest"]) {
      const times = grabs.map((one) => one[name]).sort((one, other) => one - other);
      const [median, p95] = [0.5, 0.95].map((share) => times[Math.floor(share * times.length)].toFixed(0));
      console.log(`${nodes} servers, ${name}: median ${median} ms, p95 ${p95} ms (${times.length} grabs)`);
    }
  }
} finally {
  await site.close();
}
