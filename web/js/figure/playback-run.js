// Connects a figure's playback, which knows no module, to the figure's run.

/**
 * @param {import("./figure.js").Figure} figure
 * @returns {import("./playback.js").Run}
 */
export function runOf(figure) {
  return {
    now: () => figure.call("now"),
    start: () => figure.call("episode_start"),
    end: () => figure.call("end"),
    computed: () => figure.call("computed"),
    isComputing: () => figure.loop.isRunPending,
  };
}
