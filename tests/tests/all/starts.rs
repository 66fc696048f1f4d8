//! A link starts from an example, and a permalink replays its run. `UPDATE=1` rewrites the diagrams'
//! lists of examples.

use catalogue::ENTRIES;
use content::lessons;
use figure::curves::grid;
use figure::image::SLICE;
use figure::{Change, Entry, Figure, NO_EXAMPLE, PlaybackState};
use machine::Time;
use params::{Kind, Link, Spec, Version};
use std::fmt::Write;
use std::{env, fs};
use suite::runs::{open, selected};

fn computed(link: &str) -> Figure {
    let mut figure = open(link);
    while figure.work(SLICE) {}
    figure
}

/// Returns the settings and the script of a link's run.
fn run_of(link: &str) -> String {
    Link { panes: String::new(), ..open(link).link(false) }.to_string()
}

fn warnings(link: &str) -> Vec<String> {
    let (parsed, figure) = (Link::parse(link).1, computed(link));
    parsed.iter().chain(figure.warnings()).map(|it| it.key.clone()).collect()
}

#[test]
fn generated_examples_are_those_of_the_lessons() {
    for Entry { id, .. } in ENTRIES {
        let mut text = format!(
            "// Generated from content/lessons/{id}.toml by `cargo xtask regenerate records`.\n&[\n"
        );
        for example in &lessons::of(id).examples {
            let (name, link, at) = (&example.id, &example.link, example.at.as_us());
            let view = example.opening().view;
            _ = writeln!(text, "    figure::Example::new({name:?}, {link:?}, {at}, {view:?}),");
        }
        text += "]\n";
        let path =
            format!("{}/../crates/diagrams/{id}/src/examples.in", env!("CARGO_MANIFEST_DIR"));
        let is_current = || fs::read_to_string(&path).is_ok_and(|it| it == text);
        if env::var_os("UPDATE").is_some() && !is_current() {
            fs::write(&path, &text).expect("a writable file");
        }
        assert!(is_current(), "{id}'s examples are outdated; run `cargo xtask regenerate records`");
    }
}

/// A permalink may name a start in place of its settings, so a released start must never change.
#[test]
fn every_start_is_pinned_and_keeps_its_settings_and_its_run() {
    let pinned = include_str!("../../compatibility/starts-0.10.0.tsv");
    for entry in ENTRIES {
        let permalink = format!("{}?v=2&example={}\t", entry.id, entry.examples[0].id);
        assert!(pinned.contains(&permalink), "{permalink} is not pinned");
    }
    for line in pinned.lines() {
        let [permalink, fingerprint, settings] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}");
        };
        assert_eq!(run_of(permalink), run_of(settings));
        let replayed = computed(permalink).fingerprint().map(|it| it.to_string());
        assert_eq!(replayed.as_deref(), Some(fingerprint), "{permalink}");
    }
}

