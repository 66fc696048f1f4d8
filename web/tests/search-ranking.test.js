import assert from "node:assert/strict";
import { test } from "node:test";
import { ranked } from "../js/pages/search-ranking.js";

const ITEMS = [
  ["Cassandra", "Your database", "databases/", "consistency level"],
  ["The CAP theorem", "Diagram", "theorem/", "a partition forces a choice"],
  ["CA system", "Term", "chapter/#ca", ""],
  ["Quorums", "Chapter", "read/#majorities", ""],
  ["Quorums", "Chapter", "read/#majorities", "A write fails without a quorum. Failed writes may still be read."],
  ["Leases", "Chapter", "read/#leases", "A late write fails after a crash, because the lease has expired."],
  ["分区时的选择", "Chapter", "read/#choice", "CAP"],
];

/** @param {string} query */
const titles = (query) => ranked(query, ITEMS).results.map(([title]) => title);

test("a question is reduced to its subject", () => {
  assert.deepEqual(titles("What is the CAP theorem?"), ["The CAP theorem", "分区时的选择"]);
  assert.deepEqual(titles("failing writes"), ["Quorums", "Leases"]);
  assert.deepEqual(titles("什么是分区"), ["分区时的选择"]);
});

test("without an item that has all words, those with the most are listed", () => {
  assert.deepEqual(titles("why does a zebra crash after a write"), ["Leases"]);
  for (const query of ["zebra", "", "?"]) assert.deepEqual(titles(query), []);
});

test("a word matches the start of a word, and a whole word comes first", () => {
  assert.deepEqual(titles("CA").slice(0, 3), ["CA system", "Cassandra", "The CAP theorem"]);
  assert.deepEqual(titles("sandra"), []);
});

test("a heading is listed once", () => assert.deepEqual(titles("Quorum"), ["Quorums"]));
