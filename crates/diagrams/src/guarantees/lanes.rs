//! The main picture: the services in a row, and each guarantee as a lane through them.
//!
//! The stores are on the left and the clients on the right. A *stage* is a column with the services
//! at one distance from the stores. From top to bottom, the picture has:
//!
//! - a box for each service, and one for the clients;
//! - a track with the *trip* of one request, to the service that answers it and back;
//! - a *lane* for each guarantee, divided into *bands* wherever a stage changes that guarantee.
//!
//! Most labels have several wordings, and `first_fit` draws the first that has room.

use super::canvas::{Canvas, Contents};
use super::diagram::Guarantees;
use super::draw::{NARROW_WIDTH, Preservation};
use super::lattice::Axis;
use super::result::{self, Measurement};
use super::stages::{Stage, not_offered, stages};
use super::target::ChainTarget;
use super::trips::Trip;
use crate::kit::cluster::{ClientOperation, ClusterReport, text as cluster_text};
use crate::kit::parts::label::{first_fit, labelled_box};
use crate::kit::parts::text::capitalize;
use crate::kit::parts::traveller::{progress, traveller};
use figure::RunTarget;
use machine::NodeId;
use protocols::store::client::{Op, Outcome};
use protocols::store::services::SERVICES_MAX;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use sim::NodeNames;

const BOX: Style = Style::stroke(Token::Ink, 1.5).filled(Token::Surface);
const PANEL: Style = Style::fill(Token::Gray).alpha(24);
/// The height of the row in which requests travel.
const TRACK_HEIGHT: f32 = 30.0;
/// The height of the row of column titles, below the requests.
const TITLES_HEIGHT: f32 = 24.0;
/// The smallest width at which the picture uses larger text and boxes.
const LARGE_WIDTH: f32 = 800.0;
/// The width that a stage needs. If there is less, similar services share a stage.
const STAGE_WIDTH_MIN: f32 = 80.0;
/// The vertical gap between the boxes of parallel services.
const BOX_GAP: f32 = 4.0;
/// The height for each parallel service, unless the picture is narrow.
const BRANCH_HEIGHT: f32 = 46.0;
/// The largest share of the picture's height that the boxes take.
const HEADER_SHARE_MAX: f32 = 0.29;
/// The length of a reply's arrow above which its label names the answering service.
const SOURCE_LABEL_WIDTH: f32 = 230.0;
/// The room for the glyph before a band's label.
const GLYPH_WIDTH: f32 = 28.0;

/// The data from which the main picture is drawn.
pub struct Lanes<'a> {
    pub diagram: &'a Guarantees,
    pub canvas: Canvas<'a>,
    pub report: &'a ClusterReport<'a>,
    pub names: NodeNames,
    /// The request that the picture follows.
    pub trip: Option<&'a Trip<'a>>,
}

/// The positions of the stages and lanes.
struct Layout {
    /// True on a phone, where names and measurements go above the lanes instead of beside them.
    narrow: bool,
    text: TextStyle,
    /// The whole picture, without its margins.
    area: Rect,
    /// The columns of all stages together.
    columns: Rect,
    /// The width of a stage, including the gap after it.
    stage_width: f32,
    gap: f32,
    /// The height of the row of boxes.
    header_height: f32,
}

impl Layout {
    fn column(&self, index: usize) -> Rect {
        let x = self.columns.x + self.stage_width * index as f32;
        Rect { x, w: self.stage_width - self.gap, ..self.columns }
    }

    fn clients(&self) -> Rect {
        Rect { x: self.columns.right(), w: self.area.right() - self.columns.right(), ..self.area }
    }
}

