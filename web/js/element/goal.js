// The attribute `goal`: the conditions under which a reader has solved an exercise.

import { wordsIn } from "./attributes.js";
import { readAmount } from "./ranges.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * Reads a limit on the sum of some sliders, such as `cache+behind<=4s`. Returns undefined for any other text.
 * @param {Figure} figure
 * @param {string} condition
 */
function limitIn({ entry: { specs } }, condition) {
  const [keys, value = ""] = condition.split("<=");
  const indexes = keys.split("+").map((key) => specs.findIndex(({ id }) => id === key));
  if (!indexes.every((at) => at >= 0 && specs[at].kind === specs[indexes[0]].kind)) return undefined;
  try {
    return { indexes, limit: readAmount(specs[indexes[0]], value) };
  } catch {
    return undefined;
  }
}

/**
 * Returns true if a computed run meets every condition. A verdict must be tested, and hold at the end of the run.
 * @param {Figure} figure
 * @param {string | null} goal
 */
export function isGoalMet(figure, goal) {
  const conditions = wordsIn(goal);
  if (!conditions?.length) return false;
  const [now, values] = [figure.call("now"), figure.call("values")];
  figure.call("seek", figure.call("end"));
  const { verdicts } = figure.call("report") ?? figure.report;
  figure.call("seek", now);
  return conditions.every((condition) => {
    const sum = limitIn(figure, condition);
    if (!sum) return verdicts.some(({ id, standing, waiting }) => id === condition && standing === "holds" && !waiting);
    return sum.indexes.reduce((total, at) => total + values[at].raw, 0) <= sum.limit;
  });
}

/**
 * Returns an issue for each condition that is neither a verdict of the figure nor a limit.
 * @param {Figure} figure a figure that has made a report
 * @param {string | null} goal
 */
export function goalMistakes(figure, goal) {
  const ids = figure.report.verdicts.map(({ id }) => id);
  const values = [...ids, "KEY+KEY<=VALUE"].join(", ");
  return (wordsIn(goal) ?? [])
    .filter((condition) => !ids.includes(condition) && !limitIn(figure, condition))
    .map((value) => ({ key: "goal", message: tr('unknown value "{value}"; the valid values are {values}', { value, values }) }));
}
