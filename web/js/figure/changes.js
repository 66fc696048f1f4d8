// The reader's changes to a run. The module decides the playhead and the playback that follow each change, in
// `Figure::react`, and this script carries out its reaction.

import { openSubject } from "./subjects.js";
import { isStandalone } from "../site/addresses.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Choice, Issue, PlaybackState, Reaction } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** @type {WeakMap<Figure, object>} the gesture of each figure's last change of a control */
const gestures = new WeakMap();

/**
 * Sets a parameter. The playhead stays where it is, unless a scenario is performed again, or a run that counts steps
 * was at its end.
 * @param {Figure} figure
 * @param {string} id
 * @param {string} value
 * @returns {Issue | undefined} the problem with the value, if there is one
 */
export function setParameter(figure, id, value) {
  figure.replay.skipAutomatic();
  return showReaction(figure, figure.call("react_to_setting", id, value, playbackState(figure)));
}

/**
 * Sets a parameter for one of the figure's own controls. A menu that changes the subject opens that
 * subject's example. Any other control keeps the scene: it may stretch a script, and the playhead rests on the finding.
 * @param {Figure} figure
 * @param {string} id
 * @param {string} value
 * @param {object} gesture any object that all changes of one gesture share, such as those of a slider's drag
 * @returns {Issue | undefined} the problem with the value, if there is one
 */
export function adjustParameter(figure, id, value, gesture) {
  const { guide, notes, replay } = figure;
  const continues = gestures.get(figure) === gesture;
  gestures.set(figure, gesture);
  // A cure may set a choice and then a number.
  const wasDue = continues && replay.isDue;
  replay.skip();
  const before = { link: figure.plain, moment: figure.moment, gesture };
  notes?.tasks?.recordSetting(id);
  const isSubject = openSubject(figure, new Link("").with({ [id]: value }).query);
  let issue;
  if (isSubject) replay.playToLinkedMoment();
  // A task is about the times of its own run.
  else if (notes?.tasks?.isActive) issue = setParameter(figure, id, value);
  else {
    const reaction = figure.call("react_to_control", id, value, playbackState(figure, continues));
    issue = showReaction(figure, reaction);
    const isDue = wasDue || replay.isDue;
    // The opening has its own moment, which then is the result.
    guide.resumeOpening();
    if (isDue) replay.playToResult();
    else if (reaction?.command.kind === "offer-replay") replay.offer();
  }
  if (replay.isAllowed) notes?.edits.record({ ...before, isSubject });
  return issue;
}

/**
 * Changes settings for a phrase in an author's prose, as the figure's controls would.
 * @param {Figure} figure
 * @param {string} query
 * @returns {Issue | undefined} the problem with a value, if there is one
 */
export function setPhrase(figure, query) {
  figure.replay.skipAutomatic();
  if (openSubject(figure, query)) return figure.call("issues")?.[0];
  return showReaction(figure, figure.call("react_to_phrase", query, playbackState(figure)));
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
  if (kind === "set") figure.replay.skip();
  if (kind === "seek") figure.replay.cancel();
  const [before, second, playhead] = [figure.plain, figure.secondRun, figure.call("now")];
  const reaction = figure.call("react_to_action", kind, code, playbackState(figure));
  if (!reaction) return;
  const { warning, moment } = reaction;
  if (warning) figure.notes?.edits.refuse(warning.message);
  if (warning && reaction.is_refused) return figure.status(warning.message);
  const intervention = figure.rerun(moment)?.findLast(({ at }) => at === moment);
  // An opening's caption describes one moment, so the narration replaces it at any other moment of its run.
  if (moment !== playhead && figure.plain === before) figure.guide.startNarrating();
  if (kind === "look" || kind === "seek") return;
  if (kind === "sample") figure.stage.look(0);
  figure.notes?.edits.made(before, Boolean(warning), second);
  if (warning) figure.status(warning.message);
  else if (intervention && kind !== "sample") figure.status(`${figure.says(moment)}: ${intervention.label}`);
  continuePlayback(figure, reaction);
}

/**
 * Returns the party that directs the playhead.
 * @param {Figure} figure
 * @returns {PlaybackState["director"]}
 */
function director({ cycle, notes, replay }) {
  if (cycle) return "cycle";
  if (notes?.tasks?.isActive) return "task";
  return replay.isAllowed ? "reader" : "author";
}

/**
 * @param {Figure} figure
 * @param {boolean} [continuesGesture]
 * @returns {PlaybackState}
 */
function playbackState(figure, continuesGesture = false) {
  const { playback } = figure;
  return {
    moment: playback.moment,
    intended_moment: playback.intendedMoment,
    is_playing: playback.isPlaying,
    is_preview: playback.isPreview,
    is_timeless: figure.stage.isTimeless,
    director: director(figure),
    reduces_motion: figure.still,
    continues_gesture: continuesGesture,
  };
}

/**
 * Shows the run after a change of settings, and returns the warning about that change.
 * @param {Figure} figure
 * @param {Reaction | null} reaction null if the figure has failed
 */
function showReaction(figure, reaction) {
  if (!reaction) return;
  figure.rerun(reaction.moment);
  continuePlayback(figure, reaction);
  // A figure that keeps its times keeps its playhead too, but the reader cannot move this one to the outcome.
  if (figure.keepsTimes && figure.stage.panes.isStill && !figure.cycle) figure.narrator.playTo(() => figure.call("representative_time"));
  return reaction.warning;
}

/**
 * @param {Figure} figure a figure that has continued at the reaction's moment
 * @param {Reaction} reaction
 */
function continuePlayback(figure, { moment, glides, shows_at_once, command }) {
  const { loop, narrator, playback } = figure;
  if (glides) loop.glide.beginChange();
  if (shows_at_once) loop.catchUp();
  switch (command.kind) {
    case "show":
      return playback.continueAt(command.time);
    case "seek":
      return figure.seek(command.time);
    case "play":
      return autoplay(figure);
    case "replay":
      figure.seek(command.time);
      return autoplay(figure);
    case "play-to-consequence":
      return narrator.playTo(() => figure.call("consequence", moment));
    case "play-to-representative-time":
      return narrator.playTo(() => figure.call("representative_time"));
    case "continue-cycle":
      playback.awaitCycle("action");
      // Only the reader pauses a repeating figure, so it stays paused.
      return figure.cycle?.repeats ? undefined : autoplay(figure);
    case "restart-cycle":
      return playback.awaitCycle("opening");
    case "offer-replay":
      return figure.replay.offer();
    case "replay-to-result":
      return figure.replay.playToResult();
  }
}

/**
 * Starts playback, unless the reader prefers reduced motion.
 * @param {Figure} figure
 */
function autoplay(figure) {
  if (!figure.playing && !figure.still) figure.toggle();
}
