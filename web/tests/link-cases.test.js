// The cases in tests/links.json, which the Rust code must pass too.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { register } from "node:module";
import { test } from "node:test";
import { storyIn } from "../js/figure/fragment.js";
import { Link } from "../js/link.js";
import { restored, unwrapped } from "../js/pages/appended.js";

// The scripts for stories import fragment.js through shell.js, whose other exports need a browser.
register('data:text/javascript,export const resolve = (name, context, next) => next(name.replace("shell.js", "fragment.js"), context);');
const { decodeStory, encodeStory } = await import("../js/story/story-link.js");

const cases = JSON.parse(readFileSync(new URL("../../tests/links.json", import.meta.url), "utf8"));
const endings = [...cases.endings, ...cases.sentenceEndings];

/** @param {string} received @param {string} sent */
const assertRestored = (received, sent) => assert.equal(restored(new URL(received, "https://example.org/")), sent, received);

test("tracking keys are removed", () => {
  for (const key of cases.trackingKeys) assertRestored(`?${key}=a&v=1&n=5?${key}=b`, "?v=1&n=5");
});

test("an address is restored without its diagram", () => {
  for (const ending of endings) for (const sent of ["?v=1&t=1.5", "?v=1&play", "?v=1&view=lanes"]) assertRestored(sent + ending, sent);
  for (const [received, sent] of cases.addresses) assertRestored(received, sent);
  for (const address of cases.intact) assertRestored(address, address);
  assertRestored("?v=1&z%23z=abc", "?v=1&z#z=abc");
});

test("a key that was read as an HTML entity is restored", () => {
  for (const [received, sent] of cases.entities) {
    assertRestored(received, sent);
    assert.equal(String(new Link(received)), sent);
  }
  for (const address of cases.intact) assert.equal(String(new Link(address)), address);
  assertRestored("?embed¶ms=r,w#sweep?seeds=4∂=none", "?embed&params=r,w#sweep?seeds=4&part=none");
});

test("the link inside a redirect is found", () => {
  for (const [received, sent] of cases.redirects) assert.equal(unwrapped(received), sent);
});

test("keys override a link", () => {
  for (const [link, overrides, query] of cases.overrides) assert.equal(new Link(link).overridden(overrides).query, query);
});

test("the command's link to a story is read and written again", async () => {
  for (const { fragment, story } of cases.stories) {
    for (const data of [await encodeStory(story), ...["", ...endings].map((ending) => storyIn(fragment + ending).data)])
      assert.deepEqual(JSON.parse(JSON.stringify({ v: 2, ...(await decodeStory(data)) })), story);
  }
});

test("a linked story has the limits of the command", async () => {
  const { steps, bytes } = cases.storyLimits;
  const step = { link: "example", at: 0, highlight: [], caption: "A step." };
  const encoded = (title, count) => encodeStory({ title: "a".repeat(title), steps: Array(count).fill(step) });
  await decodeStory(await encoded(1, steps));
  await decodeStory(await encoded(bytes - 300, 1));
  await assert.rejects(encoded(1, steps + 1));
  await assert.rejects(encoded(bytes, 1));
});
