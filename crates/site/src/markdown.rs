//! Converts a Markdown page of the manual, or a section of the chapter, to HTML.
//!
//! Each file of the manual becomes a page of its own. The chapter is an mdBook whose files, its
//! sections, are joined into one long page, so their heading ids must be unique across files.

use anyhow::{Context, Result, bail, ensure};
use pulldown_cmark::{
    Alignment, Event, HeadingLevel, LinkType, Options, Parser, Tag, TagEnd, html,
};
use std::collections::BTreeSet;

/// A converted page.
pub struct Document {
    /// The text of the first top-level heading.
    pub title: String,
    /// The second-level headings.
    pub sections: Vec<Section>,
    /// The whole page as an HTML fragment.
    pub html: String,
}

/// A heading.
pub struct Section {
    /// The heading's HTML id.
    pub id: String,
    /// The heading as plain text.
    pub title: String,
}

/// The destination of a link or the source of an image.
#[derive(Debug, PartialEq, Eq)]
pub enum Target {
    /// An address that works on the site.
    Url(String),
    /// The path of a repository file that the site does not serve.
    RepositoryFile(String),
}

/// Converts a page. `resolve` maps each link in the source to its target. A link to a repository
/// file becomes plain text that names the file.
pub fn convert(source: &str, resolve: impl Fn(&str) -> Target) -> Result<Document> {
    let mut events: Vec<Event<'_>> = Parser::new_ext(source, Options::ENABLE_TABLES).collect();
    let is_title =
        |it: &Event<'_>| matches!(it, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }));
    let start = events.iter().position(is_title).context("the page has no top-level heading")?;
    let title = plain_text(&events[start..]);
    let headings = assign_heading_ids(&mut events, &mut BTreeSet::new());
    let sections = headings.into_iter().filter(|(level, _)| *level == HeadingLevel::H2);
    let sections = sections.map(|(_, section)| section).collect();
    Ok(Document { title, sections, html: to_html(events, resolve)? })
}

/// The extensions with which mdBook reads the chapter.
const CHAPTER_OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_FOOTNOTES)
    .union(Options::ENABLE_SMART_PUNCTUATION);

/// Returns all headings of a section of the chapter.
pub fn headings(source: &str) -> Vec<Section> {
    let mut events: Vec<Event<'_>> = Parser::new_ext(source, CHAPTER_OPTIONS).collect();
    let headings = assign_heading_ids(&mut events, &mut BTreeSet::new());
    headings.into_iter().map(|(_, section)| section).collect()
}

/// Returns a part of the chapter as plain text, without its code blocks and figures.
pub fn prose(source: &str) -> String {
    let (mut text, mut is_code) = (String::new(), false);
    for event in Parser::new_ext(source, CHAPTER_OPTIONS) {
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_code = true,
            Event::End(TagEnd::CodeBlock) => is_code = false,
            Event::Text(part) | Event::Code(part) if !is_code => text.push_str(&part),
            Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link) => {}
            Event::End(_) | Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
    }
    text.trim_end().to_owned()
}

/// Returns the [`prose`] that follows each heading of a part of the chapter.
pub fn prose_by_heading(source: &str) -> Vec<String> {
    let events = Parser::new_ext(source, CHAPTER_OPTIONS).into_offset_iter();
    let is_heading = |event: &Event<'_>| matches!(event, Event::Start(Tag::Heading { .. }));
    let headings: Vec<_> =
        events.filter(|(event, _)| is_heading(event)).map(|(_, at)| at).collect();
    let ends = headings.iter().skip(1).map(|next| next.start).chain([source.len()]);
    headings.iter().zip(ends).map(|(heading, end)| prose(&source[heading.end..end])).collect()
}

