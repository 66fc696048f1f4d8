// Compresses long settings, stories, scenarios and histories for the fragment of an address.

import { PAIR_MAX } from "./shell.js";
import { keyIn, Link } from "../link.js";

/**
 * Compresses the long settings of a link or an address into its fragment.
 * @param {string | Link} text
 * @returns {Promise<string>}
 */
export async function packed(text) {
  const link = new Link(text);
  const long = link.pairs.filter((pair) => pair.length > PAIR_MAX);
  if (!long.length) return String(link);
  return `${link.without(...long.map(keyIn)).with({ z: true })}#z=${await compressed(long.join("&"), "deflate", "&")}`;
}

/**
 * Compresses a text, and returns the bytes as base64url without padding. The result ends in a letter or a
 * digit, because Markdown and chat programs leave final punctuation out of a link.
 * @param {string} text
 * @param {CompressionFormat} format
 * @param {string} filler a character that the text's reader ignores at its end; it is appended to change the ending
 * @returns {Promise<string>}
 */
export async function compressed(text, format, filler) {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(format));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const data = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return /[-_]$/.test(data) ? compressed(text + filler, format, filler) : data;
}

/**
 * Decompresses data whose final `-` or `_` may be punctuation that a chat program has added to the link.
 * @param {string} data
 * @param {number} bytesMax
 * @param {number} [spare] the number of characters that may still be dropped
 * @returns {Promise<string | null>} null if the text is too large
 */
export const decompressed = (data, bytesMax, spare = 3) =>
  inflated(data, bytesMax).catch((error) =>
    spare && /[-_]$/.test(data) ? decompressed(data.slice(0, -1), bytesMax, spare - 1) : Promise.reject(error),
  );

/**
 * Decompresses a text, and stops as soon as it exceeds the limit.
 * @param {string} data
 * @param {number} bytesMax
 * @returns {Promise<string | null>} null if the text is too large
 */
async function inflated(data, bytesMax) {
  if (data.length > 2 * bytesMax) return null;
  const bytes = Uint8Array.from(atob(data.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
  const chunks = [];
  let size = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    chunks.push(chunk.value);
    size += chunk.value.length;
    if (size > bytesMax) return reader.cancel().then(() => null);
  }
  return new Blob(chunks).text();
}
