//! The lanes of one run, and the changes that each lane shows.

use super::columns::times;
use super::cuts::{self, Order};
use super::waits::Wait;
use figure::sketch::{Fill, Log, Look, Sheet, Sketch, Status, Value};
use i18n::tr;
use machine::Time;
use scene::{Color, TEXT, TextStyle};

/// The symbol of a change on a lane.
#[derive(Clone, PartialEq)]
pub enum Symbol {
    Value(Value),
    /// A log, which replaces the circle of its last value.
    Log(Log),
    Crash,
    /// The start of a cut that has no wall.
    Cut,
    /// The place to which the notes of any other change refer.
    Dot,
}

/// The place of a change among the events of its time.
#[derive(Clone, Copy, PartialEq)]
pub enum Place {
    Column,
    /// After the messages and the earlier changes of its lane, as a fault that follows them.
    Later,
    /// Level with such a fault on another lane, as its consequence.
    WithFault,
}

/// A visible change of an actor.
#[derive(Clone)]
pub struct Change {
    pub at: Time,
    pub actor: usize,
    pub symbol: Symbol,
    pub notes: Vec<(String, TextStyle)>,
    pub place: Place,
}

/// The contents of one run, apart from its messages, requests and partitions.
pub struct RunLanes {
    pub order: Order,
    /// The actor of each lane.
    pub lanes: Vec<usize>,
    /// The actors for which a pair is compared.
    pub observers: Vec<usize>,
    /// The changes after the start of the sketch, in order.
    pub changes: Vec<Change>,
    /// The long periods between two events, in order.
    pub waits: Vec<Wait>,
}

impl RunLanes {
    pub fn new(sheet: &Sheet, run: usize) -> Self {
        let sketch = &sheet.runs[run].1;
        let (mut observers, mut changes) = (Vec::new(), Vec::new());
        for observation in &sheet.observations {
            let record = &observation.records[run];
            let actor = sketch.actors.iter().position(|it| it.target == record.target);
            observers.extend(actor);
            let input = observation.difference.as_ref().and_then(|it| record.inputs.get(it.index));
            if let Some((actor, input)) = actor.zip(input) {
                let note = (tr!("first difference: {input}", input = input.text), TEXT.bold());
                let at = input.at.max(sketch.start);
                changes.push(Change::dot(at, actor, vec![note]));
            }
        }
        let mut order = Order::new(sheet);
        // One run of a pair may have more nodes than the other.
        order.nodes.extend(order.nodes.len()..sketch.node_count());
        let mut lanes = order.nodes.clone();
        for (index, actor) in sketch.actors.iter().enumerate().skip(lanes.len()) {
            let is_active = || sheet.runs.iter().any(|(_, it)| it.is_active(&actor.target));
            if observers.contains(&index) || is_active() {
                lanes
                    .insert(client_position(sheet, &order, &lanes, actor.home.unwrap_or(0)), index);
            }
        }
        let differences = changes.len();
        for &actor in &lanes {
            let steps = sketch.actors[actor].looks.array_windows();
            for [(_, old), (at, new)] in steps.filter(|[_, (at, _)]| *at > sketch.start) {
                let Some(mut change) = Change::between(sketch, actor, *at, [old, new]) else {
                    continue;
                };
                // The messages of a restart or a resumption belong to its own symbol.
                let stops = old.status != new.status && new.status != Status::Running;
                if changes[differences..].last().is_some_and(|it| change.meets(it))
                    || (stops && change.meets_message(sketch))
                {
                    change.place = Place::Later;
                }
                changes.push(change);
            }
        }
        for (at, old, new) in cuts::changes(sketch) {
            for mut change in Change::of_cuts(at, &lanes, order.notes(sketch, old, new)) {
                if changes.iter().any(|it| change.meets(it)) || change.meets_message(sketch) {
                    change.place = Place::Later;
                }
                changes.push(change);
            }
        }
        // An author's note points to a symbol of its time.
        for note in &sketch.notes {
            let dot = Change::dot(note.at, note.actor, Vec::new());
            if !changes.iter().any(|it| dot.meets(it)) {
                changes.push(dot);
            }
        }
        machine::sort_by_key(&mut changes, |change| change.at);
        changes.chunk_by_mut(|a, b| a.at == b.at).for_each(|it| align_with_fault(sketch, it));
        let events = times(sketch, &changes, &[], sheet.end());
        let waits = Wait::between(sketch, events, sheet.chosen_time);
        Self { order, lanes, observers, changes, waits }
    }

