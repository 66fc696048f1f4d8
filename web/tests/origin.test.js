import assert from "node:assert/strict";
import { test } from "node:test";
import { Origin } from "../js/figure/origin.js";

/** @param {...string} pairs each parameter's value and its default, with a slash between them */
const values = (...pairs) => pairs.map((pair) => pair.split("/")).map(([text, usual]) => ({ text, default: usual }));

const example = values("manual/steady", "3/3");
const origin = new Origin({ link: () => "diagram?v=1&pace=manual", values: () => example }, null);

test("settings are compared with the example's, and not with the defaults", () => {
  assert.equal(origin.differsFrom(example), false);
  assert.equal(origin.differsFrom(values("steady/steady", "3/3")), true);
});

test("a control returns to the example's value, or to its present default if the example sets none", () => {
  const changed = values("fast/steady", "7/5");
  assert.deepEqual([origin.valueFor(changed, 0), origin.valueFor(changed, 1)], ["manual", "5"]);
});
