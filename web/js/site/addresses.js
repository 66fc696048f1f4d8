// The addresses of the site and of this build's files.
//
// Every file that a script loads is in the folder `assets/BUILD/`, whose name changes with each
// build. A cache can therefore never combine the files of two releases.

/** The folder of this build's scripts, styles, modules and data. */
export const assets = new URL(ASSETS_PATH, import.meta.url);

/** The site's folder. */
export const site = new URL("../../", assets);

/** The id of this build. */
export const build = assets.pathname.split("/").slice(-2)[0];

/**
 * Returns the address of one of this build's files.
 * @param {string} path
 */
export const asset = (path) => new URL(path, assets);
