// Keeps a figure at the height of its placeholder until the reader stops at it.
//
// The placeholder cannot know the length of a run's texts. A smooth scroll to a heading has a fixed destination, so it
// would miss if the figures that load on the way changed their heights.

/** The time without a scroll event after which the page is at rest, in milliseconds. */
const SCROLL_PAUSE = 150;

/** A figure in the window's top quarter may only precede the heading that the reader has jumped to. */
const READING_AREA = "-25% 0px 0px";
const NEARLY_ALL = 0.95;

/** @type {Set<() => void>} the functions that release the figures in the reading area */
const reached = new Set();
let timer = 0;
let scrolls = 0;

function releaseAtRest() {
  const count = ++scrolls;
  clearTimeout(timer);
  // A busy page delays its scroll events, but they come before the next frame's callbacks.
  timer = setTimeout(() => requestAnimationFrame(() => count === scrolls && reached.forEach((release) => release())), SCROLL_PAUSE);
}

addEventListener("scroll", () => reached.size && releaseAtRest(), { capture: true, passive: true });

/**
 * Holds an element at its current height, and returns the function that releases it early.
 * @param {HTMLElement} root the outermost element of a figure's shadow tree
 */
export function holdHeight(root) {
  // A sketch can fit into the top quarter, so it counts as soon as nearly all of it is in the window.
  const isLow = root.offsetHeight < innerHeight / 3;
  const sight = new IntersectionObserver(
    (entries) => {
      const { isIntersecting, intersectionRatio } = entries[entries.length - 1];
      if (isLow ? intersectionRatio >= NEARLY_ALL : isIntersecting) reached.add(release);
      else reached.delete(release);
      releaseAtRest();
    },
    isLow ? { threshold: NEARLY_ALL } : { rootMargin: READING_AREA },
  );
  const release = () => {
    reached.delete(release);
    sight.disconnect();
    root.classList.remove("held");
    for (const type of ["click", "keyup"]) root.removeEventListener(type, release, true);
  };
  // A hidden figure has no height, and a figure on the first screen may never leave the top quarter.
  if (!root.offsetHeight || root.getBoundingClientRect().bottom + scrollY < innerHeight) return release;
  root.style.setProperty("--held", getComputedStyle(root).height);
  root.classList.add("held");
  sight.observe(root);
  for (const type of ["click", "keyup"]) root.addEventListener(type, release, true);
  return release;
}
