import assert from "node:assert/strict";
import { test } from "node:test";
import { completions } from "../js/write/completion.js";
import { areasOf, lineOf } from "../js/write/lines.js";

const FORMS = [
  "CLIENT writes VALUE [to KEY] [at SERVER]",
  "CLIENT reads [KEY] [at SERVER]",
  "SERVER restarts [empty]",
  "heal",
  "hold KINDS from SERVERS to SERVERS",
  "partition SERVERS | SERVERS",
  "until EVENT",
  "expect CLIENT reads VALUE",
  "expect CLAIM",
];
const VOCABULARY = {
  forms: FORMS.map((syntax) => ({ syntax, example: "" })),
  kinds: [["ack", "acks"]],
  events: ["SERVER leads", "SERVER receives a|an KIND from SERVER"],
  keywords: ["writes", "reads", "restarts", "heal", "hold", "partition", "until", "expect"],
  words: ["at", "to", "from"],
  diagrams: ["store"],
  servers: ["A", "B"],
  roles: [],
  clients: ["Alice", "小明", '"Ann Lee"'],
  keys: ["y"],
  values: ["1"],
};
const offered = (line, options) => completions(line, VOCABULARY, options).options.map(({ apply }) => apply);

test("only the words that can come next are offered", () => {
  const cases = {
    h: ["heal", "hold "],
    "- al": ["Alice "],
    小: ["小明 "],
    An: ['"Ann Lee" '],
    "Carol ": ["writes ", "reads"],
    "B r": ["restarts"],
    '"Ann Lee" READS at ': ["A", "B"],
    "hold acks from A B t": ["to "],
    "partition A | ": ["A", "B"],
    "until A l": ["leads"],
    "expect Alice reads ": ["1"],
    "expect linearizable: ": ["holds", "violated"],
    "Alice writes ": [],
    "# ": [],
    "Alice reads # a": [],
  };
  for (const [line, expected] of Object.entries(cases)) assert.deepEqual(offered(line), expected, line);
  assert.deepEqual(offered("s", { isLink: true }), ["store"]);
});

test("a note's server or client is completed, and its text is not", () => {
  const vocabulary = { ...VOCABULARY, forms: [...VOCABULARY.forms, { syntax: "note at NAME: TEXT", example: "" }] };
  const cases = {
    no: ["note "],
    "note at ": ["A: ", "B: ", "Alice: ", "小明: ", '"Ann Lee": '],
    "note at Al": ["Alice: "],
    "note at A: ": [],
    "- note at A: Alice r": [],
  };
  for (const [line, expected] of Object.entries(cases)) {
    const applied = completions(line, vocabulary).options.map(({ apply }) => apply);
    assert.deepEqual(applied, expected, line);
  }
});

test("an expectation is completed with the verbs of its subject", () => {
  const forms = ["expect CLIENT is waiting", "expect SERVER stores VALUE [in KEY]"].map((syntax) => ({ syntax, example: "" }));
  const vocabulary = { ...VOCABULARY, forms: [...VOCABULARY.forms, ...forms] };
  const cases = {
    "expect Alice ": ["reads", "is"],
    "expect Alice is ": ["waiting"],
    "expect A ": ["stores"],
    "expect A stores ": ["1"],
    "expect A stores 1 in ": ["y"],
  };
  const labels = (line) => completions(line, vocabulary).options.map(({ label }) => label);
  for (const [line, expected] of Object.entries(cases)) assert.deepEqual(labels(line), expected, line);
});

test("the kinds of message and the events come from the protocol", () => {
  const vocabulary = { ...VOCABULARY, kinds: [["promise", "promises"]], events: VOCABULARY.events.slice(1) };
  const labels = (line) => completions(line, vocabulary).options.map(({ label }) => label);
  assert.deepEqual(["hold ", "until A ", "until A receives a "].map(labels), [["promises"], ["receives"], ["promise"]]);
});

test("the level of detail is completed in the first line", () => {
  const { typed, options } = completions("store?n=3&detail=b", VOCABULARY, { isLink: true });
  assert.deepEqual([typed, options], ["detail=b", [{ label: "detail=brief", apply: "detail=brief" }]]);
  for (const line of ["store?", "store?d", "store?n=3", "store?detail=logs"]) assert.deepEqual(offered(line, { isLink: true }), [], line);
});

test("a role is completed wherever a server can be named", () => {
  const vocabulary = { ...VOCABULARY, words: ["at", "the", "a"], roles: ["the leader", "a follower", "the old leader"] };
  const cases = {
    "Alice reads at ": ["A", "B", ...vocabulary.roles],
    "Alice reads at the ": ["leader", "old"],
    "Alice reads at A": [],
    "The old leader r": ["restarts"],
    "partition the leader | a f": ["follower"],
    "A ": ["restarts"],
  };
  const labels = (line) => completions(line, vocabulary).options.map(({ label }) => label);
  for (const [line, expected] of Object.entries(cases)) assert.deepEqual(labels(line), expected, line);
});

test("a complete statement has completions only on request", () => {
  for (const line of ["", "heal", "Alice reads ", "Alice reads at B", "partition A | B "]) {
    assert.deepEqual(offered(line), [], line);
    assert.notDeepEqual(offered(line, { isRequested: true }), [], line);
  }
});

test("a line has one area in each row, in either direction of time", () => {
  const line = { startUs: 2, endUs: 4 };
  const rows = [1, 2, 3, 4, 5].map((at, index) => [at, (index % 3) * 10, Math.floor(index / 3) * 100, 10, 90]);
  assert.deepEqual(areasOf(line, rows), [
    { x: 10, y: 0, w: 20, h: 90 },
    { x: 0, y: 100, w: 10, h: 90 },
  ]);
  const column = [1, 2, 3, 4, 5].map((at) => [at, 0, at * 10, 300, 10]);
  assert.deepEqual(areasOf(line, column), [{ x: 0, y: 20, w: 300, h: 30 }]);
});

test("a point belongs to the line of its object, or else to the action of its time", () => {
  const lines = [
    { line: 2, startUs: 1, endUs: 1, targets: ["held"] },
    { line: 3, startUs: 1, endUs: 5, targets: ["request"] },
    { line: 4, startUs: 5, endUs: 5, targets: ["request"], expectation: { isMet: true } },
  ];
  const points = [{ time: 1 }, { time: 5 }, { time: 3, target: "held" }, { target: "request" }, { time: 9 }];
  assert.deepEqual(
    points.map((point) => lineOf(lines, point)?.line),
    [3, 3, 2, 3, undefined],
  );
});
