// Loads the results of auxiliary runs that the site build has computed for the figure's link.

import { asset, resultsKey } from "./shell.js";

/** @import { Figure } from "./figure.js" */

/**
 * Gives the figure the precomputed results of its run, if the site has them. Otherwise, or if the
 * download fails, the figure computes the same results itself.
 * @param {Figure} figure
 */
export async function loadPrecomputed(figure) {
  const [link, { entry }] = [resultsKey(figure.plain), figure];
  const name = figure.lesson.precomputed[link];
  if (!name) return;
  const response = await fetch(asset(`${entry.id}/${name}`)).catch(() => null);
  const bytes = response?.ok ? await response.arrayBuffer().catch(() => null) : null;
  // The reader may have changed the run during the download.
  if (!bytes || bytes.byteLength % Float32Array.BYTES_PER_ELEMENT || resultsKey(figure.plain) !== link) return;
  figure.call("share", new Float32Array(bytes), 0);
  figure.anew();
}
