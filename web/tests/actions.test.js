import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

// The bundler defines this name.
Object.assign(globalThis, { ASSETS_PATH: "./" });
const { ACTION_IDS, DRAW, namedActions } = await import("../js/element/actions.js");

/** The id of each action. */
const recorded = readFileSync(new URL("../../tests/compatibility/actions.tsv", import.meta.url), "utf8").match(/^[^\t\n]+/gm);

/** A figure that offers every action for both targets, under a label that is of no use. */
const figure = { call: () => recorded.map((id) => ({ id, label: "Reworded", action: { kind: "set", code: id } })) };

const selected = (name) => namedActions(figure, [name]).map(({ id }) => id);

test("an id selects its action, whatever the label is", () => {
  for (const id of recorded) assert.deepEqual(selected(id), [id]);
});

test("every id is recorded", () => assert.deepEqual([DRAW, ...recorded].sort(), ACTION_IDS));

test("every action of the modules has a valid name", () => {
  const [type] = /type ActionId =[^;]*/.exec(readFileSync(new URL("../types/wire.d.ts", import.meta.url), "utf8"));
  assert.deepEqual([DRAW, ...type.match(/(?<=")[a-z-]+(?=")/g)].sort(), ACTION_IDS);
});

test("a part of an id selects nothing", () => assert.deepEqual(["show", "part"].flatMap(selected), []));
