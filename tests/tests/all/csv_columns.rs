//! The columns of `bivalent sweep --csv` keep their positions.

use lab::sweep::{Column, Plan, ResultOptions, SweepRequest, released_column_rank};
use suite::runs::open;

/// Each line has a link, the varied parameter or the key of a curve, and the header.
const HEADERS: &str = include_str!("../../compatibility/csv-headers.tsv");

fn recorded(flag: &str) -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    HEADERS.lines().filter_map(move |line| {
        let [link, option, header] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let (own_flag, value) = option.split_once(' ').unwrap_or(("--vary", ""));
        (own_flag == flag).then_some((link, value, header))
    })
}

fn plan(link: &str, vary: &str) -> Plan {
    let vary = SweepRequest::parse_vary(vary).into_iter().collect();
    let request = SweepRequest { seeds: 0..1, vary, runs_max: SweepRequest::RUNS_MAX };
    Plan::new(&open(link).link(false), request).expect(link)
}

/// Returns the CSV of a plan before any of its runs is computed.
fn csv(plan: &Plan) -> String {
    let options = ResultOptions::default();
    options.csv(plan, &options.rows(plan, &vec![None; plan.run_count()]).expect("rows"))
}

fn header(plan: &Plan) -> String {
    csv(plan).lines().next().expect("a header").to_owned()
}

fn assert_starts_with(header: &str, recorded: &str, link: &str) {
    let first: Vec<_> = header.split(',').take(recorded.split(',').count()).collect();
    assert_eq!(first.join(","), recorded, "{link}");
}

#[test]
fn every_released_header_is_the_start_of_the_current_header() {
    assert!(recorded("--vary").count() > catalogue::ENTRIES.len());
    for (link, vary, recorded) in recorded("--vary") {
        assert_starts_with(&header(&plan(link, vary)), recorded, link);
        let diagram = link.split('?').next().expect("a diagram");
        for (id, _) in recorded.split(',').filter_map(|column| column.split_once('.')) {
            let rank = released_column_rank(diagram, id);
            assert!(rank.is_some(), "add {id} to the line of {diagram} in csv-columns.tsv");
        }
    }
}

#[test]
fn the_columns_of_a_new_metric_and_a_new_verdict_come_last() {
    let new = |id: &str| Column { id: id.to_owned(), label: String::new(), unit: String::new() };
    let mut plan = plan("cap?v=1", "mode=cp,ap");
    // Columns that no release has had may still move.
    plan.settings[0].metrics.retain(|it| released_column_rank("cap", &it.id).is_some());
    let before = header(&plan);
    plan.settings[0].metrics.insert(0, new("speed"));
    plan.settings[1].verdicts.insert(1, new("fair"));
    let added = header(&plan).replace(&before, "");
    assert_eq!(
        added,
        ",speed.n,speed.mean,speed.ci95,speed.p50,speed.p99,fair.holds,fair.violated,fair.unknown"
    );
    // Only the first setting has the metric, and only the second has the verdict.
    let csv = csv(&plan);
    let lines: Vec<_> = csv.lines().collect();
    assert!(lines[1].ends_with(",0,,,,,,,") && lines[2].ends_with(",,,,,,0,0,0"), "{csv}");
}

#[test]
fn the_quantities_of_a_curve_keep_their_order() {
    assert!(recorded("--curve").count() > 0);
    for (link, key, recorded) in recorded("--curve") {
        let mut figure = open(link);
        figure.choose_curves(vec![key.to_owned()]);
        let series = &figure.curves().expect(link).plan().measure.series;
        let ids: Vec<_> = series.iter().map(|series| series.id).collect();
        let recorded: Vec<_> =
            recorded.split(',').filter_map(|it| it.strip_suffix("_mean")).collect();
        assert_starts_with(&ids.join(","), &recorded.join(","), link);
    }
}
