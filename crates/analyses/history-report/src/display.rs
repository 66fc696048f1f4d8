//! A checked history as the page `check/` shows it: any window of it as a picture or as a table.
//!
//! A *window* is a range of events. A [`Span`] is an operation, and a [`Band`] is a fault. The
//! *witness* is the set of operations that prove a violation, and the *counterexample* is a second
//! timeline with only those.

use crate::draw::{Drawing, Labels, TimelinePicture, TimelineWindow};
use crate::report::fault_title;
use crate::summary::{CheckSummary, ROWS_MAX};
use crate::timeline::{Band, Outcome, Span, Tick, Timeline};
use crate::{CheckedHistory, ImportedHistory};
use consistency::import::{EventType, Fault};
use figure::{TextAlternative, VerdictStatus};
use i18n::tr;
use scene::Scene;
use svg::Coloring;

/// A history whose check has ended, with its layout.
pub struct HistoryDisplay {
    history: ImportedHistory,
    full_timeline: Timeline,
    counterexample: Option<Timeline>,
    /// The state after each operation in the order that the checker found, or an empty string.
    states: Vec<String>,
    /// The position of each operation in a valid order, counted from 1, or 0 if it has none.
    positions: Vec<u32>,
    /// The verdict as text.
    label: String,
}

impl HistoryDisplay {
    /// Lays out a history, and returns it with the result of its check so far.
    #[must_use]
    pub fn new(history: ImportedHistory) -> (Self, CheckSummary) {
        let checked = history.result();
        let full_timeline = timeline(&checked);
        let counterexample = full_timeline.counterexample();
        let mut states = vec![String::new(); history.operation_count()];
        for (&operation, state) in checked.order().iter().zip(checked.states()) {
            states[operation as usize].clone_from(state);
        }
        let mut positions = vec![0; history.operation_count()];
        if checked.status() == VerdictStatus::Holds {
            (1..)
                .zip(checked.order())
                .for_each(|(position, &op)| positions[op as usize] = position);
        }
        let summary = CheckSummary::new(&checked, &full_timeline, counterexample.as_ref());
        let label = checked.label();
        (Self { history, full_timeline, counterexample, states, positions, label }, summary)
    }

    /// Draws a window as inline SVG, which takes its colours from the page.
    #[must_use]
    pub fn draw(&self, window: TimelineWindow) -> TimelinePicture {
        let (scene, picture) = self.scene(window);
        TimelinePicture { svg: self.svg(&scene, Coloring::Auto, false), ..picture }
    }

    /// Draws a window as an SVG file.
    #[must_use]
    pub fn file(&self, window: TimelineWindow, theme: Coloring) -> String {
        let (scene, _) = self.scene(window);
        self.svg(&scene, theme, true)
    }

    /// Lists the operations in a window of the whole history.
    #[must_use]
    pub fn table(&self, window: TimelineWindow) -> TextAlternative {
        let (first, end) = (window.from as usize, (window.from + window.span).ceil() as usize);
        let mut spans: Vec<&Span> = Vec::new();
        for lane in &self.full_timeline.lanes {
            let rest = &lane[lane.partition_point(|span| span.end < first)..];
            // One extra row reveals that the table is cut short.
            spans.extend(rest.iter().take_while(|span| span.start < end).take(ROWS_MAX + 1));
        }
        machine::sort_by_key(&mut spans, |span| span.start);
        let start = first + 1;
        let caption = if spans.len() > ROWS_MAX {
            tr!("The first {limit} operations between events {start} and {end}", limit = ROWS_MAX)
        } else {
            tr!("The operations between events {start} and {end}")
        };
        let columns = [
            tr!("Process"),
            tr!("Operation"),
            tr!("Outcome"),
            tr!("Lines"),
            tr!("Time"),
            tr!("Faults"),
            tr!("Position in a valid order"),
            tr!("Resulting state"),
        ];
        let rows = spans.iter().take(ROWS_MAX).map(|span| self.row(span)).collect();
        TextAlternative { caption, header: columns.map(str::to_owned).to_vec(), rows }
    }

    fn row(&self, span: &Span) -> Vec<String> {
        let [_, text, lines, times] = self.history.row(&self.history.operation(span.operation));
        let outcome = outcome_text(span.outcome);
        let outcome = if span.is_in_witness {
            tr!("{outcome}, in the counterexample")
        } else {
            outcome.to_owned()
        };
        let bands = self.full_timeline.fault_rows.iter().flatten();
        let active = bands.filter(|band| band.start <= span.end && band.end > span.start);
        let mut faults: Vec<&str> = active.map(|band| band.name.as_str()).collect();
        faults.dedup();
        let state = self.states[span.operation].clone();
        let position = match self.positions[span.operation] {
            0 => String::new(),
            position => position.to_string(),
        };
        let (process, faults) = (span.process.to_string(), faults.join(", "));
        vec![process, text, outcome, lines, times, faults, position, state]
    }

