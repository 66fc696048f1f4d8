import assert from "node:assert/strict";
import { test } from "node:test";
import { Glide } from "../js/figure/glide.js";

/** @param {number} step */
function restingAt(step) {
  const glide = new Glide();
  assert.equal(glide.advance(step, 16), false);
  return glide;
}

test("the picture trails one step in either direction, and then rests on the whole step", () => {
  for (const direction of [1, -1]) {
    const [glide, step] = [restingAt(5), 5 + direction];
    const lags = [0, 200, 200].map((elapsed) => glide.advance(step, elapsed) && glide.steps);
    assert.deepEqual(lags, [direction, direction / 4, 0]);
    assert.deepEqual([glide.isMoving, glide.advance(step, 16)], [false, false]);
  }
});

test("quick steps never leave the picture more than one step behind", () => {
  const glide = restingAt(0);
  for (const step of [1, 2, 3]) glide.advance(step, 0);
  assert.equal(glide.steps, 1);
});

test("a longer seek ends a glide", () => {
  const glide = restingAt(0);
  glide.advance(1, 16);
  assert.deepEqual([glide.advance(9, 16), glide.steps, glide.isMoving], [true, 0, false]);
});

test("a change of settings is shown gradually", () => {
  const glide = restingAt(0);
  glide.beginChange();
  const shares = [0, 400, 400].map((elapsed) => glide.advance(0, elapsed) && glide.change);
  assert.deepEqual(shares, [1, 0.5, 0]);
});

test("without motion, the picture arrives at once", () => {
  const glide = restingAt(0);
  glide.beginChange();
  glide.advance(1, Infinity);
  assert.deepEqual([glide.steps, glide.change, glide.isMoving], [0, 0, false]);
});
