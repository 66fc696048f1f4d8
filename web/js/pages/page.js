// A page of the atlas: the gallery, or one figure. What is the same on all pages starts here.

import {
  addressedLink,
  carriesText,
  currentState,
  Figure,
  h,
  isSupportedBrowser,
  keepPoster,
  later,
  module,
  pageLanguage,
  recoverAddress,
  replaceAddress,
  shortcutOf,
  stored,
  storyIn,
  themeButton,
  trusted,
} from "../figure/shell.js";
import { restored } from "./appended.js";
import { nameScenario } from "./scenario-heading.js";
import { site } from "../site/addresses.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** The keys that choose no run. */
const DISPLAY_KEYS = ["v", "t", "play", "view", "panes", "tab", "curve", "zoom", "fp"];

const { page, live: id = "" } = document.body.dataset;
/** @param {string} id @returns {any} what every page has */
const part = (id) => document.getElementById(id);
/** @type {any} */
const main = document.querySelector("main");
const live = part("figure");
const poster = live.querySelector("picture");

if (page) {
  recoverAddress();
  const repairAddress = () => replaceAddress(location.pathname + restored(location), currentState());
  repairAddress();
  // A link that changes only the fragment does not load the page again. This event precedes its `hashchange`.
  addEventListener("popstate", repairAddress);
}

if (page && new Link(location.search).has("embed")) later("embed").catch(reportError);
else {
  const language = pageLanguage();
  if (language) language.then(() => themeButton(part("theme")));
  else themeButton(part("theme"));
  // In an older browser, site/boot.js explains why the static picture stays.
  if (isSupportedBrowser())
    opened(language).then(
      (parts) => parts && start(parts),
      (error) => Promise.resolve(language).then(() => missing(error)),
    );
}

/**
 * Opens the page's figure. Returns it with the script of the front page or of a linked story, if one is needed.
 * Returns null if a linked story has replaced the page.
 * @param {ReturnType<typeof pageLanguage>} ownLanguage the language of the page, which a story's language replaces
 */
async function opened(ownLanguage) {
  // These scripts load together with the module. `followStories` reports a failure of the story's.
  const extra = !page ? later("front") : storyIn(location.hash) && later("linked").catch(() => null);
  const ofStory = page && extra?.then((script) => script?.storyLanguage(id));
  const replacing = page && extra?.then((script) => script?.replacePage());
  const [[name, exports], script, isReplaced, ...languages] = await Promise.all([pageModule(), extra, replacing, ofStory, ownLanguage]);
  if (isReplaced) return null;
  let language = languages.find(Boolean);
  // The compiler has messages of its own.
  if (language && name !== id) language = await (await later("language")).loadLanguage(language.choice, name);
  const { Player } = language?.translate(exports) ?? exports;
  const link = page ? addressedLink(id) : id;
  const figure = new Figure(live, link, {
    Player,
    module: name,
    language,
    base: site,
    page: Boolean(page),
    caption: link === id ? document.body.dataset.told : "",
  });
  return { figure, script };
}

/**
 * Starts the page's module, and returns its name and its exports. It has the compiler if the address has a scenario's text.
 * @returns {Promise<[string, Awaited<ReturnType<typeof module>>]>}
 */
async function pageModule() {
  const { compiler } = document.body.dataset;
  const needsCompiler = compiler && (await carriesText([location.search + location.hash]));
  // Without the compiler, as for a reader who is offline, the figure still shows the link's run.
  const exports = needsCompiler && (await module(compiler).catch(() => null));
  return exports ? [compiler, exports] : [id, await module(id)];
}

/** Puts round the figure what its page has besides. */
function start({ figure, script }) {
  // Whoever follows a link has chosen its run; whoever loads a page anew has not.
  /** @type {any[]} */
  const [visit] = performance.getEntriesByType("navigation");
  const chosen = page && visit?.type === "navigate";
  if (chosen && choosesRun(figure)) figure.markTouched();
  controls(figure);
  if (page && figure.player && !storyIn(location.hash)) nameScenario(figure);
  const story = page ? followStories(figure, script) : undefined;
  if (!page && figure.player) script.showAsFront(figure);
  if (figure.player) cover(figure, story);
  if (figure.player) addSkipLink(figure);
  if (page) figure.texts?.then(() => figure.notes?.offerPanels()).catch(() => {});
  // The figure comes first, but who reads it waits for the legend.
  setTimeout(async () => {
    await figure.later("about");
    const { mark } = await later("glossary");
    await mark(main);
    figure.guide.caption.setMarker(mark);
  }, 60);
}

