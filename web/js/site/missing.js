// Tells the site's own pages that a WebAssembly module could not be loaded. boot.js then checks the connection.

/** The type of the event, which the page's window or a Web Worker's global scope receives. */
export const MODULE_MISSING = "bivalent:module-missing";

export const reportMissingModule = () => dispatchEvent(new Event(MODULE_MISSING));
