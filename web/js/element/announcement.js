// Tells a screen reader about a change of an element's run, in one announcement that has the outcome.

import { conclusionOf, ofRuns } from "./live-caption.js";
import { make } from "./markup.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * The state of an author's caption.
 * @typedef {object} CaptionState
 * @property {boolean} isOriginal true if the figure shows the author's run
 * @property {boolean} isOutdated true if there is a caption, and it no longer describes the run
 * @property {string} [replacement] the figure's own sentence in the caption's place
 */

export class Announcement {
  el = make("span", { className: "hide", role: "status" });
  /** @type {CaptionState} */
  #caption = { isOriginal: true, isOutdated: false };
  #isDue = false;
  /** @type {string[] | null} the phrase that was last announced */
  #phrase = null;

  /** @param {CaptionState} caption the state after a change, which the next update announces */
  request(caption) {
    [this.#caption, this.#isDue] = [caption, true];
  }

  /**
   * Announces a change or a phrase, unless that has been done.
   * @param {Figure[]} figures the figures that share the caption, whose runs must be computed
   */
  update(figures) {
    const [{ voice, guide }] = figures;
    if (!this.#isDue && (!voice.phrase || voice.phrase === this.#phrase)) return;
    [this.#phrase, this.#isDue] = [voice.phrase, false];
    const { isOriginal, isOutdated, replacement } = this.#caption;
    // The figure's own caption announces the outcome, if it is shown.
    const outcome = replacement ?? (guide.el.offsetParent ? "" : ofRuns(figures.map(conclusionOf)));
    figures[0].useLanguage();
    const texts = [...(voice.phrase ?? []), outcome].filter(Boolean);
    if (isOriginal && !voice.phrase) texts.unshift(tr("The figure shows the original run again."));
    if (isOutdated && !replacement) texts.push(tr("The run has changed. The caption describes the original run."));
    const status = sentences(...texts) || (isOriginal ? tr("The figure shows the original run again.") : tr("The run has changed."));
    if (this.el.textContent !== status) this.el.textContent = status;
  }
}
