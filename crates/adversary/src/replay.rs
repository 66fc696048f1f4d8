//! Replays a run step by step, and records what the page shows: sentences, states and arrows.
//!
//! A *script* is a reader's protocol, and a *run* is a list of the adversary's steps. A *line* is a
//! line number in the script. An [`Origin`] identifies a message by the step that sent it.

use crate::execution::Execution;
use crate::explanation;
use crate::link::ScriptLink;
use crate::nodes::node_name;
use crate::protocol::{Input, Protocol, Transition};
use crate::script::{Effect, Meter, ScriptError};
use crate::stall::Stall;
use crate::step::{Origin, Step};
use crate::world::{Event, Violation, World};
use challenges::{Challenge, Goal, NODES_MAX};
use i18n::tr;
use serde::Serialize;

/// The system after one step of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Moment {
    /// The step, in one or two sentences.
    pub sentence: String,
    /// The lines of the script that have acted in the step.
    pub lines: Vec<u32>,
    /// The state of each node.
    pub states: Vec<String>,
    /// The messages in flight and the running timers.
    pub pending: Vec<String>,
}

/// A message between two nodes.
pub(crate) struct Arrow {
    pub origin: Origin,
    pub from: u8,
    pub to: u8,
    pub label: String,
    pub delivery: Delivery,
}

/// The outcome of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Delivery {
    InFlight,
    Arrived { step: u16 },
    Lost { step: u16 },
}

/// A run that breaks a script.
pub struct Replay {
    /// The script and the steps.
    pub link: ScriptLink,
    /// The start, and the system after each step.
    pub moments: Vec<Moment>,
    /// The reason why the run is lost.
    pub cause: String,
    /// The line that is responsible.
    pub line: u32,
    pub(crate) steps: Vec<Step>,
    pub(crate) violation: Violation,
    /// The system at each moment.
    pub(crate) worlds: Vec<World>,
    pub(crate) arrows: Vec<Arrow>,
    /// The step and the node of each timeout.
    pub(crate) timeouts: Vec<(u16, u8)>,
}

impl Replay {
    /// Replays the run of a link. Returns `None` unless its steps are legal and break its script.
    #[must_use]
    pub fn of_link(link: &ScriptLink) -> Option<Self> {
        let steps = link.run.split_terminator('.').map(Step::parse).collect::<Option<Vec<_>>>()?;
        Self::of(&link.challenge, &link.script, &steps)
    }

    /// Replays a stalled run.
    pub(crate) fn of_stall(challenge: &Challenge, source: &str, stall: &Stall) -> Option<Self> {
        let mut protocol = Protocol::compile(source, challenge.model(), Meter::default()).ok()?;
        let start = World::new(&mut protocol);
        let evidence = stall.check(&mut protocol, &start).map(|it| it.repetitions);
        eprintln!("STALL steps {} period {} {evidence:?}", stall.steps.len(), stall.period);
        None
    }

