// In the package, the element's declarations are one folder up.
export * from "../element.js";

/**
 * Defines `<bivalent-figure>` with the files that are served at `base`, such as "/bivalent/".
 * On a server, it does nothing.
 */
export function define(base: string | URL): Promise<void>;
