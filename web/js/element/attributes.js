// The attributes of <bivalent-figure>: their names and their values.

import { exampleSizes, inheritedKeys } from "./example-sizes.js";
import { SKETCHES } from "./sketch-sizes.js";
import { withData } from "../figure/fragment.js";
import { isSketchView } from "../figure/sketch-views.js";
import { Link } from "../link.js";

/** The attributes that select parts of a figure. Any one of them makes the figure small. */
export const PARTS = ["view", "verdicts", "params", "transport", "actions"];

/** The attributes that an element with `against` passes on to its two figures. */
export const SHARED = [
  ...PARTS,
  "ranges",
  "names",
  "theme",
  "autoplay",
  "controls",
  "compact",
  "clock",
  "bare",
  "repeat",
  "no-chart",
  "perform",
];

/** The attributes that are off unless they are present. */
export const SWITCHES = ["autoplay", "controls", "compact", "opening", "bare", "repeat", "live-caption", "no-chart"];

export const ATTRIBUTES = [
  "src",
  "against",
  "observer",
  "titles",
  "names",
  "ranges",
  "goal",
  "theme",
  "reveal",
  "steps",
  "clock",
  "moment",
  "alt",
  "language",
  "perform",
  ...PARTS,
  ...SWITCHES,
];

/**
 * Returns true if a switch is on. Some frameworks write "false" instead of removing the attribute.
 * @param {Element} el
 * @param {string} name
 */
export const isOn = (el, name) => el.hasAttribute(name) && el.getAttribute(name) !== "false";

/**
 * Returns false if the controls keep the times of the run's interventions. Unlike a switch, `perform` is on by default.
 * @param {Element} el
 */
export const performs = (el) => el.getAttribute("perform") !== "false";

/** @param {Element} el */
export const isSmall = (el) => isOn(el, "bare") || PARTS.some((name) => el.hasAttribute(name));

/**
 * Returns the words that name the controls, or null for the diagram's usual ones.
 * @param {Element} el
 */
export const controlsOf = (el) => wordsOf(el, "params") ?? (isSmall(el) ? [] : null);

/** @param {Element} el an element, for which true is returned if its attributes name a control or an action */
export const namesControls = (el) => ["params", "actions"].some((name) => wordsOf(el, name)?.length);

/**
 * Returns true if the element draws two runs in one sketch.
 * @param {Element} el
 */
export const isObserved = (el) => el.hasAttribute("against") && el.hasAttribute("observer");

/**
 * Returns true if the element shows two runs as two figures, each in an element of its own.
 * @param {Element} el
 */
export const hasTwoFigures = (el) => el.hasAttribute("against") && !isObserved(el);

/** @param {Element} el */
export const isBare = (el) => isOn(el, "bare") && !hasTwoFigures(el);

/**
 * Returns the words in an attribute's value, or null if there is no value. `none` is the empty list. In `params`, a
 * colon after a word starts its label, which ends at the next comma.
 * @param {string | null | undefined} value
 */
export const wordsIn = (value) => value?.split(/:[^,]*|[\s,]+/).filter((word) => word && word !== "none") ?? null;

/** @param {Element} el @param {string} name */
export const wordsOf = (el, name) => wordsIn(el.getAttribute(name));

/**
 * Returns the fragment of `src`, with its `#`, or "".
 * @param {Element} el
 */
export const fragmentOf = (el) => new Link(el.getAttribute("src") ?? "").fragment;

/**
 * Reduces a link or a full address to its link.
 * @param {string} source
 */
export function linkIn(source) {
  const { diagram, query, fragment } = new Link(source);
  return new Link(withData(String(Link.of(diagram, query)), fragment));
}

/**
 * @typedef {object} Source
 * @property {string} attributes the values from which the other fields were read
 * @property {Link} link
 * @property {Map<string, string>} keys the link's own keys
 * @property {Map<string, string>} inherited the keys of the link's example that affect a height
 * @property {ReturnType<typeof exampleSizes>} example
 */

/** @type {WeakMap<Element, Source>} A layout reads the link hundreds of times, and a page may have a hundred figures. */
const sources = new WeakMap();

/**
 * Reads the link that `src` and `names` specify. `src` may be a link or a full address.
 * @param {Element} el
 */
export function readSource(el) {
  const [src, names, isOnStart] = [el.getAttribute("src") ?? "", el.getAttribute("names"), isOn(el, "opening")];
  const attributes = JSON.stringify([src, names, isOnStart]);
  const known = sources.get(el);
  if (known?.attributes === attributes) return known;
  const link = src && names ? linkIn(src).with({ names }) : linkIn(src);
  const example = exampleSizes(link, isOnStart);
  const source = { attributes, link, keys: new Map(link.entries), inherited: inheritedKeys(link, example), example };
  sources.set(el, source);
  return source;
}

/** @param {Element} el */
export const sourceOf = (el) => readSource(el).link;

/**
 * Returns the value that the author has written for a key of the element's link.
 * @param {Element} el
 * @param {string} key
 */
export const writtenKey = (el, key) => readSource(el).keys.get(key);

/**
 * Returns the value of a key that affects the figure's height. It may be that of the link's example.
 * @param {Element} el
 * @param {string} key
 */
export const layoutKey = (el, key) => writtenKey(el, key) ?? readSource(el).inherited.get(key);

/**
 * Returns true if a bare figure that names no view shows the sketch of a link. Only the main picture has panes, so
 * the author's own choice of panes selects it, but not that of an example.
 * @param {string | Link} text
 */
export function defaultsToSketch(text) {
  const link = new Link(text);
  const example = exampleSizes(link);
  return !link.get("panes") && hasDefaultSketch(link.diagram, example) && !inheritedKeys(link, example).has("view");
}

/** @param {string} diagram @param {Source["example"]} example */
function hasDefaultSketch(diagram, example) {
  const known = SKETCHES[diagram];
  return Boolean(known && !known.keepsMainPicture && (!example || example.actors));
}

/**
 * Returns the id of the view that the attribute `view` or else the link selects, if any. A pair with an observer is a
 * sequence or else a sketch.
 * @param {Element} el
 */
export function viewOf(el) {
  const named = wordsOf(el, "view")?.[0] ?? layoutKey(el, "view");
  if (isObserved(el)) return named === "sequence" ? named : "sketch";
  const { link, example } = readSource(el);
  return named ?? (isOn(el, "bare") && !writtenKey(el, "panes") && hasDefaultSketch(link.diagram, example) ? "sketch" : undefined);
}

/**
 * Returns the attribute `transport`, or its default. `quiet` stands for the time controls of a bare sketch or sequence.
 * @param {Element} el
 */
export function transportOf(el) {
  const ofBare = isSketchView(viewOf(el)) ? "quiet" : "none";
  return el.getAttribute("transport") ?? (isBare(el) ? ofBare : isOn(el, "compact") ? "play" : "full");
}

/**
 * Returns true for a second link that lists only the keys in which it differs from the first.
 * @param {string} link
 */
export const hasOnlyKeys = (link) => /^\s*&|^[^?#]*=[^?#]*$/.test(link);
