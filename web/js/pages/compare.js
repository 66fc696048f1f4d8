// The page that compares two runs. Its address names the runs. Without them, it shows an example.

import "../element/bivalent.js";
import { Pair } from "../element/pair.js";
import { later, replaceAddress, themeButton } from "../figure/shell.js";

const asked = new URLSearchParams(location.search);
/** @type {NodeListOf<HTMLInputElement>} */
const inputs = document.querySelectorAll("form input");
const example = document.getElementById("example");
if (example && !asked.has("a") && !asked.has("b")) {
  for (const { name, defaultValue } of inputs) asked.set(name, defaultValue);
  example.hidden = false;
}
const links = ["a", "b"].map((name) => asked.get(name)?.trim() ?? "");

themeButton(document.getElementById("theme"));
later("glossary")
  .then(({ offer }) => offer())
  .catch(() => {});
inputs.forEach((input, at) => (input.value = links[at]));
if (links.every(Boolean)) {
  const pair = new Pair(links);
  document.querySelector("main")?.append(pair.el);
  pair.elements.forEach((el, at) => el.addEventListener("change", ({ detail }) => changed(inputs[at], detail.link)));
}

/** Updates the form and the address after the reader changes a run. */
function changed(input, link) {
  input.value = link;
  asked.set(input.name, link);
  replaceAddress(`?${asked}`);
}
