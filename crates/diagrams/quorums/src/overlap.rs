//! The main picture: the replicas in a row, inside a write quorum that extends upwards and a read
//! quorum that extends downwards. Writers are above the row and readers are below it, and a formula
//! compares the sizes of the quorums.

use super::diagram::Register;
use super::gathering::{Gathering, is_write};
use super::network::{ABOVE, BELOW, RowNetwork};
use super::params::{Params, QuorumKind};
use super::region::{READ_MARGIN, Region, neighbours, widest_between};
use super::selection::{self, ShownQuorum};
use super::target::QuorumTarget;
use super::timing;
use diagram_kit::cast::{Client, fills_page, node_radius};
use diagram_kit::parts::label::{is_free, try_fit};
use figure::run::Run as _;
use i18n::tr;
use machine::command::Request;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, Pace};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, TextStyle, number};
use sim::Intervention;
use std::cmp::Ordering;
use store_kit::cluster::{ClusterReport, DrawContext, newest_value, text};
use store_kit::replica_row::ReplicaRow;
use store_kit::row_traffic::RowTraffic;

/// The largest widths of a replica's column and of a client's box.
const COLUMN_WIDTH_MAX: f32 = 160.0;
const CLIENT_WIDTH_MAX: f32 = 124.0;
const NARROW_CLIENT_WIDTH_MAX: f32 = 92.0;
/// The space above and below the replicas, and the height of a line of text in it.
const ROW_PADDING: f32 = 27.0;
const NOTE_HEIGHT: f32 = 18.0;
/// The smallest width of the note beside a client.
const NOTE_WIDTH_MIN: f32 = 100.0;
/// The distance from the outer edge of a region to the lane in which its messages travel.
const MESSAGE_LANE_GAP: f32 = 11.0;

/// The run to draw, and the layout of the picture. Each pair is indexed by [`BELOW`] and [`ABOVE`].
struct Overlap<'a> {
    context: &'a DrawContext<'a, Register>,
    report: &'a ClusterReport<'a>,
    row: ReplicaRow,
    /// The bands that hold the labels of the quorums.
    bands: [Rect; 2],
    /// The rows of the clients.
    client_rows: [Rect; 2],
    /// The clients with their boxes.
    clients: [Vec<(NodeId, Rect)>; 2],
}

/// Draws the picture into the present pane, and returns the layout of the replicas.
pub fn draw(context: &DrawContext<'_, Register>, scene: &mut Scene) -> ReplicaRow {
    let count = context.params.values.replicas as usize;
    let content = scene.bounds().inset(if scene.is_narrow() { 1.0 } else { 15.0 }, 1.0);
    let content = timing::draw_crashes(context, content, scene);
    let width = content.w.min(COLUMN_WIDTH_MAX * count as f32);
    let pitch = width / count as f32;
    // A replica keeps its distance from the outlines, unless its value needs the room, as a long
    // forged value does.
    let gap = if context.params.values.byzantine > 0 { 0.0 } else { 12.0 };
    let radius_max = (pitch * 0.36).min((pitch / 2.0 - gap).max(20.0));
    let radius = node_radius(scene, radius_max.min(content.h * 0.068));
    let client = Fixed((content.h * 0.17).max(60.0).min(content.h * 0.205).min(Client::HEIGHT));
    let band = Fixed((content.h * 0.068).clamp(20.0, 32.0));
    let replicas = Fixed(2.0 * (radius + ROW_PADDING.min(content.h * 0.066)));
    let (above, below, rule) = (Share(0.7), Share(1.0), Fixed(NOTE_HEIGHT));
    let [heading, top, write_band, _, middle, _, read_band, bottom] =
        content.rows([rule, client, band, above, replicas, below, band, client], 0.0);
    let row = ReplicaRow { area: middle.centered(width, middle.h), count, radius };
    let client_rows = [bottom, top];
    let width_max = if scene.is_narrow() { NARROW_CLIENT_WIDTH_MAX } else { CLIENT_WIDTH_MAX };
    let clients = [BELOW, ABOVE].map(|half| {
        row.place_clients(context.monitor, clients_in(context, half), client_rows[half], width_max)
    });
    let report = &context.monitor.report(context.run, context.monitor.snapshot().at);
    draw_rule(scene, context.params, heading);
    Overlap { context, report, row, bands: [read_band, write_band], client_rows, clients }
        .draw(scene);
    row
}

