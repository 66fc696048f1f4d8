//! Configures the quorum register, and provides its menus, verdicts, metrics and tasks.

use super::ENTRY;
use super::draw::Picture;
use super::inversions::{self, InversionSearch};
use super::params::{Params, QuorumKind, Settings, WriteBack};
use super::staleness::Staleness;
use super::system::{self, QuorumAnalysis};
use crate::kit::cluster::{
    ClientOperation, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext,
};
use check::analysis::statistics::percentile;
use figure::metric::us;
use figure::{Action, Claim, Entry, Frame, MenuItem, Metric, Verdict, VerdictStatus};
use machine::{NodeId, NodeSet, Ratio, Time};
use params::Warning;
use protocols::store::client::Op;
use protocols::store::register::{self, Abd};
use scene::{Scene, Target};

/// That no read can miss a write.
pub const MEET: Claim = ("meet", "read and write quorums overlap");

/// The quorums diagram.
#[derive(Default)]
pub struct Register {
    staleness: Staleness,
    search: InversionSearch,
}

/// The register of some settings.
fn register(set: &Settings, found: &QuorumAnalysis) -> Abd {
    let replicas = set.replicas as u8;
    Abd {
        reads: found.reads.clone(),
        writes: found.writes.clone(),
        writer: set.single.then_some(NodeId(0)),
        write_back: match set.write_back {
            WriteBack::Never => register::WriteBack::Never,
            WriteBack::Needed => register::WriteBack::Unstored,
            WriteBack::Always => register::WriteBack::Always,
        },
        // The last ones, which no client is at home at where there are enough others.
        liars: (replicas - set.liars as u8..replicas).map(NodeId).collect(),
        tolerates: if set.system == QuorumKind::Masking && !set.signed {
            set.tolerated as u8
        } else {
            0
        },
        signed: set.system == QuorumKind::Masking && set.signed,
        ..Abd::new(replicas)
    }
}

/// What is run.
pub fn design(params: &Params) -> ClusterConfig<'_, Abd> {
    let (set, found) = (&params.set, params.told.found());
    ClusterConfig {
        server: register(set, found),
        servers: set.replicas,
        network: found.sites.as_ref().map_or(&set.network as _, |sites| sites as _),
        faults: &set.faults,
        clients: &set.clients,
        clocks: Vec::new(),
        begin: Time::ZERO,
        length: set.length,
        seed: set.seed,
    }
}

impl ClusterDiagram for Register {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Abd;

