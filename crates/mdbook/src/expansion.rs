//! Replacement of the `bivalent` code blocks in a chapter with figures.

use crate::block::{Block, BlockError};
use crate::output::{OutputTarget, literal};
use crate::reference::ReferenceWriter;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use figure::image;
use figure::{Figure, Frame};
use params::Link;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::ops::Range;
use svg::Coloring;

/// A still's size, in CSS pixels.
const STILL: (f32, f32) = (640.0, 360.0);

/// Returns the chapter with every `bivalent` block replaced.
///
/// # Errors
/// Returns one error for each invalid block.
pub fn expand(chapter: &str, book: OutputTarget<'_>) -> Result<String, Vec<BlockError>> {
    let mut writer = Writer { book, parts: ReferenceWriter::new(book), script: true };
    Ok(expand_with(chapter, &mut writer)? + &writer.parts.answers())
}

/// The state that the blocks of one chapter share.
struct Writer<'a> {
    book: OutputTarget<'a>,
    parts: ReferenceWriter<'a>,
    /// True until the `<script>` tag that loads the custom element has been written.
    script: bool,
}

impl Writer<'_> {
    /// What takes the place of a block that begins on a line.
    fn block(&mut self, body: &str, line: usize) -> Result<String, BlockError> {
        let Some(part) = self.parts.named(body) else {
            return replaced(body, line, self.book, std::mem::take(&mut self.script));
        };
        let part = part.map_err(|message| BlockError { line, message })?;
        expand_with(&part, self).map_err(|mut all| BlockError { line, ..all.remove(0) })
    }
}

fn expand_with(chapter: &str, writer: &mut Writer<'_>) -> Result<String, Vec<BlockError>> {
    let (mut out, mut done, mut wrong) = (String::new(), 0, Vec::new());
    for (range, body) in blocks(chapter) {
        let line = chapter[..range.start].matches('\n').count() + 1;
        let room = Spacing::round(chapter, &range);
        out.push_str(&chapter[done..range.start]);
        out.push_str(&room.before);
        done = range.end;
        match writer.block(&body, line + 1) {
            Ok(text) => out.push_str(&text.trim_end().replace('\n', &room.between)),
            Err(error) => wrong.push(error),
        }
        out.push_str(&room.after);
        if chapter[range].ends_with('\n') {
            out.push('\n');
        }
    }
    out.push_str(&chapter[done..]);
    if wrong.is_empty() { Ok(out) } else { Err(wrong) }
}

/// The blank lines and line prefixes around a block's replacement. A code fence needs no blank
/// lines around it, but the HTML or image that replaces it would merge with the adjacent text.
struct Spacing {
    before: String,
    /// The separator between lines of the replacement: a newline and any list or quotation prefix.
    between: String,
    after: String,
}

impl Spacing {
    fn round(chapter: &str, range: &Range<usize>) -> Self {
        // What begins each line of the list or quotation that the block stands in.
        let marks = |line: &str| line.trim_start_matches([' ', '\t', '>']).len();
        let is_blank = |line: &str| marks(line.trim_end()) == 0;
        let start = chapter[..range.start].rfind('\n').map_or(0, |at| at + 1);
        let head = &chapter[start..range.start];
        let above = chapter[..start].lines().next_back().unwrap_or_default();
        let before =
            if is_blank(head) && !is_blank(above) { format!("\n{head}") } else { String::new() };
        let block = chapter[range.clone()].trim_end();
        let last = block.lines().next_back().unwrap_or_default();
        let prefix = if block.contains('\n') { &last[..last.len() - marks(last)] } else { head };
        let rest = &chapter[range.end..];
        let rest = if block.len() < range.len() {
            rest
        } else {
            rest.split_once('\n').map_or("", |(_, rest)| rest)
        };
        let below = rest.lines().next().unwrap_or_default();
        let after =
            if is_blank(below) { String::new() } else { format!("\n{}", prefix.trim_end()) };
        Self { before, between: format!("\n{prefix}"), after }
    }
}

