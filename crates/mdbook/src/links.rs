//! Links from a book to the site, such as `../cap/`. Their author writes them as if the book's
//! source folder were a page of the site.

use crate::markdown;
use crate::output::Site;
use pulldown_cmark::{Event, LinkType, Tag};
use std::collections::BTreeSet;
use std::ops::Range;

/// Returns the chapter with each link that leaves the book resolved against the site's URL.
pub fn to_site(chapter: &str, site: Site<'_>, definition_lists: bool) -> String {
    let out_of_book = "../".repeat(site.depth + 1);
    // Returns the offset of the destination after a span's last `delimiter`, if it leaves the book.
    let destination = |span: Range<usize>, delimiter: &str| {
        let (_, rest) = chapter[span.clone()].rsplit_once(delimiter)?;
        let rest = rest.trim_start().trim_start_matches('<');
        rest.starts_with(&out_of_book).then(|| span.end - rest.len())
    };
    let parser = markdown::parser(chapter, definition_lists);
    let definitions = parser.reference_definitions().iter();
    let mut starts: BTreeSet<_> =
        definitions.filter_map(|(_, it)| destination(it.span.clone(), "]:")).collect();
    for (event, span) in parser.into_offset_iter() {
        if let Event::Start(Tag::Link { link_type: LinkType::Inline, .. }) = event {
            starts.extend(destination(span, "]("));
        }
    }
    let (mut resolved, url) = (chapter.to_owned(), site.url());
    // Replacing from the end keeps the earlier offsets valid.
    for start in starts.into_iter().rev() {
        resolved.replace_range(start..start + out_of_book.len(), &url);
    }
    resolved
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_links_that_leave_the_book_lead_to_the_site() {
        let site = Site { from_root: "https://example.org/", depth: 1 };
        let text = "[a](../../cap/?n=3) [b](<../../>) [c][d] [e](../e.md) `[f](../../f/)`\n\n\
                    [d]: ../../hol/\n";
        let expected = "[a](https://example.org/cap/?n=3) [b](<https://example.org/>) [c][d] \
                        [e](../e.md) `[f](../../f/)`\n\n[d]: https://example.org/hol/\n";
        assert_eq!(to_site(text, site, true), expected);
    }
}
