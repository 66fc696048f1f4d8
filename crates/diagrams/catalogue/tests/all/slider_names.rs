//! The slider names `latency`, `loss` and `crashes`, and the messages about guessed ids and keys.

use crate::helpers::{entry, open, selected, visible_controls};
use catalogue::ENTRIES;
use figure::unknown_diagram;
use params::Link;

const NAMES: [&str; 3] = ["latency", "loss", "crashes"];

#[test]
fn each_name_stands_for_one_visible_control_of_every_diagram_that_has_it() {
    for entry in selected() {
        let expected = match entry.id {
            "bivalence" => &[][..],
            // Its start is a map without time.
            "layers" => &NAMES[1..],
            // Its two endpoints never crash.
            "hol" => &NAMES[..2],
            _ => &NAMES,
        };
        let visible = visible_controls(&open(entry.id));
        for name in NAMES {
            let specs = entry.controls_named(name);
            let keys: Vec<_> = specs.iter().map(|spec| spec.id).collect();
            let shown = specs.iter().filter(|spec| visible.contains(spec)).count();
            assert_eq!(shown, usize::from(expected.contains(&name)), "{}: {name}", entry.id);
            assert!(keys.iter().all(|key| entry.controls.contains(key)), "{}: {keys:?}", entry.id);
            let listed = entry.slider_names().into_iter().filter(|it| it.0 == name);
            assert_eq!(Vec::from_iter(listed.flat_map(|it| it.1)), keys);
        }
    }
}

#[test]
fn no_slider_name_makes_a_parameter_unreachable() {
    for entry in selected() {
        for spec in entry.specs {
            let mut words = entry.slider_names().into_iter().map(|it| it.0).chain([spec.id]);
            assert!(words.any(|it| entry.controls_named(it).contains(&spec)), "{}", spec.id);
        }
    }
}

#[test]
fn an_unknown_diagram_gets_the_nearest_id() {
    for (guess, id) in
        [("flp", "flp-triangle"), ("quorum", "quorums"), ("3", "cap"), ("CAP", "cap")]
    {
        let expected = format!("unknown diagram \"{guess}\": did you mean \"{id}\"?");
        assert_eq!(unknown_diagram(ENTRIES, guess), expected);
    }
    assert!(unknown_diagram(ENTRIES, "16").contains("; expected one of flp-triangle, "));
}

#[test]
fn an_unknown_key_gets_the_nearest_key_and_the_visible_controls() {
    for (link, nearest) in [
        ("cap?latency=1s", Some("lat")),
        ("pacelc?Latency=1s", Some("scale")),
        ("partitions?latancy=1s", Some("p50")),
        ("hol?latency=1s", Some("d / rtt")),
        ("cap?crashes=3", Some("crash")),
        ("cap?pane=summary", Some("panes")),
        ("partitions?failure-rate=10", None),
    ] {
        let (parsed, _) = Link::parse(link);
        let warnings = entry(&parsed.diagram).open(&parsed).take_warnings();
        let [warning] = &warnings[..] else { panic!("{link}: {warnings:?}") };
        let suggested = warning.message.split_once("did you mean ");
        assert_eq!(suggested.and_then(|(_, rest)| rest.split('?').next()), nearest, "{link}");
        let items = visible_controls(&open(&parsed.diagram));
        let items: Vec<_> = items.iter().map(|it| format!("{} ({})", it.label, it.id)).collect();
        assert!(warning.message.ends_with(&format!(": {}.", items.join(", "))), "{warning:?}");
    }
}

#[test]
fn other_warnings_stay_as_they_are() {
    let cap = entry("cap");
    let warnings = cap.open(&Link::parse("cap?lat=slow&view=nowhere&colour=red").0).take_warnings();
    assert_eq!(warnings.len(), 3);
    for warning in warnings {
        assert_eq!(cap.explain_unknown_key(warning.clone()), warning);
    }
}
