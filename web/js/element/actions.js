// Selects the buttons that the attribute `actions` names.

/** @import { Choice } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/**
 * The names of release 0.1.0 whose buttons now have other labels. Each name maps to a pattern for
 * the action's kind, its code and its label, separated by spaces.
 * @type {Map<string, RegExp>}
 */
const EARLIER_NAMES = new Map([
  ["part", /^intervene \S+ Partition /],
  ["switch", / Restore /],
  ["let", /^intervene \S+ Deliver /],
  ["take", /^intervene d[01] /],
  ["hide", /^look siblings Hide /],
  ["more", /^look levels:more /],
  ["less", /^look levels:less /],
  ["put", /^set on=on /],
  ["leave", /^set on=off /],
  ["search", /^set seeds=/],
  ["open", /^(set|open) \S+ Show /],
  ["back", / Return /],
]);

/**
 * Returns the actions on the whole figure that have one of the names. An action's name is the first
 * word of its label.
 * @param {Figure} figure
 * @param {string[]} names
 * @returns {Choice[]}
 */
export function namedActions(figure, names) {
  const all = ["", "more-actions"].flatMap((target) => figure.call("menu", target) ?? []);
  /** @param {Choice} choice */
  const isNamed = ({ action, label }) =>
    names.some(
      (name) => name === label.split(" ")[0].toLowerCase() || EARLIER_NAMES.get(name)?.test(`${action.kind} ${action.code} ${label}`),
    );
  return all.filter(isNamed);
}
