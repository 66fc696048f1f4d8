//! All that one node can know about a run, and the comparison of two runs from its point of view.
//!
//! A node is a deterministic function of its program, its initial state and its inputs. If all three
//! are equal in two runs, then this *observer* cannot tell the runs apart. The comparison uses the
//! protocol's own typed values. Texts serve only to show its result.

use i18n::tr;
use machine::{ClockReading, Time};
use scene::Target;
use std::any::Any;
use std::fmt;

/// A value of any type. It equals only an equal value of the same type.
pub struct Typed {
    value: Box<dyn Any>,
    equals: fn(&dyn Any, &dyn Any) -> bool,
}

impl Typed {
    /// Wraps a value.
    pub fn new<T: PartialEq + 'static>(value: T) -> Self {
        let equals = |a: &dyn Any, b: &dyn Any| a.downcast_ref::<T>() == b.downcast_ref::<T>();
        Self { value: Box::new(value), equals }
    }

    /// Returns the value, if it has the type `T`.
    #[must_use]
    pub fn get<T: 'static>(&self) -> Option<&T> {
        self.value.downcast_ref()
    }
}

impl PartialEq for Typed {
    fn eq(&self, other: &Self) -> bool {
        (self.equals)(&*self.value, &*other.value)
    }
}

/// The kind of an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputKind {
    /// The initial state.
    Start,
    /// A request from outside the system.
    Request,
    /// A message, with its sender.
    Message,
    /// The expiry of a timer.
    Timeout,
    /// The result of a random choice.
    Choice,
    /// A crash.
    Crash,
    /// The state after a restart.
    Restart,
}

/// One input to a node.
pub struct Input {
    /// The true time, which the node does not know and which is not compared.
    pub at: Time,
    /// The kind of input.
    pub kind: InputKind,
    /// The contents.
    pub value: Typed,
    /// The reading of the node's clock, if its protocol reads clocks.
    pub clock: Option<ClockReading>,
    /// A few words for the inbox, such as "2, from A".
    pub text: String,
    /// True if the inbox lists the input even if it is not the first difference.
    pub is_listed: bool,
}

impl Input {
    fn has_contents_of(&self, other: &Self) -> bool {
        self.kind == other.kind && self.value == other.value
    }
}

/// The record of one node in one run.
pub struct Knowledge {
    /// The node's target in the run's sketch.
    pub target: Target,
    /// The node's name, with its id [marked](crate::names::node::marked).
    pub name: String,
    /// The protocol with its settings, apart from each node's own proposal or fault.
    pub program: Typed,
    /// The initial state, and then the inputs in order.
    pub inputs: Vec<Input>,
    /// The time at which the record reached its size limit, if it did. Later inputs are missing.
    pub full_at: Option<Time>,
}

impl Knowledge {
    /// Returns the inputs up to a time.
    #[must_use]
    pub fn received_by(&self, now: Time) -> &[Input] {
        &self.inputs[..self.inputs.partition_point(|input| input.at <= now)]
    }
}

/// The reason why two runs cannot be compared for an observer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Incomparable {
    /// The run has no node with this name.
    UnknownNode(String),
    /// The diagram, or this run of it, does not record the inputs of its nodes.
    NoRecord,
    /// The nodes run different protocols, or one protocol with different settings.
    DifferentPrograms,
    /// A record reaches its size limit at this time.
    TooLong(Time),
}

impl fmt::Display for Incomparable {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::UnknownNode(name) => tr!("The observer \"{name}\" is not a node of both runs."),
            Self::NoRecord => tr!("This run does not record the inputs of its nodes.").into(),
            Self::DifferentPrograms => {
                tr!("The nodes of the two runs have different protocols or settings.").into()
            }
            Self::TooLong(time) => tr!("The runs are too long to compare beyond {time} s."),
        })
    }
}

impl std::error::Error for Incomparable {}

/// The first input by which an observer can tell two runs apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The input's index in both records. One of the records may end before it.
    pub index: usize,
    /// The earlier of the two inputs' times.
    pub at: Time,
}

/// Two runs from the point of view of one observer.
pub struct Observation {
    /// The observer's record in each run.
    pub records: [Knowledge; 2],
    /// The first difference between the records, if there is one.
    pub difference: Option<Difference>,
}

impl Observation {
    /// Compares two records of one node.
    ///
    /// # Errors
    /// Fails if the records come from different programs, or if one is full before they differ.
    pub fn new(mut records: [Knowledge; 2]) -> Result<Self, Incomparable> {
        let [first, second] = &mut records;
        if first.program != second.program {
            return Err(Incomparable::DifferentPrograms);
        }
        let pairs = first.inputs.iter().zip(&second.inputs);
        let index = pairs.take_while(|(a, b)| a.has_contents_of(b) && a.clock == b.clock).count();
        if let (Some(a), Some(b)) = (first.inputs.get_mut(index), second.inputs.get_mut(index)) {
            distinguish(a, b);
        }
        let exhausted = records.iter().filter(|record| record.inputs.len() == index);
        if let Some(at) = exhausted.filter_map(|record| record.full_at).min() {
            return Err(Incomparable::TooLong(at));
        }
        let times = records.iter().filter_map(|record| Some(record.inputs.get(index)?.at));
        Ok(Self { difference: times.min().map(|at| Difference { index, at }), records })
    }

    /// Returns the first difference if it has occurred by `now`.
    #[must_use]
    pub fn difference_by(&self, now: Time) -> Option<&Difference> {
        self.difference.as_ref().filter(|difference| difference.at <= now)
    }

    /// Returns true if an inbox lists an input at `now` that the other run has yet to deliver.
    #[must_use]
    pub fn is_pending(&self, now: Time) -> bool {
        let [first, second] = self.records.each_ref().map(|record| record.received_by(now));
        let common = first.len().min(second.len());
        first[common..].iter().chain(&second[common..]).any(|input| input.is_listed)
    }

    /// Returns true if the observer has received no message and no request in either run.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        let mut inputs = self.records.iter().flat_map(|record| &record.inputs);
        !inputs.any(|input| matches!(input.kind, InputKind::Message | InputKind::Request))
    }
}

/// Rewords two different inputs whose short texts hide the difference.
fn distinguish(first: &mut Input, second: &mut Input) {
    if first.has_contents_of(second) {
        for input in [&mut *first, &mut *second] {
            let time = input.clock.map_or(input.at, |clock| clock.time);
            input.text = tr!("{input} (clock: {time} s)", input = input.text);
        }
    }
    if first.text == second.text {
        second.text = tr!("{input} (other contents)", input = second.text);
    }
}
