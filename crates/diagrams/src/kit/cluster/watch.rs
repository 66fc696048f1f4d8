//! The state that a diagram keeps alongside a cluster's run, and the shared implementation of its
//! event log, descriptions, menus and views.

use super::design::{self, Run, names};
use super::draw::{Layout, Picture, draw_server};
use super::judge::{Asked, Judgement, wiring_at};
use super::record::{Moment, Record, What};
use super::report::Known;
use super::snapshot::{Crossing, Snapshot};
use super::store::{Msg, Watched};
use super::{menu, words};
use figure::diagram::{Moment as Event, went};
use figure::run::Run as _;
use figure::{Action, Choice, FeedLine, Frame, RunTarget, TextAlternative, View};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Pace, Wire};
use scene::{Point, Rect, Scene, Target, number};
use sim::Names;

/// The views of a cluster: the ring of replicas, the space-time diagram and the client history.
pub const VIEWS: &[View] = &[
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

/// A message that is in flight, delivered or lost.
struct Found<'a, S: Watched> {
    id: u32,
    ends: (NodeId, NodeId),
    times: (Time, Time),
    fate: &'static str,
    msg: &'a Msg<S>,
}

impl<S: Watched> Found<'_, S> {
    fn in_words(&self, names: Names) -> String {
        let (from, to) = (names.name(self.ends.0), names.name(self.ends.1));
        let (sent, until) = (self.times.0.as_us(), self.times.1.as_us());
        let (sent, until) = (number::seconds(sent, 3), number::seconds(until, 3));
        let what = words::message::<S>(self.msg);
        format!("{from} to {to}, #{}: {what}. Sent {sent} s, {} {until} s.", self.id, self.fate)
    }
}

/// The message of a number, if it is under way or ended lately.
fn message<S: Watched>(run: &Run<S>, id: u32) -> Option<Found<'_, S>> {
    let flight = run.playhead().flights().find(|one| one.id.0 == id).map(|one| Found {
        id,
        ends: (one.from, one.to),
        times: (one.sent, one.due),
        fate: "due",
        msg: &one.msg,
    });
    flight.or_else(|| {
        let found = run.trail().crossings().find(|one| one.id.0 == id)?;
        let fate = if found.lost.is_some() { "lost" } else { "arrived" };
        let times = (found.sent, found.ended);
        Some(Found { id, ends: (found.from, found.to), times, fate, msg: &found.msg })
    })
}

/// How much time the views show: their own share of what the trail remembers, closer or farther, at
/// most the whole run.
fn zoomed<S: Watched>(run: &Run<S>, zoom: f32) -> Time {
    let own = run.trail().span().as_us() / design::TRAIL_WINDOWS;
    let end = run.known_end().unwrap_or_else(|| run.computed()).as_us().max(1_000);
    let wanted = (own as f32 * zoom).min(end as f32) as u64;
    Time::us(wanted.max(1_000))
}

/// Returns the zoom factor at which the views of a run show `window` of time.
pub fn zoom_to<S: Watched>(run: &Run<S>, window: Time) -> f32 {
    let own = run.trail().span().as_us() / design::TRAIL_WINDOWS;
    window.as_us() as f32 / own.max(1) as f32
}

/// What happened, with what only the record knows of it.
fn in_words(names: Names, record: &Record, moment: &Moment) -> String {
    match moment.what {
        What::Rewired => words::wiring(names, wiring_at(record, moment.at)),
        _ => words::what(names, moment.node, &moment.what),
    }
}

/// The most messages, one after another, that an answer is said to have waited for.
const WAY_MAX: usize = 32;

/// More events of one stretch of time are not told: the last ones are.
const TOLD_MAX: usize = 1_000;

/// What happened last after the first moment, up to the second; all is in order of time.
fn latest<T>(all: &[T], at: impl Fn(&T) -> Time, (from, to): (Time, Time)) -> &[T] {
    let first = all.partition_point(|one| at(one) <= from);
    let last = all.partition_point(|one| at(one) <= to);
    &all[first.max(last.saturating_sub(TOLD_MAX)).min(last)..last]
}

