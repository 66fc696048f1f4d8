//! An example of each Dynamo mechanism, with messages delivered in a scripted order.

use super::*;
use crate::store::client::{self, Op, Outcome, System, Value, WireMessage};
use machine::{Effect, Effects};
use std::collections::{BTreeSet, VecDeque};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const E: NodeId = NodeId(4);

/// A cluster whose messages and timers the test controls. The client of server s is process 100 +
/// s.
struct Cluster {
    store: Dynamo,
    states: Vec<Option<State>>,
    disks: Vec<Disk>,
    in_flight: VecDeque<(NodeId, NodeId, PeerMessage)>,
    timers: BTreeSet<(NodeId, Timer)>,
    answers: Vec<(OpId, Outcome)>,
    notes: Vec<(NodeId, Note)>,
    /// One side of a partition. Messages between this set and the other servers are dropped.
    partition: NodeSet,
    /// The requested choices, each with its server and its number of alternatives.
    choices: Vec<(NodeId, u32)>,
    operations: u32,
    sent: u32,
}

/// Returns five servers with N = 3 and R = W = 2, and with all repair mechanisms disabled.
fn basic() -> Dynamo {
    Dynamo {
        read_repair: false,
        sloppy: false,
        handoff: None,
        anti_entropy: None,
        ..Dynamo::default()
    }
}

impl Cluster {
    fn new(store: Dynamo) -> Self {
        let servers = usize::from(store.servers);
        let mut new = Self {
            store,
            states: vec![None; servers],
            disks: vec![Disk::default(); servers],
            in_flight: VecDeque::new(),
            timers: BTreeSet::new(),
            answers: Vec::new(),
            notes: Vec::new(),
            partition: NodeSet::default(),
            choices: Vec::new(),
            operations: 0,
            sent: 0,
        };
        (0..servers as u8).for_each(|id| new.boot(NodeId(id)));
        new
    }

    fn boot(&mut self, me: NodeId) {
        let mut out = Effects::default();
        let disk = std::mem::take(&mut self.disks[me.index()]);
        self.states[me.index()] = Some(self.store.boot(me, disk, &mut out));
        self.apply_effects(me, out);
    }

    fn crash(&mut self, me: NodeId) {
        let state = self.states[me.index()].take().expect("it was up");
        self.disks[me.index()] = self.store.crash(state);
        self.timers.retain(|timer| timer.0 != me);
    }

    fn wipe(&mut self, me: NodeId) {
        self.crash(me);
        self.disks[me.index()] = Disk::default();
        self.boot(me);
    }

    fn step(&mut self, me: NodeId, event: ServerEvent<Dynamo>) {
        let mut out = Effects::default();
        let Some(state) = &mut self.states[me.index()] else { return };
        self.store.step(me, state, event, &mut out);
        self.apply_effects(me, out);
    }

    fn apply_effects(&mut self, me: NodeId, mut out: Effects<System<Dynamo>>) {
        for effect in out.drain() {
            match effect {
                Effect::Send { to, msg: WireMessage::Peer(peer) } => {
                    assert_ne!(me, to, "a server must not send to itself");
                    self.sent += 1;
                    self.in_flight.push_back((me, to, peer));
                }
                Effect::Send { msg: WireMessage::Response(op, outcome, _), .. } => {
                    self.answers.push((op, outcome));
                }
                Effect::SetTimer(client::Timer::Server(timer), _) => {
                    self.timers.insert((me, timer));
                }
                Effect::CancelTimer(client::Timer::Server(timer)) => {
                    self.timers.remove(&(me, timer));
                }
                Effect::Note(client::Note::Server(note)) => self.notes.push((me, note)),
                Effect::Note(client::Note::Reason(_)) => {}
                Effect::Choose { of } => self.choices.push((me, of)),
                other => panic!("unexpected effect {other:?}"),
            }
        }
    }

    fn submit(&mut self, server: NodeId, operation: Op) -> OpId {
        self.operations += 1;
        let op = OpId { client: NodeId(100 + server.0), number: self.operations };
        self.step(server, ServerEvent::Request(op, operation, ClientContext::default()));
        op
    }

