// Small helpers for building the page. They know no figure.

import { tr } from "../i18n.js";

/**
 * Makes an element: `h("button.quiet", { type: "button", onclick }, "Play")`.
 * @param {string} tag
 * @param {Record<string, any>} [props]
 * @param {...(Node | string | null | undefined)} children
 * @returns {any} whichever element the tag says
 */
export function h(tag, props, ...children) {
  const [name, ...classes] = tag.split(".");
  const el = document.createElement(name);
  if (classes.length) el.className = classes.join(" ");
  for (const [key, value] of Object.entries(props ?? {})) {
    // A handler in a property such as `onkeydown` would cancel its event by returning false.
    if (key.startsWith("on")) el.addEventListener(key.slice(2), value);
    else if (key in el) el[key] = value;
    else if (value != null) el.setAttribute(key, value);
  }
  el.append(...children.filter((child) => child != null));
  return el;
}

/**
 * Makes an SVG element with attributes.
 * @param {string} name
 * @param {Record<string, any>} attributes
 * @param {...Node} children
 * @returns {any} whichever element the name says
 */
export function s(name, attributes, ...children) {
  const el = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) el.setAttribute(key, value);
  el.append(...children);
  return el;
}

/** @type {any} absent where a browser trusts all strings */
const { trustedTypes } = globalThis;

/** What this site has made itself, for a page that trusts no string; one that lets us make no policy will refuse it. */
export const trusted = (() => {
  const as = (value) => String(value);
  const rules = { createHTML: as, createScriptURL: as };
  try {
    return trustedTypes?.createPolicy("bivalent", rules) ?? rules;
  } catch {
    return rules;
  }
})();

/** A picture on a button, from a path drawn in a square of 16. */
export const icon = (d) => s("svg", { viewBox: "0 0 16 16", class: "icon", "aria-hidden": "true" }, s("path", { d }));

/** A push button; a one-argument label is its text, or with a picture its name. */
export function button(label, onclick, path, tag = "button") {
  const el = h(tag, { type: "button", onclick }, path ? icon(path) : label);
  if (path) name(el, label);
  return el;
}

/**
 * Makes a folded section of the side panel. It scrolls into view when the reader opens it.
 * @param {string} title
 * @param {...Node} content
 * @returns {HTMLDetailsElement}
 */
export function section(title, ...content) {
  const onclick = () => el.open || requestAnimationFrame(() => reveal(el));
  const el = h("details.section", {}, h("summary", { onclick }, title), ...content);
  return el;
}

/**
 * Scrolls the side panel, but not the page, so that an element is near the panel's top.
 * @param {HTMLElement} el
 */
export function reveal(el) {
  const side = el.closest(".side");
  if (side) side.scrollTop += el.getBoundingClientRect().top - side.getBoundingClientRect().top - side.clientHeight / 3;
}

/**
 * Returns a listener for `keydown` that closes something on Escape. It cancels the key, so that nothing else closes too.
 * @param {() => void} close
 */
export const onEscape = (close) => (/** @type {KeyboardEvent} */ event) => {
  if (event.key !== "Escape") return;
  event.preventDefault();
  close();
};

/** @param {MouseEvent} click true is returned for the second click of a double click, and for any further one */
export const isRepeatedClick = (click) => click.detail > 1;

/**
 * Returns a listener for `click` that acts only once for a double click, even if its first half went to another button.
 * @param {() => unknown} act
 */
export const onFirstClick = (act) => (/** @type {MouseEvent} */ click) => isRepeatedClick(click) || act();

/** Names a button that shows a picture only. */
export function name(el, label) {
  el.setAttribute("aria-label", label);
  el.title = label;
}

/** Sets a text only where it differs, so that an unchanged page costs nothing. */
export function text(el, value) {
  if (el.textContent !== value) el.textContent = value;
}

/**
 * Sets a property only if it differs, because even an equal value can make the browser update styles or layout.
 * @template {Element} E
 * @template {keyof E} K
 * @param {E} el
 * @param {K} key
 * @param {E[K]} value
 */
export function assign(el, key, value) {
  if (el[key] !== value) el[key] = value;
}

/**
 * Sets an attribute only if it differs. See `assign`.
 * @param {Element} el
 * @param {string} key
 * @param {string} value
 */
export function attribute(el, key, value) {
  if (el.getAttribute(key) !== value) el.setAttribute(key, value);
}

/** @type {WeakMap<Element, string>} the markup that `content` last gave to each element */
const contents = new WeakMap();

/**
 * Sets an element's content only if it has changed, so that a screen reader does not read it again.
 * @param {Element} el
 * @param {...(Node | string)} children
 */
