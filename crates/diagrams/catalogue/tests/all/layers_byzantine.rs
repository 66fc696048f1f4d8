//! The Byzantine generals, the protocol of Cachin, Kursawe and Shoup, and the lifecycle of a coin.

use crate::first_screen::{SIZES, draw, picture_problems, result_problem};
use crate::helpers::{amount, assert_none, measured, run, status, violated};
use figure::VerdictStatus::Holds;
use machine::Time;

fn succeeds(query: &str) -> bool {
    let figure = run(&format!("layers?{query}"));
    assert_eq!(status(&figure.report(), "termination"), Holds, "{query}");
    violated(&figure).is_empty()
}

/// Returns all numbers of generals and of traitors that leave two honest generals.
fn armies() -> impl Iterator<Item = (u32, u32)> {
    (3..=7).flat_map(|n| (1..n - 1).map(move |f| (n, f)))
}

#[test]
fn oral_messages_need_more_than_3f_generals_and_f_plus_1_rounds() {
    for (n, f) in armies() {
        let query = format!("show=oral&generals={n}&f={f}");
        assert_eq!(succeeds(&query), n > 3 * f, "{query}");
        if n > 3 * f {
            assert!(succeeds(&format!("{query}&loyal=off")), "{query}");
            assert!(!succeeds(&format!("{query}&loyal=off&short=on")), "{query}");
        }
    }
}

#[test]
fn signed_messages_tolerate_any_f_but_need_f_plus_1_timely_rounds() {
    for (n, f) in armies() {
        let query = format!("show=signed&generals={n}&f={f}");
        let results =
            ["", "&loyal=off", "&loyal=off&short=on"].map(|it| succeeds(&format!("{query}{it}")));
        assert_eq!(results, [true, true, false], "{query}");
    }
    assert!(!succeeds("show=signed&ev=pB@0"));
}

#[test]
fn a_bound_is_not_blamed_for_a_partition() {
    let why = |faults| run(&format!("layers?show=oral{faults}")).reason().expect("a reason").text;
    assert!(why("").contains("4 generals") && !why("&ev=pB@0").contains("4 generals"));
}

#[test]
fn abba_reports_a_mean_only_if_its_runs_decide() {
    let figure = measured("layers?show=cachin&sched=random");
    let mean = amount(&figure, "mean-rounds");
    assert!(mean > 1.0 && mean < 3.0, "{mean}");
    assert!(figure.report().headline.sentence.contains("100 other runs"));
    let stalled = measured("layers?show=cachin&f=0&down=2").report().metrics;
    assert!(stalled.iter().any(|it| it.id == "mean-rounds" && it.amount.is_none()));
}

/// Returns the states through which the picture moves the coin of round 1.
fn coin_states(query: &str) -> Vec<String> {
    let mut figure = run(&format!("layers?lifecycle=on&len=12&{query}"));
    let mut states = Vec::new();
    for half_steps in 0..24 {
        figure.seek(Time::ms(500 * half_steps).min(figure.end()));
        assert_none(&picture_problems(&mut figure, 0));
        let hits = draw(&mut figure, 0, SIZES[0]).hits;
        let label = hits.iter().find_map(|it| it.label.strip_prefix("Coin of round 1: "));
        states.extend(label.and_then(|it| it.split(',').next()).map(str::to_owned));
    }
    states.dedup();
    states
}

#[test]
fn a_coin_is_revealed_only_by_enough_shares() {
    let all = ["Dealt", "Collecting", "Revealed", "Superseded"];
    assert_eq!(coin_states("show=cachin"), all);
    assert_eq!(coin_states("show=coin"), all);
    // Each side of the partition has two shares, which is f + 1 but less than n - f.
    assert_eq!(coin_states("show=cachin&ev=pAB@3.5"), all[..2]);
    assert_eq!(coin_states("show=coin&ev=pAB@2.5"), all[..3]);
}

#[test]
fn results_and_pictures_fit_at_the_extremes_and_under_faults() {
    let mut problems = Vec::new();
    for show in ["oral", "signed", "cachin", "cachin&lifecycle=on", "rabin&lifecycle=on"] {
        for settings in [
            "f=1",
            "f=0&short=on&loyal=off",
            "f=6&generals=7&loyal=off&quorum=small&justify=off",
            "f=2&generals=7&n=7&down=6",
            "drop=30%&gst=3&ev=zC@1,xB@1.5,pA@2,aC@4,h@5,rB@6",
        ] {
            let mut figure = run(&format!("layers?show={show}&len=12&{settings}"));
            let mut found = picture_problems(&mut figure, 0);
            found.extend(result_problem(&figure.report().headline));
            problems.extend(found.iter().map(|it| format!("{show}&{settings}: {it}")));
        }
    }
    assert_none(&problems);
}
