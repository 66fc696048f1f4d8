//! Share, Reload and Back keep the reader's place, and no guide, task or example discards their run.

use crate::reader::Reader;
use content::lessons;
use params::Link;
use suite::browser::{BrowserConfig, Screen, Theme, key};

const OPEN_TAB: &str = ".pane-tabs [aria-selected=true]";

impl Reader {
    /// Returns the first link of the Share dialog, of which the link parser must understand every key.
    pub(crate) fn shared_link(&self) -> String {
        self.press_named("Share");
        let link =
            self.wait_for("the link", "return document.querySelector('dialog .copy input')?.value");
        self.press(key::ESCAPE);
        let link = link.as_str().expect("a link");
        let (parsed, warnings) = Link::parse(link);
        let entry = lab::open::entry(&parsed.diagram).expect("a diagram");
        assert!(warnings.is_empty() && entry.open(&parsed).warnings().is_empty(), "{link}");
        link.to_owned()
    }

    /// Opens an address as its recipient does.
    pub(crate) fn open_anew(&self, address: &str) {
        self.open("about:blank");
        self.open(address);
        self.wait_for_figure();
    }

    fn wait_for_run(&self, hash: &str, state: &str) {
        self.wait_until(state, || self.run_hash() == hash);
    }

    /// Reloads the page, and waits until it has resumed the reader's visit.
    fn reload_visit(&self) {
        self.reload();
        self.wait_for_figure();
        self.wait_for("the tasks", "return document.querySelector('.try')");
    }

    fn wait_for_key(&self, pair: &str) {
        self.wait_until(pair, || self.address().contains(pair));
    }
}

