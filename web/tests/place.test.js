import assert from "node:assert/strict";
import { test } from "node:test";
import { Commentary } from "../js/figure/commentary.js";
import { resultsKey } from "../js/figure/fragment.js";
import { linkedStep, placeKeys } from "../js/figure/place.js";
import { Link } from "../js/link.js";

const RUN = "diagram?v=1&n=3";

/** @type {any[]} */
const EXAMPLES = [{ id: "silence", steps: [1, 2, 3].map((at) => ({ link: RUN, at })) }];

/** @param {{ guide?: object, [field: string]: unknown }} fields @returns {any} a paused figure on its page */
const figureWith = ({ guide, ...fields }) => ({
  ...{ page: true, plain: RUN, moment: 9, examples: EXAMPLES, opened: new Link(RUN) },
  ...{ notes: { tasks: {} }, replay: {}, playback: { linkedMoment: 9 }, guide: { commentary: new Commentary(), ...guide } },
  ...fields,
});

/** @param {any} figure */
const placeQuery = (figure) => new Link("").with(placeKeys(figure)).query;

test("a link names the task or the step, and only on a page", () => {
  const guide = { isFramed: true, example: EXAMPLES[0], index: 2 };
  assert.equal(placeQuery(figureWith({})), "");
  assert.equal(placeQuery(figureWith({ guide })), "guide=silence.2");
  assert.equal(placeQuery(figureWith({ guide, page: false })), "");
  assert.equal(placeQuery(figureWith({ notes: { tasks: { currentId: "stale" } } })), "task=stale");
});

test("a link keeps its place until the texts have arrived", () => {
  assert.equal(placeQuery(figureWith({ notes: null, opened: new Link("?task=a%26b") })), "task=a%26b");
});

test("only an existing step after the opening is resumed", () => {
  assert.deepEqual(linkedStep(EXAMPLES, "silence.2"), { example: EXAMPLES[0], index: 2 });
  for (const value of [null, "silence", "silence.0", "silence.3", "silence.length", "other.1"])
    assert.equal(linkedStep(EXAMPLES, value), null);
});

test("the recipient of a link gets the sender's caption", () => {
  const entry = { views: [{}, { about: "The view" }] };
  for (const subject of /** @type {const} */ (["run", "moment", "view"])) {
    const sender = figureWith({ entry, stage: { view: 1 } });
    sender.guide.commentary.setSubject(subject);
    sender.guide.commentary.follow(sender, "The event");
    const recipient = figureWith({ entry, stage: { view: 1 }, opened: new Link(RUN).with(placeKeys(sender)) });
    recipient.guide.commentary.restore(recipient);
    recipient.guide.commentary.follow(recipient, "The event");
    assert.equal(recipient.guide.commentary.besides("The result"), { run: "The result", moment: "The event", view: "The view" }[subject]);
  }
});

test("a reader who is at a step's moment outside the guide does not link to the step", () => {
  assert.equal(placeQuery(figureWith({ moment: 2 })), "caption=run");
});

test("names and panes do not hide a run's precomputed results", () => {
  assert.equal(resultsKey("diagram?v=1&y=lost&names=A:Oslo&panes=summary"), "diagram?v=1&y=lost");
  assert.equal(resultsKey("diagram?v=1&names=A:Oslo!&"), "diagram?v=1");
});
