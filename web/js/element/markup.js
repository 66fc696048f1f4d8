// Builds the element's shadow tree, and applies style sheets to it and to the host page.

import { WIDTHS } from "./heights.js";
import { isInlined } from "../site/addresses.js";

/** The figure's text is English until it has another language, whatever the host page's is. The caption is the host's own. */
export const ENGLISH = { dir: "ltr", lang: "en" };

/** The picture in a story's step: the author's image, or a canvas that the element adds for print. */
export const STEP_PICTURE = ":is(img,[data-bivalent-picture])";

/**
 * Creates an element with properties and children.
 * @param {string} tag
 * @param {Record<string, any>} props
 * @param {...(Node | string)} children
 * @returns {any}
 */
export function make(tag, props, ...children) {
  const el = Object.assign(document.createElement(tag), props);
  el.append(...children);
  return el;
}

/** @param {string} outline the path of an icon that is 16 units wide and high */
export function lineIcon(outline) {
  const [svg, path] = ["svg", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag));
  svg.setAttribute("viewBox", "0 0 16 16");
  path.setAttribute("d", outline);
  svg.append(path);
  return svg;
}

/**
 * The styles that the element needs before the figure's own styles are loaded.
 *
 * `--high` and `--foot` are the heights of the live figure and of its footer. heights.js computes the first. The placeholder reserves
 * them, so that the text after the figure does not move. `--zero` and `--full` are valid only if the page
 * sets `--bivalent-height`, so `var(--zero, LENGTH)` is a length that applies only to a figure without it.
 */
