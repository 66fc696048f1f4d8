//! Properties that every diagram must have.

use diagrams::ENTRIES;
use figure::VerdictStatus::Holds;
use figure::{Action, Clock, Frame};
use figure::{Entry, Figure};
use machine::Time;
use params::{Kind, Link};
use scene::{Scene, Target};

const FRAME: Frame = Frame { width: 915.0, height: 480.0, view: None, zoom: 1.0 };

fn finished(entry: &Entry, query: &str) -> Box<dyn Figure> {
    let (link, issues) = Link::parse(&format!("{}?{query}", entry.id));
    assert_eq!(issues, [], "{query}");
    let mut figure = entry.open(&link);
    while figure.work(10_000) {}
    figure
}

/// The same where a protocol runs: on the map none does, so its workbench is opened.
fn running(entry: &Entry, query: &str) -> Box<dyn Figure> {
    let bench = if entry.id == "layers" { "show=pbft&" } else { "" };
    finished(entry, &format!("{bench}{query}"))
}

/// The queries of the presets, without their moments, and the diagram as it opens.
fn queries(entry: &Entry) -> Vec<String> {
    let preset = |query: &str| {
        let kept = query.split('&').filter(|pair| !pair.starts_with("t="));
        kept.collect::<Vec<_>>().join("&")
    };
    let presets = lessons::of(entry.id).examples.iter().map(|found| preset(found.query()));
    [String::new()].into_iter().chain(presets).collect()
}

fn messages(figure: &dyn Figure) -> Vec<String> {
    figure.warnings().iter().map(|issue| format!("{}: {}", issue.key, issue.message)).collect()
}

/// The targets in the picture as a whole and in each view, and the figure itself.
fn targets(figure: &mut dyn Figure) -> Vec<Target> {
    let views = figure.entry().views.len();
    let mut targets = vec![Target::default()];
    for view in [None].into_iter().chain((0..views).map(Some)) {
        let mut scene = Scene::default();
        figure.draw(Frame { view, ..FRAME }, &mut scene);
        targets.extend(scene.hits.iter().map(|hit| hit.target.clone()));
    }
    targets.sort();
    targets.dedup();
    targets
}

/// The interventions that are offered at the playhead: what is done, and what the menu says.
fn offered(figure: &mut dyn Figure) -> Vec<(String, String)> {
    let targets = targets(figure);
    let choices = targets.iter().flat_map(|target| figure.menu(target)).collect::<Vec<_>>();
    let code = |action: &Action| match action {
        Action::Intervene(code) => Some(code.clone()),
        _ => None,
    };
    choices
        .iter()
        .filter_map(|choice| Some((code(&choice.action)?, choice.label.clone())))
        .collect()
}

/// A moment in the middle of a run, as a link has it.
fn middle(figure: &dyn Figure) -> Time {
    let second = Time::s(1).as_us();
    let half = figure.end().as_us() / 2;
    Time::us(if figure.entry().clock == Clock::Time { half } else { half / second * second })
}

#[test]
fn a_moment_after_the_end_is_said_and_the_end_is_shown() {
    for entry in crate::reader::selected() {
        let figure = finished(entry, "t=99999");
        assert_eq!(figure.now(), figure.end(), "{}", entry.id);
        let said = messages(figure.as_ref());
        assert!(said.iter().any(|said| said.starts_with("t: ")), "{}: {said:?}", entry.id);
    }
}

#[test]
fn an_intervention_after_the_end_and_one_that_is_none_are_said() {
    for entry in crate::reader::selected() {
        let mut figure = running(entry, "");
        figure.seek(middle(figure.as_ref()));
        let Some((code, _)) = offered(figure.as_mut()).into_iter().next() else {
            panic!("{} offers no intervention", entry.id)
        };
        let late = running(entry, &format!("ev={code}@9000"));
        let said = messages(late.as_ref());
        assert!(said.iter().any(|said| said.contains(&format!("{code}@9000"))), "{said:?}");

        let none = running(entry, "ev=?!@0");
        let said = messages(none.as_ref());
        assert!(said.iter().any(|said| said.contains("left out")), "{}: {said:?}", entry.id);
        assert_eq!(none.link(false).ev, "", "{}", entry.id);
    }
}

