// The messages under the editor: an error or the results of the expectations, and the warnings.

import { button, content, h } from "../figure/shell.js";
import { part } from "../try/parts.js";
import { tr } from "../i18n.js";

/** @import { CompiledLine, ScenarioError, ScenarioWarning } from "../../types/page.d.ts" */

/** @typedef {(line: number, text: string) => void} ReplaceLine */

/**
 * Returns a message, with a button for its corrected line if it has one.
 * @param {"div.problem" | "div.warning"} tag
 * @param {ScenarioWarning} problem its line is 0 if no line is at fault
 * @param {ReplaceLine} replaceLine
 */
function notice(tag, { line, message, suggestion }, replaceLine) {
  const fix = suggestion ? button("", () => replaceLine(line, suggestion)) : null;
  fix?.append(...tr("Change the line to {text}", { text: h("code", {}, suggestion) }));
  return h(tag, {}, h("p", {}, line ? tr("Line {line}: {message}", { line, message }) : message), fix);
}

/** @param {ScenarioError} error @param {ReplaceLine} replaceLine */
export function showError(error, replaceLine) {
  const warnings = error.warnings.map((warning) => notice("div.warning", warning, replaceLine));
  content(part("feedback"), notice("div.problem", error, replaceLine), ...warnings);
}

/** @param {CompiledLine[]} lines @param {ScenarioWarning[]} warnings @param {ReplaceLine} replaceLine */
export function showResults(lines, warnings, replaceLine) {
  const expected = lines.flatMap(({ line, expectation }) => (expectation ? [{ line, ...expectation }] : []));
  const unmet = expected.filter(({ isMet }) => !isMet);
  const count = unmet.length ? 0 : expected.length;
  content(
    part("feedback"),
    ...unmet.map(({ line, message }) => h("p.problem", {}, tr("Line {line}: {message}", { line, message }))),
    ...warnings.map((warning) => notice("div.warning", warning, replaceLine)),
    count ? h("p", {}, tr(["The expectation is met.", "All {count} expectations are met."], { count })) : "",
    ...lines.flatMap(({ line, matched }) => (matched ? [h("p", {}, tr("Line {line}: {message}", { line, message: matched }))] : [])),
  );
}

/** Explains why the lines have no marks while a link's own run is shown. */
export function showSavedRunNote() {
  content(part("feedback"), h("p", {}, tr("The picture shows the run that was saved in the link. Edit the text to compile it again.")));
}