    /// Replays `steps`. Returns `None` unless they are legal and end in a violation.
    pub(crate) fn of(challenge: &Challenge, source: &str, steps: &[Step]) -> Option<Self> {
        let mut protocol = Protocol::compile(source, challenge.model(), Meter::default()).ok()?;
        let mut run = Execution::new(World::new(&mut protocol));
        let mut recorder = Recorder::default();
        // `World::new` has started the nodes, but does not return their effects, so the same
        // transitions are looked up again. All three belong to step 0, and share one counter.
        let mut next_index = 0;
        for node in 0..challenge.nodes {
            let Ok(start) = protocol.step(node, Protocol::EMPTY, Input::Start) else { break };
            recorder.record_effects(&protocol, &run.world, (node, &start), &mut next_index);
        }
        recorder.record_moment(&protocol, &run.world, tr!("The three nodes start.").to_owned());
        for &step in steps {
            if !run.allows(step) {
                return None;
            }
            let before = run.world.clone();
            let input = before.input(step);
            let mut sentence = describe(&protocol, &before, step);
            let transition = run.apply(&mut protocol, step);
            if let Some((transition, (node, input))) = transition.zip(input) {
                recorder.record_line(node, protocol.script.line_of(input.handler()));
                let actions =
                    recorder.record_effects(&protocol, &run.world, (node, &transition), &mut 0);
                for action in actions {
                    sentence = format!("{sentence} {action}");
                }
            }
            recorder.record_deliveries(&before, &run.world, step);
            recorder.record_moment(&protocol, &run.world, sentence);
        }
        let violation = run.violation()?;
        let line = match violation {
            // No single line makes a node wait forever, so its latest line is shown.
            Violation::Stuck { node, .. } => recorder.last_lines[usize::from(node)].unwrap_or(1),
            Violation::Error(ScriptError { line, .. })
            | Violation::Unwritten { line, .. }
            | Violation::NotLinearizable { line, .. }
            | Violation::Diverged { line, .. }
            | Violation::Repeated { line, .. }
            | Violation::Missing { line, .. }
            | Violation::Overwritten { line, .. }
            | Violation::Disagreement { line, .. }
            | Violation::Unproposed { line, .. } => line,
        };
        let run_text = steps.iter().map(Step::to_string).collect::<Vec<_>>().join(".");
        let Recorder { moments, worlds, arrows, timeouts, .. } = recorder;
        Some(Self {
            link: ScriptLink {
                challenge: challenge.clone(),
                script: source.to_owned(),
                run: run_text, stall: None,
            },
            cause: explanation::cause(&run.world, &violation),
            steps: run.steps,
            moments,
            line,
            violation,
            worlds,
            arrows,
            timeouts,
        })
    }

    /// Returns the goal that the run violates, or `None` if it ends in an error of the script.
    #[must_use]
    pub fn goal(&self) -> Option<Goal> {
        self.violation.goal(self.link.challenge.model())
    }
}

#[derive(Default)]
struct Recorder {
    moments: Vec<Moment>,
    worlds: Vec<World>,
    arrows: Vec<Arrow>,
    timeouts: Vec<(u16, u8)>,
    /// The lines of the present step.
    lines: Vec<u32>,
    /// The latest line that each node has run.
    last_lines: [Option<u32>; NODES_MAX],
}

impl Recorder {
    fn record_line(&mut self, node: u8, line: u32) {
        self.lines.push(line);
        self.last_lines[usize::from(node)] = Some(line);
    }

    /// Records the messages of a handler, and returns its effects as sentences. `world` is the
    /// system after the step. `next_index` numbers the step's messages and timers as the world did.
    fn record_effects(
        &mut self,
        protocol: &Protocol,
        world: &World,
        (node, transition): (u8, &Transition),
        next_index: &mut u8,
    ) -> Vec<String> {
        let mut actions: Vec<String> = Vec::new();
        // The label and the receivers of the preceding effect, if it was a send.
        let mut last_send: Option<(String, String)> = None;
        let name = node_name(node);
        for &(effect, line) in &transition.effects {
            self.record_line(node, line);
            let origin = Origin { step: world.next.step, index: *next_index };
            if matches!(effect, Effect::Send { .. } | Effect::SetTimer { .. }) {
                *next_index += 1;
            }
            let previous_send = last_send.take();
            let action = match effect {
                Effect::Send { to, message } => {
                    let label = protocol.value(message).label();
                    // The world never stores a message that cannot reach its receiver.
                    let is_lost = world.find(origin).is_none();
                    let receiver = node_name(to).to_string();
                    let receiver = if is_lost { tr!("{receiver} (lost)") } else { receiver };
                    let delivery = if is_lost {
                        Delivery::Lost { step: origin.step }
                    } else {
                        Delivery::InFlight
                    };
                    self.arrows.push(Arrow {
                        origin,
                        from: node,
                        to,
                        label: label.clone(),
                        delivery,
                    });
                    // Consecutive sends of one message share a sentence.
                    let receivers = match previous_send.filter(|(sent, _)| *sent == label) {
                        Some((_, others)) => {
                            actions.pop();
                            tr!("list" => "{others} and {last}", last = receiver)
                        }
                        None => receiver,
                    };
                    let sentence = tr!("{name} sends “{label}” to {receivers}.");
                    last_send = Some((label, receivers));
                    sentence
                }
                Effect::SetTimer { name: timer, .. } => {
                    tr!("{name} sets the timer “{label}”.", label = protocol.value(timer).label())
                }
                Effect::Reply { request, value: Some(value) } => {
                    tr!(
                        "{name} answers request {request} with {value}.",
                        value = protocol.value(value)
                    )
                }
                Effect::CancelTimer { name: timer } => {
                    tr!(
                        "{name} cancels the timer “{label}”.",
                        label = protocol.value(timer).label()
                    )
                }
                Effect::Reply { request, value: None } => {
                    tr!("{name} acknowledges request {request}.")
                }
                Effect::Decide(value) => tr!("{name} decides {value}."),
            };
            actions.push(action);
        }
        actions
    }

