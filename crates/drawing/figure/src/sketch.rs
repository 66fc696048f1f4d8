//! A *sketch*: a whole run as nodes, clients, messages and partitions, in the notation that all
//! diagrams share. It contains no protocol types, so one piece of code can draw it at any time.

mod description;
mod durations;
mod log;
mod pace;
mod start;
mod titles;
mod violations;

pub use durations::{LATENCY_KEYS, duration_text};
pub use log::{Log, LogEntry};
pub use params::Detail;
pub use titles::split_titles;

use crate::knowledge::Observation;
use crate::{LegendSymbol, View};
use i18n::tr;
use machine::Time;
use scene::{Color, Scene, Target};
use std::any::Any;
use std::cell::OnceCell;

/// The largest number of nodes in a sketch.
pub const NODES_MAX: usize = 7;

/// The largest number of clients in a sketch.
pub const CLIENTS_MAX: usize = 6;

/// The largest height at which an export shows a whole sequence, in CSS pixels.
pub const PRINT_HEIGHT_MAX: f32 = 16_000.0;

/// The view that shows a sketch.
pub static VIEW: View = View::new("sketch", tr!(const "Sketch")).about(tr!(
    const "Each large circle is a node, and each small circle is a message. Routine messages are \
           hidden."
));

/// The view that shows a sketch as a space-time diagram.
pub static SEQUENCE_VIEW: View = View::new("sequence", tr!(const "Sequence")).about(tr!(
    const "Each node and each client has a line. An arrow is a message, and a bar is a request. \
           Events are in order, but not always to scale."
));

/// Returns the id of a pair's view: the sequence if that is requested, and otherwise the sketch.
#[must_use]
pub fn pair_view(requested: Option<&str>) -> &'static str {
    if requested == Some(SEQUENCE_VIEW.id) { SEQUENCE_VIEW.id } else { VIEW.id }
}

/// The fill of a node or a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fill {
    /// An older value, or none.
    #[default]
    Hollow,
    /// A value that is not confirmed.
    Pale,
    /// The newest value, or a decision.
    Solid,
}

/// The contents of a node's or a message's circle.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Value {
    /// A number or a short word, which may be empty. A node has room for two short words.
    pub text: String,
    /// The circle's fill.
    pub fill: Fill,
    /// The colour of a pale or solid fill, if it is not blue. Different decisions have different ones.
    pub tint: Option<Color>,
}

impl Value {
    /// Creates a value.
    pub fn new(text: impl Into<String>, fill: Fill) -> Self {
        Self { text: text.into(), fill, tint: None }
    }

    /// Returns the names by which a linked word finds this circle. `y=2` also has the name `2`.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let without_key = self.text.split_once('=').map(|(_, value)| value);
        std::iter::once(self.text.as_str()).chain(without_key).filter(|name| !name.is_empty())
    }

    /// Returns the colour of a pale or solid fill.
    #[must_use]
    pub fn color(&self) -> Color {
        self.tint.unwrap_or(Color::Blue)
    }
}

/// The condition of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// The node follows its protocol.
    #[default]
    Running,
    /// The node takes no steps for a while.
    Paused,
    /// The node has crashed.
    Crashed,
    /// The node may send anything.
    Byzantine,
}

/// The appearance of a node or a client at one time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Look {
    /// A node's value. A client shows none.
    pub value: Value,
    /// The values of a node's other registers. `value` belongs to the one that has changed last.
    pub other_values: Vec<Value>,
    /// The node's condition.
    pub status: Status,
    /// The last outcome in at most three words, such as "got 1: stale", with its colour.
    pub remark: Option<(String, Color)>,
    /// The state on which a node's protocol depends, such as "term 2". It may be empty.
    pub state: String,
    /// A number that changes when the node stores the same value again, such as a ballot.
    pub version: u32,
    /// The end of a node's log, if the picture shows logs.
    pub log: Log,
    /// The speed that an intervention has given to the clock, as a percentage, unless it is normal.
    pub clock_percent: Option<u16>,
}

impl Look {
    /// Returns the state, followed by the values of the other registers and by the clock's speed.
    #[must_use]
    pub fn details(&self) -> String {
        let parts = self.other_values.iter().map(|value| value.text.clone()).chain(self.clock());
        parts.fold(self.state.clone(), |text, details| match text.as_str() {
            "" => details,
            node => tr!("{node}, {details}"),
        })
    }

    /// Returns the label of a clock that is too slow or too fast.
    #[must_use]
    pub fn clock(&self) -> Option<String> {
        self.clock_percent.map(|percent| tr!("clock at {percent} %"))
    }
}

/// A node or a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Actor {
    /// The target that highlights and menus use.
    pub target: Target,
    /// The name below the actor, with its id [marked](crate::names::node::marked).
    pub name: String,
    /// The index of a client's own node. A node has `None`.
    pub home: Option<usize>,
    /// Each appearance with the time at which it begins, in order. The first begins at zero.
    /// Several begin at the same time if a fault directly follows another change.
    pub looks: Vec<(Time, Look)>,
}

