//! Runs stores across five regions without jitter, so that latencies have a closed form.

use machine::command::Request;
use machine::{NodeId, Time};
use protocols::store::client::{ClientNote, Note, Op, Outcome, Server, System, Workload};
use sim::{Delay, Input, Intervention, Network, Observer, Setup, SimEvent, World};

const REGIONS: usize = 5;

/// The servers are the first [`REGIONS`] nodes, and their clients follow in the same order.
const NODES: usize = 2 * REGIONS;

/// Approximate measured round-trip times between Virginia, Dublin, Singapore, Tokyo and São Paulo,
/// in ms.
const ROUND_TRIPS: [[u64; REGIONS]; REGIONS] = [
    [0, 68, 227, 153, 118],
    [68, 0, 179, 218, 184],
    [227, 179, 0, 70, 326],
    [153, 218, 70, 0, 258],
    [118, 184, 326, 258, 0],
];

/// Returns the round-trip times from one region to all regions.
#[must_use]
pub fn round_trips(home: usize) -> [Time; REGIONS] {
    ROUND_TRIPS[home].map(Time::ms)
}

/// A completed operation.
#[derive(Clone, Copy, Debug)]
pub struct CompletedOp {
    /// The client's region.
    pub home: usize,
    /// The request.
    pub op: Op,
    /// The result.
    pub outcome: Outcome,
    /// The latency.
    pub latency: Time,
}

#[derive(Default)]
struct OpRecorder {
    /// The start time and request of each region's unfinished operation.
    pending: [Option<(Time, Op)>; REGIONS],
    completed: Vec<CompletedOp>,
}

impl<S: Server> Observer<System<S>> for OpRecorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<S>>) {
        let SimEvent::Noted(client, Note::Client(note)) = event else { return };
        let home = client.index() - REGIONS;
        match note {
            ClientNote::Invoked(_, op) => self.pending[home] = Some((at, *op)),
            ClientNote::Returned(_, outcome) => {
                let (start, op) = self.pending[home].take().expect("the operation was invoked");
                self.completed.push(CompletedOp {
                    home,
                    op,
                    outcome: *outcome,
                    latency: at - start,
                });
            }
        }
    }
}

/// Runs the commands and returns the completed operations. Each command is a region, a request
/// and a time in ms. Each region has one client next to its server.
#[must_use]
pub fn run<S: Server>(store: S, commands: &[(u8, Request, u64)]) -> Vec<CompletedOp> {
    let (servers, clients) = (REGIONS as u8, REGIONS as u8);
    let workload = Workload { timeout: Time::s(9), attempts: 1, ..Workload::new(servers, clients) };
    // A link's index is `from * NODES + to`.
    let delay = |link: usize| {
        let (from, to) = (link / NODES, link % NODES);
        let round_trip_us = ROUND_TRIPS[from % REGIONS][to % REGIONS] * 1_000;
        Delay::Fixed(Time::us(round_trip_us / 2))
    };
    let delays = (0..NODES * NODES).map(delay).collect();
    // A link's kind is an index into `delays`, and here each link has its own entry.
    let kinds = (0..(NODES * NODES) as u8).collect();
    let network = Network { delays, kinds, ..Network::uniform(Delay::Fixed(Time::ZERO)) };
    let seed = 0;
    let mut setup = Setup::new(System { server: store, workload }, NODES, seed, network);
    let input = |&(home, request, at): &(u8, Request, u64)| Input {
        at: Time::ms(at),
        intervention: Intervention::Command { node: NodeId(servers + home), code: request.code() },
    };
    setup.inputs = commands.iter().map(input).collect();
    let mut recorder = OpRecorder::default();
    World::new(&setup, &mut recorder).run(&setup, Time::s(20), &mut recorder);
    recorder.completed
}
