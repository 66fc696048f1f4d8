// The reader's *place* on a diagram's page: the task, the guide's step and the subject of the caption. A link records it
// in the keys `task`, `guide` and `caption`, which change neither the run nor its picture.

/** @import { Example } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * Returns the link keys of the reader's place. A key that the link does not need is null.
 * @param {Figure} figure
 * @returns {Record<string, string | null>}
 */
export function placeKeys(figure) {
  const { guide, notes, page, opened } = figure;
  if (!page || guide.story) return {};
  const step = guide.isFramed ? `${guide.example?.id}.${guide.index}` : "";
  // The link's own place applies until the texts with the tasks and the steps have arrived.
  const place = notes?.tasks ? { task: notes.tasks.currentId, guide: step } : { task: opened.get("task"), guide: opened.get("guide") };
  return { task: place.task || null, guide: place.guide || null, caption: captionKey(figure) || null };
}

/**
 * Returns the value of the key `caption`, or "" if the link opens with the same caption without it.
 * @param {Figure} figure
 */
function captionKey({ guide, notes, examples, plain, moment, playing, replay }) {
  if (playing || replay.isPassing || guide.guiding) return "";
  const subject = guide.commentary.linkedSubject(Boolean(guide.step));
  if (subject !== "run") return subject;
  if (guide.step || guide.isFramed || notes?.tasks?.isActive) return "";
  // Without a key, the run and the moment of a step open that step.
  return examples.some(({ steps }) => steps.slice(1).some(({ link, at }) => link === plain && at === moment)) ? subject : "";
}

/**
 * Returns the step that the key `guide` names, or null if there is no such step.
 * @param {Example[]} examples
 * @param {string | null} value an example's id and a step's number, as in `silence.2`
 */
export function linkedStep(examples, value) {
  const [, id, number] = /^(.+)\.([1-9]\d*)$/.exec(value ?? "") ?? [];
  const example = examples.find((it) => it.id === id);
  return example?.steps[Number(number)] ? { example, index: Number(number) } : null;
}
