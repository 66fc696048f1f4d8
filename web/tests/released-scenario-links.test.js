import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

// The module imports others that expect a page.
Object.assign(globalThis, { ASSETS_PATH: "assets/", matchMedia: () => ({}), document: {} });
const { scenarioIn } = await import("../js/write/scenario-link.js");

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

test("every released link of the editor opens its text and its run, and every example keeps its id", async () => {
  const corpus = read("tests/compatibility/links-0.6.0.tsv");
  const lines = read("tests/compatibility/scenario-links-0.6.0.tsv").trim().split("\n");
  assert.equal(lines.length, 9);
  for (const [id, link] of lines.map((line) => line.split("\t"))) {
    const { text, run } = await scenarioIn(link.slice(link.indexOf("#")), []);
    assert.equal(text, read(`tests/compatibility/files-0.6.0/scenarios/${id}.txt`));
    assert.ok(corpus.includes(`${run}\t`), `${id} has another run`);
    assert.notEqual(read(`content/scenarios/${id}.txt`), "");
  }
});
