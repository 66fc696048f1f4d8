// Chooses between the narration and the description of the view, for a caption that no guided step fills.

/** @import { Figure } from "./figure.js" */

/**
 * The last thing that the reader has changed, which the caption should therefore be about.
 * @typedef {"run" | "view" | "moment"} Subject
 */

export class Commentary {
  /** @type {Subject} */
  #subject = "run";
  #sentence = "";
  #description = "";
  #isTimeless = false;
  #isMainView = true;
  #hasLeftOpening = false;
  /** The view and the subject that `follow` last saw. */
  #known = "";

  /** @param {Subject} subject */
  setSubject(subject) {
    this.#subject = subject;
    if (subject !== "view") this.#hasLeftOpening = subject === "moment";
  }

  /** @param {Figure} figure a figure that has opened a link, whose key `caption` may name the subject */
  restore({ playing, playback, opened }) {
    const linked = playback.linkedMoment == null ? null : opened.get("caption");
    this.setSubject(playing || linked === "moment" ? "moment" : "run");
    if (!playing && linked === "view") this.setSubject("view");
  }

  /**
   * Returns the subject with which a link shows the present caption.
   * @param {boolean} isOpening true if the figure shows the run of an example's opening
   * @returns {Subject}
   */
  linkedSubject(isOpening) {
    if (this.#subject !== "view") return this.isNarrating ? "moment" : "run";
    if (isOpening && this.#isMainView) return this.replacingOpening ? "moment" : "run";
    return this.#description ? "view" : "run";
  }

  /** True if the caption follows the playhead. */
  get isNarrating() {
    return this.#subject === "moment" && !this.#isTimeless;
  }

  /** The text that replaces the caption of an example's opening, or "" if that caption still fits the picture. */
  get replacingOpening() {
    if (this.isNarrating) return this.#sentence;
    if (this.#subject === "run") return "";
    return this.#isMainView ? (this.#hasLeftOpening && !this.#isTimeless ? this.#sentence : "") : this.#description;
  }

  /**
   * Returns the caption outside an example.
   * @param {string} remark a remark on the reader's last change of the run, or ""
   */
  besides(remark) {
    if (this.isNarrating) return this.#sentence || remark;
    if (this.#subject === "view" && this.#description) return this.#description;
    return remark || (this.#isTimeless ? this.#description : this.#sentence);
  }

  /**
   * Returns true if the caption tells the result, so that the result's own sentence would repeat it.
   * @param {Figure} figure
   * @param {boolean} isOpening true if the figure shows an example's opening
   * @param {boolean} isExplained true if the run has an explanation
   */
  tellsResult({ playing, narrator }, isOpening, isExplained) {
    if (this.isNarrating) return playing || narrator.isAtOutcome;
    // Such a view measures other runs, so its numbers would seem to contradict the result's.
    if (this.#isTimeless && !this.#isMainView) return true;
    if (isOpening && !this.replacingOpening) return true;
    if (this.#subject === "view" && this.#description) return false;
    return isExplained || (!this.#isTimeless && narrator.isAtOutcome);
  }

  /**
   * Reads the figure's state, and returns true if the caption may have to change.
   * @param {Figure} figure
   * @param {string} sentence the narration at the playhead
   */
  follow({ entry, stage, playing }, sentence) {
    const isNew = sentence !== this.#sentence;
    // During playback, a view's description gives way to the next sentence.
    if (playing && isNew && this.#subject === "view") this.setSubject("moment");
    this.#sentence = sentence;
    this.#description = entry.views[stage.view]?.about ?? "";
    this.#isTimeless = stage.isTimeless;
    this.#isMainView = stage.view === 0;
    const before = this.#known;
    this.#known = `${stage.view} ${this.#subject}`;
    return isNew || this.#known !== before;
  }
}
