// The attribute `opening`, which shows the run, the moment and the view of the diagram's fixed opening example.

import { withKey } from "./attributes.js";
import { keyIn, overridden, queryOf } from "./overrides.js";

/** The keys that mark a link as a complete run: the format's version, and compressed settings. */
const COMPLETE_RUN_KEYS = ["v", "z"];

/**
 * Completes a link with those keys of the opening that it does not set. crates/content/content/src/lessons/opening.rs follows the
 * same rule. A complete run leaves out the keys that have their default values, so it stays unchanged.
 * @param {string} link
 * @param {string | undefined} opening the link to the opening of the same diagram
 * @param {boolean} autoplay true if the figure plays by itself, and so starts at the beginning of the run
 */
export function withOpening(link, opening, autoplay) {
  const keys = queryOf(link).split("&").map(keyIn);
  if (!opening || COMPLETE_RUN_KEYS.some((key) => keys.includes(key))) return link;
  return overridden(autoplay || keys.includes("play") ? withKey(opening, "t", null) : opening, queryOf(link));
}
