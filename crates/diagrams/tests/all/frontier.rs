//! The designs of the `frontier` diagram, and their measurement in work items.

use diagrams::ENTRIES;
use figure::Entry;
use figure::{Action, Figure, Report, VerdictStatus};
use params::Link;

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "frontier").expect("the diagram is there")
}

fn opened(link: &str) -> Box<dyn Figure> {
    entry().open(&Link::parse(link).0)
}

fn finish(figure: &mut dyn Figure) -> Report {
    while figure.work(100_000) || figure.work_auxiliary(100_000) {}
    figure.seek(figure.end());
    figure.report()
}

fn set(figure: &mut dyn Figure, query: &str) -> Report {
    figure.apply_action(&Action::Set(query.to_owned())).expect("it can be set");
    finish(figure)
}

fn done(report: &Report) -> Vec<&str> {
    report.tasks.iter().filter(|(_, done)| *done).map(|(task, _)| *task).collect()
}

fn standing(report: &Report, id: &str) -> VerdictStatus {
    report.verdicts.iter().find(|verdict| verdict.id == id).expect(id).standing
}

/// Units that others run, in another order and not all of them, come to what the figure itself would find.
#[test]
fn it_does_not_matter_who_runs_a_unit() {
    let link = "frontier?net=continents&runs=2&store=log";
    let mut alone = opened(link);
    let report = finish(alone.as_mut());

    let (mut page, mut workers) = (opened(link), [opened(link), opened(link)]);
    while page.work(100_000) {}
    for turn in 0.. {
        let units = page.work_items().expect("units").next_pending(7);
        if units.is_empty() {
            break;
        }
        let results = workers[turn % 2].work_items().expect("units").run(&units);
        // Some answers are lost, and the page is at work as well.
        if turn % 3 > 0 {
            page.work_items().expect("units").add_results(&results);
        }
        page.work_auxiliary(100_000);
    }
    assert!(!page.work_auxiliary(1), "nothing is left");
    assert_eq!(finish(page.as_mut()), report);
    assert_eq!(page.text_alternative(), alone.text_alternative());
}

/// What workers could not know from the link, the page measures alone.
#[test]
fn workers_can_help_with_pasted_regions() {
    let mut figure = opened("frontier");
    assert!(figure.work_items().is_some());
    let names: Vec<String> = (0..9).map(|at| format!("R{at}")).collect();
    let row = |name: &String| format!("{name}\t{}", ["10"; 9].join("\t"));
    let rows: Vec<String> = names.iter().map(row).collect();
    figure
        .paste_samples(&format!("\t{}\n{}", names.join("\t"), rows.join("\n")))
        .expect("a matrix");
    assert!(figure.work_items().is_some());
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_task_can_be_done() {
    let mut figure = opened("frontier");
    let report = finish(figure.as_mut());
    assert_eq!(done(&report), [""; 0], "nothing is done at first");
    assert_eq!(standing(&report, "frontier"), VerdictStatus::Violated);

    let report = set(figure.as_mut(), "in=iad.dub.lon&users=iad.dub.lon&lead=dub");
    assert_eq!(done(&report), ["near", "move"], "{:#?}", report.verdicts);

    let report = set(figure.as_mut(), "in=iad.dub.sin&users=iad.dub.sin&store=one");
    assert!(done(&report).contains(&"pass"), "{:#?}", report.readout);
    assert_eq!(standing(&report, "linearizable"), VerdictStatus::Violated);
}
