//! The main picture: the services in a row, and the guarantees that change on the way through them.
//!
//! The stores are on the left and the clients on the right. A *stage* is a column with the services
//! at one distance from the stores. Below their boxes, each guarantee has a *lane*, which is divided
//! into *bands*: wide while the guarantee is intact, narrower once it is weakened, and absent once
//! it is lost. The guarantees that do not change have thin lanes. The order of the lanes is fixed.

use super::canvas::Canvas;
use super::diagram::Guarantees;
use super::draw::Preservation;
use super::lattice::Axis;
use super::result::{self, Measurement};
use super::stages::{Stage, not_offered, stages};
use super::target::ChainTarget;
use super::trips::Trip;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use sim::NodeNames;
use store_kit::cluster::ClusterReport;

/// The guarantees from top to bottom, starting with those that a stale read violates.
const AXES: [Axis; 7] = {
    use Axis::{Auth, Availability, Idempotence, Order, Recency, Scope, Visibility};
    [Order, Recency, Scope, Availability, Idempotence, Auth, Visibility]
};

const SMALL: TextStyle = TextStyle::new(13.0);
/// The height of the row in which requests travel, and of the row of buttons.
pub const TRACK_HEIGHT: f32 = 18.0;
/// The smallest width at which the picture uses larger text and boxes.
const LARGE_WIDTH: f32 = 800.0;
/// The width that a stage needs. If there is less, similar services share a stage.
const STAGE_WIDTH_MIN: f32 = 90.0;
/// The height below which a lane on a phone has its name inside its band.
const NAMED_LANE_HEIGHT: f32 = 36.0;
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
            (true, _) => (5.0, 0.0, 68.0, 16.0_f32, 54.0_f32),
            (_, true) => (12.0, 118.0, 130.0, 48.0, 68.0),
            _ => (10.0, 102.0, 96.0, 28.0, 54.0),
        };
        let area = scene.bounds().inset(margin, margin - 2.0);
        let [_, columns, clients] = area.columns([Fixed(names), Share(1.0), Fixed(clients)], 0.0);
        let stages = stages(graph, composed, (columns.w / STAGE_WIDTH_MIN) as usize);
        let (main, others) = self.divide_axes(&stages);
        let branches = stages.iter().map(|stage| stage.services.len()).max().unwrap_or(1) as f32;
        let share_max = if main.len() > 2 { 0.22 } else { 0.32 };
        let height = (branches * (box_height + 4.0) - 4.0).min(box_height.max(area.h * share_max));
        let is_tall = area.h >= 400.0;
        let thin_height = match (scene.is_narrow(), is_tall) {
            (true, true) => 28.0,
            (true, false) => 21.0,
            (false, true) => 33.0,
            (false, false) => 25.0,
        } * others.len() as f32;
        let [_, top, _, lanes, thin_lanes] = area.rows(
            [
                Fixed(if scene.print { 6.0 } else { TRACK_HEIGHT }),
                Fixed(height),
                Fixed(TRACK_HEIGHT - 4.0),
                Share(1.0),
                Fixed(thin_height.min(area.h * 0.36)),
            ],
            0.0,
        );
        let layout = Layout {
            text: TextStyle::new(if is_large { 15.0 } else { 13.0 }),
            boxes: Rect { y: top.y, h: top.h, ..columns },
            clients: Rect { y: top.y, h: top.h, ..clients },
            gap: gap.min(columns.w / stages.len() as f32 * 0.28),
            stages,
        };
        // On a phone, the lanes' names would run across these stripes.
        for index in (0..layout.stages.len()).filter(|_| names > 0.0) {
            let column = Rect { h: (area.bottom() - top.y).max(0.0), ..layout.column(index) };
            scene.rect(column, 6.0_f32.min(column.w / 2.0), Style::fill(Token::Gray).alpha(18));
        }
        self.add_trip_hit(&layout, scene);
        self.draw_services(&layout, scene);
        self.draw_clients(&layout, scene);
        let mut y = lanes.y;
        for axis in AXES {
            let (group, room) =
                if main.contains(&axis) { (&main, lanes) } else { (&others, thin_lanes) };
            let h = room.h / group.len() as f32;
            self.draw_lane(&layout, axis, Rect { y, h, ..room }, scene);
            y += h;
        }
        self.draw_trip(&layout, scene);
    }

    /// Returns the guarantees that get wide lanes, and the others. A lane is wide if the chain
    /// changes it or the whole run violates it. If none is, all that the stores offer are wide.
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
        AXES.iter()
            .partition(|axis| if is_intact { is_offered(axis) } else { changed.contains(axis) })
    }

    /// Draws a guarantee's name, its lane and any violation in the run.
    fn draw_lane(&self, layout: &Layout, axis: Axis, row: Rect, scene: &mut Scene) {
        let composition = &self.canvas.composed[0];
        let name = axis.title();
        let (lane, first_label) = if !scene.is_narrow() {
            let lane = row.centered(row.w, (row.h * 0.72).max(row.h.min(22.0) - 2.0).min(64.0));
            let (name_room, lane) = lane.split_left(layout.boxes.x - row.x);
            scene.fit_text(name_room, &[name], layout.text.bold());
            (lane, FirstLabel::Plain)
        } else if row.h >= NAMED_LANE_HEIGHT {
            let lane = row.centered(row.w, (row.h * 0.74).clamp(35.0, 60.0));
            let [above, lane] = lane.rows([Fixed(16.0), Share(1.0)], 1.0);
            let used = scene.fit_text(above, &[name], SMALL.bold());
            (lane, FirstLabel::In(above.split_left(used.w + 7.0).1))
        } else {
            (row.centered(row.w, (row.h - 3.0).clamp(0.0, 22.0)), FirstLabel::Named)
        };
        let Measurement { brief, violated, .. } =
            result::measure(self.diagram, composition, self.report, axis);
        // A phone reports only a violation that the bands do not already predict.
        let is_kept = axis.at_most(composition.offered[axis], composition.vector[axis]);
        let has_note = violated && (is_kept || !scene.is_narrow());
        // In the dark theme, red is illegible on a weakened band.
        let state = Preservation::of(composition.offered[axis], composition.vector[axis], axis);
        let colour = if let Preservation::Degraded = state { Token::Ink } else { Token::Red };
        let (note, style) = (tr!("this run: {brief}"), SMALL.token(colour));
        let last_stage = layout.column(layout.stages.len() - 1);
        let note_width =
            (text_width(&note, style.font) + 20.0).min(lane.right() - last_stage.x - 30.0);
        let label_end = lane.right() - if has_note { note_width } else { 0.0 };
        self.draw_bands(layout, (axis, first_label), (lane, label_end), scene);
        if has_note {
            let room = Rect { x: label_end, w: (note_width - 18.0).max(0.0), ..lane };
            scene.fit_text(room, &[&note, &brief], style.end());
        }
    }

    /// Draws a lane, with labels that end before `label_end`. Consecutive stages with the same
    /// value share one band.
    fn draw_bands(
        &self,
        layout: &Layout,
        (axis, first_label): (Axis, FirstLabel),
        (lane, label_end): (Rect, f32),
        scene: &mut Scene,
    ) {
        let (offered, name) = (self.canvas.composed[0].offered[axis], axis.title());
        let (mut next_stage, mut previous_value) = (0, offered);
        for group in layout.stages.chunk_by(|a, b| a.vector[axis] == b.vector[axis]) {
            let (x, value) = (layout.column(next_stage).x, group[0].vector[axis]);
            let label = if next_stage == 0 { first_label } else { FirstLabel::Plain };
            next_stage += group.len();
            let is_last = next_stage == layout.stages.len();
            let end = if is_last { lane.right() } else { layout.column(next_stage).x };
            let rect = Rect { x, w: (end - x).max(0.0), ..lane };
            let state = Preservation::of(offered, value, axis);
            let (phrase, short) = match state {
                Preservation::NotOffered => {
                    (not_offered(axis).into(), tr!("guarantee" => "not offered").into())
                }
                Preservation::Lost => {
                    (group[0].describe(axis).0, tr!("guarantee" => "lost").into())
                }
                _ => group[0].describe(axis),
            };
            let change = match state {
                _ if value > previous_value => tr!("Improved: {phrase}"),
                Preservation::Lost => tr!("Lost: {phrase}"),
                Preservation::Degraded => tr!("Weakened: {phrase}"),
                _ => phrase.clone(),
            };
            previous_value = value;
            let tooltip = tr!("guarantee and its state" => "{name}. {change}.");
            // The glyph and the position of a band show how and where its guarantee changes.
            let needs_phrase = value > 0 || group[0].has_example(axis);
            let mut texts =
                vec![if needs_phrase { &phrase } else { &short }.clone(), short.clone()];
            match label {
                FirstLabel::In(room) => {
                    scene.fit_text(room, &[&phrase, &short], SMALL);
                    texts = vec![String::new()];
                }
                FirstLabel::Named => {
                    let named = |value: &str| tr!("{label}: {value}", label = name);
                    texts = vec![named(&texts[0]), named(&short), name.to_owned()];
                }
                FirstLabel::Plain => {}
            }
            let band = draw_band(rect, state, is_last, scene);
            let band = Rect { w: band.w.min(label_end - x).max(0.0), ..band };
            label_band(band, state, &texts, layout.text, scene);
            let hit = Hit::pointer_only(ChainTarget::Row(axis as u8), tooltip, rect);
            scene.add_hit(hit.symbol(state.symbol()));
        }
    }
}

