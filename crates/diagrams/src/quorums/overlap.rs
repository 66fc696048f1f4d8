//! The main picture: the replicas in a row, inside a write quorum that extends upwards and a read
//! quorum that extends downwards. Writers are above the row and readers are below it, and a footer
//! states whether all quorums overlap.

use super::diagram::Register;
use super::params::{Params, QuorumKind};
use super::region::{READ_MARGIN, Region, neighbours, widest_between};
use super::selection::{self, ShownQuorum};
use super::target::QuorumTarget;
use crate::kit::cluster::{DrawContext, newest_value, text};
use crate::kit::parts::client::latest_operation;
use crate::kit::parts::label::{extent, try_fit};
use crate::kit::parts::replica;
use crate::kit::replica_row::{ReplicaRow, draw_client, failed_link_labels};
use crate::kit::row_traffic::RowTraffic;
use figure::run::Run as _;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, Pace};
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, TextStyle, Token};
use sim::Intervention;
use std::cmp::Ordering;

/// The largest widths of a replica's column and of a client's box.
const COLUMN_WIDTH_MAX: f32 = 160.0;
const CLIENT_WIDTH_MAX: f32 = 146.0;
const NARROW_CLIENT_WIDTH_MAX: f32 = 122.0;
/// The space above and below the replicas, and the height of a line of text in it.
const ROW_PADDING: f32 = 32.0;
const NOTE_HEIGHT: f32 = 18.0;
/// The distance from the top of the replicas to the lane in which messages travel.
const MESSAGE_LANE_GAP: f32 = 19.0;

/// The indices of the two halves of the picture.
const BELOW: usize = 0;
const ABOVE: usize = 1;

/// The run to draw, and the layout of the picture. Each pair is indexed by [`BELOW`] and [`ABOVE`].
struct Overlap<'a> {
    context: &'a DrawContext<'a, Register>,
    row: ReplicaRow,
    /// The rows of the clients.
    client_rows: [Rect; 2],
    /// The clients with their boxes.
    clients: [Vec<(NodeId, Rect)>; 2],
}

/// Draws the picture into the whole scene, and returns the layout of the replicas.
pub fn draw(context: &DrawContext<'_, Register>, scene: &mut Scene) -> ReplicaRow {
    let count = context.params.values.replicas as usize;
    let content = scene.bounds().inset(if scene.is_narrow() { 6.0 } else { 20.0 }, 6.0);
    let width = content.w.min(COLUMN_WIDTH_MAX * count as f32);
    let radius = replica::radius(scene, (width / count as f32 * 0.36).min(content.h * 0.1));
    let client = Fixed((content.h * 0.12).clamp(20.0, 48.0));
    let band = Fixed((content.h * 0.085).clamp(16.0, 36.0));
    let replicas = Fixed(2.0 * (radius + ROW_PADDING.min(content.h * 0.09)));
    let (gap, line) = (Share(1.0), Fixed(NOTE_HEIGHT));
    let [top, _, write_band, middle, read_band, _, bottom, _, footer] =
        content.rows([client, gap, band, replicas, band, gap, client, Share(0.7), line], 0.0);
    let row = ReplicaRow { area: middle.centered(width, middle.h), count, radius };
    let client_rows = [bottom, top];
    let clients = [BELOW, ABOVE].map(|half| {
        row.place_clients(
            context.monitor,
            clients_in(context, half),
            client_rows[half],
            if scene.is_narrow() { NARROW_CLIENT_WIDTH_MAX } else { CLIENT_WIDTH_MAX },
        )
    });
    let picture = Overlap { context, row, client_rows, clients };

    let report = context.monitor.report(context.run, context.monitor.snapshot().at);
    let [read, write] = selection::shown(context, report.operations());
    let span = Rect { y: write_band.y, h: read_band.bottom() - write_band.y, ..row.area };
    let failed_links = ReplicaRow { area: span, ..row }.draw_partitions(context.monitor, scene);
    // `draw_partitions` has added a hit region for each line, which gives its position.
    let cuts: Vec<Hit> = std::mem::take(&mut scene.hits);
    let cut_positions: Vec<f32> = cuts.iter().map(|hit| hit.rect.center().x).collect();
    let lines = [BELOW, ABOVE].map(|half| [picture.links(half), cut_positions.clone()].concat());
    for (quorum, half, band) in [(write, ABOVE, write_band), (read, BELOW, read_band)] {
        let Some(quorum) = quorum else { continue };
        let labels = region_labels(context, quorum, half == ABOVE);
        let region = Region { quorum, is_write: half == ABOVE, row, band };
        region.draw(scene, &labels.each_ref().map(String::as_str), &lines[half]);
    }
    let above_regions = scene.hits.len();
    picture.label_faults(scene, cuts.first().map(|hit| hit.rect), &failed_links);
    scene.hits.extend(cuts);
    [read, write].into_iter().flatten().for_each(|quorum| picture.explain_request(scene, quorum));
    let clients = picture.clients.concat();
    let lane = middle.center().y - radius - MESSAGE_LANE_GAP;
    let traffic = RowTraffic { monitor: context.monitor, row, clients: &clients, lane };
    let flights = traffic.draw_paths(scene);
    let honest = NodeSet::first(count.saturating_sub(context.params.values.byzantine as usize));
    row.draw(context.monitor, context.run, NodeSet::first(count).minus(honest), scene);
    if let (Some(read), Some(write)) = (read, write) {
        let shared = neighbours(row, read.members.intersection(write.members));
        for columns in shared {
            let hit = picture.label_intersection(scene, columns, &lines);
            scene.hits.insert(above_regions, hit);
        }
    }
    traffic.draw_client_links(scene);
    for &client in &clients {
        draw_client(context.monitor, context.run, client, scene);
    }
    draw_rule(scene, context.params, footer);
    traffic.draw_labels(context.run, &flights, scene);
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
        // An odd code is a write.
        let writes = context.run.inputs().iter().filter_map(|input| match input.intervention {
            Intervention::Command { node, code } if node == client => Some(code % 2 == 1),
            _ => None,
        });
        writes.reduce(|a, b| a && b).unwrap_or(false)
    };
    let all = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    all.iter().filter(|client| is_above(*client) == (half == ABOVE)).collect()
}

