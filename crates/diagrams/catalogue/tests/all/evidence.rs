//! The `evidence` diagram agrees with the literature.

use crate::agreeing_texts::{after_change, picture};
use crate::first_screen::{SIZES, draw};
use crate::helpers::{achieved, amount, labels, run, violated};
use crate::lessons;
use machine::Time;
use scene::Target;

const PAUSE: &str =
    "pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,pA@0.8,zA@0.8,ic3-1@2.3,ic1-0@2.5,aA@2.8";

/// Returns the link of an example without its panes, so that it ends with its interventions.
fn example_link(id: &str) -> String {
    let example = lessons::of(catalogue::evidence::ENTRY.id).example(id).expect(id);
    params::Link { panes: String::new(), ..crate::helpers::open(&example.link).link(false) }
        .to_string()
}

#[test]
fn a_late_write_is_accepted_despite_a_running_clock_unless_it_is_fenced() {
    let link = example_link("paused-holder");
    assert!(link.contains("clock=monotonic"));
    let mut figure = run(&link);
    assert_eq!(violated(&figure), ["in-time", "one-holder", "ascending", "available"]);
    let late = labels(&mut figure, "lifecycle", "late");
    let is_one_write = |it: &String| it.starts_with("A write was stored") && *it == late[0];
    assert!(!late.is_empty() && late.iter().all(is_one_write), "{late:?}");

    assert_eq!(example_link("fenced-write"), link.replace("?v=2&", "?v=2&check=storage&"));
    let figure = run(&example_link("fenced-write"));
    assert_eq!(violated(&figure), ["one-holder", "available"]);
    assert_eq!(amount(&figure, "fenced") as u32, 1);

    let unpaused = run(&link.replace("pause=2s&", ""));
    assert_eq!(violated(&unpaused), [""; 0]);
}

#[test]
fn the_scheduled_pause_equals_a_manual_pause_and_is_harmful_only_if_it_outlasts_the_lease() {
    let link = example_link("paused-holder");
    let manual = link.replace("pause=2s&", "").replace(",ic3-1@2", ",zA@0.8,ic3-1@2,aA@2.8");
    assert_eq!(run(&link).report().headline, run(&manual).report().headline);
    for (settings, late) in [("pause=2s", 1), ("pause=500ms", 0), ("pause=2s&lease=3s", 0)] {
        let figure = run(&link.replace("pause=2s", settings));
        assert_eq!(amount(&figure, "late") as u32, late, "{settings}");
    }
}

#[test]
fn a_running_clock_prevents_the_stale_read_that_a_stopped_clock_allows() {
    assert_eq!(
        example_link("monotonic"),
        example_link("paused").replace("?v=2&", "?v=2&clock=monotonic&")
    );
    let [stopped, running] = ["paused", "monotonic"].map(|id| violated(&run(&example_link(id))));
    assert_eq!(stopped, ["in-time", "linearizable", "one-holder"]);
    assert_eq!(running, ["one-holder", "available"]);
}

/// The pause starts at a different point of the renewal cycle for each seed.
#[test]
fn under_random_pauses_a_running_clock_protects_reads_and_only_fencing_protects_writes() {
    let failures = |settings: &str, verdict| {
        let fails = |seed: &u64| {
            let pause = 500 + 13 * seed;
            let [pause, resume] = [pause, pause + 900 + 20 * seed].map(|ms| ms as f64 / 1e3);
            let link = format!(
                "evidence?{settings}&drift=1%&timeout=3s&len=4s&seed={seed}&ev=zA@{pause},aA@{resume}"
            );
            violated(&run(&link)).contains(&verdict)
        };
        (0..40).filter(fails).count()
    };
    assert!(failures("reads=100%", "in-time") > 20);
    assert_eq!(failures("reads=100%&clock=monotonic", "in-time"), 0);
    assert!(failures("clock=monotonic&buffer=100ms", "linearizable") > 5);
    assert_eq!(failures("clock=monotonic&buffer=100ms&check=storage", "linearizable"), 0);
}

