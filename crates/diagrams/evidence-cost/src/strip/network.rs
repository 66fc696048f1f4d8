//! Draws the nodes of the selected measurement, their messages, and a client that shows the downtime.

use crate::log::Flight;
use crate::narration::{MeasuredRun, short_duration};
use crate::target::CostTarget;
use diagram_kit::cast::{self, Client, Fill, Side, Status, Value, progress};
use diagram_kit::network::{self, Actor, Body, ClientBody, NodeBody, Role, Transit};
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::attestation::SUBJECT;
use scene::label::try_fit;
use scene::metrics::text_width;
use scene::{Beat, Color, Hit, Playback, Point, Rect, Scene};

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

/// The client, which is no process of the measurement.
const CLIENT: NodeId = NodeId(u8::MAX);

struct Network<'a> {
    measured_run: MeasuredRun<'a>,
    /// The time of the measurement.
    now: Time,
    /// The node whose false suspicion is shown.
    mistaken: Option<NodeId>,
    layout: Layout,
    /// The rectangle around the nodes' centres.
    span: Rect,
    radius: f32,
}

/// Draws the network at a time of the playhead.
pub fn draw(
    measured_run: MeasuredRun<'_>,
    playhead: Time,
    area: Rect,
    play: Playback<'_>,
    scene: &mut Scene,
) {
    let run = measured_run.run;
    let (client, area) = area.split_left((area.w * 0.25).min(112.0));
    let (layout, radius, margin) = match run.nodes.len() {
        _ if measured_run.is_lease() => (ROW, (area.h / 2.0 - 20.0).min(area.w / 14.0), 4.0),
        3 => (TRIANGLE, area.h * 0.16, 22.0),
        4 => (DIAMOND, area.h * 0.16, 22.0),
        _ => (PENTAGON, area.h * 0.16, 22.0),
    };
    let radius = cast::node_radius(scene, radius).max(2.0);
    let span = area.split_left((area.w - margin).max(0.0)).0.inset(radius + 4.0, radius + 7.0);
    let (now, mistaken) = (run.time(playhead), run.mistaken_at(playhead));
    let network = Network { measured_run, now, mistaken, layout, span, radius };
    let client = client.inset(2.0, (client.h - Client::HEIGHT).max(0.0) / 2.0);
    let nodes = run.nodes.iter().zip(layout).map(|(node, (.., side))| network.node(*node, *side));
    let is_trial = playhead < run.lead;
    let painted = network::Network {
        now: if is_trial { playhead } else { network.now },
        area,
        actors: nodes.chain([network.client(client)]).collect(),
        links: [&run.links[..], &[(CLIENT, SUBJECT)]].concat(),
        is_blocked: &|_, _| false,
        changed_at: Time::ZERO,
        messages: if is_trial { network.trial_losses() } else { network.flights(play.beat) },
        token: &|id| network.token(id, is_trial),
        names_partition: false,
        is_main_run: true,
        play,
    };
    let earlier_hits = std::mem::take(&mut scene.hits);
    painted.draw(scene, &mut |scene| run.nodes.iter().for_each(|it| network.annotate(scene, *it)));
    play.amend_record(|it| it.is_recording = true);
    // The measurement is not the link's run, so its messages have their own targets, and its links none.
    scene.hits.retain(|hit| !matches!(hit.target.decode(), Some(RunTarget::Link(_))));
    for hit in &mut scene.hits {
        if let Some(RunTarget::Message(id)) = hit.target.decode() {
            hit.target =
                if is_trial { CostTarget::Loss(id) } else { CostTarget::Message(id) }.into();
        }
    }
    scene.hits.splice(..0, earlier_hits);
}

