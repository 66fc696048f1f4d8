// The helpers that every page of the site needs. A small script imports them from here, and not one by one,
// because the bundler would otherwise put each into a file of its own, and small files compress badly.

export { asset, site } from "./addresses.js";
export { currentAddress, currentState, pushAddress, replaceAddress } from "./history.js";
export { trusted } from "../figure/dom.js";
export { later, pageLanguage } from "../figure/modules.js";
export { themeButton } from "../figure/theme.js";
