//! The main picture: the run's path through the configuration tree, from left to right.
//!
//! Each valency has a horizontal *band*. Each recent configuration of the run (a [`Level`]) has a
//! column, and lies in the band of its valency. Thick arrows are the run's deliveries. Thin *exits*
//! show the shortest ways out of the bivalent band, which the run avoided. A last column holds the
//! *pending* deliveries, which can happen next.

use super::{LEVELS, PENDING, Picture, glyph, taken_style};
use crate::bivalence::game::{self, Delivery, event, suspected};
use crate::bivalence::play::Chooser;
use crate::bivalence::snapshot::{BOTH_DECIDED, ConfigStatus, Level, decided_value};
use crate::bivalence::target::{BivalenceTarget, Deliverable};
use crate::bivalence::text;
use crate::kit::parts::label::first_fit;
use explore::valency::Valency;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics, tokens};

/// The valency, name and plain meaning of each band, from the top down.
const BANDS: [(Valency, &str, &str); 4] = [
    (Valency::Zero, "0-valent", "only 0 can be decided"),
    (Valency::Bivalent, "Bivalent", "0 and 1 are both still possible"),
    (Valency::One, "1-valent", "only 1 can be decided"),
    (Valency::Undecidable, "Blocked", "no decision is possible"),
];

/// The width below which the view uses its compact layout.
const NARROW_WIDTH: f32 = 560.0;

/// The size from which the view has room for larger symbols and longer notes.
const LARGE_WIDTH: f32 = 780.0;
const LARGE_HEIGHT: f32 = 400.0;

/// The style of a branch that the run did not take.
const BRANCH: Style = Style::stroke(Token::Gray, 1.5);

/// The space around the bands. A note is above them, and the axis is below them.
const SIDE_MARGIN: f32 = 6.0;
const TOP_MARGIN: f32 = 32.0;
const VERTICAL_MARGINS: f32 = 62.0;
/// The largest distance between two configurations on the path.
const PITCH_MAX: f32 = 280.0;
/// The spacing below which a dotted line replaces the configurations along a branch.
const DOT_SPACING_MIN: f32 = 7.0;
/// The largest row height of a pending delivery, and the smallest that has room for a label.
const PENDING_ROW_MAX: f32 = 38.0;
const LABELLED_ROW_MIN: f32 = 14.0;

/// Returns the index of a valency's band. An unknown valency goes into the last band.
fn band_of(valency: Valency) -> usize {
    BANDS.iter().position(|(band_valency, ..)| *band_valency == valency).unwrap_or(BANDS.len() - 1)
}

/// Names a delivery without symbols: `p2 to p1`.
fn message_name(&Delivery { to, from, .. }: &Delivery) -> String {
    match suspected(from) {
        Some(_) => event(to, from),
        None => format!("{} to {}", game::name(from), game::name(to)),
    }
}

struct PathView<'a> {
    picture: &'a Picture<'a>,
    /// The configurations that fit, ending with the current one.
    levels: &'a [Level],
    bands: [Rect; 4],
    /// The horizontal position of the first configuration, and the distance to the next.
    left: f32,
    pitch: f32,
    /// The radius of a configuration on the path.
    radius: f32,
    text_size: f32,
    narrow: bool,
}

