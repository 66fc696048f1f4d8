//! Reads captions that are written in inline Markdown.

use crate::Span;
use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};

/// A word that is put before a caption, so that a leading `1.`, `#` or `-` starts no block.
const PREFIX: &str = "x ";

/// Splits a caption into spans. HTML remains text, and an image becomes its description.
///
/// # Errors
/// Fails if a link has a scheme other than `http`, `https` or `mailto`.
pub(super) fn spans(caption: &str) -> Result<Vec<Span>, String> {
    let line = caption.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    let source = format!("{PREFIX}{line}");
    let (mut spans, mut href) = (Vec::<Span>::new(), None);
    let (mut em_depth, mut strong_depth) = (0, 0);
    for event in Parser::new(&source) {
        let code = matches!(event, Event::Code(_));
        match event {
            Event::Start(Tag::Emphasis) => em_depth += 1,
            Event::End(TagEnd::Emphasis) => em_depth -= 1,
            Event::Start(Tag::Strong) => strong_depth += 1,
            Event::End(TagEnd::Strong) => strong_depth -= 1,
            Event::Start(Tag::Link { link_type: LinkType::Email, dest_url, .. }) => {
                href = Some(format!("mailto:{dest_url}"));
            }
            Event::Start(Tag::Link { dest_url, .. }) => href = Some(checked_address(&dest_url)?),
            Event::End(TagEnd::Link) => href = None,
            Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => {
                let (em, strong, href) = (em_depth > 0, strong_depth > 0, href.clone());
                let span = Span { text: text.into_string(), em, strong, code, href };
                match spans.last_mut() {
                    Some(last) if last.style() == span.style() => last.text += &span.text,
                    _ => spans.push(span),
                }
            }
            _ => {}
        }
    }
    if let Some(first) = spans.first_mut() {
        first.text = first.text.get(PREFIX.len()..).unwrap_or_default().to_owned();
    }
    spans.retain(|span| !span.text.is_empty());
    Ok(spans)
}

/// Returns the address of a link, or an error if it could run a script or open a file.
pub(super) fn checked_address(address: &str) -> Result<String, String> {
    let first_segment = address.split(['/', '?', '#']).next().unwrap_or_default();
    let scheme = first_segment.split_once(':').map(|(scheme, _)| scheme.to_ascii_lowercase());
    match scheme.as_deref() {
        None | Some("http" | "https" | "mailto") => Ok(address.to_owned()),
        Some(_) => Err(format!(
            "caption: the link {address:?} must be relative, or start with http:, https: or mailto:"
        )),
    }
}
