import assert from "node:assert/strict";
import { test } from "node:test";
import { Playback } from "../js/figure/playback.js";
import { Replay } from "../js/figure/replay.js";

const [STORY, CAUSE, RESULT, END] = [1e6, 2e6, 8e6, 10e6];
const FRAME = 20;

/** Makes a figure that rests on its result. Its whole run takes a minute at the automatic speed. */
function resting() {
  let now = RESULT;
  const run = { isPending: false };
  const playback = new Playback({ now: () => now, start: () => STORY, end: () => END, computed: () => END, isComputing: () => false });
  playback.setPace([
    [0, 0],
    [END, 60000],
  ]);
  const frame = () => {
    now = playback.advance(FRAME).time;
    replay.update();
  };
  /** @type {any} */
  const figure = {
    playback,
    guide: { stopNarrating() {} },
    narrator: {
      pauseWithin(time, duration) {
        const start = [playback.moment, 0];
        playback.pauseAfter(time, { cues: [], pace: [start, [time, duration]] });
      },
    },
    loop: {
      get isRunPending() {
        return run.isPending;
      },
      reportSoon() {},
      followPlayback() {},
      catchUp: frame,
    },
    get moment() {
      return playback.moment;
    },
    get playing() {
      return playback.isPlaying;
    },
    call: (method) => ({ replay_start: CAUSE, end: END })[method],
    seek: (time) => (replay.cancel(), playback.seek(time)),
    toggle: () => (playback.toggle(), replay.followPlayback()),
  };
  const replay = new Replay(figure);
  /** Plays until the next pause, and returns the milliseconds that have passed. */
  const finish = () => {
    let elapsed = 0;
    for (; playback.isPlaying; elapsed += FRAME) frame();
    return elapsed;
  };
  return { run, figure, replay, frame, finish };
}

test("a choice waits for its run, and then plays from the cause to the result within eight seconds", () => {
  const { run, figure, replay, frame, finish } = resting();
  run.isPending = true;
  replay.playToResult();
  frame();
  assert.deepEqual([figure.moment, figure.playing], [RESULT, false]);
  run.isPending = false;
  frame();
  assert.equal(figure.moment, CAUSE);
  const elapsed = finish();
  assert.ok(elapsed > 7000 && elapsed <= 8000, `${elapsed} ms`);
  assert.deepEqual([figure.moment, replay.isRunning, replay.accept()], [RESULT, false, true]);
});

test("a paused replay still stops at the result", () => {
  const { figure, replay, frame, finish } = resting();
  replay.playToResult();
  for (const act of [frame, frame, figure.toggle, frame, figure.toggle, finish]) act();
  assert.equal(figure.moment, RESULT);
});

test("an offered replay waits for Play, and continues beyond the result", () => {
  const { figure, replay, frame, finish } = resting();
  replay.offer();
  frame();
  assert.deepEqual([figure.moment, replay.accept()], [RESULT, true]);
  frame();
  replay.skipAutomatic();
  assert.equal(figure.moment, CAUSE);
  finish();
  assert.deepEqual([figure.moment, replay.isRunning], [END, false]);
});

test("a seek ends a replay at the reader's time, and skipping ends it at the result", () => {
  for (const skips of [false, true]) {
    const { figure, replay, frame } = resting();
    replay.playToResult();
    frame();
    if (skips) replay.skip();
    else figure.seek(STORY);
    frame();
    assert.deepEqual([figure.moment, figure.playing, replay.accept()], [skips ? RESULT : STORY, false, skips]);
  }
});

test("playback from the end starts with the story", () => {
  const { figure } = resting();
  figure.seek(END);
  figure.toggle();
  assert.equal(figure.moment, STORY);
});

test("a link names the result while a replay plays, and the playhead once the reader has paused it", () => {
  const { figure, replay, frame } = resting();
  const link = () => replay.linkToResult(`example?v=1&t=${figure.moment / 1e6}&fp=abc`);
  replay.playToResult();
  frame();
  assert.deepEqual([figure.moment, link()], [CAUSE, "example?v=1&fp=abc&t=8"]);
  assert.equal(replay.linkToResult("example?v=1&lat=5ms"), "example?v=1&lat=5ms");
  figure.toggle();
  assert.equal(link(), "example?v=1&t=2&fp=abc");
});
