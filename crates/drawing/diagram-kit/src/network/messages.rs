//! Chooses and draws the messages in flight, and the losses that still describe the present.

use super::{Network, Painter, Route, draw_loss};
use crate::cast::{self, Fill, Message, Value};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::label::is_free;
use scene::{Color, Hit, Point, Rect, Scene};
use sim::LossReason;
use std::cmp::Reverse;

/// The largest numbers of drawn messages in flight that are not followed, and of tokens in flight.
const ROUTINE_MAX: usize = 60;
const TOKENS_MAX: usize = 12;
/// The largest numbers of drawn losses, and of those that keep their tokens.
const LOSSES_MAX: usize = 8;
const LOST_TOKENS_MAX: usize = 3;
/// The time for which an unimportant loss stays, as a multiple of its time in flight.
const LINGERING: u64 = 4;
/// The same for the token of a lost key message.
const KEY_LINGERING: u64 = 1;
/// The smallest distance between two crosses.
const CROSS_GAP: f32 = 12.0;
/// Half the size of a cross.
const CROSS_REACH: f32 = 6.0;
/// The share of its path by which a cross retreats from a text, and the largest number of such steps.
const RETREAT: f32 = 0.1;
const RETREATS_MAX: u8 = 8;
/// The same share for a cross that must stay near its crashed receiver.
const RECEIVER_RETREAT: f32 = 0.04;
const DOT_RADIUS: f32 = 4.0;
const DOT_TRAIL: f32 = 18.0;

/// The importance of a message. A key message of the present cue is always followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// A faint dot, which is absent in print and on a blocked link.
    Routine,
    /// A grey dot with a trail, such as a heartbeat that the picture is about.
    Watched,
    /// An earlier loss. Its cross is beside its link, so that no later message seems lost, and it
    /// stays until the links change.
    Marked,
    /// A token. If it is lost, it stays until the links change or its link carries another token.
    Followed,
}

/// One message of a run.
#[derive(Clone, Copy, Debug)]
pub struct Transit {
    /// The message id.
    pub id: u32,
    /// The sender and the receiver.
    pub ends: (NodeId, NodeId),
    /// The send time.
    pub sent: Time,
    /// The time at which it arrives or is lost, which may be in the future.
    pub ended: Time,
    /// The reason for which it is lost at that time, unless it arrives.
    pub loss: Option<LossReason>,
    /// Its importance.
    pub role: Role,
    /// The id of its legend symbol.
    pub symbol: &'static str,
}

impl Transit {
    /// Returns the role in a network. A cue can outlast its lost key message, whose token then
    /// gives way to a cross.
    fn role_in(&self, network: &Network<'_>) -> Role {
        let is_key = self.role != Role::Followed
            && network.now <= self.ended + self.ended.saturating_sub(self.sent) * KEY_LINGERING
            && network.play.beat.is_key(RunTarget::Message(self.id));
        if is_key { Role::Followed } else { self.role }
    }
}

impl<'a> Painter<'a> {
    /// Returns true if a lost message still describes the present.
    fn is_current(&self, loss: &Transit, role: Role) -> bool {
        let (network, (from, to)) = (self.network, loss.ends);
        let is_blocked = (network.is_blocked)(from, to);
        // After a heal, the cross of a message that left before it would look like a new fault.
        let since = if is_blocked { loss.ended } else { loss.sent };
        let mut later =
            network.messages.iter().filter(|it| it.ends == loss.ends && it.id > loss.id);
        since >= network.changed_at
            && match (role, is_blocked) {
                (Role::Routine, true) => false,
                (Role::Watched | Role::Marked, true) => !self.has_own_cross(loss.ends),
                (Role::Marked, false) => true,
                (Role::Followed, _) => !later.any(|it| {
                    it.role == Role::Followed && it.loss.is_none() && it.sent <= network.now
                }),
                (_, false) => {
                    network.now <= loss.ended + loss.ended.saturating_sub(loss.sent) * LINGERING
                        && !later.any(|it| it.loss.is_none() && it.ended <= network.now)
                }
            }
    }

