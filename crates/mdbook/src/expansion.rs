//! Replacement of the `bivalent` code blocks in a chapter with figures.
//!
//! A block either describes one figure, or names reference material, such as `table results`.
//! Reference material expands to Markdown that may contain figure blocks of its own.

use crate::block::{Block, BlockOption};
use crate::error::BlockError;
use crate::markdown::{self, Edit, edited};
use crate::output::OutputTarget;
use crate::pictures::Pictures;
use crate::reference::ReferenceWriter;
use crate::words::Words;
use crate::{language, links, markup, numbering, statements, story};
use content::story::Story;
use content::story::locale::{Locale, localized};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use std::collections::BTreeSet;
use std::ops::Range;

/// Returns the chapter with every `bivalent` block replaced, and with the answers to the blocks'
/// questions at its end.
///
/// # Errors
/// Returns one error for each invalid block.
pub fn expand(chapter: &str, book: OutputTarget<'_>) -> Result<String, Vec<BlockError>> {
    expand_in(None, chapter, book)
}

/// Does the same as [`expand`]. `language` is the tag for every figure that names none.
///
/// # Errors
/// Returns one error for each invalid block.
pub fn expand_in(
    language: Option<&str>,
    chapter: &str,
    book: OutputTarget<'_>,
) -> Result<String, Vec<BlockError>> {
    let linked_site = book.site.filter(|_| book.site_links);
    let with_site_links =
        linked_site.map(|site| links::to_site(chapter, site, book.definition_lists));
    let chapter = with_site_links.as_deref().unwrap_or(chapter);
    let words = Words::find(chapter, book);
    let mut writer = Writer {
        book,
        language,
        reference: ReferenceWriter::new(book),
        needs_script: true,
        ids: words.figure_ids(book.chapter_number),
        words,
        labels: BTreeSet::new(),
        figures: Vec::new(),
        is_folded: false,
    };
    // Only a PO file can be invalid.
    let locale = language.and_then(|tag| Locale::new(Some(tag), None).ok());
    localized(locale.as_ref(), || {
        let mut edits = expand_blocks(chapter, &mut writer)?;
        writer.words.bind(&writer.figures, book)?;
        edits.extend(writer.words.edits(book.html));
        Ok(edited(chapter, edits) + &writer.reference.answers())
    })
}

/// The state that the blocks of one chapter share.
struct Writer<'a> {
    book: OutputTarget<'a>,
    /// The tag of the book's language.
    language: Option<&'a str>,
    reference: ReferenceWriter<'a>,
    /// True until the `<script>` tag that loads the custom element has been written.
    needs_script: bool,
    /// The ids for the remaining figures, by which the chapter's linked words name them.
    ids: Box<dyn Iterator<Item = String>>,
    words: Words,
    /// The labels of the chapter's figures so far.
    labels: BTreeSet<String>,
    /// The chapter's figures so far, to which its words may refer.
    figures: Vec<Block>,
    /// True while the block that is being expanded is inside a fold.
    is_folded: bool,
}

