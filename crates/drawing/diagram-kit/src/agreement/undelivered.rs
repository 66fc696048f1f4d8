//! The messages of a consensus run that the network loses or holds back, as cues and as causes.
//!
//! A diagram's own drops and delays belong to its crashes and its adversary, so they do not count.

use super::{Narrator, ObservableConsensus};
use crate::parts::text::{ids, series};
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{Cause, Cue, CueKind, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use sim::{InFlightMessage, Intervention, LossReason, MsgId};

/// The number of lost or delayed broadcasts of each kind that are narrated.
const CUES_MAX: usize = 6;
/// The number of receivers that a sentence names.
const LISTED_MAX: usize = 6;

/// The reason why a message has not arrived.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Obstacle {
    Loss,
    Hold,
    Partition,
    /// A cut link between two processes of one side.
    Cut,
}

/// The function that returns the name of a message in the diagram's picture.
type Label<Msg> = fn(&Msg) -> String;

fn list(nodes: NodeSet) -> String {
    if nodes.len() > LISTED_MAX {
        return tr!("{count} process" | "{count} processes" % nodes.len());
    }
    series(nodes.iter().map(marked).collect())
}

impl<'a, P: ObservableConsensus> Narrator<'a, P> {
    pub(super) fn is_dropped(self, id: MsgId) -> bool {
        self.run.setup().inputs.iter().any(|it| it.intervention == Intervention::Drop(id))
    }

    /// Returns the time of the first intervention that delays a message.
    fn delayed_at(self, message: MsgId) -> Option<Time> {
        let mut inputs = self.run.setup().inputs.iter();
        let delay = inputs
            .find(|it| matches!(it.intervention, Intervention::Delay { id, .. } if id == message));
        delay.map(|it| it.at)
    }

    fn is_held(self, flight: &InFlightMessage<P::Msg>) -> bool {
        flight.is_held() || self.delayed_at(flight.id).is_some()
    }

    /// Returns true if the computed run ends with a message that nothing holds back.
    pub fn ends_in_transit(self) -> bool {
        self.run.frontier().in_flight_messages().any(|it| !self.is_held(it))
    }

    /// Returns the cues up to `now` for the single messages that interventions drop or delay. A
    /// delay is narrated only if the run records its steps.
    pub fn undelivered_cues(self, now: Time, label: Label<P::Msg>) -> Vec<Cue> {
        let writer = self.run.record();
        let drops = writer.record.lost.iter().filter(|(_, reason, flight)| {
            *reason == LossReason::Dropped && self.is_dropped(flight.id)
        });
        let drops: Vec<_> = drops.map(|(at, _, flight)| (*at, flight)).collect();
        // A delay is narrated on the message's way, so that it follows the cue about the sending.
        let delays = writer.steps.iter().flat_map(|step| &step.sent).filter_map(|flight| {
            let halfway = (flight.sent + flight.due) / 2;
            Some((self.delayed_at(flight.id).filter(|_| !flight.is_held())?.max(halfway), flight))
        });
        let mut cues = Vec::new();
        for (messages, is_lost) in [(drops, true), (delays.collect(), false)] {
            let key = |it: &(Time, &InFlightMessage<P::Msg>)| (it.0, it.1.from, label(&it.1.msg));
            for group in messages.chunk_by(|a, b| key(a) == key(b)).take(CUES_MAX) {
                let (at, sender, message) = key(&group[0]);
                let (name, names) =
                    (marked(sender), list(group.iter().map(|it| it.1.to).collect()));
                cues.push(if is_lost {
                    let text = tr!("The network loses {name}'s “{message}” to {names}.");
                    Cue::new(CueKind::PacketLost, at, text).named(tr!("message" => "lost"))
                } else {
                    let text = tr!("The network holds back {name}'s “{message}” to {names}.");
                    Cue::new(CueKind::MessagesHeld, at, text).named(tr!("held"))
                });
            }
        }
        cues.retain(|cue| cue.at <= now);
        cues
    }

    /// Returns the messages that are lost by `now`, and at the end of the run also the held ones.
    fn undelivered(self, now: Time) -> Vec<(Obstacle, &'a InFlightMessage<P::Msg>)> {
        let record = self.record();
        let lost = record.lost.iter().take_while(|(at, ..)| *at <= now);
        let lost = lost.filter_map(|(at, reason, flight)| {
            let obstacle = match reason {
                LossReason::Random | LossReason::Full | LossReason::Queue => Obstacle::Loss,
                LossReason::Dropped if self.is_dropped(flight.id) => Obstacle::Loss,
                LossReason::Cut => {
                    let (_, links) = record.blocked_links.iter().rfind(|(since, links)| {
                        since <= at && links.is_blocked(flight.from, flight.to)
                    })?;
                    let sides = links.components(NodeSet::first(record.proposals.len()));
                    let has_both =
                        |it: &NodeSet| it.contains(flight.from) && it.contains(flight.to);
                    if sides.iter().any(has_both) { Obstacle::Cut } else { Obstacle::Partition }
                }
                LossReason::Dropped | LossReason::Down => return None,
            };
            Some((obstacle, flight))
        });
        let is_over = self.run.known_end().is_some_and(|end| end <= now);
        let held = self.run.frontier().in_flight_messages();
        let held = held.filter(|it| is_over && !P::is_heartbeat(&it.msg) && self.is_held(it));
        lost.chain(held.map(|flight| (Obstacle::Hold, flight))).collect()
    }

    /// Returns the fate of the latest message that has failed to reach each undecided process.
    pub fn undelivered_causes(self, now: Time, label: Label<P::Msg>) -> Vec<Cause> {
        let all = self.undelivered(now);
        let latest =
            |node: NodeId| all.iter().filter(|it| it.1.to == node).max_by_key(|it| it.1.id);
        let missed: Vec<_> = self.record().undecided(now).iter().filter_map(latest).collect();
        let cause = |obstacle| {
            let flights = missed.iter().filter(move |it| it.0 == obstacle).map(|it| it.1);
            let first = flights.clone().next()?;
            let (name, message) = (marked(first.from), label(&first.msg));
            let is_one =
                flights.clone().all(|it| it.from == first.from && label(&it.msg) == message);
            let nodes: NodeSet = flights.map(|it| it.to).collect();
            let names = list(nodes);
            let sentence = match (obstacle, is_one) {
                (Obstacle::Loss, true) => {
                    tr!("The network has lost {name}'s “{message}” to {names}.")
                }
                (Obstacle::Loss, false) => tr!("The network has lost messages to {names}."),
                (Obstacle::Hold, true) => {
                    tr!("The network still holds back {name}'s “{message}” to {names}.")
                }
                (Obstacle::Hold, false) => tr!("The network still holds back messages to {names}."),
                (Obstacle::Partition, _) => tr!("A partition has blocked messages to {names}."),
                (Obstacle::Cut, _) => tr!("A cut link has blocked messages to {names}."),
            };
            let kind = match obstacle {
                Obstacle::Loss => FactKind::MessagesLost,
                Obstacle::Hold => FactKind::MessagesHeld,
                Obstacle::Partition | Obstacle::Cut => FactKind::Partitioned,
            };
            Some(Cause::new(Fact::new(kind).with("nodes", ids(nodes)), sentence))
        };
        let obstacles = [Obstacle::Loss, Obstacle::Hold, Obstacle::Partition, Obstacle::Cut];
        obstacles.into_iter().filter_map(cause).collect()
    }
}
