//! The state that a diagram keeps alongside a cluster's run, and the shared implementation of its
//! event log, descriptions, menus and views.

use super::analysis::{ClientOperation, HistoryAnalysis, connectivity_at};
use super::config::{self, Run, names};
use super::draw::{Layout, ViewInput, draw_server};
use super::record::{EventKind, Record, RecordedEvent};
use super::report::ClusterReport;
use super::snapshot::{EndedMessage, Snapshot};
use super::store::{Msg, ObservableStore};
use super::{menu, text};
use crate::kit::lanes::longest_span;
use figure::diagram::{TimeJump, message_jumps};
use figure::run::Run as _;
use figure::{Action, Frame, LogLine, MenuItem, RunTarget, TextAlternative, View};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Pace, WireMessage};
use scene::{Point, Rect, Scene, Target, number};
use sim::NodeNames;

/// The views that a cluster has by default: its replicas and its messages.
pub const VIEWS: &[View] = &[
    View::new("cluster", "Cluster").about(
        "The servers and their clients exchange messages. The strip below shows each client's requests over time.",
    ),
    View::new("lanes", "Messages").about(
        "Time runs to the right. Each arrow is a message, and a cross marks where a message was lost.",
    ),
];

/// A message that is in flight, delivered or lost.
struct MessageView<'a, S: ObservableStore> {
    id: u32,
    /// The sender and the receiver.
    ends: (NodeId, NodeId),
    /// The send time, and the time of arrival or loss.
    times: (Time, Time),
    /// One of `due`, `arrived` and `lost`.
    status: &'static str,
    msg: &'a Msg<S>,
}

impl<S: ObservableStore> MessageView<'_, S> {
    fn describe(&self, names: NodeNames) -> String {
        let (from, to) = (names.name(self.ends.0), names.name(self.ends.1));
        let (sent, until) = (self.times.0.as_us(), self.times.1.as_us());
        let (sent, until) = (number::seconds(sent, 3), number::seconds(until, 3));
        let content = text::message::<S>(self.msg);
        format!(
            "{from} to {to}, #{}: {content}. Sent {sent} s, {} {until} s.",
            self.id, self.status
        )
    }
}

/// Finds a message by its id, if it is in flight or was recently delivered or lost.
fn find_message<S: ObservableStore>(run: &Run<S>, id: u32) -> Option<MessageView<'_, S>> {
    let flight =
        run.playhead().in_flight_messages().find(|message| message.id.0 == id).map(|message| {
            MessageView {
                id,
                ends: (message.from, message.to),
                times: (message.sent, message.due),
                status: "due",
                msg: &message.msg,
            }
        });
    flight.or_else(|| {
        let message = run.trail().messages().find(|message| message.id.0 == id)?;
        let status = if message.lost.is_some() { "lost" } else { "arrived" };
        let times = (message.sent, message.ended);
        Some(MessageView { id, ends: (message.from, message.to), times, status, msg: &message.msg })
    })
}

/// Returns the length of the views' time window: the default length scaled by `zoom`, but at most
/// the whole run.
fn zoomed_window<S: ObservableStore>(run: &Run<S>, zoom: f32, now: Time) -> Time {
    let default_us = run.trail().span().as_us() / config::TRAIL_WINDOWS;
    let end = run.known_end().unwrap_or_else(|| run.computed_until());
    let end = longest_span(end, now).as_us().max(1_000);
    let zoomed_us = (default_us as f32 * zoom).min(end as f32) as u64;
    Time::us(zoomed_us.max(1_000))
}

/// Returns the zoom factor at which the arrows of the sequence diagram have a readable slant.
fn message_zoom<S: ObservableStore>(run: &Run<S>) -> f32 {
    let span = config::latency(run) * 14;
    zoom_for_window(run, span).clamp(0.1, 1.0)
}

/// Returns the zoom factor at which the views of a run show `window` of time.
pub fn zoom_for_window<S: ObservableStore>(run: &Run<S>, window: Time) -> f32 {
    let default_us = run.trail().span().as_us() / config::TRAIL_WINDOWS;
    window.as_us() as f32 / default_us.max(1) as f32
}

