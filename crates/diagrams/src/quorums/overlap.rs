//! The main picture: the replicas in a row, inside a write quorum that extends upwards and a read
//! quorum that extends downwards. Clients alternate between a bottom row and a top row, and a
//! footer states whether all quorums overlap.
//!
//! Each quorum is a region in the shape of a comb. Its *spine* lies beside the row and holds the
//! label. Its *teeth* reach across the row and cover the members. This write quorum is A, B and D:
//!
//! ```text
//! +---------------+  spine_outer
//! | Write quorum  |
//! |       +---+   |  spine_inner
//! | A   B | C | D |
//! +-------+   +---+  tooth_tip
//! ```

use super::diagram::Register;
use super::draw::{READ, WRITE};
use super::params::{Params, QuorumKind};
use super::selection::{self, ShownQuorum};
use super::target::QuorumTarget;
use crate::kit::cluster::{ClientOperation, DrawContext, text};
use crate::kit::parts::label::first_fit;
use crate::kit::replica_row::{ReplicaRow, draw_client, failed_link_labels};
use crate::kit::row_traffic::RowTraffic;
use machine::{NodeId, NodeSet};
use protocols::store::client::Op;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use std::cmp::Ordering;

/// The width and the height below which the picture uses smaller margins and text.
const NARROW_WIDTH: f32 = 560.0;
const LOW_HEIGHT: f32 = 320.0;
/// The height from which the picture uses its largest spacing.
const TALL_HEIGHT: f32 = 400.0;
/// The preferred and the largest space above and below the replicas.
const ROW_PADDING: f32 = 38.0;
const ROW_PADDING_MAX: f32 = 44.0;
/// The limits of a replica's radius.
const RADIUS_MIN: f32 = 3.0;
const RADIUS_MAX: f32 = 58.0;
/// The distance from the top of the replicas to the lane in which messages travel.
const MESSAGE_LANE_GAP: f32 = 27.0;
/// The largest corner radius of a quorum's region.
const CORNER_RADIUS: f32 = 22.0;
/// The position of the control points with which a cubic Bézier curve approximates a quarter
/// circle.
const KAPPA: f32 = 0.55;

/// The run to draw, and the layout of the picture.
struct Overlap<'a> {
    context: &'a DrawContext<'a, Register>,
    row: ReplicaRow,
    /// The height of a quorum's label, beyond the row.
    label_height: f32,
    /// The bottom row and the top row of clients.
    client_rows: [Rect; 2],
    font_size: f32,
}

/// Draws the picture into the whole scene, and returns the layout of the replicas.
pub fn draw(context: &DrawContext<'_, Register>, scene: &mut Scene) -> ReplicaRow {
    let narrow = scene.width < NARROW_WIDTH;
    let (client_height, gap, label_height, footer_height) = match scene.height {
        ..LOW_HEIGHT => (22.0, 5.0, 22.0, 22.0),
        ..TALL_HEIGHT => (38.0, 10.0, 26.0, 26.0),
        _ => (46.0, 22.0, 38.0, 36.0),
    };
    let content = scene.bounds().inset(if narrow { 6.0 } else { 24.0 }, 6.0);
    let (body, footer) = content.split_top((content.h - footer_height).max(0.0));
    let (top, rest) = body.split_top(client_height);
    let (_, bottom) = rest.split_top((rest.h - client_height).max(0.0));
    let between_labels = body.inset(0.0, client_height + gap + label_height);
    let count = context.params.values.replicas as usize;
    let row = lay_out_replicas(between_labels, count, narrow);
    let font_size = if narrow || scene.height < LOW_HEIGHT { 14.0 } else { 16.0 };
    let picture = Overlap { context, row, label_height, client_rows: [bottom, top], font_size };

    let report = context.monitor.report(context.run, context.monitor.snapshot().at);
    // The picture shows the quorums of recent requests, and examples if there is no recent write.
    let [read, write] = match selection::used(context, report.operations()) {
        [read, None] => {
            let [example_read, example_write] = selection::example(context);
            [read.or(example_read), example_write]
        }
        used => used,
    };
    for (quorum, is_write) in [(write, true), (read, false)] {
        if let Some(quorum) = quorum {
            picture.draw_region(scene, quorum, is_write);
        }
    }
    let failed_links = row.draw_partitions(context.monitor, scene);
    let clients = picture.place_clients();
    let lane = row.area.center().y - row.radius - MESSAGE_LANE_GAP;
    let traffic =
        RowTraffic { monitor: context.monitor, row, clients: &clients, lane, listener: None };
    let flights = traffic.draw_paths(scene);
    let honest = NodeSet::first(count.saturating_sub(context.params.values.byzantine as usize));
    let byzantine = NodeSet::first(count).minus(honest);
    row.draw(context.monitor, context.run, byzantine, scene);
    if let (Some(read), Some(write)) = (read, write) {
        picture.label_intersection(scene, read.members.intersection(write.members));
    }
    for &client in &clients {
        draw_client(context.monitor, context.run, client, scene);
    }
    picture.label_faults(scene, &failed_links, &clients);
    draw_rule(scene, context.params, footer, font_size);
    traffic.draw_client_links(scene);
    traffic.draw_labels(context.run, &flights, scene);
    row
}

