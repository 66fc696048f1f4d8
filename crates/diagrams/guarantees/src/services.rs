//! The services in the main picture, with their links and the buttons that insert more.
//!
//! Every replica runs all services. The picture shows those of the latest reader's replica.

use super::chain::ServiceKind;
use super::lanes::Lanes;
use super::layout::{Layout, Place, RING_GAP};
use super::target::ChainTarget;
use super::traffic::Flight;
use super::trips::{Source, Trip};
use diagram_kit::cast::{self, Status, progress};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::parts::text::attributes;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{self, Op, Outcome, Value};
use protocols::store::services::{Flag, Role, SERVICES_MAX, Timer};
use scene::label::try_fit;
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster;

const NOTE: TextStyle = TextStyle::new(13.0).middle();
/// The number of recent requests among which a cache's previous entry is sought.
const RECENT: usize = 64;

/// The value in a cache, and the time at which it expires.
type Entry = (Value, Time);

/// Draws a gateway or a router: a box with an arrow in each direction.
fn draw_forwarder(scene: &mut Scene, &Place { center, radius, .. }: &Place) {
    let stroke = Style::stroke(Color::Ink, 1.5);
    let body = Rect::around(center, radius, 0.8 * radius);
    scene.rect(body, radius / 4.0, stroke.filled(Color::Surface));
    for unit in [-radius, radius] {
        let at = |x: f32, y: f32| center.offset(x * unit, y * unit);
        scene.line(at(-0.4, -0.2), at(0.4, -0.2), stroke);
        scene.path().polyline([at(0.24, -0.36), at(0.4, -0.2), at(0.24, -0.04)]).draw(stroke);
    }
}

/// Draws the sign of the button that inserts a service.
pub fn draw_plus(scene: &mut Scene, at: Point) {
    let stroke = Style::stroke(Color::Gray, 1.0);
    scene.circle(at, 7.0, stroke.filled(Color::Surface));
    for (dx, dy) in [(3.5, 0.0), (0.0, 3.5)] {
        scene.line(at.offset(-dx, -dy), at.offset(dx, dy), stroke);
    }
}