impl Lanes<'_> {
    /// Draws the picture over the whole scene.
    pub fn draw(&self, scene: &mut Scene) {
        let Canvas { graph, composed, .. } = self.canvas;
        let (narrow, large) = (scene.width < NARROW_WIDTH, scene.width >= LARGE_WIDTH);
        let area = scene.bounds().inset(if narrow { 6.0 } else { 16.0 }, 8.0);
        let (names_width, clients_width) = match (narrow, large) {
            (true, _) => (0.0, 62.0),
            (_, true) => (128.0, 156.0),
            _ => (108.0, 142.0),
        };
        let columns = Rect {
            x: area.x + names_width,
            w: (area.w - names_width - clients_width).max(1.0),
            ..area
        };
        let stages = stages(graph, composed, (columns.w / STAGE_WIDTH_MIN) as usize);
        let stage_width = columns.w / stages.len() as f32;
        let branches = stages.iter().map(|stage| stage.services.len()).max().unwrap_or(1) as f32;
        let header_height = match (narrow, large) {
            (true, _) => {
                let preferred = (branches * 36.0 - BOX_GAP).clamp(50.0, 68.0);
                let minimum = branches * 21.0 - BOX_GAP;
                preferred.max(minimum)
            }
            (_, true) => (branches * BRANCH_HEIGHT).max(76.0),
            _ => (branches * BRANCH_HEIGHT).max(58.0),
        };
        let header_height = header_height.min(area.h * HEADER_SHARE_MAX);
        let text = TextStyle::new(if large { 15.0 } else { 13.0 });
        let gap = (stage_width * 0.17).min(36.0);
        let layout = Layout { narrow, text, area, columns, stage_width, gap, header_height };

        self.draw_services(&layout, &stages, scene);
        self.draw_clients(&layout, scene);
        self.draw_trip(&layout, &stages, scene);
        let (top, bottom) = if narrow {
            (header_height + TRACK_HEIGHT, 0.0)
        } else {
            (header_height + TRACK_HEIGHT + TITLES_HEIGHT, 4.0)
        };
        let height = ((area.h - top - bottom) / Axis::ALL.len() as f32).max(1.0);
        for (index, axis) in Axis::ALL.into_iter().enumerate() {
            let row = Rect { y: area.y + top + height * index as f32, h: height, ..area };
            self.draw_lane(&layout, &stages, (axis, row), scene);
        }
    }

    /// Returns the request that the clients' box describes: the followed one, or else the latest.
    fn request(&self) -> Option<&ClientOperation> {
        let latest = || {
            self.report.operations().iter().rfind(|operation| operation.invoked <= self.report.now)
        };
        self.trip.map(|trip| trip.request).or_else(latest)
    }

    /// Returns the replica whose values the boxes show: the one that received the latest read.
    fn replica(&self) -> NodeId {
        let until = self.trip.map_or(self.report.now, |trip| trip.request.invoked);
        let mut latest = self.report.operations().iter().rev();
        let read = latest
            .find(|operation| operation.invoked <= until && matches!(operation.op, Op::Read(_)));
        read.map_or(NodeId(0), |read| self.report.home(read.id.client))
    }

    /// Draws the followed request on its way to the service that answers it, and then the reply.
    fn draw_trip(&self, layout: &Layout, stages: &[Stage], scene: &mut Scene) {
        let Some(trip) = self.trip else { return };
        let has_service = |stage: &Stage| {
            stage.services.contains(&trip.service) || stage.merged.contains(&trip.service)
        };
        let column = layout.column(stages.iter().position(has_service).unwrap_or_default());
        let now = self.report.now;
        let y = layout.area.y + layout.header_height + TRACK_HEIGHT / 2.0 + 2.0;
        let [start, turn] = [layout.clients(), column].map(|rect| Point::new(rect.center().x, y));
        let box_edge = |at: Point| Point::new(at.x, layout.area.y + layout.header_height);
        let (label, token) = trip.label(now);
        let line = Style::stroke(token, 2.0);
        let (at, text) = if now < trip.answered {
            let at = start.lerp(turn, progress(trip.request.invoked, trip.answered, now));
            scene.path().polyline([box_edge(start), start, at]).draw(line);
            (at, label.clone())
        } else if now < trip.ended {
            let at = turn.lerp(start, progress(trip.answered, trip.ended, now));
            scene.path().polyline([box_edge(turn), turn, at]).draw(line);
            (at, label.clone())
        } else {
            scene.path().polyline([box_edge(turn), turn, start, box_edge(start)]).draw(line);
            scene.arrow_head(start, box_edge(start), 6.0, Style::fill(token));
            let has_room = start.x - turn.x > SOURCE_LABEL_WIDTH && trip.request.answered_by(now);
            let source = self.canvas.graph.noun(trip.service);
            (
                turn.lerp(start, 0.5),
                if has_room { format!("{label}, from {source}") } else { label.clone() },
            )
        };
        traveller(scene, at, &[&text, &label], token, now < trip.answered);
        let hit_area = Rect::new(turn.x - 4.0, y - 12.0, start.x - turn.x + 8.0, 24.0);
        scene.add_hit(Hit::pointer_only(
            ChainTarget::Trip,
            format!("Latest request: {text}"),
            hit_area,
        ));
    }

    /// Draws a column and a box for each service, and an arrow for each path of an answer.
    fn draw_services(&self, layout: &Layout, stages: &[Stage], scene: &mut Scene) {
        let mut boxes = [layout.area; SERVICES_MAX];
        for (index, stage) in stages.iter().enumerate() {
            let column = layout.column(index);
            scene.rect(column, 6.0_f32.min(column.w / 2.0), PANEL);
            let height = (layout.header_height + BOX_GAP) / stage.services.len() as f32;
            for (rank, &service) in stage.services.iter().enumerate() {
                let y = column.y + height * rank as f32;
                let rect = Rect { y, h: (height - BOX_GAP).max(1.0), ..column };
                stage
                    .merged
                    .iter()
                    .chain([&service])
                    .for_each(|service| boxes[usize::from(*service)] = rect);
            }
        }
        // Merged services share a box, so the test below leaves out the arrows between them.
        let mut arrow = |from: Rect, to: Rect| {
            if from.right() < to.x {
                let start = Point::new(from.right(), from.center().y);
                // A call that skips a stage passes under the boxes between.
                let skips = to.x - from.right() > layout.stage_width;
                let below = layout.area.y + layout.header_height + 8.0;
                let tip = Point::new(to.x, if skips { to.bottom() - 6.0 } else { start.y });
                let tip = to.inset(0.0, (to.h / 2.0).min(6.0)).nearest(tip);
                let bends = [start.x + layout.gap / 2.0, to.x - layout.gap * 0.8];
                let bends = bends.map(|x| Point::new(x, below));
                let points =
                    if skips { vec![start, bends[0], bends[1], tip] } else { vec![start, tip] };
                let (before, size) = (points[points.len() - 2], (layout.gap / 3.0).min(6.0));
                scene.path().polyline(points).draw(Style::stroke(Token::Ink, 1.5));
                scene.arrow_head(before, tip, size, Style::fill(Token::Ink));
            }
        };
        // Service 0 answers the clients.
        arrow(boxes[0], Rect { h: layout.header_height, ..layout.clients() });
        for (service, to) in self.canvas.graph.services.graph.iter().zip(boxes) {
            service.calls.iter().for_each(|callee| arrow(boxes[usize::from(*callee)], to));
        }
        for stage in stages {
            for &service in &stage.services {
                self.draw_service(
                    layout,
                    (service, stage.merged.len()),
                    boxes[usize::from(service)],
                    scene,
                );
            }
        }
        let above_names = Rect { w: layout.columns.x - layout.area.x, ..layout.area };
        for (text, y) in [
            ("Services", layout.header_height / 2.0),
            ("Latest request", layout.header_height + 17.0),
            ("Guarantee", layout.header_height + TRACK_HEIGHT + 16.0),
        ] {
            let at = Point::new(above_names.x, above_names.y + y);
            first_fit(scene, above_names, at, &[text], TextStyle::new(13.0).muted());
        }
    }

    /// Draws the box of a service, which also represents `merged` other services.
    fn draw_service(
        &self,
        layout: &Layout,
        (service, merged): (u8, usize),
        rect: Rect,
        scene: &mut Scene,
    ) {
        let graph = self.canvas.graph;
        let (kind, number) = (graph.kind_name(service), format!("{}", service + 1));
        let mut title = capitalize(&graph.short_name(service));
        let mut settings = self.canvas.settings(service);
        let mut contents = self.canvas.contents_at(service, self.replica());
        if merged > 0 {
            (title, settings) = (format!("{} {kind}s", merged + 1), vec!["in series".to_owned()]);
            contents = Contents::default();
        }
        let all_settings = settings.join(", ");
        let first = settings.first().map_or("", |first| first);
        let amount = first.trim_start_matches("caches for ").trim_end_matches(" available");
        let brief_contents = if contents.is_expired { "expired" } else { "" };
        let lines: [(&[&str], TextStyle); 3] = [
            (&[&title, &capitalize(kind), &number], layout.text.bold()),
            (&[&all_settings, first, amount], layout.text),
            (&[&contents.text, brief_contents], layout.text),
        ];
        let line_count = if !contents.text.is_empty() {
            3
        } else if !all_settings.is_empty() {
            2
        } else {
            1
        };
        labelled_box(scene, rect, BOX, &lines[..line_count]);
        scene.add_hit(self.canvas.service_hit(service, rect));
    }

    /// Draws the clients' box with their latest operation.
    fn draw_clients(&self, layout: &Layout, scene: &mut Scene) {
        let (column, now) = (layout.clients(), self.report.now);
        let rect = Rect { h: layout.header_height, ..column };
        let title: (&[&str], _) = (&["Clients"], layout.text.bold());
        let latest = self.request();
        let first_client = NodeId(self.names.servers);
        let client = latest.map_or(first_client, |operation| operation.id.client);
        let name = cluster_text::client(self.names, client);
        let (mut action, mut value) = ("no request yet".to_owned(), String::new());
        let mut is_stale = false;
        if let Some(operation) = latest {
            let key = operation.op.key();
            let (verb, result) = match (operation.op, operation.ended_by(now)) {
                (_, Some(Outcome::Read(value, _))) => ("read", Some(value)),
                (Op::Write(_, value), Some(Outcome::Written)) => ("wrote", Some(value)),
                (_, None) => ("is waiting", None),
                (_, Some(Outcome::Refused)) => ("was refused", None),
                _ => ("timed out", None),
            };
            action = format!("{name} {verb}");
            value.extend(result.map(|result| cluster_text::assignment(key, result)));
            is_stale = result.is_some() && operation.stale.is_some();
        }
        let (long_value, style) = if is_stale {
            (format!("{value} (stale)"), layout.text.bold().token(Token::Red))
        } else {
            (value.clone(), layout.text)
        };
        let value: (&[&str], _) = (&[&long_value, &value], style);
        if layout.narrow {
            labelled_box(scene, rect, BOX, &[title, value]);
        } else {
            scene.rect(column, 6.0, PANEL);
            labelled_box(scene, rect, BOX, &[title, (&[&action], layout.text), value]);
            let at = Point::new(rect.center().x, rect.bottom() + TRACK_HEIGHT + 16.0);
            first_fit(scene, column, at, &["Seen in this run"], layout.text.bold().middle());
        }
        let target = self.names.name(client);
        scene.add_hit(Hit::new(RunTarget::Process(&target), name, rect));
    }

    /// Draws a guarantee's name, its lane and its measurement.
    fn draw_lane(&self, layout: &Layout, stages: &[Stage], lane: (Axis, Rect), scene: &mut Scene) {
        let (axis, row) = lane;
        let composition = &self.canvas.composed[0];
        let Measurement { text, two_lines, violated } =
            result::measure(self.diagram, composition, self.report, axis);
        let brief = text.replace(" requests", "");
        let measured_style =
            if violated { layout.text.bold().token(Token::Red) } else { layout.text };
        let name = capitalize(axis.label());
        let left = Point::new(row.x, row.center().y);
        let (band, end);
        if layout.narrow {
            let h = (row.h - 16.5).clamp(1.0, 30.0);
            (band, end) = (Rect { y: row.bottom() - h, h, ..row }, row.right());
            let at = Point::new(row.x + 4.0, band.y - 7.5);
            first_fit(scene, layout.area, at, &[&name], layout.text.bold());
            let texts = [&text, &brief].map(|text| format!("this run: {text}"));
            first_fit(
                scene,
                layout.area,
                Point::new(end, at.y),
                &[&texts[0], &texts[1]],
                measured_style.end(),
            );
        } else {
            let h = (row.h * 0.76).min(50.0);
            (band, end) = (Rect { y: left.y - h / 2.0, h, ..row }, layout.columns.right() - 2.0);
            first_fit(scene, layout.area, left, &[&name], layout.text.bold());
            let at = Point::new(layout.clients().center().x, left.y);
            let (column, style) = (layout.clients(), measured_style.middle());
            let has_room_for_two_lines = row.h >= 2.0 * measured_style.font.size + 8.0;
            match two_lines.filter(|_| has_room_for_two_lines) {
                Some([upper, lower]) => {
                    for (line, side) in [(&upper, -0.6), (&lower, 0.6)] {
                        let at = at.offset(0.0, side * measured_style.font.size);
                        first_fit(scene, column, at, &[line], style);
                    }
                }
                None => _ = first_fit(scene, column, at, &[&text, &brief], style),
            }
        }
        self.draw_bands(layout, stages, (axis, band, end), scene);
    }

    /// Draws a lane at the height of `band`, up to the x coordinate `end`. Consecutive stages with
    /// the same value share one band.
    fn draw_bands(
        &self,
        layout: &Layout,
        stages: &[Stage],
        (axis, band, end): (Axis, Rect, f32),
        scene: &mut Scene,
    ) {
        let composition = &self.canvas.composed[0];
        let name = capitalize(axis.label());
        let mut next_stage = 0;
        let mut previous_value = composition.offered[axis];
        for group in stages.chunk_by(|a, b| a.vector[axis] == b.vector[axis]) {
            let x = layout.column(next_stage).x;
            let value = group[0].vector[axis];
            next_stage += group.len();
            let is_last = next_stage == stages.len();
            let rect =
                Rect { x, w: if is_last { end } else { layout.column(next_stage).x } - x, ..band };
            let state = Preservation::of(composition.offered[axis], value, axis);
            let change = match state {
                _ if value > previous_value => "Improved: ",
                Preservation::Lost => "Lost: ",
                Preservation::Degraded => "Weakened: ",
                _ => "",
            };
            previous_value = value;
            draw_band(rect, state, is_last, scene);
            let (phrase, short) = match state {
                Preservation::NotOffered => (not_offered(axis).into(), "not offered".into()),
                Preservation::Lost => (group[0].describe(axis).0, "lost".into()),
                _ => group[0].describe(axis),
            };
            let inside = Rect { w: rect.w - if is_last { 10.0 } else { 3.0 }, ..rect };
            label_band(inside, state, [change, &phrase, &short], layout.text, scene);
            let label = format!("{name}. {}.", capitalize(&format!("{change}{phrase}")));
            let hit = Hit::pointer_only(ChainTarget::Row(axis as u8), label, rect);
            scene.add_hit(hit.symbol(state.symbol()));
        }
    }
}

