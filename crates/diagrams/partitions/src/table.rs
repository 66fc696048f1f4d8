//! Measures every detector under every kind of fault, with one auxiliary run per kind.
//!
//! Each run gives one row. Its fault affects process A, from a quarter of the run until its end.
//! Process B represents the other processes.

use super::cluster::Cluster;
use super::params::{Direction, FaultyLinks, HeartbeatChoice, Params};
use super::record::{Record, RecordWriter};
use super::run;
use super::text;
use consistency::analysis::quality;
use diagram_kit::batch::{AuxiliaryRun, Batch};
use i18n::tr;
use machine::{NodeId, Ratio, Time};
use protocols::detector::estimate::Method;
use scene::{Color, Shape};
use sim::{Input, Intervention, Limits};

/// The fault that affects process A in one row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scenario {
    /// No fault.
    Healthy,
    /// A's links lose one message in ten and delay the others.
    Degraded,
    /// A's links alternate between failing and working.
    Flapping,
    /// No message reaches A.
    InboundLost,
    /// No message from A arrives.
    OutboundLost,
    /// A's links fail in both directions.
    Full,
    /// The links work, but A crashes.
    Crash,
}

impl Scenario {
    /// All scenarios, in row order.
    pub const ALL: [Self; 7] = [
        Self::Healthy,
        Self::Degraded,
        Self::Flapping,
        Self::InboundLost,
        Self::OutboundLost,
        Self::Full,
        Self::Crash,
    ];

    /// Returns the row label.
    pub fn label(self) -> String {
        let node = text::id(A);
        match self {
            Self::Healthy => tr!("healthy").to_owned(),
            Self::Degraded => tr!("degraded").to_owned(),
            Self::Flapping => tr!("flapping").to_owned(),
            Self::InboundLost => tr!("{node} hears nothing"),
            Self::OutboundLost => tr!("{node} is not heard"),
            Self::Full => tr!("{node} isolated"),
            Self::Crash => tr!("{node} crashed"),
        }
    }

    /// Returns the scenario's colour and marker shape.
    pub fn marker(self) -> (Color, Shape) {
        match self {
            Self::Healthy => (Color::Green, Shape::Circle),
            Self::Degraded => (Color::Yellow, Shape::Triangle),
            Self::Flapping => (Color::Orange, Shape::Diamond),
            Self::InboundLost | Self::OutboundLost => (Color::Purple, Shape::Arrow),
            Self::Full => (Color::Red, Shape::Square),
            Self::Crash => (Color::Gray, Shape::Cross),
        }
    }

    /// Builds the run of this scenario, keeping the reader's other settings.
    fn auxiliary_run(self, params: &Params) -> Run {
        // Scale the run with the timeout, but cap it so that a page computes it in a few seconds.
        let time_unit = params.heartbeat.max(params.timeout / 3).min(params.heartbeat * 30);
        let mut params = Params {
            faulty_links: FaultyLinks::Node,
            direction: Direction::Both,
            flap: self == Self::Flapping,
            loss: Ratio::ONE,
            extra_delay: Time::ZERO,
            jitter: Time::ZERO,
            raft: false,
            crash_at: Time::ZERO,
            crashes: 0,
            fault_start: time_unit * 40,
            fault_duration: time_unit * 120,
            length: time_unit * 160,
            ..params.clone()
        };
        let mut inputs = Vec::new();
        match self {
            Self::Healthy => params.loss = Ratio::ZERO,
            Self::Degraded => {
                (params.loss, params.extra_delay, params.jitter) =
                    (Ratio::percent(10), params.p50, params.heartbeat / 2);
            }
            Self::InboundLost => params.direction = Direction::In,
            Self::OutboundLost => params.direction = Direction::Out,
            Self::Crash => {
                params.loss = Ratio::ZERO;
                let at = params.fault_start;
                inputs.push(Input { at, intervention: Intervention::Crash(NodeId(0)) });
            }
            Self::Flapping | Self::Full => {}
        }
        let (setup, record) = run::setup(&params, inputs, Limits::default().events);
        AuxiliaryRun { key: self, setup, end: params.length, record }
    }
}

/// An auxiliary run for one row of the table.
type Run = AuxiliaryRun<Scenario, Cluster, RecordWriter>;

/// One process's opinion of another over a period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opinion {
    /// The other process is trusted.
    Up,
    /// The other process is suspected.
    Down,
    /// The opinion changes more than once.
    Both,
}

