//! Runs a protocol of the map under given faults, and checks the protocol's promises.

use super::faults::{Cluster, Model, RECOVERY, has_adversary};
use super::{open, status};
use figure::Figure;
use figure::VerdictStatus::Violated;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::ben_or::{BenOr, Coin};
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::paxos::{Paxos, Proposers};
use protocols::consensus::rounds::Rounds;
use protocols::consensus::{Bit, Consensus};
use protocols::detector::Detector;
use sim::{Delay, Input, Network, NodeNames, Setup, World};

/// The delay of a timely message in a consensus run.
const STEP: Time = Time::s(1);

/// The time unit of the faults in a store.
const STORE_STEP: Time = Time::ms(100);

/// A promise of a protocol.
#[derive(Clone, Copy, Debug)]
enum Promise {
    /// This verdict holds at the end.
    Verdict(&'static str),
    /// This verdict is not violated. It is never certain, so it cannot hold.
    Unrefuted(&'static str),
    /// This metric of completed operations still changes after the network has recovered.
    Progress(&'static str),
    /// Vector clocks order no pair of events wrongly.
    CausalOrder,
}

use Promise::{CausalOrder, Progress, Unrefuted, Verdict};

const CONSENSUS: &[Promise] = &[Verdict("agreement"), Verdict("validity"), Verdict("termination")];
const REGISTER: &[Promise] = &[Verdict("linearizable"), Progress("write")];

/// Returns the link that runs a protocol, and the protocol's promises. The link has placeholders
/// for the numbers of Byzantine nodes and crashes. No diagram can crash enough processes of the
/// three protocols without a link, so they run in the simulator directly.
fn bench(id: &str) -> (&'static str, &'static [Promise]) {
    match id {
        "ben-or" | "paxos" | "flood-set" => ("", &[]),
        "pbft" => ("layers?show=pbft&f={f}", CONSENSUS),
        "hotstuff" => ("layers?show=hotstuff&f={f}", CONSENSUS),
        "common-coin" => ("layers?show=coin&bound=on&f={f}", CONSENSUS),
        "local-coin" => ("layers?show=local&f={f}", CONSENSUS),
        "rabin" => ("layers?show=rabin&f={f}", CONSENSUS),
        "flood-min" => ("layers?show=flood&bad={crashes}&rounds=5", CONSENSUS),
        "close" => ("layers?show=close&f={f}", &[Verdict("close"), Verdict("termination")]),
        "broadcast" => ("layers?show=bracha&f={f}", &[Verdict("agreement"), Verdict("totality")]),
        "chain" => {
            ("layers?show=chain&deep=12&f={f}", &[Unrefuted("agreement"), Verdict("termination")])
        }
        "gossip" => ("layers?show=gossip", &[Verdict("termination")]),
        "data" => ("layers?show=data&type=set", &[Verdict("convergence")]),
        "clocks" => ("layers?show=data", &[CausalOrder]),
        "bank" => ("layers?show=bank", &[Verdict("covered")]),
        "raft" => ("cap?mode=cp", &[Verdict("linearizable"), Progress("writes")]),
        "dynamo" => ("cap?mode=ap&r=1&w=1", &[Unrefuted("converged"), Progress("writes")]),
        "register" => ("quorums?r=3&w=3", REGISTER),
        "byzantine" => ("quorums?system=masking&liars={f}", REGISTER),
        "lock" => ("evidence?check=storage", &[Verdict("linearizable"), Progress("served")]),
        "breaker" => ("modes?callers=1", &[Verdict("linearizable")]),
        _ => panic!("{id} is on the map, but has no bench"),
    }
}

/// One seeded run of a protocol, under the worst faults of a model.
pub struct Trial {
    id: &'static str,
    model: Model,
    cluster: Cluster,
    inputs: Vec<Input>,
    seed: u64,
}

impl Trial {
    pub fn new(id: &'static str, model: Model, seed: u64) -> Self {
        let (link, cluster) = (bench(id).0, model.cluster(seed));
        // The workbench makes the first and the last process Byzantine. A rumour needs its source.
        let ends = [NodeId(0), NodeId(cluster.n as u8 - 1)].into_iter();
        let spared = ends.take(cluster.byzantine.max(usize::from(id == "gossip"))).collect();
        let step = if link.is_empty() || link.starts_with("layers") { STEP } else { STORE_STEP };
        // A link with this placeholder schedules its own crashes, at the worst times.
        let crashes = if link.contains("{crashes}") { 0 } else { cluster.crashes };
        let inputs = model.inputs(Cluster { crashes, ..cluster }, spared, step, seed);
        Self { id, model, cluster, inputs, seed }
    }

    /// Returns a text that is equal for equal runs of a protocol.
    pub fn key(&self) -> String {
        format!("{} {:?} {}", self.link(), self.cluster, self.model.asynchrony)
    }

    fn link(&self) -> String {
        let (Cluster { n, byzantine, crashes }, seed) = (self.cluster, self.seed);
        let base = bench(self.id).0.replace("{f}", &byzantine.to_string());
        let base = base.replace("{crashes}", &crashes.to_string());
        let mut parts = vec![format!("{base}&n={n}&seed={seed}")];
        let mut add = |when: bool, part: &str| parts.extend(when.then(|| part.to_owned()));
        let (asynchrony, adversary) = (self.model.asynchrony, has_adversary(seed));
        if base.starts_with("layers") {
            let behaviour = ["two-faced", "twice", "silent"][seed as usize / 2 % 3];
            add(byzantine > 0, &format!("how={behaviour}"));
            add(true, if base.contains("show=data") { "len=60" } else { "len=400" });
            add(!asynchrony, "sched=random");
            add(asynchrony, if adversary { "sched=adversary" } else { "sched=random&gst=60" });
        } else {
            add(true, "part=none&clients=5&rate=4&len=5s");
            add(asynchrony, "shape=lognormal&jitter=100%25");
            add(self.model.drift && self.id == "lock", "drift=40%25");
        }
        let names = NodeNames { servers: n as u8, nodes: n as u8 };
        add(!self.inputs.is_empty(), &format!("ev={}", names.write_inputs(&self.inputs)));
        parts.join("&")
    }

    /// Runs the trial. The error names the broken promise and the run.
    pub fn run(&self) -> Result<(), String> {
        let (template, promises) = bench(self.id);
        if self.cluster.byzantine > 0 && !template.contains("{f}") {
            return Err("it has no defence against Byzantine nodes".to_owned());
        }
        if template.is_empty() {
            return self.simulate();
        }
        let link = self.link();
        let mut figure = open(&link);
        // Where a protocol has no adversary or no such lie, the workbench substitutes another.
        let mut warnings = figure.warnings().iter();
        if let Some(warning) = warnings.find(|it| !["sched", "how"].contains(&it.key.as_str())) {
            return Err(format!("{link} warns: {}", warning.message));
        }
        match promises.iter().find(|promise| !keeps_promise(&mut figure, **promise)) {
            Some(promise) => Err(format!("{link} breaks {promise:?}")),
            None => Ok(()),
        }
    }

    fn simulate(&self) -> Result<(), String> {
        let Cluster { n, crashes, .. } = self.cluster;
        let lone_zero = self.seed as usize % n;
        let inputs: Vec<Bit> = (0..n).map(|node| Bit::from(node != lone_zero)).collect();
        match self.id {
            "ben-or" => self.check_consensus(BenOr::new(inputs, (n as u8 - 1) / 2, Coin::Local)),
            "flood-set" => {
                let rounds = Rounds::new(FloodSet { inputs, rounds: crashes as u32 + 1 });
                self.check_consensus(Rounds { length: STEP * 5 / 4, ..rounds })
            }
            _ => {
                let detector = Detector::Heartbeats { interval: STEP, timeout: STEP * 5 / 2 };
                let (proposers, retry) = (Proposers::Leader(detector), STEP * 5..=STEP * 6);
                self.check_consensus(Paxos { proposers, retry, ..Paxos::new(inputs) })
            }
        }
    }

    /// Checks that all surviving processes decide the same value.
    fn check_consensus<M: Consensus>(&self, machine: M) -> Result<(), String> {
        let delay = if self.model.asynchrony {
            Delay::Exponential { floor: STEP / 10, mean: STEP * 3 }
        } else {
            Delay::Uniform(STEP / 10, STEP)
        };
        let mut setup = Setup::new(machine, self.cluster.n, self.seed, Network::uniform(delay));
        setup.inputs.clone_from(&self.inputs);
        let mut world = World::new(&setup, &mut ());
        world.run(&setup, STEP * 400, &mut ());
        let states = NodeSet::first(self.cluster.n).iter().filter_map(|node| world.state(node));
        let decisions: Vec<_> = states.map(M::decision).collect();
        if decisions.iter().all(|it| it.is_some() && *it == decisions[0]) {
            return Ok(());
        }
        Err(format!("seed {} decides {decisions:?} with {:?}", self.seed, self.cluster))
    }
}

fn keeps_promise(figure: &mut Figure, promise: Promise) -> bool {
    let metric =
        |figure: &Figure, id| figure.report().metrics.into_iter().find(|it| it.id == id).expect(id);
    match promise {
        // The faults may leave nothing that tests the property.
        Verdict(id) => figure.report().verdicts.iter().any(|it| it.id == id && it.holds_or_waits()),
        Unrefuted(id) => status(figure, id) != Violated,
        CausalOrder => metric(figure, "caused").note.starts_with("0 wrong,"),
        Progress(id) => {
            figure.seek(STORE_STEP * RECOVERY);
            let before = metric(figure, id).amount;
            // A median can return to an earlier value, so every later step is compared.
            let end = figure.end();
            let mut later = (RECOVERY..).map(|step| STORE_STEP * step).take_while(|at| *at <= end);
            let changed = later.any(|at| {
                figure.seek(at);
                metric(figure, id).amount != before
            });
            figure.seek(end);
            changed
        }
    }
}
