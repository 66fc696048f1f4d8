// Shows the texts of a challenge: its tab, its task, its rules, its hints and the calls that apply to it.

import { h, icon, list, show, text } from "../figure/shell.js";
import { allEntries } from "./challenges.js";
import { nodeName, part } from "./parts.js";
import { draftsOf } from "./script-pane.js";
import { winningScript } from "./wins.js";
import { tr } from "../i18n.js";

/** @import { ChallengeText } from "../../types/page.d.ts" */
/** @import { Entry } from "./challenges.js" */

const ICONS = { won: "M1 9l2-2 3 3 7-7 2 2-9 9z", draft: "M2 14v-3l7-7 3 3-7 7zM10 3l2-2 3 3-2 2z" };

/**
 * Shows a tab for each challenge, with a mark if the reader has won it or has a draft.
 * @param {Entry} entry the open challenge
 * @param {(entry: Entry) => void} choose opens the challenge of another tab
 */
export function showTabs(entry, choose) {
  list(part("challenges"), allEntries(), {
    key: (/** @type {Entry} */ it) => it,
    make: (/** @type {Entry} */ it) =>
      h("button", { type: "button", onclick: () => choose(it) }, h("span", {}, it.challenge.title), h("i")),
    update(/** @type {HTMLElement} */ tab, /** @type {Entry} */ it) {
      tab.setAttribute("role", "tab");
      tab.setAttribute("aria-selected", String(it === entry));
      const drafts = draftsOf(it);
      const state = winningScript(it) != null ? "won" : drafts.isOwn(drafts.present) || drafts.earlier.length ? "draft" : "";
      if (tab.dataset.state === state) return;
      tab.dataset.state = state;
      tab.title = { won: tr("You have won this challenge."), draft: tr("You have a draft for this challenge."), "": "" }[state];
      tab.lastElementChild?.replaceChildren(state && icon(ICONS[state]));
    },
  });
}

/** @param {Entry} entry */
export function showChallenge(entry) {
  const { goal, rules, hints } = entry.challenge;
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
