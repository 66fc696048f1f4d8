import assert from "node:assert/strict";
import { test } from "node:test";
import { shortcutOf } from "../js/figure/shortcut.js";

/** @param {[string, string, string, string][]} cases a key, its position, the modifiers that are down, and the shortcut */
function check(cases) {
  for (const [key, code, modifiers, expected] of cases) {
    const isDown = (name) => modifiers.split(" ").includes(name);
    const [altKey, ctrlKey, metaKey, shiftKey] = ["Alt", "Ctrl", "Meta", "Shift"].map(isDown);
    assert.equal(shortcutOf({ key, code, altKey, ctrlKey, metaKey, shiftKey, getModifierState: isDown }), expected, `${modifiers} ${key}`);
  }
}

test("a Latin layout's own characters count, wherever their keys are", () =>
  check([
    ["z", "KeyY", "Ctrl", "Ctrl+z"],
    ["y", "KeyZ", "Meta", "Ctrl+y"],
    ["+", "BracketRight", "", "+"],
    ["ü", "BracketLeft", "", "ü"],
    ["1", "Digit1", "Shift", "1"],
    ["ArrowLeft", "ArrowLeft", "Shift", "ArrowLeft"],
    [" ", "Space", "", " "],
  ]));

test("only Shift makes a capital, and Caps Lock does not", () =>
  check([
    ["Z", "KeyZ", "Ctrl", "Ctrl+z"],
    ["P", "KeyP", "", "p"],
    ["w", "KeyW", "Shift", "W"],
    ["z", "KeyZ", "Meta Shift", "Ctrl+Z"],
  ]));

test("a character of another script counts as the key at its position", () =>
  check([
    ["я", "KeyZ", "Ctrl", "Ctrl+z"],
    ["з", "KeyP", "", "p"],
    ["Ц", "KeyW", "Shift", "W"],
    ["ъ", "BracketRight", "", "]"],
    ["Б", "Comma", "Shift", "<"],
    ["۳", "Digit3", "", "3"],
    ["№", "Digit3", "Shift", "№"],
    ["؟", "Slash", "Shift", "?"],
  ]));

test("Option and AltGr may type a symbol", () =>
  check([
    ["]", "Digit6", "Alt", "]"],
    ["]", "Digit9", "Ctrl Alt", "]"],
    ["[", "Digit8", "AltGraph", "["],
  ]));

test("other combinations with Alt are no shortcuts", () =>
  check([
    ["ArrowLeft", "ArrowLeft", "Alt", ""],
    ["]", "BracketRight", "Alt", ""],
    ["1", "Digit1", "Alt", ""],
    ["π", "KeyP", "Alt", ""],
    ["ż", "KeyZ", "Ctrl Alt", ""],
    ["←", "KeyZ", "AltGraph", ""],
    ["[", "Digit5", "Meta Alt", ""],
  ]));