/// Where the blocks stand, and what is in them. Markdown's own reader finds them, so that what
/// stands in another fence is left alone.
fn blocks(chapter: &str) -> Vec<(Range<usize>, String)> {
    let mut blocks = Vec::new();
    let mut open: Option<(Range<usize>, String)> = None;
    // As mdBook reads a chapter, so that a block in a footnote is found.
    let options = Options::ENABLE_FOOTNOTES | Options::ENABLE_TABLES | Options::ENABLE_TASKLISTS;
    for (event, range) in Parser::new_ext(chapter, options).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info)))
                if info
                    .split([' ', ','])
                    .next()
                    .is_some_and(|name| name.eq_ignore_ascii_case("bivalent")) =>
            {
                open = Some((range, String::new()));
            }
            Event::Text(text) => {
                if let Some((_, body)) = &mut open {
                    body.push_str(&text);
                }
            }
            Event::End(TagEnd::CodeBlock) => blocks.extend(open.take()),
            _ => {}
        }
    }
    blocks
}

fn replaced(
    body: &str,
    line: usize,
    book: OutputTarget<'_>,
    script: bool,
) -> Result<String, BlockError> {
    let block = Block::read(body, line)?;
    let mut figure = block.run(line)?;
    let caption = if block.caption.is_empty() { figure.entry().title } else { &block.caption };
    let mut stills = vec![(printed(figure.as_ref(), &block), still(figure.as_mut(), &block))];
    let against = block.against();
    if let Some(against) = &against {
        let mut other = against.run(line)?;
        let ids = [&figure, &other].map(|run| run.entry().id);
        if ids[0] != ids[1] {
            let message = format!(
                "against: {} are different diagrams; both runs must use the same diagram",
                ids.join(" and ")
            );
            return Err(BlockError { line, message });
        }
        stills.push((printed(other.as_ref(), against), still(other.as_mut(), &block)));
    }
    if !book.html {
        let which = if against.is_some() { [": first run", ": second run"] } else { [""; 2] };
        let plates = stills.iter().zip(which).map(|((run, picture), which)| {
            plate(run, &format!("{caption}{which}"), picture, book.base)
        });
        return Ok(plates.collect::<Vec<_>>().join("\n\n"));
    }
    let Some(base) = book.base else {
        let message = "book.toml does not set the URL of the Bivalent site; add base = \
                       \"https://...\" under [preprocessor.bivalent]";
        return Err(BlockError { line, message: message.to_owned() });
    };
    let alt = escaped(caption);
    let poster = |(_, src): &(_, String)| {
        format!("<img slot=\"poster\" src=\"{src}\" alt=\"Static image: {alt}\">")
    };
    Ok(element(&block, caption, &stills.iter().map(poster).collect::<String>(), base, script))
}

/// The link for print: the author's link, with the fingerprint of its run.
fn printed(figure: &dyn Figure, block: &Block) -> Link {
    Link { fingerprint: figure.permalink(false).fingerprint, ..Link::parse(&block.link).0 }
}

/// The still as an address that needs no file beside the book.
fn still(figure: &mut dyn Figure, block: &Block) -> String {
    let attribute = block.attributes.iter().find(|(name, _)| *name == "view");
    let id = attribute.map(|(_, id)| id.clone()).or(Link::parse(&block.link).0.view);
    let view = figure.entry().view_index(id.as_deref()).unwrap_or(Some(0));
    let (width, height) = STILL;
    let svg = image::render_svg(figure, Frame { width, height, view, zoom: 1.0 }, Coloring::Auto);
    format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg))
}

/// The live figure, in one line, so that it may stand in a list or a quotation.
fn element(block: &Block, caption: &str, posters: &str, base: &str, script: bool) -> String {
    let script = if script {
        format!("<script type=\"module\" src=\"{}bivalent.js\"></script>", escaped(base))
    } else {
        String::new()
    };
    let attributes: String = block
        .attributes
        .iter()
        .map(|(name, value)| format!(" {name}=\"{}\"", escaped(value)))
        .collect();
    let caption = escaped(caption);
    format!(
        "<div>{script}<bivalent-figure src=\"{}\"{attributes}>{posters}\
         <div slot=\"caption\">{caption}</div></bivalent-figure></div>",
        escaped(&block.link)
    )
}