    /// Delivers the oldest message from one server to another.
    fn deliver(&mut self, from: NodeId, to: NodeId) {
        let at = self.in_flight.iter().position(|message| (message.0, message.1) == (from, to));
        let (_, _, peer) =
            self.in_flight.remove(at.expect("a message is in flight")).expect("there");
        if self.partition.contains(from) == self.partition.contains(to) {
            self.step(to, ServerEvent::Peer(from, peer));
        }
    }

    /// Delivers messages, oldest first, until none is in flight.
    fn deliver_all(&mut self) {
        while let Some(&(from, to, _)) = self.in_flight.front() {
            self.deliver(from, to);
        }
    }

    /// Delivers messages and fires request timers until every request has ended.
    fn finish_requests(&mut self) {
        self.deliver_all();
        let request = |timer: &&(NodeId, Timer)| matches!(timer.1, Timer::Request(_));
        while let Some(&(me, timer)) = self.timers.iter().find(request) {
            self.timers.remove(&(me, timer));
            self.step(me, ServerEvent::Timeout(timer));
            self.deliver_all();
        }
    }

    fn time_out(&mut self, me: NodeId, timer: Timer) {
        assert!(self.timers.remove(&(me, timer)), "the timer runs");
        self.step(me, ServerEvent::Timeout(timer));
    }

    fn run(&mut self, server: NodeId, operation: Op) -> Outcome {
        let op = self.submit(server, operation);
        self.finish_requests();
        self.answer(op).expect("answered")
    }

    fn write(&mut self, server: NodeId, value: Value) -> Outcome {
        self.run(server, Op::Write(0, value))
    }

    fn read(&mut self, server: NodeId) -> Outcome {
        self.run(server, Op::Read(0))
    }

    fn answer(&self, op: OpId) -> Option<Outcome> {
        self.answers.iter().find(|answer| answer.0 == op).map(|answer| answer.1)
    }

    fn state(&self, server: NodeId) -> &State {
        self.states[server.index()].as_ref().expect("it is up")
    }

    /// Formats a server's version vector and values for key 0.
    fn describe(&self, server: NodeId) -> String {
        let state = self.state(server);
        let vector = state.version_vector(0).map_or_default(ToString::to_string);
        let values: Vec<_> = state.siblings(0).iter().map(|sibling| sibling.value).collect();
        format!("{vector} {values:?}")
    }

    fn has_note(&self, note: Note) -> bool {
        self.notes.iter().any(|(_, other)| *other == note)
    }

    fn converged(&self) -> bool {
        let states: Vec<_> = self.states.iter().map(Option::as_ref).collect();
        self.store.converged(&states)
    }
}

