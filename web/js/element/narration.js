// Shows an author's steps in a live figure: a story in the guide, or steps in the page's prose.
// The element loads this script only if it has steps or linked words.

import { stepFinding } from "../story/mistakes.js";
import { stepPictures } from "../story/pictures.js";
import { textOf } from "../story/step-text.js";
import { attributeMistakes, markupMistakes, readSteps } from "../story/steps.js";
import { checkProse, openLinkedStory, showStep, showStory } from "../story/story.js";
import { FormulaCopies } from "./formula-copies.js";
import { STEP_PICTURE } from "./markup.js";
import { keysNamed } from "./parameter-names.js";
import { ScrollSteps } from "./scroll-steps.js";
import { WORD } from "./word-markup.js";
import { FORMULAS } from "../figure/formulas.js";
import { tr } from "../i18n.js";

export { applyPhrase, connectWords, describeWord, highlightTargets } from "./live-words.js";
export { linkedChoice } from "../story/story.js";

/** @import { Issue, Step } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/**
 * The steps that an element has now.
 * @typedef {object} Sources
 * @property {string} link the link of the first run
 * @property {string | undefined} view the view of a step that names none
 * @property {HTMLElement[]} slotted the steps in the slot `steps`
 * @property {boolean} hasStrayStep true if an element outside that slot looks like a step
 * @property {string} fragment a fragment with a story, or ""
 * @property {number} start the number of the slotted step to open with
 * @property {{ verdicts?: string, controls?: string }} parts the attributes `verdicts` and `params`, if they are present
 * @property {string | null} selector the attribute `steps`
 * @property {string} tag the language of the captions, unless a story in the fragment names its own
 * @property {boolean} hasOwnStart true if the figure plays by itself, or if its link has a time
 */

/** The attributes that make an element of the page a step. */
const STEP_ATTRIBUTES = ["data-t", "data-src", "data-view", "data-highlight"];

/** @param {Error} error */
const describe = (error) => tr("The steps of this figure are invalid: {reason}.", { reason: error.message });

export class Narration {
  /** True if the guide shows a story. */
  hasStory = false;
  #host;
  #figures;
  #sources;
  #report;
  #lead;
  #formulas;
  /** The story that the guide shows, as a text, so that an unchanged story does not start again. */
  #story = "";
  /** The story's verdicts and controls, as a text. A story stays at its step if only they change. */
  #parts = "";
  #problem = "";
  /** @type {ScrollSteps | null} */
  #prose = null;
  /** The steps of the prose that were last checked, as a text. */
  #checkedProse = "";
  #until = new AbortController();
  #request = 0;
  #page = new MutationObserver(() => (this.#request ||= requestAnimationFrame(() => this.update())));

