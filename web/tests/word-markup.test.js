import assert from "node:assert/strict";
import { test } from "node:test";
import { fromShortForm, settingsOf, targetsOf, wordMistakes } from "../js/element/word-markup.js";

test("the short form names targets, settings, a figure and a look", () => {
  assert.deepEqual(fromShortForm("fig:n:B", "observer"), { figure: "", highlight: "n:B", look: "observer" });
  assert.deepEqual(fromShortForm("fig:?lat=200ms&ev=#slow", ""), { figure: "slow", highlight: "", set: "lat=200ms&ev=" });
  assert.deepEqual(fromShortForm("fig:cut?w=2", ""), { figure: "", highlight: "cut", set: "w=2" });
});

test("a renderer's percent-encoding is undone once, and a bare percent sign is kept", () => {
  const word = fromShortForm("fig:value:%E4%BA%8C?ev=xA%401&loss=5%&text=a%26b#%E5%9B%BE", "");
  assert.deepEqual([word.highlight, word.figure], ["value:二", "图"]);
  assert.deepEqual(Object.fromEntries(settingsOf(word)), { ev: "xA@1", loss: "5%", text: "a&b" });
  assert.equal(fromShortForm("fig:value:5%", "").highlight, "value:5%");
});

test("commas or spaces separate targets", () => {
  assert.deepEqual(targetsOf({ highlight: "n:A,n:B  cut, " }), ["n:A", "n:B", "cut"]);
  assert.deepEqual(targetsOf({}), []);
});

test("an unknown setting or look is reported with the valid ones", () => {
  assert.deepEqual(wordMistakes({ set: "lat=1s&ev=", look: "new" }, ["lat"]), []);
  assert.deepEqual(wordMistakes({ set: "delay=1s", look: "blue" }, ["lat"]), [
    'The setting "delay" is unknown. The settings are: lat, ev, panes.',
    'The look "blue" is unknown. The looks are: node, observer, new, old, pending, fault, decided-0, decided-1, pending-0, pending-1.',
  ]);
});
