import assert from "node:assert/strict";
import { test } from "node:test";
import { withOpening } from "../js/element/opening.js";

const OPENING = "demo?v=1&mode=ap&ev=pCD@0.85&t=1.42";

test("the keys of a link replace those of the opening", () => {
  assert.equal(withOpening("demo", OPENING, false), OPENING);
  assert.equal(withOpening("demo?mode=cp&T=1&names=A:Oslo", OPENING, false), "demo?v=1&ev=pCD@0.85&mode=cp&T=1&names=A:Oslo");
});

test("a figure that plays by itself does not take the opening's moment", () => {
  assert.equal(withOpening("demo", OPENING, true), "demo?v=1&mode=ap&ev=pCD@0.85");
  assert.equal(withOpening("demo?play", OPENING, false), "demo?v=1&mode=ap&ev=pCD@0.85&play");
});

test("a complete run and an unknown diagram stay unchanged", () => {
  for (const link of ["demo?v=1&mode=cp", "demo?z=eJwr"]) assert.equal(withOpening(link, OPENING, false), link);
  assert.equal(withOpening("nowhere", undefined, false), "nowhere");
});
