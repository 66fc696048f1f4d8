// Looks up the sizes of the example that a link starts from, so that a figure can reserve its height before its module has
// loaded. They never affect the run, which only the module resolves.

import { EXAMPLES } from "./sketch-sizes.js";
import { Link } from "../link.js";

/**
 * Returns the sizes of a link's example, or undefined if the link has none.
 * @param {Link} link
 * @param {boolean} [isOnStart] true if the attribute `opening` puts the link's own script on top of the start
 */
export function exampleSizes(link, isOnStart = false) {
  const [known, keys] = [EXAMPLES[link.diagram], new Map(link.entries)];
  const named = keys.get("example");
  if (!known || named === "none") return undefined;
  if (named != null) return known[`example=${named}`] ?? known[""];
  if (keys.has("v") || keys.has("z") || (keys.has("ev") && !isOnStart)) return undefined;
  return [...keys].map((pair) => known[pair.join("=")]).find(Boolean) ?? known[""];
}

/**
 * Returns the keys that affect a height, and that a link takes from its example. A permalink takes no view, and neither does
 * a link that chooses panes.
 * @param {Link} link
 * @param {ReturnType<typeof exampleSizes>} example
 */
export function inheritedKeys(link, example) {
  const keys = Link.of("", example?.keys);
  return new Map((link.has("v") || link.get("panes") ? keys.without("view") : keys).entries);
}
