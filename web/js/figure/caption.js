// The caption under the picture, with the guide's buttons. It shows the state of the class `Guide`, and changes none of it.

import { assign, button, content, h, isRepeatedClick, onFirstClick, show, text } from "./dom.js";
import { OPENING } from "./guide-steps.js";
import { answerOf, captionOf, outcomeOf, questionOf } from "./step-texts.js";
import { tr } from "../i18n.js";

/** @import { Step } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */
/** @import { Guide } from "./guide.js" */

export class Caption {
  #figure;
  #guide;
  #outcome = h("p.outcome", { role: "status", hidden: true });
  #byline = h("p.byline", { hidden: true });
  #asked = h("b", { hidden: true });
  #back;
  /** @type {((el: HTMLElement) => void) | null} */
  #marker = null;

  /** @param {Figure} figure @param {Guide} guide */
  constructor(figure, guide) {
    this.#figure = figure;
    this.#guide = guide;
    this.words = h("p.serif", { role: "status" }, figure.caption);
    this.answers = h("div.answers", { role: "group", hidden: true });
    this.count = h("small");
    this.#back = button(tr("Back", {}, "step"), () => guide.goTo(guide.index - 1));
    this.forward = button(tr("Next", {}, "step"), () => guide.next(), null, "button.go");
    this.skip = button(
      tr("Show me"),
      onFirstClick(() => guide.predict("")),
    );
    /** @param {MouseEvent} click a double click must not skip the question that its first half has opened */
    const proceed = (click) => (!isRepeatedClick(click) || this.answers.hidden) && guide.next();
    /** The button beside the playback bar that starts or resumes a diagram's guide, and continues it on a page. */
    this.starter = button(this.#startLabel, proceed, null, "button.go.guide-me.reserved");
    for (const el of [this.#back, this.skip, this.forward]) el.hidden = true;
    this.el = h(
      "div.caption",
      { role: "group", "aria-label": tr("Guide", {}, "noun") },
      h("div.words", {}, this.#byline, this.#outcome, this.words, " ", this.#asked),
      this.answers,
      h("div.steps", {}, this.#back, this.count, this.skip, this.forward),
    );
  }

  /** The text of the button that starts the guide of the open example, or else of the first example. */
  get #startLabel() {
    const { page, examples } = this.#figure;
    const count = ([this.#guide.example, examples[0]].find((it) => it?.steps[OPENING + 1])?.steps.length ?? 1) - 1;
    return page ? tr(["Explain it in {count} step", "Explain it in {count} steps"], { count }) : tr("Guide me");
  }

  /** The text of the main button, or "" if only the answers to a question lead on. */
  get #label() {
    const { example, index, active, isAsking, isFramed } = this.#guide;
    if (index === OPENING) return this.#startLabel;
    if (!active && !isFramed) return tr("Resume the guide");
    if (isAsking) return isFramed ? tr("Show me") : "";
    if (example?.steps[index + 1]) return tr("Next", {}, "step");
    return isFramed ? tr("Try it yourself") : tr("Start again");
  }

  /** True if the main button is `starter`. A story keeps its buttons in the caption, because it may have no playback bar. */
  get #usesStarter() {
    const { isFramed, guiding, story } = this.#guide;
    return isFramed || (!guiding && !story);
  }

  /** The language of the texts. Only the site's own languages have translated lessons. */
  get #tag() {
    const [{ language, root }, { guiding, example }] = [this.#figure, this.#guide];
    return guiding ? (example?.tag ?? (language?.folder ? root.lang : "en")) : root.lang;
  }

  /** @param {(el: HTMLElement) => void} marker marks the glossary's terms in each later caption, unless it narrates */
  setMarker(marker) {
    this.#marker = marker;
  }

  /** @param {HTMLElement} el an element with a new text, whose terms are to be marked */
  markTerms(el) {
    this.#marker?.(el);
  }

  /** Keeps a narrating caption from shrinking, so that the controls below it stay in place. */
  keepHeight() {
    if (this.#guide.commentary.isNarrating && !this.#guide.guiding) this.el.style.minHeight ||= `${this.el.offsetHeight}px`;
  }

  releaseHeight() {
    this.el.style.minHeight = "";
  }

  focusMainButton() {
    (this.#usesStarter ? this.starter : this.forward).focus({ preventScroll: true });
  }

  /**
   * Shows the guide's step, or else the commentary on the run.
   * @param {string} remark a remark on the reader's last change, or ""
   * @param {boolean} isExplained true if the run has an explanation
   * @param {() => void} arrange moves the elements around the caption, before the focus is restored
   */
  render(remark, isExplained, arrange) {
    const { root, examples, touched, caption, entry } = this.#figure;
    const { step, example, guiding, isFramed, commentary } = this.#guide;
    const focused = this.el.matches(":focus-within") || this.starter.matches(":focus");
    // The opening's caption is known before the examples have arrived.
    const early = examples.length || touched ? "" : caption;
    if (step) this.#showStep(step);
    else this.#fill(commentary.besides(early || remark) || entry.hint);
    this.#showButtons();
    // The button keeps its place until it is known whether there is a guide.
    this.starter.classList.toggle("reserved", !step && !examples.length && (Boolean(early) || !isExplained));
    arrange();
    for (const el of [this.words, this.#asked, this.answers]) assign(el, "lang", this.#tag);
    root.classList.toggle("guiding", guiding || isFramed);
    root.classList.toggle("asking", !this.answers.hidden);
    text(this.#byline, example?.byline ?? "");
    show(this.#byline, Boolean(example?.byline));
    if (focused && !this.el.querySelector(":focus:not([hidden],[hidden] *)")) {
      const candidates = [this.starter, this.answers.hidden ? this.forward : this.answers.firstChild];
      candidates.find((el) => !el.hidden)?.focus({ preventScroll: true });
    }
    if (guiding || !commentary.isNarrating) this.markTerms(this.el);
  }

  /**
   * Sets the texts, and hides the parts that have none.
   * @param {string | Node} words
   * @param {{ asked?: string | Node, count?: string, outcome?: ReturnType<typeof outcomeOf> }} [others]
   */
  #fill(words, { asked = "", count = "", outcome } = {}) {
    const { voice, cycle, playing, transport } = this.#figure;
    // A screen reader hears a playback that the reader has started, but not the sentences that a drag of the time slider passes.
    const isUnrequested = voice.isMuted || (cycle?.repeats && playing);
    assign(this.words, "ariaLive", isUnrequested || transport.range.matches(":active") ? "off" : "polite");
    content(this.words, words);
    content(this.#asked, asked);
    text(this.count, count);
    // A formula appears only in the first slot with its name, so a hidden outcome must not stay.
    content(this.#outcome, ...(outcome?.words ?? []));
    this.#outcome.classList.toggle("good", Boolean(outcome?.isGood));
    show(this.#outcome, Boolean(outcome));
    for (const el of [this.#asked, this.answers]) show(el, Boolean(asked));
  }

  /** @param {Step} step */
  #showStep(step) {
    const guide = this.#guide;
    const { index, predictions, isAsking, commentary } = guide;
    const steps = guide.example?.steps ?? [];
    const total = steps.length - 1;
    // The step after a question reveals its answer. The last step reveals its own.
    const revealed = index === total && step.question && !isAsking ? index : index - 1;
    const prediction = predictions[revealed];
    const hasOutcome = steps[revealed]?.question && prediction != null && (prediction || guide.story);
    this.#fill((index === OPENING && commentary.replacingOpening) || captionOf(step), {
      asked: isAsking ? questionOf(step) : "",
      count: index === OPENING ? "" : tr("Step {number} of {total}", { number: index, total }),
      outcome: hasOutcome ? outcomeOf(steps[revealed], prediction, this.#tag) : undefined,
    });
    const question = isAsking ? step.question : undefined;
    /** @param {string} answer */
    const choice = (answer) =>
      button(
        h("span", {}, answerOf(step, answer)),
        onFirstClick(() => guide.predict(answer)),
      );
    this.answers.replaceChildren(...(question?.answers ?? []).map(choice));
    if (question) this.answers.setAttribute("aria-label", question.text);
  }

  #showButtons() {
    const { index, active, isAsking, isFramed, story } = this.#guide;
    const [label, usesStarter] = [this.#label, this.#usesStarter];
    text(usesStarter ? this.starter : this.forward, label);
    show(this.starter, usesStarter);
    show(this.forward, Boolean(label) && !usesStarter);
    show(this.#back, active && !isFramed && index > OPENING + Number(Boolean(story)));
    show(this.skip, isAsking && !isFramed);
    this.starter.classList.toggle("skips", isAsking && isFramed);
  }
}
