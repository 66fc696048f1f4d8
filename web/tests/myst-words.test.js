import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { linkedWords } from "../../static/myst-words.mjs";
import { fromShortForm, settingsOf, targetsOf } from "../js/element/word-markup.js";

/** Converts a link that comes before or after a figure. */
function convert(url, title, isAfter = false, identifier = "fig-a") {
  const [link, model, messages] = [{ type: "link", url, title }, { src: "diagram" }, []];
  const figure = { type: "div", identifier, children: [{ type: "anywidget", model }] };
  const file = { message: (text) => messages[messages.push({ text }) - 1] };
  for (const { plugin } of linkedWords) plugin()({ type: "root", children: isAfter ? [figure, link] : [link, figure] }, file);
  return { link, model, errors: messages.filter(({ fatal }) => fatal).map(({ text }) => text) };
}

test("the MyST plugin turns a word into a span that names its figure", () => {
  assert.deepEqual(convert("fig:n:B#Fig-A", "observer", true), {
    link: { type: "span", class: "bivalent-word fig:n:B#bivalent-fig-a look:observer" },
    model: { src: "diagram", anchor: "bivalent-fig-a" },
    errors: [],
  });
  assert.equal(convert("fig:?lat=1s").link.class, "bivalent-word fig:?lat=1s");
  for (const url of ["https://example.org", "fig:raft"]) assert.equal(convert(url).link.type, "link");
});

test("the MyST plugin fails for an unknown figure or look", () => {
  assert.match(convert("fig:cut#b").errors[0], /label b/);
  assert.match(convert("fig:cut", "bold").errors[0], /"bold" is unknown/);
  assert.match(convert("fig:cut", "", true).errors[0], /no figure follows/);
});

test("a title makes a word only if it is a look", () => {
  const { link, errors } = convert("fig:raft", "The Raft figure");
  assert.deepEqual([link.type, errors], ["link", []]);
  assert.equal(convert("fig:raft", "node").link.type, "span");
});

test("the element and the MyST plugin read addresses as mdBook does", () => {
  const read = (url) => {
    const word = fromShortForm(url, "");
    return { targets: targetsOf(word), settings: [...settingsOf(word)], figure: word.figure };
  };
  for (const { url, ...expected } of JSON.parse(readFileSync(new URL("../../tests/words.json", import.meta.url), "utf8"))) {
    assert.deepEqual(read(url), expected, url);
    const { link, model, errors } = convert(url, url === "fig:" ? "node" : "", false, expected.figure);
    assert.deepEqual([read(link.class.split(" ")[1]), errors], [{ ...expected, figure: model.anchor ?? "" }, []], url);
  }
});
