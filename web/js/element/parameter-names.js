// The words of the attributes `params` and `ranges`. A word is a slider name, such as `loss`, or a parameter's key.

import { nearest } from "./nearest.js";
import { isShown } from "../figure/parameters.js";
import { sentences } from "../sentences.js";
import { tr } from "../i18n.js";

/** @import { Schema, Value } from "../../types/page.d.ts" */
/** @typedef {Pick<Schema, "specs" | "controls" | "slider_names">} Declarations */

/**
 * Returns the keys that some words stand for. A slider name has several if the slider's key depends on another setting.
 * @param {Pick<Schema, "slider_names">} schema
 * @param {string[]} words
 */
export const keysNamed = ({ slider_names: names }, words) => words.flatMap((word) => (Object.hasOwn(names, word) ? names[word] : [word]));

/**
 * Returns the author's labels by their parameters' keys.
 * @param {Pick<Schema, "slider_names">} schema
 * @param {string} text the attribute `params`, such as `mode,latency:Distance to the replica`
 */
export function ownLabels(schema, text) {
  const items = [...text.matchAll(/([^\s,:]+)\s*:\s*([^,]*[^\s,])/g)];
  return new Map(items.flatMap(([, word, label]) => keysNamed(schema, [word]).map((key) => [key, label])));
}

/**
 * Returns the parameters whose controls apply to a run.
 * @param {Pick<Schema, "specs">} schema
 * @param {Value[]} values
 */
export function applicable({ specs }, values) {
  const texts = Object.fromEntries(specs.map(({ id }, index) => [id, values[index].text]));
  return specs.filter((spec) => isShown(spec, texts));
}

/**
 * Returns the message about a word that names no parameter. It has the nearest match and the page's visible controls.
 * @param {Declarations} schema
 * @param {Value[]} values the values of the author's run
 * @param {string} word
 */
export function unknownParameter(schema, values, word) {
  const { specs, controls, slider_names: names } = schema;
  const shown = applicable(schema, values);
  const visible = controls.flatMap((id) => shown.filter((spec) => spec.id === id));
  const label = nearest(
    word,
    visible.map((spec) => spec.label),
  );
  const match = nearest(word, [...Object.keys(names), ...specs.map(({ id }) => id)]) ?? visible.find((spec) => spec.label === label)?.id;
  const problem = match
    ? tr('There is no parameter "{word}". Did you mean "{match}"?', { word, match })
    : tr('There is no parameter "{word}".', { word });
  const list = visible.map((spec) => `${spec.label} (${spec.id})`).join(", ");
  return sentences(problem, tr("The page's controls, with their keys, are: {controls}.", { controls: list }));
}
