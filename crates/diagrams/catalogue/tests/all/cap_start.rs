//! The start of the page of `cap` keeps its lesson under the controls.

use crate::agreeing_texts::after_change;
use crate::helpers::{opening, violated};
use figure::{Action, Figure};
use machine::Time;

#[test]
fn heavy_loss_delays_a_request() {
    let longest_wait = |figure: &mut Figure| {
        figure.seek(figure.end());
        let history = figure.history();
        let waits = history.as_chunks::<2>().0.iter().map(|[call, reply]| reply.at - call.at);
        waits.max().expect("a request")
    };
    let calm = longest_wait(&mut opening("cap"));
    for loss in ["17%", "25%", "33%", "42%"] {
        let mut figure = after_change("cap", "loss", loss);
        assert_eq!(figure.report().harmless_faults, None, "{loss}");
        assert_eq!(violated(&figure), ["linearizable"], "{loss}");
        assert!(longest_wait(&mut figure) > calm + Time::ms(300), "{loss}");
    }
}

#[test]
fn the_reader_stays_cut_off_with_any_number_of_replicas() {
    for (mode, property) in [("ap", "linearizable"), ("cp", "available")] {
        let mut figure = after_change("cap", "mode", mode);
        let link = figure.link(false);
        for (count, far_side) in
            [("7", "EFG"), ("9", "FGHI"), ("5", "DE"), ("4", "D"), ("6", "EF"), ("3", "C")]
        {
            assert_eq!(figure.adjust("n", count).warning, None, "{mode}, {count}");
            while figure.work(10_000) {}
            assert!(figure.link(false).ev.starts_with(&format!("p{far_side}@")), "{mode}, {count}");
            assert_eq!(violated(&figure), [property], "{mode}, {count}");
            let why = figure.reason().expect("a reason").text.replace('\u{a0}', " ");
            let expected = ["still returned x = 1", "Client 2's request to read x was refused"];
            assert!(expected.iter().any(|it| why.contains(it)), "{mode}, {count}: {why}");
        }
        assert_eq!(figure.link(false), link);
    }
}

#[test]
fn an_authors_setting_leaves_the_partition_in_place() {
    let mut figure = opening("cap");
    assert_eq!(figure.apply_action(&Action::Set("n=7".to_owned())), Ok(()));
    assert!(figure.link(false).ev.starts_with("pC@"));
    assert_eq!(figure.param_value("copies").as_deref(), Some("7"));
}
