//! Model-checks PBFT, HotStuff and Bracha's broadcast with Byzantine processes, and replicated data
//! types. Also compares the reductions and the parallel search with the plain search.
//!
//! The shortest counterexamples are kept in `scripts/witnesses/` and are replayed directly on the
//! machines. `UPDATE=1` rewrites them.

use checked_models::byzantine_rules::{BoundedRules, BrachaRules};
use checked_models::{MODELS, Report};
use machine::Progress;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use model_checker::{ByzantinePool, Limits, PoolRules, Search, SharedModel, Symmetric};
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use sim::Rng;
use std::collections::BTreeSet;

fn explore_on(spec: &str, budget: u32, threads: usize) -> Report {
    let mut exploration = checked_models::start(spec, budget).expect("a model");
    match threads {
        1 => while exploration.work(1 << 16) == Progress::Working {},
        _ => suite::threads::finish(&mut exploration, threads),
    }
    exploration.report()
}

/// Asserts that a search is complete and finds no violation. Returns the number of states.
fn count_safe_states(spec: &str) -> u32 {
    let report = explore_on(spec, 5_000_000, 2);
    assert!(!report.is_incomplete, "{spec}");
    assert_eq!(report.violations.first().map(|violation| &violation.witness), None, "{spec}");
    report.states
}

fn inputs(n: usize) -> Vec<u8> {
    (0..n).map(|node| u8::from(node == 0)).collect()
}

fn pbft(n: usize) -> BoundedRules<Pbft> {
    BoundedRules {
        machine: Pbft { tolerated: 1, ..Pbft::new(inputs(n), Time::s(1)) },
        last_view: 1,
    }
}

fn hotstuff(n: usize) -> BoundedRules<HotStuff> {
    BoundedRules { machine: HotStuff::new(inputs(n), Time::s(1)), last_view: 1 }
}

fn bracha(n: usize) -> BrachaRules {
    BrachaRules(ReliableBroadcast { tolerated: 1, ..ReliableBroadcast::new(inputs(n)) })
}

/// A run of the machines without any reduction: every message is delivered, and nothing is
/// forgotten.
struct UnreducedRun<'a, R: PoolRules> {
    rules: &'a R,
    byzantine: NodeSet,
    timers: NodeSet,
    states: Vec<Option<R::State>>,
    /// Sender, message and receiver.
    sent: BTreeSet<(NodeId, R::Msg, NodeId)>,
}

/// A process and its next event: a sender and its message, or `None` for a timeout.
type Step<R> = (NodeId, Option<(NodeId, <R as PoolRules>::Msg)>);

impl<'a, R: PoolRules> UnreducedRun<'a, R> {
    fn new(rules: &'a R, n: usize, byzantine: NodeSet) -> Self {
        let (timers, sent) = Default::default();
        let mut run = Self { rules, byzantine, timers, states: vec![None; n], sent };
        for node in run.honest() {
            let mut out = Effects::default();
            run.states[node.index()] =
                Some(rules.machine().boot(node, Default::default(), &mut out));
            run.apply(node, out);
        }
        run
    }

