// A Vite plugin that serves the site's files, so that `import "bivalent-figure"` gives live figures.

import { readFile } from "node:fs/promises";
import { extname, join, posix } from "node:path";
import { copySite, ROOT, siteFiles } from "./site-files.js";

const PACKAGE = "bivalent-figure";

/** The id of the module that replaces the package's entry point in the browser. */
const ENTRY = `\0${PACKAGE}`;

const CONTENT_TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".json": "application/json",
  ".mjs": "text/javascript",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
};

/**
 * Returns the plugin.
 * @param {{ folder?: string }} [options] `folder` is the place of the site's files, relative to Vite's `base`.
 */
export default function bivalent({ folder = "bivalent" } = {}) {
  if (typeof folder !== "string" || !/^\/?(\w[\w.-]*\/)*\w[\w.-]*\/?$/.test(folder)) {
    throw new Error(`${PACKAGE}: the option "folder" must be a path such as "bivalent", but it is ${JSON.stringify(folder)}`);
  }
  const path = `${folder.replace(/^\/|\/$/g, "")}/`;
  let config;
  return {
    name: PACKAGE,
    enforce: "pre",
    config: () => ({ optimizeDeps: { exclude: [PACKAGE] } }),
    configResolved(resolved) {
      config = resolved;
    },
    resolveId: (id, _importer, options) => (id === PACKAGE && !options?.ssr ? ENTRY : null),
    load: (id) => (id === ENTRY ? entryScript(config, path) : null),
    configureServer(server) {
      server.middlewares.use(middleware(config.base + path));
    },
    writeBundle({ dir }) {
      if (!(this.environment?.config ?? config).build.ssr) copySite(join(dir, path));
    },
  };
}

/** Returns a module that defines the element with the files at `path`. */
function entryScript({ base, build }, path) {
  // With a relative base, only the bundle's own address is known. It is in the assets folder.
  const address = base.startsWith(".")
    ? `new URL(String(${JSON.stringify(`${posix.relative(`/${build.assetsDir}`, `/${path}`)}/`)}), import.meta.url).href`
    : JSON.stringify(base + path);
  return `import { define } from "${PACKAGE}/npm/index.js"; export { define }; define(${address});`;
}

/**
 * Returns a request handler that serves the site's files, and no others, below `prefix`.
 * @param {string} prefix
 */
function middleware(prefix) {
  const files = new Set(siteFiles());
  return (request, response, next) => {
    const [pathname, query = ""] = request.url.split(/(?=\?)/);
    if (!pathname.startsWith(prefix)) return next();
    const file = pathname.slice(prefix.length).replace(/(^|\/)$/, "$1index.html");
    if (files.has(`${file}/index.html`)) return response.writeHead(302, { location: `${pathname}/${query}` }).end();
    // A service worker would keep serving these files after the package is updated.
    if (!files.has(file) || file === "sw.js") return response.writeHead(404).end();
    const headers = { "content-type": CONTENT_TYPES[extname(file)] ?? "application/octet-stream", "cache-control": "no-cache" };
    return readFile(join(ROOT, file)).then((bytes) => response.writeHead(200, headers).end(bytes), next);
  };
}
