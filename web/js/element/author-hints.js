// Tells an author in the console about labels and controls that do not suit the picture. A reader sees nothing of this.

import { wordsOf } from "./attributes.js";
import { keysNamed } from "./parameter-names.js";
import { Link } from "../link.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * Returns a hint for each control that a summary alone does not declare. Only a build can afford the runs that would
 * prove that the control changes nothing.
 * @param {Figure} figure
 */
function doubtfulControls(figure) {
  const [pane, ...others] = figure.call("pane_choices")?.filter(({ is_chosen }) => is_chosen) ?? [];
  if (!pane?.controls.length || others.length || figure.stage.view > 0 || !new Link(figure.plain).has("panes")) return [];
  const declared = keysNamed(figure.entry, pane.controls);
  const isDoubtful = (/** @type {string} */ word) => !keysNamed(figure.entry, [word]).some((key) => declared.includes(key));
  const words = (wordsOf(figure.host, "params") ?? []).filter(isDoubtful);
  // eslint-disable-next-line messages/no-bare-text -- The console is in English.
  return words.map((word) => `params: ${word} may not change the summary. These controls change it: ${pane.controls.join(", ")}.`);
}

/** @param {Figure} figure a figure whose hints are logged once each, when it rests on a new run or at a new width */
export function logHints(figure) {
  const logged = new Set();
  let checked = "";
  figure.addEventListener("report", () => {
    const state = `${figure.stage.width} ${figure.plain}`;
    if (state === checked || !figure.stage.width || figure.working || figure.playback.isSeeking) return;
    checked = state;
    const hasNames = new Link(figure.plain).has("names");
    for (const hint of [...doubtfulControls(figure), ...((hasNames && figure.call("label_warnings")) || [])]) {
      if (!logged.has(hint)) console.warn(`Bivalent, ${figure.entry.id}: ${hint}`);
      logged.add(hint);
    }
    // The check has drawn the picture at another size, which gestures must not use.
    if (hasNames) figure.changed();
  });
}
