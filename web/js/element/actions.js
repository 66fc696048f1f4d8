// Selects the buttons that the attribute `actions` names.

import { choicesFor } from "../figure/choices.js";

/** @import { Choice } from "../../types/page.d.ts" */
/** @import { ActionId } from "../../types/wire.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/**
 * The id of each action, with its aliases. Pages for earlier releases select buttons by the aliases, so
 * none may be removed. A new action needs no alias.
 * @type {Record<ActionId, string[]>}
 */
const ALIASES = {
  "add-cache": ["add"],
  "clear-quorums": ["clear"],
  "clear-selection": ["clear"],
  "deliver-randomly": ["deliver", "let"],
  "drop-packet": ["drop", "take"],
  "end-outage": ["end"],
  "go-to-result": ["go"],
  heal: [],
  "hide-alternatives": ["hide"],
  "let-adversary-play": ["let"],
  "open-counterexample": ["open"],
  partition: ["part"],
  "remove-service": ["remove"],
  "restore-properties": ["restore", "switch"],
  "return-to-map": ["return", "back"],
  "run-example": ["run"],
  "search-seeds": ["search"],
  "set-load": ["set"],
  "show-alternatives": ["show"],
  "show-inversion": ["show", "open"],
  "show-less": ["show", "less"],
  "show-more": ["show", "more"],
  "start-outage": ["start"],
  "switch-off": ["switch", "leave"],
  "switch-on": ["switch", "put"],
  "take-shortest-path": ["take"],
};

/** The name of the button that lets the reader draw a partition, which is not an action. */
export const DRAW = "draw";

/** The names that an error message offers for the attribute. */
export const ACTION_IDS = [DRAW, ...Object.keys(ALIASES)].sort();

/** @param {string} word */
export const isActionAlias = (word) => Object.values(ALIASES).some((aliases) => aliases.includes(word));

/**
 * Returns the actions on the whole figure that have one of the names as their id or as an alias.
 * @param {Pick<Figure, "call">} figure
 * @param {string[]} names
 * @returns {Choice[]}
 */
export function namedActions(figure, names) {
  /** @type {Choice[]} */
  const offered = ["", "more-actions"].flatMap((target) => choicesFor(figure, target));
  const named = offered.filter(({ id }) => id && [id, ...ALIASES[id]].some((name) => names.includes(name)));
  // Some diagrams offer the same action for both targets.
  return [...new Map(named.map((choice) => [JSON.stringify(choice.action), choice])).values()];
}
