// A figure's frames: each computes ahead, moves the playhead and paints what changed. With nothing to do, it sleeps.

import { clamp } from "./dom.js";
import { later } from "./modules.js";

/** @import { Figure } from "./figure.js" */

/** Milliseconds between two looks at report, overlay and narration while it plays. */
const TELL = 125;
/** Events in the first slice of a run's work; later ones are as long as there is time for. */
const SLICE = 250;

/** How long all figures together have computed in the frame of a time, in milliseconds; when one was told of last. */
let shared = { time: 0, spent: 0, told: 0 };

export class Loop {
  request = 0;
  /** The time of the last frame; 0 after a sleep. */
  last = 0;
  /** Events in a slice of work. */
  slice = SLICE;
  /** Whether the last frame ended after computing. */
  cut = false;
  /** @type {number | null} the workers that measure for it; none where none can start, and null while none is asked */
  helpers = null;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
  }

  /** Begins with a run that was changed. What workers can do as well, they are asked to. */
  begin() {
    this.slice = SLICE;
    if (this.helpers != null || !this.figure.call("share", new Float32Array(), 1)?.length) return;
    later("units").then(
      ({ units }) => units(this.figure),
      () => (this.helpers = 0),
    );
  }

  wake() {
    if (this.request || !this.figure.player || !this.figure.seen || document.hidden) return;
    this.request = requestAnimationFrame((time) => this.frame(time));
  }

  frame(time) {
    const { figure } = this;
    this.request = 0;
    if (!figure.seen) return;
    const elapsed = this.last ? Math.min(time - this.last, 100) : 0;
    this.last = time;
    const begun = performance.now();
    // Of those that go on, one a frame.
    const due = time - (figure.told || 0) >= TELL && shared.told !== time;
    // Telling, and painting a run that stands, take the place of computing, unless frames are so few that they always would.
    const busy = (due || (figure.dirty && !figure.playing && elapsed > 0)) && elapsed < TELL / 4 && figure.want == null;
    // Where painting is slow and frames are few, a share of each frame's time.
    const free = figure.want != null || !(figure.playing || this.helpers);
    if (figure.working && !busy && !this.cut) this.work(time, free ? 8 : Math.max(figure.page ? 4 : 1, (elapsed - 12) / 6));
    // After a slice that could not be kept short, the page may answer its reader before the picture is drawn.
    if ((this.cut = !this.cut && performance.now() - begun > 16)) return this.wake();
    this.advance(elapsed);
    if (figure.dirty && figure.want == null) figure.paint();
    if (!figure.player) return;
    figure.transport.show(figure.call("now"), figure.call("end"), figure.playing);
    if (due || !(figure.playing || figure.working)) figure.tell((shared.told = time));
    if (figure.playing || figure.working || figure.want != null || figure.dirty) return this.wake();
    this.last = 0;
    if (figure.voice.unsaid) setTimeout(() => this.wake(), figure.voice.wait(time));
  }

  /** Computes ahead in a frame for what is left of so many milliseconds, in slices of two at most. */
  work(time, budget) {
    const { figure } = this;
    if (shared.time !== time) shared = { ...shared, time, spent: 0 };
    let now = performance.now();
    const start = now - shared.spent;
    const until = start + budget;
    while (figure.working && now < until) {
      figure.working = figure.call("work", Math.round(this.slice));
      const took = performance.now() - now;
      this.slice = clamp(this.slice * clamp(Math.min(2, budget / 2) / (took || 0.1), 0.5, 2), 50, 1e6);
      now += took;
    }
    shared.spent = now - start;
    if (!figure.working) this.completed();
  }

  /** Takes note that the run is computed to its end. */
  completed() {
    const { figure } = this;
    figure.told = 0;
    figure.dirty = true;
    figure.notice.showIssues(figure.call("issues"));
    if (!figure.resting) return;
    const { fresh } = figure;
    figure.seek(figure.call("representative_time"));
    // If the link turns out to be an example, the example's own moment replaces this one.
    Object.assign(figure, { fresh, previewing: true });
  }

  /** Moves the playhead: to where it is wanted, or on; or follows it to where the figure put it. */
  advance(elapsed) {
    const { figure } = this;
    const computed = figure.call("computed");
    figure.arriving &&= figure.working;
    if (figure.want != null) {
      // A run that was changed may end before the moment that was shown.
      figure.move(Math.min(figure.want, computed, figure.working ? Infinity : figure.call("end")));
      if (computed >= figure.want || !figure.working) figure.want = null;
    } else if (figure.playing && elapsed && !figure.arriving) {
      // A narrated run waits at each of its captions.
      const stop = figure.guide.stop(figure.at ?? 0) ?? Infinity;
      figure.position = Math.min(figure.position + elapsed * 1000 * figure.speed, computed, stop);
      const grain = figure.speed >= 0.2 ? 1000 : figure.speed >= 0.02 ? 100 : 10;
      const to = Math.min(Math.round(figure.position / grain) * grain, computed);
      const there = Math.max(figure.position, to) >= stop;
      figure.move(there ? stop : to);
      if (there) figure.pause();
      if (!figure.working && figure.position >= figure.call("end")) figure.pause();
    } else {
      figure.moved(figure.call("now"));
    }
  }

  /** Shows the wanted moment now, and not in the next frame. */
  catchUp() {
    this.advance(0);
    this.figure.paint();
    this.figure.tell(performance.now());
  }
}
