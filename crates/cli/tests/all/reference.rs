//! Each link in the reference opens without warnings, and its run shows the claimed result.
//! A run's switch changes that result, which shows that the row's mechanism causes it.

use content::lessons::{self, Expectations, Observed};
use content::reference::{Expectation, Run, dualities, numbered_tables, runs};
use figure::image::{self, PrintOptions};
use figure::{Figure, Report};
use machine::Time;
use params::Link;

/// Returns all runs, or those of the diagrams in the comma-separated environment variable `DIAGRAM`.
fn selected_runs() -> impl Iterator<Item = &'static Run> {
    runs().filter(|run| sampling::includes_diagram(&Link::parse(&run.link).0.diagram))
}

fn complete_run(link: &str) -> Figure {
    let (mut figure, warnings) = lab::open::link(link).expect(link);
    assert_eq!(warnings, [], "{link}");
    assert_eq!(image::run_to_end(&mut figure), None, "{link}");
    figure
}

/// Returns a metric's text with its unit.
fn metric(report: &Report, id: &str) -> Option<String> {
    let metric = report.metrics.iter().find(|metric| metric.id == id)?;
    Some(format!("{} {}", metric.text(), metric.unit).trim_end().to_owned())
}

/// Returns the reasons why a claim is false at the figure's playhead.
fn unmet(claim: &Expectation, figure: &Figure) -> Vec<String> {
    let mut expected = Expectations::default();
    let (map, id, value) = match claim {
        Expectation::Holds(id) => (&mut expected.verdict, id, "holds"),
        Expectation::Violated(id) => (&mut expected.verdict, id, "violated"),
        Expectation::Label(id, label) => (&mut expected.verdict, id, label.as_str()),
        Expectation::Metric(id, text) => (&mut expected.metric, id, text.as_str()),
    };
    map.insert(id.to_owned(), value.to_owned());
    let unmet = expected.unmet(Observed { figure, since: Time::ZERO, log: &[] });
    unmet.into_iter().map(|it| it.message).collect()
}

fn claims(run: &Run) -> impl Iterator<Item = &Expectation> {
    run.also.iter().chain([&run.shows])
}

/// Returns a message for each claim about a run that is false at the figure's playhead.
fn false_claims(run: &Run, figure: &Figure) -> Vec<String> {
    let mut messages: Vec<_> = claims(run).flat_map(|claim| unmet(claim, figure)).collect();
    if let Some(id) = run.shows.verdict_id() {
        let verdicts = figure.report().verdicts.into_iter();
        let wrong = verdicts.filter(|it| it.id == id && !it.explanation.contains(&run.reason));
        messages
            .extend(wrong.map(|it| format!("expected {:?} in {:?}", run.reason, it.explanation)));
    }
    messages
}

/// Returns the time at which a page rests if its link has none. An example opens at its own
/// moment, and any other run plays to its end.
fn resting_time(figure: &Figure) -> Time {
    let (entry, run) = (figure.entry(), figure.link(false));
    let mut examples = lessons::of(entry.id).examples.iter();
    let example = examples.find(|it| lessons::run_of(entry, &it.link) == run);
    example.map_or(figure.end(), |it| it.at)
}

/// Returns true if a text has a quoted value as whole words. Milliseconds may be rounded as the
/// figures round a duration.
fn has_value(text: &str, quoted: &str) -> bool {
    let milliseconds = quoted.strip_suffix(" ms").and_then(|number| number.parse::<f64>().ok());
    let rounded = milliseconds.map(|ms| scene::number::duration((ms * 1e3).round() as u64));
    let words = |text: &str| format!(" {} ", text.split_whitespace().collect::<Vec<_>>().join(" "));
    rounded.as_deref().into_iter().chain([quoted]).any(|it| words(text).contains(&words(it)))
}

