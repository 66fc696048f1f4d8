//! The reader's claims about a chain of states, and the jumps among them that real runs refute.

use super::runs::{COLUMN, Comparison, column_decision};
use crate::painting::{Paint, Paintings, PuzzleTarget, Rules};
use crate::{sketch, text};
use i18n::tr;
use machine::NodeId;

/// The proposals of the starts, with one bit for each node. Neighbours differ in one node.
pub const STARTS: [u32; 4] = [0b000, 0b100, 0b110, 0b111];

/// A chain of states, whose first forces 0 and whose last forces 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chain {
    /// Starts whose proposals change one at a time.
    Starts,
    /// The states after the message m, if it arrives at each moment of one run.
    Column,
}

impl Chain {
    /// Returns the paintings that the chain allows. Its two ends are fixed.
    #[must_use]
    pub fn rules(self) -> Rules {
        match self {
            Self::Starts => Rules { cells: STARTS.len() - 2, paints: Paint::ALL },
            Self::Column => Rules { cells: COLUMN.len() - 1, paints: Paint::VALUES },
        }
    }
}

/// Two neighbours that are claimed to force opposite decisions, with the runs that refute this.
pub struct Jump {
    /// The index of the first of the two states.
    pub index: usize,
    /// The runs.
    pub comparison: Comparison,
}

/// The reader's claims about a chain.
pub struct Claims<'a> {
    /// The chain.
    pub chain: Chain,
    /// The link's paintings.
    pub paintings: &'a Paintings,
    /// The claim about each state, including both ends.
    pub paints: Vec<Option<Paint>>,
    /// The refuted jumps, in order. The picture shows the runs of the first.
    pub jumps: Vec<Jump>,
    /// The node that decides at the end of the column's run, with its decision.
    decision: Option<(NodeId, u8)>,
}

impl<'a> Claims<'a> {
    /// Checks the present painting.
    pub fn new(chain: Chain, paintings: &'a Paintings) -> Self {
        let decision = (chain == Chain::Column).then(column_decision).flatten();
        let mut paints = paintings.present(chain.rules());
        paints.insert(0, Some(Paint::Zero));
        paints.push(Some(decision.map_or(Paint::One, |(_, value)| Paint::of(value))));
        let jump = |index: usize| {
            let pair = [paints[index]?, paints[index + 1]?];
            let comparison = match chain {
                _ if pair[0] == pair[1] || pair.contains(&Paint::Bivalent) => None,
                Chain::Starts => Comparison::of_starts([STARTS[index], STARTS[index + 1]]),
                Chain::Column => Comparison::of_orders(index),
            };
            Some(Jump { index, comparison: comparison.filter(Comparison::refutes_jump)? })
        };
        let jumps = (0..paints.len() - 1).filter_map(jump).collect();
        Self { chain, paintings, paints, jumps, decision }
    }

    /// Returns the number of states with a paint, or without any.
    pub fn count(&self, paint: Option<Paint>) -> usize {
        self.paints.iter().filter(|it| **it == paint).count()
    }

    /// Returns the target of a state's cell.
    pub fn target(&self, index: usize) -> PuzzleTarget {
        let free = index.checked_sub(1).filter(|_| index + 1 < self.paints.len());
        free.map_or(PuzzleTarget::Fixed(index), PuzzleTarget::Free)
    }

    /// Returns the reason why the claim about a state is fixed, if it is.
    pub fn ground(&self, index: usize) -> Option<String> {
        Some(match (self.target(index), self.decision) {
            (PuzzleTarget::Fixed(_), None) => tr!("by validity").to_owned(),
            (PuzzleTarget::Fixed(0), _) => tr!("assumed").to_owned(),
            (PuzzleTarget::Fixed(_), Some((node, value))) => {
                tr!("{process} decides {value}", process = sketch::name(node))
            }
            _ => return None,
        })
    }

    /// Names a state, and states the claim about it.
    pub fn describe(&self, index: usize) -> String {
        let claim = wording(self.paints[index]);
        match self.chain {
            Chain::Starts => tr!("Start {inputs}: {claim}.", inputs = text::inputs(STARTS[index])),
            Chain::Column => tr!("Row {number}, after m: {claim}.", number = index + 1),
        }
    }

    /// Returns the titles of the two runs of a jump.
    pub fn titles(&self, jump: &Jump) -> [String; 2] {
        match self.chain {
            Chain::Starts => [0, 1].map(|side| text::inputs(STARTS[jump.index + side])),
            Chain::Column => order_titles(),
        }
    }
}

/// Returns the titles of the two runs that deliver m and k in opposite orders.
pub fn order_titles() -> [String; 2] {
    [tr!("m, then k"), tr!("k, then m")].map(str::to_owned)
}

/// Returns the words for a claim.
pub fn wording(paint: Option<Paint>) -> &'static str {
    match paint {
        Some(Paint::Zero) => tr!("forces 0"),
        Some(Paint::One) => tr!("forces 1"),
        Some(Paint::Bivalent) => tr!("bivalent"),
        None => tr!("no claim"),
    }
}
