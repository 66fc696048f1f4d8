// What readers paste of their own.

import { button, h, text } from "./shell.js";

/** More letters of a pasted list are not shown. */
const SHOWN_MAX = 2e5;

/** A list of the reader's own, pasted; how many were taken is said, and what was left out. */
export function samples(figure) {
  const [label, placeholder] = figure.entry.samples;
  const field = h("textarea", { rows: 4, "aria-label": label, placeholder, spellcheck: false });
  const said = h("p", { role: "status" });
  // A long list is taken without being shown: laying it out would take longer than reading it.
  let long = "";
  const fill = (list) => {
    long = list;
    field.value = list.length < SHOWN_MAX ? list : `${list.trim().split("\n", 3).join("\n")}\n…`;
  };
  field.addEventListener("input", () => (long = ""));
  field.addEventListener("paste", (event) => {
    const list = event.clipboardData.getData("text");
    if (list.length < SHOWN_MAX) return;
    event.preventDefault();
    fill(list);
  });
  const take = () => {
    const pasted = figure.paste(long || field.value);
    said.classList.toggle("error", !pasted?.whole);
    text(said, pasted?.said ?? "");
  };
  const el = h("details.samples", {}, h("summary", {}, label), field, button("Use these values", take), said);
  el.addEventListener("dragover", (event) => event.preventDefault());
  // Elsewhere on the page a file is a history to be judged.
  el.addEventListener("drop", async (event) => {
    const [file] = event.dataTransfer?.files ?? [];
    if (!file) return;
    event.preventDefault();
    event.stopPropagation();
    fill(await file.text());
    take();
  });
  figure.controls.help.before(el);
}