/// Lays out `count` replicas in a row across the middle of `available`.
fn lay_out_replicas(available: Rect, count: usize, narrow: bool) -> ReplicaRow {
    let column_width = available.w / count as f32;
    let radius_for_width = column_width * if narrow { 0.35 } else { 0.31 };
    let half_height = available.h / 2.0;
    let padded_radius = half_height - ROW_PADDING;
    // In a low picture, the padding gives way so that the replicas' labels stay legible.
    let legible_radius = (half_height - 4.0).min(24.0);
    let radius_for_height = padded_radius.max(legible_radius);
    let radius = radius_for_width.min(radius_for_height).clamp(RADIUS_MIN, RADIUS_MAX);
    let excess_padding = (half_height - radius - ROW_PADDING_MAX).max(0.0);
    ReplicaRow { area: available.inset(0.0, excess_padding), count, radius, tags_stale: true }
}

impl Overlap<'_> {
    /// Returns a region's side margin. It differs by kind, so that the two outlines do not
    /// coincide.
    fn margin(&self, is_write: bool) -> f32 {
        self.row.column(0).w * if is_write { 0.04 } else { 0.07 }
    }

    /// Returns the rectangle around a quorum and its label.
    fn extent(&self, members: NodeSet, is_write: bool) -> Rect {
        let columns = members.iter().map(|node| self.row.column(node.index()));
        let span = columns.reduce(Rect::union).unwrap_or(self.row.area);
        let span = span.inset(self.margin(is_write), 0.0);
        Rect {
            y: span.y - if is_write { self.label_height } else { 0.0 },
            h: span.h + self.label_height,
            ..span
        }
    }

    /// Draws a quorum as a comb with its label. Adjacent members share a tooth.
    fn draw_region(&self, scene: &mut Scene, quorum: ShownQuorum<'_>, is_write: bool) {
        let (members, area) = (quorum.members, self.row.area);
        let extent = self.extent(members, is_write);
        let (spine_outer, spine_inner, tooth_tip) = if is_write {
            (extent.y, area.y + 5.0, area.bottom())
        } else {
            (extent.bottom(), area.bottom() - 5.0, area.y)
        };
        let margin = self.margin(is_write);
        let mut corners = Vec::new();
        for node in members.iter() {
            let column = self.row.column(node.index()).inset(margin, 0.0);
            let starts_tooth = node.0 == 0 || !members.contains(NodeId(node.0 - 1));
            let ends_tooth = !members.contains(NodeId(node.0 + 1));
            if starts_tooth {
                corners.extend([spine_inner, tooth_tip].map(|y| Point::new(column.x, y)));
            }
            if ends_tooth {
                corners.extend([tooth_tip, spine_inner].map(|y| Point::new(column.right(), y)));
            }
        }
        // The two outermost sides extend across the spine, and closing the polygon joins them.
        if let [first, .., last] = &mut corners[..] {
            (first.y, last.y) = (spine_outer, spine_outer);
        }
        let outline = if is_write { WRITE } else { READ };
        let token = outline.stroke.unwrap_or(Token::Gray);
        rounded_polygon(scene, &corners, Style::fill(token).alpha(if is_write { 44 } else { 34 }));
        rounded_polygon(scene, &corners, outline);

        let label_area = Rect {
            y: if is_write { spine_outer } else { area.bottom() },
            h: self.label_height,
            ..extent
        };
        let labels = region_labels(self.context, quorum, is_write);
        let texts = labels.each_ref().map(String::as_str);
        let style = TextStyle::new(self.font_size);
        first_fit(
            scene,
            label_area.inset(4.0, 0.0),
            label_area.center(),
            &texts,
            style.bold().middle(),
        );
        let symbol = if is_write { "write-quorum" } else { "read-quorum" };
        let hit = Hit::pointer_only(QuorumTarget::Caption(symbol), texts[0], label_area);
        scene.add_hit(hit.symbol(symbol));
    }

    /// Outlines and labels the replicas that both quorums contain.
    fn label_intersection(&self, scene: &mut Scene, shared: NodeSet) {
        let style = TextStyle::new(self.font_size - 1.0).bold().middle();
        let y = self.row.area.center().y + self.row.radius + self.font_size + 1.0;
        for node in shared.iter() {
            let column = self.row.column(node.index());
            scene.circle(column.center(), self.row.radius + 1.5, Style::stroke(Token::Ink, 5.0));
            let at = Point::new(column.center().x, y);
            let texts = ["in both quorums", "in both"];
            let bounds = column.inset(column.w * 0.08, 0.0);
            if let Some(label_area) = first_fit(scene, bounds, at, &texts, style) {
                let label = format!("{node} is in both quorums");
                let hit = Hit::pointer_only(QuorumTarget::Caption("shared"), label, label_area);
                scene.add_hit(hit.symbol("shared"));
            }
        }
    }

    /// Places each client near its home replica. The positions do not depend on the requests.
    fn place_clients(&self) -> Vec<(NodeId, Rect)> {
        let snapshot = self.context.monitor.snapshot();
        let all_clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
        let has_one_line = self.client_rows[0].h < 32.0;
        let width = if has_one_line { 190.0 } else { self.font_size * 9.5 };
        let place_row = |side: usize| {
            let clients = all_clients.iter().skip(side).step_by(2).collect();
            self.row.place_clients(self.context.monitor, clients, self.client_rows[side], width)
        };
        [place_row(0), place_row(1)].concat()
    }

    /// Labels a partition at an end of its line, and the failed links to the right of the clients.
    /// Each label takes the first position at which it fits.
    fn label_faults(
        &self,
        scene: &mut Scene,
        failed_links: &[[NodeId; 2]],
        clients: &[(NodeId, Rect)],
    ) {
        if !self.context.monitor.snapshot().blocked_links.any() {
            return;
        }
        let style = TextStyle::new(14.0).bold().token(Token::Red);
        // `draw_partitions` has added a hit region for the line, which gives its position.
        let partition_line = scene.hits.iter().find(|hit| hit.symbol == "cut").map(|hit| hit.rect);
        if let Some(line) = partition_line {
            let at = |y| Point::new(line.center().x, y);
            let positions = [
                at(line.bottom() + 14.0),
                at(line.y - 14.0),
                at(line.bottom() + self.label_height + 12.0),
            ];
            _ = positions.into_iter().find_map(|at| {
                first_fit(scene, scene.bounds(), at, &["partition"], style.middle())
            });
        }
        if failed_links.is_empty() {
            return;
        }
        let texts = failed_link_labels(failed_links);
        _ = self.client_rows.iter().rev().find_map(|strip| {
            let taken = clients.iter().map(|(_, rect)| *rect).filter(|rect| rect.overlaps(*strip));
            let left = taken.map(|rect| rect.right() + 8.0).fold(strip.x, f32::max);
            let (_, free) = strip.split_left(left - strip.x);
            let at = Point::new(strip.right() - 4.0, strip.center().y);
            first_fit(scene, free, at, &[&texts[0], &texts[1]], style.end())
        });
    }
}

