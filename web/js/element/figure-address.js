// The address of a host page that names one of its figures and a reader's settings, as in
// `one.html?bivalent=fig-cap&bivalent.lat=120ms`. It uses the query, because the fragment belongs to the page's anchors.

import { sourceOf } from "./attributes.js";
import { NAME } from "./loading.js";
import { Link } from "../link.js";
import { importAsset } from "../site/addresses.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** The key of the figure's name, and the start of each setting's key. */
const [KEY, PREFIX] = ["bivalent", "bivalent."];

/**
 * Returns a page's address with a figure's name and settings, in place of earlier ones and of the fragment.
 * @param {string} page @param {string} name @param {Record<string, string | null>} settings
 */
export function addressWith(page, name, settings) {
  const link = new Link(page.split("#")[0]);
  const earlier = link.entries.map(([key]) => key).filter((key) => key.startsWith(PREFIX));
  const values = Object.fromEntries(Object.entries(settings).map(([key, value]) => [PREFIX + key, value]));
  return String(link.without(...earlier).with({ [KEY]: name, ...values }));
}

/** @param {string} page an address, whose figure and settings are returned. `run` is 1 or 2 for one of two runs, or else 0. */
export function requestIn(page) {
  const link = new Link(page);
  const [, name, run = 0] = /^(.*?)(?:\/([12]))?$/s.exec(link.get(KEY) ?? "") ?? [];
  const settings = link.entries.flatMap(([key, value]) => (key.startsWith(PREFIX) ? [[key.slice(PREFIX.length), value]] : []));
  return name ? { name, run: Number(run), settings } : null;
}

/**
 * Returns the id of an element or of a wrapper around only that element. Without an id, the second figure of a diagram is `ID-2`.
 * @param {Element} el
 * @returns {string}
 */
function nameOf(el) {
  const root = /** @type {ShadowRoot} */ (el.getRootNode());
  /** @type {Element[]} */
  const all = [...root.querySelectorAll(NAME)];
  if (root.host?.localName === NAME) return `${nameOf(root.host)}/${all.indexOf(el) + 1}`;
  const wrapper = el.parentElement?.querySelectorAll(NAME).length === 1 ? el.parentElement.id : "";
  const { diagram } = sourceOf(el);
  return el.id || wrapper || `${diagram}-${all.filter((one) => sourceOf(one).diagram === diagram).indexOf(el) + 1}`;
}

/** @param {string} link a link, whose interventions are returned without their times */
const codesOf = (link) => (new Link(link).get("ev") ?? "").replace(/@[^,]*/g, "");

/**
 * Returns the address of the page with the reader's changes to a figure.
 * @param {Figure} figure
 * @param {string} source the author's link
 */
export function addressOf(figure, source) {
  /** @type {Record<string, string | null>} */
  const settings = {};
  const [values, scripts] = [figure.call("values"), new Set()];
  /** @param {string} link a run from which the settings start. The example of another subject is returned, if they pick one. */
  const compareWith = (link) => {
    const player = new figure.Player(link);
    for (const [at, { text }] of player.values().entries())
      if (text !== values[at].text) settings[figure.entry.specs[at].id] = values[at].text;
    scripts.add(codesOf(player.link(false)));
    const subject = player.subject_link(new Link("").with(settings).query);
    player.free();
    return subject;
  };
  const subject = compareWith(source);
  if (subject) compareWith(subject);
  // The settings stretch a script again, so only the reader's own interventions need their times.
  const shown = new Link(figure.call("link", !figure.cycle));
  if (!scripts.has(codesOf(figure.plain))) Object.assign(settings, { ev: shown.get("ev") ?? "", t: shown.get("t") });
  return addressWith(location.href, nameOf(figure.host), settings);
}

/** The request in the page's address, until its figure has appeared. */
let request = requestIn(globalThis.location?.href ?? "");

/** @type {WeakSet<Element>} the element that has its settings from the page's address */
export const addressed = new WeakSet();

/**
 * Scrolls to an element and applies the reader's settings, if the page's address names it.
 * @param {HTMLElement & { start: () => Promise<Figure | null> }} el
 */
export async function followAddress(el) {
  if (!request || request.name !== nameOf(el)) return;
  const { run, settings } = request;
  request = null;
  if (settings.length) addressed.add(el);
  for (let fold = el.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
  // An anchor takes precedence, and so does the position that the browser restores after a reload.
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (!location.hash && visit?.type === "navigate")
    requestAnimationFrame(() => el.scrollIntoView({ block: "center", behavior: "instant" }));
  const first = await el.start();
  const figure = /** @type {Figure | null} */ (await (el.shadowRoot?.querySelectorAll(NAME)[run - 1]?.start() ?? first));
  if (!figure?.player || !settings.length) return;
  /** @type {typeof import("../figure/shell.js")} */
  const { setPhrase } = await importAsset("shell.js");
  // Keys such as `names` and `notes` would put a stranger's words into the author's figure.
  const keys = ["ev", "t", ...figure.entry.specs.map(({ id }) => id)];
  const issue = setPhrase(figure, new Link("").with(Object.fromEntries(settings.filter(([key]) => keys.includes(key)))).query);
  selectLanguage(figure.language);
  const unknown = settings
    .filter(([key]) => !keys.includes(key))
    .map(([key]) => ({ key, message: tr("This figure has no such setting.") }));
  if (issue || unknown.length) figure.notice.show(tr("Some settings in the link were adjusted:"), [...(issue ? [issue] : []), ...unknown]);
}
