// The addresses of the site and of this build's files.
//
// Every file that a script loads is in the folder `assets/BUILD/`, whose name changes with each
// build. A cache can therefore never combine the files of two releases.

/** True if a tool has copied this script into a page, as Quarto's `embed-resources` does. The site's address is then unknown. */
export const isInlined = /^(data|blob):/.test(import.meta.url) && !ASSETS_PATH.startsWith("file:");

/** The folder of this build's scripts, styles, modules and data. */
export const assets = new URL(ASSETS_PATH, isInlined ? "file:///" : import.meta.url);

/** The site's folder. */
export const site = new URL("../../", assets);

/** The id of this build. */
export const build = assets.pathname.split("/").slice(-2)[0];

/**
 * Returns the address of one of this build's files.
 * @param {string} path
 */
export const asset = (path) => new URL(path, assets);

/** True in a story's offline file, which has neither a site to link to nor workers. */
export const isStandalone = build === "standalone";

/** True in a book's partial copy of the site, which has only the files that crates/mdbook/src/site_copy/source.rs selects. */
export const isPartial = build.endsWith("-partial");

/** False if there are no pages to link to, and no modules for the tools that analyse a run or read a user's data. */
export const hasWholeSite = !isStandalone && !isPartial;

/** @type {Map<string, unknown>} the exports of the scripts that an offline file holds, by their paths */
export const inlinedScripts = new Map();

/**
 * Loads one of this build's scripts. The address is computed, so that the bundler leaves the script out.
 * @param {string} path
 * @returns {Promise<any>}
 */
export const importAsset = async (path) => inlinedScripts.get(path) ?? import(asset(path).href);
