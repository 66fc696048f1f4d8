import assert from "node:assert/strict";
import { test } from "node:test";
import { matchingTag } from "../js/language/tags.js";

test("a tag finds the translation with its language and script", () => {
  for (const tag of ["zh", "zh-CN", "ZH-cn", "zh-SG", "zh-hans", "zh-Hans-CN", "zh-Hans-TW"])
    assert.equal(matchingTag(tag, ["en", "zh-Hans"]), "zh-Hans", tag);
  assert.equal(matchingTag("en-US", ["en", "zh-Hans"]), "en");
});

test("another script or language finds nothing", () => {
  for (const tag of ["zh-TW", "zh-HK", "zh-Hant", "zh-Hant-CN", "zh-Latn", "zha", "en-US", "zh-a"])
    assert.equal(matchingTag(tag, ["zh-Hans"]), "", tag);
});

test("an exact tag comes first", () => assert.equal(matchingTag("pt-br", ["pt", "pt-BR"]), "pt-BR"));