const BASE_STYLE = [
  ":host{display:block;height:var(--bivalent-height,auto)}",
  ".container{container-type:inline-size;height:calc(0*var(--bivalent-height) + 100%)}",
  // A container's content gives it no width. This track does, and unlike a fixed length it lets a flex item or a table shrink.
  ".natural-width{display:grid;grid-template-columns:minmax(0,700px)}",
  ":host([hidden]),[hidden]{display:none!important}",
  ".root{--zero:calc(0*var(--bivalent-height));--full:calc(var(--zero) + 100%);--foot:64px;--guide:0px;",
  "box-sizing:border-box;margin:0;height:var(--full,auto);display:grid;grid-template:1fr/minmax(0,1fr) auto}",
  // A caption that got its font only with the figure's styles would wrap differently then.
  '.root{font-family:var(--bivalent-font,"Liberation Sans",Arial,system-ui,sans-serif)}',
  ".root>*{grid-column:1/-1}.body{display:flex;flex-direction:column;text-align:start}",
  ".root[data-theme=dark]{color-scheme:dark}.root[data-theme=light]{color-scheme:only light}",
  // appearance.js explains this class. The shadow widens the background, and takes no room.
  "@media screen{.root.root.on-darkened{--own:var(--bivalent-ground,var(--page-ground));background:var(--own);box-shadow:0 0 0 6px var(--own)}}",
  // site/images.js explains this property.
  ".root{--if-dark:initial}@media screen{.root[data-theme=dark]{--if-dark: }}",
  ".root.guided{--guide:130px}",
  "@container (min-width:620px){.root{--foot:30px}.root.guided{--guide:160px}}",
  ...WIDTHS.map((width) => `@container (min-width:${width}px){.root{--high:var(--high-${width});--bar:var(--bar-${width})}}`),
  // A figure with open controls has a caption whether or not it has a story.
  ".root.small,.root.two{--foot:0px}.root.open:not(.small){--guide:0px}",
  "figcaption{box-sizing:border-box;font-size:14px;line-height:1.4;padding-top:4px}.small>figcaption{min-height:40px}",
  // The link to the full page will share the caption's line, and must not make the caption wrap differently.
  ".root.small:not(.bare,.two){grid-template-columns:minmax(0,1fr) minmax(124px,auto)}.small>figcaption{grid-column:1}",
  // The `--high` of a bare figure is that of its picture, and `--bar` is the height of its rows of controls.
  ".root.bare{--button:30px;--foot:var(--bar)}",
  "@media (pointer:coarse){.root.bare{--button:44px}}",
  ".bare>.body{grid-row:1}.root.bare>figcaption{min-height:0;text-align:center}.bare .coming .stand{min-height:0;margin-bottom:var(--bar)}.bare .blank{min-height:0;border:0}",
  // The figure's own sentence may be longer than the caption that it replaces.
  "@media screen{.root.root.live-caption>figcaption{min-height:calc(2.8em + 4px)}",
  "@container (max-width:479.98px){.root.root.live-caption>figcaption{min-height:calc(4.2em + 4px)}}}",
  // The sentence of an exercise is long, and one that follows a legend without an outcome has no other space.
  "@media screen{.spare-line>figcaption:not(.replaced){padding-bottom:1.4em}}",
  ".stand{position:relative}img{aspect-ratio:16/9}",
  "img,::slotted([slot=poster]){display:block;width:100%;height:auto;max-height:calc(var(--bivalent-height) - 40px);object-fit:contain}",
  ".blank{display:grid;place-items:center;box-sizing:border-box;height:100%;min-height:160px;border:1px solid #8886;border-radius:8px;font:14px system-ui}",
  ".problem{margin:0 0 8px;padding:8px 12px;border-left:3px solid #d33;font:14px/1.4 system-ui}",
  // The button is in a corner, so that it does not cover the picture.
  ".start{position:absolute;inset:0;width:100%;border:0;background:none;font:600 16px system-ui;cursor:pointer;display:grid;place-items:end;padding:12px}",
  ".start span{padding:10px 18px;border-radius:6px;background:canvastext;color:canvas}",
  // This text is in the reserved row of a bare figure's controls, or else at the lower edge. The delay keeps it from flashing.
  ".loading{position:absolute;inset:auto 0 0;width:fit-content;margin:auto;padding:2px 10px;border-radius:12px;font:13px/20px system-ui;",
  "background:canvas;color:canvastext;animation:loading-delay .3s step-end}@keyframes loading-delay{from{visibility:hidden}}",
  ".bare .loading{inset:100% 0 auto;padding:0;line-height:var(--bar);background:none;color:inherit}",
  // surroundings.js listens for this transition, and reads this background.
  ".sensor{position:absolute;visibility:hidden;transition:color 1ms;color-scheme:light;background:canvas}",
  // An instruction has the attribute `hidden`. A figure that is still loading reserves its space.
  "slot[name=instruction]{display:none}::slotted([slot=instruction]){display:block!important}",
  "@media screen{.key,.narrated slot[name=steps]{display:none}",
  ".body:is(.coming,:has(>.running:not([hidden])))~figcaption slot[name=instruction]{display:block}",
  ".addresses{display:none}.root.held{height:var(--full,var(--held));overflow-y:clip}",
  // Scroll anchoring must not follow a part that moves inside a held figure, not even a part with an absolute position.
  ".root.held{position:relative;overflow-anchor:none}",
  ".coming{min-height:var(--zero,calc(var(--high) + var(--guide) + var(--foot)))}.coming .stand{flex:1;min-height:160px}",
  ".coming slot[name=poster]{display:block;position:absolute;inset:0}.coming img,.coming ::slotted(img){max-height:100%}",
  ".coming ::slotted([data-bivalent-wrapper]){height:100%}",
  // The static images of two runs share the space of one.
  ".two .coming slot[name=poster]{display:flex}.two .coming ::slotted(img){min-width:0}",
  "@container (max-width:479.98px){.two .coming slot[name=poster]{display:block}.two .coming ::slotted(img){max-height:50%}}}",
  "@media print{:host,.container{height:auto}.root{--zero:initial}.root,.body{display:block}figcaption{break-before:avoid}",
  // The rule above does not keep a caption with an unbreakable picture in Chromium. An illustrated story may fill several pages.
  ".root:not(.illustrated){break-inside:avoid}.bare .coming .stand{margin-bottom:0}",
  // A static image takes its colours from this property.
  ".root{color-scheme:light!important}.stand{break-inside:avoid}.supplied .addresses{display:none}",
  ".addresses a{display:block;margin:4px 0;color:#000;font:12px/1.4 system-ui;overflow-wrap:anywhere}",
  ".prints-image .stand{display:block!important}.prints-image .running{display:none!important}",
  ".start,.loading,.blank,.illustrated :is(.stand,.running,.foot){display:none!important}}",
].join("");

