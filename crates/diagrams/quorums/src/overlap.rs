//! The main picture: the replicas in a row, inside a write quorum that extends upwards and a read
//! quorum that extends downwards. Writers are above the row and readers are below it, and a formula
//! compares the sizes of the quorums.

use super::arrows::Arrows;
use super::diagram::Register;
use super::params::{Params, QuorumKind};
use super::region::{READ_MARGIN, Region, neighbours, widest_between};
use super::selection::{self, ShownQuorum};
use super::target::QuorumTarget;
use super::timing;
use diagram_kit::parts::label::{extent, is_free, try_fit};
use diagram_kit::parts::replica;
use figure::run::Run as _;
use i18n::tr;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome, Pace};
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, TextStyle, Token, number};
use sim::Intervention;
use std::cmp::Ordering;
use store_kit::cluster::client_box::latest_operation;
use store_kit::cluster::{DrawContext, newest_value, text};
use store_kit::replica_row::{ReplicaRow, draw_client, failed_link_labels};
use store_kit::row_traffic::RowTraffic;

/// The largest widths of a replica's column and of a client's box.
const COLUMN_WIDTH_MAX: f32 = 160.0;
const CLIENT_WIDTH_MAX: f32 = 146.0;
const NARROW_CLIENT_WIDTH_MAX: f32 = 122.0;
/// The space above and below the replicas, and the height of a line of text in it.
const ROW_PADDING: f32 = 32.0;
const NOTE_HEIGHT: f32 = 18.0;
/// The smallest width of the note beside a client.
const NOTE_WIDTH_MIN: f32 = 100.0;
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
    let content = timing::draw_crashes(context, content, scene);
    let width = content.w.min(COLUMN_WIDTH_MAX * count as f32);
    let pitch = width / count as f32;
    // A replica keeps its distance from the outlines, unless its value needs the room, as a long
    // forged value does.
    let gap = if context.params.values.byzantine > 0 { 0.0 } else { 12.0 };
    let radius_max = (pitch * 0.36).min((pitch / 2.0 - gap).max(20.0));
    let radius = replica::radius(scene, radius_max.min(content.h * 0.085));
    let client = Fixed((content.h * 0.11).clamp(20.0, 48.0));
    let band = Fixed((content.h * 0.075).clamp(16.0, 32.0));
    let replicas = Fixed(2.0 * (radius + ROW_PADDING.min(content.h * 0.075)));
    let (gap, rule) = (Share(1.0), Fixed(NOTE_HEIGHT + 2.0));
    let [heading, _, top, _, write_band, middle, read_band, _, bottom] =
        content.rows([rule, Share(0.45), client, gap, band, replicas, band, gap, client], 0.0);
    let row = ReplicaRow { area: middle.centered(width, middle.h), count, radius };
    let client_rows = [bottom, top];
    let width_max = if scene.is_narrow() { NARROW_CLIENT_WIDTH_MAX } else { CLIENT_WIDTH_MAX };
    let clients = [BELOW, ABOVE].map(|half| {
        row.place_clients(context.monitor, clients_in(context, half), client_rows[half], width_max)
    });
    Overlap { context, row, client_rows, clients }.draw(scene, heading, [read_band, write_band]);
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
    /// Draws the picture, with the rule in `heading` and each quorum's label in its band.
    fn draw(&self, scene: &mut Scene, heading: Rect, [read_band, write_band]: [Rect; 2]) {
        let Self { context, row, .. } = *self;
        let ReplicaRow { count, radius, .. } = row;
        let report = context.monitor.report(context.run, context.monitor.snapshot().at);
        let [read, write] = selection::shown(context, report.operations());
        let span = Rect { y: write_band.y, h: read_band.bottom() - write_band.y, ..row.area };
        let failed_links = ReplicaRow { area: span, ..row }.draw_partitions(context.monitor, scene);
        // `draw_partitions` has added a hit region for each line, which gives its position.
        let cuts: Vec<Hit> = std::mem::take(&mut scene.hits);
        draw_rule(scene, context.params, heading);
        let arrows = [(BELOW, read_band.bottom()), (ABOVE, write_band.y)]
            .map(|(half, edge)| self.arrows([read, write], half, edge));
        let linked = [BELOW, ABOVE].map(|half| self.linked_clients(half, arrows[half].as_ref()));
        let lines = [BELOW, ABOVE].map(|half| {
            let sources = arrows[half].as_ref().map_or_else(NodeSet::default, |it| it.sources);
            let replicas = sources.iter().chain(
                linked[half]
                    .iter()
                    .map(|it| context.monitor.snapshot().nodes[it.0.index()].receiver),
            );
            let links = replicas.map(|id| row.column(id.index()).center().x);
            links.chain(cuts.iter().map(|hit| hit.rect.center().x)).collect::<Vec<_>>()
        });
        for (quorum, half, band) in [(write, ABOVE, write_band), (read, BELOW, read_band)] {
            let Some(quorum) = quorum else { continue };
            let labels = region_labels(context, quorum, half == ABOVE);
            let region = Region { quorum, is_write: half == ABOVE, row, band };
            region.draw(scene, &labels.each_ref().map(String::as_str), &lines[half]);
        }
        let above_regions = scene.hits.len();
        self.label_faults(scene, cuts.first().map(|hit| hit.rect), &failed_links);
        scene.hits.extend(cuts);
        for it in arrows.iter().flatten() {
            it.draw(scene);
            let operation = [read, write][usize::from(it.is_write)].and_then(|it| it.operation);
            self.explain_request(
                scene,
                it,
                operation.map(|it| timing::duration(it, report.now)),
                arrows.iter().all(|it| it.as_ref().is_some_and(|it| it.client.1)),
            );
        }
        let clients = self.clients.concat();
        let lane = row.area.center().y - radius - MESSAGE_LANE_GAP;
        let traffic = RowTraffic { monitor: context.monitor, row, clients: &clients, lane };
        let flights = traffic.draw_paths(scene);
        let honest = NodeSet::first(count.saturating_sub(context.params.values.byzantine as usize));
        row.draw(context.monitor, context.run, NodeSet::first(count).minus(honest), scene);
        if let (Some(read), Some(write)) = (read, write) {
            let shared = neighbours(row, read.members.intersection(write.members));
            for columns in shared {
                let hit = self.label_intersection(scene, columns, &lines);
                scene.hits.insert(above_regions, hit);
            }
            self.label_missed(scene, [read, write], &lines[BELOW]);
        }
        RowTraffic { clients: &linked.concat(), ..traffic }.draw_client_links(scene);
        for &client in &clients {
            draw_client(context.monitor, context.run, client, scene);
            timing::draw_duration(&report, client, scene);
        }
        traffic.draw_labels(context.run, &flights, scene);
    }

    /// Returns the arrows of the quorum in one half of the picture, if it belongs to the latest
    /// request of a scripted client in that half.
    fn arrows(
        &self,
        quorums: [Option<ShownQuorum<'_>>; 2],
        half: usize,
        edge: f32,
    ) -> Option<Arrows> {
        let (monitor, quorum) = (&*self.context.monitor, quorums[half]?);
        let (now, operation) = (monitor.snapshot().at, quorum.operation?);
        let report = monitor.report(self.context.run, now);
        let (client, rect) =
            *self.clients[half].iter().find(|(id, _)| *id == operation.id.client)?;
        let is_latest = latest_operation(report.operations(), client, now) == Some(operation);
        let newest = newest_value(report.operations(), now);
        let source = quorums[ABOVE].filter(|write| {
            matches!(operation.outcome, Some(Outcome::Read(value, _)) if Some(value) == newest)
                && matches!(write.operation.map(|it| it.op), Some(Op::Write(_, value)) if Some(value) == newest)
        });
        (is_latest && is_scripted(self.context)).then(|| Arrows {
            row: self.row,
            members: quorum.members,
            sources: source
                .map_or_else(NodeSet::default, |it| it.members.intersection(quorum.members)),
            is_write: half == ABOVE,
            client: (rect, self.clients[half].len() == 1),
            edge,
        })
    }

    /// Returns the clients in one half that have a link to their replica instead of `arrows`.
    fn linked_clients(&self, half: usize, arrows: Option<&Arrows>) -> Vec<(NodeId, Rect)> {
        let has_link = |(_, rect): &(NodeId, Rect)| arrows.is_none_or(|it| it.client.0 != *rect);
        self.clients[half].iter().copied().filter(has_link).collect()
    }

    /// Labels the members of a read quorum that lack a script's newest write, if there is room.
    fn label_missed(&self, scene: &mut Scene, [read, write]: [ShownQuorum<'_>; 2], lines: &[f32]) {
        let (snapshot, style) =
            (self.context.monitor.snapshot(), TextStyle::new(13.0).muted().middle());
        let Some(Op::Write(_, value)) = write.operation.map(|it| it.op) else { return };
        let report = self.context.monitor.report(self.context.run, snapshot.at);
        let is_settled = is_scripted(self.context)
            && snapshot.in_flight.iter().all(|message| message.is_held)
            && self.context.params.values.byzantine == 0;
        if !is_settled || newest_value(report.operations(), snapshot.at) != Some(value) {
            return;
        }
        let behind =
            read.members.iter().filter(|id| snapshot.nodes[id.index()].server.value != value);
        for columns in neighbours(self.row, behind.collect()) {
            let room = widest_between(self.note_room(columns, 1.0), lines);
            try_fit(scene, room, room.center(), &[tr!("missed the write")], style);
        }
    }

    /// Returns the line below some columns of replicas, or above them if `direction` is negative.
    fn note_room(&self, columns: Rect, direction: f32) -> Rect {
        let at = columns
            .center()
            .offset(0.0, direction * f32::midpoint(self.row.radius, columns.h / 2.0));
        Rect::around(at, columns.w / 2.0 - self.row.column(0).w * READ_MARGIN, NOTE_HEIGHT / 2.0)
    }

    /// Labels neighbouring replicas that both quorums contain, on a side of the row that `lines`
    /// leave free. Returns their hit region.
    fn label_intersection(&self, scene: &mut Scene, columns: Rect, lines: &[Vec<f32>; 2]) -> Hit {
        let (radius, pitch) = (self.row.radius, self.row.column(0).w);
        let [below, above] = [1.0, -1.0].map(|direction| self.note_room(columns, direction));
        // A link leaves a gap for a label that has no other room. In a row of many replicas, the
        // overlap of the regions has to do without a label.
        let free = [widest_between(below, &lines[BELOW]), widest_between(above, &lines[ABOVE])];
        let widest = free[usize::from(free[ABOVE].w > free[BELOW].w)];
        let rooms = [widest.inset(-2.0, 0.0), above.inset(3.0, 0.0), below.inset(3.0, 0.0)];
        let (texts, style) =
            ([tr!("in both quorums"), tr!("in both")], TextStyle::new(13.0).bold().middle());
        let label =
            rooms.into_iter().find_map(|room| try_fit(scene, room, room.center(), &texts, style));
        let replicas = columns.centered(columns.w - pitch + 2.0 * radius, 2.0 * radius);
        let bounds = label.map_or(replicas, |label| label.union(replicas));
        Hit::pointer_only(QuorumTarget::Caption("shared"), tr!("In both quorums"), bounds)
            .symbol("shared")
    }

    /// Labels a partition at an end of its line, and the failed links at an end of a row of clients.
    fn label_faults(&self, scene: &mut Scene, cut: Option<Rect>, failed_links: &[[NodeId; 2]]) {
        let style = TextStyle::new(13.0).bold().token(Token::Red);
        if let Some(line) = cut {
            let ends = [line.y - 10.0, line.bottom() + 10.0];
            let positions = ends.map(|y| (Point::new(line.center().x, y), style.middle()));
            if !self.label(scene, &[tr!("partition")], &positions) {
                scene.report_dropped(&[tr!("partition")]);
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

    /// Writes beside a client how its request used its quorum and how long it `took`, if there is
    /// room. The notes of a write and the read after it are numbered.
    fn explain_request(
        &self,
        scene: &mut Scene,
        arrows: &Arrows,
        took: Option<Time>,
        is_numbered: bool,
    ) {
        let (count, half) = (arrows.members.len(), usize::from(arrows.is_write));
        let text = match arrows.is_write {
            _ if count < 2 => return,
            true => tr!("Write to {count} replica" | "Write to {count} replicas" % count),
            false => tr!("Read {count} replica" | "Read {count} replicas" % count),
        };
        let text = if is_numbered {
            tr!("numbered step" => "{number}. {text}", number = 2 - half)
        } else {
            text
        };
        let boxes = self.clients[half].iter().flat_map(|(_, rect)| [rect.x, rect.right()]);
        let used = || boxes.clone().chain(arrows.positions());
        let strip = self.client_rows[half].inset(0.0, -5.0);
        let before = Rect { w: used().fold(strip.right(), f32::min) - 10.0 - strip.x, ..strip };
        let (_, after) = strip.split_left(used().fold(strip.x, f32::max) + 10.0 - strip.x);
        let style = TextStyle::new(if replica::fills_page(scene) {
            15.0
        } else if scene.is_narrow() {
            13.0
        } else {
            14.0
        });
        let (room, style) = if before.w > after.w { (before, style.end()) } else { (after, style) };
        let unbroken = |time: Time| number::duration(time.as_us()).replace(' ', "\u{a0}");
        let timed = took.map(|it| tr!("{name} ({time})", name = text, time = unbroken(it)));
        let mut wordings = timed.iter().chain([&text]);
        if room.w >= NOTE_WIDTH_MIN
            && let Some(text) = wordings.find(|it| style.font.wrapped_height(it, room.w) <= room.h)
            && is_free(scene, room)
        {
            scene.fit_text(room, &[text], style);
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

/// Returns true if the clients send only the requests that the link or the reader gives them.
pub fn is_scripted(context: &DrawContext<'_, Register>) -> bool {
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
        (tr!("Write quorum"), tr!("A possible write quorum"), tr!("kind of quorum" => "Write"), "W")
    } else {
        (tr!("Read quorum"), tr!("A possible read quorum"), tr!("kind of quorum" => "Read"), "R")
    };
    let size = match context.params.values.system {
        QuorumKind::Counts => format!("{letter} = {}", quorum.members.len()),
        _ => tr!(
            "{part} of {total}",
            part = quorum.members.len(),
            total = context.params.values.replicas
        ),
    };
    let newest = newest_value(context.monitor.report(context.run, now).operations(), now);
    let with_size = |label| tr!("{label}: {value}", value = size);
    let [full, medium, short] = match quorum.operation.map(|operation| operation.op) {
        None => [example, name, kind].map(with_size),
        // Another write has begun since, so the members need not store this value any more.
        Some(Op::Write(key, value)) if Some(value) != newest => {
            let value = text::assignment(key, value);
            [tr!("Write quorum of {value}"), tr!("Write of {value}"), value]
        }
        Some(_) => [name, name, kind].map(with_size),
    };
    [full, medium, short, size, letter.to_owned()]
}

/// Compares the sizes of the quorums with the number of replicas.
fn draw_rule(scene: &mut Scene, params: &Params, area: Rect) {
    let Some(pair) = params.texts.analysis().smallest_overlap else { return };
    let (settings, shared) = (&params.values, pair.intersection().len());
    let (r, w, n) = (settings.read_quorum, settings.write_quorum, settings.replicas);
    let relation = match (r + w).cmp(&n) {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    };
    let text = match settings.system {
        QuorumKind::Counts => tr!("R + W {relation} N: {r} + {w} {relation} {n}"),
        _ => tr!("Smallest overlap: {shared} of the {n} replicas"),
    };
    let size = if scene.is_narrow() { 13.0 } else { 15.0 };
    let bounds = scene.fit_text(area, &[&text], TextStyle::new(size).bold().middle());
    let hit = Hit::pointer_only(QuorumTarget::Caption("rule"), text, bounds);
    scene.add_hit(hit.symbol(if shared == 0 { "missed" } else { "" }));
}
