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

/** The factors by which an embedded picture may shrink to keep its height. Smaller labels would be hard to read. */
const REDUCTIONS = [1, 0.97, 0.94, 0.9, 0.85, 0.8, 0.75];

/** The width from which the time of a sequence runs to the right. */
export const LEVEL = 480;

/**
 * Returns the largest factor with which the picture fits a size and keeps its direction, if there is one.
 * @param {import("./figure.js").Figure} figure
 * @param {number} width
 * @param {number} height
 */
function reductionFor(figure, width, height) {
  const factors = REDUCTIONS.filter((factor) => width >= LEVEL || width / factor < LEVEL);
  return factors.find((factor) => factor * (figure.call("needed_height", figure.stage.view, width / factor) ?? 0) <= height);
}

/**
 * Keeps the CSS property `--sketch` at the height of the sketch or the sequence. That height never decreases after a change
 * of the run. An embedded picture rather becomes smaller than higher, because its height would move the host's page.
 * @param {import("./figure.js").Figure} figure
 * @param {HTMLElement} root the element that gets the property
 * @param {object} [embedding]
 * @param {() => number} embedding.reserved returns the height that the page has reserved for the picture, or 0
 * @param {() => void} embedding.onChange called after the run, the view or the width has changed
 */
export function followHeight(figure, root, embedding) {
  const { stage, until } = figure;
  let [knownRun, knownFrame, height] = ["", "", 0];
  const fullWidth = () => Math.round(100 * stage.width * stage.reduction) / 100;
  /** @param {number} factor */
  const reduce = (factor) => {
    if (factor === stage.reduction) return;
    stage.reduction = factor;
    stage.resize();
  };
  /** @param {boolean} isNewFrame */
  const fit = (isNewFrame) => {
    if (until.signal.aborted || !drawsSketch(stage)) return;
    if (isNewFrame) height = embedding?.reserved() ?? 0;
    // The other parts of a figure may leave more room than the picture has asked for.
    const room = isNewFrame ? height : Math.max(height, stage.height * stage.reduction);
    const factor = embedding && room ? reductionFor(figure, fullWidth(), room) : undefined;
    if (!factor) height = Math.max(height, figure.call("needed_height", stage.view, fullWidth()) ?? 0);
    root.style.setProperty("--sketch", `${height}px`);
    reduce(factor ?? 1);
  };
  const update = () => {
    const [run, frame] = [`${figure.plain} ${figure.call("partner_link")}`, `${fullWidth()} ${stage.view}`];
    if ((run === knownRun && frame === knownFrame) || !stage.width || figure.loop.isRunPending) return;
    if (!drawsSketch(stage)) reduce(1);
    else if (frame !== knownFrame) fit(true);
    // The picture keeps its size until a slider is released.
    else figure.controls.free(() => fit(false));
    [knownRun, knownFrame] = [run, frame];
    embedding?.onChange();
  };
  for (const type of ["cycle", "report"]) figure.addEventListener(type, update);
  until.signal.addEventListener("abort", () => root.style.removeProperty("--sketch"));
}
