//! A check shows a tick only after the run has tested it, and no label contradicts the picture.

use crate::helpers::run;
use crate::lessons;
use catalogue::ENTRIES;
use figure::{Entry, Figure, Frame, Verdict, VerdictStatus};
use machine::Time;
use scene::{Item, Scene, Shape};

/// The verdicts that describe the configuration alone, by diagram. They need no event of the run.
const CONFIGURATION_VERDICTS: [(&str, &str); 4] =
    [("quorums", "meet"), ("layers", "possible"), ("layers", "flp"), ("layers", "cap")];

/// The examples whose processes decide at time zero, before any message, with the verdicts that
/// those decisions test.
const DECIDED_AT_ONCE: [(&str, [&str; 2]); 2] = [
    (
        "flp-triangle?v=2&safe=off&lose=validity&give=safe&crashes=1&same=off",
        ["agreement", "termination"],
    ),
    ("bivalence?v=2&protocol=always-zero&inputs=111", ["agreement", "decided"]),
];

fn entry(id: &str) -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == id).expect(id)
}

/// Returns the link of a diagram's example.
fn example_link(diagram: &str, id: &str) -> String {
    let example = lessons::of(diagram).example(id).expect(id);
    format!("{diagram}?{}", example.query())
}

/// Runs a link, and moves the playhead to `ms` milliseconds.
fn run_at(link: &str, ms: u64) -> Figure {
    let mut figure = run(link);
    figure.seek(Time::ms(ms));
    figure
}

fn verdict(figure: &Figure, id: &str) -> Verdict {
    figure.report().verdicts.into_iter().find(|verdict| verdict.id == id).expect(id)
}

fn has_tick(verdict: &Verdict) -> bool {
    verdict.status == VerdictStatus::Holds
}

/// Asserts that the verdict `id` is unknown and waiting, and returns its explanation.
#[track_caller]
fn assert_waiting(figure: &Figure, id: &str) -> String {
    let found = verdict(figure, id);
    assert!(found.waiting && found.status == VerdictStatus::Unknown, "{found:?}");
    found.explanation
}

#[track_caller]
fn assert_ticked(figure: &Figure, id: &str) {
    let found = verdict(figure, id);
    assert!(has_tick(&found), "{found:?}");
}

