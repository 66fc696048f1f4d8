//! The run's path of configurations in the main picture, from left to right.
//!
//! Each configuration has a *column*, and lies in the band of its valency. A bivalent configuration
//! that recurs keeps its column, so the path closes into a loop. Thick arrows are the run's
//! deliveries. Thin *exits* lead out of the bivalent band, as other orders of messages would. Only
//! the current configuration also shows the exits that take several deliveries, which are dotted.

use super::bands::{Bands, TINT};
use super::{Picture, glyph, taken_style};
use crate::play::Chooser;
use crate::snapshot::{BOTH_DECIDED, ConfigStatus, ZERO_DECIDED};
use crate::target::BivalenceTarget;
use crate::text;
use i18n::tr;
use model_checker::valency::Valency;
use scene::label::{extent, is_free};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TEXT, TextStyle};

/// The style of a branch that the run did not take.
pub const EXIT: Style = Style::stroke(Color::Gray, 1.5);

/// The smallest and the largest number of columns that share the width.
const COLUMNS_MIN: usize = 7;
const COLUMNS_MAX: usize = 13;
/// The largest number of columns in a loop.
const LOOP_MAX: usize = 12;
/// The smallest size of a symbol that shows its digit.
const LABELLED: f32 = 9.0;
/// The height below which the bands have room only for short labels.
const LOW: f32 = 200.0;
/// The opacity of an earlier configuration and of its exits.
const EARLIER: u8 = 125;

/// The path up to one step.
struct Columns {
    /// The latest step in each column.
    steps: Vec<u32>,
    /// The column of each step.
    of_step: Vec<usize>,
    /// The columns that have room, from left to right.
    visible: Vec<usize>,
}

impl Columns {
    fn until(picture: &Picture<'_>, end: u32) -> Self {
        let (run, mut steps, mut of_step) = (picture.run, Vec::new(), Vec::new());
        let is_open = |step: u32| picture.status(step).valency == Valency::Bivalent;
        for step in 0..=end {
            // With coins, a state recurs only by luck. An ignored message changes no state.
            let is_new = !is_open(step)
                || picture.state_graph.tosses_coins()
                || step > 0 && run.state(step - 1) == run.state(step);
            let mut recent = steps.len().saturating_sub(LOOP_MAX)..steps.len();
            let same = recent.rfind(|it| !is_new && run.state(steps[*it]) == run.state(step));
            of_step.push(same.unwrap_or(steps.len()));
            match same {
                Some(column) => steps[column] = step,
                None => steps.push(step),
            }
        }
        let mut visible: Vec<_> = (steps.len().saturating_sub(COLUMNS_MAX)..steps.len()).collect();
        // The delivery that settled the outcome never leaves the picture.
        if let Some(last_open) = (0..end).rfind(|step| is_open(*step)).filter(|_| !is_open(end)) {
            visible[0] = visible[0].min(of_step[last_open as usize]);
            visible[1] = visible[1].min(of_step[last_open as usize + 1]);
        }
        Self { steps, of_step, visible }
    }

    fn slot(&self, column: usize) -> Option<f32> {
        self.visible.iter().position(|it| *it == column).map(|slot| slot as f32)
    }
}

struct PathView<'a> {
    picture: &'a Picture<'a>,
    bands: Bands,
    /// The path before the present delivery, and as it is shown.
    before: Columns,
    columns: Columns,
    /// The distance between two columns, and the size of an earlier configuration.
    pitch: f32,
    size: f32,
}

