//! The line about harmless faults agrees with everything that the picture shows.

use crate::agreeing_texts::after_change;
use crate::first_screen::{SIZES, draw, main_texts};
use crate::helpers::{assert_none, opening, run, selected};
use figure::{Change, Figure, PlaybackState};
use machine::Time;

/// Returns the clients' outcomes as the main picture words them.
fn outcomes(figure: &mut Figure) -> Vec<String> {
    let mut texts = main_texts(figure);
    texts.retain(|text| {
        ["wrote", "got", "refused", "no answer"].iter().any(|it| text.starts_with(it))
    });
    texts
}

fn loss_marks(figure: &mut Figure) -> usize {
    draw(figure, 0, SIZES[0]).hits.iter().filter(|hit| hit.symbol == "lost").count()
}

/// Returns the stops of a diagram's fault sliders at which the line appears, each with true if
/// the picture has the outcomes of the start, and no more marks.
fn harmless_stops(id: &str) -> Vec<(String, bool)> {
    let mut calm = opening(id);
    let (expected, marks) = (outcomes(&mut calm), loss_marks(&mut calm));
    let losses = ["1%", "3%", "5%", "8%", "17%", "25%", "36%"].map(|it| ("loss", it));
    let crashes = ["3", "10", "26", "42"].map(|it| ("crash", it));
    let mut stops = Vec::new();
    for (key, value) in losses.into_iter().chain(crashes) {
        if !calm.entry().controls.contains(&key) {
            continue;
        }
        let mut figure = after_change(id, key, value);
        if figure.report().harmless_faults.is_some() {
            let agrees = outcomes(&mut figure) == expected && loss_marks(&mut figure) <= marks;
            stops.push((format!("{id}, {key}={value}"), agrees));
        }
    }
    stops
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn no_page_calls_a_fault_harmless_that_its_picture_shows() {
    let stops = selected().into_iter().flat_map(|entry| harmless_stops(entry.id));
    assert_none(&stops.filter(|(_, agrees)| !agrees).map(|(stop, _)| stop).collect::<Vec<_>>());
}

#[test]
fn a_failed_request_in_any_leaf_of_pacelc_is_not_harmless() {
    let start = crate::pacelc_leaves::in_sequence("").link(false).to_string();
    let line = |keys| {
        let mut figure = run(&format!("{start}&{keys}"));
        figure.seek(Time::ms(7_900));
        figure.report().harmless_faults
    };
    assert_eq!(["loss=17%", "e=fast&loss=5%"].map(line), [None, None]);
    assert!(line("loss=3%").is_some());
    // At the page's start, this loss makes only requests in the healthy branch fail.
    let forked = run(&format!("{}&loss=10%&t=7.9", opening("pacelc").link(false)));
    assert_eq!(forked.report().harmless_faults, None);
}

#[test]
fn a_harmless_loss_is_not_marked() {
    let mut figure = run(
        "cap?mode=ap&copies=5&r=1&w=1&tries=5&timeout=400ms&et=auto&prevote=on&hb=70ms&pace=manual\
         &stored=on&clients=2&part=none&sync=0&lat=41ms&seed=899&len=3s&homes=ends&loss=36%\
         &ev=pDE@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2",
    );
    figure.seek(Time::us(1_381_200));
    assert_eq!(loss_marks(&mut figure), 2, "only the copies for D and E");
    assert!(figure.report().harmless_faults.is_some());
}

#[test]
fn a_vote_for_a_crashed_process_is_not_marked_as_lost() {
    let mut figure = run("flp-triangle?len=800ms&safe=off&crashes=2&loss=13%");
    assert_eq!(loss_marks(&mut figure), 0);
}

#[test]
fn during_a_drag_the_line_waits_for_the_auxiliary_work() {
    for continues_gesture in [false, true] {
        let mut figure = opening("cap");
        let moment = figure.now();
        let state = PlaybackState { moment, continues_gesture, ..PlaybackState::default() };
        figure.react(Change::Control("loss", "1%"), state);
        while figure.work(10_000) {}
        assert_eq!(figure.report().harmless_faults.is_none(), continues_gesture);
        while figure.work_auxiliary(10_000) {}
        assert!(figure.report().harmless_faults.is_some());
    }
}
