// The height of a figure for its attributes and its width. The placeholder reserves it, and the live figure stretches its
// picture to fill it. The numbers are CSS pixels, measured in the layouts of css/embed.css.

import {
  hasTwoFigures,
  isBare,
  isObserved,
  isOn,
  isSmall,
  layoutKey,
  readSource,
  sourceOf,
  viewOf,
  wordsOf,
  writtenKey,
} from "./attributes.js";
import { SKETCHES, STACKS } from "./sketch-sizes.js";
import { isSketchView, LEVEL } from "../figure/sketch-views.js";

/** The widths at which the layout of one run changes. Each list of heights below has an entry for each. */
const LAYOUTS = [0, 480, 620, 760, 860];

/** The width from which two runs are side by side, and the gap between them. */
const [SIDE_BY_SIDE, GAP] = [584, 24];

/** The widths from which a sketch has large nodes, its inboxes beside its runs, and both. */
const [LARGE, BESIDE, LARGE_BESIDE] = [440, 568, 604];

/** @type {Record<string, number | undefined>} the typical length of a request and of an election in a sequence, by their codes */
const LENGTHS = { i: 100, t: 260 };

/** The typical length of one row of a sequence. A run that needs more than three rows shows one at a time. */
const ROW_LENGTH = 570;

/** The most nodes and clients of a sketch, and the height of the sentence that replaces a larger one. */
const [NODES_MAX, CLIENTS_MAX, NOTICE] = [7, 6, 96];

/** The additional height of each row of a sketch that draws logs as boxes. */
const LOG = 37;

/** The smallest height of a bare picture that is not a sketch. css/bare.css has the same number. */
const BARE_PICTURE = 340;

/** The height of a control's label in a bare figure. css/bare.css has the same number. */
const LABEL = 24;

/** The most by which js/figure/panes.js raises a tall picture, so that the chosen panes need no tabs. */
const PANES_EXCESS = 30;

/** The widths at which the layout of one run or of two runs changes, in ascending order. */
export const WIDTHS = [...LAYOUTS, LARGE, BESIDE, LARGE_BESIDE, SIDE_BY_SIDE, ...LAYOUTS.slice(1).map((width) => 2 * width + GAP)].sort(
  (a, b) => a - b,
);

/** @param {number} width @param {number[]} heights */
const at = (width, heights) => heights[LAYOUTS.filter((least) => least <= width).length - 1];

/**
 * Returns the numbers of nodes and of clients in an element's sketch, or null if its run has no sketch.
 * @param {Element} el
 */
function actorsOf(el) {
  const { link, keys, example } = readSource(el);
  const written = [...keys].map((pair) => pair.join("="));
  const [, ...defaults] = SKETCHES[link.diagram]?.sizes.find(([setting]) => !setting || written.includes(setting)) ?? [];
  const [nodes, clients] = (example ? example.actors : defaults) ?? [];
  if (nodes == null) return null;
  /** @param {string[]} names */
  const count = (...names) => names.map((key) => Number(keys.get(key))).find((value) => value > 0);
  const homes = keys.get("homes")?.match(/\b[A-Z]\b/g)?.length;
  return { nodes: count("nodes", "voters", "generals", "n") ?? nodes, clients: homes ?? count("clients") ?? clients };
}

/**
 * Returns true if an element's link asks for the boxes of Raft's logs. Other protocols also take `detail=all`.
 * @param {Element} el
 */
function hasLogs(el) {
  const detail = layoutKey(el, "detail");
  return detail === "logs" || (detail === "all" && layoutKey(el, "mode") === "cp");
}

/**
 * Estimates the height of a sketch, as crates/drawing/diagram-kit/src/sketch/ lays it out. tests/sketch-heights.tsv has its results.
 * @param {Element} el
 * @param {number} width
 */
