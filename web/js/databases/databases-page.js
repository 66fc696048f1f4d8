// The page `databases/`: the reader chooses a product and its settings, and a worker answers six questions from runs.

import { button, currentAddress, pageLanguage, pushAddress, show, text, themeButton } from "../figure/shell.js";
import { fetchPageData } from "../site/page-data.js";
import { keepingFocus, part } from "../try/parts.js";
import { compilerModule } from "../figure/scenario-text.js";
import { loadModule } from "../write/compiler-module.js";
import { computeRun, RunPlayer } from "../write/run-player.js";
import { fragmentOf } from "../write/scenario-link.js";
import { changeButton, hideProblem, showAnswer, showProblem } from "./answer-pane.js";
import { ChoicePane, questionButtons } from "./choice-pane.js";
import { choiceIn, defaultsOf, queryOf, remainingDoubts, unmodelledIn } from "./choice.js";
import { showModel } from "./model-notes.js";
import { openPasteDialog, showReading } from "./paste-dialog.js";
import { Reports } from "./reports.js";
import { sentences } from "../sentences.js";
import { tr } from "../i18n.js";

/** @import { DatabaseError, DatabaseReading, DatabaseReport } from "../../types/page.d.ts" */
/** @import { Choice, Product } from "./choice.js" */

const TITLE = document.title;

/** The id of the diagram that runs the models. */
const DIAGRAM = part("desk").dataset.diagram;

class DatabasesPage {
  #player = new RunPlayer(() => {});
  #options;
  #reports;
  #pane;
  #choice;
  /** @type {DatabaseReport | undefined} the latest report that was shown */
  #report;
  /** @type {DatabaseReport | undefined} the same product's report before that one */
  #before;
  /** @type {string | undefined} the id of the scenario in the picture */
  #pictured;
  /** The query that the page shows. */
  #search = "";
  /** @type {{ reading: DatabaseReading, query: string } | undefined} the last pasted settings, and their query */
  #pasted;

