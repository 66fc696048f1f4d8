//! Draws the upper part of the main picture: two reads that race across the map.
//!
//! In a *race*, a read at a weak consistency level and a read at a strong level start together.
//! Each *racer* has a stopwatch next to the map. On the map, it leaves a trail along its *hops*,
//! which are the messages that it waits for.

use super::curve::NARROW_WIDTH;
use super::diagram::Store;
use super::journey::Hop;
use super::params::{ConsistencyLevel, Params};
use super::race::{self, Race, RacingRead};
use super::target::LatencyTarget;
use crate::kit::cluster::param_groups::Pace;
use crate::kit::cluster::text::assignment;
use crate::kit::cluster::{
    ClusterMonitor, MessageKind, Role, Run, draw_partition_mark, process_name,
};
use crate::kit::geography::{Map, Projection, Sites, move_apart};
use crate::kit::parts::label::{extent, first_fit};
use crate::kit::parts::text::capitalize;
use crate::kit::parts::traveller::{progress, traveller};
use figure::RunTarget;
use machine::{NodeId, Time};
use protocols::store::client::Value;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The colours of the weaker and of the stronger read.
pub const COLOURS: [Token; 2] = [Token::Green, Token::Blue];
const TEXT: TextStyle = TextStyle::new(13.0);
/// The distance between the reader's client and its region.
const CLIENT_DISTANCE: f32 = 62.0;
/// The least distance between two regions.
const REGION_SPACING: f32 = 34.0;
/// The least distance between the reader's client and a replica.
const CLIENT_CLEARANCE: f32 = 36.0;
/// Regions that are all within this distance of the first are too close together for a map.
const MAP_SPREAD_MIN: f32 = 50.0;
/// The height of the stopwatches above a narrow map.
const STOPWATCHES_HEIGHT: f32 = 40.0;
/// The stopwatches' share of the width beside a wide map.
const STOPWATCHES_SHARE: f32 = 0.24;
/// The lengths from which a link has room for a short label and for a long label.
const SHORT_LABEL_LENGTH: f32 = 90.0;
const LONG_LABEL_LENGTH: f32 = 260.0;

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
}

/// The positions of the replicas and of the reader's client.
struct Positions {
    servers: Vec<Point>,
    client: Point,
}

impl Positions {
    /// Returns a node's position. Any node that is not a replica is taken for the reader's client.
    fn of(&self, node: NodeId) -> Point {
        self.servers.get(node.index()).copied().unwrap_or(self.client)
    }

    /// Returns true if a link between two replicas, or a lane beside it, passes through `rect`.
    fn has_link_through(&self, rect: Rect) -> bool {
        const SAMPLES: u8 = 64;
        let rect = rect.inset(-3.0, -3.0);
        let crosses = |from: &Point, to: &Point| {
            (0..=SAMPLES)
                .any(|step| rect.contains(from.lerp(*to, f32::from(step) / f32::from(SAMPLES))))
        };
        self.servers.iter().any(|from| self.servers.iter().any(|to| crosses(from, to)))
    }
}

