//! Two concurrent transactions that provoke an anomaly: their timing, their picture and their words.

mod finding;

use super::{Conclusion, Notes, Script, ScriptedRun, name, start};
use diagram_kit::parts::text;
use figure::sketch::{Fill, Look, Request, RequestResult, Sketch, Value};
use figure::{Cue, CueKind, Metric, RunTarget, Verdict};
pub use finding::LEVEL_CLAIMS;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::network;
use layers_shared::params::{Anomaly, IsolationChoice, Params};
use machine::{NodeId, Time};
use protocols::transaction::{
    Isolation, Items, Message, Note, Program, RESOLVER, State, Transactions, Version,
};
use scene::Color;
use sim::{Delay, Input, NodeNames, Setup};

/// The delay of the slow link that provokes a fractured read.
const SLOW_STEPS: u64 = 6;

fn level(params: &Params) -> Isolation {
    match params.isolation {
        IsolationChoice::ReadCommitted => Isolation::ReadCommitted,
        IsolationChoice::ReadAtomic => Isolation::ReadAtomic,
        IsolationChoice::Snapshot => Isolation::Snapshot,
        IsolationChoice::Serializable => Isolation::Serializable,
    }
}

fn store(params: &Params) -> Transactions {
    let isolation = level(params);
    // A reader starts just after the first shard has published its part of the write.
    let steps_to_publish = match isolation {
        Isolation::ReadCommitted => 1,
        Isolation::ReadAtomic => SLOW_STEPS + 2,
        _ => 5,
    };
    let (first, second, lag) = match params.anomaly {
        Anomaly::FracturedRead => (Program::WriteBoth, Program::ReadBoth, steps_to_publish),
        Anomaly::LostUpdate => (Program::Add(1), Program::Add(2), 2),
        Anomaly::WriteSkew => (Program::Claim(0), Program::Claim(1), 2),
    };
    let clients = vec![(STEP / 2, first), (STEP * (lag + 1), second)];
    Transactions { isolation, clients, think: STEP * 3, retry: STEP * (SLOW_STEPS + 2) }
}

/// Returns the numbers of servers and of all processes.
pub fn names(params: &Params) -> NodeNames {
    store(params).names()
}

/// Builds the run.
pub fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Box<dyn ScriptedRun> {
    let (NodeNames { servers, nodes }, mut network) = (names(params), network(params));
    if params.anomaly == Anomaly::FracturedRead {
        // The link that carries the write to the second shard is slow.
        let writer = if level(params) >= Isolation::Snapshot { RESOLVER.0 } else { servers };
        network.delays.push(Delay::Fixed(STEP * SLOW_STEPS));
        network.kinds =
            (0..nodes * nodes).map(|link| (link == writer * nodes + 1).into()).collect();
    }
    let mut setup = Setup::new(store(params), nodes.into(), params.seed, network);
    setup.colocated_with = (0..nodes).map(|node| NodeId(node % servers)).collect();
    start(params, setup, inputs, events)
}

/// Formats a key with its value. Unlike a store's empty register, the initial value is a number.
fn item(key: u8, value: u32) -> String {
    format!("{}={}", text::key(key), text::value(value))
}

/// Lists keys with their values.
fn listed(items: &Items) -> String {
    text::series(items.iter().map(|&(key, value)| item(key, value)).collect())
}

fn fill(version: Version) -> Fill {
    if version.number == 0 { Fill::Hollow } else { Fill::Solid }
}

impl Script for Transactions {
    fn names(&self) -> NodeNames {
        let servers = self.isolation.servers();
        NodeNames { servers, nodes: servers + self.clients.len() as u8 }
    }

    fn look(&self, node: NodeId, state: &State) -> Look {
        let role = |role: &str| Look { state: role.to_owned(), ..Look::default() };
        match state {
            State::Shard(shard) => {
                let text = item(node.0, shard.latest.value);
                Look { value: Value::new(text, fill(shard.latest)), ..Look::default() }
            }
            State::Sequencer(_) => role(tr!("sequencer")),
            State::Resolver(_) => role(tr!("resolver")),
            State::Client(_) => Look::default(),
        }
    }

    fn message(&self, msg: &Message) -> (Value, String) {
        let circle = |it: &Version, fill| (Value::new(text::value(it.value), fill), String::new());
        let words = |contents| (Value::default(), contents);
        match msg {
            Message::Value(it) | Message::Publish(it) => circle(it, fill(*it)),
            Message::Prepare(it) => circle(it, Fill::Pale),
            Message::Apply(..) if !Self::is_routine(msg) => {
                (Value::new("", Fill::Solid), String::new())
            }
            Message::Commit(_) | Message::Resolve(_) => (Value::new("", Fill::Pale), String::new()),
            Message::Resolved(_, Some(key)) => {
                words(tr!("{key} has changed", key = text::key(*key)))
            }
            Message::Resolved(_, None) => words(tr!("no conflict").to_owned()),
            _ => words(String::new()),
        }
    }

