// Shows an author's story in a live figure.

import { byline, protectedText } from "./byline.js";
import { decodeStory, encodeStory } from "./story-link.js";
import { storyIn, withData } from "../figure/shell.js";
import { checkSteps, report, stepFinding } from "./mistakes.js";
import { Selection } from "../element/selection.js";
import { Link } from "../link.js";
import { tr } from "../i18n.js";

/** @import { Issue, LanguageChoice, Span, Step } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/** @typedef {import("../../types/page.d.ts").Story} Story */

/** @type {WeakMap<Figure, string | null>} the names in each figure's link when it was first scripted */
const linkedNames = new WeakMap();

/** @type {WeakMap<Figure, Selection>} the selections of the figures that have no element, which would bring its own */
const selections = new WeakMap();

/**
 * Makes the figure's guide lead through a story, and shows one of its steps.
 * @param {Figure} figure
 * @param {Story} story
 * @param {{ untrusted?: boolean, step?: number, mistakes?: Issue[], isPreview?: boolean, tag?: string }} [options] `untrusted` marks
 *   the story as written by a link's author. `step` is the number of the step to show, from 1. If the story has no such
 *   step, the first is shown. `mistakes` are those in the story's source, which are reported together with those in its
 *   steps. `isPreview` shows the warnings for the author too. `tag` is the language of the captions.
 * @throws {Error} if the story has no step, or a step opens another diagram
 */
export function showStory(
  figure,
  { title, steps, verdicts, controls, language, translation },
  { untrusted = false, step: number = 1, mistakes = [], isPreview = false, tag = language ?? document.documentElement.lang } = {},
) {
  figure.useLanguage();
  if (!steps.length) throw new Error(tr("the story has no step"));
  const issues = [...mistakes];
  const resolved = resolveAll(figure, steps, issues);
  const story = { title, steps: resolved, verdicts, controls, language, translation };
  // A story that is too large for a link leaves the page with the run alone.
  const data = encodeStory(story).catch(() => "");
  if (figure.host === figure.root && !selections.has(figure)) selections.set(figure, new Selection(figure, figure.host));
  checkSteps(figure, "story", story, issues, isPreview);
  figure.guide.startStory(story, {
    byline: untrusted ? byline(figure, story) : "",
    tag,
    data,
    step: resolved[number - 1] ? number : 1,
  });
}

/**
 * Reports the mistakes in the steps of a page's prose.
 * @param {Figure} figure
 * @param {Step[]} steps
 * @param {Issue[]} mistakes the mistakes in their markup
 * @param {string | undefined} controls the attribute `params`
 * @throws {Error} if a step opens another diagram
 */
export function checkProse(figure, steps, mistakes, controls) {
  const issues = [...mistakes];
  // The prose keeps its own links, so only the moments are checked.
  const moments = steps.map((step) => ({ ...step, spans: undefined }));
  checkSteps(figure, "prose", { steps: resolveAll(figure, moments, issues), controls }, issues);
}

/**
 * Shows a step's run, moment, view and highlights, without the guide.
 * @param {Figure} figure
 * @param {Step} step
 * @throws {Error} if the step opens another diagram
 */
export function showStep(figure, step) {
  /** @type {Issue[]} */
  const issues = [];
  const { link, at, view, highlight } = resolve(figure, step, (message) => issues.push({ key: tr("Step:"), message }));
  figure.guide.showScriptedMoment(link, at);
  // A step without a view stays in the view that the page has chosen.
  if (view) figure.stage.lookAt(view);
  figure.guide.highlight(highlight);
  if (issues.length) figure.notice.show(tr("This step is invalid:"), issues);
}

/**
 * Shows the story in a fragment, if it has one. A story that cannot be read gets a notice instead.
 * @param {Figure} figure
 * @param {string} hash
 * @param {{ verdicts?: string, controls?: string, step?: number, tag?: string }} [own] the element's choices, which replace
 *   the link's. `tag` is the language of the captions of a story that names none.
 * @returns {Promise<boolean>} true if a story is shown
 */
export async function openLinkedStory(figure, hash, own = {}) {
  const keys = storyIn(hash);
  if (!keys) return false;
  try {
    const linked = await decodeStory(keys.data);
    const { verdicts = linked.verdicts, controls = linked.controls, step = keys.step } = own;
    if (figure.player) showStory(figure, { ...linked, verdicts, controls }, { untrusted: true, step, tag: linked.language ?? own.tag });
    return true;
  } catch (error) {
    const message = protectedText(figure, () => tr("The story in this link was not opened: {reason}.", { reason: error.message }));
    report(figure, message);
    return false;
  }
}

/**
 * Returns the story in a fragment, or null. `openLinkedStory` reports a story that cannot be read.
 * @param {string} hash
 * @returns {Promise<Story | null>}
 */
export async function linkedStory(hash) {
  const keys = storyIn(hash);
  return keys && decodeStory(keys.data).catch(() => null);
}

/**
 * Returns the language of the story in a fragment, if it names one.
 * @param {string} hash
 * @returns {Promise<LanguageChoice | undefined>}
 */
export async function linkedChoice(hash) {
  const story = await linkedStory(hash);
  return story?.language ? { language: story.language, translation: story.translation } : undefined;
}

/**
 * @param {Figure} figure
 * @param {Step[]} steps
 * @param {Issue[]} issues receives each problem that does not prevent a step
 */
const resolveAll = (figure, steps, issues) =>
  steps.map((step, index) => resolve(figure, step, (message) => issues.push(stepFinding(index, message))));

/**
 * Returns a span with an absolute link, or without its link if that could run a script or open a file.
 * @param {Span} span
 * @param {(message: string) => void} warn
 * @returns {Span}
 */
function resolveSpan({ href, ...span }, warn) {
  if (href == null) return span;
  const link = Object.assign(document.createElement("a"), { href });
  if (["http:", "https:", "mailto:"].includes(link.protocol)) return { ...span, href: link.href };
  warn(tr('The link on "{text}" is left out. A link must lead to an http, https or mailto address.', { text: span.text }));
  return span;
}

/**
 * Returns a step whose link has the figure's names and the form of `Figure.plain`.
 * @param {Figure} figure
 * @param {Step} step
 * @param {(message: string) => void} warn receives each problem that does not prevent the step
 * @returns {Step}
 */
function resolve(figure, step, warn) {
  const written = new Link(step.link);
  const { id } = figure.entry;
  const diagram = written.diagram || id;
  if (diagram !== id)
    throw new Error(tr('a step opens the diagram "{other}", but the figure shows "{id}"', { other: diagram.slice(0, 40), id }));
  if (!linkedNames.has(figure)) linkedNames.set(figure, new Link(figure.plain).get("names"));
  const { tabs } = figure.stage;
  let run = new Link(withData(String(Link.of(id, written.query)), written.fragment));
  if (tabs.isRetired(step.view)) run = run.with({ view: step.view });
  const names = run.has("names") ? null : linkedNames.get(figure);
  const player = new figure.Player(String(names ? run.with({ names }) : run));
  const link = player.link(false);
  for (const { message } of player.issues()) warn(message);
  player.free();
  if (step.view && tabs.indexOf(step.view) == null) warn(tr("The view is unknown. The views are: {ids}.", { ids: tabs.ids.join(", ") }));
  return { ...step, link, spans: step.spans?.length ? step.spans.map((span) => resolveSpan(span, warn)) : undefined };
}
