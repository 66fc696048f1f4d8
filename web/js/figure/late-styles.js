// Loads the styles of the parts that appear after a figure is live: its notes, its steps and its chart.

import { h } from "./shell.js";
import { asset } from "../site/addresses.js";

/** The longest time that those parts wait for their styles, in milliseconds. After that, they appear unstyled. */
const WAIT_MAX = 3000;

/** @type {Promise<unknown> | undefined} */
let loading;

/** Returns a promise for the styles, or undefined in a page with the element, which brings them with its own. */
export function lateStyles() {
  if (customElements.get("bivalent-figure")) return undefined;
  return (loading ??= new Promise((done) => {
    document.head.append(h("link", { rel: "stylesheet", href: asset("below.css").href, onload: done, onerror: done }));
    setTimeout(done, WAIT_MAX);
  }));
}