  /** @param {string} catalogue the text of `databases.json` */
  constructor(catalogue) {
    /** @type {Product[]} */
    const products = JSON.parse(catalogue).products;
    const opening = products.find(({ id }) => id === part("products").dataset.opening) ?? products[0];
    this.#options = { products, opening, questions: questionButtons().map(({ value }) => value) };
    this.#reports = new Reports(catalogue, compilerModule(DIAGRAM));
    this.#pane = new ChoicePane(products, (change) => this.#choose(change));
    const { choice, problems } = choiceIn(location, this.#options);
    this.#choice = choice;
    this.#open(choice, problems);
    part("paste").onclick = () => openPasteDialog((text) => this.#reports.read(text, this.#choice.product.id), this.#use);
    addEventListener("popstate", () => {
      const linked = choiceIn(location, this.#options);
      // A link to the model's description changes only the fragment, which can also name a product.
      if (location.search === this.#search && location.hash !== `#${linked.choice.product.id}`) return;
      this.#open(linked.choice, linked.problems);
    });
  }

  /** @param {Partial<Choice>} change */
  async #choose(change) {
    const doubts = remainingDoubts(this.#choice, change.settings ?? this.#choice.settings);
    const choice = { ...this.#choice, doubts, ...change };
    if (queryOf(choice) !== currentAddress().search) pushAddress(queryOf(choice));
    await this.#open(choice, []);
    if (change.question && choice === this.#choice && isStacked()) {
      part("answer").focus({ preventScroll: true });
      part("answer").scrollIntoView();
    }
  }

  /** @param {DatabaseReading} reading */
  #use = (reading) => {
    const product = this.#options.products.find(({ id }) => id === reading.product) ?? this.#choice.product;
    const settings = { ...defaultsOf(product), ...reading.settings };
    const doubts = reading.doubts.flatMap(({ key }) => key ?? []);
    this.#pasted = { reading, query: queryOf({ product, settings, doubts }) };
    this.#choose({ product, settings, doubts, run: undefined });
    part("pasted").focus();
  };

  /**
   * Applies a suggested change of settings, and repeats the attempt in the picture with them.
   * @param {Record<string, string>} changes
   */
  #apply = (changes) => {
    this.#choose({ settings: { ...this.#choice.settings, ...changes }, run: this.#pictured });
    // The other answers are the price of the change.
    if (isStacked() || part("desk").getBoundingClientRect().top < 0) part("desk").scrollIntoView();
  };

  /**
   * @param {Choice} choice
   * @param {string[]} problems the mistakes in the address
   */
  async #open(choice, problems) {
    [this.#choice, this.#search] = [choice, currentAddress().search];
    const isCurrent = () => choice === this.#choice;
    document.title = `${choice.product.name} · ${TITLE}`;
    text(part("link-problem"), sentences(...problems));
    show(part("link-problem"), problems.length > 0);
    const { product, settings, doubts } = choice;
    const request = { product, settings, doubts };
    showReading(this.#pasted?.query === queryOf(request) ? this.#pasted.reading : undefined);
    this.#player.pause();
    this.#pane.showChoice(choice);
    const unmodelled = unmodelledIn(choice);
    if (unmodelled) return this.#showUnmodelled(unmodelled);
    if (choice.product.id !== this.#report?.product) showModel(choice.product, undefined);
    setBusy(true);
    rebuild(hideProblem);
    try {
      const [result] = await Promise.all([this.#reports.known(request) ?? this.#reports.compute(request, isCurrent), loadModule(DIAGRAM)]);
      if (!result || !isCurrent()) return;
      if ("answers" in result) await this.#showReport(result, isCurrent);
      else this.#showError(result);
    } catch (error) {
      if (isCurrent()) this.#showError({ message: error.message });
    }
    if (isCurrent()) setBusy(false);
  }

  /**
   * @param {DatabaseReport} report
   * @param {() => boolean} isCurrent
   */
  async #showReport(report, isCurrent) {
    const choice = this.#choice;
    if (report !== this.#report)
      [this.#before, this.#report] = [this.#report?.product === report.product ? this.#report : undefined, report];
    this.#pane.showAnswers(report, this.#before);
    part("questions").setAttribute("aria-busy", false);
    showModel(choice.product, report);
    const index = report.answers.findIndex(({ id }) => id === choice.question);
    const [answer, before] = [report.answers[index], this.#before?.answers[index]];
    const run = answer.runs.find(({ id }) => id === choice.run) ?? answer.runs[0];
    const [computed, fragment] = await Promise.all([computeRun(run.link), fragmentOf({ text: run.scenario, run: run.link })]);
    if (!isCurrent()) return computed.player.free();
    const handlers = { onSettings: this.#apply, onRun: (/** @type {string} */ id) => this.#choose({ run: id }) };
    rebuild(() => showAnswer({ answer, before, run, fragment }, handlers));
    const caption = sentences(run.attempt, run.sentence);
    part("caption").dataset.conclusion = caption;
    this.#player.open(computed, caption);
    this.#pictured = run.id;
    text(part("waiting"), tr("Running the scenarios…"));
  }

  #clearAnswers() {
    this.#pictured = undefined;
    this.#pane.showAnswers(undefined);
    showModel(this.#choice.product, undefined);
  }

  /** @param {NonNullable<ReturnType<typeof unmodelledIn>>} unmodelled */
  #showUnmodelled({ setting: { name, values }, value, advice }) {
    this.#clearAnswers();
    const title = tr("The model has no value “{value}” for {setting}", { value, setting: name });
    const reason = sentences(tr("The page shows no answers, because those of another value could be wrong for yours."), advice ?? "");
    const buttons = values.map((it) => changeButton({ [name]: it.name }, this.#apply));
    rebuild(() => showProblem(title, reason, buttons));
    setBusy(false);
  }

  /** @param {Partial<DatabaseError> & { message: string }} error */
  #showError({ kind, message, valid = [] }) {
    const { product } = this.#choice;
    this.#clearAnswers();
    if (kind !== "refused") return showFailure(message);
    const changes = valid.map((pairs) => Object.fromEntries(pairs.split(" ").map((pair) => pair.split("="))));
    const buttons = changes.map((it) => changeButton(it, this.#apply));
    showProblem(tr("{product} refuses these settings", { product: product.name }), message, buttons);
  }
}

/** Returns true if the answer is below the questions, as on a phone. */
const isStacked = () => part("answer").offsetLeft <= part("questions").offsetLeft;

/**
 * Rebuilds a part of the answer. The focus stays on the choice of a run, and moves from a removed button to the question.
 * @param {() => void} change
 */
function rebuild(change) {
  const successor = document.activeElement?.matches("select, input") ? "#run :is(select,input:checked)" : "#questions [aria-current=true]";
  keepingFocus(change, () => [part("desk").querySelector(successor)]);
}

/** @param {boolean} isBusy */
function setBusy(isBusy) {
  for (const id of ["questions", "picture"]) part(id).setAttribute("aria-busy", isBusy);
}

/** @param {string} reason */
function showFailure(reason) {
  // A browser does not try a failed import again, but the address has the whole choice.
  showProblem(tr("The answers could not be computed"), reason, [button(tr("Reload the page"), () => location.reload())]);
  setBusy(false);
}

async function start() {
  const response = await fetchPageData("databases.json").catch(() => null);
  if (!response?.ok) throw new Error(tr("The list of databases could not be loaded."));
  new DatabasesPage(await response.text());
}

await pageLanguage();
themeButton(part("theme"));
// The buttons of an outdated answer must not act on the new choice. Disabling them would drop the focus.
part("actions").addEventListener(
  "click",
  (/** @type {Event} */ event) => part("picture").ariaBusy === "true" && event.stopPropagation(),
  true,
);
start().catch((error) => showFailure(error.message));
