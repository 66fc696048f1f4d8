// The elements of the page `try/` that scripts fill, and its result.

/**
 * @param {string} id
 * @returns {any} the element with this id
 */
export const part = (id) => document.getElementById(id);

/** @param {number} node */
export const nodeName = (node) => String.fromCharCode("A".charCodeAt(0) + node);

/** Scrolls to the adversary's answer if it is below the editor, as on a phone. */
export function revealAnswer() {
  const answer = part("answer");
  if (answer.getBoundingClientRect().left < part("editor").getBoundingClientRect().right - 1) answer.scrollIntoView();
}

/**
 * Changes the page. If the change removes or hides the control that has the focus, a substitute gets it.
 * @param {() => void} change
 * @param {() => (HTMLElement | null | undefined)[]} substitutes the candidates, best first
 */
export function keepingFocus(change, substitutes) {
  const focused = document.activeElement;
  change();
  /** @param {Element | null | undefined} el */
  const isShown = (el) => Boolean(el?.getClientRects().length);
  if (!isShown(focused)) substitutes().find(isShown)?.focus({ preventScroll: true });
}

const SIGNS = { holds: "✓", violated: "✕", waiting: "…" };

/**
 * @param {keyof typeof SIGNS} tone
 * @param {string} title
 * @param {string} sentence
 */
export function showHeadline(tone, title, sentence) {
  const headline = part("headline");
  headline.dataset.tone = tone;
  [SIGNS[tone], title, sentence].forEach((words, index) => (headline.children[index].textContent = words));
}
