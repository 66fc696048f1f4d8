import assert from "node:assert/strict";
import { test } from "node:test";
import { Playback } from "../js/figure/playback.js";

const SECOND = 1e6;
const END = 10 * SECOND;

/**
 * Opens a run of ten seconds, which plays at real time. `frame` does the loop's part of a frame.
 * @param {Partial<Parameters<Playback["open"]>[0]>} [link]
 * @param {number} [computed] the time up to which the run is computed
 */
function opened(link = {}, computed = END) {
  const run = { now: 0, end: END, computed };
  const playback = new Playback({
    now: () => run.now,
    end: () => run.end,
    computed: () => run.computed,
    isComputing: () => run.computed < run.end,
  });
  playback.setSpeed(1);
  playback.open({ autoplay: false, reducedMotion: false, linkedTime: null, explicit: false, ...link });
  /** @param {number} [elapsed] @param {number} [stop] */
  const frame = (elapsed = 100, stop) => {
    const advance = playback.advance(elapsed, stop);
    playback.markShown((run.now = advance.time));
    return advance;
  };
  return { playback, run, frame };
}

/** The ways in which a reader takes over. @type {Record<string, (playback: Playback) => void>} */
const CHOICES = {
  playing: (playback) => playback.toggle(),
  seeking: (playback) => playback.seek(SECOND),
  stepping: (playback) => playback.beginStep(),
  "changing the run": (playback) => playback.continueAt(SECOND),
};

test("a paused playhead follows the run's own time", () => {
  const { run, frame } = opened();
  run.now = 123;
  assert.deepEqual(frame(), { time: 123, cause: "run", stopped: false });
});

test("playback advances by the elapsed time and the speed", () => {
  const { playback, frame } = opened({ autoplay: true });
  assert.deepEqual(frame(100), { time: 100_000, cause: "play", stopped: false });
  playback.setSpeed(0.5);
  assert.equal(frame(100).time, 150_000);
  playback.toggle();
  assert.equal(frame(100).time, 150_000);
});

test("times are rounded more finely at lower speeds, and the rounding does not accumulate", () => {
  for (const [speed, first, third] of [
    [0.2, 3000, 10_000],
    [0.02, 300, 1000],
    [0.001, 20, 50],
  ]) {
    const { playback, frame } = opened({ autoplay: true });
    playback.setSpeed(speed);
    const times = [1, 2, 3].map(() => frame(50 / 3).time);
    assert.deepEqual([times[0], times[2]], [first, third]);
  }
});

test("playback waits for the computation, and does not jump ahead afterwards", () => {
  const { playback, run, frame } = opened({ autoplay: true }, 50_600);
  assert.deepEqual([frame().time, frame().time, playback.isPlaying], [50_600, 50_600, true]);
  run.computed = END;
  assert.equal(frame().time, 151_000);
});

test("playback pauses at the end, and then starts from the beginning", () => {
  const { playback, frame } = opened({ autoplay: true });
  assert.deepEqual(frame(11_000), { time: END, cause: "play", stopped: true });
  assert.equal(playback.isPlaying, false);
  playback.toggle();
  assert.deepEqual([frame().time, frame().time], [0, 100_000]);
});

test("playback pauses exactly at a stop, and continues from there", () => {
  const { playback, frame } = opened({ autoplay: true });
  assert.equal(frame(100, 150_400).stopped, false);
  assert.deepEqual(frame(100, 150_400), { time: 150_400, cause: "play", stopped: true });
  assert.equal(playback.isPlaying, false);
  playback.toggle();
  assert.equal(frame().time, 250_000);
});

test("rounding never passes a stop", () => {
  const { frame } = opened({ autoplay: true });
  assert.deepEqual(frame(99.6, 99_800), { time: 99_800, cause: "play", stopped: true });
});

test("a seek follows the computation to its target, and playback continues from there", () => {
  const { playback, run, frame } = opened({ autoplay: true }, SECOND);
  playback.seek(5 * SECOND);
  assert.deepEqual(frame(), { time: SECOND, cause: "seek", stopped: false });
  assert.deepEqual([playback.isSeeking, playback.moment], [true, 5 * SECOND]);
  run.computed = 6 * SECOND;
  assert.deepEqual([frame().time, playback.isSeeking, frame().time], [5 * SECOND, false, 5.1 * SECOND]);
});

