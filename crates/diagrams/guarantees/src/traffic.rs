//! The clients in the main picture, and their requests and replies on the links.

use super::lanes::Lanes;
use super::layout::{Layout, Place};
use super::legs::Leg;
use super::target::ChainTarget;
use super::trips::{self, Trip};
use diagram_kit::cast::{self, Client, Fill, Line, Message, Status, progress};
use diagram_kit::lanes::LOST;
use diagram_kit::network::loss_label;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Op, Outcome, Value};
use scene::label::try_fit;
use scene::number::duration;
use scene::{Beat, Color, Hit, Rect, Scene, TextStyle};
use sim::LossReason;
use store_kit::cluster::client_box::{ClientBox, latest_operation};
use store_kit::cluster::{ClientOperation, text};

/// The share of a client's link that a lost message covers.
const LOST_SHARE: f32 = 0.62;
/// The number of latest trips whose losses stay marked.
const RECENT_TRIPS: usize = 6;
/// The smallest width of a stage at which a write's token has a word before its value.
const WORDED_WIDTH_MIN: f32 = 140.0;

/// A message on one link of the picture.
pub struct Flight {
    message: Message,
    client: NodeId,
    /// The time at which a reply was sent. A request has none.
    replied: Option<Time>,
    link: Line,
    /// The share of the link that the message has covered, or `None` once it is lost.
    share: Option<f32>,
    loss: Option<LossReason>,
    /// True if the client has sent the request again since.
    is_retried: bool,
    /// The wordings of the loss, longest first.
    loss_texts: [String; 2],
    label: String,
}

impl Flight {
    /// Returns true for a reply that was sent at this time, and has not reached `place` yet.
    pub fn is_reply_before(&self, sent: Time, place: &Place) -> bool {
        self.replied == Some(sent) && self.link.0.x < place.center.x
    }
}

/// Returns the links that a leg passes on one route, in its direction.
fn links(layout: &Layout, room: Rect, leg: &Leg, route: &[u8]) -> Vec<Line> {
    let mut links = vec![layout.client_link(room)];
    route.windows(2).for_each(|pair| links.extend(layout.link(pair[0], pair[1])));
    if leg.reply.is_some() {
        links = links.iter().rev().map(|&(from, to)| (to, from)).collect();
    }
    if let Some((from, to)) = links.last_mut().filter(|_| leg.loss.is_some()) {
        *to = from.lerp(*to, LOST_SHARE);
    }
    links
}

