//! Tests PBFT with a log: checkpoints and water marks, including during view changes.

use figure::VerdictStatus;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use protocols::byzantine::pbft::log::{
    Checkpoint, Entry, Log, Message, Phase, State, ViewChange, WINDOW,
};
use protocols::byzantine::pbft::{Pbft, ViewTimer};
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem, max_faulty};
use sim::{Delay, Network, Observer, Rng, Setup, SimEvent, UnstablePeriod, World};
use suite::byzantine_support::{self, LIES, trials};
use suite::seeds::all_seeds;

const REQUESTS: u32 = 7;

/// What honest replicas did in a run.
#[derive(Default)]
struct Seen {
    liars: NodeSet,
    longest: Checkpoint,
    differs: bool,
    fallen: Option<String>,
    done: NodeSet,
    held: u32,
    /// Whether a new view began from a checkpoint, with prepared requests after it.
    carried: bool,
}

impl Observer<ByzantineSystem<Log>> for Seen {
    fn on_event(&mut self, _: Time, what: &SimEvent<'_, ByzantineSystem<Log>>) {
        if let SimEvent::Arrived(flight) = what
            && let Message::NewView(_, changes) = &flight.msg
        {
            self.carried |=
                changes.iter().any(|it| it.stable.number > 0 && !it.prepared.is_empty());
        }
    }

    fn on_step(&mut self, world: &World<ByzantineSystem<Log>>, node: NodeId) {
        let Some(state) = world.state(node).filter(|_| !self.liars.contains(node)) else { return };
        self.differs |= !self.longest.is_consistent_with(state.executed)
            || !self.longest.is_consistent_with(state.stable);
        self.longest = self.longest.max(state.executed);
        self.held = self.held.max(state.log_len());
        if state.stable.number == REQUESTS && state.log_len() == 0 {
            self.done.insert(node);
        }
    }
}

/// A run with random inputs and liars, and with timeouts that are too short before GST.
fn run(n: usize, faulty: usize, trial: (ByzantineStrategy, u64)) -> Seen {
    run_with(ViewTimer::AfterRequest, n, faulty, trial)
}

fn run_with(timer: ViewTimer, n: usize, faulty: usize, trial: (ByzantineStrategy, u64)) -> Seen {
    let (lie, seed) = trial;
    let mut rng = Rng::new(seed);
    let inputs = (0..n).map(|_| rng.below(2) as u8).collect();
    let liars = byzantine_support::pick(faulty, n, &mut rng);
    let machine = Log { pbft: Pbft { timer, ..Pbft::new(inputs, Time::s(5)) }, requests: REQUESTS };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(100), Time::s(1)));
    let delay = Delay::Exponential { floor: Time::ms(100), mean: Time::s(2) };
    network.unstable = Some(UnstablePeriod { until: Time::s(60), delay });
    let mut setup = Setup::new(ByzantineSystem { machine, liars, lie }, n, seed, network);
    byzantine_support::delay(&mut setup, Time::s(10));
    let mut seen = Seen { liars, ..Seen::default() };
    let mut world = World::new(&setup, &mut seen);
    world.run(&setup, Time::s(20_000), &mut seen);
    seen.fallen = byzantine_support::fallen(&setup.machine, &world);
    seen
}

#[test]
fn logs_agree_stay_short_and_end_among_f_liars() {
    std::thread::scope(|scope| {
        LIES.into_iter().for_each(|lie| _ = scope.spawn(move || is_right(lie)));
    });
}

