// Opens the live figure of an element, and saves its state, so that it can continue after an attribute has changed.

import { isBare, isObserved, isOn, isSmall, performs, viewOf, wordsOf, writtenKey } from "./attributes.js";
import { logHints } from "./author-hints.js";
import { makeBare } from "./bare.js";
import { anchorControls } from "./control-anchor.js";
import { exposeParts } from "./footer.js";
import { NAME } from "./loading.js";
import { followSketch, pairedPlayer, playerWithControls } from "./sketch.js";
import { hasStory } from "./story-source.js";
import { Link } from "../link.js";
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
  if (state && name === "names") return { ...state, link: String(new Link(state.link).with({ names: writtenKey(host, "names") })) };
  return state && name === "repeat" ? { ...state, playing: isOn(host, name) } : state;
}

/** @param {HTMLElement} host */
const isHalfOfPair = (host) => /** @type {ShadowRoot} */ (host.getRootNode()).host?.localName === NAME;

/**
 * Returns true if the controls and the phrases leave the times of the interventions alone. The two runs of a pair stay
 * comparable only with equal times, unless both perform a scenario again. The compressed key `z` may hide one.
 * @param {HTMLElement} host
 */
const keepsTimes = (host) => !performs(host) || (isHalfOfPair(host) && ["scenario", "z"].every((key) => writtenKey(host, key) == null));

/**
 * Returns true if the author or another figure directs the playhead, so that a control must not replay the run.
 * @param {HTMLElement} host
 */
function isDirected(host) {
  const lacksPlayback = wordsOf(host, "transport")?.length === 0;
  return isHalfOfPair(host) || lacksPlayback || hasStory(host) || ["steps", "clock", "against"].some((name) => host.hasAttribute(name));
}

/**
 * Returns the time that a link has or inherits from its example, if any.
 * @param {Figure["Player"]} Player
 * @param {string} source
 */
function outcomeOf(Player, source) {
  const link = new Link(source);
  // A permalink inherits no time, so it need not be opened twice.
  if (link.has("t") || link.has("v")) return link.get("t");
  const player = new Player(String(link.without("play")));
  const opened = new Link(player.opened());
  player.free();
  return opened.get("t");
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
  let link = new Link(saved?.link ?? sources[0]);
  const plays = link.has("play") || (saved?.playing ?? (repeats || isOn(host, "autoplay")));
  // A small figure shows none of the diagram's texts. It needs them only to recognise an example.
  const deferTexts = isSmall(host) && (Boolean(cycle) || link.has("t") || hasStory(host));
  // The time in the link of a cycle is its outcome, and not the playhead. With `play`, a link would inherit none.
  if (cycle && (saved || plays)) link = link.with({ t: saved?.isChanged ? null : outcomeOf(Player, sources[0]) });
  // The figure must know these views from the start: a sequence opens at its own moment, and a retired id may open a pane.
  const view = viewOf(host);
  if (view === "sequence" || (view && Player.successor_view(link.diagram, view) != null)) link = link.with({ view });
  if (plays && !link.has("play")) link = link.with({ play: true });
  const paired = pairedPlayer(host, playerWithControls(host, Player), sources[1]);
  const second = saved?.second;
  const figure = new Figure(box, String(link), {
    Player: paired,
    module,
    language,
    base: site,
    host,
    themed: root,
    deferTexts,
    cycle,
    second,
    keepsTimes: keepsTimes(host),
    allowsReplay: () => !isDirected(host),
    hasChart: !isBare(host) && !isOn(host, "no-chart"),
  });
  if (!figure.player) return figure;
  if (saved?.isChanged) figure.call("check_scenario");
  if (!plays) figure.pause();
  const playhead = cycle && saved && new Link(saved.link).get("t");
  if (playhead) figure.playback.seek(Math.round(Number(playhead) * 1e6));
  exposeParts(figure);
  if (wordsOf(host, "view")?.length || view === "sketch") figure.stage.lookAt(view);
  followSketch(figure, root);
  anchorControls(figure);
  logHints(figure);
  if (isBare(host)) makeBare(figure);
  return figure;
}
