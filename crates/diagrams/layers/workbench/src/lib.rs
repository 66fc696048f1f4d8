//! The workbench: the view that shows a protocol running, often with Byzantine processes.
//!
//! Time is counted in steps. A step is the longest time that a timely message takes. Only two-phase
//! commit with a [`manual`] start has a latency instead.
//!
//! - `subjects` has one module for each protocol or family of protocols, which fills in a
//!   `descriptor`. The other modules read that descriptor instead of the parameter `show`.
//! - `protocol` combines the protocols into one state machine. `labels` names its messages, `states`
//!   describes its processes, and `sketch` gives both their values in a sketch.
//! - `normalize` corrects incompatible parameters. `setup` builds the simulation, and `schedule`
//!   adds the network, the adversary and the crashes.
//! - [`Workbench`] draws a run. `monitors` checks it, `metrics` measures it, `narration` narrates it,
//!   and `finding`, `headline` and `stall` report its result.
//! - `attacks` measures many other runs in the background.

mod attacks;
mod descriptor;
mod finding;
mod headline;
mod labels;
mod metrics;
mod monitors;
mod narration;
mod normalize;
mod protocol;
mod schedule;
mod setup;
mod sketch;
mod stall;
mod states;
mod subjects;

use crate::descriptor::Descriptor;
use crate::protocol::{Msg, Protocol, State};
use crate::subjects::subject;
use diagram_kit::agreement::{
    ConsensusRun, Lanes, Narrator, ObservableConsensus as _, Record, RoundTerm,
};
use diagram_kit::lanes::MessageStyle;
use diagram_kit::parts::text::series;
use figure::TextAlternative;
use figure::names::node::marked;
use i18n::{tr, translate};
use layers_shared::STEP;
use layers_shared::params::Params;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::MessageClaim;
use scene::{Color, Rect, Scene, Shape, Style};

pub use attacks::AttackTrials;
pub use finding::WorkbenchOutcome;
pub use normalize::normalize;
pub use setup::build_run;
pub use subjects::approximate::CLOSENESS;
pub use subjects::bank::COVERED;
pub use subjects::broadcast::TOTALITY;
pub use subjects::commit::{Phase, manual};
pub use subjects::crdt::CONVERGENCE;
pub use subjects::{has_byzantine, node_count};

/// The length that the picture assumes for a run whose end is not known yet.
const ASSUMED_RUN_STEPS: u64 = 14;
/// The largest number of steps that the picture shows at once.
const WINDOW_STEPS_MAX: u64 = 24;
/// The largest number of processes that a text lists by name.
const LISTED_MAX: usize = 4;

/// The style of a proposal.
pub const PROPOSAL: MessageStyle = MessageStyle {
    symbol: "proposal",
    line: Style::stroke(Color::Ink, 2.0),
    head: (Shape::Circle, 2.4, Style::fill(Color::Ink)),
};

/// The style of a vote.
pub const VOTE: MessageStyle = MessageStyle {
    symbol: "vote",
    line: Style { alpha: 170, ..Style::stroke(Color::Muted, 1.0) },
    head: (Shape::Circle, 1.6, Style::fill(Color::Muted)),
};

/// The style of a message that forwards collected votes as proof.
pub const PROOF: MessageStyle = MessageStyle {
    symbol: "proof",
    line: Style::stroke(Color::Blue, 1.75),
    head: (Shape::Square, 2.2, Style::fill(Color::Blue)),
};

/// The style of all other messages.
pub const OTHER: MessageStyle =
    MessageStyle { symbol: "ask", line: Style::stroke(Color::Ink, 1.0).dotted(), ..VOTE };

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

/// Returns the style for the claim of a message, given the style of a vote.
fn claim_style(msg: &Msg, vote: MessageStyle) -> MessageStyle {
    match msg.claim() {
        MessageClaim::Proposal(_) => PROPOSAL,
        MessageClaim::Vote(_) => vote,
        MessageClaim::Proof(_) => PROOF,
        MessageClaim::None => OTHER,
    }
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
    /// Returns the descriptor of the run's subject.
    fn subject(self) -> &'static Descriptor {
        subject(self.params)
    }

    /// Returns the record of the run.
    fn record(self) -> &'a Record<Msg> {
        &self.run.record().record
    }

    /// Returns the narrator of the run, with the terms of its protocol.
    pub fn narrator(self) -> Narrator<'a, Protocol> {
        let Descriptor { round_term, decision_term, shows_values, .. } = *self.subject();
        let format_time = self.params.time_format();
        Narrator { run: self.run, round_term, decision_term, shows_values, format_time }
    }

    /// Draws the sequence diagram, the chain of runs, or the lifecycle of the coin.
    pub fn draw(self, area: Rect, scene: &mut Scene) {
        (self.subject().draw)(self, area, scene);
    }

    /// Draws the sequence diagram, with a lane for each process.
    fn draw_lanes(self, area: Rect, scene: &mut Scene) {
        let subject = self.subject();
        // With many processes, opaque lines would merge into one grey area.
        let vote = if node_count(self.params) > 13 {
            MessageStyle { line: VOTE.line.alpha(60), ..VOTE }
        } else {
            VOTE
        };
        let message_style = |msg: &Msg, _: Time| (subject.message_style)(msg, vote);
        let (step, counts_steps) = (self.params.step(), !self.params.is_manual());
        let gst = (self.params.gst > 0 && counts_steps).then(|| STEP * self.params.gst);
        let duration = figure::run::Run::known_end(self.run).unwrap_or(step * ASSUMED_RUN_STEPS);
        // The lanes keep a tenth of their window ahead of the playhead.
        let window = duration * 10 / 9;
        let window = if counts_steps { window.min(STEP * WINDOW_STEPS_MAX) } else { window };
        let (title, phases) = ((subject.lanes_title)(self), (subject.bands)(self, area.w, window));
        let narrator = self.narrator();
        // Views are numbered from 0, and rounds from 1. The other protocols have neither.
        let first_round = if subject.has_views {
            Some(0)
        } else {
            (narrator.round_term == RoundTerm::Round).then_some(1)
        };
        Lanes {
            narrator,
            window,
            steps: counts_steps,
            first_round,
            title: &title,
            message_style: &message_style,
            gst,
            abort: subject.abort,
            value_caption: &|node| self.lane_caption(node),
        }
        .draw(area, scene, phases, &|msg, arrow| {
            (!(subject.hides_label)(self, msg, arrow.ends)).then(|| Protocol::message_label(msg))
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
            _ if self.record().byzantine.contains(node) => tr!("Byzantine").to_owned(),
            _ => states::data(&self.replica_data(node)?.data),
        })
    }

    /// Returns the picture as a table with a row for each process.
    pub fn text_alternative(self) -> TextAlternative {
        let narrator = self.narrator();
        let describe_vote = self.subject().describe_vote;
        let row = |node: NodeId| {
            let proposal = narrator.record().proposals[node.index()];
            let without_proposal =
                describe_vote.map_or(tr!("nothing"), |describe| describe(self, node));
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
                title = translate(self.subject().title),
                time = self.params.time_format()(self.now)
            ),
            header: [
                tr!("process"),
                if describe_vote.is_some() { tr!("vote") } else { tr!("proposal") },
                tr!("status"),
                tr!("state"),
            ]
            .map(str::to_owned)
            .into(),
            rows: NodeSet::first(narrator.record().proposals.len()).iter().map(row).collect(),
        }
    }
}
