import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { DraftKeeper } from "../js/drafts/keeper.js";
import { draftStore, DraftStore } from "../js/drafts/store.js";

const KEY = "bivalent-scenario";
const EXAMPLE = "example";

class FakeStorage extends Map {
  /** The largest number of characters in all values together. */
  quota = Infinity;
  getItem = (key) => this.get(key) ?? null;
  removeItem = (key) => this.delete(key);
  setItem(key, value) {
    if ([...new Map(this).set(key, value).values()].join("").length > this.quota) throw new Error("full");
    this.set(key, value);
  }
}

/** @param {string} name @param {unknown} value */
const define = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true });

/** Opens an editor in a new tab, or with a `session` in a reloaded one. */
function openTab({ linked, limit, tabKey, session = new FakeStorage() } = {}) {
  const window = new EventTarget();
  define("addEventListener", window.addEventListener.bind(window));
  define("sessionStorage", session);
  const store = new DraftStore(KEY, { hasWork: (draft) => draft !== EXAMPLE, limit });
  // Like the code editor, this one reports every new content as a change.
  const keeper = new DraftKeeper({ tabKey, show: (draft) => keeper.save((tab.shown = draft), true) });
  const tab = {
    keeper,
    store,
    session,
    window,
    shown: keeper.open(store, { linked, initial: EXAMPLE }),
    type(text, isReplaced) {
      define("sessionStorage", session);
      keeper.save((tab.shown = text), isReplaced);
    },
    notify: (type = "storage") => window.dispatchEvent(new Event(type)),
    restorable: () => keeper.restorable.map(({ script }) => script),
  };
  return tab;
}

beforeEach(() => {
  define("localStorage", new FakeStorage());
});

test("a reload keeps the draft and every replaced draft, but neither each edit nor an example", () => {
  const tab = openTab();
  for (const text of ["a", "ab"]) tab.type(text);
  tab.keeper.replace(EXAMPLE);
  tab.type("c", true);
  tab.type("", true);
  tab.type("d");
  const reloaded = openTab();
  assert.deepEqual([reloaded.shown, reloaded.restorable()], ["d", ["c", "ab"]]);
  reloaded.keeper.replace("ab");
  assert.deepEqual([reloaded.shown, openTab().shown, reloaded.restorable()], ["ab", "ab", ["d", "c"]]);
});

test("the released keys are read and written in their released form", () => {
  localStorage.set(KEY, "present").set(`earlier-${KEY}`, '[{"script":"old","time":5},null]');
  const tab = openTab();
  assert.deepEqual([tab.shown, tab.keeper.restorable], ["present", [{ script: "old", time: 5 }]]);
  tab.type("new", true);
  assert.equal(localStorage.get(KEY), "new");
  assert.match(localStorage.get(`earlier-${KEY}`), /^\[{"script":"present","time":\d+},{"script":"old","time":5}]$/);
});

test("a link replaces the draft only when it is edited, and another tab does not replace the link", () => {
  const first = openTab();
  const second = openTab({ linked: "link" });
  first.type("mine");
  second.notify();
  assert.deepEqual([second.shown, second.restorable(), localStorage.get(KEY)], ["link", ["mine"], "mine"]);
  second.type("link!");
  assert.deepEqual(openTab().restorable(), ["mine"]);
});

test("a tab follows another, and keeps its own version once", () => {
  for (const event of ["storage", "pageshow"]) {
    localStorage.clear();
    const first = openTab();
    first.type("a");
    const second = openTab();
    for (const text of ["ab", "abc"]) {
      second.type(text);
      first.notify(event);
    }
    assert.deepEqual([first.shown, first.keeper.source, first.restorable()], ["abc", "tab", ["a"]]);
  }
});

test("a tab that has missed a change keeps the other tab's draft", () => {
  const [first, second] = [openTab(), openTab()];
  first.type("a");
  second.type("b");
  first.type("aa");
  assert.deepEqual([openTab().shown, first.restorable().sort()], ["aa", ["a", "b"]]);
});

test("tabs with their own drafts return to them after a reload", () => {
  const first = openTab({ tabKey: "tab" });
  first.type("a");
  const second = openTab({ tabKey: "tab" });
  second.type("ab");
  first.notify();
  assert.deepEqual([first.shown, second.restorable()], ["a", ["a"]]);
  second.keeper.saveInTab("file", true);
  const reloaded = [first, second].map(({ session }) => openTab({ tabKey: "tab", session }).shown);
  assert.deepEqual([reloaded, localStorage.get(KEY)], [["a", "file"], "ab"]);
});

