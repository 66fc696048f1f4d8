//! The optional parts of a story and of a figure, in HTML and on paper.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use content::lessons;
use mdbook_bivalent::{OutputTarget, Site, expand, expand_in};
use pulldown_cmark::{Event, Parser, Tag};
use std::cell::RefCell;
use std::fs;
use std::path::Path;

fn strict_book(html: bool) -> OutputTarget<'static> {
    OutputTarget {
        html,
        site: Some(Site { from_root: "https://example.org/atlas/", depth: 0 }),
        folder: Some(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests").as_ref()),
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
    }
}

fn expanded(body: &str, html: bool) -> String {
    expand(&format!("```bivalent\n{body}\n```\n"), strict_book(html)).expect("a valid block")
}

const STORY: &str = "story = \"awkward-story.toml\"";

#[test]
fn mdbook_html_has_the_choices_the_emphasis_and_the_feedback_of_a_story_file() {
    let html = expanded(STORY, true);
    for part in [
        " verdicts=\"linearizable\" params=\"none\">",
        "<em>very </em><strong><em>bold</em></strong>",
        "<a href=\"https://example.org/?a=1&amp;b=@2\">",
        "<li data-correct data-feedback=\"It is lost.\">",
    ] {
        assert!(html.contains(part), "{part}");
    }
    let overridden = expanded(&format!("{STORY}\nverdicts = none"), true);
    assert!(overridden.contains(" verdicts=\"none\" params=\"none\">"));
}

