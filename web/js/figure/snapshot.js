// A *snapshot* holds all that is needed to bring the reader back to what a figure shows now: a link with the run, the
// moment, the view and the place, and the *progress*, which no link holds. Both are plain data.

import { placeKeys } from "./shell.js";
import { Link } from "../link.js";

/** @import { Figure } from "./figure.js" */

/**
 * @typedef {object} Progress
 * @property {{ link: string, moment: number | null }} origin the run to which "Reset all settings" returns
 * @property {string[]} predictions the reader's answers in the guide
 * @property {import("./tasks.js").TaskState} [task]
 */

/** @typedef {{ link: string, progress: Progress }} Snapshot */

/** @param {Figure} figure @returns {Progress} */
export function progressOf({ controls, guide, notes }) {
  const { link, moment } = controls.origin;
  return { origin: { link, moment }, predictions: [...guide.predictions], task: notes?.tasks?.state };
}

/** @param {Figure} figure a figure that has opened the link which belongs to the progress @param {Progress} progress */
export function restoreProgress(figure, { origin, predictions, task }) {
  const player = new figure.Player(origin.link);
  figure.controls.setOrigin(origin.moment, player);
  player.free();
  figure.guide.restorePredictions(predictions);
  if (task) figure.notes?.tasks?.restoreState(task);
}

/** @param {Figure} figure @returns {Snapshot} */
export function snapshotOf(figure) {
  const keys = { t: figure.moment / 1e6, ...figure.stage.viewKeys(), ...placeKeys(figure) };
  return { link: String(new Link(figure.link(true)).with(keys)), progress: progressOf(figure) };
}

/** @param {Figure} figure @param {Snapshot} snapshot */
export function restoreSnapshot(figure, { link, progress }) {
  // An embedded figure still measures the reader's changes against its author's run.
  figure.open(link, !figure.page);
  if (!figure.player) return;
  figure.call("check_scenario");
  restoreProgress(figure, progress);
}
