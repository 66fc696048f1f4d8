// The pages of the manual. They can be read without this script.

import { button, h } from "../figure/dom.js";
import { themeButton } from "../site/basics.js";
import { tr } from "../i18n.js";

themeButton(document.querySelector("button.theme"));
// Some browsers let the keyboard scroll a wide table or code block only if it can take the focus.
for (const block of document.querySelectorAll("pre, table")) block.setAttribute("tabindex", "0");

document.querySelectorAll("pre>code").forEach(addCopyButton);

/** @param {Element} code */
function addCopyButton(code) {
  const copy = button(tr("Copy"), async () => {
    const written = navigator.clipboard?.writeText(code.textContent).then(() => true);
    const isCopied = await written?.catch(() => false);
    if (!isCopied) getSelection()?.selectAllChildren(code);
    copy.textContent = isCopied ? tr("Copied") : tr("Selected", {}, "text");
    setTimeout(() => (copy.textContent = tr("Copy")), 2000);
  });
  code.parentElement?.before(h("div.copy", { "aria-live": "polite" }, copy));
}
