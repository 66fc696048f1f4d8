import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { readRanges } from "../js/element/ranges.js";
import { scaleOf } from "../js/figure/slider-scale.js";

/** @type {any[]} some parameters of the cases' link, each with its value */
const SPECS = [
  { id: "mode", kind: "choice" },
  { id: "seed", kind: "seed" },
  { id: "r", kind: "count", min: 1, max: 9, step: 1, scale: "linear", raw: 2, text: "2" },
  { id: "lat", kind: "duration", min: 1e3, max: 5e5, step: 1e3, scale: "log", raw: 2e4, text: "20ms" },
  { id: "loss", kind: "share", min: 0, max: 5e5, range_max: 1e6, step: 1e4, scale: "linear", raw: 0, text: "0%" },
  { id: "rate", kind: "rate", min: 100, max: 1e5, step: 1e3, scale: "log", raw: 1e4, text: "10" },
];

/** @param {string} text */
const read = (text) => readRanges(text, { specs: SPECS, slider_names: { slowness: ["lat"] } }, SPECS);

/** @param {any} range a range whose slider's values are returned */
function stops(range) {
  const { ends, valueAt } = scaleOf(range);
  return Array.from({ length: (ends.max - ends.min) / ends.step + 1 }, (_, index) => valueAt(ends.min + index * ends.step));
}

test("ranges follow the same rules as in a book", () => {
  for (const [text, mistake] of JSON.parse(readFileSync(new URL("../../tests/ranges.json", import.meta.url), "utf8")).cases) {
    const found = read(text).mistakes.join();
    assert.ok(mistake ? found.includes(mistake) : !found, `${text}: ${found}`);
  }
});

test("an invalid range does not affect the others", () => {
  assert.deepEqual([...read("lat:9..1,r:1..5").ranges.keys()], ["r"]);
});

test("an author's step is exact, and makes the slider linear", () => {
  assert.deepEqual(stops(read("lat:5..65/20").ranges.get("lat")), [5e3, 25e3, 45e3, 65e3]);
  assert.equal(stops(read("lat:1..500/1").ranges.get("lat")).length, 500);
});

test("without a step, a slider stays logarithmic and reaches both ends", () => {
  const values = stops(read("lat:1..124").ranges.get("lat"));
  assert.deepEqual([values[0], values[50], values[100]], [1e3, 11e3, 124e3]);
});

test("a linear slider has round values between its exact ends", () => {
  const values = stops({ min: 1e4, max: 60.2e6, step: 1e3, scale: "linear" });
  assert.deepEqual([...values.slice(0, 3), ...values.slice(-2)], [1e4, 1e6, 2e6, 60e6, 60.2e6]);
  assert.deepEqual(stops({ min: 3, max: 9, step: 2, scale: "linear" }), [3, 5, 7, 9]);
});

test("a slider name selects the slider that the run has", () => {
  const slider = { ...SPECS[3], when: ["mode", "fast"] };
  const specs = [{ ...SPECS[0], text: "slow" }, slider, { ...slider, id: "delay", when: ["mode", "slow"] }];
  const schema = { specs, slider_names: { slowness: ["lat", "delay"] } };
  assert.deepEqual([...readRanges("slowness:1..100", schema, specs).ranges.keys()], ["delay"]);
  assert.match(read("slowness:1..100,lat:1..50").mistakes.join(), /lat has two ranges/);
  assert.match(read("slownes:1..100").mistakes.join(), /did you mean "slowness"\?$/);
});