fn set(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

#[test]
fn the_owners_of_a_key_are_consecutive_on_the_ring() {
    let store = Dynamo::default();
    assert_eq!(store.owners(0).collect::<Vec<_>>(), [A, B, C]);
    assert_eq!(store.owners(4).collect::<Vec<_>>(), [E, A, B]);
    assert_eq!(store.owners(8).collect::<Vec<_>>(), [D, E, A]);
    for key in 0..=255 {
        for server in (0..5).map(NodeId) {
            assert_eq!(store.owns(server, key), store.owners(key).any(|owner| owner == server));
        }
    }
    let large = Dynamo { servers: 101, n: 3, ..Dynamo::default() };
    let partners: Vec<_> = (0..4).map(|choice| large.partner(A, choice)).collect();
    assert_eq!(partners, [1, 2, 100, 99].map(NodeId));
    let small = Dynamo { servers: 3, n: 5, ..Dynamo::default() };
    let partners: BTreeSet<_> = (0..2).map(|choice| small.partner(B, choice)).collect();
    assert_eq!(partners, BTreeSet::from([A, C]));
}

#[test]
fn a_write_is_answered_after_w_and_a_read_after_r() {
    let mut cluster = Cluster::new(basic());
    // D is not an owner of key 0, so it needs two of A, B and C.
    let write = cluster.submit(D, Op::Write(0, 7));
    cluster.deliver(D, A);
    cluster.deliver(A, D);
    assert_eq!(cluster.answer(write), None);
    cluster.deliver(D, B);
    cluster.deliver(B, D);
    assert_eq!(cluster.answer(write), Some(Outcome::Written));
    assert_eq!([A, B, C].map(|server| cluster.describe(server)), ["D1 [7]", "D1 [7]", " []"]);
    // C is an owner, so it needs only one other reply.
    let read = cluster.submit(C, Op::Read(0));
    assert_eq!(cluster.answer(read), None);
    cluster.deliver(C, B);
    cluster.deliver(B, C);
    assert_eq!(cluster.answer(read), Some(Outcome::Read(7, 1)));
}

#[test]
fn a_register_never_written_holds_0() {
    assert_eq!(Cluster::new(basic()).read(E), Outcome::Read(0, 1));
}

#[test]
fn concurrent_writes_make_siblings_and_a_later_one_merges_them() {
    let mut cluster = Cluster::new(basic());
    cluster.submit(A, Op::Write(0, 1));
    cluster.submit(B, Op::Write(0, 2));
    cluster.finish_requests();
    assert_eq!([A, B, C].map(|server| cluster.describe(server)), ["A1 B1 [1, 2]"; 3]);
    assert!(cluster.has_note(Note::SiblingsFound { key: 0, siblings: 2 }));
    assert_eq!(cluster.read(C), Outcome::Read(2, 2));
    cluster.write(C, 3);
    assert!(cluster.has_note(Note::Merged { key: 0, siblings: 2 }));
    assert_eq!([A, B, C].map(|server| cluster.describe(server)), ["A1 B1 C1 [3]"; 3]);
}

#[test]
fn a_coordinator_that_is_not_an_owner_replaces_the_versions_it_has_read() {
    let mut cluster = Cluster::new(basic());
    cluster.write(A, 1);
    cluster.write(D, 2);
    assert_eq!(cluster.describe(B), "A1 D1 [1, 2]", "D had not seen the first write");
    cluster.read(D);
    cluster.write(D, 3);
    assert_eq!(cluster.describe(B), "A1 D2 [3]");
}

#[test]
fn last_writer_wins_loses_an_acknowledged_write() {
    let mut cluster =
        Cluster::new(Dynamo { conflict: ConflictResolution::LastWriterWins, ..basic() });
    let first = cluster.submit(B, Op::Write(0, 2));
    let second = cluster.submit(A, Op::Write(0, 1));
    cluster.finish_requests();
    assert_eq!([first, second].map(|op| cluster.answer(op)), [Some(Outcome::Written); 2]);
    assert_eq!(
        [A, B, C].map(|server| cluster.describe(server)),
        [" [2]"; 3],
        "(1, B) beats (1, A)"
    );
    // A's Lamport clock has advanced, so its next write is later than all writes that it has seen.
    cluster.write(A, 3);
    assert_eq!(
        cluster.state(C).siblings(0),
        [Sibling { dot: Dot { node: A, counter: 2 }, value: 3 }]
    );
}

#[test]
fn under_last_writer_wins_an_acknowledgement_moves_the_clock() {
    let mut cluster =
        Cluster::new(Dynamo { conflict: ConflictResolution::LastWriterWins, ..basic() });
    (1..=3).for_each(|value| _ = cluster.write(A, value));
    cluster.write(D, 4);
    assert_eq!(cluster.read(C), Outcome::Read(3, 1), "D knew of no write: its stamp was (1, D)");
    cluster.write(D, 5);
    assert_eq!(cluster.read(C), Outcome::Read(5, 1), "now its stamp is (4, D)");
}

#[test]
fn a_read_repairs_a_stale_replica() {
    let mut cluster = Cluster::new(Dynamo { read_repair: true, ..basic() });
    cluster.partition = set(&[C]);
    cluster.write(A, 1);
    cluster.partition = NodeSet::default();
    assert_eq!(cluster.describe(C), " []");
    assert_eq!(cluster.read(D), Outcome::Read(1, 1));
    assert!(cluster.has_note(Note::ReadRepaired { key: 0, replica: C }));
    assert_eq!(cluster.describe(C), "A1 [1]");
    assert!(cluster.converged());

    let mut without = Cluster::new(basic());
    without.partition = set(&[C]);
    without.write(A, 1);
    without.partition = NodeSet::default();
    without.read(D);
    assert_eq!(without.describe(C), " []");
    assert!(!without.converged());
}

#[test]
fn without_a_quorum_the_outcome_is_unknown_and_then_refused() {
    let mut cluster = Cluster::new(basic());
    cluster.partition = set(&[A]);
    assert_eq!(cluster.write(A, 1), Outcome::Unknown, "A had stored it when B and C did not reply");
    assert_eq!(cluster.state(A).suspected(), set(&[B, C]));
    assert_eq!(cluster.write(A, 2), Outcome::Refused, "A now suspects B and C");
    assert_eq!(cluster.read(A), Outcome::Refused);
    assert_eq!(cluster.describe(A), "A1 [1]");
    cluster.partition = NodeSet::default();
    // The refusal probes the suspected servers.
    cluster.read(A);
    assert_eq!(cluster.state(A).suspected(), NodeSet::default());
    assert_eq!(cluster.read(A), Outcome::Read(1, 1));
}

#[test]
fn r_plus_w_above_n_still_reads_new_then_old() {
    let mut cluster = Cluster::new(Dynamo { read_repair: true, ..basic() });
    cluster.write(A, 1);
    cluster.read(E);
    let write = cluster.submit(E, Op::Write(0, 2));
    cluster.deliver(E, A);
    // Two sequential reads overlap the write. The first reaches A and B, and the second C and B.
    // Read repair follows the response, which is too late for the second read.
    let first = cluster.submit(D, Op::Read(0));
    cluster.deliver(D, A);
    cluster.deliver(A, D);
    cluster.deliver(D, B);
    cluster.deliver(B, D);
    assert_eq!(cluster.answer(first), Some(Outcome::Read(2, 1)));
    let second = cluster.submit(C, Op::Read(0));
    cluster.deliver(C, B);
    cluster.deliver(B, C);
    assert_eq!(cluster.answer(second), Some(Outcome::Read(1, 1)));
    cluster.finish_requests();
    assert_eq!(cluster.answer(write), Some(Outcome::Written));
    assert!(cluster.converged());
}

#[test]
fn a_fallback_replica_stores_a_hint_and_hands_it_off() {
    let mut cluster =
        Cluster::new(Dynamo { handoff: Some(Time::ms(500)), sloppy: true, w: 3, ..basic() });
    cluster.crash(B);
    assert_eq!(cluster.write(A, 1), Outcome::Written, "A, C and D, the next server on the ring");
    assert!(cluster.has_note(Note::HintStored { owner: B, key: 0 }));
    assert_eq!(cluster.state(D).hints().len(), 1);
    assert!(cluster.state(D).versions(0).is_none(), "a hint is not a replica");
    assert!(!cluster.converged());
    cluster.boot(B);
    cluster.time_out(D, Timer::Handoff);
    cluster.deliver_all();
    assert!(cluster.has_note(Note::HandedOff { owner: B, key: 0 }));
    assert_eq!(cluster.describe(B), "A1 [1]");
    assert!(cluster.converged());
    assert!(cluster.state(A).suspected().contains(B));
    cluster.read(A);
    assert!(cluster.has_note(Note::Unsuspected { server: B }));
}

#[test]
fn a_sloppy_quorum_accepts_writes_on_both_sides() {
    let sides = |sloppy| {
        let mut cluster = Cluster::new(Dynamo { handoff: Some(Time::ms(500)), sloppy, ..basic() });
        cluster.partition = set(&[D, E]);
        cluster.write(D, 1);
        let outcomes = [cluster.write(A, 2), cluster.write(D, 3)];
        cluster.partition = NodeSet::default();
        for server in [A, D, E] {
            if cluster.timers.contains(&(server, Timer::Handoff)) {
                cluster.time_out(server, Timer::Handoff);
            }
        }
        cluster.deliver_all();
        assert!(cluster.converged());
        (outcomes, cluster.describe(B))
    };
    assert_eq!(sides(true), ([Outcome::Written, Outcome::Written], "A1 D2 [2, 3]".into()));
    // With a strict quorum, the minority's first write is still handed off, because it was not
    // refused.
    assert_eq!(sides(false), ([Outcome::Written, Outcome::Refused], "A1 D1 [2, 1]".into()));
}

#[test]
fn a_read_returns_the_hints_of_fallback_replicas() {
    let mut cluster =
        Cluster::new(Dynamo { handoff: Some(Time::ms(500)), sloppy: true, ..basic() });
    cluster.partition = set(&[D, E]);
    cluster.write(D, 1);
    assert!([A, B, C].iter().all(|&owner| cluster.state(owner).siblings(0).is_empty()));
    assert_eq!(cluster.read(E), Outcome::Read(1, 1));
}

#[test]
fn an_unresponsive_fallback_replica_is_replaced() {
    let hints = Dynamo { handoff: Some(Time::ms(500)), sloppy: true, w: 3, ..basic() };
    let mut cluster = Cluster::new(hints);
    [B, D].into_iter().for_each(|server| cluster.crash(server));
    assert_eq!(cluster.write(A, 1), Outcome::Written, "A, C, and E after D");
    assert_eq!(cluster.state(A).suspected(), set(&[B, D]));
    assert_eq!(cluster.state(E).hints().len(), 1);
}

#[test]
fn a_hint_that_has_grown_is_handed_off_again() {
    let mut cluster =
        Cluster::new(Dynamo { handoff: Some(Time::ms(500)), sloppy: true, ..basic() });
    cluster.crash(B);
    cluster.write(A, 1);
    cluster.boot(B);
    cluster.time_out(D, Timer::Handoff);
    cluster.deliver(D, B);
    // Before B's acknowledgement comes, A writes again, and its write to B is lost.
    let write = cluster.submit(A, Op::Write(0, 2));
    cluster.deliver(A, D);
    cluster.in_flight.retain(|message| (message.0, message.1) != (A, B));
    cluster.deliver_all();
    assert_eq!(cluster.answer(write), Some(Outcome::Written));
    assert_eq!((cluster.describe(B), cluster.state(D).hints().len()), ("A1 [1]".into(), 1));
    cluster.time_out(D, Timer::Handoff);
    cluster.deliver_all();
    assert_eq!((cluster.describe(B), cluster.state(D).hints().len()), ("A2 [2]".into(), 0));
}

#[test]
fn a_full_hint_store_does_not_count() {
    let hints =
        Dynamo { handoff: Some(Time::ms(500)), sloppy: true, w: 3, hints_max: 1, ..basic() };
    let mut cluster = Cluster::new(Dynamo { servers: 4, ..hints });
    cluster.crash(B);
    assert_eq!(cluster.write(A, 1), Outcome::Written);
    assert_eq!(cluster.run(A, Op::Write(4, 2)), Outcome::Unknown, "key 4 has the same owners");
    assert!(cluster.has_note(Note::HintRefused { owner: B, key: 4 }));
    assert_eq!(cluster.state(D).hints().len(), 1);
}

#[test]
fn anti_entropy_sends_only_what_differs() {
    let mut cluster = Cluster::new(Dynamo { anti_entropy: Some(Time::s(1)), ..basic() });
    for key in (0..60).step_by(5) {
        cluster.run(A, Op::Write(key, u32::from(key) + 1));
    }
    cluster.partition = set(&[C]);
    cluster.run(A, Op::Write(20, 100));
    cluster.run(B, Op::Write(35, 101));
    cluster.partition = NodeSet::default();
    // C chooses B. Its partners are D and E, which follow it, and then B and A, which precede it.
    cluster.step(C, ServerEvent::Chosen(2));
    let mut exchanged = Vec::new();
    while let Some((from, to, peer)) = cluster.in_flight.front().cloned() {
        if let PeerMessage::Exchange { entries, .. } = &peer {
            exchanged.push(entries.iter().map(|copy| copy.0).collect::<Vec<_>>());
        }
        cluster.deliver(from, to);
    }
    assert_eq!(exchanged, [[20, 35]], "B's versions; C had nothing newer to return");
    assert!(cluster.has_note(Note::AntiEntropySynced { partner: B, keys: 2 }));
    assert!(cluster.converged());
    let before = cluster.sent;
    cluster.step(C, ServerEvent::Chosen(2));
    cluster.deliver_all();
    assert_eq!(cluster.sent - before, 1, "equal roots: no further messages");
}

#[test]
fn anti_entropy_synchronizes_both_directions() {
    let mut cluster = Cluster::new(Dynamo { anti_entropy: Some(Time::s(1)), w: 1, ..basic() });
    cluster.submit(A, Op::Write(0, 1));
    cluster.submit(B, Op::Write(5, 2));
    cluster.submit(A, Op::Write(10, 3));
    cluster.submit(B, Op::Write(10, 4));
    cluster.in_flight.clear();
    cluster.time_out(A, Timer::AntiEntropy);
    assert_eq!(cluster.choices, [(A, 4)]);
    cluster.step(A, ServerEvent::Chosen(0));
    cluster.deliver_all();
    for key in [0, 5, 10] {
        assert_eq!(cluster.state(A).versions(key), cluster.state(B).versions(key));
    }
    assert_eq!(cluster.state(A).siblings(10).len(), 2);
    assert!(cluster.timers.contains(&(A, Timer::AntiEntropy)), "the timer restarts");
}

#[test]
fn replicas_and_hints_survive_a_crash_and_suspicions_do_not() {
    let mut cluster =
        Cluster::new(Dynamo { handoff: Some(Time::ms(500)), sloppy: true, ..basic() });
    cluster.crash(B);
    cluster.write(A, 1);
    assert!(cluster.state(A).suspected().contains(B));
    [A, D].into_iter().for_each(|server| cluster.crash(server));
    [A, B, D].into_iter().for_each(|server| cluster.boot(server));
    assert_eq!(cluster.state(A).suspected(), NodeSet::default());
    assert_eq!(cluster.describe(A), "A1 [1]");
    cluster.time_out(D, Timer::Handoff);
    cluster.deliver_all();
    assert!(cluster.converged());
    cluster.write(A, 2);
    assert_eq!(cluster.describe(B), "A2 [2]", "the write counter survives");
}

#[test]
fn a_retry_does_not_write_twice() {
    let mut cluster = Cluster::new(basic());
    let op = cluster.submit(A, Op::Write(0, 1));
    cluster.in_flight.clear();
    cluster.crash(A);
    cluster.boot(A);
    cluster.write(B, 2);
    // The client retries, and the write keeps its dot.
    cluster.step(A, ServerEvent::Request(op, Op::Write(0, 1), ClientContext::default()));
    cluster.finish_requests();
    assert_eq!(cluster.answer(op), Some(Outcome::Written));
    assert_eq!(cluster.describe(C), "A1 B1 [1, 2]");
    // The response is lost and the client retries again. It gets the stored outcome, and no message
    // is sent to a replica.
    let sent = cluster.sent;
    cluster.step(A, ServerEvent::Request(op, Op::Write(0, 1), ClientContext::default()));
    assert_eq!(cluster.answers.len(), 3);
    assert_eq!(cluster.sent, sent);
}

#[test]
fn a_write_once_begun_is_never_refused() {
    let mut cluster = Cluster::new(basic());
    cluster.partition = set(&[A]);
    let first = cluster.submit(A, Op::Write(0, 1));
    cluster.crash(A);
    cluster.boot(A);
    // Another client's request makes A suspect the other owners. Then the first client retries.
    let other = OpId { client: NodeId(120), number: 1 };
    cluster.step(A, ServerEvent::Request(other, Op::Read(0), ClientContext::default()));
    cluster.finish_requests();
    assert_eq!(cluster.answer(other), Some(Outcome::Refused));
    cluster.step(A, ServerEvent::Request(first, Op::Write(0, 1), ClientContext::default()));
    assert_eq!(cluster.answer(first), Some(Outcome::Unknown), "A still has it on its disk");
}

#[test]
fn a_lost_disk_loses_an_acknowledged_write() {
    let mut cluster = Cluster::new(basic());
    cluster.write(A, 1);
    cluster.write(A, 2);
    cluster.wipe(A);
    assert_eq!(cluster.write(A, 3), Outcome::Written);
    assert!(cluster.has_note(Note::CounterLost { key: 0, local_counter: 1, recovered_counter: 2 }));
    assert_eq!(cluster.describe(C), "A2 [2]", "the reused dot A1 was mistaken for the old write");
    assert_eq!(cluster.read(D), Outcome::Read(2, 1));
    // A has recovered its counter, so later writes are safe.
    cluster.write(A, 4);
    assert_eq!(cluster.read(D), Outcome::Read(4, 1));
}
