// Shows the texts of a challenge: its tab, its task, its rules, its hints and the calls that apply to it.

import { button, h, list, show, text } from "../figure/shell.js";
import { allEntries } from "./challenges.js";
import { nodeName, part } from "./parts.js";
import { tr } from "../i18n.js";

/** @import { ChallengeText } from "../../types/page.d.ts" */
/** @import { Entry } from "./challenges.js" */

/**
 * @param {Entry} entry
 * @param {(entry: Entry) => void} choose opens the challenge of another tab
 */
export function showChallenge(entry, choose) {
  const { goal, rules, hints } = entry.challenge;
  list(part("challenges"), allEntries(), {
    key: (/** @type {Entry} */ it) => it,
    make: (/** @type {Entry} */ it) => button(it.challenge.title, () => choose(it)),
    update(/** @type {HTMLElement} */ tab, /** @type {Entry} */ it) {
      tab.setAttribute("role", "tab");
      tab.setAttribute("aria-selected", String(it === entry));
    },
  });
  text(part("goal"), goal);
  for (const id of ["rules", "rules-first"]) part(id).replaceChildren(...rules.map((rule) => h("li", {}, rule)));
  show(part("rules").parentElement, rules.length > 0);
  offerHints(hints);
  showReference(entry.challenge);
}

/** @param {string[]} hints */
function offerHints(hints) {
  const [opener, shown] = [part("hint"), part("hints")];
  shown.replaceChildren();
  show(opener, hints.length > 0);
  // A disabled button would lose the focus.
  opener.setAttribute("aria-disabled", "false");
  opener.onclick = () => {
    if (shown.children.length < hints.length) shown.append(h("p", {}, hints[shown.children.length]));
    opener.setAttribute("aria-disabled", String(shown.children.length === hints.length));
  };
}

/** @param {ChallengeText} challenge */
function showReference({ workload, nodes, faults, timing }) {
  /** @type {Record<string, boolean>} */
  const features = { [workload]: true, timers: timing.timers, restarts: faults.restarts, "no-duplication": !faults.duplication };
  for (const el of document.querySelectorAll("[data-when]")) {
    const applies = (el.getAttribute("data-when") ?? "").split(" ").some((feature) => features[feature]);
    show(el, applies);
  }
  const [me, count, majority] = ["me()", "nodes()", "majority()"].map((call) => h("code", {}, call));
  part("node-calls").replaceChildren(
    ...tr("{me} is a number from 0 to {last}, drawn as A to {name}. {nodes} is {total}, and {majority} is {quorum}.", {
      me,
      last: nodes - 1,
      name: nodeName(nodes - 1),
      nodes: count,
      total: nodes,
      majority,
      quorum: Math.floor(nodes / 2) + 1,
    }),
  );
}
