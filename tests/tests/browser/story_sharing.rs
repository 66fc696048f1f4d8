//! A story reaches its readers: through Share, a QR code, a reload, a chat program and a second
//! tab.

use crate::host_page::{open_host_page, open_share_dialog, wait_until_true};
use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use crate::story_editor::{RUN, link_to};
use sampling::cases;
use serde_json::{Value, json};
use suite::browser::{Browser, Screen, Theme};
use suite::site;

const TITLE: &str = "A {lost} \"write\"";

fn story() -> Value {
    let link = "cap?v=1&mode=cp&n=3&len=3s&names=B:Paris";
    let step = |at, caption| json!({ "link": link, "at": at, "highlight": [], "caption": caption });
    let mut steps = [step(500_000, "First."), step(900_000, "Second."), step(1_500_000, "Third.")];
    steps[1]["spans"] = json!([
        { "text": "Second", "em": true },
        { "text": ".", "href": "javascript:void(0)" },
    ]);
    json!({ "v": 1, "title": TITLE, "steps": steps })
}

fn relative(address: &str) -> &str {
    address.strip_prefix(site::url()).expect("a page of the site")
}

/// Waits until the first figure of another site's page shows this caption.
fn wait_for_caption(browser: &Browser, caption: &str) {
    wait_until_true(browser, &format!("shown('.caption .serif')[0]?.textContent === {caption:?}"));
}

impl Reader {
    /// Waits for the QR code of a link, and checks that the window shows all of it.
    fn wait_for_qr_code(&self, link: &str) {
        let script = "return document.querySelector('.code path:last-child')?.getAttribute('d')";
        let modules = self.wait_for("the QR code", script);
        let expected = lab::qr::svg(link).expect("a code");
        assert!(expected.contains(&format!("<path d={modules}/>")), "not the code of {link}");
        let fits = "const dialog = document.querySelector('dialog.qr'); \
                    const { top, bottom } = dialog.getBoundingClientRect(); \
                    return top >= 0 && bottom <= innerHeight && dialog.scrollHeight <= dialog.clientHeight";
        assert_eq!(self.run(fits, &[]), true);
    }

