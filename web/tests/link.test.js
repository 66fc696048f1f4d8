import assert from "node:assert/strict";
import { test } from "node:test";
import { Link } from "../js/link.js";

test("a link keeps its text", () => {
  for (const text of ["", "example", "?n=5", "example?N=%35&amp;q=a?b&&loss=2%&", "https://example.org/example/?n=5#sweep?seeds=4"])
    assert.equal(String(new Link(text)), text);
  assert.equal(String(Link.of("example", "?n=5")), "example?n=5");
  assert.equal(String(Link.of("example")), "example");
});

test("a link has a diagram, a query and a fragment", () => {
  for (const path of ["example", "/site/example/", "https://example.org/example/index.html"]) {
    const { diagram, query, search, fragment } = new Link(`${path}?loss=2%&q=%2A#sweep?seeds=4`);
    assert.deepEqual([diagram, query, search, fragment], ["example", "loss=2%&q=%2A", "?loss=2%25&q=%2A", "#sweep?seeds=4"]);
  }
  assert.equal(new Link("example").search, "");
});

test("keys are read as the module reads them", () => {
  const link = new Link("example?n=3&amp;N=4&play&names=A:New+York&q=a=b");
  assert.deepEqual(
    ["n", "play", "names", "q", "t"].map((key) => link.get(key)),
    ["4", "", "A:New York", "a=b", null],
  );
  assert.deepEqual([link.has("play"), link.has("t")], [true, false]);
});

test("new values replace old ones, and the original stays", () => {
  const link = new Link("example?T=1&loss=2%&view=lanes#help");
  assert.equal(String(link.with({ t: 0, view: null, play: true, zoom: false, ev: "" })), "example?loss=2%&t=0&play&ev=#help");
  assert.equal(String(link.without("t", "loss", "view")), "example#help");
  assert.equal(String(link), "example?T=1&loss=2%&view=lanes#help");
  assert.equal(String(new Link("example").with({ names: "A:R&D #1,B:b" })), "example?names=A:R%26D%20%231,B:b");
});

test("an ampersand protects a last value that ends in punctuation", () => {
  assert.equal(String(new Link("example?names=A:Jr.&t=1").without("t")), "example?names=A:Jr.&");
  assert.equal(String(new Link("example?t=1&names=A:Jr.&").without("t")), "example?names=A:Jr.&");
  assert.equal(String(new Link("example").with({ names: "A:Jr." })), "example?names=A:Jr.&");
  assert.equal(String(new Link("example?t=1&n=5.").without("t")), "example?n=5.");
});

test("an override removes the fingerprint, and other interventions remove their scenario and notes", () => {
  const link = new Link("example?v=2&ev=a&notes=b&scenario=c&fp=d");
  assert.equal(String(link.overridden("n=3")), "example?v=2&ev=a&notes=b&scenario=c&n=3");
  assert.equal(String(link.overridden("ev=e")), "example?v=2&ev=e");
});

test("a stored link without a version has version 1", () => {
  const stored = ["example", "example?n=3", "example?n=3&amp;v=2", "example#help"].map((text) => String(Link.stored(text)));
  assert.deepEqual(stored, ["example?v=1", "example?v=1&n=3", "example?n=3&amp;v=2", "example?v=1#help"]);
  assert.deepEqual([new Link("example?view=v").version, Link.stored("example").version, new Link("example?V=2").version], [null, 1, 2]);
});

test("equal links may differ in order and in escapes", () => {
  const link = new Link("example?v=2&names=A:New+York&n=3");
  assert.ok(link.equals("example?n=3&names=A%3ANew%20York&v=2&"));
  for (const other of [link.without("v"), link.with({ n: 4 }), link.with({ t: 1 }), Link.of("other", link.query)])
    assert.ok(!link.equals(other), String(other));
});
