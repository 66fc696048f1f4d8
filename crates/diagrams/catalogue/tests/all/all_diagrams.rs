//! Properties that every diagram must have.

use crate::helpers::selected;
use crate::lessons;
use catalogue::ENTRIES;
use figure::VerdictStatus::Holds;
use figure::{Action, Clock, Frame};
use figure::{Entry, Figure, MenuLevel};
use machine::Time;
use params::{Kind, Link};
use scene::{Scene, Target};
use scene_checks::Validate;

const FRAME: Frame = Frame { width: 915.0, height: 480.0, view: 0, zoom: 1.0 };

fn finished(entry: &Entry, query: &str) -> Figure {
    let (link, warnings) = Link::parse_stored(&format!("{}?{query}", entry.id));
    assert_eq!(warnings, [], "{query}");
    let mut figure = entry.open(&link);
    while figure.work(10_000) {}
    figure
}

/// Like `finished`, but opens the workbench of `layers`, because its map runs no protocol.
fn with_protocol(entry: &Entry, query: &str) -> Figure {
    let bench = if entry.id == "layers" { "show=pbft&" } else { "" };
    finished(entry, &format!("{bench}{query}"))
}

/// Returns the empty query and the query of each example, without its playhead time.
fn queries(entry: &Entry) -> Vec<String> {
    let without_time = |query: &str| {
        let kept = query.split('&').filter(|pair| !pair.starts_with("t="));
        kept.collect::<Vec<_>>().join("&")
    };
    let examples =
        lessons::of(entry.id).examples.iter().map(|example| without_time(example.query()));
    [String::new()].into_iter().chain(examples).collect()
}

fn warning_texts(figure: &Figure) -> Vec<String> {
    figure
        .warnings()
        .iter()
        .map(|warning| format!("{}: {}", warning.key, warning.message))
        .collect()
}

/// Returns the targets of each view, and the figure's own target.
fn targets(figure: &mut Figure) -> Vec<Target> {
    let views = figure.entry().views.len();
    let mut targets = vec![Target::default()];
    for view in 0..views {
        let mut scene = Scene::default();
        figure.draw(Frame { view, ..FRAME }, &mut scene);
        targets.extend(scene.hits.iter().map(|hit| hit.target.clone()));
    }
    targets.sort();
    targets.dedup();
    targets
}

/// Returns the code and the menu label of each intervention that is offered at the playhead.
fn offered(figure: &mut Figure) -> Vec<(String, String)> {
    let targets = targets(figure);
    let menu = targets.iter().flat_map(|target| figure.menu(target)).collect::<Vec<_>>();
    let code = |action: &Action| match action {
        Action::Intervene(code) => Some(code.clone()),
        _ => None,
    };
    menu.iter().filter_map(|item| Some((code(&item.action)?, item.label.clone()))).collect()
}

/// Returns the middle of the run, rounded down to a whole step if the diagram counts steps.
fn middle(figure: &Figure) -> Time {
    let second = Time::s(1).as_us();
    let half = figure.end().as_us() / 2;
    Time::us(if figure.entry().clock == Clock::Time { half } else { half / second * second })
}

#[test]
fn a_playhead_after_the_end_is_clamped_with_a_warning() {
    for entry in selected() {
        let figure = finished(entry, "t=99999");
        assert_eq!(figure.now(), figure.end(), "{}", entry.id);
        let warnings = warning_texts(&figure);
        assert!(warnings.iter().any(|text| text.starts_with("t: ")), "{}: {warnings:?}", entry.id);
    }
}

#[test]
fn late_and_invalid_interventions_cause_warnings() {
    for entry in selected() {
        let mut figure = with_protocol(entry, "");
        figure.seek(middle(&figure));
        let Some((code, _)) = offered(&mut figure).into_iter().next() else {
            panic!("{} offers no intervention", entry.id)
        };
        let late = with_protocol(entry, &format!("ev={code}@9000"));
        let warnings = warning_texts(&late);
        assert!(warnings.iter().any(|text| text.contains(&format!("{code}@9000"))), "{warnings:?}");

        let invalid = with_protocol(entry, "ev=?!@0");
        let warnings = warning_texts(&invalid);
        assert!(
            warnings.iter().any(|text| text.contains("left out")),
            "{}: {warnings:?}",
            entry.id
        );
        assert_eq!(invalid.link(false).ev, "", "{}", entry.id);
    }
}

