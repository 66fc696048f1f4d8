// All that a live figure needs, one file of the site: the build puts into it what it names. What is
// loaded beside it or later takes from here what it shares with the figure, so that there is one of each.

export { addressedLink, currentPanel, fragment, packed, permalink, recoverAddress } from "./address.js";
export { adjustParameter, setPhrase } from "./changes.js";
export * from "./dom.js";
export { Figure } from "./figure.js";
export * from "./fragment.js";
export { carriesText, later, module, pageLanguage } from "./modules.js";
export { Pace } from "./pace.js";
export { SIGNS, statusWords } from "./panel.js";
export { linkedStep, placeKeys } from "./place.js";
export { keepPoster } from "./poster.js";
export { shortcutOf } from "./shortcut.js";
export { dark, themeButton } from "./theme.js";
export { asset, currentAddress, currentState, pushAddress, replaceAddress } from "../site/basics.js";
export { isSupportedBrowser } from "../site/support.js";
export { Link } from "../link.js";
export { selectLanguage } from "../i18n.js";
