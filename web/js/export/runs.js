// Computes and paints the runs of an export. They are copies, so the reader's figure does not change.

/** @import { Narration, Player, Report, Step } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */
/** @import { Progress } from "./controls.js" */

/** The number of events, and of sampled runs, that are computed between two reports of progress. */
const EVENTS = 8192;
const SAMPLES = 4;

/** @typedef {Pick<Step, "link" | "at" | "view" | "highlight">} Moment */

/**
 * A player returns its narration and its report only when they change, so the last ones are kept.
 * @typedef {{ player: Player, narration?: Narration, report?: Report }} Run
 */

/**
 * Makes a canvas that is not in the page, and returns its context.
 * @param {number} width
 * @param {number} height
 * @returns {CanvasRenderingContext2D}
 */
export function newContext(width, height) {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("the browser has no memory for the picture");
  return context;
}

/**
 * Computes the runs of some moments, passes them to `use`, and frees them.
 * @template T
 * @param {Figure} figure
 * @param {Moment[]} moments
 * @param {Progress} progress
 * @param {(runs: Runs) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function withRuns(figure, moments, progress, use) {
  const runs = new Runs(figure);
  try {
    for (const moment of moments) await runs.compute(moment, progress);
    return await use(runs);
  } finally {
    runs.free();
  }
}

export class Runs {
  #figure;
  /** @type {Map<string, Run>} by link */
  #runs = new Map();
  #context = newContext(1, 1);

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
  }

  /** @param {string} link */
  #run(link) {
    /** @type {Run} */
    const run = this.#runs.get(link) ?? { player: new this.#figure.Player(link) };
    this.#runs.set(link, run);
    return run;
  }

  /** @param {Moment} moment */
  #viewIndex({ view }) {
    return this.#figure.stage.tabs.indexOf(view) ?? 0;
  }

  /**
   * @param {Moment} moment
   * @param {Progress} progress
   */
  async compute(moment, progress) {
    const { player } = this.#run(moment.link);
    while (player.work(EVENTS)) await progress("Computing the run…");
    // The view "Many runs" is timeless, and shows the curve of one slider.
    if (!this.isTimeless(moment) || !player.enlarged_curve()) return;
    for (let runs; (runs = player.take_pending_runs(SAMPLES)).length;) {
      const [links, seeds] = [runs.map(({ link }) => link), Uint32Array.from(runs, ({ seed }) => seed)];
      for (const { link, seed, values } of player.sample_runs(links, seeds)) {
        const numbers = Float64Array.from(values, (value) => value ?? NaN);
        player.add_sampled_run(link, seed, numbers);
      }
      await progress("Computing many runs…");
    }
  }

  /** @param {Moment} moment */
  isTimeless(moment) {
    const { still, views } = this.#figure.entry;
    return still || Boolean(views[this.#viewIndex(moment)]?.timeless);
  }

  /** @param {string} link */
  end(link) {
    return this.#run(link).player.end();
  }

  /**
   * @param {string} link
   * @returns {Narration}
   */
  narration(link) {
    const run = this.#run(link);
    return (run.narration ??= run.player.narration() ?? { cues: [], pace: [] });
  }

  /**
   * Returns the results at a moment.
   * @param {Moment} moment
   */
  report({ link, at }) {
    const run = this.#run(link);
    run.player.seek(at);
    return (run.report = run.player.report() ?? run.report);
  }

  /**
   * Paints a moment without a background. The next call reuses the canvas.
   * @param {Moment} moment
   * @param {{ width: number, height: number, scale: number, dark: boolean }} format the size is in CSS pixels
   * @returns {HTMLCanvasElement}
   */
  paint(moment, { width, height, scale, dark }) {
    const { player } = this.#run(moment.link);
    Object.assign(this.#context.canvas, { width: Math.round(width * scale), height: Math.round(height * scale) });
    player.seek(moment.at);
    player.light(moment.highlight.filter((item) => !/^(result$|control:)/.test(item)).map((item) => `focus:${item}`));
    player.frame(width, height, scale, this.#viewIndex(moment));
    player.paint(this.#context, dark);
    return this.#context.canvas;
  }

  /** @param {Step} step the step that was painted last; its author's alt text takes precedence */
  altText({ link, alt, question }) {
    return alt || this.#run(link).player.alt_text(!question);
  }

  free() {
    for (const { player } of this.#runs.values()) player.free();
  }
}
