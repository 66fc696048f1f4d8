//! Finds and translates the texts of the chapter's Markdown.
//!
//! A message is one paragraph, heading, list item, table row or `<summary>`, with its lines joined,
//! or one text of a `bivalent` block. mdbook-i18n-helpers does not see inside those blocks, and
//! needs mdBook.
//!
//! A scenario's statements and comments are never shown, and stay English. Its names are translated
//! in the option `names`, which cannot change the run.

use crate::content::translate_text;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::ops::Range;

/// The options of a `bivalent` block that readers see.
const TEXT_OPTIONS: [&str; 4] = ["caption", "legend", "instruction", "alt"];

/// The options whose values are lists of such texts, each with its separator.
const LIST_OPTIONS: [(&str, char); 2] = [("titles", '|'), ("names", ',')];

/// The syntax that surrounds a text.
#[derive(Clone, Copy)]
enum Syntax {
    Markdown,
    /// The quoted value of a block's option.
    Option,
    /// An item of an option's list, which has this separator.
    Item(char),
    /// The text or an attribute of a block's step, or the text of a `<summary>`.
    Html,
}

struct Text {
    range: Range<usize>,
    key: String,
    syntax: Syntax,
}

/// Returns the keys of the texts in their order, with repeats.
#[must_use]
pub fn texts(markdown: &str) -> Vec<String> {
    locate(markdown).into_iter().map(|text| text.key).collect()
}

/// Translates each text in its place. A text stays English if its translation adds markup.
#[must_use]
pub fn translate(markdown: &str) -> String {
    let mut translated = markdown.to_owned();
    for Text { range, key, syntax } in locate(markdown).into_iter().rev() {
        let text = translate_text(&key);
        if text == key || check(&key, &text).is_err() {
            continue;
        }
        let text = match syntax {
            Syntax::Markdown => with_working_emphasis(text.trim()),
            Syntax::Option => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")),
            Syntax::Item(separator) if text.contains(separator) => continue,
            Syntax::Item(_) => text.replace('\\', "\\\\").replace('"', "\\\""),
            Syntax::Html if key.contains('<') => text,
            Syntax::Html => text.replace('<', "&lt;").replace('"', "&quot;"),
        };
        translated.replace_range(range, &text);
    }
    translated
}

/// Checks that a translation has no link, HTML or kind of block that the English text lacks, and
/// that it keeps the links to figures.
pub(crate) fn check(english: &str, translation: &str) -> Result<(), String> {
    let cells = |text: &str| text.matches('|').count();
    if english.starts_with('|') && cells(english) != cells(translation) {
        return Err("the translation must have the same table cells as the English text".to_owned());
    }
    let (allowed, found) = (markup(english), markup(translation.trim()));
    let mut words = allowed.iter().filter(|item| item.starts_with("a link to fig:"));
    if let Some(item) = words.find(|item| !found.contains(item)) {
        return Err(format!("the English text has {item}, but the translation does not"));
    }
    match found.into_iter().find(|item| !allowed.contains(item)) {
        Some(item) => Err(format!("the translation has {item}, but the English text does not")),
        None => Ok(()),
    }
}

fn markup(text: &str) -> Vec<String> {
    let describe = |event| match event {
        Event::Html(html) | Event::InlineHtml(html) => Some(format!("the HTML {html}")),
        // The title of a linked word is the id of its look.
        Event::Start(Tag::Link { dest_url, title, .. }) if dest_url.starts_with("fig:") => {
            Some(format!("a link to {dest_url} \"{title}\""))
        }
        Event::Start(Tag::Link { dest_url, .. }) => Some(format!("a link to {dest_url}")),
        Event::Start(Tag::Image { dest_url, .. }) => Some(format!("the image {dest_url}")),
        Event::Start(Tag::Paragraph | Tag::Emphasis | Tag::Strong) => None,
        Event::Start(_) | Event::Rule => Some("the mark of a heading, list or block".to_owned()),
        _ => None,
    };
    Parser::new(text).filter_map(describe).collect()
}

/// Markdown ignores asterisks between a punctuation mark and a letter, which is their usual place in
/// a script without spaces. An invisible word joiner beside the punctuation mark makes them work.
fn with_working_emphasis(text: &str) -> String {
    if !Parser::new(text).any(|event| matches!(event, Event::Text(text) if text.contains('*'))) {
        return text.to_owned();
    }
    let is_punctuation = |char: char| !(char.is_alphanumeric() || " *\\".contains(char));
    let mut repaired = String::new();
    for (index, char) in text.char_indices() {
        let (before, after) = text.split_at(index);
        let closes = char == '*'
            && before.ends_with(is_punctuation)
            && after.trim_start_matches('*').starts_with(char::is_alphanumeric);
        let opens = is_punctuation(char)
            && before.ends_with('*')
            && before.trim_end_matches('*').ends_with(char::is_alphanumeric);
        repaired.extend((closes || opens).then_some('\u{2060}').into_iter().chain([char]));
    }
    repaired
}

