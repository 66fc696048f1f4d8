// The page of two runs beside each other: its address names them.

import { Pair } from "../element/pair.js";
import { later, themeButton } from "../figure/shell.js";

const asked = new URLSearchParams(location.search);
const links = ["a", "b"].map((name) => asked.get(name)?.trim() ?? "");
/** @type {NodeListOf<HTMLInputElement>} */
const inputs = document.querySelectorAll("form input");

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

/** Keeps form and address at the runs that are shown. */
function changed(input, link) {
  input.value = link;
  asked.set(input.name, link);
  history.replaceState(null, "", `?${asked}`);
}
