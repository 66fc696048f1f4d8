// The story in the address of a diagram's page.

import { lateStyles } from "../figure/late-styles.js";
import { currentAddress, currentPanel, currentState, fragment, later, replaceAddress, storyIn, text } from "../figure/shell.js";
import { protectedText } from "../story/byline.js";
import { linkedChoice, linkedStory, openLinkedStory } from "../story/story.js";
import { needsOwnPage, showOwnPage } from "./story-page.js";
import { tr } from "../i18n.js";

/** @import { LanguageChoice, Story } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */
/** @import { Language } from "../language/language.js" */

/** @type {LanguageChoice | undefined} the language of the story with which the page was loaded */
let openingChoice;
let isFollowing = false;

/** Replaces the diagram's page with the story in its address, if that story needs its own page. Resolves to true if it does. */
export async function replacePage() {
  const story = await linkedStory(location.hash);
  if (!story || !needsOwnPage(story)) return false;
  await showOwnPage(story, (figure) => figure.addEventListener("report", () => setStep(figure.guide.storyStep)));
  return true;
}

/**
 * Loads the language of the story in the page's address, if it names one. If that fails, the page's language applies.
 * @param {string} module the name of the figure's module
 * @returns {Promise<Language | undefined>}
 */
export async function storyLanguage(module) {
  lateStyles();
  openingChoice = await linkedChoice(location.hash);
  const script = openingChoice && (await later("language").catch(() => null));
  return script?.loadLanguage(openingChoice, module);
}

/** Returns true if the story in the page's address needs another language than the figure has. */
async function needsOtherLanguage() {
  const own = { language: document.documentElement.dataset.language ?? "en" };
  const [wanted, shown] = [await linkedChoice(location.hash), openingChoice].map((choice) => JSON.stringify(choice ?? own));
  return wanted !== shown;
}

/**
 * Shows the story in the page's address, now and whenever the reader follows a link to another. While the
 * story is shown, the page has its title, and the address has its current step.
 * @param {Figure} figure
 * @returns {Promise<void>} resolves when the address that the page has now is shown
 */
export async function linked(figure) {
  if (isFollowing) return;
  isFollowing = true;
  const [heading, purpose] = document.querySelectorAll(".head>*");
  const own = { tab: document.title, heading: [...heading.childNodes], purpose: purpose.textContent };
  /** @type {Story | null} */
  let story = null;
  const shown = () => (figure.guide.story === story ? story : null);
  const showTitle = () => {
    const title = shown()?.title.trim();
    document.title = title ? protectedText(figure, () => tr("{title} · A story by this link's author", { title })) : own.tab;
    heading.setAttribute("lang", (title && story?.language) || document.documentElement.lang);
    purpose.setAttribute("lang", title ? (story?.translation ? "en" : figure.root.lang) : document.documentElement.lang);
    heading.replaceChildren(...(title ? [title] : own.heading));
    const origin = () => tr("A story by the author of this link, told with the diagram “{title}”.", { title: figure.entry.title });
    text(purpose, title ? protectedText(figure, origin) : own.purpose);
  };
  const open = async () => {
    story = null;
    const predictions = currentState()?.progress.predictions;
    // A figure keeps the language with which it was created.
    if (storyIn(location.hash) && (await needsOtherLanguage())) return location.reload();
    await lateStyles();
    if (await openLinkedStory(figure, location.hash)) story = figure.guide.story;
    if (story && predictions) figure.guide.restorePredictions(predictions);
    showTitle();
  };
  figure.addEventListener("story", showTitle);
  figure.addEventListener("report", () => shown() && setStep(figure.guide.storyStep));
  addEventListener("hashchange", open);
  await open();
}

/**
 * Records the current step of the story in the page's address.
 * @param {number} step
 */
function setStep(step) {
  const story = storyIn(currentAddress().hash);
  if (story && story.step !== step) replaceAddress(fragment(currentPanel(), undefined, { ...story, step }), currentState());
}