/// The still for paper, with its caption, which is the link.
fn plate(link: &Link, caption: &str, picture: &str, base: Option<&str>) -> String {
    let plain = literal(caption);
    let Some(base) = base else { return format!("![{plain}]({picture})  \n*{plain}*") };
    format!("![{plain}]({picture})  \n[*{plain}*](<{base}{}/?{}>)", link.diagram, link.query())
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use diagrams::ENTRIES;

    const HTML: OutputTarget<'static> =
        OutputTarget { html: true, base: Some("https://example.org/atlas/") };
    const PAPER: OutputTarget<'static> = OutputTarget { html: false, ..HTML };

    fn error(chapter: &str) -> (usize, String) {
        let wrong = expand(chapter, HTML).expect_err("it is wrong").remove(0);
        (wrong.line, wrong.message)
    }

    #[test]
    fn a_block_takes_every_key_of_release_0_1_0() {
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
            ("actions", "part"),
            ("steps", ".step"),
            ("clock", "one"),
        ];
        let lines: String =
            attributes.map(|(key, value)| format!("{key} = \"{value}\"\n")).concat();
        let own = "caption = \"Raft\"\nexpect = \"linearizable: holds\"";
        let html = expand(&format!("```bivalent\ncap?mode=cp\n{lines}{own}\n```\n"), HTML);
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
        let paper = expand("```bivalent\ncap?loss=2%\n```\n", PAPER).expect("a valid block");
        let (_, fp) = paper.split_once("cap/?v=1&loss=2%25&fp=").expect("a permalink");
        let (_, message) = error(&format!("```bivalent\ncap?loss=2%&fp={}0000\n```\n", &fp[..4]));
        assert!(message.contains("replays differently"), "{message}");
    }

    #[test]
    fn a_block_is_a_live_figure_in_html() {
        let chapter = "# One\n\n```bivalent\ncap?n=3&len=2s\ncaption = \"Three <replicas>\"\ncontrols\nview = \"cluster\"\n```\n\nEnd\n";
        let html = expand(chapter, HTML).expect("it is right");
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
    fn an_address_is_taken_as_its_link() {
        let block = "```bivalent\nhttps://example.com/atlas/cap/?v=1&len=2s\n```\n";
        let html = expand(block, HTML).expect("it is right");
        assert!(html.contains("<bivalent-figure src=\"cap?v=1&amp;len=2s\">"), "{html}");
        let paper = expand(block, PAPER).expect("it is right");
        assert!(
            paper.ends_with("(<https://example.org/atlas/cap/?v=1&len=2s&fp=yd2azprw>)\n"),
            "{paper}"
        );
    }

    #[test]
    fn every_other_form_has_a_still_and_a_link() {
        let paper = expand("```bivalent\ncap?len=2s\n```\n", PAPER).expect("it is right");
        assert!(
            paper.starts_with("![CAP: what a partition forces](data:image/svg+xml;base64,"),
            "{paper}"
        );
        assert!(
            paper.ends_with(
                "[*CAP: what a partition forces*](<https://example.org/atlas/cap/?v=1&len=2s&fp=yd2azprw>)\n"
            ),
            "{paper}"
        );
    }

    #[test]
    fn a_caption_is_text_in_every_form() {
        let block = r#"```bivalent
cap?len=1s
caption = "say \"x\" *now* <script>alert(1)</script> [a](b)"
```
"#;
        let paper = expand(block, PAPER).expect("it is right");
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
        let html = expand(block, HTML).expect("it is right");
        assert!(html.contains("say &quot;x&quot; *now* &lt;script&gt;"), "{html}");
    }

    /// What stands next to a block is still what it was: CommonMark needs no blank line there.
    #[test]
    fn what_stands_next_to_a_block_stays_what_it_was() {
        let chapter = "Above.\n```bivalent\ncap?len=1s\n```\n**Bold** and\n\n> Quoted.\n> ```bivalent\n> cap?len=1s\n> ```\n> - item\n\n- one\n  ```Bivalent\n  cap?len=1s\n  ```\n  *two*\n";
        let of = |text: &str| {
            let tags = Parser::new(text).filter_map(|event| match event {
                Event::Start(Tag::Strong | Tag::Emphasis | Tag::BlockQuote(_) | Tag::Item) => {
                    Some(format!("{event:?}"))
                }
                _ => None,
            });
            tags.collect::<Vec<_>>()
        };
        for book in [HTML, PAPER] {
            let text = expand(chapter, book).expect("it is right");
            let captions = if book.html { 0 } else { 3 };
            let mut tags = of(&text);
            assert_eq!(tags.len(), of(chapter).len() + captions, "{text}");
            tags.retain(|tag| !tag.contains("Emphasis"));
            assert_eq!(
                tags,
                of(chapter).into_iter().filter(|tag| !tag.contains("Emphasis")).collect::<Vec<_>>()
            );
            assert!(!text.contains("Bold** and</div>"), "{text}");
        }
    }

    #[test]
    fn a_stop_folds_its_answers_away_and_has_them_at_the_end() {
        let chapter = "```bivalent\nstop refuse\n```\n\nThe end.\n";
        let html = expand(chapter, HTML).expect("it is right");
        assert_eq!(
            ["<details>", "<bivalent-figure", "<script"].map(|tag| html.matches(tag).count()),
            [2, 1, 1]
        );
        let paper = expand(chapter, PAPER).expect("it is right");
        let (before, after) = paper.split_once("The end.").expect("the end");
        assert!(before.contains("See answer 2.") && !before.contains("CAP theorem"), "{before}");
        assert!(
            after.contains("1. **It gets no value") && after.contains("CAP theorem"),
            "{after}"
        );
    }

    #[test]
    fn a_table_stays_in_its_quotation_and_one_that_is_none_names_the_others() {
        let text = expand("> ```bivalent\n> table results\n> ```\n", PAPER).expect("it is right");
        assert!(
            text.lines().all(|line| line.starts_with('>')) && text.contains("> |---|"),
            "{text}"
        );
        let (line, message) = error("```bivalent\ntable chairs\n```\n");
        assert!(line == 2 && message.contains("expected one of results, evidence"), "{message}");
    }

    #[test]
    fn a_comparison_has_two_stills_of_one_diagram() {
        let paper = expand("```bivalent\nduality availability\n```\n", PAPER).expect("it is right");
        assert_eq!(paper.matches("data:image").count(), 2);
        let (_, message) = error("```bivalent\ncap?len=1s\nagainst = hol\n```\n");
        assert!(message.contains("cap and hol are different diagrams"), "{message}");
    }

    #[test]
    fn one_script_serves_a_chapter() {
        let block = "> ```bivalent\r\n> cap?len=1s\r\n> ```\r\n\r\n";
        let html = expand(&block.repeat(2), HTML).expect("it is right");
        assert_eq!(html.matches("<script").count(), 1);
        assert_eq!(html.matches("<bivalent-figure").count(), 2);
    }

    #[test]
    fn what_is_shown_as_text_stays_text() {
        let chapter = "````md\n```bivalent\nnowhere\n```\n````\n\n    ```bivalent\n    nowhere\n    ```\n\n```rust\nbivalent\n```\n";
        assert_eq!(expand(chapter, HTML).expect("nothing to do"), chapter);
    }

    #[test]
    fn a_claim_is_held_against_the_run() {
        let claim = |mode: &str| {
            format!(
                "\n```bivalent\ncap?mode={mode}&len=6s\n\nexpect = \"linearizable: violated\"\n```\n"
            )
        };
        assert!(expand(&claim("ap"), HTML).is_ok());
        let (line, message) = error(&claim("cp"));
        assert_eq!(line, 5);
        assert!(
            message.starts_with("expect: linearizable: expected violated, found holds: "),
            "{message}"
        );
    }

    #[test]
    fn what_is_wrong_is_said_with_its_line() {
        let says = |body: &str| error(&format!("one\n\n```bivalent\n{body}\n```\n"));
        let (line, message) = says("nowhere?n=3");
        assert_eq!(line, 4);
        assert!(message.starts_with("unknown diagram \"nowhere\"; expected one of "), "{message}");
        assert!(message.ends_with(ENTRIES[ENTRIES.len() - 1].id), "{message}");
        assert_eq!(says("cap?n=3\ncolour = red").0, 5);
        assert_eq!(
            says("cap\ntheme = pink"),
            (5, "invalid value \"pink\" for theme; expected auto, light, dark".into())
        );
        assert_eq!(says("cap\ncaption = \"open").0, 5);
        assert_eq!(says("cap\ntheme = dark\ntheme = light"), (6, "theme is given twice".into()));
        assert_eq!(says("cap\nexpect = \"beautiful: holds\"").0, 5);
        assert_eq!(says("").0, 4);
        assert!(says("cap?v=99").1.contains("v: "), "{:?}", says("cap?v=99"));
        assert!(says("cap?n=three").1.contains("n: "), "{:?}", says("cap?n=three"));
        let no_base = expand("```bivalent\ncap?len=1s\n```", OutputTarget { base: None, ..HTML });
        assert!(no_base.expect_err("no base")[0].message.contains("[preprocessor.bivalent]"));
    }
}
