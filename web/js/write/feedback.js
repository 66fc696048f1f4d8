// The messages under the editor: an error or the results of the expectations, and the warnings.

import { button, content, h } from "../figure/shell.js";
import { part } from "../try/parts.js";
import { tr } from "../i18n.js";

/** @import { CompiledLine, ScenarioError, ScenarioWarning } from "../../types/page.d.ts" */

/** @typedef {(line: number, text: string) => void} ReplaceLine */

/** @param {ScenarioError | ScenarioWarning} problem its line is 0 if no line is at fault */
const paragraph = ({ line, message }) => h("p", {}, line ? tr("Line {line}: {message}", { line, message }) : message);

/** @param {ScenarioWarning} warning */
const warningNotice = (warning) => h("div.warning", {}, paragraph(warning));

/**
 * Shows an error, with a button for its corrected line if it has one.
 * @param {ScenarioError} error
 * @param {ReplaceLine} replaceLine
 */
export function showError(error, replaceLine) {
  const { line, suggestion, warnings } = error;
  const fix = suggestion ? button("", () => replaceLine(line, suggestion)) : null;
  fix?.append(...tr("Change the line to {text}", { text: h("code", {}, suggestion) }));
  content(part("feedback"), h("div.problem", {}, paragraph(error), fix), ...warnings.map(warningNotice));
}

/** @param {CompiledLine[]} lines @param {ScenarioWarning[]} warnings */
export function showResults(lines, warnings) {
  const expected = lines.flatMap(({ line, expectation }) => (expectation ? [{ line, ...expectation }] : []));
  const unmet = expected.filter(({ isMet }) => !isMet);
  const count = unmet.length ? 0 : expected.length;
  content(
    part("feedback"),
    ...unmet.map(({ line, message }) => h("p.problem", {}, tr("Line {line}: {message}", { line, message }))),
    ...warnings.map(warningNotice),
    count ? h("p", {}, tr(["The expectation is met.", "All {count} expectations are met."], { count })) : "",
    ...lines.flatMap(({ line, matched }) => (matched ? [h("p", {}, tr("Line {line}: {message}", { line, message: matched }))] : [])),
  );
}

/** Explains why the lines have no marks while a link's own run is shown. */
export function showSavedRunNote() {
  content(part("feedback"), h("p", {}, tr("The picture shows the run that was saved in the link. Edit the text to compile it again.")));
}
