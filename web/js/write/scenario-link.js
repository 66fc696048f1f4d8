// The link that opens a scenario in the editor.
//
// The link is `write/#scenario=DATA`. DATA is JSON, compressed with zlib and written in base64url. Shared links store
// this form, so it must stay readable.

import { compressed, decompressed } from "../figure/compression.js";
import { parsed } from "../story/story-link.js";
import { Link } from "../link.js";
import { tr } from "../i18n.js";

/** @typedef {{ text: string, run?: string }} LinkedScenario `run` is the compiled link, which an invalid text lacks. */

/** In version 1, a link without `v` is read as `v=1`, both in `run` and in the first line of `text`. */
const VERSION = 2;

/** The largest size of the JSON. It holds the longest valid text, even if JSON escapes every character, and its run. */
const BYTES_MAX = 512 * 1024;

/**
 * Returns the fragment that opens a scenario, or "" if the text is too large.
 * @param {LinkedScenario} scenario
 */
export async function fragmentOf({ text, run }) {
  const json = JSON.stringify({ v: VERSION, text, run });
  return new Blob([json]).size > BYTES_MAX ? "" : `#scenario=${await compressed(json, "deflate", " ")}`;
}

/**
 * Reads the scenario that a fragment holds or names.
 * @param {string} hash
 * @param {{ id: string, script: string, run?: string }[]} examples
 * @param {(text: string) => Promise<string>} migrate converts a text that an earlier release has stored
 * @returns {Promise<LinkedScenario | null>} null if the fragment is not about a scenario
 * @throws {Error} if the link is damaged
 */
export async function scenarioIn(hash, examples, migrate) {
  // Chat programs append text to a link, and some encode its `=`.
  const [, key, data] = /^#(scenario|example)(?:=|%3[Dd])([\w-]*)/.exec(hash) ?? [];
  if (!key) return null;
  if (key === "example") {
    const example = examples.find(({ id }) => id === data);
    if (!example) throw new Error(tr("The link names an example that does not exist."));
    return { text: example.script, run: example.run };
  }
  const { v, text, run } = parsed((await decompressed(data, BYTES_MAX).catch(() => null)) ?? "") ?? {};
  if (v > VERSION) throw new Error(tr("The link was made with a newer version of Bivalent."));
  if (![1, VERSION].includes(v) || typeof text !== "string") throw new Error(tr("The link is incomplete or damaged. Ask for it again."));
  const link = typeof run === "string" ? run : undefined;
  return v === 1 ? { text: await migrate(text), run: link && String(Link.stored(link)) } : { text, run: link };
}
