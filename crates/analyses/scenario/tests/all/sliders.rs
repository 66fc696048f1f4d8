//! A figure whose link carries a scenario's text, while a reader changes its settings.

use crate::{compiled, replay};
use figure::curves::grid;
use figure::{Action, Figure, HistoryEventKind};
use params::{Link, ScenarioText};
use std::fs;
use std::path::Path;

const STALE: &str = "cap?nodes=2&r=1&w=1&stored=on; hold messages from A to B; \
                     Alice writes 2 at A; Bob reads at B; expect Bob reads 1; release";

const ELECTION: &str = "cap?mode=cp&n=3; A times out; until A leads; Alice writes 1 at A; \
                        Bob reads at A; expect Bob reads 1";

fn link_with_text(text: &str) -> String {
    scenario::with_text(&compiled(text).link, &text.replace("; ", "\n")).expect("a short link")
}

/// Opens a link as a module with the compiler does.
pub fn live(address: &str) -> Figure {
    let (link, _) = Link::parse(address);
    let entry = catalogue::ENTRIES.iter().find(|it| it.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    figure.follow_scenario(&link, scenario::performer);
    while figure.work(4_096) {}
    figure
}

pub fn opened(text: &str) -> Figure {
    live(&link_with_text(text))
}

/// Moves a control, and returns the sentences about another outcome than the author's.
#[track_caller]
pub fn moved(figure: &mut Figure, id: &str, value: &str) -> Option<String> {
    assert_eq!(figure.adjust(id, value).warning, None);
    while figure.work(4_096) {}
    figure.report().scenario.expect("a status").deviation
}

/// Returns the requests and then the faults, in order and without their times.
fn steps(figure: &Figure) -> [Vec<String>; 2] {
    let requests = figure.history().into_iter().filter(|it| it.kind == HistoryEventKind::Invoke);
    let request =
        |it: figure::HistoryEvent| format!("{} {:?} {} {:?}", it.process, it.f, it.key, it.value);
    // Messages have other numbers at other settings, and a role can fall to another server.
    let codes = figure.interventions().into_iter().map(|it| it.code[..1].to_owned());
    let faults = codes.filter(|code| !["d", "e", "l"].contains(&code.as_str()));
    [requests.map(request).collect(), faults.collect()]
}

/// Returns the scenarios of the editor, of the manual and of the folder `texts`.
pub fn all_texts() -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = |folder| {
        let mut paths: Vec<_> =
            fs::read_dir(root.join(folder)).unwrap().map(|it| it.unwrap().path()).collect();
        paths.sort();
        paths.into_iter().filter_map(|path| fs::read_to_string(path).ok())
    };
    let mut texts: Vec<_> = content::scenarios::all().map(|it| it.text.to_owned()).collect();
    for page in files("../../../docs") {
        let blocks = page.split("```scenario\n").skip(1);
        texts.extend(blocks.map(|it| it.split("```").next().unwrap().to_owned()));
    }
    texts.extend(files("tests/texts"));
    texts.sort();
    texts.dedup();
    texts
}

#[test]
fn every_scenario_keeps_its_story_at_seven_latencies() {
    let (mut stops, mut deviations) = (0, Vec::new());
    for text in all_texts() {
        let mut figure = opened(&text);
        let (link, original) = (figure.link(false), steps(&figure));
        let specs = figure.entry().specs.iter();
        let applies = |it: &&params::Spec| it.applies(|id| figure.param_value(id));
        let spec = specs.filter(applies).find(|it| ["lat", "scale"].contains(&it.id)).unwrap();
        let values = grid::values(spec);
        for value in (0..7).map(|stop| spec.text(values[stop * (values.len() - 1) / 6])) {
            let deviation = moved(&mut figure, spec.id, &value);
            let place = format!("{}={value} in\n{text}{deviation:?}", spec.id);
            // The author's own compiler decides independently whether the expectations hold.
            let mut lines: Vec<_> = text.lines().map(str::to_owned).collect();
            let first = lines.iter_mut().find(|it| !it.starts_with('#')).unwrap();
            let (mut changed, _) = Link::parse(first);
            changed.pairs.retain(|(key, _)| key != spec.id);
            changed.pairs.push((spec.id.to_owned(), value));
            *first = changed.to_string();
            let direct = scenario::compile(&lines.join("\n"), catalogue::ENTRIES);
            let holds = direct.as_ref().is_ok_and(|it| it.unmet().next().is_none());
            assert!(holds || deviation.is_some(), "{place}");
            assert!(!holds || deviation.is_none() || !text.contains("\nexpect"), "{place}");
            for (shown, original) in steps(&figure).iter().zip(&original) {
                assert!(original.starts_with(shown), "{place}\n{shown:?}\n{original:?}");
                assert!(direct.is_err() || shown == original, "{place}");
            }
            assert_eq!(figure.link(false).names, link.names, "{place}");
            assert_eq!(replay(&figure.link(false).to_string()).hash(), figure.hash(), "{place}");
            stops += 1;
            deviations.extend(deviation.map(|_| place));
        }
    }
    println!("{} of {stops} stops deviate:\n{}", deviations.len(), deviations.join("\n\n"));
    assert!(stops > 100 && deviations.len() * 20 <= stops);
}

