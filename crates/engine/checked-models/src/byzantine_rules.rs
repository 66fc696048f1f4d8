//! The rules for model checking PBFT, HotStuff and Bracha's broadcast with Byzantine processes,
//! which may send any message that they can sign.
//!
//! Signatures cannot be forged. A Byzantine process can present a certificate exactly if the
//! matching votes that honest processes have sent, plus the votes of all Byzantine processes, form
//! a quorum. All other messages are offered even if they are invalid, so the protocol must reject
//! them.
//!
//! The search covers at most views 0 and 1, and process `v` leads view `v`. Throughout, `signed`
//! lists the *evidence*: the honest messages whose signatures can be reused, with their senders.

use i18n::tr;
use machine::{NodeId, NodeSet};
use model_checker::PoolRules;
use protocols::byzantine::hotstuff::{self, Certificate, HotStuff, Phase};
use protocols::byzantine::pbft::{self, Pbft, PreparedCertificate, ViewChangeVote};
use protocols::byzantine::reliable_broadcast as bracha;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::consensus::{Bit, Consensus};

/// The rules for a leader-based protocol whose search stops at a given view.
#[derive(Clone)]
pub struct BoundedRules<M> {
    /// The protocol that honest processes run.
    pub machine: M,
    /// The last view to search: 0 or 1.
    pub last_view: u32,
}

const VALUES: [Bit; 2] = [0, 1];

/// Returns the Byzantine processes, plus the honest processes that have signed a message that
/// satisfies `predicate`.
fn signers<T>(
    byzantine: NodeSet,
    signed: &[(NodeId, T)],
    predicate: impl Fn(&T) -> bool,
) -> NodeSet {
    byzantine
        .union(signed.iter().filter(|(_, msg)| predicate(msg)).map(|(sender, _)| *sender).collect())
}

impl BoundedRules<Pbft> {
    /// Returns the prepared certificates of view 0 that Byzantine processes can present, including
    /// no certificate.
    fn prepared_certificates(
        &self,
        byzantine: NodeSet,
        signed: &[(NodeId, pbft::Message)],
    ) -> Vec<Option<PreparedCertificate>> {
        use pbft::Message::{PrePrepare, Prepare};
        let provable = VALUES.into_iter().filter(|&value| {
            let voters = signers(byzantine, signed, |msg| {
                [PrePrepare(value), Prepare(0, value)].contains(msg)
            });
            // A certificate must include the leader's pre-prepare.
            voters.contains(NodeId(0)) && voters.len() >= self.machine.quorum
        });
        [None].into_iter().chain(provable.map(|value| Some((0, value)))).collect()
    }

    /// Returns every set of view-change messages that Byzantine processes can present, with at most
    /// one message per process.
    fn view_change_sets(
        &self,
        byzantine: NodeSet,
        signed: &[(NodeId, pbft::Message)],
    ) -> Vec<Vec<ViewChangeVote>> {
        let honest = signed.iter().filter_map(|(sender, msg)| match msg {
            pbft::Message::ViewChange(_, prepared) => Some((*sender, *prepared)),
            _ => None,
        });
        let prepared_certificates = self.prepared_certificates(byzantine, signed);
        let from_byzantine = byzantine
            .iter()
            .flat_map(|node| prepared_certificates.iter().map(move |prepared| (node, *prepared)));
        let mut sets: Vec<Vec<ViewChangeVote>> = vec![Vec::new()];
        for change @ (requester, _) in honest.chain(from_byzantine) {
            let extensible =
                sets.iter().filter(|set| set.iter().all(|(sender, _)| *sender != requester));
            let larger: Vec<_> = extensible.map(|set| [&set[..], &[change]].concat()).collect();
            sets.extend(larger);
        }
        sets
    }
}

impl PoolRules for BoundedRules<Pbft> {
    type Machine = Pbft;
    type State = pbft::State;
    type Msg = pbft::Message;

    fn machine(&self) -> &Pbft {
        &self.machine
    }

    /// Counts the leaders, one per view. The other processes are interchangeable.
    fn roles(&self) -> usize {
        self.last_view as usize + 1
    }

    fn is_evidence(&self, _: NodeId, msg: &Self::Msg) -> bool {
        use pbft::Message::{PrePrepare, Prepare, ViewChange};
        matches!(msg, PrePrepare(_) | Prepare(0, _) | ViewChange(..))
    }