/// Returns the wordings of a quorum's label, longest first.
fn region_labels(
    context: &DrawContext<'_, Register>,
    quorum: ShownQuorum<'_>,
    is_write: bool,
) -> [String; 5] {
    let params = context.params;
    let (kind, letter) = if is_write { ("Write", "W") } else { ("Read", "R") };
    let count = quorum.members.len();
    let mut replicas = format!("{count} replica{}", if count == 1 { "" } else { "s" });
    let (mut name, mut size) = (format!("{kind} quorum"), count.to_string());
    if params.values.system == QuorumKind::Counts {
        replicas = format!("{letter} = {replicas}");
        size = format!("{letter} = {count}");
        name = format!("{name}: {size}");
    }
    let (long, medium) = match quorum.operation {
        None => {
            let name = format!("A possible {} quorum", kind.to_lowercase());
            (format!("{name}: {replicas}"), name)
        }
        Some(ClientOperation { op: Op::Write(key, value), id, .. }) => {
            let value = text::assignment(*key, *value);
            let report = context.monitor.report(context.run, context.monitor.snapshot().at);
            let client = report.name(id.client);
            // More replicas may store the value, and another client may have written since.
            (
                format!("{client}'s write quorum: the first {size} to confirm {value}"),
                format!("Write quorum for {value}"),
            )
        }
        // A masking read ignores a version that too few replicas report, however new it is.
        Some(_) if params.values.system == QuorumKind::Masking => {
            (format!("Read quorum: {replicas}"), name)
        }
        Some(_) => (format!("Read quorum: {replicas}; the newest version wins"), name),
    };
    [long, medium, format!("{kind} quorum"), kind.to_owned(), letter.to_owned()]
}

