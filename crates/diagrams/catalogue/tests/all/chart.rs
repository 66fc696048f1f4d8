//! The chart of many runs: a fault never looks like a cure, and each chart shows its lesson.

use crate::first_screen::{SIZES, draw, picture_problems};
use crate::helpers::{
    assert_none, finish, open, opening, selected, subject_example, visible_controls,
};
use figure::curves::{ChartView, Curves, Label, Layer, grid};
use figure::{Entry, Figure, VerdictStatus};
use params::Spec;
use sampling::{all_seeds, cases};
use scene::{Point, Rect};

/// The charts that do improve with more faults, for some entry of the diagram's first menu: the
/// diagram, the slider and the reason. A sentence under each of them has to explain it.
const EXCEPTIONS: &[(&str, &str, &str)] = &[
    ("flp-triangle", "loss", "The adversary needs every vote to keep the processes undecided."),
    ("flp-triangle", "crashes", "The survivors wait for each other, so they see the same votes."),
    ("partitions", "crashes", "A suspicion of a partitioned node is correct once it has crashed."),
];

/// The size of the small chart in the side panel, and the longest note that fits two lines there.
const PANEL: (f32, f32) = (276.0, 96.0);
const NOTE_MAX: usize = 86;

/// Computes the curve of a slider.
fn curve_of<'a>(figure: &'a mut Figure, slider: &str) -> &'a Curves {
    let entry = figure.entry();
    figure.enlarge_curve(slider);
    let curves = figure.curves().expect("a diagram with curves");
    assert_eq!(curves.plan().curve.as_ref().map(|curve| curve.spec.id), Some(slider));
    curves.complete(entry);
    curves
}

/// Returns the mean of a quantity at each point of the curve.
fn means(curves: &Curves, id: &str) -> Vec<Option<f64>> {
    let (plan, series) = (curves.plan(), curves.plan().measure.index(id).expect(id));
    let points = &plan.curve.as_ref().expect("a curve").points;
    points.iter().map(|point| Some(curves.estimate(&point.link, series)?.mean)).collect()
}

fn sliders(figure: &Figure) -> Vec<&'static Spec> {
    visible_controls(figure).into_iter().filter(|spec| grid::is_slider(spec)).collect()
}

fn with_measure() -> Vec<&'static Entry> {
    selected().into_iter().filter(|entry| entry.sampler.is_some()).collect()
}

/// Opens a diagram, and sets its first control as the page does.
fn with_choice(entry: &Entry, control: &Spec, value: u64) -> Figure {
    let value = control.text(value);
    if entry.subjects.contains(&control.id) {
        return subject_example(entry, control.id, &value);
    }
    let mut figure = opening(entry.id);
    figure.adjust(control.id, &value);
    figure
}