/// Draws the bands and the path into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let motion = picture.motion;
    let bands = Bands::draw(picture, scene, area);
    let [before, columns, whole] =
        [motion.step, motion.shown, picture.run.len()].map(|end| Columns::until(picture, end));
    let pitch = (bands.field.w - 8.0).max(1.0) / whole.visible.len().max(COLUMNS_MIN) as f32;
    let size = (pitch * 0.27).min(area.h / 16.0).min(12.0);
    let view = PathView { picture, bands, before, columns, pitch, size };
    let loop_middle = view.draw_deliveries(scene);
    let mut current = None;
    for &column in &view.before.visible {
        let step = view.before.steps[column];
        let Some(at) = view.place(step) else { continue };
        if step == motion.step {
            current = Some(at);
        } else {
            view.draw_configuration(scene, step, at);
        }
    }
    if let Some(next) = view.place(motion.shown).filter(|_| motion.has_arrived()) {
        let size = size.min(LABELLED - 1.0) * motion.effect.max(0.1);
        draw_symbol(scene, next, picture.status(motion.shown), size, glyph::OPAQUE);
    }
    let Some(at) = current else { return };
    view.draw_configuration(scene, motion.step, at);
    let is_low = area.h < LOW;
    if let Some(middle) = loop_middle {
        let label = match (picture.is_endless(), is_low) {
            (true, false) => tr!("same state: endless loop"),
            (true, true) => tr!("Endless loop"),
            (false, _) => tr!("same state"),
        };
        let at = middle.offset(0.0, if is_low { 0.0 } else { 13.0 });
        view.draw_label(scene, at, label, TEXT.bold().color(Color::Red));
    }
    let status = picture.status(motion.step);
    let label = match status.decided {
        0 if picture.branches(motion.step).is_empty() => tr!("All wait forever"),
        0 if is_low => return,
        0 => tr!("run" => "now"),
        BOTH_DECIDED => tr!("0 and 1 are decided"),
        ZERO_DECIDED => tr!("0 is decided"),
        _ => tr!("1 is decided"),
    };
    let rise = (size * 1.8).max(12.0) + 11.0;
    let dy = if at.y - rise - 9.0 < area.y { rise } else { -rise };
    view.draw_label(scene, at.offset(0.0, dy), label, TEXT.bold());
}

