// The reader's changes to a run, and the playback that follows each of them.

import { showsText } from "./scenario-text.js";
import { isStandalone } from "../site/addresses.js";
import { tr } from "../i18n.js";

/** @import { Choice, Issue } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * Sets a parameter. The playhead stays where it is, unless the caption is to explain the change, or a scenario is
 * performed again.
 * @param {Figure} figure
 * @param {string} id
 * @param {string} value
 * @param {boolean} [isExplained] true if the caption should explain the effect of the change
 * @returns {Issue | null | undefined} the problem with the value, if there is one
 */
export function setParameter(figure, id, value, isExplained = false) {
  if (showsText(figure.plain)) return adjustTimedRun(figure, id, value);
  const [now, events] = [figure.moment, figure.call("events")];
  const wasAtEnd = now >= figure.call("end");
  const sawEnd = Boolean(figure.entry.clock) && !figure.playback.isPreview && wasAtEnd;
  const adjustment = isExplained ? figure.call("adjust", id, value) : null;
  const issue = isExplained ? adjustment?.warning : figure.call("set", id, value);
  figure.rerun(figure.cycle ? now : (adjustment?.moment ?? now));
  if (figure.entry.clock) figure.loop.glide.beginChange();
  if (figure.cycle || (isExplained && staysForExplanation(figure, wasAtEnd))) return issue;
  // A reader who has seen the end of one run sees the next run from its beginning.
  // With reduced motion, nothing would play from there, so a control leaves the playhead in place.
  if (sawEnd && !(isExplained && figure.still) && figure.call("events") !== events) {
    figure.seek(0);
    autoplay(figure);
  }
  return issue;
}

/**
 * Returns true if the caption explains the last change to a run that counts steps. That run must not start
 * to play, because its narration would replace the explanation.
 * @param {Figure} figure
 * @param {boolean} wasAtEnd true if the playhead was at the end of the previous run, and so goes to the new end
 */
function staysForExplanation(figure, wasAtEnd) {
  figure.loop.catchUp();
  if (figure.report.caption) return true;
  if (!figure.report.explanation) return false;
  if (wasAtEnd) figure.playback.continueAt(figure.call("end"));
  return true;
}

/**
 * Sets a parameter for one of the figure's own controls. A menu that changes the subject opens that
 * subject's example. Any other control keeps the scene: it may stretch a script, and the playhead rests on the finding.
 * @param {Figure} figure
 * @param {string} id
 * @param {string} value
 * @returns {Issue | null | undefined} the problem with the value, if there is one
 */
export function adjustParameter(figure, id, value) {
  const { entry, guide } = figure;
  figure.notes?.tasks?.recordSetting(id);
  // A task is about the times of its own run, and so is the prose around a bare figure.
  if (figure.notes?.tasks?.isActive || figure.cycle?.isBare) return setParameter(figure, id, value);
  if (id === entry.subject && !guide.isScripted && !figure.cycle && figure.notes?.openSubject(value)) return null;
  // A run that counts steps has no times to stretch.
  const issue = entry.clock ? setParameter(figure, id, value, true) : adjustTimedRun(figure, id, value);
  guide.resumeOpening();
  return issue;
}

/**
 * @param {Figure} figure
 * @param {string} id
 * @param {string} value
 */
function adjustTimedRun(figure, id, value) {
  const now = figure.playback.intendedMoment;
  const adjustment = figure.call("adjust", id, value);
  // A reader who is watching the run goes on watching.
  figure.rerun(figure.playing || figure.cycle ? now : (adjustment?.moment ?? now));
  return adjustment?.warning;
}

/**
 * Performs the action of a choice or a gesture: an intervention, a change of settings, or a change of view.
 * @param {Figure} figure
 * @param {Choice["action"]} action
 */
export function perform(figure, { kind, code }) {
  if (kind === "example") return figure.notes?.openExample(code);
  if (kind === "open") {
    if (isStandalone) return figure.status(tr("This offline file holds only one diagram."));
    return void open(figure.address(code), figure.page ? "_self" : "_blank");
  }
  const wasAtEnd = figure.moment >= figure.call("end");
  const playhead = figure.call("now");
  const [before, second, shownTime, issue] = [figure.plain, figure.secondRun, figure.moment, figure.call("act", kind, code)];
  if (issue) figure.notes?.edits.refuse(issue.message);
  // A change of settings can take effect and still have a warning.
  if (issue && figure.call("link", false) === before) return figure.status(issue.message);
  // Settings may name the time from which they replay the run.
  const replayFrom = kind === "set" ? new URLSearchParams(code).get("t") : null;
  const now = replayFrom ? Math.round(Number(replayFrom) * 1e6) : figure.cycle && kind === "set" ? shownTime : figure.call("now");
  const intervention = figure.rerun(now)?.findLast(({ at }) => at === now);
  // An opening's caption describes one moment, so the narration replaces it at any other moment of its run.
  if (now !== playhead && figure.plain === before) figure.guide.startNarrating();
  if (kind === "look" || kind === "seek") return;
  if (kind === "sample") figure.stage.look(0);
  figure.notes?.edits.made(before, Boolean(issue), second);
  if (issue) figure.status(issue.message);
  else if (intervention && kind !== "sample") figure.status(`${figure.says(now)}: ${intervention.label}`);
  if (figure.cycle) return void ((kind === "intervene" || replayFrom) && playConsequence(figure));
  if (figure.entry.clock && kind === "set") {
    figure.loop.glide.beginChange();
    if (staysForExplanation(figure, wasAtEnd)) return;
  }
  if (figure.stage.isTimeless) return;
  // A run that counts steps plays the steps that the action has added. With reduced motion, it skips to their end.
  // A task may need several actions at one step.
  const skips = figure.still && kind === "intervene" && now === shownTime && !figure.notes?.tasks?.isActive;
  if (figure.entry.clock && skips) return figure.seek(figure.call("end"));
  if (figure.entry.clock) return void (figure.call("end") > now && autoplay(figure));
  if (now >= figure.call("end")) return;
  if (kind === "intervene" || replayFrom) figure.narrator.playTo(() => figure.call("consequence", now));
  // Settings that bring their own scenario have returned the playhead to the start.
  else if (kind === "set" && now === 0 && /(^|&)ev=/.test(code)) figure.narrator.playTo(() => figure.call("representative_time"));
}

/**
 * Continues a cycle from the time of an action. Only the reader pauses a repeating figure, so it stays paused.
 * @param {Figure} figure
 */
function playConsequence(figure) {
  figure.playback.awaitCycle("action");
  if (!figure.cycle?.repeats) autoplay(figure);
}

/**
 * Starts playback, unless the reader prefers reduced motion.
 * @param {Figure} figure
 */
function autoplay(figure) {
  if (!figure.playing && !figure.still) figure.toggle();
}