/// Returns the clients in one half of the picture. A client that only writes is above the replicas.
/// With steady traffic, in which all clients read and write, every second one is.
fn clients_in(context: &DrawContext<'_, Register>, half: usize) -> NodeSet {
    let snapshot = context.monitor.snapshot();
    let is_above = |client: NodeId| {
        if !is_scripted(context) {
            return (client.index() - snapshot.servers) % 2 == 1;
        }
        let writes = context.run.inputs().iter().filter_map(|input| match input.intervention {
            Intervention::Command { node, code } if node == client => {
                Some(Request::from_code(code).is_write)
            }
            _ => None,
        });
        writes.reduce(|a, b| a && b).unwrap_or(false)
    };
    let all = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    all.iter().filter(|client| is_above(*client) == (half == ABOVE)).collect()
}

impl Overlap<'_> {
    fn draw(&self, scene: &mut Scene) {
        let Self { context, report, row, bands, .. } = *self;
        let clients = self.clients.concat();
        let gatherings = selection::gatherings(context, report);
        let quorums = selection::shown(context, report.operations(), &gatherings);
        let span = Rect {
            y: bands[ABOVE].bottom(),
            h: bands[BELOW].y - bands[ABOVE].bottom(),
            ..row.area
        };
        let name_height = row.area.h / 2.0 - row.radius - 1.0;
        let traffic = [span.bottom() - MESSAGE_LANE_GAP, span.y + MESSAGE_LANE_GAP]
            .map(|lane| RowTraffic { row, clients: &clients, lane, name_height });
        for half in [ABOVE, BELOW] {
            let Some(quorum) = quorums[half] else { continue };
            // A narrow band has room to avoid only the line of the request's own client.
            let only = gatherings[half]
                .as_ref()
                .filter(|_| scene.is_narrow())
                .map(|it| it.request.id.client);
            let lines = self.link_positions(&traffic[half], half, only);
            self.draw_quorum(scene, (quorum, gatherings[half].as_ref()), half, &lines);
        }
        let above_regions = scene.hits.len();
        let network = RowNetwork { context, report, traffic: &traffic, gatherings: &gatherings };
        // The name of a partition is above the regions.
        let area = span.union(Rect { y: span.y - NOTE_HEIGHT, ..span });
        network.draw(area, scene, &mut |cuts, scene| {
            if let [Some(read), Some(write)] = quorums
                && read
                    .operation
                    .zip(write.operation)
                    .is_none_or(|(read, write)| write.answered_by(read.invoked))
            {
                let is_covered = |id: &NodeId| {
                    gatherings[BELOW]
                        .as_ref()
                        .is_none_or(|it| it.grown_share(*id, report.now) >= 1.0)
                };
                let shared = read.members.intersection(write.members).iter().filter(is_covered);
                for columns in neighbours(row, shared.collect()) {
                    let hit = self.label_intersection(scene, columns);
                    scene.hits.insert(above_regions, hit);
                }
                self.label_missed(scene, [read, write], cuts);
            }
            for (gathering, traffic) in gatherings.iter().zip(&traffic) {
                let Some(gathering) = gathering else { continue };
                self.explain_request(scene, gathering);
                gathering.draw_arrows(report, traffic, scene);
            }
        });
    }

    /// Returns the horizontal positions at which the lines of the clients cross a band.
    fn link_positions(
        &self,
        traffic: &RowTraffic<'_>,
        half: usize,
        only: Option<NodeId>,
    ) -> Vec<f32> {
        let position = |&(client, _): &(NodeId, Rect)| {
            let receiver = self.context.monitor.snapshot().nodes[client.index()].receiver;
            let (from, to) = traffic.route((client, receiver))?.ends;
            Some(from.lerp(to, self.bands[half].h / 2.0 / (to.y - from.y).abs().max(1.0)).x)
        };
        self.clients[half]
            .iter()
            .filter(|it| only.is_none_or(|id| id == it.0))
            .filter_map(position)
            .collect()
    }

    /// Draws a quorum with a slot for each reply that it needs.
    fn draw_quorum(
        &self,
        scene: &mut Scene,
        (quorum, gathering): (ShownQuorum<'_>, Option<&Gathering<'_>>),
        half: usize,
        lines: &[f32],
    ) {
        let Self { context, report, row, .. } = *self;
        let (settings, analysis) = (&context.params.values, context.params.texts.analysis());
        let is_complete = [&analysis.reads, &analysis.writes][half].is_quorum(quorum.members);
        let needed = match settings.system {
            QuorumKind::Counts => [settings.read_quorum, settings.write_quorum][half] as usize,
            // The size depends on which replicas reply, so one empty slot stands for the rest.
            _ => quorum.members.len() + usize::from(!is_complete),
        };
        let slots = gathering.map_or_default(|it| (needed, it.slots(report)));
        let (is_write, band) = (half == ABOVE, self.bands[half]);
        let labels = region_labels(context, quorum, is_write, needed);
        let region = Region { quorum, is_write, row, band, gathering, now: report.now, slots };
        region.draw(scene, &labels.each_ref().map(String::as_str), lines);
    }

    /// Labels the members of a read quorum that lack a script's newest write, if there is room.
    fn label_missed(&self, scene: &mut Scene, [read, write]: [ShownQuorum<'_>; 2], lines: &[f32]) {
        let (snapshot, style) =
            (self.context.monitor.snapshot(), TextStyle::new(13.0).muted().middle());
        let Some(Op::Write(_, value)) = write.operation.map(|it| it.op) else { return };
        let is_settled = is_scripted(self.context)
            && read.operation.is_some_and(|it| it.answered_by(snapshot.at))
            && snapshot.in_flight.iter().all(|message| message.is_held)
            && self.context.params.values.byzantine == 0;
        if !is_settled || newest_value(self.report.operations(), snapshot.at) != Some(value) {
            return;
        }
        let behind = read
            .members
            .minus(write.members)
            .iter()
            .filter(|id| snapshot.nodes[id.index()].server.value != value);
        for columns in neighbours(self.row, behind.collect()) {
            let room = widest_between(self.note_room(columns), lines);
            try_fit(scene, room, room.center(), &[tr!("missed the write")], style);
        }
    }

    /// Returns the line above some columns of replicas.
    fn note_room(&self, columns: Rect) -> Rect {
        let at = columns.center().offset(0.0, -f32::midpoint(self.row.radius, columns.h / 2.0));
        Rect::around(at, columns.w / 2.0 - self.row.column(0).w * READ_MARGIN, NOTE_HEIGHT / 2.0)
    }

    /// Labels neighbouring replicas that both quorums contain, and returns their hit region. In a
    /// row of many replicas, the overlap of the regions has to do without a label.
    fn label_intersection(&self, scene: &mut Scene, columns: Rect) -> Hit {
        let (radius, pitch, room) =
            (self.row.radius, self.row.column(0).w, self.note_room(columns));
        let style = TextStyle::new(if fills_page(scene) { 15.0 } else { 13.0 }).bold().middle();
        let label = try_fit(scene, room, room.center(), &[tr!("in both")], style);
        let replicas = columns.centered(columns.w - pitch + 2.0 * radius, 2.0 * radius);
        let bounds = label.map_or(replicas, |label| label.union(replicas));
        Hit::pointer_only(QuorumTarget::Caption("shared"), tr!("In both quorums"), bounds)
            .symbol("shared")
    }

    /// Writes beside a client how long a slow request took and which fault stopped its messages, if
    /// there is room.
    fn explain_request(&self, scene: &mut Scene, gathering: &Gathering<'_>) {
        let (request, now) = (gathering.request, self.report.now);
        let half = usize::from(is_write(request));
        let [(client, rect)] = self.clients[half][..] else { return };
        if client != request.id.client {
            return;
        }
        let took = timing::duration(request, now);
        let time = number::duration(took.as_us()).replace(' ', "\u{a0}");
        let text =
            if half == ABOVE { tr!("The write took {time}") } else { tr!("The read took {time}") };
        let strip = self.client_rows[half].centered(self.client_rows[half].w, NOTE_HEIGHT);
        let (before, after) =
            (strip.split_left(rect.x - strip.x).0, strip.split_left(rect.right() - strip.x).1);
        let style = TextStyle::new(13.0).muted();
        let (room, style) = if before.w > after.w { (before, style.end()) } else { (after, style) };
        if room.w < NOTE_WIDTH_MIN {
            return;
        }
        let above = Rect { y: room.y - NOTE_HEIGHT, ..room };
        if let Some(lost) = gathering.fault_label(self.report).filter(|_| is_free(scene, above)) {
            let at = Point::new(
                if before.w > after.w { room.right() } else { room.x },
                above.center().y,
            );
            try_fit(scene, above.inset(-1.0, 0.0), at, &[&lost], style.color(Color::Red));
        }
        if request.answered_by(now) && took >= timing::NOTABLE && is_free(scene, room) {
            let note = scene.fit_text(room, &[&text, &time], style);
            timing::draw_duration(took, note, scene);
        }
    }
}