/**
 * Returns true if the page's address asks for more than the start. A key that the figure has refused does not count,
 * because no list of tracking keys is complete.
 * @param {Figure} figure
 */
function choosesRun(figure) {
  const refused = figure.call("issues")?.map(({ key }) => key) ?? [];
  return new Link(location.search).without(...DISPLAY_KEYS, ...refused).pairs.length > 0;
}

/**
 * Shows the story in the page's address, now and whenever the reader follows a link to one.
 * @param {Figure} figure
 * @param {typeof import("./linked-story.js") | null} script the script for that, if it is already loaded
 * @returns {Promise<void> | undefined} resolves when the story that the address has now is shown
 */
function followStories(figure, script) {
  if (script) return script.linked(figure);
  const follow = () => (storyIn(location.hash) ? figure.later("linked") : undefined);
  addEventListener("hashchange", follow);
  return follow();
}

/**
 * Hides a run that a story is about to replace, or keeps the poster if the figure shows the same.
 * @param {Figure} figure
 * @param {Promise<void> | undefined} story resolves when the story in the address is open
 */
function cover(figure, story) {
  if (page && storyIn(location.hash)) return keepPoster([figure], { content: null, isExact: false, opened: story });
  const isStart = !page || !location.search;
  // The poster of a draft may be only a title.
  if (isStart && !("draft" in document.body.dataset)) keepPoster([figure], { content: poster, isExact: true });
}

/**
 * Adds the page's first tab stop, which leads past the header and the objects in the picture.
 * @param {Figure} figure
 */
function addSkipLink({ root }) {
  // It is a button, because the address's fragment may hold a story or settings.
  const onclick = () => {
    /** @type {NodeListOf<HTMLElement>} */
    const stops = root.querySelectorAll(":is(.playback,.side) :is(button,input,select)");
    // A picture that does not depend on time has no playback controls, and a hidden control takes no focus.
    [...stops].some((el) => (el.focus(), el === document.activeElement));
  };
  document.querySelector(".top")?.prepend(h("button.skip-link", { type: "button", onclick }, tr("Skip to the figure's controls")));
}

/** Says that nothing can run here, and shows what a page without scripts shows. */
function missing(error) {
  // Has the service worker check what it keeps: see site/boot.js.
  reportError(error);
  const why =
    typeof WebAssembly === "object"
      ? tr("The module could not be loaded ({reason}). Try reloading the page.", { reason: error.message })
      : tr("WebAssembly is unsupported or disabled in this browser.");
  const still = new DOMParser().parseFromString(trusted.createHTML(document.querySelector("noscript")?.textContent ?? ""), "text/html");
  still.querySelector(".failed")?.remove();
  live.replaceChildren(h("p.failed", { role: "alert" }, `${tr("The figures run in WebAssembly.")} ${why}`), ...still.body.childNodes);
}

function controls(figure) {
  const share = part("share");
  share.hidden = !figure.player;
  share.addEventListener("click", () => figure.share());
  const help = () => figure.later("help");
  part("help").addEventListener("click", help);
  const followHistoryLink = () => location.hash.startsWith("#judge") && figure.later("judge");
  followHistoryLink();
  addEventListener("hashchange", followHistoryLink);
  part("glossary").addEventListener("click", () => figure.later("glossary"));
  dropped((file) => figure.later("judge", file));
  figure.enableShortcuts(stored.get("bivalent-keys") !== "off");
  document.addEventListener("keydown", (event) => {
    if (
      shortcutOf(event) === "?" &&
      figure.shortcutsEnabled &&
      !(event.target instanceof Element && event.target.closest("input,select,textarea,dialog"))
    )
      help();
  });
}

/** Takes a file that is dropped anywhere on the page. */
function dropped(take) {
  const on = (type, does) =>
    addEventListener(type, (event) => {
      if (!event.dataTransfer.types.includes("Files")) return;
      event.preventDefault();
      does?.(event.dataTransfer.files[0]);
    });
  on("dragover");
  on("drop", take);
}
