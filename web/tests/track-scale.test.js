import assert from "node:assert/strict";
import { test } from "node:test";
import { TrackScale } from "../js/figure/track-scale.js";

const SECOND = 1e6;

test("the story fills the track, and the ends of the track are those of the run", () => {
  const scale = new TrackScale([0, 60 * SECOND], [4 * SECOND, 5 * SECOND]);
  assert.ok(scale.shareOf(5 * SECOND) - scale.shareOf(4 * SECOND) > 0.85);
  assert.deepEqual([scale.timeAt(scale.min), scale.timeAt(scale.max)], [0, 60 * SECOND]);
  assert.equal(scale.positionOf(4.5 * SECOND), 4.5 * SECOND);
  for (let position = scale.min; position <= scale.max; position += 1000) assert.equal(scale.positionOf(scale.timeAt(position)), position);
  const isBeyond = (/** @type {number} */ seconds) => scale.isBeyondStory(seconds * SECOND);
  assert.deepEqual([0, 2, 4.5, 30, 60].map(isBeyond), [false, true, false, true, false]);
});

test("a run without a story, or one that its story fills, has an even scale", () => {
  /** @type {([number, number] | null)[]} */
  const stories = [null, [SECOND, SECOND], [3 * SECOND, 4 * SECOND], [1000, 3 * SECOND]];
  for (const story of stories) {
    const scale = new TrackScale([0, 2 * SECOND], story);
    assert.deepEqual([scale.min, scale.max, scale.shareOf(SECOND / 2)], [0, 2 * SECOND, 0.25]);
  }
  assert.equal(new TrackScale([0, 0], null).shareOf(0), 0);
});
