// Opens the live figure of an element, and saves its state, so that it can continue after an attribute has changed.

import { isBare, isObserved, isOn, isSmall, keyOf, sourceOf, viewOf, withKey, wordsOf } from "./attributes.js";
import { makeBare } from "./bare.js";
import { anchorControls } from "./control-anchor.js";
import { exposeParts } from "./footer.js";
import { NAME } from "./loading.js";
import { followSketch, pairedPlayer, playerWithControls } from "./sketch.js";
import { hasStory } from "./story-source.js";
import { site } from "../site/addresses.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * @typedef {object} State
 * @property {string} link the run, with the time of the playhead
 * @property {Figure["secondRun"]} [second] the second run of a figure with an observer
 * @property {boolean} playing
 * @property {boolean} isChanged true if the run is no longer that of `src`
 */

/**
 * @param {Figure | null} figure
 * @param {State | null} before the state with which the figure has opened
 * @returns {State | null}
 */
export function stateOf(figure, before) {
  if (!figure?.player) return null;
  figure.replay.skipAutomatic();
  const isChanged = figure.isChanged || Boolean(before?.isChanged);
  const link = figure.link(!figure.playback.awaitsCycle);
  return { link, second: figure.secondRun, playing: figure.playing, isChanged };
}

/**
 * Returns the state with which a figure continues after an attribute has changed.
 * @param {HTMLElement} host
 * @param {string} name the attribute
 * @param {State | null} state
 */
export function stateAfter(host, name, state) {
  if (state && name === "names") return { ...state, link: withKey(state.link, "names", keyOf(sourceOf(host), "names")) };
  return state && name === "repeat" ? { ...state, playing: isOn(host, name) } : state;
}

/**
 * Returns true if the author or another figure directs the playhead, so that a control must not replay the run.
 * @param {HTMLElement} host
 */
function isDirected(host) {
  const isHalfOfPair = /** @type {ShadowRoot} */ (host.getRootNode()).host?.localName === NAME;
  const lacksPlayback = wordsOf(host, "transport")?.length === 0;
  return isHalfOfPair || lacksPlayback || hasStory(host) || ["steps", "clock", "against"].some((name) => host.hasAttribute(name));
}

/**
 * @param {HTMLElement} host the element
 * @param {Awaited<ReturnType<typeof import("./loading.js").load>>} loaded
 * @param {{ box: HTMLElement, root: HTMLElement, sources: string[], saved: State | null }} options `box` receives the
 *   figure, `root` is the outermost element of the shadow tree, and `sources` are the links of `src` and `against`
 */
export function openFigure(host, { Figure, Player, module, language }, { box, root, sources, saved }) {
  const repeats = isOn(host, "repeat");
  const cycle = repeats || isBare(host) || isObserved(host) ? { repeats, isBare: isBare(host) } : undefined;
  let link = saved?.link ?? sources[0];
  const linkPlays = /[?&]play\b/i.test(link);
  const plays = linkPlays || (saved?.playing ?? (repeats || isOn(host, "autoplay")));
  // A small figure shows none of the diagram's texts. It needs them only to find an example's opening moment.
  const deferTexts = isSmall(host) && (Boolean(cycle) || keyOf(link, "t") != null || hasStory(host));
  // The time in the link of a cycle is its outcome, and not the playhead.
  if (cycle && saved) link = withKey(link, "t", saved.isChanged ? null : keyOf(sources[0], "t"));
  // A sequence opens at its own moment, so the figure must know its view from the start.
  if (viewOf(host) === "sequence") link = withKey(link, "view", "sequence");
  if (plays && !linkPlays) link += `${link.includes("?") ? "&" : "?"}play`;
  const paired = pairedPlayer(host, playerWithControls(host, Player), sources[1]);
  const second = saved?.second;
  const figure = new Figure(box, link, {
    Player: paired,
    module,
    language,
    base: site,
    host,
    themed: root,
    deferTexts,
    cycle,
    second,
    allowsReplay: () => !isDirected(host),
    hasChart: !isBare(host) && !isOn(host, "no-chart"),
  });
  if (!figure.player) return figure;
  if (saved?.isChanged) figure.call("check_scenario");
  if (!plays) figure.pause();
  const playhead = cycle && saved && keyOf(saved.link, "t");
  if (playhead) figure.playback.seek(Math.round(Number(playhead) * 1e6));
  exposeParts(figure);
  if (wordsOf(host, "view")?.length || viewOf(host) === "sketch") figure.stage.lookAt(viewOf(host));
  followSketch(figure, root);
  anchorControls(figure);
  if (isBare(host)) makeBare(figure);
  return figure;
}
