// Stops the keys that a figure handles from reaching the host page, where they might turn the page.

const ARROWS = /^(Arrow|Home$|End$|Page)/;

/** @type {[string, RegExp][]} The keys that the browser or a script handles, without cancelling them, in each kind of control. */
const HANDLED = [
  ["dialog,[popover]", /./],
  ["select,textarea,input:not([type=range],[type=radio],[type=checkbox])", /^(?!Tab$|Escape$)/],
  ["[type=range],[type=radio],.scroll", ARROWS],
  ["button,summary,input", /^( |Enter)$/],
  ["a", /^Enter$/],
];

/** @param {ShadowRoot} shadow */
export function containKeys(shadow) {
  /** The keys that are down and were stopped. Their `keypress` and `keyup` events are stopped too. */
  const stopped = new Set();
  shadow.addEventListener("keydown", (event) => {
    const keydown = /** @type {KeyboardEvent} */ (event);
    stopped.delete(keydown.code);
    if (!isHandled(shadow, keydown)) return;
    stopped.add(keydown.code);
    if (!keydown.repeat) containRelease(shadow, keydown.code, stopped);
    event.stopPropagation();
  });
  shadow.addEventListener("keypress", (event) => stopped.has(/** @type {KeyboardEvent} */ (event).code) && event.stopPropagation());
  shadow.addEventListener("keyup", (event) => stopped.delete(/** @type {KeyboardEvent} */ (event).code) && event.stopPropagation());
}

/**
 * Stops the `keyup` event of a key whose action has moved the focus out of the figure, as closing a dialog can.
 * @param {ShadowRoot} shadow
 * @param {string} code
 * @param {Set<string>} stopped
 */
function containRelease(shadow, code, stopped) {
  /** @param {KeyboardEvent} event */
  const release = (event) => {
    if (event.code !== code) return;
    removeEventListener("keyup", release, true);
    if (!event.composedPath().includes(shadow) && stopped.delete(code)) event.stopPropagation();
  };
  addEventListener("keyup", release, true);
}

/** @param {ShadowRoot} shadow @param {KeyboardEvent} event */
function isHandled(shadow, event) {
  // The control may have been removed while it handled the key, so the event's path is used instead of the tree.
  const path = event.composedPath();
  const inside = /** @type {Element[]} */ (path.slice(0, path.indexOf(shadow)).filter((node) => "matches" in node));
  // Slotted content belongs to the host page.
  if (inside.some((el) => el.matches("slot"))) return false;
  if (event.defaultPrevented || (event.key === "Escape" && shadow.querySelector("[popover]"))) return true;
  return HANDLED.some(([selector, keys]) => keys.test(event.key) && inside.some((el) => el.matches(selector)));
}
