import assert from "node:assert/strict";
import { test } from "node:test";
import { wordsIn } from "../js/element/attributes.js";
import { nearest } from "../js/element/nearest.js";
import { keysNamed, ownLabels, unknownParameter } from "../js/element/parameter-names.js";
import { withParamWords } from "../js/story/story-html.js";

/** @type {any[]} some parameters, each with its value */
const SPECS = [
  { id: "mode", label: "Choice", text: "slow" },
  { id: "lat", label: "Latency", text: "20ms", when: ["mode", "fast"] },
  { id: "d", label: "Latency", text: "20ms", when: ["mode", "slow"] },
  { id: "seed", label: "Seed", text: "1" },
];
const SCHEMA = { specs: SPECS, controls: ["mode", "lat", "d"], slider_names: { slowness: ["lat", "d"] } };

test("a slider name stands for its keys, and any other word for itself", () => {
  assert.deepEqual(keysNamed(SCHEMA, ["mode", "slowness", "constructor"]), ["mode", "lat", "d", "constructor"]);
});

test("a label follows its word, and ends at the next comma", () => {
  const text = "seed mode:Our <b>choice</b>: A or B , slowness : Distance to the replica,other:";
  assert.deepEqual(wordsIn(text), ["seed", "mode", "slowness", "other"]);
  const distance = "Distance to the replica";
  assert.deepEqual(Object.fromEntries(ownLabels(SCHEMA, text)), { mode: "Our <b>choice</b>: A or B", lat: distance, d: distance });
  assert.equal(ownLabels(SCHEMA, "mode: ,seed").size, 0);
});

test("an exported story keeps a control whose key is hidden by a slider name", () => {
  const schema = { slider_names: { loss: ["base"], "link-loss": ["loss"], crashes: ["crashes"], slowness: ["lat"] } };
  const words = (controls) => withParamWords({ title: "", steps: [], controls }, schema).controls;
  assert.equal(words("loss base,crashes lat"), "link-loss base,crashes lat");
  assert.deepEqual(keysNamed(schema, words("loss,base").split(",")), ["loss", "base"]);
  assert.deepEqual([undefined, "", "none"].map(words), [undefined, "", "none"]);
});

test("an unknown word gets the nearest match and the visible controls", () => {
  const controls = "The page's controls, with their keys, are: Choice (mode), Latency (d).";
  assert.equal(unknownParameter(SCHEMA, SPECS, "slownes"), `There is no parameter "slownes". Did you mean "slowness"? ${controls}`);
  assert.equal(unknownParameter(SCHEMA, SPECS, "choice"), `There is no parameter "choice". Did you mean "mode"? ${controls}`);
  assert.equal(unknownParameter(SCHEMA, SPECS, "failure-rate"), `There is no parameter "failure-rate". ${controls}`);
});

test("abbreviations and misspellings have a nearest name", () => {
  const names = ["map", "flip", "fli-square", "proof-cost", "proof", "n"];
  const cases = { MAP: "map", mop: "map", mpa: "map", square: "fli-square", pro: "proof", x: undefined, "": undefined, paxos: undefined };
  for (const [text, expected] of Object.entries(cases)) assert.equal(nearest(text, names), expected, text);
});
