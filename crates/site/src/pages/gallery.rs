//! The gallery, which is the site's front page.

use super::{Page, Site, variables};
use crate::templates::list;
use anyhow::Result;
use chapter::atlas::{AtlasCard, GROUPS, Group};
use chapter::reference::tours::TOURS;
use diagrams::ENTRIES;
use minijinja::{Value, context};

const PAGE: Page<'_> = Page {
    template: "gallery.html",
    path: "",
    title: "Bivalent",
    description: "An interactive atlas of what distributed systems cannot do, and the ways around \
                  it: real protocols, run and judged in the page.",
};

/// Renders the page. The first diagram runs in it.
pub fn render(site: &Site<'_>) -> Result<String> {
    let content = context! {
        page_id => "",
        live => variables::live_figure(site, ENTRIES[0]),
        first => variables::diagram(ENTRIES[0]),
        tours => list(TOURS, variables::tour),
        groups => list(GROUPS, group),
    };
    site.render(&PAGE, content)
}

fn group(group: &Group) -> Value {
    let cards: Value = group.plates.iter().filter_map(card).collect();
    context! { title => group.title, cards }
}

fn card(&AtlasCard { id, number, question, .. }: &AtlasCard) -> Option<Value> {
    let title = lab::open::entry(id).ok()?.title;
    Some(context! { id, number, title, question })
}
