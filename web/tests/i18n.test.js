import assert from "node:assert/strict";
import { test } from "node:test";
import { lengthOf, selectLanguage, tr } from "../js/i18n.js";
import { lookUp } from "../js/language/translation.js";

test("a message without arguments is its English text, in any context", () => {
  assert.equal(tr("Heal the partition"), "Heal the partition");
  assert.equal(tr("Copy", {}, "heading"), "Copy");
});

test("arguments have names, and may appear in any order and more than once", () => {
  assert.equal(tr("{node} leads term {term}. Ask {node}.", { term: 0, node: "B" }), "B leads term 0. Ask B.");
});

test("only a count of 1 selects the singular", () => {
  const runs = (count) => tr(["One run", "{count} runs"], { count });
  assert.deepEqual([0, 1, 1.5, 2].map(runs), ["0 runs", "One run", "1.5 runs", "2 runs"]);
});

test("a count may select the form while another argument shows it", () => {
  assert.equal(tr(["{number} state", "{number} states"], { count: 1200, number: "1,200" }), "1,200 states");
});

test("an argument is never formatted again", () => {
  assert.equal(tr("{first} and {second}", { first: "{second}", second: "$& <b>{first}</b>" }), "{second} and $& <b>{first}</b>");
});

test("an element stays an element, and the other arguments stay text", () => {
  const link = { nodeType: 1 };
  const parts = tr("{link} has {count} of {name}.", { link, count: 0, name: "<b>{link}</b>" });
  assert.deepEqual(parts, [link, " has ", "0", " of ", "<b>{link}</b>", "."]);
  assert.equal(parts[0], link);
});

test("a language translates by context and count, and English is the fallback", (context) => {
  const messages = { "heading\x04Copy": "Kopie", Copy: "Kopieren", "One run\0{count} runs": "Ein Lauf\0{count} Läufe" };
  const plurals = `10${"1".repeat(198)}`;
  selectLanguage({ find: (key, count) => lookUp({ plurals, messages }, key, count) });
  context.after(() => selectLanguage(undefined));
  const runs = (count) => tr(["One run", "{count} runs"], { count });
  assert.deepEqual([tr("Copy"), tr("Copy", {}, "heading"), tr("Copy", {}, "other")], ["Kopieren", "Kopie", "Copy"]);
  assert.deepEqual([0, 1, 1.5, 1001].map(runs), ["0 Läufe", "Ein Lauf", "1.5 Läufe", "1001 Läufe"]);
  assert.equal(tr("constructor"), "constructor");
});

test("an East Asian character counts as several letters", () => {
  assert.deepEqual([lengthOf("Read x", 5), lengthOf("读取 x。", 5), lengthOf("读取", 2)], [6, 17, 4]);
});