impl Writer<'_> {
    /// Returns the replacement of a block whose body starts at this line.
    fn expand_block(&mut self, body: &str, line: usize) -> Result<String, BlockError> {
        let Some(markdown) = self.reference.render_named(body) else {
            return self.expand_figure(body, line);
        };
        let markdown = markdown.map_err(|message| BlockError::new(line, message))?;
        // The generated Markdown has only figure blocks, so this recurses once. Its lines are not
        // in the author's file, so its first error is reported at this block's line.
        let earlier = self.figures.len();
        let expanded = expand_blocks(&markdown, self).map(|edits| edited(&markdown, edits));
        self.figures[earlier..].iter_mut().for_each(|block| block.line = line);
        expanded.map_err(|mut errors| BlockError { line, ..errors.remove(0) })
    }

    fn expand_figure(&mut self, body: &str, line: usize) -> Result<String, BlockError> {
        let mut block = Block::read(body, line)?;
        block.inherit(self.book.switches);
        // With fixed times, a changed setting could reorder the requests, or lose other messages.
        if block.has_controls() || self.words.change_settings_of(&block, &self.figures) {
            block.set_default("perform", "");
        }
        let compiled = statements::compile(&mut block, line);
        compiled.and(self.book.warn(block.warnings.drain(..)))?;
        if let Some(value) = self.ids.next() {
            // A label would not do, because mdBook's print page renames an id that two chapters use.
            block.options.push(BlockOption { line, key: "id", value });
        }
        let story = story::load(&mut block, self.book.folder)?;
        if let Some(label) = block.option("label")
            && !self.labels.insert(label.value.clone())
        {
            let message = format!("another figure in this chapter has the label {}", label.value);
            return Err(label.error(message));
        }
        if let Some(against) = block.option("against").filter(|_| !block.steps.is_empty()) {
            let message = "against cannot be combined with steps; give a step data-src instead";
            return Err(against.error(message));
        }
        let locale = language::load(&mut block, story.as_ref(), self.language, self.book.folder)?;
        let written = localized(locale.as_ref(), || {
            self.write_figure(&mut block, story.as_ref(), locale.as_ref(), line)
        });
        self.figures.push(block);
        written
    }

    /// Draws and writes a valid block. `locale` is its language, unless that is the book's.
    fn write_figure(
        &mut self,
        block: &mut Block,
        story: Option<&Story>,
        locale: Option<&Locale>,
        line: usize,
    ) -> Result<String, BlockError> {
        let translation = locale.and_then(|locale| locale.own.as_ref());
        let pictures = Pictures::of(block, story, self.book)?;
        if let Some(count) = self.book.figure_count.filter(|_| block.has_caption()) {
            block.number = Some(count.next(self.is_folded));
        }
        if !self.book.html {
            let base = self.book.pages_url();
            let printed = markup::print(block, &pictures, base.as_deref(), &mut self.reference);
            // The caption of a step may have linked words too.
            return Ok(edited(&printed, Words::find(&printed, self.book).edits(self.book.html)));
        }
        let mut script = String::new();
        if self.book.page.is_none() {
            let message = "book.toml does not set the URL of the Bivalent site; add base = \
                           \"https://...\" under [preprocessor.bivalent]";
            let site = self.book.site.ok_or_else(|| BlockError::new(line, message))?;
            if std::mem::take(&mut self.needs_script) {
                script = markup::script(site);
            }
        }
        Ok(markup::element(block, &pictures, translation, &script, self.book))
    }
}

/// Returns the replacement of each block.
fn expand_blocks(chapter: &str, writer: &mut Writer<'_>) -> Result<Vec<Edit>, Vec<BlockError>> {
    let (mut edits, mut errors) = (Vec::new(), Vec::new());
    let parser = || markdown::parser(chapter, writer.book.definition_lists);
    let (folds, is_inside_fold) = (numbering::folds(parser()), writer.is_folded);
    for (range, body) in blocks(parser()) {
        writer.is_folded = is_inside_fold || folds.iter().any(|fold| fold.contains(&range.start));
        let Spacing { before, between, after } = Spacing::around(chapter, &range);
        let end = if chapter[range.clone()].ends_with('\n') { "\n" } else { "" };
        match writer.expand_block(&body, markdown::line_at(chapter, range.start) + 1) {
            Ok(text) => {
                let text = text.trim_end().replace('\n', &between);
                edits.push((range, format!("{before}{text}{after}{end}")));
            }
            Err(error) => errors.push(error),
        }
    }
    if errors.is_empty() { Ok(edits) } else { Err(errors) }
}

/// The blank lines and line prefixes around a block's replacement. A code fence needs no blank
/// lines around it, but the HTML or image that replaces it would merge with the adjacent text.
struct Spacing {
    /// A blank line, if text directly precedes the block.
    before: String,
    /// The separator between lines of the replacement: a newline and any list or quotation prefix.
    between: String,
    /// A blank line, if text directly follows the block.
    after: String,
}

impl Spacing {
    fn around(chapter: &str, range: &Range<usize>) -> Self {
        // The length of a line without the prefix of an enclosing list or quotation.
        let content_len = |line: &str| line.trim_start_matches([' ', '\t', '>']).len();
        let is_blank = |line: &str| content_len(line.trim_end()) == 0;
        let line_start = chapter[..range.start].rfind('\n').map_or(0, |newline| newline + 1);
        let opening_prefix = &chapter[line_start..range.start];
        let line_above = chapter[..line_start].lines().next_back().unwrap_or_default();
        // A prefix that is not blank, such as `- `, starts a list item, which needs no separation.
        let before = if is_blank(opening_prefix) && !is_blank(line_above) {
            format!("\n{opening_prefix}")
        } else {
            String::new()
        };

        // Later lines copy the closing fence's prefix, which has indentation but no list marker.
        let block = chapter[range.clone()].trim_end();
        let closing_line = block.lines().next_back().unwrap_or_default();
        let prefix = if block.contains('\n') {
            &closing_line[..closing_line.len() - content_len(closing_line)]
        } else {
            opening_prefix
        };

        let range_includes_newline = block.len() < range.len();
        let mut rest = &chapter[range.end..];
        if !range_includes_newline {
            rest = rest.split_once('\n').map_or("", |(_, next_lines)| next_lines);
        }
        let line_below = rest.lines().next().unwrap_or_default();
        let after =
            if is_blank(line_below) { String::new() } else { format!("\n{}", prefix.trim_end()) };
        Self { before, between: format!("\n{prefix}"), after }
    }
}

