//! The messages and the cut links of a manual run, in which any process may propose.
//!
//! An *exchange* is one broadcast, or the equal answers to it. The newest exchanges have a *track*
//! each, with one label. The messages of older ones are faint dots above those tracks.

use super::Layout;
use super::links::add_hit;
use crate::competition;
use crate::draw::{Picture, glyph};
use crate::protocol::Msg;
use diagram_kit::cast::progress;
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::network::{Route, draw_loss, travelled_share};
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::consensus::paxos::Message;
use scene::{Color, Point, Rect, Scene, Style};
use sim::LossReason;

/// The number of tracks, the distance between them, and the height that they need.
const TRACKS: usize = 3;
const PITCH: f32 = 23.0;
pub const HEIGHT: f32 = TRACKS as f32 * PITCH + 7.0;

/// Draws the messages in flight, the marked losses, and the note about cut links.
pub fn draw(picture: &Picture<'_>, layout: &Layout, scene: &mut Scene) {
    let (world, now, top) = (picture.run.playhead(), picture.now(), layout.arrows.y);
    let point = |node: NodeId, y: f32| Point::new(layout.centre(node).x, y);
    for node in NodeSet::first(layout.count).iter() {
        scene.line(point(node, top), layout.centre(node).offset(0.0, -layout.radius), HAIRLINE);
    }
    let mut flights: Vec<_> = world.in_flight_messages().collect();
    machine::sort_by_key(&mut flights, |flight| flight.id.0);
    // Each exchange has its proposer and its label, and the place of that label.
    let mut exchanges: Vec<((NodeId, String), Point)> = Vec::new();
    for flight in flights.into_iter().rev() {
        let is_answer = matches!(
            flight.msg,
            Msg::Paxos(Message::Promise(..) | Message::Accepted(..) | Message::Nack(_))
        );
        let proposer = if is_answer { flight.to } else { flight.from };
        let label = competition::label(&flight.msg);
        let key = (proposer, if flight.is_held() { tr!("{label}, delayed") } else { label });
        let track = exchanges.iter().position(|(it, _)| *it == key).unwrap_or(exchanges.len());
        let y = if track < TRACKS { top + (TRACKS - track) as f32 * PITCH - 8.0 } else { top };
        let (from, to) = (point(flight.from, y), point(flight.to, y));
        let share = progress(flight.sent, flight.apparent_due(now), now);
        let at = from.lerp(to, share * travelled_share(flight.loss));
        if track < TRACKS {
            scene.line(from, to.toward(from, 4.0), Style::stroke(Color::Ink, 1.5));
            scene.arrow_head(from, to, 5.0, Style::fill(Color::Ink));
            scene.circle(from, 2.5, Style::fill(Color::Ink));
        }
        scene.circle(at, 3.5, Style::fill(Color::Gray));
        add_hit(flight, false, Rect::around(at, 6.0, 6.0), scene);
        if track == exchanges.len() {
            // The label is in the gap next to the proposer, where every arrow of this side passes.
            let peer = if is_answer { from } else { to };
            let pitch = layout.arrows.w / layout.count as f32;
            exchanges.push((key, point(proposer, y).toward(peer, pitch / 2.0)));
        }
    }
    for ((_, label), at) in exchanges.iter().take(TRACKS) {
        glyph::token(scene, *at, &glyph::word(label, false));
    }
    for (_, reason, message) in picture.report().marked_losses() {
        let (from, to) = (point(message.from, top), point(message.to, top));
        let at = if *reason == LossReason::Down { to } else { to.toward(from, 14.0) };
        let hit = draw_loss(scene, Route::straight((from, at)), (message.id.0, *reason), None);
        scene.add_hit(hit);
    }
    draw_cuts(picture, layout, scene);
}

/// Names the sides of a partition, or reports that links are cut.
fn draw_cuts(picture: &Picture<'_>, layout: &Layout, scene: &mut Scene) {
    let blocked = picture.run.playhead().blocked_links();
    if !blocked.any() {
        return;
    }
    let side = |group: &NodeSet| group.iter().map(marked).collect::<Vec<_>>().join(" ");
    let sides: Vec<_> = blocked.components(NodeSet::first(layout.count)).iter().map(side).collect();
    let partition = tr!("partition: {sides}", sides = sides.join(" | "));
    let labels = [partition.as_str(), tr!("links cut")];
    let labels = &labels[usize::from(sides.len() < 2)..];
    scene.fit_text(Rect { h: 16.0, ..layout.outer_link }, labels, layout.text.color(Color::Red));
}
