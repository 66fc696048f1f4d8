//! The round that the adversary repeats among three processes, with the four messages that decide
//! its outcome. It grows with the playhead at first, and then shows the latest complete round.

use super::{LATE, MESSAGE, Picture, glyph};
use crate::protocol::Msg;
use crate::text;
use diagram_kit::agreement::notation::circle;
use diagram_kit::agreement::{EventKind, actor};
use diagram_kit::cast::{self, Fill, Node, Side, Status, progress};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::target::AgreementTarget;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::ben_or::Payload;
use protocols::consensus::{Bit, Note};
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The number of processes.
pub const PROCESSES: usize = 3;
/// The height of a line of text.
const LINE: f32 = 18.0;

struct Round<'a> {
    picture: &'a Picture<'a>,
    /// The lanes, from the start of the round to the arrival of its last delayed message.
    lanes: Lanes,
    /// The start of the next round.
    end: Time,
    radius: f32,
    text: TextStyle,
}

/// Draws the round into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let latency = picture.params.latency;
    let (length, span) = (latency * 2, latency * 2 + latency / 2);
    let index = picture.now().saturating_sub(span).as_us() / length.as_us().max(1);
    let (start, end) = (length * index, length * (index + 1));
    let (margin, size, radius) = match area.is_narrow() {
        true => (8.0, 13.0, 19.0),
        false => (20.0, 14.0, cast::node_radius(scene, area.h / 12.0)),
    };
    let text = TextStyle::new(size);
    let rows = [Fixed(area.h / 10.0), Share(1.0), Fixed(area.h / 9.0)];
    let [names, body, footer] = area.inset(margin, 8.0).rows(rows, 2.0);

    // The first and the last lane are one radius from the edges of the body.
    let rect = body.inset(2.0 * radius + 2.0, radius - (body.h - 2.0 * radius) / 4.0);
    let rect = Rect { w: rect.w - 16.0, ..rect };
    let (from_us, to_us) = (start.as_us(), (start + span).as_us());
    scene.time_axis = Some((from_us, to_us));
    let lanes = Lanes { rect, count: PROCESSES, from_us, to_us };
    for y in (0..PROCESSES).map(|lane| lanes.y(lane)) {
        scene.line(Point::new(rect.x, y), Point::new(body.right() - 2.0 * radius, y), HAIRLINE);
    }
    let round = Round { picture, lanes, end, radius, text };
    let (left, right) = (body.x + radius, body.right() - radius);
    for (number, at, x) in [(index + 1, start, left), (index + 2, end, right)] {
        if at <= picture.now() {
            let middle = x.max(body.x + 31.0).min(body.right() - 31.0);
            let room =
                Rect::around(Point::new(middle, names.bottom() - LINE * 0.7), 36.0, LINE / 2.0);
            let name = tr!("Round {round}", round = number);
            let rect = scene.fit_text(room, &[&name, &number.to_string()], text.bold().middle());
            let target = AgreementTarget::Round(number as u32);
            scene.add_hit(Hit::pointer_only(target, name, rect));
            round.draw_votes(at, x, scene);
        }
    }
    round.draw_messages(start, scene);
    if picture.report().endless_recurrence().is_some() {
        draw_return(Rect { x: left, w: right - left, ..footer }, text, scene);
        let target = AgreementTarget::Round(index as u32 + 2);
        scene.add_hit(Hit::pointer_only(target, tr!("The next round repeats this one"), footer));
    }
}

/// Draws the arrow from the next round back to this one, along three edges of `rect`.
fn draw_return(rect: Rect, text: TextStyle, scene: &mut Scene) {
    let (tip, y) = (Point::new(rect.x, rect.y + 2.0), rect.bottom() - LINE / 2.0);
    let (start, corner) = (tip.offset(rect.w, 0.0), Point::new(rect.x, y));
    let room = Rect::around(Point::new(rect.center().x, y), rect.w / 2.0 - 24.0, LINE / 2.0);
    let wordings = [tr!("Same votes again")];
    let label = scene.fit_text(room, &wordings, text.bold().middle()).inset(-8.0, 0.0);
    let line = Style::stroke(Color::Muted, 1.5);
    scene
        .path()
        .polyline([start, corner.offset(rect.w, 0.0), Point::new(label.right(), y)])
        .draw(line);
    scene.path().polyline([Point::new(label.x, y), corner, tip.offset(0.0, 4.0)]).draw(line);
    scene.arrow_head(corner, tip, 5.0, Style::fill(Color::Muted));
}

