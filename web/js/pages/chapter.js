// The chapter's reference is read without a script. This one sorts its tables, leads through the debugging
// cases, and opens runs in place; no module is loaded before that.

import { button, h } from "../figure/dom.js";
import { later } from "../figure/modules.js";
import { stops } from "./stop.js";
import { themeButton } from "../figure/theme.js";

themeButton(document.getElementById("theme"));
stops();
later("glossary")
  .then(({ offer }) => offer())
  .catch(() => {});
document.querySelectorAll("thead th").forEach(sortable);
guide(document.getElementById("cases"));
inPlace(".both", async (link) => {
  const { Pair } = await later("pair");
  const names = [...link.closest("article").querySelectorAll("h4")].map((el) => el.textContent);
  return new Pair([...new URLSearchParams(link.search).values()], { actions: "none", ...link.dataset }, names).el;
});
inPlace("#board .run", async (link) => {
  await later("bivalent");
  return h("bivalent-figure", {
    src: link.href,
    view: "board",
    actions: "part,heal",
    verdicts: "contract,linearizable,available",
    params: "wait",
    autoplay: "",
  });
});

/** Has links open their figure where they stand; if that fails, they lead to its page. */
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

/** The text of a row in a column; each row is a body of its table. */
function cell(body, column) {
  return body.rows[0].cells[column].textContent;
}

/** Has a column's head sort the rows: up, down, and as they were. */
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

/** Makes a form of the table of cases: each column is a step, which offers what the earlier steps leave. */
function guide(table) {
  const steps = [...table.tHead.rows[0].cells].map((head) => head.textContent);
  const step = (cases, column) => {
    if (column === steps.length) return h("div.found", {}, cases[0].rows[1].querySelector("p").cloneNode(true));
    const rest = h("div");
    const choose = (words) => {
      const left = cases.filter((one) => cell(one, column) === words);
      rest.replaceChildren(step(left, column + 1));
    };
    const all = [...new Set(cases.map((one) => cell(one, column)))];
    const radio = (words) => h("label", {}, h("input", { type: "radio", name: steps[column], onchange: () => choose(words) }), ` ${words}`);
    if (all.length === 1) choose(all[0]);
    const legend = h("legend", {}, `${column + 1} ${steps[column]}`);
    return h("div", {}, h("fieldset", {}, legend, ...(all.length > 1 ? all.map(radio) : all)), rest);
  };
  document.getElementById("guide")?.append(step([...table.tBodies], 0));
}