#[test]
fn an_example_builds_on_no_other_example() {
    for example in ENTRIES.iter().flat_map(|entry| entry.examples) {
        let (link, _) = Link::parse(example.link);
        let has_none = link.example.as_deref().map_or(link.has_own_script(), |it| it == NO_EXAMPLE);
        assert!(has_none && link.version == Version::Typed, "{}", example.link);
        assert_ne!(example.id, NO_EXAMPLE);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_short_link_of_an_example_has_its_run_its_moment_and_its_view() {
    for entry in selected() {
        assert_eq!(entry.link_to(&entry.examples[0]).to_string(), entry.id);
        for example in entry.examples {
            let figure = entry.open(&entry.link_to(example));
            let opened = figure.opened();
            assert_eq!(figure.link(false), open(example.link).link(false), "{}", example.id);
            assert_eq!(opened.moment, Some(example.at.as_us()), "{}", example.id);
            assert_eq!((opened.view.as_deref(), figure.warnings()), (example.view, &[][..]));
        }
    }
}

fn stops(spec: &Spec) -> Vec<String> {
    let values = match spec.kind {
        Kind::Seed => Vec::new(),
        _ if grid::is_slider(spec) => grid::values(spec),
        _ => (spec.min..=spec.max).collect(),
    };
    values.into_iter().map(|value| spec.text(value)).collect()
}

/// Returns the page's start after a reader has moved one control.
fn after_control(entry: &Entry, id: &str, value: &str) -> Figure {
    let start = &entry.examples[0];
    let mut figure = computed(start.link);
    figure.seek(start.at);
    if let Some(link) = figure.subject_link(&format!("{id}={value}")) {
        return computed(&link.to_string());
    }
    let paused =
        PlaybackState { moment: start.at, intended_moment: start.at, ..PlaybackState::default() };
    let moment = figure.react(Change::Control(id, value), paused).moment;
    while figure.work(SLICE) {}
    figure.seek(moment.min(figure.end()));
    figure
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_key_is_the_move_of_its_control_and_the_permalink_replays_that_run() {
    for entry in selected() {
        let start = open(entry.id);
        let specs = entry.specs.iter().filter(|spec| entry.controls.contains(&spec.id));
        for spec in specs.filter(|spec| spec.applies(|id| start.param_value(id))) {
            let is_new = |value: &String| start.param_value(spec.id).as_ref() != Some(value);
            for value in stops(spec).into_iter().filter(is_new) {
                let link = format!("{}?{}={value}", entry.id, spec.id);
                let (typed, moved) = (computed(&link), after_control(entry, spec.id, &value));
                assert_eq!(typed.link(true), moved.link(true), "{link}");
                assert_eq!(typed.fingerprint(), moved.fingerprint(), "{link}");
                assert_eq!(typed.report().headline, moved.report().headline, "{link}");
                let shared = computed(&moved.permalink(true).to_string());
                assert_eq!(shared.link(true), moved.link(true), "{link}");
                assert_eq!(shared.fingerprint(), moved.fingerprint(), "{link}");
                assert!(shared.replay_warning().is_none(), "{link}");
            }
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_main_choice_has_a_short_permalink() {
    let mut long = Vec::new();
    for entry in selected() {
        let start = open(entry.id);
        let specs =
            entry.controls.iter().filter_map(|id| entry.specs.iter().find(|it| it.id == *id));
        let main =
            specs.clone().find(|it| it.applies(|id| start.param_value(id))).expect("a control");
        for value in stops(main) {
            let figure = after_control(entry, main.id, &value);
            let query = figure.permalink(true).query();
            let is_other = start.subject_link(&format!("{}={value}", main.id)).is_some();
            // Share encodes each comma.
            if !is_other && query.replace(',', "%2C").len() > 100 {
                long.push(format!("{}?{query}", entry.id));
            }
        }
    }
    assert_eq!(long, Vec::<String>::new());
}

#[test]
fn the_permalink_of_a_start_has_a_version_and_no_setting() {
    for entry in selected() {
        let (short, full) = (open(entry.id).short_link(false), open(entry.id).link(false));
        let named = format!("{}?v=2&example={}", entry.id, entry.examples[0].id);
        let expected = if named.len() < full.to_string().len() { named } else { full.to_string() };
        assert_eq!(short.to_string(), expected);
    }
    assert_eq!(open("cap?example=none").short_link(false).to_string(), "cap?v=2");
}

#[test]
fn a_permalink_stretches_nothing_and_can_clear_what_the_start_has() {
    let start = open("cap").link(false);
    assert_eq!(open("cap?v=2&example=three-replicas&lat=500ms").link(false).ev, start.ev);
    assert_ne!(open("cap?mode=cp&lat=500ms").link(false).ev, start.ev);
    assert_eq!(run_of("cap?v=2&mode=cp"), "cap?v=2&mode=cp");
    let cleared = open("modes?v=2&example=silence&ev=");
    assert_eq!(&*cleared.link(false).ev, "");
    assert_eq!(cleared.short_link(false).to_string(), "modes?v=2&example=silence&ev=");
}

#[test]
fn keys_for_the_display_never_change_the_run() {
    let figure = open("cap?panes=summary&t=1&names=A:Oslo&view=lanes");
    assert_eq!(open("cap").hash(), open("cap?panes=summary&t=1&names=A:Oslo").hash());
    let Link { moment, view, panes, .. } = figure.opened().clone();
    assert_eq!((moment, view.as_deref(), &*panes), (Some(1_000_000), Some("lanes"), "summary"));
    assert_eq!(open("cap?mode=cp&lat=500ms&t=1").now(), Time::s(1));
    assert_eq!(open("cap?play").opened().moment, None);
}

#[test]
fn the_order_of_the_keys_does_not_matter_and_a_typed_key_beats_a_derived_one() {
    let link = run_of("cap?mode=cp&lat=500ms&n=5&len=5s");
    assert_eq!(link, run_of("cap?len=5s&n=5&lat=500ms&mode=cp"));
    assert!(link.contains("len=5s"), "{link}");
    assert!(!run_of("cap?mode=cp&lat=500ms&n=5").contains("len=3s"));
    let p99 = |link| open(link).param_value("p99").expect("a parameter");
    assert_eq!(
        [p99("partitions?p50=100ms"), p99("partitions?p50=100ms&p99=220ms")],
        ["110ms", "220ms"]
    );
}

#[test]
fn a_link_with_its_own_script_has_no_example_unless_it_names_one() {
    assert_eq!(run_of("cap?ev="), "cap?v=2");
    assert_eq!(run_of("cap?mode=cp&ev=xA@1"), "cap?v=2&mode=cp&ev=xA@1");
    let named = open("cap?example=three-replicas&lat=500ms&ev=xA@1").link(false);
    let entry = open("cap").entry();
    assert_eq!(named, open(&entry.text_on_start("cap?lat=500ms&ev=xA@1")).link(false));
    assert!(named.ev == "xA@1" && named.to_string().contains("seed=732"), "{named}");
    assert_eq!(entry.text_on_start("cap?v=1&ev=xA@1"), "cap?v=1&ev=xA@1");
}

#[test]
fn another_subject_starts_from_its_first_example_or_from_none() {
    let example = |link| open(link).example().map(|it| it.id);
    assert_eq!(example("guardian?guard=own-term&lat=30ms"), Some("own-term"));
    assert_eq!(example("guardian?example=five-servers&guard=own-term"), Some("five-servers"));
    assert_eq!(example("layers?show=pbft"), Some("pbft"));
    assert_eq!(example("bivalence?protocol=ben-or"), Some("adversary"));
    assert_eq!(example("bivalence?proof=bricks"), None);
    assert_eq!(example("partitions?show=table"), Some("silence"));
    let link = open("guardian?panes=summary&names=A:Oslo").subject_link("guard=vote");
    assert_eq!(
        link.expect("a subject").to_string(),
        "guardian?guard=vote&names=A:Oslo&panes=summary"
    );
    assert_eq!(open("guardian").subject_link("guard=vote").expect("a subject").panes, "");
    assert_eq!(open("guardian").subject_link("guard=majority&lat=30ms"), None);
}

#[test]
fn only_typed_keys_give_warnings() {
    assert_eq!(warnings("cap?n=1"), [""; 0]);
    assert_eq!(warnings("cap?len=1s"), [""; 0]);
    assert_eq!(warnings("quorums?n=3"), [""; 0]);
    assert_eq!(warnings("cap?r=5"), ["r"]);
    assert_eq!(warnings("cap?los=2%&lat=slow&n=3&n=3"), ["los", "lat", "n"]);
    assert_eq!(warnings("cap?t=99"), ["t"]);
    assert_eq!(warnings("cap?example=stale"), ["example"]);
    assert_eq!(warnings("cap?v=1&example=three-replicas&len=1s"), ["example"]);
}

#[test]
fn a_key_that_schedules_a_fault_replaces_the_faults_of_its_kind_in_the_example() {
    let script = |link: &str| open(link).link(false).ev;
    assert_eq!(script("cap?part=none"), "ic1-1@0.95,ic2-0@1.25");
    assert!(!script("cap?part=none&lat=500ms&n=5").contains(['p', 'h']));
    assert!(!script("cap?part=middle").contains(['p', 'h']));
    assert!(!script("evidence?example=paused&pause=0").contains(['z', 'a']));
    assert_eq!(script("flp-triangle?example=crash&crashes=0"), "");
    assert_eq!(script("guardian?guard=vote&part=none"), "xB@0.8,xC@0.97,rB@0.98,rC@1.1");
    for (link, unchanged) in [
        ("cap?part=nowhere", "cap"),
        ("cap?v=2&example=three-replicas&part=none", "cap"),
        ("guardian?guard=vote&crash=0", "guardian?guard=vote"),
    ] {
        assert_eq!(script(link), script(unchanged), "{link}");
    }
    assert_eq!(script("cap?example=three-replicas&part=none&ev=pA@1"), "pA@1");
}

#[test]
fn no_example_keeps_a_partition_under_part_none() {
    for entry in selected() {
        for example in entry.examples.iter().filter(|it| it.run().has_own_script()) {
            let link = format!("{}?example={}&part=none", entry.id, example.id);
            let figure = open(&link);
            let spec = entry.specs.iter().find(|it| it.id == "part");
            if spec.is_some_and(|it| it.applies(|id| figure.param_value(id))) {
                let ev = figure.link(false).ev;
                assert!(ev.split(',').all(|code| !code.starts_with(['p', 'k', 'o'])), "{link}");
            }
        }
    }
}

#[test]
fn a_key_whose_job_the_script_does_is_refused() {
    assert_eq!(warnings("cap?rate=50&reads=10%&at=2s&for=1s"), ["rate", "reads", "at", "for"]);
    assert_eq!(warnings("guardian?guard=vote&down=1s"), ["down"]);
    assert_eq!(warnings("hol?burst=3&seed=1"), ["burst"]);
    for query in ["pace=rate&rate=50", "part=leader&for=1s", "example=none&rate=5", "down=1s"] {
        assert_eq!(warnings(&format!("cap?{query}")), [""; 0], "{query}");
    }
}

#[test]
fn a_link_of_a_later_release_is_refused() {
    let (link, warnings) = Link::parse("cap?v=3&mode=cp");
    assert_eq!(link.check_version(), Err(warnings[0].message.clone()));
    assert!(warnings[0].message.contains("newer release"), "{warnings:?}");
}

#[test]
fn a_checksum_covers_the_version_and_the_example() {
    let shared = computed("cap").permalink(false).to_string();
    assert!(Link::parse(&shared).0.fingerprint.is_some(), "{shared}");
    for (old, new) in [("v=2&", ""), ("three-replicas", "merkle"), ("v=2", "v=2&ev=")] {
        assert_eq!(Link::parse(&shared.replace(old, new)).0.fingerprint, None, "{new}");
    }
}

#[test]
fn a_phrase_acts_as_a_control_unless_the_figure_keeps_its_times() {
    let script = |keeps_times: bool| {
        let mut figure = computed("cap?mode=cp");
        if keeps_times {
            figure.keep_times();
        }
        figure.apply_phrase("lat=500ms").expect("a valid phrase");
        figure.link(false).ev
    };
    assert_eq!(script(false), open("cap?mode=cp&lat=500ms").link(false).ev);
    assert_eq!(script(true), open("cap").link(false).ev);
}
