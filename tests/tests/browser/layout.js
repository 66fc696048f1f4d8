// Records in `window.shifts` each control of a figure that moves from one painted frame to the next.
// Unlike the browser's own layout-shift entries, it also covers the controls outside the window.

(() => {
  /** Rounding and a change of font weight can move a control by this many CSS pixels. */
  const TOLERANCE = 2;
  const CONTROLS = ".figure :is(a, button, canvas, input, select, summary)";
  /** These controls are the content of the run, so they move with the playhead. */
  const CONTENT = ".hits *, .acts *, .invitation *, .feed li *";

  const places = new WeakMap();
  /** The actions that each figure offered in the last frame. */
  const offered = new WeakMap();
  window.shifts = [];

  /** Returns the document and the shadow roots of its figures. */
  const roots = (root) => [
    root,
    ...[...root.querySelectorAll("bivalent-figure")].flatMap((el) => (el.shadowRoot ? roots(el.shadowRoot) : [])),
  ];
  window.findAll = (css) => roots(document).flatMap((root) => [...root.querySelectorAll(css)]);

  function look() {
    // The actions differ from moment to moment, and more of them need more room.
    const changed = findAll(".figure:has(.acts) .side > .deeds").filter((el) => {
      const [before, now] = [offered.get(el), `${el.childElementCount} ${el.textContent}`];
      offered.set(el, now);
      return before !== now;
    });
    for (const el of findAll(CONTROLS)) {
      if (el.matches(CONTENT) || !el.checkVisibility({ visibilityProperty: true })) continue;
      const { left, top } = el.getBoundingClientRect();
      const [before, now] = [places.get(el), [left + scrollX, top + scrollY]];
      places.set(el, now);
      if (!before || changed.some((actions) => actions.compareDocumentPosition(el) & Node.DOCUMENT_POSITION_FOLLOWING)) continue;
      const [x, y] = now.map((value, axis) => Math.round(value - before[axis]));
      if (Math.hypot(x, y) > TOLERANCE) shifts.push(`${el.localName} "${el.ariaLabel ?? el.textContent}" moved by ${x}, ${y}`);
    }
  }

  // A new observation is reported after the frame's scripts, just before the frame is painted.
  const beforePaint = new ResizeObserver(look);
  const frame = () => {
    beforePaint.disconnect();
    beforePaint.observe(document.documentElement);
    requestAnimationFrame(frame);
  };
  addEventListener("DOMContentLoaded", frame);
})();
