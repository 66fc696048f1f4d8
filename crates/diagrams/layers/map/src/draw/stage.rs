//! The *stage*: the nodes, clients and messages of one protocol's run.
//!
//! B is alone on the right of three nodes, so that a partition can isolate it. Four nodes form a
//! rectangle.

use super::circuit::PLAIN;
use super::node_box;
use crate::demonstration::Act;
use crate::focus::Settings;
use crate::map::Layer;
use crate::preview::ISOLATED;
use crate::route::{listed, missing};
use crate::summary::{short_title, title};
use diagram_kit::cast::{self, Client, Line, Message, Node, Side, Status};
use figure::sketch::{Ending, Sketch};
use i18n::tr;
use layers_shared::target::LayersTarget;
use machine::Time;
use scene::label::try_fit;
use scene::{Color, Hit, Point, Rect, Scene, Style};

/// The height below which the title moves into a corner. A store's run has little room there.
const TALL_MIN: f32 = 230.0;
const STORE_TALL_MIN: f32 = 170.0;
/// The height of a line of text above or below a node.
const LINE_HEIGHT: f32 = 18.0;

/// The positions of a run's nodes and clients.
struct Stage<'a> {
    sketch: &'a Sketch,
    area: Rect,
    radius: f32,
    /// The body of each node, and then the room of each client.
    places: Vec<Rect>,
}

/// Draws an act at `now`, under the name of its protocol.
pub fn draw(params: &Settings, act: &Act, now: Time, area: Rect, scene: &mut Scene) {
    let (protocol, sketch) = (act.branch[2], &act.preview.sketch);
    let (name, now) = (title(protocol), now.max(sketch.start));
    let heading = tr!("One run of {name}");
    scene.add_hit(Hit::pointer_only(LayersTarget::Preview, &heading, area));
    let (title_box, note, body) = if area.h >= TALL_MIN {
        let (header, rest) = area.split_top(28.0);
        let (note, body) = rest.split_top(34.0);
        (header.centered(220.0, header.h), note, body.centered(body.w, 310.0))
    } else if area.h >= STORE_TALL_MIN && act.preview.written.is_some() {
        let (header, body) = area.split_top(22.0);
        (header.centered(220.0, header.h), body, body.inset(0.0, 2.0))
    } else {
        let (side, rest) = area.split_left(88.0);
        let (note, title_box) = side.split_top(side.h - 34.0);
        (title_box, note, if act.preview.written.is_some() { area } else { rest })
    };
    let ink = node_box(scene, title_box, Layer::Implementation, 1.0, true);
    let wordings = [&heading, name, short_title(protocol)];
    scene.fit_text(title_box.inset(2.0, 0.0), &wordings, PLAIN.bold().middle().color(ink));
    let unmet = missing(params, protocol);
    if !unmet.is_empty() && !note.inset(1.0, 1.0).overlaps(body) {
        let text = tr!("This run assumes {needs}.", needs = listed(&unmet));
        scene.fit_text(note, &[&text, tr!("Under other assumptions")], PLAIN.muted().middle());
    }
    let stage = Stage::new(sketch, body, cast::node_radius(scene, body.h.min(body.w * 0.56) / 8.0));
    stage.draw_links(scene, now);
    for index in (0..sketch.actors.len()).rev() {
        stage.draw_actor(scene, index, now);
    }
    stage.draw_messages(scene, now);
}

impl<'a> Stage<'a> {
    fn new(sketch: &'a Sketch, area: Rect, radius: f32) -> Self {
        let has_clients = sketch.actors.len() > sketch.node_count();
        let shares: &[(f32, f32)] = match sketch.node_count() {
            _ if has_clients => &[(0.36, 0.0), (0.69, 0.56), (0.36, 1.0)],
            3 => &[(0.22, 0.0), (0.8, 0.5), (0.22, 1.0)],
            _ => &[(0.22, 0.0), (0.78, 0.0), (0.78, 1.0), (0.22, 1.0)],
        };
        let mut inner =
            area.inset(0.0, radius + LINE_HEIGHT + if area.h > 180.0 { 6.0 } else { 0.0 });
        // A store's replicas have no remarks below them.
        if has_clients {
            inner.h += LINE_HEIGHT - 2.0;
        }
        let at = |(x, y): (f32, f32)| Point::new(inner.x + inner.w * x, inner.y + inner.h * y);
        let mut places: Vec<_> =
            shares.iter().map(|it| Rect::around(at(*it), radius, radius)).collect();
        if has_clients {
            let half = radius * 0.7 + 21.0;
            places.push(Rect::around(at((0.0, 0.0)).offset(36.0, 0.0), 40.0, half));
            places.push(Rect::around(at((1.0, 0.56)).offset(-36.0, 0.0), 40.0, half));
        }
        Self { sketch, area, radius, places }
    }

