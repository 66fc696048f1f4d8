// The buttons with which the reader chooses the adversary's next step: a list, and handles over the picture.

import { button, h, name, show } from "../figure/shell.js";
import { keepingFocus, part } from "./parts.js";
import { tr } from "../i18n.js";

/** @import { Handle, Move, RunReport } from "../../types/page.d.ts" */

/**
 * @param {string} id
 * @returns {HTMLElement[]}
 */
const buttonsIn = (id) => [...part(id).querySelectorAll("button")];

export class Moves {
  /** @type {Move[]} */
  #moves = [];
  #choose;

  /** @param {(step: string) => void} choose */
  constructor(choose) {
    this.#choose = choose;
  }

  /**
   * Offers the steps that can follow a run, or none.
   * @param {RunReport | null} run
   */
  offer(run) {
    const moves = run?.moves ?? [];
    if (moves === this.#moves) return;
    this.#moves = moves;
    /** @param {(move: Move) => boolean} test */
    const buttons = (test) => moves.filter(test).map((move) => this.#button(move));
    const rows = (run?.moments.at(-1)?.pending ?? []).map((content, event) => this.#row(content, event));
    this.#change(() => {
      part("inputs").replaceChildren(...buttons(({ event, kind }) => event == null && kind !== "fault"));
      part("deliveries").replaceChildren(...rows.filter((row) => row.children.length));
      part("fault-moves").replaceChildren(...buttons(({ event, kind }) => event == null && kind === "fault"));
      show(part("faults"), part("fault-moves").children.length > 0);
      show(part("moves"), moves.length > 0);
      // The handles of the previous step stay until the new picture is drawn.
      if (!moves.length) part("handles").replaceChildren();
    });
  }

  /**
   * Places a button over each message and timer that can be delivered.
   * @param {Handle[]} handles
   */
  place(handles) {
    const buttons = handles.flatMap(({ step, x, y }) => {
      const move = this.#moves.find((it) => it.step === step);
      if (!move) return [];
      const el = this.#button(move, "");
      Object.assign(el.style, { left: `${x}px`, top: `${y}px` });
      return [el];
    });
    this.#change(() => part("handles").replaceChildren(...buttons));
  }

  /**
   * Returns the buttons of one pending message or timer. The first names it, and the others are short.
   * @param {string} content
   * @param {number} event
   */
  #row(content, event) {
    /** @type {Partial<Record<Move["kind"], string>>} */
    const short = { lose: tr("Lose", {}, "a message"), duplicate: tr("Deliver a copy") };
    const moves = this.#moves.filter((move) => move.event === event).sort((a, b) => Number(a.kind in short) - Number(b.kind in short));
    return h("div", { title: content }, ...moves.map((move, index) => this.#button(move, index ? short[move.kind] : undefined)));
  }

  /**
   * @param {Move} move
   * @param {string} [shortText] a text to show in place of the move's label
   */
  #button({ step, label }, shortText) {
    const el = button(shortText ?? label, () => this.#choose(step));
    el.dataset.step = step;
    if (shortText != null) name(el, label);
    return el;
  }

  /**
   * Replaces buttons. The focus goes to the same place in its group, or else to the first move that is left.
   * @param {() => void} change
   */
  #change(change) {
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    const group = ["handles", "inputs", "deliveries", "fault-moves"].find((id) => part(id).contains(focused));
    const index = group ? buttonsIn(group).indexOf(focused) : 0;
    keepingFocus(change, () => {
      const neighbours = group ? buttonsIn(group).slice(0, index + 1) : [];
      return [...neighbours.reverse(), ...buttonsIn("deliveries"), ...buttonsIn("inputs"), part("undo"), part("take-over")];
    });
  }
}
