// The editor's fields for the whole story: its title, its names, and the result and controls that it shows.

import { field } from "./step-card.js";
import { button, h, show } from "../figure/shell.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Draft } from "./draft.js" */

/** @typedef {{ changed(): void, showNames(): void }} FormActions */

/** The largest number of characters in a name and in a summary's label, as in crates/drawing/figure/src/names.rs. */
const [NAME_MAX, LABEL_MAX] = [16, 200];

/**
 * @param {Figure} figure
 * @param {Draft} draft
 * @param {FormActions} actions
 * @returns {HTMLElement[]}
 */
export function storyForm(figure, draft, actions) {
  /** @param {Partial<Draft>} change */
  const update = (change) => {
    Object.assign(draft, change);
    actions.changed();
  };
  const verdicts = figure.report.verdicts.map(({ id, label }) => [id, label]);
  const controls = figure.entry.specs.map(({ id, label }) => [id, label]);
  return [
    field(tr("Title"), draft.title, (title) => update({ title })),
    namesForm(figure, draft, actions),
    h(
      "fieldset.options",
      {},
      h("legend", {}, tr("Options")),
      checkbox(
        tr("Read captions as Markdown: *emphasis*, **bold**, `code` and [a link](https://example.org)"),
        draft.markdown,
        (markdown) => update({ markdown }),
      ),
      choice(tr("Choose the verdicts that replace the result"), verdicts, draft.verdicts, (ids) => update({ verdicts: ids })),
      choice(tr("Choose the controls that readers see"), controls, draft.controls, (ids) => update({ controls: ids })),
    ),
  ].filter(Boolean);
}

/**
 * @param {string} label
 * @param {boolean} checked
 * @param {(checked: boolean) => void} onChange
 * @returns {HTMLElement}
 */
function checkbox(label, checked, onChange) {
  const box = h("input", { type: "checkbox", checked, onchange: () => onChange(box.checked) });
  return h("label", {}, box, h("span", {}, label));
}

/**
 * Makes a checkbox that unfolds a list of options.
 * @param {string} label
 * @param {string[][]} options the id and the label of each option
 * @param {string | undefined} value the chosen ids, "none", or undefined if the author does not choose
 * @param {(value: string | undefined) => void} onChange
 * @returns {HTMLElement}
 */
function choice(label, options, value, onChange) {
  const chosen = new Set(value?.split(/[\s,]+/).filter((id) => id && id !== "none"));
  const ids = () => [...chosen].join(" ") || "none";
  // The run of another step may have verdicts that the current run lacks.
  const labels = new Map(
    [...options, ...[...chosen].filter((id) => options.every(([known]) => known !== id)).map((id) => [id, id])].map(([id, name]) => [
      id,
      name,
    ]),
  );
  const boxes = [...labels].map(([id, name]) =>
    checkbox(name, chosen.has(id), (checked) => {
      chosen[checked ? "add" : "delete"](id);
      onChange(ids());
    }),
  );
  const list = h("div.choices", { role: "group", "aria-label": label, hidden: value == null }, ...boxes);
  const main = checkbox(label, value != null, (checked) => {
    show(list, checked);
    onChange(checked ? ids() : undefined);
  });
  return h("div", {}, main, list);
}

/**
 * Makes the fields for the names of nodes, clients, keys, values and labels, or null if the diagram has none of them.
 * @param {Figure} figure
 * @param {Draft} draft
 * @param {FormActions} actions
 */
function namesForm(figure, draft, actions) {
  const targets = [...(figure.stage.hits.kept?.keys() ?? []), ...draft.steps.flatMap(({ objects }) => objects.map(([target]) => target))];
  const processes = targets.flatMap((target) => /^n:([A-Z]\d?|[cp]\d+)$/.exec(target)?.[1] ?? []);
  const labels = new Map(figure.entry.labels);
  const hasSummary = figure.call("pane_choices")?.some(({ id, is_chosen }) => id === "summary" && is_chosen);
  const keys = figure.entry.history ? ["x", "y"] : [];
  const ids = new Set([...processes.sort(), ...keys, ...(hasSummary ? labels.keys() : []), ...Object.keys(draft.names)]);
  if (!ids.size) return null;
  /** @param {string} id */
  const nameField = (id) => {
    const builtIn = labels.get(id);
    const [label, maxLength] = builtIn ? [tr("Label “{text}”", { text: builtIn }), LABEL_MAX] : [objectLabel(id), NAME_MAX];
    /** @param {string} name */
    const setName = (name) => {
      draft.names[id] = name;
      actions.changed();
    };
    return field(label, draft.names[id] ?? "", setName, { maxLength, "data-id": id, onchange: actions.showNames });
  };
  const fields = h("div.own-names", {}, ...[...ids].map(nameField));
  /** @param {string} id */
  const addValue = (id) => {
    if (!ids.has(id)) fields.append(nameField(id));
    ids.add(id);
    fields.querySelector(`[data-id="${id}"]`).focus();
  };
  return h("fieldset", {}, h("legend", {}, tr("Your own names (optional)")), fields, figure.entry.history ? valueForm(addValue) : null);
}

/** @param {string} id the id of a value, a client, a node or a key */
function objectLabel(id) {
  if (/^\d/.test(id)) return tr("Value {id}", { id });
  if (/^c/.test(id)) return tr("Client {id}", { id });
  return /^[A-Zp]/.test(id) ? tr("Node {id}", { id }) : tr("Key {id}", { id });
}

/**
 * Makes the row in which the author chooses a value to name.
 * @param {(id: string) => void} add
 */
function valueForm(add) {
  const submit = () => number.reportValidity() && add(String(number.valueAsNumber));
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => event.key === "Enter" && submit();
  const number = h("input", { type: "number", min: "0", max: "999999", required: true, value: "1", onkeydown });
  return h("div.buttons.value", {}, h("label", {}, tr("A value that a client writes"), number), button(tr("Name this value"), submit));
}
