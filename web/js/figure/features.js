// Starts the features of a figure whose scripts load on demand, and handles a failed download.

import { later } from "./modules.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "./figure.js" */

/**
 * The sliders work without their curves, so a script that cannot be loaded is no error.
 * @param {Figure} figure
 */
export async function loadCurves(figure) {
  const script = await later("curves").catch(() => null);
  if (script && figure.player) new script.Curves(figure);
}

/**
 * Loads a script, and calls its function of the same name. After a failure, the figure asks for a reload.
 * @param {Figure} figure
 * @param {Parameters<typeof later>[0]} name
 * @param {unknown[]} args the function's arguments after the figure
 */
export async function openFeature(figure, name, args) {
  try {
    const script = await later(name);
    figure.useLanguage();
    return await script[name](figure, ...args);
  } catch (error) {
    console.error(error);
    figure.useLanguage();
    const message = tr("This feature could not be opened ({reason}). Try again, or reload the page.", { reason: error.message });
    // A small figure hides its status line.
    if (figure.voice.el.offsetParent) figure.status(message);
    else figure.notice.show("", [], message);
  }
}
