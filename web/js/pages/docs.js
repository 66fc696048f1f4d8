// The pages of the manual. They can be read without this script.

import { themeButton } from "../site/basics.js";

/** Goes to the new place of a page or a section that has moved. The old address leaves the history. */
function followMove() {
  // A browser may run this script before it has set `:target`.
  const sectionLink = document.getElementById(location.hash.slice(1))?.closest(".moved")?.querySelector("a");
  const link = sectionLink ?? document.querySelector(".moved-page a");
  if (!(link instanceof HTMLAnchorElement)) return;
  const address = new URL(link.href);
  if (!sectionLink && location.hash) address.hash = location.hash;
  location.replace(address);
}

followMove();
addEventListener("hashchange", followMove);
themeButton(document.querySelector("button.theme"));
// Some browsers let the keyboard scroll a wide table or code block only if it can take the focus.
for (const block of document.querySelectorAll("pre, table")) block.setAttribute("tabindex", "0");
