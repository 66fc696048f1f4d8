// Starts a figure's playback in the way that its link asks for.

import { addLoop } from "./loop-switch.js";

/**
 * @param {import("./figure.js").Figure} figure a figure that has just loaded a link
 */
export function openPlayback(figure) {
  const { opened } = figure;
  const hasCycle = Boolean(figure.cycle);
  // A sequence rests on its complete picture, unless the link asks for playback.
  const previews = figure.stage.showsSequence && !(opened.has("play") && figure.call("plays"));
  figure.playback.open({
    autoplay: figure.call("plays") && !previews,
    previews,
    reducedMotion: figure.still || figure.stage.isTimeless,
    linkedTime: !hasCycle && figure.call("has_moment") ? Math.round(Number(opened.get("t")) * 1e6) : null,
    explicit: hasCycle || previews || opened.has("play") || opened.has("why"),
  });
  if (figure.playing && !figure.touched) figure.voice.mute();
  if (hasCycle) figure.playback.awaitCycle("opening");
  if (figure.cycle?.repeats) addLoop(figure);
}
