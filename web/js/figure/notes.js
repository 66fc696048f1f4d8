// What stands under a figure: examples, the run's interventions, question, and the picture in
// words; once they are loaded, what is often said and what is simplified.

import { Edits } from "./edits.js";
import { GuideFrame } from "./guide-frame.js";
import { InvitationLine } from "./invitation.js";
import { pressed } from "./keys.js";
import { offerPanels } from "./offers.js";
import { lateStyles } from "./late-styles.js";
import { hasWholeSite } from "../site/addresses.js";
import { attribute, button, h, list, show } from "./shell.js";
import { Tasks } from "./tasks.js";
import { ValueColors } from "./value-colors.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Example, FeedLine, Intervened, TextAlternative, Texts } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** Lines of the feed that are kept in sight. */
const LINES = 40;

const styles = lateStyles();
if (styles) await styles;

export class Notes {
  causal = ["verdict"];
  /** @type {Tasks | null} the tasks, which only a diagram's own page has */
  tasks = null;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.colors = new ValueColors(figure.guide.caption.words, figure.until.signal);
    this.colors.show(figure.report.values ?? []);
    this.edits = new Edits(figure);
    this.deeds = h("ol.deeds");
    this.beside = h("a", {}, tr("Compare with the run without interventions"));
    this.mine = fold(tr("Interventions in this run"), this.deeds, hasWholeSite ? h("p", {}, this.beside) : null);
    this.mine.hidden = true;
    this.table = h("table");
    this.alternative = h(
      "details.alternative",
      {},
      h("summary", {}, tr("The picture as a table")),
      h("div.scroll", { tabIndex: 0, role: "region", "aria-label": tr("The picture as a table") }, this.table),
    );
    this.alternative.addEventListener("toggle", () => this.showAlternative());
    /** The buttons that open the page's tools. */
    this.tools = h("section.presets");
    this.el = h("div.notes", {}, this.mine, this.alternative);
    if (figure.entry.samples && hasWholeSite) figure.later("samples");
    /** @type {any} */
    const keyed = figure.page ? document : figure.root;
    keyed.addEventListener("keydown", (event) => pressed(figure, event));
    figure.panel.chips.addEventListener("toggle", ({ target }) => this.offerWhy(target), true);
  }

  /**
   * Adds all parts of the lesson at once, because a part that came later would move the others.
   * @param {Texts} texts
   */
  showLesson(texts) {
    const { tasks, invitation, prompt, search, causal } = texts;
    this.causal.push(...causal);
    this.el.prepend(this.makeExamples(), section(tr("Think about it"), h("p.serif.question", {}, prompt)));
    if (!this.figure.page) return;
    this.tasks = new Tasks(this.figure, tasks);
    this.figure.guide.setFrame(new GuideFrame(this.figure));
    new InvitationLine(this.figure, invitation);
    if (search) this.makeSearch(search);
    this.addTexts(texts);
    this.mine.after(new Feed(this.figure).el, fold(tr("Tools: stories, sweeps and counterexamples"), this.tools));
  }

  /** Adds the buttons that open the panels of a diagram's own page. */
  offerPanels() {
    offerPanels(this.figure);
  }

  /** The choice that shows a target's causal past, if it has one: messages, operations, processes and verdicts do. */
  why(target) {
    const { figure } = this;
    const pick = () => figure.later("why", `${target}@${Math.round(figure.moment) / 1e6}`);
    return hasWholeSite && this.causal.includes(target?.split(":")[0])
      ? [{ label: tr("Show the causes"), level: /** @type {const} */ ("more"), pick }]
      : [];
  }

  /** Puts that choice into a verdict's reason, when it is first opened. */
  offerWhy(chip) {
    chip.causes ??= this.why(chip.dataset.see).map(({ label, pick }) => button(label, pick));
    chip.see.after(...chip.causes);
  }

  /** A field under the picture that sets `key`. The figure offers what it finds beside it; Enter takes the first. */
  makeSearch(key) {
    const { figure } = this;
    const value = this.figure.call("value", key) ?? "";
    const field = h("input", {
      type: "text",
      role: "searchbox",
      "aria-label": tr("Search", {}, "text field"),
      placeholder: tr("Search", {}, "text field"),
      size: 12,
      value,
    });
    const search = () => {
      const issue = figure.set(key, field.value);
      figure.status(issue?.message ?? "");
      return !issue && field.value.trim();
    };
    field.addEventListener("input", search);
    field.addEventListener("focus", () => field.select());
    field.addEventListener("keydown", (event) => event.key === "Enter" && search() && figure.stage.take("", Boolean));
    figure.stage.acts.before(field);
  }

  /**
   * @param {string} id the example to open
   * @param {number} [index] the number of the step to show, or 0 for the opening moment
   */
  openExample(id, index = 0) {
    const { entry, examples, guide } = this.figure;
    const example = examples.find((it) => it.id === id);
    if (!example) return;
    const { link, at, view } = example.steps[index];
    this.edits.openLink(index ? new Link(link).with({ t: at / 1e6, view: view || null }) : new Link(entry.id).with({ example: id }));
    // A step can share its link and its moment with an opening or with another example's step.
    if (index) guide.openStep(example, index);
  }

  makeExamples() {
    /** @param {Example} example */
    const opener = ({ id, title, steps }) => {
      const count = steps.length > 1 ? h("small", {}, ` ${tr(["{count} step", "{count} steps"], { count: steps.length - 1 })}`) : null;
      return h("button", { type: "button", onclick: () => this.openExample(id, count ? 1 : 0) }, title, count);
    };
    this.examples = this.figure.examples.map((example) => ({ example, el: opener(example) }));
    return section(tr("Examples"), h("div.presets.examples", {}, ...this.examples.map(({ el }) => el)));
  }

  /**
   * Marks the example that is open.
   * @param {Example | null} open
   */
  showOpen(open) {
    for (const { example, el } of this.examples ?? []) attribute(el, "aria-current", String(example === open));
  }

  /**
   * Adds what is told of the diagram once its figure is live.
   * @param {Texts} texts
   */
  addTexts({ errata, simplified }) {
    const erratum = ({ said, right, source }) =>
      h(
        "li.serif",
        {},
        h("p", {}, h("small", {}, tr("Claim:"), " "), said),
        h("p", {}, h("small", {}, tr("Correction:"), " "), right),
        h("p.source", {}, source),
      );
    const misconceptions = section(tr("Common misconceptions"), h("ul", {}, ...errata.map(erratum)));
    const simplifications = fold(tr("Simplifications"), h("ul", {}, ...simplified.map((words) => h("li.serif", {}, h("p", {}, words)))));
    for (const el of [misconceptions, simplifications]) el.classList.add("errata");
    if (errata.length) this.mine.before(misconceptions);
    if (simplified.length) this.alternative.before(simplifications);
  }

  /** @param {Intervened[]} deeds */
  showDeeds(deeds) {
    this.edits.show();
    show(this.mine, deeds.length > 0);
    const link = new Link(this.figure.link(false) ?? "");
    // Only an empty `ev` removes the interventions of an example.
    const runs = { a: String(link.with({ ev: link.has("example") ? "" : null, scenario: null })), b: String(link) };
    this.beside.href = new URL(`compare/?${new URLSearchParams(runs)}`, this.figure.base).href;
    const numbered = deeds.map(({ at, label }, index) => ({ at, label, index }));
    list(this.deeds, numbered, {
      key: JSON.stringify,
      make: ({ at, label, index }) => {
        const jump = button(this.figure.says(at), () => this.figure.seek(at));
        jump.title = tr("Go to this moment");
        const undo = button(
          tr("Undo: {label}", { label }),
          () => removeIntervention(this.figure, index),
          "M4 4l8 8m0-8l-8 8",
          "button.line",
        );
        return h("li", {}, jump, h("span", {}, label), undo);
      },
      update: () => {},
    });
  }

  /** Fills the table, where it is open. */
  showAlternative() {
    const alternative = this.alternative.open && this.figure.call("text_alternative");
    if (!alternative) return;
    fillTable(this.table, alternative);
  }
}