/// The state that accompanies a cluster's run: the analysis of its history, the snapshot at the
/// playhead, the last layout and the reader's selection.
pub struct Watch {
    judgement: Judgement,
    snapshot: Snapshot,
    layout: Layout,
    picked: NodeSet,
}

impl Watch {
    /// Creates the monitor for a new run with `servers` servers.
    pub fn new(servers: u64) -> Self {
        Self {
            judgement: Judgement::new(servers as u32),
            snapshot: Snapshot::default(),
            layout: Layout::default(),
            picked: NodeSet::default(),
        }
    }

    /// Takes a snapshot of the state at the playhead.
    pub fn look<S: Watched>(&mut self, run: &Run<S>) {
        self.snapshot.take(run);
    }

    /// Checks a slice of the newly recorded history. Returns true if work remains.
    pub fn follow<S: Watched>(&mut self, run: &Run<S>, complete: bool) -> bool {
        self.judgement.work(&run.record().record, complete)
    }

    /// Changes the selection. The code `pick:A` selects or deselects process A, and `clear`
    /// deselects all processes.
    ///
    /// # Errors
    /// Returns a message if the code names no process.
    pub fn pick<S: Watched>(&mut self, run: &Run<S>, code: &str) -> Result<(), String> {
        if code == "clear" {
            self.let_go();
            return Ok(());
        }
        let name = code.strip_prefix("pick:").unwrap_or_default();
        match crate::kit::parts::menu::process_named(names(run), name) {
            Some(node) if self.picked.contains(node) => self.picked.remove(node),
            Some(node) => _ = self.picked.insert(node),
            None => return Err(format!("There is no {code}.")),
        }
        Ok(())
    }

    /// Deselects all processes.
    pub fn let_go(&mut self) {
        self.picked = NodeSet::default();
    }

    /// The operation that a target stands for.
    fn asked(&self, target: &Target) -> Option<&Asked> {
        let RunTarget::Operation(index) = target.decode()? else { return None };
        self.judgement.asked().get(index)
    }

    /// Returns the log lines for the events and responses after `from`, up to and including `to`.
    pub fn tell<S: Watched>(&self, run: &Run<S>, (from, to): (Time, Time)) -> Vec<FeedLine> {
        let (names, record) = (names(run), &run.record().record);
        let moments = latest(&record.moments, |moment| moment.at, (from, to)).iter();
        let mut lines: Vec<FeedLine> = moments
            .map(|m| FeedLine {
                minor: m.what.is_minor(),
                ..FeedLine::new(m.at, in_words(names, record, m))
            })
            .collect();
        // What was asked for by hand is what the run is about.
        let by_hand = matches!(run.setup().machine.workload.pace, Pace::Manual);
        for (at, note) in latest(&record.history, |(at, _)| *at, (from, to)) {
            if let ClientNote::Returned(id, outcome) = note {
                let outcome = self.judgement.judged_as(*id, *outcome);
                let words = words::told(&names.name(id.client), outcome);
                lines.push(FeedLine { minor: !by_hand, ..FeedLine::new(*at, words) });
            }
        }
        lines
    }

    /// Returns a log line for each message delivered or lost after `from`, up to and including
    /// `to`.
    pub fn tell_all<S: Watched>(&self, run: &Run<S>, (from, to): (Time, Time)) -> Vec<FeedLine> {
        let names = names(run);
        let new = run.trail().crossings().filter(|one| one.ended > from && one.ended <= to);
        new.map(|one| {
            let (sender, receiver) = (names.name(one.from), names.name(one.to));
            let what = words::message::<S>(&one.msg);
            let words = match one.lost {
                None => format!("{receiver} receives {what} from {sender}"),
                Some(why) => {
                    format!("{what} from {sender} to {receiver} is lost: {}", words::loss(why))
                }
            };
            FeedLine::minor(one.ended, words)
        })
        .collect()
    }

