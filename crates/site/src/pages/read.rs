//! The chapter, as one long page. Its source is the mdBook in `content/chapter/`, and the library
//! of the mdBook preprocessor expands its figures.

mod folds;

use super::{Page, Site};
use crate::images::Selection;
use crate::markdown::{self, Section, Target};
use crate::templates::list;
use crate::{images, messages, versions};
use anyhow::{Result, anyhow, ensure};
use i18n::tr;
use mdbook_bivalent::{BOOK_SWITCHES, BlockError, FigureCount, HostPage, OutputTarget, expand_in};
use minijinja::{Value, context};
use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt::Write;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "read.html",
    path: "read/",
    title: tr!(const "What distributed systems cannot do"),
    description: tr!(
        const "A chapter on the impossibility results of distributed computing, and on the ways \
               that real systems work within them. Its figures show real runs."
    ),
};

/// The name and the text of each Markdown file in `content/chapter/`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/chapter_files.rs"));

/// Returns the name and the text of each section's file, in the order of `SUMMARY.md`.
fn sources() -> impl Iterator<Item = (&'static str, &'static str)> {
    let file = |name: &str| FILES.iter().copied().find(|(known, _)| *known == name);
    let (_, summary) = file("SUMMARY.md").unwrap_or_default();
    // The summary links to each file as `[Title](NAME.md)`. The other pieces match no file.
    summary.split(['(', ')']).filter_map(file)
}

/// Returns a section's source in the language of the build.
fn translated(english: &str) -> Cow<'_, str> {
    if i18n::catalogue().is_none() {
        return english.into();
    }
    po_files::chapter::translate(english).into()
}

/// Returns the headings of each section. The section's own heading comes first. A translated
/// heading keeps its English id.
pub fn outline() -> impl Iterator<Item = Vec<Section>> {
    sources().map(|(_, text)| {
        let pairs = markdown::headings(text).into_iter().zip(markdown::headings(&translated(text)));
        pairs.map(|(english, heading)| Section { id: english.id, ..heading }).collect()
    })
}

/// The main path from one heading to the next.
pub struct Passage {
    /// The heading. A translated one keeps its English id.
    pub heading: Section,
    /// The title of the section that has the passage.
    pub section: String,
    /// The prose as plain text.
    pub text: String,
}

/// Returns the passages of the main path, in their order.
pub fn all_passages() -> Vec<Passage> {
    let mut all = Vec::new();
    for (_, english) in sources() {
        let path = folds::main_path(&translated(english));
        let section = markdown::prose(path.lines().next().unwrap_or_default());
        let originals = markdown::headings(&folds::main_path(english)).into_iter();
        let own = markdown::headings(&path).into_iter().zip(markdown::prose_by_heading(&path));
        all.extend(originals.zip(own).map(|(Section { id, .. }, (heading, text))| Passage {
            heading: Section { id, ..heading },
            section: section.clone(),
            text,
        }));
    }
    all
}

/// Returns the reading time of each section's main path, in minutes. A translation takes the
/// English times.
fn section_minutes() -> impl Iterator<Item = usize> {
    sources().map(|(_, text)| folds::minutes(&folds::main_path(text)).max(1))
}

/// Returns the table of contents, as a template list.
fn contents() -> Value {
    let sections = outline().filter_map(|headings| headings.into_iter().next());
    list(sections.zip(section_minutes()), |(Section { id, title }, minutes)| {
        context! { id, title, minutes }
    })
}

/// An optional passage, in the language of the build.
pub struct Fold {
    /// The HTML id, which comes from the English title.
    pub id: String,
    /// The title as plain text.
    pub title: String,
    /// The title of the section that has the fold.
    pub section: String,
    /// The prose as plain text.
    pub text: String,
    minutes: usize,
}

