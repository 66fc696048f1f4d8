// The fields with the options of a check. An option is *bound* if it belongs to the history that is shown, and so does not apply to the next.

import { part } from "./parts.js";

/** @typedef {Record<string, string>} Options the text of each field, by its id */

/** @type {Options} */
export const DEFAULTS = { model: "auto", init: "", isolation: "", order: "", key: "", refusal: "", "nil-reads": "" };

export const OPTION_IDS = Object.keys(DEFAULTS);

/** The options that describe a history. The isolation level is the reader's requirement instead. */
export const HISTORY_IDS = OPTION_IDS.filter((id) => id !== "isolation");

/** @type {Set<string>} */
let bound = new Set();

/** @returns {Options} */
export const options = () => Object.fromEntries(OPTION_IDS.map((id) => [id, part(id).value]));

/** Returns the ids of the bound options. */
export const boundIds = () => [...bound];

/**
 * Reads the options in a fragment.
 * @param {URLSearchParams} keys
 * @param {Options} [defaults]
 * @returns {Options}
 */
export const optionsIn = (keys, defaults = DEFAULTS) => Object.fromEntries(OPTION_IDS.map((id) => [id, keys.get(id) || defaults[id]]));

/**
 * @param {Options} values
 * @param {string[]} ids the options that belong to the history
 */
export function setOptions(values, ids) {
  bound = new Set(ids);
  for (const id of OPTION_IDS) {
    const [field, value] = [part(id), values[id] ?? DEFAULTS[id]];
    // An unknown name from a link stays visible, and the checker reports it.
    if (field.options && ![...field.options].some((option) => option.value === value)) field.add(new Option(value));
    field.value = value;
  }
}

/** Resets the options of a history that is being replaced. */
export function resetBoundOptions() {
  for (const id of bound) part(id).value = DEFAULTS[id];
  bound.clear();
}

/** Binds the options to the reader's own history. */
export function bindOptions() {
  for (const id of HISTORY_IDS) bound.add(id);
}

/**
 * Calls a function whenever the reader has changed an option.
 * @param {(isComplete: boolean) => void} onChange `isComplete` is false while the reader types
 * @param {() => boolean} isPreparing true if the reader has no history yet, and so sets the options for the next one
 */
export function watchOptions(onChange, isPreparing) {
  for (const id of OPTION_IDS) {
    for (const type of part(id).options ? ["change"] : ["input", "change"]) {
      part(id).addEventListener(type, () => {
        if (isPreparing() || !HISTORY_IDS.includes(id)) bound.delete(id);
        onChange(type === "change");
      });
    }
  }
}
