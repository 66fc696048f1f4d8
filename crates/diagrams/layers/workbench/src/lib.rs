//! The workbench: the view that shows a protocol running, often with Byzantine processes.
//!
//! Time is counted in steps. A step is the longest time that a timely message takes.
//!
//! - `protocol` combines the protocols into one state machine, `labels` names their messages,
//!   and `states` describes their processes.
//! - `atomic_commit` adds the request to prepare and the no vote to two-phase commit.
//! - `generals` configures broadcasts with oral and signed messages.
//! - `quorum_vote` is the smallest protocol that shows the bounds on the number of processes.
//! - `run_chain` builds and draws the runs that prove that one round is not enough.
//! - `normalize` corrects incompatible parameters. `setup` builds the simulation, and `schedule`
//!   adds the network, the adversaries and the crashes.
//! - [`Workbench`] draws, checks and measures the run. `pbft_log` adds the checks for PBFT with
//!   several requests, and `attacks` measures many attacks on the longest chain or on ABBA.

mod atomic_commit;
mod attacks;
mod coin;
mod commit;
mod finding;
mod generals;
mod headline;
mod labels;
mod metrics;
mod monitors;
mod narration;
mod normalize;
mod orders;
mod pbft_log;
mod protocol;
mod quorum_vote;
mod run_chain;
mod schedule;
mod setup;
mod sketch;
mod stall;
mod states;
mod vote;

use crate::atomic_commit::COORDINATOR;
use crate::protocol::{Disk, Msg, Protocol, State};
use crate::run_chain::ChainRun;
use diagram_kit::agreement::{
    ConsensusRun, DecisionTerm, Lanes, Narrator, ObservableConsensus as _, RoundTerm,
};
use diagram_kit::lanes::MessageStyle;
use diagram_kit::parts::text::series;
use figure::TextAlternative;
use figure::names::node::marked;
use i18n::tr;
use layers_shared::params::{Params, Subject};
use layers_shared::{STEP, steps};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::{MessageClaim, cachin};
use protocols::crdt::escrow;
use scene::{Rect, Scene, Shape, Style, Token};
use sim::ProcessState;

pub use attacks::AttackTrials;
pub use commit::Phase;
pub use finding::WorkbenchOutcome;
pub use monitors::{CLOSENESS, CONVERGENCE, COVERED, TOTALITY};
pub use normalize::normalize;
pub use setup::build_run;

/// The length that the picture assumes for a run whose end is not known yet.
const ASSUMED_RUN_STEPS: u64 = 14;
/// The largest number of steps that the picture shows at once.
const WINDOW_STEPS_MAX: u64 = 24;
/// The largest number of processes that a text lists by name.
const LISTED_MAX: usize = 4;

/// The style of a proposal.
pub const PROPOSAL: MessageStyle = MessageStyle {
    symbol: "proposal",
    line: Style::stroke(Token::Ink, 2.0),
    head: (Shape::Circle, 2.4, Style::fill(Token::Ink)),
};

/// The style of a vote.
pub const VOTE: MessageStyle = MessageStyle {
    symbol: "vote",
    line: Style { alpha: 170, ..Style::stroke(Token::Muted, 1.0) },
    head: (Shape::Circle, 1.6, Style::fill(Token::Muted)),
};

/// The style of a message that forwards collected votes as proof.
pub const PROOF: MessageStyle = MessageStyle {
    symbol: "proof",
    line: Style::stroke(Token::Blue, 1.75),
    head: (Shape::Square, 2.2, Style::fill(Token::Blue)),
};

/// The style of all other messages.
pub const OTHER: MessageStyle =
    MessageStyle { symbol: "ask", line: Style::stroke(Token::Ink, 1.0).dotted(), ..VOTE };

/// A run of any protocol on the workbench.
pub type WorkbenchRun = ConsensusRun<Protocol>;

/// A protocol run at one time, ready to be drawn, checked and measured.
#[derive(Clone, Copy)]
pub struct Workbench<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run.
    pub run: &'a ConsensusRun<Protocol>,
    /// The time to show or report on: the playhead or a later time.
    pub now: Time,
}

/// Lists a few processes by name, and counts many.
fn list(nodes: NodeSet) -> String {
    if nodes.len() > LISTED_MAX {
        return tr!("{count} process" | "{count} processes" % nodes.len());
    }
    series(nodes.iter().map(marked).collect())
}

/// Returns the ids of processes as the field of a fact.
fn ids(nodes: NodeSet) -> String {
    nodes.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(",")
}

