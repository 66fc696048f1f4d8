// The keyboard and the ARIA relations of the tabs above a picture. One list may have the tabs of both views and panes.

import { attribute } from "./dom.js";

/**
 * Returns the tabs of a list that are not hidden.
 * @param {Element} list
 * @returns {HTMLElement[]}
 */
const tabsIn = (list) => [...list.querySelectorAll("button")].filter((tab) => !tab.hidden && !tab.parentElement?.hidden);

/** @param {Element} tab */
const isSelected = (tab) => tab.getAttribute("aria-selected") === "true";

/**
 * Returns the position to which a key moves the focus among some buttons, or undefined if the key has no such meaning.
 * A key with a modifier belongs to the browser, as Alt+Left does.
 * @param {Pick<KeyboardEvent, "key" | "altKey" | "ctrlKey" | "metaKey" | "shiftKey">} event
 * @param {{ from: number, count: number, keys: [string, string] }} row `keys` lead to the previous and the next button
 */
export function positionAfter({ key, altKey, ctrlKey, metaKey, shiftKey }, { from, count, keys: [previous, next] }) {
  if (altKey || ctrlKey || metaKey || shiftKey) return undefined;
  return { [previous]: (from + count - 1) % count, [next]: (from + 1) % count, Home: 0, End: count - 1 }[key];
}

/**
 * Moves the focus among some buttons, and returns the one that has received it.
 * @param {KeyboardEvent} event
 * @param {HTMLElement[]} buttons
 * @param {[string, string]} keys the keys that lead to the previous and the next button
 */
export function moveFocus(event, buttons, keys) {
  const position = positionAfter(event, { from: buttons.findIndex((el) => el === event.target), count: buttons.length, keys });
  if (position == null) return undefined;
  event.preventDefault();
  buttons[position].focus();
  return buttons[position];
}

/** @param {KeyboardEvent} event a key press, which may select another tab of the list that has the focus */
export function selectByKey(event) {
  const list = /** @type {Element} */ (event.target).closest("[role=tablist]");
  if (list) moveFocus(event, tabsIn(list), ["ArrowLeft", "ArrowRight"])?.click();
}

/** @param {Element} list a list whose selected tab, or else its first one, becomes its only tab stop */
export function setTabStop(list) {
  const tabs = tabsIn(list);
  const stop = tabs.find(isSelected) ?? tabs[0];
  for (const tab of list.querySelectorAll("button")) tab.tabIndex = tab === stop ? 0 : -1;
}

/**
 * Makes the picture the panel of a list's selected tab. Without a visible selected tab, the picture has no role.
 * @param {Element} list
 * @param {HTMLElement} picture an element with an id
 */
export function labelPanel(list, picture) {
  list.querySelectorAll("button").forEach((tab, index) => {
    attribute(tab, "aria-controls", picture.id);
    attribute(tab, "id", `${list.id}-${index}`);
  });
  const selected = tabsIn(list).find((tab) => isSelected(tab) && tab.offsetParent);
  if (!selected) return ["role", "aria-labelledby"].forEach((name) => picture.removeAttribute(name));
  attribute(picture, "role", "tabpanel");
  attribute(picture, "aria-labelledby", selected.id);
}