    /// Returns the notes for the loose cuts with which a row begins.
    pub fn initial_cuts(&self, sketch: &Sketch, at: Time) -> Vec<Change> {
        Change::of_cuts(Time::ZERO, &self.lanes, self.order.notes(sketch, &[], sketch.cuts_at(at)))
    }

    /// Returns the lane of an actor that takes part in the run.
    pub fn lane(&self, actor: usize) -> usize {
        self.lanes.iter().position(|it| *it == actor).unwrap_or(0)
    }
}

impl Change {
    /// Returns a dot in the column of its time.
    pub fn dot(at: Time, actor: usize, notes: Vec<(String, TextStyle)>) -> Self {
        Self { at, actor, symbol: Symbol::Dot, notes, place: Place::Column }
    }

    /// Returns true if two changes have the same lane and the same time.
    pub fn meets(&self, other: &Self) -> bool {
        (self.actor, self.at) == (other.actor, other.at)
    }

    /// Returns true if the actor sends or receives a message at the time of the change.
    fn meets_message(&self, sketch: &Sketch) -> bool {
        sketch.messages.iter().any(|it| {
            let arrives = it.ending.loss().is_none();
            (it.from, it.sent) == (self.actor, self.at)
                || (arrives && (it.to, it.ended) == (self.actor, self.at))
        })
    }

    /// Returns one change for each lane that has [notes](Order::notes) about its links.
    fn of_cuts(at: Time, lanes: &[usize], notes: Vec<(usize, String, bool)>) -> Vec<Self> {
        let mut changes: Vec<Self> = Vec::new();
        for (actor, text, is_cut) in notes.into_iter().filter(|it| lanes.contains(&it.0)) {
            let (symbol, color) =
                if is_cut { (Symbol::Cut, Color::Red) } else { (Symbol::Dot, Color::Ink) };
            let note = (text, TEXT.bold().color(color));
            match changes.iter_mut().find(|it| it.actor == actor) {
                Some(change) => change.notes.push(note),
                None => changes.push(Self { symbol, ..Self::dot(at, actor, vec![note]) }),
            }
        }
        changes
    }

