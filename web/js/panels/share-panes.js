// The check boxes with which an author chooses the panes of a shared picture.

import { h } from "../figure/shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * Makes the group of check boxes, or returns null if the view has no choice of panes. The figure shows each choice, so
 * that its link has the key `panes`.
 * @param {Figure} figure
 * @param {() => void} onChange
 * @returns {HTMLElement | null}
 */
export function paneChoice(figure, onChange) {
  const panes = figure.call("pane_choices") ?? [];
  if (panes.length < 2 || figure.stage.view > 0) return null;
  const others = figure.stage.panes.shownOthers;
  /** @type {HTMLInputElement[]} */
  const boxes = panes.map(({ id, is_chosen }) => h("input", { type: "checkbox", value: id, checked: others?.includes(id) ?? is_chosen }));
  const checked = () => boxes.filter((box) => box.checked);
  const ids = () => String(checked().map(({ value }) => value));
  const [firstIds, firstKey] = [ids(), new Link(figure.plain).get("panes") ?? ""];
  const keepLastPane = () => boxes.forEach((box) => (box.disabled = box.checked && checked().length === 1));
  const onchange = () => {
    keepLastPane();
    // A return to the first choice restores the link exactly.
    figure.call("set_panes", ids() === firstIds ? firstKey : ids());
    figure.rerun(figure.moment);
    onChange();
  };
  keepLastPane();
  const labels = boxes.map((box, index) => h("label.pinned", {}, box, panes[index].label));
  return h("fieldset.panes", { onchange }, h("legend", {}, tr("Parts of the picture")), ...labels);
}
