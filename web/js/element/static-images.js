// Finds the site's static image of a link's run. crates/site/src/catalogue.rs lists each image under every link that
// people write for its run, together with the image's moment and view.

import { Link } from "../link.js";

/** The keys that select neither another run nor other panes. */
const DISPLAY_KEYS = ["t", "play", "view", "zoom", "fp", "scenario"];

/**
 * Returns the path of an image of the link's run, and the link that the image shows. Of several images, it prefers one with
 * the link's moment and view.
 * @param {Record<string, string>} images the images' paths by their links
 * @param {Link} link
 */
export function findImage(images, link) {
  const run = link.without(...DISPLAY_KEYS);
  const all = Object.entries(images).map(([text, path]) => ({ path, link: new Link(text) }));
  const found = all.filter((image) => image.link.diagram === link.diagram && run.equals(image.link.without(...DISPLAY_KEYS)));
  const hasView = (/** @type {Link} */ shown) => !link.has("view") || link.get("view") === shown.get("view");
  return found.find((image) => hasMoment(image.link, link) && hasView(image.link)) ?? found[0];
}

/**
 * Returns true if an image has the moment at which a link opens. A link without a time opens at its example's moment.
 * @param {Link} shown the link of an image of the same run
 * @param {Link} link
 */
export const hasMoment = (shown, link) => !link.has("t") || parseFloat(link.get("t") ?? "") === parseFloat(shown.get("t") ?? "");