    /// Returns the full description of a server, a message or an operation.
    pub fn describe<S: Watched>(&self, run: &Run<S>, target: &Target) -> Option<String> {
        let names = names(run);
        match target.decode()? {
            RunTarget::Process(name) => {
                self.process(run, crate::kit::parts::menu::process_named(names, name)?)
            }
            RunTarget::Message(id) => message(run, id).map(|found| {
                let of = words::operation::<S>(found.msg);
                let asked = self.judgement.asked().iter().rfind(|asked| Some(asked.id) == of);
                let of = asked.map_or_else(String::new, |asked| {
                    format!(" For {}'s {}.", names.name(asked.id.client), words::op(asked.op))
                });
                found.in_words(names) + &of
            }),
            RunTarget::Operation(index) => {
                let asked = self.judgement.asked().get(index)?;
                Some(words::asked(&names.name(asked.id.client), asked, self.snapshot.at))
            }
            _ => None,
        }
    }

    /// What a server is, and what it knows.
    fn process<S: Watched>(&self, run: &Run<S>, id: NodeId) -> Option<String> {
        let state = super::store::server::<S>(run.playhead(), id)?;
        let is = super::text_alternative::part(true, &self.snapshot.nodes[id.index()]);
        let detail = S::detail(state);
        let name = names(run).name(id);
        (!detail.is_empty()).then(|| match self.snapshot.nodes[id.index()].face.apart {
            "" => format!("Replica {name}, {is}. {detail}"),
            what => format!("{name}, the {what}. {detail}"),
        })
    }