/// Converts a section of the chapter. Each heading moves one level down, and links to itself.
/// The headings get their ids from `english`, which is the source or its original. `used_ids` holds
/// the ids of the headings in the earlier sections.
pub fn convert_section(
    source: &str,
    english: &str,
    used_ids: &mut BTreeSet<String>,
    resolve: impl Fn(&str) -> Target,
) -> Result<String> {
    let mut events: Vec<Event<'_>> = Parser::new_ext(source, CHAPTER_OPTIONS).collect();
    let mut original: Vec<_> = Parser::new_ext(english, CHAPTER_OPTIONS).collect();
    let headings = assign_heading_ids(&mut original, used_ids);
    let ids = events.iter_mut().filter_map(|event| match event {
        Event::Start(Tag::Heading { id, .. }) => Some(id),
        _ => None,
    });
    let ids: Vec<_> = ids.collect();
    ensure!(ids.len() == headings.len(), "the headings differ from those of the English source");
    for (id, (_, heading)) in ids.into_iter().zip(headings) {
        *id = Some(heading.id.into());
    }
    let demote = |level: HeadingLevel| HeadingLevel::try_from(level as usize + 1).unwrap_or(level);
    let events = events.into_iter().map(|event| match event {
        Event::Start(Tag::Heading { level, id: Some(id), .. }) => {
            Event::Html(format!("<{} id=\"{id}\"><a href=\"#{id}\">", demote(level)).into())
        }
        Event::End(TagEnd::Heading(level)) => {
            Event::Html(format!("</a></{}>\n", demote(level)).into())
        }
        other => other,
    });
    to_html(events.collect(), resolve)
}

fn to_html(mut events: Vec<Event<'_>>, resolve: impl Fn(&str) -> Target) -> Result<String> {
    for event in &mut events {
        // Alignment would become a style attribute, which the content security policy blocks.
        if let Event::Start(Tag::Table(columns)) = event {
            columns.fill(Alignment::None);
        }
    }
    let mut html = String::new();
    html::push_html(&mut html, rewrite_links(&events, resolve)?.into_iter());
    Ok(html)
}

