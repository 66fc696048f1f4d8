import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";
import { currentAddress, currentState, dropCanonicalAddress, pushAddress, replaceAddress } from "../js/site/history.js";

/** @type {string[]} the kinds of the changes that have reached the browser */
let changes;
let hasCanonicalAddress = true;

/** @param {string} kind */
const recorder = (kind) => (state, _, address) => {
  changes.push(kind);
  [history.state, location.href] = [state, address];
};

/** @param {number} milliseconds */
function wait(milliseconds) {
  for (let time = 0; time < milliseconds; time += 10) mock.timers.tick(10);
}

/** Changes the address so often that the next change must wait. */
function exhaustBurst() {
  for (let step = 0; step < 50; step++) replaceAddress(`?step=${step}`);
}

mock.timers.enable({ apis: ["setTimeout"] });
beforeEach(() => {
  changes = [];
  hasCanonicalAddress = true;
  globalThis.document = { querySelector: () => ({ remove: () => (hasCanonicalAddress = false) }) };
  globalThis.location = new URL("https://example.org/page/");
  globalThis.history = { state: null, replaceState: recorder("replace"), pushState: recorder("push") };
});
afterEach(() => wait(10_000));

test("a single change applies at once, and its repetition is left out", () => {
  replaceAddress("#a", { isPlaying: false });
  replaceAddress("#a", { isPlaying: false });
  assert.deepEqual([location.hash, changes], ["#a", ["replace"]]);
  replaceAddress("#a", { isPlaying: true });
  assert.deepEqual(history.state, { isPlaying: true });
});

test("a drag of 30 seconds stays within Safari's limit, and the address ends on its last value", () => {
  for (let step = 1; step <= 3000; step++) {
    (step % 7 ? replaceAddress : pushAddress)(`?step=${step}`);
    wait(10);
  }
  assert.ok(changes.length > 50 && changes.length < 100, `${changes.length} changes`);
  wait(400);
  assert.equal(location.search, "?step=3000");
});

test("a change builds on one that has yet to apply", () => {
  exhaustBurst();
  pushAddress("?mode=cp");
  replaceAddress("#sweep");
  assert.deepEqual([location.hash, currentAddress().hash], ["", "#sweep"]);
  wait(400);
  assert.deepEqual([location.href, changes.at(-1)], ["https://example.org/page/?mode=cp#sweep", "push"]);
});

test("a new entry does not overtake the waiting change of the entry before it", () => {
  exhaustBurst();
  replaceAddress("?last", { isEdited: true });
  assert.deepEqual(currentState(), { isEdited: true });
  pushAddress("?next");
  /** @type {unknown[]} */
  let left = [];
  Object.assign(history, { pushState: () => (left = [location.search, history.state]) });
  wait(400);
  assert.deepEqual(left, ["?last", { isEdited: true }]);
});

test("a waiting change does not overwrite an address to which the reader has moved", () => {
  exhaustBurst();
  location.href = "https://example.org/page/#lanes";
  wait(400);
  assert.deepEqual([location.href, currentAddress().hash], ["https://example.org/page/#lanes", "#lanes"]);
});

test("only a bare address keeps the canonical one", () => {
  dropCanonicalAddress();
  assert.ok(hasCanonicalAddress);
  for (const change of [() => replaceAddress("?v=1&mode=cp"), () => pushAddress("/page/#scenario=abc")]) {
    hasCanonicalAddress = true;
    change();
    assert.ok(!hasCanonicalAddress);
  }
});
