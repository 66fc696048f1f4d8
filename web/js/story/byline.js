// The notice that a story comes from the author of a link. The link may also carry translations, with which its author
// could reword the notice. A reader therefore always gets one wording that no link can change.

import { selectLanguage, tr } from "../i18n.js";

/** @import { Story } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/** The site's own wording in some languages that have no catalogue. These sentences are model-written. */
/* eslint-disable messages/no-bare-text -- These are translations. */
const NOTICES = new Map([
  ["de", "Vom Urheber dieses Links verfasst, nicht von Bivalent"],
  ["es", "Escrito por el autor de este enlace, no por Bivalent"],
  ["fr", "Écrit par l’auteur de ce lien, et non par Bivalent"],
  ["it", "Scritto dall’autore di questo link, non da Bivalent"],
  ["ja", "Bivalent ではなく、このリンクの作成者が書いたものです"],
  ["ko", "Bivalent가 아니라 이 링크의 작성자가 쓴 내용입니다"],
  ["pt", "Escrito pelo autor deste link, não pelo Bivalent"],
  ["ru", "Написано автором этой ссылки, а не проектом Bivalent"],
]);
/* eslint-enable messages/no-bare-text */

/** @param {string} tag */
const primary = (tag) => tag.split("-")[0].toLowerCase();

/** @param {string} title the story's title, or "" */
const notice = (title) =>
  title
    ? tr("Written by the author of this link, not by Bivalent: “{title}”", { title })
    : tr("Written by the author of this link, not by Bivalent");

/**
 * Formats a message that an author must not reword. It is English if the figure has an author's translations.
 * @param {Figure} figure
 * @param {() => string} format
 */
export function protectedText(figure, format) {
  selectLanguage(figure.language?.choice.translation ? undefined : figure.language);
  const text = format();
  figure.useLanguage();
  return text;
}

/**
 * Returns the notice for a story from a link.
 * @param {Figure} figure
 * @param {Pick<Story, "title" | "language" | "translation">} story
 */
export function byline(figure, { title, language = "", translation }) {
  figure.useLanguage();
  if (!translation) return notice(title);
  const own = NOTICES.get(primary(language));
  const translated = own ? [own, title].filter(Boolean).join(": ") : notice(title);
  // A link could name a language that its reader does not know, so that the notice is unreadable.
  if (own && navigator.languages.some((tag) => primary(tag) === primary(language))) return translated;
  const [english, untitled] = [title, ""].map((text) => protectedText(figure, () => notice(text)));
  // English comes first, so that the author's text can neither displace it nor reverse its direction.
  return translated === english ? english : `${untitled} · ${translated}`;
}