function sketchHeight(el, width) {
  const actors = actorsOf(el);
  if (!actors || actors.nodes > NODES_MAX || actors.clients > CLIENTS_MAX) return NOTICE;
  const { nodes, clients } = actors;
  const isNarrow = width < LARGE || (isObserved(el) && width >= BESIDE && width < LARGE_BESIDE);
  const log = hasLogs(el) ? LOG : 0;
  const row = [122, 110, 102][Number(isNarrow) + Number(nodes > 4)] + log;
  // A triangle without clients is flatter.
  const overlap = nodes === 3 && !clients ? 36 : 0;
  // The clients of one node are all on its side.
  const sides = new Set(layoutKey(el, "homes")?.match(/\b[A-Z]\b/g)).size === 1 ? 1 : 2;
  const run =
    Math.ceil(Math.max(nodes / 2, clients / sides)) * row + (nodes > 5 ? 32 + log : nodes > 4 ? 32 : nodes > 2 ? 56 : 0) - overlap;
  const [title, between] = [20, width < BESIDE ? 90 : 30];
  return isObserved(el) ? 2 * (title + run) + between : run;
}

/**
 * Estimates the height of a sequence from its lanes and its interventions. Only the run has the number of events.
 * @param {Element} el
 * @param {number} width
 */
function sequenceHeight(el, width) {
  const actors = actorsOf(el);
  if (!actors || actors.nodes > NODES_MAX || actors.clients > CLIENTS_MAX) return NOTICE;
  const [runs, title] = isObserved(el) ? [2, 24] : [1, 0];
  const codes = layoutKey(el, "ev")?.split(",") ?? [];
  const scripted = codes.reduce((sum, code) => sum + (LENGTHS[code[0]] ?? 0), 0);
  const length = scripted && scripted <= 3 * ROW_LENGTH ? scripted : ROW_LENGTH / runs;
  if (width < LEVEL) return runs * (title + 30 + length);
  const gaps = Math.max(1, actors.nodes + actors.clients - 1);
  return Math.ceil(length / ROW_LENGTH) * (runs * (title + 68 + Math.min(Math.max(280 / runs, 56 * gaps), 72 * gaps)));
}

/**
 * Returns the size of an element's poster. A missing length is 0.
 * @param {Element} el
 * @param {boolean} isNarrow true to prefer the poster for phones
 */
function posterSize(el, isNarrow) {
  const narrow = isNarrow ? el.querySelector(":scope>[slot=poster] source[height]") : null;
  const poster = narrow ?? el.querySelector(":scope>img[slot=poster],:scope>[slot=poster] img");
  const [width, height] = ["width", "height"].map((name) => Number(poster?.getAttribute(name)) || 0);
  return { width, height };
}

/**
 * Returns the size of a sequence's poster, if it has a height and if its time runs in the same direction as at this width.
 * @param {Element} el
 * @param {number} width
 */
export function sequencePoster(el, width) {
  const size = posterSize(el, width < LEVEL);
  const isUpright = size.width > 0 && size.width < LEVEL;
  return viewOf(el) === "sequence" && size.height && isUpright === width < LEVEL ? size : undefined;
}

/**
 * Returns true for a bare sketch or sequence whose poster has a height. Such a figure keeps the height that it reserves.
 * @param {Element} el
 */
export const isSized = (el) => isBare(el) && isSketchView(viewOf(el)) && posterSize(el, false).height > 0;

/**
 * Returns the height of a bare figure's stacked panes, or 0 if it is unknown. Only a poster knows that of chosen panes.
 * @param {Element} el
 * @param {number} width
 */
function stackHeight(el, width) {
  const { link, example } = readSource(el);
  const known = STACKS[link.diagram];
  if (!known || (known.unless && writtenKey(el, known.unless))) return 0;
  // A main picture has a poster for phones if it stacks its panes.
  if (el.querySelector(":scope>[slot=poster] source[height]")) return posterSize(el, width < LEVEL).height;
  const [key, value, byDefault] = known.when ?? [];
  const hasPanes = !key || (writtenKey(el, key) ?? (example ? value : byDefault)) === value;
  if (viewOf(el) || writtenKey(el, "panes") || !hasPanes) return 0;
  const [narrow, medium, wide] = example ? (example.stack ?? [0, 0, 0]) : known.heights;
  return at(width, [narrow, medium, wide, wide, wide]);
}

/**
 * Returns the height of a bare figure's picture. A poster has the exact height, but only for its own width.
 * @param {Element} el
 * @param {number} width
 */
