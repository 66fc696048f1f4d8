// Sets the classes and the attributes inside the element by which its style sheets select, and its accessible name.

import { hasTwoFigures, isBare, isObserved, isOn, isSmall, namesControls, performs, transportOf, writtenKey } from "./attributes.js";
import { controlsHeight, heightAt, isSized, isTall, sequencePoster, WIDTHS } from "./heights.js";
import { STEP_PICTURE } from "./markup.js";
import { hasStory, stepElements } from "./story-source.js";
import { backgroundBehind, isAutoDark, isOnDark } from "./surroundings.js";
import { LEVEL } from "../figure/sketch-views.js";
import { tr } from "../i18n.js";

/**
 * @param {HTMLElement} element
 * @param {HTMLElement} root the outermost element of its shadow tree
 */
export function applyLayoutClasses(element, { classList, dataset, style }) {
  const illustrated = stepElements(element).some((step) => step.querySelector(STEP_PICTURE));
  classList.toggle("small", isSmall(element));
  classList.toggle("bare", isBare(element));
  const isControlled = classList.toggle("controlled", namesControls(element));
  const replacesCaption = isOn(element, "live-caption") && element.querySelector(":scope>[slot=caption]");
  const hasSentence = Boolean(replacesCaption || (performs(element) && writtenKey(element, "scenario")));
  const isAdjustable = !isBare(element) || isControlled;
  classList.toggle("live-caption", hasSentence && isAdjustable);
  const hasOnlyLegend = replacesCaption && element.querySelector(":scope>[slot=caption] [data-outcome]:empty");
  classList.toggle("spare-line", isAdjustable && (element.hasAttribute("goal") || Boolean(hasOnlyLegend)));
  classList.toggle("sized", isSized(element));
  classList.toggle("tall", isTall(element));
  classList.toggle("repeats", isOn(element, "repeat"));
  classList.toggle("observed", isObserved(element));
  classList.toggle("two", hasTwoFigures(element));
  classList.toggle("guided", hasStory(element));
  classList.toggle("illustrated", illustrated);
  for (const width of WIDTHS) style.setProperty(`--high-${width}`, `${heightAt(element, width)}px`);
  for (const width of WIDTHS) style.setProperty(`--bar-${width}`, controlsHeight(element, width));
  for (const [name, width] of Object.entries({ "--narrow-poster": 0, "--wide-poster": LEVEL })) {
    const posterWidth = sequencePoster(element, width)?.width;
    style.setProperty(name, posterWidth ? `${posterWidth}px` : "none");
  }
  dataset.transport = transportOf(element);
}

/**
 * Names a figure after its caption, or else after its live picture. The label applies while neither exists.
 * @param {HTMLElement} element
 * @param {HTMLElement} root the outermost element of its shadow tree
 */
export function applyName(element, root) {
  root.setAttribute("aria-labelledby", element.querySelector(":scope>[slot=caption]") ? "caption" : "picture");
  root.setAttribute("aria-label", element.getAttribute("alt") || tr("Interactive figure"));
}

/**
 * @param {HTMLElement} element
 * @param {HTMLElement} root the outermost element of its shadow tree
 * @param {HTMLElement} sensor the element that reveals the browser's automatic dark mode
 */
export function applyTheme(element, root, sensor) {
  const asked = element.getAttribute("theme");
  const fixed = asked === "light" || asked === "dark";
  if (!fixed && !element.isConnected) return;
  const theme = fixed ? asked : isOnDark(element) ? "dark" : "light";
  if (root.dataset.theme !== theme) root.dataset.theme = theme;
  // Automatic dark mode would darken the page behind a transparent canvas, but not the canvas. A light figure
  // therefore opts out, and paints the page's original background itself.
  const isOnDarkened = theme === "light" && element.isConnected && isAutoDark(sensor);
  root.classList.toggle("on-darkened", isOnDarkened);
  if (isOnDarkened) root.style.setProperty("--page-ground", backgroundBehind(element) ?? "white");
}

/**
 * Adapts an element to a change of its page's theme or zoom.
 * @param {HTMLElement & { figure: import("../figure/figure.js").Figure | null }} element
 * @param {HTMLElement} root @param {HTMLElement} sensor
 * @param {boolean} settled true if the change is over, so that it is worth measuring the figure
 */
export function followSurroundings(element, root, sensor, settled) {
  applyTheme(element, root, sensor);
  const stage = settled && element.figure?.player && element.figure.stage;
  if (stage && stage.scale !== stage.enlarged) stage.measure();
}
