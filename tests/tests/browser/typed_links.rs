//! A link without a version starts from an example, and its keys act as a reader's controls do.

use crate::reader::{Reader, strings};
use content::lessons;
use params::Link;
use serde_json::{Value, json};
use suite::runs::{self, native_hash};

/// The longest query that Share may write after a change of a page's main choice.
const QUERY_LENGTH_MAX: usize = 100;

/// The diagrams in which each choice of a subject is tried.
const WITH_SUBJECTS: [&str; 5] = ["guardian", "modes", "layers", "pacelc", "bivalence"];

/// Lists the stops of a parameter's control: all other options of a choice, the other state of a
/// switch, or two positions of a slider. A hidden control has none.
const STOPS: &str = "const row = document.querySelector(`.row[data-see='control:${arguments[0]}']`);
    if (!row || row.hidden) return [];
    const range = row.querySelector('[type=range]');
    if (range) {
      const at = share => String(Math.round(Number(range.min) + share * (range.max - range.min)));
      return [at(0.25), at(0.75)].filter(it => it !== range.value);
    }
    const options = row.querySelectorAll('option:not(:checked), [type=radio]:not(:checked), [type=checkbox]');
    return [...options].map(it => it.value)";

/// Moves a parameter's control to one of its stops.
const MOVE: &str = "const row = document.querySelector(`.row[data-see='control:${arguments[0]}']`);
    const field = row.querySelector('select, [type=range]');
    if (!field) return [...row.querySelectorAll('input')].find(it => it.value === arguments[1]).click();
    field.value = arguments[1];
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }))";

impl Reader {
    /// Opens a diagram's page, and waits until it shows its start.
    fn open_start(&self, id: &str) {
        self.open_page(&format!("{id}/"));
        self.wait_for_step(&lessons::of(id).first_example().opening());
    }

    /// Returns the stops of a control on the page that is open.
    fn stops_of(&self, key: &str) -> Vec<String> {
        strings(&self.run(STOPS, &[json!(key)]))
    }

    fn move_control(&self, key: &str, stop: &str) {
        self.run(MOVE, &[json!(key), json!(stop)]);
        self.wait_for_frames();
    }

    fn link_and_hash(&self) -> Value {
        self.ask_player("[player.link(false), player.hash()]")
    }

    /// Asserts that `ID/?key=value` opens the run that a reader gets by moving that control.
    fn assert_link_acts_as_control(&self, id: &str, key: &str, stop: &str) {
        self.open_start(id);
        self.move_control(key, stop);
        let moved = self.link_and_hash();
        let value = self.ask_player(&format!("encodeURIComponent(player.value('{key}'))"));
        let page = format!("{id}/?{key}={}", value.as_str().expect("a value"));
        assert_eq!(self.console_errors(), [""; 0], "after moving to {page}");
        self.open_page(&page);
        assert_eq!(self.link_and_hash(), moved, "{page}");
        assert_eq!(moved[1], native_hash(&page), "{page}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_opens_its_start_for_any_key_of_the_display() {
    let reader = Reader::without_motion("cap/");
    let opening = lessons::of("cap").first_example().opening();
    reader.open_start("cap");
    let hash = reader.run_hash();
    assert_eq!(hash, native_hash("cap"));
    let shared = Link::parse(&reader.shared_link()).0;
    assert_eq!(shared.example.as_deref(), Some(lessons::of("cap").first_example().id.as_str()));
    assert!(reader.address().ends_with("/cap/"), "{}", reader.address());

    reader.open_page("cap/?panes=summary");
    reader.wait_for_step(&opening);
    reader.wait_for_text(".guide-me", "Explain it in");
    assert_eq!(reader.run_hash(), hash);
    assert_eq!(reader.ask_player("player.link(false).includes('&panes=summary')"), true);
    reader.assert_link_acts_as_control("cap", "mode", "cp");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_opens_the_example_that_it_names() {
    let reader = Reader::without_motion("cap/");
    for entry in sampling::cases(runs::selected(), 3) {
        let example = lessons::of(entry.id).examples.last().expect("an example");
        let page = format!("{}/?example={}", entry.id, example.id);
        reader.open_page(&page);
        reader.wait_for_step(&example.opening());
        reader.wait_for_text(".examples [aria-current=true]", &example.title);
        // The address becomes a permalink, which a reload opens at the same moment.
        reader.wait_for("a permalink", "return location.search.startsWith('?v=2')");
        reader.reload();
        reader.wait_for_figure();
        reader.wait_for_step(&example.opening());
        assert_eq!(reader.run_hash(), native_hash(&page), "{page}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_key_acts_as_its_visible_control() {
    let reader = Reader::without_motion("cap/");
    for entry in runs::selected() {
        reader.open_start(entry.id);
        let keys = entry.controls.iter().filter(|key| !entry.subjects.contains(key));
        let moves = keys.flat_map(|key| reader.stops_of(key).into_iter().map(move |it| (key, it)));
        for (key, stop) in sampling::cases(moves.collect::<Vec<_>>(), 2) {
            reader.assert_link_acts_as_control(entry.id, key, &stop);
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_key_acts_as_each_choice_of_a_subject() {
    let reader = Reader::without_motion("cap/");
    for entry in runs::selected().into_iter().filter(|it| WITH_SUBJECTS.contains(&it.id)) {
        reader.open_start(entry.id);
        let stops = |key| reader.stops_of(key).into_iter().map(move |stop| (key, stop));
        let moves: Vec<_> = entry.subjects.iter().copied().flat_map(stops).collect();
        assert!(!moves.is_empty(), "{} offers no subject", entry.id);
        for (key, stop) in moves {
            reader.assert_link_acts_as_control(entry.id, key, &stop);
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn share_writes_a_short_query_after_a_change_of_the_main_choice() {
    let reader = Reader::without_motion("cap/");
    let mut long = Vec::new();
    for entry in runs::selected() {
        reader.open_start(entry.id);
        let start = runs::open(entry.id);
        let main = entry.controls.iter().find(|key| !reader.stops_of(key).is_empty());
        let Some(key) = main else { continue };
        for stop in reader.stops_of(key) {
            if start.subject_link(&format!("{key}={stop}")).is_some() {
                continue;
            }
            reader.open_start(entry.id);
            reader.move_control(key, &stop);
            // The link gains its fingerprint once the run is computed.
            let hash = reader.run_hash();
            let link = reader.shared_link();
            assert_eq!(native_hash(&link), hash, "{link}");
            let (_, query) = link.split_once('?').expect("a query");
            assert!(query.starts_with("v=2") && query.contains("&fp="), "{link}");
            long.extend((query.len() > QUERY_LENGTH_MAX).then_some(link));
        }
    }
    assert_eq!(long, [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_of_a_later_release_is_refused_with_a_message() {
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}cap/?v=3&mode=cp", suite::site::url()));
    reader.wait_for_text(".failed", "needs a newer release of Bivalent. You can");
    assert!(reader.address().ends_with("?v=3&mode=cp"), "{}", reader.address());
    reader.open(&format!("{}cap/?v&mode=cp", suite::site::url()));
    reader.wait_for_text(".failed", "an empty or unknown version");
}
