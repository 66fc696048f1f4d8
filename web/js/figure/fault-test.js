// The experiment behind "Why?": it repeats the run with fewer faults, and lists the runs that show a cause.

import { h } from "./shell.js";
import { tr } from "../i18n.js";
import { hasWholeSite } from "../site/addresses.js";

/** @import { Figure } from "./figure.js" */
/** @import { Removal, SufficientFault } from "../../types/wire.d.ts" */

/** The time for which the test computes before the page can respond again, in milliseconds. */
const SLICE_MS = 10;

/**
 * Starts the test of the result at the playhead.
 * @param {Figure} figure
 * @param {AbortSignal} signal cancels the test
 * @returns {HTMLElement | null} the element that shows the progress and then the results, unless there is nothing to test
 */
export function startFaultTest(figure, signal) {
  if (isUntranslated(figure) || !figure.call("start_fault_test")) return null;
  const el = h("div.removals", { role: "status", "aria-busy": "true" }, h("p", {}, tr("Repeating the run without each fault…")));
  const work = () => {
    if (signal.aborted) return;
    const until = performance.now() + SLICE_MS;
    while (figure.call("work_on_fault_test")) {
      if (performance.now() >= until) return void setTimeout(work);
    }
    const report = figure.call("fault_report");
    if (!report) return;
    const runs = [...report.sufficient, ...report.removals];
    el.replaceChildren(...report.notes.map((note) => h("p", {}, note)), ...runs.map((it) => runLine(figure, it)));
    el.removeAttribute("aria-busy");
  };
  setTimeout(work);
  return el;
}

/**
 * Returns true if a story's author has translated the figure, but not this test.
 * @param {Figure} figure
 */
function isUntranslated({ language }) {
  // eslint-disable-next-line messages/no-bare-text -- This is the key of a message.
  return Boolean(language?.choice.translation && !language.find("Repeating the run without each fault…"));
}

/**
 * Returns the sentence about a run, as a link to that run if there is a page to link to.
 * @param {Figure} figure
 * @param {Removal | SufficientFault} run
 */
function runLine(figure, { text, link }) {
  return h("p", {}, hasWholeSite ? h("a", { href: figure.address(link), target: figure.page ? "_self" : "_blank" }, text) : text);
}
