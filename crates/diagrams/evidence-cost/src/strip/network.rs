//! Draws the nodes of the selected measurement, their messages, and a client that shows the downtime.

use crate::log::Flight;
use crate::narration::{MeasuredRun, short_duration};
use crate::target::CostTarget;
use diagram_kit::cast::{self, Client, Fill, Line, Message, Node, Side, Status, Value, progress};
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::attestation::SUBJECT;
use scene::label::try_fit;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style};

/// The position of each node as shares of the width and the height, and the side of its name.
type Layout = &'static [(f32, f32, Side)];

const FIRST: (f32, f32, Side) = (0.0, 0.5, Side::Below);
const ROW: Layout = &[FIRST, (0.5, 0.5, Side::Below), (1.0, 0.5, Side::Below)];
const TRIANGLE: Layout = &[FIRST, (1.0, 0.0, Side::Right), (1.0, 1.0, Side::Right)];
const DIAMOND: Layout =
    &[FIRST, (0.5, 0.0, Side::Left), (1.0, 0.5, Side::Right), (0.5, 1.0, Side::Left)];
const PENTAGON: Layout = &[
    FIRST,
    (0.48, 0.0, Side::Left),
    (1.0, 0.0, Side::Right),
    (1.0, 1.0, Side::Right),
    (0.48, 1.0, Side::Left),
];

/// The share of its link after which the network loses a message.
const LOSS_SHARE: f32 = 0.75;
/// The largest number of routine messages in one frame.
const DOTS_MAX: usize = 60;

struct Network<'a> {
    measured_run: MeasuredRun<'a>,
    /// The time of the measurement.
    now: Time,
    layout: Layout,
    /// The rectangle around the nodes' centres.
    span: Rect,
    radius: f32,
}

/// Draws the network at a time of the playhead.
pub fn draw(measured_run: MeasuredRun<'_>, playhead: Time, area: Rect, scene: &mut Scene) {
    let run = measured_run.run;
    let (client, area) = area.split_left((area.w * 0.21).min(112.0));
    let (layout, radius, margin) = match run.nodes.len() {
        _ if measured_run.is_lease() => (ROW, (area.h / 2.0 - 20.0).min(area.w / 14.0), 4.0),
        3 => (TRIANGLE, area.h * 0.16, 22.0),
        4 => (DIAMOND, area.h * 0.16, 22.0),
        _ => (PENTAGON, area.h * 0.16, 22.0),
    };
    let radius = cast::node_radius(scene, radius).max(2.0);
    let span = area.split_left((area.w - margin).max(0.0)).0.inset(radius + 4.0, radius + 7.0);
    let network = Network { measured_run, now: run.time(playhead), layout, span, radius };
    for (from, to) in &run.links {
        let (from, to) = network.path(*from, *to);
        scene.line(from, to, Style::stroke(Color::Line, 1.25));
    }
    network.draw_client(scene, client.inset(2.0, (client.h - Client::HEIGHT).max(0.0) / 2.0));
    for (node, (.., side)) in run.nodes.iter().zip(layout) {
        network.draw_node(scene, *node, *side);
    }
    if playhead < run.lead || network.now >= run.end {
        network.draw_losses(scene, progress(Time::ZERO, run.lead * 3 / 4, playhead));
    } else {
        network.draw_messages(scene);
    }
}

