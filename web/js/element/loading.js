// Fetches static images, scripts, styles and WebAssembly modules from the site, once for all figures of a page.

import { fragmentOf, performs, sourceOf } from "./attributes.js";
import { nearest } from "./nearest.js";
import { EXAMPLES } from "./sketch-sizes.js";
import { findImage } from "./static-images.js";
import { compilerModule, showsText } from "../figure/scenario-text.js";
import { asset, build, importAsset, isInlined, isPartial, site } from "../site/addresses.js";
import { askToReload, checkRelease, isUnreachable, offlineReason, updatedReason } from "../site/release.js";
import { isSupportedBrowser, supportedBrowsers } from "../site/support.js";
import { tr } from "../i18n.js";

/** @import { Language } from "../language/language.js" */
/** @import { Link } from "../link.js" */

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
 * Returns the error for an id that no diagram has. It suggests the nearest id, or else lists all ids.
 * @param {string} id
 */
export function unknownDiagram(id) {
  const ids = Object.keys(EXAMPLES);
  const match = nearest(id, ids);
  if (match) return new Error(tr('there is no diagram "{id}"; the nearest match is "{match}"', { id, match }));
  return new Error(tr('there is no diagram "{id}"; the diagrams are {ids}', { id, ids: ids.join(", ") }));
}

/**
 * Returns the links and the fragment from which an element may take a run.
 * @param {Element} el
 */
const linksOf = (el) => [
  String(sourceOf(el)) + fragmentOf(el),
  el.getAttribute("against") ?? "",
  ...[...el.querySelectorAll("[data-src]")].map((step) => step.getAttribute("data-src") ?? ""),
];

/**
 * Loads everything that an element's live figure needs.
 * @param {Element} el
 * @param {(module: string) => Promise<Language | undefined>} loadLanguage loads the figure's language for a module
 */
export async function load(el, loadLanguage) {
  const [id, links, mayPerform] = [sourceOf(el).diagram, linksOf(el), performs(el)];
  if (!isDiagramId(id)) throw unknownDiagram(id);
  if (!isSupportedBrowser())
    throw new Error(tr("this browser is too old, and the figure needs {browsers}", { browsers: supportedBrowsers() }));
  if (typeof WebAssembly !== "object") throw new Error(tr("WebAssembly is unsupported or disabled in this browser"));
  if (isInlined) throw new Error(tr("the page contains a copy of bivalent.js, but must load that script from the site"));
  checkReleaseOnce();
  const [[shell, style], { figures, weights }] = await Promise.all([common(), listed()]).catch(askToReload).catch(explainFailure);
  /** @type {typeof import("../figure/shell.js")} */
  const { carriesText, Figure, keepPoster, module, selectLanguage } = shell;
  if (!figures.some((one) => one.id === id)) throw unknownDiagram(id);
  const start = (/** @type {string} */ name) => Promise.all([name, module(name)]);
  const hasText = await carriesText(links);
  const own = ownModule(id, hasText && mayPerform, weights);
  // A reader who is offline may have stored any of these. Without the compiler, the figure still shows the link's run.
  const [first, ...others] = new Set([chosen(own, weights), own, ...(ALL in weights ? [ALL] : []), id, ownModule(id, hasText, weights)]);
  const started = others.reduce((attempt, other) => attempt.catch(() => start(other)), start(first)).catch(askToReload);
  const [[name, exports], languageOfFirst] = await Promise.all([started, loadLanguage(first)]).catch(explainFailure);
  const language = name === first ? languageOfFirst : await loadLanguage(name);
  const { Player } = language?.translate(exports) ?? exports;
  return {
    Figure,
    Player,
    secondLink: exports.second_link,
    withOpening: exports.with_opening,
    keepPoster,
    selectLanguage,
    language,
    module: name,
    style,
  };
}

/**
 * Returns the address of a static image of the link's run, and the link that the image shows. If the site has none, the
 * image shows the diagram's title.
 * @param {Link} link
 * @param {string} folder the folder of a language's pages with its slash, or ""
 */
export async function picture(link, folder) {
  const images = await listed().then(
    (catalogue) => catalogue.stills,
    () => ({}),
  );
  const image = isPartial ? undefined : findImage(images, link);
  return { src: new URL(`${folder}${image?.path ?? `${link.diagram}/cover.svg`}?build=${build}`, site).href, shown: image?.link };
}

/** The module with every diagram. */
const ALL = "all";
const loaded = new Set();

/**
 * Returns the smallest module that runs a figure. Only some diagrams have a module with the compiler.
 * @param {string} id
 * @param {boolean} hasText true if the figure performs a scenario's text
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
  const modules = others.map((figure) => ownModule(sourceOf(figure).diagram, performs(figure) && linksOf(figure).some(showsText), weights));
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
