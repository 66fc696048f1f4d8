//! The command reports a link that replays differently, and no other link.

mod link_cases;

use crate::call::bivalent;

const WARNING: &str = "This link replays differently.";

/// A run with its own script, which starts from no example even without `v`.
const RUN: &str = "cap?loss=2%&ev=xA@1";

fn permalink() -> String {
    bivalent(&format!("run {RUN} --json")).json()["permalink"].as_str().expect("a link").to_owned()
}

/// Returns the permalink with a wrong fingerprint, as if another release had made a different run.
fn mismatched_permalink() -> String {
    let link = permalink();
    format!("{}0000", &link[..link.len() - 4])
}

#[test]
fn every_command_that_replays_a_link_compares_its_fingerprint() {
    for command in ["run LINK", "render LINK", "shrink LINK", "compare cap LINK"] {
        let [same, other] = [permalink(), mismatched_permalink()]
            .map(|link| bivalent(&command.replace("LINK", &link)));
        assert!(!same.err.contains(WARNING), "{command}: {}", same.err);
        assert_eq!(other.err.matches(WARNING).count(), 1, "{command}: {}", other.err);
        assert_eq!(same.status, other.status, "{command}");
    }
    assert_eq!(
        bivalent(&format!("run {} --json", mismatched_permalink())).json()["issues"][0]["key"],
        "fp"
    );
}

#[test]
fn removing_the_version_disables_the_fingerprint_warning() {
    let output = bivalent(&format!("run {}", mismatched_permalink().replace("v=2&", "")));
    assert!(output.status < 3 && output.err.is_empty(), "{}", output.err);
}

#[test]
fn changing_a_setting_disables_the_fingerprint_warning() {
    let link = mismatched_permalink();
    for line in
        [format!("run {}", link.replace("loss=2", "loss=3")), format!("run {link} --until 2")]
    {
        assert_eq!(bivalent(&line).err, "", "{line}");
    }
}

#[test]
fn a_picture_shows_the_links_view_and_prints_its_fingerprint() {
    let picture = bivalent(&format!("render {RUN}&view=lanes")).out;
    assert!(picture == bivalent(&format!("render {RUN} --view lanes")).out);
    assert!(picture.contains(permalink().rsplit('&').next().expect("fp")));
    assert!(bivalent("render cap?view=nothing").err.contains("The views are: cluster, lanes"));
}
