import assert from "node:assert/strict";
import { test } from "node:test";
import { occurrences } from "../js/figure/value-colors.js";

test("a value is found wherever it is a whole phrase", () => {
  assert.deepEqual(occurrences("x = 2 spreads, and B has x = 2.", "x = 2"), [0, 25]);
  assert.deepEqual(occurrences("读到价格 = 90 €。", "价格 = 90 €"), [2]);
});

test("a longer name or number is not the value", () => {
  assert.deepEqual(occurrences("max = 2, x = 25 and x = 2.5", "x = 2"), []);
  assert.deepEqual(occurrences("x = 2", ""), []);
});
