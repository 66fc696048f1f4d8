// The page of the tours. Its style sheet shows the step that the address names, and this script tracks the reader's progress.

import { h } from "../figure/dom.js";
import { later, replaceAddress } from "../site/basics.js";
import { activateSteps, predictions } from "./stop.js";
import { themeButton } from "../figure/theme.js";
import { tr } from "../i18n.js";

/** @param {string} id @returns {any} */
const part = (id) => document.getElementById(id);
/** @type {any[]} */
const links = [...document.querySelectorAll(".overview ol a")];

themeButton(part("theme"));
takeProgress();
activateSteps();
later("glossary")
  .then(({ offer }) => offer())
  .catch(() => {});
arrive();
addEventListener("hashchange", arrive);
part("again").addEventListener("click", arrive);

/** Adds the predictions in the address to those saved in this browser. */
function takeProgress() {
  if (!location.search) return;
  const all = predictions.read();
  for (const [id, choice] of new URLSearchParams(location.search)) if (part(id)?.dataset.link && !all.has(id)) all.set(id, choice);
  predictions.write(all);
  replaceAddress(location.pathname + location.hash);
}

function arrive() {
  const all = predictions.read();
  part("progress").href = `?${all}`;
  for (const link of links) {
    const { id, dataset } = part(link.hash.slice(1));
    const mark = all.get(id) === dataset.correct ? ` ✓ ${tr("predicted correctly")}` : ` ✕ ${tr("predicted wrongly")}`;
    link.nextSibling?.remove();
    if (all.has(id)) link.after(h("small", {}, mark));
  }
  const id = location.hash.slice(1);
  part("gone").replaceChildren(
    ...(id && !part(id) ? tr('There is no step "{id}". The closest match is {link}.', { id: id.slice(0, 40), link: nearest(id) }) : []),
  );
}

/** Returns a link to the step whose id and title share the most three-letter sequences with `id`. */
function nearest(id) {
  const triples = [...id.slice(2, 40)].map((_, at) => id.slice(at, at + 3));
  const shared = (link) => triples.filter((triple) => `${link.hash} ${link.text}`.toLowerCase().includes(triple)).length;
  return links.reduce((best, link) => (shared(link) > shared(best) ? link : best)).cloneNode(true);
}