/// Returns all text that a picture draws.
fn picture_text(figure: &mut Figure, mut options: PrintOptions) -> String {
    options.fit_height(figure);
    let items = image::print_scene(figure, &options).items.into_iter();
    let lines = items.filter_map(|item| match item {
        scene::Item::Text { text, .. } => Some(text),
        _ => None,
    });
    lines.collect::<Vec<_>>().join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the differences between a link's text and the figure that the reader gets from it.
fn opening_problems(run: &Run, figure: &mut Figure) -> Vec<String> {
    let link = figure.opened().clone();
    figure.seek(link.moment.map_or_else(|| resting_time(figure), Time::us));
    let view = figure.entry().view_index(link.view.as_deref()).expect("a view");
    let picture = picture_text(figure, PrintOptions::for_view(view, &run.page()));
    let title = figure.report().headline.title;
    let mut problems = unmet(&run.shows, figure);
    if link.view != run.view {
        problems.push(format!("the page opens the view {:?}", link.view));
    }
    // Without a time, an example's view would replace the link's, and a metric would keep changing.
    if link.moment.is_none() && (run.view.is_some() || run.shows.verdict_id().is_none()) {
        problems.push("the link needs a time".to_owned());
    }
    for excuse in ["Too few data", "No result in this run"] {
        if title.contains(excuse) || picture.contains(excuse) {
            problems.push(format!("the figure says {excuse:?}"));
        }
    }
    // Only the title or a named label counts. The page often hides the result's sentence, and any
    // other number in the picture may be another quantity or a mark on an axis.
    let label = run.pictured.as_ref().filter(|label| picture.contains(*label));
    if let Expectation::Metric(id, quoted) = &run.shows
        && !has_value(label.unwrap_or(&title), quoted)
    {
        problems.push(format!("add metric={id}: {quoted:?} is not in {title:?} or {picture:?}"));
    }
    problems
}

#[test]
fn every_description_quotes_the_value_that_its_run_shows() {
    for Run { description, shows, .. } in runs() {
        let quoted = match shows {
            Expectation::Label(_, label) => label.as_str(),
            // The sentence gives the unit in its own words.
            Expectation::Metric(_, text) => text.split(' ').next().expect("a number"),
            Expectation::Holds(_) | Expectation::Violated(_) => continue,
        };
        let words = description.replace(['$', ','], " ").replace(". ", " ");
        assert!(has_value(&words, quoted), "{description} lacks {quoted}");
    }
}

#[test]
fn a_quoted_value_must_match_whole_numbers_and_their_unit() {
    assert!(has_value("Your reads take 218 ms", "218.1 ms") && has_value("Rounds: 2", "2"));
    for text in ["Your read takes 11 ms", "Your read takes 1 s", "Your read takes 0.1 ms"] {
        assert!(!has_value(text, "1.0 ms"), "{text}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_link_shows_its_expected_results() {
    let mut failures = Vec::new();
    for run in selected_runs() {
        let mut figure = complete_run(&run.page());
        failures.extend(figure.warnings().iter().map(|it| format!("{}\n  {it:?}", run.link)));
        let problems = opening_problems(run, &mut figure);
        failures.extend(problems.iter().map(|it| format!("{}\n  as opened: {it}", run.link)));
        figure.seek(figure.end());
        let problems = false_claims(run, &figure);
        failures.extend(problems.iter().map(|it| format!("{}\n  at the end: {it}", run.link)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns true if a switch changes the quoted metric, or else one of the expected verdicts. A
/// metric or a verdict that the switched run lacks does not count as changed.
fn has_effect(run: &Run, switch: &str) -> bool {
    let (link, _) = Link::parse(&run.link);
    let switched = format!("{}?{}", link.diagram, link.query_with(switch));
    // A switch may exceed a protocol's fault bound, which causes a warning.
    let (mut figure, _) = lab::open::link(&switched).expect(&switched);
    image::run_to_end(&mut figure);
    figure.seek(figure.end());
    let report = figure.report();
    if let Expectation::Metric(id, quoted) = &run.shows {
        return metric(&report, id).is_some_and(|text| text != *quoted);
    }
    claims(run).any(|claim| {
        report.verdicts.iter().any(|it| Some(it.id) == claim.verdict_id())
            && !unmet(claim, &figure).is_empty()
    })
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_switch_changes_the_result_of_its_run() {
    let switches = selected_runs().filter_map(|run| Some((run, run.switch.as_deref()?)));
    let ineffective = switches.filter(|(run, switch)| !has_effect(run, switch));
    let failures: Vec<_> = ineffective.map(|(run, it)| format!("{it} in {}", run.link)).collect();
    assert!(failures.is_empty(), "no effect:\n{}", failures.join("\n"));
}

/// The verdict `available` would already be violated by a single unanswered request.
#[test]
fn no_request_is_answered_during_the_hang() {
    let step = content::tours::all_steps().find(|step| step.id == "hang").expect("the first step");
    let mut figure = complete_run(&step.step.link);
    let [at_pause, at_resume, end] = [Time::s(5), Time::s(52), figure.end()].map(|at| {
        figure.seek(at);
        let report = figure.report();
        ["reads", "writes"].map(|id| metric(&report, id).expect(id))
    });
    assert_eq!(at_pause, at_resume);
    assert_ne!(at_resume, end);
}

#[test]
fn each_store_links_only_to_runs_of_a_class_that_its_row_names() {
    let table =
        numbered_tables().iter().find(|table| table.id == "systems").expect("the table of stores");
    let mut checked = 0;
    for row in &table.rows {
        for expected in row.runs.iter().flat_map(|run| claims(run)) {
            if let Expectation::Label(id, label) = expected
                && id == "class"
            {
                let class = label.rsplit(' ').next().expect("a class");
                assert!(row.cells.iter().any(|cell| cell.contains(class)), "{}: {class}", row.id);
                checked += 1;
            }
        }
    }
    assert_ne!(checked, 0);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_slider_leads_from_one_pole_of_each_duality_to_the_other() {
    for duality in dualities() {
        let pair = lab::compare::Comparison::new(duality.runs().map(|run| run.link.as_str()));
        let (mut pair, _) = pair.expect(&duality.id);
        while pair.work() {}
        assert!(pair.interpolation().is_some() && pair.divergence().is_some(), "{}", duality.id);
    }
}