#[test]
fn a_run_that_is_too_large_stops_where_it_is_said_to() {
    let limit = 200;
    for entry in crate::reader::selected() {
        let mut figure = entry.open_with_limit(limit, &Link::default());
        while figure.work(10_000) {}
        // A run that is a graph, or is short by its nature, has other limits.
        if figure.computed_until() < figure.end() {
            let said = messages(figure.as_ref());
            assert!(said.iter().any(|said| said.contains("too large")), "{}: {said:?}", entry.id);
            figure.seek(figure.end());
            assert_eq!(figure.now(), figure.computed_until(), "{}", entry.id);
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_verdict_that_turns_is_told_once_and_marked() {
    for entry in crate::reader::selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            let end = figure.end();
            figure.seek(Time::ZERO);
            figure.take_log_lines();
            figure.seek(end);
            let (report, said) = (figure.report(), figure.take_log_lines());
            for verdict in report.verdicts.iter().filter(|one| one.since > Some(Time::ZERO)) {
                let line = format!("{}: {}", verdict.label, verdict.why);
                let told = said.iter().filter(|said| said.words == line).count();
                assert_eq!(told, 1, "{}?{query}: {line}", entry.id);
            }
            assert_eq!(figure.take_log_lines(), [], "{}?{query}: nothing is told twice", entry.id);
            let turned = report
                .verdicts
                .iter()
                .filter(|one| one.standing == figure::VerdictStatus::Violated);
            for verdict in turned.filter(|one| one.since.is_some()) {
                let marked = report.marks.iter().any(|mark| Some(mark.at) == verdict.since);
                assert!(marked, "{}?{query}: {}", entry.id, verdict.label);
            }
        }
    }
}

/// Keys are told apart by whatever judges them.
#[test]
fn a_linearizable_run_has_no_stale_reads() {
    let mut runs = 0;
    for entry in crate::reader::selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            figure.seek(figure.end());
            let report = figure.report();
            let holds = |id| report.verdicts.iter().any(|it| it.id == id && it.standing == Holds);
            let stale = report.readout.iter().find(|reading| reading.id == "stale");
            if let Some(stale) = stale.filter(|_| holds("linearizable")) {
                assert_eq!(stale.text(), "0", "{}?{query}", entry.id);
                runs += 1;
            }
        }
    }
    assert!(runs > 5, "{runs}");
}

