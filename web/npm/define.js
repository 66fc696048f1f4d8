// Loads the element from a copy of the site. Importing this module has no side effect.

const NAME = "bivalent-figure";

/**
 * Defines the element <bivalent-figure> by loading `bivalent.js` from a copy of the site. Does nothing on a
 * server, or if the element is already defined.
 * @param {string | URL} base the address of the site's folder, which may be relative to the page
 * @returns {Promise<void>}
 */
export async function define(base) {
  if (typeof customElements === "undefined" || customElements.get(NAME)) return;
  if (!base) throw new Error('define() needs the address of a copy of the Bivalent site, such as "/bivalent/".');
  const folder = new URL(base, document.baseURI);
  if (!folder.pathname.endsWith("/")) folder.pathname += "/";
  const src = new URL("bivalent.js", folder).href;
  const advice = "Check that this folder holds a copy of the Bivalent site, and that a host on another origin sends a CORS header.";
  try {
    // The comments tell bundlers to leave this import to the browser.
    await import(/* webpackIgnore: true */ /* turbopackIgnore: true */ /* @vite-ignore */ src);
    if (!customElements.get(NAME)) throw new Error("the script does not define the element");
  } catch (cause) {
    throw new Error(`<${NAME}> could not be loaded from ${src}. ${advice}`, { cause });
  }
}
