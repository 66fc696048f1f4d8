//! Checks the comparison of two runs for an observer against the runs' traces, which it never reads.

use crate::helpers::{assert_none, run, selected};
use figure::knowledge::{Incomparable, InputKind};
use figure::{Figure, TraceEvent, TraceKind, second_link};
use machine::Time;
use params::Kind;
use sim::Rng;
use std::collections::{BTreeMap, BTreeSet};

/// Short runs of each protocol, most of them with fixed delays.
const LINKS: &[&str] = &[
    "cap?mode=ap&n=3&r=1&w=1&sync=0&part=none&jitter=0&len=1s&pace=manual&values=ordered&ev=ic1-1@0.1,ic2-1@0.3,ic3-0@0.5",
    "cap?mode=cp&n=3&part=none&jitter=0&len=1s&pace=manual&ev=ic1-1@0.5,ic2-0@0.7",
    "cap?mode=ap&n=4&part=none&jitter=0&len=1s&clients=2",
    "quorums?pace=manual&values=ordered&jitter=0&len=1s&ev=ic1-1@0.05,ic2-1@0.3,ic3-0@0.6",
    "quorums?system=masking&liars=1&pace=manual&jitter=0&len=1s&ev=ic1-1@0.05,ic2-0@0.3",
    "pacelc?store=timeline&n=3&part=none&pace=manual&jitter=0&len=2s&ev=ic1-1@0.6,ic2-0@0.9",
    "pacelc?store=spanner&n=3&part=none&pace=manual&jitter=0&len=2s&ev=ic1-1@0.6,ic2-0@0.9",
    "pacelc?store=wall-clock&n=3&part=none&pace=manual&jitter=0&len=2s&ev=ic1-1@0.6,ic2-0@0.9",
    "pacelc?store=kafka&n=3&part=none&pace=manual&jitter=0&len=2s&ev=ic1-1@0.6,ic2-0@0.9",
    "guardian?guard=commit-wait&on=on&n=3&pace=manual&jitter=0&len=1s&ev=ic1-1@0.5,ic2-0@0.7",
    "guardian?guard=fencing&n=3&pace=manual&jitter=0&len=1s&ev=ic1-1@0.5,ic2-0@0.7",
    "evidence?check=storage&clock=monotonic&n=3&pace=manual&jitter=0&len=1s&ev=ic1-1@0.5,ic2-0@0.7",
    "evidence?check=leader&n=3&pace=manual&jitter=0&len=1s&ev=ic1-1@0.5,ic2-0@0.7",
    "guardian?guard=pbft&n=4&jitter=0&len=1s",
    "modes?n=3&part=none&pace=manual&jitter=0&len=1s&ev=ic1-1@0.5,pC@0.6,ic3-0@0.9",
    "modes?mode=ap&n=3&part=none&pace=manual&jitter=0&len=1s&ev=ic1-1@0.5,pC@0.6,ic3-0@0.9",
    "partitions?nodes=2&det=fixed&hb=200ms&p99=5ms&at=0.5s&len=2s",
    "partitions?n=3&raft=on&hbto=ring&hb=300ms&p99=5ms&at=0.8s&len=2s",
    "flp-triangle?len=300ms",
    "flp-triangle?det=off&spread=0&len=300ms",
    "flp-triangle?async=off&spread=0&len=600ms",
    "flp-triangle?async=off&time=always&spread=0&len=300ms",
    "flp-triangle?crash=off&spread=0&len=200ms",
    "flp-triangle?safe=off&spread=0&len=200ms",
    "flp-triangle?paxos=duel&len=400ms",
    "layers?show=pbft&len=20",
    "layers?show=hotstuff&len=20",
    "layers?show=bracha&len=10",
    "layers?show=coin&len=10",
    "layers?show=rabin&len=10",
    "layers?show=cachin&len=10",
    "layers?show=oral&generals=4&len=10",
    "layers?show=signed&generals=4&len=10",
    "layers?show=local&len=10",
    "layers?show=flood&len=10",
    "layers?show=chain&len=20",
    "layers?show=close&len=10",
    "layers?show=gossip&len=10",
    "layers?show=data&type=register&len=10",
    "layers?show=bank&len=10",
    "layers?show=commit&len=20",
    "bivalence?player=chance&len=8",
    "bivalence?player=chance&coin=local&len=12",
    "bivalence?player=chance&protocol=wait-one&len=6",
];

