//! A text fits the chosen value of a menu, and the reader's last change.

use crate::agreeing_texts::{after_change, explanation, picture, with_change};
use crate::helpers::{run, texts};
use figure::{Figure, Frame};
use scene::Scene;

fn summary(mut figure: Figure) -> String {
    let mut scene = Scene::default();
    assert_eq!(figure.set_panes("summary"), Ok(()));
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    texts(&scene).join(" ")
}

#[test]
fn gossip_is_not_part_of_the_time_for_which_a_heartbeat_outlives_a_crash() {
    for (kind, wait) in
        [("ring", "all know of a crash after 16 s"), ("all", "outlives a crash by 7.7 s")]
    {
        let text = summary(after_change("evidence-cost", "kind", kind));
        assert!(text.contains(wait), "{text}");
    }
}

#[test]
fn a_network_without_partitions_offers_consistency_or_latency() {
    let link = |loss| format!("layers?v=2&async=off&from=pacelc&loss={loss}");
    let view = run(&link("off")).entry().views[0].id;
    let shown = |loss| {
        let with_panes = |panes| picture(&mut run(&format!("{}&panes={panes}", link(loss))), view);
        ["bands", "bands,summary"].map(with_panes)
    };
    for text in shown("off") {
        assert!(text.contains("(EC)") && text.contains("(EL)"), "{text}");
        assert!(!["(CP)", "(AP)", "Refuse"].iter().any(|it| text.contains(it)), "{text}");
    }
    assert!(shown("on").iter().all(|text| text.contains("(CP)") && text.contains("(AP)")));
}

#[test]
fn the_result_names_false_suspicions_if_the_caption_explains_them() {
    for (loss, plain) in [("25%", "False suspicions are costly"), ("0%", "Renewals cost too much")]
    {
        let link = format!("evidence-cost?v=2&example=two-costs&life=2.3s&renewals=7&loss={loss}");
        let report = run(&link).report();
        assert_eq!(report.headline.plain.as_deref(), Some(plain));
        assert_eq!(report.caption.expect("a caption").contains("false suspicions"), loss != "0%");
    }
}

#[test]
fn the_latency_is_blamed_for_an_undecided_run_only_if_that_has_no_fault() {
    let slow = with_change(after_change("flp-triangle", "give", "async"), "lat", "63ms");
    let lossy = explanation(&with_change(slow, "loss", "25%"));
    assert!(lossy.starts_with("The network has lost"), "{lossy}");
    let slow = with_change(after_change("flp-triangle", "give", "det"), "lat", "200ms");
    assert!(explanation(&slow).starts_with("Each message takes about"));
}
