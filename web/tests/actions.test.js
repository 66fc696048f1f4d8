import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

// The bundler defines this name.
Object.assign(globalThis, { ASSETS_PATH: "./" });
const { ACTION_IDS, DRAW, isActionAlias, namedActions } = await import("../js/element/actions.js");

/** Each action's id, and the words that selected its button in release 0.3.0. */
const recorded = readFileSync(new URL("../../tests/compatibility/actions.tsv", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"))
  .map(([id, words]) => ({ id, words: words.split(" ") }));

/** A figure that offers every action for both targets, under a label that is of no use. */
const figure = { call: () => recorded.map(({ id }) => ({ id, label: "Reworded", action: { kind: "set", code: id } })) };

const selected = (name) => namedActions(figure, [name]).map(({ id }) => id);

test("an id selects its action, whatever the label is", () => {
  for (const { id } of recorded) assert.deepEqual(selected(id), [id]);
});

test("every id is recorded", () => assert.deepEqual([DRAW, ...recorded.map(({ id }) => id)].sort(), ACTION_IDS));

test("a word of an earlier release is valid, and selects the same actions", () => {
  for (const word of new Set(recorded.flatMap(({ words }) => words))) {
    assert(ACTION_IDS.includes(word) || isActionAlias(word), word);
    const expected = recorded.filter(({ words }) => words.includes(word)).map(({ id }) => id);
    assert.deepEqual(selected(word), expected, word);
  }
});
