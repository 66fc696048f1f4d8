//! Tests replicated data types: the laws of joins, and convergence under any network behaviour.

use consistency::analysis::convergence::find_divergence;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Ratio, Time};
use protocols::crdt::escrow::{Bank, Rule};
use protocols::crdt::list::List;
use protocols::crdt::operations::OperationBasedCrdt;
use protocols::crdt::{Counts, CrdtValue, Join, Message, StateBasedCrdt};
use protocols::invariant::Invariants;
use sampling::seeds;
use sim::{Delay, Network, ProcessState, RandomCrashes, Rng, Setup, World};

fn types() -> [CrdtValue; 6] {
    [
        CrdtValue::Counter(Counts::default(), Counts::default()),
        CrdtValue::Register(0, NodeId(0), 0),
        CrdtValue::Set(Vec::new(), Vec::new()),
        CrdtValue::List(List::default()),
        CrdtValue::Tally(Counts::default()),
        CrdtValue::Siblings(Vec::new(), Vec::new()),
    ]
}

/// Three replicas after some updates and joins, as a run can leave them.
fn states(empty: &CrdtValue, seed: u64) -> [CrdtValue; 3] {
    let mut rng = Rng::new(seed);
    let mut states = [0; 3].map(|_| empty.clone());
    let mut update_counts = [0; 3];
    for _ in 0..rng.below(30) {
        let (replica, from) = (rng.below(3) as usize, rng.below(3) as usize);
        if rng.below(2) == 0 {
            update_counts[replica] += 1;
            states[replica].update(NodeId(replica as u8), update_counts[replica]);
        } else {
            let theirs = states[from].clone();
            states[replica].join(&theirs);
        }
    }
    states
}

fn joined(a: &CrdtValue, b: &CrdtValue) -> CrdtValue {
    let mut a = a.clone();
    a.join(b);
    a
}

#[test]
fn joins_are_least_upper_bounds() {
    for (empty, seed) in types().iter().flat_map(|empty| seeds(500).map(move |seed| (empty, seed)))
    {
        let [a, b, c] = &states(empty, seed);
        assert_eq!(joined(a, b), joined(b, a), "commutative: seed {seed}");
        assert_eq!(joined(&joined(a, b), c), joined(a, &joined(b, c)), "associative: seed {seed}");
        assert_eq!(joined(&joined(a, b), b), joined(a, b), "idempotent: seed {seed}");
        assert_eq!(joined(a, empty), *a, "identity: seed {seed}");
    }
}

fn replicated(n: usize, data: &CrdtValue, joins: bool) -> StateBasedCrdt {
    StateBasedCrdt {
        inputs: vec![0; n],
        data: data.clone(),
        updates: 3,
        joins,
        round: Time::ms(10),
        rounds: 60,
    }
}

/// Five processes that crash, on a network that loses, duplicates and reorders messages.
fn with_faults<M: Machine>(machine: M, seed: u64) -> Setup<M> {
    let mut network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(40)));
    (network.loss, network.duplication) = (Ratio::percent(20), Ratio::percent(20));
    let mut setup = Setup::new(machine, 5, seed, network);
    let downtime = Time::ms(5)..=Time::ms(30);
    setup.crashes =
        Some(RandomCrashes { among: NodeSet::first(5), mean_interval: Time::ms(150), downtime });
    setup
}

/// Extracts a replica's data and version vector from its state.
type PayloadOf<M> = fn(&<M as Machine>::State) -> &Message;

fn run(data: &CrdtValue, joins: bool, seed: u64) -> (bool, bool) {
    run_machine(replicated(5, data, joins), |state| &state.replica, seed)
}

/// Returns (every live replica ended with all 15 updates, two replicas with the same updates ever
/// differed).
fn run_machine<M: Machine>(machine: M, payload: PayloadOf<M>, seed: u64) -> (bool, bool) {
    let setup = with_faults(machine, seed);
    let (mut world, mut diverged) = (World::new(&setup, &mut ()), false);
    for end in (1..=90).map(|step| Time::ms(10 * step)) {
        world.run(&setup, end, &mut ());
        let states = (0..5).filter_map(|node| world.state(NodeId(node)));
        let states: Vec<_> =
            states.map(|state| (&payload(state).seen, &payload(state).data)).collect();
        diverged |= find_divergence(&states).is_some();
    }
    let states = (0..5).filter_map(|node| world.state(NodeId(node)));
    (states.into_iter().all(|state| payload(state).seen.sum() == 15), diverged)
}

#[test]
fn replicas_converge_despite_loss_duplication_and_reordering() {
    for (data, seed) in types().iter().flat_map(|data| seeds(200).map(move |seed| (data, seed))) {
        assert_eq!(run(data, true, seed), (true, false), "{data:?}, seed {seed}");
    }
}

#[test]
fn replicas_diverge_without_a_join() {
    for data in &types() {
        let diverged = (0..50).filter(|seed| run(data, false, *seed).1).count();
        assert!(diverged > 25, "{data:?}: {diverged} of 50");
    }
}