#[test]
fn verdicts_wait_until_the_run_has_tested_them() {
    let mut figure = run(&example_link("fenced-write"));
    let mut waiting = |ms| {
        figure.seek(Time::ms(ms));
        let verdicts = figure.report().verdicts.into_iter().filter(|verdict| verdict.waiting);
        let own = ["in-time", "one-holder", "ascending"];
        verdicts.map(|verdict| verdict.id).filter(|id| own.contains(id)).collect::<Vec<_>>()
    };
    assert_eq!(waiting(10), ["in-time", "one-holder", "ascending"]);
    assert_eq!(waiting(500), ["ascending"]);
    assert_eq!(waiting(2_200), [""; 0]);
}

#[test]
fn a_paused_leader_reads_on_an_expired_lease_unless_a_majority_checks() {
    let figure = run(&format!("evidence?check=leader&{PAUSE}"));
    assert_eq!(violated(&figure), ["in-time", "linearizable", "one-holder"]);
    let mut figure = run(&format!("evidence?check=majority&panes=summary&{PAUSE}"));
    assert!(violated(&figure).iter().all(|id| *id == "available"));
    assert_eq!(labels(&mut figure, "lifecycle", "superseded"), ["Votes for A, term 1, superseded"]);
}

#[test]
fn a_leader_lease_is_never_used_late_within_the_drift_that_is_assumed() {
    let late = |rho: u32| {
        let is_late = |seed: &u64| {
            let faults = "drift=20%&part=leader&loss=5%&crash=20&reads=90%&len=5s";
            let figure = run(&format!(
                "evidence?check=leader&rho={rho}%&n={}&{faults}&seed={seed}",
                3 + seed % 3
            ));
            violated(&figure).iter().any(|id| *id != "available")
        };
        (0..100).filter(is_late).count()
    };
    assert_eq!(late(20), 0);
    assert!(late(1) > 10);
}

#[test]
fn drift_gives_two_holders_just_beyond_the_bound_and_not_at_it() {
    let with_drift =
        |drift| run(&format!("evidence?drift={drift}%&lat=1ms&lease=5s&len=12s&ev=kAD@1"));
    assert!(achieved(&with_drift("1.1"), "drift"));
    assert!(!violated(&with_drift("1")).contains(&"one-holder"));
}

#[test]
fn a_lease_can_be_revoked_manually_and_a_late_read_reports_missed_writes() {
    let mut figure = run("evidence?len=2s&panes=summary&ev=iD-0@0.8");
    assert_eq!(labels(&mut figure, "lifecycle", "revoked"), ["Lease of A, token 1, revoked"]);
    let description = figure.describe(&Target::parse("lease:0")).expect("the lease");
    assert!(
        description.contains("granted by D") && description.contains("is transferable"),
        "{description}"
    );
    let why = run(&format!("evidence?{PAUSE}")).report().verdicts.remove(0).explanation;
    assert!(why.ends_with("that this action ignored: 1."), "{why}");
}

#[test]
fn an_impossible_lease_and_an_out_of_range_drift_cause_warnings() {
    for (query, key, expected) in [
        ("lease=1s&renew=2s", "renew", "could expire before it is renewed"),
        ("drift=99%", "drift", "90"),
    ] {
        let figure = run(&format!("evidence?len=1s&{query}"));
        let [warning] = figure.warnings() else { panic!("{query}: {:?}", figure.warnings()) };
        assert!(warning.key == key && warning.message.contains(expected), "{warning:?}");
    }
}

#[test]
fn each_check_says_what_it_does_to_a_late_write() {
    let checked_by =
        |check| after_change("evidence", "check", check).report().caption.expect(check);
    assert!(checked_by("storage").contains("The storage rejects"));
    assert!(checked_by("majority").contains("would reject a leader from an old term"));
    assert!(checked_by("leader").contains("answers reads alone"));
}

