// Answers questions about the list of a guide's steps. The class `Guide` keeps the reader's position in that list.

import { Link } from "../link.js";

/** The index of an example's opening moment. Its guided steps follow. */
export const OPENING = 0;

/** @import { Example, Step } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** @param {{ link: string } | undefined} step a step whose key `panes` is returned, or else "" */
export const panesOf = (step) => new Link(step?.link ?? "").get("panes") ?? "";

/** Returns true if two links differ at most in their panes. @param {string} link @param {string} other */
const isSameRun = (link, other) => new Link(link).without("panes").equals(new Link(other).without("panes"));

/**
 * Returns the id of the pane that a step adds to those of the step before it, if there is one.
 * @param {Step[]} steps
 * @param {number} index
 */
export function addedPane(steps, index) {
  const [earlier, own] = [index - 1, index].map((at) => panesOf(steps[at]).split(","));
  return own.find((id) => id && !earlier.includes(id));
}

/**
 * Returns the step after the one at `index`, if it shows a later moment of the same link.
 * @param {Step[]} steps
 * @param {number} index
 */
export function followingStep(steps, index) {
  const [step, next] = [steps[index], steps[index + 1]];
  return next?.link === step.link && next.at > step.at ? next : undefined;
}

/**
 * Returns the index of the step that a playhead has reached. A step's sentence describes the events that lead up to its moment.
 * @param {Step[]} steps
 * @param {number} index the current step
 * @param {number} now
 */
export function stepAt(steps, index, now) {
  while (followingStep(steps, index) && steps[index].at < now) index++;
  while (index > OPENING + 1 && followingStep(steps, index - 1) && now < steps[index - 1].at) index--;
  return index;
}

/**
 * Returns the time from which a step plays in a page's frame.
 * @param {Figure} figure a figure that has computed the step's run
 * @param {Step[]} steps
 * @param {number} index
 */
export function playStart(figure, steps, index) {
  const [before, step] = [steps[index - 1], steps[index]];
  const continues = index > OPENING + 1 && isSameRun(before.link, step.link);
  const starts = [continues ? before.at : Infinity, figure.call("episode_start") ?? 0];
  return Math.min(step.from ?? starts.find((start) => start < step.at) ?? 0, step.at);
}

/**
 * Returns the highlights of the visible controls that differ from the previous step's. A step that names a control has none.
 * @param {Figure} figure a figure that shows the step's run
 * @param {Step[]} steps
 * @param {number} index
 */
export function changedControls(figure, steps, index) {
  const [before, step] = [steps[index - 1], steps[index]];
  if (index <= OPENING + 1 || before.link === step.link || step.highlight.some((item) => item.startsWith("control:"))) return [];
  const player = new figure.Player(before.link);
  const [earlier, current] = [player.values(), figure.call("values")];
  player.free();
  const { specs, controls } = figure.entry;
  return specs.flatMap(({ id }, at) => (controls.includes(id) && earlier[at].text !== current?.[at].text ? [`control:${id}`] : []));
}

/**
 * Finds the example and the step that a figure's link belongs to. `match` is `step` if the link has that step's run and
 * moment, `run` if it has only the opening's run, and otherwise `none`.
 * @param {Figure} figure
 * @param {boolean} hasFrame true if the steps have no tabs, so that a link to one of them also has its view
 * @returns {{ example: Example | null, index: number, match: "step" | "run" | "none" }}
 */
export function recognizedStep(figure, hasFrame) {
  const { examples, plain, playback, stage, opened, opening } = figure;
  const moment = playback.linkedMoment;
  /** @param {Step} step */
  const isAt = ({ link, at }) => link === plain && at === moment;
  /** @param {Step} step */
  const isStep = (step) => isAt(step) && (!hasFrame || (stage.tabs.indexOf(step.view) ?? 0) === stage.view);
  // A link that names its caption was made outside the guide, and one without its own moment means an opening.
  const guided = opened.has("caption") || opening.inheritsMoment ? [] : examples;
  // One example's opening may also be a step of another example's guide.
  const exact =
    examples.find(({ steps }) => isAt(steps[OPENING])) ??
    guided.find(({ steps }) => steps.some(isStep)) ??
    examples.find(({ steps: [{ link, at }] }) => at === moment && isSameRun(link, plain));
  // A step may differ from the opening only in its view.
  if (exact) return { example: exact, index: guided.length ? Math.max(exact.steps.findIndex(isStep), OPENING) : OPENING, match: "step" };
  const own = examples.find(({ steps }) => steps[OPENING].link === plain);
  // A reader who changes an example's settings keeps its guide, and so does a link that changes them.
  const example = own ?? examples.find(({ id }) => id === figure.call("example")) ?? null;
  return { example, index: OPENING, match: own ? "run" : "none" };
}
