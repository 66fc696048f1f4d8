import assert from "node:assert/strict";
import { test } from "node:test";
import { goalMistakes, limitIn, shortfalls } from "../js/element/goal.js";

/** @type {any[]} */
const SPECS = [
  { id: "cache", label: "Cache lifetime", kind: "duration", max: 6e7 },
  { id: "behind", kind: "duration", max: 6e7 },
  { id: "w", kind: "count", max: 9 },
  { id: "mode", kind: "choice" },
];

/** @param {...number} values the raw values of the parameters @returns {any} */
function figureWith(...values) {
  const report = { verdicts: [{ id: "available", standing: "holds" }] };
  const answers = { report, values: values.map((raw) => ({ raw })) };
  return { entry: { specs: SPECS }, report, call: (method) => answers[method] };
}

test("a limit has sliders of one kind, a relation and a value", () => {
  assert.deepEqual(limitIn(SPECS, "w<=2"), { indexes: [2], limit: 2, isLower: false });
  assert.deepEqual(limitIn(SPECS, "cache+behind<=4s"), { indexes: [0, 1], limit: 4e6, isLower: false });
  assert.deepEqual(limitIn(SPECS, "cache+behind>=1.5s"), { indexes: [0, 1], limit: 1.5e6, isLower: true });
});

test("no part of a condition is ignored", () => {
  for (const condition of ["w<=5>=1", "w>=1<=2", "w<=2<=", "1<=w<=2", "w<=2s", "w<2", "w=2", "w<=", "<=2", "w", "w+cache<=2", "mode<=1"])
    assert.equal(limitIn(SPECS, condition), undefined, condition);
});

test("two limits ask for an exact total", () => {
  const goal = "available,cache+behind<=4s,cache+behind>=4s";
  assert.deepEqual(goalMistakes(figureWith(), goal), []);
  assert.deepEqual(shortfalls(figureWith(1e6, 3e6), goal), []);
  assert.deepEqual(shortfalls(figureWith(1e6, 2.5e6), goal), ["Not yet: the total is 500ms too low."]);
  assert.deepEqual(shortfalls(figureWith(2e6, 3e6), goal), ["Not yet: the total is 1s too high."]);
});

test("a limit on one slider names that slider, and no total", () => {
  assert.deepEqual(shortfalls(figureWith(3e6), "cache<=2s"), ['Not yet: "Cache lifetime" is 1s too high.']);
  assert.deepEqual(shortfalls(figureWith(1e6), "cache>=2s"), ['Not yet: "Cache lifetime" is 1s too low.']);
});

test("an invalid condition is never met, and its message offers both relations", () => {
  assert.deepEqual(shortfalls(figureWith(0, 0, 3), "w>=1<=2"), [""]);
  assert.deepEqual(goalMistakes(figureWith(), "w>=1<=2"), [
    { key: "goal", message: 'unknown value "w>=1<=2"; the valid values are available, KEY+KEY<=VALUE, KEY+KEY>=VALUE' },
  ]);
});