const STEP_PICTURE_STYLE = "display:block;max-width:min(100%,12cm);height:auto";

/**
 * The styles for steps. They belong to the host page, because `::slotted` cannot select descendants. An inlined script
 * can run no figure, so the screen then shows the steps' pictures too.
 */
const HOST_STYLE = [
  `@media screen{bivalent-figure>[slot=steps] ${STEP_PICTURE}{${isInlined ? STEP_PICTURE_STYLE : "display:none!important"}}`,
  ":where([data-bivalent-step]){cursor:pointer}",
  ":where([data-bivalent-step][aria-current]){border-image:linear-gradient(90deg,",
  "var(--bivalent-accent,currentcolor) 3px,color-mix(in srgb,currentcolor 8%,transparent) 0) fill 0//4px 0 4px 8px}}",
  "@media (forced-colors:active){:where([data-bivalent-step][aria-current]){outline:1px dashed}}",
  `@media print{:where(bivalent-figure>[slot=steps] ${STEP_PICTURE}){${STEP_PICTURE_STYLE}}`,
  ":where(bivalent-figure>[slot=steps]>li){break-inside:avoid}}",
].join("");

/** @type {WeakMap<Window, Map<string, CSSStyleSheet>>} A constructed sheet works only in the window that created it. */
const sheets = new WeakMap();

/**
 * @param {string} text
 * @param {Window & typeof globalThis} window
 */
function sheet(text, window) {
  const known = sheets.get(window) ?? new Map();
  sheets.set(window, known);
  if (!known.has(text)) {
    known.set(text, new window.CSSStyleSheet());
    known.get(text).replaceSync(text);
  }
  return known.get(text);
}

/**
 * Applies the base styles and, once they are loaded, the styles of the live figure.
 * @param {ShadowRoot} shadow
 * @param {string} figureStyle
 */
export function applyStyles(shadow, figureStyle) {
  const { defaultView } = shadow.ownerDocument;
  // An older browser shows only the static image, which needs the base styles.
  if (!shadow.adoptedStyleSheets) shadow.append(make("style", {}, BASE_STYLE));
  else if (defaultView) shadow.adoptedStyleSheets = [BASE_STYLE, figureStyle].filter(Boolean).map((text) => sheet(text, defaultView));
}

/** The size of a poster inside a wrapper, where `::slotted` does not reach it. */
const WRAPPED_STYLE = "[data-bivalent-wrapper] [slot=poster]{display:block;width:100%;height:100%;max-height:inherit;object-fit:contain}";

/**
 * Puts each wrapper of a poster into the poster's slot, which takes only an element's children. A zoom plugin wraps
 * every image of a page in a link.
 * @param {Element} host
 */
export function slotWrappedPosters(host) {
  for (const child of host.querySelectorAll(":scope>:not([slot])")) {
    const slotted = [...child.querySelectorAll("[slot]")];
    if (!slotted.length || slotted.some(({ slot }) => slot !== "poster")) continue;
    child.slot = "poster";
    child.setAttribute("data-bivalent-wrapper", "");
  }
  if (host.querySelector(":scope>[data-bivalent-wrapper]")) applyHostStyles(host, WRAPPED_STYLE);
}

/**
 * Adds styles, by default those for steps, to the document or shadow root that contains an element.
 * @param {Element} el
 */
export function applyHostStyles(el, text = HOST_STYLE) {
  const { defaultView } = el.ownerDocument;
  if (!defaultView || !el.isConnected || !el.ownerDocument.adoptedStyleSheets) return;
  const root = /** @type {Document | ShadowRoot} */ (el.getRootNode());
  const styles = sheet(text, defaultView);
  if (!root.adoptedStyleSheets.includes(styles)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, styles];
}
