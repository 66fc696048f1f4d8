//! Model-checks PBFT, HotStuff and Bracha's broadcast with Byzantine processes, and replicated data
//! types. Also compares the reductions and the parallel search with the plain search.
//!
//! The shortest counterexamples are kept in `scripts/witnesses/` and are replayed directly on the
//! machines. `UPDATE=1` rewrites them.

use explore::{ByzantinePool, Limits, PoolRules, Search, SharedModel, Symmetric};
use machine::Progress;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use models::byzantine_rules::{BoundedRules, BrachaRules};
use models::{MODELS, Report};
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use sim::Rng;
use std::collections::BTreeSet;

fn explore_on(spec: &str, budget: u32, threads: usize) -> Report {
    let mut exploration = models::start(spec, budget).expect("a model");
    match threads {
        1 => while exploration.work(1 << 16) == Progress::Working {},
        _ => suite::threads::finish(&mut exploration, threads),
    }
    exploration.report()
}

/// The states of a complete search that finds nothing wrong.
fn safe(spec: &str) -> u32 {
    let report = explore_on(spec, 5_000_000, 2);
    assert!(!report.is_cut, "{spec}");
    assert_eq!(report.violations.first().map(|it| &it.witness), None, "{spec}");
    report.states
}

fn inputs(n: usize) -> Vec<u8> {
    (0..n).map(|node| u8::from(node == 0)).collect()
}

fn pbft(n: usize) -> BoundedRules<Pbft> {
    BoundedRules { machine: Pbft { tolerated: 1, ..Pbft::new(inputs(n), Time::s(1)) }, last: 1 }
}

fn hotstuff(n: usize) -> BoundedRules<HotStuff> {
    BoundedRules { machine: HotStuff::new(inputs(n), Time::s(1)), last: 1 }
}

fn bracha(n: usize) -> BrachaRules {
    BrachaRules(ReliableBroadcast { tolerated: 1, ..ReliableBroadcast::new(inputs(n)) })
}

/// A run of the machines without any reduction: every message is delivered, and nothing is forgotten.
struct Plain<'a, R: PoolRules> {
    rules: &'a R,
    liars: NodeSet,
    timers: NodeSet,
    states: Vec<Option<R::State>>,
    /// Sender, message and receiver.
    sent: BTreeSet<(NodeId, R::Msg, NodeId)>,
}

/// A process, and the message that it receives; none if its timer runs out.
type Step<R> = (NodeId, Option<(NodeId, <R as PoolRules>::Msg)>);

impl<'a, R: PoolRules> Plain<'a, R> {
    fn new(rules: &'a R, n: usize, liars: NodeSet) -> Self {
        let (timers, sent) = Default::default();
        let mut run = Self { rules, liars, timers, states: vec![None; n], sent };
        for node in run.honest() {
            let mut out = Effects::default();
            run.states[node.index()] =
                Some(rules.machine().boot(node, Default::default(), &mut out));
            run.apply(node, out);
        }
        run
    }

    fn honest(&self) -> Vec<NodeId> {
        NodeSet::first(self.states.len()).minus(self.liars).iter().collect()
    }

    fn apply(&mut self, node: NodeId, mut out: Effects<R::Machine>) {
        for effect in out.drain() {
            match effect {
                Effect::Send { to, msg } => _ = self.sent.insert((node, msg, to)),
                Effect::SetTimer(..) => _ = self.timers.insert(node),
                Effect::CancelTimer(()) => self.timers.remove(node),
                Effect::Choose { .. } | Effect::Note(_) => {}
            }
        }
    }

    /// What was sent, with its senders, to whomever.
    fn said(&self) -> Vec<(NodeId, R::Msg)> {
        let mut all: Vec<_> = self.sent.iter().map(|(by, msg, _)| (*by, msg.clone())).collect();
        all.dedup();
        all
    }

    /// All that can happen to a process.
    fn steps(&self, node: NodeId) -> Vec<Step<R>> {
        let honest = self.sent.iter().filter(|it| it.2 == node).map(|it| (it.0, it.1.clone()));
        let lies = self.rules.byzantine_messages(self.liars, &self.said());
        let lies = self.liars.iter().flat_map(|by| lies.iter().map(move |msg| (by, msg.clone())));
        let state = self.states[node.index()].as_ref().expect("an honest process");
        let timer = (self.timers.contains(node) && self.rules.may_time_out(state)).then_some(None);
        honest.chain(lies).map(Some).chain(timer).map(|what| (node, what)).collect()
    }

    fn take(&mut self, (node, what): Step<R>) {
        let event = what.map_or(Event::Timeout(()), |(from, msg)| Event::Message { from, msg });
        let state = self.states[node.index()].as_mut().expect("an honest process");
        let mut out = Effects::default();
        self.rules.machine().step(node, state, event, &mut out);
        self.apply(node, out);
    }

    fn decided(&self, node: NodeId) -> Option<u8> {
        self.states[node.index()].as_ref().and_then(R::decided)
    }

