// A student brings the log of their own Raft, and the page leads them to the bug.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { walk } from "./harness.mjs";
import { button, counts, dropFiles, fromHeader, reads, words } from "./user.mjs";

const example = await readFile(new URL("../traces/example.log", import.meta.url), "utf8");
/** The example's lines, with servers that count from 0. Its first 14 lines have no mistake. */
const lines = example.trimEnd().replace(/"(nid|vote)":(\d)/g, (_, field, id) => `"${field}":${id - 1}`).split("\n");
const fine = lines.slice(0, 14);

walk("a student goes from the function to the line that caused the violation", async (page) => {
  const findings = page.locator(".warnings");
  await fromHeader(page, words.newRun);
  await page.getByText("The function that prints the log").click();
  await reads(page.locator("pre"), /^\/\/.*\nfunc \(rf \*Raft\) trace/);
  await page.getByRole("link", { name: "Try an example" }).click();
  await reads(page.locator(".narration"), /^S3, leader of term 2/);
  await reads(findings, /line 16\s+leader-completeness: Lost write: x=1/);

  const log = ["=== RUN   TestAgree", ...fine, "--- PASS: TestAgree", "=== RUN   TestRejoin", ...lines];
  await dropFiles(page, ["run.log", log.join("\n")]);
  await reads(page.locator(".narration"), /^Server 2, leader of term 2/);
  await button(page, "line 32").click();
  await reads(page.locator(".narration"), /^Server 1 votes for server 2, whose log is less up to date/);

  // Nothing offers to change the run.
  await counts(page.getByRole("button", { name: /^(Write|Crash)/ }), 0);
  await counts(page.getByRole("alert").filter({ hasText: /./ }), 0);

  const runs = page.getByRole("combobox", { name: "Run in the log" });
  assert.deepEqual(await runs.locator("option").allTextContents(), ["✕ run 2, TestRejoin: leader-completeness", "✓ run 1, TestAgree"]);
  await runs.selectOption({ index: 1 });
  await button(page, "✓ no violation · 10 of 15 properties judged").click();
  await reads(page.getByRole("dialog"), /to judge election-certificate, print the list of voters in conf/i);
  await page.keyboard.press("Escape");

  // A cluster that saves nothing looks like two good runs. Without times, the lines keep their order.
  await dropFiles(page, ["twice.log", [...fine, ...fine].join("\n").replace(/"ts":\d+,/g, "")]);
  await reads(findings, /Did they forget their term\?/);
  await button(page, "Check it as a restart").click();
  await page.getByRole("button", { name: /is violated/ }).waitFor();
});
