// The links in a stored story keep the meaning that they had when the story was stored.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";

// The module imports others that expect a page.
Object.assign(globalThis, { ASSETS_PATH: "assets/", matchMedia: () => ({}), document: {} });
const { decodeStory, encodeStory } = await import("../js/story/story-link.js");

const LINKS = ["demo", "demo?mode=cp", "demo?v=1&n=3", "demo?v=2&n=3"];
const MIGRATED = ["demo?v=1", "demo?v=1&mode=cp", "demo?v=1&n=3", "demo?v=2&n=3"];
const story = { title: "Stored", steps: LINKS.map((link) => ({ link, at: 0, highlight: [], caption: "A step." })) };

const linksOf = ({ steps }) => steps.map(({ link }) => link);
const linkData = (v) => deflateSync(JSON.stringify({ v, ...story })).toString("base64url");

test("only a story link of version 1 gets v=1", async () => {
  assert.deepEqual(linksOf(await decodeStory(linkData(1))), MIGRATED);
  assert.deepEqual(linksOf(await decodeStory(await encodeStory(story))), LINKS);
  await assert.rejects(decodeStory(linkData(3)), /newer version/);
});