/// Returns all folds, in their order.
pub fn all_folds() -> Vec<Fold> {
    let (mut all, mut ids) = (Vec::new(), BTreeSet::new());
    for (_, english) in sources() {
        let text = translated(english);
        let section = markdown::prose(text.lines().next().unwrap_or_default());
        all.extend(folds::of(english).zip(folds::of(&text)).map(|(original, fold)| Fold {
            id: markdown::unused_id(&format!("fold {}", original.title), &mut ids),
            title: markdown::prose(fold.title),
            section: section.clone(),
            text: markdown::prose(fold.body),
            minutes: folds::minutes(original.body),
        }));
    }
    all
}

/// Gives each fold in the chapter's HTML its id, and the notes that the style sheet shows.
fn with_fold_attributes(html: &str) -> Result<String> {
    let (mut pieces, all) = (html.split(folds::START), all_folds());
    let mut marked = pieces.next().unwrap_or_default().to_owned();
    ensure!(pieces.clone().count() == all.len(), "the folds differ from those of the source");
    let label = svg::escape(tr!("Optional"));
    for (Fold { id, title, minutes, .. }, piece) in all.into_iter().zip(pieces) {
        let (_, rest) = piece.split_once("</summary>").unwrap_or_default();
        write!(marked, "<details id=\"{id}\"><summary data-label=\"{label}\"")?;
        if minutes > 0 {
            write!(marked, " data-time=\"{}\"", svg::escape(&tr!("{minutes} min")))?;
        }
        write!(marked, ">{}</summary>{rest}", svg::escape_content(&title))?;
    }
    Ok(marked)
}

/// Returns the path and content of the page and of its static images. The figures of diagrams
/// outside `selection` are neither checked nor drawn.
///
/// # Errors
/// Fails if a block is invalid, or if one of its claims is false.
pub fn files(site: &Site<'_>, selection: Selection<'_>) -> Result<Vec<(String, String)>> {
    let images = Images { selection, query: site.assets.query(), files: RefCell::default() };
    let figure_count = FigureCount::default();
    let target = OutputTarget {
        html: true,
        site: Some(mdbook_bivalent::Site { from_root: "../", depth: 0 }),
        site_has_pages: true,
        // The chapter's `book.toml` turns on the same switches.
        switches: &BOOK_SWITCHES,
        figure_count: Some(&figure_count),
        page: Some(&images),
        // Without a list to collect them in, warnings are errors.
        ..OutputTarget::default()
    };
    let (mut html, mut ids) = (String::new(), BTreeSet::new());
    for (chapter_number, (name, text)) in (1..).zip(sources()) {
        let target = OutputTarget { chapter_number, ..target };
        let describe =
            |it: &BlockError| format!("content/chapter/{name}:{}: {}", it.line, it.message);
        let language = site.language.map(|language| language.tag);
        let expanded = expand_in(language, &translated(text), target).map_err(|errors| {
            anyhow!(errors.iter().map(describe).collect::<Vec<_>>().join("\n"))
        })?;
        html += &markdown::convert_section(&expanded, text, &mut ids, resolve)?;
    }
    html = with_fold_attributes(&html)?;
    if site.language.is_some() {
        html = for_translated_page(&html);
    }
    let html = Value::from_safe_string(html);
    // Each figure fetches the messages of its own module.
    let messages = messages::INTERFACE;
    let minutes: usize = section_minutes().sum();
    let content = context! { sections => contents(), minutes, html, messages };
    let mut files = images.files.into_inner();
    files.push((PAGE.file(), site.render(&PAGE, content)?));
    Ok(files)
}

/// Adapts the chapter's HTML to a translated page. A link to a page without a translation leaves the
/// language's folder.
fn for_translated_page(html: &str) -> String {
    const LINK: &str = " href=\"../";
    let mut pieces = html.split(LINK);
    let mut adapted = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let address = piece.split('"').next().unwrap_or_default();
        adapted += &if versions::is_translated(address) {
            [LINK, piece].concat()
        } else {
            [versions::ENGLISH_LINK, LINK, "../", piece].concat()
        };
    }
    adapted
}

