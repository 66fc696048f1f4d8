// What the panels below a figure share: fields with what is wrong beside them, progress with
// cancel, texts to copy. They are loaded when one is asked for.

import { mark } from "../figure/panel-address.js";
import { button, h, show, text, trusted } from "../figure/shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** Opens the panel `Panel` of a figure below the button that asked for it, or closes it. */
export function toggle(figure, opener, Panel) {
  const known = opener.panel;
  opener.panel ??= new Panel(figure);
  const { el } = opener.panel;
  if (known) show(el, el.hidden);
  else opener.closest("section").parentElement.after(el);
  opener.setAttribute("aria-expanded", String(!el.hidden));
  mark(opener.panel.name, !el.hidden);
  if (!el.hidden) opener.panel.heading.focus();
}

/** @import { Figure } from "../figure/figure.js" */

export class Below {
  /** @type {HTMLButtonElement} what starts it */
  go;

  /**
   * A panel `name` of a figure, with a heading.
   * @param {Figure} figure
   * @param {string} name
   * @param {string} title
   */
  constructor(figure, name, title) {
    this.figure = figure;
    this.name = name;
    this.heading = h("h2", { tabIndex: -1 }, title);
    this.count = h("p.count", { role: "status" });
    this.wrong = h("p.error", { role: "alert", hidden: true });
    this.note = h("p.note", { role: "status" });
    this.command = h("code");
    this.result = h("div.result", { hidden: true });
    this.el = h("section.below", { "aria-label": title });
    this.el.classList.add(name);
    this.el.addEventListener("click", (event) => this.follow(event));
  }

  /** Opens a link to another run of this diagram in the figure. */
  follow(event) {
    const link = new Link(event.target.closest("[data-link]")?.dataset.link ?? "");
    if (link.diagram !== this.figure.entry.id || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    this.figure.notes?.edits.openLink(link);
    this.figure.root.scrollIntoView();
    this.figure.status(tr("The run is open."));
  }

  /** A labelled input, what it is, and what is wrong with it. */
  field(label, input, size = "", hint = "") {
    const id = `${this.figure.uid}-${this.name}-${(this.fields = (this.fields ?? 0) + 1)}`;
    const error = h("p.error", { id: `${id}-error`, role: "alert", hidden: true });
    const about = hint ? h("small", { id: `${id}-about` }, hint) : null;
    input.id = id;
    input.setAttribute("aria-describedby", [about?.id, error.id].filter(Boolean).join(" "));
    const el = h("div.field", {}, h("label", { htmlFor: id }, label), input, about, error);
    if (size) el.classList.add(size);
    return { el, input, error };
  }

  /** What is under way: `label` names the bar. */
  makeProgress(label) {
    this.bar = h("progress", { "aria-label": label });
    this.far = h("span");
    this.said = h("span.hide", { role: "status" });
    this.progress = h(
      "div.progress",
      { hidden: true },
      this.bar,
      this.far,
      this.said,
      button(tr("Cancel"), () => this.cancel()),
    );
    return this.progress;
  }

  /** How far it is, for the eye; aloud at every quarter. */
  tellFar(done, all, shown, aloud) {
    Object.assign(this.bar, { max: all, value: done });
    text(this.far, shown);
    const quarter = Math.floor((4 * done) / all);
    if (quarter !== this.quarter) text(this.said, aloud);
    this.quarter = quarter;
  }

  /** Applies the settings that the page's address has for this panel. */
  followAddress() {}

  /** Ends what is under way. */
  cancel() {}

  /** The command that does the same. */
  makeCommand() {
    return h("p.command", {}, ...tr("Equivalent command: {command}", { command: this.command }));
  }

  copyCommand() {
    return button(tr("Copy the command"), () => this.copy(tr("Command"), this.command.textContent));
  }

  /** Says what is wrong, beside the one of the `fields` (by name) that it is about; or that nothing is. */
  complainOf(error, fields, all) {
    const at = fields[error?.field];
    for (const field of all) {
      const mine = field === at;
      text(field.error, mine ? error.message : "");
      show(field.error, mine);
      field.input.setAttribute("aria-invalid", String(mine));
    }
    const general = error && !at ? error.message : "";
    text(this.wrong, general);
    show(this.wrong, Boolean(general));
    if (error) text(this.count, "");
    this.go.disabled = Boolean(error);
  }

  /** Says that the panel could not be made ready, and offers to try `again`. */
  failed(error, again) {
    const retry = button(tr("Try again"), () => {
      show(this.wrong, false);
      again();
    });
    this.wrong.replaceChildren(tr("Loading failed ({reason}).", { reason: error.message }), " ", retry);
    show(this.wrong, true);
    this.go.disabled = true;
  }

  /** Copies a text; where the browser refuses, it is shown, to be copied by hand. */
  async copy(what, value) {
    try {
      await navigator.clipboard.writeText(value);
      text(this.note, tr("{label} copied.", { label: what }));
    } catch {
      const field = h("textarea", { readOnly: true, value, rows: 5, "aria-label": what });
      this.note.replaceChildren(field);
      field.select();
    }
  }
}

/** What scrolls by itself, and can be reached to do so. */
export const scroller = (label, ...content) => h("div.scroll", { tabIndex: 0, role: "region", "aria-label": label }, ...content);

/** @type {Record<string, CSSStyleSheet>} */
const rules = {};
/** An SVG element of the page; its rules are put into the page's, where no policy forbids them, and hold
 * for what is in an element of this class. */
export function inline(svg, place) {
  const [style, css] = /<style>(.*?)<\/style>/s.exec(svg) ?? ["", ""];
  if (!rules[place]) document.adoptedStyleSheets.push((rules[place] = new CSSStyleSheet()));
  rules[place].replaceSync(`.${place}{${css}}`);
  const made = new DOMParser().parseFromString(trusted.createHTML(svg.replace(style, "")), "text/html");
  return document.adoptNode(/** @type {SVGSVGElement} */ (made.querySelector("svg")));
}
