//! Files for other programs: the oEmbed responses and the sitemap.

use crate::pages::{Site, manual, reference, tours};
use crate::social_card;
use anyhow::Result;
use diagrams::ENTRIES;
use figure::Entry;
use minijinja::{Value, context};
use serde_json::json;

const PROVIDER: &str = "Bivalent";

/// The width and height of an embedded figure, in CSS pixels.
const FRAME_SIZE: (u16, u16) = (915, 720);

/// Returns a diagram's oEmbed 1.0 response. An iframe needs an absolute URL, so a site without a
/// base URL gets a response of the type `link`.
pub fn oembed(site: &Site<'_>, entry: &Entry) -> Result<String> {
    let (title, version) = (entry.title, "1.0");
    let Some(base) = site.base else {
        let link = json!({
            "version": version,
            "type": "link",
            "title": title,
            "provider_name": PROVIDER,
        });
        return Ok(link.to_string());
    };
    let (width, height) = FRAME_SIZE;
    let page = format!("{base}/{}/", entry.id);
    let variables = context! { page => &page, width, height, title };
    let frame = site.templates.render("oembed_frame.html", variables)?;
    let rich = json!({
        "version": version,
        "type": "rich",
        "title": title,
        "provider_name": PROVIDER,
        "provider_url": format!("{base}/"),
        "thumbnail_url": format!("{page}card.png"),
        "thumbnail_width": social_card::SIZE.0,
        "thumbnail_height": social_card::SIZE.1,
        "html": frame.trim_end(),
        "width": width,
        "height": height,
    });
    Ok(rich.to_string())
}

/// Returns the sitemap of the site at `base`.
pub fn sitemap(site: &Site<'_>, base: &str) -> Result<String> {
    let general = ["", reference::PAGE.path, tours::PAGE.path].map(str::to_owned);
    let diagrams = ENTRIES.iter().map(|entry| format!("{}/", entry.id));
    let paths: Value = general.into_iter().chain(diagrams).chain(manual::paths()).collect();
    site.templates.render("sitemap.xml", context! { base, paths })
}