/// Returns true if the clients send only the requests that the link or the reader gives them.
pub fn is_scripted(context: &DrawContext<'_, Register>) -> bool {
    context.run.setup().machine.workload.pace == Pace::Manual
}

/// Returns the wordings of a quorum's label, longest first.
fn region_labels(
    context: &DrawContext<'_, Register>,
    quorum: ShownQuorum<'_>,
    is_write: bool,
    needed: usize,
) -> [String; 5] {
    let now = context.monitor.snapshot().at;
    let (name, example, kind, letter) = if is_write {
        (tr!("Write quorum"), tr!("A possible write quorum"), tr!("kind of quorum" => "Write"), "W")
    } else {
        (tr!("Read quorum"), tr!("A possible read quorum"), tr!("kind of quorum" => "Read"), "R")
    };
    let size = match context.params.values.system {
        QuorumKind::Counts => format!("{letter} = {needed}"),
        QuorumKind::Grid | QuorumKind::Groups | QuorumKind::Masking | QuorumKind::Custom => tr!(
            "{part} of {total}",
            part = quorum.members.len(),
            total = context.params.values.replicas
        ),
    };
    let newest = newest_value(context.monitor.report(context.run, now).operations(), now);
    let with_size = |label| tr!("{label}: {value}", value = size);
    let [full, medium, short] = match quorum.operation.map(|operation| operation.op) {
        None => [example, name, kind].map(with_size),
        // Another write has been stored since, so the members need not store this value any more.
        Some(Op::Write(key, value))
            if newest.is_some_and(|it| it != value)
                && quorum.operation.is_some_and(|it| it.answered_by(now)) =>
        {
            let value = text::assignment(key, value);
            [tr!("Write quorum of {value}"), tr!("Write of {value}"), value]
        }
        Some(_) => [name, name, kind].map(with_size),
    };
    [full, medium, short, size, letter.to_owned()]
}