    fn honest(&self) -> Vec<NodeId> {
        NodeSet::first(self.states.len()).minus(self.byzantine).iter().collect()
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

    /// Returns the sent messages with their senders, ignoring the receivers.
    fn sent_messages(&self) -> Vec<(NodeId, R::Msg)> {
        let mut all: Vec<_> = self.sent.iter().map(|(from, msg, _)| (*from, msg.clone())).collect();
        all.dedup();
        all
    }

    /// Returns the enabled steps of a process.
    fn steps(&self, node: NodeId) -> Vec<Step<R>> {
        let honest = self
            .sent
            .iter()
            .filter(|(_, _, to)| *to == node)
            .map(|(from, msg, _)| (*from, msg.clone()));
        let forged = self.rules.byzantine_messages(self.byzantine, &self.sent_messages());
        let forged = self
            .byzantine
            .iter()
            .flat_map(|from| forged.iter().map(move |msg| (from, msg.clone())));
        let state = self.states[node.index()].as_ref().expect("an honest process");
        let timer = (self.timers.contains(node) && self.rules.may_time_out(state)).then_some(None);
        honest.chain(forged).map(Some).chain(timer).map(|delivery| (node, delivery)).collect()
    }

    fn take(&mut self, (node, delivery): Step<R>) {
        let event = delivery.map_or(Event::Timeout(()), |(from, msg)| Event::Message { from, msg });
        let state = self.states[node.index()].as_mut().expect("an honest process");
        let mut out = Effects::default();
        self.rules.machine().step(node, state, event, &mut out);
        self.apply(node, out);
    }

    fn decided(&self, node: NodeId) -> Option<u8> {
        self.states[node.index()].as_ref().and_then(R::decision)
    }

    fn decisions(&self) -> BTreeSet<Option<u8>> {
        self.honest().into_iter().map(|node| self.decided(node)).collect()
    }

    /// Returns the equivalent of [`ByzantinePool::visible`] for each process, as a bit set.
    fn visible(&self, interned: &mut Vec<R::Msg>) -> [u32; 4] {
        [0, 1, 2, 3].map(NodeId).map(|node| {
            let own = self
                .sent
                .iter()
                .filter(|(from, msg, _)| *from == node && self.rules.is_evidence(node, msg));
            to_bit_set(
                interned,
                (self.decided(node), &own.map(|(_, msg, _)| msg.clone()).collect::<Vec<_>>()),
            )
        })
    }

    /// Replays a witness file. Panics if one of its steps is not enabled.
    fn replay(rules: &'a R, n: usize, script: &str) -> Self {
        let (first, rest) =
            script.split_once('\n').expect("a header that names the Byzantine nodes");
        let names = first.split([' ', ',']).filter(|word| word.len() == 1).flat_map(str::bytes);
        let byzantine = names.map(|name| NodeId(name - b'A'));
        let mut run = Self::new(rules, n, byzantine.collect());
        let describe = |(node, delivery): &Step<R>| match delivery {
            Some((from, msg)) => {
                format!("{node} receives {} from {from}", R::describe_message(msg))
            }
            None => format!("the timer of {node} runs out"),
        };
        for line in rest.lines() {
            let mut steps = run.honest().into_iter().flat_map(|node| run.steps(node));
            let step = steps.find(|step| line.starts_with(&describe(step))).expect(line);
            run.take(step);
        }
        run
    }
}

/// Encodes a decision and signed messages as a bit set. Bits 0 to 2 mean "decided 0", "decided 1"
/// and "undecided". Bit 3 + i stands for the message `interned[i]`.
fn to_bit_set<T: Clone + Eq>(interned: &mut Vec<T>, (decided, signed): (Option<u8>, &[T])) -> u32 {
    signed.iter().fold(1 << decided.unwrap_or(2), |set, msg| {
        if !interned.contains(msg) {
            interned.push(msg.clone());
        }
        set | 8 << interned.iter().position(|other| other == msg).expect("the message has an index")
    })
}

/// Searches four processes without symmetry reduction, and returns how many states and canonical
/// forms there are.
fn search_without_symmetry<R: PoolRules + Clone>(rules: &R) -> (u32, u32) {
    let mut search =
        Search::new(ByzantinePool::new(rules.clone(), 4, 1), Limits::keeping_states(5_000_000))
            .tree_only()
            .run_to_end();
    assert!(
        search.limit().is_none() && search.findings().iter().all(|finding| finding.states == 0)
    );
    let (mut forms, mut found, mut bit_sets, mut interned) =
        (Vec::new(), BTreeSet::new(), Vec::new(), Vec::new());
    for state in 0..search.graph().states() {
        // A state has one word per process. `bit_sets` caches the visible part of each word.
        let (mut words, pool) = (search.state(state), search.model());
        let new_words = bit_sets.len() as u32..=*words.iter().max().expect("four words");
        bit_sets.extend(new_words.map(|word| to_bit_set(&mut interned, pool.visible(word))));
        found.insert((
            pool.byzantine_nodes(&words),
            [0, 1, 2, 3].map(|node| bit_sets[words[node] as usize]),
        ));
        pool.canonical(&mut words);
        forms.push(search.number(&words).expect("a canonical form can be reached"));
    }
    assert_covers_unreduced_runs(rules, found, interned);
    assert!(
        forms.iter().all(|form| forms[*form as usize] == *form),
        "canonicalization is idempotent"
    );
    (forms.len() as u32, (0..).zip(&forms).filter(|(state, form)| state == *form).count() as u32)
}

/// Asserts that for every state of some random unreduced runs, the search found a state with the
/// same decisions and a superset of the signatures.
fn assert_covers_unreduced_runs<R: PoolRules>(
    rules: &R,
    mut found: BTreeSet<(NodeSet, [u32; 4])>,
    mut interned: Vec<R::Msg>,
) {
    let mut terminated = 0;
    for seed in 0..300 {
        let (mut rng, byzantine) = (Rng::new(seed), NodeSet::from_iter([NodeId(seed as u8 % 4)]));
        let mut run = UnreducedRun::new(rules, 4, byzantine);
        for _ in 0..600 {
            let mut steps = run.steps(run.honest()[rng.below(3) as usize]);
            let step = steps.swap_remove(rng.below(steps.len() as u32) as usize);
            // Timers are rare, or the first view would hardly ever get far.
            if step.1.is_some() || rng.below(4) == 0 {
                run.take(step);
            }
            let seen = run.visible(&mut interned);
            let mut others = found.range((byzantine, seen)..(byzantine, [u32::MAX; 4]));
            assert!(
                others.any(|(_, other)| (0..4).all(|node| seen[node] & !other[node] == 0)),
                "seed {seed}"
            );
            found.insert((byzantine, seen));
            if !run.decisions().contains(&None) {
                terminated += 1;
                break;
            }
        }
    }
    assert!(terminated > 30, "all decided in only {terminated} runs");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn pbft_agrees_in_every_schedule_of_two_views() {
    assert_eq!(count_safe_states("pbft"), 1_002_054);
    if sampling::all_seeds() {
        assert_eq!(search_without_symmetry(&pbft(4)), (2_002_241, 1_002_054));
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn hotstuff_agrees_in_every_schedule_of_two_views() {
    assert_eq!(count_safe_states("hotstuff"), 820_500);
    if sampling::all_seeds() {
        assert_eq!(search_without_symmetry(&hotstuff(4)), (1_634_319, 820_500));
    }
}

#[test]
fn bracha_keeps_agreement_and_totality_with_one_byzantine_node() {
    assert_eq!(
        (search_without_symmetry(&bracha(4)), count_safe_states("bracha")),
        ((10_719, 1_877), 1_877)
    );
}

/// Returns the shortest run that violates a property. Asserts that it matches its witness file, and
/// that a search without symmetry reduction finds a run of the same length.
fn witness(spec: &str, property: &str) -> String {
    let [lines, full] = ["on", "off"].map(|symmetry| {
        let found = explore_on(&format!("{spec} symmetry={symmetry}"), 50_000, 1).violations;
        found.into_iter().find(|violation| violation.property == property).expect(spec).witness
    });
    assert_eq!(lines.len(), full.len(), "{spec}");
    suite::byzantine_support::check_witness(&spec.replace([' ', '='], "_"), &lines)
}

fn assert_disagreement(rules: &impl PoolRules, n: usize, spec: &str) {
    let decided = UnreducedRun::replay(rules, n, &witness(spec, "agreement")).decisions();
    assert!(decided.contains(&Some(0)) && decided.contains(&Some(1)), "{spec}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn one_byzantine_node_too_many_breaks_agreement() {
    assert_disagreement(&pbft(4), 4, "pbft f=2");
    assert_disagreement(&hotstuff(4), 4, "hotstuff f=2");
    assert_disagreement(&bracha(4), 4, "bracha f=2");
}

#[test]
fn three_processes_cannot_tolerate_one_byzantine_node() {
    assert_disagreement(&pbft(3), 3, "pbft n=3");
    assert_disagreement(&hotstuff(3), 3, "hotstuff n=3");
    // The broadcast waits for all three, so the Byzantine node can block a process forever.
    let rules = bracha(3);
    let mut run = UnreducedRun::replay(&rules, 3, &witness("bracha n=3", "all deliver, or nobody"));
    let (sent, byzantine) = (run.sent.clone(), run.byzantine);
    for (from, msg, to) in sent.iter().filter(|(_, _, to)| !byzantine.contains(*to)) {
        run.take((*to, Some((*from, *msg))));
    }
    assert_eq!((run.decisions(), run.sent), ([None, Some(1)].into(), sent));
}

/// Here the canonical form renames processes along the way; the witness must not.
#[test]
fn quorums_of_2f_break_agreement() {
    assert_disagreement(
        &BoundedRules { machine: Pbft { quorum: 2, ..pbft(4).machine }, last_view: 0 },
        4,
        "pbft votes=small views=1",
    );
    assert_disagreement(
        &BoundedRules { machine: HotStuff { quorum: 2, ..hotstuff(4).machine }, last_view: 0 },
        4,
        "hotstuff votes=small views=1",
    );
}

/// If a leader counted its own vote for everything that it had proposed, A would go on to certify
/// 1, although D has decided 0.
#[test]
fn a_hotstuff_leader_that_has_left_its_view_does_not_vote_in_it() {
    let text = include_str!("../../scripts/witnesses/hotstuff_leader_has_left.txt");
    let rules = hotstuff(4);
    let run = UnreducedRun::replay(&rules, 4, text);
    assert_eq!(run.decided(NodeId(3)), Some(0));
    assert!(run.sent_messages().iter().all(|(_, msg)| msg.to_string() != "1 locked"));
}

/// Up to renaming, the resource managers are a multiset of local states. There are 4 local states
/// before the decision, 2 after a commit and 6 after an abort.
#[test]
fn two_phase_commit_has_one_state_for_each_multiset_of_managers() {
    let multisets = |n: u32, kinds: u32| (1..kinds).fold(1, |product, k| product * (n + k) / k);
    for n in 1..=5 {
        let states =
            |symmetry| count_safe_states(&format!("two-phase-commit rms={n} symmetry={symmetry}"));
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
            count_safe_states(&format!("crdt type={data}")),
            count_safe_states(&format!("crdt type={data} n=3 updates=1 rounds=1")),
        ]
    });
    assert_eq!(states, [[17_882, 1_545], [34_994, 1_833], [21_951, 1_545], [45_126, 1_833]]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_report_does_not_depend_on_the_thread_count() {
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
        let [sequential, parallel] = [1, 3].map(|threads| explore_on(spec, 15_000, threads));
        assert_eq!(sequential, parallel, "{spec}");
    }
}
