// Finds the language that an element's attribute or its story asks for, and loads it.

import { fragmentOf } from "./attributes.js";
import { script } from "./loading.js";
import { stepElements } from "./story-source.js";
import { ancestors } from "./surroundings.js";
import { storyIn } from "../figure/fragment.js";

/** @import { LanguageChoice } from "../../types/page.d.ts" */
/** @import { Language } from "../language/language.js" */

/**
 * Returns the JSON of the translation in the slot `steps`, or null.
 * @param {Element} host
 */
export const translationJson = (host) =>
  host.querySelector(":scope>[slot=steps][data-translation]")?.getAttribute("data-translation") ?? null;

/**
 * Returns the choice in an element's markup, if there is one. `loadLanguage` refuses an invalid translation.
 * @param {Element} host
 * @returns {LanguageChoice | undefined}
 */
export function choiceInMarkup(host) {
  const [language, json] = [host.getAttribute("language")?.trim(), translationJson(host)];
  if (json == null) return language ? { language } : undefined;
  let translation;
  try {
    translation = JSON.parse(json);
  } catch {
    translation = null;
  }
  return { language: language || translation?.language || "en", translation };
}

/**
 * Returns an element's choice, if it has one. The language of a story in `src` takes precedence over the attribute.
 * @param {Element} host
 * @returns {Promise<LanguageChoice | undefined>}
 */
export async function choiceOf(host) {
  const fragment = fragmentOf(host);
  if (!storyIn(fragment) || stepElements(host).length) return choiceInMarkup(host);
  // The element reports a failure of this script when it shows the steps.
  const narration = await script("narration").catch(() => null);
  return (await narration?.linkedChoice(fragment)) ?? choiceInMarkup(host);
}

/**
 * Loads a language. If its script cannot be loaded, the figure stays English.
 * @param {LanguageChoice} choice
 * @param {string} name the name of the figure's module, or "interface"
 * @returns {Promise<Language | undefined>}
 * @throws {Error} if the choice is invalid
 */
export async function languageOf(choice, name) {
  const loaded = await script("language").catch(() => null);
  return loaded?.loadLanguage(choice, name);
}

/**
 * Returns the tag of the language of an author's captions: their own `lang`, or else the story's language, or else the page's.
 * @param {Element} host
 */
export function captionTag(host) {
  const marked = ancestors(stepElements(host)[0] ?? host).find((el) => el.hasAttribute("lang"));
  return (marked && host.contains(marked) ? marked.lang : (choiceInMarkup(host)?.language ?? marked?.lang)) ?? "";
}