#[test]
fn a_link_with_its_text_has_the_run_of_the_plain_link() {
    let (plain, with_text) = (compiled(STALE).link, link_with_text(STALE));
    assert!(with_text.starts_with(&format!("{plain}&scenario=")));
    assert_eq!(replay(&with_text).hash(), replay(&plain).hash());
    assert_eq!(opened(STALE).report().scenario, None);
    assert_eq!(live(&format!("{with_text}&lat=90ms")).link(false).ev, Link::parse(&plain).0.ev);
}

#[test]
fn a_false_expectation_about_a_decision_gives_the_actual_decision() {
    let adoption = content::scenarios::all().find(|it| it.id == "paxos-adoption").expect("a text");
    let commit = "layers?show=commit; A starts the transaction";
    let paxos = "flp-triangle?protocol=paxos&n=3";
    for (text, (id, value), sentence) in [
        (adoption.text.to_owned(), ("without", "adoption"), "Now C decides Y."),
        (format!("{commit}; expect B decides commit"), ("veto", "1"), "Now B decides to abort."),
        (commit.to_owned(), ("veto", "1"), "Now A decides to abort."),
        (
            format!("{commit}; wait 70ms; expect B decides commit"),
            ("lat", "50ms"),
            "Now B decides later.",
        ),
        (
            format!("{commit}; wait 30ms; expect no decision"),
            ("lat", "5ms"),
            "Now A decides to commit.",
        ),
        (
            format!("{paxos}; partition A B; A proposes X; expect B decides X"),
            ("n", "5"),
            "Now B does not decide.",
        ),
        (
            format!("{paxos}; partition A B; A proposes X; until B decides"),
            ("n", "5"),
            "B does not decide.",
        ),
    ] {
        let deviation = moved(&mut opened(&text), id, value).unwrap_or_default();
        assert!(deviation.ends_with(sentence), "{text}: {deviation}");
    }
}

#[test]
fn the_start_of_the_picture_follows_a_slider() {
    let text = ELECTION.replace("Bob reads at", "start the picture; Bob reads at");
    let mut figure = opened(&text);
    let before = figure.link(false).since;
    assert_eq!(moved(&mut figure, "lat", "100ms"), None);
    let direct = Link::parse(&compiled(&text.replace("n=3", "n=3&lat=100ms")).link).0.since;
    assert!(before.is_some() && direct > before);
    assert_eq!(figure.link(false).since, direct);
}

#[test]
fn a_false_expectation_gives_the_actual_outcome() {
    let mut figure = opened(&STALE.replace("stored=on", "stored=on&names=2:paid"));
    assert_eq!(moved(&mut figure, "lat", "500ms"), None);
    let deviation = moved(&mut figure, "r", "2");
    assert_eq!(deviation.as_deref(), Some("Now Bob has to wait, and then reads paid."));
    let mut figure = opened(
        "quorums?n=3&r=1&w=2&stored=on; hold messages from A to C; Alice writes paid at A; \
         Bob reads at C; expect Bob reads 1",
    );
    assert_eq!(moved(&mut figure, "r", "2").as_deref(), Some("Now Bob reads paid."));
}

#[test]
fn a_text_without_expectations_expects_its_original_outcomes() {
    let mut figure = opened("cap?n=3&r=1&w=2; C crashes; Alice writes 1 at A; wait 1s");
    assert_eq!(moved(&mut figure, "lat", "100ms"), None);
    let deviation = moved(&mut figure, "w", "3");
    assert_eq!(deviation.as_deref(), Some("Now Alice's write of 1 is not confirmed."));
}

#[test]
fn an_impossible_statement_ends_the_run() {
    let mut figure = opened(&ELECTION.replace("A times out", "B crashes; A times out"));
    let deviation = moved(&mut figure, "loss", "100%");
    assert_eq!(deviation.as_deref(), Some("A does not become the leader. The story stops there."));
    assert_eq!(figure.interventions().len(), 2);
    assert_eq!(moved(&mut figure, "loss", "0%"), None);

    let mut figure = opened("cap?n=5&mode=cp; A times out; Alice writes 1 at A; Bob reads at E");
    let deviation = moved(&mut figure, "n", "3").expect("a sentence");
    assert_eq!(deviation, "The next step needs more servers. The story stops there.");
    assert_eq!(steps(&figure)[0].len(), 1);
}

