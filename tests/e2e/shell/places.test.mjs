// The six places: their links, the browser's history, and their runs.

import { walk } from "../support/harness.mjs";
import { card, goTo, isMoment, moment, reads, requests, stand, words, write } from "../support/user.mjs";

for (const [device, options] of Object.entries({
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
})) {
  walk(`Back leads through all places to the lab's run on a ${device}`, async (page) => {
    await stand(page, 500_000);
    const own = await moment(page);
    const headings = [
      [words.teach, "Teach with Flotilla"],
      [words.yourRaft, "Check your own Raft"],
      [words.exam, "Who can win? What is safe?"],
      [words.rules, "Change a rule. See what happens."],
      [words.learn, "Learn Raft"],
    ];
    const shows = (name) => page.getByRole("heading", { name, exact: true }).waitFor();
    for (const [place, heading] of headings) {
      await goTo(page, place);
      await shows(heading);
    }
    await page.locator(".path .primary").click();
    await card(page).waitFor();
    for (const [, heading] of headings.toReversed()) {
      await page.goBack();
      await shows(heading);
    }
    await page.reload();
    await shows("Teach with Flotilla");
    await page.goBack();
    await isMoment(page, own);
    await write(page, "x", "1");
    await reads(requests(page), /x=1\s+waits/);
  }, options);
}
