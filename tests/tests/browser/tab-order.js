// Follows the focus while a test presses Tab. Two added buttons mark the ends of the part that is tested.

const [css, backward] = arguments;
const within = document.querySelector(css);
for (const old of document.querySelectorAll(".tab-end")) old.remove();
const ends = [0, 1].map(() => Object.assign(document.createElement("button"), { className: "tab-end hide" }));
for (const end of ends) end.style.display = "block";
for (const fold of within.querySelectorAll("details")) fold.open = true;
within.prepend(ends[0]);
within.append(ends[1]);
const [start, goal] = backward ? ends.reverse() : ends;

const focused = (root = document) =>
  root.activeElement?.shadowRoot?.activeElement ? focused(root.activeElement.shadowRoot) : root.activeElement;
const nameOf = (el) => `${el.localName}.${el.className} ${(el.ariaLabel ?? el.textContent).slice(0, 40)}`;
const seen = new Set();
const invisible = new Set();

window.tabOrder?.listeners.abort();
const listeners = new AbortController();
const options = { capture: true, signal: listeners.signal };
// The focus stays at the goal, so that the test can press Tab many times at once.
addEventListener("keydown", (event) => focused() === goal && event.preventDefault(), options);
addEventListener(
  "keyup",
  () => {
    const el = focused();
    seen.add(el);
    if (!el.getClientRects().length || el.closest("[aria-hidden=true]")) invisible.add(nameOf(el));
  },
  options,
);
window.tabOrder = {
  listeners,
  state: () => ({ isDone: focused() === goal, stops: seen.size, at: nameOf(focused()), invisible: [...invisible] }),
};
start.focus();
