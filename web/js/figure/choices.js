// The choices that a figure offers in its menus.

import { isPartial } from "../site/addresses.js";

/**
 * Returns the choices for a target, except those that open a page which the site lacks.
 * @param {Pick<import("./figure.js").Figure, "call">} figure
 * @param {string} target an object, or "" for the whole figure
 */
export function choicesFor(figure, target) {
  return (figure.call("menu", target) ?? []).filter(({ action }) => !isPartial || action.kind !== "open");
}