    fn scene(&self, window: TimelineWindow) -> (Scene, TimelinePicture) {
        let counterexample = self.counterexample.as_ref().filter(|_| window.is_counterexample);
        let labels = |span: &Span| self.labels(span);
        // Only linearizability rests on the real-time order alone.
        let has_arrows = self.history.model().is_linearizability();
        Drawing::new(counterexample.unwrap_or(&self.full_timeline), window, &labels)
            .finish(has_arrows)
    }

    fn labels(&self, span: &Span) -> Labels {
        let [_, text, lines, times] = self.history.row(&self.history.operation(span.operation));
        let location = if times.is_empty() { lines } else { format!("{lines}, {times}") };
        let (process, outcome) = (span.process, outcome_text(span.outcome));
        let description = tr!("Process {process}: {text} ({location}). Outcome: {outcome}.");
        let state = self.states[span.operation].as_str();
        let state = if state.is_empty() { String::new() } else { tr!("state: {state}") };
        Labels { text, state, description }
    }

    fn svg(&self, scene: &Scene, theme: Coloring, standalone: bool) -> String {
        let description =
            tr!("The operations of each process. Result: {verdict}.", verdict = self.label);
        let title = tr!("Client history");
        svg::to_svg(scene, &svg::Options { theme, title, description: &description, standalone })
    }
}

fn outcome_text(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Succeeded => tr!("outcome" => "succeeded"),
        Outcome::Refused => tr!("outcome" => "refused"),
        Outcome::Failed => tr!("outcome" => "failed"),
        Outcome::Unknown => tr!("outcome" => "unknown"),
        Outcome::Pending => tr!("outcome" => "never completed"),
    }
}

/// Lays out the whole history.
fn timeline(checked: &CheckedHistory<'_>) -> Timeline {
    let operations = checked.history.operations();
    let completed = operations.iter().filter(|operation| operation.end().is_some()).count();
    let events = operations.len() + completed;
    let mut ticks = vec![Tick { line: 0, time_us: None }; events];
    let mut spans = Vec::with_capacity(operations.len());
    for operation in operations.iter() {
        let (invocation, completion) = (operation.invoke_event(), operation.end_event());
        ticks[operation.start()] = Tick { line: invocation.line, time_us: invocation.time_us };
        if let Some((index, event)) = operation.end().zip(completion) {
            ticks[index] = Tick { line: event.line, time_us: event.time_us };
        }
        spans.push(Span {
            operation: operation.index,
            process: invocation.process,
            start: operation.start(),
            end: operation.end().unwrap_or(events),
            outcome: match completion.map(|event| event.kind) {
                None => Outcome::Pending,
                Some(_) if operation.is_refused() => Outcome::Refused,
                // A refused `release` has failed, although its event is `ok`.
                Some(EventType::Ok) if operation.status() == consistency::OpStatus::Failed => {
                    Outcome::Failed
                }
                Some(EventType::Ok) => Outcome::Succeeded,
                Some(EventType::Fail) => Outcome::Failed,
                Some(EventType::Info | EventType::Invoke) => Outcome::Unknown,
            },
            is_in_witness: false,
            linearization_point: None,
        });
    }
    for member in &checked.report.witness {
        spans[operations.of_event(member.event).index].is_in_witness = true;
    }
    if checked.status() == VerdictStatus::Holds {
        place_linearization_points(checked.order(), &mut spans);
    }
    let faults = checked.history.faults().iter().map(|fault| band(fault, events)).collect();
    Timeline::new(ticks, &spans, faults)
}

/// Lets each operation take effect as early as the order allows. Operations that follow the same
/// event divide the space up to the next event evenly.
fn place_linearization_points(order: &[u32], spans: &mut [Span]) {
    let (mut earliest, mut points) = (0, Vec::new());
    for &operation in order {
        let span = &spans[operation as usize];
        earliest = span.start.max(earliest);
        points.extend((earliest < span.end).then_some((earliest, span.operation)));
    }
    for group in points.chunk_by(|(event, _), (next, _)| event == next) {
        for (rank, &(event, operation)) in (1..).zip(group) {
            let fraction = f64::from(rank) / (group.len() + 1) as f64;
            spans[operation].linearization_point = Some(event as f64 + fraction);
        }
    }
}

fn band(fault: &Fault, events: usize) -> Band {
    let Fault { name, detail, line, .. } = fault;
    let lines = match fault.end_line {
        None => tr!("from line {line} to the end"),
        Some(end) if end == *line => tr!("line {line}"),
        Some(end) => tr!("lines {line} to {end}"),
    };
    let title = tr!("Fault: {fault} ({lines}).", fault = fault_title(fault));
    let description = format!("{title} {detail}").trim_end().to_owned();
    Band { name: name.clone(), description, start: fault.start, end: fault.end.unwrap_or(events) }
}
