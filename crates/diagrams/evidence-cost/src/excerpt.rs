//! The *excerpt*: the part of the selected measurement that the main picture plays. It lasts from
//! the last two renewals of the monitored node (the *subject*) until its crash is detected.
//!
//! The playhead belongs to the main run, so the excerpt converts between the two clocks. A
//! measurement loses no messages. Under message loss, a *trial* repeats it with that loss, and some
//! of the trial's lost messages play first.

use super::log::{Change, Flight, Log, Purpose};
use super::params::{EvidenceKind, Params};
use super::runs::{self, Recording};
use machine::{NodeId, Ratio, Time};
use protocols::detector::attestation::SUBJECT;

/// The largest number of drawn nodes.
const NODES_MAX: usize = 5;
/// The largest number of drawn losses.
const LOSSES_MAX: usize = 2;
/// The largest number of trials that are searched for a false suspicion.
const TRIALS_MAX: u64 = 6;

/// The messages of the trial before its crash.
pub struct Trial {
    pub sent: usize,
    pub lost: usize,
    /// Lost signs of life between drawn nodes, each on another link. They are the last ones before the
    /// false suspicion, or else before the crash.
    pub losses: Vec<Flight>,
    /// The first drawn node that wrongly suspects the subject, or the subject if its lease lapses.
    pub mistaken: Option<NodeId>,
}

impl Trial {
    /// Returns the first trial that has a false suspicion to show, or else the very first.
    fn of(params: &Params, nodes: &[NodeId]) -> Self {
        let mut trials = (0..TRIALS_MAX).map(|attempt| Self::attempt(params, nodes, attempt));
        let shows_mistake = |it: &Self| it.mistaken.is_some() && !it.losses.is_empty();
        trials.find(shows_mistake).unwrap_or_else(|| Self::attempt(params, nodes, 0))
    }

    fn attempt(params: &Params, nodes: &[NodeId], attempt: u64) -> Self {
        let Recording { log, crash, .. } = runs::record(params, params.network.loss, attempt);
        let mut flights = log.messages.all().to_vec();
        flights.retain(|it| it.sent < crash);
        let sent = flights.len();
        flights.retain(|it| it.expected_loss.is_some());
        let link = |it: &Flight| (it.from.min(it.to), it.from.max(it.to));
        let mistake = log.changes.iter().find(|(at, node, change)| match change {
            _ if *at >= crash || !nodes.contains(node) => false,
            Change::Holds(holds) => !holds && *node == SUBJECT,
            change => matches!(change, Change::Suspects(true)),
        });
        let precedes = |it: &Flight| mistake.is_none_or(|(at, ..)| it.sent < *at);
        let mut losses = Vec::new();
        // The trial's lock may change hands, but the picture shows the subject as its holder.
        let is_sign_of_life = |it: &Flight| match it.purpose {
            Purpose::Acquire | Purpose::Deny => false,
            Purpose::Grant => it.to == SUBJECT,
            _ => true,
        };
        let shown = |it: &&Flight| connects(nodes, it) && is_sign_of_life(it) && precedes(it);
        for flight in flights.iter().rev().filter(shown) {
            if losses.len() < LOSSES_MAX && losses.iter().all(|it| link(it) != link(flight)) {
                losses.push(*flight);
            }
        }
        Self { sent, lost: flights.len(), losses, mistaken: mistake.map(|(_, node, _)| *node) }
    }
}

fn connects(nodes: &[NodeId], flight: &Flight) -> bool {
    nodes.contains(&flight.from) && nodes.contains(&flight.to)
}

/// A node's state at one time.
#[derive(Default)]
pub struct NodeState {
    /// The node about which it has evidence, and the start of that evidence's lifetime.
    pub evidence: Option<(NodeId, Time)>,
    pub holds_lease: bool,
    pub suspects: bool,
}

/// The played part of a measurement. Its times are on the measurement's clock.
pub struct Excerpt {
    kind: EvidenceKind,
    pub log: Log,
    /// The messages that are in flight during the excerpt.
    pub flights: Vec<Flight>,
    /// The drawn nodes. The first is the subject, and under a lock the second is the lock service.
    pub nodes: Vec<NodeId>,
    /// The pairs of drawn nodes that exchange messages before the crash.
    pub links: Vec<(NodeId, NodeId)>,
    /// The time between two renewals.
    pub interval: Time,
    pub start: Time,
    pub crash: Time,
    pub end: Time,
    /// Each node that takes over or begins to suspect the subject after the crash, in time order.
    pub detections: Vec<(Time, NodeId)>,
    pub trial: Option<Trial>,
    /// The playhead's time at `start`, until which the trial plays.
    pub lead: Time,
    /// The factor by which an excerpt that is longer than the main run plays faster.
    speed: u64,
}

