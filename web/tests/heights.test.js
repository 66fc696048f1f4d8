import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { heightAt } from "../js/element/heights.js";
import { SKETCHES } from "../js/element/sketch-sizes.js";

const table = readFileSync(new URL("../../tests/sketch-heights.tsv", import.meta.url), "utf8").trim();
const [[, ...widths], ...cases] = table.split("\n").map((line) => line.split("\t"));

/** Returns the heights that a bare element with these attributes reserves. */
function reserved(attributes) {
  const all = { bare: "", ...attributes };
  const el = { hasAttribute: (name) => name in all, getAttribute: (name) => all[name] ?? null, querySelector: () => null };
  return widths.map((width) => heightAt(el, Number(width)));
}

test("a bare figure reserves the height of its sketch", () => {
  for (const [src, ...heights] of cases) assert.deepEqual(reserved({ src }), heights.map(Number), src);
});

test("the attribute opening reserves the height of the opening's sketch", () => {
  for (const [src, { opening }] of Object.entries(SKETCHES)) assert.deepEqual(reserved({ src, opening: "" }), reserved({ src: opening }));
});

test("a diagram without a sketch reserves the height of its main picture", () => {
  assert.deepEqual(reserved({ src: "other" }), reserved({ src: "other", view: "main" }));
});
