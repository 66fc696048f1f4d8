// The button "Copy link". If the browser refuses the clipboard, a field offers the link for copying by hand.

import { make } from "./markup.js";
import { tr } from "../i18n.js";

/** The time for which the button confirms, in milliseconds. */
const CONFIRMATION = 2000;

/** @param {() => string} address returns the address to copy */
export function makeCopyLink(address) {
  const [label, confirmation] = [tr("Copy link"), tr("Link copied")];
  const button = make("button", { type: "button", part: "copy-link", ariaLive: "polite" }, label);
  const field = make("input", { type: "text", readOnly: true, onblur: () => (fallback.hidden = true) });
  const fallback = make("label", { hidden: true }, tr("Copy this link:"), field);
  field.addEventListener("keydown", (/** @type {KeyboardEvent} */ { key }) => key === "Escape" && button.focus());
  // A click on the label's text would otherwise close it.
  fallback.addEventListener("mousedown", (/** @type {Event} */ event) => event.target === field || event.preventDefault());
  let timer = 0;
  button.addEventListener("click", async () => {
    field.value = address();
    try {
      await navigator.clipboard.writeText(field.value);
      button.textContent = confirmation;
      clearTimeout(timer);
      timer = setTimeout(() => (button.textContent = label), CONFIRMATION);
    } catch {
      fallback.hidden = false;
      field.focus();
      field.select();
    }
  });
  return make("span", { className: "copy-link" }, button, fallback);
}
