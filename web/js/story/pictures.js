// Draws the steps of a story for print. The runs are copies, so the reader's figure does not change.

import { tr } from "../i18n.js";

/** @import { Player, Step } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/** The pictures have the size of those from `bivalent story render`, in CSS pixels. */
const WIDTH = 640;
const HEIGHT = 440;
const SCALE = 2;

/** The number of events, and of sampled runs, that are computed in one slice. */
const EVENTS = 8192;
const SAMPLES = 4;

/**
 * Makes a canvas that is not in the page, and returns its context.
 * @param {number} width
 * @param {number} height
 * @returns {CanvasRenderingContext2D}
 */
export function newContext(width, height) {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error(tr("the browser has no memory for the picture"));
  return context;
}

/**
 * Yields the picture of each step in turn. It also yields null after each slice of computation, so that the
 * caller can let the page respond.
 * @param {Figure} figure
 * @param {Step[]} steps
 * @returns {Generator<{ index: number, canvas: HTMLCanvasElement, alt: string } | null>}
 */
export function* stepPictures(figure, steps) {
  /** @type {Map<string, Player>} */
  const players = new Map();
  try {
    for (const [index, step] of steps.entries()) {
      const player = players.get(step.link) ?? new figure.Player(step.link);
      players.set(step.link, player);
      const view = figure.stage.tabs.indexOf(step.view) ?? 0;
      while (player.work(EVENTS)) yield null;
      while (figure.entry.curves && figure.stage.tabs.idOf(view) === "runs" && sample(player)) yield null;
      const canvas = paint(player, step, view);
      yield { index, canvas, alt: step.alt || player.alt_text(!step.question) };
    }
  } finally {
    for (const player of players.values()) player.free();
  }
}

/**
 * Computes some of the runs that the view "Many runs" needs. Returns false if none was left.
 * @param {Player} player
 */
function sample(player) {
  const runs = player.take_pending_runs(SAMPLES);
  const [links, seeds] = [runs.map(({ link }) => link), Uint32Array.from(runs, ({ seed }) => seed)];
  for (const { link, seed, values } of player.sample_runs(links, seeds)) {
    const numbers = Float64Array.from(values, (value) => value ?? NaN);
    player.add_sampled_run(link, seed, numbers);
  }
  return runs.length > 0;
}

/**
 * @param {Player} player a completely computed run
 * @param {Step} step
 * @param {number} view the index of the step's view
 */
function paint(player, { at, highlight }, view) {
  player.frame(WIDTH, HEIGHT, SCALE, view);
  const height = Math.max(HEIGHT, player.stacked_height(WIDTH) ?? 0);
  const context = newContext(WIDTH * SCALE, height * SCALE);
  player.seek(at);
  player.light(highlight.filter((item) => !/^(result$|control:)/.test(item)).map((item) => `focus:${item}`));
  player.frame(WIDTH, height, SCALE, view);
  player.set_print(true);
  player.paint(context, false);
  return context.canvas;
}
