//! Measures every detector under every kind of fault, with one auxiliary run per kind.

use super::cluster::Cluster;
use super::params::{Direction, FaultyLinks, HeartbeatChoice, Params};
use super::record::{Record, RecordWriter};
use super::run;
use crate::kit::batch::{AuxiliaryRun, Batch};
use check::analysis::quality;
use machine::{NodeId, Ratio, Time};
use protocols::detector::estimate::Method;
use scene::{Shape, Token};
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
    pub fn label(self) -> &'static str {
        [
            "healthy",
            "degraded",
            "flapping",
            "A hears nothing",
            "A is not heard",
            "A isolated",
            "A crashed",
        ][self as usize]
    }

    /// Returns the scenario's colour and marker shape.
    pub fn marker(self) -> (Token, Shape) {
        match self {
            Self::Healthy => (Token::Green, Shape::Circle),
            Self::Degraded => (Token::Yellow, Shape::Triangle),
            Self::Flapping => (Token::Orange, Shape::Diamond),
            Self::InboundLost | Self::OutboundLost => (Token::Purple, Shape::Arrow),
            Self::Full => (Token::Red, Shape::Square),
            Self::Crash => (Token::Gray, Shape::Cross),
        }
    }

    /// Builds the run of this scenario, keeping the reader's other settings.
    fn auxiliary_run(self, params: &Params) -> Run {
        // Scale the run with the timeout, but cap it so that a page computes it in a few seconds.
        let beats = params.beat.max(params.timeout / 3).min(params.beat * 30);
        let mut params = Params {
            faulty_links: FaultyLinks::Node,
            direction: Direction::Both,
            flap: self == Self::Flapping,
            loss: Ratio::ONE,
            slow: Time::ZERO,
            jitter: Time::ZERO,
            raft: false,
            crash: Time::ZERO,
            crashes: 0,
            at: beats * 40,
            fault_duration: beats * 120,
            length: beats * 160,
            ..params.clone()
        };
        let mut inputs = Vec::new();
        match self {
            Self::Healthy => params.loss = Ratio::ZERO,
            Self::Degraded => {
                (params.loss, params.slow, params.jitter) =
                    (Ratio::percent(10), params.p50, params.beat / 2);
            }
            Self::InboundLost => params.direction = Direction::In,
            Self::OutboundLost => params.direction = Direction::Out,
            Self::Crash => {
                params.loss = Ratio::ZERO;
                let at = params.at;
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
        ["up", "down", "up and down"][self as usize]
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

/// The process that monitors A.
const B: NodeId = NodeId(1);
const A: NodeId = NodeId(0);

impl Table {
    /// Simulates up to `events` more events. Returns false once all rows are complete.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        let all = || Batch::new(Scenario::ALL.map(|row| row.auxiliary_run(params)));
        let batch = self.batch.get_or_insert_with(all);
        let (ended, more) = (batch.work(events), batch.remaining() > 0);
        if let Some(run) = ended {
            self.rows.push((run.key, Method::ALL.map(|method| cell(&run, method))));
            self.compare();
        }
        more
    }

    /// Updates, for each cell, whether the opinions distinguish its fault from all others.
    fn compare(&mut self) {
        for index in 0..self.rows.len() {
            for method in 0..6 {
                let opinions = self.rows[index].1[method].opinions;
                let others = self.rows.iter().enumerate().filter(|(other, _)| *other != index);
                let others = others.map(|(_, row)| row.1[method].opinions);
                let alone = others.clone().all(|other| other.0 != opinions.0);
                let both = others.into_iter().all(|other| other != opinions);
                let cell = &mut self.rows[index].1[method];
                (cell.identifiable, cell.identifiable_by_pair) = (alone, both);
            }
        }
    }
}

fn cell(run: &Run, method: Method) -> Cell {
    let (record, end) = (&run.record.record, run.end);
    let begins = Time::us(end.as_us() / 4);
    let nodes = run.setup.nodes;
    let quality = record.quality(nodes, method, end);
    let first = record.flips.iter().find(|change| {
        let across = (change.by == A) != (change.note.node == A);
        change.at >= begins && change.note.method == method && change.note.suspects && across
    });
    Cell {
        detection_time: first.map(|change| change.at - begins),
        false_milli: u64::from(quality.mistakes) * 60_000_000_000 / end.as_us().max(1),
        opinions: (opinion(record, (B, A), method, end), opinion(record, (A, B), method, end)),
        identifiable: false,
        identifiable_by_pair: false,
    }
}

fn opinion(record: &Record, pair: (NodeId, NodeId), method: Method, end: Time) -> Opinion {
    let half = Time::us(end.as_us() / 8 * 5);
    let outputs = record.outputs(pair, method, end);
    let changes = outputs.iter().filter(|(at, _)| *at > half).count();
    match quality::is_suspected_at(&outputs, end) {
        _ if changes > 1 => Opinion::Both,
        true => Opinion::Down,
        false => Opinion::Up,
    }
}

/// Returns the note that explains the cells.
pub fn note(params: &Params) -> &'static str {
    match params.beats {
        HeartbeatChoice::All => {
            "Bold: first suspicion. Below: false suspicions. Tick: B can identify the fault."
        }
        HeartbeatChoice::Ring => {
            "Ring. Bold: first suspicion. Below: false suspicions. Tick: B can identify the fault."
        }
    }
}
