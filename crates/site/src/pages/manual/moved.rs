//! Keeps the earlier addresses of the manual working.
//!
//! Each line of `docs/moved.tsv` has an old and a new address, as `PAGE` or `PAGE#ANCHOR`. An old
//! anchor becomes the id of a *note* with a link to the new place. The style sheet shows a note
//! only while the address names it, and `web/js/pages/docs.js` then follows its link.

use super::contents;
use crate::markdown;
use anyhow::{Context, Result};

/// Returns the old and the new address of each line.
fn moves() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("../../../../../docs/moved.tsv").lines().filter_map(|line| line.split_once('\t'))
}

/// Returns the name and the Markdown of each page that has moved as a whole.
pub fn former_pages() -> Result<Vec<(&'static str, String)>> {
    let page = |(old, new)| -> Result<_> {
        let main = format!("<div class=\"moved-page\">\n\nSee {}.\n\n</div>\n", link(new)?);
        Ok((old, format!("# This page has moved\n\n{main}{}", notes(old)?)))
    };
    moves().filter(|(old, _)| !old.contains('#')).map(page).collect()
}

/// Returns the notes for the anchors that a page no longer has, as Markdown.
pub fn notes(page: &str) -> Result<String> {
    let anchors =
        moves().filter_map(|(old, new)| Some((old.strip_prefix(page)?.strip_prefix('#')?, new)));
    let note = |(anchor, new)| -> Result<String> {
        let text = format!("This section has moved to {}.", link(new)?);
        Ok(format!("\n<div class=\"moved\" id=\"{anchor}\">\n\n{text}\n\n</div>\n"))
    };
    anchors.map(note).collect()
}

/// Returns a link that names the page and the section of a present address.
fn link(address: &str) -> Result<String> {
    let missing = || format!("docs/moved.tsv leads to {address}, which does not exist");
    let (name, anchor) = address.split_once('#').unwrap_or((address, ""));
    let topic = contents::topic(name).with_context(missing)?;
    if anchor.is_empty() {
        return Ok(format!("[{}]({name}.md)", topic.title()));
    }
    let headings = markdown::headings(topic.markdown);
    let section = headings.iter().find(|heading| heading.id == anchor).with_context(missing)?;
    Ok(format!("[{}: {}]({name}.md#{anchor})", topic.title(), section.title))
}
