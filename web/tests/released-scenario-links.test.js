import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

// The module imports others that expect a page.
Object.assign(globalThis, { ASSETS_PATH: "assets/", matchMedia: () => ({}), document: {} });
const { fragmentOf, scenarioIn } = await import("../js/write/scenario-link.js");

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

const migrate = async (text) => `migrated ${text}`;

test("a new link opens its text as written", async () => {
  const scenario = { text: "demo?n=3\nAlice writes 1 at A", run: "demo?v=2&n=3" };
  assert.deepEqual(await scenarioIn(await fragmentOf(scenario), [], migrate), scenario);
});

for (const [release, count] of Object.entries({ "0.6.0": 9, "0.7.0": 13 })) {
  test(`every link of the editor of ${release} opens its text and its run, and every example keeps its id`, async () => {
    const corpus = read(`tests/compatibility/links-${release}.tsv`);
    const lines = read(`tests/compatibility/scenario-links-${release}.tsv`).trim().split("\n");
    assert.equal(lines.length, count);
    for (const [id, link] of lines.map((line) => line.split("\t"))) {
      const { text, run } = await scenarioIn(link.slice(link.indexOf("#")), [], migrate);
      assert.equal(text, await migrate(read(`tests/compatibility/files-${release}/scenarios/${id}.txt`)));
      assert.ok(corpus.includes(`${run}\t`) || corpus.includes(`${run}&scenario=`), `${id} has another run`);
      assert.notEqual(read(`content/scenarios/${id}.txt`), "");
    }
  });
}
