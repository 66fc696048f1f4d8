// The reference page is readable without JavaScript. This script adds table sorting, the debugging form and
// inline figures. No WebAssembly module is loaded until a figure is opened.

import "../../../content/chapter/folds.js";
import { button, h } from "../figure/dom.js";
import { later } from "../site/basics.js";
import { activateSteps } from "./stop.js";
import { themeButton } from "../figure/theme.js";

themeButton(document.getElementById("theme"));
activateSteps();
later("glossary")
  .then(({ offer }) => offer())
  .catch(() => {});
document.querySelectorAll("thead th").forEach(sortable);
guide(document.getElementById("cases"));
inPlace(".both", async (link) => {
  const [{ Pair }] = await Promise.all([later("pair"), later("bivalent")]);
  const names = [...link.closest("article").querySelectorAll("h4")].map((el) => el.textContent);
  const pair = new Pair([...new URLSearchParams(link.search).values()], { actions: "none", ...link.dataset }, { names });
  pair.marks.checked = false;
  return pair.el;
});
inPlace("#board .run", async (link) => {
  await later("bivalent");
  return h("bivalent-figure", {
    src: link.href,
    view: "board",
    actions: "partition,heal",
    verdicts: "contract,linearizable,available",
    params: "wait",
    autoplay: "",
  });
});

/** Makes each matching link open its figure inline, or navigate to the figure's page if that fails. */
function inPlace(selector, make) {
  for (const link of document.querySelectorAll(selector))
    link.addEventListener("click", (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      const put = (el) => {
        link.parentNode.replaceWith(Object.assign(el, { tabIndex: -1 }));
        el.focus();
      };
      make(link).then(put, () => location.assign(link.href));
    });
}

/** Returns the text of one cell. Each logical row is a `tbody`. */
function cell(body, column) {
  return body.rows[0].cells[column].textContent;
}

/** Makes a column header cycle through ascending, descending and original order. */
function sortable(head) {
  const table = head.closest("table");
  const bodies = [...table.tBodies];
  const compare = (a, b) => cell(a, head.cellIndex).localeCompare(cell(b, head.cellIndex), "en", { numeric: true });
  const sort = () => {
    const [order, sign] = { ascending: ["descending", -1], descending: [null, 0] }[head.ariaSort] ?? ["ascending", 1];
    for (const other of head.parentNode.cells) other.ariaSort = other === head ? order : null;
    table.append(...bodies.toSorted((a, b) => sign * compare(a, b)));
  };
  head.replaceChildren(button(head.textContent, sort));
}

/** Returns the id of a case's value in one column. Cases that share the value have the same id. */
function choiceId(body, column) {
  return body.dataset.shared?.split(" ")[column] ?? body.id;
}

/** Builds the debugging form. Each column is a step that offers the values of the cases that still match. */
function guide(table) {
  const steps = [...table.tHead.rows[0].cells].map((head) => head.textContent);
  const step = (cases, column) => {
    if (column === steps.length) return h("div.found", {}, cases[0].rows[1].querySelector("p").cloneNode(true));
    const rest = h("div");
    const choose = (left) => rest.replaceChildren(step(left, column + 1));
    const ids = new Set(cases.map((one) => choiceId(one, column)));
    const all = [...ids].map((id) => cases.filter((one) => choiceId(one, column) === id));
    const words = ([first]) => cell(first, column);
    const radio = (left) =>
      h("label", {}, h("input", { type: "radio", name: `step-${column}`, onchange: () => choose(left) }), ` ${words(left)}`);
    if (all.length === 1) choose(all[0]);
    const legend = h("legend", {}, `${column + 1} ${steps[column]}`);
    return h("div", {}, h("fieldset", {}, legend, ...(all.length > 1 ? all.map(radio) : all.map(words))), rest);
  };
  document.getElementById("guide")?.append(step([...table.tBodies], 0));
}
