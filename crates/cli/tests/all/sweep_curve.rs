//! `bivalent sweep --curve`.

use crate::call::bivalent;

#[test]
fn a_curve_is_an_array_of_points_that_the_page_also_has() {
    let printed = bivalent("sweep cap?v=2&mode=cp&len=2s --curve loss --json");
    assert_eq!((printed.status, printed.err.as_str()), (0, ""));
    let (mut figure, _) = lab::open::link("cap?v=2&mode=cp&len=2s").expect("a link");
    let entry = figure.entry();
    figure.choose_curves(vec!["loss".to_owned()]);
    let curves = figure.curves().expect("curves");
    curves.complete(entry);
    let json = printed.json();
    let points = json.as_array().expect("an array");
    assert_eq!((points.len(), &points[12]["value"]), (13, &"50%".into()));
    for (printed, point) in
        points.iter().zip(&curves.plan().curve.as_ref().expect("a curve").points)
    {
        let mean = curves.estimate(&point.link, 0).map(|estimate| estimate.mean);
        assert_eq!(printed["measures"]["failed"]["mean"].as_f64(), mean);
        assert_eq!(printed["runs"], 16);
    }
    let csv = bivalent("sweep cap?v=2&mode=cp&len=2s --curve loss --csv").out;
    assert!(csv.starts_with("loss,runs,failed_mean,failed_low,failed_high,stale_mean,"), "{csv}");
    assert!(
        csv.contains(",stale_high,correct_mean,correct_low,correct_high,retried_mean,"),
        "{csv}"
    );
    assert_eq!(csv.lines().count(), 14);
}

#[test]
fn a_curve_that_does_not_exist_is_refused_with_the_reason() {
    for (line, reason) in [
        ("sweep cap --curve los", "loss"),
        ("sweep cap --curve mode", "cap has no slider \"mode\""),
        ("sweep cap?mode=ap --curve et", "et has no effect"),
        ("sweep bivalence --curve len", "has no curves"),
        ("sweep cap --curve loss --seeds 0..3", "cannot be used with"),
        ("sweep cap?v=2&len=3600s&rate=100 --curve loss", "too long to sample"),
        ("sweep cap", "--seeds"),
    ] {
        let printed = bivalent(line);
        assert_eq!((printed.status, printed.out.as_str()), (3, ""), "{line}");
        assert!(printed.err.contains(reason), "{line}: {}", printed.err);
    }
}

#[test]
fn a_surprising_fall_is_explained() {
    let explains = |link| {
        bivalent(&format!("sweep {link}&v=2 --curve lat")).out.contains("only a finished write")
    };
    assert_eq!(["cap?mode=ap", "cap?mode=cp&len=2s"].map(explains), [true, false]);
}