#[test]
fn a_run_stops_at_the_event_limit_with_a_warning() {
    let limit = 200;
    for entry in selected() {
        let mut figure = entry.open_with_limit(limit, &Link::default());
        while figure.work(10_000) {}
        // A state graph or an inherently short run does not reach this limit.
        if figure.computed_until() < figure.end() {
            let warnings = warning_texts(&figure);
            assert!(
                warnings.iter().any(|text| text.contains("too large")),
                "{}: {warnings:?}",
                entry.id
            );
            figure.seek(figure.end());
            assert_eq!(figure.now(), figure.computed_until(), "{}", entry.id);
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_verdict_change_is_logged_once_and_marked() {
    for entry in selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            let end = figure.end();
            figure.seek(Time::ZERO);
            figure.take_log_lines();
            figure.seek(end);
            let (report, log) = (figure.report(), figure.take_log_lines());
            for verdict in report.verdicts.iter().filter(|verdict| verdict.since > Some(Time::ZERO))
            {
                let line = format!("{}: {}", verdict.label, verdict.explanation);
                let count = log.iter().filter(|logged| logged.text == line).count();
                assert_eq!(count, 1, "{}?{query}: {line}", entry.id);
            }
            assert_eq!(
                figure.take_log_lines(),
                [],
                "{}?{query}: no line is logged twice",
                entry.id
            );
            let violated = report
                .verdicts
                .iter()
                .filter(|verdict| verdict.status == figure::VerdictStatus::Violated);
            for verdict in violated.filter(|verdict| verdict.since.is_some()) {
                let marked = report.marks.iter().any(|mark| Some(mark.at) == verdict.since);
                assert!(marked, "{}?{query}: {}", entry.id, verdict.label);
            }
        }
    }
}

/// The checker and the count of stale reads must both treat each key separately.
#[test]
fn a_linearizable_run_has_no_stale_reads() {
    let mut runs = 0;
    for entry in selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            figure.seek(figure.end());
            let report = figure.report();
            let holds = |id| {
                report.verdicts.iter().any(|verdict| verdict.id == id && verdict.status == Holds)
            };
            let stale = report.metrics.iter().find(|metric| metric.id == "stale");
            if let Some(stale) = stale.filter(|_| holds("linearizable")) {
                assert_eq!(stale.text(), "0", "{}?{query}", entry.id);
                runs += 1;
            }
        }
    }
    assert!(runs > 5 || selected().len() < ENTRIES.len(), "{runs}");
}

