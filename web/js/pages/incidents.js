// The pages of the incidents. The style sheet shows the run that the switch selects, and this script
// keeps the switch in the address, as the fragment #fix.

import { later, pageLanguage, replaceAddress, themeButton } from "../figure/shell.js";

const FIX = "#fix";

const toggle = document.getElementById("apply-fix");
if (toggle instanceof HTMLInputElement) connect(toggle);

await pageLanguage();
themeButton(document.getElementById("theme"));
later("glossary")
  .then(({ offer }) => offer())
  .catch(() => {});

/** @param {HTMLInputElement} toggle the switch that applies the fix */
function connect(toggle) {
  const followAddress = () => {
    toggle.checked = location.hash === FIX;
    showRun(toggle.checked);
  };
  toggle.addEventListener("change", () => {
    replaceAddress(toggle.checked ? FIX : location.pathname + location.search);
    showRun(toggle.checked);
  });
  addEventListener("hashchange", followAddress);
  if (location.hash === FIX) followAddress();
}

/**
 * Pauses the run that the reader leaves, and scrolls the run with the fix into view.
 * @param {boolean} fixed true if the switch is on
 */
function showRun(fixed) {
  /** @type {any} */
  const left = document.querySelector(`${fixed ? "#failure" : FIX} bivalent-figure`);
  if (left.figure) left.pause();
  if (fixed) document.querySelector(FIX)?.scrollIntoView({ block: "nearest" });
}
