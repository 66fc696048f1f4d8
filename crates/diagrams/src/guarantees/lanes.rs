//! The main picture: the services in a row, and the guarantees that change on the way through them.
//!
//! The stores are on the left and the clients on the right. A *stage* is a column with the services
//! at one distance from the stores. Below their boxes, each guarantee that changes has a *lane*,
//! which is divided into *bands*: wide while the guarantee is intact, narrower once it is weakened,
//! and absent once it is lost. The other guarantees are only listed, at the bottom.

use super::boxes::draw_lines;
use super::canvas::Canvas;
use super::diagram::Guarantees;
use super::draw::Preservation;
use super::lattice::Axis;
use super::result::{self, Measurement};
use super::stages::{Stage, not_offered, stages};
use super::target::ChainTarget;
use super::trips::Trip;
use crate::kit::cluster::ClusterReport;
use crate::kit::parts::text::capitalize;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use sim::NodeNames;

/// The guarantees from top to bottom, starting with those that a stale read violates.
const AXES: [Axis; 7] = {
    use Axis::{Auth, Availability, Idempotence, Order, Recency, Scope, Visibility};
    [Order, Recency, Visibility, Scope, Idempotence, Auth, Availability]
};

const SMALL: TextStyle = TextStyle::new(13.0);
/// The height of the row in which requests travel.
pub const TRACK_HEIGHT: f32 = 30.0;
/// The smallest width at which the picture uses larger text and boxes.
const LARGE_WIDTH: f32 = 800.0;
/// The width that a stage needs. If there is less, similar services share a stage.
const STAGE_WIDTH_MIN: f32 = 90.0;
/// The height of a row in the list of the other guarantees.
const LIST_ROW_HEIGHT: f32 = 19.0;
/// The height below which a lane on a phone has its name inside its band.
const NAMED_LANE_HEIGHT: f32 = 38.0;
/// The room for the glyph before a label.
const GLYPH_WIDTH: f32 = 24.0;

/// The data from which the main picture is drawn.
pub struct Lanes<'a> {
    pub diagram: &'a Guarantees,
    pub canvas: Canvas<'a>,
    pub report: &'a ClusterReport<'a>,
    pub names: NodeNames,
    /// The request that the picture follows.
    pub trip: Option<&'a Trip<'a>>,
}

/// The positions of the stages.
pub struct Layout {
    pub stages: Vec<Stage>,
    pub text: TextStyle,
    /// The boxes of all stages together, with the gap after the last one.
    pub boxes: Rect,
    /// The clients' box.
    pub clients: Rect,
    /// The room for an arrow after each stage.
    pub gap: f32,
}

impl Layout {
    /// Returns the area of a stage's boxes.
    pub fn column(&self, index: usize) -> Rect {
        let column = self.boxes.column(index, self.stages.len(), 0.0);
        Rect { w: column.w - self.gap, ..column }
    }
}

