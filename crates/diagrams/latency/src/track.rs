//! Draws the upper part of the main picture: two reads that race across the map.
//!
//! In a *race*, a read at a weak consistency level and a read at a strong level start together.
//! Each *racer* has a stopwatch next to the map. On the map, it leaves a trail along its *hops*,
//! which are the messages that it waits for.

use super::diagram::Store;
use super::journey::Hop;
use super::params::{ConsistencyLevel, Params};
use super::race::{self, Race, RacingRead};
use super::target::LatencyTarget;
use diagram_kit::parts::label::{is_free, try_fit};
use diagram_kit::parts::replica::{self, Look};
use i18n::tr;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClusterMonitor, MessageKind, Run, SHOWN_KEY};
use store_kit::geography::{Map, Pins, Projection, ROUTE};

use diagram_kit::cast::progress;
use diagram_kit::parts::traveller::traveller;
use machine::{NodeId, Time};
use protocols::store::client::Value;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// Regions that are all within this distance of the first are too close together for a map.
const MAP_SPREAD_MIN: f32 = 50.0;
/// The distance between a link and the lane for each of its directions.
const LANE_OFFSET: f32 = 3.5;

/// The data for the map and the stopwatches.
pub struct Track<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run on screen.
    pub run: &'a Run<Store>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The coastlines.
    pub map: &'a Map,
    /// The latest race that has started.
    pub race: Option<&'a Race>,
    /// The newest value at the playhead.
    pub newest: Option<Value>,
}