export function content(el, ...children) {
  const { innerHTML, childNodes } = h("div", {}, ...children);
  if (contents.get(el) !== innerHTML) el.replaceChildren(...childNodes);
  contents.set(el, innerHTML);
}

/** Shows an element or takes it away. */
export function show(el, visible) {
  if (el.hidden === visible) el.hidden = !visible;
}

/** Keeps one child per item in `parent`, by key, in order: `make` builds it, `update` fills it. */
export function list(parent, items, { key, make, update }) {
  const old = parent.kept ?? new Map();
  const kept = new Map();
  let place = parent.firstChild;
  for (const item of items) {
    const id = key(item);
    const el = old.get(id) ?? make(item);
    old.delete(id);
    kept.set(id, el);
    update(el, item);
    if (el === place) place = place.nextSibling;
    else parent.insertBefore(el, place);
  }
  for (const el of old.values()) el.remove();
  parent.kept = kept;
}

/** Microseconds as seconds with a fixed number of decimals. */
export const seconds = (us, digits = 3) => (us / 1e6).toFixed(digits) + " s";

export const clamp = (value, min, max) => Math.min(Math.max(value, min), max);

/** How many times as much time a turned wheel asks for; 0 without the modifier, when the page scrolls. */
export const wheeled = ({ ctrlKey, metaKey, deltaY }) => (ctrlKey || metaKey ? 2 ** clamp(deltaY / 100, -1, 1) : 0);

/** Buttons that show less time, `by` a factor, or more, or all of it. */
export const zoomButtons = (by, all) =>
  h(
    "span.buttons.zoom",
    {},
    button(tr("Zoom in"), () => by(1 / 2), "M7 2a5 5 0 1 1 0 10A5 5 0 0 1 7 2zm0 2.5v5M4.5 7h5M10.6 10.6L14 14", "button.line"),
    button(tr("Zoom out"), () => by(2), "M7 2a5 5 0 1 1 0 10A5 5 0 0 1 7 2zM4.5 7h5M10.6 10.6L14 14", "button.line"),
    button(tr("Show the whole run"), all, "M2 3v10M14 3v10M4 8h8M6 6L4 8l2 2m4-4l2 2-2 2", "button.line"),
  );

/** Puts a range's thumb, and draws its track in ink up to there. */
export function slide(range, value) {
  if (Number(range.value) !== value) range.value = value;
  const part = ((range.value - range.min) / (range.max - range.min)).toFixed(4);
  if (range.style.getPropertyValue("--part") !== part) range.style.setProperty("--part", part);
}

/** A setting kept between visits, where the browser allows it. */
export const stored = {
  get(key) {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  },
  set(key, value) {
    try {
      if (value == null) localStorage.removeItem(key);
      else localStorage.setItem(key, value);
    } catch {
      // Private windows refuse: then it holds for this visit.
    }
  },
};

/** @param {HTMLElement} root an element that is about to be removed, and whose memory the browser must be able to free */
export function releaseElements(root) {
  // A removed dialog does not close by itself, so its worker would keep running.
  for (const dialog of root.querySelectorAll("dialog")) dialog.close();
  // Chromium keeps the groups of removed radio buttons, and with them the whole figure.
  for (const choice of root.querySelectorAll("[type=radio]")) choice.removeAttribute("name");
}

/**
 * Returns the factor by which the CSS property `zoom` enlarges an element.
 * @param {Element} el
 * @returns {number}
 */
export function cssZoomOf(el) {
  if (el.currentCSSZoom) return el.currentCSSZoom;
  const parent = el.assignedSlot ?? el.parentElement ?? /** @type {ShadowRoot | null} */ (el.parentNode)?.host;
  return (Number(getComputedStyle(el).zoom) || 1) * (parent ? cssZoomOf(parent) : 1);
}

/**
 * Returns an element's rectangle in the coordinates of the window and of pointer events.
 * @param {Element} el
 */
export function windowRect(el) {
  const rect = el.getBoundingClientRect();
  const zoom = cssZoomOf(el);
  if (zoom === 1 || rectsIncludeZoom()) return rect;
  return new DOMRect(rect.x * zoom, rect.y * zoom, rect.width * zoom, rect.height * zoom);
}

/** @type {boolean | undefined} */
let includesZoom;

/** Returns false if the browser divides an element's rectangle by its zoom, as WebKit does. */
function rectsIncludeZoom() {
  if (includesZoom === undefined) {
    const probe = document.body.appendChild(document.createElement("div"));
    // A presentation hides the other children of the body, so the probe sets its own display.
    probe.style.cssText = "display:block;position:fixed;width:10px;zoom:4";
    includesZoom = probe.getBoundingClientRect().width > 20;
    probe.remove();
  }
  return includesZoom;
}
