// The front page's figure: a picture, its sentence, the diagram's own choice and a link to its page.

import { h } from "../figure/shell.js";

/** @param {import("../figure/figure.js").Figure} figure a figure that shows an example's opening */
export function showAsFront(figure) {
  const { root, stage, controls, entry } = figure;
  const frame = /** @type {HTMLElement} */ (root.querySelector(".plate"));
  const link = /** @type {HTMLAnchorElement} */ (document.querySelector(".begin"));
  const page = link.href;
  const [choice] = controls.rows.filter(({ spec }) => spec.id === entry.controls[0]);
  frame.hidden = true;
  // The picture leaves `stage.pin`, which keeps the caption and any answer to "Show the causes".
  frame.before(h("div.front", {}, stage.area, h("div", {}, stage.pin, choice.el, link)));
  /** Opens the example for the chosen value, whose sentence explains the new picture. */
  const openExample = (/** @type {Event} */ event) => {
    const { value } = /** @type {HTMLInputElement} */ (event.target);
    const valueIn = (/** @type {string} */ run) => new URLSearchParams(run.split("?")[1]).get(choice.spec.id) ?? choice.spec.default;
    const opening = figure.examples.map(({ steps }) => steps[0]).find((step) => valueIn(step.link) === value);
    if (!opening) return;
    event.stopPropagation();
    figure.openLink(`${opening.link}&t=${opening.at / 1e6}`, false);
  };
  choice.el.addEventListener("change", openExample, true);
  // The diagram's page continues with the run that the reader sees here.
  figure.addEventListener("report", () => (link.href = figure.touched ? figure.address(figure.link(true)) : page));
  stage.measure();
}
