import assert from "node:assert/strict";
import { test } from "node:test";
import { withOpening } from "../js/element/opening.js";

const OPENING = "cap?v=1&mode=ap&ev=pCD@0.85&t=1.42";

test("the keys of a link replace those of the opening", () => {
  assert.equal(withOpening("cap", OPENING, false), OPENING);
  assert.equal(withOpening("cap?mode=cp&T=1&names=A:Oslo", OPENING, false), "cap?v=1&ev=pCD@0.85&mode=cp&T=1&names=A:Oslo");
});

test("a figure that plays by itself does not take the opening's moment", () => {
  assert.equal(withOpening("cap", OPENING, true), "cap?v=1&mode=ap&ev=pCD@0.85");
  assert.equal(withOpening("cap?play", OPENING, false), "cap?v=1&mode=ap&ev=pCD@0.85&play");
});

test("a complete run and an unknown diagram stay unchanged", () => {
  for (const link of ["cap?v=1&mode=cp", "cap?z=eJwr"]) assert.equal(withOpening(link, OPENING, false), link);
  assert.equal(withOpening("nowhere", undefined, false), "nowhere");
});