#[test]
fn who_takes_no_commands_is_not_asked() {
    for entry in ENTRIES.iter().filter(|entry| entry.clock == Clock::Time) {
        let figure = finished(entry, "ev=iA-0@0.1");
        assert!(!messages(figure.as_ref()).is_empty(), "{}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_intervention_is_called_the_same_everywhere_and_can_be_taken_back() {
    for entry in crate::reader::selected() {
        let mut figure = running(entry, "");
        let moment = middle(figure.as_ref());
        figure.seek(moment);
        let (before, hash) = (figure.link(false).to_string(), figure.hash());
        for (code, label) in offered(figure.as_mut()).into_iter().take(12) {
            let mut figure = running(entry, "");
            figure.seek(moment);
            figure
                .apply_action(&Action::Intervene(code.clone()))
                .unwrap_or_else(|issue| panic!("{}", issue.message));
            let made = figure.interventions();
            assert_eq!(made.len(), 1, "{}: {code}", entry.id);
            let (offered, listed) = (label.to_lowercase(), made[0].label.to_lowercase());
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
fn what_is_so_already_is_refused_and_nothing_changes() {
    for entry in crate::reader::selected() {
        let mut figure = running(entry, "");
        figure.seek(middle(figure.as_ref()));
        let cut = offered(figure.as_mut()).into_iter().find(|(code, _)| code.starts_with('k'));
        let Some((code, _)) = cut else { continue };
        figure.apply_action(&Action::Intervene(code.clone())).expect("a cut");
        let (link, now) = (figure.link(true).to_string(), figure.now());
        let refused = figure.apply_action(&Action::Intervene(code)).expect_err("it is cut already");
        assert!(refused.message.contains("already"), "{}", refused.message);
        assert_eq!((figure.link(true).to_string(), figure.now()), (link, now), "{}", entry.id);
    }
}

#[test]
fn nothing_is_offered_for_what_is_not_there() {
    for entry in crate::reader::selected() {
        let offered = finished(entry, "").menu(&Target::parse("nobody"));
        assert!(offered.is_empty(), "{}: {offered:?}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn everything_that_is_offered_can_be_done() {
    for entry in crate::reader::selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            let moment = middle(figure.as_ref());
            figure.seek(moment);
            for target in targets(figure.as_mut()) {
                for choice in figure.menu(&target).into_iter().take(2) {
                    assert!(!choice.label.is_empty(), "{}: {target}", entry.id);
                    // What only looks is done on this one.
                    if matches!(choice.action, Action::Look(_)) {
                        figure
                            .apply_action(&choice.action)
                            .unwrap_or_else(|issue| panic!("{}", issue.message));
                        figure.seek(moment);
                    }
                }
            }
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_link_is_the_run_that_it_was_made_of() {
    for entry in crate::reader::selected() {
        for query in queries(entry) {
            let mut figure = finished(entry, &query);
            let link = figure.link(true).to_string();
            let (parsed, _) = Link::parse(&link);
            let mut again = entry.open(&parsed);
            assert_eq!(again.hash(), figure.hash(), "{link}");
            assert_eq!(again.link(true).to_string(), link);
            assert_eq!(messages(again.as_ref()), [""; 0], "{link}");
        }
    }
}

#[test]
fn a_diagram_with_a_paste_box_accepts_its_keys() {
    for entry in crate::reader::selected() {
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

/// Links with every combination of a diagram's choices and switches, in a short run; of very many every
/// so manieth.
fn combinations(entry: &Entry) -> Vec<String> {
    const MOST: usize = 300;
    let mut all = vec![String::new()];
    for spec in entry.specs {
        let values: Vec<&str> = match spec.kind {
            Kind::Choice(options) => options.iter().map(|option| option.id).collect(),
            Kind::Switch => vec!["off", "on"],
            _ => continue,
        };
        let with = |query: &String| {
            let pair = |value: &&str| format!("{query}&{}={value}", spec.id);
            values.iter().map(pair).collect::<Vec<_>>()
        };
        all = all.iter().flat_map(with).collect();
        // A prime, so that no choice is left out by its rhythm.
        if all.len() > 64 * MOST {
            all = all.into_iter().step_by(7).collect();
        }
    }
    let every = all.len().div_ceil(MOST) | 1;
    all.into_iter().step_by(every).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_combination_of_choices_opens_and_runs() {
    for entry in crate::reader::selected() {
        for query in combinations(entry) {
            let link = Link::parse(&format!("{}?len=1ms{query}", entry.id)).0;
            let mut figure = entry.open_with_limit(20_000, &link);
            while figure.work(10_000) {}
            figure.seek(figure.end());
            let mut scene = Scene::default();
            figure.draw(FRAME, &mut scene);
            assert_eq!(scene.validate(), Ok(()), "{}?{query}", entry.id);
            assert!(!figure.report().verdicts.is_empty(), "{}?{query}", entry.id);
        }
    }
}

#[test]
fn a_game_that_is_too_large_is_said() {
    let entry = ENTRIES.iter().find(|entry| entry.id == "bivalence").expect("the diagram");
    let mut figure = entry.open(&Link::parse("bivalence?coin=early&clocks=on").0);
    while figure.work(10_000) {}
    assert!(
        messages(figure.as_ref()).iter().any(|said| said.contains("Timeouts are switched off"))
    );
    assert_eq!(figure.param_value("clocks").as_deref(), Some("off"));
}

#[test]
fn every_place_of_the_map_opens_a_run() {
    for place in diagrams::layers::map::NODES {
        let (link, _) = Link::parse(place.run);
        let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram);
        let figure = entry.unwrap_or_else(|| panic!("{}: {}", place.id, place.run)).open(&link);
        assert!(figure.warnings().is_empty(), "{}: {:?}", place.id, figure.warnings());
    }
}

#[test]
fn evidence_is_dragged_along_its_lifetime() {
    let link = Link::parse("evidence-cost?life=1s").0;
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    while figure.work(100_000) || figure.work_auxiliary(100_000) {}
    let mut scene = Scene::default();
    figure.draw(FRAME, &mut scene);
    let yours = scene
        .hits
        .iter()
        .find(|hit| hit.matches(&Target::parse("yours")))
        .expect("a point of one's own");
    let from = yours.rect.center();
    let tick = scene.items.iter().find_map(|item| match item {
        scene::Item::Text { at, text, .. } if text == "3 s" => Some(*at),
        _ => None,
    });
    let dragged = figure.gesture_action(&[from, tick.expect("a tick")]).expect("it can be dragged");
    assert_eq!(figure.apply_action(&dragged), Ok(()), "{dragged:?}");
    assert!(figure.link(false).to_string().contains("life=3s"), "{dragged:?}");
}

/// All that a figure has measured, a line each.
fn measured(figure: &mut dyn Figure) -> Vec<String> {
    figure::image::run_to_end(figure);
    figure.seek(figure.end());
    let report = figure.report();
    // Ways out are counted over a reader's visit, not in a run.
    let readings = report
        .readout
        .iter()
        .filter(|one| one.id != "escapes")
        .map(|one| format!("{}: {}", one.id, one.text()));
    readings
        .chain(report.verdicts.into_iter().map(|one| one.why))
        .chain(figure.text_alternative().rows.iter().map(|row| row.join(" ")))
        .collect()
}

/// What a diagram keeps of its measurements when a control moves must not depend on that control.
#[test]
#[ignore = "slow: cargo xtask test"]
fn after_any_control_a_figure_reports_what_its_link_does() {
    for entry in crate::reader::selected() {
        let query = match entry.id {
            "frontier" => "net=continents&runs=1",
            "quorums" => "r=1&w=1",
            _ => "",
        };
        let mut figure = finished(entry, query);
        measured(figure.as_mut());
        for spec in entry.specs {
            let now = spec.parse(&figure.param_value(spec.id).unwrap_or_default(), 0).0;
            let other =
                if now > spec.min { now.saturating_sub(spec.step) } else { now + spec.step };
            drop(figure.set_param(spec.id, &spec.text(other)));
            let link = figure.link(false);
            assert_eq!(measured(figure.as_mut()), measured(entry.open(&link).as_mut()), "{link}");
            drop(figure.set_param(spec.id, &spec.text(now)));
            measured(figure.as_mut());
        }
    }
}

/// Embedding pages select these buttons with the attribute `actions`.
#[test]
fn actions_without_a_button_are_still_offered() {
    for (link, code) in [("bivalence", "siblings"), ("guardian", "on=on"), ("evidence", "pDE")] {
        let items = crate::reader::open(link).menu(&Target::parse("more-actions"));
        assert!(items.iter().any(|it| format!("{:?}", it.action).contains(code)), "{items:?}");
    }
}
