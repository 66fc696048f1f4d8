// The fragment of a figure's address. It names the open panel, and then holds a story and long settings,
// both compressed: `#lanes`, `#story=eJyr…&step=2`, `#z=eJwr…` or `#sweep?seeds=40&z=eJwr…`.
// crates/base/params/src/link/compression.rs reads the settings.

import { Link } from "../link.js";

// Chat programs append text to a link, and some encode its `=` and `&`.
const DATA = /(?:^#|&)z(?:=|%3D)([\w-]*)[^&]*/i;
const STORY = /(?:^#|&)story(?:=|%3D)([\w-]*)(?:(?:&|&amp;|%26)step(?:=|%3D)(\d+))?[^&]*/i;

/**
 * The story in a fragment, with the number of the step to show, or null.
 * @param {string} hash
 */
export function storyIn(hash) {
  const [, data, step = 1] = STORY.exec(hash) ?? [];
  return data == null ? null : { data, step: Number(step) };
}

/**
 * Writes a story's part of a fragment.
 * @param {{ data: string, step: number }} story
 */
export const storyKeys = ({ data, step }) => `story=${data}${step > 1 ? `&step=${step}` : ""}`;

/**
 * The compressed settings in a fragment, or "".
 * @param {string} hash
 */
export const dataIn = (hash) => DATA.exec(hash)?.[1] ?? "";

/**
 * The part of a fragment that names a panel, without the `#`.
 * @param {string} hash
 */
export const panelIn = (hash) => hash.replace(DATA, "").replace(STORY, "").slice(1);

/**
 * Moves a fragment's compressed settings into the query, because links have no fragment inside the page.
 * @param {string | Link} link
 * @param {string} hash
 */
export function withData(link, hash) {
  const data = dataIn(hash);
  return String(data ? new Link(link).with({ z: data }) : link);
}

/** A longer `key=value` pair moves from the query to the fragment, because servers limit the length of a query. */
export const PAIR_MAX = 300;

/**
 * Returns the link under which the site lists a run's precomputed results. Neither panes nor names change them.
 * @param {string} link a link as a figure writes it
 */
export const resultsKey = (link) => String(new Link(link).without("names", "panes"));