/// Maps a link to another section's file to an anchor in the page. Other links stay as they are.
fn resolve(link: &str) -> Target {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let Some((_, text)) = sources().find(|(name, _)| *name == file.trim_start_matches("./")) else {
        return Target::Url(link.to_owned());
    };
    match markdown::headings(text).first() {
        Some(first) if anchor.is_empty() => Target::Url(format!("#{}", first.id)),
        _ => Target::Url(format!("#{anchor}")),
    }
}

/// Collects the page's static images.
struct Images<'a> {
    /// The diagrams whose figures are drawn.
    selection: Selection<'a>,
    /// The query that makes an image's address unique to the build.
    query: String,
    /// The path within the site and the content of each image.
    files: RefCell<Vec<(String, String)>>,
}

impl HostPage for Images<'_> {
    fn wants_images(&self, diagram: &str) -> bool {
        self.selection.includes(diagram)
    }

    fn add_image(&self, svg: String) -> String {
        let mut files = self.files.borrow_mut();
        let address = format!("{}/{}.svg", images::FOLDER, files.len() + 1);
        files.push((format!("{}{address}", PAGE.path), shortened(svg)));
        address + &self.query
    }
}

/// Removes an image's title, description and labelled regions, to shorten the page's download. A
/// browser ignores them inside an `<img>`, whose `alt` describes the picture.
fn shortened(mut svg: String) -> String {
    for (open, close) in [
        ("<title>", "</title>"),
        ("<desc>", "</desc>"),
        ("<g fill=\"none\" pointer-events=", "</g>"),
    ] {
        if let Some(start) = svg.find(open)
            && let Some(length) = svg[start..].find(close)
        {
            svg.replace_range(start..start + length + close.len(), "");
        }
    }
    // The styles of an image cannot reach the page, so they need no scope.
    let svg = svg.replace(".bv-auto .", ".").replace(">\n<", "><");
    let shorten = |part: &str| {
        let (text, tag) = part.split_at(part.find('<').unwrap_or(part.len()));
        // The live figure soon replaces a poster, so a text may keep its font's own width.
        let tag = tag.split_once(" textLength=").map_or(tag.to_owned(), |(start, rest)| {
            start.to_owned() + rest.splitn(5, '"').last().unwrap_or_default()
        });
        text.to_owned() + &with_whole_pixels(&tag)
    };
    svg.split_inclusive('>').map(shorten).collect()
}

/// Rounds the coordinates of a tag. Numbers below 10 are radii or factors, and stay exact.
fn with_whole_pixels(tag: &str) -> String {
    let is_separator = |it: char| !it.is_ascii_digit() && it != '.';
    let round = |part: &str| {
        let number = part.trim_end_matches(is_separator);
        match number.parse::<f64>() {
            Ok(value) if value >= 10.0 && number.contains('.') => {
                format!("{}{}", value.round(), &part[number.len()..])
            }
            _ => part.to_owned(),
        }
    };
    tag.split_inclusive(is_separator).map(round).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_poster_has_whole_pixels_but_keeps_its_texts_and_radii() {
        let svg = r#"<path d="M41.4 75.6L-10.7 3.5"/><text x="15.4" textLength="9.5" lengthAdjust="spacing" y="1">12.5 ms</text>"#;
        let short = r#"<path d="M41 76L-11 3.5"/><text x="15" y="1">12.5 ms</text>"#;
        assert_eq!(super::shortened(svg.to_owned()), short);
    }

    #[test]
    fn the_page_has_the_switches_of_the_book() {
        let settings = include_str!("../../../../content/chapter/book.toml");
        for key in mdbook_bivalent::BOOK_SWITCHES {
            assert!(settings.contains(&format!("\n{key} = true\n")), "{key}");
        }
    }
}