fn is_right(lie: ByzantineStrategy) {
    let (mut carried, mut held) = (0, 0);
    for (lie, seed) in trials(&[lie]) {
        let n = if seed < 250 { [5, 7][seed as usize % 2] } else { 4 };
        let seen = run(n, max_faulty(n), (lie, seed));
        assert!(!seen.differs && seen.fallen.is_none(), "{lie:?}, seed {seed}");
        assert_eq!(seen.done, NodeSet::first(n).minus(seen.liars), "{lie:?}, seed {seed}");
        (carried, held) = (carried + u32::from(seen.carried), held.max(seen.held));
    }
    if all_seeds() {
        assert_eq!(held, WINDOW, "the high water mark is reached and never passed");
        assert!(carried > 100, "only {carried} view changes began from a checkpoint");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn logs_agree_and_end_with_the_timer_of_the_paper() {
    for (lie, seed) in trials(&LIES).filter(|(_, seed)| *seed < 300) {
        let n = [4, 4, 5, 7][seed as usize % 4];
        let seen = run_with(ViewTimer::AfterQuorum, n, max_faulty(n), (lie, seed));
        assert!(!seen.differs && seen.fallen.is_none(), "{lie:?}, seed {seed}");
        assert_eq!(seen.done, NodeSet::first(n).minus(seen.liars), "{lie:?}, seed {seed}");
    }
}

#[test]
fn logs_differ_with_one_more_liar_or_one_replica_fewer() {
    for (n, faulty) in [(4, 2), (3, 1)] {
        let mut all = (0..500).map(|seed| run(n, faulty, (ByzantineStrategy::TwoFaces, seed)));
        assert!(all.any(|seen| seen.differs && seen.fallen.is_some()), "{faulty} of {n}");
    }
}

/// Replica D of four, driven by hand.
struct Backup(Log, State);

impl Backup {
    fn new() -> Self {
        let log = Log { pbft: Pbft::new(vec![1; 4], Time::s(1)), requests: 12 };
        let state = log.boot(NodeId(3), None, &mut Effects::default());
        Self(log, state)
    }

    /// What it sends to A after an event.
    fn after(&mut self, event: Event<Log>) -> Vec<Message> {
        let mut out = Effects::default();
        self.0.step(NodeId(3), &mut self.1, event, &mut out);
        let sent = out.drain().filter_map(|effect| match effect {
            Effect::Send { to: NodeId(0), msg } => Some(msg),
            _ => None,
        });
        sent.collect()
    }

    fn hears(&mut self, from: u8, msg: Message) -> Vec<Message> {
        self.after(Event::Message { from: NodeId(from), msg })
    }
}

const SECOND: Checkpoint = Checkpoint { number: 2, digest: 3 };

fn order(phase: Phase, number: u32) -> Message {
    Message::Order(phase, Entry { number, view: 0, value: 1 })
}

#[test]
fn a_quorum_of_equal_checkpoints_moves_the_water_marks() {
    let mut backup = Backup::new();
    assert_eq!(backup.hears(0, order(Phase::PrePrepare, 1)), [order(Phase::Prepare, 1)]);
    assert_eq!(backup.hears(0, order(Phase::PrePrepare, 5)), [], "above the high water mark");
    for (from, digest) in [(0, 3), (1, 3), (1, 3), (2, 2)] {
        backup.hears(from, Message::Checkpoint(Checkpoint { number: 2, digest }));
    }
    assert_eq!((backup.1.stable.number, backup.1.log_len()), (0, 1));
    backup.hears(2, Message::Checkpoint(SECOND));
    assert_eq!((backup.1.stable, backup.1.executed, backup.1.log_len()), (SECOND, SECOND, 0));
    for (number, answers) in [(2, 0), (3, 1), (6, 1), (7, 0)] {
        assert_eq!(backup.hears(0, order(Phase::PrePrepare, number)).len(), answers, "#{number}");
    }
}

#[test]
fn a_view_change_carries_the_checkpoint_and_what_is_prepared_after_it() {
    let mut backup = Backup::new();
    for number in [1, 4] {
        backup.hears(0, order(Phase::PrePrepare, number));
        backup.hears(1, order(Phase::Prepare, number));
    }
    backup.hears(1, Message::Stable(SECOND));
    let prepared = vec![Entry { number: 4, view: 0, value: 1 }];
    let own = ViewChange { view: 1, by: NodeId(3), stable: SECOND, prepared };
    assert_eq!(backup.after(Event::Timeout(())), [Message::ViewChange(own.clone())]);

    // A replica that has missed all this takes over the state, fills the gap, and keeps request 4.
    let mut late = Backup::new();
    let empty = |by| ViewChange {
        view: 1,
        by: NodeId(by),
        stable: Checkpoint::default(),
        prepared: vec![],
    };
    let changes = vec![empty(0), empty(1), ViewChange { by: NodeId(2), ..own }];
    assert_eq!(late.hears(1, Message::NewView(1, changes[1..].to_vec())), [], "no quorum");
    let again = |phase, number, value| Message::Order(phase, Entry { number, view: 1, value });
    late.hears(1, again(Phase::PrePrepare, 4, 0));
    assert_eq!(
        late.hears(1, Message::NewView(1, changes)),
        [Message::Checkpoint(SECOND), again(Phase::Prepare, 3, 0), again(Phase::Prepare, 4, 1)]
    );
}

#[test]
fn the_workbench_counts_and_judges_a_log() {
    let at_end = |query: &str| {
        let mut figure = lab::open::link(&format!("layers?show=pbft&{query}")).expect("a link").0;
        figure.seek(figure.end());
        figure.report()
    };
    let report = at_end("f=0&n=7&requests=5");
    let read = |id: &str| report.readout.iter().find(|it| it.id == id).expect(id).amount;
    let expected = [546.0, 546.0, 5.0, 0.0].map(figure::metric::Amount::new);
    assert_eq!(["messages", "usual", "checkpoint", "logged"].map(read), expected);
    assert!(at_end("requests=6").verdicts.iter().all(|it| it.standing == VerdictStatus::Holds));
    let split = &at_end("requests=6&quorum=small").verdicts[0];
    assert!(
        split.standing == VerdictStatus::Violated && split.why.contains("request #1"),
        "{split:?}"
    );
}