impl Network<'_> {
    fn center(&self, node: NodeId) -> Point {
        let index = self.measured_run.run.nodes.iter().position(|it| *it == node);
        let (x, y, _) = self.layout[index.unwrap_or_default()];
        Point::new(self.span.x + x * self.span.w, self.span.y + y * self.span.h)
    }

    fn path(&self, from: NodeId, to: NodeId) -> Line {
        let (from, to) = (self.center(from), self.center(to));
        (from.toward(to, self.radius), to.toward(from, self.radius))
    }

    fn draw_client(&self, scene: &mut Scene, room: Rect) {
        let run = self.measured_run.run;
        let duration = short_duration(self.now.saturating_sub(run.crash));
        let is_over = self.now >= run.end && !run.detections.is_empty();
        let wait = if is_over { tr!("waited {duration}") } else { tr!("waits {duration}") };
        let outcome: &[&str] = if self.now > run.crash { &[&wait, &duration] } else { &[] };
        let (target, names) = (CostTarget::Client.into(), &[tr!("Client")]);
        Client { target, names, outcome, color: Color::Red, status: Status::Running }
            .draw(scene, room);
        let label = labelled(names[0], outcome.first().unwrap_or(&""));
        scene.add_hit(Hit::new(CostTarget::Client, label, room).symbol("client"));
    }

    fn draw_node(&self, scene: &mut Scene, node: NodeId, side: Side) {
        let (run, is_lease) = (self.measured_run.run, self.measured_run.is_lease());
        let (state, at) = (run.state(node, self.now), self.center(node));
        let is_service = is_lease && node == run.nodes[1];
        let is_crashed = node == SUBJECT && self.now >= run.crash;
        let holder = state.evidence.map(|(holder, _)| tr!("held by {node}", node = marked(holder)));
        // A small node has room only for the sign.
        let (word, sign, fill) = match &holder {
            _ if is_crashed => (tr!("crashed"), "", Fill::Hollow),
            Some(holder) if is_service => {
                (holder.as_str(), tr!("state of a lock" => "held"), Fill::Hollow)
            }
            _ if state.holds_lease => (tr!("lease"), "", Fill::Solid),
            _ if is_lease => ("", "", Fill::Hollow),
            _ if node == SUBJECT => ("", "", Fill::Solid),
            _ if state.suspects => (tr!("state of a node" => "suspects"), "!", Fill::Hollow),
            _ => (tr!("state of a node" => "trusts"), "", Fill::Pale),
        };
        let left = state.evidence.map(|(_, since)| {
            1.0 - progress(since, since + self.measured_run.params.lifetime, self.now)
        });
        if let Some(left) = left.filter(|left| *left > 0.0) {
            let is_stale = self.now >= run.crash && matches!(state.evidence, Some((SUBJECT, _)));
            cast::timer(
                scene,
                (at, self.radius),
                left,
                if is_stale { Color::Red } else { Color::Blue },
            );
            let ring = Rect::around(at, self.radius + 6.0, self.radius + 6.0);
            let hit =
                Hit::pointer_only(CostTarget::Node(node.0), tr!("time left in the lifetime"), ring);
            scene.add_hit(hit.symbol("lifetime"));
        }
        let fits = |text: &&str| text_width(text, super::SMALL.font) <= 2.1 * self.radius;
        let name = if is_service { tr!("Lock service").to_owned() } else { marked(node) };
        let target = CostTarget::Node(node.0);
        let value = Value::new([word, sign].into_iter().find(fits).unwrap_or_default(), fill);
        let (status, symbol) =
            if is_crashed { (Status::Crashed, "crashed") } else { (Status::Running, "replica") };
        let drawn = Node { target: target.into(), name: &name, value, status, was_down: false };
        let body = drawn.draw(scene, at, self.radius, side);
        let has_taken_over = run.detections.iter().any(|it| it.0 <= self.now && it.1 == node);
        if is_lease && (is_crashed || has_taken_over) {
            let event = if is_crashed { tr!("crashed") } else { tr!("took over") };
            let above = at.offset(0.0, -self.radius - 11.0);
            try_fit(scene, scene.bounds(), above, &[event], super::SMALL.middle());
        }
        scene.add_hit(Hit::new(target, labelled(&name, word), body).symbol(symbol));
    }

    fn draw_messages(&self, scene: &mut Scene) {
        let (run, mut dots) = (self.measured_run.run, 0);
        let sent = run.flights.iter().take_while(|it| it.sent <= self.now);
        for flight in sent.filter(|it| self.now < it.due && run.shows(it)) {
            let mut message = token(CostTarget::Message(flight.id), flight);
            if run.carries_suspicion(flight) {
                message.value = Value::new(
                    tr!("message" => "{node} down", node = marked(SUBJECT)),
                    Fill::Hollow,
                );
            }
            let (path, share) =
                (self.path(flight.from, flight.to), progress(flight.sent, flight.due, self.now));
            let rect = if scene.beat.key_messages.contains(&message.target) {
                message.draw(scene, path, share)
            } else if dots < DOTS_MAX {
                dots += 1;
                cast::faint_dot(scene, path.0.lerp(path.1, share))
            } else {
                continue;
            };
            scene.add_hit(Hit::pointer_only(message.target, message.value.text, rect));
        }
    }

    /// Draws the trial's lost messages after a share of their way.
    fn draw_losses(&self, scene: &mut Scene, share: f32) {
        for flight in self.measured_run.run.trial.iter().flat_map(|trial| &trial.losses) {
            let message = token(CostTarget::Loss(flight.id), flight);
            let (from, to) = self.path(flight.from, flight.to);
            let path = (from, from.lerp(to, LOSS_SHARE));
            let rect = if share < 1.0 {
                message.draw(scene, path, share)
            } else {
                message.draw_lost(scene, path)
            };
            scene.add_hit(Hit::pointer_only(
                message.target,
                tr!("Lost in a trial with message loss"),
                rect,
            ));
        }
    }
}

fn token(target: CostTarget<'_>, flight: &Flight) -> Message {
    Message { target: target.into(), value: Value::new(flight.purpose.word(), Fill::Pale) }
}

/// Returns the accessible name of an actor, with its state if it has one.
fn labelled(name: &str, meaning: &str) -> String {
    if meaning.is_empty() { name.to_owned() } else { tr!("{name}: {meaning}") }
}