impl Overlap<'_> {
    /// Returns the horizontal positions of the links to the clients in one half of the picture.
    fn links(&self, half: usize) -> Vec<f32> {
        let nodes = &self.context.monitor.snapshot().nodes;
        let home = |(client, _): &(NodeId, Rect)| nodes[client.index()].home.index();
        self.clients[half].iter().map(|client| self.row.column(home(client)).center().x).collect()
    }

    /// Labels neighbouring replicas that both quorums contain, on a side of the row that `lines`
    /// leave free. Returns their hit region.
    fn label_intersection(&self, scene: &mut Scene, columns: Rect, lines: &[Vec<f32>; 2]) -> Hit {
        let (radius, pitch) = (self.row.radius, self.row.column(0).w);
        let [below, above] = [0.5, -0.5].map(|direction| {
            let at = columns.center().offset(0.0, direction * (radius + columns.h / 2.0));
            Rect::around(at, columns.w / 2.0 - pitch * READ_MARGIN, NOTE_HEIGHT / 2.0)
        });
        // A link leaves a gap for a label that has no other room. In a row of many replicas, the
        // overlap of the regions has to do without a label.
        let rooms = [
            widest_between(below, &lines[BELOW]),
            widest_between(above, &lines[ABOVE]),
            below.inset(3.0, 0.0),
        ];
        let (texts, style) = (["in both quorums", "in both"], TextStyle::new(13.0).bold().middle());
        let label =
            rooms.into_iter().find_map(|room| try_fit(scene, room, room.center(), &texts, style));
        let replicas = columns.centered(columns.w - pitch + 2.0 * radius, 2.0 * radius);
        let bounds = label.map_or(replicas, |label| label.union(replicas));
        Hit::pointer_only(QuorumTarget::Caption("shared"), "In both quorums", bounds)
            .symbol("shared")
    }

    /// Labels a partition at an end of its line, and the failed links at an end of a row of clients.
    fn label_faults(&self, scene: &mut Scene, cut: Option<Rect>, failed_links: &[[NodeId; 2]]) {
        let style = TextStyle::new(13.0).bold().token(Token::Red);
        if let Some(line) = cut {
            let ends = [line.y - 10.0, line.bottom() + 10.0];
            let positions = ends.map(|y| (Point::new(line.center().x, y), style.middle()));
            if !self.label(scene, &["partition"], &positions) {
                scene.report_dropped(&["partition"]);
            }
        }
        let ends = |row: Rect| {
            let y = row.center().y;
            [(Point::new(row.right(), y), style.end()), (Point::new(row.x, y), style)]
        };
        let [bottom, top] = self.client_rows.map(ends);
        let [long, short] = failed_link_labels(failed_links);
        if !failed_links.is_empty() && !self.label(scene, &[&long, &short], &[top, bottom].concat())
        {
            scene.report_dropped(&[&long]);
        }
    }

    /// Writes beside a client how its latest request used its quorum, if there is room.
    fn explain_request(&self, scene: &mut Scene, quorum: ShownQuorum<'_>) {
        let (monitor, settings) = (&*self.context.monitor, &self.context.params.values);
        let now = monitor.snapshot().at;
        let report = monitor.report(self.context.run, now);
        let Some(operation) = quorum.operation else { return };
        let (client, count) = (operation.id.client, quorum.members.len());
        let is_latest = latest_operation(report.operations(), client, now) == Some(operation);
        let texts = match operation.op {
            _ if !is_latest || count < 2 || !is_scripted(self.context) => return,
            Op::Write(..) => {
                [format!("confirmed by {count} replicas"), format!("{count} confirmations")]
            }
            // A masking read ignores a version that too few replicas report, however new it is.
            Op::Read(_) if settings.system == QuorumKind::Masking => return,
            Op::Read(_) => [format!("the newest of {count} answers"), format!("newest of {count}")],
        };
        let style = TextStyle::new(if replica::fills_page(scene) { 15.0 } else { 13.0 }).muted();
        for (_, rect) in self.clients.iter().flatten().filter(|(id, _)| *id == client) {
            // The note continues the second line of the client's box.
            let at =
                Point::new(rect.right() + 8.0, rect.center().y + style.font.line_height() / 2.0);
            self.label(scene, &[&texts[0], &texts[1]], &[(at, style)]);
        }
    }

    /// Draws the longest of `texts` that covers no client at one of `positions`, if there is one.
    fn label(&self, scene: &mut Scene, texts: &[&str], positions: &[(Point, TextStyle)]) -> bool {
        let mut choices =
            texts.iter().flat_map(|text| positions.iter().map(move |it| (*text, *it)));
        choices.any(|(text, (at, style))| {
            let rect = extent(at, text, style).inset(-4.0, 0.0);
            self.clients.iter().flatten().all(|(_, client)| !client.overlaps(rect))
                && try_fit(scene, scene.bounds(), at, &[text], style).is_some()
        })
    }
}

