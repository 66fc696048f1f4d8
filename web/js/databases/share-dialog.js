// The dialog "Share or embed" of the page `databases/`.

import { openDialog } from "../figure/menu.js";
import { currentAddress, h } from "../figure/shell.js";
import { CopyField } from "../panels/share-links.js";
import { site } from "../site/addresses.js";
import { loadModule } from "../write/compiler-module.js";
import { EmbedForm } from "../write/embed-form.js";
import { currentLanguage, tr } from "../i18n.js";
import { Link } from "../link.js";

/** @param {import("../../types/page.d.ts").DatabaseRun} run */
export async function openShareDialog({ link, scenario }) {
  const { diagram, search } = new Link(link);
  // A text that would make the link too long is left out.
  const run = (await loadModule(diagram)).with_scenario_text(link, scenario) || link;
  if (document.querySelector("dialog")) return;
  const [folder, status] = [currentLanguage?.folder ?? "", h("p.hide", { role: "status" })];
  const { href } = new URL(`${folder}${diagram}/${search}`, site);
  const fields = [
    [tr("Link to this answer"), currentAddress().href.split("#")[0]],
    [tr("Link to the run"), href],
  ].map(([label, value]) => {
    const field = new CopyField(label, status);
    field.show(value);
    return field.el;
  });
  const open = h("p", {}, h("a", { href, target: "_blank" }, tr("Open this run on the diagram's page")));
  const closed = new AbortController();
  const embed = new EmbedForm({ text: scenario, run }, status, closed.signal);
  const dialog = openDialog(document.body, tr("Share this answer"), h("section", {}, status, ...fields, open), embed.el);
  dialog.classList.add("share");
  dialog.addEventListener("close", () => closed.abort());
}