fn phone(page: &str) -> Reader {
    let config = BrowserConfig::new(Screen::PHONE, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.open_page(page);
    reader
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_open_pane_survives_share_reload_and_back() {
    let reader = phone("partitions/");
    reader.wait_for("the tabs", &format!("return document.querySelector('{OPEN_TAB}')"));
    let last = reader.text(".pane-tabs button:last-child");
    reader.tap(".pane-tabs button:last-child");
    reader.wait_for_key("&tab=");
    reader.reload();
    reader.wait_for_text(OPEN_TAB, &last);
    reader.open_anew(&reader.shared_link());
    reader.wait_for_text(OPEN_TAB, &last);

    reader.click(".examples button:last-child");
    reader.run("history.back()", &[]);
    reader.wait_for_text(OPEN_TAB, &last);
    // Back has restored the position at the examples, where the picture covers the guide's button.
    reader.run("scrollTo(0, 0)", &[]);

    // The reader's tab returns after the guide.
    reader.press_named("Explain it in");
    reader.press_named("Step 5 of");
    reader.wait_for_text(".pin > .pane-tabs", &last);
    reader.tap(".pane-tabs button:first-child");
    reader.press(key::ESCAPE);
    reader.wait_for_text(".views [aria-selected=true]", &last);
    reader.assert_no_errors("after the guide");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_task_survives_share_reload_and_back_with_the_readers_changes() {
    let task = &lessons::of("cap").tasks[0];
    let reader = Reader::without_motion("cap/");
    reader.wait_for_text(".try", "tasks");
    reader.click(".try");
    reader.wait_for_text(".task", &task.goal);
    let start = reader.run_hash();
    reader.type_param("message loss", "1%");
    reader.wait_for_key("loss=1");
    let changed = reader.run_hash();
    let assert_resumed = || {
        reader.wait_for_text(".task", &task.goal);
        assert_eq!(reader.run_hash(), changed);
    };
    reader.reload();
    assert_resumed();
    reader.open_anew(&reader.shared_link());
    assert_resumed();
    reader.click(".examples button:last-child");
    assert!(!reader.is_shown(".task"));
    reader.run("history.back()", &[]);
    assert_resumed();

    reader.press_named("Reset all settings");
    assert_eq!(reader.run_hash(), start);
    reader.press_named("Leave the tasks");
    reader.wait_until("no task in the address", || !reader.address().contains("task="));
    reader.assert_no_errors("after the task");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_recipient_of_a_link_gets_the_senders_caption() {
    const CAPTION: &str = ".caption .words";
    let reader = Reader::without_motion("modes/");
    for (pair, change) in [
        ("caption=moment", &(|| reader.seek(1.2)) as &dyn Fn()),
        ("caption=view", &|| reader.press_named("Timeline")),
    ] {
        reader.open_page("modes/");
        reader.type_param("message loss", "1%");
        reader.wait_for_key("loss=1");
        let of_run = reader.text(CAPTION);
        change();
        reader.wait_for_key(pair);
        let caption = reader.text(CAPTION);
        assert_ne!(caption, of_run);
        reader.open_anew(&reader.shared_link());
        reader.wait_for_text(".try", "tasks");
        reader.wait_until(&caption, || reader.text(CAPTION) == caption);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn leaving_undo_and_back_restore_the_run_that_a_guide_a_task_or_an_example_has_replaced() {
    let reader = Reader::without_motion("cap/");
    reader.open_page("cap/");
    reader.wait_for_text(".try", "tasks");
    let opening = reader.run_hash();
    reader.press_named("consistent (CP)");
    let chosen = reader.run_hash();
    reader.type_param("latency", "120ms");
    let own = reader.run_hash();

    let example = &lessons::of("cap").examples[1].title;
    let undo = "document.body.dispatchEvent(new KeyboardEvent('keydown', \
                  { key: 'z', code: 'KeyZ', ctrlKey: true, bubbles: true }))";
    for (start, leave) in [
        ("Explain it in", "Whole diagram"),
        (&*reader.text(".try"), "Leave the tasks"),
        (example, "Whole diagram"),
    ] {
        for way in ["leaving", "Undo", "Back"] {
            reader.press_named(start);
            assert_ne!(reader.run_hash(), own, "{start}");
            match way {
                "Undo" => drop(reader.run(undo, &[])),
                "Back" => {
                    reader.wait_for("the new entry", "return /guide=|task=/.test(location.search)");
                    reader.run("history.back()", &[]);
                }
                _ => reader.press_named(leave),
            }
            reader.wait_for_run(&own, &format!("the reader's run after {start} and {way}"));
            assert!(reader.is_shown(".side > .headline") && !reader.is_shown(".task"), "{way}");
        }
    }

    // A reload keeps the very last change, Undo and the run to which the settings return.
    reader.type_param("latency", "90ms");
    let last = reader.run_hash();
    reader.reload_visit();
    assert_eq!(reader.run_hash(), last);
    reader.press_named("Reset all settings");
    assert_eq!(reader.run_hash(), opening);
    for hash in [last, own, chosen, opening] {
        reader.click(".undo-change");
        assert_eq!(reader.run_hash(), hash);
    }
    assert!(!reader.is_shown(".undo-change"));
    reader.assert_no_errors("after the detours");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_shared_run_its_open_answer_and_a_prediction_are_kept() {
    let reader = Reader::without_motion("cap/");
    reader.open_page("cap/?lat=120ms");
    reader.wait_for_text(".try", "tasks");
    reader.click(".headline .link");
    let answer =
        reader.wait_for("the answer", "return document.querySelector('.reason p')?.innerText");
    let link = reader.shared_link();
    reader.open_anew(&link);
    reader.wait_for_text(".reason", answer.as_str().expect("a text"));
    let shared = reader.run_hash();

    let steps = lessons::of("cap").first_example().steps();
    let asking = steps.iter().position(|step| step.question.is_some()).expect("a question");
    reader.press_named("Close");
    reader.press_named("Explain it in");
    reader.press_named(&format!("Step {} of", asking + 1));
    reader.click(".answers button");
    reader.wait_for_mark(asking + 2);
    let verdict = reader.text(".outcome");
    assert_ne!(verdict, "");
    reader.reload_visit();
    reader.wait_for_text(".outcome", &verdict);

    // The guide leads into the tasks, which end at the same run.
    reader.press_named(&format!("Step {} of", steps.len()));
    reader.press_named("Try it yourself");
    reader.press_named("Leave the tasks");
    assert_eq!(reader.run_hash(), shared);

    let example = &lessons::of("cap").examples[1];
    reader.press_named(&example.title);
    reader.press_named("Explore this example");
    reader.wait_for_step(&example.opening());
    reader.click(".undo-change");
    assert_eq!(reader.run_hash(), shared);
}