/// Compares the sizes of the quorums with the number of replicas. Also returns the smallest overlap.
pub fn rule(params: &Params) -> Option<(String, usize)> {
    let pair = params.texts.analysis().smallest_overlap?;
    let (settings, shared) = (&params.values, pair.intersection().len());
    let (r, w, n) = (settings.read_quorum, settings.write_quorum, settings.replicas);
    let relation = match (r + w).cmp(&n) {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    };
    let text = match settings.system {
        QuorumKind::Counts => tr!("R + W {relation} N: {r} + {w} {relation} {n}"),
        QuorumKind::Grid | QuorumKind::Groups | QuorumKind::Masking | QuorumKind::Custom => {
            tr!("Smallest overlap: {shared} of the {n} replicas")
        }
    };
    Some((text, shared))
}

fn draw_rule(scene: &mut Scene, params: &Params, area: Rect) {
    let Some((text, shared)) = rule(params) else { return };
    let size = if scene.is_narrow() { 13.0 } else { 15.0 };
    let bounds = scene.fit_text(area, &[&text], TextStyle::new(size).bold().middle());
    let hit = Hit::pointer_only(QuorumTarget::Caption("rule"), text, bounds);
    scene.add_hit(hit.symbol(if shared == 0 { "missed" } else { "" }));
}
