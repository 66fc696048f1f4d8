// Reads linked words. A linked word is a part of the host page's prose that highlights objects of a figure,
// or changes its settings. One that changes settings is a phrase.

import { tr } from "../i18n.js";

/** Selects linked words. A page may have its own use for `data-figure` alone, or on a step. */
export const WORD = ["highlight", "set", "look"].map((name) => `[data-figure][data-${name}]:not([data-t])`).join();

export const LOOKS = ["node", "observer", "new", "old", "pending", "fault", "decided-0", "decided-1", "pending-0", "pending-1"];

/** @typedef {{ figure?: string, highlight?: string, set?: string, look?: string }} WordData a word's data attributes */

/**
 * Converts the short form, a link to `fig:TARGETS?SETTINGS#FIGURE` whose title is the look.
 * crates/mdbook/src/word_address.rs follows the same rules, and tests/words.json has the cases that both must pass.
 * @param {string} href
 * @param {string} title
 * @returns {WordData}
 */
export function fromShortForm(href, title) {
  const [, targets, set, figure = ""] = /^fig:([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s.exec(href) ?? [];
  return { figure: decoded(figure), highlight: decoded(targets), ...(set && { set }), ...(title && { look: title }) };
}

/**
 * Undoes a Markdown renderer's percent-encoding. Unlike `decodeURIComponent`, it accepts a bare percent sign.
 * @param {string} text
 */
const decoded = (text) => text.replace(/(%[\da-f]{2})+/gi, (escapes) => new URLSearchParams(`text=${escapes}`).get("text") ?? "");

/** @param {WordData} word @returns {string[]} */
export const targetsOf = ({ highlight }) => highlight?.match(/[^\s,]+/g) ?? [];

/** @param {WordData} word */
export const settingsOf = ({ set }) => new URLSearchParams(set);

/**
 * Returns the mistakes that can be found without a run.
 * @param {WordData} word
 * @param {string[]} parameters the ids of the diagram's parameters
 */
export function wordMistakes(word, parameters) {
  const { look } = word;
  const keys = [...parameters, "ev", "panes"];
  const unknown = [...settingsOf(word).keys()].filter((key) => !keys.includes(key));
  const mistakes = unknown.map((key) => tr('The setting "{key}" is unknown. The settings are: {keys}.', { key, keys: keys.join(", ") }));
  if (look && !LOOKS.includes(look))
    mistakes.push(tr('The look "{look}" is unknown. The looks are: {looks}.', { look, looks: LOOKS.join(", ") }));
  return mistakes;
}
