// Reduces a live figure to the parts that the element's attributes or its story select, and reports invalid attributes.

import { ACTION_IDS, DRAW, namedActions } from "./actions.js";
import { controlsOf, isBare, isOn, isSmall, wordsIn, wordsOf } from "./attributes.js";
import { goalMistakes } from "./goal.js";
import { nearest } from "./nearest.js";
import { keysNamed, ownLabels, unknownParameter } from "./parameter-names.js";
import { readRanges } from "./ranges.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** @param {string} value @param {string[]} valid */
function unknownValue(value, valid) {
  const [match, values] = [nearest(value, valid), valid.join(", ")];
  return match
    ? tr('unknown value "{value}"; the nearest match is "{match}", and the valid values are {values}', { value, match, values })
    : tr('unknown value "{value}"; the valid values are {values}', { value, values });
}

export class Selection {
  #figure;
  #host;
  #link;
  /** @type {(() => void)[]} functions that undo the current selection, in the order of the changes */
  #undo = [];

  /** @param {Figure} figure @param {Element} host @param {string} [link] the author's run */
  constructor(figure, host, link = figure.plain) {
    this.#figure = figure;
    this.#host = host;
    this.#link = link;
    figure.addEventListener("story", () => this.apply());
  }

  /** Applies the attributes, except `view`, in place of the previous selection. */
  apply() {
    const figure = this.#figure;
    const small = isSmall(this.#host);
    const verdicts = wordsOf(this.#host, "verdicts") ?? wordsIn(figure.guide.story?.verdicts);
    const named = (/** @type {string[] | null} */ words) => words && keysNamed(figure.entry, words);
    const controls = named(wordsOf(this.#host, "params")) ?? wordsIn(figure.guide.story?.controls);
    const ranges = this.#host.getAttribute("ranges");
    const goal = this.#host.getAttribute("goal");
    if (!small && !verdicts && !controls && !ranges && !goal && !this.#undo.length) return;
    for (const undo of this.#undo.splice(0).reverse()) undo();
    figure.call("set_controls", named(controlsOf(this.#host)));
    const issues = ranges ? this.#narrowSliders(ranges) : [];
    if (small) {
      // The check updates the results, which would show the default actions if they were still selected.
      this.#selectActions(wordsOf(this.#host, "actions") ?? (isOn(this.#host, "compact") || isBare(this.#host) ? [] : null));
      issues.push(...this.#unknownWords());
      this.#selectControls(controls ?? []);
    } else if (controls) this.#promoteControls(controls);
    this.#renameControls(ownLabels(figure.entry, this.#host.getAttribute("params") ?? ""));
    if (goal) figure.results.update(0);
    issues.push(...goalMistakes(figure, goal));
    if (verdicts) this.#selectVerdicts(verdicts);
    this.#report(issues);
    figure.panel.show(figure.report);
    figure.anew();
  }

  /** @param {string[]} ids */
  #selectVerdicts(ids) {
    const { panel } = this.#figure;
    this.#set(panel, "only", ids);
    panel.headline.el.after(this.#take(panel.chips));
    this.#take(panel.headline.el).classList.remove("lit");
    this.#set(panel.headline.summary, "hidden", true);
    // The verdicts also take the result's place in a step's highlights.
    panel.chips.dataset.see = "result";
    this.#undo.push(() => {
      delete panel.chips.dataset.see;
      panel.chips.classList.remove("lit");
    });
  }

  /** @param {string[]} ids the only controls that are not under "More settings" */
  #promoteControls(ids) {
    const { controls } = this.#figure;
    controls.arrange(ids);
    const added = [...controls.el.querySelectorAll(".row:not(.own)")];
    for (const row of added) row.classList.add("own");
    this.#undo.push(() => {
      for (const row of added) row.classList.remove("own");
      controls.arrange();
    });
  }

  /** @param {string[] | null} names */
  #selectActions(names) {
    const { stage } = this.#figure;
    this.#set(stage, "showsAllActions", true);
    // A bare figure has its own buttons.
    if (names) this.#set(stage, "actions", () => (isBare(this.#host) ? [] : namedActions(this.#figure, names)));
    if (names && !names.includes(DRAW)) this.#set(stage.part, "hidden", true);
    stage.deeds.prepend(this.#take(stage.part));
  }

  /** @param {string[]} ids */
  #selectControls(ids) {
    const { controls } = this.#figure;
    const rows = [...new Set(ids)].flatMap((id) => controls.rows.filter(({ spec }) => spec.id === id)).map(({ el }) => this.#take(el));
    const others = [...controls.el.childNodes];
    controls.el.replaceChildren(...rows);
    this.#undo.push(() => controls.el.replaceChildren(...others));
    // eslint-disable-next-line messages/no-bare-text -- These are class names.
    this.#set(controls.el, "className", `${controls.el.className} params`);
    this.#set(controls.el, "hidden", !rows.length);
  }

  /** @param {Map<string, string>} labels the author's labels, by their parameters' keys */
  #renameControls(labels) {
    selectLanguage(this.#figure.language);
    for (const row of this.#figure.controls.rows) {
      const label = labels.get(row.spec.id);
      if (!label) continue;
      this.#set(row.label.firstChild, "data", label);
      this.#set(row.label, "dir", "auto");
      if (row.range) this.#set(row.range.nextSibling, "ariaLabel", tr("{label}, typed", { label }));
    }
  }

  /** @param {string} text the attribute `ranges`, whose mistakes are returned */
  #narrowSliders(text) {
    const { Player, entry, controls, language } = this.#figure;
    const original = new Player(this.#link);
    const values = original.values();
    original.free();
    selectLanguage(language);
    const { ranges, mistakes } = readRanges(text, entry, values);
    for (const [index, row] of /** @type {any[]} */ (controls.rows).entries()) {
      if (!ranges.has(row.spec.id)) continue;
      row.setRange(ranges.get(row.spec.id));
      this.#undo.push(() => row.setRange(row.spec));
      this.#set(row, "ownDefault", values[index].text);
    }
    return mistakes.map((message) => ({ key: "ranges", message }));
  }

  /** Returns an issue for each word in the attributes that this diagram does not know. */
  #unknownWords() {
    const figure = this.#figure;
    figure.results.update(0);
    const valid = {
      view: figure.stage.tabs.ids,
      params: [...Object.keys(figure.entry.slider_names), ...figure.entry.specs.map(({ id }) => id)],
      transport: ["full", "play", "none"],
      verdicts: figure.report.verdicts.map(({ id }) => id),
      actions: ACTION_IDS,
    };
    /** @param {string} key @param {string} word */
    const isRetiredView = (key, word) => key === "view" && figure.stage.tabs.isRetired(word);
    return Object.entries(valid).flatMap(([key, all]) =>
      (wordsOf(this.#host, key) ?? [])
        .filter((word) => !all.includes(word) && !isRetiredView(key, word))
        .map((word) => ({
          key,
          message: key === "params" ? unknownParameter(figure.entry, figure.call("values"), word) : unknownValue(word, all),
        })),
    );
  }

  /** @param {import("../../types/page.d.ts").Issue[]} issues */
  #report(issues) {
    const figure = this.#figure;
    if (!issues.length) return;
    figure.notice.show(tr("Some attributes of this figure are invalid:"), issues);
    this.#undo.push(() => figure.notice.showIssues(figure.call("issues"), true));
  }

  /**
   * Sets a property until the selection changes.
   * @param {any} object @param {string} key @param {any} value
   */
  #set(object, key, value) {
    const before = object[key];
    object[key] = value;
    this.#undo.push(() => (object[key] = before));
  }

  /**
   * Removes an element from its place until the selection changes, and returns it.
   * @param {HTMLElement} el
   */
  #take(el) {
    const marker = new Comment();
    el.replaceWith(marker);
    this.#undo.push(() => marker.replaceWith(el));
    return el;
  }
}
