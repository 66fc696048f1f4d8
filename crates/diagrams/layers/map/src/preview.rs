//! A *preview*: a short run of one protocol, which the main picture plays below its box.
//!
//! A protocol of the workbench runs its own example, and `cluster` runs the others. A preview is no
//! part of the link's run, so its events are moved to the steps of the route.

mod cluster;
mod labels;

pub use cluster::ISOLATED;

use crate::branch::Branch;
use crate::focus::Settings;
use crate::map::MapNode;
use crate::route::applies;
use diagram_kit::sketch::EVENTS_MAX;
use figure::Outcome as _;
use figure::run::Run as _;
use figure::sketch::{Detail, Fill, Sheet, Sketch, Status};
use i18n::tr;
use layers_shared::params::{Scheduler, Subject};
use layers_workbench::{Workbench, WorkbenchOutcome, build_run, node_count};
use machine::Time;
use scene::Color;

/// The largest number of nodes that are legible on a card.
const NODES_MAX: u64 = 4;

/// The limits that are about distance or about an endless wait, which no preview shows.
const NEEDS_MORE_THAN_A_RUN: [&str; 5] = ["light", "waiting", "pacelc", "flp", "silence"];

/// The recorded run of one protocol.
pub struct Preview {
    /// The run, which ends with its outcome.
    pub sketch: Sketch,
    /// The outcome in a few words, with its colour.
    pub outcome: (String, Color),
    /// A sentence about the last events.
    pub ending: String,
    /// True if the run is a store's write and read.
    pub is_store: bool,
}

impl Preview {
    /// Runs the protocol of a branch, unless it needs a larger picture or its run is about another
    /// limit. A store's run and a partition are about CAP, but a reader may also select the store.
    pub fn of(params: &Settings, [limit, _, protocol]: &Branch) -> Option<Self> {
        let is_about_cap = limit.id == "cap";
        let is_selected = params.texts.node().is_some_and(|node| node.id == protocol.id);
        let preview = cluster::record(protocol.id, params.values.losses && is_about_cap)
            .or_else(|| record_example(params, protocol))?;
        let needs_more = NEEDS_MORE_THAN_A_RUN.contains(&limit.id) && applies(params, limit);
        let fits = is_about_cap || !preview.is_store && !needs_more;
        (fits || is_selected).then_some(preview)
    }

    /// Ends a run at its outcome, which is the number of honest nodes that have decided.
    fn new(sketch: Sketch) -> Self {
        let mut sheet = Sheet { runs: vec![(String::new(), sketch)], ..Sheet::default() };
        let end = sheet.outcome_time();
        let mut sketch = Sketch { end, ..sheet.runs.remove(0).1 };
        // A retransmission into a partition shows nothing new.
        let mut lossy_links = Vec::new();
        sketch.messages.retain(|it| {
            let is_repeated = lossy_links.contains(&(it.from, it.to));
            lossy_links.extend(it.ending.is_lost().then_some((it.from, it.to)));
            it.ended <= end && !is_repeated
        });
        let looks = sketch.actors.iter().filter_map(|actor| actor.look(end));
        let decided =
            looks.filter(|it| it.status == Status::Running && it.value.fill == Fill::Solid).count();
        let text = tr!("{decided} of {total} decide", total = sketch.node_count());
        let ending = tr!("After the last messages, {count} honest node has decided."
            | "After the last messages, {count} honest nodes have decided." % decided);
        Self { sketch, outcome: (text, Color::Ink), ending, is_store: false }
    }

    /// Moves the run to two periods of `length` each, from `start` on. The second period has the
    /// last message, and then rests on the outcome. Events keep their order, and are spaced evenly
    /// within a period.
    pub fn reschedule(&mut self, start: Time, length: Time) {
        let sketch = &mut self.sketch;
        let mut times = vec![sketch.start, sketch.end];
        times.extend(sketch.messages.iter().flat_map(|it| [it.sent, it.ended]));
        machine::sort(&mut times);
        times.dedup();
        let rank = |at: Time| times.partition_point(|it| *it < at) as u64;
        let last = rank(sketch.messages.last().map_or(sketch.start, |it| it.sent));
        let last_start = start + length;
        let knots = [(0, start), (last, last_start), (rank(sketch.end), last_start + length / 4)];
        let end = sketch.end;
        let moved = |at: Time| {
            let index = rank(at);
            match knots.array_windows().find(|[_, (next, _)]| index < *next) {
                Some(&[(first, from), (next, to)]) => {
                    from + (to - from) * (index - first) / (next - first)
                }
                None if at <= end => last_start + length / 4,
                None => Time::MAX,
            }
        };
        for message in &mut sketch.messages {
            (message.sent, message.ended) = (moved(message.sent), moved(message.ended));
        }
        for (at, _) in sketch.actors.iter_mut().flat_map(|actor| &mut actor.looks) {
            *at = moved(*at);
        }
        for (at, _) in &mut sketch.cuts {
            *at = moved(*at);
        }
        (sketch.start, sketch.end) = (start, moved(end));
    }
}

/// Records a protocol's example, if it is a small run on the workbench.
fn record_example(map: &Settings, protocol: &MapNode) -> Option<Preview> {
    let params = protocol.run.starts_with("layers?").then(|| map.values.for_example(protocol.run));
    let mut params = params.filter(|it| node_count(it) <= NODES_MAX)?;
    params.scheduler = Scheduler::RoundRobin;
    if !map.values.byzantine_faults {
        params.byzantine = 0;
    }
    let mut run = build_run(&params, Vec::new(), EVENTS_MAX);
    while run.work(EVENTS_MAX as u32) {}
    let now = run.end();
    run.seek(now);
    let workbench = Workbench { params: &params, run: &run, now };
    let mut preview = Preview::new(workbench.sketch(Detail::Full));
    if matches!(params.show, Subject::Data | Subject::Bank) {
        let result = WorkbenchOutcome::new(workbench, None).headline();
        (preview.outcome.0, preview.ending) = (result.title, result.sentence);
    }
    Some(preview)
}
