// A figure's frames: each computes ahead, moves the playhead and paints what changed. With nothing to do, it sleeps.

import { clamp, show } from "./dom.js";
import { cancelFrame, scheduleFrame } from "./frames.js";
import { Glide } from "./glide.js";
import { later } from "./modules.js";
import { dark } from "./theme.js";

/** @import { Figure } from "./figure.js" */

/** Milliseconds between two looks at report, overlay and narration while it plays. */
const TELL = 125;
/** The same interval for a bare figure, which shows none of them. */
const TELL_BARE = 500;
/** Events in the first slice of a run's work; later ones are as long as there is time for. */
const SLICE = 250;
/** The longest time for which a figure delays printing, in milliseconds. */
const PRINT_DELAY = 2000;

/** How long all figures together have computed in the frame of a time, in milliseconds; when one was told of last. */
let shared = { time: 0, spent: 0, told: 0 };

export class Loop {
  #figure;
  /** @type {import("./frames.js").Frame} */
  #scheduledFrame = (time) => {
    // A slider has its own frame, which shows the new run. This one would paint the old run, or paint the new one again.
    if (this.#figure.controls.pending || time === this.#last) return this.wake();
    return this.#paintFrame(time);
  };
  /** True if the playhead has moved since the elements were updated. */
  #hasMoved = false;
  /** The time of the last frame; 0 after a sleep. */
  #last = 0;
  /** The time of the last report, or 0 if the next frame must report. */
  #reported = 0;
  /** Events in a slice of work. */
  #slice = SLICE;
  /** Whether the last frame ended after computing. */
  #cut = false;
  /** True if the picture must be painted again. */
  #dirty = false;
  #computing = false;
  /** True from a change of the run until it is computed. Auxiliary runs wait for the frame after that. */
  #isRunPending = false;
  #visible = true;
  /** True if the figure has frames even out of view, until it has reported its computed run. */
  #owesReport = false;
  /** @type {"idle" | "running" | "unavailable"} the workers that compute auxiliary runs */
  #workers = "idle";
  glide = new Glide();

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
  }

  /** True until the run and its auxiliary runs are computed. */
  get isComputing() {
    return this.#computing;
  }

  /** True until the run itself is computed. */
  get isRunPending() {
    return this.#isRunPending;
  }

  /** True if the picture lacks the result of an auxiliary or a sampled run that is still being computed. */
  get isProvisional() {
    const figure = this.#figure;
    return (this.#computing || figure.stage.showsManyRuns) && Boolean(figure.call("is_provisional"));
  }

  /** True unless the picture waits for the time that it is to show. A run that counts steps draws its own progress. */
  get canPaint() {
    const { playback, entry, replay } = this.#figure;
    return !playback.awaitsCycle && !replay.isDue && (!playback.isSeeking || Boolean(entry.clock));
  }

  /** True if a part of the figure is in the window. Otherwise, the figure has no frames. */
  get isVisible() {
    return this.#visible;
  }

  /** @param {boolean} visible */
  setVisible(visible) {
    this.#visible = visible;
    this.#seekUnseen();
    this.#advanceGlide(Infinity);
    if (visible) this.repaint();
    else this.#figure.stage.rest(dark(this.#figure.themed));
  }

  /** Computes, paints and reports a run that is new or has changed. */
  restart() {
    this.#computing = this.#isRunPending = true;
    this.#slice = SLICE;
    this.#figure.narrator.invalidate();
    this.#figure.cycle?.invalidate();
    // A bare figure decides later, when it is in view and has its view.
    if (!this.#figure.cycle?.isBare) this.#shareWork();
    this.#reported = 0;
    this.repaint();
  }

  #shareWork() {
    if (this.#workers === "idle" && this.#figure.call("share", new Float32Array(), 1)?.length) this.#startWorkers();
  }

  async #startWorkers() {
    const script = await later("units").catch(() => null);
    if (this.#workers !== "idle") return;
    this.#workers = "running";
    const helped = await script?.units(this.#figure);
    this.#workers = helped ? "idle" : "unavailable";
    // There may be more to do since they ended.
    if (helped) this.restart();
  }

  /** Paints the picture in the next frame. */
  repaint() {
    this.#dirty = true;
    this.wake();
  }

  /** Updates the results and the controls in the next frame. */
  reportSoon() {
    this.#reported = 0;
    this.wake();
  }

  /** Computes and reports the run even if the figure is out of view, because the reader waits to hear its outcome. */
  reportEvenIfUnseen() {
    this.#owesReport = true;
    this.reportSoon();
  }

  /** Carries out a command that the playback has just received. */
  followPlayback() {
    this.#seekUnseen();
    this.reportSoon();
  }

  /** A figure that is out of view has no frames, but its link must name the requested moment. */
  #seekUnseen() {
    if (this.#visible || !this.#figure.playback.isSeeking) return;
    this.#advance(0);
    this.#figure.notify("moved");
  }

  wake() {
    if (this.#figure.player && (this.#visible || this.#owesReport) && !document.hidden) scheduleFrame(this.#scheduledFrame);
  }

  /** Cancels the next frame. */
  cancel() {
    cancelFrame(this.#scheduledFrame);
  }

  /** @param {number} time the time of the current animation frame, in which this call replaces any scheduled one */
  frame(time) {
    const update = this.#paintFrame(time);
    if (update) update();
  }

  /**
   * Computes, moves the playhead and paints. Returns the rest of the frame, if there is one.
   * @param {number} time
   * @returns {(() => void) | void}
   */
  #paintFrame(time) {
    const figure = this.#figure;
    const { playback } = figure;
    this.cancel();
    if (!this.#visible && !this.#owesReport) return;
    const elapsed = this.#last ? Math.min(time - this.#last, 100) : 0;
    this.#last = time;
    const begun = performance.now();
    // Of those that go on, one a frame.
    const due = time - this.#reported >= (figure.cycle?.isBare ? TELL_BARE : TELL) && shared.told !== time;
    const waits = playback.isSeeking || playback.awaitsCycle || figure.replay.isDue;
    // Telling, and painting a run that stands, take the place of computing, unless frames are so few that they always would.
    const busy = (due || (this.#dirty && !playback.isPlaying && elapsed > 0)) && elapsed < TELL / 4 && !waits;
    // Where painting is slow and frames are few, a share of each frame's time.
    const free = waits || !(playback.isPlaying || this.#workers === "running");
    if (this.#computing && !busy && !this.#cut) this.#work(time, free ? 8 : Math.max(figure.page ? 4 : 1, (elapsed - 12) / 6));
    // After a slice that could not be kept short, the page may answer its reader before the picture is drawn.
    if ((this.#cut = !this.#cut && performance.now() - begun > 16)) return this.wake();
    const wasPlaying = playback.isPlaying;
    this.#advance(elapsed);
    this.#advanceGlide(elapsed);
    const isMoving = wasPlaying || playback.isPlaying || this.glide.steps !== 0;
    // Antialiasing can differ along the edge of a patch, so a picture at rest is painted whole.
    if (figure.stage.isPatched && !isMoving) this.#dirty = true;
    // A new result can change the picture without changing the report.
    if (due && this.#computing && this.isProvisional) this.#dirty = true;
    if (this.#dirty && this.#visible && this.canPaint) this.paint(isMoving);
    // The final report may change the picture, so the whole painting waits for the next frame.
    if (wasPlaying && !playback.isPlaying) this.#dirty = true;
    if (due) shared.told = time;
    return () => this.#updateElements(time, due);
  }

  /**
   * Updates the elements around the picture, and requests the next frame if one is needed.
   * @param {number} time
   * @param {boolean} due true if the results are to be updated even during playback
   */
  #updateElements(time, due) {
    const figure = this.#figure;
    const { playback } = figure;
    if (!figure.player) return;
    if (this.#hasMoved) figure.notify("moved");
    this.#hasMoved = false;
    const { isProvisional } = this;
    show(figure.stage.progress, this.#isRunPending || isProvisional);
    // The texts name the files of the results that the site build has computed.
    if (isProvisional && this.#computing) figure.loadDeferredTexts();
    // A bare figure hides the time and the slider of this bar, so it need not follow every frame of a playback.
    if (due || !(figure.cycle?.isBare && playback.isPlaying && figure.transport.playing)) figure.transport.update();
    const isChanging = () => playback.isPlaying || this.#computing || this.glide.isMoving;
    if (due || !isChanging()) this.#report((shared.told = time));
    if (isChanging() || playback.isSeeking || this.#dirty) return this.wake();
    this.#last = 0;
  }

  /** Computes ahead in a frame for what is left of so many milliseconds, in slices of two at most. */
  #work(time, budget) {
    if (shared.time !== time) shared = { ...shared, time, spent: 0 };
    let now = performance.now();
    const start = now - shared.spent;
    const until = start + budget;
    while (this.#computing && now < until) {
      const wasRunPending = this.#isRunPending;
      if (wasRunPending) this.#isRunPending = this.#figure.call("work_on_run", Math.round(this.#slice));
      else this.#computing = this.#figure.call("work", Math.round(this.#slice));
      const took = performance.now() - now;
      this.#slice = clamp(this.#slice * clamp(Math.min(2, budget / 2) / (took || 0.1), 0.5, 2), 50, 1e6);
      now += took;
      // One step of an auxiliary run can take longer than a frame, so the new picture comes first.
      if (!wasRunPending || this.#isRunPending) continue;
      this.#completeRun();
      break;
    }
    shared.spent = now - start;
    if (!this.#computing) [this.#reported, this.#dirty] = [0, true];
  }

  /** Shows the computed run, without waiting for its auxiliary runs. */
  #completeRun() {
    const figure = this.#figure;
    if (figure.cycle?.skipsAuxiliaryRuns) this.#computing = false;
    else if (figure.cycle?.isBare) this.#shareWork();
    this.#reported = 0;
    this.#dirty = true;
    if (figure.isChanged) figure.notice.showLimit(figure.call("issues"));
    else figure.notice.showIssues(figure.call("issues"));
    if (!figure.playback.awaitsRepresentativeMoment) return;
    const complete = figure.stage.showsSequence ? figure.call("sequence_end") : null;
    figure.playback.previewAt(clamp(complete ?? figure.call("representative_time"), 0, figure.call("end")));
  }

  /** Moves the playhead, and lets the narration and the guide follow it. */
  #advance(elapsed) {
    const figure = this.#figure;
    const { playback, guide, voice } = figure;
    if (!this.isRunPending) figure.cycle?.update();
    const before = playback.shownTime;
    const { time, cause, stopped } = playback.advance(elapsed, guide.stopAfter(before ?? 0));
    if (stopped) this.reportSoon();
    if (time === before) return;
    if (cause !== "run") figure.call("seek", time);
    if (time < (before ?? 0)) voice.back(time);
    playback.markShown(time);
    // The event log is shown only with the results, which read the lines of a playback together.
    if (!figure.cycle?.isBare && !(cause === "play" && playback.isPlaying)) voice.hear();
    if (cause !== "seek") guide.followPlayhead(time);
    if (!playback.isPlaying || !figure.stage.isTimeless) this.#dirty = true;
    this.#hasMoved = true;
    figure.notify("move");
  }

  /** @param {number} elapsed the real time since the last frame, in milliseconds */
  #advanceGlide(elapsed) {
    const [figure, { glide }] = [this.#figure, this];
    if (!figure.entry?.clock) return;
    if (!glide.advance(Math.floor(figure.call("now") / 1e6), figure.still ? Infinity : elapsed)) return;
    figure.call("glide", glide.steps, glide.change);
    this.#dirty = true;
  }

  /**
   * Paints the picture now.
   * @param {boolean} [isMoving] true for a frame of an animation, of which only the changed areas are painted
   */
  paint(isMoving = this.#figure.playback.isPlaying) {
    this.#dirty = false;
    this.#figure.stage.paint(dark(this.#figure.themed), isMoving);
  }

  #report(time) {
    this.#reported = time;
    const { playback, stage } = this.#figure;
    // A hidden figure has no width, and so never gets its cycle.
    this.#owesReport &&= this.#isRunPending || playback.isSeeking || (playback.awaitsCycle && stage.width > 0);
    this.#figure.results.update(time);
    this.#figure.replay.update();
  }

  /** Computes for a few milliseconds if the figure is out of view. Returns true if work remains. */
  workUnseen() {
    if (this.#visible || !this.#computing) return this.#computing;
    this.#work(performance.now(), 8);
    if (this.isProvisional) this.#figure.loadDeferredTexts();
    return this.#computing;
  }

  /** Computes and shows the run at once, for print. A figure that has never been in view has not computed anything. */
  finish() {
    this.#figure.replay.skipAutomatic();
    const until = performance.now() + PRINT_DELAY;
    while (this.#computing && performance.now() < until) this.#work(performance.now(), 8);
    if (this.#figure.player) this.catchUp();
    this.#figure.cycle?.showOutcome();
  }

  /** Shows the wanted moment now, and not in the next frame. */
  catchUp() {
    this.#advance(0);
    this.#advanceGlide(0);
    this.paint();
    this.#report(performance.now());
  }
}
