// Compares an author's steps with their runs, as `bivalent story check` does, and reports the mistakes.
// A highlight that is not drawn is only a warning for the author, because any release may redraw a picture.

import { wordsIn } from "../element/attributes.js";
import { tr } from "../i18n.js";

/** @import { Issue, Player, Step, Story } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/**
 * A mistake, or a warning that readers must not see. A finding about a step has that step's number in place of a key.
 * @typedef {Issue & { step?: number, isWarning?: boolean }} Finding
 */

/**
 * @param {number} index the index of the step
 * @param {string} message
 * @returns {Finding}
 */
export const stepFinding = (index, message) => ({ key: "", step: index + 1, message });

/** A highlight is drawn if it is in the picture at one of these sizes: on a desktop, on a phone or on a projector. */
const SIZES = [
  [902, 460],
  [360, 330],
  [1500, 800],
];

/** The number of events to compute in one call, and the milliseconds after which the page may answer its reader. */
const SLICE = 250;
const PAUSE_AFTER = 6;

/** The most slices of auxiliary runs to compute. If a picture needs more, its highlights are not checked. */
const AUXILIARY_SLICES = 2000;

/** The number of evenly spaced pictures in which a whole run is searched for targets. */
const SAMPLES = 32;

/** @type {WeakMap<Figure, Map<string, object>>} the latest check of each figure's story and of its prose */
const latest = new WeakMap();

/** @type {WeakMap<Figure, { subject: string, node: Node | null }>} the notice that was last shown here */
const notices = new WeakMap();

/**
 * Shows a notice, and makes an element fire `error`.
 * @param {Figure} figure
 * @param {string} head
 * @param {Issue[]} [issues]
 */
export function report(figure, head, issues = []) {
  figure.notice.show(head, issues, issues.length ? "" : head);
  const message = [head, ...issues.map(({ key, message }) => `${key} ${message}`)].join(" ");
  if (figure.host !== figure.root) figure.emit("error", { message });
}

/**
 * Checks steps in the background, and reports all their mistakes together. It replaces an earlier check of the same subject.
 * @param {Figure} figure
 * @param {"story" | "prose"} subject the source of the steps
 * @param {Omit<Story, "title">} story
 * @param {Finding[]} known the mistakes that were found without computing a run
 * @param {boolean} [isPreview] true if the author is looking, so that the notice also has the warnings. Otherwise they
 *   go to the console.
 */
export async function checkSteps(figure, subject, story, known, isPreview = false) {
  const shown = notices.get(figure);
  if (shown?.subject === subject && shown.node === figure.notice.el.firstChild) figure.notice.show("", []);
  const checks = latest.get(figure) ?? new Map();
  latest.set(figure, checks.set(subject, story));
  const isWanted = () => Boolean(figure.player) && checks.get(subject) === story;
  const found = await findMistakes(figure, story, isWanted);
  if (!isWanted()) return;
  const hidden = isPreview ? [] : found.filter(({ isWarning }) => isWarning);
  for (const { step, message } of hidden) console.warn(`Bivalent, ${figure.entry.id}: Step ${step}: ${message}`);
  const all = [...known, ...found.filter((finding) => !hidden.includes(finding))];
  if (!all.length) return;
  all.sort((a, b) => (a.step ?? 0) - (b.step ?? 0));
  // All steps of a run share the mistakes in its link.
  const issues = [...new Set(all.map(({ message }) => message))].map((message) => {
    const findings = all.filter((finding) => finding.message === message);
    const keys = new Set(findings.map(({ key }) => key).filter(Boolean));
    const steps = [...new Set(findings.flatMap(({ step }) => step ?? []))];
    if (steps.length) keys.add(tr(["Step {numbers}:", "Steps {numbers}:"], { count: steps.length, numbers: steps.join(", ") }));
    return { key: [...keys].join(" "), message };
  });
  report(figure, subject === "story" ? tr("This story has mistakes:") : tr("The text that drives this figure has mistakes:"), issues);
  notices.set(figure, { subject, node: figure.notice.el.firstChild });
}

/**
 * @param {Figure} figure
 * @param {Omit<Story, "title">} story
 * @param {() => boolean} isWanted
 * @returns {Promise<Finding[]>}
 */
async function findMistakes(figure, { steps, verdicts, controls }, isWanted) {
  const issues = [];
  const verdictIds = new Set();
  const elsewhere = ["result", ...[...figure.entry.controls, ...(wordsIn(controls) ?? [])].map((id) => `control:${id}`)];
  for (const link of new Set(steps.map((step) => step.link))) {
    const run = new TrialRun(figure, link, isWanted);
    try {
      for (const [index, step] of steps.entries()) {
        if (step.link !== link) continue;
        issues.push(...(await run.mistakesOf(step)).map((message) => stepFinding(index, message)));
        const warning = await run.highlightWarning(step, elsewhere);
        if (warning) issues.push({ ...stepFinding(index, warning), isWarning: true });
        for (const { id } of (verdicts && run.player.report()?.verdicts) || []) verdictIds.add(id);
      }
    } finally {
      run.player.free();
    }
  }
  const parameters = figure.entry.specs.map(({ id }) => id);
  return [...issues, ...unknown(tr("Verdicts:"), verdicts, [...verdictIds]), ...unknown(tr("Controls:"), controls, parameters)];
}