impl Opinion {
    /// Returns a short label.
    pub fn label(self) -> &'static str {
        match self {
            Self::Up => tr!("node" => "up"),
            Self::Down => tr!("node" => "down"),
            Self::Both => tr!("node" => "up and down"),
        }
    }
}

/// The behaviour of one detector under one kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The time from the start of the fault to the first suspicion across A's links.
    pub detection_time: Option<Time>,
    /// False suspicions per minute, summed over all processes, in thousandths.
    pub false_milli: u64,
    /// B's opinion of A and A's opinion of B during the second half of the fault.
    pub opinions: (Opinion, Opinion),
    /// True if B alone can identify the fault, because no other fault gives it the same opinion.
    pub identifiable: bool,
    /// True if B and A together could identify the fault, given a way to communicate.
    pub identifiable_by_pair: bool,
}

/// The table of faults, which is computed incrementally.
#[derive(Default)]
pub struct Table {
    /// The auxiliary runs.
    batch: Option<Batch<Scenario, Cluster, RecordWriter>>,
    /// The finished rows, each with one cell per entry of [`Method::ALL`].
    pub rows: Vec<(Scenario, [Cell; 6])>,
}

/// The process that has the fault.
pub const A: NodeId = NodeId(0);
/// The process that represents the others.
pub const B: NodeId = NodeId(1);

/// Converts a rate per microsecond to thousandths per minute.
const MILLI_PER_MINUTE: u64 = 60_000_000 * 1_000;

impl Table {
    /// Simulates up to `events` more events. Returns false once all rows are complete.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        let start_runs =
            || Batch::new(Scenario::ALL.map(|scenario| scenario.auxiliary_run(params)));
        let batch = self.batch.get_or_insert_with(start_runs);
        let ended = batch.work(events);
        let more = batch.remaining() > 0;
        if let Some(run) = ended {
            self.rows.push((run.key, Method::ALL.map(|method| cell(&run, method))));
            self.update_identifiable();
        }
        more
    }

    /// Updates, for each cell, whether the opinions distinguish its fault from all others.
    fn update_identifiable(&mut self) {
        for column in 0..Method::ALL.len() {
            let all: Vec<_> = self.rows.iter().map(|(_, cells)| cells[column].opinions).collect();
            for (_, cells) in &mut self.rows {
                let cell = &mut cells[column];
                let (b_of_a, _) = cell.opinions;
                // A count of 1 is the cell itself.
                cell.identifiable = all.iter().filter(|(other, _)| *other == b_of_a).count() == 1;
                cell.identifiable_by_pair =
                    all.iter().filter(|other| **other == cell.opinions).count() == 1;
            }
        }
    }
}

fn cell(run: &Run, method: Method) -> Cell {
    let (record, end) = (&run.record.record, run.end);
    let fault_start = Time::us(end.as_us() / 4);
    let nodes = run.setup.nodes;
    let quality = record.quality(nodes, method, end);
    let first = record.changes.iter().find(|change| {
        let involves_a = (change.by == A) != (change.note.node == A);
        change.at >= fault_start
            && change.note.method == method
            && change.note.suspects
            && involves_a
    });
    Cell {
        detection_time: first.map(|change| change.at - fault_start),
        false_milli: u64::from(quality.mistakes) * MILLI_PER_MINUTE / end.as_us().max(1),
        opinions: (opinion(record, (B, A), method, end), opinion(record, (A, B), method, end)),
        identifiable: false,
        identifiable_by_pair: false,
    }
}

fn opinion(record: &Record, pair: (NodeId, NodeId), method: Method, end: Time) -> Opinion {
    let fault_middle = Time::us(end.as_us() / 8 * 5);
    let outputs = record.outputs(pair, method, end);
    let changes = outputs.iter().filter(|(at, _)| *at > fault_middle).count();
    match quality::is_suspected_at(&outputs, end) {
        _ if changes > 1 => Opinion::Both,
        true => Opinion::Down,
        false => Opinion::Up,
    }
}

/// Returns the note that explains the cells.
pub fn note(params: &Params) -> String {
    let node = text::id(B);
    match params.topology {
        HeartbeatChoice::All => tr!(
            "Bold: first suspicion. Below: false suspicions. Tick: {node} can identify the fault."
        ),
        HeartbeatChoice::Ring => tr!(
            "Ring. Bold: first suspicion. Below: false suspicions. Tick: {node} can identify the \
             fault."
        ),
    }
}
