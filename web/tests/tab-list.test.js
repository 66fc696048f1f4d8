import assert from "node:assert/strict";
import { test } from "node:test";
import { positionAfter } from "../js/figure/tab-list.js";

/** @param {any} event @param {number} from */
const after = (event, from) => positionAfter(event, { from, count: 3, keys: ["ArrowLeft", "ArrowRight"] });

test("the arrow keys go round the tabs, and Home and End go to their ends", () => {
  const keys = ["ArrowLeft", "ArrowRight", "Home", "End", "ArrowDown"];
  const positions = (/** @type {number} */ from) => keys.map((key) => after({ key }, from));
  assert.deepEqual(positions(0), [2, 1, 0, 2, undefined]);
  assert.deepEqual(positions(2), [1, 0, 0, 2, undefined]);
});

test("a key with a modifier is left to the browser", () => {
  for (const modifier of ["altKey", "ctrlKey", "metaKey", "shiftKey"])
    assert.equal(after({ key: "ArrowLeft", [modifier]: true }, 1), undefined);
});
