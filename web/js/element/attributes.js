// The attributes of <bivalent-figure>: their names and their values.

import { keyIn } from "./overrides.js";
import { SKETCHES } from "./sketch-sizes.js";
import { withData } from "../figure/fragment.js";
import { isSketchView } from "../figure/sketch-views.js";

/** The attributes that select parts of a figure. Any one of them makes the figure small. */
export const PARTS = ["view", "verdicts", "params", "transport", "actions"];

/** The attributes that an element with `against` passes on to its two figures. */
export const SHARED = [...PARTS, "ranges", "names", "theme", "autoplay", "controls", "compact", "clock", "bare", "repeat", "no-chart"];

/** The attributes that are either on or off. */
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
  ...PARTS,
  ...SWITCHES,
];

/**
 * Returns true if a switch is on. Some frameworks write "false" instead of removing the attribute.
 * @param {Element} el
 * @param {string} name
 */
export const isOn = (el, name) => el.hasAttribute(name) && el.getAttribute(name) !== "false";

/** @param {Element} el */
export const isSmall = (el) => isOn(el, "bare") || PARTS.some((name) => el.hasAttribute(name));

/**
 * Returns the ids of the parameters that have a control, or null for the diagram's usual ones.
 * @param {Element} el
 */
export const controlsOf = (el) => wordsOf(el, "params") ?? (isSmall(el) ? [] : null);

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
 * Returns the words in an attribute's value, or null if there is no value. `none` is the empty list.
 * @param {string | null | undefined} value
 */
export const wordsIn = (value) => value?.split(/[\s,]+/).filter((word) => word && word !== "none") ?? null;

/** @param {Element} el @param {string} name */
export const wordsOf = (el, name) => wordsIn(el.getAttribute(name));

/**
 * Returns the fragment of `src`, with its `#`, or "".
 * @param {Element} el
 */
export const fragmentOf = (el) => /#.*/s.exec(el.getAttribute("src") ?? "")?.[0] ?? "";

/**
 * Reduces a link or a full address to its link.
 * @param {string} source
 */
export function linkIn(source) {
  const [address, fragment = ""] = source.split(/(#.*)/s);
  return withData(address.replace(/^(?:[^?]*\/)?([^/?]+)\/?(?=\?|$)/, "$1"), fragment);
}

/**
 * Returns the link that `src` and `names` specify. `src` may be a link or a full address.
 * @param {Element} el
 */
export function sourceOf(el) {
  const link = linkIn(el.getAttribute("src") ?? "");
  const names = el.getAttribute("names");
  return link && names ? withKey(link, "names", names) : link;
}

/** @param {string} link */
export const diagramOf = (link) => link.split("?")[0];

/**
 * Returns the value of a key in a link, or null.
 * @param {string} link
 * @param {string} key
 */
export const keyOf = (link, key) => new URLSearchParams(link.split("?")[1]).get(key);

/**
 * Returns true if a bare figure that names no view shows the sketch of a link. Only the main picture has panes.
 * @param {string} link
 */
export function defaultsToSketch(link) {
  const known = SKETCHES[diagramOf(link)];
  return Boolean(known && !known.keepsMainPicture && !keyOf(link, "panes"));
}

/**
 * Returns the id of the view that the attribute `view` or else the link selects, if any. A pair with an observer is a
 * sequence or else a sketch.
 * @param {Element} el
 */
export function viewOf(el) {
  const named = wordsOf(el, "view")?.[0] ?? keyOf(sourceOf(el), "view");
  if (isObserved(el)) return named === "sequence" ? named : "sketch";
  return named ?? (isOn(el, "bare") && defaultsToSketch(sourceOf(el)) ? "sketch" : undefined);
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
 * Returns a link in which a key has a new value. The value null removes the key. Other interventions are no longer those
 * of the link's scenario, so they also remove its text and its notes.
 * @param {string} link
 * @param {string} key
 * @param {string | null} value
 */
export function withKey(link, key, value) {
  const [id, query = ""] = link.split(/\?(.*)/s);
  const removed = keyIn(key) === "ev" ? ["ev", "scenario", "notes"] : [keyIn(key)];
  const pairs = query.split("&").filter((pair) => pair && !removed.includes(keyIn(pair)));
  if (value != null) pairs.push(`${key}=${encodeURIComponent(value).replace(/%3A|%2C/g, decodeURIComponent)}`);
  return pairs.length ? `${id}?${pairs.join("&")}` : id;
}

/**
 * Returns true for a second link that lists only the keys in which it differs from the first.
 * @param {string} link
 */
export const hasOnlyKeys = (link) => /^\s*&|^[^?#]*=[^?#]*$/.test(link);
