// Plays the run of a compiled scenario, with its two views, its caption and its time controls.

import { Link } from "../link.js";
import { Playback } from "../figure/playback.js";
import { clamp, seconds, slide, text } from "../figure/shell.js";
import { onTheme } from "../figure/theme.js";
import { part } from "../try/parts.js";
import { loadModule } from "./compiler-module.js";
import { Picture } from "./picture.js";
import { tr } from "../i18n.js";

/** @import { CompiledLine, Cue, Player, Schema } from "../../types/page.d.ts" */
/** @typedef {{ player: Player, entry: Schema, cues: Cue[], shownTime: number | null }} Run `shownTime` is the time of `show`. */

/** The number of events to compute between two chances for the page to respond. */
const SLICE = 5000;

/**
 * Computes a link's run. Its time is kept apart, because the picture would end there.
 * @param {string} link
 * @returns {Promise<Run>}
 */
export async function computeRun(link) {
  const run = new Link(link);
  const player = new (await loadModule(run.diagram)).Player(String(run.without("t")));
  for (let until = performance.now() + 30; player.work_on_run(SLICE);) {
    if (performance.now() < until) continue;
    await new Promise((resolve) => {
      setTimeout(resolve);
    });
    until = performance.now() + 30;
  }
  const problem = player.sketch_error();
  if (problem) {
    player.free();
    throw new Error(problem);
  }
  const shownTime = Math.round(Number(run.get("t")) * 1e6) || null;
  return { player, entry: player.schema(), cues: player.narration()?.cues ?? [], shownTime };
}

/**
 * Returns the sentence that sums up a time span: its last outcome, or else its last event.
 * @param {Cue[]} cues
 * @param {number} start
 * @param {number} end
 */
function sentenceFor(cues, start, end) {
  const within = cues.filter(({ at }) => start <= at && at <= end);
  return (within.findLast((cue) => cue.is_outcome) ?? within.at(-1))?.text ?? "";
}

/** @returns {HTMLButtonElement[]} the buttons that choose the view, if the page has any */
const viewButtons = () => [...(part("views")?.children ?? [])];

export class RunPlayer {
  #picture = new Picture();
  /** @type {Run | undefined} */
  #run;
  #playback = new Playback({ now: () => this.moment, end: () => this.#end, computed: () => this.#end, isComputing: () => false });
  #view = "sequence";
  #end = 0;
  /** The caption of the complete run. */
  #conclusion = "";
  /** @type {CompiledLine | undefined} */
  #line;
  /** The caption of a run that belongs to an earlier text, or "". */
  #outdated = "";
  #request = 0;
  #onMove;