/// Counts the ticks that are drawn on hit regions for which `chosen` is true.
fn drawn_ticks(figure: &mut Figure, chosen: fn(&scene::Hit) -> bool) -> usize {
    let mut count = 0;
    for view in 0..figure.entry().views.len() {
        let mut scene = Scene::default();
        figure.draw(Frame { width: 900.0, height: 560.0, view, zoom: 1.0 }, &mut scene);
        let is_chosen = |at| scene.hits.iter().any(|hit| chosen(hit) && hit.rect.contains(at));
        let is_tick = |item: &&Item| match item {
            Item::Mark { at, shape: Shape::Check, .. } => is_chosen(*at),
            _ => false,
        };
        count += scene.items.iter().filter(is_tick).count();
    }
    count
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_verdict_on_the_run_has_a_tick_at_time_zero() {
    let mut ticked = Vec::new();
    for entry in crate::helpers::selected() {
        for query in lessons::of(entry.id).examples.iter().map(lessons::Example::query).chain([""])
        {
            let link = format!("{}?{query}", entry.id);
            let decided = DECIDED_AT_ONCE.iter().find(|(example_link, _)| *example_link == link);
            for verdict in
                run_at(&link, 0).report().verdicts.iter().filter(|verdict| has_tick(verdict))
            {
                let is_tested = CONFIGURATION_VERDICTS.contains(&(entry.id, verdict.id))
                    || decided.is_some_and(|(_, ids)| ids.contains(&verdict.id));
                if !is_tested {
                    ticked.push(format!("{}: {link}", verdict.id));
                }
            }
        }
    }
    assert!(ticked.is_empty(), "{}", ticked.join("\n"));
}

#[test]
fn each_check_of_a_store_waits_for_the_event_that_tests_it() {
    let link = "cap?mode=cp&part=none&pace=manual&len=3s&ev=ic1-1@1,ic1-0@2";
    let mut figure = run(link);
    for (id, ms) in [
        ("election-safety", 0),
        ("log-safety", 0),
        ("available", 1_000),
        ("no-lost-write", 1_000),
        ("linearizable", 2_000),
    ] {
        figure.seek(Time::ms(ms));
        assert_waiting(&figure, id);
        figure.seek(Time::ms(ms + 900));
        assert_ticked(&figure, id);
    }
}

#[test]
fn availability_waits_while_all_requests_are_open() {
    let link = example_link("quorums", "inversion").replace("ev=", "lat=73ms&loss=9%&ev=pC@0.25,");
    assert_eq!(
        assert_waiting(&run_at(&link, 300), "available"),
        "No request has been answered yet."
    );
    let figure = run_at(&link, 810);
    assert_waiting(&figure, "available");
    assert_eq!(verdict(&figure, "available").label, "no request failed at a live replica");
}

#[test]
fn availability_waits_while_a_request_is_overdue() {
    let link = "quorums?n=3&r=2&w=2&pace=manual&jitter=0%&len=2s&ev=ic1-1@0.05,pA@0.3,ic1-1@0.4";
    assert_ticked(&run_at(link, 450), "available");
    let why = assert_waiting(&run_at(link, 700), "available");
    assert!(why.starts_with("Client 1's write x=4 has been open since 0.400 s"), "{why}");
    assert_eq!(verdict(&run(link), "available").status, VerdictStatus::Violated);
    // A crashed replica owes no answer.
    assert_ticked(&run_at(&link.replace("pA", "xA"), 700), "available");
}

#[test]
fn convergence_waits_if_nothing_was_written() {
    assert_waiting(&run("cap?mode=cp&reads=100%&len=4s"), "converged");
    assert_ticked(&run("cap?mode=cp&len=4s"), "converged");
}

#[test]
fn a_stream_check_waits_until_a_frame_overtakes_another() {
    let link = example_link("hol", "one-loss");
    for id in ["tcp-held", "quic-held"] {
        assert_waiting(&run_at(&link, 200), id);
        assert_waiting(&run("hol?loss=0%"), id);
    }
    let mut figure = run(&link);
    assert_ticked(&figure, "quic-held");
    assert_ticked(&figure, "tcp-order");
    for step in 0..=200 {
        figure.seek(Time::us(figure.end().as_us() * step / 200));
        assert!(!has_tick(&verdict(&figure, "tcp-held")), "at {} s", figure.now());
    }
}

#[test]
fn agreement_waits_for_a_decision() {
    for id in ["agreement", "validity"] {
        assert_waiting(&run("bivalence"), id);
        assert_waiting(&run("flp-triangle"), id);
        assert_ticked(&run("bivalence?player=chance"), id);
        assert_ticked(&run("flp-triangle?async=off"), id);
    }
    let pbft = example_link("guardian", "pbft") + "&on=on";
    assert_waiting(&run_at(&pbft, 100), "agreement");
    assert_ticked(&run(&pbft), "agreement");
}

#[test]
fn two_leaders_are_named_and_get_no_tick() {
    let link = example_link("guardian", "majority");
    assert_ticked(&run_at(&link, 700), "election-safety");
    let figure = run_at(&link, 1_890);
    assert_eq!(verdict(&figure, "election-safety").label, "two leaders, in different terms");
    for id in ["election-safety", "log-safety"] {
        let why = assert_waiting(&figure, id);
        assert!(why.starts_with("C still leads term 1, and A leads term 2."), "{why}");
    }
    // After the heal, C learns of the later term and becomes a follower.
    let healed = run(&(link + ",h@2"));
    assert_eq!(verdict(&healed, "election-safety").label, "one leader per term");
    assert_ticked(&healed, "election-safety");
}

#[test]
fn guarantees_name_the_weakest_part_and_wait_for_a_read() {
    let link = example_link("guarantees", "cache");
    for id in ["ceiling", "composed", "own-writes"] {
        assert_waiting(&run_at(&link, 800), id);
        assert_ticked(&run_at(&link, 1_000), id);
    }
    assert_eq!(
        verdict(&run_at(&link, 1_400), "ceiling").label,
        "weakest service's guarantees kept"
    );
}

#[test]
fn pictures_draw_no_tick_for_an_untested_check() {
    let promise = |hit: &scene::Hit| hit.symbol == "promise";
    assert_eq!(drawn_ticks(&mut run_at("modes?part=none", 0), promise), 0);
    // Without a partition, only the target mode serves requests.
    assert_eq!(drawn_ticks(&mut run("modes?part=none"), promise), 1);

    let result = |hit: &scene::Hit| hit.target.to_string().starts_with("said:");
    let link = example_link("guardian", "vote") + "&on=on";
    assert_eq!(drawn_ticks(&mut run_at(&link, 0), result), 0);
    // Only the view "Both runs" has verdicts.
    assert_eq!(drawn_ticks(&mut run(&link), result), 1);
}

#[test]
fn an_example_quorum_is_not_labelled_as_an_operation() {
    let link = example_link("quorums", "inversion");
    let label = |ms| {
        let mut scene = Scene::default();
        let frame = Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 };
        run_at(&link, ms).draw(frame, &mut scene);
        scene.hits.into_iter().find(|hit| hit.symbol == "write-quorum").expect("a quorum").label
    };
    assert_eq!(label(10), "A possible write quorum: W = 2");
    assert_eq!(label(450), "Write quorum: W = 2");
}

#[test]
fn controls_do_not_claim_to_show_the_state_of_the_run() {
    let label =
        |diagram, id| entry(diagram).specs.iter().find(|spec| spec.id == id).expect(id).label;
    assert_eq!(label("modes", "part"), "scheduled partition");
    assert_eq!(label("guardian", "part"), "scheduled partition");
    assert_eq!(label("guardian", "guard"), "mechanism under test");
}

#[test]
fn convergence_does_not_wait_for_the_checker() {
    let link = "cap?pace=manual&part=none&len=3s&ev=ic1-1@0.45,pCD@0.8,ic1-1@1,h@2&t=2.9";
    let verdicts = crate::helpers::open(link).report().verdicts;
    let converged = verdicts.iter().find(|verdict| verdict.id == "converged").expect("the verdict");
    assert!(converged.since.is_some() && !converged.waiting, "{converged:?}");
}

#[test]
fn a_lease_is_not_tested_by_requests_that_fail() {
    let link =
        "evidence?clock=monotonic&pause=2s&pace=manual&jitter=0%&timeout=3s&len=4s&lat=180ms";
    for query in ["buffer=200ms&ev=ic1-1@0.7,ic3-1@2,ic3-0@3.5,iD-0@3.6,ic3-0@3.9", "ev=ic1-1@0.7"]
    {
        let figure = run(&format!("{link}&{query}"));
        assert_eq!(figure.report().headline.tone, figure::Tone::Measured, "{query}");
        assert_eq!(figure.reason().map(|it| it.kind), Some("request-refused"), "{query}");
    }
    let served = run(&format!("{link}&pause=0&buffer=200ms&ev=ic1-1@0.7,ic3-1@3"));
    assert_eq!(served.report().headline.title, "No late action so far");
}
