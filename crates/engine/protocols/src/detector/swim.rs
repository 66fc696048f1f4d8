//! The SWIM failure detector: direct and indirect probes, with piggybacked membership updates.
//!
//! Follows A. Das, I. Gupta and A. Motivala, "SWIM: Scalable Weakly-consistent Infection-style
//! Process Group Membership Protocol" (DSN 2002). It implements round-robin probing (section 4.3),
//! indirect probes (3.1), suspicion with incarnation numbers (4.2) and piggybacking (4.1).
//!
//! In each period, a process pings one target. Without a timely ack, it asks a few proxies to ping
//! the target. Without any ack by the end of the period, the target becomes a suspect. A suspect
//! that does not refute the suspicion in time is declared failed.
//!
//! Deviation from the paper: a process that was declared failed is still probed and learns of its
//! status. It is trusted again when it responds with a higher incarnation number. In the paper, it
//! would have to rejoin, which has the same effect.

use machine::{NodeId, NodeSet, Time};

/// The configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Swim {
    /// The protocol period: a process probes one other in each.
    pub period: Time,
    /// The timeout of a direct probe, after which indirect probes start. It is less than a third of
    /// the period.
    pub probe_timeout: Time,
    /// The number of processes that are asked to probe indirectly.
    pub proxies: u8,
    /// The time that a suspect has to refute the suspicion before it is declared failed.
    pub suspicion_timeout: Time,
}

/// The membership status of a process. For equal incarnation numbers, a later variant overrides an
/// earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// The process has responded, or has announced that it is alive.
    Alive,
    /// The process has missed a probe, and may still refute the suspicion.
    Suspect,
    /// The process did not refute the suspicion in time.
    Failed,
}

/// An update to a process's status. Of two updates about the same process, the greater one wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MembershipUpdate {
    /// The process that the update is about.
    pub node: NodeId,
    /// The incarnation number. Only that process increments it, in order to refute a suspicion.
    pub incarnation: u32,
    /// The reported status.
    pub status: Status,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Msg {
    /// The message type.
    pub kind: Kind,
    /// The number of the probe it is part of.
    pub probe: u32,
    /// The process that started the probe.
    pub origin: NodeId,
    /// The process being probed.
    pub target: NodeId,
    /// The piggybacked membership updates.
    pub rumours: Vec<MembershipUpdate>,
}

/// The type of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A probe.
    Ping,
    /// A request to probe the target on the sender's behalf (`ping-req`).
    PingReq,
    /// The response to a probe.
    Ack,
}

/// The maximum number of updates piggybacked on one message.
const PIGGYBACK_MAX: usize = 6;
/// The retransmission multiplier. An update is piggybacked `LAMBDA` times the logarithm of the
/// number of processes (section 4.1).
const LAMBDA: u8 = 3;
/// The probe index before the first period.
const NOT_STARTED: usize = usize::MAX;

