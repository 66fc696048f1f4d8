//! Reads captions that are written in inline Markdown.

use crate::lessons::Span;
use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};

/// A word that is put before a caption, so that a leading `1.`, `#` or `-` starts no block.
const PREFIX: &str = "x ";

/// A Unicode noncharacter, which Markdown treats as a letter. It exists only during parsing.
const FILLER: char = '\u{fdd0}';

/// Returns true for a letter of the Chinese, Japanese or Korean scripts.
pub(super) fn is_east_asian(character: char) -> bool {
    character >= '\u{2e80}' && character.is_alphabetic()
}

/// Puts a [`FILLER`] between asterisks and punctuation, if an East Asian letter is on their other
/// side. CommonMark needs a space there to read emphasis, but these scripts have no spaces.
fn with_fillers(line: &str) -> String {
    let is_punctuation = |c: char| !c.is_alphanumeric() && !c.is_whitespace() && c != '\\';
    let (mut filled, mut rest) = (String::new(), line);
    while let Some(start) = rest.find('*') {
        let (before, after) = (&rest[..start], rest[start..].trim_start_matches('*'));
        let asterisks = &rest[start..rest.len() - after.len()];
        filled += before;
        let needs_filler = |near: Option<char>, far: Option<char>| {
            (near.is_some_and(is_punctuation) && far.is_some_and(is_east_asian)).then_some(FILLER)
        };
        let (left, right) = (before.chars().next_back(), after.chars().next());
        filled.extend(needs_filler(left, right));
        filled += asterisks;
        filled.extend(needs_filler(right, left));
        rest = after;
    }
    filled + rest
}

/// Splits a caption into spans. HTML remains text, and an image becomes its description.
///
/// # Errors
/// Fails if a link has a scheme other than `http`, `https` or `mailto`.
pub(super) fn spans(caption: &str) -> Result<Vec<Span>, String> {
    let line = caption.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    let source = format!("{PREFIX}{}", with_fillers(&line));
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
            Event::Start(Tag::Link { dest_url, .. }) => {
                href = Some(checked_address(&dest_url.replace(FILLER, ""))?);
            }
            Event::End(TagEnd::Link) => href = None,
            Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => {
                let (em, strong, href) = (em_depth > 0, strong_depth > 0, href.clone());
                let span = Span { text: text.replace(FILLER, ""), em, strong, code, href };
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
