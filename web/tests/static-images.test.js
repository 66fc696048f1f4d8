import assert from "node:assert/strict";
import { test } from "node:test";
import { findImage, hasMoment } from "../js/element/static-images.js";
import { Link } from "../js/link.js";

const IMAGES = {
  "demo?t=1.5": "demo/default.svg",
  "demo?example=late&t=2&view=lanes": "demo/stills/late.svg",
  "demo?v=2&example=first&t=1.5": "demo/stills/first.svg",
  "demo?v=2&loss=2%25&n=3&t=1": "demo/stills/early.svg",
  "demo?v=2&loss=2%25&n=3&t=2&view=lanes": "demo/stills/late.svg",
};

const pathOf = (link) => findImage(IMAGES, new Link(link))?.path;

test("an id, an example and a permalink find their images", () => {
  assert.equal(pathOf("demo"), "demo/default.svg");
  assert.equal(pathOf("demo?example=late&play"), "demo/stills/late.svg");
  assert.equal(pathOf("demo?v=2&example=first&t=1.5&fp=abc"), "demo/stills/first.svg");
  assert.equal(pathOf("demo?n=3&v=2&loss=2%&t=2"), "demo/stills/late.svg");
});

test("a link with other keys or another version has no image", () => {
  for (const query of ["v=1", "v=2", "example=none", "ev=", "panes=summary", "example=late&n=5", "n=3&loss=2%", "v=1&n=3&loss=2%"])
    assert.equal(pathOf(`demo?${query}`), undefined, query);
  assert.equal(pathOf("other"), undefined);
});

test("an image of another moment is not exact", () => {
  const found = ["demo", "demo?t=1.50", "demo?t=1"].map((link) => hasMoment(new Link("demo?t=1.5"), new Link(link)));
  assert.deepEqual(found, [true, true, false]);
});
