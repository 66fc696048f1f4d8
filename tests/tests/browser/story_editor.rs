//! "Make a story", and stories in links.

use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::{Compression, write::ZlibEncoder};
use serde_json::{Value, json};
use std::io::Write;
use suite::site;

pub(crate) const RUN: &str =
    "cap/?example=none&mode=cp&n=3&clients=2&pace=manual&part=none&len=3s&t=0.5";

/// A link from version 0.2.0, which must open in every later version.
const LINK_FROM_0_2_0: &str = "cap/#story=eJx1jrFqwzAQhl_F3FAaECWmtIOoErJkKmSot5BBuEcsokjp3cUOGL17pDQdTFuBlu_--\
    -8boQddKxAnHkFDAwpY8MSgtyN4Fw4Ztva07E39EOwR2az0hn3MOSugX-blKejcvvP5Z7SFoFewU2VNX\
    Ay54M0d9xVTay5VDEgUyViPJI_1bJGLvs7I38kRBC-5A9aOWKqfwbJcCzwgFS_YBMygGeLtSiTCtuwUn\
    JL6rW2e77avd9ve4ZAD3gZkmMpPvN8ty9Pfgh_YxvD5n2HTERbHdTzTVPJGUtqlKyjPePY";

impl Reader {
    /// Types into the editor's field with this label, within the element that `css` selects.
    pub(crate) fn fill_editor_field(&self, css: &str, label: &str, text: &str) {
        let script = "const [css, label, text] = arguments; \
            const field = [...document.querySelectorAll(`${css} .field`)] \
                .find(el => el.firstChild.textContent.startsWith(label)).lastChild; \
            field.value = text; \
            for (const type of ['input', 'change']) field.dispatchEvent(new Event(type))";
        self.run(script, &[json!(css), json!(label), json!(text)]);
    }

    pub(crate) fn add_step(&self, caption: &str) {
        self.type_into(".capture textarea", caption);
        self.press_named("Add this moment as a step");
    }

    /// Waits until the field with this label has a text, and returns the text.
    pub(crate) fn exported_text(&self, label: &str) -> String {
        let script = format!("return document.querySelector('[aria-label=\"{label}\"]')?.value");
        self.wait_for(label, &script).as_str().expect("a text").to_owned()
    }
}

