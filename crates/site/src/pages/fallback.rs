//! The page that the service worker shows offline, in place of a page that it has not stored.

use super::{Page, Site};
use crate::messages::INTERFACE;
use anyhow::Result;
use i18n::tr;
use minijinja::context;

/// The page's file, in each language's folder. `web/js/workers/sw.js` has the same name.
pub const FILE: &str = "offline.html";

const PAGE: Page<'_> = Page {
    template: "fallback.html",
    path: "",
    title: tr!(const "No connection"),
    description: tr!(const "This page needs a connection the first time."),
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    site.render(&PAGE, context! { messages => INTERFACE })
}