/// Draws the main picture into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let recent = &picture.snapshot.levels;
    let Some(current) = recent.last() else { return };
    let narrow = area.w < NARROW_WIDTH;
    let large = area.w >= LARGE_WIDTH && area.h >= LARGE_HEIGHT;
    let body = Rect::new(
        area.x + SIDE_MARGIN,
        area.y + TOP_MARGIN,
        area.w - 2.0 * SIDE_MARGIN,
        (area.h - VERTICAL_MARGINS).max(8.0),
    );
    let band_labels_width = if narrow { 122.0 } else { 196.0 };
    let left = body.x + band_labels_width;
    let has_suspicions =
        current.branches.iter().any(|branch| suspected(branch.delivery.from).is_some());
    let pending_labels_width = if has_suspicions { 112.0 } else { 76.0 };
    let right = body.right() - pending_labels_width;
    let pitch_min = if large {
        120.0
    } else if narrow {
        78.0
    } else {
        100.0
    };
    let columns_max = ((right - left) / pitch_min).max(1.0) as usize;
    // The columns keep their places while the first deliveries fill them.
    let columns = columns_max.min(recent.len().max(LEVELS as usize));
    let levels = &recent[recent.len().saturating_sub(columns_max)..];
    let view = PathView {
        picture,
        levels,
        bands: layout_bands(body, levels),
        left,
        pitch: ((right - left) / columns as f32).clamp(1.0, PITCH_MAX),
        radius: if large { 31.0 } else { 24.0 },
        text_size: if large { 15.0 } else { 13.0 },
        narrow,
    };
    view.draw_bands(scene);
    // Pending deliveries come first among the hits, so that the number keys reach them.
    view.draw_pending(scene, current);
    for column in 0..levels.len() {
        view.draw_step(scene, column);
    }
    for column in 0..levels.len() {
        view.draw_configuration(scene, column);
    }
    view.draw_notes(scene, area);
    if large {
        view.draw_explanations(scene, current);
    }
}

/// Divides the body's height among the bands, by weight. The current configuration's band gets
/// extra weight, and every band weighs at least 1 for each pending delivery that leads into it. The
/// band of blocked configurations has no height unless it is needed.
fn layout_bands(body: Rect, levels: &[Level]) -> [Rect; 4] {
    let mut pending_counts = [0.0_f32; 4];
    let (min_weight, bivalent_weight, current_weight) = (3.0, 4.0, 7.0);
    let mut weights = [min_weight, bivalent_weight, min_weight, 0.0];
    if let Some(current) = levels.last() {
        weights[band_of(current.status.valency)] = current_weight;
        for branch in &current.branches {
            pending_counts[band_of(branch.status.valency)] += 1.0;
        }
    }
    for (weight, count) in weights.iter_mut().zip(pending_counts).filter(|(_, count)| *count > 0.0)
    {
        *weight = count.max(*weight).max(min_weight);
    }
    let unit = body.h / weights.iter().sum::<f32>();
    let mut y = body.y;
    weights.map(|weight| {
        y += weight * unit;
        Rect::new(body.x, y - weight * unit, body.w, weight * unit)
    })
}