impl Actor {
    /// Gives the actor an appearance from `at` on. The times of successive calls must not decrease.
    /// It replaces an appearance of the same time, unless a fault separates the two.
    pub fn show(&mut self, at: Time, look: Look) {
        let is_separate = matches!(&self.looks[..], [.., (_, before), (_, last)]
            if last.status != look.status
                && (look.status != Status::Running || before.status != last.status));
        self.looks.pop_if(|(since, _)| *since == at && !is_separate);
        if self.looks.last().is_none_or(|(_, last)| *last != look) {
            self.looks.push((at, look));
        }
    }

    /// Returns the appearances that begin at a time, or else the one that lasts through it.
    pub fn looks_at(&self, now: Time) -> impl Iterator<Item = &Look> {
        let begun = &self.looks[..self.looks.partition_point(|(since, _)| *since <= now)];
        let first = begun.partition_point(|(since, _)| *since < now);
        begun[first.min(begun.len().saturating_sub(1))..].iter().map(|(_, look)| look)
    }

    /// Returns the appearance at a time.
    #[must_use]
    pub fn look(&self, now: Time) -> Option<&Look> {
        let begun = self.looks.partition_point(|(since, _)| *since <= now);
        self.looks[..begun].last().map(|(_, look)| look)
    }
}

/// The way in which a message ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The message arrives.
    Delivered,
    /// The message arrives without effect, and stays in the picture beside its receiver.
    Ignored,
    /// The network loses, blocks or drops the message.
    Lost(sim::LossReason),
    /// The message reaches a crashed node.
    Undeliverable,
}

impl Ending {
    /// Returns true if the message ends in the network, before it reaches its receiver.
    #[must_use]
    pub fn is_lost(self) -> bool {
        matches!(self, Self::Lost(_))
    }

    /// Returns the reason for which the message is not received.
    #[must_use]
    pub fn loss(self) -> Option<sim::LossReason> {
        match self {
            Self::Delivered | Self::Ignored => None,
            Self::Lost(reason) => Some(reason),
            Self::Undeliverable => Some(sim::LossReason::Down),
        }
    }
}

/// A visible message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The target that highlights and menus use.
    pub target: Target,
    /// The sender's index among the actors.
    pub from: usize,
    /// The receiver's index among the actors.
    pub to: usize,
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss. It may be after the end of the sketch.
    pub ended: Time,
    /// The interval in which the message waits before its receiver, if a scheduler holds it back.
    pub held: Option<(Time, Time)>,
    /// The way in which the message ends.
    pub ending: Ending,
    /// The value that the message carries.
    pub value: Value,
    /// A label beside the message, such as "late" or "m". Most messages have none.
    pub label: String,
    /// The contents in a few words, such as "accept 1, ballot 3". A client's messages need none,
    /// because their [`Request`] has the words.
    pub contents: String,
}

impl Message {
    /// Returns the names by which a linked word finds the message: the first words of its contents
    /// and of its label. A message that is labelled for its delay is both "held" and "delayed".
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let words = [&self.contents, &self.label].map(|text| text.split([' ', ',', ':']).next());
        let is_delayed = self.held.is_some() && !self.label.is_empty();
        let synonyms = [tr!("held"), tr!("delayed")]
            .map(|word| Some(word).filter(|it| is_delayed && *it != self.label));
        words.into_iter().chain(synonyms).flatten().filter(|word| !word.is_empty())
    }
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The target that highlights and menus use.
    pub target: Target,
    /// The client's index among the actors.
    pub client: usize,
    /// The index of the node that the client asks first.
    pub server: usize,
    /// The time of the invocation.
    pub begun: Time,
    /// The words while the request is pending, such as "reads" or "writes 2".
    pub text: String,
    /// The result, unless the request is still pending at the end of the sketch.
    pub result: Option<RequestResult>,
}

/// The end of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestResult {
    /// The time at which the client gets its answer or gives up.
    pub at: Time,
    /// The request and its outcome in words, such as "reads 1: stale".
    pub text: String,
    /// The colour, which is red for an anomaly or a failure.
    pub color: Color,
}

/// An author's note on an actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The time at which the note appears.
    pub at: Time,
    /// The actor's index.
    pub actor: usize,
    /// The author's words.
    pub text: String,
}

/// The links that are cut at one time, each as its sender and its receiver. A client's link is
/// listed only if the same link of the client's own node works.
pub type Cuts = Vec<(usize, usize)>;

