// Fetches static images, scripts, styles and WebAssembly modules from the site, once for all figures of a page.

import { hasOnlyKeys, diagramOf, fragmentOf, isOn, linkIn, sourceOf } from "./attributes.js";
import { withOpening } from "./opening.js";
import { hasStory } from "./story-source.js";
import { compilerModule, showsText } from "../figure/scenario-text.js";
import { asset, build, importAsset, isInlined, isPartial, site } from "../site/addresses.js";
import { askToReload, checkRelease, isUnreachable, offlineReason, updatedReason } from "../site/release.js";
import { isSupportedBrowser, supportedBrowsers } from "../site/support.js";
import { tr } from "../i18n.js";

/** @import { Language } from "../language/language.js" */

/** The element's name. */
export const NAME = "bivalent-figure";

/** Caches the result of a load. A load that failed is tried again on the next call. */
function once(load) {
  let kept;
  return () =>
    (kept ??= load().catch((error) => {
      kept = null;
      throw error;
    }));
}

/** A page that runs an outdated release from its cache gets the new release when it is next loaded. */
const checkReleaseOnce = once(() => checkRelease(site, build));

/**
 * Throws the error of a failed load, or a plainer one if the host is unreachable or no longer has this release. It asks
 * the host again, because a new release may have arrived since the page was loaded.
 * @param {Error} error
 * @returns {Promise<never>}
 */
async function explainFailure(error) {
  // The security policy of another site's page may block every request, although the reader is online.
  if (location.href.startsWith(site.href) && (await isUnreachable(site))) throw new Error(offlineReason(), { cause: error });
  throw (await checkRelease(site, build)) ? new Error(updatedReason(), { cause: error }) : error;
}

/**
 * Loads one of this build's scripts.
 * @param {"pair" | "narration" | "language"} name
 * @returns {Promise<any>}
 */
export const script = (name) => importAsset(`${name}.js`).catch(askToReload).catch(explainFailure);

/** The scripts and styles that all figures share. */
const common = once(() => Promise.all([importAsset("shell.js"), styles()]));

/** @type {() => Promise<import("../../types/page.d.ts").Catalogue>} the site's catalogue */
const listed = once(async () => (await file("catalogue.json")).json());

async function file(name) {
  const answer = await fetch(asset(name));
  if (!answer.ok) throw new Error(`${name}: ${answer.status}`);
  return answer;
}

/** Returns true if a text has the form of a diagram's id. No other text ever becomes part of a request. */
export const isDiagramId = (id) => /^[a-z0-9-]+$/.test(id);

/**
 * Returns the links and the fragment from which an element may take a run.
 * @param {Element} el
 */
export const linksOf = (el) => [
  sourceOf(el) + fragmentOf(el),
  el.getAttribute("against") ?? "",
  ...[...el.querySelectorAll("[data-src]")].map((step) => step.getAttribute("data-src") ?? ""),
];

/**
 * Loads everything that a live figure of a diagram needs.
 * @param {string} id
 * @param {string[]} links the links that the figure may open
 * @param {(module: string) => Promise<Language | undefined>} loadLanguage loads the figure's language for a module
 */
export async function load(id, links, loadLanguage) {
  if (!isDiagramId(id)) throw new Error(tr('there is no diagram "{id}"', { id }));
  if (!isSupportedBrowser())
    throw new Error(tr("this browser is too old, and the figure needs {browsers}", { browsers: supportedBrowsers() }));
  if (typeof WebAssembly !== "object") throw new Error(tr("WebAssembly is unsupported or disabled in this browser"));
  if (isInlined) throw new Error(tr("the page contains a copy of bivalent.js, but must load that script from the site"));
  checkReleaseOnce();
  const [[shell, style], { figures, weights }] = await Promise.all([common(), listed()]).catch(askToReload).catch(explainFailure);
  /** @type {typeof import("../figure/shell.js")} */
  const { carriesText, Figure, keepPoster, module, selectLanguage } = shell;
  const ids = figures.map((one) => one.id);
  if (!ids.includes(id)) throw new Error(tr('there is no diagram "{id}"; the diagrams are {ids}', { id, ids: ids.join(", ") }));
  const start = (/** @type {string} */ name) => Promise.all([name, module(name)]);
  const own = ownModule(id, await carriesText(links), weights);
  // A reader who is offline may have stored any of these. Without the compiler, the figure still shows the link's run.
  const [first, ...others] = new Set([chosen(own, weights), own, ...(ALL in weights ? [ALL] : []), id]);
  const started = others.reduce((attempt, other) => attempt.catch(() => start(other)), start(first)).catch(askToReload);
  const [[name, exports], languageOfFirst] = await Promise.all([started, loadLanguage(first)]).catch(explainFailure);
  const language = name === first ? languageOfFirst : await loadLanguage(name);
  const { Player } = language?.translate(exports) ?? exports;
  return { Figure, Player, secondLink: exports.second_link, keepPoster, selectLanguage, language, module: name, style };
}