/// Finds two values of a slider between which the good band grows, or a time or a cost falls.
fn improvement(curves: &Curves) -> Option<[u64; 2]> {
    let (curve, measure) = (curves.plan().curve.as_ref()?, &curves.plan().measure);
    let plot = measure.plot(curve.spec.id);
    match measure.indices(plot)[..] {
        [.., good] if plot.is_stacked => curves.change(curve, good, true),
        ref lines => lines.iter().find_map(|line| curves.change(curve, *line, false)),
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn more_loss_and_more_crashes_never_raise_the_share_of_good_outcomes() {
    let (mut problems, mut unneeded) = (Vec::new(), EXCEPTIONS.to_vec());
    // Only a run of all cases can show that an exception is not needed.
    unneeded.retain(|(id, ..)| all_seeds() && selected().iter().any(|entry| entry.id == *id));
    for entry in with_measure() {
        let first = visible_controls(&opening(entry.id))[0];
        let choices = match grid::is_slider(first) {
            true => vec![first.min, first.default, first.max],
            false => (first.min..=first.max).collect(),
        };
        for choice in cases(choices, entry.number.into()) {
            let mut figure = with_choice(entry, first, choice);
            let mut faults = sliders(&figure);
            faults.retain(|spec| ["message loss", "node crashes"].contains(&spec.label));
            for slider in faults.into_iter().map(|spec| spec.id) {
                let case = format!("{} with {}, {slider}", entry.id, first.text(choice));
                let curves = curve_of(&mut figure, slider);
                let measure = &curves.plan().measure;
                let has_violation = || means(curves, "violating").iter().any(|it| *it > Some(0.0));
                if entry.id == "guardian" && has_violation() {
                    problems.push(format!("{case}: a violation despite the mechanism"));
                }
                let Some(values) = improvement(curves) else { continue };
                let is_explained = measure.remarks.iter().any(|it| it.sliders.contains(&slider));
                match EXCEPTIONS.iter().find(|it| (it.0, it.1) == (entry.id, slider)) {
                    Some(exception) if is_explained => unneeded.retain(|it| it != exception),
                    _ => problems.push(format!("{case}: improves between {values:?}")),
                }
            }
        }
    }
    problems.extend(unneeded.iter().map(|exception| format!("{exception:?} is no exception")));
    assert_none(&problems);
}

#[test]
fn a_fault_that_breaks_the_adversarys_tie_is_explained() {
    for (slider, values) in [("loss", &["4%", "8%", "13%", "17%"][..]), ("crashes", &["1"])] {
        let mut figure = opening("flp-triangle");
        let curves = curve_of(&mut figure, slider);
        assert!(improvement(curves).is_some(), "{slider}");
        let note = curves.view(PANEL.0, PANEL.1).expect("a chart").note;
        assert!(note.contains("break the adversary's tie"), "{note}");
        let mut decided_runs = 0;
        for value in values {
            figure.adjust(slider, value);
            finish(&mut figure);
            let report = figure.report();
            if report.verdicts.iter().all(|verdict| verdict.status == VerdictStatus::Holds) {
                let cause = report.explanation.expect("a cause").cause;
                assert!(cause.contains("FLP needs only"), "{cause}");
                decided_runs += 1;
            }
        }
        assert!(decided_runs > 0, "{slider}");
    }
}

#[test]
fn a_run_in_which_the_threat_never_arose_is_not_counted_as_safe() {
    // Without retries, heavy loss almost always prevents the late write.
    let fragile = || {
        open(
            "evidence?clock=monotonic&buffer=200ms&pause=2s&pace=manual&jitter=0%&\
              timeout=3s&len=4s&ev=ic1-1@0.7,ic3-1@2,ic3-0@3.5,iD-0@3.6,ic3-0@3.9",
        )
    };
    let mut fenced = fragile();
    fenced.adjust("check", "storage");
    let guardian = |guard| open(&format!("guardian?guard={guard}"));
    // The released share of violations, and its value wherever a run is tested.
    for (mut figure, released, share) in [
        (fragile(), "late", 100.0),
        (fenced, "late", 0.0),
        (guardian("dedup"), "with", 0.0),
        (guardian("read-index"), "with", 0.0),
    ] {
        let link = figure.link(false).to_string();
        let curves = curve_of(&mut figure, "loss");
        let [untested, safe] = ["untested", "safe"].map(|id| means(curves, id));
        assert!(untested[0] <= Some(50.0) && untested[12] > Some(90.0), "{link}: {untested:?}");
        assert!(safe[12] < Some(10.0), "{link}: {safe:?}");
        for (value, untested) in means(curves, released).into_iter().zip(untested) {
            assert_eq!(value, (untested < Some(100.0)).then_some(share), "{link}");
        }
    }
}

#[test]
fn the_violations_without_a_mechanism_are_a_share_of_all_runs() {
    let mut figure = open("guardian?guard=dedup");
    let curves = curve_of(&mut figure, "loss");
    assert_eq!(means(curves, "without")[0], Some(50.0));
    assert_eq!(means(curves, "without"), means(curves, "safe"));
}

#[test]
fn reads_are_stale_exactly_if_the_quorums_need_not_overlap() {
    // The opening has N = 5, R = 3 and W = 3, and each slider varies one of them.
    for (slider, expected) in [
        ("r", &[true, true, false, false, false][..]),
        ("w", &[true, true, false, false, false]),
        ("n", &[false, false, false, true, true, true, true]),
    ] {
        let mut figure = opening("quorums");
        let stale = means(curve_of(&mut figure, slider), "stale");
        assert_eq!(stale.len(), expected.len());
        for (share, is_possible) in stale.iter().zip(expected) {
            let is_right = if *is_possible { *share > Some(25.0) } else { *share == Some(0.0) };
            assert!(is_right, "{slider}: {stale:?}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_latency_slider_of_pacelc_charts_the_read_latency() {
    let mut figure = opening("pacelc");
    let curves = curve_of(&mut figure, "scale");
    let reads: Vec<f64> = means(curves, "read").into_iter().flatten().collect();
    assert!(reads.is_sorted() && reads[reads.len() - 1] > 10.0 * reads[0], "{reads:?}");
    let view = curves.view(PANEL.0, PANEL.1).expect("a chart");
    assert!(view.labels.iter().any(|label| label.text == "average run"), "{view:?}");
}

#[test]
fn stale_reads_that_fall_with_latency_are_explained() {
    for (id, choice, is_explained) in [
        ("cap", None, false),
        ("cap", Some(("w", "2")), true),
        ("guarantees", None, true),
        ("cap", Some(("mode", "cp")), false),
    ] {
        let mut figure = opening(id);
        if let Some((key, value)) = choice {
            figure.adjust(key, value);
        }
        let note = curve_of(&mut figure, "lat").view(PANEL.0, PANEL.1).expect("a chart").note;
        assert_eq!(note.contains("slow writes finish later"), is_explained, "{id}: {note}");
    }
}

/// Returns the points of an SVG path.
fn corners(path: &str) -> Vec<Point> {
    let point = |text: &str| {
        let (x, y) = text.split_once(' ')?;
        Some(Point::new(x.parse().ok()?, y.parse().ok()?))
    };
    path.split(['M', 'L']).filter_map(point).collect()
}

/// Returns true if a label's centre, or else the end of its pointer, lies on a band or a line.
fn is_anchored(label: &Label, layer: &Layer) -> bool {
    let at = label.pointer.map_or(label.bounds().center(), |[x, _, y]| Point::new(x, y));
    let corners = corners(&layer.path);
    let edges = corners.windows(2).filter(|it| (it[0].x <= at.x) != (it[1].x <= at.x));
    let heights = edges.map(|it| it[0].lerp(it[1], (at.x - it[0].x) / (it[1].x - it[0].x)).y);
    let (top, bottom) = heights.fold((f32::MAX, f32::MIN), |(a, b), y| (a.min(y), b.max(y)));
    (top - 0.5..=bottom + 0.5).contains(&at.y)
}

/// Returns the labels that lie on one of the chart's lines.
fn crossed_labels(view: &ChartView) -> impl Iterator<Item = &str> {
    let mut points = Vec::new();
    for line in view.series.iter().filter(|it| it.fill == 0.0).flat_map(|it| it.path.split('M')) {
        for ends in corners(line).windows(2) {
            points.extend((0..=20_u8).map(|step| ends[0].lerp(ends[1], f32::from(step) / 20.0)));
        }
    }
    let labels = view.labels.iter();
    labels.filter(move |it| points.iter().any(|at| it.bounds().contains(*at))).map(|it| &*it.text)
}

/// Checks that the bands add up to 100 %, and that the small chart names all that it shows.
fn small_chart_problems(curves: &Curves) -> Vec<String> {
    let (curve, measure) = (curves.plan().curve.as_ref().expect("a curve"), &curves.plan().measure);
    let (plot, view) =
        (measure.plot(curve.spec.id), curves.view(PANEL.0, PANEL.1).expect("a chart"));
    let parts: Vec<_> = plot.parts.iter().map(|(id, name)| (means(curves, id), *name)).collect();
    let mut problems = Vec::new();
    for point in (0..curve.points.len()).filter(|_| plot.is_stacked) {
        let sum: f64 = parts.iter().filter_map(|(means, _)| means[point]).sum();
        if (sum - 100.0).abs() > 0.01 {
            problems.push(format!("the bands of point {point} add up to {sum}"));
        }
    }
    if !view.title.starts_with("Other runs") {
        problems.push(format!("the title is {:?}", view.title));
    }
    let is_whole = |means: &[Option<f64>]| means.iter().all(|mean| *mean == Some(100.0));
    if let Some((_, name)) = parts.iter().find(|(means, _)| plot.is_stacked && is_whole(means)) {
        let is_stated = view.labels[0].text == format!("{name}: 100\u{a0}%");
        if !is_stated || !view.series.is_empty() || !view.frame.is_empty() {
            problems.push(format!("one band fills the plot: {view:?}"));
        }
        return problems;
    }
    for value in view.labels.iter().filter(|it| it.name.is_empty()) {
        if !view.series.iter().any(|layer| is_anchored(value, layer)) {
            problems.push(format!("{:?} is at no line", value.text));
        }
    }
    for ((_, name), layer) in parts.iter().zip(&view.series) {
        let labels = view.labels.iter().filter(|it| it.name == *name && !is_anchored(it, layer));
        problems.extend(labels.map(|it| format!("{:?} is not at its band or line", it.text)));
    }
    let drawn = parts.iter().filter(|(means, _)| means.iter().any(|mean| *mean > Some(2.0)));
    let ends = [curve.points.first(), curve.points.last()].into_iter().flatten();
    for end in ends.map(|point| curve.spec.display(point.value)) {
        if view.labels.iter().all(|label| label.name.is_empty() || !end.starts_with(&label.name)) {
            problems.push(format!("the end value {end:?} is missing"));
        }
    }
    for name in drawn.map(|(_, name)| (*name).to_owned()) {
        if view.labels.iter().all(|label| label.name != name) {
            problems.push(format!("the label {name:?} is missing"));
        }
    }
    if view.labels.iter().filter(|label| label.bounds().right() < view.left).count() < 2 {
        problems.push("the y axis has no scale".to_owned());
    }
    problems.extend(crossed_labels(&view).map(|text| format!("a line crosses {text:?}")));
    // The highest value of the y axis reaches into the margin above the plot.
    let area = Rect::new(0.0, -7.0, PANEL.0, PANEL.1 + 7.0).inset(-1.0, -1.0);
    let outside = view.labels.iter().filter(|label| !area.covers(label.bounds()));
    problems.extend(outside.map(|label| format!("{:?} is cut off", label.text)));
    if !(1..=NOTE_MAX).contains(&view.note.chars().count()) {
        problems.push(format!("the note is {:?}", view.note));
    }
    problems
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_chart_of_an_opening_is_legible_in_both_sizes() {
    let mut problems = Vec::new();
    for entry in cases(with_measure(), 1) {
        let mut figure = opening(entry.id);
        let ids: Vec<_> = sliders(&figure).into_iter().map(|spec| spec.id).collect();
        assert!(entry.charted.is_none_or(|id| ids.contains(&id)), "{}", entry.id);
        for id in ids {
            let curves = curve_of(&mut figure, id);
            let mut found = entry.charted.map_or(Vec::new(), |_| small_chart_problems(curves));
            found.extend(picture_problems(&mut figure, entry.views.len()));
            if draw(&mut figure, entry.views.len(), SIZES[0]).hits.len() < 16 {
                found.push("it has too few dots".to_owned());
            }
            problems.extend(found.into_iter().map(|it| format!("{}, {id}: {it}", entry.id)));
        }
    }
    assert_none(&problems);
}

#[test]
fn two_nodes_have_their_shares_of_suspicion_at_every_crash_rate() {
    assert_none(&small_chart_problems(curve_of(&mut opening("partitions"), "crashes")));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn labels_stay_at_their_curves_and_a_single_outcome_needs_no_plot() {
    for (id, slider, value, has_plot) in [
        ("hol", "d", "57", true),
        ("guarantees", "crash", "54", true),
        ("quorums", "lat", "77ms", false),
    ] {
        let mut figure = opening(id);
        figure.adjust(slider, value);
        let curves = curve_of(&mut figure, slider);
        assert_none(&small_chart_problems(curves));
        let view = curves.view(PANEL.0, PANEL.1).expect("a chart");
        assert_eq!(!view.series.is_empty(), has_plot, "{id}");
        if id == "hol" {
            let labels = curves.view(PANEL.0, 140.0).expect("a chart").labels;
            let y = |text: &str| labels.iter().find(|it| it.text.starts_with(text)).expect(text).y;
            assert!(y("TCP").max(y("500")) < y("QUIC").min(y("130")), "{labels:?}");
        }
    }
}