    /// Presses the label of a checkbox in the editor, if the list `within` has one with this text.
    fn toggle_checkbox(&self, within: &str, label: &str) {
        let script = "const [within, label] = arguments; \
            [...document.querySelectorAll(`${within} label`)] \
                .find(el => el.textContent.toLowerCase().startsWith(label.toLowerCase())).click()";
        self.run(script, &[json!(within), json!(label)]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn share_carries_a_linked_story_with_its_title_and_step() {
    let laptop = Screen { width: 1366, height: 768, ..Screen::DESKTOP };
    let teacher = Reader::new(laptop, Theme::Light, &link_to(&story()));
    teacher.wait_for_text("h1", TITLE);
    teacher.wait_for_text(".head", "A story by the author of this link");
    let tab = teacher.run("return document.title", &[]);
    assert_eq!(tab, format!("{TITLE} · A story by this link's author"));
    teacher.press_named("Next");
    teacher.wait_for("the step in the address", "return location.hash.endsWith('&step=2')");
    teacher.reload();
    teacher.wait_for_text(".caption .serif", "Second.");

    teacher.press_named("Share");
    let [link, start, element, frame, block] =
        ["Link", "Link to the start", "HTML element", "iframe", "mdBook block"]
            .map(|label| teacher.exported_text(label));
    assert_eq!(link, format!("{start}&step=2"));
    assert!(element.contains("A &#123;lost&#125; &quot;write&quot;"), "{element}");
    assert!(element.contains("<em>Second</em>.</li>"), "{element}");
    let options =
        "#step=2\nnames = \"B:Paris\"\ncaption = \"A {lost} \\\"write\\\"\"\ncompact\n<ol slot=";
    assert!(block.contains(options) && block.contains("Third."), "{block}");
    teacher.press_named("Include the story");
    teacher.wait_for_text("dialog", "open at this moment");
    assert!(!teacher.exported_text("Link").contains("story"));
    teacher.press_named("Include the story");
    teacher.wait_for_text("dialog", "open at step 2 of 3");
    teacher.press_named("Show the link as a QR code");
    teacher.wait_for_qr_code(&link);
    teacher.assert_no_errors("with the code");

    Reader::on_desktop(relative(&link)).wait_for_text(".caption .serif", "Second.");
    Reader::on_desktop(relative(&start)).wait_for_text(".caption .serif", "First.");
    wait_for_caption(&open_host_page(&element), "Second.");
    let source = frame.split('"').nth(1).expect("an address").replace("&amp;", "&");
    assert_eq!(source, link.replace('#', "?embed&compact#"));
    teacher.open(&source);
    teacher.wait_for(
        "the second step in the frame",
        "return document.querySelector('bivalent-figure')?.shadowRoot \
           ?.querySelector('.caption .serif')?.textContent === 'Second.'",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embedded_story_is_in_its_links_before_any_click() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=1&mode=cp&len=3s' names=B:Paris><span slot=caption>Mine</span>\
         <ol slot=steps><li data-t=1>First.</li><li data-t=2>Second.</li></ol></bivalent-figure>",
    );
    wait_until_true(&browser, "shown('.foot a')[0]?.href.includes('/cap/#story=')");
    wait_until_true(&browser, "shown('.caption .go').map(el => el.click()).length");
    wait_until_true(&browser, "shown('.foot a')[0].href.endsWith('&step=2')");
    open_share_dialog(&browser);
    wait_until_true(&browser, "shown('.copy input')[0].value === shown('.foot a')[0].href");
    let script =
        "return document.querySelector('bivalent-figure').shadowRoot.querySelector('.foot a').href";
    let link = browser.run(script, &[]);
    let student = Reader::on_desktop(relative(link.as_str().expect("a link")));
    student.wait_for_text("h1", "Mine");
    student.wait_for_text(".caption .serif", "Second.");
    student.wait_for_text(".feed", "Paris");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_story_that_is_too_long_for_a_qr_code_or_a_link_is_reported() {
    let mut long = story();
    let noise = (1..700_u64).map(|n| (n.pow(3) * 2_654_435_761 % 1_000_000_007).to_string());
    long["steps"][2]["caption"] = noise.collect::<Vec<_>>().join(" ").into();
    let reader = Reader::on_desktop(&link_to(&long));
    reader.wait_for_text("h1", TITLE);
    reader.press_named("Share");
    reader.press_named("Show the link as a QR code");
    reader.wait_for_text(".code", "This story is too long for a QR code.");
    reader.wait_for_text(".code", "at most 2,331.");
    let fits = |length| lab::qr::svg(&"x".repeat(length)).is_some();
    assert!(fits(2331) && !fits(2332));

    let steps = "<li data-t=1>A step.</li>".repeat(51);
    let browser = open_host_page(&format!(
        "<bivalent-figure src=cap><ol slot=steps>{steps}</ol></bivalent-figure>"
    ));
    wait_for_caption(&browser, "A step.");
    open_share_dialog(&browser);
    wait_until_true(
        &browser,
        "shown('dialog [role=alert]')[0].textContent.includes('at most 50 steps')",
    );
    wait_until_true(&browser, "shown('.copy textarea')[0].value.split('A step.').length === 52");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_kind_of_link_survives_a_chat_program() {
    let reader = Reader::without_motion("hol/");
    let pack = "const { packed } = await imported(arguments[0], 'shell.js'); \
                return packed(`cap/?v=1&t=1&names=B:Paris${','.repeat(300)}`)";
    let compressed = reader.run_async(pack, &[json!(site::url())]);
    let compressed = compressed.as_str().expect("a link");
    let mut valid = story();
    valid["steps"][1]["spans"] = Value::Null;
    let story = link_to(&valid);
    let links = [
        (story.clone(), ".caption .serif", "First."),
        (format!("{story}&step=3").replace('=', "%3D"), ".caption .serif", "Third."),
        (compressed.replace("#z=", "#z%3D"), ".feed", "Paris"),
        ("cap/?mode=cp&t=1.5".to_owned(), ".time", "1.500 s"),
    ];
    for (offset, (link, css, text)) in links.into_iter().enumerate() {
        for tail in cases([").", "_", "%20", "?fbclid=x", "&utm_source=chat"], offset) {
            // A change of the fragment alone would not load the page again.
            reader.open("about:blank");
            reader.open_page(&format!("{link}{tail}"));
            match css {
                ".time" => reader.wait_for_time(text),
                _ => reader.wait_for_text(css, text),
            }
            assert!(!reader.is_shown(".notice"), "{link}{tail}");
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_second_tab_never_loses_a_newer_draft() {
    let author = Reader::on_desktop(&format!("{RUN}#editor"));
    author.wait_for_text(".editor", "The story has no step yet.");
    // In Firefox, a new tab would cover this one, which would then get no animation frames.
    author.run("window.other = open(location.href, '', 'width=1280,height=800')", &[]);
    author.wait_for(
        "the second editor",
        "return !!other.document.querySelector('.about-story input')",
    );
    for caption in ["One.", "Two.", "Three."] {
        author.add_step(caption);
    }
    author.wait_for(
        "three steps",
        "return other.document.querySelectorAll('.cards>li').length === 3",
    );
    let retitle = "const title = other.document.querySelector('.about-story input'); \
                   title.value = 'Shared'; title.dispatchEvent(new Event('input'))";
    author.run(retitle, &[]);
    author.wait_for_text(".editor", "The draft was changed in another tab");
    author.run("other.close()", &[]);
    author.reload();
    author.wait_for_text(".cards", "Step 3");
    let title = "return document.querySelector('.about-story input').value";
    assert_eq!(author.run(title, &[]), "Shared");

    // A tab gets no event for its own write, so this is a change whose event was missed.
    let newer = "const key = 'bivalent-story-cap'; \
                 localStorage[key] = localStorage[key].replace('Shared', 'Newer')";
    author.run(newer, &[]);
    author.fill_editor_field(".editor", "Title", "Stale");
    assert_eq!(author.run(title, &[]), "Stale");
    for restored in ["Newer", "Stale"] {
        author.press_named("Restore the previous draft");
        assert_eq!(author.run(title, &[]), restored);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_editor_exports_every_option_to_the_file_the_code_and_the_link() {
    let author = Reader::on_desktop(&format!("{RUN}&ev=ic1-1@0.4#editor"));
    author.wait_for_text(".editor", "The story has no step yet.");
    author.add_step("A *bold* {x} <b> & `code`, **not** [2_3](https://example.org/?a&b).");
    author.click("[data-key=add-question]");
    for (label, text) in [
        ("Question", "Safe?"),
        ("Answer 1", "Yes"),
        ("Answer 2", "No"),
        ("Feedback for answer 2", "Count the \"votes\"."),
    ] {
        author.fill_editor_field(".cards", label, text);
    }
    author.press_named("Name this value");
    author.fill_editor_field(".editor", "Value 1", "$150");
    author.toggle_checkbox(".options", "Choose the verdicts");
    author.toggle_checkbox(".options", "one leader per term");
    author.toggle_checkbox(".options", "Choose the controls");
    author.toggle_checkbox(".options", "Replicas");
    author.assert_no_errors("with every option");

    author.run(CAPTURE_DOWNLOADS, &[]);
    author.press_named("Download the story file");
    let file = author.wait_for_download("cap-story.toml");
    let story = &content::story::parse(&file).expect("a story")[0];
    assert_eq!(story.play(catalogue::ENTRIES, |_| {}), Ok(Vec::new()));
    let parts = (story.verdicts.as_deref(), story.controls.as_deref(), &*story.names);
    assert_eq!(parts, (Some("election-safety"), Some("n"), "1:$150"));
    assert_eq!(story.steps[0].caption, "A bold {x} <b> & code, not 2_3.");
    let (code, expected) = (author.exported_text("Embed code"), story.element_html(|_| None));
    assert!(code.contains(&expected), "{code}\n{expected}");

    let link = author.exported_text("Story link");
    author.press_named("Show the link as a QR code");
    author.wait_for_qr_code(&link);
    let student = Reader::on_desktop(relative(&link));
    student.wait_for_text(".caption .serif em", "bold");
    student.wait_for_text(".caption .serif a", "2_3");
    student.press_named("No");
    student.wait_for_text(".caption", "Count the \"votes\".");

    // A copy of the linked story is the same story.
    student.press_named("Share");
    student.wait_for_text("dialog", "Your own story");
    student.press_named("Make a story");
    student.wait_for_text(".editor", "Start from a copy");
    student.press_named("Start from a copy");
    assert_eq!(student.exported_text("Embed code"), code);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_captions_of_an_old_draft_stay_plain_text() {
    let author = Reader::without_motion("hol/");
    let step =
        json!({ "link": "cap", "at": 0, "highlight": [], "objects": [], "caption": "2*3*4" });
    let draft = json!({ "title": "Old", "names": {}, "steps": [step] });
    author.run("localStorage['bivalent-story-cap'] = arguments[0]", &[json!(draft.to_string())]);
    author.open_page("cap/#editor");
    assert!(!author.exported_text("Embed code").contains("<em>"));
    author.toggle_checkbox(".options", "Read captions as Markdown");
    assert!(author.exported_text("Embed code").contains("2<em>3</em>4"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn share_moves_neither_the_side_panel_nor_its_own_buttons() {
    let reader = Reader::on_desktop("cap/?v=1&mode=cp&len=60s&t=1");
    let boxes = |css: &str| {
        let script = "return [...document.querySelectorAll(arguments[0])] \
                        .map(el => [el.offsetTop, el.offsetWidth, el.offsetHeight])";
        reader.run(script, &[json!(css)])
    };
    let sizes =
        "return [...document.querySelectorAll('.row input[type=text]')].map(el => el.offsetWidth)";
    let before = reader.run(sizes, &[]);
    reader.press_named("Share");
    reader.wait_for_text("dialog", "For a lecture");
    reader.press_named("For a lecture");
    let opened = boxes("dialog.share, dialog.share button");
    assert_eq!(reader.run(sizes, &[]), before);
    reader.wait_for(
        "the fingerprint",
        "return document.querySelector('.copy input').value.includes('fp=')",
    );
    reader.press_named("Show the link as a QR code");
    reader.wait_for_qr_code(&reader.exported_text("Link"));
    assert_eq!(boxes("dialog.share, dialog.share button"), opened);
}
