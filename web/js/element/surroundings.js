// Follows the host page's theme, and the scale at which the page shows a figure.

/** The time that a page may need to finish a change, such as swapping a style sheet, in milliseconds. */
const SETTLING = 200;

/** @type {Map<Element, (settled: boolean) => void>} the connected elements, with their listeners */
const watched = new Map();
let timer = 0;

function changed() {
  for (const listener of watched.values()) listener(false);
  clearTimeout(timer);
  timer = setTimeout(() => watched.forEach((listener) => listener(true)), SETTLING);
}

const ancestorObserver = new MutationObserver(changed);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", changed);
addEventListener("resize", changed);
document.addEventListener(
  "load",
  ({ target }) => (target instanceof HTMLLinkElement || target instanceof HTMLStyleElement) && changed(),
  true,
);
for (const type of ["transitionend", "animationend"])
  addEventListener(type, ({ target }) => [...watched.keys()].some((el) => ancestors(el).some((one) => one === target)) && changed());

/**
 * Returns an element and its ancestors in the rendered tree, innermost first.
 * @param {Element} el
 */
export function ancestors(el) {
  /** @type {HTMLElement[]} */
  const all = [];
  for (let at = /** @type {any} */ (el); at; at = at.assignedSlot ?? at.parentElement ?? at.getRootNode().host) all.push(at);
  return all;
}

/**
 * Calls a listener when the theme or the scale around an element may have changed, and again when the
 * change has settled.
 * @param {Element} el
 * @param {HTMLElement} sensor an element that inherits the page's text colour, with a transition on it.
 *   It reveals the changes that cause no other event, such as a style sheet that a script disables.
 * @param {(settled: boolean) => void} listener
 */
export function watchSurroundings(el, sensor, listener) {
  watched.set(el, listener);
  sensor.addEventListener("transitionend", changed);
  for (const ancestor of ancestors(el)) ancestorObserver.observe(ancestor, { attributes: true });
}

/** @param {Element} el */
export const unwatchSurroundings = (el) => watched.delete(el);

/**
 * Returns true if the nearest background behind an element is dark. Without one, light text means a dark page.
 * @param {Element} el
 */
export function isOnDark(el) {
  const background = backgroundBehind(el);
  return background ? lightness(background)[0] < 0.5 : lightness(getComputedStyle(el).color)[0] > 0.5;
}

/**
 * Returns the colour that the page declares for the nearest background behind an element, if there is one.
 * @param {Element} el
 */
export function backgroundBehind(el) {
  for (const ancestor of ancestors(el)) {
    const { backgroundColor } = getComputedStyle(ancestor);
    if (lightness(backgroundColor)[1] > 0.5) return backgroundColor;
  }
  return null;
}

/**
 * Returns true if the browser darkens light pages, as Chrome's automatic dark mode does. That changes no declared colour,
 * but it makes the system colour `canvas` dark even in a light colour scheme.
 * @param {Element} sensor an element with that scheme and that background
 */
export const isAutoDark = (sensor) =>
  !matchMedia("(forced-colors: active)").matches && lightness(getComputedStyle(sensor).backgroundColor)[0] < 0.5;

/**
 * Returns the lightness and the opacity of a computed colour, each from 0 to 1.
 * @param {string} color
 */
function lightness(color) {
  const [, space, values] = /^([a-z]+)\((?:[a-z][\w-]* )?(.*)\)$/.exec(color) ?? ["", "rgb", "0 0 0"];
  const [first, green, blue, opacity = 1] = (values.match(/-?[\d.]+(?:e-?\d+)?/g) ?? []).map(Number);
  const most = { rgb: 255, rgba: 255, lab: 100, lch: 100 }[space] ?? 1;
  const light = /^(rgba?|color)$/.test(space) ? 0.3 * first + 0.59 * green + 0.11 * blue : first;
  return [light / most, opacity];
}