/// A computed run with its trace.
struct Traced {
    link: String,
    figure: Figure,
    events: Vec<TraceEvent>,
}

impl Traced {
    fn new(link: &str) -> Self {
        let (figure, mut events) = (run(link), Vec::new());
        figure.trace(&mut |event| events.push(event.clone()));
        Self { link: link.to_owned(), figure, events }
    }

    fn with(&self, key: &str, value: &str) -> Self {
        Self::new(&second_link(&self.link, &format!("&{key}={value}")))
    }

    fn nodes(&self) -> BTreeSet<&str> {
        self.events.iter().filter_map(|event| event.process.as_deref()).collect()
    }

    fn until(&self, until: Time) -> impl Iterator<Item = &TraceEvent> {
        self.events.iter().filter(move |event| event.at <= until)
    }

    fn at_node(&self, node: &str, until: Time) -> impl Iterator<Item = &TraceEvent> {
        self.until(until).filter(move |event| event.process.as_deref() == Some(node))
    }

    /// Returns the messages that a node sends, and its answers, decisions and suspicions.
    fn outputs(&self, node: &str, until: Time) -> Vec<String> {
        use TraceKind::{Client, Sent, Server, Suspected, Trusted};
        let output = |event: &TraceEvent| match event.kind {
            Sent => Some(format!("to {}: {}", event.message.as_ref()?.to, event.body()?)),
            // The text of a delivery describes the whole system, but its facts are the receiver's.
            _ if self.figure.entry().id == "bivalence" => {
                event.details.first().map(|_| format!("{:?}", event.details))
            }
            // The trace numbers the operations of all clients together.
            Client => event.text.split(" (operation").next().map(str::to_owned),
            Server | Suspected | Trusted => Some(event.text.clone()),
            _ => None,
        };
        let mut events: Vec<_> = self.at_node(node, until).collect();
        // A message that the network duplicates appears twice in a row.
        if self.figure.param_value("dup").is_some_and(|share| share != "0%") {
            events.dedup_by(|a, b| a.kind == Sent && a.at == b.at && output(a) == output(b));
        }
        events.into_iter().filter_map(output).collect()
    }

    /// Returns the inputs that the trace shows. It does not show when a paused node reads them.
    fn inputs(&self, node: &str, until: Time) -> Option<Vec<String>> {
        let sent = self.events.iter().filter(|event| event.kind == TraceKind::Sent);
        let bodies: BTreeMap<_, _> =
            sent.filter_map(|it| Some((it.message.as_ref()?.id, it.body()))).collect();
        let mut inputs = Vec::new();
        for event in self.at_node(node, until) {
            match (event.kind, &event.message) {
                (TraceKind::Pause, _) => return None,
                (TraceKind::Arrived, Some(it)) => {
                    inputs.push(format!("{} {:?}", it.from, bodies.get(&it.id)));
                }
                (TraceKind::Timeout | TraceKind::Crash | TraceKind::Restart, _) => {
                    inputs.push(format!("{:?}", event.kind));
                }
                _ => {}
            }
        }
        Some(inputs)
    }

