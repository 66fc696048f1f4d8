// Loads a diagram's texts and the notes under its figure. The run does not wait for them.

import { resultsKey } from "./fragment.js";
import { later } from "./modules.js";
import { asset } from "../site/addresses.js";

/** @import { Figure } from "./figure.js" */
/** @import { Texts } from "../../types/page.d.ts" */

/** @type {WeakMap<Figure, Promise<void>>} each figure's last download of precomputed results */
const downloads = new WeakMap();

/**
 * Loads the texts at once, or if `deferred`, when the reader first uses the figure. In that case the
 * promise resolves to null as soon as the figure's keys work.
 * @param {Figure} figure
 * @param {boolean} deferred
 * @returns {Promise<Texts | null>}
 */
export async function startTexts(figure, deferred) {
  if (!deferred) return loadTexts(figure, true);
  for (const type of ["pointerdown", "focusin"]) figure.root.addEventListener(type, () => figure.loadDeferredTexts(), true);
  addNotes(figure, await later("notes"));
  return null;
}

/**
 * @param {Figure} figure
 * @param {boolean} opening true if the figure has just opened, so that it may still show an example
 * @returns {Promise<Texts>}
 */
export async function loadTexts(figure, opening) {
  // A figure in another site's page shows no definitions, legend or errata, so it loads fewer texts.
  const name = figure.host === figure.root ? "texts" : "guide";
  const path = `${figure.entry.id}/${name}.json`;
  const file = figure.language?.fetch(path) ?? fetch(asset(path));
  const script = await later("notes");
  const answer = await file;
  if (!answer.ok) throw new Error(`${name}.json: ${answer.status}`);
  /** @type {Texts} */
  const texts = await answer.json();
  if (!figure.player) return texts;
  figure.setLesson(texts);
  if (opening || figure.working) requestPrecomputed(figure);
  addNotes(figure, script);
  figure.notes?.showLesson(texts);
  if (!opening) return texts;
  if (!figure.guide.isScripted) figure.guide.recognize();
  figure.addressBar?.resume();
  figure.anew();
  return texts;
}

/**
 * Adds the notes, unless the figure has them or has stopped.
 * @param {Figure} figure
 * @param {typeof import("./notes.js")} script
 */
function addNotes(figure, { Notes }) {
  figure.useLanguage();
  if (figure.notes || !figure.player) return;
  const notes = new Notes(figure);
  figure.setNotes(notes);
  figure.root.append(notes.el);
  notes.showDeeds(figure.call("interventions") ?? []);
}

/**
 * Fetches the results that the site build has computed for the figure's run, if there are any.
 * @param {Figure} figure
 */
export function requestPrecomputed(figure) {
  if (!figure.lesson.precomputed[resultsKey(figure.plain)]) return;
  // If the script cannot be loaded, the figure computes the results itself.
  const download = later("precomputed").then(
    ({ loadPrecomputed }) => loadPrecomputed(figure),
    () => {},
  );
  downloads.set(figure, download);
}

/**
 * Resolves once the figure has all the precomputed results that it will get for its run.
 * @param {Figure} figure
 */
export async function whenDownloaded(figure) {
  await figure.texts;
  await downloads.get(figure);
}
