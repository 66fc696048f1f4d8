//! Tests PBFT with a log: checkpoints and water marks, including during view changes.

use figure::VerdictStatus;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use protocols::byzantine::pbft::log::{
    Checkpoint, Entry, Log, Message, Phase, State, ViewChange, WINDOW,
};
use protocols::byzantine::pbft::{Pbft, ViewTimer};
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem, max_faulty};
use sampling::scaled;
use sim::{Delay, Network, Observer, Rng, Setup, SimEvent, UnstablePeriod, World};
use suite::byzantine_support::{self, STRATEGIES, trials};

const REQUESTS: u32 = 7;

/// Records the behaviour of the honest replicas.
#[derive(Default)]
struct Recorder {
    byzantine: NodeSet,
    /// The longest prefix that any replica has executed.
    longest: Checkpoint,
    diverged: bool,
    violation: Option<String>,
    /// The replicas that have checkpointed all requests and emptied their logs.
    done: NodeSet,
    max_log_len: u32,
    /// True if a new view began from a checkpoint with prepared requests after it.
    carried: bool,
}

impl Observer<ByzantineSystem<Log>> for Recorder {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, ByzantineSystem<Log>>) {
        if let SimEvent::Arrived(flight) = event
            && let Message::NewView(_, changes) = &flight.msg
        {
            self.carried |= changes
                .iter()
                .any(|change| change.stable.number > 0 && !change.prepared.is_empty());
        }
    }

    fn on_step(&mut self, world: &World<ByzantineSystem<Log>>, node: NodeId) {
        let Some(state) = world.state(node).filter(|_| !self.byzantine.contains(node)) else {
            return;
        };
        self.diverged |= !self.longest.is_consistent_with(state.executed)
            || !self.longest.is_consistent_with(state.stable);
        self.longest = self.longest.max(state.executed);
        self.max_log_len = self.max_log_len.max(state.log_len());
        if state.stable.number == REQUESTS && state.log_len() == 0 {
            self.done.insert(node);
        }
    }
}

/// Runs with random inputs and Byzantine nodes, and with timeouts that are too short before GST.
fn run(n: usize, faulty: usize, trial: (ByzantineStrategy, u64)) -> Recorder {
    run_with(ViewTimer::AfterRequest, n, faulty, trial)
}

fn run_with(
    timer: ViewTimer,
    n: usize,
    faulty: usize,
    trial: (ByzantineStrategy, u64),
) -> Recorder {
    let (strategy, seed) = trial;
    let mut rng = Rng::new(seed);
    let inputs = (0..n).map(|_| rng.below(2) as u8).collect();
    let byzantine = byzantine_support::pick_nodes(faulty, n, &mut rng);
    let machine = Log { pbft: Pbft { timer, ..Pbft::new(inputs, Time::s(5)) }, requests: REQUESTS };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(100), Time::s(1)));
    let delay = Delay::Exponential { floor: Time::ms(100), mean: Time::s(2) };
    network.unstable = Some(UnstablePeriod { until: Time::s(60), delay });
    let mut setup = Setup::new(ByzantineSystem { machine, byzantine, strategy }, n, seed, network);
    byzantine_support::delay_late_senders(&mut setup, Time::s(10));
    let mut recorder = Recorder { byzantine, ..Recorder::default() };
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, Time::s(20_000), &mut recorder);
    recorder.violation = byzantine_support::first_violation(&setup.machine, &world);
    recorder
}

#[test]
fn logs_agree_stay_bounded_and_complete_with_f_byzantine_nodes() {
    std::thread::scope(|scope| {
        STRATEGIES
            .into_iter()
            .for_each(|strategy| _ = scope.spawn(move || assert_safe_and_live(strategy)));
    });
}

