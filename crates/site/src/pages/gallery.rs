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

/// The chapter's subjects, in its order. The diagrams of each subject fill one row of the grid.
const SUBJECTS: [(&str, [&str; 3]); 5] = [
    (tr!(const "CAP: the choice during a partition"), ["cap", "partitions", "modes"]),
    (tr!(const "Getting machines to agree"), ["quorums", "flp-triangle", "bivalence"]),
    (tr!(const "PACELC: the price of distance"), ["pacelc", "latency", "hol"]),
    (tr!(const "Acting on old information"), ["evidence", "evidence-cost", "guardian"]),
    (tr!(const "Designing within the limits"), ["guarantees", "layers", "frontier"]),
];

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
        subjects => subjects(),
    };
    site.render(&PAGE, content)
}

/// Describes the grid of diagrams, for the template `diagram_grid.html`.
pub(super) fn subjects() -> Value {
    list(SUBJECTS, subject)
}

fn subject((title, ids): (&'static str, [&str; 3])) -> Value {
    let entries = ids.into_iter().filter_map(|id| ENTRIES.iter().copied().find(|it| it.id == id));
    context! { title => translate(title), cards => list(entries, card) }
}

fn card(&Entry { id, title, .. }: &Entry) -> Value {
    context! { id, title => translate(title) }
}