    /// Returns the ends of the link between two actors, on their outlines.
    fn link(&self, from: usize, to: usize) -> Line {
        let end = |own: usize, other: usize| {
            let (place, far) = (self.places[own], self.places[other].center());
            match self.sketch.actors[own].home {
                Some(_) => Client::port(place, far),
                None => place.center().toward(far, self.radius),
            }
        };
        (end(from, to), end(to, from))
    }

    /// Returns the horizontal position of the partition.
    fn cut_x(&self) -> f32 {
        self.places[0].center().x.midpoint(self.places[ISOLATED].center().x)
    }

    fn draw_links(&self, scene: &mut Scene, now: Time) {
        for (index, actor) in self.sketch.actors.iter().enumerate() {
            for other in (0..index).filter(|it| actor.home.is_none_or(|home| home == *it)) {
                let (from, to) = self.link(index, other);
                scene.line(from, to, Style::stroke(Color::Line, 1.5));
            }
        }
        if !self.sketch.cuts_at(now).is_empty() {
            let (x, area) = (self.cut_x(), self.area);
            let line = (Point::new(x, area.y + 4.0), Point::new(x, area.bottom() - 4.0));
            cast::zigzag(scene, line, scene.beat.grown_share(self.sketch.start.as_us()), &[]);
            let at = line.1.offset(10.0, -6.0);
            try_fit(scene, area, at, &[tr!("partition")], PLAIN.color(Color::Red));
        }
    }

    fn draw_actor(&self, scene: &mut Scene, index: usize, now: Time) {
        let (actor, place) = (&self.sketch.actors[index], self.places[index]);
        let Some(look) = actor.look(now) else { return };
        let (target, status) = (actor.target.clone(), look.status);
        scene.add_hit(Hit::pointer_only(target.clone(), actor.description(now), place));
        let (remark, color) = match &look.remark {
            _ if status == Status::Byzantine => (tr!("Byzantine"), Color::Red),
            Some((text, color)) => (text.as_str(), *color),
            None => (look.state.as_str(), Color::Muted),
        };
        let (center, middle) = (place.center(), self.area.center());
        let mut reach = self.radius * if status == Status::Byzantine { 1.2 } else { 1.0 } + 10.0;
        if actor.home.is_some() {
            Client { target, names: &[&actor.name], outcome: &[], color, status }
                .draw(scene, place);
        } else {
            let has_client = self.sketch.actors.iter().any(|it| it.home == Some(index));
            let side = match center.x < middle.x {
                true if has_client => Side::Above,
                false if has_client => Side::Below,
                true => Side::Left,
                false => Side::Right,
            };
            let value = look.value.clone();
            let node = Node { target, name: &actor.name, value, status, was_down: false };
            node.draw(scene, center, self.radius, side);
            reach *= if index > ISOLATED { -1.0 } else { 1.0 };
        }
        // A remark can be wider than a client's room, so it moves away from the edge.
        let mut style = PLAIN.middle().color(color);
        if color != Color::Muted {
            style = style.bold();
            style.font.size = if cast::fills_page(scene) { 16.0 } else { 13.0 };
        }
        let half = scene::metrics::text_width(remark, style.font) / 2.0;
        let x = center.x.min(self.area.right() - half).max(self.area.x + half);
        try_fit(scene, scene.bounds(), Point::new(x, center.y - reach), &[remark], style);
    }

    /// Draws the messages in flight, and those that the partition has stopped.
    fn draw_messages(&self, scene: &mut Scene, now: Time) {
        for it in self.sketch.messages.iter().take_while(|it| it.sent < now) {
            let is_cut =
                it.ending == Ending::Lost && self.sketch.cuts_at(now).contains(&(it.from, it.to));
            if now >= it.ended && !is_cut {
                continue;
            }
            let (from, mut to) = self.link(it.from, it.to);
            if is_cut {
                to = from.lerp(to, (self.cut_x() - from.x) / (to.x - from.x)).toward(from, 11.0);
            }
            let message = Message { target: it.target.clone(), value: it.value.clone() };
            let rect = if now < it.ended {
                message.draw(scene, (from, to), cast::progress(it.sent, it.ended, now))
            } else if it.from == ISOLATED {
                cast::cross(scene, to)
            } else {
                message.draw_lost(scene, (from, to))
            };
            let [from, to] = [it.from, it.to].map(|index| &self.sketch.actors[index].name);
            scene.add_hit(Hit::pointer_only(message.target, tr!("{from} to {to}"), rect));
        }
    }
}