fn locate(markdown: &str) -> Vec<Text> {
    let options = Options::ENABLE_TABLES | Options::ENABLE_HEADING_ATTRIBUTES;
    let mut events = Parser::new_ext(markdown, options).into_offset_iter();
    let (mut found, mut inline) = (Vec::new(), None::<Range<usize>>);
    while let Some((event, range)) = events.next() {
        if is_inline(&event) {
            // The range of an escaped character leaves out its backslash.
            let start = range.start - usize::from(markdown[..range.start].ends_with('\\'));
            inline = Some(inline.map_or(start, |earlier| earlier.start)..range.end);
            continue;
        }
        found.extend(inline.take().map(|range| prose(markdown, range)));
        if matches!(event, Event::Html(_)) {
            found.extend(summary(&markdown[range.clone()], range.start));
        }
        let Event::Start(tag) = event else { continue };
        match &tag {
            Tag::TableHead | Tag::TableRow => found.push(prose(markdown, range)),
            Tag::CodeBlock(CodeBlockKind::Fenced(name)) if &**name == "bivalent" => {
                let mut start = range.start;
                for line in markdown[range].split_inclusive('\n') {
                    found.extend(block_texts(line, start));
                    start += line.len();
                }
            }
            Tag::CodeBlock(_) => {}
            _ => continue,
        }
        events.find(|(event, _)| *event == Event::End(tag.to_end()));
    }
    found.retain(|text| text.key.contains(char::is_alphabetic));
    found
}

fn is_inline(event: &Event<'_>) -> bool {
    let is_span =
        |tag| matches!(tag, TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link | TagEnd::Image);
    match event {
        Event::Start(tag) => is_span(tag.to_end()),
        Event::End(tag) => is_span(*tag),
        Event::Html(_) | Event::Rule => false,
        _ => true,
    }
}

/// Returns the text in a range, without a link around all of it.
fn prose(markdown: &str, range: Range<usize>) -> Text {
    let (mut text, mut start) = (markdown[range.clone()].trim_end(), range.start);
    if let Some((label, target)) = text.strip_prefix('[').and_then(|rest| rest.split_once("]("))
        && !label.contains(']')
        && target.find(')').map(|end| end + 1) == Some(target.len())
    {
        (start, text) = (start + 1, label);
    }
    let lines = text.lines().map(|line| line.trim_start_matches([' ', '>']).trim_end_matches(' '));
    let key = lines.collect::<Vec<_>>().join(" ");
    Text { range: start..start + text.len(), key, syntax: Syntax::Markdown }
}

/// Returns the text of the `<summary>` in a line of HTML. The line begins at the offset `start`.
fn summary(line: &str, start: usize) -> Option<Text> {
    let (_, rest) = line.split_once("<summary>")?;
    let (key, _) = rest.split_once("</summary>")?;
    let start = start + line.len() - rest.len();
    Some(Text { range: start..start + key.len(), key: key.to_owned(), syntax: Syntax::Html })
}

/// Returns the texts in one line of a `bivalent` block. The line begins at the offset `start`.
fn block_texts(line: &str, start: usize) -> Vec<Text> {
    let line = line.trim_end();
    // Returns the offset of a suffix of the line.
    let offset = |rest: &str| start + line.len() - rest.len();
    if let Some((name, value)) = line.split_once('=')
        && TEXT_OPTIONS.contains(&name.trim())
    {
        let value = value.trim_start();
        let quoted = value.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        let key = quoted.map_or_else(|| value.to_owned(), unescape);
        return vec![Text { range: offset(value)..offset(""), key, syntax: Syntax::Option }];
    }
    if let Some((name, value)) = line.split_once('=')
        && let Some(&(name, separator)) = LIST_OPTIONS.iter().find(|(it, _)| *it == name.trim())
    {
        let value = value.trim_start();
        let quoted = value.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        let mut next = offset(value) + usize::from(quoted.is_some());
        let text = |item: &str| {
            let end = next + item.trim_end().len();
            next += item.len() + 1;
            // A name follows its id, as in `c1:Writer`.
            let text =
                item.split_once(':').filter(|_| name == "names").map_or(item, |it| it.1).trim();
            Text {
                range: end - text.len()..end,
                key: unescape(text),
                syntax: Syntax::Item(separator),
            }
        };
        return quoted.unwrap_or(value).split(separator).map(text).collect();
    }
    let html = |rest: &str, ends: &[&str]| {
        let length = ends.iter().filter_map(|end| rest.find(end)).min().unwrap_or(rest.len());
        let range = offset(rest)..offset(rest) + length;
        Text { range, key: rest[..length].to_owned(), syntax: Syntax::Html }
    };
    let step = line.split_once("<li").and_then(|(_, rest)| rest.split_once('>'));
    let caption = step.map(|(_, rest)| html(rest, &["<img", "</li>"]));
    let alt = line.split_once("<img alt=\"").map(|(_, rest)| html(rest, &["\""]));
    caption.into_iter().chain(alt).collect()
}

