//! Runs a small gossip protocol under every kind of fault, with seeks and replays.

use machine::{Effects, Event, Machine, NodeId, NodeSet, Ratio, Time};
use proptest::prelude::*;
use sampling::scaled;
use sim::{
    Delay, Input, Network, NodeNames, Observer, ProcessState, RandomCrashes, Recorder, Setup,
    SimEvent, Timeline, World,
};
use std::hash::Hash;

/// A protocol in which each process increments a counter, sends it to a random peer, and keeps the
/// greatest value on disk.
#[derive(Clone)]
struct Gossip {
    nodes: u8,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct GossipState {
    greatest: u32,
    received: Vec<(NodeId, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
enum Timer {
    Send,
    Quiet,
}

impl Machine for Gossip {
    type State = GossipState;
    type Disk = u32;
    type Msg = u32;
    type Timer = Timer;
    type Note = &'static str;

    fn boot(&self, _me: NodeId, disk: u32, out: &mut Effects<Self>) -> GossipState {
        out.set_timer(Timer::Send, Time::ms(5)..=Time::ms(15));
        out.set_timer(Timer::Quiet, Time::ms(40)..=Time::ms(60));
        GossipState { greatest: disk, received: Vec::new() }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut GossipState,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        match event {
            Event::Message { from, msg } => {
                state.greatest = state.greatest.max(msg);
                state.received.push((from, msg));
                if state.received.len() > 5 {
                    state.received.remove(0);
                }
                out.set_timer(Timer::Quiet, Time::ms(40)..=Time::ms(60));
            }
            Event::Timeout(Timer::Send) => {
                state.greatest += 1;
                out.choose(u32::from(self.nodes) - 1);
                out.set_timer(Timer::Send, Time::ms(5)..=Time::ms(15));
            }
            Event::Timeout(Timer::Quiet) => out.note("nobody speaks to me"),
            Event::Command(add) => state.greatest += add,
            Event::Chosen(k) => {
                let other = (u32::from(me.0) + 1 + k) % u32::from(self.nodes);
                out.send(NodeId(other as u8), state.greatest);
            }
        }
    }

    fn crash(&self, state: GossipState) -> u32 {
        state.greatest
    }
}

/// A recorder with limited capacity: the number of events recorded, and the limit.
struct BoundedRecorder(usize, usize);

impl Observer<Gossip> for BoundedRecorder {
    fn on_event(&mut self, _at: Time, _event: &SimEvent<'_, Gossip>) {
        self.0 += 1;
    }
}

impl Recorder<Gossip> for BoundedRecorder {
    type Position = usize;

    fn position(&self) -> usize {
        self.0
    }

    fn rewind_to(&mut self, position: &usize) {
        self.0 = *position;
    }

    fn is_full(&self) -> bool {
        self.0 >= self.1
    }
}

#[test]
fn a_run_stops_where_its_record_is_full() {
    let setup = Setup::new(Gossip { nodes: 5 }, 5, 1, Network::uniform(Delay::Fixed(Time::ms(1))));
    let mut run = Timeline::new(setup, END, Time::ZERO, BoundedRecorder(0, 500));
    while run.work(1_000) {}
    assert!(run.exhausted() && run.computed() < END, "{}", run.computed());
}

const NAMES: NodeNames = NodeNames { servers: 5, nodes: 5 };
const END: Time = Time::s(60);

fn setup(seed: u64, ev: &str) -> Setup<Gossip> {
    let delay = Delay::LogNormal { floor: Time::ms(1), median: Time::ms(3), sigma_milli: 800 };
    let mut setup = Setup::new(Gossip { nodes: 5 }, 5, seed, Network::uniform(delay));
    setup.network.loss = Ratio::percent(3);
    setup.network.duplication = Ratio::percent(1);
    let (among, mean_interval) = (NodeSet::first(5), Time::s(4));
    setup.crashes =
        Some(RandomCrashes { among, mean_interval, downtime: Time::ms(200)..=Time::s(2) });
    setup.inputs = NAMES.read_inputs(ev).0;
    setup
}

fn timeline(seed: u64, ev: &str) -> Timeline<Gossip, ()> {
    let mut timeline = Timeline::new(setup(seed, ev), END, Time::ms(500), ());
    while timeline.work(1_000) {}
    timeline
}

fn hash_at(setup: &Setup<Gossip>, at: Time) -> u64 {
    let mut world = World::new(setup, &mut ());
    world.run(setup, at, &mut ());
    world.hash()
}

/// Links depend on this run being the same on every platform and in every version.
#[test]
fn a_run_is_pinned() {
    let setup = setup(7, "pAB@10,zD@12,h@20,aD@21,xC@30,wC@31");
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, END, &mut ());
    assert_eq!((world.events(), world.hash()), (55_845, 12_449_943_499_622_715_802));
}

#[test]
fn seeking_to_any_time_matches_a_direct_run() {
    let mut timeline = timeline(3, "pAB@10,h@20");
    assert!(timeline.events() > 30_000, "several checkpoints");
    for ms in [0, 59_999, 10_000, 10_001, 400, 33_333, 33_400, 60_000, 1] {
        timeline.seek(Time::ms(ms));
        assert_eq!(timeline.playhead().hash(), hash_at(timeline.setup(), Time::ms(ms)), "{ms} ms");
    }
}

#[test]
fn stepping_back_and_forth_visits_the_same_events() {
    let mut timeline = timeline(3, "");
    timeline.seek(Time::s(30));
    let event = timeline.playhead().events() - 1;
    let mut hashes = Vec::new();
    for k in 0..20 {
        timeline.seek_event(event - k);
        hashes.push(timeline.playhead().hash());
    }
    for k in (0..20).rev() {
        timeline.seek_event(event - k);
        assert_eq!(timeline.playhead().hash(), hashes[k as usize]);
    }
    hashes.dedup();
    assert_eq!(hashes.len(), 20);
}

#[test]
fn filtered_steps_reach_distant_events() {
    let mut timeline = timeline(3, "pAB@10,h@40");
    let is_link_change =
        |event: &SimEvent<'_, Gossip>| matches!(event, SimEvent::ConnectivityChanged(_));
    let mut positions = Vec::new();
    for _ in 0..3 {
        timeline.step_forward(is_link_change);
        positions.push((timeline.playhead().now(), timeline.playhead().hash()));
    }
    for _ in 0..3 {
        timeline.step_back(is_link_change);
        positions.push((timeline.playhead().now(), timeline.playhead().hash()));
    }
    let times: Vec<_> = positions.iter().map(|(now, _)| *now).collect();
    let [first, second] = [10, 40].map(Time::s);
    assert_eq!(times, [first, second, timeline.computed(), second, first, Time::ZERO]);
    assert_eq!((positions[3], positions[4]), (positions[1], positions[0]));
}

#[test]
fn intervening_in_the_past_matches_the_run_of_the_link() {
    let mut timeline = timeline(5, "xA@40,rA@45");
    timeline.seek(Time::us(20_123_456));
    timeline.intervene(NAMES.read("pDE").unwrap());
    assert_eq!(timeline.playhead().now(), Time::us(20_123_456));
    while timeline.work(1_000) {}
    let link = NAMES.write_inputs(&timeline.setup().inputs);
    assert_eq!(link, "pDE@20.123456,xA@40,rA@45");
    assert_eq!(timeline.frontier().hash(), hash_at(&setup(5, &link), END));
    timeline.remove_input(0);
    while timeline.work(1_000) {}
    assert_eq!(timeline.frontier().hash(), hash_at(&setup(5, "xA@40,rA@45"), END));
}

#[test]
fn a_partition_blocks_links_until_it_heals() {
    let setup = setup(11, "pAB.C@1,h@50");
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(2), &mut ());
    assert!(
        world.blocked_links().is_blocked(NodeId(0), NodeId(2))
            && world.blocked_links().is_blocked(NodeId(2), NodeId(3))
    );
    assert!(!world.blocked_links().is_blocked(NodeId(3), NodeId(4)));
    world.run(&setup, Time::s(51), &mut ());
    assert!(!world.blocked_links().any());
}

#[test]
fn a_paused_process_catches_up_and_a_wiped_one_forgets() {
    let mut setup = setup(13, "zB@1,aB@2,xC@3,wC@3.5");
    setup.crashes = None;
    let received =
        |world: &World<Gossip>, node| world.state(NodeId(node)).map(|s| s.received.clone());
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(1), &mut ());
    let before = received(&world, 1);
    world.run(&setup, Time::us(1_999_999), &mut ());
    assert_eq!(received(&world, 1), before);
    world.run(&setup, Time::s(2), &mut ());
    assert_ne!(received(&world, 1), before);
    world.run(&setup, Time::s(3), &mut ());
    assert!(matches!(world.process_state(NodeId(2)), ProcessState::Down(disk) if *disk > 0));
    world.run(&setup, Time::us(3_500_000), &mut ());
    assert_eq!(world.state(NodeId(2)).map(|s| s.greatest), Some(0));
}

