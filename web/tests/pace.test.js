import assert from "node:assert/strict";
import { test } from "node:test";
import { placeNames } from "../js/figure/moments.js";
import { Pace } from "../js/figure/pace.js";

test("a pace interpolates in both directions, and stays within its ends", () => {
  const pace = new Pace([
    [0, 0],
    [100, 2000],
    [900, 2400],
  ]);
  assert.deepEqual([0, 50, 500, 5000].map(pace.elapsedAt, pace), [0, 1000, 2200, 2400]);
  assert.deepEqual([0, 1000, 2200, 9000].map(pace.timeAfter, pace), [0, 50, 500, 900]);
  assert.deepEqual([pace.covers(899), pace.covers(900), new Pace([]).covers(0)], [true, false, false]);
});

test("the names of moments avoid each other and the end of the track", () => {
  const ticks = [5, 130, 140, 150, 395];
  const cues = ticks.map(() => ({ name: "partition" }));
  assert.deepEqual(placeNames(ticks, cues, 400), [28, null, 112, 178, 372]);
});
