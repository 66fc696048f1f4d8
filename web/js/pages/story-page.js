// The page for a linked story in another language than that of the diagram's page. An author translates only the
// messages of an embedded story, so this page has only the story's title and the element.

import { currentPanel, h, later } from "../figure/shell.js";
import { matchingTag } from "../language/tags.js";
import { byline } from "../story/byline.js";
import { partAttributes, withParamWords } from "../story/story-html.js";
import { Link } from "../link.js";

/** @import { Story } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/**
 * Returns true if a story replaces the diagram's page. The key `v` and the name of a panel ask for the full page.
 * @param {Story} story
 */
export function needsOwnPage({ language }) {
  if (!language || new Link(location.search).has("v") || currentPanel()) return false;
  return !matchingTag(language, [document.documentElement.lang]);
}

/**
 * Replaces the diagram's page with the story in the address.
 * @param {Story} story
 * @param {(figure: Figure) => void} onOpen called once the figure shows the story
 */
export async function showOwnPage(story, onOpen) {
  const [heading, place] = [h("h1.serif", {}, "\u00a0"), document.getElementById("figure")];
  // The figure opens on the first step's run, which has the story's verdicts.
  const link = Link.of(document.body.dataset.page ?? "", new Link(story.steps[0]?.link ?? "").query);
  const element = h("bivalent-figure", { src: `${link}${location.hash}`, compact: "", "data-story-page": "" });
  for (const [name, value] of partAttributes(story)) if (value) element.setAttribute(name, value);
  document.documentElement.lang = story.language ?? "";
  // eslint-disable-next-line messages/no-bare-text -- This is a name.
  document.title = "Bivalent";
  document.body.classList.add("story-page");
  place?.replaceChildren(element);
  document.querySelector("main")?.replaceChildren(h("div.head", {}, heading), place ?? element);
  addEventListener("hashchange", () => location.reload());
  element.addEventListener("ready", () => {
    const { figure } = element;
    // A story that cannot be opened has no byline, so its title must not appear either.
    if (!figure.guide.story) return;
    // The slider names are known only now.
    const { controls } = withParamWords(story, figure.entry);
    if (controls && controls !== story.controls) element.setAttribute("params", controls);
    heading.textContent = story.title.trim() || figure.entry.title;
    document.title = `${heading.textContent} · ${byline(figure, { ...story, title: "" })}`;
    onOpen(figure);
  });
  await later("bivalent");
}