impl Excerpt {
    /// Repeats the measurement of the selected kind and lifetime.
    pub fn of(params: &Params) -> Self {
        let Recording { log, interval, crash, end } = runs::record(params, Ratio::ZERO, 0);
        let mut flights = log.messages.all().to_vec();
        let start = crash - interval - interval / 2;
        let detections = log.changes.iter().filter_map(|&(at, node, change)| {
            let is_detection = matches!(change, Change::Holds(true) | Change::Suspects(true));
            (is_detection && (crash..=end).contains(&at)).then_some((at, node))
        });
        let detections: Vec<_> = detections.collect();
        // A grant can arrive too late for its receiver to take over.
        let grant = flights
            .iter()
            .find(|it| it.purpose == Purpose::Grant && it.sent >= crash && it.to != SUBJECT);
        let nodes = drawn_nodes(params, &detections, grant.map_or(NodeId(1), |it| it.to));
        let mut links = Vec::new();
        for flight in flights.iter().filter(|it| it.sent < crash && connects(&nodes, it)) {
            let link = (flight.from.min(flight.to), flight.from.max(flight.to));
            if !links.contains(&link) {
                links.push(link);
            }
        }
        flights.retain(|it| it.due > start && it.sent < end);
        let trial = (params.network.loss > Ratio::ZERO).then(|| Trial::of(params, &nodes));
        let has_losses = trial.as_ref().is_some_and(|trial| !trial.losses.is_empty());
        let lead = if has_losses { params.network.latency.max(Time::ms(1)) } else { Time::ZERO };
        let speed = (end - start).as_us() / (params.run_length() - lead).as_us() + 1;
        Self {
            kind: params.kind,
            log,
            flights,
            nodes,
            links,
            interval,
            start,
            crash,
            end,
            detections,
            trial,
            lead,
            speed,
        }
    }

    /// Returns the playhead's time at which the picture shows the measurement's time `at`.
    pub fn playhead(&self, at: Time) -> Time {
        self.lead + Time::us(at.saturating_sub(self.start).as_us().div_ceil(self.speed))
    }

    /// Returns the measurement's time at a time of the playhead. It stops at the excerpt's end.
    pub fn time(&self, playhead: Time) -> Time {
        self.end.min(self.start + playhead.saturating_sub(self.lead) * self.speed)
    }

    /// Returns the playhead's time at which the trial's messages are lost.
    pub fn trial_loss_time(&self) -> Time {
        self.lead / 2
    }

    /// Returns the node whose false suspicion in the trial the picture shows at a time of the playhead.
    pub fn mistaken_at(&self, playhead: Time) -> Option<NodeId> {
        self.trial
            .as_ref()?
            .mistaken
            .filter(|_| (self.trial_loss_time()..self.lead).contains(&playhead))
    }

    /// Returns true if both ends of a message are drawn.
    pub fn shows(&self, flight: &Flight) -> bool {
        connects(&self.nodes, flight)
    }

    /// Returns true if a message makes its receiver suspect the crashed subject.
    pub fn carries_suspicion(&self, flight: &Flight) -> bool {
        matches!(self.kind, EvidenceKind::Ring | EvidenceKind::Swim)
            && self.detections.contains(&(flight.due, flight.to))
            && self.state(flight.from, flight.sent).suspects
    }

    /// Returns a node's state at the time `now`.
    pub fn state(&self, node: NodeId, now: Time) -> NodeState {
        let mut state = NodeState::default();
        for &(at, _, change) in self.log.changes.iter().filter(|it| it.0 <= now && it.1 == node) {
            match change {
                Change::Renewed(about) => state.evidence = Some((about, at)),
                Change::Expired => state.evidence = None,
                Change::Holds(holds) => state.holds_lease = holds,
                Change::Suspects(suspects) => state.suspects = suspects,
            }
        }
        state
    }
}

/// Chooses the nodes to draw, which include the first and the last to detect the crash, or else
/// `fallback`.
fn drawn_nodes(params: &Params, detections: &[(Time, NodeId)], fallback: NodeId) -> Vec<NodeId> {
    let [first, last] =
        [detections.first(), detections.last()].map(|it| it.map_or(fallback, |(_, node)| *node));
    let count = params.replicas as u8;
    if params.kind == EvidenceKind::Lease {
        return vec![SUBJECT, NodeId(count), first];
    }
    let mut nodes: Vec<_> = (0..count).map(NodeId).collect();
    while nodes.len() > NODES_MAX
        && let Some(index) = nodes.iter().rposition(|it| ![first, last].contains(it))
    {
        nodes.remove(index);
    }
    nodes
}
