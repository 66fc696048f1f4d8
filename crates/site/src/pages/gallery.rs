//! The gallery, which is the site's front page.

use super::{Page, Site, variables};
use crate::templates::list;
use anyhow::Result;
use catalogue::ENTRIES;
use figure::Entry;
use i18n::{tr, translate};
use minijinja::{Value, context};

const PAGE: Page<'_> = Page {
    template: "gallery.html",
    path: "",
    title: "Bivalent",
    description: tr!(const "Fifteen interactive diagrams of what distributed systems cannot do, and of the \
                  ways around those limits. Each diagram runs real protocols in your browser."),
};

/// Returns the diagram that runs in the page. It is the one that needs the least background.
pub fn featured() -> &'static Entry {
    &catalogue::cap::ENTRY
}

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    let content = context! {
        page_id => "",
        messages => featured().id,
        live => variables::live_figure(site, featured()),
        cards => list(ENTRIES.iter().copied(), card),
    };
    site.render(&PAGE, content)
}

fn card(&Entry { id, number, title, .. }: &Entry) -> Value {
    context! { id, number, title => translate(title) }
}
