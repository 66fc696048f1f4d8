//! The run as a sketch: the heartbeats towards the monitoring node, and that node's opinion of the
//! monitored node.

use super::cluster::{Cluster, Msg};
use super::ground_truth::LinkState;
use super::params::Params;
use super::report::ReportInput;
use super::text;
use consistency::analysis::quality::is_suspected_at;
use diagram_kit::parts::menu::process_named;
use diagram_kit::sketch::{Labels, Replay};
use figure::knowledge::{Incomparable, InputKind, Knowledge, Typed};
use figure::sketch::{Cuts, Fill, Look, Sketch, Value};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::detector::estimate::Method;
use protocols::detector::monitor;
use scene::Color;
use sim::{InFlightMessage, Intervention, MsgId, Setup, SimEvent, World};
use std::cell::RefCell;
use std::collections::VecDeque;

/// The number of heartbeats that a repeating sketch shows before a fault, or after a harmless one.
const CONTEXT_BEATS: u64 = 3;

/// Records the run as a sketch.
pub fn sketch(input: &ReportInput<'_>, setup: &Setup<Cluster>) -> Sketch {
    let params = input.params;
    let replay = Replay { setup, names: params.names(), until: input.now };
    let sketch = replay.sketch(&mut Heartbeats::towards(params.pair().0, params));
    let (start, outcome) = repeated_span(input, setup);
    // A late heartbeat arrives in the end, but the node has had to decide without it.
    Sketch {
        ignores_later_difference: true,
        cuts: cuts(input, &sketch),
        start,
        outcome: Some(outcome),
        ..sketch
    }
}

/// Records the inputs of the node with the id `name`.
pub fn knowledge(
    input: &ReportInput<'_>,
    setup: &Setup<Cluster>,
    name: &str,
) -> Result<Knowledge, Incomparable> {
    let (params, names) = (input.params, input.params.names());
    let node = process_named(names, &name.to_ascii_uppercase());
    let node = node.ok_or_else(|| Incomparable::UnknownNode(name.to_owned()))?;
    // All detectors run, but only the selected one gives the node's answers.
    let program = (params.detectors(), params.method(), params.raft.then(|| params.raft()));
    let replay = Replay { setup, names, until: input.now };
    let mut record =
        replay.knowledge(name, Typed::new(program), &mut Heartbeats::towards(node, params))?;
    // In this diagram, "timeout" means a suspicion, and not each tick of the detectors' timer.
    // A tick only tells the node that time has passed without a message.
    for tick in record.inputs.iter_mut().filter(|input| input.kind == InputKind::Timeout) {
        tick.text = tr!("no message").into();
    }
    Ok(record)
}

/// Returns a time shortly before the first fault, and the time at which the monitoring node has
/// reacted to the last fault or repair.
fn repeated_span(input: &ReportInput<'_>, setup: &Setup<Cluster>) -> (Time, Time) {
    use Intervention::{Heal, HealLink, Release, Restart, Resume};
    let &ReportInput { params, record, now: end, .. } = input;
    let is_fault = |it: &Intervention| {
        !matches!(it, Heal | HealLink(..) | Release(..) | Restart { .. } | Resume(_))
    };
    let scheduled =
        setup.plan.iter().map(|it| it.at).chain(params.has_fault().then_some(params.fault_start));
    let manual = setup.inputs.iter().map(|it| (it.at, is_fault(&it.intervention)));
    let changes = scheduled.map(|at| (at, true)).chain(manual).filter(|(at, _)| *at < end);
    let (first, _) = changes.clone().min().unwrap_or_default();
    let (last, expects_suspicion) = changes.max().unwrap_or((Time::ZERO, true));
    // By this time, the change has affected a heartbeat.
    let due = last + params.heartbeat + params.p50;
    let outputs = record.outputs(params.pair(), params.method(), end);
    let mut times =
        [due].into_iter().chain(outputs.iter().map(|(at, _)| *at).filter(|at| *at > due));
    let context = params.heartbeat * CONTEXT_BEATS;
    let outcome = match times.find(|at| is_suspected_at(&outputs, *at) == expects_suspicion) {
        Some(reaction) => reaction,
        None if record.down_at(end).contains(params.pair().1) => end,
        None => due + params.extra_delay + context,
    };
    (first.saturating_sub(context), outcome.min(end))
}