test("a changed run is shown again, at its end if it has become shorter", () => {
  const { playback, run, frame } = opened();
  frame();
  playback.continueAt(8 * SECOND);
  assert.equal(playback.shownTime, null);
  Object.assign(run, { end: 3 * SECOND, computed: 4 * SECOND });
  assert.deepEqual([frame().time, playback.isSeeking], [3 * SECOND, false]);
});

test("a step pauses, and abandons a seek", () => {
  const { playback, run, frame } = opened({ autoplay: true });
  playback.seek(SECOND);
  playback.beginStep();
  run.now = 77;
  assert.deepEqual([frame().time, playback.isPlaying], [77, false]);
});

test("playback from a link's moment starts once the run is computed", () => {
  const { playback, run, frame } = opened({ autoplay: true, linkedTime: 5 * SECOND }, SECOND);
  assert.deepEqual([frame().cause, playback.awaitsLinkedMoment], ["run", true]);
  run.computed = END;
  assert.deepEqual([frame().cause, playback.awaitsLinkedMoment], ["play", false]);
});

test("the link's moment counts until the playhead leaves it", () => {
  const { playback } = opened({ linkedTime: 5 * SECOND }, SECOND);
  assert.equal(playback.linkedMoment, 5 * SECOND);
  playback.seek(0);
  assert.equal(playback.linkedMoment, null);
  playback.seek(5 * SECOND);
  assert.equal(playback.linkedMoment, 5 * SECOND);
});

test("only a link that asks for nothing has a default moment", () => {
  const defaults = [{}, { autoplay: true }, { linkedTime: 0 }, { explicit: true }].map((link) => opened(link).playback.isDefaultMoment);
  assert.deepEqual(defaults, [true, true, false, false]);
});

test("reduced motion replaces autoplay with a preview, which an example may still replace", () => {
  const { playback, frame } = opened({ autoplay: true, reducedMotion: true });
  assert.deepEqual([playback.isPlaying, playback.awaitsRepresentativeMoment], [false, true]);
  playback.previewAt(6 * SECOND);
  assert.equal(frame().time, 6 * SECOND);
  assert.deepEqual([playback.isPreview, playback.isDefaultMoment, playback.awaitsRepresentativeMoment], [true, true, false]);
  for (const link of [{ autoplay: false }, { autoplay: true, linkedTime: 0 }])
    assert.equal(opened({ reducedMotion: true, ...link }).playback.awaitsRepresentativeMoment, false);
});

test("playback starts at the beginning from a preview, unless the preview has ended", () => {
  for (const ended of [false, true]) {
    const { playback, frame } = opened();
    playback.previewAt(6 * SECOND);
    frame();
    if (ended) playback.endPreview();
    playback.toggle();
    assert.equal(playback.moment, ended ? 6 * SECOND : 0);
  }
});

for (const [name, choose] of Object.entries(CHOICES))
  test(`after ${name}, the figure chooses no moment by itself`, () => {
    const { playback } = opened({ autoplay: true, reducedMotion: true });
    playback.startPreview();
    choose(playback);
    assert.deepEqual([playback.isDefaultMoment, playback.isPreview, playback.awaitsRepresentativeMoment], [false, false, false]);
  });

test("the reader's pause keeps an example from replacing the moment, but a script's pause does not", () => {
  const { playback: reader } = opened({ autoplay: true });
  const { playback: script } = opened({ autoplay: true });
  reader.toggle();
  script.pause();
  assert.deepEqual([reader.isDefaultMoment, script.isDefaultMoment], [false, true]);
});

test("opening another run keeps only the speed", () => {
  const { playback, frame } = opened({ autoplay: true, linkedTime: 0 });
  frame();
  playback.setSpeed(2);
  playback.previewAt(SECOND);
  playback.open({ autoplay: false, reducedMotion: false, linkedTime: null, explicit: false });
  const { speed, isPlaying, isSeeking, isPreview, shownTime } = playback;
  assert.deepEqual([speed, isPlaying, isSeeking, isPreview, shownTime], [2, false, false, false, null]);
});

test("a run that ends early does not lower the intended moment, but a seek does", () => {
  const { playback, run, frame } = opened();
  run.end = run.computed = SECOND;
  playback.continueAt(5 * SECOND);
  frame();
  assert.deepEqual([playback.moment, playback.intendedMoment], [SECOND, 5 * SECOND]);
  playback.seek(SECOND);
  frame();
  assert.equal(playback.intendedMoment, SECOND);
});