    fn label(msg: &Message) -> &'static str {
        match msg {
            Message::Prepare(_) => tr!("prepare"),
            Message::Fetch(_) => tr!("get prepared value"),
            _ => "",
        }
    }

    fn is_routine(msg: &Message) -> bool {
        match msg {
            Message::Apply(number, versions) => {
                versions.last().is_none_or(|it| it.number < *number)
            }
            _ => matches!(msg, Message::Begin | Message::ReadVersion(_)),
        }
    }

    /// A transaction has one bar for its reads, and one for its writes.
    fn add_requests(&self, notes: &Notes<Note>, sketch: &mut Sketch) {
        let anomaly = finding::violation(notes);
        for (index, (begun, node, note)) in notes.iter().enumerate() {
            let mut later = notes[index + 1..].iter().filter(|it| it.1 == *node);
            let (end, client) = (later.find(|it| !matches!(it.2, Note::Missed(_))), node.index());
            let (_, program) = self.clients[client - sketch.node_count()];
            let request = match note {
                Note::Began if program != Program::WriteBoth => tr!("reads").to_owned(),
                Note::Writing(items) => tr!("writes {items}", items = listed(items)),
                _ => continue,
            };
            let result = end.map(|(at, _, end)| {
                let (text, color) = match (note, end) {
                    (_, Note::Read(items)) => {
                        (tr!("reads {items}", items = listed(items)), Color::Ink)
                    }
                    (Note::Writing(items), Note::Committed) => {
                        let items = listed(items);
                        let text = match program {
                            Program::Add(amount) => tr!("adds {amount}, commits {items}"),
                            Program::WriteBoth | Program::ReadBoth | Program::Claim(_) => {
                                tr!("commits {items}")
                            }
                        };
                        (text, Color::Blue)
                    }
                    _ => (tr!("aborts").to_owned(), Color::Ink),
                };
                match anomaly.filter(|it| (it.at, it.client) == (*at, *node)) {
                    Some(it) => RequestResult { at: *at, text: it.label(&text), color: Color::Red },
                    None => RequestResult { at: *at, text, color },
                }
            });
            let actor = &mut sketch.actors[client];
            if let Some(it) = &result
                && actor.looks.iter().all(|(since, _)| *since <= it.at)
            {
                actor.show(
                    it.at,
                    Look { remark: Some((it.text.clone(), it.color)), ..Look::default() },
                );
            }
            let (target, server) =
                (RunTarget::Operation(sketch.requests.len()).into(), actor.home.unwrap_or(0));
            sketch.requests.push(Request {
                target,
                client,
                server,
                begun: *begun,
                text: request,
                result,
            });
        }
    }

    fn introduction(&self) -> String {
        match self.clients[0].1 {
            Program::Add(_) => tr!("One transaction adds 1 to x, and the other adds 2. Together they should add 3."),
            Program::Claim(_) => tr!("Only one of x and y may be set. Each client checks the other key before it sets its own."),
            Program::WriteBoth | Program::ReadBoth => tr!("One transaction writes x and y, and the other reads both keys."),
        }
        .to_owned()
    }

    fn cue(&self, at: Time, node: NodeId, note: &Note) -> Cue {
        let name = name(self.names(), node);
        let (kind, text) = match note {
            Note::Began => (CueKind::Start, tr!("{name} begins its transaction.")),
            Note::Missed(key) => {
                let key = text::key(*key);
                (
                    CueKind::ReadRepair,
                    tr!("{name} has seen only part of a transaction, and reads {key} again."),
                )
            }
            Note::Read(items) => {
                (CueKind::ReadResult, tr!("{name} reads {items}.", items = listed(items)))
            }
            Note::Writing(items) => {
                (CueKind::Write, tr!("{name} asks to commit {items}.", items = listed(items)))
            }
            Note::Committed => (CueKind::Commit, tr!("{name} commits.")),
            Note::Aborted(_) => (CueKind::Rejected, tr!("{name} aborts.")),
        };
        Cue::new(kind, at, text)
    }

    fn verdicts(&self, notes: &Notes<Note>) -> Vec<Verdict> {
        finding::verdicts(self, notes)
    }

    fn metrics(&self, notes: &Notes<Note>) -> Vec<Metric> {
        let count = |is_counted: fn(&Note) -> bool| {
            notes.iter().filter(|it| is_counted(&it.2)).count() as u64
        };
        let rounds = 1 + count(|it| matches!(it, Note::Missed(_))).min(1);
        let has_read = count(|it| matches!(it, Note::Read(_))) > 0;
        vec![
            Metric::count(
                "commits",
                tr!("committed transactions"),
                count(|it| *it == Note::Committed),
            ),
            Metric::count(
                "aborts",
                tr!("aborted transactions"),
                count(|it| matches!(it, Note::Aborted(_))),
            ),
            Metric::new("read-rounds", tr!("rounds of reads"), has_read.then_some(rounds as f64)),
        ]
    }

    fn conclusion(&self, notes: &Notes<Note>) -> Conclusion {
        finding::conclusion(self, notes)
    }
}