impl Lanes<'_> {
    fn is_down(&self, replica: NodeId) -> bool {
        self.canvas.run.playhead().state(replica).is_none()
    }

    /// Returns two wordings of a replica's crash, which stops all its services.
    fn down_wordings(&self, replica: NodeId) -> [String; 2] {
        let name = self.report.name(replica);
        [tr!("replica {name} is down"), tr!("{name} is down")]
    }

    /// Returns the replica whose services are shown: the one that received the latest read or,
    /// while that one is down, the latest request.
    fn replica(&self) -> NodeId {
        let Some(request) = self.request() else { return NodeId(0) };
        let mut latest = self.report.operations().iter().rev();
        let read = latest.find(|it| it.invoked <= request.invoked && matches!(it.op, Op::Read(_)));
        let replica = read.map(|read| self.report.receiver(read));
        replica.filter(|it| !self.is_down(*it)).unwrap_or_else(|| self.report.receiver(request))
    }

    /// Draws the links, and then the services with their buttons.
    pub(super) fn draw_services(&self, layout: &Layout, flights: &[Flight], scene: &mut Scene) {
        let mut links: Vec<_> = layout.clients.iter().map(|it| layout.client_link(it.1)).collect();
        for (caller, service) in (0..).zip(&self.canvas.graph.services.graph) {
            service.calls.iter().for_each(|callee| links.extend(layout.link(caller, *callee)));
        }
        for (from, to) in links {
            scene.line(from, to, HAIRLINE);
        }
        for (index, stage) in layout.stages.iter().enumerate() {
            for &service in &stage.services {
                let place = layout.place(service);
                let label = self.draw_label(layout, (service, stage.merged.len()), scene);
                self.draw_service(service, place, flights, scene);
                for &merged in &stage.merged {
                    let hit = self.canvas.service_hit(merged, place.body());
                    scene.add_hit(Hit { focusable: false, ..hit });
                }
                scene.add_hit(self.canvas.service_hit(service, place.body().union(label)));
            }
            if let Some(&first) = stage.services.first().filter(|_| !scene.print) {
                let last = stage.services[stage.services.len() - 1];
                let level = layout.place(first).center.lerp(layout.place(last).center, 0.5).y;
                // The last button stays clear of the clients.
                let inset = if index + 1 == layout.stages.len() { 8.0 } else { 0.0 };
                let at = Point::new(layout.column(index).right() - inset, level);
                self.draw_button(first, at, scene);
            }
        }
    }

    /// Draws the button that inserts a service in front of another, unless the chain is full.
    fn draw_button(&self, service: u8, at: Point, scene: &mut Scene) {
        if self.canvas.graph.standalone.len() < SERVICES_MAX {
            draw_plus(scene, at);
            let name = self.canvas.graph.noun(service);
            let (label, room) =
                (tr!("Insert a service in front of {name}"), Rect::around(at, 12.0, 12.0));
            scene.add_hit(Hit::new(ChainTarget::Insert(service), label, room).symbol("edit"));
        }
    }

    /// Writes the name and the settings of a service, which also represents `merged` others.
    /// Returns the area of the text.
    fn draw_label(
        &self,
        layout: &Layout,
        (service, merged): (u8, usize),
        scene: &mut Scene,
    ) -> Rect {
        let (graph, place) = (self.canvas.graph, layout.place(service));
        let (first, second) = place.label.split_top(layout.text.font.line_height());
        if first.h < 1.0 {
            return place.body();
        }
        let names = [&graph.box_label(service, merged + 1), graph.role_label(service)];
        let name = scene.fit_text(first, &names, layout.text.bold().middle());
        let settings = match merged {
            0 => self.canvas.setting_wordings(service),
            _ => [tr!("in series"); 3].map(str::to_owned),
        };
        if second.h < 1.0 || settings[0].is_empty() {
            return name;
        }
        name.union(scene.fit_text(second, &settings.each_ref().map(String::as_str), NOTE.muted()))
    }

    fn draw_service(&self, service: u8, place: &Place, flights: &[Flight], scene: &mut Scene) {
        let replica = self.replica();
        let held = self.canvas.readable_value(self.canvas.run.playhead(), service, replica);
        match self.canvas.graph.service(service).role {
            _ if held.is_none() && self.is_down(replica) => {
                cast::node_body(scene, place.body(), &cast::Value::default(), Status::Crashed);
                let notes = self.down_wordings(replica);
                let (notes, style) =
                    (notes.each_ref().map(String::as_str), NOTE.bold().color(Color::Red));
                try_fit(scene, place.note.inset(0.0, -1.0), place.note.center(), &notes, style);
            }
            Role::Store(_) if held == Some(0) && self.is_recovering(service) => {
                self.draw_holder(service, place, None, scene);
                try_fit(scene, place.note, place.note.center(), &[tr!("recovering")], NOTE);
            }
            Role::Store(_) => self.draw_holder(service, place, held, scene),
            Role::Cache(lifetime) => {
                let mut entry = self.entry(service, replica);
                // The cache changes when the reply reaches it in the picture.
                if let Some(filled) = entry.map(|(_, expiry)| expiry.saturating_sub(lifetime))
                    && flights.iter().any(|it| it.is_reply_before(filled, place))
                {
                    entry = self.entry_before(filled, (service, lifetime), replica);
                }
                self.draw_cache((service, lifetime), place, entry, scene);
            }
            Role::Gateway | Role::Router => draw_forwarder(scene, place),
        }
    }

    /// Describes the value that a service holds. A gateway or a router has no description.
    pub(super) fn state_text(&self, service: u8) -> String {
        let (replica, now) = (self.replica(), self.report.now);
        let held = self.canvas.readable_value(self.canvas.run.playhead(), service, replica);
        let text = |value| crate::text::content(self.canvas.key(service), value);
        match self.canvas.graph.service(service).role {
            _ if held.is_none() && self.is_down(replica) => {
                let [long, _] = self.down_wordings(replica);
                long
            }
            Role::Store(_) if held == Some(0) && self.is_recovering(service) => {
                tr!("recovering").to_owned()
            }
            Role::Store(_) => held.map_or_default(text),
            Role::Cache(_) => match self.entry(service, replica) {
                Some((value, expiry)) if now < expiry => {
                    let time = duration((expiry - now).as_us());
                    attributes(&[&text(value), &tr!("expires in {time}")])
                }
                Some(_) => tr!("expired").to_owned(),
                None => tr!("cache" => "empty").to_owned(),
            },
            Role::Gateway | Role::Router => String::new(),
        }
    }

    /// Returns true if an empty linearizable store has acknowledged a write. After a restart, its
    /// replicas must first learn again which entries are committed.
    fn is_recovering(&self, store: u8) -> bool {
        let (graph, key) = (self.canvas.graph, self.canvas.key(store));
        let mut answered =
            self.report.operations().iter().filter(|it| it.answered_by(self.report.now));
        graph.standalone[usize::from(store)].0 == ServiceKind::Linearizable
            && graph.services.stores.len() == 1
            && answered.any(|it| matches!(it.op, Op::Write(written, _) if written == key))
    }

    /// Draws a store or a cache with its value.
    fn draw_holder(&self, service: u8, place: &Place, held: Option<Value>, scene: &mut Scene) {
        let mut value = held.map_or_default(|it| self.value(self.canvas.key(service), it));
        if 2.0 * cast::half_width(&value) > place.label.w {
            value.text.clear();
        }
        cast::node_body(scene, place.body(), &value, Status::Running);
    }

    /// Returns a cache's entry at the playhead.
    fn entry(&self, cache: u8, replica: NodeId) -> Option<Entry> {
        let (world, key) = (self.canvas.run.playhead(), self.canvas.key(cache));
        let state = cluster::server(world, replica)?;
        let expiry = world.timer(replica, client::Timer::Server(Timer::Expire(cache, key)));
        Some((state.cached(cache, key).or(state.expired(cache, key))?, expiry.unwrap_or_default()))
    }

    /// Returns the entry that a reply replaced at the time `at`, from the reply that had left it.
    fn entry_before(
        &self,
        at: Time,
        (cache, lifetime): (u8, Time),
        replica: NodeId,
    ) -> Option<Entry> {
        let (graph, report, delay) = (self.canvas.graph, self.report, self.trips.first()?.delay);
        let takes_writes = graph.services.writes_through && !graph.service(cache).has(Flag::Token);
        let (key, behind) = (self.canvas.key(cache), graph.chain.reachable_from(cache));
        let earlier = report.operations().iter().rev().filter(|it| it.answered_by(at));
        let mut local = earlier.take(RECENT).filter(|it| report.receiver(it) == replica);
        let (value, filled) = local.find_map(|request| {
            let value = match (request.op, request.outcome?) {
                (Op::Read(read), Outcome::Read(value, _)) if read == key => value,
                (Op::Write(written, value), _) if written == key && takes_writes => value,
                _ => return None,
            };
            let trip = Trip::of(request, graph, report, delay)?;
            let has_passed = trip.service != cache && behind.contains(&trip.service);
            (has_passed && trip.source != Source::Fallback).then_some((value, trip.answered))
        })?;
        let mut outages = report.record.outages(at).into_iter();
        let was_emptied = outages.any(|it| it.is_crash && it.node == replica && it.from >= filled);
        (!was_emptied).then_some((value, filled + lifetime))
    }

    /// Draws a cache, inside a ring that drains until its entry expires.
    fn draw_cache(
        &self,
        (cache, lifetime): (u8, Time),
        place: &Place,
        entry: Option<Entry>,
        scene: &mut Scene,
    ) {
        let now = self.report.now;
        // Only a fallback can still return an expired value.
        let has_fallback = self.canvas.graph.service(cache).has(Flag::Fallback);
        let usable = entry.filter(|(_, expiry)| now < *expiry || has_fallback);
        self.draw_holder(cache, place, usable.map(|(value, _)| value), scene);
        let notes = match entry {
            Some((_, expiry)) if now < expiry => {
                let remaining = 1.0 - progress(expiry.saturating_sub(lifetime), expiry, now);
                // Yellow is faint, so the ring has two strokes.
                for radius in [place.radius - 1.0, place.radius + 1.0] {
                    cast::timer(scene, (place.center, radius), remaining, Color::Yellow);
                }
                let time = duration((expiry - now).as_us());
                let (note, ring) =
                    (tr!("expires in {time}"), place.body().inset(-RING_GAP, -RING_GAP));
                scene.add_hit(
                    Hit::pointer_only(ChainTarget::Lifetime(cache), &note, ring).symbol("lifetime"),
                );
                [note, tr!("{time} left")]
            }
            _ if lifetime == Time::ZERO => return,
            Some(_) => [tr!("expired").to_owned(), String::new()],
            None => [tr!("cache" => "empty").to_owned(), String::new()],
        };
        let notes = notes.each_ref().map(String::as_str);
        try_fit(scene, place.note.inset(0.0, -1.0), place.note.center(), &notes, NOTE);
    }
}
