// The buttons under a diagram's own page that open its panels.

import { followPanel } from "./panel-address.js";
import { button } from "./shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** Offers the panels that stand below a figure. */
export function offerPanels(figure) {
  offers(figure, tr("Make a story"), "editor");
  if (figure.entry?.specs.some(({ kind }) => kind === "seed")) {
    offers(figure, tr("Sweep over many runs"), "sweep");
    offers(figure, tr("Find a minimal counterexample"), "shrink");
  }
  if (figure.entry?.models.length) offers(figure, tr("Explore every schedule"), "explore");
}

/** Offers a panel below the figure: that of the module `name`. */
function offers(figure, label, name) {
  const open = button(label, () => figure.later(name, open));
  figure.notes.tools.append(open);
  // A link may lead to a panel, and say what it is to do.
  followPanel((named) => {
    if (new Link(named).diagram !== name) return;
    open.closest("details").open = true;
    open.panel?.followAddress();
    // The button would close an open panel.
    if (open.panel?.el.hidden === false) open.panel.heading.focus();
    else open.click();
  });
}
