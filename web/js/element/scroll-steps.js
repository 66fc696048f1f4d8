// Chooses the current step among paragraphs of the host page, by scrolling, clicking or the keyboard.

/** @import { Step } from "../../types/page.d.ts" */

/** The pause after which the scrolling that follows a click or a focus counts as finished, in milliseconds. */
const SCROLL_PAUSE = 200;

/** A click on one of these inside a step does not select the step. */
const INTERACTIVE = "a[href],button,input,select,textarea,summary,label,bivalent-figure";

export class ScrollSteps {
  #host;
  #elements;
  #steps;
  #show;
  #waits;
  #until = new AbortController();
  /** The index of the step that the figure shows. */
  #current = -1;
  /** The index of the step at the scroll position. A click can select another step. */
  #reached = -1;
  #offset = 0;
  /** The time until which scrolling is caused by selecting a step, and so must not select another. */
  #heldUntil = 0;
  /** @type {HTMLElement[]} the steps that were not focusable before */
  #madeFocusable;

  /**
   * @param {HTMLElement} host the figure's element
   * @param {HTMLElement[]} elements
   * @param {Step[]} steps
   * @param {object} options
   * @param {(step: Step) => void} options.show
   * @param {boolean} options.waits true if no step is current until the reader reaches one
   */
  constructor(host, elements, steps, { show, waits }) {
    this.#host = host;
    this.#elements = elements;
    this.#steps = steps;
    this.#show = show;
    this.#waits = waits;
    this.#madeFocusable = elements.filter((el) => !el.hasAttribute("tabindex"));
    for (const el of this.#madeFocusable) el.tabIndex = 0;
    elements.forEach((el, index) => this.#listen(el, index));
    const options = { signal: this.#until.signal, capture: true, passive: true };
    for (const root of new Set([host.ownerDocument, host.getRootNode()])) root.addEventListener("scroll", () => this.#scrolled(), options);
    for (const type of ["wheel", "touchmove"]) host.ownerDocument.addEventListener(type, () => (this.#heldUntil = 0), options);
    this.#scrolled();
  }

  /** @param {HTMLElement[]} elements @param {Step[]} steps */
  isFor(elements, steps) {
    return JSON.stringify(steps) === JSON.stringify(this.#steps) && elements.every((el, index) => el === this.#elements[index]);
  }

  close() {
    this.#until.abort();
    for (const el of this.#madeFocusable) el.removeAttribute("tabindex");
    for (const el of this.#elements) for (const name of ["data-bivalent-step", "aria-current"]) el.removeAttribute(name);
  }

  /** @param {HTMLElement} el @param {number} index */
  #listen(el, index) {
    const choose = () => {
      this.#heldUntil = performance.now() + SCROLL_PAUSE;
      this.#select(index);
    };
    /** @param {KeyboardEvent} event */
    const press = (event) => {
      if (event.target !== el || event.key !== "Enter") return;
      event.preventDefault();
      event.stopPropagation();
      choose();
    };
    const focus = () => {
      if (!el.matches(":focus-visible")) return;
      choose();
      requestAnimationFrame(() => this.#uncover(el));
    };
    el.toggleAttribute("data-bivalent-step", true);
    el.addEventListener("click", ({ target }) => /** @type {Element} */ (target).closest(INTERACTIVE) || choose(), this.#until);
    el.addEventListener("keydown", press, this.#until);
    el.addEventListener("focus", focus, this.#until);
  }

  /** @param {number} index */
  #select(index) {
    this.#elements[this.#current]?.removeAttribute("aria-current");
    this.#elements[index].setAttribute("aria-current", "step");
    this.#current = index;
    this.#show(this.#steps[index]);
  }

  /**
   * Scrolls a step out from behind the figure. The browser considers such a step visible.
   * @param {HTMLElement} el
   */
  #uncover(el) {
    const { scroller, top } = this.#measure();
    const hidden = top - el.getBoundingClientRect().top;
    if (hidden <= 0) return;
    this.#heldUntil = performance.now() + SCROLL_PAUSE;
    scroller.scrollBy(0, -hidden - 8);
  }

  #scrolled() {
    const { scroller, top, bottom } = this.#measure();
    const offset = scroller.scrollTop;
    const jumped = Math.abs(offset - this.#offset) > bottom - top;
    this.#offset = offset;
    const boxes = this.#elements.map((el) => el.getBoundingClientRect());
    const line = (top + bottom) / 2;
    const triggers = fitted(
      boxes.map((box) => offset + box.top - line),
      scroller.scrollHeight - scroller.clientHeight,
    );
    let index = offset > 0 ? triggers.findLastIndex((trigger) => trigger <= offset + 1) : 0;
    const hasArrived = offset > 0 ? index >= 0 : boxes.some((box) => box.top <= line && line <= box.bottom);
    if (this.#waits && this.#reached < 0 && !hasArrived) return;
    index = Math.max(index, 0);
    // A step that is hidden behind the figure gives way to the next step, or waits until it appears.
    if (offset > 0 && boxes[index].bottom <= top) {
      if (boxes[index + 1]?.top < bottom) index++;
      else if (!jumped && this.#reached === index + 1) return;
    }
    const changed = index !== this.#reached;
    this.#reached = index;
    if (performance.now() < this.#heldUntil) this.#heldUntil = performance.now() + SCROLL_PAUSE;
    else if (changed && index !== this.#current) this.#select(index);
  }

  /** Returns the element that scrolls the steps, and the part of the window in which they can be read. */
  #measure() {
    const [first] = this.#elements;
    const page = first.ownerDocument.scrollingElement ?? first.ownerDocument.documentElement;
    const scrolls = (el) => el.scrollHeight > el.clientHeight + 1 && /auto|scroll/.test(getComputedStyle(el).overflowY);
    const scroller = parents(first).find((el) => el !== page && scrolls(el)) ?? page;
    const start = scroller === page ? 0 : scroller.getBoundingClientRect().top;
    const bottom = start + scroller.clientHeight;
    const pinned = [this.#host, ...parents(this.#host)].find(
      (el) => !el.contains(first) && /sticky|fixed/.test(getComputedStyle(el).position),
    );
    if (!pinned) return { scroller, top: start, bottom };
    const [figure, text] = [pinned.getBoundingClientRect(), first.getBoundingClientRect()];
    const covers = figure.left < text.right - 1 && text.left < figure.right - 1;
    const edge = start + parseFloat(getComputedStyle(pinned).top) + figure.height;
    return { scroller, top: covers && edge < bottom ? edge : start, bottom };
  }
}

/** @param {Element} el */
function parents(el) {
  const all = [];
  for (let at = el.parentElement; at; at = at.parentElement) all.push(at);
  return all;
}

/**
 * Moves the scroll offsets at which the steps start into the range that the page can scroll. Otherwise,
 * the steps near the page's top would never be current, and neither would those near its end.
 * @param {number[]} offsets
 * @param {number} max the largest scroll offset
 */
function fitted(offsets, max) {
  const [first, last] = [offsets[0], offsets[offsets.length - 1]];
  const span = last - first;
  if (span <= 0) return offsets;
  const end = Math.min(max, Math.max(last, span / 2));
  const start = Math.max(0, Math.min(first, end - span / 2));
  return offsets.map((offset) => start + ((offset - first) * (end - start)) / span);
}