    /// Returns the run with one more fault, or with another schedule if it takes no faults.
    fn disturbed(&self, rng: &mut Rng) -> Self {
        if self.figure.entry().id == "bivalence" {
            return self.with("seed", &rng.below(1_000).to_string());
        }
        let event = &self.events[rng.below(self.events.len() as u32) as usize];
        let (at, later) = (event.at, event.at + self.figure.end() / 10);
        let node = event.process.as_deref().filter(|name| name.len() == 1).unwrap_or("B");
        let fault = match (rng.below(8), &event.message) {
            (0, Some(message)) => format!("d{}@{at}", message.id),
            (1, Some(message)) => format!("l{}-30@{at}", message.id),
            (2, _) => format!("x{node}@{at},r{node}@{later}"),
            (3, _) => format!("x{node}@{at},w{node}@{later}"),
            (4, _) => format!("z{node}@{at},a{node}@{later}"),
            (5, _) => format!("g{node}-80@{at}"),
            (6, _) => format!("p{node}@{at}"),
            _ => format!("x{node}@{at}"),
        };
        let script =
            self.figure.interventions().into_iter().map(|it| format!("{}@{}", it.code, it.at));
        self.with("ev", &script.chain([fault]).collect::<Vec<_>>().join(","))
    }
}

/// Keeps a message only if the other run has one with the same receiver, kind and round, whatever its
/// value. The trace of `bivalence` omits a message that its receiver can no longer use.
fn keep_shared_messages(outputs: &mut Vec<String>, others: &[String]) {
    let header = |text: &str| text.split([',', '=']).next().map(str::to_owned);
    outputs.retain(|it| {
        !it.starts_with("to ") || others.iter().any(|other| header(other) == header(it))
    });
}

/// Checks each node for as long as the runs compare equal for it. Returns true if some node has
/// received and sent something by then, although the runs already differ.
fn check(first: &Traced, second: &Traced, problems: &mut Vec<String>) -> bool {
    let (runs, mut is_witness) = ([first, second], false);
    for node in first.nodes() {
        let observe = |until| first.figure.observe(&second.figure, node, Some(until));
        let mut until = first.figure.recorded_until().min(second.figure.recorded_until());
        let Ok(mut observation) = observe(until) else { continue };
        while let Some(difference) = observation.difference.as_ref().filter(|it| it.at > Time::ZERO)
        {
            until = difference.at - Time::us(1);
            observation = observe(until).expect("a shorter record");
        }
        if observation.difference.is_some() {
            continue;
        }
        let [mut outputs, mut other_outputs] = runs.map(|run| run.outputs(node, until));
        if first.figure.entry().id == "bivalence" {
            keep_shared_messages(&mut outputs, &other_outputs);
            keep_shared_messages(&mut other_outputs, &outputs);
        }
        let [events, other_events] = runs.map(|run| run.until(until).map(|it| &it.text));
        is_witness |= !observation.is_empty() && !outputs.is_empty() && events.ne(other_events);
        let inputs = first.inputs(node, until).zip(second.inputs(node, until));
        for (a, b) in inputs.into_iter().chain([(outputs, other_outputs)]).filter(|(a, b)| a != b) {
            let index = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
            let (a, b) = (a.get(index), b.get(index));
            problems.push(format!(
                "{}: equal for {node} up to {until}, but {a:?} became {b:?}",
                second.link
            ));
        }
    }
    is_witness
}