/// The SWIM state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    rng_state: u64,
    probe_order: Vec<NodeId>,
    /// The index of the current target in `probe_order`, or [`NOT_STARTED`].
    probe_index: usize,
    /// The current period's probe, until it is acknowledged.
    pending_probe: Option<Probe>,
    /// The number of the current period's probe, counted from 1.
    probe_number: u32,
    period_start: Time,
    members: Vec<Member>,
    incarnation: u32,
    /// The updates to piggyback, each with the number of times it has been sent.
    gossip_queue: Vec<(MembershipUpdate, u8)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Probe {
    target: NodeId,
    indirect_sent: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Member {
    incarnation: u32,
    status: Status,
    /// The time of the last update.
    since: Time,
}

/// A callback that receives the messages that a step sends.
pub type SendFn<'a> = &'a mut dyn FnMut(NodeId, Msg);

impl State {
    /// Creates a state with no suspicions, in which the first probe is due immediately.
    #[must_use]
    pub fn new(me: NodeId, nodes: usize) -> Self {
        let alive = Member { incarnation: 0, status: Status::Alive, since: Time::ZERO };
        Self {
            rng_state: u64::from(me.0),
            probe_order: NodeSet::first(nodes).iter().filter(|node| *node != me).collect(),
            probe_index: NOT_STARTED,
            pending_probe: None,
            probe_number: 0,
            period_start: Time::ZERO,
            members: vec![alive; nodes],
            incarnation: 0,
            gossip_queue: Vec::new(),
        }
    }

    /// Seeds the generator that makes all of this process's random choices.
    pub fn seed(&mut self, number: u32) {
        // The lowest byte holds the process id.
        self.rng_state ^= u64::from(number) << 8;
    }

    /// Returns the processes that this process considers failed.
    #[must_use]
    pub fn failed(&self) -> NodeSet {
        self.with_status(Status::Failed)
    }

    /// Returns the suspected processes, which may still refute the suspicion.
    #[must_use]
    pub fn suspected(&self) -> NodeSet {
        self.with_status(Status::Suspect)
    }

    fn with_status(&self, status: Status) -> NodeSet {
        let members = self.members.iter().enumerate();
        members
            .filter(|(_, member)| member.status == status)
            .map(|(node, _)| NodeId(node as u8))
            .collect()
    }

    /// Draws a uniform number below `bound`, from the upper bits of Knuth's linear congruential
    /// generator.
    fn random_below(&mut self, bound: usize) -> usize {
        self.rng_state = self
            .rng_state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.rng_state >> 33) as usize % bound.max(1)
    }

    fn shuffle(&mut self) {
        debug_assert!(self.probe_order.len() < self.members.len(), "a process probes itself");
        for end in (1..self.probe_order.len()).rev() {
            let other = self.random_below(end + 1);
            self.probe_order.swap(end, other);
        }
    }

    /// Selects the updates to piggyback. A suspicion or failure of `about` comes first, followed by
    /// the updates that have been sent least often.
    fn piggyback(&mut self, about: NodeId) -> Vec<MembershipUpdate> {
        let member = self.members[about.index()];
        let update = MembershipUpdate {
            node: about,
            incarnation: member.incarnation,
            status: member.status,
        };
        let mut updates = if update.status == Status::Alive { Vec::new() } else { vec![update] };
        let log_members = usize::BITS - self.members.len().leading_zeros();
        let limit = LAMBDA * log_members as u8;
        machine::sort_by_key(&mut self.gossip_queue, |(_, transmissions)| *transmissions);
        for (update, transmissions) in
            self.gossip_queue.iter_mut().take(PIGGYBACK_MAX - updates.len())
        {
            updates.push(*update);
            *transmissions += 1;
        }
        debug_assert!(updates.len() <= PIGGYBACK_MAX);
        self.gossip_queue.retain(|(_, transmissions)| *transmissions < limit);
        updates
    }

    /// Applies a received or locally created update, and queues it for gossip if it is new. A
    /// process refutes a suspicion of itself by incrementing its incarnation number.
    fn apply_update(&mut self, me: NodeId, update: MembershipUpdate, now: Time) {
        if update.node == me {
            if update.status > Status::Alive && update.incarnation >= self.incarnation {
                self.incarnation = update.incarnation + 1;
                let (node, incarnation) = (me, self.incarnation);
                self.queue_gossip(MembershipUpdate { node, incarnation, status: Status::Alive });
            }
            return;
        }
        let Some(member) = self.members.get_mut(update.node.index()) else { return };
        if (update.incarnation, update.status) > (member.incarnation, member.status) {
            let MembershipUpdate { incarnation, status, .. } = update;
            debug_assert!(update.incarnation >= member.incarnation, "incarnations never fall");
            *member = Member { incarnation, status, since: now };
            self.queue_gossip(update);
        }
    }

    fn queue_gossip(&mut self, update: MembershipUpdate) {
        self.gossip_queue.retain(|(old, _)| old.node != update.node);
        self.gossip_queue.push((update, 0));
        debug_assert!(
            self.gossip_queue.len() <= self.members.len(),
            "at most one update per process"
        );
    }

    /// Creates and applies an update that gives `node` this status in its current incarnation.
    fn declare(&mut self, me: NodeId, node: NodeId, status: Status, now: Time) {
        let incarnation = self.members[node.index()].incarnation;
        self.apply_update(me, MembershipUpdate { node, incarnation, status }, now);
    }
}

