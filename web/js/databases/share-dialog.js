// The dialog "Share or embed" of the page `databases/`.

import { search } from "../figure/address.js";
import { openDialog } from "../figure/menu.js";
import { currentAddress, h } from "../figure/shell.js";
import { CopyField, scriptTag } from "../panels/share-links.js";
import { site } from "../site/addresses.js";
import { elementCode } from "../write/scenario-link.js";
import { currentLanguage, tr } from "../i18n.js";

/** @param {import("../../types/page.d.ts").DatabaseRun} run */
export function openShareDialog({ link, scenario }) {
  const [folder, status] = [currentLanguage?.folder ?? "", h("p.hide", { role: "status" })];
  const { href } = new URL(`${folder}${link.split("?")[0]}/${search(link)}`, site);
  const fields = [
    [tr("Link to this answer"), currentAddress().href.split("#")[0]],
    [tr("Link to the run"), href],
    [tr("HTML element"), `${scriptTag(site)}\n${elementCode({ text: scenario, run: link }, folder.slice(0, -1))}`],
  ].map(([label, value]) => {
    const field = new CopyField(label, status);
    field.show(value);
    return field.el;
  });
  const open = h("p", {}, h("a", { href, target: "_blank" }, tr("Open this run on the diagram's page")));
  openDialog(document.body, tr("Share this answer"), h("section", {}, status, ...fields, open)).classList.add("share");
}
