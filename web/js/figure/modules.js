// Loads code on demand: the WebAssembly modules, and the scripts that most visits do not need.

import { asset } from "../site/addresses.js";

/** The scripts that load on demand. The bundler puts each into a file of its own. */
const SCRIPTS = {
  about: () => import("./about.js"),
  bivalent: () => import("../element/bivalent.js"),
  editor: () => import("../story/editor.js"),
  embed: () => import("../pages/embed.js"),
  explore: () => import("../panels/explore.js"),
  glossary: () => import("../panels/glossary.js"),
  help: () => import("../panels/help.js"),
  judge: () => import("../panels/judge.js"),
  menu: () => import("./menu.js"),
  notes: () => import("./notes.js"),
  pair: () => import("../element/pair.js"),
  precomputed: () => import("./precomputed.js"),
  present: () => import("../panels/present.js"),
  preview: () => import("../panels/preview.js"),
  samples: () => import("./samples.js"),
  share: () => import("../panels/share.js"),
  shrink: () => import("../panels/shrink.js"),
  story: () => import("../story/story.js"),
  sweep: () => import("../panels/sweep.js"),
  units: () => import("../workers/units.js"),
  why: () => import("../panels/why.js"),
};

/**
 * Loads a script on demand.
 * @param {keyof typeof SCRIPTS} name
 * @returns {Promise<any>}
 */
export const later = (name) => SCRIPTS[name]();

/** @type {Map<unknown, Promise<unknown>>} the start of each module, by its initialiser, which several names can share */
const starts = new Map();

/**
 * Starts a WebAssembly module, once for all figures that use it. A start that failed is tried again on the next call.
 * @param {string} name
 * @returns {Promise<import("../../types/page.d.ts").Module>}
 */
export async function module(name) {
  const exports = await import(asset(`modules/${name}.js`).href);
  const initialize = exports.default;
  if (!starts.has(initialize)) starts.set(initialize, initialize());
  try {
    await starts.get(initialize);
  } catch (error) {
    starts.delete(initialize);
    throw error;
  }
  return exports;
}
