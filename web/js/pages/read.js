// The chapter's page. It can be read without this script, and bivalent.js runs its figures.

import "../../../content/chapter/folds.js";
import "../../../content/chapter/tab-stops.js";
import { followReader } from "./reading-place.js";
import { pageLanguage, themeButton } from "../site/basics.js";
import { tr } from "../i18n.js";

followReader();
// Some browsers let the keyboard scroll a wide table or code block only if it can take the focus.
for (const block of document.querySelectorAll("pre, table")) block.setAttribute("tabindex", "0");
// The style sheet hides the list of a story's steps, unless the figure fails.
for (const figure of document.querySelectorAll("bivalent-figure")) figure.addEventListener("error", () => figure.classList.add("static"));
await pageLanguage();
themeButton(document.querySelector("button.theme"));
addSkipLink();

/** Adds the page's first tab stop, which leads past the header and the contents. */
function addSkipLink() {
  const link = Object.assign(document.createElement("button"), { type: "button", className: "skip-link" });
  link.textContent = tr("Skip to the chapter's text");
  link.addEventListener("click", () => /** @type {HTMLElement} */ (document.querySelector("article h2 a")).focus());
  document.querySelector(".top")?.prepend(link);
}