fn unescape(quoted: &str) -> String {
    let mut chars = quoted.chars();
    std::iter::from_fn(|| {
        chars.next().and_then(|it| if it == '\\' { chars.next() } else { Some(it) })
    })
    .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Translation;

    const PAGE: &str = "# Title\n\nOne *long*\nline.\n\n<aside>\n\n\
        - [Title](a.md)\n- An\n  item\n\n</aside>\n\n| A | B |\n|---|---|\n| c | d |\n\n\
        ```python\ncaption = 1\n```\n\n```bivalent\ncap?n=5\ncaption = \"A \\\"cut\\\"\"\n\
        expect = \"result: Title\"\n<ol slot=\"steps\">\n  <li data-t=\"1s\">Step\n    \
        <img alt=\"Image\"></li>\n</ol>\n```\n";

    #[test]
    fn each_block_is_one_text() {
        let expected =
            "Title;One *long* line.;Title;An item;| A | B |;| c | d |;A \"cut\";Step;Image";
        assert_eq!(texts(PAGE).join(";"), expected);
        assert_eq!(translate(PAGE), PAGE);
    }

    #[test]
    fn folds_and_margin_questions_are_translated_and_statements_stay() {
        let page = "<details>\n<summary>Hint</summary>\n\nCount.\n\n</details>\n\n> *Why?*\n\n\
            ```bivalent\ncap\n# alt = comment\nWriter writes 1 at A\n\
            expect event: written node=Writer\nnames = \"c1:Writer\"\n```\n";
        let pairs =
            [("Hint", "提示"), ("Count.", "数。"), ("*Why?*", "*为何？*"), ("Writer", "写者")];
        assert_eq!(texts(page), pairs.map(|(key, _)| key));
        let mut translation = Translation::empty("zh").expect("a language");
        translation.messages.extend(pairs.map(|(key, text)| (key.to_owned(), text.to_owned())));
        i18n::set_catalogue(Some(translation.catalogue()));
        let named = page.replace("c1:Writer", "c1:写者");
        let expected = pairs[..3].iter().fold(named, |page, (key, text)| page.replace(key, text));
        assert_eq!(translate(page), expected);
        i18n::set_catalogue(None);
    }

    #[test]
    fn titles_and_names_are_translated_one_by_one_and_linked_words_stay() {
        let word = "See [B](fig:n:B \"node\").";
        let page = format!(
            "{word}\n\n```bivalent\ncap\ntitles = \"One: a | Two\"\nnames = c1:Writer, c2:Reader\n```\n"
        );
        assert_eq!(texts(&page), [word, "One: a", "Two", "Writer", "Reader"]);
        let pairs = [(word, "见[B](fig:n:B \"node\")。"), ("Two", "二"), ("Reader", "读者")];
        let mut translation = Translation::empty("zh").expect("a language");
        translation.messages.extend(pairs.map(|(key, text)| (key.to_owned(), text.to_owned())));
        translation.messages.extend([("Writer".to_owned(), "写,者".to_owned())]);
        i18n::set_catalogue(Some(translation.catalogue()));
        let expected = pairs.iter().fold(page.clone(), |page, (key, text)| page.replace(key, text));
        assert_eq!(translate(&page), expected);
        i18n::set_catalogue(None);
        assert!(
            check(word, "见 B。").is_err() && check(word, "见[B](fig:n:B \"节点\")。").is_err()
        );
    }

    #[test]
    fn a_translation_replaces_its_text_and_adds_no_markup() {
        let mut translation = Translation::empty("zh").expect("a language");
        let pairs = [
            ("Title", "题"),
            ("One *long* line.", "是*“长”*的"),
            ("An item", "[项](https://example.com)"),
            ("| c | d |", "| 丙 |"),
            ("A \"cut\"", "\"断\""),
            ("Image", "\"图\""),
        ];
        translation.messages.extend(pairs.map(|(key, text)| (key.to_owned(), text.to_owned())));
        i18n::set_catalogue(Some(translation.catalogue()));
        let expected = PAGE
            .replacen("Title", "题", 2)
            .replace("One *long*\nline.", "是*\u{2060}“长”\u{2060}*的")
            .replace("A \\\"cut", "\\\"断")
            .replace("Image", "&quot;图&quot;");
        assert_eq!(translate(PAGE), expected);
        i18n::set_catalogue(None);
    }
}