#[test]
fn each_lease_is_in_the_box_of_its_state_and_the_text_alternative_agrees() {
    for (example, ms, lease, stage) in [
        ("paused-holder", 500, 0, "active"),
        ("paused-holder", 1_650, 0, "expiring"),
        ("paused-holder", 3_400, 0, "expired"),
        ("paused-holder", 3_400, 1, "active"),
        ("revoked", 1_300, 0, "revoked"),
        ("leader", 2_900, 0, "expired"),
        ("votes", 1_200, 0, "active"),
        ("votes", 2_950, 0, "superseded"),
    ] {
        let mut figure = run(&example_link(example));
        figure.seek(Time::ms(ms));
        figure.set_panes("summary").expect("the pane");
        for size in SIZES {
            let hits = draw(&mut figure, 0, size).hits;
            let [state, card] = [format!("stage:{stage}"), format!("lease:{lease}")]
                .map(|id| hits.iter().find(|hit| hit.target.as_str() == id).expect(&id).rect);
            assert!(state.covers(card), "{example} at {ms} ms: {stage}");
        }
        assert_eq!(figure.text_alternative().rows[lease].last().expect("a state"), stage);
    }
}

#[test]
fn the_timeline_shows_the_schedule_in_advance_but_no_outcome() {
    for example in ["paused-holder", "fenced-write"] {
        let mut figure = run(&example_link(example));
        figure.seek(Time::ms(100));
        let start = picture(&mut figure, "lifecycle");
        assert!(start.contains("A will be paused") && !start.contains("x = "), "{start}");
        figure.seek(Time::ms(2_700));
        let hits = draw(&mut figure, 0, SIZES[0]).hits;
        assert!(hits.iter().all(|hit| !["late", "fenced"].contains(&hit.symbol)), "{example}");
    }
}

#[test]
fn no_lease_is_drawn_as_active_while_no_holder_relies_on_it() {
    let mut figure = run(&format!("{}&lat=500ms", example_link("paused-holder")));
    for ms in (600..4_000).step_by(400) {
        figure.seek(Time::ms(ms));
        let symbols: Vec<_> =
            draw(&mut figure, 0, SIZES[0]).hits.iter().map(|hit| hit.symbol).collect();
        assert!(symbols.contains(&"made") && !symbols.contains(&"active"), "{ms} ms: {symbols:?}");
    }
}

#[test]
fn a_short_pause_or_crash_is_named() {
    for (events, name) in [("zA@1,aA@1.05", "paused for 50"), ("xA@1,rA@1.05", "crashed for 50")] {
        let mut figure = run(&format!("evidence?pace=manual&len=3s&ev={events}"));
        assert!(picture(&mut figure, "lifecycle").contains(name), "{name}");
    }
}

#[test]
fn the_timeline_shows_the_renewals_and_always_the_paused_replica() {
    let texts = picture(&mut crate::helpers::opening("evidence"), "lifecycle");
    assert!(texts.contains("renewals") && texts.contains("1 s without renewal"), "{texts}");
    let mut figure = run("evidence?pause=2s&pace=manual&len=4s&ev=kAD@0,iD-0@2");
    assert!(draw(&mut figure, 0, SIZES[0]).hits.iter().any(|hit| hit.target.as_str() == "n:A"));
}

#[test]
fn the_opening_survives_message_loss_with_most_seeds() {
    let link = example_link("paused-holder");
    let is_late = |seed: &u32| {
        run(&format!("{link}&loss=10%&seed={seed}")).report().headline.title
            == "Late write accepted"
    };
    assert!((0..40).filter(is_late).count() >= 36);
}

