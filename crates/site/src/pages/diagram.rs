//! The page of one diagram.

use super::{Page, Site, variables};
use crate::modules;
use crate::templates::{list, strings};
use anyhow::{Context, Result};
use catalogue::ENTRIES;
use content::lessons;
use content::reference;
use figure::{Entry, TextAlternative};
use minijinja::context;

/// Renders the page. Readers without JavaScript see the poster and `table` instead of the figure.
pub fn render(site: &Site<'_>, entry: &Entry, table: &TextAlternative) -> Result<String> {
    let position = ENTRIES.iter().position(|other| other.id == entry.id);
    let neighbour = |offset: isize| {
        let other = ENTRIES.get(position?.checked_add_signed(offset)?)?;
        Some(variables::diagram(other))
    };
    let related = &lessons::of(entry.id).related;
    let related = related.iter().filter_map(|id| lab::open::entry(id).ok());
    let challenges = content::challenges::CHALLENGES.iter();
    let challenges = challenges.filter(|it| it.diagrams.iter().any(|id| id == entry.id));
    let source = |name: &String| {
        reference::source_named(name).with_context(|| format!("unknown source {name:?}"))
    };
    let sources = lessons::of(entry.id).sources.iter().map(source).collect::<Result<Vec<_>>>()?;
    let content = context! {
        page_id => entry.id,
        messages => entry.id,
        compiler => modules::for_scenarios(entry.id),
        live => variables::live_figure(site, entry),
        prompt => &lessons::of(entry.id).prompt,
        table => context! {
            caption => &table.caption,
            columns => strings(&table.header),
            rows => list(&table.rows, |row| strings(row)),
        },
        sources => list(sources, |it| context! { name => &it.name, title => &it.title, url => it.url() }),
        previous => neighbour(-1),
        next => neighbour(1),
        related => list(related, variables::diagram),
        challenges => list(challenges, |it| context! { id => &it.id, title => &it.title }),
    };
    let page = Page {
        template: "diagram.html",
        path: &format!("{}/", entry.id),
        title: entry.title,
        description: entry.purpose,
    };
    site.render(&page, content)
}
