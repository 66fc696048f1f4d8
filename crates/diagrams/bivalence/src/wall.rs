//! The walls: puzzles in which the reader tries to be a consensus protocol.
//!
//! A *column* is a run, and a *brick* is what one node knows at the end of it. A brick spans the
//! neighbouring runs that its node cannot tell apart. A node acts only on what it knows, so every
//! protocol gives a painting of the bricks with decisions. A wall shows only some runs.
//! It can refute a protocol, but never prove one correct.

pub mod run;
pub mod text;

use self::run::{CRASHES, EXCHANGES, NODES, Seen, WallRun, execute};
use crate::painting::{Paint, Painting, Paintings, Rules};
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::knowledge::{Knowledge, Observation};
use machine::{NodeId, Time};
use scene::targets;
use std::ops::Range;

targets! {
    /// The parts of a wall, apart from its bricks.
    #[derive(Copy)]
    pub enum WallTarget {
        /// A column, by the number of its run, from 1.
        Column(usize) = "column",
        /// The thumbnail of a painting, by the number whose binary digits are its paints.
        Tried(usize) = "tried",
        /// The button that paints FloodMin's decisions.
        Preset = "preset",
        /// The button that adds or removes the second round.
        Rounds = "rounds",
    }
}

/// The choice of a wall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WallKind {
    /// Two neighbouring runs of [`Self::Exchange`], unpainted, which introduce the bricks.
    Bricks,
    /// Each node hears one other node.
    Exchange,
    /// One synchronous round, with at most one crash.
    OneRound,
    /// The same runs with a second round, painted by FloodMin.
    TwoRounds,
}

/// The knowledge of one node, across the runs in which it is the same.
pub struct Brick {
    /// The node.
    pub node: NodeId,
    /// The indices of the runs.
    pub runs: Range<usize>,
    /// The proposals that the node has seen.
    pub seen: Seen,
    /// The decision of the node's state machine.
    pub decision: Option<Paint>,
    /// The brick's index in a painting, if the reader paints it.
    pub free: Option<usize>,
}

impl Brick {
    /// Returns the paint that validity requires. A node that has seen only one value cannot rule out
    /// that all nodes proposed it.
    #[must_use]
    pub fn forced(&self) -> Option<Paint> {
        (0..=1).find(|value| self.seen.iter().flatten().all(|it| it == value)).map(Paint::of)
    }

    /// Returns the brick's paint under a painting.
    #[must_use]
    pub fn paint(&self, painting: &[Option<Paint>]) -> Option<Paint> {
        match self.free {
            Some(index) => *painting.get(index)?,
            None => self.forced().or(self.decision),
        }
    }
}

/// The runs and the bricks of a wall.
pub struct Wall {
    /// The choice of the wall.
    pub kind: WallKind,
    /// The number of rounds of messages.
    pub rounds: u8,
    /// The runs, from left to right.
    pub runs: Vec<WallRun>,
    /// The bricks, in the order of their first runs.
    pub bricks: Vec<Brick>,
}

impl Wall {
    /// Executes the runs, and joins the bricks of neighbouring runs in which a node knows the same.
    #[must_use]
    pub fn new(kind: WallKind) -> Self {
        let (scripts, rounds) = match kind {
            WallKind::Bricks => (&EXCHANGES[4..6], 1),
            WallKind::Exchange => (&EXCHANGES[..], 1),
            WallKind::OneRound => (&CRASHES[..], 1),
            WallKind::TwoRounds => (&CRASHES[..], 2),
        };
        let mut wall = Self { kind, rounds, runs: Vec::new(), bricks: Vec::new() };
        // Each node's record in the previous run, with the index of its brick.
        let mut previous: [Option<(Knowledge, usize)>; 3] = Default::default();
        for (index, script) in scripts.iter().enumerate() {
            let (run, records) = execute(*script, rounds);
            for (node, record) in NODES.into_iter().zip(records) {
                let before = previous[node.index()].take();
                if !run.network.crashes(node) {
                    previous[node.index()] = wall.lay(&run, (index, node), record, before);
                }
            }
            wall.runs.push(run);
        }
        wall
    }