#[test]
fn a_resent_write_that_the_storage_has_executed_is_not_rejected() {
    // The acknowledgement is lost, and A sends the write again after its lease has expired.
    let settings = "check=storage&buffer=100ms&resend=on&pause=2s&pace=manual&jitter=0%&timeout=3s";
    let figure = run(&format!("evidence?{settings}&ev=ic1-1@0.65,oEA@0.7,h@1,ic3-0@3.5"));
    assert_eq!(violated(&figure), ["one-holder"]);
}

#[test]
fn a_run_without_a_test_says_what_happened_instead() {
    for (settings, title) in [
        ("ev=ic1-1@0.56,xA@0.7,rA@1", "A crash prevents the pause"),
        ("ev=ic1-1@0.56,xA@1", "A crash ends the pause"),
        ("lat=500ms&ev=ic1-1@0.56", "The lease is too short"),
        ("lat=250ms&ev=ic1-1@0.56", "The first write failed"),
        ("lat=250ms&buffer=0&ev=ic1-1@0.56", "The pause tests nothing"),
        ("lat=180ms&ev=ic1-1@0.56,ic3-1@3", "The first write failed"),
        ("lat=180ms&pause=0&buffer=0&ev=ic1-1@0.1,ic1-1@0.2,ic1-0@2", "Every write failed"),
    ] {
        let link = "evidence?clock=monotonic&buffer=250ms&pause=2s&pace=manual&jitter=0%&len=4s";
        let result = run(&format!("{link}&{settings}")).report().headline;
        assert_eq!((&*result.title, result.tone), (title, figure::Tone::Measured), "{settings}");
    }
}

#[test]
fn the_majority_holds_a_write_that_was_committed_after_its_client_gave_up() {
    const LINK: &str = "evidence?check=leader&lease=3s&pause=2s&renew=100ms&jitter=0%&pace=manual\
                        &timeout=100ms&tries=5&values=ordered&len=4s&seed=5&ev=ic1-1@0.56,ic3-1@2";
    let stored = |figure: &mut figure::Figure| {
        let shown = picture(figure, "lifecycle");
        Vec::from_iter(shown.lines().filter(|it| it.starts_with("x = ")).map(str::to_owned))
    };
    let mut figure = run(LINK);
    assert_eq!(stored(&mut figure), ["x = 2", "x = 1"]);
    let why = figure.reason().expect("an answer").text.replace('\u{a0}', " ");
    assert!(why.ends_with("took effect at 2.84 s, but its client does not know that."), "{why}");
    figure.seek(Time::ms(2_800));
    assert_eq!(stored(&mut figure), ["x = 1"]);

    let mut figure = run(&format!("{LINK},ic1-0@3.5&lat=4ms"));
    let read = figure.history().pop().expect("a read");
    assert_eq!((read.f, read.value), (figure::Access::Read, Some(2)));
    assert_eq!(stored(&mut figure)[0], "x = 2");

    // A crash erases the write that waited for the paused leader.
    let mut figure = run(&format!("{LINK},xA@2.7"));
    assert_eq!(stored(&mut figure), ["x = 1"]);
    assert!(figure.reason().is_none_or(|why| !why.text.contains("took effect at")));
}

#[test]
fn a_prepared_write_waits_through_the_pause_and_changes_the_storage_only_on_arrival() {
    let mut figure = run(&example_link("paused-holder"));
    for (ms, expected) in [
        (500, (false, false, "")),
        (1_500, (true, false, "")),
        (2_500, (true, false, "2")),
        (2_810, (false, true, "2")),
        (2_830, (false, false, "1")),
    ] {
        figure.seek(Time::ms(ms));
        let waits = picture(&mut figure, "lifecycle").contains("not sent yet");
        let scene = draw(&mut figure, 0, SIZES[0]);
        let travels = scene.hits.iter().any(|hit| hit.target.as_str().starts_with("m:"));
        let storage =
            scene.hits.iter().find(|hit| hit.target.as_str() == "n:E").expect("a storage");
        let stored = scene.items.iter().find_map(|item| match item {
            scene::Item::Text { at, text, .. } if storage.rect.contains(*at) => Some(&**text),
            _ => None,
        });
        assert_eq!((waits, travels, stored.unwrap_or_default()), expected, "{ms} ms");
    }
}