/// Returns the text of the element that starts at the first event.
fn plain_text(events: &[Event<'_>]) -> String {
    let (mut text, mut depth) = (String::new(), 0);
    for event in events {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            Event::Text(part) | Event::Code(part) => text.push_str(part),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
        if depth == 0 {
            break;
        }
    }
    text
}

/// Gives each heading the id that GitHub gives it, so that the same links work in both places.
/// Returns the headings with their levels. `used` holds the ids that are taken.
fn assign_heading_ids(
    events: &mut [Event<'_>],
    used: &mut BTreeSet<String>,
) -> Vec<(HeadingLevel, Section)> {
    let mut sections = Vec::new();
    for start in 0..events.len() {
        let Event::Start(Tag::Heading { level, .. }) = events[start] else { continue };
        let title = plain_text(&events[start..]);
        let id = unused_id(&title, used);
        if let Event::Start(Tag::Heading { id: attribute, .. }) = &mut events[start] {
            *attribute = Some(id.clone().into());
        }
        sections.push((level, Section { id, title }));
    }
    sections
}

/// Returns the id for a title, and adds it to `used`. A repeated title gets a number.
pub fn unused_id(title: &str, used: &mut BTreeSet<String>) -> String {
    let slug = github_slug(title);
    let (mut id, mut repeats) = (slug.clone(), 0);
    while !used.insert(id.clone()) {
        repeats += 1;
        id = format!("{slug}-{repeats}");
    }
    id
}

/// Returns the id that GitHub gives a heading.
#[must_use]
pub fn github_slug(heading: &str) -> String {
    let is_kept =
        |character: &char| character.is_alphanumeric() || matches!(character, ' ' | '-' | '_');
    heading.to_lowercase().chars().filter(is_kept).collect::<String>().replace(' ', "-")
}

/// Resolves the address of each link and image. A link to a repository file loses its tags, and
/// keeps its text, followed by a [`file_note`].
fn rewrite_links<'a>(
    events: &[Event<'a>],
    resolve: impl Fn(&str) -> Target,
) -> Result<Vec<Event<'a>>> {
    let mut rewritten = Vec::new();
    // The events that replace the end tag of a removed link. Links cannot be nested.
    let mut pending_note: Option<Vec<Event<'a>>> = None;
    for (index, event) in events.iter().enumerate() {
        let mut event = event.clone();
        match &mut event {
            // An email address has no `mailto:` yet, so `resolve` would take it for a file.
            Event::Start(Tag::Link { link_type: LinkType::Email, .. }) => {}
            Event::Start(Tag::Link { dest_url, .. }) => match resolve(dest_url) {
                Target::Url(url) => *dest_url = url.into(),
                Target::RepositoryFile(path) => {
                    pending_note = Some(file_note(&plain_text(&events[index..]), path));
                    continue;
                }
            },
            Event::Start(Tag::Image { dest_url, .. }) => match resolve(dest_url) {
                Target::Url(url) => *dest_url = url.into(),
                Target::RepositoryFile(path) => {
                    bail!("the image {path} is not in the manual's list of embedded images")
                }
            },
            Event::End(TagEnd::Link) => {
                if let Some(note) = pending_note.take() {
                    rewritten.extend(note);
                    continue;
                }
            }
            _ => {}
        }
        rewritten.push(event);
    }
    Ok(rewritten)
}

/// Returns a note that names a repository file, unless the link's text already names it.
fn file_note(link_text: &str, path: String) -> Vec<Event<'static>> {
    if link_text.contains(path.trim_end_matches('/')) {
        return Vec::new();
    }
    let text = |text: &'static str| Event::Text(text.into());
    vec![text(" ("), Event::Code(path.into()), text(" in the repository)")]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn converted(source: &str) -> Result<Document> {
        convert(source, |link| match link.strip_prefix("../") {
            Some(path) => Target::RepositoryFile(path.to_owned()),
            None => Target::Url(format!("to/{link}")),
        })
    }

    #[test]
    fn headings_get_the_ids_that_github_gives_them() {
        let source = "# Links\n\n## `run --json`\n\n## CAP, again\n\n## Links";
        let Document { title, sections, html } = converted(source).unwrap();
        assert_eq!(title, "Links");
        let ids: Vec<_> = sections.iter().map(|section| &section.id).collect();
        assert_eq!(ids, ["run---json", "cap-again", "links-1"]);
        assert!(html.contains("<h2 id=\"links-1\">"), "{html}");
    }

    #[test]
    fn links_to_repository_files_become_text() {
        let html = converted("# T\n\n[a](../x.rs), [x.rs](../x.rs), [b](y)").unwrap().html;
        let expected = "a (<code>x.rs</code> in the repository), x.rs, <a href=\"to/y\">b</a>";
        assert!(html.contains(expected), "{html}");
    }

    #[test]
    fn prose_has_the_visible_words_without_code_blocks() {
        let source = "## A *b*\n\n[c](d \"e\"), `f`\ng\n\n```bivalent\nh\n```\n\n| i | j |\n|-|-|";
        assert_eq!(
            prose(source).split_whitespace().collect::<Vec<_>>().join(" "),
            "A b c, f g i j"
        );
    }

    #[test]
    fn a_translated_heading_keeps_its_english_id() {
        let convert = |source| {
            convert_section(source, "# Proof", &mut BTreeSet::new(), |it| Target::Url(it.into()))
        };
        assert_eq!(
            convert("# 证明").unwrap(),
            "<h2 id=\"proof\"><a href=\"#proof\">证明</a></h2>\n"
        );
        assert!(convert("证明").is_err());
    }

    #[test]
    fn tables_have_no_inline_style() {
        let html = converted("# T\n\n| a |\n|--:|\n| 1 |").unwrap().html;
        assert!(html.contains("<td>1</td>"), "{html}");
    }

    #[test]
    fn a_missing_title_or_image_is_an_error() {
        assert!(converted("text").is_err());
        assert!(converted("# T\n\n![a](../a.png)").is_err());
    }
}
