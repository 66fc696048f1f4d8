// The pages of the manual. They can be read without this script.

import { themeButton } from "../site/basics.js";

themeButton(document.querySelector("button.theme"));
// Some browsers let the keyboard scroll a wide table or code block only if it can take the focus.
for (const block of document.querySelectorAll("pre, table")) block.setAttribute("tabindex", "0");
