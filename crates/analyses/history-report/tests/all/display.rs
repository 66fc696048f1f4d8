//! The pictures and tables of a checked history.

use consistency::import::{CheckOptions, Format, ModelName};
use history_report::{CheckSummary, HistoryDisplay, ImportedHistory, TimelineWindow};
use machine::Progress;
use std::ops::ControlFlow;

fn displayed(text: &str) -> (HistoryDisplay, CheckSummary) {
    let options = CheckOptions::new(ModelName::Auto);
    let history =
        ImportedHistory::read(text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()));
    let mut history = history.expect("a history");
    while history.advance(10_000) == Progress::Working {}
    HistoryDisplay::new(history)
}

fn window(from: f64, span: f64) -> TimelineWindow {
    TimelineWindow { from, span, lane: 0.0, width: 900.0, height: 420.0, is_counterexample: false }
}

fn write(process: u32, value: u32, outcome: &str) -> String {
    format!("{process} :invoke :write {value}\n{process} :{outcome} :write {value}\n")
}

/// A thousand writes, then a partition in which a read returns the first value.
fn stale_read() -> String {
    let writes: String = (1..=1_000).map(|value| write(0, value, "ok")).collect();
    let nemesis = |f: &str| format!(":nemesis :info :{f}-partition nil\n").repeat(2);
    [writes, nemesis("start"), "1 :invoke :read nil\n1 :ok :read 1\n".into(), nemesis("stop")]
        .concat()
}

#[test]
fn the_counterexample_shows_the_witness_and_its_fault_without_the_operations_between() {
    let (display, summary) = displayed(&stale_read());
    let outline = summary.counterexample.expect("a counterexample");
    assert_eq!(outline.events, 2 * summary.witness.rows.len());
    assert_eq!(outline.faults, [[outline.events - 2, outline.events]]);
    assert_eq!(summary.history.focus.map(|focus| (focus.end, focus.lane)), Some((2_001, 1)));

    assert!(summary.explanation.starts_with("“write 1” had returned before “write "));
    assert!(summary.explanation.ends_with("can explain “read 1”."), "{}", summary.explanation);

    let all = TimelineWindow { is_counterexample: true, ..window(0.0, outline.events as f64) };
    let picture = display.draw(all);
    assert!(picture.svg.contains(">read 1<") && picture.svg.contains(">partition<"));
    let [fault, .., read] = &picture.items[..] else { panic!("too few items") };
    assert!(fault.description.starts_with("Fault: partition (lines 2001 to "), "{fault:?}");
    assert_eq!(read.description, "Process 1: read 1 (lines 2003 to 2004). Outcome: succeeded.");
    assert!(fault.area[0] <= read.area[0] && fault.area[2] >= read.area[2]);
}

#[test]
fn operations_too_narrow_to_see_are_merged_but_the_witness_is_not() {
    let (display, summary) = displayed(&stale_read());
    let picture = display.draw(window(0.0, summary.history.events as f64));
    assert!(picture.svg.matches("<rect").count() < 12, "{}", picture.svg);
    assert!(picture.items.iter().any(|item| item.description.contains("read 1 ")));
}

#[test]
fn processes_that_replace_each_other_share_a_lane() {
    let replaced: String = (0..500).map(|process| write(process, process + 1, "info")).collect();
    let (display, _) = displayed(&(replaced + &write(500, 501, "ok")));
    let picture = display.draw(window(100.0, 2.0));
    assert!(picture.hidden_lanes == 0.0 && picture.svg.contains(">Process 50<"), "{picture:?}");
}

#[test]
fn lanes_that_do_not_fit_are_reached_by_moving_the_window() {
    let events =
        |kind| (0..50).map(move |process| format!("{process} :{kind} :write {}\n", process + 1));
    let (display, _) = displayed(&events("invoke").chain(events("ok")).collect::<String>());
    let top = display.draw(window(0.0, 100.0));
    let bottom = display.draw(TimelineWindow { lane: top.hidden_lanes, ..window(0.0, 100.0) });
    let has_last = |svg: &str| svg.contains(">Process 49<");
    assert_eq!([has_last(&top.svg), has_last(&bottom.svg)], [false, true]);
}

#[test]
fn the_table_lists_a_window_with_its_faults() {
    let (display, _) = displayed(&stale_read());
    let rows = display.table(window(1_998.0, 4.0)).rows;
    let cells: Vec<_> = rows.iter().map(|row| [&*row[1], &*row[5]]).collect();
    assert_eq!(cells, [["write 1000", ""], ["read 1", "partition"]]);
    assert_eq!(display.table(window(0.0, 2_002.0)).rows.len(), 200);
}

#[test]
fn any_window_can_be_drawn_and_markup_is_escaped() {
    let (display, _) =
        displayed("0 :invoke :write \"<b>\"\n0 :ok :write \"<b>\"\n1 :invoke :read nil");
    for (from, span) in [(0.0, 3.0), (-5.0, 0.0), (1e12, 1e12), (2.9, 0.1)] {
        let degenerate =
            TimelineWindow { lane: 99.0, width: 0.0, height: 0.0, ..window(from, span) };
        assert!(!display.draw(degenerate).svg.contains("NaN"), "{from} {span}");
        assert!(display.table(degenerate).rows.len() <= 2);
    }
    let svg = display.draw(window(0.0, 3.0)).svg;
    assert!(svg.contains("&lt;b&gt;") && svg.contains("(pending)"), "{svg}");
}

#[test]
fn concurrent_operations_take_effect_at_different_positions_in_their_order() {
    let reads = "1 :invoke :read nil\n2 :invoke :read nil\n";
    let (display, _) =
        displayed(&format!("{reads}{}1 :ok :read 1\n2 :ok :read 1", write(0, 1, "ok")));
    let svg = display.draw(window(0.0, 6.0)).svg;
    // A tick is a vertical line of 7 pixels, and the lanes are drawn from the top.
    let tick_x = |line: &str| {
        let numbers = line.split([' ', 'L']).map(|it| it.parse::<f32>().ok());
        let [x, top, end_x, bottom] = numbers.collect::<Option<Vec<_>>>()?[..] else { return None };
        ((x - end_x).abs() + (bottom - top - 7.0).abs() < 0.2).then_some(x)
    };
    let ticks: Vec<f32> = svg.split(['M', '"']).filter_map(tick_x).collect();
    assert!(ticks.len() == 3 && ticks.is_sorted_by(|a, b| a + 10.0 < *b), "{ticks:?}");
}
