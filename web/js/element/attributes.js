// The attributes of <bivalent-figure>: their names, their values, and the properties that reflect them.

import { withData } from "../figure/fragment.js";

/** The attributes that select parts of a figure. Any one of them makes the figure small. */
export const PARTS = ["view", "verdicts", "params", "transport", "actions"];

/** The attributes that an element with `against` passes on to its two figures. */
export const SHARED = [...PARTS, "names", "theme", "autoplay", "controls", "compact", "clock"];

/** The attributes that are either on or off. */
const SWITCHES = ["autoplay", "controls", "compact", "opening"];

export const ATTRIBUTES = [
  "src",
  "against",
  "names",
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
export const isSmall = (el) => PARTS.some((name) => el.hasAttribute(name));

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
 * Returns the id of the view that the attribute `view` or else the link selects, if any.
 * @param {Element} el
 */
export const viewOf = (el) => wordsOf(el, "view")?.[0] ?? keyOf(sourceOf(el), "view") ?? undefined;

/**
 * Returns a link in which a key has a new value. The value null removes the key.
 * @param {string} link
 * @param {string} key
 * @param {string | null} value
 */
export function withKey(link, key, value) {
  const [id, query = ""] = link.split(/\?(.*)/s);
  const pairs = query.split("&").filter((pair) => pair && pair.split("=")[0] !== key);
  if (value != null) pairs.push(`${key}=${encodeURIComponent(value).replace(/%3A|%2C/g, decodeURIComponent)}`);
  return pairs.length ? `${id}?${pairs.join("&")}` : id;
}

/**
 * Defines a property for each attribute.
 * @param {HTMLElement} prototype
 */
export function reflectAttributes(prototype) {
  for (const name of ATTRIBUTES) {
    const isSwitch = SWITCHES.includes(name);
    Object.defineProperty(prototype, name, {
      configurable: true,
      enumerable: true,
      get() {
        return isSwitch ? isOn(this, name) : this.getAttribute(name);
      },
      set(value) {
        // Frameworks pass an attribute without a value as the empty string, which therefore means "on".
        const absent = isSwitch ? value !== "" && (!value || value === "false") : value == null;
        if (absent) this.removeAttribute(name);
        else this.setAttribute(name, isSwitch ? "" : value);
      },
    });
  }
}

/**
 * Applies the properties that a page set before the element was defined. They would hide the accessors.
 * @param {HTMLElement} el
 */
export function upgradeProperties(el) {
  for (const name of ATTRIBUTES.filter((name) => Object.getOwnPropertyDescriptor(el, name))) {
    const value = el[name];
    delete el[name];
    // A page that assigns a property to itself, as MkDocs Material does with `src`, has read `undefined`.
    if (value !== undefined) el[name] = value;
  }
}