/// A process is paused past its `Quiet` timeout. On resuming, it first handles a message that
/// resets the timer, so the timeout must not fire.
#[test]
fn a_timer_reset_after_a_pause_does_not_fire() {
    struct NoteCounter(u32);
    impl Observer<Gossip> for NoteCounter {
        fn on_event(&mut self, _: Time, event: &SimEvent<'_, Gossip>) {
            self.0 += u32::from(matches!(event, SimEvent::Noted(..)));
        }
    }
    let mut setup = setup(19, "zB@1,aB@1.2");
    (setup.crashes, setup.network.loss) = (None, Ratio::ZERO);
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::us(1_199_999), &mut ());
    let mut notes = NoteCounter(0);
    world.next(&setup, Time::ms(1_200), &mut notes);
    assert_eq!(notes.0, 0);
}

#[test]
fn a_manually_crashed_process_stays_down() {
    let down = |ev: &str| {
        let mut setup = setup(23, ev);
        setup.crashes.as_mut().expect("crashes").downtime = Time::s(1)..=Time::s(1);
        let mut world = World::new(&setup, &mut ());
        world.run(&setup, Time::s(60), &mut ());
        (0..5).filter(|&node| world.state(NodeId(node)).is_none()).count()
    };
    let crash_all = "xA@55,xB@55,xC@55,xD@55,xE@55";
    assert_eq!(down(crash_all), 5, "no repair of an earlier crash brings them back");
    assert!(down("") < 3);
}