/// Labels a part of a lane with its glyph and the longest wording that fits.
fn label_band(
    rect: Rect,
    state: Preservation,
    [change, phrase, short]: [&str; 3],
    style: TextStyle,
    scene: &mut Scene,
) {
    let inside = rect.inset(0.0, -2.0);
    let at = Point::new(rect.x + GLYPH_WIDTH, rect.center().y);
    let has_two_lines = !change.is_empty() && rect.h >= 2.0 * style.font.size + 10.0;
    let below = at.offset(0.0, style.font.size * 0.6);
    let texts = [&format!("{change}{phrase}"), phrase, short].map(capitalize);
    let texts = texts.each_ref().map(String::as_str);
    if has_two_lines && first_fit(scene, inside, below, &[phrase], style).is_some() {
        let above = at.offset(0.0, -style.font.size * 0.6);
        first_fit(scene, inside, above, &[change.trim_end_matches(": ")], style.bold());
    } else if first_fit(scene, inside, at, &texts, style).is_none() {
        // There is room for either the text or the glyph, but not for both.
        if first_fit(scene, inside, at.offset(-24.0, 0.0), &texts, style).is_none() {
            state.draw(scene, rect.center());
        }
        return;
    }
    state.draw(scene, at.offset(-GLYPH_WIDTH / 2.0, 0.0));
}

