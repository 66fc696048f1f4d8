// The frames of a captioned animation. A worker draws them with the code that draws the command's GIFs.

import { exampleMoment } from "../element/moment.js";
import { dark } from "../figure/shell.js";
import { loadLanguage } from "../language/language.js";
import { newContext } from "../story/pictures.js";
import { Job } from "../workers/job.js";
import { selectLanguage, tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Story } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */
/** @import { Progress } from "./controls.js" */

/** The size of a frame in pixels. */
export const WIDTH = 1280;
export const HEIGHT = 720;

/** The time between two checks for a cancellation while the worker computes the runs, in milliseconds. */
const CHECK_INTERVAL = 100;

/**
 * @typedef {object} Slides
 * @property {Uint32Array} durations the time for which each frame is shown, in milliseconds
 * @property {(index: number) => Promise<void>} paint paints a frame on `context`
 * @property {CanvasRenderingContext2D} context
 */

/**
 * Prepares the animation of a story, or else of the figure's run, and passes it to `use`.
 * @template T
 * @param {Figure} figure
 * @param {{ story?: Story, frameDuration?: number }} options the default duration of a frame is that of a GIF
 * @param {Progress} progress
 * @param {(slides: Slides) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function withSlides(figure, { story, frameDuration }, progress, use) {
  const { language, translation, ...animated } = story ?? {};
  // The worker takes the language that is selected, and a draft's may differ from the figure's.
  selectLanguage(language ? await loadLanguage({ language, translation }, figure.module) : figure.language);
  const job = new Job("Animation", frameDuration);
  figure.useLanguage();
  try {
    const link = String(figure.stage.panes.portable(new Link(figure.plain).with(figure.stage.viewKeys())));
    const planned = story ? job.ask("story", JSON.stringify(animated)) : job.ask("run", link, exampleMoment(figure));
    const durations = await reporting(planned, () => progress(tr("Computing the run…")));
    const [context, isDark] = [newContext(WIDTH, HEIGHT), dark(figure.themed)];
    /** @param {number} index */
    const paint = async (index) => {
      const bitmap = await job.ask("bitmap", index, isDark, language ?? figure.language?.textTag ?? "en");
      context.drawImage(bitmap, 0, 0);
      bitmap.close();
    };
    return await use({ durations, paint, context });
  } finally {
    job.end();
  }
}

/**
 * Waits for a result, and calls `report` regularly until then.
 * @template T
 * @param {Promise<T>} pending
 * @param {() => Promise<void>} report may throw, to stop the wait
 * @returns {Promise<T>}
 */
async function reporting(pending, report) {
  const settled = Promise.allSettled([pending]);
  const pause = () =>
    new Promise((resume) => {
      setTimeout(resume, CHECK_INTERVAL);
    });
  do await report();
  while (!(await Promise.race([settled, pause()])));
  return pending;
}
