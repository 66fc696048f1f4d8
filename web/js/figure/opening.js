// The link that a figure has opened last, and the facts about it that outlast the reader's changes.

import { Link } from "../link.js";

/** @import { Player } from "../../types/page.d.ts" */

/** The keys that only a page reads, and that the module therefore leaves out of a resolved link. */
const PAGE_KEYS = ["why", "zoom", "tab", "task", "guide", "caption"];

export class Opening {
  /** The link as the module has resolved it, with the keys that only a page reads. */
  link = new Link("");
  /** True if the link has its moment from its example. */
  inheritsMoment = false;
  /** True once any of the figure's links has started from an example. */
  hasShownExample = false;
  /** The full link to the run before the reader's changes. */
  plain = "";

  /**
   * @param {Player} player a player that has just loaded the link
   * @param {Link} written the link as it was written
   * @param {boolean} isChange true if the link is itself a reader's change of the run
   */
  record(player, written, isChange) {
    this.link = new Link(player.opened()).with(Object.fromEntries(PAGE_KEYS.map((key) => [key, written.get(key)])));
    this.inheritsMoment = this.link.has("t") && !written.has("t");
    this.hasShownExample ||= Boolean(player.example());
    if (!isChange) this.plain = player.link(false);
  }
}
