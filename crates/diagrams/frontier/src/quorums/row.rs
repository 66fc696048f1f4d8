//! Draws the five replicas between the writer and the reader.
//!
//! Each request has a box, which grows with the replies that its coordinator counts. The write's box
//! reaches above the row and the read's box below it, so that each has room for its messages.

use super::story::{self, READER, REPLICAS, START, Sizes, WRITER};
use crate::diagram::Frontier;
use crate::target::FrontierTarget;
use diagram_kit::cast::progress;
use diagram_kit::network::{Actor, Body, Network, Role, Transit};
use diagram_kit::parts::text::{attributes, series};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::label::try_fit;
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster::client_box::latest_operation;
use store_kit::cluster::{ClientOperation, ClusterReport, DrawContext, Reply};
use store_kit::replica_row::{ReplicaRow, client_actor};
use store_kit::row_traffic::RowTraffic;

/// The outlines of the two quorums.
pub const WRITE: Style = Style::stroke(Color::Blue, 1.75);
pub const READ: Style = Style::stroke(Color::Cyan, 1.75).dashed();

/// The distance from the outer edge of a box to the lane in which its messages travel.
const LANE_GAP: f32 = 11.0;
/// The longest round trip, in multiples of the time in which a box grows by one replica.
const GROWTHS_PER_ROUND_TRIP: u64 = 20;
/// The largest height of a client with its two lines of text.
const CLIENT_HEIGHT_MAX: f32 = 86.0;

/// The run at the playhead, with its layout.
struct Row<'a> {
    context: &'a DrawContext<'a, Frontier>,
    report: &'a ClusterReport<'a>,
    /// The replicas, whose area has the height of both boxes together.
    replicas: ReplicaRow,
    clients: [(NodeId, Rect); 2],
}

/// Draws the replicas with their cities, the clients, the quorums and the messages into `area`.
pub fn draw(
    context: &DrawContext<'_, Frontier>,
    report: &ClusterReport<'_>,
    area: Rect,
    scene: &mut Scene,
) {
    let is_small = area.w < 560.0;
    let style = TextStyle::new(if is_small { 13.0 } else { 14.0 }).muted().middle();
    let (body, names) = area.split_top(area.h - style.font.line_height() - 2.0);
    let side = if is_small { 50.0 } else { (area.w * 0.125).min(116.0) };
    let columns = body.inset(side, 1.0);
    let radius = (columns.h * 0.17).min(columns.w / f32::from(REPLICAS) * 0.29);
    let replicas = ReplicaRow { area: columns, count: REPLICAS.into(), radius };
    let room = |x: f32| {
        let width = if is_small { side } else { side - 16.0 };
        Rect { x, w: side, ..body }.centered(width, body.h.min(CLIENT_HEIGHT_MAX))
    };
    let clients = [(WRITER, room(body.x)), (READER, room(columns.right()))];
    let sites = context.params.texts.sites();
    for (index, region) in sites.servers.iter().map(|it| &sites.matrix.regions()[*it]).enumerate() {
        // The last name is the longest, and has free room to its right.
        let extra = if is_small && index + 1 == replicas.count { 10.0 } else { 0.0 };
        let column = replicas.column(index).inset(1.0, 0.0);
        let room = Rect { x: column.x, w: column.w + extra, y: names.y + 1.0, ..names };
        scene.fit_text(room, &[region.label(), &region.id.to_uppercase()], style);
    }
    Row { context, report, replicas, clients }.draw(scene);
}

/// Writes the wait of a request. A short one runs in whole milliseconds, so that its unit stays.
fn stopwatch(request: &ClientOperation, now: Time) -> String {
    let time = story::waited(request, now);
    if time < Time::ms(10) && request.ended_by(now).is_none() {
        format!("{}\u{a0}ms", time.as_us() / 1_000)
    } else {
        duration(time.as_us())
    }
}

