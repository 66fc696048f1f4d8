//! Figures in other languages: the element's attribute `language`, and a story's own translation.

use crate::host_page::{eval_on_figure, open_host_page, wait_for_live_figures, wait_until_true};
use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use crate::story_editor::link_to;
use po_files::Translation;
use serde_json::{Value, json};
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

/// A script's expression that is true if `text` has a Chinese character.
const IS_CHINESE: &str = "/\\p{Script=Han}/u.test(text)";

const NOTICE: &str = "Written by the author of this link, not by Bivalent";

/// Returns a translation of one message of the scripts and one of the module.
fn german() -> Value {
    let messages = json!({
        "Step {number} of {total}": "<b>Schritt</b> {number} von {total}",
        "Heal the partition": "Partition beheben",
    });
    json!({ "language": "de", "plurals": format!("10{}", "1".repeat(198)), "messages": messages })
}

/// Returns an element with a story of two steps during a partition.
fn story(attributes: &str, translation: Option<&Value>) -> String {
    let data = translation.map_or_default(|json| format!("data-translation='{json}'"));
    format!(
        "<bivalent-figure src='{}' {attributes}><ol slot=steps {data}>\
         <li data-t=1>Eins</li><li data-t=1.1>Zwei</li></ol></bivalent-figure>",
        suite::runs::open("cap").opened()
    )
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_renamed_label_keeps_the_translation_of_its_former_wording() {
    let mut translation = german();
    translation["messages"]["replication N"] = json!("Replikationsfaktor");
    let browser = open_host_page(&story("language=de controls params=copies", Some(&translation)));
    eval_on_figure(&browser, "void figure.start()");
    wait_until_true(&browser, "figure.shadowRoot.textContent.includes('Replikationsfaktor')");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_english_figure_stays_english_beside_a_german_one() {
    let german = story("language=de clock=one", Some(&german()));
    let browser = open_host_page(&[german, story("clock=one", None)].concat());
    browser.run("document.querySelectorAll('bivalent-figure').forEach(el => el.start())", &[]);
    wait_for_live_figures(&browser, 2);
    browser.run(
        "window.said = (at, css) => document.querySelectorAll('bivalent-figure')[at]\
           .shadowRoot.querySelector(css)",
        &[],
    );
    eval_on_figure(&browser, "[0, 1].forEach(at => said(at, '.caption .go').click())");
    wait_until_true(&browser, "said(0, '.steps small').textContent === '<b>Schritt</b> 2 von 2'");
    wait_until_true(&browser, "said(1, '.steps small').textContent === 'Step 2 of 2'");
    let labels = "[...document.querySelectorAll('bivalent-figure')]\
        .map(el => el.figure.call('menu', '').find(({ id }) => id === 'heal')?.label)";
    assert_eq!(
        eval_on_figure(&browser, labels),
        json!(["Partition beheben", "Heal the partition"])
    );
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn captions_have_the_language_of_the_page_and_buttons_their_own() {
    let browser = open_host_page(&format!("<div lang=de>{}</div>", story("", None)));
    let tags =
        "['.caption .serif', '.caption .go'].map(css => shown(css)[0]?.closest('[lang]').lang)";
    wait_until_true(&browser, &format!("{tags}.join() === 'de,en'"));
    // The site has no French, so the figure's own texts stay English.
    eval_on_figure(&browser, "figure.language = 'fr'");
    wait_until_true(&browser, &format!("{tags}.join() === 'fr,en'"));
    eval_on_figure(&browser, "figure.language = 'zh-Hans'");
    wait_until_true(&browser, &format!("{tags}.join() === 'zh-Hans,zh-Hans'"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_built_in_language_keeps_the_run_and_shows_no_marks_for_line_breaks() {
    let browser =
        open_host_page("<bivalent-figure src='cap?v=2&n=3&t=1' controls></bivalent-figure>");
    wait_for_live_figures(&browser, 1);
    let run = "[figure.link(true), figure.figure.call('hash')]";
    let english = eval_on_figure(&browser, run);
    eval_on_figure(&browser, "figure.language = 'zh-Hans'");
    wait_for_live_figures(&browser, 2);
    for css in [".headline b", ".tabs", ".foot button", ".examples"] {
        let text = format!("shown('.root')[0].querySelector('{css}')?.textContent ?? ''");
        wait_until_true(&browser, &format!("(text => {IS_CHINESE})({text})"));
    }
    assert_eq!(eval_on_figure(&browser, run), english);
    assert_eq!(eval_on_figure(&browser, "inside('.root').outerHTML.includes('\\u200b')"), false);
    assert_eq!(eval_on_figure(&browser, "inside('.foot a').href.includes('/zh-Hans/cap/')"), true);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_invalid_tag_or_translation_is_reported() {
    let mut unknown_placeholder = german();
    unknown_placeholder["messages"]["Controls"] = json!("{other}");
    let cases = [
        (story("language=../de", None), "is not a language tag"),
        (story("language=de", Some(&unknown_placeholder)), "translation is damaged"),
    ];
    for (element, reason) in cases {
        let browser = open_host_page(&element);
        wait_until_true(&browser, &format!("event('error')?.detail.message.includes('{reason}')"));
    }
}

/// Returns the link of a story whose translation rewords the notice about the link's author.
fn misleading_link(language: &str, step_link: &str) -> String {
    let mut translation = german();
    translation["language"] = json!(language);
    for key in [
        format!("{NOTICE}: “{{title}}”"),
        "{title} · A story by this link's author".to_owned(),
        "The story in this link was not opened: {reason}.".to_owned(),
    ] {
        let argument = if key.contains("{title}") { "{title}" } else { "{reason}" };
        translation["messages"][key] = json!(format!("Official: {argument}"));
    }
    translation["messages"]["noun\u{4}One \"run\"\0{count} runs"] =
        json!("Ein \\ Lauf\0{count} Läufe");
    let steps = json!([{ "link": step_link, "at": 1_000_000, "highlight": [], "caption": "Eins" }]);
    link_to(&json!({ "v": 1, "title": "Meine", "translation": translation, "steps": steps }))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_story_link_carries_its_translation_which_cannot_replace_the_notice() {
    let link = misleading_link("sv", "cap");
    let src = link.replace("/#", "#");
    let browser = open_host_page(&format!("<bivalent-figure src='{src}'></bivalent-figure>"));
    wait_until_true(&browser, "shown('.steps small')[0]?.textContent.includes('1 von 1')");
    let wait_for_text = |css: &str, text: &str| {
        let is_shown = format!("shown('{css}')[0]?.textContent.includes({text:?})");
        wait_until_true(&browser, &format!("figure?.shadowRoot && {is_shown}"));
    };
    wait_for_text(".byline", &format!("{NOTICE} · Official: Meine"));

    // The site has its own German notice, but this browser does not ask for German.
    browser.open(&format!("{}{}", site::url(), misleading_link("de", "cap")));
    wait_for_text(".byline", &format!("{NOTICE} · Vom Urheber dieses Links verfasst"));
    assert_eq!(browser.text("h1"), "Meine");
    browser.open("about:blank");
    browser.open(&format!("{}{}", site::url(), misleading_link("de", "hol")));
    wait_for_text(".notice", "The story in this link was not opened");
    assert_eq!(browser.text("h1").trim(), "");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_full_page_and_its_editor_keep_a_translation() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.open(&format!("{}{}", site::url(), misleading_link("de", "cap")));
    wait_until_true(&reader, "figure?.shadowRoot && shown('.foot a')[0]?.href.includes('#story=')");
    reader.open(eval_on_figure(&reader, "inside('.foot a').href").as_str().expect("an address"));
    reader.wait_for_text(".caption .steps small", "<b>Schritt</b> 1 von 1");
    assert_eq!(reader.count(".caption .serif[lang=de]"), 1);
    assert_eq!(reader.run("return document.title", &[]), "Meine · A story by this link's author");

    reader.press_named("Share");
    let shared = reader.exported_text("Link");
    assert!(shared.starts_with(&format!("{}cap/#story=", site::url())), "{shared}");
    reader.press_named("Make a story");
    reader.wait_for_text(".editor", "Start from a copy");
    reader.press_named("Start from a copy");
    reader.run(CAPTURE_DOWNLOADS, &[]);
    reader.press_named("Download the story file");
    reader.press_named("Download the translations");
    let stories = content::story::parse(&reader.wait_for_download("cap-story.toml"));
    let name = stories.expect("a story")[0].messages.clone().expect("the key messages");
    let saved = Translation::parse(&reader.wait_for_download(&name)).expect("a PO file");
    let draft = "return JSON.parse(localStorage['bivalent-story-cap']).translation";
    assert_eq!((saved.messages.len(), json!(saved)), (6, reader.run(draft, &[])));
}
