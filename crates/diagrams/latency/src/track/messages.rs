//! Draws the messages on the map, the trails of the racing reads, and the faults that touched them.

use super::Track;
use crate::diagram::is_scripted;
use crate::journey::Hop;
use crate::narration::episode;
use crate::params::ConsistencyLevel;
use crate::race::{Race, RacingRead};
use diagram_kit::cast::{self, Fill, Line, Message, Node, Side, Status, Value, aside, progress};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::label::try_fit;
use scene::{Color, Hit, Scene, Style, TextStyle};
use sim::LossReason;
use store_kit::cluster::{LoggedMessage, MessageKind, Purpose, SHOWN_KEY, message_style, text};
use store_kit::geography::{Pins, ROUTE};

/// The distance between a link and the lane for each of its directions.
const LANE_OFFSET: f32 = 3.5;
/// The largest number of lost messages that stay on the map.
const LOSSES_MAX: usize = 4;

/// A lost message of the episode.
struct Loss {
    message: Message,
    ends: (NodeId, NodeId),
    /// True if the receiver was down.
    found_down: bool,
}

impl Track<'_> {
    /// Returns the path of a hop. Each direction of a link has a lane of its own.
    fn lane(&self, hop: &Hop, pins: &Pins<'_>) -> Line {
        let path = pins.path(self.monitor, (hop.from, hop.to), hop.is_lost && !hop.found_down);
        (aside(path.0, path, LANE_OFFSET), aside(path.1, path, LANE_OFFSET))
    }

    /// Draws the path of a read between regions so far.
    pub(super) fn draw_trail(&self, racer: &RacingRead, pins: &Pins<'_>, scene: &mut Scene) {
        for (_, hop) in racer.messages() {
            if hop.sent < self.now() && self.leaves_region([hop.from, hop.to]) {
                let (from, to) = self.lane(hop, pins);
                let reached = from.lerp(to, progress(hop.sent, hop.ended, self.now()));
                scene.line(from, reached, Style::stroke(ROUTE, 2.0));
                if hop.ended <= self.now() && !hop.is_lost {
                    scene.arrow_head(from, from.lerp(to, 0.85), 6.0, Style::fill(ROUTE));
                }
            }
        }
    }

    fn token(&self, racer: &RacingRead, hop: &Hop) -> Value {
        let checks_leader = racer.level == ConsistencyLevel::ReadIndex;
        let word = match (hop.value, hop.kind) {
            (Some(value), _) if racer.read.key == SHOWN_KEY => {
                let fill = if hop.value == self.newest { Fill::Solid } else { Fill::Hollow };
                return Value::new(text::value(value), fill);
            }
            (Some(value), _) => &text::register(racer.read.key, value),
            // The leader's check is a round of heartbeats.
            (_, Some(MessageKind::Heartbeat)) if checks_leader => tr!("still leader?"),
            (_, Some(MessageKind::Ack)) => tr!("message" => "ok"),
            (_, kind) if kind == Some(MessageKind::Read) || hop.from == racer.read.id.client => {
                tr!("request" => "read")
            }
            _ => &hop.label,
        };
        Value::new(word, Fill::Hollow)
    }

    /// Draws the messages that the read is waiting for.
    pub(super) fn draw_reads(&self, pins: &Pins<'_>, scene: &mut Scene) {
        for racer in self.racers() {
            for (target, hop) in racer.messages() {
                if hop.from == hop.to || !(hop.sent..hop.ended).contains(&self.now()) {
                    continue;
                }
                let message = Message { target, value: self.token(racer, hop) };
                let share = progress(hop.sent, hop.ended, self.now());
                let rect = message.draw(scene, self.lane(hop, pins), share);
                scene.add_hit(Hit::pointer_only(message.target, &hop.label, rect).symbol("waited"));
            }
        }
    }

    /// Draws the other key messages, and the writes of a script on their way between replicas.
    pub(super) fn draw_other_messages(&self, pins: &Pins<'_>, scene: &mut Scene) {
        for flight in &self.monitor.snapshot().in_flight {
            let target = RunTarget::Message(flight.id).into();
            // A repeated copy of a value that its receiver has explains nothing.
            let [sender, receiver] = [flight.ends.0, flight.ends.1]
                .map(|it| self.monitor.snapshot().nodes[it.index()].server.value);
            let is_write = is_scripted(self.params)
                && (self.params.values.lazy_level().is_none() || sender != receiver)
                && matches!(flight.kind, MessageKind::Append | MessageKind::Write);
            let is_racing =
                || self.racers().flat_map(RacingRead::messages).any(|it| it.0 == target);
            let is_key = scene.beat.key_messages.contains(&target);
            if !(is_write || is_key)
                || pins.of(flight.ends.0) == pins.of(flight.ends.1)
                || is_racing()
            {
                continue;
            }
            let path = pins.path(self.monitor, flight.ends, flight.will_be_lost);
            let value = match self.failed_checks().iter().any(|[check, _]| check.id == flight.id) {
                true => Value::new(tr!("still leader?"), Fill::Hollow),
                false => self.monitor.message_token(self.run, flight.id),
            };
            let message = Message { target, value };
            let rect = message.draw(scene, path, progress(flight.sent, flight.due, self.now()));
            let hit = Hit::pointer_only(message.target, tr!("message"), rect);
            scene.add_hit(hit.symbol(message_style(flight.kind).symbol));
        }
    }

    /// Returns the [failed checks](RacingRead::failed_check) of the race.
    fn failed_checks(&self) -> Vec<[&LoggedMessage; 2]> {
        let Some(own) = self.race.map(Race::own) else { return Vec::new() };
        let record = self.monitor.report(self.run, self.now()).record;
        own.read.hops.iter().filter_map(|hop| own.failed_check(hop, record)).collect()
    }

    /// Returns the lost messages of the race so far, and then those of the script's other requests.
    fn losses(&self) -> Vec<Loss> {
        let (mut losses, report) = (Vec::new(), self.monitor.report(self.run, self.now()));
        for racer in self.racers() {
            let lost = racer.messages().filter(|(_, hop)| hop.is_lost && hop.ended <= self.now());
            losses.extend(lost.map(|(target, hop)| Loss {
                message: Message { target, value: self.token(racer, hop) },
                ends: (hop.from, hop.to),
                found_down: hop.found_down,
            }));
        }
        let episode = episode(self.params, self.run, &report);
        let logged = episode.losses(&report).into_iter();
        let checks = self.failed_checks().into_iter().map(|[_, lost]| lost);
        let logged = checks
            .filter(|it| it.sent >= episode.start && it.ended <= Some(report.now))
            .chain(logged.filter(|it| it.purpose != Purpose::Heartbeat));
        // The losses of a partition explain nothing once it has healed.
        let blocked = &self.monitor.snapshot().blocked_links;
        let logged = logged
            .filter(|it| it.loss != Some(LossReason::Cut) || blocked.is_blocked(it.from, it.to));
        losses.extend(logged.map(|it| Loss {
            message: Message { target: RunTarget::Message(it.id).into(), value: report.token(it) },
            ends: (it.from, it.to),
            found_down: it.loss == Some(LossReason::Down),
        }));
        losses
    }

    /// Marks the replicas that were down when the episode needed them, and one loss on each link.
    pub(super) fn draw_faults(&self, pins: &Pins<'_>, scene: &mut Scene) {
        let (losses, report) = (self.losses(), self.monitor.report(self.run, self.now()));
        let down: NodeSet = losses.iter().filter(|it| it.found_down).map(|it| it.ends.1).collect();
        for id in down.iter().filter(|id| self.run.playhead().state(*id).is_some()) {
            let (target, value) = (report.actor(id), Value::default());
            let node = Node { target, name: "", value, status: Status::Running, was_down: true };
            let sides = [Side::Above, Side::Below, Side::Right, Side::Left];
            node.draw_name(scene, pins.body(id), &sides, &|_| true);
        }
        let mut links = Vec::new();
        // After a restart, the link works again, and the replica's own mark explains the loss.
        let is_current =
            |it: &Loss| !it.found_down || self.run.playhead().state(it.ends.1).is_none();
        for Loss { message, ends: ends @ (from, to), found_down } in
            losses.into_iter().filter(is_current)
        {
            let link = (from.min(to), from.max(to));
            if links.len() < LOSSES_MAX && !links.contains(&link) && pins.of(from) != pins.of(to) {
                links.push(link);
                let path = pins.path(self.monitor, ends, !found_down);
                // On a short link, a token would be in the way of the next attempt.
                let has_room =
                    path.0.distance(path.1) > 4.0 * cast::half_width(&message.value) + 28.0;
                scene.line(path.0, path.1, Style::stroke(Color::Red, 1.25).dashed());
                let rect = if has_room {
                    message.draw_lost(scene, path)
                } else {
                    cast::cross(scene, path.1)
                };
                let (word, style) =
                    (tr!("message" => "lost"), TextStyle::new(13.0).middle().color(Color::Red));
                // A loss at a crashed replica has that replica's mark instead of a word.
                [-15.0, 15.0].into_iter().filter(|_| !found_down).find_map(|dy| {
                    try_fit(scene, scene.bounds(), path.1.offset(0.0, dy), &[word], style)
                });
                scene.add_hit(
                    Hit::pointer_only(message.target, tr!("message lost"), rect).symbol("lost"),
                );
            }
        }
    }
}