impl Track<'_> {
    /// Draws the stopwatches and the map into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let narrow = area.w < NARROW_WIDTH;
        let (stopwatches, map_area) = match narrow {
            true => area.split_top(STOPWATCHES_HEIGHT),
            false => area.split_left((area.w * STOPWATCHES_SHARE).round()),
        };
        let levels = race::levels(self.params.values.level);
        for (index, level) in levels.into_iter().enumerate() {
            let inner =
                if narrow { stopwatches.inset(6.0, 2.0) } else { stopwatches.inset(16.0, 6.0) };
            let height = inner.h / 2.0;
            let row = Rect { y: inner.y + height * index as f32, h: height, ..inner };
            self.draw_stopwatch((index, level), row, narrow, scene);
        }
        let positions = self.draw_map(map_area, scene);
        self.draw_links(&positions, scene);
        for (racer, token) in self.racers() {
            self.draw_trail(racer, token, &positions, scene);
        }
        self.monitor.draw_servers(self.run, &positions.servers, scene);
        self.draw_client(positions.client, scene);
        self.draw_names(&positions, map_area, scene);
        for (racer, token) in self.racers() {
            self.draw_read(racer, token, &positions, scene);
        }
        self.draw_writes(&positions, scene);
        // This target covers the whole map, so it goes beneath all others.
        let label = "The messages that your two reads wait for";
        scene
            .hits
            .insert(0, Hit::pointer_only(LatencyTarget::Route, label, map_area).symbol("waited"));
    }

    fn sites(&self) -> &Sites {
        self.params.texts.sites()
    }

    fn now(&self) -> Time {
        self.monitor.snapshot().at
    }

    fn racers(&self) -> impl Iterator<Item = (&RacingRead, Token)> {
        self.race.into_iter().flat_map(|race| race.reads.iter().zip(COLOURS))
    }

    /// Draws the name of a read, the time that it has taken so far, and its result.
    fn draw_stopwatch(
        &self,
        (index, level): (usize, ConsistencyLevel),
        row: Rect,
        narrow: bool,
        scene: &mut Scene,
    ) {
        let now = self.now();
        let racer = self.race.map(|race| &race.reads[index]);
        let elapsed =
            racer.map_or(Time::ZERO, |racer| now.min(racer.read.ended) - racer.read.invoked);
        let (result, style) = match racer {
            None => ("not started".to_owned(), TEXT.muted()),
            Some(racer) if now < racer.read.ended => ("waiting".to_owned(), TEXT.muted()),
            Some(racer) if racer.read.value.is_none() => {
                let reason = match (racer.read.is_refused, racer.read.is_timed_out) {
                    (true, _) => "refused",
                    (_, true) => "timed out",
                    _ => "failed",
                };
                (reason.to_owned(), TEXT.bold().token(Token::Red))
            }
            Some(racer) => match racer.value() {
                Some(value) if racer.read.is_stale => {
                    (format!("{value} (stale)"), TEXT.bold().token(Token::Red))
                }
                // A read that is not stale can still miss a write that has not finished.
                Some(value) => (value, TEXT),
                // The read really ran at another time than its rival, so its value is left out.
                None => ("answered".to_owned(), TEXT),
            },
        };
        let name = capitalize(race::name(level));
        let time = if elapsed == Time::ZERO {
            "0 ms".to_owned()
        } else {
            number::duration(elapsed.as_us())
        };
        let left = Point::new(row.x + 12.0, row.center().y);
        let tall = row.h >= 90.0;
        let line_height = if tall { 27.0 } else { 19.0 };
        let half_height = if narrow { 7.0 } else { line_height + 8.0 };
        let colour_bar = Rect::new(row.x, left.y - half_height, 5.0, 2.0 * half_height);
        scene.rect(colour_bar, 2.0, Style::fill(COLOURS[index]));
        if narrow {
            scene.text_middle(left, name, TEXT.bold());
            let (time_end, result_start) = (left.offset(184.0, 0.0), left.offset(196.0, 0.0));
            scene.text_middle(time_end, time, TEXT.bold().end());
            first_fit(scene, row.inset(0.0, -4.0), result_start, &[&result], style);
        } else {
            let [name_style, time_style] =
                if tall { [15.0, 26.0] } else { [13.0, 18.0] }.map(TextStyle::new);
            scene.text_middle(left.offset(0.0, -line_height), name, name_style.bold());
            scene.text_middle(left, time, time_style.bold());
            scene.text_middle(left.offset(0.0, line_height), result, style);
        }
    }

    /// Draws the land and returns the positions on it. Regions that have no coordinates, or that
    /// lie in one city, are arranged on an ellipse instead.
    fn draw_map(&self, area: Rect, scene: &mut Scene) -> Positions {
        let sites = self.sites();
        let own_region = sites.clients[sites.own_client_index];
        let mut regions = sites.servers.clone();
        if !regions.contains(&own_region) {
            regions.push(own_region);
        }
        let right_margin = 36.0;
        let inner = Rect { w: (area.w - right_margin).max(1.0), ..area }.inset(10.0, 10.0);
        let coordinates: Vec<_> = regions
            .iter()
            .filter_map(|region| sites.matrix.regions()[*region].coordinates)
            .collect();
        let projection =
            (coordinates.len() == regions.len()).then(|| Projection::of(&coordinates, inner));
        let project = |projection: Projection| {
            coordinates.iter().map(|location| projection.point(*location)).collect::<Vec<_>>()
        };
        let is_spread =
            |points: &Vec<Point>| points.iter().any(|at| at.distance(points[0]) > MAP_SPREAD_MIN);
        let map_points = projection.map(project).filter(is_spread);
        let mut points = if let Some((projection, points)) = projection.zip(map_points) {
            scene.clip(area.inset(1.0, 1.0), |scene| projection.draw(self.map, scene));
            points
        } else {
            let point = |index: usize| {
                let angle = std::f32::consts::TAU * (index as f32 + 0.5) / regions.len() as f32;
                let (sin, cos) = scene::sin_cos(angle);
                inner.center().offset(-sin * inner.w * 0.33, cos * inner.h * 0.27)
            };
            (0..regions.len()).map(point).collect()
        };
        move_apart(&mut points, REGION_SPACING);
        let home =
            points[regions.iter().position(|region| *region == own_region).unwrap_or_default()];
        points.truncate(sites.servers.len());
        let is_free = |at: &Point| {
            area.inset(20.0, 10.0).contains(*at)
                && points.iter().all(|server| server.distance(*at) > CLIENT_CLEARANCE)
        };
        // The client takes the first free position at or near its region.
        let offsets = [(0.0, 0.0), (1.0, 0.0), (0.7, 0.0), (-1.0, 0.0), (0.0, 0.7), (0.0, -0.7)];
        let candidates =
            offsets.map(|(x, y)| home.offset(x * CLIENT_DISTANCE, y * CLIENT_DISTANCE));
        let [_, right_of_region, ..] = candidates;
        Positions {
            client: candidates.into_iter().find(is_free).unwrap_or(right_of_region),
            servers: points,
        }
    }

    /// Joins the client to its replica and the replicas to each other, and marks blocked links.
    fn draw_links(&self, positions: &Positions, scene: &mut Scene) {
        let links = &self.monitor.snapshot().blocked_links;
        let hairline = Style::stroke(Token::Muted, 1.0);
        scene.line(
            positions.client,
            positions.of(self.sites().home(self.sites().own_client_index)),
            hairline,
        );
        for (b, to) in (0..).map(NodeId).zip(&positions.servers) {
            for (a, from) in (0..b.0).map(NodeId).zip(&positions.servers) {
                scene.line(*from, *to, hairline.alpha(90).dashed());
                if links.is_blocked(a, b) || links.is_blocked(b, a) {
                    draw_partition_mark(scene, from.lerp(*to, 0.5));
                }
            }
        }
    }

    /// Returns the point that a message has reached. A lost message stops halfway.
    fn position(&self, hop: &Hop, positions: &Positions) -> Point {
        let share = progress(hop.sent, hop.ended, self.now()) * if hop.is_lost { 0.5 } else { 1.0 };
        positions.of(hop.from).lerp(positions.of(hop.to), share)
    }

    /// Draws the path of a read so far. Each direction of a link has a lane of its own.
    fn draw_trail(
        &self,
        racer: &RacingRead,
        token: Token,
        positions: &Positions,
        scene: &mut Scene,
    ) {
        // A lane runs parallel to its link, at a different distance for each of the two reads.
        let is_weak_read = token == COLOURS[0];
        let gap = if is_weak_read { 7.0 } else { 3.0 };
        for hop in racer.read.hops.iter().filter(|hop| hop.sent < self.now()) {
            let (from, to) = (positions.of(hop.from), positions.of(hop.to));
            let scale = gap / from.distance(to).max(1.0);
            let in_lane = |at: Point| at.offset((from.y - to.y) * scale, (to.x - from.x) * scale);
            let reached = in_lane(self.position(hop, positions));
            scene.line(in_lane(from), reached, Style::stroke(token, 2.0));
            if hop.ended > self.now() {
                continue;
            }
            if hop.is_lost {
                scene.mark(reached, Shape::Cross, 6.0, Style::stroke(Token::Red, 2.5));
            } else if from.distance(to) > CLIENT_DISTANCE + 1.0 {
                // The short link between the client and its region gets no arrow head.
                scene.arrow_head(
                    in_lane(from),
                    in_lane(from.lerp(to, 0.7)),
                    6.0,
                    Style::fill(token),
                );
            }
        }
    }

    fn draw_client(&self, at: Point, scene: &mut Scene) {
        let rect = Rect::around(at, 18.0, 11.0);
        scene.rect(rect, 5.0, Style::stroke(Token::Ink, 1.5).filled(Token::Surface));
        first_fit(scene, rect, at, &["You"], TEXT.bold().middle());
        let name = process_name(self.run, self.sites().own_client());
        let label = format!("You, in {}", self.sites().own_region_name());
        scene.add_hit(Hit::new(RunTarget::Process(&name), label, rect).symbol("client"));
    }

    /// Returns true if a replica has answered a read of the race with another value than `value`.
    fn has_changed_since_read(&self, server: usize, value: Value) -> bool {
        self.racers().any(|(RacingRead { read, is_simultaneous, .. }, _)| {
            *is_simultaneous
                && read.ended <= self.now()
                && read.value.is_some_and(|returned| returned != value)
                && read.hops.last().is_some_and(|response| response.from.index() == server)
        })
    }

    /// Writes each replica's region and role, and in a scripted run also its value.
    fn draw_names(&self, positions: &Positions, area: Rect, scene: &mut Scene) {
        let clients = &self.params.values.clients;
        let has_values = clients.pace == Pace::Manual && clients.keys == 1;
        let mean_y =
            positions.servers.iter().map(|at| at.y).sum::<f32>() / positions.servers.len() as f32;
        for (index, at) in positions.servers.iter().enumerate() {
            let summary = &self.monitor.snapshot().nodes[index].server;
            let region = self.sites().region_name(index);
            let name =
                format!("{region}{}", if summary.role == Role::Leader { " (leader)" } else { "" });
            // A key that has never been written has the value 0. The run's only key is key 0.
            let value = Some(summary.value).filter(|value| has_values && *value > 0);
            let value = value.map_or_else(String::new, |value| {
                let text = assignment(0, value);
                if self.has_changed_since_read(index, value) { format!("now {text}") } else { text }
            });
            // The preferred side is above for a replica in the upper part, and below otherwise.
            let outward = if at.y < mean_y - 20.0 { -1.0 } else { 1.0 };
            let name_and_value =
                if value.is_empty() { name.clone() } else { format!("{name}: {value}") };
            // Each text, from the longest, is tried on all four sides of the replica, and at a corner.
            let candidates = [
                (0.0, outward, TEXT.middle()),
                (1.0, 0.0, TEXT),
                (-1.0, 0.0, TEXT.end()),
                (0.0, -outward, TEXT.middle()),
                (-0.7, 0.6 * outward, TEXT.end()),
            ];
            let mut place = |texts: &[&str], avoids_links: bool| {
                let mut choices =
                    texts.iter().flat_map(|text| candidates.map(|side| (*text, side)));
                choices.find_map(|(text, (x, y, style))| {
                    let (at, style) = (at.offset(x * 20.0, y * 26.0), style.bold());
                    if avoids_links && positions.has_link_through(extent(at, text, style)) {
                        return None;
                    }
                    first_fit(scene, area.inset(-40.0, 0.0), at, &[text], style)
                })
            };
            if place(&[&name_and_value], true).is_some() {
                continue;
            }
            // The name and the value may still find room on different sides.
            if place(&[&name], true).is_some() {
                place(&[&value], true);
            } else {
                place(&[&name_and_value, &name, region], false);
            }
        }
    }

    /// Labels the message that a read is waiting for, and the time of each finished round trip.
    fn draw_read(
        &self,
        racer: &RacingRead,
        token: Token,
        positions: &Positions,
        scene: &mut Scene,
    ) {
        let (now, read) = (self.now(), &racer.read);
        if let Some(hop) = read.hops.iter().rfind(|hop| hop.sent <= now && now < hop.ended) {
            // The leader's check is a round of heartbeats.
            let label = match (racer.level, hop.label.as_str()) {
                (ConsistencyLevel::ReadIndex, "heartbeat") => "Am I still the leader?",
                (ConsistencyLevel::ReadIndex, "stored") => "Yes",
                // The value of a read from another time cannot be compared with its rival's.
                _ if hop.reports_value && !racer.is_simultaneous => "value",
                (_, label) => label,
            };
            traveller(scene, self.position(hop, positions), &[label], token, true);
        }
        for (ends, count, time) in read.round_trips(now) {
            let [from, to] = ends.map(|node| positions.of(node));
            if from.distance(to) > SHORT_LABEL_LENGTH {
                let time = number::duration(time.as_us());
                let (long, short) = match count {
                    1 => (format!("{time} round trip"), time),
                    _ => (format!("{count} round trips of {time}"), format!("{count} × {time}")),
                };
                let texts: &[&str] = if from.distance(to) < LONG_LABEL_LENGTH {
                    &[&short]
                } else {
                    &[&long, &short]
                };
                traveller(scene, from.lerp(to, 0.5), texts, token, false);
            }
        }
    }

    /// Draws the writes of a scripted run on their way between replicas.
    fn draw_writes(&self, positions: &Positions, scene: &mut Scene) {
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
                let at = positions.of(from).lerp(positions.of(to), flight.progress(self.now()));
                let label = ClusterMonitor::message_label(self.run, flight.id);
                traveller(scene, at, &[&label], Token::Muted, false);
            }
        }
    }
}
