// Brings everything around the picture up to date with the playhead.

import { attribute, text } from "./dom.js";
import { sentences } from "../sentences.js";

/** @import { Report } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Results {
  #figure;
  #explained = "[null,null]";
  /** @type {Report} */
  #report = { headline: { tone: "waiting", title: "", sentence: "" }, verdicts: [], readout: [], tasks: [], marks: [] };

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
  }

  /** The report of the last update. */
  get report() {
    return this.#report;
  }

  /**
   * Shows the finding in the caption, and its cure as an embedded figure's action. A page offers it in the line "Try".
   * @param {Report} report
   */
  #explain({ note, caption, explanation, scenario }) {
    const { guide, panel, controls, page, touched } = this.#figure;
    // A step's caption does not mention the cure, and an untouched embedded figure keeps its author's buttons.
    const cure = guide.step || page || !touched ? undefined : explanation?.cure;
    // An element shows the deviation in the place of its author's caption.
    const deviation = (page && scenario?.deviation) || "";
    const words = sentences(...[note ?? "", deviation, caption ?? explanation?.cause ?? ""].filter(Boolean));
    const known = JSON.stringify([words, cure]);
    if (known === this.#explained) return;
    this.#explained = known;
    guide.explain(words);
    controls.free(() => {
      panel.headline.offer(cure);
      this.#figure.stage.showActs();
    });
  }

  /**
   * Shows the effects of the reader's change below the caption. On a phone, the line for them follows the controls, so the
   * network's effect joins the caption, which stays in view.
   * @param {Report} report
   */
  #showEffects({ network_effect, harmless_faults, unchanged, earlier_result }) {
    const { controls, guide, panel, side } = this.#figure;
    const joinsCaption = side.contains(panel.headline.summary) && !guide.guiding;
    const network = sentences(...[network_effect ?? "", harmless_faults ?? ""].filter(Boolean));
    panel.headline.showAside(joinsCaption ? "" : network, unchanged, earlier_result);
    controls.free(() => attribute(guide.caption.words, "data-aside", joinsCaption ? network : ""));
  }

  /**
   * A page hides the result's sentence if the caption tells the result. An embedded figure shows that caption in its place,
   * unless it is an example's own introduction, whose second line would take room from the picture.
   */
  #showSummary() {
    const { guide, page, panel, playing } = this.#figure;
    const { summary } = panel.headline;
    const isTold = summary.classList.toggle("told", guide.tellsResult);
    const repeatsCaption = isTold && !page && !playing && !guide.active;
    text(summary, repeatsCaption ? guide.caption.words.textContent : this.#report.headline.sentence);
  }

  /** @param {number} time the time of the current frame, in milliseconds */
  update(time) {
    const figure = this.#figure;
    const { panel, transport, stage, voice, notes } = figure;
    const report = figure.call("report");
    if (report) {
      panel.show(report);
      stage.tabs.offer(figure.call("offered_views"));
      this.#report = report;
      this.#explain(report);
      this.#showEffects(report);
      notes?.colors.show(report.values ?? []);
      transport.moments.showPartitions(report.marks);
      figure.changed();
    }
    // A task may have begun since the last new report.
    notes?.tasks?.follow(this.#report);
    // A replay may have ended since the last new report.
    panel.announce();
    transport.moments.showComputed(figure.call("computed"));
    const hits = !figure.cycle?.isBare && figure.call("hits");
    if (hits) stage.showHits(hits);
    stage.showActs();
    voice.hear();
    figure.narrator.update(time);
    this.#showSummary();
    if (!figure.playing) panel.headline.offerReason(Boolean(figure.call("reason")));
    if (!figure.playing) notes?.showAlternative();
    figure.notify("report");
    figure.addressBar?.follow();
  }
}
