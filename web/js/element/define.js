// The entry point of the npm package. Importing it has no side effect, so it is safe on a server.

const NAME = "bivalent-figure";

/** @type {Promise<void> | null} */
let loading = null;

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
  loading ??= loadScript(new URL("bivalent.js", folder).href).finally(() => (loading = null));
  await loading;
}

/**
 * Uses a script element, because bundlers rewrite `import()`.
 * @param {string} src
 * @returns {Promise<void>}
 */
function loadScript(src) {
  return new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement("script"), { type: "module", src });
    script.onload = script.onerror = () => {
      script.remove();
      if (customElements.get(NAME)) return resolve();
      const advice = "Check that this folder holds a copy of the Bivalent site, and that a host on another origin sends a CORS header.";
      reject(new Error(`<${NAME}> could not be loaded from ${src}. ${advice}`));
    };
    document.head.append(script);
  });
}