/**
 * Fills a table; the first cell of a row is its head.
 * @param {HTMLTableElement} table
 * @param {TextAlternative} alternative
 */
export function fillTable(table, { caption, head, rows }) {
  const row = (cells) => h("tr", {}, ...cells.map((cell, at) => (at ? h("td", {}, cell) : h("th", { scope: "row" }, cell))));
  table.replaceChildren(
    h("caption", {}, caption),
    h("thead", {}, h("tr", {}, ...head.map((cell) => h("th", { scope: "col" }, cell)))),
    h("tbody", {}, ...rows.map(row)),
  );
}

/** What has happened, the latest first. */
class Feed {
  constructor(figure) {
    this.figure = figure;
    this.lines = h("ol");
    this.all = h("input", { type: "checkbox", onchange: () => this.show() });
    this.none = h("p", {}, tr("No events yet. Play the run, or step through it."));
    this.el = fold(
      tr("Event log"),
      h("label.check", {}, this.all, " ", tr("Show routine events")),
      h("div.scroll", { tabIndex: 0, role: "region", "aria-label": tr("Event log") }, this.none, this.lines),
    );
    this.el.classList.add("feed");
    this.el.addEventListener("toggle", () => this.show());
    figure.addEventListener("report", () => this.show());
  }

  show() {
    const { figure } = this;
    if (!this.el.open) return;
    const shown = figure.voice.feed.filter(({ minor }) => this.all.checked || !minor);
    // Where all that happened is minor, it is all there is to tell.
    const lines = (shown.length ? shown : figure.voice.feed).slice(-LINES).reverse();
    show(this.none, !lines.length);
    list(this.lines, lines, {
      key: ({ at, words }) => `${at} ${words}`,
      make: (line) => this.line(line),
      update: () => {},
    });
  }

  /** @param {FeedLine} line */
  line({ at, words }) {
    const go = () => {
      this.figure.pause();
      this.figure.seek(at);
    };
    const jump = button(this.figure.says(at), go);
    jump.title = tr("Go to this moment");
    return h("li", {}, jump, h("span", {}, words));
  }
}

const section = (title, ...content) => h("section", {}, h("h2", {}, title), ...content);

/** @param {string} title @param {...Node} content @returns {HTMLDetailsElement} a part that is closed at first */
const fold = (title, ...content) => h("details.fold", {}, h("summary", {}, title), ...content);

/**
 * Removes an intervention.
 * @param {Figure} figure
 * @param {number} index
 */
function removeIntervention(figure, index) {
  const [before, second, now] = [figure.plain, figure.secondRun, figure.moment];
  figure.call("forget", index);
  figure.rerun(now);
  figure.notes?.edits.record({ link: before, second });
}