/// Describes an event. For a change of connectivity, the details come from the record.
fn describe_event(names: NodeNames, record: &Record, event: &RecordedEvent) -> String {
    match event.what {
        EventKind::Rewired => text::describe_connectivity(names, connectivity_at(record, event.at)),
        _ => text::describe_event(names, event.node, &event.what),
    }
}

/// The largest number of messages in a critical path.
const CRITICAL_PATH_MAX: usize = 32;

/// The largest number of events that are logged for one period. The latest ones are kept.
const LOG_EVENTS_MAX: usize = 1_000;

/// Returns the latest events after `from`, up to and including `to`. `events` is in time order.
fn latest<T>(events: &[T], time_of: impl Fn(&T) -> Time, (from, to): (Time, Time)) -> &[T] {
    let first = events.partition_point(|event| time_of(event) <= from);
    let last = events.partition_point(|event| time_of(event) <= to);
    &events[first.max(last.saturating_sub(LOG_EVENTS_MAX)).min(last)..last]
}

/// The state that accompanies a cluster's run: the analysis of its history, the snapshot at the
/// playhead, the last layout and the reader's selection.
pub struct ClusterMonitor {
    analysis: HistoryAnalysis,
    snapshot: Snapshot,
    pub(super) layout: Layout,
    selected: NodeSet,
}

impl ClusterMonitor {
    /// Creates the monitor for a new run with `servers` servers.
    pub fn new(servers: u64) -> Self {
        Self {
            analysis: HistoryAnalysis::new(servers as u32),
            snapshot: Snapshot::default(),
            layout: Layout::default(),
            selected: NodeSet::default(),
        }
    }

    /// Takes a snapshot of the state at the playhead.
    pub fn sync_to_playhead<S: ObservableStore>(&mut self, run: &Run<S>) {
        self.snapshot.update(run);
    }

    /// Checks a slice of the newly recorded history. Returns true if work remains.
    pub fn check_run<S: ObservableStore>(&mut self, run: &Run<S>, complete: bool) -> bool {
        self.analysis.work(&run.record().record, complete)
    }

