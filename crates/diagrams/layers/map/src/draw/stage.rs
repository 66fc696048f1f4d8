//! The *stage*: the nodes, clients and messages of one protocol's run.
//!
//! B is alone on the right of three nodes, so that a partition can isolate it. Four nodes form a
//! rectangle. The clients are beside their replicas, or above them on an upright card.

use super::circuit::PLAIN;
use crate::demonstration::Act;
use crate::focus::Settings;
use crate::preview::ISOLATED;
use crate::route::{listed, missing};
use crate::summary::title;
use diagram_kit::cast::{self, Side, Status};
use diagram_kit::network::{Actor, Body, ClientBody, Network, NodeBody, Role, Transit};
use figure::RunTarget;
use figure::sketch::{Look, Message, Sketch};
use i18n::tr;
use layers_shared::target::LayersTarget;
use machine::{NodeId, Time};
use scene::label::try_fit;
use scene::{Color, Hit, Playback, Point, Rect, Scene};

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

/// Draws an act at `now`. Only the act that the narration is about has a `play`, and hit regions
/// for its nodes and messages.
pub fn draw(
    params: &Settings,
    act: &Act,
    now: Time,
    mut area: Rect,
    play: Option<Playback<'_>>,
    scene: &mut Scene,
) {
    let (protocol, sketch) = (act.branch[2], &act.preview.sketch);
    let label = tr!("One run of {name}", name = title(protocol));
    scene.add_hit(Hit::pointer_only(LayersTarget::Preview, label, area));
    let unmet = missing(params, protocol);
    if !unmet.is_empty() {
        let (note, rest) = area.split_top(if area.h >= 200.0 { 34.0 } else { 16.0 });
        let text = tr!("This run assumes {needs}.", needs = listed(&unmet));
        scene.fit_text(note, &[&text, tr!("Under other assumptions")], PLAIN.muted().middle());
        area = rest;
    }
    let area = area.centered(area.w.min(480.0), area.h.min(300.0));
    let radius = cast::node_radius(scene, (area.h.min(area.w) / 11.0).max(12.0));
    Stage::new(sketch, area, radius).draw(now.max(sketch.start), play, scene);
}

/// Returns the id of a message.
fn id_of(message: &Message) -> u32 {
    match message.target.decode() {
        Some(RunTarget::Message(id)) => id,
        _ => u32::MAX,
    }
}

/// Returns the remark on an actor, with its colour.
fn remark(look: &Look) -> (&str, Color) {
    match &look.remark {
        _ if look.status == Status::Byzantine => (tr!("Byzantine"), Color::Red),
        Some((text, color)) => (text, *color),
        None => (&look.state, Color::Muted),
    }
}

impl<'a> Stage<'a> {
    fn new(sketch: &'a Sketch, area: Rect, radius: f32) -> Self {
        let has_clients = sketch.actors.len() > sketch.node_count();
        let is_upright = area.w < 1.6 * area.h;
        let shares: &[(f32, f32)] = match sketch.node_count() {
            _ if has_clients && is_upright => &[(0.22, 0.52), (0.78, 0.52), (0.36, 1.0)],
            _ if has_clients => &[(0.36, 0.0), (0.67, 0.56), (0.36, 1.0)],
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
            let clients = match is_upright {
                true => [0.22, 0.78].map(|x| Point::new(at((x, 0.0)).x, area.y + half + 4.0)),
                false => [at((0.0, 0.0)).offset(40.0, 0.0), at((1.0, 0.56)).offset(-40.0, 0.0)],
            };
            places.extend(clients.map(|it| Rect::around(it, 42.0, half)));
        }
        Self { sketch, area, radius, places }
    }

    fn draw(&self, now: Time, play: Option<Playback<'_>>, scene: &mut Scene) {
        let (is_current, play) = (play.is_some(), play.unwrap_or(Playback::PAUSED));
        let (sketch, id) = (self.sketch, |index: usize| NodeId(index as u8));
        let links = sketch.actors.iter().enumerate().flat_map(|(index, actor)| {
            let others = (0..index).filter(|it| actor.home.is_none_or(|home| home == *it));
            others.map(move |other| (id(other), id(index)))
        });
        let transit = |it: &Message| Transit {
            id: id_of(it),
            ends: (id(it.from), id(it.to)),
            sent: it.sent,
            ended: it.ended,
            loss: it.ending.loss(),
            // Only the write keeps its token at the partition.
            role: if it.from == ISOLATED && it.ended <= now {
                Role::Watched
            } else {
                Role::Followed
            },
            symbol: "",
        };
        let network = Network {
            now,
            area: self.area,
            actors: (0..sketch.actors.len()).filter_map(|index| self.actor(index, now)).collect(),
            links: links.collect(),
            is_blocked: &|from, to| sketch.cuts_at(now).contains(&(from.index(), to.index())),
            changed_at: sketch.start,
            messages: sketch.messages.iter().filter(|it| it.sent < now).map(transit).collect(),
            token: &|id| {
                let message = sketch.messages.iter().find(|it| id_of(it) == id);
                message.map_or_default(|it| it.value.clone())
            },
            names_partition: false,
            is_main_run: is_current,
            play,
        };
        let earlier_hits = std::mem::take(&mut scene.hits);
        network.draw(scene, &mut |scene| {
            (0..sketch.node_count()).for_each(|index| self.draw_remark(index, now, scene));
        });
        play.amend_record(|it| it.is_recording = true);
        // A recorded example offers no actions, and the legend is about the map.
        for hit in &mut scene.hits {
            (hit.focusable, hit.symbol) = (false, "");
        }
        scene.hits.splice(..0, earlier_hits);
    }

    fn actor(&self, index: usize, now: Time) -> Option<Actor> {
        let (actor, place) = (&self.sketch.actors[index], self.places[index]);
        let look = actor.look(now)?;
        let body = if actor.home.is_some() {
            let (text, color) = remark(look);
            Body::Client(ClientBody {
                room: place,
                captions: Vec::new(),
                outcome: vec![text.to_owned()],
                color,
            })
        } else {
            let client = self.sketch.actors.iter().position(|it| it.home == Some(index));
            let has_client = client.is_some_and(|it| self.places[it].bottom() > place.center().y);
            let side = match place.center().x < self.area.center().x {
                true if has_client => Side::Above,
                false if has_client => Side::Below,
                true => Side::Left,
                false => Side::Right,
            };
            Body::Node(NodeBody {
                at: place.center(),
                radius: self.radius,
                captions: vec![actor.name.clone()],
                side,
                value: look.value.clone(),
                status: look.status,
                was_down: false,
                is_leader: false,
            })
        };
        let (target, name, label) =
            (actor.target.clone(), actor.name.clone(), actor.description(now));
        Some(Actor { id: NodeId(index as u8), target, name, label, symbol: "", body })
    }

    /// Writes a node's remark on its outer side.
    fn draw_remark(&self, index: usize, now: Time, scene: &mut Scene) {
        let Some(look) = self.sketch.actors[index].look(now) else { return };
        let ((text, color), center) = (remark(look), self.places[index].center());
        let reach = self.radius * if look.status == Status::Byzantine { 1.2 } else { 1.0 } + 10.0;
        let style = PLAIN.middle().color(color);
        let style = if color == Color::Muted { style } else { style.bold() };
        let half = scene::metrics::text_width(text, style.font) / 2.0;
        let x = center.x.min(self.area.right() - half).max(self.area.x + half);
        let y = if index > ISOLATED { center.y + reach } else { center.y - reach };
        try_fit(scene, scene.bounds(), Point::new(x, y), &[text], style);
    }
}
