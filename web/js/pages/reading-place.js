// Shows the reader's place in the chapter on the button of the contents, and offers that place at the next visit.
//
// The *place* is the heading of the passage at the top of the window. Its id is the same in every language.

import { stored } from "../figure/dom.js";

const KEY = "bivalent-chapter-place";

/** A heading counts as passed once it is above this part of the window's height. */
const READING_LINE = 0.3;

/** @param {string} css */
const part = (css) => /** @type {HTMLElement} */ (document.querySelector(css));
const [contents, list, button] = [".contents", ".contents [popover]", ".contents button"].map(part);
const links = [...list.querySelectorAll("a")];
const headings = [...document.querySelectorAll("article :is(h2,h3,h4)")];

/** @param {Element} heading */
const isPassed = (heading) => !heading.closest("details:not([open])") && heading.getBoundingClientRect().top < innerHeight * READING_LINE;

/** @type {Element | undefined} */
let place;

function followPlace() {
  const passed = headings.filter(isPassed);
  // If several headings are in view, the reader has yet to read the text after the first.
  const heading = passed.find((one) => one.getBoundingClientRect().top >= 0) ?? passed[passed.length - 1];
  if (heading === place) return;
  place = heading;
  const sections = passed.slice(0, passed.indexOf(heading) + 1).filter((one) => one.matches("h2"));
  const current = links[sections.length - 1];
  for (const link of links) link.setAttribute("aria-current", link === current ? "location" : "false");
  part(".contents .position").textContent = (current ?? button).dataset.position ?? "";
  part(".contents .title").textContent = current?.firstElementChild?.textContent ?? "";
  // A look at the top of the page does not erase the place.
  if (heading && heading !== headings[0]) stored.set(KEY, heading.id);
}

/** Links to the stored place. The page never goes there by itself. */
function offerPlace() {
  const id = stored.get(KEY);
  const heading = headings.find((one) => one.id === id);
  if (!heading || location.hash) return;
  const link = part(".resume a");
  link.setAttribute("href", `#${id}`);
  part(".resume span").textContent = heading.textContent;
  link.hidden = false;
}

/** Starts to follow the reader's place. */
export function followReader() {
  offerPlace();
  followPlace();
  for (const type of ["scroll", "resize"]) addEventListener(type, followPlace, { passive: true });
  if (!("showPopover" in list)) return;
  list.addEventListener("click", ({ target }) => target instanceof Element && target.closest("a") && list.hidePopover());
  contents.addEventListener(
    "focusout",
    ({ relatedTarget: next }) => next instanceof Node && !contents.contains(next) && list.hidePopover(),
  );
  const followAddress = () => location.hash === `#${contents.id}` && list.togglePopover(true);
  followAddress();
  addEventListener("hashchange", followAddress);
}
