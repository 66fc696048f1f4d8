// Plays the front page's example in a loop, until the reader touches the figure.

/** The time for which the opening picture is shown before each playing, in milliseconds. */
const OPENING_DURATION = 4000;

/** @param {import("../figure/figure.js").Figure} figure a figure that shows an example's opening */
export function playInLoop(figure) {
  const untouched = new AbortController();
  let timer = 0;
  const play = () => {
    timer = 0;
    if (!figure.still) figure.toggle();
  };
  const follow = () => {
    if (timer || figure.playing || figure.still) return;
    timer = setTimeout(play, OPENING_DURATION);
    figure.guide.showOpening();
  };
  /** @param {Event} event */
  const stop = ({ target }) => {
    untouched.abort();
    clearTimeout(timer);
    // A control is best tried at the moment that makes the example's point.
    if (figure.playing && figure.side?.contains(/** @type {Node} */ (target))) figure.guide.showOpening();
  };
  for (const type of ["pointerdown", "focusin", "click", "input"])
    figure.root.addEventListener(type, stop, { capture: true, signal: untouched.signal });
  // The figure's shortcuts also work while nothing has the focus.
  addEventListener("keydown", stop, { capture: true, signal: untouched.signal });
  figure.addEventListener("report", follow, untouched);
  follow();
}