impl PathView<'_> {
    fn x(&self, column: usize) -> f32 {
        self.left + self.pitch * column as f32
    }

    fn point(&self, column: usize) -> Point {
        let band = self.bands[band_of(self.levels[column].status.valency)];
        Point::new(self.x(column), band.center().y)
    }

    fn draw_bands(&self, scene: &mut Scene) {
        let visible_height_min = 4.0;
        for (band, (valency, name, meaning)) in self.bands.iter().zip(BANDS) {
            if band.h < visible_height_min {
                continue;
            }
            let (_, colour, _) = glyph::of(valency);
            scene.rect(band.inset(0.0, 1.5), 8.0, Style::fill(colour).alpha(28));
            let style = TextStyle::new(self.text_size);
            let line_height = self.text_size + 2.0;
            let label_width = if self.narrow { 80.0 } else { 118.0 };
            let lines = metrics::wrap(meaning, style.font, label_width);
            let padding = if self.narrow { 6.0 } else { 14.0 };
            let x = band.x + padding;
            let mut at = Point::new(x, band.center().y - line_height * lines.len() as f32 / 2.0);
            scene.text_middle(at, name, TextStyle::new(self.text_size * 1.15).bold());
            for text in lines {
                at.y += line_height;
                scene.text_middle(at.offset(0.0, 1.0), text, style);
            }
        }
    }

    /// Draws the delivery that the run took from a configuration, and the branches that it avoided.
    fn draw_step(&self, scene: &mut Scene, column: usize) {
        let level = &self.levels[column];
        let Some(next) = self.levels.get(column + 1) else { return };
        if next.status.valency == Valency::Bivalent {
            self.draw_exit(scene, column, Valency::Zero);
            self.draw_exit(scene, column, Valency::One);
        }
        let chooser = level.taken.map_or(Chooser::Random, |(_, chooser)| chooser);
        let (from, to) = (self.point(column), self.point(column + 1));
        let tip = to.toward(from, self.radius * 1.25);
        let token = taken_style(chooser).stroke.unwrap_or(Token::Red);
        scene.line(from, tip.toward(from, 6.0), Style::stroke(token, 4.0));
        scene.arrow_head(from, tip, 7.0, Style::fill(token));
        let (is_horizontal, label_rise) = ((from.y - to.y).abs() < 1.0, 19.0);
        if let Some((index, _)) = level.taken.filter(|_| is_horizontal) {
            let (delivery, at) =
                (&level.branches[index].delivery, from.lerp(to, 0.5).offset(0.0, -label_rise));
            let half_gap = self.pitch / 2.0 - self.radius * 0.6;
            let room = Rect::around(at, half_gap, 10.0);
            let style = TextStyle::new(13.0).middle().token(token);
            first_fit(scene, room, at, &[&message_name(delivery)], style);
        }
        let label = format!("Delivery {}", next.step);
        let hit =
            Hit::pointer_only(BivalenceTarget::Turn(next.step), label, Rect::around(tip, 4.0, 4.0));
        let symbol = if chooser == Chooser::Random { "drawn" } else { "taken" };
        scene.add_hit(hit.along(from, tip).symbol(symbol));
    }

    /// Draws the shortest branch from a bivalent configuration to one with the given valency.
    fn draw_exit(&self, scene: &mut Scene, column: usize, valency: Valency) {
        let Some((length, state)) =
            self.picture.state_graph.nearest(self.levels[column].state, valency)
        else {
            return;
        };
        let (from, band) = (self.point(column), self.bands[band_of(valency)]);
        let to = Point::new(from.x + self.pitch * 0.55, band.center().y);
        let radius = self.radius * 0.62;
        let tip = to.toward(from, radius + 3.0);
        // The configurations on the way are still bivalent, so their dots must fit between the
        // start of the branch and the point where it crosses into the other band.
        let border_y = if valency == Valency::Zero { band.bottom() } else { band.y };
        let start = from.toward(to, self.radius);
        let crossing = from.lerp(to, (border_y - from.y) / (to.y - from.y));
        let spacing = start.distance(crossing) / length as f32;
        scene.line(from, tip, if spacing < DOT_SPACING_MIN { BRANCH.dotted() } else { BRANCH });
        scene.arrow_head(from, tip, 4.5, Style::fill(Token::Gray));
        for step in (1..length).filter(|_| spacing >= DOT_SPACING_MIN) {
            let at = start.lerp(crossing, step as f32 / length as f32);
            glyph::dot(scene, at, Valency::Bivalent, (spacing * 0.36).min(7.0));
        }
        let label =
            format!("After {}: {}", text::deliveries(length), text::possible_decisions(valency));
        let hit = Hit::pointer_only(BivalenceTarget::Trail, label, Rect::around(tip, 4.0, 4.0));
        scene.add_hit(hit.along(from, tip).symbol("avoided"));
        draw_node(scene, to, self.picture.state_graph.status(state), radius);
    }

    fn draw_configuration(&self, scene: &mut Scene, column: usize) {
        let (level, at) = (&self.levels[column], self.point(column));
        // A dotted stub represents the earlier deliveries that do not fit.
        if column == 0 && level.step > 0 && !self.narrow {
            let end = at.offset(-self.radius, 0.0);
            let stub_length = 24.0;
            scene.line(
                end.offset(-stub_length, 0.0),
                end,
                Style::stroke(Token::Gray, 3.0).dotted(),
            );
        }
        draw_node(scene, at, level.status, self.radius);
        let label =
            format!("After {}: {}", text::deliveries(level.step), text::status(level.status));
        let rect = Rect::around(at, self.radius, self.radius);
        scene.add_hit(Hit::new(BivalenceTarget::Configuration(level.step), label, rect));
        if level.status.decided != 0 && column + 1 == self.levels.len() {
            let label = match level.status.decided {
                BOTH_DECIDED => "0 and 1 decided".to_owned(),
                decided => format!("decided {}", decided_value(decided)),
            };
            let style = TextStyle::new(self.text_size).bold().middle();
            let below = at.offset(0.0, self.radius + 18.0);
            scene.text_middle(below, label, style);
        }
    }

    /// Draws the deliveries that can happen next, each in the band that it leads to.
    fn draw_pending(&self, scene: &mut Scene, current: &Level) {
        let (from, x) = (self.point(self.levels.len() - 1), self.x(self.levels.len()));
        for (index, branch) in current.branches.iter().enumerate() {
            let band = band_of(branch.status.valency);
            // The deliveries that lead into one band are stacked around its middle.
            let in_band_before = |end: usize| {
                current.branches[..end]
                    .iter()
                    .filter(|branch| band_of(branch.status.valency) == band)
                    .count()
            };
            let (rect, total) = (self.bands[band], in_band_before(current.branches.len()) as f32);
            let row_height = ((rect.h - 6.0) / total).clamp(1.0, PENDING_ROW_MAX);
            let y =
                rect.center().y + row_height * (in_band_before(index) as f32 - (total - 1.0) / 2.0);
            let (to, radius) = (Point::new(x, y), (row_height * 0.36).min(11.0));
            scene.line(from, to, PENDING);
            draw_node(scene, to, branch.status, radius);
            let name = event(branch.delivery.to, branch.delivery.from);
            let (short, style) = (message_name(&branch.delivery), TextStyle::new(13.0));
            let (label_gap, hit_padding, hit_left) = (8.0, 26.0, x - 16.0);
            let width = radius + hit_padding + metrics::text_width(&short, style.font);
            if row_height >= LABELLED_ROW_MIN {
                scene.text_middle(to.offset(radius + label_gap, 0.0), short, style);
            }
            let target =
                BivalenceTarget::Pending(Deliverable(branch.delivery.to, branch.delivery.from));
            let label = format!("{name}: {}", text::effect(branch));
            let line = Hit::pointer_only(target, &*label, Rect::around(to, 4.0, 4.0));
            scene.add_hit(line.along(from, to).symbol("pending"));
            scene.add_hit(Hit::new(
                target,
                label,
                Rect::new(hit_left, y - row_height / 2.0, width, row_height),
            ));
        }
    }

    /// Explains the branches, in the outer bands if their right ends are empty.
    fn draw_explanations(&self, scene: &mut Scene, current: &Level) {
        if current.status.valency != Valency::Bivalent || self.levels.len() < 2 {
            return;
        }
        let notes = [
            (
                band_of(Valency::Zero),
                ["\u{201c}p2 to p1\u{201d} is a message", "from process p2 to p1"],
            ),
            (band_of(Valency::One), ["Thin branches are message", "orders that were not taken"]),
        ];
        let (line_offsets, padding) = ([-9.0, 9.0], 14.0);
        for (band, lines) in notes {
            if current.branches.iter().all(|branch| band_of(branch.status.valency) != band) {
                let rect = self.bands[band];
                for (line, dy) in lines.into_iter().zip(line_offsets) {
                    let at = Point::new(rect.right() - padding, rect.center().y + dy);
                    scene.text_middle(at, line, TextStyle::new(14.0).end());
                }
            }
        }
    }

    /// Draws the line that explains the path above the bands, and the axis below them.
    fn draw_notes(&self, scene: &mut Scene, area: Rect) {
        let Some(current) = self.levels.last() else { return };
        let chooser =
            self.levels.iter().rev().find_map(|level| level.taken).map(|(_, chooser)| chooser);
        let is_still_bivalent =
            current.status.valency == Valency::Bivalent && current.status.decided == 0;
        let began_bivalent = self.picture.snapshot.trail.first() == Some(&Valency::Bivalent);
        let note = match chooser {
            Some(Chooser::Adversary) if !began_bivalent && area.w < LARGE_WIDTH => {
                "These inputs were never bivalent"
            }
            Some(Chooser::Adversary) if !began_bivalent => {
                "These inputs were never bivalent, so the adversary had no two outcomes to keep open"
            }
            Some(Chooser::Adversary) if is_still_bivalent && area.w < LARGE_WIDTH => {
                "The adversary keeps both outcomes possible"
            }
            Some(Chooser::Adversary) if is_still_bivalent => {
                "An adversary chooses which message arrives next, and keeps both outcomes open"
            }
            Some(Chooser::Adversary) => "The adversary could not keep the outcome open",
            Some(Chooser::Random) => "Messages arrive in random order",
            Some(Chooser::User | Chooser::Shortcut) => {
                "Messages arrive in the order that you chose"
            }
            None => "Each shape is a state of the whole system",
        };
        let token = chooser
            .filter(|chooser| *chooser != Chooser::Random)
            .map_or(Token::Ink, |_| Token::Red);
        let style = TextStyle::new(self.text_size + 1.0).bold().middle().token(token);
        scene.text_middle(Point::new(area.center().x, area.y + 16.0), note, style);
        let (y, style) = (area.bottom() - 15.0, TextStyle::new(self.text_size.min(14.0)));
        let title = if self.narrow { "Deliveries" } else { "Messages delivered" };
        scene.text_middle(Point::new(area.x + 12.0, y), title, style.muted());
        for (column, level) in self.levels.iter().enumerate() {
            let (label, style) = match level.step {
                step if step == current.step => (format!("{step} (now)"), style.bold()),
                step => (step.to_string(), style),
            };
            scene.text_middle(Point::new(self.x(column), y), label, style.middle());
        }
        if !current.branches.is_empty() {
            let label = if self.picture.is_users_turn { "your choice" } else { "next message" };
            let below_labels_x = self.x(self.levels.len()) + 26.0;
            let at = Point::new(below_labels_x, y);
            scene.text_middle(at, label, style.muted().middle());
        }
    }
}