impl Network<'_> {
    fn center(&self, node: NodeId) -> Point {
        let index = self.measured_run.run.nodes.iter().position(|it| *it == node);
        let (x, y, _) = self.layout[index.unwrap_or_default()];
        Point::new(self.span.x + x * self.span.w, self.span.y + y * self.span.h)
    }

    fn client(&self, room: Rect) -> Actor {
        let (run, name) = (self.measured_run.run, tr!("Client").to_owned());
        let duration = short_duration(self.now.saturating_sub(run.crash));
        let is_over = self.now >= run.end && !run.detections.is_empty();
        let wait = if is_over { tr!("waited {duration}") } else { tr!("waits {duration}") };
        let outcome = if self.now > run.crash { vec![wait, duration] } else { Vec::new() };
        let label = labelled(&name, outcome.first().map_or("", String::as_str));
        let captions = vec![name.clone()];
        let body = Body::Client(ClientBody { room, captions, outcome, color: Color::Red });
        Actor { id: CLIENT, target: CostTarget::Client.into(), name, label, symbol: "client", body }
    }

    fn node(&self, node: NodeId, side: Side) -> Actor {
        let (run, is_lease) = (self.measured_run.run, self.measured_run.is_lease());
        let (state, at) = (run.state(node, self.now), self.center(node));
        let is_service = is_lease && node == run.nodes[1];
        let is_crashed = node == SUBJECT && self.now >= run.crash;
        let holder = state.evidence.map(|(holder, _)| tr!("held by {node}", node = marked(holder)));
        // A small node has room only for the sign.
        let (word, sign, fill) = match &holder {
            _ if is_crashed => (tr!("crashed"), "", Fill::Hollow),
            _ if self.mistaken == Some(node) && is_lease => {
                (tr!("state of a lease" => "lapsed"), "!", Fill::Hollow)
            }
            _ if self.mistaken == Some(node) => {
                (tr!("state of a node" => "suspects"), "!", Fill::Hollow)
            }
            Some(holder) if is_service => {
                (holder.as_str(), tr!("state of a lock" => "held"), Fill::Hollow)
            }
            _ if state.holds_lease => (tr!("lease"), "", Fill::Solid),
            _ if is_lease => ("", "", Fill::Hollow),
            _ if node == SUBJECT => ("", "", Fill::Solid),
            _ if state.suspects => (tr!("state of a node" => "suspects"), "!", Fill::Hollow),
            _ => (tr!("state of a node" => "trusts"), "", Fill::Pale),
        };
        let fits = |text: &&str| text_width(text, super::SMALL.font) <= 2.1 * self.radius;
        let name = if is_service { tr!("Lock service").to_owned() } else { marked(node) };
        let (status, symbol) =
            if is_crashed { (Status::Crashed, "crashed") } else { (Status::Running, "replica") };
        let body = Body::Node(NodeBody {
            at,
            radius: self.radius,
            captions: vec![name.clone()],
            side,
            value: Value::new([word, sign].into_iter().find(fits).unwrap_or_default(), fill),
            status,
            was_down: false,
            is_leader: false,
        });
        let (target, label) = (CostTarget::Node(node.0).into(), labelled(&name, word));
        Actor { id: node, target, name, label, symbol, body }
    }

    /// Draws the time that is left to a node's evidence, and names its crash or its takeover.
    fn annotate(&self, scene: &mut Scene, node: NodeId) {
        let (run, at) = (self.measured_run.run, self.center(node));
        let evidence = run.state(node, self.now).evidence.filter(|_| self.mistaken != Some(node));
        let left = evidence.map(|(_, since)| {
            1.0 - progress(since, since + self.measured_run.params.lifetime, self.now)
        });
        if let Some(left) = left.filter(|left| *left > 0.0) {
            let is_stale = self.now >= run.crash && matches!(evidence, Some((SUBJECT, _)));
            cast::timer(
                scene,
                (at, self.radius),
                left,
                if is_stale { Color::Red } else { Color::Blue },
            );
            let ring = Rect::around(at, self.radius + 6.0, self.radius + 6.0);
            let hit =
                Hit::pointer_only(CostTarget::Node(node.0), tr!("time left in the lifetime"), ring);
            scene.hits.insert(0, hit.symbol("lifetime"));
        }
        let is_crashed = node == SUBJECT && self.now >= run.crash;
        let has_taken_over = run.detections.iter().any(|it| it.0 <= self.now && it.1 == node);
        // On a phone, the word for the crash would seem to continue the client's wait.
        let names_crash = is_crashed && !scene.is_narrow();
        if self.measured_run.is_lease() && (names_crash || has_taken_over) {
            let event = if is_crashed { tr!("crashed") } else { tr!("took over") };
            let above = at.offset(0.0, -self.radius - 11.0);
            try_fit(scene, scene.bounds(), above, &[event], super::SMALL.middle());
        }
    }

    /// Returns the messages in flight. Only those of the caption have tokens.
    fn flights(&self, beat: &Beat) -> Vec<Transit> {
        let run = self.measured_run.run;
        let sent = run.flights.iter().take_while(|it| it.sent <= self.now && self.now < run.end);
        let transit = |it: &Flight| {
            let is_key = beat.is_key(CostTarget::Message(it.id));
            let role = if is_key { Role::Followed } else { Role::Routine };
            let (id, ends) = (it.id, (it.from, it.to));
            Transit { id, ends, sent: it.sent, ended: it.due, loss: None, role, symbol: "" }
        };
        sent.filter(|it| self.now < it.due && run.shows(it)).map(transit).collect()
    }

    /// Returns the trial's lost messages, on the playhead's clock.
    fn trial_losses(&self) -> Vec<Transit> {
        let run = self.measured_run.run;
        let transit = |it: &Flight| Transit {
            sent: Time::ZERO,
            ended: run.trial_loss_time(),
            ..it.followed("")
        };
        run.trial.iter().flat_map(|trial| &trial.losses).map(transit).collect()
    }

    fn token(&self, id: u32, is_trial: bool) -> Value {
        let run = self.measured_run.run;
        let flights = run.trial.as_ref().filter(|_| is_trial).map_or(&run.flights, |it| &it.losses);
        match flights.iter().find(|it| it.id == id) {
            Some(flight) if !is_trial && run.carries_suspicion(flight) => {
                Value::new(tr!("message" => "{node} down", node = marked(SUBJECT)), Fill::Hollow)
            }
            flight => Value::new(flight.map_or("", |it| it.purpose.word()), Fill::Pale),
        }
    }
}

/// Returns the accessible name of an actor, with its state if it has one.
fn labelled(name: &str, meaning: &str) -> String {
    if meaning.is_empty() { name.to_owned() } else { tr!("{name}: {meaning}") }
}
