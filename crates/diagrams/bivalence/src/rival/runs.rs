//! The real runs under the reader's claims. They always use the voting protocol with its default
//! rule, and run on its state machines without the state graph.

use crate::execution::{Execution, PendingMessage};
use crate::futures::MOVED;
use crate::game::{self, PROCESSES, nodes};
use crate::knowledge;
use crate::params::Params;
use figure::knowledge::Observation;
use machine::NodeId;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// The letter of the delivery that separates two rows of the column.
pub const STEP: char = 'k';

/// The proposals of the column's run, and the senders and receivers of its deliveries: those before
/// the first row, the message m, and those between the rows. The last of them lets B decide.
const COLUMN_INPUTS: u32 = 0b110;
const BEFORE_COLUMN: [(NodeId, NodeId); 5] = [(C, A), (A, B), (B, C), (C, A), (A, B)];
const WITHHELD: (NodeId, NodeId) = (A, C);
pub const COLUMN: [(NodeId, NodeId); 4] = [(B, C), (C, B), (B, C), (C, B)];

/// The largest number of deliveries with which two nodes try to decide without the third.
const DELIVERIES_MAX: usize = 32;

/// A run of the voting protocol.
#[derive(Clone)]
pub struct RealRun {
    start: Execution,
    end: Execution,
    /// The delivered messages, in order.
    delivered: Vec<PendingMessage>,
    /// The number of deliveries before the compared runs diverge. Inboxes omit them.
    shared: usize,
}

impl RealRun {
    fn new(inputs: u32) -> Self {
        let start = game::open(&Params::default()).start(inputs);
        Self { end: start.clone(), start, delivered: Vec::new(), shared: 0 }
    }

    /// Returns the column's run up to a row, and the message m that it withholds.
    fn column(row: usize) -> Option<(Self, PendingMessage)> {
        let mut run = Self::new(COLUMN_INPUTS);
        run.follow(&BEFORE_COLUMN)?;
        let withheld = run.awaited(WITHHELD)?;
        run.follow(COLUMN.get(..row)?)?;
        run.shared = run.delivered.len();
        Some((run, withheld))
    }

    /// Returns the message from a sender for which a receiver is waiting.
    fn awaited(&self, pair: (NodeId, NodeId)) -> Option<PendingMessage> {
        self.end.messages().into_iter().find(|it| it.is_ready && (it.from, it.to) == pair)
    }

    fn follow(&mut self, order: &[(NodeId, NodeId)]) -> Option<()> {
        for pair in order {
            self.deliver(self.awaited(*pair)?);
        }
        Some(())
    }

    fn deliver(&mut self, message: PendingMessage) {
        self.end.deliver_exactly(&message, 0, self.delivered.len() as u32 + 1);
        self.delivered.push(message);
    }

    /// Delivers the oldest messages between the other two nodes, until both have decided.
    fn finish_without(&mut self, silent: NodeId) {
        for _ in 0..DELIVERIES_MAX {
            let is_useful = |it: &PendingMessage| {
                it.is_ready && ![it.from, it.to].contains(&silent) && self.decision(it.to).is_none()
            };
            let Some(message) = self.end.messages().into_iter().find(is_useful) else { return };
            self.deliver(message);
        }
    }

    /// Returns the value that a node has decided by the end of the run.
    pub fn decision(&self, node: NodeId) -> Option<u8> {
        self.end.summaries()[node.index()].decided
    }

    /// Returns the messages that a node receives after the compared runs diverge.
    pub fn inbox(&self, node: NodeId) -> Vec<&PendingMessage> {
        self.delivered[self.shared..].iter().filter(|it| it.to == node).collect()
    }
}

/// Returns the node that has decided in the last row of the column, with its decision.
pub fn column_decision() -> Option<(NodeId, u8)> {
    let (run, _) = RealRun::column(COLUMN.len())?;
    nodes().find_map(|node| Some((node, run.decision(node)?)))
}

/// Two runs, one from each of two neighbouring states.
pub struct Comparison {
    /// The runs.
    pub runs: [RealRun; 2],
    /// The only node that could tell the states apart, if there is one. The runs silence it.
    pub silent: Option<NodeId>,
    /// The messages m and k with their letters, if the runs deliver them in opposite orders.
    pub lettered: Vec<(PendingMessage, char)>,
    /// Each node's knowledge in both runs.
    pub observations: Vec<Observation>,
}

impl Comparison {
    /// Compares two starts, given as proposals that differ in one node.
    pub fn of_starts(inputs: [u32; 2]) -> Option<Self> {
        let differs = |node: &NodeId| (inputs[0] ^ inputs[1]) >> (PROCESSES - 1 - node.0) == 1;
        Self::new(inputs.map(RealRun::new), nodes().find(differs), Vec::new())
    }

    /// Compares "m, then k" with "k, then m", where k leads from a row of the column to the next.
    pub fn of_orders(row: usize) -> Option<Self> {
        let (run, m) = RealRun::column(row)?;
        let k = run.awaited(*COLUMN.get(row)?)?;
        let runs = [[&m, &k], [&k, &m]].map(|[first, second]| {
            let mut run = run.clone();
            run.deliver(first.clone());
            run.deliver(second.clone());
            run
        });
        Self::new(runs, (m.to == k.to).then_some(m.to), vec![(m, MOVED), (k, STEP)])
    }

    fn new(
        mut runs: [RealRun; 2],
        silent: Option<NodeId>,
        lettered: Vec<(PendingMessage, char)>,
    ) -> Option<Self> {
        if let Some(silent) = silent {
            for run in &mut runs {
                run.finish_without(silent);
            }
        }
        let params = Params::default();
        let observe = |node| {
            let record = |run: &RealRun| {
                knowledge::after_messages(&params, &run.start, node, &run.delivered, run.shared)
            };
            Observation::new(runs.each_ref().map(record)).ok()
        };
        let observations = nodes().map(observe).collect::<Option<_>>()?;
        Some(Self { runs, silent, lettered, observations })
    }

    /// Returns true if a node cannot tell the runs apart.
    pub fn is_alike(&self, node: NodeId) -> bool {
        self.observations[node.index()].difference.is_none()
    }

    /// Returns true if the two states cannot force opposite decisions: either no node can tell the
    /// runs apart, or all but the silent one cannot, and have decided.
    pub fn refutes_jump(&self) -> bool {
        let is_done = |node| self.silent.is_none() || self.runs[0].decision(node).is_some();
        nodes().all(|node| Some(node) == self.silent || (self.is_alike(node) && is_done(node)))
    }
}