impl PathView<'_> {
    /// Returns the position of a step's configuration, if it is visible.
    fn place(&self, step: u32) -> Option<Point> {
        let column = self.columns.of_step[step as usize];
        let slot = self.columns.slot(column)?;
        let earlier = self.before.slot(column).unwrap_or(slot);
        let slot = earlier + (slot - earlier) * self.picture.motion.effect;
        let band = self.bands.of(self.picture.status(step).valency);
        Some(Point::new(band.x + self.pitch * (slot + 0.5), band.center().y))
    }

    /// Draws each arrow once, as its latest delivery. Returns the middle of the latest arrow back.
    fn draw_deliveries(&self, scene: &mut Scene) -> Option<Point> {
        let (motion, mut drawn, mut loop_middle) = (self.picture.motion, Vec::new(), None);
        for step in (1..=motion.shown).rev() {
            let pair = [step - 1, step].map(|it| self.columns.of_step[it as usize]);
            let Some(to) = self.place(step).filter(|_| !drawn.contains(&pair)) else { continue };
            let chooser = self.picture.run.turns[step as usize - 1].by;
            let (style, is_growing) = (taken_style(chooser), step > motion.step);
            drawn.extend((!is_growing).then_some(pair));
            let Some(from) = self.place(step - 1) else {
                scene.line(to.offset(-self.pitch * 0.7, 0.0), to, style.dotted());
                continue;
            };
            let mut route = vec![from, to];
            // An arrow that skips columns goes around them: below if it leads back, or else above.
            if pair[1] != pair[0] + 1 && (from.y - to.y).abs() < 1.0 {
                let depth = (self.bands.of(Valency::Bivalent).h * 0.36).min(58.0);
                let dy = if pair[1] < pair[0] { depth } else { -depth };
                route = vec![from, from.offset(0.0, dy), to.offset(0.0, dy), to];
                if pair[1] < pair[0] && !is_growing {
                    loop_middle.get_or_insert(route[1].lerp(route[2], 0.5));
                    let inside = Rect::new(to.x, to.y, from.x - to.x, depth);
                    scene.rect(inside, 0.0, Style::fill(Color::Red).alpha(TINT));
                }
            }
            let middle = route.len() / 2;
            let line = (route[middle - 1], route[middle]);
            let label = tr!("Delivery {step}");
            let hit =
                Hit::pointer_only(BivalenceTarget::Turn(step), label, Rect::around(to, 4.0, 4.0));
            let symbol = if chooser == Chooser::Random { "drawn" } else { "taken" };
            scene.add_hit(hit.along(line.0, line.1).symbol(symbol));
            self.draw_arrow(scene, route, if is_growing { motion.effect } else { 1.0 }, style);
        }
        loop_middle
    }

    /// Draws the first `share` of an arrow along a route between two configurations.
    fn draw_arrow(&self, scene: &mut Scene, mut route: Vec<Point>, share: f32, style: Style) {
        let (last, gap) = (route.len() - 1, self.size * glyph::DIAMOND_SCALE);
        route[0] = route[0].toward(route[1], gap);
        route[last] = route[last].toward(route[last - 1], gap);
        let mut left = share * route.windows(2).map(|it| it[0].distance(it[1])).sum::<f32>();
        for leg in route.windows(2).take_while(|_| share > 0.0) {
            let length = leg[0].distance(leg[1]);
            if left <= length + 0.1 {
                let (tip, head) = (leg[0].toward(leg[1], left), (self.size * 0.55).min(5.0));
                scene.line(leg[0], tip.toward(leg[0], head.min(left)), style);
                let fill = Style::fill(style.stroke.unwrap_or(Color::Gray));
                return scene.arrow_head(leg[0].toward(leg[1], -1.0), tip, head, fill);
            }
            scene.line(leg[0], leg[1], style);
            left -= length;
        }
    }

    fn draw_configuration(&self, scene: &mut Scene, step: u32, at: Point) {
        let (status, is_current) = (self.picture.status(step), step == self.picture.motion.step);
        if status.valency == Valency::Bivalent && status.decided == 0 {
            self.draw_exit(scene, (step, at), Valency::Zero);
            self.draw_exit(scene, (step, at), Valency::One);
        }
        let size = if is_current { (self.size * 1.4).max(LABELLED) } else { self.size };
        draw_symbol(scene, at, status, size, if is_current { glyph::OPAQUE } else { EARLIER });
        let label = text::after(step, &text::status(status));
        let rect = Rect::around(at, (self.pitch / 2.0).min(18.0), size.max(12.0));
        scene.add_hit(Hit::new(BivalenceTarget::Configuration(step), label, rect));
    }

    /// Draws the shortest branch from a bivalent configuration to one with the given valency.
    fn draw_exit(&self, scene: &mut Scene, (step, from): (u32, Point), valency: Valency) {
        let Picture { state_graph, run, motion, .. } = *self.picture;
        let is_current = step == motion.step;
        let is_taken = step < motion.shown && self.picture.status(step + 1).valency == valency;
        let exit = if is_current {
            state_graph.nearest(run.state(step), valency)
        } else {
            let mut edges = state_graph.deliveries(run.state(step));
            edges.find(|it| state_graph.valency(it.to) == valency).map(|edge| (1, edge.to))
        };
        let Some((length, state)) = exit.filter(|_| !is_taken) else { return };
        let to = Point::new(from.x, self.bands.of(valency).center().y);
        let size = match self.pitch {
            _ if is_current => (self.size * 1.4).max(LABELLED),
            26.0.. => LABELLED,
            _ => self.size,
        };
        let colour = glyph::of(valency).1;
        let style = match length {
            1 if is_current => Style::stroke(colour, 3.0),
            1 => EXIT.alpha(EARLIER),
            _ => EXIT.dotted(),
        };
        let end = to.toward(from, size - self.size);
        self.draw_arrow(scene, vec![from, end], 1.0, style);
        if is_current && self.picture.supposed_valency() == Some(valency) {
            let style = Style::stroke(colour, 2.5).dashed();
            scene.circle(from.lerp(to, motion.choice), size + 3.0, style);
        }
        let label = text::after(length, text::possible_decisions(valency));
        let hit = Hit::pointer_only(BivalenceTarget::Trail, label, Rect::around(end, 4.0, 4.0));
        scene.add_hit(hit.along(from, end).symbol("avoided"));
        draw_symbol(scene, to, state_graph.status(state), size, glyph::OPAQUE);
    }

    /// Writes a label on a backdrop, which hides the arrows behind it.
    fn draw_label(&self, scene: &mut Scene, mut at: Point, label: &str, style: TextStyle) {
        let (style, field) = (style.middle(), self.bands.field);
        let half = extent(at, label, style).w / 2.0 + 4.0;
        at.x = at.x.max(field.x + half).min(field.right() - half);
        let backdrop = Rect::around(at, half, 8.5);
        if is_free(scene, backdrop) {
            scene.rect(backdrop, 6.0, Style::fill(Color::Surface));
            scene.text_middle(at, label, style);
        }
    }
}

/// Draws a configuration. A univalent one shows its value if it is large enough.
fn draw_symbol(scene: &mut Scene, at: Point, status: ConfigStatus, size: f32, alpha: u8) {
    let (shape, color, label) = glyph::of(status.valency);
    if status.decided != 0 {
        scene.circle(at, size * 1.4, glyph::DECIDED);
    }
    if shape == Shape::Diamond || size < LABELLED {
        scene.mark(at, shape, size, Style::fill(color).alpha(alpha));
    } else {
        scene.mark(at, shape, size, Style::stroke(color, 2.25).filled(Color::Surface));
        scene.text_middle(at, label, TEXT.bold().middle());
    }
    let (symbol, rect) = (glyph::symbol_id(status), Rect::around(at, size, size));
    let hit = Hit::pointer_only(BivalenceTarget::Valency(symbol), text::status(status), rect);
    scene.add_hit(hit.symbol(symbol));
}
