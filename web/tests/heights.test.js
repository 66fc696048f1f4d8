import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { viewOf } from "../js/element/attributes.js";
import { controlsHeight, heightAt } from "../js/element/heights.js";
import { EXAMPLES, SKETCHES, STACKS } from "../js/element/sketch-sizes.js";

const table = readFileSync(new URL("../../tests/sketch-heights.tsv", import.meta.url), "utf8").trim();
const [[, ...widths], ...cases] = table.split("\n").map((line) => line.split("\t"));

/** Returns a bare element with these attributes. */
function element(attributes) {
  const all = { bare: "", view: "sketch", ...attributes };
  return { hasAttribute: (name) => name in all, getAttribute: (name) => all[name] ?? null, querySelector: () => null };
}

const reserved = (attributes) => widths.map((width) => heightAt(element(attributes), Number(width)));

test("a bare figure reserves the height of its sketch", () => {
  for (const [src, ...heights] of cases) assert.deepEqual(reserved({ src }), heights.map(Number), src);
});

test("a link with its own script has the sizes of the start only with the attribute opening", () => {
  for (const id of Object.keys(SKETCHES)) {
    assert.deepEqual(reserved({ src: `${id}?ev=xA@1`, opening: "" }), reserved({ src: id }), id);
    assert.deepEqual(reserved({ src: `${id}?ev=xA@1` }), reserved({ src: `${id}?v=2` }), id);
  }
});

test("the panes of a start do not replace the sketch of a bare figure, but those of its author do", () => {
  const hasBoth = ([id, { keepsMainPicture }]) => !keepsMainPicture && EXAMPLES[id][""].actors && EXAMPLES[id][""].stack;
  const [id] = Object.entries(SKETCHES).find(hasBoth);
  assert.equal(viewOf(element({ src: id, view: null })), "sketch");
  assert.equal(viewOf(element({ src: `${id}?panes=summary`, view: null })), undefined);
});

test("a bare figure reserves the height of its start's panes", () => {
  // The real starts fit a phone, so they need no more than the usual height.
  STACKS.tall = { heights: [400, 400, 300] };
  EXAMPLES.tall = { "": { stack: [530, 530, 270] } };
  assert.equal(reserved({ src: "tall", view: null })[0], 530);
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
  for (const [id, { keepsMainPicture }] of Object.entries(SKETCHES).filter(([id, it]) => !(it.keepsMainPicture && STACKS[id]))) {
    const src = `${id}?v=2`;
    assert.deepEqual(reserved({ src, view: null }), reserved({ src, view: keepsMainPicture ? "main" : "sketch" }), src);
  }
});

test("a bare figure reserves the height of its default panes, or else that of one pane", () => {
  // A diagram whose default settings have panes, and whose panes are stacked on a phone.
  const [id, heights, when] = ["stacked", [530, 530, 270], ["kind", "panes", "panes"]];
  STACKS[id] = { heights, when };
  EXAMPLES[id] = { "": {} };
  const [narrow, , wide] = heights;
  const plain = reserved({ src: "other", view: null });
  assert.deepEqual(reserved({ src: `${id}?v=2`, view: null }), [narrow, Math.max(wide, plain[1])]);
  for (const src of [`${id}?panes=summary`, `${id}?v=2&${when[0]}=other`]) assert.deepEqual(reserved({ src, view: null }), plain, src);
});

test("a bare figure reserves one row for up to three controls, and stacks them on a phone", () => {
  const rows = (attributes, width) =>
    /(\d+)\*.* (\d+)px\)$/
      .exec(controlsHeight(element({ src: "other", view: "main", ...attributes }), width))
      .slice(1)
      .join();
  const params = "mode,lat:Distance to the replica,loss";
  assert.deepEqual([rows({ params }, 700), rows({ params }, 500), rows({ params }, 360)], ["1,24", "2,48", "4,72"]);
  assert.equal(rows({ params, transport: "play" }, 700), "2,24");
  assert.equal(rows({ params, view: "sketch" }, 700), "2,24");
  assert.deepEqual([rows({ actions: "heal" }, 700), rows({ actions: "heal" }, 360)], ["1,24", "2,0"]);
  assert.equal(rows({ params: "none" }, 360), "1,0");
});