test("the previous draft of a tab with its own draft is never from another tab", () => {
  const first = openTab({ tabKey: "tab" });
  const second = openTab({ tabKey: "tab" });
  for (const text of ["a", "b"]) first.type(text, true);
  second.notify();
  assert.equal(second.keeper.previous, undefined);
  for (const text of ["x", "y"]) second.type(text, true);
  first.notify();
  const reloaded = openTab({ tabKey: "tab", session: first.session });
  assert.deepEqual(
    [first, reloaded, second].map(({ keeper }) => keeper.previous),
    ["a", "a", "x"],
  );
  assert.deepEqual(first.restorable().sort(), ["a", "x", "y"]);
  first.keeper.open(first.store, { linked: "link" });
  assert.equal(first.keeper.previous, "b");
});

test("a full storage overwrites no draft, and deleting the earlier drafts makes room", () => {
  const tab = openTab();
  tab.type("first");
  localStorage.quota = 10;
  tab.type("second", true);
  assert.deepEqual([localStorage.get(KEY), tab.store.hasUnsaved, tab.restorable()], ["first", true, ["first"]]);
  tab.keeper.deleteEarlier();
  assert.deepEqual([localStorage.get(KEY), tab.store.hasUnsaved, tab.restorable()], ["second", false, []]);
});

test("a draft beyond the limit stays in its tab, counts as unsaved, and holds back no other draft", () => {
  const large = "x".repeat(201);
  const options = { tabKey: "tab", limit: 200 };
  const tab = openTab(options);
  tab.type(large);
  const reloaded = openTab({ ...options, session: tab.session });
  assert.deepEqual([reloaded.shown, reloaded.store.hasUnsaved, localStorage.size], [large, true, 0]);
  for (const text of ["a", "b"]) reloaded.type(text, true);
  assert.ok(reloaded.restorable().includes(large) && reloaded.store.hasUnsaved);
  const other = openTab(options);
  assert.deepEqual([other.shown, other.restorable()], ["b", ["a"]]);
});

test("leaving the page needs a confirmation only while work is unsaved", () => {
  const tab = openTab();
  const store = draftStore("other", { hasWork: () => true });
  const mayLeave = () => {
    const event = new Event("beforeunload", { cancelable: true });
    tab.window.dispatchEvent(event);
    return !event.defaultPrevented;
  };
  localStorage.quota = 0;
  assert.ok(mayLeave());
  store.save("a", null);
  assert.ok(!mayLeave());
  localStorage.quota = Infinity;
  store.save("ab", "a");
  assert.ok(mayLeave());
});

test("work that the storage has refused survives a reload without a confirmation", async () => {
  const { window, session } = openTab();
  const options = { hasWork: () => true };
  localStorage.quota = 0;
  const store = draftStore("refused", options);
  store.save("replaced", null);
  store.save("latest", null);
  define("document", { hidden: true });
  window.dispatchEvent(new Event("visibilitychange"));
  // Another address gives the module a new list of stores, as a reload does.
  const reloaded = (await import(`${"../js/drafts/store.js"}?reloaded`)).draftStore("refused", options);
  assert.deepEqual([reloaded.present, reloaded.earlier.map(({ script }) => script)], ["latest", ["replaced"]]);
  assert.deepEqual([reloaded.hasUnsaved, session.size], [true, 0]);
});

/** Stores drafts under a former key, and returns a store that has adopted them. */
async function adopting(present, quota = Infinity) {
  localStorage.set("former", present).set("earlier-former", JSON.stringify([{ script: "older", time: 5 }]));
  localStorage.quota = quota;
  const store = new DraftStore(KEY, { hasWork: (draft) => draft !== EXAMPLE });
  await store.adopt("former", async (draft) => `converted ${draft}`);
  return store;
}

test("the drafts under a former key are converted once, and keep their times", async () => {
  const store = await adopting("old");
  await store.adopt("former", () => assert.fail("converted again"));
  assert.deepEqual([store.present, store.earlier], ["converted old", [{ script: "converted older", time: 5 }]]);
  assert.deepEqual([...localStorage.keys()].sort(), [KEY, `earlier-${KEY}`]);
});

test("an adopted draft does not replace a newer one, and an example is not converted", async () => {
  assert.equal((await adopting(EXAMPLE)).present, EXAMPLE);
  localStorage.set(KEY, "new");
  const store = await adopting("old");
  assert.deepEqual([store.present, store.earlier.map(({ script }) => script)], ["new", ["converted old", "converted older"]]);
});

test("drafts stay under their former key if the storage has no room for their copies", async () => {
  const store = await adopting("old", 40);
  assert.deepEqual([store.present, localStorage.get("former"), localStorage.has("earlier-former")], ["converted old", "old", true]);
});