#[test]
fn a_crash_erases_a_prepared_write_and_stays_marked() {
    let mut figure = run(&format!("{},xA@1,rA@1.1", example_link("paused-holder")));
    figure.seek(Time::ms(1_500));
    let shown = picture(&mut figure, "lifecycle");
    assert!(shown.contains("was down") && !shown.contains("not sent yet"), "{shown}");
}

#[test]
fn a_lost_renewal_that_shortened_a_lease_stays_marked() {
    let is_marked = |loss| {
        picture(&mut after_change("evidence", "loss", loss), "lifecycle").contains("lost renewal")
    };
    assert_eq!(["0%", "25%"].map(is_marked), [false, true]);
}

#[test]
fn the_cross_of_a_lost_renewal_outlasts_later_renewals() {
    let mut figure = after_change("evidence", "loss", "25%");
    let mut earlier = Vec::new();
    for ms in (500..3_500).step_by(100) {
        figure.seek(Time::ms(ms));
        let scene = draw(&mut figure, 0, SIZES[0]);
        let crosses = scene.items.iter().filter_map(|item| match item {
            scene::Item::Mark { shape: scene::Shape::Cross, at, .. } => Some(*at),
            _ => None,
        });
        let crosses: Vec<_> = crosses.collect();
        assert!(earlier.iter().all(|at| crosses.contains(at)), "{ms} ms");
        earlier = crosses;
    }
    assert!(earlier.len() > 2, "{earlier:?}");
}

#[test]
fn the_result_does_not_reassure_while_a_late_write_travels() {
    for example in ["paused-holder", "fenced-write"] {
        let mut figure = run(&example_link(example));
        for ms in [2_799, 2_800, 2_819] {
            figure.seek(Time::ms(ms));
            assert_eq!(figure.report().headline.title, "The lease has ended", "{example}, {ms} ms");
        }
    }
}

#[test]
fn the_late_write_arrives_within_eleven_seconds_of_playback() {
    let narration = run(&example_link("paused-holder")).narration();
    assert!(narration.ms_until(Time::ms(2_820)) < 11_000, "{:?}", narration.pace);
    let first = [&narration.preparation[0], &narration.cues[0]].map(|cue| cue.kind.id());
    assert_eq!(first, ["introduction", "lease-granted"]);
}

#[test]
fn the_round_trips_of_raft_do_not_displace_the_stale_read() {
    let cues = run(&example_link("leader")).narration().cues;
    assert!(cues.iter().any(|cue| cue.kind.id() == "stale-read"), "{cues:?}");
}

#[test]
fn the_storage_shows_the_id_that_its_menu_uses_unless_it_has_a_name() {
    let link = example_link("paused-holder");
    let mut figure = run(&link);
    assert!(figure.menu(&Target::parse("n:E")).iter().any(|item| item.label == "Crash E"));
    assert!(picture(&mut figure, "lifecycle").lines().any(|it| it == "Storage E"));
    let named = picture(&mut run(&format!("{link}&names=E:Storage")), "lifecycle");
    assert!(named.lines().any(|it| it == "Storage"), "{named}");
}

#[test]
fn a_holder_does_not_prepare_a_write_that_it_refuses() {
    let link = "evidence?v=1&clock=monotonic&buffer=250ms&resend=on&pause=2s&renew=100ms&\
                pace=manual&values=ordered&jitter=0%&timeout=100ms&tries=5&len=4s&loss=30%&\
                seed=12&ev=ic1-1@0.56,ic3-1@2";
    let cues = run(link).narration().cues;
    let says = |words: &str| cues.iter().any(|it| it.text.contains(words));
    assert!(says("at A was refused") && !says("A checks its lease"), "{cues:?}");
}
