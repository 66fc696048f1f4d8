import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { heightAt } from "../js/element/heights.js";
import { SKETCHES, STACKS } from "../js/element/sketch-sizes.js";

const table = readFileSync(new URL("../../tests/sketch-heights.tsv", import.meta.url), "utf8").trim();
const [[, ...widths], ...cases] = table.split("\n").map((line) => line.split("\t"));

/** Returns the heights that a bare element with these attributes reserves. */
function reserved(attributes) {
  const all = { bare: "", view: "sketch", ...attributes };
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

test("a sequence reserves the height of its poster, if time runs in the same direction there", () => {
  const all = { bare: "", view: "sequence", src: Object.keys(SKETCHES)[0] };
  const poster = { getAttribute: (name) => ({ width: 640, height: 777 })[name] };
  const el = { hasAttribute: (name) => name in all, getAttribute: (name) => all[name] ?? null, querySelector: () => poster };
  assert.equal(heightAt(el, 700), 777);
  assert.equal(heightAt(el, 350), reserved(all)[0]);
});

test("a bare figure without a view reserves the height of its default view", () => {
  for (const [src, { keepsMainPicture }] of Object.entries(SKETCHES).filter(([id, it]) => !(it.keepsMainPicture && STACKS[id])))
    assert.deepEqual(reserved({ src, view: null }), reserved({ src, view: keepsMainPicture ? "main" : "sketch" }), src);
});

test("a bare figure reserves the height of its default panes, or else that of one pane", () => {
  // A diagram whose default settings have panes, and whose panes are stacked on a phone.
  const [id, { heights, when }] = Object.entries(STACKS).find(([, it]) => it.when && it.when[1] === it.when[2] && it.heights[0] > 500);
  const [narrow, , wide] = heights;
  const plain = reserved({ src: "other", view: null });
  assert.deepEqual(reserved({ src: id, view: null }), [narrow, Math.max(wide, plain[1])]);
  for (const src of [`${id}?panes=summary`, `${id}?${when[0]}=other`]) assert.deepEqual(reserved({ src, view: null }), plain, src);
});
