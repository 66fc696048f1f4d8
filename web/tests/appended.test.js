import assert from "node:assert/strict";
import { test } from "node:test";
import { storyIn, withData } from "../js/figure/fragment.js";
import { withoutAppended } from "../js/pages/appended.js";

const TAILS = [".", ")", ").", "]", "**", "%20", "%22,", "%E2%80%9D.", "?fbclid=x", ".?fbclid=x", "!&utm_source=a", "?utm_a=b&utm_c=d."];

test("punctuation and tracking keys are removed from a query and from a fragment", () => {
  for (const part of ["?n=5&mode=cp", "?t=1.5", "?q=(a*b)", "#present", "#story=abc&step=3"])
    for (const tail of ["", "_", ...TAILS]) assert.equal(withoutAppended(part + tail), part, part + tail);
  assert.equal(withoutAppended("?utm_source=a&n=5"), "?n=5");
  assert.equal(withoutAppended("?fbclid=x"), "");
});

test("names and compressed data keep their last character", () => {
  for (const part of ["", "?names=A:St.", "#story=abc_", "#lanes&z=abc_", "?q=a.&"]) assert.equal(withoutAppended(part), part);
});

test("the data in a fragment ends where other text begins", () => {
  for (const tail of TAILS) {
    assert.deepEqual(storyIn(`#story=a-_b${tail}`), { data: "a-_b", step: 1 }, tail);
    assert.deepEqual(storyIn(`#story%3Dab%26step%3D12${tail}`), { data: "ab", step: 12 }, tail);
    assert.equal(withData("id?z", `#z%3Dab${tail}`), "id?z=ab", tail);
  }
  assert.equal(storyIn("#history=ab"), null);
});
