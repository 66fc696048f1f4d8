// The dialog "Share or embed" of the page `write/`.

import { packed } from "../figure/compression.js";
import { openDialog } from "../figure/menu.js";
import { h } from "../figure/shell.js";
import { Link } from "../link.js";
import { Files } from "../panels/share.js";
import { CopyField } from "../panels/share-links.js";
import { site } from "../site/addresses.js";
import { loadModule } from "./compiler-module.js";
import { EmbedForm } from "./embed-form.js";
import { fragmentOf } from "./scenario-link.js";
import { currentLanguage, tr } from "../i18n.js";

/**
 * @param {import("./scenario-link.js").LinkedScenario} scenario
 * @param {import("./run-player.js").RunPlayer} player the player that shows the scenario's run, if it has one
 * @param {boolean} hasUnmet true if an expectation is false
 */
export async function openShareDialog({ text, run }, player, hasUnmet) {
  const { view, entry, moment } = player;
  const [language, status] = [currentLanguage, h("p.hide", { role: "status" })];
  const shown = run && String(new Link(run).with({ view }));
  const fragment = await fragmentOf({ text, run: shown });
  // A text that would make the link too long is left out.
  const performed = (shown && entry && (await loadModule(entry.id)).with_scenario_text(shown, text)) || shown || "";
  const query = await packed(new Link(performed).search);
  if (document.querySelector("dialog")) return;
  const link = new CopyField(tr("Link"), status);
  link.show(new URL(fragment, location.href).href);
  const copy = h("section", {}, h("h3", {}, tr("Copy", {}, "heading")), status);
  copy.append(fragment ? link.el : h("p.failed", {}, tr("The text is too long for a link.")));
  const dialog = openDialog(document.body, tr("Share this scenario"), copy);
  dialog.classList.add("share");
  if (!run || !shown || !entry) return copy.append(h("p.failed", {}, tr("Correct the error in the text to get embed code and pictures.")));
  /** @param {string} rest the query and the fragment */
  const address = (rest) => new URL(`${language?.folder ?? ""}${entry.id}/${rest}`, site).href;
  const isDefaultView = view === "sequence" && new Link(run).get("view") === view;
  const closed = new AbortController();
  const embed = new EmbedForm({ text, run: performed, block: { view: isDefaultView ? undefined : view } }, status, closed.signal);
  embed.el.append(
    hasUnmet ? h("p.failed", {}, tr("An expectation is false, so this block would fail a book's build.")) : "",
    h("p", {}, h("a", { href: address(query), target: "_blank" }, tr("Open this run on the diagram's page"))),
  );
  const files = new Files({ entry, language }, address(new Link(shown).with({ t: (moment / 1e6).toFixed(6) }).search), false);
  // A compiled link would take several lines under the picture.
  files.link.checked = false;
  copy.after(embed.el, files.el);
  dialog.addEventListener("close", () => {
    closed.abort();
    files.cancel();
  });
}