/// Returns a link to `cap` whose fragment contains the compressed story.
pub(crate) fn link_to(story: &Value) -> String {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(story.to_string().as_bytes()).expect("memory");
    format!("cap/#story={}", URL_SAFE_NO_PAD.encode(encoder.finish().expect("memory")))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_teacher_makes_a_story_by_clicking() {
    let teacher = Reader::on_desktop(RUN);
    teacher.press_named("Share");
    teacher.wait_for_text("dialog", "Your own story");
    teacher.press_named("Make a story");
    teacher.wait_for_text(".editor", "The story has no step yet.");
    teacher.fill_editor_field(".editor", "Title", "A \"lost\" <write>");
    teacher.fill_editor_field(".editor", "Node B", "Paris");
    teacher.add_step("Paris leads.");
    teacher.seek(0.8);
    teacher.choose_from_menu("Paris,", "Partition Paris from the others");
    teacher.seek(1.5);
    teacher.add_step("A new leader.");
    teacher.seek(0.9);
    teacher.add_step("Paris is isolated.");
    teacher.click(".cards > :nth-child(3) [data-key=up]");
    let second = ".cards > :nth-child(2)";
    teacher.click(&format!("{second} [data-key=add-question]"));
    teacher.wait_for_text(".editor", "Step 2 needs the text of its question.");
    for (label, text) in
        [("Question", "Who leads?"), ("Answer 1", "Another"), ("Answer 2", "Paris")]
    {
        teacher.fill_editor_field(second, label, text);
    }
    teacher.click(&format!("{second} summary"));
    teacher.click(&format!("{second} .choices label:last-child input"));
    teacher.assert_no_errors("in the editor");

    teacher.reload();
    teacher.wait_for_text(".cards", "Step 3, at 1.500 s");
    teacher.click(".cards > :first-child [data-key=delete]");
    teacher.press_named("Restore the previous draft");
    teacher.run(CAPTURE_DOWNLOADS, &[]);
    teacher.press_named("Download the story file");
    let file = teacher.wait_for_download("cap-story.toml");
    assert!(file.starts_with("version = 2\n") && file.contains("link = \"cap?v=2&"), "{file}");
    let stories = content::story::parse(&file).expect("a story");
    let story = &stories[0];
    assert_eq!(story.play(catalogue::ENTRIES, |_| {}), Ok(Vec::new()));
    assert_eq!((&*story.names, &*story.steps[1].highlight), ("B:Paris", &["result".into()][..]));
    assert!(story.steps.iter().all(|step| step.link.ends_with("&ev=pB@0.8")), "{story:?}");
    assert!(teacher.exported_text("Embed code").contains(&story.element_html(|_| None)));

    let link = teacher.exported_text("Story link");
    teacher.press_named("Preview the story");
    teacher.wait_for_text(".caption .serif", "Paris leads.");
    assert!(!teacher.is_shown(".byline"));

    let student = Reader::on_desktop(link.strip_prefix(site::url()).expect("a page of the site"));
    student.wait_for_text(
        ".byline",
        "Written by the author of this link, not by Bivalent: “A \"lost\" <write>”",
    );
    student.press_named("Next");
    student.wait_for_text(".caption", "Who leads?");
    student.press_named("Paris");
    student.wait_for_text(".outcome", "The answer is: Another.");
    student.wait_for_text(".feed", "Paris steps down");
    student.wait_for("the step in the address", "return location.hash.endsWith('&step=3')");
    student.reload();
    student.wait_for_text(".caption .serif", "A new leader.");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_linked_story_is_text_and_every_question_is_asked() {
    let reader = Reader::on_desktop(LINK_FROM_0_2_0);
    reader.wait_for_text(".caption .serif", "<img src=x onerror=alert(1)>");
    assert_eq!(reader.count(".caption img"), 0);
    reader.press_named("One");
    reader.wait_for_text(".outcome", "Your prediction was right.");
    reader.wait_for_text(".caption", "Second question?");
    reader.press_named("Three");
    reader.wait_for_text(".outcome", "The answer is: Four.");
    reader.press_named("Start again");
    reader.wait_for_text(".caption", "First question?");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_invalid_linked_story_is_refused_with_the_reason() {
    let step =
        |link, caption: &str| json!({ "link": link, "at": 0, "highlight": [], "caption": caption });
    let story = |version, steps| link_to(&json!({ "v": version, "title": "", "steps": steps }));
    let reader = Reader::without_motion("cap/");
    for (link, reason) in [
        (story(1, vec![step("cap", &"x".repeat(5_000_000))]), "at most 50 steps and 32 KiB"),
        (story(1, vec![step("cap", "x"); 51]), "at most 50 steps and 32 KiB"),
        (story(1, vec![step("hol", "x")]), "a step opens the diagram \"hol\""),
        (story(1, vec![json!({ "link": 1 })]), "incomplete or damaged"),
        (story(1, vec![]), "the story has no step"),
        (story(3, vec![step("cap", "x")]), "a newer version"),
        (LINK_FROM_0_2_0[..LINK_FROM_0_2_0.len() - 9].to_owned(), "incomplete or damaged"),
    ] {
        // A change of the fragment alone would not load the page again.
        reader.open("about:blank");
        reader.open_page(&link);
        reader.wait_for_text(".notice", reason);
        assert!(!reader.is_shown(".byline"), "{reason}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_earlier_step_lists_its_objects_by_a_later_name() {
    let teacher = Reader::on_desktop(&format!("{RUN}#editor"));
    teacher.wait_for_text(".editor", "The story has no step yet.");
    teacher.add_step("One replica leads.");
    teacher.click(".cards summary");
    teacher.wait_for_text(".cards .choices", "Replica B");
    teacher.fill_editor_field(".editor", "Node B", "Paris");
    teacher.wait_for_text(".cards .choices", "Paris, leader");
    teacher.assert_no_errors("in the editor");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_deleted_or_replaced_draft_and_a_typed_caption_survive_a_reload() {
    let teacher = Reader::on_desktop(&format!("{RUN}#editor"));
    teacher.wait_for_text(".editor", "The story has no step yet.");
    teacher.add_step("My step.");
    teacher.click("[data-key=add-question]");
    teacher.fill_editor_field(".cards", "Question", "My question?");
    teacher.type_into(".capture textarea", "Not yet a step");
    let wait_for_field = |text: &str| {
        let fields =
            "[...document.querySelectorAll(':is(.editor, .capture) :is(input, textarea)')]";
        teacher.wait_for(text, &format!("return {fields}.some(it => it.value === {text:?})"));
    };
    for button in
        ["Delete the question", "Delete the step", "Delete the draft", "Start from a copy"]
    {
        // Only a diagram's own example can be copied.
        if button == "Start from a copy" {
            teacher.open_page("cap/");
            teacher.press_named("Share");
            teacher.wait_for_text("dialog", "Your own story");
            teacher.press_named("Make a story");
        }
        teacher.press_named(button);
        teacher.reload();
        wait_for_field("Not yet a step");
        teacher.press_named("Restore the previous draft");
        wait_for_field("My step.");
        wait_for_field("My question?");
    }
    teacher.assert_no_errors("with earlier drafts");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_preview_and_its_share_dialog_follow_an_edit() {
    let teacher = Reader::on_desktop(&format!("{RUN}#editor"));
    teacher.wait_for_text(".editor", "The story has no step yet.");
    teacher.add_step("Old");
    teacher.press_named("Preview the story");
    teacher.wait_for_text(".caption .serif", "Old");
    teacher.type_into(".cards textarea", " and new");
    teacher.wait_for_text(".caption .serif", "Old and new");
    teacher.press_named("Share");
    let link = teacher.exported_text("Link");
    let student = Reader::on_desktop(link.strip_prefix(site::url()).expect("a page of the site"));
    student.wait_for_text(".caption .serif", "Old and new");
}