/// Returns the links that lose every message, whether the reader or the scheduled fault cut them.
fn cuts(input: &ReportInput<'_>, sketch: &Sketch) -> Vec<(Time, Cuts)> {
    let mut times: Vec<Time> = sketch.cuts.iter().map(|(at, _)| *at).collect();
    for window in &input.truth.network.fault_windows {
        let length = window.span.end - window.span.start;
        let (period, faulty) = window.flaps.unwrap_or((length, length));
        let starts =
            (0..=length.as_us() / period.as_us()).map(|index| window.span.start + period * index);
        times.extend(starts.flat_map(|at| [at, (at + faulty).min(window.span.end)]));
    }
    times.retain(|at| *at <= sketch.end);
    machine::sort(&mut times);
    let nodes = NodeSet::first(sketch.node_count());
    let dead_links = |at| {
        let links = nodes.iter().flat_map(|from| nodes.iter().map(move |to| (from, to)));
        let dead = links.filter(|link| input.truth.link_state(*link, at) == LinkState::Dead);
        (at, dead.map(|(from, to)| (from.index(), to.index())).collect())
    };
    times.into_iter().map(dead_links).collect()
}

/// Numbers the heartbeats that each node sends to one receiver. The messages carry no numbers.
struct Heartbeats<'a> {
    params: &'a Params,
    receiver: NodeId,
    /// The ids of each sender's heartbeats, in increasing order.
    sent: Vec<Vec<MsgId>>,
    /// The numbers of the heartbeats that have arrived. A paused receiver reads them later.
    unread: RefCell<VecDeque<usize>>,
}

impl<'a> Heartbeats<'a> {
    fn towards(receiver: NodeId, params: &'a Params) -> Self {
        let sent = vec![Vec::new(); params.nodes() as usize];
        Self { params, receiver, sent, unread: RefCell::default() }
    }

    fn number(&self, message: &InFlightMessage<Msg>) -> Option<usize> {
        Some(self.sent[message.from.index()].binary_search(&message.id).ok()? + 1)
    }
}

fn is_heartbeat(message: &Msg) -> bool {
    matches!(message, Msg::Detector(monitor::Msg::Alive(_)))
}

impl Labels<Cluster> for Heartbeats<'_> {
    fn on_event(&mut self, _at: Time, event: &SimEvent<'_, Cluster>) {
        match *event {
            SimEvent::Sent(it) if it.to == self.receiver && is_heartbeat(&it.msg) => {
                self.sent[it.from.index()].push(it.id);
            }
            SimEvent::Arrived(it) => self.unread.borrow_mut().extend(self.number(it)),
            SimEvent::Crashed(node) if node == self.receiver => self.unread.get_mut().clear(),
            _ => {}
        }
    }

    fn look(&self, world: &World<Cluster>, node: NodeId) -> Look {
        let (by, of) = self.params.pair();
        let (word, remark) = match world.state(node) {
            Some(_) if node == of => (tr!("alive"), None),
            Some(state) if node == by => {
                let suspects = state.detectors.suspected(self.params.method()).contains(of);
                let (is_up, of) = (world.state(of).is_some(), text::id(of));
                let remark = match (suspects, is_up) {
                    (true, true) => (tr!("wrongly suspects {of}"), Color::Red),
                    (true, false) => (tr!("rightly suspects {of}"), Color::Ink),
                    (false, true) => (tr!("trusts {of}"), Color::Muted),
                    (false, false) => (tr!("still trusts {of}"), Color::Muted),
                };
                (if suspects { tr!("timed out") } else { "" }, Some(remark))
            }
            _ => ("", None),
        };
        Look { value: Value::new(word, Fill::Hollow), remark, ..Look::default() }
    }

    fn value(&self, message: &InFlightMessage<Msg>) -> Option<Value> {
        if self.params.method() == Method::Swim {
            // SWIM ignores heartbeats. Its evidence is the answer to a probe.
            let is_swim = matches!(message.msg, Msg::Detector(monitor::Msg::Swim(_)));
            return (is_swim && [message.from, message.to].contains(&self.receiver))
                .then(Value::default);
        }
        let number = self.number(message)?;
        let is_monitored = message.from == self.params.pair().1;
        Some(if is_monitored {
            Value::new(number.to_string(), Fill::Hollow)
        } else {
            Value::default()
        })
    }

    fn label(&self, message: &InFlightMessage<Msg>) -> String {
        let params = self.params;
        let deadline = message.sent + params.p99.max(params.p50) + params.heartbeat / 2;
        let is_late = message.from == params.pair().1 && message.due > deadline;
        if is_late { tr!("late").into() } else { String::new() }
    }

    fn contents(&self, message: &InFlightMessage<Msg>) -> String {
        match self.number(message) {
            Some(number) if message.from == self.params.pair().1 => tr!("heartbeat {number}"),
            Some(_) => tr!("heartbeat").to_owned(),
            None => text::message(&message.msg),
        }
    }

    fn inbox_text(&self, from: NodeId, message: &Msg) -> String {
        let from = text::id(from);
        match is_heartbeat(message).then(|| self.unread.borrow_mut().pop_front()).flatten() {
            Some(number) if self.params.nodes() == 2 => tr!("heartbeat {number}"),
            Some(number) => tr!("heartbeat {number}, from {from}"),
            None => {
                tr!("{contents}, from {sender}", sender = from, contents = text::message(message))
            }
        }
    }
}
