// The products, the settings, and the list of questions with their answers.

import { h, text } from "../figure/shell.js";
import { part } from "../try/parts.js";
import { answeredValues, defaultsOf, queryOf } from "./choice.js";
import { tr } from "../i18n.js";

/** @import { DatabaseAnswer, DatabaseReport } from "../../types/page.d.ts" */
/** @import { Choice, Product, Setting } from "./choice.js" */

/** @returns {HTMLButtonElement[]} */
export const questionButtons = () => [...part("questions").querySelectorAll("button")];

/** The number of characters above which an answer moves from beside its question to a row of its own. */
const LABEL_BESIDE_MAX = 60;

/**
 * Returns an answer in a few words. Red marks a shown or possible anomaly, which a "Yes" about a cut-off region is not.
 * The limits and the doubts follow in plain type.
 * @param {DatabaseAnswer} answer
 */
export function verdictOf({ answer, label, shortLabel, cutOff, deployments }) {
  if (deployments.length) return h("b.deployments", {}, ...deployments.flatMap(({ summary }) => [h("span", {}, summary), " "]));
  const verdict = h(["yes", "possible"].includes(answer) && !cutOff.length ? "b.anomaly" : "b", {}, shortLabel);
  const start = label.indexOf(shortLabel);
  const tag = label.length > LABEL_BESIDE_MAX ? "span.label.long" : "span.label";
  return h(tag, {}, label.slice(0, start), verdict, label.slice(start + shortLabel.length));
}

/** The signs of the kinds of evidence: a full, a half and an empty circle. */
const SIGNS = { seen: "●", tested: "◐", model: "○" };

/** @param {DatabaseAnswer} answer */
const evidenceOf = ({ evidence: { kind, label } }) => [h(`span.${kind}`, { "aria-hidden": "true" }, SIGNS[kind]), label];

/**
 * Returns the note on a value that the last change of settings has altered, or else null.
 * @param {string} value
 * @param {string | undefined} before
 */
export const changeNote = (value, before) =>
  before && before !== value ? h("small.change", {}, tr("was: {value}", { value: before })) : null;

/**
 * @param {DatabaseAnswer} answer
 * @param {DatabaseAnswer} before
 */
function answerChange(answer, before) {
  const [details, earlier] = [answer, before].map(({ label, cutOff, deployments }) => JSON.stringify([label, cutOff, deployments]));
  const [label, earlierLabel] = [answer, before].map((it) => it.deployments[0]?.summary ?? it.shortLabel);
  return changeNote(label, earlierLabel) ?? (details === earlier ? "" : h("small.change", {}, tr("details changed")));
}

/**
 * Selects a value. A value without a model gets an option for as long as it is selected.
 * @param {HTMLSelectElement} select
 * @param {string} value
 */
function selectValue(select, value) {
  select.querySelector("option:disabled")?.remove();
  if (![...select.options].some((it) => it.value === value))
    select.append(h("option", { value, disabled: true }, tr("{value} (not modelled)", { value })));
  select.value = value;
}

export class ChoicePane {
  #onChange;
  /** @type {Product | undefined} the product whose settings are shown */
  #product;

  /**
   * @param {Product[]} products in the order of the page's links
   * @param {(change: Partial<Choice>) => void} onChange
   */
  constructor(products, onChange) {
    this.#onChange = onChange;
    /** @param {Product} product */
    const open = (product) => onChange({ product, settings: defaultsOf(product), doubts: [], run: undefined });
    products.forEach((product, index) => {
      /** @type {HTMLAnchorElement} */
      const link = part("products").children[index];
      link.href = queryOf({ product });
      link.onclick = (event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
        event.preventDefault();
        open(product);
      };
    });
    part("product").onchange = () => open(products[part("product").selectedIndex]);
    questionButtons().forEach((button, index, all) => {
      button.onclick = () => onChange({ question: button.value, run: undefined });
      button.onkeydown = (event) => {
        const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        if (!step) return;
        event.preventDefault();
        all.at((index + step) % all.length)?.focus();
      };
    });
  }

  /** @param {Choice} choice */
  showChoice({ product, settings, question }) {
    if (product !== this.#product) {
      this.#product = product;
      for (const link of part("products").children) link.setAttribute("aria-current", link.dataset.id === product.id);
      part("product").value = product.id;
      text(part("scope"), product.scope ?? "");
      part("settings").replaceChildren(...product.settings.map((setting) => this.#control(setting)));
      this.showAnswers(undefined);
    }
    for (const select of this.#selects) selectValue(select, settings[select.name]);
    for (const button of questionButtons()) button.setAttribute("aria-current", String(button.value === question));
  }

  /**
   * @param {DatabaseReport | undefined} report
   * @param {DatabaseReport} [before] the report before the last change of settings
   */
  showAnswers(report, before) {
    for (const button of questionButtons()) {
      const [answer, earlier] = [report, before].map((it) => it?.answers.find(({ id }) => id === button.value));
      button.dataset.answer = answer?.answer ?? "";
      const [, result, evidence] = button.children;
      result.replaceChildren(...(answer ? [verdictOf(answer), " ", answerChange(answer, earlier ?? answer)] : []));
      evidence.replaceChildren(...(answer ? evidenceOf(answer) : []));
    }
    part("remarks").replaceChildren(...(report?.remarks ?? []).map((it) => h("p", {}, it)));
    // A screen reader hears all answers about a new product, and after that only the changes.
    const news = questionButtons().filter((button) => !before || button.querySelector(".change"));
    text(part("status"), report ? news.map((button) => button.textContent).join("\n") || tr("No answer has changed.") : "");
  }

  /** @returns {HTMLSelectElement[]} */
  get #selects() {
    return [...part("settings").querySelectorAll("select")];
  }

  /** @param {Setting} setting */
  #control(setting) {
    const { name, help } = setting;
    const options = answeredValues(setting).map(({ name: value }, index) =>
      h("option", { value }, index ? value : tr("{value} (default)", { value })),
    );
    const onchange = () => this.#onChange({ settings: Object.fromEntries(this.#selects.map((it) => [it.name, it.value])) });
    return h(
      "label",
      { title: help },
      h("code", { lang: "en" }, name),
      h("select", { name, title: help, "aria-label": name, onchange }, ...options),
    );
  }
}