impl Round<'_> {
    /// Returns the value for which a process votes in the round that starts at `at`.
    fn vote(&self, node: NodeId, at: Time) -> Bit {
        let record = self.picture.record();
        let adopted = record.events_until(at).iter().rev().find_map(|event| match event.kind {
            EventKind::Noted(Note::Adopted(value)) if event.node == node => Some(value),
            _ => None,
        });
        adopted.or(record.proposals[node.index()]).unwrap_or_default()
    }

    /// Draws the processes in a column, with their votes in the round that starts at `at`.
    fn draw_votes(&self, at: Time, x: f32, scene: &mut Scene) {
        let narrator = text::narrator(self.picture.params, self.picture.run);
        for node in NodeSet::first(PROCESSES).iter() {
            let (name, value) = (&marked(node), circle(self.vote(node, at), Fill::Hollow));
            let process =
                Node { target: actor(node), name, value, status: Status::Running, was_down: false };
            // The round's name is above the column, and the returning arrow is below it.
            let side = if node.index() + 1 < PROCESSES { Side::Below } else { Side::Above };
            let center = Point::new(x, self.lanes.y(node.index()));
            let rect = process.draw(scene, center, self.radius, side, self.picture.play.beat);
            let hit = Hit::new(process.target, narrator.describe_process(node), rect);
            scene.add_hit(hit.symbol("value"));
        }
    }

    /// Draws the round's messages to the adversary's victims, with their causes and effects.
    fn draw_messages(&self, start: Time, scene: &mut Scene) {
        let (picture, now) = (self.picture, self.picture.now());
        let ended = picture.run.trail().messages();
        let ended = ended.map(|it| (it.id.0, [(it.from, it.sent), (it.to, it.ended)], &it.msg));
        let flights = picture.run.playhead().in_flight_messages();
        let flights = flights.map(|it| (it.id.0, [(it.from, it.sent), (it.to, it.due)], &it.msg));
        for (id, ends, msg) in ended.chain(flights) {
            let ([(sender, sent), (receiver, due)], Msg::BenOr(content)) = (ends, msg) else {
                continue;
            };
            if !(start..self.end).contains(&sent) || picture.victim(msg) != Some(receiver) {
                continue;
            }
            let [from, to] = ends
                .map(|(node, at)| Point::new(self.lanes.x(at.as_us()), self.lanes.y(node.index())));
            let is_held = picture.is_held(due - sent);
            let (vote, next_vote) = (self.vote(sender, start), self.vote(receiver, self.end));
            let (sender, receiver) = (marked(sender), marked(receiver));
            let label = match content.payload {
                Payload::Proposal(Some(value)) => {
                    let notes = [
                        tr!("{sender} has {value} and {value}: a majority"),
                        tr!("{sender} sees a majority"),
                    ];
                    self.draw_note(from.offset(0.0, -LINE), Anchor::Middle, &notes, scene);
                    tr!("report {value}")
                }
                Payload::Proposal(None) => {
                    let notes = [tr!("{sender} has 1 and 0: a tie"), tr!("{sender} sees a tie")];
                    self.draw_note(from.offset(-4.0, -LINE * 0.8), Anchor::End, &notes, scene);
                    if due <= now {
                        let notes = [
                            tr!("{receiver} hears of no majority, and stays at {next_vote}"),
                            tr!("{receiver} stays at {next_vote}"),
                        ];
                        self.draw_note(to.offset(-6.0, LINE * 0.8), Anchor::End, &notes, scene);
                    }
                    tr!("report {value}", value = "?")
                }
                _ => tr!("vote {value}", value = vote),
            };
            let label = if is_held && !scene.is_narrow() { tr!("{label}, delayed") } else { label };
            let is_first_phase = matches!(content.payload, Payload::Report(_));
            self.draw_arrow(
                (id, &label, is_held, is_first_phase),
                (from, to),
                progress(sent, due, now),
                scene,
            );
        }
    }

    /// Draws the `share` of a message's arrow that it has travelled.
    fn draw_arrow(
        &self,
        (id, label, is_held, is_first_phase): (u32, &str, bool, bool),
        (from, to): (Point, Point),
        share: f32,
        scene: &mut Scene,
    ) {
        let (color, symbol) =
            if is_held { (Color::Red, LATE.symbol) } else { (Color::Ink, MESSAGE.symbol) };
        let tip = from.lerp(to, share);
        if from.distance(tip) > 8.0 {
            let line = if is_held { LATE.line } else { Style::stroke(color, 1.5) };
            scene.line(from, tip.toward(from, 6.0), line);
            scene.arrow_head(from, tip, 6.0, Style::fill(color));
        }
        scene.circle(from, 3.5, Style::fill(color));
        // The labels of the first phase come earlier, which keeps them clear of those of the second.
        let (lane_share, shift) = if is_first_phase { (0.36, 3.0) } else { (0.53, -14.0) };
        let label_share = lane_share * self.lanes.height() / (to.y - from.y).abs();
        let at = from.lerp(to, label_share);
        let rect =
            (share > label_share).then(|| glyph::token(scene, at, &glyph::word(label, is_held)));
        let rect = rect.unwrap_or(Rect::around(tip, 4.0, 4.0));
        let hit = Hit::pointer_only(RunTarget::Message(id), label, rect);
        scene.add_hit(hit.symbol(symbol).along(from, tip));
        if is_held && share >= 1.0 {
            let room = Rect::around(to.offset(shift, LINE * 0.8), 26.0, LINE / 2.0);
            scene.fit_text(
                room,
                &[tr!("too late"), tr!("late")],
                self.text.bold().middle().color(color),
            );
        }
    }

    /// Writes a note that is centred on `at`, or ends there.
    fn draw_note(&self, at: Point, anchor: Anchor, notes: &[String; 2], scene: &mut Scene) {
        let width = (at.x - self.lanes.rect.x) * if anchor == Anchor::Middle { 2.0 } else { 1.0 };
        let room = Rect::new(self.lanes.rect.x, at.y - LINE / 2.0, width, LINE);
        let wordings = [notes[0].as_str(), &notes[1]];
        scene.fit_text(room, &wordings[usize::from(scene.is_narrow())..], self.text.anchor(anchor));
    }
}