impl Row<'_> {
    /// Returns a client's latest request, unless that is the initial write.
    fn request(&self, client: NodeId) -> Option<&ClientOperation> {
        let latest = latest_operation(self.report.operations(), client, self.report.now);
        latest.filter(|it| !it.is_initial)
    }

    /// Returns true if a replica's column is wide enough for a few words.
    fn has_room_for_words(&self) -> bool {
        self.replicas.column(0).w > 90.0
    }

    fn draw(&self, scene: &mut Scene) {
        let Self { context, report, replicas, .. } = *self;
        for client in [WRITER, READER] {
            if let Some(request) = self.request(client) {
                self.draw_quorum(request, scene);
            }
        }
        let (snapshot, area) = (context.monitor.snapshot(), replicas.area);
        let network = Network {
            now: report.now,
            area,
            actors: self.actors(),
            links: [WRITER, READER].map(|it| (it, snapshot.nodes[it.index()].receiver)).to_vec(),
            is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
            changed_at: report.record.connectivity_at(report.now).at,
            messages: self.transits(),
            token: &|id| {
                let mut token = context.monitor.message_token(context.run, id);
                // Among small replicas, a token with a text would look like one more.
                if !self.has_room_for_words() {
                    token.text.clear();
                }
                token
            },
            names_partition: false,
            is_main_run: true,
            play: context.play,
        };
        let routes = |ends, message: Option<u32>| {
            let request = message.and_then(|id| report.record.messages.get(id)?.operation);
            let is_above = request.is_some_and(|it| it.client == WRITER);
            let lane = if is_above { area.y + LANE_GAP } else { area.bottom() - LANE_GAP };
            RowTraffic { row: replicas, clients: &self.clients, lane, name_height: 0.0 }.route(ends)
        };
        network.draw_along(Some(&routes), scene, &mut |_| {});
    }

    /// Returns the replicas, and the clients with their stopwatches.
    fn actors(&self) -> Vec<Actor> {
        let (monitor, run) = (&*self.context.monitor, self.context.run);
        let mut actors = self.replicas.actors(monitor, run, NodeSet::default());
        actors.extend(self.clients.map(|client| client_actor(monitor, run, client)));
        for actor in &mut actors {
            let city = self.context.params.texts.sites().region_name_of(actor.id);
            actor.label = attributes(&[&actor.label, city]);
            match &mut actor.body {
                Body::Node(node) => {
                    // Only the sentences about the reader's interventions use the letters.
                    if figure::run::Run::inputs(run).is_empty() {
                        node.captions.clear();
                    }
                    node.was_down &= self.has_room_for_words();
                }
                Body::Client(client) => {
                    client.captions = vec![match self.request(actor.id) {
                        Some(request) => stopwatch(request, self.report.now),
                        None if actor.id == WRITER => tr!("writer").to_owned(),
                        None => tr!("reader").to_owned(),
                    }];
                }
            }
        }
        actors
    }

    /// Returns the messages in flight as tokens, and the lost messages as crosses that stay.
    fn transits(&self) -> Vec<Transit> {
        let (snapshot, now) = (self.context.monitor.snapshot(), self.report.now);
        let mut transits = snapshot.notable_transits(self.context.play.beat, &|_, _| true);
        transits.retain(|it| it.ended > now);
        let ended = self.report.record.messages.ended_during(START, now);
        let lost = ended.filter(|it| it.loss.is_some());
        transits.extend(lost.map(|it| Transit { role: Role::Marked, ..it.followed("lost") }));
        transits
    }

    /// Draws a box around each group of neighbours that a request has counted. It grows away from
    /// the request's coordinator.
    fn draw_quorum(&self, request: &ClientOperation, scene: &mut Scene) {
        let (row, sites) = (self.replicas, self.context.params.texts.sites());
        let (is_write, coordinator) = (story::is_write(request), self.report.receiver(request));
        // The box grows just before a reply is counted, so that it is complete with its request.
        let (now, growth) = (self.report.now, sites.diameter() / GROWTHS_PER_ROUND_TRIP);
        let ahead = self.context.monitor.report(self.context.run, now + growth);
        let mut replies = story::replies(&ahead, request);
        replies.retain(|it| it.at <= now || it.from != coordinator);
        machine::sort_by_key(&mut replies, |it| it.from);
        let grown = |it: &Reply| match it.from == coordinator {
            true => 1.0,
            false => progress(it.at - growth, it.at, now),
        };
        let (pitch, inner) = (row.column(0).w, row.radius + (row.radius * 0.35).max(5.0));
        let (outline, color) = if is_write { (WRITE, Color::Blue) } else { (READ, Color::Cyan) };
        let mut extent: Option<Rect> = None;
        for group in replies.chunk_by(|a, b| a.from.0 + 1 == b.from.0) {
            let first = row.column(group[0].from.index());
            let (whole, w) =
                (pitch * group.len() as f32, pitch * group.iter().map(grown).sum::<f32>());
            let x = if group[0].from < coordinator { first.x + whole - w } else { first.x };
            let y = if is_write { first.y } else { first.center().y - inner };
            // The two margins differ, so that the outlines do not coincide.
            let margin = pitch * if is_write { 0.03 } else { 0.075 };
            let rect = Rect::new(x, y, w, first.h / 2.0 + inner).inset(margin.min(w / 2.0), 0.0);
            let corner = (rect.w / 2.0).min(10.0);
            scene.rect(rect, corner, Style::fill(color).alpha(24));
            scene.rect(rect, corner, outline);
            extent = Some(extent.map_or(rect, |it| it.union(rect)));
        }
        let Some(extent) = extent else { return };
        let sizes = Sizes::of(&self.context.params.values);
        let style = TextStyle::new(13.0).bold().color(color);
        let counted = replies.iter().filter(|it| it.at <= now);
        let cities = series(counted.map(|it| sites.region_name_of(it.from).into()).collect());
        let (target, symbol, label) = if is_write {
            (FrontierTarget::WriteQuorum, "write-quorum", tr!("Write quorum"))
        } else {
            (FrontierTarget::ReadQuorum, "read-quorum", tr!("Read quorum"))
        };
        // The size is in the corner that the messages leave free.
        let (text, at, style) = if is_write {
            (format!("W = {}", sizes.write), Point::new(extent.x + 7.0, extent.y + 12.0), style)
        } else {
            let at = Point::new(extent.right() - 7.0, extent.bottom() - 12.0);
            (format!("R = {}", sizes.read), at, style.end())
        };
        try_fit(scene, extent, at, &[&text, &text.replace(' ', "")], style);
        let label = tr!("{label}: {value}", value = cities);
        scene.add_hit(Hit::pointer_only(target, label, extent).symbol(symbol));
    }
}
