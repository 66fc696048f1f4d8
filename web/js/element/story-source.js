// Finds an element's story, which is either in its slot `steps` or in the fragment of its `src`.

import { fragmentOf, isOn, viewOf, writtenKey } from "./attributes.js";
import { storyIn } from "../figure/fragment.js";
import { textOf } from "../story/step-text.js";
import { tr } from "../i18n.js";

/**
 * Returns the elements of the steps in the slot `steps`.
 * @param {Element} host
 * @returns {HTMLElement[]}
 */
export const stepElements = (host) =>
  /** @type {HTMLElement[]} */ ([...host.querySelectorAll(":scope>:is(ol,ul)[slot=steps]>li,:scope>[slot=steps]:not(ol,ul)")]);

/**
 * Returns a sentence with the answer to each question in the slot `steps`. In print, they follow the last step.
 * @param {Element} host
 */
export const answerKey = (host) =>
  stepElements(host).flatMap((step, index) => {
    const answer = textOf(step.querySelector("[data-correct]"));
    return answer ? [tr("Answer to step {number}: {answer}", { number: index + 1, answer })] : [];
  });

/** @param {Element} host */
export const storyFragment = (host) => (storyIn(fragmentOf(host)) ? fragmentOf(host) : "");

/** @param {Element} host */
export const hasStory = (host) => stepElements(host).length > 0 || Boolean(storyFragment(host));

/**
 * Returns true if an element looks like a step, but is not in the slot `steps`.
 * @param {Element} host
 */
export function hasStrayStep(host) {
  /** @type {Element[]} */
  const steps = stepElements(host);
  const candidates = host.querySelectorAll("[data-t],:scope>:is(ol,ul)>li");
  return [...candidates].some((el) => !steps.includes(el) && !el.closest("[slot=caption],[slot=poster]"));
}

/**
 * @param {Element} host
 * @param {string} link the link that the element shows
 * @returns {Omit<import("./narration.js").Sources, "tag">}
 */
export const stepSources = (host, link) => ({
  link,
  view: viewOf(host),
  slotted: stepElements(host),
  hasStrayStep: hasStrayStep(host),
  fragment: storyFragment(host),
  start: Number(/[#&]step=(\d+)/.exec(fragmentOf(host))?.[1] ?? 1),
  parts: { verdicts: host.getAttribute("verdicts") ?? undefined, controls: host.getAttribute("params") ?? undefined },
  selector: host.getAttribute("steps"),
  hasOwnStart: isOn(host, "autoplay") || ["t", "play"].some((key) => writtenKey(host, key) != null),
});
