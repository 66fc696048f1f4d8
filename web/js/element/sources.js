// The links that an element opens for its attributes `src` and `against`. The module resolves them.

import { hasOnlyKeys, hasTwoFigures, isOn, linkIn, performs, sourceOf, viewOf, writtenKey } from "./attributes.js";
import { hasStory } from "./story-source.js";
import { withOwnTimes } from "../figure/scenario-text.js";
import { Link } from "../link.js";

/**
 * Returns the links of the first and the second run. A figure with an observer applies a list of keys itself.
 * @param {Element} el
 * @param {Awaited<ReturnType<typeof import("./loading.js").load>>} loaded
 */
export function linksToOpen(el, { Player, secondLink, withOpening }) {
  // A story has its own run.
  const placed = (/** @type {Link} */ link) => (isOn(el, "opening") && !hasStory(el) ? withOpening(String(link)) : String(link));
  const timed = (/** @type {string} */ link) => (performs(el) ? link : withOwnTimes(Player, link));
  const [first, against] = [timed(placed(sourceOf(el))), el.getAttribute("against") ?? ""];
  if (!hasOnlyKeys(against)) return [first, against && timed(placed(linkIn(against)))];
  // Without a checksum, the keys are no edit of a scenario.
  if (!hasTwoFigures(el)) return [first, performs(el) ? against : `${against.trim()}&fp=`];
  // The second link has the keys that the first inherits. Panes would replace its sketch, and a moment would delay its playback.
  const unwanted = [...(viewOf(el) === "sketch" ? ["panes"] : []), ...(isOn(el, "autoplay") && !isOn(el, "bare") ? ["t"] : [])];
  const inherited = unwanted.filter((key) => writtenKey(el, key) == null && !Link.of("", against).has(key));
  return [first, String(new Link(secondLink(first, against)).without(...inherited))];
}
