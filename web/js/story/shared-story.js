// The story that Share offers: the one that a figure shows, or else the one in its open editor.

/** @import { Figure } from "../figure/figure.js" */
/** @import { Story } from "../../types/page.d.ts" */

/** @type {WeakMap<Figure, () => Story | null>} returns the story in each open editor, unless that story is incomplete */
export const editedStories = new WeakMap();

/**
 * @param {Figure} figure
 * @returns {{ story: Story | null, step: number }} the story, and the number of the step at which it opens
 */
export function sharedStory(figure) {
  const { story, storyStep } = figure.guide;
  return story ? { story, step: storyStep } : { story: editedStories.get(figure)?.() ?? null, step: 1 };
}
