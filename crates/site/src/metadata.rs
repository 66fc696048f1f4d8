//! Files for other programs: the oEmbed responses and the sitemap.

use crate::pages::{
    Site, attempt, check, incidents, manual, products, read, reference, tours, write,
};
use crate::{social_card, versions};
use anyhow::Result;
use catalogue::ENTRIES;
use figure::Entry;
use minijinja::{Value, context};
use serde_json::{Value as Json, json};

const PROVIDER: &str = "Bivalent";

/// The width and height of an embedded figure, in CSS pixels.
const FRAME_SIZE: (u16, u16) = (700, 560);

/// Returns the oEmbed 1.0 response that a diagram's page advertises. A static host returns it for
/// every run of the diagram, so it has the type `link` and embeds no run.
pub fn oembed_link(site: &Site<'_>, entry: &Entry) -> Json {
    let mut response = json!({
        "version": "1.0",
        "type": "link",
        "title": entry.title,
        "provider_name": PROVIDER,
    });
    if let Some(base) = site.base {
        response["provider_url"] = format!("{base}/").into();
        response["thumbnail_url"] = format!("{base}/{}/card.png", entry.id).into();
        response["thumbnail_width"] = social_card::SIZE.0.into();
        response["thumbnail_height"] = social_card::SIZE.1.into();
    }
    response
}

/// Returns the oEmbed 1.0 response for a diagram's address without settings. An iframe needs an
/// absolute URL, so a site without a base URL gets a response of the type `link`.
pub fn oembed(site: &Site<'_>, entry: &Entry) -> Result<String> {
    let mut response = oembed_link(site, entry);
    if let Some(base) = site.base {
        let (width, height) = FRAME_SIZE;
        let page = format!("{base}/{}/", entry.id);
        let variables = context! { page, width, height, title => entry.title };
        let frame = site.templates.render("oembed_frame.html", variables)?;
        response["type"] = "rich".into();
        response["html"] = frame.trim_end().into();
        response["width"] = width.into();
        response["height"] = height.into();
    }
    Ok(response.to_string())
}

/// Returns the sitemap of the site at `base`.
pub fn sitemap(site: &Site<'_>, base: &str) -> Result<String> {
    let general = [
        "",
        read::PAGE.path,
        products::PAGE.path,
        reference::PAGE.path,
        tours::PAGE.path,
        check::PAGE.path,
        attempt::PAGE.path,
        write::PAGE.path,
    ]
    .map(str::to_owned);
    let diagrams = ENTRIES.iter().map(|entry| format!("{}/", entry.id));
    let english =
        general.into_iter().chain(diagrams).chain(incidents::paths()).chain(manual::paths());
    let with_translations = |path: String| {
        let translations = versions::of(&path).into_iter().skip(1).map(|version| version.path);
        [path].into_iter().chain(translations)
    };
    let paths: Value = english.flat_map(with_translations).collect();
    site.templates.render("sitemap.xml", context! { base, paths })
}
