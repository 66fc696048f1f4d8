//! An author's own vectors in the summary of `guarantees`.

use crate::first_screen::draw;
use crate::helpers::{entry, texts};
use figure::Figure;
use params::Link;
use proptest::prelude::*;

const CHAIN: &str = "Service A ⟨Global, Lx, SER, Fresh(1s), Idem, Auth⟩ → Service B ⟨Range, Causal, \
                     SI, BS(5s), Idem, Auth⟩ → Service C ⟨Object, None, Fractured, EO, Idem, Auth⟩";

fn open(link: &str) -> Figure {
    let mut figure = entry("guarantees").open(&Link::parse(link).0);
    while figure.work(10_000) {}
    figure
}

fn with(vectors: &str) -> Figure {
    open(&format!("guarantees?panes=summary&vectors={vectors}"))
}

/// Returns the six values below a heading.
fn column(figure: &mut Figure, heading: &str, width: f32) -> String {
    let scene = draw(figure, 0, (width, 400.0));
    assert_eq!((figure.warnings(), &scene.unfitted[..]), (&[][..], &[][..]));
    let below = texts(&scene).into_iter().skip_while(|it| it != heading).skip(1);
    Vec::from_iter(below.filter(|it| it != "=").take(6)).join(", ")
}

fn meet(vectors: &str) -> String {
    column(&mut with(vectors), "At best", 800.0)
}

#[test]
fn the_summary_has_the_values_as_typed_and_nothing_of_the_run() {
    for width in [700.0, 360.0] {
        let mut figure = with(CHAIN);
        assert_eq!(
            column(&mut figure, "Service B", width),
            "Range, Causal, SI, BS(5s), Idem, Auth"
        );
        assert_eq!(
            column(&mut figure, "At best", width),
            "Object, None, Fractured, EO, Idem, Auth"
        );
        let text = texts(&draw(&mut figure, 0, (width, 400.0))).join(" ");
        assert!(text.contains("formula"), "{text}");
        assert!(!text.contains("Availability") && !text.contains(" run"), "{text}");
    }
}

#[test]
fn every_spelling_of_a_vector_is_read() {
    for values in [
        "Global, None, Fractured, EO, None, Unauth",
        "Global, Causal, RA, BS(δ), Idem(K), Auth(π)",
        "Global, Causal, RA, BS(delta), Idem(K), Auth(pi)",
        "Global, None, Fractured, None, None, Auth",
        "Global, Causal, RA, BS(100ms), Idem(K), Auth(π)",
        "Global, Causal, RA, BS(∞), Idem, Auth",
        "Transaction, SS, SER, Fresh(φ), Idem(user, id), Auth",
        "range, linearizable, Read atomic, Bounded(2 s), yes, No",
    ] {
        for form in ["@", "⟨@⟩", "<@>", "G_input = ⟨@⟩", "Target Mode:   ⟨@⟩", "Cache: @;"]
        {
            assert_eq!(meet(&form.replace('@', values)), values, "{form}");
        }
    }
    let (a, b) = ("Range,Lx,SI,EO,Idem,Auth", "Global,SS,RA,EO,None,Auth");
    for text in [format!("{a};{b}"), format!("<{a}> -> <{b}>"), format!("⟨{a}⟩, ⟨{b}⟩")] {
        assert_eq!(meet(&text), "Range, Lx, RA, EO, None, Auth", "{text}");
    }
}

#[test]
fn the_meet_follows_the_lattice_and_adds_numeric_bounds() {
    for (row, values, expected) in [
        (0, "Range Transaction", "Object"),
        (0, "Global Transaction", "Transaction"),
        (1, "SS Lx", "Lx"),
        (3, "Fresh(1s) Fresh(φ)", "Fresh"),
        (3, "Fresh(1s) BS(5s)", "BS(5s)"),
        (3, "BS(500ms) Fresh(1s) BS(5s)", "BS(5.5s)"),
        (3, "BS(1s) BS(δ) BS(5s)", "BS(δ + 6s)"),
        (3, "BS(5s) BS(∞)", "BS(∞)"),
        (3, "EO None BS(5s)", "None"),
        (4, "Idem(K) Idem(L)", "Idem"),
        (5, "Auth(π) Unauth", "Unauth"),
    ] {
        let vector = |value| {
            let mut values = ["Global", "SS", "SER", "Fresh", "Idem", "Auth"];
            values[row] = value;
            values.join(",")
        };
        let meet = meet(&Vec::from_iter(values.split(' ').map(vector)).join(";"));
        assert_eq!(meet.split(", ").nth(row), Some(expected), "{values}");
    }
}

#[test]
fn a_narrow_picture_merges_the_last_services() {
    let mut figure = with(&["Global,Lx,SER,BS(1s),Idem,Auth"; 5].join(";"));
    assert_eq!(column(&mut figure, "3 more", 360.0), "Global, Lx, SER, BS(3s), Idem, Auth");
    assert_eq!(column(&mut figure, "At best", 360.0), "Global, Lx, SER, BS(5s), Idem, Auth");
}

#[test]
fn a_mistake_is_reported_with_its_position_and_the_valid_values() {
    let valid = "Global,Lx,SER,Fresh,Idem,Auth";
    for (text, expected) in [
        (
            format!("{valid};Global,Strong,SER,Fresh,Idem,Auth"),
            "Vector 2, value 2 (order): \"Strong\" is not valid. The values are: None, Causal, \
             Sequential, Lx, SS.",
        ),
        (valid.replace("Fresh", "BS(5)"), "The values are: None, EO, BS(5s), Fresh."),
        (valid.replace("Fresh", "BS"), "Vector 1, value 4 (recency)"),
        (format!("{valid},99.9"), "Vector 1 needs 6 values, but has 7."),
        (format!("{}:{valid}", "n".repeat(41)), "more than 40 characters"),
        ([valid; 7].join(";"), "at most 6 vectors"),
    ] {
        let figure = with(&text);
        let [warning] = figure.warnings() else { panic!("{text}: {:?}", figure.warnings()) };
        assert!(warning.key == "vectors" && warning.message.contains(expected), "{warning:?}");
        assert_eq!(figure.param_value("vectors"), None);
    }
}

#[test]
fn vectors_change_no_run_and_survive_sharing() {
    let mut figure = with(&CHAIN.replace("Auth⟩", "Auth(π)⟩"));
    let mut plain = open("guarantees");
    assert_eq!((figure.fingerprint(), figure.hash()), (plain.fingerprint(), plain.hash()));
    let mut shared = open(&figure.permalink(true).to_string());
    assert_eq!(shared.link(false), figure.link(false));
    assert_eq!(
        column(&mut shared, "Service A", 700.0),
        "Global, Lx, SER, Fresh(1s), Idem, Auth(π)"
    );
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn any_text_is_refused_or_survives_sharing(
        name in "[a-c ():=<>⟨⟩;,-]{0,4}",
        bound in "[0-9δms.(),∞ -]{0,4}",
    ) {
        let vector = format!("{name}:Global,Lx,SER,BS({bound}),Idem,Auth");
        let mut figure = with(&format!("{vector};{vector}"));
        draw(&mut figure, 0, (360.0, 340.0));
        prop_assert!(figure.fits_in_link());
    }
}