#[test]
fn operations_converge_if_each_is_applied_once() {
    let run = |data, once, seed| {
        run_machine(
            OperationBasedCrdt(replicated(5, data, once)),
            |state| &state.replica.replica,
            seed,
        )
    };
    let types = types();
    for (data, seed) in types.iter().flat_map(|data| seeds(100).map(move |seed| (data, seed))) {
        assert_eq!(run(data, true, seed), (true, false), "{data:?}, seed {seed}");
    }
    assert!(run(&types[0], false, 0).1, "a counter counts repeated operations again");
}

/// Returns the six messages that A and B send when each makes three updates. Each receives the
/// other's first message before its second update.
fn messages<M: Machine<Timer = ()>>(machine: &M) -> Vec<M::Msg> {
    let (mut out, mut sent) = (Effects::default(), Vec::<M::Msg>::new());
    let mut states = [0, 1].map(|me| machine.boot(NodeId(me), M::Disk::default(), &mut out));
    for turn in 0..6 {
        let (me, state) = (NodeId(turn as u8 % 2), &mut states[turn % 2]);
        let received = (turn / 2 == 1)
            .then(|| Event::Message { from: NodeId(1 - me.0), msg: sent[3 - turn].clone() });
        for event in received.into_iter().chain([Event::Timeout(()), Event::Chosen(0)]) {
            machine.step(me, state, event, &mut out);
        }
        sent.extend(out.drain().filter_map(|effect| {
            if let Effect::Send { msg, .. } = effect { Some(msg) } else { None }
        }));
    }
    sent
}

/// Explores every state that C can reach by receiving the [`messages`] in any order, each any
/// number of times. Returns true if no two states diverge and some state has all updates.
fn converges_in_every_order<M: Machine<Timer = ()>>(machine: &M, payload: PayloadOf<M>) -> bool {
    let (sent, me, out) = (messages(machine), NodeId(2), &mut Effects::default());
    let (mut reached, mut next) = (vec![machine.boot(me, M::Disk::default(), out)], 0);
    while next < reached.len() {
        for msg in sent.iter().cloned() {
            let mut state = reached[next].clone();
            machine.step(me, &mut state, Event::Message { from: NodeId(0), msg }, out);
            if !reached.contains(&state) {
                reached.push(state);
            }
        }
        let states: Vec<_> =
            reached.iter().map(payload).map(|replica| (&replica.seen, &replica.data)).collect();
        if find_divergence(&states).is_some() {
            return false;
        }
        next += 1;
    }
    reached.iter().any(|state| payload(state).seen.sum() == 6)
}

#[test]
fn every_order_of_delivery_duplication_and_loss_converges() {
    for data in &types() {
        let machine = replicated(3, data, true);
        assert!(converges_in_every_order(&machine, |state| &state.replica), "{data:?}");
        assert!(
            converges_in_every_order(&OperationBasedCrdt(machine), |state| &state.replica.replica),
            "{data:?}"
        );
    }
    assert!(!converges_in_every_order(&replicated(3, &types()[0], false), |state| &state.replica));
}

#[test]
fn a_multi_value_register_keeps_concurrent_writes_until_one_replaces_them() {
    let [mut a, mut b] = [0; 2].map(|_| CrdtValue::Siblings(Vec::new(), Vec::new()));
    a.update(NodeId(0), 1);
    b.update(NodeId(1), 1);
    a.join(&b);
    assert_eq!(a.to_string(), "a|c");
    a.update(NodeId(0), 2);
    assert_eq!(joined(&b, &a).to_string(), "b");
}

/// Customers try to withdraw 11 from a balance of 10. Returns the final balance and the number of
/// withdrawals that had to wait.
fn bank(rule: Rule, seed: u64) -> (i64, u32) {
    let setup = with_faults(Bank { inputs: vec![0; 5], share: 2, rule, round: Time::ms(10) }, seed);
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(3), &mut ());
    let states = (0..5).filter_map(|node| match world.process_state(NodeId(node)) {
        ProcessState::Up(state) => Some(state),
        ProcessState::Down(disk) => disk.as_ref(),
    });
    let balance = setup.machine.balance(states.clone());
    let named: Vec<_> = (0..).map(NodeId).zip(states.clone()).collect();
    let violation = setup.machine.first_violation(&named);
    assert!(if violation.is_some() { rule == Rule::Merge } else { balance >= 0 }, "{violation:?}");
    (balance, states.map(|state| state.waited).sum())
}

#[test]
fn escrow_prevents_overdrafts_with_less_waiting_and_merging_allows_them() {
    for seed in seeds(1_000) {
        let (escrow, central) = (bank(Rule::Escrow, seed), bank(Rule::Central, seed));
        assert_eq!((escrow.0, central.0), (0, 0), "seed {seed}: all is paid out, and no more");
        assert!(0 < escrow.1 && escrow.1 < central.1, "seed {seed}");
    }
    assert!((0..100).filter(|seed| bank(Rule::Merge, *seed) == (-1, 0)).count() > 50);
}
