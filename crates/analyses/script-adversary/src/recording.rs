//! Records a run step by step: its sentences, its states, and the outcome of each message.

use crate::execution::Execution;
use crate::narration;
use crate::nodes::node_name;
use crate::protocol::{Input, Protocol, Transition};
use crate::script::Effect;
use crate::step::{Origin, Step};
use crate::world::{Event, Violation, World};
use challenge_format::NODES_MAX;
use i18n::tr;
use serde::Serialize;

/// The decisions to which the adversary has found a run from some configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "MomentValency"))]
pub enum Valency {
    /// Both decisions are certainly possible.
    Both,
    /// The look-ahead finds only the decision 0.
    Zero,
    /// The look-ahead finds only the decision 1.
    One,
}

/// The system after one step of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Moment {
    /// The step, in a few sentences.
    pub sentence: String,
    /// The lines of the script that have acted in the step.
    pub lines: Vec<u32>,
    /// The state of each node.
    pub states: Vec<String>,
    /// The messages in flight and the running timers.
    pub pending: Vec<String>,
    /// The lines that the script has printed in the step, each after the name of its node.
    pub prints: Vec<String>,
    /// The possible decisions. Only a stalled run of asynchronous consensus has them.
    pub valency: Option<Valency>,
}

/// A message or a timer, from its origin to its end.
pub struct Flight {
    pub origin: Origin,
    pub event: Event,
    pub label: String,
    /// The step in which it has arrived or expired.
    pub arrival: Option<usize>,
    /// The step in which it was lost or cancelled.
    pub loss: Option<usize>,
    /// The steps in which a copy has arrived.
    pub copies: Vec<usize>,
}

/// A run, with everything that its explanation and its picture need.
pub struct Recording {
    pub run: Execution,
    /// The start, and the system after each step.
    pub moments: Vec<Moment>,
    /// The system at each moment.
    pub worlds: Vec<World>,
    /// The messages and the timers, oldest first.
    pub flights: Vec<Flight>,
    /// The number of steps that could repeat forever when the final reads began.
    pub settling_cycle: usize,
    /// The latest line that each node has run.
    pub last_lines: [Option<u32>; NODES_MAX],
    /// The lines and the prints of the present step.
    lines: Vec<u32>,
    prints: Vec<String>,
}

impl Recording {
    /// Takes the steps. Returns `None` unless they are all legal.
    pub fn of(protocol: &mut Protocol, steps: &[Step]) -> Option<Self> {
        let mut recording = Self {
            run: Execution::new(World::new(protocol)),
            moments: Vec::new(),
            worlds: Vec::new(),
            flights: Vec::new(),
            settling_cycle: 0,
            last_lines: [None; NODES_MAX],
            lines: Vec::new(),
            prints: Vec::new(),
        };
        // `World::new` has started the nodes, but does not return their effects, so the same
        // transitions are looked up again.
        for node in recording.run.world.nodes() {
            recording.record_prints(node, &protocol.prints(node, Protocol::EMPTY, Input::Start));
            let Ok(start) = protocol.step(node, Protocol::EMPTY, Input::Start) else { break };
            recording.record_effects(protocol, node, &start);
        }
        recording.record_moment(protocol, vec![narration::start(protocol.model.nodes).into()]);
        for &step in steps {
            recording.run.allows(step).then(|| recording.record_step(protocol, step))?;
        }
        Some(recording)
    }

    /// Returns the number of the last step.
    pub fn end(&self) -> usize {
        self.run.steps.len()
    }

    /// Returns the step with this number, counted from 1.
    pub fn step(&self, number: usize) -> Step {
        self.run.steps[number - 1]
    }

    /// Returns the node whose handler has run in a step, and the handler's input.
    pub fn input(&self, number: usize) -> Option<(u8, Input)> {
        let index = number.checked_sub(1)?;
        self.worlds.get(index)?.input(*self.run.steps.get(index)?)
    }

    /// Returns true if a step has changed the state of a node.
    pub fn changes(&self, node: u8, number: usize) -> bool {
        let state = |number: usize| self.worlds[number].states[usize::from(node)];
        state(number - 1) != state(number)
    }

    /// Returns the last step before the step `before` that has changed a node's state, or 0.
    pub fn last_change(&self, node: u8, before: usize) -> usize {
        (1..before).rfind(|number| self.changes(node, *number)).unwrap_or(0)
    }

