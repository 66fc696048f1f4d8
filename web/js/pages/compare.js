// The page that compares two runs. Its address names the runs. Without them, it shows an example.

import "../element/bivalent.js";
import { Pair } from "../element/pair.js";
import { later, replaceAddress, themeButton } from "../figure/shell.js";
import { unwrapped } from "./appended.js";

const asked = new URLSearchParams(location.search);
/** @type {NodeListOf<HTMLInputElement>} */
const inputs = document.querySelectorAll("form input");
const example = /** @type {HTMLElement} */ (document.getElementById("example"));
const form = /** @type {HTMLDetailsElement} */ (document.getElementById("links"));
const isExample = !asked.has("a") && !asked.has("b");
if (isExample) for (const { name, defaultValue } of inputs) asked.set(name, defaultValue);
example.hidden = !isExample;
form.open = !isExample;
const links = ["a", "b"].map((name) => unwrapped(asked.get(name)?.trim() ?? ""));

themeButton(document.getElementById("theme"));
later("glossary")
  .then(({ offer }) => offer())
  .catch(() => {});
inputs.forEach((input, at) => (input.value = links[at]));
if (links.every(Boolean)) showPair();

/** Shows both runs. The example's pictures make its point, so its differences are computed only on request. */
function showPair() {
  const pair = new Pair(links, {}, { isDeferred: isExample });
  pair.marks.checked = false;
  pair.fold(true);
  if (!isExample) pair.folded?.setAttribute("open", "");
  form.before(pair.el);
  pair.elements.forEach((el, at) => el.addEventListener("change", ({ detail }) => changed(inputs[at], detail.link)));
}

/** Updates the form and the address after the reader changes a run. */
function changed(input, link) {
  // The text no longer describes the runs. It keeps its room, so that no control moves under the pointer.
  example.classList.add("outdated");
  input.value = link;
  asked.set(input.name, link);
  replaceAddress(`?${asked}`);
}