#[test]
fn a_request_to_a_process_that_accepts_none_causes_a_warning() {
    for entry in ENTRIES.iter().filter(|entry| entry.clock == Clock::Time) {
        let figure = finished(entry, "ev=iA-0@0.1");
        assert!(!warning_texts(&figure).is_empty(), "{}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_intervention_has_a_consistent_label_and_can_be_undone() {
    for entry in selected() {
        let mut figure = with_protocol(entry, "");
        let moment = middle(&figure);
        figure.seek(moment);
        let (before, hash) = (figure.link(false).to_string(), figure.hash());
        for (code, label) in offered(&mut figure).into_iter().take(12) {
            let mut figure = with_protocol(entry, "");
            figure.seek(moment);
            figure
                .apply_action(&Action::Intervene(code.clone()))
                .unwrap_or_else(|warning| panic!("{}", warning.message));
            let interventions = figure.interventions();
            assert_eq!(interventions.len(), 1, "{}: {code}", entry.id);
            let (offered, listed) = (label.to_lowercase(), interventions[0].label.to_lowercase());
            assert!(offered.contains(&listed), "{}: {offered} is listed as {listed}", entry.id);
            while figure.work(10_000) {}
            figure.remove_intervention(0);
            while figure.work(10_000) {}
            assert_eq!(figure.link(false).to_string(), before, "{}: {code}", entry.id);
            assert_eq!(figure.hash(), hash, "{}: {code}", entry.id);
        }
    }
}

#[test]
fn a_redundant_intervention_is_rejected_and_changes_nothing() {
    for entry in selected() {
        let mut figure = with_protocol(entry, "");
        figure.seek(middle(&figure));
        let cut = offered(&mut figure).into_iter().find(|(code, _)| code.starts_with('k'));
        let Some((code, _)) = cut else { continue };
        figure.apply_action(&Action::Intervene(code.clone())).expect("a cut");
        let (link, now) = (figure.link(true).to_string(), figure.now());
        let refused =
            figure.apply_action(&Action::Intervene(code)).expect_err("the link is already cut");
        assert!(refused.message.contains("already"), "{}", refused.message);
        assert_eq!((figure.link(true).to_string(), figure.now()), (link, now), "{}", entry.id);
    }
}

#[test]
fn an_unknown_target_has_an_empty_menu() {
    for entry in selected() {
        let offered = finished(entry, "").menu(&Target::parse("nobody"));
        assert!(offered.is_empty(), "{}: {offered:?}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn menus_are_short_and_labelled_and_view_actions_can_be_applied() {
    for entry in selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            let moment = middle(&figure);
            figure.seek(moment);
            for target in targets(&mut figure) {
                let menu = figure.menu(&target);
                let first = menu.iter().filter(|item| item.level == MenuLevel::First).count();
                assert!(menu.is_empty() || (1..=3).contains(&first), "{}: {menu:?}", entry.id);
                for item in menu.into_iter().take(2) {
                    assert!(!item.label.is_empty(), "{}: {target}", entry.id);
                    // Only view actions are applied, because they leave the run unchanged.
                    if matches!(item.action, Action::ChangeView(_)) {
                        figure
                            .apply_action(&item.action)
                            .unwrap_or_else(|warning| panic!("{}", warning.message));
                        figure.seek(moment);
                    }
                }
            }
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_link_reproduces_its_run() {
    for entry in selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            let link = figure.link(true).to_string();
            let (parsed, _) = Link::parse_stored(&link);
            let mut reopened = entry.open(&parsed);
            assert_eq!(reopened.hash(), figure.hash(), "{link}");
            assert_eq!(reopened.link(true).to_string(), link);
            assert_eq!(warning_texts(&reopened), [""; 0], "{link}");
        }
    }
}

#[test]
fn a_diagram_with_a_paste_box_accepts_its_keys() {
    for entry in selected() {
        let keys = match entry.samples {
            Some(figure::PasteBox::RoundTrips) => {
                "net=own&rtt=Oslo,Rome,41,Delhi,140,120&in=&lead=&from=&users="
            }
            Some(figure::PasteBox::Latencies) => "p50=20000us&p99=30000us",
            Some(figure::PasteBox::Quorums) => "system=own&reads-of=A*B;C*D&writes-of=",
            None => continue,
        };
        let mut figure = finished(entry, "");
        let link = figure.link(false).to_string();
        let set = Action::Set(keys.to_owned());
        assert_eq!(figure.apply_action(&set), Ok(()), "{}", entry.id);
        assert_ne!(figure.link(false).to_string(), link, "{}", entry.id);
    }
}

/// Returns a query for each combination of a diagram's choices and switches. If there are too many
/// combinations, returns an evenly spaced sample.
fn combinations(entry: &Entry) -> Vec<String> {
    const COMBINATIONS_MAX: usize = 300;
    let mut queries = vec![String::new()];
    for spec in entry.specs {
        let values: Vec<&str> = match spec.kind {
            Kind::Choice(options) => options.iter().map(|option| option.id).collect(),
            Kind::Switch => vec!["off", "on"],
            _ => continue,
        };
        let extend = |query: &String| {
            let pair = |value: &&str| format!("{query}&{}={value}", spec.id);
            values.iter().map(pair).collect::<Vec<_>>()
        };
        queries = queries.iter().flat_map(extend).collect();
        // The stride is prime, so that it does not skip the same option in every cycle.
        if queries.len() > 64 * COMBINATIONS_MAX {
            queries = queries.into_iter().step_by(7).collect();
        }
    }
    let stride = queries.len().div_ceil(COMBINATIONS_MAX) | 1;
    queries.into_iter().step_by(stride).collect()
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_combination_of_choices_opens_and_runs() {
    for entry in selected() {
        for query in combinations(entry) {
            let link = Link::parse_stored(&format!("{}?len=1ms{query}", entry.id)).0;
            let mut figure = entry.open_with_limit(20_000, &link);
            while figure.work(10_000) {}
            figure.seek(figure.end());
            let mut scene = Scene::default();
            for view in 0..entry.views.len() {
                figure.draw(Frame { view, ..FRAME }, &mut scene);
                assert_eq!(scene.validate(), Ok(()), "{}?{query}, view {view}", entry.id);
            }
            assert!(!figure.report().verdicts.is_empty(), "{}?{query}", entry.id);
        }
    }
}

#[test]
fn a_bivalence_game_that_is_too_large_disables_timeouts_with_a_warning() {
    let entry = ENTRIES.iter().find(|entry| entry.id == "bivalence").expect("the diagram");
    let mut figure = entry.open(&Link::parse_stored("bivalence?coin=early&clocks=on").0);
    while figure.work(10_000) {}
    assert!(warning_texts(&figure).iter().any(|text| text.contains("Timeouts are switched off")));
    assert_eq!(figure.param_value("clocks").as_deref(), Some("off"));
}

#[test]
fn every_place_of_the_map_opens_a_run() {
    for place in catalogue::layers::map::NODES {
        let (link, _) = Link::parse(place.run);
        let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram);
        let figure = entry.unwrap_or_else(|| panic!("{}: {}", place.id, place.run)).open(&link);
        assert!(figure.warnings().is_empty(), "{}: {:?}", place.id, figure.warnings());
    }
}

#[test]
fn dragging_the_point_in_evidence_cost_sets_the_lifetime() {
    let link = Link::parse_stored("evidence-cost?life=1s").0;
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    while figure.work(100_000) || figure.work_auxiliary(100_000) {}
    let mut scene = Scene::default();
    figure.draw(FRAME, &mut scene);
    let own_point = scene
        .hits
        .iter()
        .find(|hit| hit.matches(&Target::parse("yours")))
        .expect("the point of the current settings");
    let from = own_point.rect.center();
    let tick = scene.items.iter().find_map(|item| match item {
        scene::Item::Text { at, text, .. } if text == "3 s" => Some(*at),
        _ => None,
    });
    let dragged = figure.gesture_action(&[from, tick.expect("a tick")]).expect("a drag action");
    assert_eq!(figure.apply_action(&dragged), Ok(()), "{dragged:?}");
    assert!(figure.link(false).to_string().contains("life=3s"), "{dragged:?}");
}

/// Finishes all work, and returns one line for each metric, verdict and text alternative row.
fn final_results(figure: &mut Figure) -> Vec<String> {
    figure::image::run_to_end(figure);
    figure.seek(figure.end());
    let report = figure.report();
    // `escapes` is counted over a reader's visit, not over one run.
    let metrics = report
        .metrics
        .iter()
        .filter(|metric| metric.id != "escapes")
        .map(|metric| format!("{}: {}", metric.id, metric.text()));
    metrics
        .chain(report.verdicts.into_iter().map(|verdict| verdict.explanation))
        .chain(figure.text_alternative().rows.iter().map(|row| row.join(" ")))
        .collect()
}

/// A measurement that stays cached when a control moves must not depend on that control.
#[test]
#[ignore = "slow: cargo xtask test --full"]
fn after_any_control_change_a_figure_has_the_same_results_as_its_link() {
    for entry in selected() {
        let query = match entry.id {
            "frontier" => "net=continents&runs=1",
            "quorums" => "r=1&w=1",
            _ => "",
        };
        let mut figure = finished(entry, query);
        final_results(&mut figure);
        for spec in sampling::cases(entry.specs, entry.number.into()) {
            let current = spec.parse(&figure.param_value(spec.id).unwrap_or_default(), 0).0;
            let other = if current > spec.min {
                current.saturating_sub(spec.step)
            } else {
                current + spec.step
            };
            drop(figure.set_param(spec.id, &spec.text(other)));
            let link = figure.link(false);
            assert_eq!(final_results(&mut figure), final_results(&mut entry.open(&link)), "{link}");
            drop(figure.set_param(spec.id, &spec.text(current)));
            final_results(&mut figure);
        }
    }
}

/// Embedding pages select these buttons with the attribute `actions`.
#[test]
fn actions_without_a_button_are_still_offered() {
    for (link, code) in [("bivalence", "siblings"), ("guardian", "on=on"), ("evidence", "pDE")] {
        let items = crate::helpers::open(link).menu(&Target::parse("more-actions"));
        assert!(items.iter().any(|item| format!("{:?}", item.action).contains(code)), "{items:?}");
    }
}