    /// Records the timeout of a step, and the messages that have arrived or have been lost in it.
    fn record_deliveries(&mut self, before: &World, after: &World, step: Step) {
        for arrow in self.arrows.iter_mut().filter(|arrow| arrow.delivery == Delivery::InFlight) {
            if after.find(arrow.origin).is_none() {
                arrow.delivery = if step == Step::Deliver(arrow.origin) {
                    Delivery::Arrived { step: after.next.step }
                } else {
                    Delivery::Lost { step: after.next.step }
                };
            }
        }
        if let Some((node, Input::Timer(_))) = before.input(step) {
            self.timeouts.push((after.next.step, node));
        }
    }

    fn record_moment(&mut self, protocol: &Protocol, world: &World, sentence: String) {
        let state = |node: u8| {
            let state = protocol.value(world.states[usize::from(node)]);
            if world.crashed.contains(node) {
                tr!("crashed with {state}")
            } else {
                state.to_string()
            }
        };
        let pending = world.pending.iter().map(|pending| {
            let to = node_name(pending.event.to);
            let content = protocol.value(pending.event.content);
            match pending.event.from {
                Some(from) => tr!("{from} to {to}: {content}", from = node_name(from)),
                None => tr!("timer of {to}: {content}"),
            }
        });
        self.lines.dedup();
        let lines = std::mem::take(&mut self.lines);
        let states = world.nodes().map(state).collect();
        self.moments.push(Moment { sentence, lines, states, pending: pending.collect() });
        self.worlds.push(world.clone());
    }
}

/// Describes a step that is about to happen.
fn describe(protocol: &Protocol, world: &World, step: Step) -> String {
    let event = |origin| world.find(origin).map(|pending| pending.event);
    match step {
        Step::Write { node, request, value } => {
            tr!(
                "The client of {node} writes x = {value} (request {request}).",
                node = node_name(node)
            )
        }
        Step::Read { node, request } => {
            tr!("The client of {node} reads x (request {request}).", node = node_name(node))
        }
        Step::Propose { node, value } => {
            tr!("Node {node} proposes {value}.", node = node_name(node))
        }
        Step::Deliver(origin) | Step::Lose(origin) | Step::Duplicate(origin) => {
            let Some(Event { to, from, content }) = event(origin) else { return String::new() };
            let (to, label) = (node_name(to), protocol.value(content).label());
            match (from.map(node_name), step) {
                (Some(from), Step::Lose(_)) => {
                    tr!("The crash keeps {from}'s “{label}” from reaching {to}.")
                }
                (Some(from), _) => tr!(
                    "Node {to} receives “{label}”, which {from} sent in step {step}.",
                    step = origin.step
                ),
                (None, _) => tr!("The timer “{label}” of {to} expires."),
            }
        }
        Step::Crash(node) => tr!("Node {node} crashes.", node = node_name(node)),
        Step::Isolate(nodes) => {
            let node: String = nodes.iter().map(node_name).collect();
            tr!("A partition separates {node} from the others.")
        }
        Step::Restart(node) => tr!("Node {node} restarts.", node = node_name(node)),
        Step::Calm => tr!("The network becomes calm.").to_owned(),
        Step::Heal => tr!("The partition heals.").to_owned(),
        Step::Wait(ms) => tr!("Time advances by {ms} ms."),
        Step::Settle if world.pending.is_empty() => {
            tr!("The network has settled: no message is in flight. The final reads begin.")
                .to_owned()
        }
        Step::Settle => {
            tr!("The network has settled: further messages change nothing. The final reads begin.")
                .to_owned()
        }
    }
}