/// Returns the byte range and the body of each `bivalent` block. A Markdown parser finds them, so
/// that a block inside another code block is left alone.
pub fn blocks(parser: Parser<'_>) -> Vec<(Range<usize>, String)> {
    let mut blocks = Vec::new();
    let mut current_block: Option<(Range<usize>, String)> = None;
    for (event, range) in parser.into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if is_bivalent(&info) => {
                current_block = Some((range, String::new()));
            }
            Event::Text(text) => {
                if let Some((_, body)) = &mut current_block {
                    body.push_str(&text);
                }
            }
            Event::End(TagEnd::CodeBlock) => blocks.extend(current_block.take()),
            _ => {}
        }
    }
    blocks
}

/// Returns true if a code fence's info string names the language `bivalent`.
fn is_bivalent(info: &str) -> bool {
    info.split([' ', ',']).next().is_some_and(|language| language.eq_ignore_ascii_case("bivalent"))
}

#[cfg(test)]
mod option_tests;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::output::Site;
    use catalogue::ENTRIES;

    pub(super) const HTML: OutputTarget<'static> = OutputTarget {
        html: true,
        site: Some(Site { from_root: "https://example.org/atlas/", depth: 0 }),
        folder: None,
        site_has_pages: true,
        site_links: false,
        switches: &[],
        figure_count: None,
        page: None,
        warnings: None,
        highlight_warnings: None,
        hints: None,
        chapter_number: 1,
        definition_lists: true,
    };
    pub(super) const PAPER: OutputTarget<'static> = OutputTarget { html: false, ..HTML };

    pub(super) fn error(chapter: &str) -> (usize, String) {
        let first = expand(chapter, HTML).expect_err("an invalid block").remove(0);
        (first.line, first.message)
    }

    #[test]
    fn a_block_passes_its_attributes_to_the_element() {
        let attributes = [
            ("autoplay", ""),
            ("controls", ""),
            ("reveal", "interaction"),
            ("theme", "dark"),
            ("against", "cap?mode=ap"),
            ("view", "cluster"),
            ("verdicts", "linearizable"),
            ("params", "mode,lat"),
            ("transport", "play"),
            ("actions", "partition"),
            ("steps", ".step"),
            ("clock", "one"),
        ];
        let lines: String =
            attributes.map(|(key, value)| format!("{key} = \"{value}\"\n")).concat();
        let own = "caption = \"Raft\"\nexpect = \"linearizable: holds\"";
        let html = expand(&format!("```bivalent\ncap?v=1&mode=cp\n{lines}{own}\n```\n"), HTML);
        let html = html.expect("a valid block");
        for (key, value) in attributes {
            assert!(html.contains(&format!(" {key}=\"{value}\"")), "{key}");
        }
        assert!(html.contains("<div slot=\"caption\">Raft</div>"));
        for part in ["table results", "insight 3", "duality freshness", "stop hang", "quiz"] {
            assert!(expand(&format!("```bivalent\n{part}\n```\n"), HTML).is_ok(), "{part}");
        }
    }

    #[test]
    fn print_carries_the_fingerprint_and_a_different_replay_fails_the_build() {
        let paper =
            expand("```bivalent\ncap?example=none&loss=2%\n```\n", PAPER).expect("a valid block");
        let (_, fp) = paper.split_once("cap/?v=2&loss=2%25&fp=").expect("a permalink");
        let (_, message) =
            error(&format!("```bivalent\ncap?v=2&loss=2%&fp={}0000\n```\n", &fp[..4]));
        assert!(message.contains("replays differently"), "{message}");
    }

    #[test]
    fn a_block_is_a_live_figure_in_html() {
        let chapter = "# One\n\n```bivalent\ncap?n=3&len=2s\ncaption = \"Three <replicas>\"\ncontrols\nview = \"cluster\"\n```\n\nEnd\n";
        let html = expand(chapter, HTML).expect("a valid block");
        assert!(html.starts_with(
            "# One\n\n<div><script type=\"module\" src=\"https://example.org/atlas/bivalent.js\">"
        ));
        assert!(
            html.contains(
                "<bivalent-figure src=\"cap?n=3&amp;len=2s\" controls=\"\" view=\"cluster\">"
            ),
            "{html}"
        );
        assert!(html.contains("<div slot=\"caption\">Three &lt;replicas&gt;</div>"), "{html}");
        assert!(html.contains("slot=\"poster\" src=\"data:image/svg+xml;base64,"), "{html}");
        assert!(html.ends_with("</div>\n\nEnd\n"), "{html}");
    }

    #[test]
    fn a_full_address_is_reduced_to_its_link() {
        let block = "```bivalent\nhttps://example.com/atlas/cap/?v=1&len=2s\n```\n";
        let html = expand(block, HTML).expect("a valid block");
        assert!(html.contains("<bivalent-figure src=\"cap?v=1&amp;len=2s\">"), "{html}");
        let paper = expand(block, PAPER).expect("a valid block");
        assert!(
            paper.ends_with("(<https://example.org/atlas/cap/?v=2&copies=3&len=2s&fp=m4yxzprw>)\n"),
            "{paper}"
        );
    }

    #[test]
    fn print_has_a_static_image_and_a_link() {
        let paper = expand("```bivalent\ncap?v=1&len=2s\n```\n", PAPER).expect("a valid block");
        assert!(
            paper.starts_with("![The cluster at ")
                && paper.contains("](data:image/svg+xml;base64,"),
            "{paper}"
        );
        assert!(
            paper.ends_with(
                "[*CAP: what a partition forces*](<https://example.org/atlas/cap/?v=2&copies=3&len=2s&fp=m4yxzprw>)\n"
            ),
            "{paper}"
        );
    }

    #[test]
    fn a_caption_is_escaped_in_every_format() {
        let block = r#"```bivalent
cap?len=1s
caption = "say \"x\" *now* <script>alert(1)</script> [a](b)"
alt = "say \"x\" *now* <script>alert(1)</script> [a](b)"
```
"#;
        let paper = expand(block, PAPER).expect("a valid block");
        let mut text = String::new();
        for event in Parser::new(&paper) {
            match event {
                Event::Text(part) => text.push_str(&part),
                Event::HardBreak => text.push(' '),
                Event::Html(html) | Event::InlineHtml(html) => panic!("{html}"),
                _ => {}
            }
        }
        let caption = "say \"x\" *now* <script>alert(1)</script> [a](b)";
        assert_eq!(text, format!("{caption} {caption}"));
        let html = expand(block, HTML).expect("a valid block");
        assert!(html.contains("say &quot;x&quot; *now* &lt;script&gt;"), "{html}");
    }

    /// CommonMark needs no blank line next to a code fence, but the fence's replacement does.
    #[test]
    fn markdown_adjacent_to_a_block_keeps_its_structure() {
        let chapter = "Above.\n```bivalent\ncap?len=1s\n```\n**Bold** and\n\n> Quoted.\n> ```bivalent\n> cap?len=1s\n> ```\n> - item\n\n- one\n  ```Bivalent\n  cap?len=1s\n  ```\n  *two*\n";
        let structure = |text: &str| {
            let tags = Parser::new(text).filter_map(|event| match event {
                Event::Start(Tag::Strong | Tag::Emphasis | Tag::BlockQuote(_) | Tag::Item) => {
                    Some(format!("{event:?}"))
                }
                _ => None,
            });
            tags.collect::<Vec<_>>()
        };
        for book in [HTML, PAPER] {
            let text = expand(chapter, book).expect("a valid block");
            // On paper, each of the three figures adds an emphasised caption.
            let captions = if book.html { 0 } else { 3 };
            let mut tags = structure(&text);
            assert_eq!(tags.len(), structure(chapter).len() + captions, "{text}");
            tags.retain(|tag| !tag.contains("Emphasis"));
            assert_eq!(
                tags,
                structure(chapter)
                    .into_iter()
                    .filter(|tag| !tag.contains("Emphasis"))
                    .collect::<Vec<_>>()
            );
            assert!(!text.contains("Bold** and</div>"), "{text}");
        }
    }

    #[test]
    fn a_tour_step_collapses_its_answers_and_lists_them_at_the_end() {
        let chapter = "```bivalent\nstop refuse\n```\n\nThe end.\n";
        let html = expand(chapter, HTML).expect("a valid block");
        assert_eq!(
            ["<details>", "<bivalent-figure", "<script"].map(|tag| html.matches(tag).count()),
            [2, 1, 1]
        );
        let paper = expand(chapter, PAPER).expect("a valid block");
        let (before, after) = paper.split_once("The end.").expect("the end");
        assert!(before.contains("See answer 2.") && !before.contains("CAP theorem"), "{before}");
        assert!(
            after.contains("1. **It gets no value") && after.contains("CAP theorem"),
            "{after}"
        );
    }

    #[test]
    fn a_table_stays_in_its_quotation_and_an_unknown_id_lists_the_valid_ids() {
        let text = expand("> ```bivalent\n> table results\n> ```\n", PAPER).expect("a valid block");
        assert!(
            text.lines().all(|line| line.starts_with('>')) && text.contains("> |---|"),
            "{text}"
        );
        let (line, message) = error("```bivalent\ntable chairs\n```\n");
        assert!(line == 2 && message.contains("expected one of results, evidence"), "{message}");
    }

    #[test]
    fn a_comparison_has_two_images_of_one_diagram() {
        let paper =
            expand("```bivalent\nduality availability\n```\n", PAPER).expect("a valid block");
        assert_eq!(paper.matches("data:image").count(), 2);
        let (_, message) = error("```bivalent\ncap?len=1s\nagainst = hol\n```\n");
        assert!(message.contains("cap and hol are different diagrams"), "{message}");
    }

    #[test]
    fn one_script_serves_a_chapter() {
        let block = "> ```bivalent\r\n> cap?len=1s\r\n> ```\r\n\r\n";
        let html = expand(&block.repeat(2), HTML).expect("a valid block");
        assert_eq!(html.matches("<script").count(), 1);
        assert_eq!(html.matches("<bivalent-figure").count(), 2);
    }

    #[test]
    fn a_block_inside_another_code_block_is_not_expanded() {
        let chapter = "````md\n```bivalent\nnowhere\n```\n````\n\n    ```bivalent\n    nowhere\n    ```\n\n```rust\nbivalent\n```\n";
        assert_eq!(expand(chapter, HTML).expect("nothing to do"), chapter);
    }

    #[test]
    fn a_claim_is_checked_against_the_run() {
        let claim = |mode: &str| {
            format!(
                "\n```bivalent\ncap?v=1&mode={mode}&len=6s\n\nexpect = \"linearizable: violated\"\n```\n"
            )
        };
        assert!(expand(&claim("ap"), HTML).is_ok());
        let (line, message) = error(&claim("cp"));
        assert_eq!(line, 5);
        assert!(
            message.starts_with("expect: verdict linearizable: expected violated, found holds ("),
            "{message}"
        );
    }

    #[test]
    fn an_error_reports_its_line() {
        let block_error = |body: &str| error(&format!("one\n\n```bivalent\n{body}\n```\n"));
        let (line, message) = block_error("nowhere?n=3");
        assert_eq!(line, 4);
        assert!(message.starts_with("unknown diagram \"nowhere\"; expected one of "), "{message}");
        assert!(message.ends_with(ENTRIES[ENTRIES.len() - 1].id), "{message}");
        assert_eq!(block_error("cap?n=3\ncolour = red").0, 5);
        assert_eq!(
            block_error("cap\ntheme = pink"),
            (5, "invalid value \"pink\" for theme; expected auto, light, dark".into())
        );
        assert_eq!(block_error("cap\ncaption = \"open").0, 5);
        assert_eq!(
            block_error("cap\ntheme = dark\ntheme = light"),
            (6, "theme is given twice".into())
        );
        assert_eq!(block_error("cap\nexpect = \"beautiful: holds\"").0, 5);
        assert_eq!(block_error("").0, 4);
        assert!(block_error("cap?v=99").1.contains("v: "), "{:?}", block_error("cap?v=99"));
        assert!(block_error("cap?n=three").1.contains("n: "), "{:?}", block_error("cap?n=three"));
        let no_base = expand("```bivalent\ncap?len=1s\n```", OutputTarget { site: None, ..HTML });
        assert!(no_base.expect_err("no base")[0].message.contains("[preprocessor.bivalent]"));
    }
}
