//! Reads and edits a chapter's Markdown.

use crate::steps::tokenize;
use html5ever::tokenizer::{Tag, TagKind, Token};
use pulldown_cmark::{Event, Options, Parser};
use std::ops::Range;

/// A byte range of a chapter, and its replacement.
pub type Edit = (Range<usize>, String);

/// Returns a parser with those extensions of mdBook that affect the position of a block or a link.
pub fn parser(chapter: &str, definition_lists: bool) -> Parser<'_> {
    let mut options = Options::ENABLE_FOOTNOTES
        | Options::ENABLE_TABLES
        | Options::ENABLE_TASKLISTS
        | Options::ENABLE_GFM;
    options.set(Options::ENABLE_DEFINITION_LIST, definition_lists);
    Parser::new_ext(chapter, options)
}

/// Returns the line number of a byte offset.
pub fn line_at(chapter: &str, offset: usize) -> usize {
    chapter[..offset].matches('\n').count() + 1
}

/// Applies edits. An edit that starts inside another one is skipped.
pub fn edited(chapter: &str, mut edits: Vec<Edit>) -> String {
    edits.sort_by_key(|(range, _)| range.start);
    let (mut out, mut copied_until) = (String::new(), 0);
    for (range, text) in edits {
        if let Some(before) = chapter.get(copied_until..range.start) {
            out.extend([before, &text]);
            copied_until = range.end;
        }
    }
    out + &chapter[copied_until..]
}

/// Returns the tags of a chapter's raw HTML, each with its byte range.
pub fn html_tags(parser: Parser<'_>) -> Vec<(Range<usize>, Tag)> {
    // Spaces replace everything else, such as a quotation's prefix, so that the offsets stay valid.
    let mut html = String::new();
    let pad = |html: &mut String, end: usize| *html += &" ".repeat(end.saturating_sub(html.len()));
    for (event, range) in parser.into_offset_iter() {
        let (Event::Html(text) | Event::InlineHtml(text)) = event else { continue };
        if text.len() <= range.len() {
            let (inside, end) = text.split_at(text.len() - usize::from(text.ends_with('>')));
            pad(&mut html, range.start);
            html += inside;
            pad(&mut html, range.end - end.len());
            html += end;
        }
    }
    let (mut tags, mut at) = (Vec::new(), 0);
    while let Some(start) = html[at..].find('<').map(|offset| at + offset) {
        let Some((length, token)) = first_token(&html[start..]) else { break };
        at = start + length;
        let Token::TagToken(tag) = token else { continue };
        if tag.kind == TagKind::StartTag && ["script", "style", "textarea"].contains(&&*tag.name) {
            let end = html[at..].to_ascii_lowercase().find(&format!("</{}", &*tag.name));
            at = end.map_or(html.len(), |offset| at + offset);
        }
        tags.push((start..start + length, tag));
    }
    tags
}

/// Reads the token at the `<` with which `html` starts, and returns it with its length.
fn first_token(html: &str) -> Option<(usize, Token)> {
    let end = if html.starts_with("<!--") { "-->" } else { ">" };
    // The tokenizer gives no offsets, and a `>` may be part of an attribute's value.
    html.match_indices(end).map(|(at, _)| at + end.len()).find_map(|length| {
        tokenize(&html[..length]).into_iter().find_map(|(_, token)| match token {
            Token::ParseError(_) | Token::EOFToken => None,
            Token::CharacterTokens(_) => Some((1, token)),
            _ => Some((length, token)),
        })
    })
}