  /** @param {(time: number | null) => void} onMove called when the reader moves the playhead, with null at the end of the run */
  constructor(onMove) {
    this.#onMove = onMove;
    for (const button of viewButtons()) button.onclick = () => this.setView(button.value);
    part("play").onclick = () => this.#toggle();
    part("back").onclick = () => this.#step(false);
    part("forward").onclick = () => this.#step(true);
    const slider = part("time");
    slider.oninput = () => this.#seek(Math.round(this.#playback.pace.timeAfter(Number(slider.value))));
    slider.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      const forward = { ArrowRight: true, ArrowUp: true, ArrowLeft: false, ArrowDown: false }[event.key];
      if (forward == null || event.altKey) return;
      event.preventDefault();
      this.#step(forward);
    });
    const redraw = () => {
      // A page may show an error in place of the picture.
      if (!part("picture").clientWidth) return;
      if (this.#run) this.#picture.fit(this.#run.player, this.#indexOf(this.#view));
      this.#paint();
    };
    addEventListener("resize", redraw);
    matchMedia("print").addEventListener("change", redraw);
    onTheme(redraw, new AbortController());
  }

  /** The id of the view. */
  get view() {
    return this.#view;
  }

  get entry() {
    return this.#run?.entry;
  }

  /** The time of the playhead, in microseconds. */
  get moment() {
    return this.#run?.player.now() ?? 0;
  }

  /**
   * Replaces the run and paints it in one task, so that the picture is never empty.
   * @param {Run} run
   * @param {string} [conclusion] the caption of the complete run, in place of the diagram's own
   */
  open(run, conclusion) {
    this.#run?.player.free();
    this.#run = run;
    // Both views have the pace of the sequence, which spans the complete run.
    run.player.frame(1, 1, 1, this.#indexOf("sequence"));
    const { pace } = run.player.cycle();
    this.#playback.setCycle(pace, false);
    [this.#end, part("time").max] = pace[pace.length - 1];
    run.player.seek(this.#end);
    const report = run.player.report();
    this.#conclusion = conclusion ?? report?.caption ?? report?.explanation?.cause ?? sentenceFor(run.cues, 0, this.#end);
    part("playback").disabled = false;
    this.setView(this.#view);
  }

  /** @param {string | null} id the view to show, at its resting moment. Any other id means the sequence. */
  setView(id) {
    this.#view = id === "sketch" ? id : "sequence";
    for (const button of viewButtons()) button.setAttribute("aria-pressed", String(button.value === this.#view));
    if (!this.#run) return;
    this.#picture.fit(this.#run.player, this.#indexOf(this.#view));
    this.#playback.pause();
    // A sketch forgets its past, so it rests where an embedded sketch would.
    const outcome = id === "sketch" ? (this.#run.shownTime ?? this.#run.player.cycle().pace.at(-1)?.[0]) : null;
    this.#showTime(outcome ?? this.#end);
  }

  /** @param {string} caption says why the run belongs to an earlier text, or is empty if it does not */
  setOutdated(caption) {
    this.#outdated = caption;
    part("picture").classList.toggle("outdated", Boolean(caption));
    this.#showCaption();
  }

  /** @param {CompiledLine | undefined} line the line whose part of the picture is highlighted */
  highlight(line) {
    if (line === this.#line) return;
    this.#line = line;
    this.#paint();
    this.#showCaption();
  }

  /**
   * Returns the object and the event time under a pointer.
   * @param {PointerEvent} event
   */
  under(event) {
    return this.#run ? this.#picture.under(this.#run.player, event) : {};
  }

  pause() {
    if (this.#playback.isPlaying) this.#toggle();
  }

  /** @param {string} view */
  #indexOf(view) {
    return this.entry?.views.findIndex(({ id }) => id === view) ?? 0;
  }

  #toggle() {
    this.#playback.toggle();
    cancelAnimationFrame(this.#request);
    let last = performance.now();
    /** @param {number} now */
    const frame = (now) => {
      this.#moveTo(this.#playback.advance(clamp(now - last, 0, 100)).time);
      last = now;
      this.#request = requestAnimationFrame((next) => this.#playback.isPlaying && frame(next));
    };
    frame(last);
  }

  /** @param {boolean} forward */
  #step(forward) {
    const start = this.#playback.pace.timeAfter(0);
    const next = this.#run?.player.visible_step(this.#indexOf(this.#view), this.moment, forward);
    this.#seek(clamp(next ?? (forward ? this.#end : start), start, this.#end));
  }

  /** @param {number} time */
  #seek(time) {
    this.#playback.pause();
    this.#moveTo(time);
  }

  /** @param {number} time */
  #moveTo(time) {
    this.#showTime(time);
    this.#onMove(time < this.#end ? time : null);
  }

  /** @param {number} time */
  #showTime(time) {
    if (!this.#run) return;
    const [{ player }, { isPlaying, pace }] = [this.#run, this.#playback];
    player.seek(time);
    this.#paint();
    // A screen reader could not keep up with the playback.
    part("caption").setAttribute("aria-live", isPlaying ? "off" : "polite");
    this.#showCaption();
    text(part("play"), isPlaying ? tr("Pause") : tr("Play"));
    slide(part("time"), Math.round(pace.elapsedAt(time)));
    if (isPlaying) return;
    part("time").setAttribute("aria-valuetext", tr("{time} of {end}", { time: seconds(time), end: seconds(this.#end) }));
    this.#picture.describe(player.alt_text(false));
  }

  /** Narrates the playhead. At the end of the run, it sums up the highlighted line, or else the whole run. */
  #showCaption() {
    if (this.#outdated && this.#run) return text(part("caption"), this.#outdated);
    const [cues, line, time] = [this.#run?.cues ?? [], this.#line, this.moment];
    const summary = (line && line.startUs < line.endUs && sentenceFor(cues, line.startUs, line.endUs)) || this.#conclusion;
    text(part("caption"), time >= this.#end ? summary : (cues.findLast(({ at }) => at <= time)?.text ?? ""));
  }

  #paint() {
    if (this.#run) this.#picture.paint(this.#run.player, this.#line);
  }
}
