// The two views that draw a run's sketch, and the height that they need.

/**
 * Returns true for the ids of the sketch and the sequence.
 * @param {string | null | undefined} id
 */
export const isSketchView = (id) => id === "sketch" || id === "sequence";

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
    if (stage.drawsSketch) {
      // The picture does not shrink after a change, so that a slider below it stays under the pointer.
      height = Math.max(frame === knownFrame ? height : 0, figure.call("needed_height", stage.view, stage.width) ?? 0);
      root.style.setProperty("--sketch", `${height}px`);
    }
    [knownRun, knownFrame] = [run, frame];
    onChange?.();
  };
  for (const type of ["cycle", "report"]) figure.addEventListener(type, update);
  until.signal.addEventListener("abort", () => root.style.removeProperty("--sketch"));
}
