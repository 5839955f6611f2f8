// Guards the size of a first visit. It needs the site of `cargo xtask build`: a development build is far larger.

import assert from "node:assert/strict";
import { test } from "node:test";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { launch, serveSite } from "../support/site.mjs";
import { loaded } from "../support/user.mjs";

const BYTES_MAX = 3_750_000;

/** The program is packed in the site. Only the scripts and the style sheet gain from a host that compresses. */
const PLAIN_FACTOR_MAX = 1.15;

const compress = promisify(gzip);

test("a first visit loads at most 3,750 kB with gzip, and little more without", async (context) => {
  const site = await serveSite();
  const browser = await launch();
  context.after(() => browser.close());
  context.after(site.close);

  const page = await browser.newPage({ locale: "en-US" });
  const requested = new Set();
  page.on("request", (request) => requested.add(new URL(request.url()).pathname));
  await page.goto(site.url);
  await loaded(page);
  await page.waitForLoadState("networkidle");
  await page.close();

  const bodies = await Promise.all(Array.from(requested, (file) => compress(site.files.get(file))));
  const bytes = Buffer.concat(bodies).length;
  assert(bytes <= BYTES_MAX, `a first visit loads ${bytes} bytes in ${[...requested].join(", ")}`);

  const plainBytes = Buffer.concat(Array.from(requested, (file) => site.files.get(file))).length;
  assert(plainBytes <= PLAIN_FACTOR_MAX * bytes, `a host that does not compress sends ${plainBytes} bytes instead of ${bytes}`);
});