/**
 * @param {string} key
 * @param {string | undefined} value a list of ids
 * @param {string[]} valid
 * @returns {Issue[]}
 */
function unknown(key, value, valid) {
  const words = wordsIn(value)?.filter((word) => !valid.includes(word)) ?? [];
  return words.map((word) => ({ key, message: tr('The id "{id}" is unknown. The ids are: {ids}.', { id: word, ids: valid.join(", ") }) }));
}

const yieldToPage = () =>
  new Promise((resume) => {
    setTimeout(resume);
  });

/** A second copy of a run, so that the check does not move the reader's playhead. */
export class TrialRun {
  #figure;
  #isWanted;
  #isComplete = false;
  #auxiliarySlices = 0;

  /** @param {Figure} figure @param {string} link @param {() => boolean} isWanted */
  constructor(figure, link, isWanted) {
    this.#figure = figure;
    this.#isWanted = isWanted;
    /** @type {Player} */
    this.player = new figure.Player(link);
  }

  /**
   * Computes the run up to a step, and returns the mistakes in its link and its time.
   * @param {Step} step
   * @returns {Promise<string[]>}
   */
  async mistakesOf({ at }) {
    const [figure, player] = [this.#figure, this.player];
    await this.#computeUntil(() => player.computed() > at || player.has_fingerprint());
    const messages = player.issues().map(({ message }) => message);
    if (at > player.end())
      messages.push(
        tr("Its time, {time}, is after the end of the run at {end}.", { time: figure.says(at), end: figure.says(player.end()) }),
      );
    return messages;
  }

  /**
   * Returns the warning about a step's highlights that are not drawn, or "".
   * @param {Step} step
   * @param {string[]} elsewhere the items outside the picture that can be highlighted
   */
  async highlightWarning({ at, view, highlight }, elsewhere) {
    const [figure, player] = [this.#figure, this.player];
    const items = highlight.filter((item) => !elsewhere.includes(item));
    const missing = () => this.#missing(items, at, figure.stage.tabs.indexOf(view) ?? 0);
    if (!this.#isWanted() || !missing().items.length) return "";
    // Some charts appear only when their auxiliary runs are computed.
    await this.#computeUntil(() => player.has_fingerprint() && ++this.#auxiliarySlices > AUXILIARY_SLICES);
    if (!this.#isComplete) return "";
    const { items: absent, drawn } = missing();
    const valid = [...drawn, ...elsewhere].join(" ");
    const quoted = absent.map((item) => `"${item}"`).join(", ");
    return absent.length ? tr("It cannot highlight {items}. The items are: {valid}.", { items: quoted, valid }) : "";
  }

  /**
   * Adds the targets that a view draws in the course of the run to `drawn`.
   * @param {number} view @param {Set<string>} drawn
   */
  async collectTargets(view, drawn) {
    const { player } = this;
    await this.#computeUntil(() => player.has_fingerprint() && ++this.#auxiliarySlices > AUXILIARY_SLICES);
    const [[width, height]] = SIZES;
    player.frame(width, height, 1, view);
    // A message may be in flight only between two changes of the pace.
    const busy = player.cycle().pace.map(([at], index, pace) => (at + (pace[index + 1]?.[0] ?? at)) / 2);
    for (const at of [...Array.from({ length: SAMPLES + 1 }, (_, index) => (player.end() * index) / SAMPLES), ...busy]) {
      if (!this.#isWanted()) return;
      player.seek(at);
      for (const target of player.targets()) drawn.add(target);
      await yieldToPage();
    }
  }

  /**
   * Returns the items that are not in a picture, and the items that are.
   * @param {string[]} items @param {number} at @param {number} view
   */
  #missing(items, at, view) {
    const drawn = new Set();
    this.player.seek(at);
    for (const [width, height] of SIZES) {
      if (items.every((item) => drawn.has(item))) break;
      this.player.frame(width, height, 1, view);
      for (const target of this.player.targets()) drawn.add(target);
    }
    return { items: items.filter((item) => !drawn.has(item)), drawn: [...drawn].sort() };
  }

  /** @param {() => boolean} isEnough */
  async #computeUntil(isEnough) {
    let pause = 0;
    while (!this.#isComplete && this.#isWanted() && !isEnough()) {
      if (performance.now() > pause) {
        await yieldToPage();
        pause = performance.now() + PAUSE_AFTER;
      }
      this.#isComplete = !this.player.work(SLICE);
    }
  }
}