impl Track<'_> {
    /// Draws the stopwatches and the map into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let narrow = area.is_narrow();
        let [stopwatches, map_area] = match narrow {
            true => area.rows([Fixed(52.0), Share(1.0)], 0.0),
            false => area.columns([Fixed(206.0), Share(1.0)], 0.0),
        };
        let stopwatches = if narrow {
            stopwatches.inset(10.0, 3.0)
        } else {
            stopwatches.inset(0.0, 4.0).split_left(16.0).1
        };
        for (index, level) in race::levels(self.params.values.level).into_iter().enumerate() {
            let racer = self.race.map(|race| &race.reads[index]);
            self.draw_stopwatch(level, racer, stopwatches.row(index, 2, 2.0), scene);
        }
        // This target covers the whole map, so it goes beneath all others.
        let label = tr!("The messages that your two reads wait for");
        scene.add_hit(Hit::pointer_only(LatencyTarget::Route, label, map_area).symbol("waited"));
        let pins = self.draw_map(map_area, scene);
        self.racers().for_each(|racer| self.draw_trail(racer, &pins, scene));
        pins.draw(self.run, self.monitor, scene);
        pins.draw_names(self.monitor, &[], &|server| self.late_value(server), scene);
        let mut labelled = Vec::new();
        for racer in self.racers() {
            self.draw_read(racer, &pins, scene);
            for (ends, count, time) in racer.read.round_trips(self.now()) {
                // The stopwatch of a local read already has the time within the region.
                if self.leaves_region(ends) && !labelled.contains(&ends) {
                    labelled.push(ends);
                    pins.label_round_trips(ends, count, time, scene);
                }
            }
        }
        self.draw_writes(&pins, scene);
    }

    fn now(&self) -> Time {
        self.monitor.snapshot().at
    }

    fn racers(&self) -> impl Iterator<Item = &RacingRead> {
        self.race.into_iter().flat_map(|race| &race.reads)
    }

    fn leaves_region(&self, [from, to]: [NodeId; 2]) -> bool {
        let sites = self.params.texts.sites();
        sites.region_of(from) != sites.region_of(to)
    }

    /// Returns the outcome of a read so far, with the look of its badge.
    fn outcome(&self, racer: Option<&RacingRead>) -> (String, Look) {
        let Some(racer @ RacingRead { read, .. }) = racer else {
            return (tr!("not started").to_owned(), Look::Crashed);
        };
        let (text, look) = match racer.value() {
            _ if self.now() < read.ended => (tr!("waiting"), Look::Crashed),
            _ if read.is_refused => (tr!("refused"), Look::Faulty),
            _ if read.is_timed_out => (tr!("timed out"), Look::Faulty),
            _ if read.value.is_none() => (tr!("failed"), Look::Faulty),
            Some(value) if read.is_stale => return (tr!("stale: {value}"), Look::Faulty),
            Some(value) if read.key == SHOWN_KEY && read.value == self.newest => {
                return (tr!("newest: {value}"), Look::Solid(Token::Blue));
            }
            // A read that is not stale can still miss a write that has not finished.
            Some(value) => return (value, Look::Hollow),
            // The read really ran at another time than its rival, so its value is left out.
            None => (tr!("answered"), Look::Hollow),
        };
        (text.to_owned(), look)
    }

    /// Draws the name of a read, the time that it has taken so far, and its outcome.
    fn draw_stopwatch(
        &self,
        level: ConsistencyLevel,
        racer: Option<&RacingRead>,
        area: Rect,
        scene: &mut Scene,
    ) {
        let elapsed = racer.map(|racer| self.now().min(racer.read.ended) - racer.read.invoked);
        let elapsed = elapsed.filter(|elapsed| *elapsed > Time::ZERO);
        let time = elapsed.map_or_else(|| "0 ms".to_owned(), |it| number::duration(it.as_us()));
        let text = TextStyle::new(13.0).bold();
        let ([name_area, time_area, badge], name_style, time_style) = if scene.is_narrow() {
            let spans = [Fixed(126.0), Fixed(66.0), Share(1.0)];
            (area.columns(spans, 8.0), text, TextStyle::new(15.0).end())
        } else {
            let spans = [Fixed(18.0), Fixed(29.0), Fixed(23.0)];
            let size = (area.h * 0.3).clamp(13.0, 26.0);
            (
                area.centered(area.w, 74.0).rows(spans, 2.0),
                TextStyle::new(15.0),
                TextStyle::new(size),
            )
        };
        scene.fit_text(name_area, &[race::names(level)[1]], name_style.bold());
        let drawn = scene.fit_text(time_area, &[&time], time_style.bold());
        if let Some(sum) = racer.and_then(|racer| racer.read.sum_of_round_trips(self.now())) {
            let at = Point::new(drawn.right() + 6.0, drawn.center().y + 4.0);
            try_fit(scene, time_area, at, &[&sum], TextStyle::new(13.0).token(ROUTE));
        }
        let (outcome, look) = self.outcome(racer);
        let (style, ink) = look.styles();
        let badge = Rect { w: badge.w.min(text_width(&outcome, text.font) + 20.0), ..badge };
        scene.rect(badge.inset(0.0, 0.5), 5.0, style);
        scene.fit_text(badge, &[&outcome], text.middle().token(ink));
    }

    /// Draws the land and returns the positions on it. Regions that have no coordinates, or that
    /// lie in one city, are arranged on an ellipse instead.
    fn draw_map(&self, area: Rect, scene: &mut Scene) -> Pins<'_> {
        let sites = self.params.texts.sites();
        let mut regions = sites.servers.clone();
        let own_region = sites.region_of(sites.own_client());
        if !regions.contains(&own_region) {
            regions.push(own_region);
        }
        let radius =
            if area.h < 180.0 || scene.is_narrow() { 12.0 } else { replica::radius(scene, 22.0) };
        // The margin on the right is for the client, and the one below is for a name.
        let inner = Rect { w: area.w - radius - 38.0, h: area.h - 38.0, ..area };
        let inner = inner.inset(17.0, radius);
        let location = |region: &usize| sites.matrix.regions()[*region].coordinates;
        let locations: Vec<_> = regions.iter().filter_map(location).collect();
        let projection = Projection::of(&locations, inner);
        let mut points: Vec<Point> = locations.iter().map(|it| projection.point(*it)).collect();
        if points.len() == regions.len()
            && points.iter().any(|at| at.distance(points[0]) > MAP_SPREAD_MIN)
        {
            scene.clip(area.inset(1.0, 1.0), |scene| projection.draw(self.map, scene));
        } else {
            let point = |index: usize| {
                let angle = std::f32::consts::TAU * (index as f32 + 0.5) / regions.len() as f32;
                let (sin, cos) = scene::sin_cos(angle);
                inner.center().offset(-sin * inner.w * 0.36, cos * inner.h * 0.38)
            };
            points = (0..regions.len()).map(point).collect();
        }
        let index = |region| regions.iter().position(|other| *other == region).unwrap_or_default();
        Pins::new(sites, area, radius, &|region| points[index(region)])
    }

    /// Returns the point that a message has reached. A lost message stops on its way.
    fn position(&self, hop: &Hop, pins: &Pins<'_>) -> Point {
        let end =
            if hop.is_lost { pins.stop(self.monitor, (hop.from, hop.to)) } else { pins.of(hop.to) };
        pins.of(hop.from).lerp(end, progress(hop.sent, hop.ended, self.now()))
    }

    /// Draws the path of a read so far. Each direction of a link has a lane of its own.
    fn draw_trail(&self, racer: &RacingRead, pins: &Pins<'_>, scene: &mut Scene) {
        for hop in
            racer.read.lost.iter().chain(&racer.read.hops).filter(|hop| hop.sent < self.now())
        {
            let (from, to) = (pins.of(hop.from), pins.of(hop.to));
            let scale = LANE_OFFSET / from.distance(to).max(1.0);
            let in_lane = |at: Point| at.offset((from.y - to.y) * scale, (to.x - from.x) * scale);
            let (reached, has_ended) = (in_lane(self.position(hop, pins)), hop.ended <= self.now());
            if self.leaves_region([hop.from, hop.to]) {
                scene.line(in_lane(from), reached, Style::stroke(ROUTE, 2.0));
                if has_ended && !hop.is_lost {
                    let tip = in_lane(from.lerp(to, 0.8));
                    scene.arrow_head(in_lane(from), tip, 6.0, Style::fill(ROUTE));
                }
            }
            if has_ended && hop.is_lost {
                scene.mark(reached, Shape::Cross, 6.0, Style::stroke(Token::Red, 2.5));
            }
        }
    }

    /// Explains why a replica has another value than the stale one that it returned in the race.
    fn late_value(&self, server: usize) -> Option<String> {
        let value = self.monitor.snapshot().nodes[server].server.value;
        let was_too_early = |RacingRead { read, .. }: &&RacingRead| {
            self.params.values.clients.pace == Pace::Manual
                && read.ended <= self.now()
                && (read.key, read.is_stale) == (SHOWN_KEY, true)
                && read.value != Some(value)
                && read.hops.last().is_some_and(|response| response.from.index() == server)
        };
        let value = self.racers().find(was_too_early)?.value()?;
        Some(tr!("had {value} when read"))
    }

    /// Draws the message that a read is waiting for.
    fn draw_read(&self, racer: &RacingRead, pins: &Pins<'_>, scene: &mut Scene) {
        let now = self.now();
        if let Some(hop) = racer.read.hops.iter().rfind(|hop| hop.sent <= now && now < hop.ended) {
            let label = match racer.level {
                // The value of a read from another time cannot be compared with its rival's.
                _ if hop.reports_value && !racer.is_simultaneous => tr!("message" => "value"),
                // The leader's check is a round of heartbeats.
                ConsistencyLevel::ReadIndex if hop.kind == Some(MessageKind::Heartbeat) => {
                    tr!("Am I still the leader?")
                }
                ConsistencyLevel::ReadIndex if hop.kind == Some(MessageKind::Ack) => tr!("Yes"),
                _ => &hop.label,
            };
            traveller(scene, self.position(hop, pins), &[label], ROUTE, true);
        }
    }

    /// Draws the writes of a scripted run on their way between replicas.
    fn draw_writes(&self, pins: &Pins<'_>, scene: &mut Scene) {
        let snapshot = self.monitor.snapshot();
        if self.params.values.clients.pace != Pace::Manual {
            return;
        }
        for flight in &snapshot.in_flight {
            let (from, to) = flight.ends;
            let is_between_replicas = from.max(to).index() < snapshot.servers;
            if is_between_replicas
                && matches!(flight.kind, MessageKind::Append | MessageKind::Write)
            {
                let at = pins.of(from).lerp(pins.of(to), flight.progress(self.now()));
                let label = ClusterMonitor::message_label(self.run, flight.id);
                if is_free(scene, Rect::around(at, 6.0, 6.0)) {
                    traveller(scene, at, &[&label], Token::Blue, false);
                }
            }
        }
    }
}
