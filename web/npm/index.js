// The entry point of the npm package. It is safe to bundle, and does nothing on a server.

import { define as loadElement } from "./define.js";

const NAME = "bivalent-figure";

/** The time for which a figure waits for a call of `define`, in milliseconds. */
const GRACE_PERIOD = 1000;

const INSTRUCTIONS =
  'This figure cannot find its files. With Vite, add the plugin "bivalent-figure/vite". Otherwise, run ' +
  '"npx bivalent-figure copy public/bivalent", import { define } from "bivalent-figure", and call define("/bivalent/").';

let isRequested = false;

/** @type {Map<Element, HTMLElement>} The message that each waiting figure shows. */
const messages = new Map();

/**
 * Defines `<bivalent-figure>` with the files that are served at `base`.
 * @param {string | URL} base
 */
export function define(base) {
  isRequested = true;
  removeMessages();
  return loadElement(base);
}

function removeMessages() {
  for (const message of messages.values()) message.remove();
  messages.clear();
}

const isWaiting = () => !isRequested && !customElements.get(NAME);

/** Shows the instructions in each figure that does not have them yet. */
function explain() {
  if (!isWaiting()) return;
  for (const figure of document.querySelectorAll(NAME)) {
    if (messages.has(figure)) continue;
    if (!messages.size) console.error(INSTRUCTIONS);
    const message = Object.assign(document.createElement("p"), { role: "alert", textContent: INSTRUCTIONS });
    messages.set(figure, message);
    figure.append(message);
  }
}

/** Handles an import without a call of `define`. */
function start() {
  if (!isWaiting()) return;
  // A script that was not bundled is still in the package's folder.
  const [, folder] = /^(https?:.*\/)npm\/index\.js(?:\?|$)/.exec(import.meta.url) ?? [];
  if (folder) {
    define(folder);
    return;
  }
  const schedule = () => isWaiting() && document.querySelector(NAME) && setTimeout(explain, GRACE_PERIOD);
  const observer = new MutationObserver(schedule);
  observer.observe(document, { childList: true, subtree: true });
  schedule();
  customElements.whenDefined(NAME).then(() => {
    observer.disconnect();
    removeMessages();
  });
}

// The importing module runs first, because it may call `define`.
if (globalThis.document && globalThis.customElements) setTimeout(start);