fn runs_of(diagram: &str) -> Vec<Traced> {
    let links = LINKS.iter().filter(|link| link.split('?').next() == Some(diagram));
    links.map(|link| Traced::new(link)).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_observer_acts_the_same_in_runs_that_compare_equal() {
    let mut problems = Vec::new();
    for entry in selected().into_iter().filter(|entry| entry.sketcher.is_some()) {
        let (runs, mut rng) = (runs_of(entry.id), Rng::new(entry.number.into()));
        let mut witnesses = BTreeSet::new();
        for first in runs.iter().cycle().take(90 + sampling::scaled::<usize>(300)) {
            let second = first.disturbed(&mut rng);
            if check(first, &second, &mut problems) {
                witnesses.insert(second.link);
            }
        }
        println!("{}: {} pairs differ but compare equal", entry.id, witnesses.len());
        if witnesses.len() < 20 {
            problems.push(format!("{}: only {} pairs", entry.id, witnesses.len()));
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_changed_parameter_is_refused_or_reported_or_leaves_the_outputs_the_same() {
    let mut problems = Vec::new();
    for first in selected().into_iter().flat_map(|entry| runs_of(entry.id)) {
        for spec in first.figure.entry().specs {
            let Some(text) = first.figure.param_value(spec.id) else { continue };
            let present = spec.parse(&text, 0).0;
            let values: BTreeSet<u64> = match spec.kind {
                Kind::Choice { .. } => (spec.min..=spec.max).collect(),
                _ if present == 0 => [(spec.max / 10).max(1)].into(),
                _ => [present / 2, present + present.div_ceil(4)].into(),
            };
            for value in values.range(spec.min..=spec.max).filter(|value| **value != present) {
                check(&first, &first.with(spec.id, &spec.text(*value)), &mut problems);
            }
        }
    }
    assert_none(&problems);
}

const STORE: &str = "cap?mode=ap&n=3&r=1&w=1&sync=0&sloppy=off&part=none&jitter=0&len=1s&pace=manual&values=ordered";
const DETECTOR: &str = "partitions?nodes=2&p99=5ms&loss=0&len=1s";

/// Returns the kind of the second run's input at the first difference.
fn difference(link: &str, changes: [&str; 2], node: &str) -> Option<InputKind> {
    let [first, second] = changes.map(|change| run(&second_link(link, change)));
    let observation = first.observe(&second, node, None).expect(link);
    let index = observation.difference?.index;
    let [first, second] = observation.records.each_ref().map(|record| record.inputs.get(index));
    assert_ne!(first.map(|it| &it.text), second.map(|it| &it.text), "{changes:?}");
    Some(second.expect("an input").kind)
}

/// A unit test of the recorder covers clock readings.
#[test]
fn a_change_to_each_kind_of_input_is_reported() {
    use InputKind::{Choice, Crash, Message, Request, Restart, Start, Timeout};
    let wiped = ["&ev=ic1-1@0.1,xB@0.4,rB@0.5", "&ev=ic1-1@0.1,xB@0.4,wB@0.5"];
    for (link, changes, node, kind) in [
        ("bivalence?len=2", ["&inputs=110", "&inputs=010"], "p1", Start),
        (STORE, ["&ev=ic1-0@0.1", "&ev=ic1-1@0.1"], "c1", Request),
        (STORE, ["&ev=ic1-0@0.1", "&ev=ic1-1@0.1"], "A", Message),
        // Only the sender differs.
        ("layers?show=commit", ["&ev=xB@0.5", "&ev=xC@0.5"], "A", Message),
        // The sketch hides the heartbeats towards B.
        (DETECTOR, ["&ev=xA@0.5", "&ev="], "B", Message),
        (DETECTOR, ["&ev=xA@0", "&ev=xA@0,gB-120@0.5"], "B", Timeout),
        (DETECTOR, ["&seed=1", "&seed=2"], "B", Choice),
        // The value that a client writes depends on the other clients' earlier writes.
        (STORE, ["&ev=ic2-1@0.3", "&ev=ic1-1@0.1,ic2-1@0.3"], "c2", Choice),
        (DETECTOR, ["&ev=", "&ev=xB@0.5"], "B", Crash),
        (STORE, wiped, "B", Restart),
    ] {
        assert_eq!(difference(link, changes, node), Some(kind), "{link} {changes:?}");
    }
}

#[test]
fn time_message_ids_and_unread_messages_do_not_count() {
    let register = "quorums?pace=manual&jitter=0&len=1s";
    for (link, changes) in [
        (register, ["&ev=ic1-1@0.1", "&ev=ic1-1@0.2"]),
        (register, ["&ev=ic1-1@0.1", "&ev=xE@0,ic1-1@0.1"]),
        (DETECTOR, ["&ev=zB@0.5", "&ev=zB@0.5,xA@0.6"]),
    ] {
        assert_eq!(difference(link, changes, "B"), None, "{changes:?}");
    }
}

#[test]
fn a_record_that_reaches_its_limit_gives_no_result() {
    let figure = run("partitions?nodes=2&hb=10ms&len=65s");
    assert!(matches!(figure.observe(&figure, "B", None), Err(Incomparable::TooLong(_))));
}
