//! Configures the quorum register, and provides its menus, verdicts, metrics and tasks.

use super::ENTRY;
use super::draw::Picture;
use super::inversions::{self, Inversions};
use super::params::{Params, Settings, System, WriteBack};
use super::staleness::Staleness;
use super::system::{self, Found};
use crate::kit::cluster::{Asked, Clustered, Design, Known, Stage};
use check::analysis::measure::percentile;
use figure::reading::us;
use figure::{Action, Choice, Claim, Entry, Frame, Reading, Standing, Verdict};
use machine::{NodeId, NodeSet, Ratio, Time};
use params::Issue;
use protocols::store::client::Op;
use protocols::store::register::{self, Abd};
use scene::{Scene, Target};

/// That no read can miss a write.
pub const MEET: Claim = ("meet", "every read meets every write");

/// The quorums diagram.
#[derive(Default)]
pub struct Register {
    staleness: Staleness,
    search: Inversions,
}

/// The register of some settings.
fn register(set: &Settings, found: &Found) -> Abd {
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
        tolerates: if set.system == System::Masking && !set.signed {
            set.tolerated as u8
        } else {
            0
        },
        signed: set.system == System::Masking && set.signed,
        ..Abd::new(replicas)
    }
}

/// What is run.
pub fn design(params: &Params) -> Design<'_, Abd> {
    let (set, found) = (&params.set, params.told.found());
    Design {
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

impl Clustered for Register {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Abd;

    fn design(params: &Params) -> Design<'_, Abd> {
        design(params)
    }

    fn settle(params: &mut Params) -> Vec<Issue> {
        system::settle(params)
    }

    /// What is measured beside the run knows by itself what it is of.
    fn reset(&mut self) {}

    fn refine(&mut self, params: &Params, events: u32) -> bool {
        self.staleness.work(&params.set);
        self.search.work(params, events)
    }

    fn paste(params: &mut Params, text: &str) -> Result<String, String> {
        let said = params.told.paste(text)?;
        params.set.system = System::Own;
        system::settle(params);
        Ok(said)
    }

    fn draw(&mut self, stage: Stage<'_, Self>, frame: Frame, into: &mut Scene) {
        Picture { stage, staleness: &self.staleness }.draw(frame, into);
    }

    fn verdicts(&self, params: &Params, known: &Known<'_>) -> Vec<Verdict> {
        let mut verdicts = vec![meet(params.told.found()), known.linearizable(), known.answered()];
        verdicts.extend(known.invariants().map(|mut verdict| {
            let holds = verdict.standing == Standing::Holds;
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

    fn readout(&self, params: &Params, known: &Known<'_>) -> Vec<Reading> {
        let reads_of = |stale: bool| {
            let asked = known.asked().iter().filter(|asked| asked.answered_by(known.now));
            asked
                .filter(|it| matches!(it.op, Op::Read(_)) && (!stale || it.stale.is_some()))
                .count()
        };
        let stale = Reading::count("stale", "stale reads", reads_of(true) as u64);
        let (mut readout, more) = readings(params.told.found());
        readout.extend([
            stale.note(format!("of {}", reads_of(false))),
            Reading::count("inversions", "reads back in time", inversions::count(known)),
        ]);
        readout.extend(waits(params, known));
        readout.extend(more);
        readout.extend(self.staleness.readout(&params.set));
        readout.extend(self.search.readout());
        readout
    }

    fn tasks(&self, params: &Params, known: &Known<'_>) -> Vec<(&'static str, bool)> {
        let (set, found) = (&params.set, params.told.found());
        let all = NodeSet::first(set.replicas as usize);
        let asks = |one: NodeId| !found.reads.is_quorum(all.without(one));
        let asks_writer = set.single && asks(NodeId(0)) && !all.iter().all(asks);
        let meets = meet(found).standing == Standing::Holds;
        let reads = known.waits(|_, op| matches!(op, Op::Read(_))).len();
        let holds = reads > 5 && known.linearizable().standing == Standing::Holds;
        let believed = known
            .invariants()
            .any(|it| it.id == "nothing-forged" && it.standing == Standing::Violated);
        vec![
            ("miss", !meets && known.has_stale_read()),
            ("strict", set.write_back == WriteBack::Never && asks_writer && meets && holds),
            ("light", found.load[0] < 0.5 && meets && holds),
            ("forged", set.system == System::Masking && believed),
        ]
    }

    fn circled(&self, params: &Params, inside: NodeSet) -> Option<Action> {
        let own = params.set.system == System::Own;
        own.then(|| Action::Set(params.told.with(params.set.drawn, inside)))
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<Choice> {
        if !target.is_empty() {
            return Vec::new();
        }
        let mut choices: Vec<Choice> = inversions::choice(params).into_iter().collect();
        if params.set.system == System::Own && params.told.is_typed() {
            let clear = Action::Set("reads-of=&writes-of=".to_owned());
            choices.push(Choice::offered(clear, "Forget your quorums"));
        }
        choices
    }
}

/// How long operations took, beside the closed form: what they take from the same clients if none is in the way
/// of another.
fn waits(params: &Params, known: &Known<'_>) -> [Reading; 4] {
    let design = design(params);
    let forms = design.round_trips().into_iter().map(|(home, replicas)| {
        let (abd, replicas) = (&design.server, &replicas);
        let forms = [abd.read_latency(replicas, true), abd.write_latency(replicas)];
        forms.map(|form| form.map(|form| home + form))
    });
    let forms: Vec<[Option<Time>; 2]> = forms.collect();
    let form = |asked: &Asked, writes: bool| {
        forms[asked.id.client.index() - design.servers as usize][usize::from(writes)]
    };
    let middle = |id, label, times: &[Time]| {
        Reading::ms(id, label, percentile(times, Ratio::percent(50)).map(us)).decimals(1)
    };
    let (reads, writes) = (|_, op| matches!(op, Op::Read(_)), |_, op| matches!(op, Op::Write(..)));
    [
        middle("read", "reads, p50", &known.waits(reads)),
        middle("read-form", "expected for reads", &known.times(reads, |it| form(it, false))),
        middle("write", "writes, p50", &known.waits(writes)),
        middle("write-form", "expected for writes", &known.times(writes, |it| form(it, true))),
    ]
}

/// What the quorums give: the most important first, and the rest.
fn readings(found: &Found) -> (Vec<Reading>, [Reading; 4]) {
    let percent = |id, label, share: f64, decimals| {
        Reading::new(id, label, Some(100.0 * share)).decimals(decimals).unit("%")
    };
    let [reads, writes] = found.resilience;
    let shared = found.meeting.map_or(0, |meeting| meeting.shared().len());
    let first = vec![
        Reading::count("shared", "in common, at least", shared as u64),
        Reading::count("survives", "failures survived", reads.min(writes).into())
            .note(format!("reads {reads}, writes {writes}")),
        percent("load", "busiest replica's share", found.load[1], 1),
    ];
    let capacity = Some(1.0 / found.load[1]);
    let more = [
        percent("read-load", "busiest replica's share of reads", found.load[0], 1),
        Reading::new("capacity", "capacity, in replicas", capacity).decimals(2),
        percent("reads-up", "reads find a quorum", found.availability[0], 4),
        percent("writes-up", "writes find a quorum", found.availability[1], 4),
    ];
    (first, more)
}

/// Whether every read quorum meets every write quorum.
fn meet(found: &Found) -> Verdict {
    let id = MEET.0;
    let Some(meeting) = found.meeting else {
        let (label, why) = ("quorums meet".to_owned(), "They are too many to compare.".to_owned());
        return Verdict::new(id, label, Standing::Unknown, why);
    };
    let names =
        |set: NodeSet| set.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(" ");
    let (read, write) = (names(meeting.read), names(meeting.write));
    let shared = names(meeting.shared());
    let (label, standing, why) = if shared.is_empty() {
        let why = format!("A read that asks {read} misses a write that is stored at {write}.");
        ("a read can miss a write", Standing::Violated, why)
    } else {
        let why = format!(
            "Every read quorum has a replica in common with every write quorum: {read} and {write} share {shared}, and no two share fewer."
        );
        (MEET.1, Standing::Holds, why)
    };
    Verdict::new(id, label, standing, why)
}
