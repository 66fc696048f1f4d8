import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { withRewordedMessages } from "../js/language/former-wordings.js";
import { pluralForm } from "../js/language/plural-formula.js";
import { translatedModule } from "../js/language/translated-module.js";
import { isTag, isTranslation, lookUp, merged, records, withoutLineBreaks } from "../js/language/translation.js";
import { poFile } from "../js/language/po-file.js";
import { storyHtml } from "../js/story/story-html.js";

const plurals = "0".repeat(200);
const translation = (messages) => ({ language: "zh-Hans", plurals, messages });

test("a tag cannot be a path or markup", () => {
  assert.ok(["de", "pt-BR", "zh-Hans", "x-pirate"].every(isTag));
  assert.deepEqual(["", "../de", 'de"', "de\n", "de_DE", 7, null].filter(isTag), []);
});

test("a translation with a wrong shape, a separator or an unknown placeholder is refused", () => {
  assert.ok(isTranslation(translation({ "{a} and {b}": "{b}, <b>{b}</b>" })));
  const messages = [null, [], { a: 1 }, { a: "x\x1eb\x1fy" }, { "a\x1f": "x" }, { "{a}": "{constructor}" }];
  const fields = [{ language: "../de" }, { plurals: "01" }, { formula: 1 }, { formula: "n\x1ea\x1fb" }, { plurals: "x".repeat(200) }];
  const damaged = [null, "de", ...messages.map(translation), ...fields.map((field) => ({ ...translation({}), ...field }))];
  assert.deepEqual(damaged.filter(isTranslation), []);
});

test("a large count has the form of its last two digits, and too few forms end with the last", () => {
  const form = (count) => (count % 10 === 1 && count % 100 !== 11 ? 0 : count === 5 ? 7 : 1);
  const russian = { plurals: Array.from({ length: 200 }, (_, count) => form(count)).join(""), messages: { key: "one\0many" } };
  assert.deepEqual(
    [1, 5, 11, 1021, 1011].map((count) => lookUp(russian, "key", count)),
    ["one", "many", "many", "one", "many"],
  );
});

test("an author's messages replace the site's, unless they are empty", () => {
  const all = merged([translation({ a: "site", b: "site" }), translation({ a: "own", b: "" })]);
  assert.equal(records(all), `${plurals}\x1ea\x1fown\x1eb\x1fsite`);
});

test("a reworded message has the translation of its former wording, unless it has its own", () => {
  const [former, key] = ["read {value}: stale", "got {value}: stale"];
  const text = (messages) => lookUp(withRewordedMessages(translation(messages)), key);
  assert.equal(text({ [former]: "old {value}" }), "old {value}");
  assert.equal(text({ [former]: "old {value}", [key]: "" }), "old {value}");
  assert.equal(text({ [former]: "old {value}", [key]: "new {value}" }), "new {value}");
  assert.equal(text({}), undefined);
});

test("marks for line breaks are removed from nested texts, and other objects are kept", () => {
  const numbers = Float32Array.of(1);
  const plain = withoutLineBreaks({ cues: [{ text: "分\u200b区", at: 1, name: null }], numbers });
  assert.deepEqual(plain.cues, [{ text: "分区", at: 1, name: null }]);
  assert.equal(plain.numbers, numbers);
});

test("a module has a catalogue only during a call, even one that fails", () => {
  let [loaded, selected] = [0, 0];
  class Player {
    #opened = selected;
    say = () => `${this.#opened}\u200b${selected}`;
    fail() {
      throw new Error("错\u200b误");
    }
  }
  const exports = { Player, load_catalogue: () => ++loaded, select_catalogue: (number) => (selected = number) };
  const modules = [translatedModule(exports, translation({})), translatedModule(exports, translation({})), exports];
  const players = modules.map((module) => new module.Player());
  assert.deepEqual(
    players.map((player) => player.say()),
    ["11", "22", "0\u200b0"],
  );
  assert.throws(() => players[0].fail(), { message: "错误" });
  assert.equal(selected, 0);
});

test("the embed code carries a story's language and its whole translation", () => {
  const own = translation({ "a\0b": 'two  spaces,\u00a0"{{x}}" & <b>\n' });
  const steps = [{ link: "id", at: 0, highlight: [], caption: "A step" }];
  const html = storyHtml({ title: "", steps, language: "zh-Hans", translation: own }, new URL("https://example.org/"));
  assert.match(html, /<bivalent-figure src="id" language="zh-Hans"/);
  assert.doesNotMatch(html, /\{\{/);
  const characters = { quot: '"', amp: "&", lt: "<", gt: ">" };
  const json = /data-translation="([^"]*)"/.exec(html)[1].replace(/&(\w+);/g, (_, name) => characters[name]);
  assert.deepEqual(JSON.parse(json), own);
});

test("a formula has the values that gettext computes", () => {
  const { counts, forms } = JSON.parse(readFileSync(new URL("../../tests/plural-formulas.json", import.meta.url), "utf8"));
  for (const [formula, expected] of Object.entries(forms))
    assert.equal(counts.map((count) => pluralForm(formula, count) ?? "-").join(""), expected, formula);
  for (const start of ["!", "n+"]) assert.equal(pluralForm(`${start.repeat(1000)}n`, 1), undefined);
});

test("an author's formula selects the form, and reaches the module and the PO file", () => {
  const formula = "n == 1 ? 0 : n != 0 && n % 1000000 == 0 ? 1 : 2";
  const own = { language: "es", plurals: "20".padEnd(200, "2"), formula, messages: { "a\0as": "one\0millions\0many" } };
  const all = merged([{ language: "es", plurals: "01".padEnd(200, "0"), messages: { "b\0bs": "many\0one" } }, own]);
  const forms = (key, counts) => counts.map((count) => lookUp(all, key, count)).join(" ");
  assert.equal(forms("a\0as", [1, 3, 2e6, 2e6 + 0.5]), "one many millions many");
  assert.equal(forms("b\0bs", [1, 3]), "one many");
  assert.ok(isTranslation(all) && records(all).startsWith(`${own.plurals}${formula}\x1e`));
  assert.ok(poFile(own).includes(`Plural-Forms: nplurals=3; plural=${formula};`));
});

test("a mark absorbs the space after a translated sentence, and other spaces stay", () => {
  assert.equal(withoutLineBreaks("好。\u200b A 说。 B"), "好。A 说。 B");
});