  /**
   * @param {HTMLElement} host
   * @param {Figure[]} figures the element's figure, or its two figures
   * @param {object} callbacks
   * @param {() => Sources} callbacks.sources
   * @param {(message: string) => void} callbacks.report called with an error message, or with "" once the error is fixed
   * @param {() => void} callbacks.lead makes the first figure the leader of its clock
   */
  constructor(host, figures, { sources, report, lead }) {
    this.#host = host;
    this.#figures = figures;
    this.#sources = sources;
    this.#report = report;
    this.#lead = lead;
    this.#formulas = new FormulaCopies(host, figures[0].host);
    host.ownerDocument.addEventListener("DOMContentLoaded", () => this.update(), this.#until);
    addEventListener("beforeprint", () => this.#illustrate(), this.#until);
  }

  /** Gives each step in the slot `steps` a picture until the page is printed, unless the author has supplied images. */
  #illustrate() {
    const [figure] = this.#figures;
    const { slotted } = this.#sources();
    const steps = figure.player && this.#story && figure.guide.story?.steps;
    if (!steps || steps.length !== slotted.length || slotted.some((el) => el.querySelector(STEP_PICTURE))) return;
    for (const picture of stepPictures(figure, steps)) {
      if (!picture) continue;
      const { index, canvas, alt } = picture;
      Object.assign(canvas, { role: "img", ariaLabel: alt }).dataset.bivalentPicture = "";
      const question = slotted[index].querySelector("[data-question]");
      if (question) question.before(canvas);
      else slotted[index].append(canvas);
      addEventListener("afterprint", () => canvas.remove(), { once: true });
    }
  }

  close() {
    this.#until.abort();
    this.#page.disconnect();
    this.#prose?.close();
  }

  /** Reads the steps again, and shows them if they have changed. */
  async update() {
    this.#request = 0;
    // When a figure's texts arrive, its guide opens the built-in example. That must happen first.
    await Promise.allSettled(this.#figures.map((figure) => figure.texts));
    if (this.#until.signal.aborted || !this.#figures.every((figure) => figure.player)) return;
    this.#figures[0].useLanguage();
    const sources = this.#sources();
    const { parts } = sources;
    if (parts.controls) parts.controls = keysNamed(this.#figures[0].entry, parts.controls.split(/:[^,]*|[\s,]+/).filter(Boolean)).join();
    const results = await Promise.allSettled([this.#updateStory(sources), this.#updateProse(sources)]);
    this.#figures[0].useLanguage();
    const stray = sources.hasStrayStep
      ? new Error(tr('each step must be an <li> of an <ol slot="steps"> that is a child of the element'))
      : null;
    const error = results.find((result) => result.status === "rejected")?.reason ?? stray;
    // A step that is still being parsed may look invalid.
    if (this.#until.signal.aborted || (error && this.#host.ownerDocument.readyState === "loading")) return;
    const problem = error ? describe(error) : "";
    if (problem !== this.#problem) this.#report((this.#problem = problem));
  }

  /** @param {Sources} sources */
  async #updateStory({ link, view, slotted, fragment, start, parts, tag }) {
    if (!slotted.length && !fragment) return;
    const [figure] = this.#figures;
    const { classList } = figure.guide.el;
    this.hasStory = true;
    try {
      const steps = readSteps(slotted, link).map((step) => ({ ...step, view: step.view ?? view }));
      this.#formulas.update(steps);
      // The parser may not have reached the rest of the last step.
      const isParsed = this.#host.ownerDocument.readyState !== "loading";
      const mistakes = slotted.flatMap((el, index) => (isParsed ? markupMistakes(el) : []).map((message) => stepFinding(index, message)));
      const slots = JSON.stringify(
        steps.map((step) => step[FORMULAS]),
        (key, value) => (key === "source" ? undefined : value),
      );
      const story = slotted.length ? JSON.stringify([steps, slots, mistakes, tag]) : fragment;
      if (story === this.#story && JSON.stringify(parts) === this.#parts) return;
      const step = story === this.#story ? figure.guide.storyStep : undefined;
      [this.#story, this.#parts] = [story, JSON.stringify(parts)];
      this.#lead();
      const title = textOf(this.#host.querySelector(":scope>[slot=caption]")) || figure.entry.title;
      if (slotted.length) showStory(figure, { title, steps, ...parts, ...figure.language?.choice }, { step: step ?? start, mistakes, tag });
      classList.toggle("authored", slotted.length > 0 || (await openLinkedStory(figure, fragment, { ...parts, step, tag })));
    } catch (error) {
      this.#story = "";
      classList.remove("authored");
      throw error;
    }
  }

  /** @param {Sources} sources */
  async #updateProse({ link, view, selector, hasOwnStart, parts }) {
    this.#page.disconnect();
    try {
      if (!selector) return this.#follow([], []);
      const root = /** @type {Document | ShadowRoot} */ (this.#host.getRootNode());
      this.#page.observe(root, { childList: true, subtree: true, attributeFilter: STEP_ATTRIBUTES });
      const { steps: elements, mistakes } = findSteps(root, selector);
      const steps = readSteps(elements, link);
      // The reader's own changes to the run and the view are kept, unless the steps choose them.
      const hasRetiredView = steps.some((step) => this.#figures[0].stage.tabs.isRetired(step.view));
      const choosesRun = hasRetiredView || elements.some((el) => el.hasAttribute("data-src"));
      const choosesView = steps.some((step) => step.view);
      const moments = steps.map(({ link, at, highlight, view: own }) => ({
        link: choosesRun ? link : "",
        view: choosesView ? (own ?? view ?? this.#figures[0].entry.views[0].id) : undefined,
        at,
        highlight,
        caption: "",
      }));
      // A highlight may belong to either of two runs, so only a single run is checked.
      const checked = this.#figures.length > 1 ? [] : steps.map((step, index) => ({ ...step, view: moments[index].view ?? view }));
      const prose = JSON.stringify([checked, mistakes]);
      if (prose !== this.#checkedProse) checkProse(this.#figures[0], checked, mistakes, parts.controls);
      this.#checkedProse = prose;
      this.#follow(elements, moments, hasOwnStart);
    } catch (error) {
      this.#follow([], []);
      throw error;
    }
  }

  /**
   * @param {HTMLElement[]} elements
   * @param {Step[]} steps their steps, in which an empty link stands for the figure's current run
   * @param {boolean} [waits] true if the figure is left alone until the reader reaches a step
   */
  #follow(elements, steps, waits = false) {
    if (this.#prose?.isFor(elements, steps)) return;
    if (this.#prose) for (const figure of this.#figures) figure.guide.highlight([]);
    this.#prose?.close();
    this.#prose = elements.length ? new ScrollSteps(this.#host, elements, steps, { waits, show: (step) => this.#show(step) }) : null;
  }

  /** @param {Step} step */
  #show(step) {
    this.#lead();
    try {
      for (const [index, figure] of this.#figures.entries())
        if (figure.player) showStep(figure, { ...step, link: (index === 0 && step.link) || figure.plain });
      if (step.link) this.#figures[0].notify("steprun");
    } catch (error) {
      this.#figures[0].notice.show("", [], describe(error));
    }
  }
}

/**
 * @param {Document | ShadowRoot} root
 * @param {string} selector
 * @returns {{ steps: HTMLElement[], mistakes: Issue[] }}
 */
function findSteps(root, selector) {
  let matches;
  try {
    matches = [...root.querySelectorAll(selector)];
    // A figure in a shadow tree may be driven by the prose of the document.
    if (!matches.length && root.ownerDocument) matches = [...root.ownerDocument.querySelectorAll(selector)];
  } catch {
    throw new Error(tr('"{selector}" is not a CSS selector', { selector }));
  }
  const steps = matches.filter((el) => !el.matches(WORD) && STEP_ATTRIBUTES.some((name) => el.hasAttribute(name)));
  if (!steps.length) throw new Error(tr('no element that matches "{selector}" has the attribute data-t', { selector }));
  const mistakes = [...new Set(matches.flatMap(attributeMistakes))].map((message) => ({ key: `${selector}:`, message }));
  return { steps: /** @type {HTMLElement[]} */ (steps), mistakes };
}