impl Lanes<'_> {
    /// Draws the picture over the whole scene.
    pub fn draw(&self, scene: &mut Scene) {
        let Canvas { graph, composed, .. } = self.canvas;
        let is_large = scene.width >= LARGE_WIDTH;
        let (margin, names, clients, gap, box_height) = match (scene.is_narrow(), is_large) {
            (true, _) => (3.0, 0.0, 64.0, 25.0_f32, 52.0_f32),
            (_, true) => (12.0, 118.0, 140.0, 56.0, 74.0),
            _ => (10.0, 102.0, 112.0, 34.0, 56.0),
        };
        let area = scene.bounds().inset(margin, 9.0);
        let [_, columns, clients] = area.columns([Fixed(names), Share(1.0), Fixed(clients)], 0.0);
        let stages = stages(graph, composed, (columns.w / STAGE_WIDTH_MIN) as usize);
        let (shown, listed) = self.divide_axes(&stages);
        let list_columns = if scene.is_narrow() { 2 } else { 3 };
        let list_rows = listed.len().div_ceil(list_columns);
        let branches = stages.iter().map(|stage| stage.services.len()).max().unwrap_or(1) as f32;
        let (box_height, share_max) =
            if shown.len() > 2 { (box_height, 0.25) } else { (box_height * 1.3, 0.38) };
        let height = (branches * (box_height + 4.0) - 4.0).min(box_height.max(area.h * share_max));
        let list_height = LIST_ROW_HEIGHT * list_rows as f32;
        let spans = [Fixed(height), Fixed(TRACK_HEIGHT), Share(1.0), Fixed(list_height)];
        let [top, track, lanes, list] = area.rows(spans, 0.0);
        let layout = Layout {
            text: TextStyle::new(if is_large { 15.0 } else { 13.0 }),
            boxes: Rect { h: top.h, ..columns },
            clients: Rect { h: top.h, ..clients },
            gap: gap.min(columns.w / stages.len() as f32 * 0.28),
            stages,
        };
        for index in 0..layout.stages.len() {
            let column =
                Rect { h: (lanes.bottom() - top.y - 4.0).max(0.0), ..layout.column(index) };
            scene.rect(column, 6.0_f32.min(column.w / 2.0), Style::fill(Token::Gray).alpha(18));
        }
        if !scene.is_narrow() {
            scene.fit_text(track.split_left(names).0, &["Guarantees"], SMALL.muted());
        }
        self.draw_services(&layout, scene);
        self.draw_clients(&layout, scene);
        self.draw_trip(&layout, scene);
        for (index, axis) in shown.iter().enumerate() {
            let row = lanes.inset(0.0, 3.0).row(index, shown.len(), 0.0);
            self.draw_lane(&layout, *axis, row, scene);
        }
        let list = list.split_left(names).1;
        for (index, axis) in listed.iter().enumerate() {
            let row = list.row(index / list_columns, list_rows, 0.0);
            let cell = row.column(index % list_columns, listed.len().min(list_columns), 0.0);
            Self::draw_listed(&layout.stages[0], *axis, cell, scene);
        }
    }

    /// Returns the guarantees that get lanes, and the others. A guarantee gets a lane if the chain
    /// changes it or the whole run violates it. If none does, all that the stores offer get lanes.
    fn divide_axes(&self, stages: &[Stage]) -> (Vec<Axis>, Vec<Axis>) {
        let (composition, mut whole_run) = (&self.canvas.composed[0], *self.report);
        whole_run.now = Time::MAX;
        let changes = AXES.map(|axis| {
            stages.iter().any(|stage| stage.vector[axis] != composition.offered[axis])
                || result::measure(self.diagram, composition, &whole_run, axis).violated
        });
        let is_intact = !changes.contains(&true);
        let changed: Vec<_> = AXES.iter().zip(changes).filter(|it| it.1).map(|it| *it.0).collect();
        let is_offered = |axis: &Axis| composition.offered[*axis] > 0;
        let (shown, mut listed): (Vec<Axis>, Vec<Axis>) = AXES
            .iter()
            .partition(|axis| if is_intact { is_offered(axis) } else { changed.contains(axis) });
        machine::sort_by_key(&mut listed, |axis| !is_offered(axis));
        (shown, listed)
    }

    /// Lists a guarantee that is the same at every stage.
    fn draw_listed(stage: &Stage, axis: Axis, cell: Rect, scene: &mut Scene) {
        let state = Preservation::of(stage.vector[axis], stage.vector[axis], axis);
        let name = capitalize(axis.label());
        let (phrase, status) = if let Preservation::NotOffered = state {
            (not_offered(axis).to_owned(), format!("{name}: not offered"))
        } else {
            (stage.describe(axis).0, format!("{name}: unchanged"))
        };
        let [glyph, room] = cell.columns([Fixed(16.0), Share(1.0)], 0.0);
        state.draw(scene, glyph.center());
        let text = scene.fit_text(room, &[&status, &name], SMALL.muted());
        let label = format!("{name}. {}.", capitalize(&phrase));
        let hit = Hit::pointer_only(ChainTarget::Row(axis as u8), label, glyph.union(text));
        scene.add_hit(hit.symbol(state.symbol()));
    }

    /// Draws a guarantee's name, its lane and any violation in the run.
    fn draw_lane(&self, layout: &Layout, axis: Axis, row: Rect, scene: &mut Scene) {
        let Measurement { text, brief, violated } =
            result::measure(self.diagram, &self.canvas.composed[0], self.report, axis);
        let (name, red) = (capitalize(axis.label()), layout.text.bold().token(Token::Red));
        let (name_room, band) = if scene.is_narrow() && row.h >= NAMED_LANE_HEIGHT {
            let lane = row.centered(row.w, (row.h - 7.0).min(84.0));
            let [above, band] = lane.rows([Fixed(15.0), Share(1.0)], 0.0);
            let [name_room, room] = above.columns([Share(1.0), Share(1.9)], 0.0);
            if violated {
                scene.fit_text(room, &[&format!("this run: {brief}"), &brief], red.end());
            }
            (name_room, band)
        } else if scene.is_narrow() {
            let band = row.centered(row.w, (row.h - 3.0).max(0.0));
            return self.draw_bands(layout, (axis, &name), band, scene);
        } else {
            let band = row.centered(row.w, (row.h * 0.72).min(96.0));
            let spans = [Fixed(layout.boxes.x - row.x), Share(1.0), Fixed(layout.clients.w)];
            let [name_room, band, _] = band.columns(spans, 0.0);
            if violated {
                let room = Rect { y: row.y, h: row.h, ..layout.clients };
                let lines: [(&[&str], _); 2] =
                    [(&["seen in this run:", "this run:"], SMALL.muted()), (&[&text, &brief], red)];
                draw_lines(
                    scene,
                    room,
                    &lines[usize::from(row.h < 2.0 * red.font.line_height())..],
                );
            }
            (name_room, Rect { w: (band.w - 4.0).max(0.0), ..band })
        };
        scene.fit_text(name_room, &[&name], layout.text.bold());
        self.draw_bands(layout, (axis, ""), band, scene);
    }

    /// Draws a lane into `lane`. Consecutive stages with the same value share one band. A `name`
    /// that is not empty goes into the first band.
    fn draw_bands(
        &self,
        layout: &Layout,
        (axis, name): (Axis, &str),
        lane: Rect,
        scene: &mut Scene,
    ) {
        let offered = self.canvas.composed[0].offered[axis];
        let (mut next_stage, mut previous_value) = (0, offered);
        for group in layout.stages.chunk_by(|a, b| a.vector[axis] == b.vector[axis]) {
            let (x, value) = (layout.column(next_stage).x, group[0].vector[axis]);
            next_stage += group.len();
            let is_last = next_stage == layout.stages.len();
            let end = if is_last { lane.right() } else { layout.column(next_stage).x };
            let rect = Rect { x, w: (end - x).max(0.0), ..lane };
            let state = Preservation::of(offered, value, axis);
            let change = match state {
                _ if value > previous_value => "Improved: ",
                Preservation::Lost => "Lost: ",
                Preservation::Degraded => "Weakened: ",
                _ => "",
            };
            previous_value = value;
            let (phrase, short) = match state {
                Preservation::NotOffered => (not_offered(axis).into(), "not offered".into()),
                Preservation::Lost => (group[0].describe(axis).0, "lost".into()),
                _ => group[0].describe(axis),
            };
            let texts = [&format!("{change}{phrase}"), &phrase, &short].map(|it| capitalize(it));
            let band = draw_band(rect, state, is_last, scene);
            let named = [format!("{name}: {phrase}"), format!("{name}: {short}"), name.to_owned()];
            let is_named = !name.is_empty() && next_stage == group.len();
            label_band(band, state, if is_named { &named } else { &texts }, layout.text, scene);
            let label = format!("{}. {}.", capitalize(axis.label()), texts[0]);
            let hit = Hit::pointer_only(ChainTarget::Row(axis as u8), label, rect);
            scene.add_hit(hit.symbol(state.symbol()));
        }
    }
}