impl Swim {
    /// Advances the detector to `now`: expires suspicions and sends any probes that are due.
    pub fn tick(&self, me: NodeId, state: &mut State, now: Time, send: SendFn<'_>) {
        debug_assert!(now >= state.period_start, "time ran backwards");
        for node in state.suspected().iter() {
            if now.saturating_sub(state.members[node.index()].since) >= self.suspicion_timeout {
                state.declare(me, node, Status::Failed, now);
            }
        }
        let elapsed = now.saturating_sub(state.period_start);
        if state.probe_index == NOT_STARTED || elapsed >= self.period {
            self.start_period(me, state, now, send);
        } else if elapsed >= self.probe_timeout {
            self.probe_indirectly(me, state, send);
        }
    }

    /// Starts the next protocol period. If the previous probe got no acknowledgement, its target
    /// becomes a suspect.
    fn start_period(&self, me: NodeId, state: &mut State, now: Time, send: SendFn<'_>) {
        if let Some(probe) = state.pending_probe.take() {
            state.declare(me, probe.target, Status::Suspect, now);
        }
        state.probe_index = state.probe_index.wrapping_add(1);
        // Each pass over the targets, including the first, has a new random order (section 4.3).
        if state.probe_index >= state.probe_order.len() || state.probe_number == 0 {
            state.shuffle();
            state.probe_index = 0;
        }
        state.period_start = now;
        state.probe_number += 1;
        let Some(&target) = state.probe_order.get(state.probe_index) else { return };
        debug_assert!(target != me, "a process probes itself");
        state.pending_probe = Some(Probe { target, indirect_sent: false });
        let (probe, rumours) = (state.probe_number, state.piggyback(target));
        send(target, Msg { kind: Kind::Ping, probe, origin: me, target, rumours });
    }

    /// Asks other processes to probe a target that has not responded to the direct probe (section
    /// 3.1).
    fn probe_indirectly(&self, me: NodeId, state: &mut State, send: SendFn<'_>) {
        let Some(probe) = state.pending_probe.filter(|probe| !probe.indirect_sent) else { return };
        state.pending_probe = Some(Probe { indirect_sent: true, ..probe });
        let unavailable = state.failed().union(state.suspected());
        let mut others: Vec<NodeId> = state.probe_order.clone();
        others.retain(|node| *node != probe.target && !unavailable.contains(*node));
        debug_assert!(!others.contains(&me) && !others.contains(&probe.target));
        for _ in 0..self.proxies {
            if others.is_empty() {
                break;
            }
            let pick = state.random_below(others.len());
            let rumours = state.piggyback(probe.target);
            let request = Msg {
                kind: Kind::PingReq,
                probe: state.probe_number,
                origin: me,
                target: probe.target,
                rumours,
            };
            send(others.swap_remove(pick), request);
        }
    }

    /// Handles a message that arrived at `now`. Returns the resulting message and its receiver, if
    /// there is one.
    pub fn receive(
        &self,
        (me, from): (NodeId, NodeId),
        state: &mut State,
        msg: &Msg,
        now: Time,
    ) -> Option<(NodeId, Msg)> {
        for update in &msg.rumours {
            state.apply_update(me, *update, now);
        }
        let Msg { kind, probe, origin, target, .. } = *msg;
        let (to, kind) = match kind {
            Kind::Ping => (from, Kind::Ack),
            Kind::PingReq => (target, Kind::Ping),
            // A proxy relays the target's ack.
            Kind::Ack if origin != me => (origin, Kind::Ack),
            Kind::Ack => {
                if probe == state.probe_number
                    && state.pending_probe.is_some_and(|pending| pending.target == target)
                {
                    state.pending_probe = None;
                }
                return None;
            }
        };
        Some((to, Msg { kind, probe, origin, target, rumours: state.piggyback(to) }))
    }
}
