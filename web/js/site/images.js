// Works around two limits of static images in WebKit. Old browsers must be able to run this script.

const isWebKit = () => navigator.vendor.startsWith("Apple");

/** The time after a page has loaded for which its figures have the network to themselves, in milliseconds. */
const IDLE_DELAY = 1000;

/**
 * Loads lazy images once the page is idle. Other engines fetch them for print, but WebKit would print them blank.
 * @param {Document | Element} root the container of the images
 */
export function loadImagesForPrint(root) {
  if (!isWebKit()) return;
  const load = () => root.querySelectorAll("img[loading=lazy]").forEach((image) => image.setAttribute("loading", "eager"));
  const loadSoon = () => setTimeout(load, IDLE_DELAY);
  if (document.readyState === "complete") loadSoon();
  else addEventListener("load", loadSoon);
}

/**
 * Makes SVG images follow a dark theme. WebKit does not pass `color-scheme` to an image, so the fragment `#dark`
 * selects the dark colours.
 * @param {Document | ShadowRoot | Element} root the container of the images, including those that load later
 */
export function offerDarkImages(root) {
  if (!isWebKit()) return;
  root.addEventListener("load", offerDarkImage, true);
  root.querySelectorAll("img").forEach((target) => target.naturalWidth && offerDarkImage({ target }));
}

/** @param {{ target: EventTarget | null }} event */
function offerDarkImage({ target }) {
  if (!(target instanceof HTMLImageElement)) return;
  const isSvg = /^(data:image\/svg[^#]*|[^#]*\.svg(\?[^#]*)?)$/.test(target.currentSrc);
  // `--if-dark` is empty on a dark screen. Otherwise, as in print, it is undefined, which disables this declaration.
  target.style.content = isSvg ? `var(--if-dark) url(${JSON.stringify(`${target.currentSrc}#dark`)})` : "";
}
