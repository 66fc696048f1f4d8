// The page that compares two runs. Its address names the runs. Without them, it shows an example.

import "../element/bivalent.js";
import { Pair } from "../element/pair.js";
import { h, later, replaceAddress, themeButton } from "../figure/shell.js";
import { unwrapped } from "./appended.js";
import { Link } from "../link.js";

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
if (links.every(Boolean)) Promise.all(links.map(runOf)).then(showPair, showProblem);

/** @param {string} text a link to a run, or the address of a page that shows a run, which is returned */
async function runOf(text) {
  const link = new Link(text);
  if (!["write", "databases"].includes(link.diagram)) return text;
  const { picturedRun } = await import("./pictured-run.js");
  return picturedRun(link, JSON.parse(form.dataset.content ?? ""));
}

/** @param {Error} error */
function showProblem({ message }) {
  form.before(h("p.failed", { id: "link-problem", role: "alert" }, message));
}

/**
 * Shows both runs. The example's pictures make its point, so its differences are computed only on request.
 * @param {string[]} runs
 */
function showPair(runs) {
  const pair = new Pair(runs, {}, { isDeferred: isExample });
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