/// Draws a part of a lane. The last part ends in a point, towards the clients.
fn draw_band(rect: Rect, state: Preservation, is_last: bool, scene: &mut Scene) {
    let (tint, outline) = match state {
        Preservation::Lost => {
            (Style::fill(Token::Red).alpha(40), Style::stroke(Token::Red, 1.5).dashed())
        }
        Preservation::Degraded => {
            (Style::fill(Token::Yellow).alpha(80), Style::stroke(Token::Muted, 1.25))
        }
        Preservation::NotOffered => {
            (Style::fill(Token::Gray).alpha(40), Style::stroke(Token::Gray, 1.25).dashed())
        }
        Preservation::Preserved => {
            (Style::fill(Token::Green).alpha(50), Style::stroke(Token::Green, 1.5))
        }
    };
    let shoulder = rect.right() - if is_last { (rect.h * 0.35).min(rect.w) } else { 0.0 };
    let corners = [
        (rect.x, rect.y),
        (shoulder, rect.y),
        (rect.right(), rect.center().y),
        (shoulder, rect.bottom()),
        (rect.x, rect.bottom()),
    ];
    for style in [Style::fill(Token::Surface), tint, outline] {
        scene.path().polyline(corners.map(|(x, y)| Point::new(x, y))).close().draw(style);
    }
}
