// Selects the buttons that the attribute `actions` names.

import { choicesFor } from "../figure/choices.js";

/** @import { Choice } from "../../types/page.d.ts" */
/** @import { ActionId } from "../../types/wire.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/** @type {ActionId[]} */
const IDS = [
  "add-cache",
  "clear-quorums",
  "clear-selection",
  "deliver-randomly",
  "drop-packet",
  "end-outage",
  "go-to-result",
  "heal",
  "hide-alternatives",
  "let-adversary-play",
  "open-counterexample",
  "partition",
  "remove-service",
  "restore-properties",
  "return-to-map",
  "run-example",
  "search-seeds",
  "set-load",
  "show-alternatives",
  "show-inversion",
  "show-less",
  "show-more",
  "start-outage",
  "switch-off",
  "switch-on",
  "take-shortest-path",
];

/** The name of the button that lets the reader draw a partition, which is not an action. */
export const DRAW = "draw";

/** The names that an error message offers for the attribute. */
export const ACTION_IDS = [DRAW, ...IDS].sort();

/**
 * Returns the actions on the whole figure whose ids are among the names.
 * @param {Pick<Figure, "call">} figure
 * @param {string[]} names
 * @returns {Choice[]}
 */
export function namedActions(figure, names) {
  /** @type {Choice[]} */
  const offered = ["", "more-actions"].flatMap((target) => choicesFor(figure, target));
  const named = offered.filter(({ id }) => id && names.includes(id));
  // Some diagrams offer the same action for both targets.
  return [...new Map(named.map((choice) => [JSON.stringify(choice.action), choice])).values()];
}
