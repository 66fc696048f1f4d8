// Removes what mail and chat programs append to a link: tracking keys, and the rest of the sentence around it.
// crates/base/params/src/link/appended.rs applies the same rules, and tests/links.json has the cases that both must pass.
// The module repairs the values of parameters, because only the diagram can tell whether they are damaged.

import { decoded, ENDING, keyIn, Link, withoutEntities } from "../link.js";

const TRACKING =
  /[?&](?:amp;)*(?:(?:utm_|mtm_|pk_|gad_|hsa_|__hs)[^=&]*|(?:fb|g|d|tw|tt|y)clid|[gw]braid|msclkid|igshid|igsh|srsltid|mc_[ce]id|mkt_tok|_ga|_gl|_hsenc|_hsmi|_kx|ck_subscriber_id|li_fat_id|ref|ref_src|ref_url|source|spm|trk)=[^&]*/g;

/** A full-width mark, with the rest of its sentence. */
const SENTENCE = /[，、；：．。～—！？（）【】「」『』《》〈〉“”‘’…].*/s;

/** A full-width mark that may be a mistyped part of a list or a number. */
const MISTYPED = /^[，、；：．。～—]\s*[a-z0-9]/i;

/** The link's own keys whose valid values never contain a `#` or a full-width mark. */
const PLAIN_KEYS = "v t play view panes curve metric detail since fp why zoom tab task guide caption".split(" ");

/** A name or a note may end in any character, and compressed data in an underscore. */
const FREE = /^(?:amp;)*(?:names|notes|story|z)(?:=|%3D)/i;

/**
 * Returns the query and the fragment of an address as its sender wrote them.
 * @param {{ search: string, hash: string }} address
 */
export function restored({ search, hash }) {
  let query = withoutAppended(search);
  // The whole query may have been encoded again, with its separators.
  if (!query.includes("=") && query.includes("%3D")) query = query.replace(/%(?:3D|26|2B|25)/g, decodeURIComponent);
  query = withoutEntities(query);
  const pairs = query.slice(1).split("&");
  const at = hash ? -1 : pairs.findIndex(hasEncodedFragment);
  if (at < 0) return query + withoutEntities(withoutAppended(hash));
  pairs[at] = pairs[at].replace("%23", "#");
  return `?${pairs.join("&")}`;
}

/**
 * Returns the destination if a text is the address of a redirect, such as those of Safe Links, and otherwise the text.
 * crates/base/params/src/link/wrapper.rs applies the same rule.
 * @param {string} text
 * @param {number} [depth] the largest number of redirects around the link
 * @returns {string}
 */
export function unwrapped(text, depth = 4) {
  const [, query = "", fragment] = /^https?:\/\/[^?#]*\?([^#]*)(.*)/s.exec(text) ?? [];
  const pairs = query.split("&");
  const inner = pairs.map((pair) => decoded(/^(?:url|q|u)=(.*)/s.exec(pair)?.[1] ?? "")).find((value) => /^https?:\/\//.test(value));
  if (!inner || !depth || Link.of("", query).has("v")) return text;
  return unwrapped(inner.includes("#") ? inner : inner + fragment, depth - 1);
}

/** @param {string} pair */
function hasEncodedFragment(pair) {
  const [before, after] = pair.split("%23");
  return after != null && (before === "z" || PLAIN_KEYS.includes(keyIn(before)) || /^(?:story=|sweep\?)/.test(after));
}

/**
 * Returns a query or a fragment without its tracking keys and its final punctuation.
 * @param {string} part the query with its `?`, the fragment with its `#`, or ""
 */
export function withoutAppended(part) {
  const pairs = `&${part.slice(1)}`.replace(TRACKING, "").slice(1).split("&");
  const last = pairs.pop() ?? "";
  const rest = [...pairs, FREE.test(last) ? last : withoutSentence(withoutPunctuation(last))].join("&");
  return rest && part[0] + rest;
}

/** @param {string} pair */
function withoutPunctuation(pair) {
  let rest = pair;
  /** @param {string} brackets */
  const endsUnopened = ([open, close]) => rest.endsWith(close) && rest.split(close).length > rest.split(open).length;
  while (ENDING.test(rest) || ["()", "[]"].some(endsUnopened)) rest = ENDING.test(rest) ? rest.replace(ENDING, "") : rest.slice(0, -1);
  return rest;
}

/**
 * Chinese and Japanese have no spaces, so an automatic link takes in a full-width mark and the rest of the sentence.
 * @param {string} pair
 */
function withoutSentence(pair) {
  // The mark may have been encoded twice.
  const text = decoded(decoded(pair));
  const sentence = SENTENCE.exec(text);
  if (!sentence || MISTYPED.test(sentence[0])) return pair;
  const before = withoutPunctuation(text.slice(0, sentence.index));
  const isPlain = !before.includes("=") || PLAIN_KEYS.includes(keyIn(before));
  return isPlain && /[^=]$/.test(before) ? encodeURI(before).replace(/[#&+]/g, encodeURIComponent) : pair;
}
