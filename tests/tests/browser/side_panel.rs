//! The side panel of a diagram's page: the result, the line "Try" and the network's sliders.

use crate::reader::Reader;
use content::lessons;
use serde_json::json;
use suite::browser::key;

impl Reader {
    /// Returns the change that the line "Try" offers, once it differs from `earlier`.
    fn wait_for_offer(&self, earlier: &str) -> String {
        let offer = "document.querySelector('.invitation:not([hidden]) button')?.textContent";
        let script = format!("return {offer} && {offer} !== {}", json!(earlier));
        self.wait_for("an offer", &script);
        self.run(&format!("return {offer}"), &[]).as_str().expect("a text").to_owned()
    }

    fn accept_offer_by_keyboard(&self) {
        self.run("document.querySelector('.invitation button').focus()", &[]);
        self.press(key::ENTER);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_page_opens_with_its_invitation_which_changes_the_run_until_it_is_undone() {
    let reader = Reader::without_motion("cap/");
    let mut heights = Vec::new();
    for entry in catalogue::ENTRIES {
        reader.open_page(&format!("{}/", entry.id));
        let first = reader.wait_for_offer("");
        assert_eq!(first, lessons::of(entry.id).invitation.as_ref().expect(entry.id).text);
        heights.push(reader.run("return document.querySelector('.headline').offsetHeight", &[]));
        let link = "return location.search";
        let start = reader.run(link, &[]);
        reader.accept_offer_by_keyboard();
        reader.wait_for_offer(&first);
        reader.wait_until("another link", || reader.run(link, &[]) != start);
        assert_eq!(reader.count(".invitation button:focus"), 1, "{}", entry.id);
        assert!(!reader.is_shown(".invitation-ring"), "{}", entry.id);
        reader.press_named("Undo");
        reader.wait_for_text(".say", "undone");
        reader.assert_no_errors(entry.id);
    }
    heights.dedup();
    assert_eq!(heights.len(), 1, "{heights:?}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_line_skips_what_the_reader_has_done_and_ends_with_a_task() {
    let reader = Reader::without_motion("cap/");
    reader.open_page("cap/");
    let mut offers = vec![reader.wait_for_offer("")];
    reader.wait_until("the ring", || reader.is_shown(".invitation-ring"));
    reader.type_param("latency", "60ms");
    let is_explained =
        "return document.querySelector('.summary').dataset.aside?.includes('arrive')";
    reader.wait_for("the effect of the latency", is_explained);
    while let Some(last) = offers.last().filter(|it| *it != "Solve a task").cloned() {
        assert!(offers.len() < 12, "{offers:?}");
        reader.accept_offer_by_keyboard();
        offers.push(reader.wait_for_offer(&last));
    }
    let has = |text: &str| offers.iter().any(|it| it == text);
    assert!(has("Lose some messages") && !has("Raise the latency"), "{offers:?}");
    reader.accept_offer_by_keyboard();
    reader.wait_until("a task", || reader.is_shown(".task"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_accepted_offer_plays_to_its_result_and_the_guide_has_no_such_line() {
    let reader = Reader::on_desktop("cap/");
    reader.open_page("cap/");
    reader.wait_for_offer("");
    reader.wait_for_text(".headline", "A read was stale");
    reader.accept_offer_by_keyboard();
    reader.wait_for_text(".play", "Pause");
    reader.wait_for_text(".play", "Play");
    assert!(!reader.text(".headline").contains("A read was stale"));
    reader.press_named("Explain it in");
    reader.wait_until("no offer", || !reader.is_shown(".invitation"));
    reader.press_named("Whole diagram");
    reader.wait_until("an offer", || reader.is_shown(".side .invitation"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_quorum_ends_at_the_number_of_replicas() {
    let reader = Reader::without_motion("quorums/");
    reader.open_page("quorums/");
    for replicas in ["3", "7"] {
        reader.type_param("replicas N", replicas);
        let end = "document.querySelector('[data-see=\"control:r\"] [type=range]').max";
        reader.wait_for("the slider's end", &format!("return {end} === '{replicas}'"));
    }
}
