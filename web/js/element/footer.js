// The additions to a figure that is embedded: its CSS parts, and the row of buttons under its caption.

import { makeCopyLink } from "./copy-link.js";
import { addressOf } from "./figure-address.js";
import { lineIcon, make } from "./markup.js";
import { Link } from "../link.js";
import { hasWholeSite, isPartial } from "../site/addresses.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * Names the parts of a figure for `::part()`.
 * @param {Figure} figure
 */
export function exposeParts({ stage, panel, transport, guide }) {
  stage.el.part = "stage";
  // appearance.js names a figure without a caption after its picture.
  stage.canvas.id = "picture";
  stage.el.parentNode.part = "plate";
  panel.chips.part = "verdicts";
  panel.headline.el.part = "result verdicts";
  panel.headline.summary.part = "sentence";
  transport.el.part = "transport";
  guide.el.part = "guide";
}

/**
 * Creates the footer. Its first child is the button "Controls".
 * @param {Figure} figure
 * @param {import("./reset.js").Reset} reset
 * @param {() => void} toggleControls
 * @param {string} source the author's link
 * @returns {HTMLElement}
 */
export function makeFooter(figure, reset, toggleControls, source) {
  const props = { className: "foot", part: "foot", dir: "ltr", lang: figure.root.lang };
  const controls = make("button", { type: "button", onclick: toggleControls }, tr("Controls"));
  // css/reset.css explains how Reset and the link share this space.
  const corner = make("span", { className: "foot-end" }, reset.announcement.el, reset.button);
  // Among the actions, Undo would change the figure's height after every first move of a control.
  figure.texts?.then(() => figure.notes && figure.replay.isAllowed && corner.prepend(figure.notes.edits.button)).catch(() => {});
  // An offline file has no address that others could open.
  if (!hasWholeSite)
    return make("div", props, controls, figure.voice.el, corner, isPartial ? makeCopyLink(() => addressOf(figure, source)) : "");
  const share = make("button", { type: "button", onclick: () => figure.share() }, tr("Share", {}, "button"));
  const label = (corner.dataset.label = tr("Open the full page"));
  const page = make("a", { target: "_blank", rel: "noopener", title: label, ariaLabel: label });
  page.append(make("span", {}, label), lineIcon("M6 3H2v11h11v-4M9 2h5v5M14 2L7 9"));
  corner.append(page);
  /** @param {boolean} moment */
  const update = (moment) => {
    const storyFragment = figure.guide.storyFragment;
    // Without the key `v`, the link of a story in another language would show only that story.
    const storyLink = new Link(figure.entry.id).with({ v: figure.guide.story?.language ? 2 : null });
    const { showsSequence, panes, tabs, view } = figure.stage;
    // A permalink inherits no view from its example.
    const keepsView = showsSequence || tabs.idOf(view) === figure.opened.get("view");
    const link = new Link(figure.link(moment)).with(keepsView ? { view: tabs.idOf(view) } : { tab: panes.linkedTab });
    const href = figure.address(String(storyFragment ? storyLink : link)) + storyFragment;
    if (page.href !== href) page.href = href;
  };
  update(false);
  for (const type of ["report", "storylink"]) figure.addEventListener(type, () => figure.player && update(!figure.playing));
  page.addEventListener("click", () => update(true));
  const copy = makeCopyLink(() => (update(!figure.playing), page.href));
  return make("div", props, controls, share, figure.voice.el, corner, copy);
}
