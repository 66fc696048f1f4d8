// Replaces the heading of a diagram's page while it shows a link's scenario, which may have another subject.

import { showsText } from "../figure/scenario-text.js";
import { tr } from "../i18n.js";

/** @param {import("../figure/figure.js").Figure} figure */
export function nameScenario(figure) {
  const parts = [...document.querySelectorAll("head>title,.head>*")];
  const own = parts.map((el) => [...el.childNodes]);
  const heading = tr("A scenario by this link's author");
  const texts = [heading, heading, tr("The author has chosen the requests and the faults, and the protocol decides the result.")];
  let isNamed = false;
  const update = () => {
    // A story has its own heading.
    if (figure.guide.story || isNamed === showsText(figure.plain)) return;
    isNamed = !isNamed;
    parts.forEach((el, at) => el.replaceChildren(...(isNamed ? [texts[at]] : own[at])));
  };
  figure.addEventListener("report", update);
  update();
}
