//! A shared link holds the whole figure, and its fingerprint follows the run.

use crate::lessons;
use catalogue::ENTRIES;
use figure::Action;
use figure::Figure;
use machine::Time;
use params::Link;

fn finished(mut figure: Figure) -> Figure {
    while figure.work(10_000) {}
    figure
}

fn computed(link: &str) -> Figure {
    let (link, warnings) = Link::parse_stored(link);
    assert_eq!(warnings, []);
    finished(ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram").open(&link))
}

fn assert_link_reproduces(figure: &Figure) {
    let link = figure.permalink(true).to_string();
    assert!(link.contains("&fp=") && figure.fits_in_link(), "{link}");
    let reopened = computed(&link);
    assert_eq!(
        (reopened.fingerprint(), reopened.replay_warning()),
        (figure.fingerprint(), None),
        "{link}"
    );
}

#[test]
fn the_link_of_every_example_reproduces_its_figure() {
    for entry in ENTRIES {
        for example in &lessons::of(entry.id).examples {
            assert_link_reproduces(&computed(&format!("{}?{}", entry.id, example.query())));
        }
    }
}

#[test]
fn a_link_holds_fifteen_pasted_regions() {
    let time = |from: u32, to: u32| format!("{}.125", 10 + from * 17 + to * 3);
    let region = |index: u32| {
        let times =
            (0..index).map(|other| format!(",{}/{}", time(other, index), time(index, other)));
        format!("Zone_{index}_%26_Ü:{}{}", time(index, index), times.collect::<String>())
    };
    let keys = format!("net=own&rtt={}", (0..15).map(region).collect::<Vec<_>>().join(","));
    for id in ["latency", "pacelc", "frontier"] {
        let mut figure = computed(id);
        let default_fingerprint = figure.fingerprint();
        assert_eq!(figure.apply_action(&Action::Set(keys.clone())), Ok(()), "{id}");
        figure.set_param("from", "zone-14-Ü").expect("the last region");
        let figure = finished(figure);
        assert_ne!(figure.fingerprint(), default_fingerprint, "{id}");
        assert_link_reproduces(&figure);
    }
}

#[test]
fn an_intervention_changes_the_fingerprint_and_undoing_it_restores_it() {
    let mut figure = computed("cap?len=20s");
    let before = figure.fingerprint();
    figure.seek(Time::s(15));
    figure.apply_action(&Action::Intervene("xA".to_owned())).expect("a crash");
    let mut figure = finished(figure);
    assert_ne!(figure.fingerprint(), before);
    assert_link_reproduces(&figure);
    figure.remove_intervention(0);
    assert_eq!(finished(figure).fingerprint(), before);
}

#[test]
fn changing_a_shared_run_causes_no_replay_warning() {
    let link = computed("cap").permalink(false);
    let mut figure = catalogue::cap::ENTRY.open(&link);
    figure.set_param("seed", "8").expect("a seed");
    assert_eq!(finished(figure).replay_warning(), None);
}

#[test]
fn settings_that_do_not_fit_in_a_link_are_detected() {
    let mut figure = computed("layers");
    let _ = figure.set_param("find", &"x".repeat(70_000));
    assert!(!figure.fits_in_link());
}