/// The label of a lane's first band.
#[derive(Clone, Copy)]
enum FirstLabel {
    /// It is inside the band, like the later labels.
    Plain,
    /// It is inside the band, and starts with the guarantee's name.
    Named,
    /// It is in this room above the band.
    In(Rect),
}

/// Labels a band with its glyph and the longest wording that fits. A short band has only one of
/// the two.
fn label_band(
    band: Rect,
    state: Preservation,
    texts: &[String],
    style: TextStyle,
    scene: &mut Scene,
) {
    let style = if let Preservation::Lost = state { style.token(Token::Red) } else { style };
    let spare = band.w - text_width(&texts[texts.len() - 1], style.font);
    let indent = if spare > GLYPH_WIDTH { GLYPH_WIDTH } else { 4.0 };
    if spare > indent {
        scene.fit_text(
            band.split_left(indent).1,
            &texts.iter().map(String::as_str).collect::<Vec<_>>(),
            style,
        );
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
            let narrowed = rect.centered(rect.w, (rect.h * 0.65).max(18.0));
            (narrowed, Style::fill(Token::Yellow).alpha(110), Token::Muted)
        }
        Preservation::Preserved => (rect, Style::fill(Token::Green).alpha(70), Token::Green),
    };
    let shoulder = rect.right() - if is_last { (rect.h * 0.35).min(rect.w).min(12.0) } else { 0.0 };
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
