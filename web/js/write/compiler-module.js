// Loads the module that has one diagram and the compiler. A page and its worker share it, so the browser downloads it once.

import { compilerModule } from "../figure/scenario-text.js";
import { jobModule } from "../workers/job-module.js";
import { Link } from "../link.js";
import { currentLanguage } from "../i18n.js";

/** @param {string} diagram the id of a diagram that takes scenarios */
export const loadModule = (diagram) => jobModule(compilerModule(diagram), currentLanguage?.choice);

/** @type {string | undefined} the diagram of the module that was loaded last for a text */
let latest;

/**
 * Loads the module for a scenario. If the text names no valid diagram, any module can report that.
 * @param {string} text
 * @param {string[]} diagrams the ids of the diagrams that take scenarios
 */
export async function moduleFor(text, diagrams) {
  // Only a compiler can read a text, so the first module is a guess.
  const guess = new Link(/^[^\S\n]*[^#\s].*/m.exec(text)?.[0] ?? "").diagram.toLowerCase();
  const known = latest ?? diagrams.find((id) => guess.includes(id)) ?? diagrams[0];
  const diagram = (await loadModule(known)).scenario_diagram(text) ?? known;
  const exports = await loadModule(diagram);
  latest = diagram;
  return { name: compilerModule(diagram), exports };
}
