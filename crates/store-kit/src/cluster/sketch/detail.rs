//! The amount of detail in a sketch.
//!
//! A protocol's sketch explains the mechanism. A product's sketch is *concise*, because it answers
//! a question about the clients' data. It leaves out terms, failed elections, replies for which no
//! client waits, and usually the difference between stored and committed values.

use super::nodes::{LEADER, NodeState};
use super::payload::{Kind, Payload, Tag};
use i18n::tr;
use scene::Token;

/// A product's word for its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderTitle {
    /// The sketch says "leader".
    Leader,
    /// The sketch says "primary".
    Primary,
    /// The sketch says "leaseholder".
    Leaseholder,
}

/// The choices in which the sketches of products differ.
#[derive(Clone, Copy, Debug)]
pub struct ProductSketch {
    /// The product's word for its leader.
    pub leader: LeaderTitle,
    /// True if a value is pale until it is committed, in every run.
    pub shows_commits: bool,
}

/// The choices of one sketch.
#[derive(Clone, Copy)]
pub struct Detail {
    is_concise: bool,
    leader: LeaderTitle,
    /// True if a value is pale until it is committed or confirmed.
    pub shows_commits: bool,
}

impl Detail {
    pub fn of(product: Option<ProductSketch>) -> Self {
        let ProductSketch { leader, shows_commits } =
            product.unwrap_or(ProductSketch { leader: LeaderTitle::Leader, shows_commits: true });
        Self { is_concise: product.is_some(), leader, shows_commits }
    }

    pub fn is_concise(self) -> bool {
        self.is_concise
    }

    /// Returns the product's word for its first leader, or for a successor.
    pub fn leader(self, is_successor: bool) -> &'static str {
        match (self.leader, is_successor && self.is_concise()) {
            (LeaderTitle::Primary, false) => tr!("role" => "primary"),
            (LeaderTitle::Primary, true) => tr!("new primary"),
            (LeaderTitle::Leaseholder, false) => tr!("leaseholder"),
            (LeaderTitle::Leaseholder, true) => tr!("new leaseholder"),
            (LeaderTitle::Leader, false) => i18n::translate(LEADER.0),
            (LeaderTitle::Leader, true) => tr!("new leader"),
        }
    }

    /// Returns the visible part of a server's state. A muted role is a passing one, such as candidate.
    pub fn state(self, mut state: NodeState) -> NodeState {
        if self.is_concise() {
            state.tag.take_if(|tag| matches!(tag, Tag::Term(_) | Tag::Epoch(_)));
            state.role.take_if(|(_, token)| *token == Token::Muted);
        }
        state
    }

    /// Returns the visible part of a message. A vote then appears only if it elects a leader.
    pub fn payload(self, mut payload: Payload) -> Payload {
        if self.is_concise() {
            payload.tag.take_if(|tag| matches!(tag, Tag::Term(_) | Tag::Epoch(_)));
            payload.is_essential &= !matches!(payload.kind, Kind::Ballot | Kind::Vote(_));
        }
        payload
    }
}
