// Loads code on demand: the WebAssembly modules, and the scripts that most visits do not need.

import { showsText } from "./scenario-text.js";
import { build, importAsset, site } from "../site/addresses.js";
import { reportMissingModule } from "../site/missing.js";
import { checkRelease } from "../site/release.js";
import { byPointer } from "../i18n.js";

/** The scripts that load on demand. The bundler puts each into a file of its own. */
const SCRIPTS = {
  about: () => import("./about.js"),
  bivalent: () => import("../element/bivalent.js"),
  compression: () => import("./compression.js"),
  curves: () => import("./curves.js"),
  editor: () => import("../story/editor.js"),
  embed: () => import("../pages/embed.js"),
  explore: () => import("../panels/explore.js"),
  exports: () => import("../export/exports.js"),
  front: () => import("../pages/front.js"),
  glossary: () => import("../panels/glossary.js"),
  help: () => import("../panels/help.js"),
  judge: () => import("../panels/judge.js"),
  language: () => import("../language/language.js"),
  linked: () => import("../pages/linked-story.js"),
  menu: () => import("./menu.js"),
  notes: () => import("./notes.js"),
  objects: () => import("./objects.js"),
  pair: () => import("../element/pair.js"),
  precomputed: () => import("./precomputed.js"),
  present: () => import("../panels/present.js"),
  preview: () => import("../panels/preview.js"),
  reason: () => import("./reason.js"),
  samples: () => import("./samples.js"),
  share: () => import("../panels/share.js"),
  shrink: () => import("../panels/shrink.js"),
  sweep: () => import("../panels/sweep.js"),
  units: () => import("../workers/units.js"),
  why: () => import("../panels/why.js"),
};

/**
 * Loads a script on demand.
 * @param {keyof typeof SCRIPTS} name
 * @returns {Promise<any>}
 */
export const later = (name) =>
  SCRIPTS[name]().catch((error) => {
    // The caller asks for a reload, which must not get the same release from the cache.
    checkRelease(site, build);
    throw error;
  });

/**
 * Loads and selects the language of one of the site's pages. If that fails, the scripts' texts stay English.
 * @returns {Promise<import("../language/language.js").Language | undefined> | undefined} undefined on an English page
 */
export const pageLanguage = () =>
  document.documentElement.dataset.language
    ? later("language").then(
        ({ loadPageLanguage }) => loadPageLanguage(),
        () => undefined,
      )
    : undefined;

/** The compressed settings and the story in a link. */
const COMPRESSED = /[?&#;](?:z|story)(?:=|%3D)([\w-]+)/gi;

/** The most bytes of a link, and so of its compressed settings. A story in a link is smaller. */
const BYTES_MAX = 64 * 1024;

/**
 * Returns true if one of some links or addresses has the text of a scenario, even in a compressed part.
 * @param {string[]} links
 */
export async function carriesText(links) {
  if (links.some(showsText)) return true;
  const parts = links.flatMap((link) => [...link.matchAll(COMPRESSED)]);
  if (!parts.length) return false;
  // The figure reports damaged data when it opens the link.
  const expand = async (/** @type {string} */ data) => (await later("compression")).decompressed(data, BYTES_MAX);
  const texts = await Promise.all(parts.map(([, data]) => expand(data).catch(() => null)));
  return texts.some((text) => showsText(text ?? ""));
}

/** @type {Map<unknown, Promise<any>>} the load of each module by its name, and its start by its initialiser */
const pending = new Map();

/**
 * Returns the same promise for every call with one key, so that callers continue in the order of their calls.
 * Work that failed is tried again on the next call.
 * @param {unknown} key
 * @param {() => Promise<any>} work
 * @returns {Promise<any>}
 */
function once(key, work) {
  const promise =
    pending.get(key) ??
    work().catch((error) => {
      pending.delete(key);
      throw error;
    });
  pending.set(key, promise);
  return promise;
}

/**
 * Starts a WebAssembly module, once for all figures that use it.
 * @param {string} name
 * @returns {Promise<import("../../types/page.d.ts").Module>}
 */
export const module = (name) =>
  once(name, async () => {
    /** @param {Error} error @returns {never} */
    const fail = (error) => {
      // Pages work without `lab`, whose features report their own failure.
      if (name !== "lab") reportMissingModule();
      throw error;
    };
    const exports = await importAsset(`modules/${name}.js`).catch(fail);
    // In a draft, several names share one module.
    await once(exports.default, exports.default).catch(fail);
    // Only the modules with diagrams have hints.
    exports.set_touch?.(byPointer(false, true));
    return exports;
  });
