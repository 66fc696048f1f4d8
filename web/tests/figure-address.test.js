import assert from "node:assert/strict";
import { test } from "node:test";

globalThis.ASSETS_PATH = "./assets/test/";
const { addressWith, requestIn } = await import("../js/element/figure-address.js");

test("an address keeps the page's own keys, and replaces an earlier figure and the fragment", () => {
  const page = "https://example.org/one.html?page=3&bivalent=old&bivalent.r=1#section";
  const address = addressWith(page, "fig-cap", { lat: "120ms", loss: "2%", t: null });
  assert.equal(address, "https://example.org/one.html?page=3&bivalent=fig-cap&bivalent.lat=120ms&bivalent.loss=2%25");
});

test("names and values survive the address", () => {
  const settings = { ev: "pAB@1,h@2", in: "a&b=c#d", empty: "" };
  const request = requestIn(addressWith("https://example.org/", "图 #1.a/2", settings));
  assert.deepEqual(request, { name: "图 #1.a", run: 2, settings: Object.entries(settings) });
});

test("an address without a figure asks for nothing", () => {
  for (const rest of ["", "?bivalent=", "?bivalent.lat=1ms", "#bivalent=fig-cap"]) assert.equal(requestIn(`one.html${rest}`), null, rest);
  assert.deepEqual(requestIn("one.html?bivalent=%E0%A4%A"), { name: "\uFFFD%A", run: 0, settings: [] });
});