    fn decisions(&self) -> BTreeSet<Option<u8>> {
        self.honest().into_iter().map(|node| self.decided(node)).collect()
    }

    /// For each process the [`bits`] of what [`Pool::visible`] tells.
    fn visible(&self, known: &mut Vec<R::Msg>) -> [u32; 4] {
        [0, 1, 2, 3].map(NodeId).map(|node| {
            let own =
                self.sent.iter().filter(|it| it.0 == node && self.rules.is_evidence(node, &it.1));
            bits(known, (self.decided(node), &own.map(|it| it.1.clone()).collect::<Vec<_>>()))
        })
    }

    /// Follows a script, each line of which has to be possible.
    fn replay(rules: &'a R, n: usize, script: &str) -> Self {
        let (first, rest) = script.split_once('\n').expect("who lies");
        let names = first.split([' ', ',']).filter(|word| word.len() == 1).flat_map(str::bytes);
        let liars = names.map(|name| NodeId(name - b'A'));
        let mut run = Self::new(rules, n, liars.collect());
        let words = |(node, what): &Step<R>| match what {
            Some((from, msg)) => {
                format!("{node} receives {} from {from}", R::describe_message(msg))
            }
            None => format!("the timer of {node} runs out"),
        };
        for line in rest.lines() {
            let mut steps = run.honest().into_iter().flat_map(|node| run.steps(node));
            let step = steps.find(|step| line.starts_with(&words(step))).expect(line);
            run.take(step);
        }
        run
    }
}

/// A decision and signed messages as a set of bits. `known` numbers the messages.
fn bits<T: Clone + Eq>(known: &mut Vec<T>, (decided, signed): (Option<u8>, &[T])) -> u32 {
    signed.iter().fold(1 << decided.unwrap_or(2), |all, msg| {
        if !known.contains(msg) {
            known.push(msg.clone());
        }
        all | 8 << known.iter().position(|other| other == msg).expect("it is known")
    })
}

/// Searches four processes without symmetry reduction, and returns how many states and canonical forms there are.
fn in_full<R: PoolRules + Clone>(rules: &R) -> (u32, u32) {
    let mut search =
        Search::new(ByzantinePool::new(rules.clone(), 4, 1), Limits::keeping_states(5_000_000))
            .tree_only()
            .run_to_end();
    assert!(
        search.limit().is_none() && search.findings().iter().all(|finding| finding.states == 0)
    );
    let (mut forms, mut found, mut sets, mut known) =
        (Vec::new(), BTreeSet::new(), Vec::new(), Vec::new());
    for state in 0..search.graph().states() {
        let (mut words, pool) = (search.state(state), search.model());
        let new = sets.len() as u32..=*words.iter().max().expect("four words");
        sets.extend(new.map(|word| bits(&mut known, pool.visible(word))));
        found.insert((
            pool.byzantine_nodes(&words),
            [0, 1, 2, 3].map(|at| sets[words[at] as usize]),
        ));
        pool.canonical(&mut words);
        forms.push(search.number(&words).expect("a canonical form can be reached"));
    }
    covers_plain_runs(rules, found, known);
    assert!(forms.iter().all(|form| forms[*form as usize] == *form), "a form is its own form");
    (forms.len() as u32, (0..).zip(&forms).filter(|(state, form)| state == *form).count() as u32)
}

