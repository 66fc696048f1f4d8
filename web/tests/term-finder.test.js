import assert from "node:assert/strict";
import { test } from "node:test";
import { finder } from "../js/panels/term-finder.js";

const found = (text, ...names) => text.match(finder(names.map((name) => ({ name, forms: [] })))) ?? [];

test("a Latin term is found only as a whole word", () => {
  assert.deepEqual(found("A Quorum, two quorums and a non-quorum", "quorum"), ["Quorum"]);
  assert.deepEqual(found("多数派quorum的", "quorum"), ["quorum"]);
});

test("a Chinese term needs no boundary, and the longer of two terms wins", () => {
  assert.deepEqual(found("Raft日志2满足线性一致性和一致性", "日志", "一致性", "线性", "线性一致性"), ["日志", "线性一致性", "一致性"]);
});
