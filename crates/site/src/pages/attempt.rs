//! The page on which a reader writes a protocol, and the adversary tries to break it.

use super::{Page, Site};
use crate::modules;
use anyhow::Result;
use content::challenges::CHALLENGES;
use i18n::tr;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "try.html",
    path: "try/",
    title: tr!(const "Try to beat the theorem"),
    description: tr!(const "Write a short protocol, and let an adversary search for a run that breaks it."),
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    let ids: Vec<String> = CHALLENGES.iter().map(|challenge| challenge.id.clone()).collect();
    let challenges = serde_json::to_string(&*CHALLENGES)?;
    site.render(&PAGE, context! { ids, challenges, messages => modules::CHALLENGE })
}
