//! Compares the latency of each consistency level with the closed forms in
//! `protocols::store::levels`. Without jitter, they agree to the microsecond.

use machine::{NodeId, Time};
use protocols::store::client::{ClientNote, Note, Outcome, Pace, System, Workload};
use protocols::store::levels::{Level, Levels, WriteConcern};
use sim::{Delay, Network, Observer, Setup, SimEvent, World};

/// Round trips in ms between Virginia, Oregon, Dublin, Singapore and Tokyo; within a region 1 ms.
const ROUND_TRIPS: [[u64; 5]; 5] = [
    [1, 75, 74, 229, 165],
    [75, 1, 135, 165, 102],
    [74, 135, 1, 236, 232],
    [229, 165, 236, 1, 70],
    [165, 102, 232, 70, 1],
];
const SERVERS: u8 = 5;
/// By then a leader has been elected, and holds its lease.
const BEGIN: Time = Time::s(3);

fn round_trip(a: NodeId, b: NodeId) -> Time {
    Time::ms(ROUND_TRIPS[a.index()][b.index()])
}

/// Records the latency of every operation.
#[derive(Default)]
struct Recorder {
    invoked: [Time; 5],
    /// The read latencies and the write latencies of each region.
    latencies: [[Vec<Time>; 2]; 5],
}

impl Observer<System<Levels>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Levels>>) {
        let SimEvent::Noted(client, Note::Client(note)) = event else { return };
        let home = client.index() - usize::from(SERVERS);
        match note {
            ClientNote::Invoked(..) => self.invoked[home] = at,
            ClientNote::Returned(_, outcome) => {
                assert!(!matches!(outcome, Outcome::Refused | Outcome::Unknown), "{outcome}");
                let write = usize::from(*outcome == Outcome::Written);
                self.latencies[home][write].push(at - self.invoked[home]);
            }
        }
    }
}

/// One client in each region, for ten seconds.
fn run(levels: &Levels) -> Recorder {
    let workload = Workload {
        keys: 2,
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(97) },
        begin: BEGIN,
        timeout: Time::s(5),
        attempts: 1,
        ..Workload::new(SERVERS, SERVERS)
    };
    let nodes = workload.processes();
    let region = |node: usize| NodeId((node % usize::from(SERVERS)) as u8);
    let mut network = Network::uniform(Delay::Fixed(Time::ZERO));
    let links = (0..nodes * nodes).map(|link| (region(link / nodes), region(link % nodes)));
    network.delays = links.map(|(a, b)| Delay::Fixed(round_trip(a, b) / 2)).collect();
    network.kinds = (0..(nodes * nodes) as u8).collect();
    let setup = Setup::new(System { server: levels.clone(), workload }, nodes, 7, network);
    let mut recorder = Recorder::default();
    World::new(&setup, &mut recorder).run(&setup, BEGIN + Time::s(10), &mut recorder);
    recorder
}

#[test]
fn every_levels_latency_matches_its_closed_form() {
    let all = [
        Level::Eventual,
        Level::MonotonicReads,
        Level::ConsistentPrefix,
        Level::ReadYourWrites,
        Level::Causal,
        Level::Snapshot(4),
        Level::Primary,
        Level::Lease,
        Level::ReadIndex,
        Level::Log,
    ];
    for leader in (0..SERVERS).map(NodeId) {
        for (level, write_concern) in all
            .into_iter()
            .flat_map(|level| [(level, WriteConcern::ByMajority), (level, WriteConcern::ByLeader)])
        {
            let levels =
                Levels { leader, write_concern, ..Levels::new(SERVERS, Time::ms(236), level) };
            let recorder = run(&levels);
            for home in (0..SERVERS).map(NodeId) {
                let expected = levels.latency(home, &round_trip);
                let [reads, writes] = &recorder.latencies[home.index()];
                let context = format!("{level:?}, {write_concern:?}, led by {leader}, at {home}");
                assert!(reads.len() > 5 && writes.len() > 5, "{context}: too few operations");
                assert!(
                    reads.iter().all(|&latency| latency == expected.read),
                    "{context}: {reads:?}"
                );
                assert!(
                    writes.iter().all(|&latency| latency == expected.write),
                    "{context}: {writes:?}"
                );
            }
        }
    }
}

#[test]
fn a_majority_needs_only_the_near_regions() {
    let levels = Levels::new(SERVERS, Time::ms(236), Level::ReadIndex);
    let quorum_wait = |leader| {
        let levels = Levels { leader: NodeId(leader), ..levels.clone() };
        levels.latency(NodeId(leader), &round_trip).write - Time::ms(1)
    };
    assert_eq!([0, 1, 2, 3, 4].map(quorum_wait), [75, 102, 135, 165, 102].map(Time::ms));
}

#[test]
fn bounded_staleness_reads_approach_but_never_exceed_their_latency_bound() {
    for age in [100, 200, 400].map(Time::ms) {
        let levels = Levels::new(SERVERS, Time::ms(236), Level::Bounded { age, refuses: false });
        let recorder = run(&levels);
        for home in (0..SERVERS).map(NodeId) {
            let longest = levels.latency(home, &round_trip).read;
            let reads = &recorder.latencies[home.index()][0];
            let context = format!("{age} at {home}, at most {longest}: {reads:?}");
            assert!(reads.iter().all(|&latency| latency <= longest), "{context}");
            let heartbeat = age / 8;
            assert!(reads.iter().any(|&latency| latency + heartbeat > longest), "{context}");
        }
    }
}