fn is_scripted(context: &DrawContext<'_, Register>) -> bool {
    context.run.setup().machine.workload.pace == Pace::Manual
}

/// Returns the wordings of a quorum's label, longest first.
fn region_labels(
    context: &DrawContext<'_, Register>,
    quorum: ShownQuorum<'_>,
    is_write: bool,
) -> [String; 5] {
    let now = context.monitor.snapshot().at;
    let (name, example, kind, letter) = if is_write {
        ("Write quorum", "A possible write quorum", "Write", "W")
    } else {
        ("Read quorum", "A possible read quorum", "Read", "R")
    };
    let size = match context.params.values.system {
        QuorumKind::Counts => format!("{letter} = {}", quorum.members.len()),
        _ => format!("{} of {}", quorum.members.len(), context.params.values.replicas),
    };
    let newest = newest_value(context.monitor.report(context.run, now).operations(), now);
    let [full, medium, short] = match quorum.operation.map(|operation| operation.op) {
        None => [example, name, kind].map(|name| format!("{name}: {size}")),
        // Another write has begun since, so the members need not store this value any more.
        Some(Op::Write(key, value)) if Some(value) != newest => {
            let value = text::assignment(key, value);
            [format!("{name} of {value}"), format!("Write of {value}"), value]
        }
        Some(_) => [name, name, kind].map(|name| format!("{name}: {size}")),
    };
    [full, medium, short, size, letter.to_owned()]
}

/// States whether every read quorum overlaps every write quorum.
fn draw_rule(scene: &mut Scene, params: &Params, area: Rect) {
    let Some(pair) = params.texts.analysis().smallest_overlap else { return };
    let (settings, shared) = (&params.values, pair.intersection().len());
    let (r, w, n) = (settings.read_quorum, settings.write_quorum, settings.replicas);
    let relation = match (r + w).cmp(&n) {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    };
    let (rule, numbers) = (format!("R + W {relation} N"), format!("{r} + {w} {relation} {n}"));
    let texts = match (settings.system == QuorumKind::Counts, shared) {
        (true, 0) => [
            format!("{rule} ({numbers} replicas), so a read can miss a completed write"),
            format!("{rule} ({numbers}), so a read can miss a write"),
            format!("{rule}: a read can miss a write"),
        ],
        (true, _) => [
            format!(
                "{rule} ({numbers} replicas), so every read quorum overlaps every write quorum"
            ),
            format!("{rule} ({numbers}), so the quorums must overlap"),
            format!("{rule}: the quorums overlap"),
        ],
        (false, 0) => [
            "In this system, a read quorum can miss a write quorum".to_owned(),
            "Quorums can miss each other".to_owned(),
            String::new(),
        ],
        (false, _) => [
            format!(
                "Every read quorum shares at least {shared} of the {n} replicas with every write quorum"
            ),
            format!("The quorums share at least {shared} of {n} replicas"),
            "The quorums must overlap".to_owned(),
        ],
    };
    let style = TextStyle::new(if scene.is_narrow() { 13.0 } else { 15.0 }).middle();
    let bounds = scene.fit_text(area, &texts.each_ref().map(String::as_str), style);
    let hit = Hit::pointer_only(QuorumTarget::Caption("rule"), &texts[0], bounds);
    scene.add_hit(hit.symbol(if shared == 0 { "missed" } else { "" }));
}
