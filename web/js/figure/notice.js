// The notice above a figure: what was asked for and is not done.

import { button, h } from "./dom.js";
import { tr } from "../i18n.js";

/** @import { Issue } from "../../types/page.d.ts" */

export class Notice {
  el = h("div.notice", { role: "status", hidden: true });
  count = 0;
  #limit = "";

  /**
   * Shows the issues of a run if it is `fresh` or has more: it may meet its limits long after it was opened.
   * @param {Issue[] | null} issues
   */
  showIssues(issues, fresh = false) {
    if (!issues || (!fresh && issues.length === this.count)) return;
    this.count = issues.length;
    const aboutRun = issues.filter(({ key }) => key === "fp" || key === "events");
    const adjusted = issues.filter((issue) => !aboutRun.includes(issue));
    this.show(tr("Some settings in the link were adjusted:"), adjusted, aboutRun.map(({ message }) => message).join(" "));
  }

  /**
   * Shows only whether a run that the reader has changed has met a limit. Its other issues concern links.
   * @param {Issue[] | null} issues
   */
  showLimit(issues) {
    const limit = issues?.find(({ key }) => key === "events")?.message ?? "";
    if (limit !== this.#limit) this.show("", [], limit);
    this.#limit = limit;
  }

  /**
   * @param {string} head
   * @param {Issue[]} issues
   * @param {string} [warning] a sentence to show above the list
   */
  show(head, issues, warning) {
    const close = button(tr("Dismiss"), () => (this.el.hidden = true));
    const items = issues.map(({ key, message }) => h("li", {}, h("b", {}, key), ` ${message}`));
    const list = issues.length ? [h("p", {}, head), h("ul", {}, ...items)] : [];
    this.el.replaceChildren(...(warning ? [h("p.warning", {}, warning)] : []), ...list, close);
    this.el.hidden = !issues.length && !warning;
  }
}
