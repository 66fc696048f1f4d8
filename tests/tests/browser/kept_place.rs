//! Share, Reload and Back keep the reader's place: the pane's tab, the task and the caption.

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
    let first = reader
        .wait_for("the tabs", &format!("return document.querySelector('{OPEN_TAB}')?.textContent"));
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

    // The page's own tab returns after the guide.
    reader.press_named("Explain it in");
    reader.press_named("Step 5 of");
    reader.wait_for_text(".pin > .pane-tabs", &last);
    reader.tap(".pane-tabs button:last-child");
    reader.wait_for_text(OPEN_TAB, &last);
    reader.press(key::ESCAPE);
    reader.wait_for_text(".views [aria-selected=true]", first.as_str().expect("a label"));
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