#[test]
fn mdbook_on_paper_keeps_emphasis_and_answers_stay_text() {
    let (paper, mut text) = (expanded(STORY, false), String::new());
    for event in Parser::new(&paper) {
        match event {
            Event::Text(part) => text += &part,
            Event::Code(code) => text += &format!("<code>{code}"),
            Event::Start(Tag::Emphasis) => text += "<em>",
            Event::Start(Tag::Strong) => text += "<strong>",
            Event::Start(Tag::Item) => text += "<li>",
            _ => {}
        }
    }
    for part in [
        "{{ x }} <b> a//b -- :tada: \\ é <em>very <em><strong>bold <code>`x` https://example.org/",
        "<li>= 3<li>+ 2<li>[none]<li>1. One<li>a_b_ ~c~",
        "<li>[none] (It is lost.)",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[test]
fn mdbook_shows_only_links_to_the_web_or_to_email() {
    let steps = "<ol slot=\"steps\"><li><a href=\"ftp://example.org/\">One.</a></li></ol>";
    for html in [true, false] {
        let text = expanded(&format!("cap?len=1s\n{steps}"), html);
        assert!(text.contains("One.") && !text.contains("ftp:"));
    }
}

#[test]
fn mdbook_draws_the_moment_at_which_the_figure_opens() {
    let example = lessons::of("cap").first_example();
    let poster = expanded(&format!("{}\nmoment = \"poster\"", example.link), true);
    let timed = expanded(&format!("{}&t={}", example.link, example.at), true);
    let image = |html: &str| html.split(";base64,").nth(1).map(str::to_owned);
    assert!(poster.contains(" moment=\"poster\"><img"));
    assert!(image(&poster).is_some() && image(&poster) == image(&timed));
}

#[test]
fn mdbook_warns_of_a_highlight_that_is_not_drawn_even_in_a_strict_book() {
    let chapter = "```bivalent\ncap?len=1s\ncompact\n<ol slot=\"steps\">\n\
                   <li data-highlight=\"n:A n:Z\">One.</li>\n<li>Two.</li>\n</ol>\n```\n\n\
                   ```bivalent\nstory = \"redrawn.toml#operation\"\n```\n";
    let warnings = RefCell::default();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let story = include_str!("../../../../tests/compatibility/files-0.2.0/stories/redrawn.toml");
    fs::write(folder.join("redrawn.toml"), format!("version = 1\n{story}")).expect("a file");
    let strict = OutputTarget { folder: Some(folder), ..strict_book(true) };
    let book = OutputTarget { highlight_warnings: Some(&warnings), ..strict };
    let html = expand(chapter, book).expect("a valid chapter");
    assert_eq!(html.matches(" compact=\"\"").count(), 1, "only the first block asks for it");
    let warnings = warnings.take();
    assert_eq!(warnings.iter().map(|warning| warning.line).collect::<Vec<_>>(), [5, 11]);
    assert!(warnings[0].message.starts_with("step 1: highlight: "), "{warnings:?}");
    assert_eq!(expand(chapter, strict).expect_err("strict highlights").len(), 2);
}

#[test]
fn mdbook_accepts_no_other_spelling_of_a_status() {
    let warnings = RefCell::default();
    let book = OutputTarget { warnings: Some(&warnings), ..strict_book(true) };
    for claim in ["linearizable: Holds", "linearizable: linearizable", "tone: Holds"] {
        let chapter = format!("```bivalent\ncap?len=1s\nexpect = \"{claim}\"\n```\n");
        let errors = expand(&chapter, book).expect_err(claim);
        assert!(errors[0].message.contains("expected one of holds, "), "{errors:?}");
    }
}

const GERMAN_STORY: &str = "story = \"../crates/cli/tests/all/story_language/preis.toml\"";

#[test]
fn a_story_file_brings_its_language_and_is_checked_in_english() {
    let body = format!("{GERMAN_STORY}\nexpect = \"result: A read missed a write\"");
    let html = expanded(&body, true);
    for part in
        [" language=\"de\"", "<ol slot=\"steps\" data-translation=\"", "Schreibzugriff verpasst."]
    {
        assert!(html.contains(part), "{part}: {html}");
    }
    let paper = expanded(&body, false);
    assert!(paper.contains("\\*Schritt\\* 2") && paper.contains("**Frage.**"), "{paper}");
    let english = expanded(&format!("{GERMAN_STORY}\nlanguage = en"), true);
    assert!(!english.contains("Schreibzugriff"), "{english}");
}

#[test]
fn a_list_of_steps_keeps_its_translation() {
    let plurals = "0".repeat(200);
    let json = format!(
        r#"{{"language":"de","plurals":"{plurals}","messages":{{"Step {{number}}.":"Schritt {{number}}"}}}}"#
    );
    let body = format!("cap?len=1s\n<ol slot='steps' data-translation='{json}'><li>Eins</li></ol>");
    assert!(expanded(&body, false).contains("Schritt 1 Eins"));
    assert!(expanded(&body, true).contains(" language=\"de\""));
}

#[test]
fn a_book_has_a_language_and_a_false_claim_still_fails() {
    let build = |body: &str| {
        expand_in(
            Some("zh-Hans"),
            &format!("```bivalent\ncap?mode=cp&len=1s\n{body}\n```\n"),
            strict_book(true),
        )
    };
    assert!(build("").expect("a valid block").contains(" language=\"zh-Hans\""));
    assert!(build("language = fr").expect("a valid block").contains(" language=\"fr\""));
    for (body, message) in [
        ("language = French", "language tag"),
        ("expect = \"linearizable: violated\"", "expected violated"),
    ] {
        assert!(build(body).expect_err(body)[0].message.contains(message), "{body}");
    }
}

#[test]
fn a_chinese_picture_names_its_fonts_and_links_to_the_chinese_page() {
    let print = |language| {
        let block = "```bivalent\ncap?len=1s&names=A:北京\n```\n";
        let paper = expand_in(language, block, strict_book(false)).expect("a valid block");
        let (_, rest) = paper.split_once(";base64,").expect("an image");
        let (image, caption) = rest.split_once(')').expect("a caption");
        let image = String::from_utf8(STANDARD.decode(image).expect("base64")).expect("UTF-8");
        (image, caption.split(['<', '>']).nth(1).expect("a link").to_owned())
    };
    let (image, link) = print(None);
    assert!(!image.contains("xml:lang") && !image.contains("CJK"), "{image}");
    let (image, chinese_link) = print(Some("zh-Hans"));
    assert!(image.starts_with("<svg xml:lang=\"zh-Hans\" "), "{image}");
    assert!(image.contains(",\"Noto Sans CJK SC\","), "{image}");
    assert_eq!(chinese_link, link.replace("/atlas/cap/", "/atlas/zh-Hans/cap/"));
    assert_ne!(chinese_link, link);
    // The site has no Japanese pages.
    let (image, japanese_link) = print(Some("ja"));
    assert!(image.contains(",\"Noto Sans CJK JP\",") && japanese_link == link, "{image}");
}
