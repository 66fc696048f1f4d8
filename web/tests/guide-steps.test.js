import assert from "node:assert/strict";
import { test } from "node:test";
import { addedPane, stepAt } from "../js/figure/guide-steps.js";

/** @param {[string, number][]} steps @returns {any[]} */
const stepsOf = (...steps) => steps.map(([link, at]) => ({ link, at }));

test("a playhead reaches only the steps of its own run, and never the opening", () => {
  const steps = stepsOf(["diagram", 5], ["diagram", 10], ["diagram", 20], ["diagram", 30], ["diagram?mode=cp", 40]);
  const from = (/** @type {number} */ index) => [0, 15, 25, 99].map((now) => stepAt(steps, index, now));
  assert.deepEqual(from(1), [1, 2, 3, 3]);
  assert.deepEqual(from(3), [1, 2, 3, 3]);
  assert.deepEqual(from(4), [4, 4, 4, 4]);
});

test("a step adds the first pane that the step before it lacks", () => {
  const steps = stepsOf(
    ["diagram", 0],
    ["diagram?panes=stage", 0],
    ["diagram?panes=stage,summary", 0],
    ["diagram?panes=summary", 0],
    ["diagram", 0],
  );
  const added = [1, 2, 3, 4].map((index) => addedPane(steps, index));
  assert.deepEqual(added, ["stage", "summary", undefined, undefined]);
});