#[test]
fn paxos_is_shown_up_to_the_statement_that_exceeds_its_time_limit() {
    let mut figure =
        opened("flp-triangle?protocol=paxos&n=3; A proposes X; wait 59s; B proposes Y");
    let deviation = moved(&mut figure, "lat", "200ms");
    let expected = "The next step would take too long. The story stops there.";
    assert_eq!(deviation.as_deref(), Some(expected));
    assert_eq!(figure.interventions().len(), 1);
    assert_eq!(figure.conclusion(figure.end()), "Every running process has decided X.");
}

#[test]
fn the_election_timeout_follows_the_latency_until_the_reader_sets_it() {
    let mut figure = opened(ELECTION);
    let original = figure.link(true);
    assert_eq!(moved(&mut figure, "lat", "200ms"), None);
    assert_eq!(figure.param_value("et").as_deref(), Some("1s"));
    let mut shared = live(&figure.link(false).to_string());
    moved(&mut shared, "lat", "100ms");
    assert_eq!(shared.param_value("et").as_deref(), Some("500ms"));
    moved(&mut figure, "lat", "20ms");
    assert_eq!(figure.link(false), Link { moment: None, ..original });
    moved(&mut figure, "et", "700ms");
    moved(&mut figure, "lat", "200ms");
    for mut figure in [live(&figure.link(false).to_string()), figure] {
        moved(&mut figure, "lat", "100ms");
        assert_eq!(figure.param_value("et").as_deref(), Some("700ms"));
    }
}

#[test]
fn a_first_line_keeps_its_automatic_election_timeout() {
    let mut figure = opened(
        "cap?mode=cp&n=3&et=auto; A times out; Alice writes 1 at A; Bob reads at B; expect Bob reads 1",
    );
    assert_eq!(moved(&mut figure, "lat", "300ms"), None);
    assert_eq!(figure.param_value("et").as_deref(), Some("auto"));
}

#[test]
fn the_playhead_follows_show() {
    let text = STALE.replace("release", "show; release");
    let mut figure = opened(&text);
    let moment = figure.adjust("lat", "300ms").moment.map(machine::Time::as_us);
    assert_eq!(moment, crate::link(&text.replace("r=1", "r=1&lat=300ms")).moment);
}

#[test]
fn a_click_ends_the_scenario_and_the_earlier_link_brings_it_back() {
    let mut figure = opened(STALE);
    let set = Action::Set("lat=300ms&r=2".to_owned());
    assert_eq!(figure.apply_action(&set), Ok(()));
    let (before, status) = (figure.link(false), figure.report().scenario);
    assert_eq!(figure.apply_action(&Action::Intervene("xB".to_owned())), Ok(()));
    assert_eq!((figure.link(false).scenario, figure.report().scenario), (None, None));
    let mut undone = live(&before.to_string());
    undone.check_scenario();
    assert!(status.as_ref().is_some_and(|it| it.deviation.is_some()));
    assert_eq!(undone.report().scenario, status);
}

#[test]
fn both_runs_of_a_pair_are_performed_again() {
    let other = STALE.replace("Alice writes 2 at A; ", "");
    let mut figure = opened(STALE);
    figure.pair_with(opened(&other), "Bob", "With a write|Without");
    assert_eq!(moved(&mut figure, "lat", "300ms"), None);
    for (run, text) in [(&figure, STALE), (figure.partner().unwrap(), &other)] {
        assert_eq!(run.link(false).ev, crate::link(&text.replace("r=1", "r=1&lat=300ms")).ev);
    }
    assert!(moved(&mut figure, "r", "2").expect("sentences").starts_with("With a write: Now Bob"));
    let first = link_with_text(STALE);
    assert!(figure::second_link(&first, "&r=2").contains("&scenario="));
    assert!(!figure::second_link(&first, "&ev=xA@0.1").contains("scenario"));
}

#[test]
fn a_damaged_text_gives_a_warning_and_the_run_of_the_link() {
    let (plain, whole) = (compiled(STALE).link, link_with_text(STALE));
    let carrying = |text: &str| {
        let scenario = Some(ScenarioText::new(text.to_owned()));
        Link { scenario, ..Link::parse(&plain).0 }.to_string()
    };
    let oversized = carrying(&format!("cap\n{}", "wait 1ms\n".repeat(8_000)));
    let cut = whole[..whole.len() - 8].to_owned();
    for address in [cut, oversized, carrying("quorums\nAl reads"), carrying("cap\nAl dances")] {
        let mut figure = live(&address);
        let warnings = [&Link::parse(&address).1, figure.warnings()].concat();
        assert_eq!(warnings, [ScenarioText::damage_warning()], "{address}");
        assert_eq!((figure.link(false).scenario, figure.hash()), (None, replay(&plain).hash()));
    }
    let mut figure = live(&carrying("cap\nheal"));
    assert_eq!(figure.adjust("lat", "30ms").warning, Some(ScenarioText::damage_warning()));
    assert_eq!(figure.param_value("lat").as_deref(), Some("30ms"));
}