/// States whether every read quorum overlaps every write quorum.
fn draw_rule(scene: &mut Scene, params: &Params, area: Rect, font_size: f32) {
    let Some(pair) = params.texts.analysis().smallest_overlap else { return };
    let settings = &params.values;
    let shared = pair.intersection().len();
    let (claim, short) = if shared == 0 {
        ("a read quorum can miss a write quorum".to_owned(), "quorums can miss each other")
    } else {
        let replicas = if shared == 1 { "replica" } else { "replicas" };
        let claim = format!("every read quorum shares at least {shared} {replicas}");
        (claim + " with every write quorum", "the quorums must overlap")
    };
    let (r, w, n) = (settings.read_quorum, settings.write_quorum, settings.replicas);
    let relation = match (r + w).cmp(&n) {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    };
    let reason = if settings.system == QuorumKind::Counts {
        format!("R + W {relation} N ({r} + {w} {relation} {n}), so")
    } else {
        "In this system,".to_owned()
    };
    let texts = [format!("{reason} {claim}"), format!("{reason} {short}")];
    let (symbol, token) = if shared == 0 { ("missed", Token::Red) } else { ("", Token::Ink) };
    let at = area.center().offset(0.0, 4.0);
    let style = TextStyle::new(font_size).middle().token(token);
    if let Some(label_area) = first_fit(scene, scene.bounds(), at, &[&texts[0], &texts[1]], style) {
        let hit = Hit::pointer_only(QuorumTarget::Caption("rule"), &*texts[0], label_area);
        scene.add_hit(hit.symbol(symbol));
    }
}

/// Draws a closed polygon with rounded corners.
fn rounded_polygon(scene: &mut Scene, corners: &[Point], style: Style) {
    let mut path = scene.path();
    for (index, &corner) in corners.iter().enumerate() {
        let previous = corners[(index + corners.len() - 1) % corners.len()];
        let next = corners[(index + 1) % corners.len()];
        // An arc takes at most half of each side, so that it cannot overlap the next arc.
        let [start, end] = [previous, next].map(|neighbour| {
            corner.toward(neighbour, (corner.distance(neighbour) / 2.0).min(CORNER_RADIUS))
        });
        path = if index == 0 { path.move_to(start) } else { path.line_to(start) };
        path = path.cubic_to(start.lerp(corner, KAPPA), end.lerp(corner, KAPPA), end);
    }
    path.close().draw(style);
}