/// Draws a configuration, with the values that can still be decided if it is large enough.
fn draw_node(scene: &mut Scene, at: Point, status: ConfigStatus, radius: f32) {
    let (shape, token, label) = glyph::of(status.valency);
    if status.decided != 0 {
        scene.circle(at, radius * 1.2, Style::fill(Token::Yellow).outlined(Token::Ink, 1.25));
    }
    let is_diamond = shape == Shape::Diamond;
    scene.mark(
        at,
        shape,
        if is_diamond { radius } else { radius * glyph::NON_DIAMOND_SCALE },
        Style::fill(token),
    );
    // A diamond needs more room, because its label is longer.
    let fits_label = if is_diamond { radius >= 20.0 } else { radius >= 10.0 };
    if fits_label {
        let fits_large_text = if is_diamond { radius > 30.0 } else { radius >= 18.0 };
        let style = TextStyle::new(if fits_large_text { 15.0 } else { 13.0 });
        let label = if is_diamond { "0 or 1" } else { label };
        scene.text_middle(at, label, style.bold().middle().token(tokens::text_on(token)));
    }
    let symbol = glyph::symbol_id(status);
    let rect = Rect::around(at, radius, radius);
    let hit = Hit::pointer_only(BivalenceTarget::Valency(symbol), text::status(status), rect);
    scene.add_hit(hit.symbol(symbol));
}