/// One run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sketch {
    /// The nodes, followed by the clients.
    pub actors: Vec<Actor>,
    /// The visible messages, in the order of sending.
    pub messages: Vec<Message>,
    /// The clients' requests, in the order of invocation.
    pub requests: Vec<Request>,
    /// The author's notes, in order.
    pub notes: Vec<Note>,
    /// Each set of cut links with the time at which it begins, in order.
    pub cuts: Vec<(Time, Cuts)>,
    /// Each change of a node's state that the messages imply, with the node's index, in order. A
    /// picture shows such a state only if it [starts](Self::start_at) after those messages.
    pub implied_states: Vec<(Time, usize, String)>,
    /// The node and the time of each event that violates a guarantee.
    pub violations: Vec<(usize, Time)>,
    /// The target of each client that is drawn as a part of a node, with that node's index.
    pub merged_clients: Vec<(Target, usize)>,
    /// The time at which a repeating figure starts.
    pub start: Time,
    /// The time at which a repeating figure rests. The default is the time of the last new remark.
    pub outcome: Option<Time>,
    /// True if a pair rests on its outcome even if the observer can tell the runs apart later.
    pub ignores_later_difference: bool,
    /// The time up to which the run is recorded.
    pub end: Time,
    /// True if the recording has reached its limit of events before the run's end.
    pub is_truncated: bool,
}

impl Sketch {
    /// Returns the number of nodes.
    #[must_use]
    pub fn node_count(&self) -> usize {
        self.actors.iter().filter(|actor| actor.home.is_none()).count()
    }

    /// Returns the links that are cut at a time.
    #[must_use]
    pub fn cuts_at(&self, now: Time) -> &[(usize, usize)] {
        self.cuts.iter().rfind(|(since, _)| *since <= now).map_or(&[], |(_, cuts)| cuts)
    }
}

/// The contents of the view: one run, or two runs with their observers.
#[derive(Default)]
pub struct Sheet {
    /// The runs, each with its title. A single run has an empty title.
    pub runs: Vec<(String, Sketch)>,
    /// The comparison of two runs for each observer.
    pub observations: Vec<Observation>,
    /// The time at which the link makes the figure rest, if it names one.
    pub chosen_time: Option<Time>,
    /// The time of a single run's finding, if it has one.
    pub finding_time: Option<Time>,
    /// The layouts that the sequence keeps from one frame to the next.
    pub layouts: OnceCell<Box<dyn Any>>,
}

impl Sheet {
    /// Returns the colour with which circles that show a text are filled, unless it is blue.
    #[must_use]
    pub fn tint_of(&self, text: &str) -> Option<Color> {
        let sketches = self.runs.iter().map(|(_, sketch)| sketch);
        let mut values = sketches.flat_map(|Sketch { actors, messages, .. }| {
            let looks = actors.iter().flat_map(|actor| &actor.looks);
            looks.map(|(_, look)| &look.value).chain(messages.iter().map(|it| &it.value))
        });
        values.find(|it| it.fill != Fill::Hollow && it.names().any(|name| name == text))?.tint
    }
}

/// The code that draws a sheet. Only the modules of diagrams with a sketch contain it.
#[derive(Clone, Copy)]
pub struct Sketcher {
    /// The view `sketch`.
    pub sketch: Drawing,
    /// The view `sequence`.
    pub sequence: Drawing,
    /// The symbols of both views, for the legend of an export.
    pub legend: &'static [LegendSymbol],
}

/// The place in which a picture is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Medium {
    /// A live figure, in which a long sequence follows the playhead.
    Screen,
    /// A static image, which has to show the whole run at once.
    Print,
}

/// Returns the height that a sheet needs at a width. It does not depend on the playhead.
pub type Measure = fn(&Sheet, f32, Medium) -> f32;

/// Draws a sheet at a time into an empty scene.
pub type Draw = fn(&Sheet, Time, &mut Scene);

type Pace = Vec<(Time, u32)>;

/// The functions that draw, describe and play one view of a sheet.
#[derive(Clone, Copy)]
pub struct Drawing {
    pub(crate) height: Measure,
    pub(crate) draw: Draw,
    pub(crate) describe: fn(&Sheet, Time) -> String,
    pub(crate) stops: fn(&Sheet) -> Vec<Time>,
    /// Returns the pace up to the link's time, or else up to the view's own end.
    pub(crate) pace: fn(&Sheet, Option<Time>) -> Pace,
}

impl Drawing {
    /// Creates the view `sketch`.
    #[must_use]
    pub const fn sketch(height: Measure, draw: Draw) -> Self {
        Self {
            height,
            draw,
            describe: Sheet::description,
            stops: Sheet::sketch_stops,
            pace: |sheet, end| sheet.pace(end.unwrap_or_else(|| sheet.outcome_time())),
        }
    }

    /// Creates the view `sequence`.
    #[must_use]
    pub const fn sequence(height: Measure, draw: Draw) -> Self {
        Self {
            height,
            draw,
            describe: Sheet::sequence_description,
            stops: Sheet::sequence_stops,
            pace: |sheet, end| sheet.pace(end.unwrap_or_else(|| sheet.sequence_end())),
        }
    }
}