/**
 * Returns the link that an element shows for `src` or `against`, which the attribute `opening` may complete.
 * @param {Element} el
 * @param {string} source a link or a full address
 */
export async function shownLink(el, source) {
  // A story has its own run, and a list of differing keys is no link.
  if (!isOn(el, "opening") || hasStory(el) || hasOnlyKeys(source)) return source;
  const link = linkIn(source);
  return withOpening(link, (await listed()).openings[diagramOf(link)], isOn(el, "autoplay"));
}

/** Returns a canonical form of a link's run, without its moment and view. */
function run(link) {
  const [id, query] = link.split("?");
  const pairs = [...new URLSearchParams(query)].filter(([key]) => !/^(v|t|play|view|zoom|fp|scenario)$/i.test(key));
  return [id, ...pairs.map(String).sort()].join("&");
}

/**
 * Returns the address of a static image of the link's run. If the site has none, the image shows the diagram's title.
 * @param {string} link
 * @param {string} folder the folder of a language's pages with its slash, or ""
 */
export async function picture(link, folder) {
  const [id] = link.split("?");
  const stills = await listed().then(
    (catalogue) => Object.entries(catalogue.stills),
    () => [],
  );
  const path = isPartial ? undefined : stills.find(([known]) => run(known) === run(link))?.[1];
  return { src: new URL(`${folder}${path ?? `${id}/cover.svg`}?build=${build}`, site).href, showsRun: Boolean(path) };
}

/** The module with every diagram. */
const ALL = "all";
const loaded = new Set();

/**
 * Returns the smallest module that runs a figure. Only some diagrams have a module with the compiler.
 * @param {string} id
 * @param {boolean} hasText true if the figure has a scenario's text
 * @param {Record<string, number | undefined>} weights the sizes of the modules, which a draft does not list
 */
const ownModule = (id, hasText, weights) => (hasText && (compilerModule(id) in weights || !(id in weights)) ? compilerModule(id) : id);

/**
 * Chooses a figure's own module, or ALL if that is smaller than the modules that the page still needs. The first module of a
 * page is always a figure's own, because the reader would otherwise wait about four times as long for any live figure.
 * A book's partial copy of the site gives ALL a weight only if it has that module.
 */
function chosen(id, weights) {
  const all = [...document.querySelectorAll(NAME)];
  const others = all.filter((figure) => figure.getAttribute("reveal") !== "interaction");
  const modules = others.map((figure) => ownModule(diagramOf(sourceOf(figure)), linksOf(figure).some(showsText), weights));
  const needed = [...new Set([id, ...modules])].filter((one) => !loaded.has(one));
  const sum = needed.reduce((sum, one) => sum + (weights[one] ?? 0), 0);
  const name = loaded.size > 0 && !loaded.has(id) && (loaded.has(ALL) || sum > weights[ALL]) ? ALL : id;
  loaded.add(name);
  return name;
}

/** Fetches the styles as text for constructed style sheets, which a content security policy does not restrict. */
async function styles() {
  const texts = await Promise.all(
    ["tokens.css", "style.css", "below.css", "embed.css", "compare.css"].map(async (name) => (await file(name)).text()),
  );
  // A shadow tree has no root element and no body, so `.root` takes the rules of both.
  return texts.join("\n").replace(/:root|\bbody(?=\{)/g, ".root");
}
