//! A link from `bivalent scenario` is performed again after an edit of its settings.

use crate::call::{bivalent, call};
use params::Link;
use serde_json::Value;

const TEXT: &str =
    "cap?mode=cp&n=3\nA times out\nAlice writes 1 at A\nBob reads at B\nexpect Bob reads 1\n";

/// Compiles the text with further keys in its first line.
fn compiled(keys: &str) -> String {
    let text = TEXT.replacen('\n', &format!("{keys}\n"), 1);
    call(&["scenario", "-"], text.as_bytes()).out.trim().to_owned()
}

fn run(link: &str) -> Value {
    bivalent(&format!("run {link} --json")).json()
}

fn settings(run: &Value) -> Link {
    lab::open::link(run["link"].as_str().expect("a link")).expect("a diagram").0.link(false)
}

#[test]
fn the_command_writes_the_fingerprint_of_the_run() {
    let link = compiled("");
    let permalink = Link::parse(run(&link)["permalink"].as_str().expect("a link")).0;
    assert!(permalink.fingerprint.is_some());
    assert_eq!(Link::parse(&link).0.fingerprint, permalink.fingerprint);
}

#[test]
fn an_edited_link_has_the_run_of_the_text_with_those_settings() {
    let link = compiled("");
    for keys in ["&lat=200ms", "&lat=200ms&et=2s", "&seed=5", "&jitter=30%", "&len=20s"] {
        let (edited, expected) = (run(&format!("{link}{keys}")), run(&compiled(keys)));
        assert_eq!(edited["link"], expected["link"], "{keys}");
        assert_eq!(edited["verdicts"], expected["verdicts"], "{keys}");
    }
    assert_eq!(run(&format!("{link}&lat=200ms&len=2s"))["until"], 2_000_000);
}

#[test]
fn every_command_performs_an_edited_link() {
    let (link, slow) = (compiled(""), compiled("&lat=200ms"));
    let edited = format!("{link}&lat=200ms");
    assert_eq!(bivalent(&format!("compare {edited} {slow}")).out, "The two runs are the same.\n");
    let picture = |arguments: String| bivalent(&format!("render {arguments} --no-link")).out;
    assert!(picture(edited).replace(' ', "") == picture(slow.clone()).replace(' ', ""));
    let pair = |second: &str| picture(format!("{link} --against {second} --observer B"));
    // An observer needs the same election timeout in both runs.
    assert!(
        pair("&lat=30ms").contains("<svg") && pair("&lat=30ms") == pair(&compiled("&lat=30ms"))
    );
    let unchecked = link.rsplit_once("&fp=").expect("a checksum").0;
    for link in [&link, unchecked] {
        let line =
            format!("sweep {link} --seeds 0..3 --vary lat=10ms,200ms --readout reads --json");
        let sweep = bivalent(&line).json();
        assert_eq!(
            [0, 1].map(|row| sweep["rows"][row]["readout"][0]["mean"].as_f64()),
            [Some(1.0); 2]
        );
    }
}

#[test]
fn edited_interventions_stay() {
    let link = compiled("");
    let ev = Link::parse(&link).0.ev;
    for own in [format!("{ev},xC@0.6"), format!("{ev}1")] {
        for keys in ["", "&lat=30ms"] {
            let edited = format!("{}{keys}", link.replace(&ev, &own));
            let codes = |ev: &str| {
                let mut codes: Vec<_> = ev.split(',').map(str::to_owned).collect();
                codes.sort();
                codes
            };
            assert_eq!(codes(&settings(&run(&edited)).ev), codes(&own), "{edited}");
        }
    }
}

#[test]
fn an_edit_reports_its_mistakes_and_another_outcome() {
    let link = compiled("");
    let output = bivalent(&format!("run {link}&lat=200ms&los=2%"));
    assert!(output.err.contains("did you mean loss?"), "{}", output.err);
    let output = bivalent(&format!("run {link}&loss=100%"));
    assert!(output.err.starts_with("note: ") && output.err.contains("Bob"), "{}", output.err);
}
