import assert from "node:assert/strict";
import { test } from "node:test";
import { cancelFrame, scheduleFrame } from "../js/figure/frames.js";

/** @type {Map<number, FrameRequestCallback>} */
const requests = new Map();
let count = 0;
globalThis.requestAnimationFrame = (callback) => (requests.set(++count, callback), count);
globalThis.cancelAnimationFrame = (id) => void requests.delete(id);

/** Runs the callbacks of one animation frame. */
function nextFrame() {
  const callbacks = [...requests.values()];
  requests.clear();
  for (const callback of callbacks) callback(0);
}

/** @param {string} name @param {string[]} log receives the steps of the returned frame */
const loggedFrame = (name, log) => () => {
  log.push(`paint ${name}`);
  return () => void log.push(`update ${name}`);
};

test("all figures paint once before any of them updates its elements", () => {
  /** @type {string[]} */
  const log = [];
  const [a, b] = [loggedFrame("a", log), loggedFrame("b", log)];
  for (const frame of [a, b, a]) scheduleFrame(frame);
  nextFrame();
  assert.deepEqual(log, ["paint a", "paint b", "update a", "update b"]);
  assert.equal(requests.size, 0);
});

test("a cancelled frame does not run, and leaves no request", () => {
  /** @type {string[]} */
  const log = [];
  const frame = loggedFrame("a", log);
  scheduleFrame(frame);
  cancelFrame(frame);
  assert.equal(requests.size, 0);
  scheduleFrame(() => cancelFrame(frame));
  scheduleFrame(frame);
  nextFrame();
  assert.deepEqual(log, []);
});

test("a frame that schedules itself runs again in the next animation frame", () => {
  let runs = 0;
  const frame = () => void (++runs < 2 && scheduleFrame(frame));
  scheduleFrame(frame);
  nextFrame();
  assert.equal(runs, 1);
  nextFrame();
  assert.equal(runs, 2);
});

test("the error of one figure is reported, and does not stop the others", () => {
  /** @type {string[]} */
  const log = [];
  globalThis.reportError = (error) => void log.push(error.message);
  scheduleFrame(() => assert.fail("broken"));
  scheduleFrame(loggedFrame("b", log));
  nextFrame();
  assert.deepEqual(log, ["broken", "paint b", "update b"]);
});
