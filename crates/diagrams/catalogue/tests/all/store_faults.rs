//! Under message loss and crashes, `cap` and `pacelc` state only what their records show.

use crate::agreeing_texts::{after_change, picture};
use crate::helpers::{finish, run};
use figure::Figure;
use machine::Time;

const PACELC: &str = "pacelc?v=1&jitter=0%&down=3s&fixed-crashes=on&rate=8&reads=85%&keys=1&pace=rate\
                      &values=increasing&short=on";
const FORKED: &str = "loss-from=2s&seed=10&fork=on&in=dub.fra.iad";
const CAP: &str = "cap?v=1&mode=cp&r=1&w=1&tries=5&timeout=400ms&et=auto&prevote=on&hb=70ms&pace=manual\
                   &stored=on&clients=2&part=none&sync=0&len=3s&homes=ends";

fn result(figure: &Figure) -> String {
    let headline = figure.report().headline;
    format!("{}. {}", headline.title, headline.sentence).replace('\u{a0}', " ")
}

fn texts(figure: &mut Figure, view: &str) -> String {
    picture(figure, view).replace('\n', " ")
}

#[test]
fn the_summary_has_the_titles_and_the_qualifiers_of_the_leaves() {
    let mut figure = run(&format!("{PACELC}&{FORKED}&db=riak&panes=summary"));
    finish(&mut figure);
    figure.seek(Time::ms(76_150));
    let summary = texts(&mut figure, "tree");
    for text in [
        "Partly available (PA)",
        "Bounded staleness (PC)",
        "122 of 896 stale",
        "(minority: 56 of 77)",
        "29 of 1104 fail",
    ] {
        assert!(summary.contains(text), "{text}: {summary}");
    }
}

#[test]
fn a_summary_names_the_random_faults_of_its_run() {
    for (link, view) in [(format!("{PACELC}&{FORKED}"), "tree"), (format!("{CAP}&n=3"), "cluster")]
    {
        let summary = |keys| texts(&mut run(&format!("{link}&panes=summary{keys}")), view);
        assert!(summary("&loss=45%").contains("Measured with 45 % message loss"), "{link}");
        assert!(!summary("").contains("Measured with"), "{link}");
    }
}

#[test]
fn a_request_that_was_lost_at_random_is_not_blamed_on_the_partition() {
    let figure = run(&format!("{PACELC}&{FORKED}&loss=45%"));
    let why = figure.reason().expect("a reason").text;
    assert!(
        why.ends_with("Message loss made requests fail.") && !why.contains("cuts off"),
        "{why}"
    );
}

#[test]
fn the_result_names_the_random_fault_and_the_cure_removes_it() {
    for (key, value, fault) in [("loss", "50%", "Message loss"), ("crash", "60", "Random crashes")]
    {
        let figure = after_change("pacelc", key, value);
        let report = figure.report();
        assert!(result(&figure).contains(fault), "{}", result(&figure));
        assert!(
            report.caption.as_ref().is_some_and(|it| it.contains(fault)),
            "{:?}",
            report.caption
        );
        let cure = report.explanation.and_then(|it| it.cure).expect("a cure").settings;
        assert!(matches!(&cure[..], [(id, off)] if *id == key && off.starts_with('0')), "{cure:?}");
    }
}

#[test]
fn the_result_does_not_deny_the_read_of_the_branch_without_a_partition() {
    let text =
        result(&run(&format!("{PACELC}&fork=on&in=dub.fra.iad&seed=22&crash=40&p=available")));
    assert!(text.starts_with("No failure, no stale read.") && text.contains("read took"), "{text}");
}

#[test]
fn the_result_has_the_failures_of_both_branches() {
    let text = result(&run(&format!("{PACELC}&db=etcd&crash=17")));
    assert!(text.contains("(2 of 52) and during one ("), "{text}");
}

#[test]
fn a_server_in_a_pre_vote_is_no_candidate() {
    let mut figure = run(&format!(
        "{CAP}&n=3&lat=40ms&seed=732&loss=1%&crash=31&ev=pC@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2"
    ));
    figure.seek(Time::ms(1_378));
    let stage = texts(&mut figure, "cluster");
    assert!(stage.contains("pre-vote for term 2") && !stage.contains("candidate"), "{stage}");
    assert_eq!(figure.text_alternative().rows[1][1].replace('\u{a0}', " "), "pre-vote for term 2");
}

#[test]
fn a_heal_does_not_end_the_unavailability_of_a_store_that_never_elects_a_leader() {
    let figure = run(&format!(
        "{CAP}&copies=5&lat=230ms&seed=899&crash=36&ev=pDE@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2"
    ));
    assert_eq!(
        result(&figure),
        "Not available. 2 of 2 requests were refused. No leader has been elected. The first \
         election began only at 2.09 s."
    );
}

#[test]
fn a_heal_ends_the_unavailability_only_once_the_replicas_have_caught_up() {
    let mut figure =
        run(&format!("{CAP}&n=3&lat=40ms&seed=732&ev=pC@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2"));
    let titles = [2_210, 2_400].map(|ms| {
        figure.seek(Time::ms(ms));
        figure.report().headline.title
    });
    assert_eq!(titles, ["Not available", "Not available until the heal"]);
}

#[test]
fn the_result_counts_the_requests_that_the_picture_has() {
    let figure = run(&format!("{CAP}&n=3&lat=40ms&seed=732&ev=pC@0.85,ic1-1@0.95,ic2-0@1.25"));
    assert!(result(&figure).contains("1 of 2 requests was refused"), "{}", result(&figure));
}

#[test]
fn a_leader_that_steps_down_again_is_no_recovery() {
    let figure = run("cap?v=2&example=three-replicas&mode=cp&loss=28%25&crash=24");
    assert_eq!(figure.report().headline.title, "Not available");
}
