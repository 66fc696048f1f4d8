// A number that a reader types without a unit.

import assert from "node:assert/strict";
import { test } from "node:test";
import { withUnit } from "../js/figure/parameters.js";

/** @param {number} min @param {number} max both in milliseconds */
const duration = (min, max) => ({ kind: "duration", min: min * 1000, max: max * 1000 });

test("a bare duration has the unit that its field showed", () => {
  assert.equal(withUnit(duration(10, 10_000), "10", "400ms"), "10ms");
  assert.equal(withUnit(duration(0, 5000), " 4 ", "2s"), "4s");
  assert.equal(withUnit(duration(0, 5000), "1,5", "2s"), "1,5s");
  assert.equal(withUnit(duration(1, 500), "800", "40ms"), "800ms");
  assert.equal(withUnit(duration(10, 10_000), "300", "auto"), "300ms");
});

test("a bare duration has the other unit if that brings it nearer to the slider's range", () => {
  assert.equal(withUnit(duration(500, 4000), "3", "750ms"), "3s");
  assert.equal(withUnit(duration(0, 5000), "4", "0ms"), "4s");
  assert.equal(withUnit(duration(500, 4000), "100", "2s"), "100ms");
  assert.equal(withUnit(duration(500, 4000), "1,000", "2s"), "1,000ms");
});

test("any other text stays, and a factor gets its sign", () => {
  for (const typed of ["3ms", "0", "-1", "", "auto", "soon"]) assert.equal(withUnit(duration(500, 4000), typed, "2s"), typed);
  assert.equal(withUnit({ kind: "count", min: 1, max: 9 }, "3", "5"), "3");
  assert.equal(withUnit({ kind: "rate", factor: true }, "2", "400"), "2×");
});