    fn byzantine_messages(
        &self,
        byzantine: NodeSet,
        signed: &[(NodeId, Self::Msg)],
    ) -> Vec<Self::Msg> {
        use pbft::Message::{Commit, Decided, NewView, PrePrepare, Prepare, ViewChange};
        let mut messages = Vec::new();
        for value in VALUES {
            messages.extend([PrePrepare(value), Decided(value)]);
            messages.extend(
                (0..=self.last_view).flat_map(|view| [Prepare(view, value), Commit(view, value)]),
            );
        }
        if self.last_view > 0 {
            messages.extend(
                self.prepared_certificates(byzantine, signed)
                    .into_iter()
                    .map(|prepared| ViewChange(1, prepared)),
            );
        }
        // A new-view message needs the signature of the view's leader.
        if self.last_view > 0 && byzantine.contains(NodeId(1)) {
            for proof in self.view_change_sets(byzantine, signed) {
                messages.extend(VALUES.map(|value| NewView(1, value, proof.clone())));
            }
        }
        messages
    }

    fn is_relevant(
        &self,
        state: &Self::State,
        msg: &Self::Msg,
        byzantine_count: Option<usize>,
    ) -> bool {
        self.machine.should_deliver(state, msg, byzantine_count)
    }

    fn may_time_out(&self, state: &Self::State) -> bool {
        state.view() < self.last_view
    }

    fn prune(&self, state: &mut Self::State) {
        self.machine.prune(state);
    }

    fn rename(state: &mut Self::State, names: &[NodeId]) {
        state.rename(names);
    }

    fn rename_message(msg: &mut Self::Msg, names: &[NodeId]) {
        msg.rename(names);
    }

    fn decision(state: &Self::State) -> Option<u8> {
        Pbft::decision(state)
    }

    fn describe_message(msg: &Self::Msg) -> String {
        use pbft::Message::{Commit, NewView, Prepare, ViewChange};
        let describe_prepared = |prepared: &Option<PreparedCertificate>| {
            prepared.map_or(tr!("prepared value" => "nothing").to_owned(), |(_, value)| {
                value.to_string()
            })
        };
        match msg {
            Prepare(view, _) | Commit(view, _) => in_view(msg, *view),
            ViewChange(_, None) => tr!("view-change with nothing prepared").to_owned(),
            ViewChange(_, Some((_, value))) => tr!("view-change with {value} prepared"),
            NewView(_, value, changes) => {
                let changes = changes
                    .iter()
                    .map(|(sender, prepared)| format!("{sender}: {}", describe_prepared(prepared)));
                format!("new-view {value} ({})", changes.collect::<Vec<_>>().join(", "))
            }
            _ => msg.to_string(),
        }
    }
}

impl BoundedRules<HotStuff> {
    /// Iterates over every combination of view, phase and value that a process can vote for.
    fn ballots(&self) -> impl Iterator<Item = Certificate> {
        let phases = [Phase::Prepare, Phase::PreCommit, Phase::Commit];
        let rounds = (0..=self.last_view).flat_map(move |view| phases.map(|phase| (view, phase)));
        rounds.flat_map(|(view, phase)| VALUES.map(|value| Certificate { view, phase, value }))
    }
}

impl PoolRules for BoundedRules<HotStuff> {
    type Machine = HotStuff;
    type State = hotstuff::State;
    type Msg = hotstuff::Message;

    fn machine(&self) -> &HotStuff {
        &self.machine
    }

    /// Counts the leaders, one per view. The other processes are interchangeable.
    fn roles(&self) -> usize {
        self.last_view as usize + 1
    }

    /// Treats a forwarded certificate as redundant. Either the leader of its view has already sent
    /// it to all processes, or the Byzantine processes created it.
    fn is_redundant(&self, from: NodeId, msg: &Self::Msg) -> bool {
        let is_leader_of = |view| view == u32::from(from.0);
        matches!(msg, hotstuff::Message::Certified(qc) if !is_leader_of(qc.view))
    }

    fn is_evidence(&self, from: NodeId, msg: &Self::Msg) -> bool {
        match msg {
            hotstuff::Message::Certified(_) => !self.is_redundant(from, msg),
            _ => matches!(msg, hotstuff::Message::Vote(..)),
        }
    }