    /// Returns the operation that a message serves, or the messages of an operation.
    pub fn related<S: Watched>(&self, run: &Run<S>, target: &Target) -> Vec<Target> {
        let asked = self.judgement.asked();
        match target.decode() {
            Some(RunTarget::Message(id)) => {
                let of = message(run, id).and_then(|found| words::operation::<S>(found.msg));
                let index = of.and_then(|of| asked.iter().position(|one| one.id == of));
                index.map(|index| RunTarget::Operation(index).into()).into_iter().collect()
            }
            Some(RunTarget::Operation(index)) => {
                let Some(of) = asked.get(index).map(|one| one.id) else { return Vec::new() };
                let flights = run.playhead().flights().map(|one| (one.id, &one.msg));
                let crossings = run.trail().crossings().map(|one| (one.id, &one.msg));
                let its = flights
                    .chain(crossings)
                    .filter(|(_, msg)| words::operation::<S>(msg) == Some(of));
                its.map(|(id, _)| RunTarget::Message(id.0).into()).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the times that the reader can jump to: an operation's invocation and return, or a
    /// message's sending and its arrival or loss.
    pub fn moments<S: Watched>(&self, run: &Run<S>, target: &Target) -> Vec<Event> {
        if let Some(asked) = self.asked(target) {
            let returned = asked.ended.map(|ended| (ended, "Go to its return"));
            return [(asked.invoked, "Go to its call")].into_iter().chain(returned).collect();
        }
        let Some(RunTarget::Message(id)) = target.decode() else { return Vec::new() };
        message(run, id).map_or_else(Vec::new, |found| went(found.times))
    }

    /// Returns the actions for a target.
    pub fn menu<S: Watched>(&self, run: &Run<S>, target: &Target) -> Vec<Choice> {
        menu::choices(run, self.picked, target)
    }

    /// Returns the replicas inside a loop, using the most recently drawn cluster view.
    pub fn inside(&self, trail: &[Point]) -> NodeSet {
        self.layout.inside(self.snapshot.servers, trail)
    }

    /// Returns the positions and the radius of the replicas in the most recently drawn cluster
    /// view.
    pub fn ring(&self) -> (&[Point], f32) {
        self.layout.ring(self.snapshot.servers)
    }

    /// Returns the partition that separates the replicas inside a loop from the others, if both
    /// groups are non-empty.
    pub fn gesture<S: Watched>(&self, run: &Run<S>, trail: &[Point]) -> Option<Action> {
        let inside = self.inside(trail);
        let others = self.snapshot.all_servers().minus(inside);
        let parts = !inside.is_empty() && !others.is_empty();
        let code = || names(run).write(&sim::Intervention::Part(vec![inside]));
        parts.then(|| Action::Intervene(code()))
    }

    /// Draws the views that `frame` requests.
    pub fn draw<S: Watched>(&mut self, run: &Run<S>, frame: Frame, into: &mut Scene) {
        if let Some(layout) = self.picture(run, frame.zoom, |it| it.draw(frame, into)) {
            self.layout = layout;
        }
    }

    /// Draws one of [`VIEWS`] into `area`.
    pub fn draw_view<S: Watched>(
        &mut self,
        run: &Run<S>,
        (view, area, zoom): (usize, Rect, f32),
        into: &mut Scene,
    ) {
        if let Some(layout) = self.picture(run, zoom, |it| it.draw_view(view, area, into)) {
            self.layout = layout;
        }
    }

    /// Draws the replicas at positions that the diagram chooses.
    pub fn draw_servers<S: Watched>(&self, run: &Run<S>, places: &[Point], into: &mut Scene) {
        let apart = |(at, place): (usize, &Point)| {
            places[..at].iter().map(|other| other.distance(*place)).fold(24.0, f32::min)
        };
        // Neighbours may touch, but each letter is seen.
        let radius = places.iter().enumerate().map(apart).fold(24.0, f32::min).max(18.0) / 2.0;
        self.picture(run, 1.0, |picture| {
            for (index, at) in places.iter().enumerate() {
                draw_server(picture, into, (*at, radius), NodeId(index as u8));
            }
        });
    }

    fn picture<S: Watched, T>(
        &self,
        run: &Run<S>,
        zoom: f32,
        draw: impl FnOnce(&Picture<'_>) -> T,
    ) -> T {
        let record = &run.record().record;
        draw(&Picture {
            snapshot: &self.snapshot,
            record,
            judgement: &self.judgement,
            zones: &self.judgement.zones_at(record, &run.setup().places, self.snapshot.at),
            names: names(run),
            picked: self.picked,
            window: zoomed(run, zoom),
        })
    }

    /// Returns the latest snapshot.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// Returns a client's last successful operation as of the latest snapshot.
    pub fn last_of(&self, client: NodeId) -> Option<&Asked> {
        let mut asked = self.judgement.asked().iter().rev();
        asked.find(|asked| asked.id.client == client && asked.answered_by(self.snapshot.at))
    }

    /// Returns the chain of messages that an operation's response waited for, in time order. Each
    /// message was sent when the previous one arrived. The chain is empty if the run no longer
    /// keeps those messages.
    pub fn waited_for<S: Watched>(&self, run: &Run<S>, asked: &Asked) -> Vec<Crossing> {
        let answer = run.trail().crossings().find(
            |one| matches!(one.msg, Wire::Response(id, ..) if id == asked.id && one.lost.is_none()),
        );
        let arrived = || self.snapshot.crossings.iter().filter(|one| !one.lost);
        let mut next = answer.and_then(|answer| arrived().find(|one| one.id == answer.id.0));
        let mut way = Vec::new();
        while let Some(one) = next.filter(|_| way.len() < WAY_MAX) {
            way.push(*one);
            let before = |other: &&Crossing| {
                other.ends.1 == one.ends.0 && other.ended == one.sent && other.sent >= asked.invoked
            };
            next = arrived().find(before);
        }
        way.reverse();
        way
    }

    /// Returns the report on a run as of `now`.
    pub fn known<'a, S: Watched>(&'a self, run: &'a Run<S>, now: Time) -> Known<'a> {
        let store = &run.setup().machine.server;
        Known {
            names: names(run),
            homes: &run.setup().places,
            rules: store.rules(),
            has_leaders: store.has_leaders(),
            discards: store.discards(),
            record: &run.record().record,
            judgement: &self.judgement,
            now,
        }
    }

    /// Returns the text alternative of the cluster view.
    pub fn text_alternative<S: Watched>(&self, run: &Run<S>) -> TextAlternative {
        super::text_alternative::text_alternative(
            &self.snapshot,
            &self.judgement,
            &run.record().record,
            names(run),
        )
    }

    /// Returns the client history for export.
    #[cfg(feature = "files")]
    pub fn history<S: Watched>(&self, run: &Run<S>) -> Vec<figure::Happened> {
        let servers = u32::from(run.setup().machine.workload.servers);
        super::history::history(&run.record().record, self.judgement.asked(), servers)
    }
}

/// Replays a run and passes every event to `each`.
#[cfg(feature = "files")]
pub fn trace<S: Watched>(run: &Run<S>, each: &mut dyn FnMut(&figure::TraceEvent)) {
    run.replay(&mut super::trace::Tracer { names: names(run), each });
}
