//! A move of latency, loss or crashes says what it has done, and a slider ends where the run allows.

use crate::agreeing_texts::{after_change, with_change};
use crate::helpers::{assert_none, opening, selected, visible_controls};
use figure::Figure;

fn effect(figure: &Figure) -> String {
    figure.report().network_effect.unwrap_or_default()
}

#[test]
fn latency_that_keeps_the_result_names_only_the_delay() {
    let start = opening("cap");
    let old = start.param_value("lat").expect("a latency");
    assert_eq!(effect(&start), "");
    let slower = with_change(start, "lat", "200ms");
    assert_eq!(effect(&slower), "Messages now take longer to arrive.");
    assert_eq!(effect(&with_change(slower, "lat", &old)), "");
}

#[test]
fn another_setting_has_no_such_sentence() {
    let slower = after_change("cap", "lat", "200ms");
    assert_eq!(effect(&with_change(slower, "mode", "cp")), "");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn both_ends_of_every_network_slider_explain_themselves() {
    let mut problems = Vec::new();
    for entry in selected() {
        let keys: Vec<_> = entry.slider_names().into_iter().flat_map(|it| it.1).collect();
        let start = opening(entry.id);
        let sliders = visible_controls(&start).into_iter();
        for spec in
            sliders.filter(|it| keys.contains(&it.id) && figure::curves::grid::is_slider(it))
        {
            for value in [spec.min, spec.max].map(|value| spec.text(value)) {
                if start.param_value(spec.id).as_ref() == Some(&value) {
                    continue;
                }
                let mut figure = after_change(entry.id, spec.id, &value);
                while figure.work_auxiliary(100_000) {}
                let report = figure.report();
                let is_explained = report.network_effect.is_some()
                    || report.harmless_faults.is_some()
                    || report.note.is_some();
                if !is_explained {
                    problems.push(format!(
                        "{}, {}={value}: {}",
                        entry.id,
                        spec.id,
                        effect(&figure)
                    ));
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn the_sliders_of_the_quorums_end_at_the_number_of_replicas() {
    for replicas in [3, 7] {
        let figure = after_change("quorums", "n", &replicas.to_string());
        let end = |id| {
            let index = figure.entry().specs.iter().position(|spec| spec.id == id);
            figure.slider_end(index.expect(id))
        };
        assert_eq!([end("r"), end("w")], [replicas; 2]);
        assert!(end("n") > replicas);
    }
}
