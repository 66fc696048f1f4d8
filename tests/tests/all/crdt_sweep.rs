//! Tests replicated data types: the laws of joins, and convergence under any network behaviour.

use check::analysis::convergence::find_divergence;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Ratio, Time};
use protocols::crdt::escrow::{Bank, Rule};
use protocols::crdt::list::List;
use protocols::crdt::operations::OperationBasedCrdt;
use protocols::crdt::{Counts, CrdtValue, Join, Message, StateBasedCrdt};
use protocols::invariant::Invariants;
use sim::{Delay, Network, ProcessState, RandomCrashes, Rng, Setup, World};
use suite::seeds::seeds;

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
    let mut made = [0; 3];
    for _ in 0..rng.below(30) {
        let (at, from) = (rng.below(3) as usize, rng.below(3) as usize);
        if rng.below(2) == 0 {
            made[at] += 1;
            states[at].update(NodeId(at as u8), made[at]);
        } else {
            let theirs = states[from].clone();
            states[at].join(&theirs);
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
    for (empty, seed) in types().iter().flat_map(|empty| (0..500).map(move |seed| (empty, seed))) {
        let [a, b, c] = &states(empty, seed);
        assert_eq!(joined(a, b), joined(b, a), "in any order: seed {seed}");
        assert_eq!(joined(&joined(a, b), c), joined(a, &joined(b, c)), "grouped: seed {seed}");
        assert_eq!(joined(&joined(a, b), b), joined(a, b), "repeated: seed {seed}");
        assert_eq!(joined(a, empty), *a, "with nothing: seed {seed}");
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

/// Five processes that crash, on a network that loses, repeats and reorders.
fn rough<M: Machine>(machine: M, seed: u64) -> Setup<M> {
    let mut network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(40)));
    (network.loss, network.duplication) = (Ratio::percent(20), Ratio::percent(20));
    let mut setup = Setup::new(machine, 5, seed, network);
    let down = Time::ms(5)..=Time::ms(30);
    setup.crashes = Some(RandomCrashes { among: NodeSet::first(5), every: Time::ms(150), down });
    setup
}

/// What a process has.
type Has<M> = fn(&<M as Machine>::State) -> &Message;

fn run(data: &CrdtValue, joins: bool, seed: u64) -> (bool, bool) {
    watch(replicated(5, data, joins), |state| &state.has, seed)
}

/// Whether all had everything in the end, and whether two with the same updates ever differed.
fn watch<M: Machine>(machine: M, has: Has<M>, seed: u64) -> (bool, bool) {
    let setup = rough(machine, seed);
    let (mut world, mut differed) = (World::new(&setup, &mut ()), false);
    for end in (1..=90).map(|step| Time::ms(10 * step)) {
        world.run(&setup, end, &mut ());
        let states = (0..5).filter_map(|node| world.state(NodeId(node)));
        let states: Vec<_> = states.map(|state| (&has(state).seen, &has(state).data)).collect();
        differed |= find_divergence(&states).is_some();
    }
    let all = (0..5).filter_map(|node| world.state(NodeId(node)));
    (all.into_iter().all(|state| has(state).seen.sum() == 15), differed)
}

#[test]
fn replicas_converge_whatever_becomes_of_messages() {
    for (data, seed) in types().iter().flat_map(|data| (0..200).map(move |seed| (data, seed))) {
        assert_eq!(run(data, true, seed), (true, false), "{data:?}, seed {seed}");
    }
}

#[test]
fn without_a_join_they_do_not() {
    for data in &types() {
        let differed = (0..50).filter(|seed| run(data, false, *seed).1).count();
        assert!(differed > 25, "{data:?}: {differed} of 50");
    }
}

#[test]
fn operations_converge_if_each_is_applied_once() {
    let run = |data, once, seed| {
        watch(OperationBasedCrdt(replicated(5, data, once)), |state| &state.replica.has, seed)
    };
    let types = types();
    for (data, seed) in types.iter().flat_map(|data| (0..100).map(move |seed| (data, seed))) {
        assert_eq!(run(data, true, seed), (true, false), "{data:?}, seed {seed}");
    }
    assert!(run(&types[0], false, 0).1, "a counter counts repeated operations again");
}

/// The six messages of A and B, which update concurrently three times and hear each other after the first.
fn messages<M: Machine<Timer = ()>>(machine: &M) -> Vec<M::Msg> {
    let (mut out, mut sent) = (Effects::default(), Vec::<M::Msg>::new());
    let mut states = [0, 1].map(|me| machine.boot(NodeId(me), M::Disk::default(), &mut out));
    for turn in 0..6 {
        let (me, state) = (NodeId(turn as u8 % 2), &mut states[turn % 2]);
        let heard = (turn / 2 == 1)
            .then(|| Event::Message { from: NodeId(1 - me.0), msg: sent[3 - turn].clone() });
        for event in heard.into_iter().chain([Event::Timeout(()), Event::Chosen(0)]) {
            machine.step(me, state, event, &mut out);
        }
        sent.extend(
            out.drain()
                .filter_map(|it| if let Effect::Send { msg, .. } = it { Some(msg) } else { None }),
        );
    }
    sent
}

/// Delivers these to C in every order, each any number of times or never: until no new state comes of it.
fn converges_in_every_order<M: Machine<Timer = ()>>(machine: &M, has: Has<M>) -> bool {
    let (sent, me, out) = (messages(machine), NodeId(2), &mut Effects::default());
    let (mut reached, mut at) = (vec![machine.boot(me, M::Disk::default(), out)], 0);
    while at < reached.len() {
        for msg in sent.iter().cloned() {
            let mut state = reached[at].clone();
            machine.step(me, &mut state, Event::Message { from: NodeId(0), msg }, out);
            if !reached.contains(&state) {
                reached.push(state);
            }
        }
        let all: Vec<_> = reached.iter().map(has).map(|it| (&it.seen, &it.data)).collect();
        if find_divergence(&all).is_some() {
            return false;
        }
        at += 1;
    }
    reached.iter().any(|state| has(state).seen.sum() == 6)
}

#[test]
fn every_order_of_delivery_duplication_and_loss_converges() {
    for data in &types() {
        let machine = replicated(3, data, true);
        assert!(converges_in_every_order(&machine, |it| &it.has), "{data:?}");
        assert!(
            converges_in_every_order(&OperationBasedCrdt(machine), |it| &it.replica.has),
            "{data:?}"
        );
    }
    assert!(!converges_in_every_order(&replicated(3, &types()[0], false), |it| &it.has));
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

/// The last balance of a bank of 10 whose customers want 11, and how many of them waited.
fn bank(rule: Rule, seed: u64) -> (i64, u32) {
    let setup = rough(Bank { inputs: vec![0; 5], share: 2, rule, round: Time::ms(10) }, seed);
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(3), &mut ());
    let all = (0..5).filter_map(|node| match world.process_state(NodeId(node)) {
        ProcessState::Up(state) => Some(state),
        ProcessState::Down(disk) => disk.as_ref(),
    });
    let balance = setup.machine.balance(all.clone());
    let named: Vec<_> = (0..).map(NodeId).zip(all.clone()).collect();
    let fallen = setup.machine.first_violation(&named);
    assert!(if fallen.is_some() { rule == Rule::Merge } else { balance >= 0 }, "{fallen:?}");
    (balance, all.map(|state| state.waited).sum())
}

#[test]
fn escrow_keeps_the_balance_with_less_waiting_and_merging_does_not_keep_it() {
    for seed in seeds(1_000) {
        let (escrow, central) = (bank(Rule::Escrow, seed), bank(Rule::Central, seed));
        assert_eq!((escrow.0, central.0), (0, 0), "seed {seed}: all is paid out, and no more");
        assert!(0 < escrow.1 && escrow.1 < central.1, "seed {seed}");
    }
    assert!((0..100).filter(|seed| bank(Rule::Merge, *seed) == (-1, 0)).count() > 50);
}
