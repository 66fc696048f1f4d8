// The picture of a compiled scenario: a canvas above the highlighted areas of one line.
//
// Unlike a figure, it has no menus and no gestures, because only the text may change the run.

import { dark, h } from "../figure/shell.js";
import { part } from "../try/parts.js";
import { areasOf } from "./lines.js";

/** @import { CompiledLine, Player } from "../../types/page.d.ts" */

export class Picture {
  #area = part("picture");
  /** @type {HTMLCanvasElement} */
  #canvas = this.#area.querySelector("canvas");

  /**
   * Gives the canvas the size that a view needs. This clears it, so the caller paints in the same task.
   * @param {Player} player
   * @param {number} view
   */
  fit(player, view) {
    const [width, ratio] = [this.#area.clientWidth, devicePixelRatio || 1];
    this.#area.style.setProperty("height", `${Math.ceil(player.needed_height(view, width) ?? 0)}px`);
    const height = this.#area.clientHeight;
    [this.#canvas.width, this.#canvas.height] = [width, height].map((length) => Math.round(length * ratio));
    player.frame(width, height, ratio, view);
  }

  /**
   * @param {Player} player
   * @param {CompiledLine | undefined} line the line whose part is highlighted
   */
  paint(player, line) {
    const context = this.#canvas.getContext("2d");
    if (!context) return;
    const isDark = dark() && !matchMedia("print").matches;
    player.light([]);
    player.paint(context, isDark);
    const areas = line && !line.expectation ? areasOf(line, player.time_bands()) : [];
    // A line that takes no time, such as a hold, is best shown by its objects. So is any line in a sketch.
    if (line?.targets.length && (!areas.length || line.startUs === line.endUs)) {
      player.light(line.targets);
      player.paint(context, isDark);
    }
    const bands = areas.map(({ x, y, w, h: height }) => {
      const el = h("div");
      Object.assign(el.style, { left: `${x}px`, top: `${y}px`, width: `${w}px`, height: `${height}px` });
      return el;
    });
    part("bands").replaceChildren(...bands);
  }

  /** @param {string} text */
  describe(text) {
    this.#canvas.setAttribute("aria-label", text);
  }

  /**
   * Returns the object and the event time under a pointer.
   * @param {Player} player
   * @param {PointerEvent} event
   */
  under(player, { clientX, clientY, pointerType }) {
    const { left, top } = this.#canvas.getBoundingClientRect();
    const [x, y] = [clientX - left, clientY - top];
    const band = player.time_bands().find(([, x0, y0, width, height]) => x0 <= x && x <= x0 + width && y0 <= y && y <= y0 + height);
    const hit = player.hit(x, y, pointerType !== "mouse");
    this.#canvas.title = hit?.label ?? "";
    return { target: hit?.target, time: band?.[0] };
  }
}