    /// Returns the losses to draw, the most important first. No two are at the same place.
    pub(super) fn losses(&self) -> Vec<&'a Transit> {
        let network = self.network;
        let is_recent = |it: &&Transit| {
            it.loss.is_some() && (network.changed_at..=network.now).contains(&it.ended)
        };
        let mut lost: Vec<_> =
            network.messages.iter().filter(is_recent).map(|it| (it.role_in(network), it)).collect();
        // The same link always wins a place, so that no cross jumps between two links.
        machine::sort_by_key(&mut lost, |(role, it)| (Reverse(*role), it.ends, Reverse(it.id)));
        lost.dedup_by_key(|(role, it)| (*role, it.ends));
        let (mut losses, mut crosses) = (Vec::new(), Vec::<Point>::new());
        for (role, loss) in lost {
            let Some(end) = self.path(loss).map(|path| path.point(1.0)) else { continue };
            let is_apart = crosses.iter().all(|cross| cross.distance(end) >= CROSS_GAP);
            if is_apart && losses.len() < LOSSES_MAX && self.is_current(loss, role) {
                losses.push(loss);
                crosses.push(end);
            }
        }
        losses
    }

    pub(super) fn draw_losses(&self, scene: &mut Scene, losses: &[&Transit]) {
        for (index, loss) in losses.iter().enumerate() {
            let (Some(path), Some(reason)) = (self.path(loss), loss.loss) else { continue };
            let Some(path) = clear_of_texts(scene, path, reason) else { continue };
            if loss.role != Role::Marked {
                path.draw_lost_way(scene);
            }
            let has_token = index < LOST_TOKENS_MAX && loss.role_in(self.network) == Role::Followed;
            // On a short path, a word would hide the link and the cross.
            let fits = |it: &Value| {
                let width = 2.0 * cast::half_width(it);
                width <= 2.0 * cast::MESSAGE_RADIUS || path.share_of(width + CROSS_REACH) <= 1.0
            };
            let token = has_token.then(|| (self.network.token)(loss.id)).filter(fits);
            let hit = draw_loss(scene, path, (loss.id, reason), token);
            if self.network.is_main_run {
                scene.add_hit(hit);
            }
        }
    }

    /// Returns the messages in flight that are drawn, with their roles, from the lowest to the topmost.
    fn flights(&self, scene: &Scene) -> Vec<(Role, &'a Transit)> {
        let network = self.network;
        let in_flight =
            network.messages.iter().filter(|it| (it.sent..it.ended).contains(&network.now));
        let mut flights: Vec<_> = in_flight.map(|it| (it.role_in(network), it)).collect();
        flights.retain(|(role, it)| {
            *role > Role::Routine
                || !(scene.print || it.loss.is_some() && (network.is_blocked)(it.ends.0, it.ends.1))
        });
        // Thinning by id keeps a message visible for its whole flight.
        let count = flights.iter().filter(|(role, _)| *role < Role::Followed).count();
        let stride = count.div_ceil(ROUTINE_MAX).next_power_of_two() as u32;
        let is_kept = |id: u32| (id.wrapping_mul(0x9e37_79b9) >> 16).is_multiple_of(stride);
        flights.retain(|(role, it)| *role == Role::Followed || is_kept(it.id));
        machine::sort_by_key(&mut flights, |(role, it)| (*role, it.id));
        flights
    }

    pub(super) fn draw_flights(&self, scene: &mut Scene) {
        let (network, beat, flights) = (self.network, self.network.play.beat, self.flights(scene));
        let is_crowded =
            flights.iter().filter(|(role, _)| *role == Role::Followed).count() > TOKENS_MAX;
        for (role, message) in flights {
            let (Some(path), Some(from), Some(to)) =
                (self.path(message), network.actor(message.ends.0), network.actor(message.ends.1))
            else {
                continue;
            };
            let target = RunTarget::Message(message.id);
            let progress = cast::progress(message.sent, message.ended, network.now);
            let (start, at) = path.chord(progress);
            let is_token = role == Role::Followed && (!is_crowded || beat.is_key(target));
            let rect = if is_token {
                let value = (network.token)(message.id);
                path.draw_message(scene, &Message { target: target.into(), value }, progress, beat)
            } else if matches!(role, Role::Watched | Role::Marked) {
                draw_dot(scene, start, at)
            } else {
                cast::faint_dot(scene, at)
            };
            if network.is_main_run {
                let label = tr!("Message from {from} to {to}", from = from.name, to = to.name);
                // The actors' regions stay above those of the dots, so that a passing dot takes no click.
                let index = if is_token { scene.hits.len() } else { 0 };
                scene
                    .hits
                    .insert(index, Hit::pointer_only(target, label, rect).symbol(message.symbol));
            }
        }
    }
}

/// Shortens the path of a lost message until its cross covers no text, if that is possible.
fn clear_of_texts(scene: &Scene, path: Route, reason: LossReason) -> Option<Route> {
    let stride = if reason == LossReason::Down { RECEIVER_RETREAT } else { RETREAT };
    let mut paths = (0..RETREATS_MAX).map(|step| path.shortened(1.0 - f32::from(step) * stride));
    paths.find(|it| is_free(scene, Rect::around(it.point(1.0), CROSS_REACH, CROSS_REACH)))
}

/// Draws a watched message that has travelled from `start` to `at`, and returns its rectangle.
fn draw_dot(scene: &mut Scene, start: Point, at: Point) -> Rect {
    let body = Rect::around(at, DOT_RADIUS, DOT_RADIUS);
    if !is_free(scene, body) {
        return cast::faint_dot(scene, at);
    }
    let value = Value { tint: Some(Color::Gray), ..Value::new("", Fill::Solid) };
    cast::trail(scene, (at, at.toward(start, at.distance(start).min(DOT_TRAIL))), &value);
    cast::token(scene, body, &value);
    body
}
