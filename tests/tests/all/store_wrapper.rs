//! Tests that a store has the same run inside an enum of `one_of!` as on its own.

use figure::Fingerprint;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::one_of;
use protocols::store::client::{ClientNote, Note, Pace, Server, System, Workload};
use protocols::store::dynamo::Dynamo;
use protocols::store::raft::Raft;
use protocols::store::write_region::{Level, WriteRegion};
use sim::{Delay, Input, Intervention, Network, Observer, RandomCrashes, Setup, SimEvent, World};

one_of! {
    /// The stores under test.
    pub enum Store: Server {
        Raft(Raft),
        Dynamo(Dynamo),
        WriteRegion(WriteRegion),
    }
}

/// The fingerprint of a run's messages, and the history of its clients.
#[derive(Default)]
struct Observed {
    fingerprint: Fingerprint,
    history: Vec<ClientNote>,
}

impl<S: Server> Observer<System<S>> for Observed {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<S>>) {
        self.fingerprint.add_message(at, event);
        if let SimEvent::Noted(_, Note::Client(note)) = event {
            self.history.push(*note);
        }
    }
}

/// Observes a six-second run with crashes, a lost disk, message loss and a failed link.
fn observe<S: Server>(server: S, seed: u64) -> Observed {
    let workload = Workload {
        keys: 2,
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(40) },
        timeout: Time::ms(300),
        attempts: 2,
        ..Workload::new(5, 3)
    };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(15)));
    (network.loss, network.duplication) = (Ratio::percent(3), Ratio::percent(3));
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    let downtime = Time::ms(50)..=Time::ms(200);
    setup.crashes = Some(RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(500),
        downtime,
    });
    let link_failure = Intervention::CutLink(NodeId(0), NodeId(1));
    let wipe = Intervention::Restart { node: NodeId(2), wiped: true };
    let faults = [
        (1, Intervention::Crash(NodeId(2))),
        (2, wipe),
        (3, link_failure),
        (4, Intervention::Heal),
    ];
    setup.inputs = faults.map(|(s, intervention)| Input { at: Time::s(s), intervention }).into();
    let mut observed = Observed::default();
    let mut world = World::new(&setup, &mut observed);
    world.run(&setup, Time::s(6), &mut observed);
    assert!(world.events() > 1_000, "{} events", world.events());
    observed
}

fn assert_same_runs<S: Server>(store: &S, wrap: fn(S) -> Store) {
    for seed in 0..8 {
        let (alone, wrapped) = (observe(store.clone(), seed), observe(wrap(store.clone()), seed));
        assert_eq!(alone.fingerprint, wrapped.fingerprint, "seed {seed}");
        assert_eq!(alone.history, wrapped.history, "seed {seed}");
    }
}

#[test]
fn wrapping_a_store_does_not_change_its_run() {
    let dynamo = Dynamo { servers: 5, anti_entropy: Some(Time::ms(100)), ..Dynamo::default() };
    assert_same_runs(&Raft::new(5), Store::Raft);
    assert_same_runs(&dynamo, Store::Dynamo);
}

#[test]
fn a_wrapped_store_receives_its_clients_session_tokens() {
    let heartbeat = Time::ms(50);
    let store = WriteRegion { servers: 5, writer: NodeId(0), level: Level::Session, heartbeat };
    assert_same_runs(&store, Store::WriteRegion);
}
