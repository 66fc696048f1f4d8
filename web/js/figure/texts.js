// Loads a diagram's texts and the notes under its figure. The run does not wait for them.

import { later } from "./modules.js";

/** @import { Figure } from "./figure.js" */
/** @import { Texts } from "../../types/page.d.ts" */

/**
 * @param {Figure} figure
 * @returns {Promise<Texts>}
 */
export async function loadTexts(figure) {
  // A figure in another site's page shows no definitions, legend or errata, so it loads fewer texts.
  const name = figure.host === figure.root ? "texts" : "guide";
  const file = fetch(new URL(`${figure.entry.id}/${name}.json`, figure.base));
  const { Notes } = await later("notes");
  const answer = await file;
  if (!answer.ok) throw new Error(`${name}.json: ${answer.status}`);
  /** @type {Texts} */
  const texts = await answer.json();
  if (!figure.player) return texts;
  figure.examples = texts.examples;
  figure.precomputed = texts.precomputed;
  requestPrecomputed(figure);
  const notes = (figure.notes = new Notes(figure, texts));
  figure.root.append(notes.el);
  // The reader may have left the link's moment while the texts were loading.
  if (!figure.isScripted) figure.guide.recognize(figure.arriving || figure.moment === figure.linkedAt ? figure.linkedAt : null);
  notes.showDeeds(figure.call("interventions") ?? []);
  figure.anew();
  return texts;
}

/**
 * Fetches the results that the site build has computed for the figure's run, if there are any.
 * @param {Figure} figure
 */
export function requestPrecomputed(figure) {
  if (!figure.precomputed[figure.plain]) return;
  // If the script cannot be loaded, the figure computes the results itself.
  later("precomputed").then(
    ({ loadPrecomputed }) => loadPrecomputed(figure),
    () => {},
  );
}
