//! The amount of detail in a sketch.
//!
//! A full sketch of a protocol explains the mechanism. A *concise* sketch leaves out the terms of
//! messages, logs, replies for which no client waits, and usually the difference between stored and
//! committed values. The link key `detail` makes any sketch concise. A product's sketch always is,
//! and because it answers a question about the clients' data, it also leaves out the terms of
//! servers and failed elections.

use super::nodes::{LEADER, NodeState};
use super::payload::{Kind, Payload, Tag};
use i18n::tr;
use params::Detail as Level;
use scene::Color;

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
    pub level: Level,
    /// The product's word for its leader, if the store models a product.
    product: Option<LeaderTitle>,
    /// True if a value is pale until it is committed or confirmed.
    pub shows_commits: bool,
    /// The terms in which each voter names its candidate, as a union of [`term_bit`]s.
    pub contested_terms: u64,
    /// The first term whose no-op has a box in the logs.
    pub first_no_op: Option<u32>,
    /// True if a no-op conflicts with another applied entry, which only the logs can show.
    pub has_conflicting_no_op: bool,
}

/// Returns the bit of a term in a set of terms, which holds only the first 64.
pub fn term_bit(term: u32) -> u64 {
    1_u64.checked_shl(term).unwrap_or(0)
}

impl Detail {
    pub fn of(level: Level, product: Option<ProductSketch>) -> Self {
        let shows_commits = matches!(level, Level::Logs | Level::All)
            || product.map_or(level == Level::Full, |it| it.shows_commits);
        let product = product.map(|it| it.leader);
        Self {
            level,
            product,
            shows_commits,
            contested_terms: 0,
            first_no_op: None,
            has_conflicting_no_op: false,
        }
    }

    pub fn is_concise(self) -> bool {
        self.is_product() || self.level.is_brief()
    }

    pub fn is_product(self) -> bool {
        self.product.is_some()
    }

    /// Returns true for the concise sketch of a protocol, which still explains its elections.
    pub fn is_brief_protocol(self) -> bool {
        self.level.is_brief() && !self.is_product()
    }

    pub fn lists_logs(self) -> bool {
        matches!(self.level, Level::Logs | Level::All)
    }

    /// Returns true if the sketch has the steps in which a leader brings a follower's log up to date.
    pub fn shows_log_repair(self) -> bool {
        self.lists_logs() || !self.is_concise()
    }

    /// Returns the product's word for its first leader, or for a successor.
    pub fn leader(self, is_successor: bool) -> &'static str {
        match (self.product, is_successor) {
            (Some(LeaderTitle::Primary), false) => tr!("role" => "primary"),
            (Some(LeaderTitle::Primary), true) => tr!("new primary"),
            (Some(LeaderTitle::Leaseholder), false) => tr!("leaseholder"),
            (Some(LeaderTitle::Leaseholder), true) => tr!("new leaseholder"),
            (Some(LeaderTitle::Leader), true) => tr!("new leader"),
            (Some(LeaderTitle::Leader) | None, _) => i18n::translate(LEADER.0),
        }
    }

    /// Returns the visible part of a server's state. A muted role is a passing one, such as candidate.
    pub fn state(self, mut state: NodeState) -> NodeState {
        if self.is_product() {
            state.tag.take_if(|tag| matches!(tag, Tag::Term(_) | Tag::Epoch(_)));
            state.role.take_if(|(_, color)| *color == Color::Muted);
        }
        if self.level.is_brief() {
            state.shows_log =
                (self.lists_logs() || self.has_conflicting_no_op) && state.has_raft_log;
        }
        state.vote.take_if(|(term, _)| self.contested_terms & term_bit(*term) == 0);
        state
    }

    /// Marks a message as routine if this sketch shows it only for its consequences. A product's
    /// vote, for example, appears only if it elects a leader.
    pub fn demote(self, mut payload: Payload) -> Payload {
        payload.is_essential &= match payload.kind {
            Kind::Ballot | Kind::Vote(_) => !self.is_product(),
            Kind::Load => !self.is_concise(),
            _ => true,
        };
        payload
    }

    /// Returns the visible part of a message.
    pub fn payload(self, mut payload: Payload) -> Payload {
        let is_grant = matches!(payload.kind, Kind::Control(_)) && !payload.is_essential;
        let is_refusal = matches!(payload.kind, Kind::Rejection(_));
        if self.level.has_all_messages() {
            // Only its term or its token tells a retry from the first attempt.
            return payload;
        }
        if self.is_concise() {
            payload.tag.take_if(|tag| match tag {
                // A refusal's term is its reason.
                Tag::Term(_) | Tag::Epoch(_) => self.is_product() || !is_refusal,
                // The new holder shows its token.
                Tag::Token(_) => is_grant,
                _ => false,
            });
        } else if payload.kind == Kind::Load {
            payload.kind = Kind::Query;
        }
        payload
    }
}