/// Labels a band with its glyph and the longest wording that fits. A short band has only one of
/// the two.
fn label_band(
    band: Rect,
    state: Preservation,
    texts: &[String; 3],
    style: TextStyle,
    scene: &mut Scene,
) {
    let style = if let Preservation::Lost = state { style.token(Token::Red) } else { style };
    let spare = band.w - text_width(&texts[2], style.font);
    let indent = if spare > GLYPH_WIDTH { GLYPH_WIDTH } else { 4.0 };
    if spare > indent {
        scene.fit_text(band.split_left(indent).1, &texts.each_ref().map(String::as_str), style);
    }
    if spare > GLYPH_WIDTH || spare <= indent {
        state.draw(scene, Point::new(band.x + GLYPH_WIDTH / 2.0, band.center().y));
    }
}

/// Draws a band, and returns the room for its label. The last band ends in a point, towards the
/// clients.
fn draw_band(rect: Rect, state: Preservation, is_last: bool, scene: &mut Scene) -> Rect {
    let (rect, tint, outline) = match state {
        Preservation::Lost | Preservation::NotOffered => return rect,
        Preservation::Degraded => {
            let narrowed = rect.centered(rect.w, (rect.h * 0.55).max(18.0));
            (narrowed, Style::fill(Token::Yellow).alpha(110), Token::Muted)
        }
        Preservation::Preserved => (rect, Style::fill(Token::Green).alpha(70), Token::Green),
    };
    let shoulder = rect.right() - if is_last { (rect.h * 0.35).min(rect.w) } else { 0.0 };
    let corners = [
        (rect.x, rect.y),
        (shoulder, rect.y),
        (rect.right(), rect.center().y),
        (shoulder, rect.bottom()),
        (rect.x, rect.bottom()),
    ];
    for style in [Style::fill(Token::Surface), tint, Style::stroke(outline, 1.5)] {
        scene.path().polyline(corners.map(|(x, y)| Point::new(x, y))).close().draw(style);
    }
    rect.centered(rect.w, (rect.h - 4.0).max(14.0)).split_left((shoulder - rect.x - 2.0).max(0.0)).0
}