#[test]
fn messages_can_be_delayed_and_dropped() {
    let mut timeline = timeline(17, "");
    timeline.seek(Time::s(5));
    let flight =
        timeline.playhead().in_flight_messages().next().expect("something is in flight").clone();
    let is_in_flight = |timeline: &Timeline<Gossip, ()>| {
        timeline.playhead().in_flight_messages().any(|f| f.id == flight.id)
    };
    timeline.intervene(NAMES.read(&format!("l{}-300", flight.id.0)).unwrap());
    timeline.seek(flight.due + Time::ms(299));
    assert_eq!(timeline.playhead().now(), Time::s(5), "nothing is computed past the playhead yet");
    while timeline.work(1_000) {}
    timeline.seek(flight.due + Time::ms(299));
    assert!(is_in_flight(&timeline));
    timeline.intervene(NAMES.read(&format!("d{}", flight.id.0)).unwrap());
    assert!(!is_in_flight(&timeline));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(24)))]
    /// After any sequence of seeks and interventions, the run equals the run of its link.
    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn seeking_never_changes_a_run(seed in 0u64..50, moves in prop::collection::vec((0u64..20_000, 0usize..8), 1..8)) {
        let codes = ["pAB", "h", "xC", "rC", "wC", "zD", "aD", "oAB"];
        let mut timeline = Timeline::new(setup(seed, ""), Time::s(20), Time::ms(200), ());
        for (ms, code) in moves {
            timeline.work(5_000);
            timeline.seek(Time::ms(ms));
            timeline.intervene(NAMES.read(codes[code]).unwrap());
        }
        while timeline.work(5_000) {}
        let link = NAMES.write_inputs(&timeline.setup().inputs);
        let (inputs, errors) = NAMES.read_inputs(&link);
        prop_assert!(errors.is_empty());
        prop_assert_eq!(&inputs, &timeline.setup().inputs);
        prop_assert_eq!(timeline.frontier().hash(), hash_at(&setup(seed, &link), Time::s(20)));
        let _: &[Input] = &inputs;
    }
}