    /// Returns the difference between two looks, if a lane shows it.
    fn between(sketch: &Sketch, actor: usize, at: Time, [old, new]: [&Look; 2]) -> Option<Self> {
        let fault = TEXT.bold().color(Color::Red);
        let status = match (old.status, new.status) {
            (Status::Crashed, Status::Crashed) => return None,
            (old, new) if old == new => None,
            (_, Status::Crashed) => Some((tr!("crashes"), fault)),
            (Status::Crashed, _) => Some((tr!("restarts"), TEXT.bold())),
            (_, Status::Paused) => Some((tr!("paused"), fault)),
            (Status::Paused, _) => Some((tr!("resumes"), TEXT.bold())),
            (_, Status::Byzantine) => Some((tr!("Byzantine"), fault)),
            (_, Status::Running) => None,
        };
        let mut notes = Vec::from_iter(status.map(|(text, style)| (text.to_owned(), style)));
        if old.clock_percent != new.clock_percent {
            let normal = || (tr!("normal clock").to_owned(), TEXT.bold());
            notes.push(new.clock().map_or_else(normal, |text| (text, fault)));
        }
        if new.status == Status::Crashed {
            return Some(Self { at, actor, symbol: Symbol::Crash, notes, place: Place::Column });
        }
        // The bars of a client's requests already show its outcomes.
        let has_bars = sketch.actors[actor].home.is_some() && !sketch.requests.is_empty();
        // A remark that only changes its colour is no new event.
        let is_repeated = |text: &String| old.remark.as_ref().is_some_and(|it| it.0 == *text);
        let remark = new.remark.clone().filter(|(text, _)| !is_repeated(text) && !has_bars);
        notes.extend(remark.map(|(text, color)| (text, TEXT.bold().color(color))));
        notes.extend((new.state != old.state).then(|| (new.state.clone(), TEXT)));
        // A value that has become outdated has a thinner lane, and no second symbol.
        let is_outdated = |stale: &Value, fresh: &Value| {
            fresh.fill == Fill::Solid && *stale == Value { fill: Fill::Hollow, ..fresh.clone() }
        };
        let is_known = |value: &&Value| {
            old.value == **value
                || is_outdated(&old.value, value)
                || old.other_values.contains(value)
        };
        let others = new.other_values.iter().filter(|value| !is_known(value));
        notes.extend(others.map(|value| (value.text.clone(), TEXT)));
        notes.retain(|(text, _)| !text.is_empty());
        let is_same = old.value == new.value || is_outdated(&new.value, &old.value);
        let is_new = (!is_same || old.version != new.version) && new.value != Value::default();
        let symbol = if old.log != new.log && !new.log.is_empty() {
            Symbol::Log(new.log.after(&old.log))
        } else if is_new || (old.log != new.log && new.value != Value::default()) {
            Symbol::Value(new.value.clone())
        } else {
            Symbol::Dot
        };
        let is_shown = symbol != Symbol::Dot || !notes.is_empty();
        is_shown.then_some(Self { at, actor, symbol, notes, place: Place::Column })
    }

    /// Returns the state with which a node's lane begins in a row, if there is any to show.
    pub fn initial(sketch: &Sketch, actor: usize, at: Time) -> Option<Self> {
        let mut look = sketch.actors[actor].look(at)?.clone();
        if at > sketch.start {
            // A remark describes an event, which an earlier row has shown.
            look.remark = None;
        }
        if look.status == Status::Crashed {
            (look.status, look.remark) = (Status::Running, Some((tr!("down").into(), Color::Red)));
        }
        Self::between(sketch, actor, Time::ZERO, [&Look::default(), &look])
    }
}

/// Moves the notes that no message causes to a later fault, among the changes of one time.
fn align_with_fault(sketch: &Sketch, changes: &mut [Change]) {
    if changes.iter().all(|it| it.place != Place::Later) {
        return;
    }
    for index in 0..changes.len() {
        let change = &changes[index];
        let is_alone = changes.iter().filter(|it| it.meets(change)).count() == 1;
        if is_alone && change.symbol == Symbol::Dot && !change.meets_message(sketch) {
            changes[index].place = Place::WithFault;
        }
    }
}

/// Returns the position of a client's lane. It is outside the nodes' lanes, so that their messages
/// do not cross it, unless it would then be on the wrong side of a partition.
fn client_position(sheet: &Sheet, order: &Order, lanes: &[usize], node: usize) -> usize {
    // These are positions among the nodes.
    let (home, last) = (order.position(node), order.nodes.len().saturating_sub(1));
    let cuts = || sheet.runs.iter().flat_map(|(_, sketch)| &sketch.cuts);
    let reaches =
        |other: usize| cuts().all(|(_, it)| !order.separates(it, (node, order.nodes[other])));
    let lane = |other: usize| lanes.iter().position(|it| *it == order.nodes[other]).unwrap_or(0);
    let prefers_first = 2 * home < last.max(1) && (lane(0) == 0 || (home == 0 && last > 0));
    match (reaches(0), reaches(last)) {
        (true, reaches_last) if prefers_first || !reaches_last => lane(0),
        (_, true) => lanes.len(),
        _ => lane(home) + 1,
    }
}