    /// Extends a node's brick over a run, or starts a new brick. Returns the record and its brick.
    fn lay(
        &mut self,
        run: &WallRun,
        (index, node): (usize, NodeId),
        mut record: Knowledge,
        before: Option<(Knowledge, usize)>,
    ) -> Option<(Knowledge, usize)> {
        if let Some((before, brick)) = before {
            let Observation { records, difference } = Observation::new([before, record]).ok()?;
            [_, record] = records;
            if difference.is_none() {
                self.bricks[brick].runs.end = index + 1;
                return Some((record, brick));
            }
        }
        let (seen, decision) = (run.seen[node.index()], run.decisions[node.index()].map(Paint::of));
        let mut brick = Brick { node, runs: index..index + 1, seen, decision, free: None };
        let is_paintable = matches!(self.kind, WallKind::Exchange | WallKind::OneRound);
        brick.free = (is_paintable && brick.forced().is_none()).then(|| self.rules().cells);
        self.bricks.push(brick);
        Some((record, self.bricks.len() - 1))
    }

    /// Returns the paintings that the wall allows.
    #[must_use]
    pub fn rules(&self) -> Rules {
        let cells = self.bricks.iter().filter(|brick| brick.free.is_some()).count();
        Rules { cells, paints: Paint::VALUES }
    }

    /// Returns the number of finished paintings.
    #[must_use]
    pub fn painting_count(&self) -> usize {
        1 << self.rules().cells
    }

    /// Returns the painting whose paints are the binary digits of `number`.
    #[must_use]
    pub fn painting(&self, number: usize) -> Painting {
        (0..self.rules().cells)
            .rev()
            .map(|digit| Some(Paint::VALUES[(number >> digit) & 1]))
            .collect()
    }

    /// Returns the painting with the decisions of the state machines.
    #[must_use]
    pub fn preset(&self) -> Painting {
        self.bricks.iter().filter(|it| it.free.is_some()).map(|it| it.decision).collect()
    }

    /// Returns the brick of a node in a run, unless the node has crashed.
    #[must_use]
    pub fn brick(&self, run: usize, node: NodeId) -> Option<&Brick> {
        self.bricks.iter().find(|brick| brick.node == node && brick.runs.contains(&run))
    }

    /// Returns the first node that can tell the first two runs apart.
    #[must_use]
    pub fn first_to_tell(&self) -> NodeId {
        self.bricks.iter().find(|brick| brick.runs.end == 1).map_or(NODES[0], |brick| brick.node)
    }

    /// Returns true if the nodes of a run agree under a painting, or `None` if that is still open.
    #[must_use]
    pub fn agrees(&self, run: usize, painting: &[Option<Paint>]) -> Option<bool> {
        let has = |paint| {
            self.bricks.iter().any(|it| it.runs.contains(&run) && it.paint(painting) == paint)
        };
        if has(Some(Paint::Zero)) && has(Some(Paint::One)) {
            return Some(false);
        }
        (!has(None)).then_some(true)
    }

    /// Returns the number of runs whose nodes disagree under a painting.
    #[must_use]
    pub fn disagreements(&self, painting: &[Option<Paint>]) -> usize {
        (0..self.runs.len()).filter(|run| self.agrees(*run, painting) == Some(false)).count()
    }

    /// Returns the fingerprint of the deliveries. Those of run N happen at second N.
    #[must_use]
    pub fn fingerprint(&self) -> Fingerprint {
        let mut fingerprint = Fingerprint::default();
        for (at, run) in (1..).map(Time::s).zip(&self.runs) {
            for run::Delivery { round, from, to } in run.deliveries.iter().copied() {
                fingerprint
                    .add(at, ObservedEvent::Delivered { from, to, sent: Time::s(round.into()) });
            }
        }
        fingerprint
    }
}

/// A wall with the reader's paintings.
pub struct PaintedWall<'a> {
    /// The wall.
    pub wall: &'a Wall,
    /// All paintings in the link.
    pub paintings: &'a Paintings,
    /// The present painting.
    pub painting: Painting,
}

impl<'a> PaintedWall<'a> {
    /// Paints a wall.
    #[must_use]
    pub fn new(wall: &'a Wall, paintings: &'a Paintings) -> Self {
        Self { wall, paintings, painting: paintings.present(wall.rules()) }
    }

    /// Returns the numbers of the paintings that the reader has tried, among the `latest` ones.
    #[must_use]
    pub fn tried(&self, latest: usize) -> Vec<usize> {
        let skipped = self.paintings.tried().count().saturating_sub(latest);
        let is_tried = |number: &usize| {
            let painting = self.wall.painting(*number);
            self.paintings.tried().skip(skipped).any(|it| *it == painting)
        };
        (0..self.wall.painting_count()).filter(is_tried).collect()
    }
}