function bareHeight(el, width) {
  if (!isSketchView(viewOf(el)) || !SKETCHES[sourceOf(el).diagram]) return Math.max(BARE_PICTURE, stackHeight(el, width));
  if (viewOf(el) === "sequence") return sequencePoster(el, width)?.height ?? sequenceHeight(el, width);
  const poster = posterSize(el, width < LARGE);
  return sketchHeight(el, width) + (poster.height ? poster.height - sketchHeight(el, poster.width || Infinity) : 0);
}

/**
 * Returns the CSS length that a bare figure reserves for its rows of controls, as css/bare.css lays them out.
 * @param {Element} el
 * @param {number} width
 */
export function controlsHeight(el, width) {
  const [params, actions, transport] = ["params", "actions", "transport"].map((name) => wordsOf(el, name)?.length ?? 0);
  const columns = at(width, [1, 2, 3, 3, 3]);
  const labelled = Math.ceil((columns > 1 ? params || Math.sign(actions) : params) / columns);
  // A time slider has its own row. On a phone, so have the actions and "Copy link".
  const time = transport || isSketchView(viewOf(el)) ? 1 : 0;
  const plain = params || actions ? time + (columns > 1 ? 0 : Math.sign(actions) + 1) : 1;
  return `calc(${labelled + plain}*(var(--button) + 4px) + ${labelled * LABEL}px)`;
}

/** @param {Element} el @param {number} width */
function runHeight(el, width) {
  if (isOn(el, "bare")) return bareHeight(el, width);
  const usual = framedHeight(el, width);
  if (viewOf(el) !== "sequence") return usual;
  // A sequence makes the figure higher if it needs more than the usual picture.
  const picture = isOn(el, "controls") ? at(width, [330, 330, 360, 460, 460]) : isSmall(el) ? 280 : at(width, [360, 360, 360, 360, 490]);
  return usual + Math.max(0, bareHeight(el, width) - picture);
}

/**
 * Returns true for a small figure whose picture is at least as high as on a phone's page, where its labels are known to fit.
 * @param {Element} el
 */
export const isTall = (el) => isSmall(el) && !isOn(el, "bare") && !el.hasAttribute("view") && !isSketchView(viewOf(el));

/** @param {Element} el a figure that is not bare @param {number} width */
function framedHeight(el, width) {
  const isOpen = isOn(el, "controls");
  if (!isSmall(el)) return at(width, isOpen ? [1255, 1130, 1100, 705, 720] : [624, 624, 466, 466, 600]);
  const plain = at(width, isOpen ? [790, 710, 710, 540, 540] : [el.hasAttribute("params") ? 554 : 484, 440, 440, 440, 440]);
  // The picture has room to spare for one control.
  const count = wordsOf(el, "params")?.length ?? 0;
  const actions = wordsOf(el, "actions")?.length ?? (isOn(el, "compact") ? 0 : Infinity);
  // On a phone, the chart, the actions and the playback controls each take rows that are high enough for a finger.
  const stacked = count && actions && !isOpen && !isOn(el, "no-chart") ? at(width, [115, 0, 0, 0, 0]) : 0;
  // A tall picture has less room to spare.
  const forPanes = layoutKey(el, "panes") ? PANES_EXCESS : 0;
  const taller = isTall(el) && !isOpen ? 20 + forPanes + (actions ? 55 : 0) + (count > 1 ? 40 : 0) : 0;
  if (count < 2) return plain + stacked + taller;
  const buttons = Math.min(34 * actions, at(width, [60, 75, 75, 35, 35]));
  // A list of verdicts replaces the box with the result.
  const verdicts = wordsOf(el, "verdicts");
  const rows = at(width, [15, 25, 25, 0, 0]) + (count - 2) * at(width, [50, 50, 50, 25, 25]);
  return plain + stacked + taller + Math.max(0, rows + buttons + (verdicts ? 28 * verdicts.length - 87 : 0));
}

/**
 * Returns the height of an element without its caption, its footer and its story.
 * @param {Element} el
 * @param {number} width
 */
export function heightAt(el, width) {
  if (!hasTwoFigures(el)) return runHeight(el, width);
  const [rows, inner] = width < SIDE_BY_SIDE ? [2, width] : [1, (width - GAP) / 2];
  const [captionAndFooter, differences] = isSmall(el) ? [40, 36] : [at(inner, [88, 88, 54, 54, 54]), at(width, [560, 480, 440, 440, 440])];
  return rows * (runHeight(el, inner) + captionAndFooter) + differences;
}
