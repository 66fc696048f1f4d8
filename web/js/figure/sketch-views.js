// The two views that draw a run's sketch, their steps, and the height that they need.

/**
 * Returns true for the ids of the sketch and the sequence.
 * @param {string | null | undefined} id
 */
export const isSketchView = (id) => id === "sketch" || id === "sequence";

/**
 * Returns true if the picture is the sketch or the sequence.
 * @param {import("./canvas.js").Stage} stage
 */
export const drawsSketch = (stage) => isSketchView(stage.tabs.idOf(stage.view));

/**
 * Moves the playhead to the next visible event. Returns false if the figure must take an ordinary step instead.
 * @param {import("./figure.js").Figure} figure
 * @param {boolean} forward
 */
export function stepThroughSketch(figure, forward) {
  const { stage, cycle, moment } = figure;
  if (!drawsSketch(stage)) return false;
  const stop = figure.call("visible_step", stage.view, moment, forward);
  if (stop == null && !cycle?.isBare) return false;
  if (figure.playback.awaitsCycle) return true;
  figure.pause();
  figure.seek(Math.min(stop ?? moment, cycle?.isBare ? Math.max(cycle.outcome, moment) : Infinity));
  figure.loop.catchUp();
  figure.voice.reportStep();
  return true;
}

/**
 * Keeps the CSS property `--sketch` at the height that the sketch or the sequence needs.
 * @param {import("./figure.js").Figure} figure
 * @param {HTMLElement} root the element that gets the property
 * @param {() => void} [onChange] called after the run, the view or the width has changed
 */
export function followHeight(figure, root, onChange) {
  const { stage, until } = figure;
  let [knownRun, knownFrame, height] = ["", "", 0];
  const update = () => {
    const [run, frame] = [`${figure.plain} ${figure.call("partner_link")}`, `${stage.width} ${stage.view}`];
    if ((run === knownRun && frame === knownFrame) || !stage.width || figure.loop.isRunPending) return;
    if (drawsSketch(stage)) {
      // The picture does not shrink after a change, so that a slider below it stays under the pointer.
      height = Math.max(frame === knownFrame ? height : 0, figure.call("needed_height", stage.view, stage.width) ?? 0);
      // Nor does it grow before that slider is released.
      const resize = () => until.signal.aborted || root.style.setProperty("--sketch", `${height}px`);
      if (frame === knownFrame) figure.controls.free(resize);
      else resize();
    }
    [knownRun, knownFrame] = [run, frame];
    onChange?.();
  };
  for (const type of ["cycle", "report"]) figure.addEventListener(type, update);
  until.signal.addEventListener("abort", () => root.style.removeProperty("--sketch"));
}
