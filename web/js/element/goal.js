// The attribute `goal`: the conditions under which a reader has solved an exercise.

import { wordsIn } from "./attributes.js";
import { readAmount, writeAmount } from "./ranges.js";
import { tr } from "../i18n.js";

/** @import { Parameter } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/**
 * Reads a limit on the sum of some sliders, such as `cache+behind<=4s` or `w>=2`. Returns undefined for any other text.
 * @param {Parameter[]} specs
 * @param {string} condition
 */
export function limitIn(specs, condition) {
  const [, keys, relation, value] = /^([^<>=]+)([<>]=)([^<>=]+)$/.exec(condition) ?? [];
  if (!keys) return undefined;
  const indexes = keys.split("+").map((key) => specs.findIndex(({ id }) => id === key));
  if (!indexes.every((at) => at >= 0 && specs[at].kind === specs[indexes[0]].kind)) return undefined;
  try {
    return { indexes, limit: readAmount(specs[indexes[0]], value), isLower: relation === ">=" };
  } catch {
    return undefined;
  }
}

/** @param {Figure} figure a figure whose run is computed. Its verdicts at the end of the run are returned. */
function finalVerdicts(figure) {
  const now = figure.call("now");
  figure.call("seek", figure.call("end"));
  const { verdicts } = figure.call("report") ?? figure.report;
  figure.call("seek", now);
  return verdicts;
}

/**
 * Returns the explanation of a goal's first condition, or "" if that is no verdict.
 * @param {Figure} figure
 * @param {string | null} goal
 */
export function explanationOf(figure, goal) {
  return finalVerdicts(figure).find(({ id }) => id === wordsIn(goal)?.[0])?.why ?? "";
}

/**
 * Returns a sentence for each condition that a computed run does not meet, or null if there is no goal.
 * A verdict must be tested, and hold at the end of the run. The sentence is empty if it is not violated either.
 * @param {Figure} figure
 * @param {string | null} goal
 */
export function shortfalls(figure, goal) {
  const conditions = wordsIn(goal);
  if (!conditions?.length) return null;
  const [verdicts, values] = [finalVerdicts(figure), figure.call("values")];
  return conditions.flatMap((condition) => {
    const sum = limitIn(figure.entry.specs, condition);
    if (sum) {
      const excess = sum.indexes.reduce((total, at) => total + values[at].raw, 0) - sum.limit;
      if (sum.isLower ? excess >= 0 : excess <= 0) return [];
      const spec = figure.entry.specs[sum.indexes[0]];
      const [name, amount] = [spec.label, writeAmount(spec, Math.abs(excess))];
      if (sum.indexes.length === 1)
        return sum.isLower
          ? tr('Not yet: "{name}" is {amount} too low.', { name, amount })
          : tr('Not yet: "{name}" is {amount} too high.', { name, amount });
      return sum.isLower
        ? tr("Not yet: the total is {amount} too low.", { amount })
        : tr("Not yet: the total is {amount} too high.", { amount });
    }
    const verdict = verdicts.find(({ id }) => id === condition);
    if (verdict?.standing === "holds") return [];
    if (verdict?.standing !== "violated") return "";
    // The label of this verdict would make a double negative.
    return condition === "available" ? tr("Not yet: a request fails.") : tr("Not yet: {verdict}.", { verdict: verdict.label });
  });
}

/**
 * Returns an issue for each condition that is neither a verdict of the figure nor a limit.
 * @param {Figure} figure a figure that has made a report
 * @param {string | null} goal
 */
export function goalMistakes(figure, goal) {
  const ids = figure.report.verdicts.map(({ id }) => id);
  const values = [...ids, "KEY+KEY<=VALUE", "KEY+KEY>=VALUE"].join(", ");
  return (wordsIn(goal) ?? [])
    .filter((condition) => !ids.includes(condition) && !limitIn(figure.entry.specs, condition))
    .map((value) => ({ key: "goal", message: tr('unknown value "{value}"; the valid values are {values}', { value, values }) }));
}