/// Wherever a random plain run gets, the search has a state with the same decisions and no fewer signatures.
fn covers_plain_runs<R: PoolRules>(
    rules: &R,
    mut found: BTreeSet<(NodeSet, [u32; 4])>,
    mut known: Vec<R::Msg>,
) {
    let mut ended = 0;
    for seed in 0..300 {
        let (mut rng, liars) = (Rng::new(seed), NodeSet::from_iter([NodeId(seed as u8 % 4)]));
        let mut run = Plain::new(rules, 4, liars);
        for _ in 0..600 {
            let mut steps = run.steps(run.honest()[rng.below(3) as usize]);
            let step = steps.swap_remove(rng.below(steps.len() as u32) as usize);
            // Timers are rare, or the first view would hardly ever get far.
            if step.1.is_some() || rng.below(4) == 0 {
                run.take(step);
            }
            let seen = run.visible(&mut known);
            let mut others = found.range((liars, seen)..(liars, [u32::MAX; 4]));
            assert!(others.any(|it| (0..4).all(|at| seen[at] & !it.1[at] == 0)), "seed {seed}");
            found.insert((liars, seen));
            if !run.decisions().contains(&None) {
                ended += 1;
                break;
            }
        }
    }
    assert!(ended > 30, "all decided in only {ended} runs");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn pbft_agrees_in_every_schedule_of_two_views() {
    assert_eq!((in_full(&pbft(4)), safe("pbft")), ((2_002_241, 1_002_054), 1_002_054));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn hotstuff_agrees_in_every_schedule_of_two_views() {
    assert_eq!((in_full(&hotstuff(4)), safe("hotstuff")), ((1_634_319, 820_500), 820_500));
}

#[test]
fn a_broadcast_agrees_and_is_total_whatever_a_liar_sends() {
    assert_eq!((in_full(&bracha(4)), safe("bracha")), ((10_719, 1_877), 1_877));
}

/// The shortest run that violates a property: the one on file, and as short without symmetry reduction.
fn witness(spec: &str, property: &str) -> String {
    let [lines, full] = ["on", "off"].map(|symmetry| {
        let found = explore_on(&format!("{spec} symmetry={symmetry}"), 50_000, 1).violations;
        found.into_iter().find(|it| it.property == property).expect(spec).witness
    });
    assert_eq!(lines.len(), full.len(), "{spec}");
    suite::byzantine_support::keep_witness(&spec.replace([' ', '='], "_"), &lines)
}

fn disagrees(rules: &impl PoolRules, n: usize, spec: &str) {
    let decided = Plain::replay(rules, n, &witness(spec, "agreement")).decisions();
    assert!(decided.contains(&Some(0)) && decided.contains(&Some(1)), "{spec}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn one_liar_too_many_breaks_agreement() {
    disagrees(&pbft(4), 4, "pbft f=2");
    disagrees(&hotstuff(4), 4, "hotstuff f=2");
    disagrees(&bracha(4), 4, "bracha f=2");
}

#[test]
fn three_processes_are_too_few_for_one_liar() {
    disagrees(&pbft(3), 3, "pbft n=3");
    disagrees(&hotstuff(3), 3, "hotstuff n=3");
    // The broadcast waits for all three, so the liar can leave one waiting for ever.
    let rules = bracha(3);
    let mut run = Plain::replay(&rules, 3, &witness("bracha n=3", "all deliver, or nobody"));
    let (sent, liars) = (run.sent.clone(), run.liars);
    for (from, msg, to) in sent.iter().filter(|it| !liars.contains(it.2)) {
        run.take((*to, Some((*from, *msg))));
    }
    assert_eq!((run.decisions(), run.sent), ([None, Some(1)].into(), sent));
}

/// Here the canonical form renames processes along the way; the witness must not.
#[test]
fn quorums_of_2f_break_agreement() {
    disagrees(
        &BoundedRules { machine: Pbft { quorum: 2, ..pbft(4).machine }, last: 0 },
        4,
        "pbft votes=small views=1",
    );
    disagrees(
        &BoundedRules { machine: HotStuff { quorum: 2, ..hotstuff(4).machine }, last: 0 },
        4,
        "hotstuff votes=small views=1",
    );
}

/// If a leader counted itself for all that it had proposed, A would go on to certify 1, though D has decided 0.
#[test]
fn a_hotstuff_leader_that_has_left_its_view_does_not_vote_in_it() {
    let text = include_str!("../../scripts/witnesses/hotstuff_leader_has_left.txt");
    let rules = hotstuff(4);
    let run = Plain::replay(&rules, 4, text);
    assert_eq!(run.decided(NodeId(3)), Some(0));
    assert!(run.said().iter().all(|(_, msg)| msg.to_string() != "1 locked"));
}

/// Up to their names, managers are a multiset: of 4 local states before the verdict, 2 after commit, 6 after abort.
#[test]
fn two_phase_commit_has_one_state_for_each_multiset_of_managers() {
    let multisets = |n: u32, kinds: u32| (1..kinds).fold(1, |all, at| all * (n + at) / at);
    for n in 1..=5 {
        let states = |symmetry| safe(&format!("two-phase-commit rms={n} symmetry={symmetry}"));
        assert_eq!(states("off"), [4_u32, 2, 6].map(|kinds| kinds.pow(n)).iter().sum::<u32>());
        assert_eq!(states("on"), [4, 2, 6].map(|kinds| multisets(n, kinds)).iter().sum::<u32>());
    }
}

#[test]
fn joins_converge_in_every_order_and_naive_merges_do_not() {
    let states = ["counter", "register", "set", "list"].map(|data| {
        let naive = explore_on(&format!("crdt type={data} merge=naive"), 20_000, 1);
        assert_eq!(naive.violations.first().expect(data).property, "convergence");
        [
            safe(&format!("crdt type={data}")),
            safe(&format!("crdt type={data} n=3 updates=1 rounds=1")),
        ]
    });
    assert_eq!(states, [[17_882, 1_545], [34_994, 1_833], [21_951, 1_545], [45_126, 1_833]]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn any_number_of_threads_finds_the_same() {
    let large = [
        "ben-or n=5 f=2 coin=local crash=yes",
        "ben-or coin=local crash=yes until=all",
        "paxos crash=yes",
        "timeline trouble=crash",
        "timeline trouble=loss",
        "two-phase-commit rms=6",
        "pbft votes=small",
        "bracha f=2",
    ];
    for spec in MODELS.iter().map(|entry| entry.name).chain(large) {
        let [alone, together] = [1, 3].map(|on| explore_on(spec, 15_000, on));
        assert_eq!(alone, together, "{spec}");
    }
}
