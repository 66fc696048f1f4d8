// Finds the labels of the objects in a step's picture, without showing that step.

/** @import { Figure } from "../figure/figure.js" */

/** The number of events that are computed between two looks at the run's progress. */
const SLICE = 4096;

/** The size of the picture in which the objects are sought: that of a wide page. */
const [WIDTH, HEIGHT] = [902, 460];

/**
 * @param {Figure} figure
 * @param {{ link: string, at: number, view?: string }} step
 * @returns {Map<string, string>} the label of each object, by its target
 */
export function objectLabels(figure, { link, at, view }) {
  const player = new figure.Player(link);
  while (player.computed() < at && player.work_on_run(SLICE));
  player.seek(at);
  player.frame(WIDTH, HEIGHT, 1, figure.stage.tabs.indexOf(view) ?? 0);
  // This call draws the picture.
  player.targets();
  const hits = player.hits() ?? [];
  player.free();
  return new Map(hits.map(({ target, label }) => [target, label]));
}