    /// Returns the step in which the request with this index has begun.
    pub fn request_step(&self, index: usize) -> Option<usize> {
        self.first_step_where(|world| world.requests.len() > index)
    }

    /// Returns the step in which the request with this index was answered.
    pub fn answer_step(&self, index: usize) -> Option<usize> {
        self.first_step_where(|world| world.requests.get(index).is_some_and(|it| it.is_answered))
    }

    /// Returns the step in which a node has first decided.
    pub fn decision_step(&self, node: u8) -> Option<usize> {
        self.first_step_where(|world| world.decisions[usize::from(node)].is_some())
    }

    /// Returns the message or the timer that a step has delivered, copied or lost.
    pub fn flight_of(&self, number: usize) -> Option<&Flight> {
        let origin = self.run.steps.get(number.checked_sub(1)?)?.origin()?;
        self.flights.iter().find(|flight| flight.origin == origin)
    }

    /// Returns the first step after which the system has a property.
    pub fn first_step_where(&self, property: impl Fn(&World) -> bool) -> Option<usize> {
        self.worlds.iter().position(property)
    }

    fn record_step(&mut self, protocol: &mut Protocol, step: Step) {
        let before = self.run.world.clone();
        let mut sentences = vec![narration::step(protocol, &self.run, &self.worlds, step)];
        if step == Step::Settle {
            self.settling_cycle = self.run.cycle().unwrap_or(0);
        }
        let transition = self.run.apply(protocol, step);
        if let Some((node, input)) = before.input(step) {
            let state = before.states[usize::from(node)];
            self.record_prints(node, &protocol.prints(node, state, input));
            if let Some(transition) = transition {
                self.record_line(node, protocol.script.line_of(input.handler()));
                self.record_effects(protocol, node, &transition);
                let worlds = (&before, &self.run.world);
                sentences.extend(narration::effects(protocol, worlds, node, &transition.effects));
            }
        }
        let number = self.end();
        for pending in &before.pending {
            let flight = self.flights.iter_mut().rfind(|it| it.origin == pending.origin);
            let Some(flight) = flight else { continue };
            if step == Step::Deliver(flight.origin) {
                flight.arrival = Some(number);
            } else if step == Step::Duplicate(flight.origin) {
                flight.copies.push(number);
            } else if self.run.world.find(flight.origin).is_none() {
                flight.loss = Some(number);
            }
        }
        self.record_moment(protocol, sentences);
    }

    fn record_line(&mut self, node: u8, line: u32) {
        self.lines.push(line);
        self.last_lines[usize::from(node)] = Some(line);
    }

    fn record_prints(&mut self, node: u8, prints: &[String]) {
        let node = node_name(node);
        self.prints.extend(prints.iter().map(|text| tr!("{node}: {text}")));
    }

    /// Records the lines, the messages and the timers of a handler, numbered as the world did.
    fn record_effects(&mut self, protocol: &Protocol, node: u8, transition: &Transition) {
        let step = self.run.world.next.step;
        for &(effect, line) in &transition.effects {
            self.record_line(node, line);
            let event = match effect {
                Effect::Send { to, message } => Event { to, from: Some(node), content: message },
                Effect::SetTimer { name, .. } => Event { to: node, from: None, content: name },
                _ => continue,
            };
            let previous = self.flights.last().filter(|flight| flight.origin.step == step);
            let index = previous.map_or(0, |flight| flight.origin.index.saturating_add(1));
            self.flights.push(Flight {
                origin: Origin { step, index },
                event,
                label: protocol.value(event.content).label(),
                arrival: None,
                loss: (!self.run.world.can_arrive(event)).then_some(step.into()),
                copies: Vec::new(),
            });
        }
    }

    fn record_moment(&mut self, protocol: &Protocol, mut sentences: Vec<String>) {
        let world = &self.run.world;
        if let Some(Violation::Error(error)) = &world.violation {
            sentences.push(tr!("The script fails in line {line}.", line = error.line));
            self.lines.push(error.line);
        }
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
        self.moments.push(Moment {
            sentence: sentences.join(" "),
            lines: std::mem::take(&mut self.lines),
            states: world.nodes().map(state).collect(),
            pending: pending.collect(),
            prints: std::mem::take(&mut self.prints),
            valency: None,
        });
        self.worlds.push(world.clone());
    }
}