fn assert_safe_and_live(strategy: ByzantineStrategy) {
    let (mut carried, mut max_log_len) = (0, 0);
    for (strategy, seed) in trials(&[strategy]) {
        let n = if seed < 250 { [5, 7][seed as usize % 2] } else { 4 };
        let recorder = run(n, max_faulty(n), (strategy, seed));
        assert!(!recorder.diverged && recorder.violation.is_none(), "{strategy:?}, seed {seed}");
        assert_eq!(
            recorder.done,
            NodeSet::first(n).minus(recorder.byzantine),
            "{strategy:?}, seed {seed}"
        );
        (carried, max_log_len) =
            (carried + u32::from(recorder.carried), max_log_len.max(recorder.max_log_len));
    }
    assert_eq!(max_log_len, WINDOW, "the high water mark is reached and never passed");
    assert!(carried > scaled(100), "only {carried} view changes began from a checkpoint");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn logs_agree_and_complete_with_the_view_timer_of_the_paper() {
    for (strategy, seed) in trials(&STRATEGIES).filter(|(_, seed)| *seed < 300) {
        let n = [4, 4, 5, 7][seed as usize % 4];
        let recorder = run_with(ViewTimer::AfterQuorum, n, max_faulty(n), (strategy, seed));
        assert!(!recorder.diverged && recorder.violation.is_none(), "{strategy:?}, seed {seed}");
        assert_eq!(
            recorder.done,
            NodeSet::first(n).minus(recorder.byzantine),
            "{strategy:?}, seed {seed}"
        );
    }
}

#[test]
fn logs_diverge_with_one_more_byzantine_node_or_one_replica_fewer() {
    for (n, faulty) in [(4, 2), (3, 1)] {
        let mut runs = (0..500).map(|seed| run(n, faulty, (ByzantineStrategy::Equivocation, seed)));
        assert!(
            runs.any(|recorder| recorder.diverged && recorder.violation.is_some()),
            "{faulty} of {n}"
        );
    }
}

/// Replica D of four, driven directly by a test.
struct Backup {
    log: Log,
    state: State,
}

impl Backup {
    fn new() -> Self {
        let log = Log { pbft: Pbft::new(vec![1; 4], Time::s(1)), requests: 12 };
        let state = log.boot(NodeId(3), None, &mut Effects::default());
        Self { log, state }
    }

    /// Handles an event, and returns the messages that the replica sends to A.
    fn step(&mut self, event: Event<Log>) -> Vec<Message> {
        let mut out = Effects::default();
        self.log.step(NodeId(3), &mut self.state, event, &mut out);
        let sent = out.drain().filter_map(|effect| match effect {
            Effect::Send { to: NodeId(0), msg } => Some(msg),
            _ => None,
        });
        sent.collect()
    }

    fn receive(&mut self, from: u8, msg: Message) -> Vec<Message> {
        self.step(Event::Message { from: NodeId(from), msg })
    }
}

const CHECKPOINT_2: Checkpoint = Checkpoint { number: 2, digest: 3 };

fn order(phase: Phase, number: u32) -> Message {
    Message::Order(phase, Entry { number, view: 0, value: 1 })
}

#[test]
fn a_quorum_of_equal_checkpoints_moves_the_water_marks() {
    let mut backup = Backup::new();
    assert_eq!(backup.receive(0, order(Phase::PrePrepare, 1)), [order(Phase::Prepare, 1)]);
    assert_eq!(backup.receive(0, order(Phase::PrePrepare, 5)), [], "above the high water mark");
    for (from, digest) in [(0, 3), (1, 3), (1, 3), (2, 2)] {
        backup.receive(from, Message::Checkpoint(Checkpoint { number: 2, digest }));
    }
    assert_eq!((backup.state.stable.number, backup.state.log_len()), (0, 1));
    backup.receive(2, Message::Checkpoint(CHECKPOINT_2));
    assert_eq!(
        (backup.state.stable, backup.state.executed, backup.state.log_len()),
        (CHECKPOINT_2, CHECKPOINT_2, 0)
    );
    for (number, answers) in [(2, 0), (3, 1), (6, 1), (7, 0)] {
        assert_eq!(backup.receive(0, order(Phase::PrePrepare, number)).len(), answers, "#{number}");
    }
}

#[test]
fn a_view_change_carries_the_checkpoint_and_later_prepared_requests() {
    let mut backup = Backup::new();
    for number in [1, 4] {
        backup.receive(0, order(Phase::PrePrepare, number));
        backup.receive(1, order(Phase::Prepare, number));
    }
    backup.receive(1, Message::Stable(CHECKPOINT_2));
    let prepared = vec![Entry { number: 4, view: 0, value: 1 }];
    let own = ViewChange { view: 1, by: NodeId(3), stable: CHECKPOINT_2, prepared };
    assert_eq!(backup.step(Event::Timeout(())), [Message::ViewChange(own.clone())]);

    // A replica that has missed all this takes over the state, fills the gap, and keeps request 4.
    let mut late = Backup::new();
    let empty = |by| ViewChange {
        view: 1,
        by: NodeId(by),
        stable: Checkpoint::default(),
        prepared: vec![],
    };
    let changes = vec![empty(0), empty(1), ViewChange { by: NodeId(2), ..own }];
    assert_eq!(late.receive(1, Message::NewView(1, changes[1..].to_vec())), [], "no quorum");
    let in_view_1 = |phase, number, value| Message::Order(phase, Entry { number, view: 1, value });
    late.receive(1, in_view_1(Phase::PrePrepare, 4, 0));
    assert_eq!(
        late.receive(1, Message::NewView(1, changes)),
        [
            Message::Checkpoint(CHECKPOINT_2),
            in_view_1(Phase::Prepare, 3, 0),
            in_view_1(Phase::Prepare, 4, 1)
        ]
    );
}

#[test]
fn the_layers_diagram_reports_the_logs_metrics_and_verdicts() {
    let at_end = |query: &str| {
        let mut figure = lab::open::link(&format!("layers?show=pbft&{query}")).expect("a link").0;
        figure.seek(figure.end());
        figure.report()
    };
    let report = at_end("f=0&n=7&requests=5");
    let amount = |id: &str| report.metrics.iter().find(|metric| metric.id == id).expect(id).amount;
    let expected = [546.0, 546.0, 5.0, 0.0].map(figure::metric::Amount::new);
    assert_eq!(["messages", "usual", "checkpoint", "logged"].map(amount), expected);
    assert!(
        at_end("requests=6").verdicts.iter().all(|verdict| verdict.status == VerdictStatus::Holds)
    );
    let split = &at_end("requests=6&quorum=small").verdicts[0];
    assert!(
        split.status == VerdictStatus::Violated && split.explanation.contains("request #1"),
        "{split:?}"
    );
}