    fn byzantine_messages(
        &self,
        byzantine: NodeSet,
        signed: &[(NodeId, Self::Msg)],
    ) -> Vec<Self::Msg> {
        use hotstuff::Message::{Certified, NewView, Propose, Vote};
        let vote = |qc: Certificate| Vote(qc.view, qc.phase, qc.value);
        // A quorum certificate can be copied from an honest leader or assembled from votes.
        let available = self.ballots().filter(|&qc| {
            signed.iter().any(|(_, msg)| *msg == Certified(qc))
                || signers(byzantine, signed, |msg| *msg == vote(qc)).len() >= self.machine.quorum
        });
        let mut messages: Vec<_> = self.ballots().map(vote).collect();
        for justify in [None].into_iter().chain(available.map(Some)) {
            messages.extend(justify.map(Certified));
            messages.extend((1..=self.last_view).map(|view| NewView(view, justify)));
            // A proposal needs the signature of the view's leader.
            for view in (0..=self.last_view).filter(|view| byzantine.contains(NodeId(*view as u8)))
            {
                messages.extend(VALUES.map(|value| Propose(view, value, justify)));
            }
        }
        messages
    }

    fn is_relevant(
        &self,
        state: &Self::State,
        msg: &Self::Msg,
        byzantine_count: Option<usize>,
    ) -> bool {
        self.machine.should_deliver(state, msg, byzantine_count)
    }

    fn may_time_out(&self, state: &Self::State) -> bool {
        state.view() < self.last_view
    }

    fn prune(&self, state: &mut Self::State) {
        self.machine.prune(state, self.last_view);
    }

    fn rename(state: &mut Self::State, names: &[NodeId]) {
        state.rename(names);
    }

    fn decision(state: &Self::State) -> Option<u8> {
        HotStuff::decision(state)
    }

    fn describe_message(msg: &Self::Msg) -> String {
        use hotstuff::Message::{Certified, NewView, Propose, Vote};
        let certificate = |qc: Certificate| in_view(&Certified(qc), qc.view);
        let attachment =
            |qc: Option<_>| qc.map_or(String::new(), |qc| format!(" ({})", certificate(qc)));
        match *msg {
            NewView(_, highest) => format!("new-view{}", attachment(highest)),
            Propose(view, _, justify) => in_view(msg, view) + &attachment(justify),
            Vote(view, phase, value) => {
                let phase = ["prepare", "pre-commit", "commit"][phase as usize];
                in_view(&format!("{phase} {value}"), view)
            }
            Certified(qc) => certificate(qc),
        }
    }
}

/// The rules for Bracha's reliable broadcast, which uses no signatures.
#[derive(Clone)]
pub struct BrachaRules(pub ReliableBroadcast);

impl PoolRules for BrachaRules {
    type Machine = ReliableBroadcast;
    type State = bracha::State;
    type Msg = bracha::Message;

    const TOTALITY: bool = true;

    fn machine(&self) -> &ReliableBroadcast {
        &self.0
    }

    /// Counts the sender. The other processes are interchangeable.
    fn roles(&self) -> usize {
        1
    }

    fn is_evidence(&self, _: NodeId, _: &Self::Msg) -> bool {
        false
    }

    fn byzantine_messages(&self, _: NodeSet, _: &[(NodeId, Self::Msg)]) -> Vec<Self::Msg> {
        use bracha::Message::{Echo, Initial, Ready};
        VALUES.into_iter().flat_map(|value| [Initial(value), Echo(value), Ready(value)]).collect()
    }

    fn is_relevant(
        &self,
        state: &Self::State,
        msg: &Self::Msg,
        byzantine_count: Option<usize>,
    ) -> bool {
        // Byzantine processes can vote at any time, so it suffices to deliver their votes last,
        // when they are enough to reach the threshold.
        state.should_deliver(*msg)
            && byzantine_count.is_none_or(|count| self.0.votes_needed(state, *msg) <= count)
    }

    fn may_time_out(&self, _: &Self::State) -> bool {
        false
    }

    fn prune(&self, state: &mut Self::State) {
        state.prune();
    }

    fn rename(state: &mut Self::State, names: &[NodeId]) {
        state.rename(names);
    }

    fn decision(state: &Self::State) -> Option<u8> {
        ReliableBroadcast::decision(state)
    }

    fn describe_message(msg: &Self::Msg) -> String {
        msg.to_string()
    }
}

/// Describes a message together with its view.
fn in_view(message: &dyn std::fmt::Display, view: u32) -> String {
    tr!("{message} in view {view}")
}