impl<'a> Workbench<'a> {
    /// Returns the narrator of the run, with the terms of its protocol.
    pub fn narrator(self) -> Narrator<'a, Protocol> {
        let round_term = match self.params.show {
            Subject::Oral
            | Subject::Signed
            | Subject::Cachin
            | Subject::Coin
            | Subject::Rabin
            | Subject::Local
            | Subject::Flood
            | Subject::Close => RoundTerm::Round,
            Subject::Data => RoundTerm::Update,
            Subject::Bank => RoundTerm::Withdrawal,
            _ => RoundTerm::View,
        };
        let decision_term = match self.params.show {
            Subject::Pbft if self.params.has_log() => DecisionTerm::EndsLog,
            Subject::Broadcast => DecisionTerm::Delivers,
            Subject::Gossip => DecisionTerm::ReceivesRumour,
            Subject::Close => DecisionTerm::ReachesFinalValue,
            Subject::Data => DecisionTerm::HasAllUpdates,
            Subject::Bank => DecisionTerm::HasAnsweredAll,
            _ => DecisionTerm::Decides,
        };
        let shows_values = !matches!(
            self.params.show,
            Subject::Gossip | Subject::Close | Subject::Data | Subject::Bank | Subject::Commit
        );
        Narrator { run: self.run, round_term, decision_term, shows_values, format_time: steps }
    }

    /// Draws the sequence diagram, the chain of runs, or the lifecycle of the coin.
    pub fn draw(self, area: Rect, scene: &mut Scene) {
        if ChainRun::of(self.params).is_some() {
            return run_chain::draw(self.params, self.run.setup(), area, scene);
        }
        if let Some(needed) = self.shares_needed().filter(|_| self.params.lifecycle) {
            return self.draw_coins(needed, area, scene);
        }
        // With many processes, opaque lines would merge into one grey area.
        let vote = if self.params.node_count() > 13 {
            MessageStyle { line: VOTE.line.alpha(60), ..VOTE }
        } else {
            VOTE
        };
        let message_style = |msg: &Msg, _: Time| match msg.claim() {
            // The outcome of flooding depends on which processes the smallest value reaches.
            _ if matches!(msg, Msg::Flood(it) if it.payload().minimum == 0) => MessageStyle {
                line: Style::stroke(Token::Blue, 2.0).alpha(vote.line.alpha),
                ..vote
            },
            // These protocols send all-to-all messages, so they use the lighter style.
            _ if matches!(msg, Msg::Close(_) | Msg::Flood(_)) => vote,
            claim if self.params.has_generals() => orders::style(claim),
            _ if matches!(msg, Msg::Cachin(it) if it.payload != cachin::Payload::Share) => vote,
            MessageClaim::Proposal(_) => PROPOSAL,
            MessageClaim::Vote(_) => vote,
            MessageClaim::Proof(_) => PROOF,
            MessageClaim::None => OTHER,
        };
        let gst = (self.params.gst > 0).then(|| STEP * self.params.gst);
        let duration = figure::run::Run::known_end(self.run).unwrap_or(STEP * ASSUMED_RUN_STEPS);
        // The lanes keep a tenth of their window ahead of the playhead.
        let window = (duration * 10 / 9).min(STEP * WINDOW_STEPS_MAX);
        let (title, phases) = match self.params.show {
            Subject::Commit => (
                tr!("Two-phase commit with coordinator {name}", name = marked(COORDINATOR)),
                self.commit_bands(),
            ),
            show => (show.title().to_owned(), self.rule_bands(area.w, window)),
        };
        let narrator = self.narrator();
        // Views are numbered from 0, and rounds from 1. The other protocols have neither.
        let first_round = match self.params.show {
            Subject::Pbft | Subject::HotStuff => Some(0),
            _ => (narrator.round_term == RoundTerm::Round).then_some(1),
        };
        Lanes {
            narrator,
            window,
            steps: true,
            first_round,
            title: &title,
            message_style: &message_style,
            gst,
            value_caption: &|node| self.lane_caption(node),
        }
        .draw(area, scene, phases, &|msg, arrow| {
            (!self.is_idle_relay(msg, arrow.ends)).then(|| Protocol::message_label(msg))
        });
    }

    /// Returns the text under a process's name.
    fn lane_caption(self, node: NodeId) -> Option<String> {
        let world = self.run.playhead();
        Some(match world.state(node)? {
            _ if world.paused(node) => tr!("paused").to_owned(),
            State::Close(state) => state.now.to_string(),
            State::Chain(state) => tr!("length {length}", length = state.mining_chain.length),
            State::Bank(state) => tr!("{amount} left", amount = state.rights),
            _ if self.narrator().record().byzantine.contains(node) => tr!("Byzantine").to_owned(),
            _ => states::data(&self.replica_data(node)?.data),
        })
    }

    /// Returns the state of each branch of the bank, including the crashed branches.
    fn branches(self) -> impl Iterator<Item = &'a escrow::State> {
        let world = self.run.playhead();
        NodeSet::first(world.size()).iter().filter_map(|node| match world.process_state(node) {
            ProcessState::Up(State::Bank(state)) | ProcessState::Down(Disk::Bank(Some(state))) => {
                Some(state)
            }
            _ => None,
        })
    }

    /// Returns a process's replica of the CRDT.
    fn replica_data(&self, node: NodeId) -> Option<&protocols::crdt::Message> {
        match self.run.playhead().state(node) {
            Some(State::Data(state)) => Some(&state.replica),
            Some(State::Operations(state)) => Some(&state.replica.replica),
            _ => None,
        }
    }

    /// Returns the picture as a table with a row for each process.
    pub fn text_alternative(self) -> TextAlternative {
        let narrator = self.narrator();
        let is_commit = self.params.show == Subject::Commit;
        let row = |node: NodeId| {
            let proposal = narrator.record().proposals[node.index()];
            let without_proposal =
                if is_commit { self.describe_vote(node) } else { tr!("nothing") };
            let proposal = proposal.map_or(without_proposal.to_owned(), |value| value.to_string());
            let state = self
                .run
                .playhead()
                .state(node)
                .map_or(tr!("crashed").to_owned(), Protocol::describe_state);
            vec![marked(node), proposal, narrator.describe_process(node), state]
        };
        TextAlternative {
            caption: tr!(
                "{title}, after {time}",
                title = self.params.show.title(),
                time = steps(self.now)
            ),
            header: [
                tr!("process"),
                if is_commit { tr!("vote") } else { tr!("proposal") },
                tr!("status"),
                tr!("state"),
            ]
            .map(str::to_owned)
            .into(),
            rows: NodeSet::first(narrator.record().proposals.len()).iter().map(row).collect(),
        }
    }
}
