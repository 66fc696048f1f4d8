// The fields with the options of a check. An option is *preset* while it has the value that an example or a link gave it.

import { part } from "./parts.js";

/** @typedef {{ model: string, init: string, isolation: string, order: string, key: string, refusal: string }} Options */

/** @type {Options} */
export const DEFAULTS = { model: "auto", init: "", isolation: "", order: "", key: "", refusal: "" };

export const OPTION_IDS = Object.keys(DEFAULTS);

/** @type {Set<string>} */
let preset = new Set();

/** @returns {Options} */
export const options = () => /** @type {Options} */ (Object.fromEntries(OPTION_IDS.map((id) => [id, part(id).value])));

/** Returns the ids of the preset options. */
export const presetIds = () => [...preset];

/**
 * Reads the options in a fragment.
 * @param {URLSearchParams} keys
 * @param {Options} [defaults]
 * @returns {Options}
 */
export const optionsIn = (keys, defaults = DEFAULTS) =>
  /** @type {Options} */ (Object.fromEntries(OPTION_IDS.map((id) => [id, keys.get(id) || defaults[id]])));

/**
 * @param {Partial<Options>} values
 * @param {string[]} ids the options that the reader has not set
 */
export function setOptions(values, ids) {
  preset = new Set(ids);
  for (const id of OPTION_IDS) {
    const [field, value] = [part(id), values[id] ?? DEFAULTS[id]];
    // An unknown name from a link stays visible, and the checker reports it.
    if (field.options && ![...field.options].some((option) => option.value === value)) field.add(new Option(value));
    field.value = value;
  }
}

/** Resets the preset options, which do not apply to another history. The options that the reader has set stay. */
export function resetPresets() {
  for (const id of preset) part(id).value = DEFAULTS[id];
  preset.clear();
}

/**
 * Calls a function whenever the reader has changed an option.
 * @param {(isComplete: boolean) => void} onChange `isComplete` is false while the reader types
 */
export function watchOptions(onChange) {
  for (const id of OPTION_IDS) {
    for (const type of part(id).options ? ["change"] : ["input", "change"]) {
      part(id).addEventListener(type, () => {
        preset.delete(id);
        onChange(type === "change");
      });
    }
  }
}
