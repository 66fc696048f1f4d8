// A link that holds a short history and its options, in the fragment: `#model=…&init=…&isolation=…&history=…`.

import { compressed } from "../figure/compression.js";
import { tr } from "../i18n.js";

/** The largest number of characters in a link. Chat programs and mail clients cut longer links. */
const LINK_MAX = 8000;

/**
 * Returns the link to a history, or null if the history is too long for a link.
 * @param {string} history
 * @param {import("./options.js").Options} options
 */
export async function linkTo(history, options) {
  const keys = new URLSearchParams({ ...options, history: await compressed(history, "deflate-raw", "\n") });
  const link = `${location.origin}${location.pathname}#${keys}`;
  return link.length <= LINK_MAX ? link : null;
}

/**
 * Reads the history in a fragment. Throws if it is damaged.
 * @param {URLSearchParams} keys
 */
export async function readLink(keys) {
  const packed = keys.get("history") ?? "";
  if (packed.length > LINK_MAX) throw new RangeError(tr("the link is too long"));
  const binary = atob(packed.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  return new File([await new Response(stream).arrayBuffer()], tr("the history in the link"));
}
