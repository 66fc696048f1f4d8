import assert from "node:assert/strict";
import { test } from "node:test";
import { choiceIn, queryOf, remainingDoubts, unmodelledIn } from "../js/databases/choice.js";

const named = (name, ...aliases) => ({ name, aliases });
const acks = { ...named("acks"), values: [named("all", "-1"), named("1")], unmodelled: [] };
const level = {
  ...named("readLevel", "read"),
  values: [named("ONE"), named("QUORUM")],
  unmodelled: [{ names: ["LOCAL_QUORUM"], advice: "Use QUORUM." }],
};
const [first, second] = [
  { id: "first", ...named("First"), settings: [acks] },
  { id: "second", ...named("Second DB"), settings: [acks, level] },
];
const read = (search, hash = "") => choiceIn({ search, hash }, { products: [first, second], opening: first, questions: ["lost", "stale"] });

test("an address keeps the whole choice", () => {
  const query = "?db=second&readLevel=QUORUM&doubt=acks%3A3&question=stale&run=pause";
  const choice = { product: second, settings: { acks: "all", readLevel: "QUORUM" }, doubts: ["acks:3"], question: "stale", run: "pause" };
  assert.deepEqual(read(query), { choice, problems: [] });
  assert.equal(queryOf(choice), query);
});

test("a doubt ends only when the reader chooses a value of its own setting", () => {
  const { choice } = read("?db=second&doubt=acks:3&doubt=fixed");
  assert.deepEqual(remainingDoubts(choice, { acks: "all", readLevel: "QUORUM" }), ["acks:3", "fixed"]);
  assert.deepEqual(remainingDoubts(choice, { acks: "1", readLevel: "ONE" }), ["fixed"]);
  assert.deepEqual(read("?db=third&doubt=acks:3").choice.doubts, []);
});

test("aliases, another case and the additions of chat programs are accepted", () => {
  assert.deepEqual(read("?db=Second+DB&amp;acks=-1&utm_source=x&READ=quorum."), read("?db=second&readLevel=QUORUM"));
  assert.equal(read("", "#second").choice.product, second);
  assert.deepEqual(read("", "#model"), read("?db=first"));
});

test("each mistake is reported, and the rest of the address applies", () => {
  const { choice, problems } = read("?db=second&acks=1&constructor=1&question=why");
  assert.equal(queryOf(choice), "?db=second&acks=1&question=lost");
  assert.match(problems.join("\n"), /“constructor”.*acks, readLevel\.\n.*“why”/);
});

test("the settings of an unknown product do not apply to its substitute", () => {
  const { choice, problems } = read("?db=third&acks=1");
  assert.deepEqual(choice.settings, { acks: "all" });
  assert.deepEqual(problems, ["There is no model of “third”, so the page shows First."]);
});

test("a value without a model stays in the choice and in its address, and never becomes the default", () => {
  for (const [value, advice] of [["local-quorum", "Use QUORUM."], ["TWO"], [""]]) {
    const query = `?db=second&readLevel=${value}&question=lost`;
    const { choice, problems } = read(query);
    assert.deepEqual([unmodelledIn(choice), problems], [{ setting: level, value, advice }, []]);
    assert.equal(queryOf(choice), query);
  }
  assert.equal(unmodelledIn(read("?db=second&read_level=Quorum").choice), undefined);
});

test("a shared name sets several settings, and an approximated value has answers", () => {
  const both = ["read", "write"].map((name) => ({ ...level, ...named(name, "consistency"), approximated: [{ name: "LOCAL_QUORUM" }] }));
  const product = { id: "third", ...named("Third"), settings: both };
  const options = { products: [product], opening: product, questions: ["lost"] };
  const { choice, problems } = choiceIn({ search: "?consistency=local-quorum", hash: "" }, options);
  assert.deepEqual([unmodelledIn(choice), problems], [undefined, []]);
  assert.equal(queryOf(choice), "?db=third&read=LOCAL_QUORUM&write=LOCAL_QUORUM&question=lost");
});
