// The attribute `moment`, which opens a figure at the moment that `bivalent render` draws.

import { takeLead } from "./clock.js";
import { hasStory } from "./story-source.js";
import { Link } from "../link.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

const MOMENTS = ["poster", "start"];

/** The number of events to compute in one call, and the milliseconds after which the page may answer its reader. */
const SLICE = 250;
const PAUSE_AFTER = 8;

/** @param {string} link */
const withoutPanes = (link) => String(new Link(link).without("panes"));

/**
 * Returns the opening moment of the example that has the figure's run, if there is one.
 * @param {Figure} figure
 * @returns {number | undefined}
 */
export function exampleMoment(figure) {
  const link = String(new Link(figure.plain).without("names", "notes", "detail", "scenario"));
  const openings = figure.examples.map(({ steps }) => steps[0]);
  // The panes change no run, but an example with the same panes comes first.
  const run = withoutPanes(link);
  return (openings.find((step) => step.link === link) ?? openings.find((step) => withoutPanes(step.link) === run))?.at;
}

/**
 * Shows the moment that the attribute names, unless the playhead has been moved.
 * @param {Figure} figure a figure whose author has written no time in its link
 * @param {string} moment
 */
async function openAt(figure, moment) {
  if (!MOMENTS.includes(moment)) {
    const message = tr('unknown value "{value}"; the valid values are {values}', { value: moment, values: MOMENTS.join(", ") });
    figure.notice.show(tr("Some attributes of this figure are invalid:"), [{ key: "moment", message }]);
  }
  // A cycle opens at its outcome, which is the poster's moment.
  if (figure.cycle) return void (moment === "start" && !figure.cycle.repeats && !figure.touched && figure.seek(0));
  // A sequence opens on its complete picture.
  if (figure.stage.showsSequence) return void (moment === "start" && !figure.playing && !figure.touched && figure.seek(0));
  // A link that starts from an example inherits its moment, which is also the poster's.
  if (figure.call("has_moment")) return void (moment === "start" && !figure.playing && !figure.touched && figure.seek(0));
  const isUnmoved = () => figure.player && !figure.playing && !figure.touched && (figure.playback.isDefaultMoment || !figure.moment);
  if (moment !== "poster" || !isUnmoved()) return;
  await figure.texts?.catch(() => {});
  const opening = exampleMoment(figure);
  // A figure computes nothing by itself while it is out of view, but it may be printed.
  let pause = performance.now() + PAUSE_AFTER;
  while (isUnmoved() && !figure.call("has_fingerprint") && figure.call("work", SLICE)) {
    if (performance.now() < pause) continue;
    await new Promise((resume) => {
      setTimeout(resume);
    });
    pause = performance.now() + PAUSE_AFTER;
  }
  if (!isUnmoved()) return;
  takeLead(figure);
  // The status line may still narrate the start of the run.
  figure.voice.say("");
  figure.playback.previewAt(opening ?? figure.call("representative_time"));
  figure.loop.catchUp();
  figure.loop.reportSoon();
}

/**
 * Applies an element's attribute `moment`, unless it has a story.
 * @param {HTMLElement & { figure: Figure | null }} el
 * @param {import("./pair.js").Pair | null} pair its two figures, if it has `against`
 * @param {string} link the link that was opened, whose own time takes precedence
 */
export async function openAtMoment(el, pair, link) {
  const moment = el.getAttribute("moment");
  if (moment == null || new Link(link).has("t") || hasStory(el)) return;
  // The second run follows the first.
  const [figure] = pair ? await Promise.all(pair.elements.map((one) => one.start())) : [el.figure];
  if (figure?.player && !figure.guide.isScripted) await openAt(figure, moment);
}