impl Lanes<'_> {
    /// Returns the followed request, or else the latest one.
    pub(super) fn request(&self) -> Option<&ClientOperation> {
        let latest = || self.report.operations().iter().rfind(|it| it.invoked <= self.report.now);
        self.trip.map(|trip| trip.request).or_else(latest)
    }

    /// Returns the latest trips of the episode that have begun, last first.
    pub(super) fn recent_trips(&self) -> impl Iterator<Item = &Trip<'_>> {
        let begun = self.trips.iter().rev().filter(|it| it.request.invoked <= self.report.now);
        let episode = trips::episode(self.report);
        begun.take(RECENT_TRIPS).filter(move |it| episode.follows(it.request, self.report.now))
    }

    /// Returns the look of a value. It is solid until a replica stores a later write of its key,
    /// except that the value with which the episode starts is never solid.
    pub(super) fn value(&self, key: Key, value: Value) -> cast::Value {
        let (now, own) = (self.report.now, Op::Write(key, value));
        let newest = self.report.operations().iter().rfind(|it| {
            matches!(it.op, Op::Write(written, _) if written == key)
                && it.invoked <= now
                && (it.op == own || it.is_stored_by(now))
        });
        let is_initial = trips::episode(self.report).initial == Some((key, value));
        let is_solid = newest.is_some_and(|it| it.op == own) && !is_initial;
        let text = match self.canvas.graph.keys {
            1 => text::value_or(value, "–"),
            _ => text::register(key, value),
        };
        cast::Value::new(text, if is_solid { Fill::Solid } else { Fill::Hollow })
    }

    /// Returns the token of a request, or of its reply.
    fn token(&self, op: Op, reply: Option<Outcome>, has_room: bool) -> cast::Value {
        let word = |word: &str| cast::Value::new(word, Fill::Hollow);
        match (op, reply) {
            (_, Some(Outcome::Read(value, _))) => self.value(op.key(), value),
            (_, Some(Outcome::Written)) => word(tr!("message" => "ok")),
            (_, Some(Outcome::Refused)) => word(tr!("refused")),
            (_, Some(Outcome::Unknown)) => word("?"),
            (Op::Read(_), None) => word(tr!("request" => "read")),
            (Op::Write(key, value), None) => {
                let mut token = self.value(key, value);
                if has_room {
                    token.text = tr!("write {value}", value = token.text);
                }
                token
            }
        }
    }

    /// Places the messages that travel, wait for a store or were lost, last first.
    pub(super) fn flights(&self, layout: &Layout) -> Vec<Flight> {
        let (now, mut flights) = (self.report.now, Vec::<Flight>::new());
        let has_room = layout.column(0).w >= WORDED_WIDTH_MIN;
        for trip in self.recent_trips() {
            let (request, client) = (trip.request, trip.request.id.client);
            let Some(&(_, room)) = layout.clients.iter().find(|it| it.0 == client) else {
                continue;
            };
            let legs = trip.legs(self.canvas.graph, self.report);
            for (age, leg) in legs.iter().rev().filter(|leg| leg.sent <= now).enumerate() {
                let is_waiting = age == 0 && leg.reply.is_none() && now < trip.answered;
                let is_lost = leg.loss.is_some() && leg.ended <= now;
                let is_retried = legs
                    .iter()
                    .any(|it| it.reply.is_none() && leg.sent < it.sent && it.sent <= now);
                if leg.ended <= now && !is_waiting && !is_lost {
                    continue;
                }
                // A request takes all parallel branches, and only one reply counts.
                for route in leg.routes.iter().take(leg.reply.map_or(usize::MAX, |_| 1)) {
                    let links = links(layout, room, leg, route);
                    let covered = progress(leg.sent, leg.ended, now) * links.len() as f32;
                    let index = (covered as usize).min(links.len() - 1);
                    let (link, share) =
                        (links[index], (!is_lost).then_some(covered - index as f32));
                    let is_repeated = |it: &Flight| match is_lost {
                        true => it.client == client && it.share.is_none(),
                        false => {
                            (it.client, it.link) == (client, link)
                                && it.message.target == leg.target
                        }
                    };
                    if !flights.iter().any(is_repeated) {
                        let value = self.token(request.op, leg.reply, has_room);
                        let message = Message { target: leg.target.clone(), value };
                        let label = leg
                            .reply
                            .map_or_else(|| text::request_label(request.op), text::outcome_label);
                        let replied = leg.reply.map(|_| leg.sent);
                        flights.push(Flight {
                            message,
                            client,
                            replied,
                            link,
                            share,
                            loss: leg.loss,
                            is_retried,
                            loss_texts: self.loss_texts(request, leg, is_retried),
                            label,
                        });
                    }
                }
            }
        }
        flights
    }

    /// Returns the labels of an undelivered message. Each replica runs its own services, so a
    /// replica's crash stops a message before the first of them.
    fn loss_texts(&self, request: &ClientOperation, leg: &Leg, is_retried: bool) -> [String; 2] {
        let [retried, plain] = match leg.loss {
            None => return Default::default(),
            Some(LossReason::Down) => {
                let name = self.report.name(self.report.receiver(request));
                return [tr!("replica {name} was down"), tr!("{name} was down")];
            }
            Some(LossReason::Cut) => [tr!("blocked, retried"), tr!("message" => "blocked")],
            Some(_) => [tr!("lost, retried"), tr!("message" => "lost")],
        };
        [if is_retried { retried } else { "" }, plain].map(str::to_owned)
    }

    /// Adds the hit region of the followed request, which lies behind the services on its path.
    pub(super) fn add_trip_hit(&self, layout: &Layout, scene: &mut Scene) {
        let Some(trip) = self.trip else { return };
        let x = layout.place(trip.service).label.x;
        let area = Rect { x, w: (layout.right - x).max(0.0), ..layout.services };
        let label = tr!("Latest request: {request}", request = trip.label(self.report.now));
        scene.add_hit(Hit::pointer_only(ChainTarget::Trip, label, area));
    }

    /// Draws the clients, each with its latest outcome. A write also shows its duration.
    pub(super) fn draw_clients(&self, layout: &Layout, beat: &Beat, scene: &mut Scene) {
        let (operations, now) = (self.report.operations(), self.report.now);
        for &(client, room) in &layout.clients {
            let ClientBox { activity: [long, short], mut color } =
                ClientBox::new(operations, client, now);
            let latest = latest_operation(operations, client, now)
                .filter(|it| trips::episode(self.report).follows(it, now));
            let timed = latest.filter(|it| it.answered_by(now)).and_then(|it| {
                let Op::Write(key, value) = it.op else { return None };
                let time = duration((it.ended? - it.invoked).as_us());
                Some(tr!("wrote {value} in {time}", value = self.value(key, value).text))
            });
            let wordings = [timed.as_deref().unwrap_or_default(), &long, &short];
            let is_storing = latest.is_some_and(|it| match it.op {
                Op::Write(key, value) => self.value(key, value).fill == Fill::Solid,
                Op::Read(_) => false,
            });
            if color == Color::Blue && trips::is_initial_newest(self.report) && !is_storing {
                color = Color::Ink;
            }
            let (name, id) =
                (text::client(self.report.names, client), self.report.names.name(client));
            let outcome: &[&str] = if latest.is_some() { &wordings } else { &[] };
            let target = RunTarget::Process(&id).into();
            Client { target, names: &[&name, &id], outcome, color, status: Status::Running }
                .draw(scene, room, beat);
            scene.add_hit(Hit::new(RunTarget::Process(&id), name, room).symbol("client"));
        }
    }
}

/// Draws the messages. A lost one is only a cross after a retry, or while its link is in use.
pub fn draw_flights(flights: &[Flight], beat: &Beat, scene: &mut Scene) {
    for Flight { message, client, link, share, loss, is_retried, loss_texts, label, .. } in
        flights.iter().rev()
    {
        let target = message.target.clone();
        if let Some(share) = share {
            let area = message.draw(scene, *link, *share, beat);
            scene.add_hit(Hit::pointer_only(target, label, area));
            continue;
        }
        let Some(loss) = *loss else { continue };
        let is_alone = flights.iter().all(|it| it.client != *client || it.share.is_none());
        let area = if is_alone && !is_retried {
            message.draw_lost(scene, *link)
        } else {
            cast::cross(scene, link.1)
        };
        if is_alone && !scene.is_narrow() {
            // The label is on the side that faces away from the other clients.
            let outer = if (link.0.x < link.1.x) == (link.0.y < link.1.y) { 1.0 } else { -1.0 };
            let at = area.center().offset(0.0, outer * 24.0);
            let texts = loss_texts.each_ref().map(String::as_str);
            let style = TextStyle::new(13.0).bold().middle().color(Color::Red);
            try_fit(scene, scene.bounds(), at, &texts, style);
        }
        scene.add_hit(Hit::pointer_only(target, loss_label(loss), area).symbol(LOST));
    }
}
