import assert from "node:assert/strict";
import { test } from "node:test";
import { endingAt } from "../js/figure/slider-scale.js";

// The bundler defines this name.
Object.assign(globalThis, { ASSETS_PATH: "./" });
const { Suggestions } = await import("../js/figure/suggestions.js");

const invitation = { target: "n:A", text: "Choose consistency", does: "mode=cp" };
const options = ["ap", "cp", "ca"].map((id) => ({ id, label: id }));
const specs = [
  { id: "mode", label: "mode", kind: "choice", options },
  { id: "loss", label: "message loss", kind: "share", min: 0, max: 5e5, step: 1e4, scale: "linear" },
];

/** Returns a page at its start, and a function that sets its controls and returns the next suggestion. */
function openPage() {
  const start = { steps: [{ link: "demo?mode=ap&loss=0" }] };
  const page = {
    entry: { specs, controls: ["mode", "loss"], pictured: [], slider_names: { loss: ["loss"] } },
    examples: [start],
    guide: { example: start },
    opening: { plain: start.steps[0].link },
    replay: {},
    report: {},
    call: (method, query) => (method === "subject_link" && query === page.subject ? "demo" : undefined),
  };
  const suggestions = new Suggestions(page, invitation);
  const after = (mode, loss) => {
    page.plain = `demo?mode=${mode}&loss=${loss}`;
    page.controls = { values: [{ text: mode }, { text: String(loss), raw: loss, max: 5e5 }] };
    return suggestions.next();
  };
  return { page, after };
}

test("the lesson's invitation comes first, then the other options, the network and a task", () => {
  const { after } = openPage();
  assert.equal(after("ap", 0).invitation, invitation);
  assert.deepEqual(after("cp", 0).settings, [["mode", "ca"]]);
  assert.deepEqual(after("ca", 0).settings, [["loss", "25%"]]);
  assert.deepEqual(after("ca", 25e4), { text: "Solve a task" });
  assert.deepEqual(after("ap", 0), { text: "Solve a task" });
});

test("the invitation goes with a change of its control, and another subject is not offered", () => {
  const { page, after } = openPage();
  page.subject = "mode=cp";
  after("ap", 0);
  assert.deepEqual(after("ca", 0).settings, [["loss", "25%"]]);
});

test("a cure takes the place of the invitation, which returns afterwards", () => {
  const { page, after } = openPage();
  page.report = { explanation: { cure: { label: "Remove the message loss", settings: [["loss", "0%"]] } } };
  assert.equal(after("ap", 1e5).text, "Remove the message loss");
  page.report = {};
  assert.equal(after("ap", 1e4).invitation, invitation);
});

test("a slider ends where the other settings allow, but stays within an author's range", () => {
  const spec = { min: 1, max: 9 };
  assert.equal(endingAt(spec, spec, { max: 5 }).max, 5);
  assert.equal(endingAt({ min: 2, max: 4 }, spec, { max: 5 }).max, 4);
  assert.equal(endingAt({ min: 2, max: 12 }, spec, { max: 9 }).max, 12);
});