    /// Changes the selection. The code `pick:A` selects or deselects process A, and `clear`
    /// deselects all processes.
    ///
    /// # Errors
    /// Returns a message if the code names no process.
    pub fn change_selection<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        code: &str,
    ) -> Result<(), String> {
        if code == "clear" {
            self.clear_selection();
            return Ok(());
        }
        let name = code.strip_prefix("pick:").unwrap_or_default();
        match crate::kit::parts::menu::process_named(names(run), name) {
            Some(node) if self.selected.contains(node) => self.selected.remove(node),
            Some(node) => _ = self.selected.insert(node),
            None => return Err(format!("There is no {code}.")),
        }
        Ok(())
    }

    /// Deselects all processes.
    pub fn clear_selection(&mut self) {
        self.selected = NodeSet::default();
    }

    /// Returns the operation that a target refers to.
    fn operation_of(&self, target: &Target) -> Option<&ClientOperation> {
        let RunTarget::Operation(index) = target.decode()? else { return None };
        self.analysis.operations().get(index)
    }

    /// Returns the log lines for the events and responses after `from`, up to and including `to`.
    pub fn log_lines<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (from, to): (Time, Time),
    ) -> Vec<LogLine> {
        let (names, record) = (names(run), &run.record().record);
        let events = latest(&record.moments, |event| event.at, (from, to)).iter();
        let mut lines: Vec<LogLine> = events
            .map(|event| LogLine {
                minor: event.what.is_minor(),
                ..LogLine::new(event.at, describe_event(names, record, event))
            })
            .collect();
        // Scripted requests are the subject of the run, so their lines are not minor.
        let is_scripted = matches!(run.setup().machine.workload.pace, Pace::Manual);
        for (at, note) in latest(&record.history, |(at, _)| *at, (from, to)) {
            if let ClientNote::Returned(id, outcome) = note {
                let outcome = self.analysis.checked_outcome(*id, *outcome);
                let text = text::describe_response(&names.name(id.client), outcome);
                lines.push(LogLine { minor: !is_scripted, ..LogLine::new(*at, text) });
            }
        }
        lines
    }

    /// Returns a log line for each message delivered or lost after `from`, up to and including
    /// `to`.
    pub fn detail_log_lines<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (from, to): (Time, Time),
    ) -> Vec<LogLine> {
        let names = names(run);
        let ended =
            run.trail().messages().filter(|message| message.ended > from && message.ended <= to);
        ended
            .map(|message| {
                let (sender, receiver) = (names.name(message.from), names.name(message.to));
                let content = text::message::<S>(&message.msg);
                let text = match message.lost {
                    None => format!("{receiver} receives {content} from {sender}"),
                    Some(reason) => {
                        format!(
                            "{content} from {sender} to {receiver} is lost: {}",
                            text::loss(reason)
                        )
                    }
                };
                LogLine::minor(message.ended, text)
            })
            .collect()
    }

    /// Returns the full description of a server, a message or an operation.
    pub fn describe<S: ObservableStore>(&self, run: &Run<S>, target: &Target) -> Option<String> {
        let names = names(run);
        match target.decode()? {
            RunTarget::Process(name) => {
                self.describe_server(run, crate::kit::parts::menu::process_named(names, name)?)
            }
            RunTarget::Message(id) => find_message(run, id).map(|message| {
                let op_id = text::operation::<S>(message.msg);
                let operation = self
                    .analysis
                    .operations()
                    .iter()
                    .rfind(|operation| Some(operation.id) == op_id);
                let purpose = operation.map_or_else(String::new, |operation| {
                    format!(
                        " For {}'s {}.",
                        names.name(operation.id.client),
                        text::request(operation.op)
                    )
                });
                message.describe(names) + &purpose
            }),
            RunTarget::Operation(index) => {
                let operation = self.analysis.operations().get(index)?;
                Some(text::describe_operation(
                    &names.name(operation.id.client),
                    operation,
                    self.snapshot.at,
                ))
            }
            _ => None,
        }
    }

    /// Describes a server's role and state.
    fn describe_server<S: ObservableStore>(&self, run: &Run<S>, id: NodeId) -> Option<String> {
        let state = super::store::server::<S>(run.playhead(), id)?;
        let role = super::text_alternative::role_name(true, &self.snapshot.nodes[id.index()]);
        let detail = S::describe_state(state);
        let name = names(run).name(id);
        (!detail.is_empty()).then(|| match self.snapshot.nodes[id.index()].face.apart {
            "" => format!("Replica {name}, {role}. {detail}"),
            special_role => format!("{name}, the {special_role}. {detail}"),
        })
    }

    /// Returns the operation that a message serves, or the messages of an operation.
    pub fn related_targets<S: ObservableStore>(
        &self,
        run: &Run<S>,
        target: &Target,
    ) -> Vec<Target> {
        let operations = self.analysis.operations();
        match target.decode() {
            Some(RunTarget::Message(id)) => {
                let op_id =
                    find_message(run, id).and_then(|message| text::operation::<S>(message.msg));
                let index = op_id.and_then(|op_id| operations.iter().position(|op| op.id == op_id));
                index.map(|index| RunTarget::Operation(index).into()).into_iter().collect()
            }
            Some(RunTarget::Operation(index)) => {
                let Some(op_id) = operations.get(index).map(|op| op.id) else { return Vec::new() };
                let in_flight =
                    run.playhead().in_flight_messages().map(|message| (message.id, &message.msg));
                let ended = run.trail().messages().map(|message| (message.id, &message.msg));
                let related = in_flight
                    .chain(ended)
                    .filter(|(_, msg)| text::operation::<S>(msg) == Some(op_id));
                related.map(|(id, _)| RunTarget::Message(id.0).into()).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the times that the reader can jump to: an operation's invocation and return, or a
    /// message's sending and its arrival or loss.
    pub fn time_jumps<S: ObservableStore>(&self, run: &Run<S>, target: &Target) -> Vec<TimeJump> {
        if let Some(operation) = self.operation_of(target) {
            let returned = operation.ended.map(|ended| (ended, "Go to its response"));
            return [(operation.invoked, "Go to its request")]
                .into_iter()
                .chain(returned)
                .collect();
        }
        let Some(RunTarget::Message(id)) = target.decode() else { return Vec::new() };
        find_message(run, id).map_or_else(Vec::new, |message| message_jumps(message.times))
    }

    /// Returns the actions for a target.
    pub fn menu<S: ObservableStore>(&self, run: &Run<S>, target: &Target) -> Vec<MenuItem> {
        menu::items_for(run, self.selected, target)
    }

    /// Returns the replicas inside a loop, using the most recently drawn cluster view.
    pub fn servers_inside(&self, trail: &[Point]) -> NodeSet {
        self.layout.inside(self.snapshot.servers, trail)
    }

    /// Returns the positions and the radius of the replicas in the most recently drawn cluster
    /// view.
    pub fn ring(&self) -> (&[Point], f32) {
        self.layout.ring(self.snapshot.servers)
    }

    /// Returns the row under the most recently drawn cluster, in which a diagram may add a key.
    // RENAME cluster_foot cluster_footer
    pub fn cluster_foot(&self) -> Rect {
        self.layout.footer
    }

    /// Returns the partition that separates the replicas inside a loop from the others, if both
    /// groups are non-empty.
    pub fn gesture_action<S: ObservableStore>(
        &self,
        run: &Run<S>,
        trail: &[Point],
    ) -> Option<Action> {
        let inside = self.servers_inside(trail);
        let others = self.snapshot.all_servers().minus(inside);
        let splits_cluster = !inside.is_empty() && !others.is_empty();
        let code = || names(run).write(&sim::Intervention::Part(vec![inside]));
        splits_cluster.then(|| Action::Intervene(code()))
    }

    /// Draws the views that `frame` requests.
    pub fn draw<S: ObservableStore>(&mut self, run: &Run<S>, frame: Frame, scene: &mut Scene) {
        if let Some(layout) =
            self.with_view_input(run, frame.zoom, |input| input.draw(frame, scene))
        {
            self.layout = layout;
        }
    }

    /// Draws one view into `area`: the cluster (0), the messages (1), the client history (2) or the
    /// logs (3).
    pub fn draw_view<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        (view, area, zoom): (usize, Rect, f32),
        scene: &mut Scene,
    ) {
        if let Some(layout) =
            self.with_view_input(run, zoom, |input| input.draw_view(view, area, scene))
        {
            self.layout = layout;
        }
    }

    /// Draws the replicas at positions that the diagram chooses.
    pub fn draw_servers<S: ObservableStore>(
        &self,
        run: &Run<S>,
        positions: &[Point],
        scene: &mut Scene,
    ) {
        const DIAMETER_MIN: f32 = 18.0;
        const DIAMETER_MAX: f32 = 24.0;
        let nearest = |(index, position): (usize, &Point)| {
            positions[..index]
                .iter()
                .map(|other| other.distance(*position))
                .fold(DIAMETER_MAX, f32::min)
        };
        // Neighbours may touch, but each circle stays large enough for its name.
        let spacing = positions.iter().enumerate().map(nearest).fold(DIAMETER_MAX, f32::min);
        let radius = spacing.max(DIAMETER_MIN) / 2.0;
        self.with_view_input(run, 1.0, |input| {
            for (index, at) in positions.iter().enumerate() {
                draw_server(input, scene, (*at, radius), NodeId(index as u8));
            }
        });
    }

    /// Calls `draw` with the data that the views need.
    pub(super) fn with_view_input<S: ObservableStore, T>(
        &self,
        run: &Run<S>,
        zoom: f32,
        draw: impl FnOnce(&ViewInput<'_>) -> T,
    ) -> T {
        let record = &run.record().record;
        let (homes, voters) = (&run.setup().places, self.snapshot.voters());
        draw(&ViewInput {
            snapshot: &self.snapshot,
            record,
            analysis: &self.analysis,
            sides: &self.analysis.sides_at(record, homes, voters, self.snapshot.at),
            names: names(run),
            selected: self.selected,
            window: zoomed_window(run, zoom, self.snapshot.at),
            message_window: zoomed_window(run, zoom * message_zoom(run), self.snapshot.at),
            zoomed: (zoom - 1.0).abs() > f32::EPSILON,
            messages_since: self.snapshot.at.saturating_sub(run.trail().span()),
            label: &|id| Self::message_label(run, id),
        })
    }

    /// Returns the label of a message in a picture. The label is empty if the run no longer keeps
    /// the message.
    pub fn message_label<S: ObservableStore>(run: &Run<S>, id: u32) -> String {
        find_message(run, id)
            .map(|message| text::message_label::<S>(message.msg))
            .unwrap_or_default()
    }

    /// Returns the latest snapshot.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// Returns a client's last successful operation as of the latest snapshot.
    pub fn last_answered(&self, client: NodeId) -> Option<&ClientOperation> {
        let mut newest_first = self.analysis.operations().iter().rev();
        newest_first.find(|op| op.id.client == client && op.answered_by(self.snapshot.at))
    }

    /// Returns the chain of messages that an operation's response waited for, in time order. Each
    /// message was sent when the previous one arrived. The chain is empty if the run no longer
    /// keeps those messages.
    pub fn critical_path<S: ObservableStore>(
        &self,
        run: &Run<S>,
        operation: &ClientOperation,
    ) -> Vec<EndedMessage> {
        let answer = run.trail().messages().find(|message| {
            matches!(message.msg, WireMessage::Response(id, ..) if id == operation.id)
                && message.lost.is_none()
        });
        let arrived = || self.snapshot.crossings.iter().filter(|message| !message.lost);
        let mut next =
            answer.and_then(|answer| arrived().find(|message| message.id == answer.id.0));
        let mut path = Vec::new();
        while let Some(message) = next.filter(|_| path.len() < CRITICAL_PATH_MAX) {
            path.push(*message);
            let is_cause = |other: &&EndedMessage| {
                other.ends.1 == message.ends.0
                    && other.ended == message.sent
                    && other.sent >= operation.invoked
            };
            next = arrived().find(is_cause);
        }
        path.reverse();
        path
    }

    /// Returns the report on a run as of `now`.
    pub fn report<'a, S: ObservableStore>(
        &'a self,
        run: &'a Run<S>,
        now: Time,
    ) -> ClusterReport<'a> {
        let store = &run.setup().machine.server;
        ClusterReport {
            names: names(run),
            homes: &run.setup().places,
            invariants: store.invariants(),
            has_leaders: store.has_leaders(),
            leaders: if now == run.playhead().now() {
                super::snapshot::leaders(run)
            } else {
                NodeSet::default()
            },
            discards_concurrent_writes: store.discards_concurrent_writes(),
            timeout: run.setup().machine.workload.timeout,
            record: &run.record().record,
            analysis: &self.analysis,
            now,
        }
    }

    /// Returns the text alternative of the cluster view.
    pub fn text_alternative<S: ObservableStore>(&self, run: &Run<S>) -> TextAlternative {
        super::text_alternative::text_alternative(
            &self.snapshot,
            &self.analysis,
            &run.record().record,
            names(run),
        )
    }

    /// Returns the client history for export.
    #[cfg(feature = "files")]
    pub fn history<S: ObservableStore>(&self, run: &Run<S>) -> Vec<figure::HistoryEvent> {
        let servers = u32::from(run.setup().machine.workload.servers);
        super::history::history(&run.record().record, self.analysis.operations(), servers)
    }
}

/// Replays a run and passes every event to `emit`.
#[cfg(feature = "files")]
pub fn trace<S: ObservableStore>(run: &Run<S>, emit: &mut dyn FnMut(&figure::TraceEvent)) {
    run.replay(&mut super::trace::Tracer { names: names(run), each: emit });
}