/** Opens a run whose first second takes four seconds to watch, and whose rest takes one. */
function paced() {
  const all = opened({ autoplay: true });
  all.playback.setSpeed(null);
  all.playback.setPace([
    [0, 0],
    [SECOND, 4000],
    [END, 5000],
  ]);
  return all;
}

test("the automatic speed follows the pace, and a fixed speed ignores it", () => {
  const { playback, frame } = paced();
  assert.deepEqual([frame(2000).time, frame(2500).time], [SECOND / 2, 5.5 * SECOND]);
  playback.setSpeed(1);
  assert.equal(frame(1000).time, 6.5 * SECOND);
});

test("playback pauses at a consequence, unless the reader has taken over", () => {
  for (const takesOver of [false, true]) {
    const { playback, frame } = paced();
    playback.pauseAt(123_456);
    if (takesOver) [1, 2].forEach(() => playback.toggle());
    assert.deepEqual([frame(2000).time, playback.isPlaying], takesOver ? [SECOND / 2, true] : [123_456, false]);
  }
});

test("a hurried stretch keeps the proportions of the pace", () => {
  const { playback, frame } = paced();
  playback.pauseAt(END, 1000);
  assert.deepEqual([frame(400).time, frame(600).time], [SECOND / 2, END]);
});

/** A cycle that takes one second from 1 s to its outcome. @param {number} outcome @returns {[number, number][]} */
const cycleTo = (outcome) => [
  [SECOND, 0],
  [outcome, 1000],
];

/** Opens a run whose cycle ends at 3 s. */
function cycling(link = {}, repeats = true) {
  const figure = opened({ autoplay: true, ...link });
  figure.playback.setSpeed(null);
  figure.playback.awaitCycle("opening");
  assert.equal(figure.frame().time, 0, "nothing plays before the cycle is known");
  figure.playback.setCycle(cycleTo(3 * SECOND), repeats);
  /** @param {number} count the number of frames of half a second, whose times are returned in seconds */
  const watch = (count) => Array.from({ length: count }, () => figure.frame(500).time / SECOND);
  /** @param {"setting" | "action"} cause a change that moves the outcome to 5 s */
  const change = (cause) => {
    figure.playback.continueAt(figure.playback.moment);
    figure.playback.awaitCycle(cause);
    figure.playback.setCycle(cycleTo(5 * SECOND), repeats);
  };
  return { ...figure, watch, change };
}

test("a cycle rests on its outcome for two seconds, and starts again", () => {
  assert.deepEqual(cycling().watch(13), [1, 2, 3, 3, 3, 3, 1, 2, 3, 3, 3, 3, 1]);
});

test("with reduced motion, a cycle shows each outcome, and plays once on request", () => {
  const { playback, watch, change } = cycling({ reducedMotion: true }, false);
  assert.deepEqual(watch(2), [3, 3]);
  change("setting");
  assert.deepEqual(watch(2), [5, 5]);
  playback.toggle();
  assert.deepEqual(watch(8), [1, 3, 5, 5, 5, 5, 5, 5]);
  assert.equal(playback.isPlaying, false);
});

test("during the rest, a setting shows its outcome and an action plays its effect", () => {
  const [set, acted] = [cycling(), cycling()];
  for (const { watch } of [set, acted]) watch(5);
  set.change("setting");
  assert.deepEqual(set.watch(5), [5, 5, 5, 5, 1]);
  acted.change("action");
  assert.deepEqual(acted.watch(2), [3, 5]);
});

test("a change neither interrupts a cycle nor ends the reader's pause", () => {
  const { playback, watch, change } = cycling();
  watch(2);
  change("setting");
  assert.deepEqual(watch(2), [2, 4]);
  playback.toggle();
  change("action");
  assert.deepEqual(watch(6), [5, 5, 5, 5, 5, 5]);
});

test("a seek before the cycle is known keeps its time", () => {
  const { playback, frame } = opened();
  playback.awaitCycle("opening");
  playback.seek(2 * SECOND);
  playback.setCycle(cycleTo(3 * SECOND), true);
  assert.equal(frame().time, 2 * SECOND);
});