    fn config(params: &Params) -> ClusterConfig<'_, Abd> {
        design(params)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        system::settle(params)
    }

    /// What is measured beside the run knows by itself what it is of.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.staleness.work(&params.set);
        self.search.work(params, events)
    }

    fn paste_samples(params: &mut Params, text: &str) -> Result<String, String> {
        let said = params.told.paste(text)?;
        params.set.system = QuorumKind::Own;
        system::settle(params);
        Ok(said)
    }

    fn draw(&mut self, stage: DrawContext<'_, Self>, frame: Frame, into: &mut Scene) {
        Picture { stage, staleness: &self.staleness }.draw(frame, into);
    }

    fn verdicts(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Verdict> {
        let mut verdicts =
            vec![meet(params.told.found()), known.linearizability(), known.availability()];
        verdicts.extend(known.invariants().map(|mut verdict| {
            let holds = verdict.standing == VerdictStatus::Holds;
            verdict.label = match (verdict.id, holds) {
                ("nothing-forged", true) => "no lie believed",
                ("nothing-forged", false) => "a lie is believed",
                (_, true) => "what is returned is stored",
                (_, false) => "returned, and not stored",
            }
            .to_owned();
            verdict
        }));
        verdicts
    }

    fn metrics(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Metric> {
        let reads_of = |stale: bool| {
            let asked = known.operations().iter().filter(|asked| asked.answered_by(known.now));
            asked
                .filter(|it| matches!(it.op, Op::Read(_)) && (!stale || it.stale.is_some()))
                .count()
        };
        let stale = Metric::count("stale", "stale reads", reads_of(true) as u64);
        let (mut readout, more) = readings(params.told.found());
        readout.extend([
            stale.note(format!("of {}", reads_of(false))),
            Metric::count("inversions", "reads back in time", inversions::count(known)),
        ]);
        readout.extend(waits(params, known));
        readout.extend(more);
        readout.extend(self.staleness.readout(&params.set));
        readout.extend(self.search.readout());
        readout
    }

    fn tasks(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let (set, found) = (&params.set, params.told.found());
        let all = NodeSet::first(set.replicas as usize);
        let asks = |one: NodeId| !found.reads.is_quorum(all.without(one));
        let asks_writer = set.single && asks(NodeId(0)) && !all.iter().all(asks);
        let meets = meet(found).standing == VerdictStatus::Holds;
        let reads = known.latencies(|_, op| matches!(op, Op::Read(_))).len();
        let holds = reads > 5 && known.linearizability().standing == VerdictStatus::Holds;
        let believed = known
            .invariants()
            .any(|it| it.id == "nothing-forged" && it.standing == VerdictStatus::Violated);
        vec![
            ("miss", !meets && known.has_stale_read()),
            ("strict", set.write_back == WriteBack::Never && asks_writer && meets && holds),
            ("light", found.load[0] < 0.5 && meets && holds),
            ("forged", set.system == QuorumKind::Masking && believed),
        ]
    }

    fn loop_action(&self, params: &Params, inside: NodeSet) -> Option<Action> {
        let own = params.set.system == QuorumKind::Own;
        own.then(|| Action::Set(params.told.with(params.set.drawn, inside)))
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        if !target.is_empty() {
            return Vec::new();
        }
        let mut choices: Vec<MenuItem> = inversions::choice(params).into_iter().collect();
        if params.set.system == QuorumKind::Own && params.told.is_typed() {
            let clear = Action::Set("reads-of=&writes-of=".to_owned());
            choices.push(MenuItem::in_menu(clear, "Forget your quorums"));
        }
        choices
    }
}

/// How long operations took, beside the closed form: what they take from the same clients if none is in the way
/// of another.
fn waits(params: &Params, known: &ClusterReport<'_>) -> [Metric; 4] {
    let design = design(params);
    let forms = design.round_trips().into_iter().map(|(home, replicas)| {
        let (abd, replicas) = (&design.server, &replicas);
        let forms = [abd.read_latency(replicas, true), abd.write_latency(replicas)];
        forms.map(|form| form.map(|form| home + form))
    });
    let forms: Vec<[Option<Time>; 2]> = forms.collect();
    let form = |asked: &ClientOperation, writes: bool| {
        forms[asked.id.client.index() - design.servers as usize][usize::from(writes)]
    };
    let middle = |id, label, times: &[Time]| {
        Metric::ms(id, label, percentile(times, Ratio::percent(50)).map(us)).decimals(1)
    };
    let (reads, writes) = (|_, op| matches!(op, Op::Read(_)), |_, op| matches!(op, Op::Write(..)));
    [
        middle("read", "reads, p50", &known.latencies(reads)),
        middle("read-form", "expected for reads", &known.durations(reads, |it| form(it, false))),
        middle("write", "writes, p50", &known.latencies(writes)),
        middle("write-form", "expected for writes", &known.durations(writes, |it| form(it, true))),
    ]
}

/// What the quorums give: the most important first, and the rest.
fn readings(found: &QuorumAnalysis) -> (Vec<Metric>, [Metric; 4]) {
    let percent = |id, label, share: f64, decimals| {
        Metric::new(id, label, Some(100.0 * share)).decimals(decimals).unit("%")
    };
    let [reads, writes] = found.resilience;
    let shared = found.meeting.map_or(0, |meeting| meeting.intersection().len());
    let first = vec![
        Metric::count("shared", "in common, at least", shared as u64),
        Metric::count("survives", "failures survived", reads.min(writes).into())
            .note(format!("reads {reads}, writes {writes}")),
        percent("load", "busiest replica's share", found.load[1], 1),
    ];
    let capacity = Some(1.0 / found.load[1]);
    let more = [
        percent("read-load", "busiest replica's share of reads", found.load[0], 1),
        Metric::new("capacity", "capacity, in replicas", capacity).decimals(2),
        percent("reads-up", "reads find a quorum", found.availability[0], 4),
        percent("writes-up", "writes find a quorum", found.availability[1], 4),
    ];
    (first, more)
}

/// Whether every read quorum meets every write quorum.
fn meet(found: &QuorumAnalysis) -> Verdict {
    let id = MEET.0;
    let Some(meeting) = found.meeting else {
        let (label, why) = (MEET.1.to_owned(), "They are too many to compare.".to_owned());
        return Verdict::new(id, label, VerdictStatus::Unknown, why);
    };
    let names =
        |set: NodeSet| set.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(" ");
    let (read, write) = (names(meeting.read), names(meeting.write));
    let shared = names(meeting.intersection());
    let (label, standing, why) = if shared.is_empty() {
        let why = format!("A read that asks {read} misses a write that is stored at {write}.");
        ("a read can miss a write", VerdictStatus::Violated, why)
    } else {
        let why = format!(
            "Every read quorum has a replica in common with every write quorum: {read} and {write} share {shared}, and no two share fewer."
        );
        (MEET.1, VerdictStatus::Holds, why)
    };
    Verdict::new(id, label, standing, why)
}
