//! The state graph: one dot for each reachable configuration, in the band of its valency.
//!
//! The configurations that the run visits form its *track*, from left to right in the order of
//! their first visits. If the run ends by circling through some of them, they form a *ring*. All
//! other dots are spread around the track and left of the ring, further right the more deliveries
//! they need.

use super::bands::{BANDS, Bands};
use super::glyph::draw_node;
use super::path::EXIT;
use super::viewport::Viewport;
use super::{Picture, glyph, taken_style};
use crate::play::{Chooser, Turn};
use crate::snapshot::ConfigStatus;
use crate::target::BivalenceTarget;
use crate::text::{self, message_name};
use diagram_kit::parts::label::try_fit;
use i18n::tr;
use model_checker::valency::Valency;
use scene::label::{extent, is_free};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics, number, sin_cos};

/// The number of edges up to which the unzoomed graph draws all of them.
const EDGES_MAX: f32 = 120.0;
/// The fractional part of the golden ratio. Its multiples spread the dots evenly.
const GOLDEN: f64 = 0.618_033_988_749_895;
/// The opacity of the configurations that the run does not visit.
const UNVISITED: u8 = 130;
/// The ring's horizontal radius, as a share of the graph's width.
const RING_RADIUS: f32 = 0.29;
/// The longest ring whose deliveries are named.
const NAMED_RING_MAX: usize = 8;
/// The shortest arrow that has room for a head.
const ARROW_MIN: f32 = 26.0;
const SMALL: TextStyle = TextStyle::new(13.0);

/// The positions of all configurations.
struct Layout<'a> {
    picture: &'a Picture<'a>,
    bands: &'a Bands,
    view: Viewport,
    /// The states that the run visits, in the order of their first visits.
    track: Vec<u32>,
    /// The index in `track` at which the ring begins, or else the length of `track`.
    ring_start: usize,
    /// [`RING_RADIUS`], or 0 without a ring.
    ring_radius: f32,
}

/// Draws the visible part of the graph into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> Viewport {
    let [header, body] = area.inset(4.0, 2.0).rows([Fixed(24.0), Share(1.0)], 1.0);
    let bands = Bands::draw(picture, scene, body, area.w, area.is_narrow());
    let margin = if area.is_narrow() { 26.0 } else { 22.0 };
    let view = picture.camera.view(bands.field.inset(margin, 0.0), 0.5);
    let mut layout = Layout::new(picture, &bands, view);
    let current = layout.unzoomed(picture.run.state(picture.snapshot.step));
    layout.view = picture.camera.view(view.body, current.x);
    let label = tr!("All reachable configurations. The arrows are this run.");
    scene.add_hit(Hit::pointer_only(BivalenceTarget::Graph, label, body));
    scene.clip(bands.field, |scene| {
        layout.draw_edges(scene);
        layout.draw_dots(scene);
        layout.draw_run(scene);
    });
    let count = tr!(
        "{number} dot: the only state"
            | "{number} dots: all reachable states" % picture.layers.states(),
        number = number::integer(picture.layers.states() as i64)
    );
    let room = header.split_left(header.w - 88.0).0.inset(4.0, 0.0);
    scene.fit_text(room, &[&count, tr!("All states")], SMALL.muted());
    if !scene.print {
        draw_zoom(picture, scene, header);
    }
    layout.view
}

/// Draws the zoom buttons at the right end of `area`.
fn draw_zoom(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let mut right = area.right();
    for (direction, symbol, label, width) in [
        ("in", tr!("Zoom +"), tr!("Zoom in on the graph"), 60.0),
        ("out", "−", tr!("Zoom out of the graph"), 24.0),
    ] {
        if direction == "in" || picture.camera.zoom > 1 {
            let button = Rect { x: right - width, w: width, ..area };
            scene.rect(button, 5.0, Style::stroke(Color::Line, 1.0));
            scene.text_middle(button.center(), symbol, TextStyle::new(12.0).middle());
            scene.add_hit(Hit::new(BivalenceTarget::Zoom(direction), label, button));
            right -= width + 4.0;
        }
    }
}

impl<'a> Layout<'a> {
    fn new(picture: &'a Picture<'a>, bands: &'a Bands, view: Viewport) -> Self {
        let (mut track, mut first_return) = (Vec::new(), None);
        for state in (0..=picture.run.len()).map(|step| picture.run.state(step)) {
            match track.iter().position(|visited| *visited == state) {
                // A delivery outside the graph stays in its state, and closes no cycle.
                Some(index) if index + 1 == track.len() => {}
                Some(index) => _ = first_return.get_or_insert((index, track.len())),
                None => track.push(state),
            }
        }
        let ends_bivalent = picture.status(picture.run.len()).valency == Valency::Bivalent;
        let ring = first_return.filter(|(_, visited)| *visited == track.len() && ends_bivalent);
        let ring_start = ring.map_or(track.len(), |(index, _)| index);
        let ring_radius = if ring.is_some() { RING_RADIUS } else { 0.0 };
        Self { picture, bands, view, track, ring_start, ring_radius }
    }

    /// Returns the vertical radius of the ring.
    fn ring_height(&self) -> f32 {
        self.bands.of(Valency::Bivalent).h * 0.31
    }

    /// Returns the position of a state, with `x` as a share of the graph's width.
    fn unzoomed(&self, state: u32) -> Point {
        let valency = self.picture.state_graph.valency(state);
        let (band, ring_x) = (self.bands.of(valency), 1.0 - self.ring_radius);
        let (x, dy) = match self.track.iter().position(|visited| *visited == state) {
            Some(index) if index >= self.ring_start => {
                let turn = (index - self.ring_start) as f32 / self.ring_length() as f32;
                let (sin, cos) = sin_cos(turn * std::f32::consts::TAU);
                (ring_x - cos * self.ring_radius, -sin * self.ring_height())
            }
            Some(index) => {
                let last = self.ring_start.min(self.track.len() - 1).max(1);
                ((ring_x - self.ring_radius) * index as f32 / last as f32, 0.0)
            }
            None => {
                let rank = self.picture.layers.rank(state);
                let x = self.dots_width() * (rank as f32 + 0.5)
                    / self.picture.layers.count(valency) as f32;
                let side = (f64::from(rank) * GOLDEN).fract() as f32 * 2.0 - 1.0;
                // The dots keep clear of the track.
                let is_visited = [0, self.picture.run.len()]
                    .iter()
                    .any(|step| self.picture.status(*step).valency == valency);
                let clear = if is_visited { band.h * 0.2 } else { 0.0 };
                (x, side.signum() * clear + side * (band.h / 2.0 - 7.0 - clear))
            }
        };
        Point::new(x, band.center().y + dy)
    }

    /// Returns the share of the graph's width over which the dots are spread.
    fn dots_width(&self) -> f32 {
        1.0 - self.ring_radius * 2.38
    }

    fn ring_length(&self) -> usize {
        self.track.len() - self.ring_start
    }

    fn position(&self, state: u32) -> Point {
        let at = self.unzoomed(state);
        Point::new(self.view.x(at.x), at.y)
    }

    /// Draws every possible delivery, if the zoom leaves room for them.
    fn draw_edges(&self, scene: &mut Scene) {
        let Picture { layers, state_graph, .. } = self.picture;
        if layers.edges as f32 > EDGES_MAX * self.view.zoom * self.view.zoom {
            return;
        }
        for &state in layers.layers.iter().flatten() {
            let from = self.position(state);
            if self.bands.field.contains(from) {
                for edge in state_graph.search().graph().actions(state) {
                    scene.line(from, self.position(edge.to), Style::stroke(Color::Line, 0.75));
                }
            }
        }
    }

    fn draw_dots(&self, scene: &mut Scene) {
        let Picture { layers, state_graph, .. } = self.picture;
        let most = BANDS.iter().map(|band| layers.count(band.0)).max().unwrap_or(1) as f32;
        let width = self.view.body.w * self.view.zoom * self.dots_width();
        let room = width * self.bands.of(Valency::Zero).h / most;
        let size = (room.sqrt() * 0.26).clamp(0.8, 5.0);
        // Draw one colour at a time, so that equal marks can be painted in one batch.
        for (valency, ..) in BANDS {
            let (shape, color, _) = glyph::of(valency);
            // At zoom 1, only one state of each valency has a hit region.
            let mut has_hit = false;
            for &state in layers.layers.iter().flatten() {
                let at = (state_graph.valency(state) == valency).then(|| self.position(state));
                let Some(at) = at.filter(|at| self.bands.field.contains(*at)) else { continue };
                scene.mark(at, shape, size, Style::fill(color).alpha(UNVISITED));
                if self.view.zoom > 1.0 || !std::mem::replace(&mut has_hit, true) {
                    let (target, label) =
                        (BivalenceTarget::State(state), text::possible_decisions(valency));
                    let hit = Hit::pointer_only(target, label, Rect::around(at, 5.0, 5.0));
                    let symbol = glyph::symbol_id(ConfigStatus { valency, decided: 0 });
                    scene.add_hit(hit.symbol(symbol));
                }
            }
        }
    }

    /// Draws the run up to the playhead, and marks the current state.
    fn draw_run(&self, scene: &mut Scene) {
        let (run, now) = (self.picture.run, self.picture.snapshot.step);
        let width = self.view.body.w * self.view.zoom;
        let size = (width / self.track.len() as f32 * 0.2).clamp(2.0, 10.0);
        let (mut taken, mut names) = (Vec::new(), Vec::new());
        for (step, turn) in (0..now).zip(&run.turns) {
            let edge = (run.state(step), turn.to);
            if edge.0 != edge.1 && !taken.contains(&edge) {
                if taken.len() >= self.ring_start && self.ring_length() <= NAMED_RING_MAX {
                    names.push((edge, turn));
                }
                taken.push(edge);
                self.draw_delivery(scene, edge, turn.by, size);
            }
        }
        if self.picture.camera.zoom == 1 && self.ring_length() > 0 {
            for (valency, thirds) in [(Valency::Zero, 1), (Valency::One, 2)] {
                let index = self.ring_start + self.ring_length() * thirds / 3;
                if index <= taken.len() {
                    self.draw_exit(scene, self.track[index], valency);
                }
            }
        }
        for &state in &self.track[..self.track.len().min(taken.len() + 1)] {
            glyph::dot(scene, self.position(state), self.picture.state_graph.valency(state), size);
        }
        let lag = scene.glide.steps;
        let previous = now.saturating_add_signed(-lag.signum() as i32).min(run.len());
        let at = self.position(run.state(now)).lerp(self.position(run.state(previous)), lag.abs());
        scene.circle(at, size * 1.2 + 3.0, Style::stroke(Color::Ink, 1.75));
        if self.picture.camera.zoom == 1 {
            let distance = size * 1.2 + 11.0;
            let start = self.position(run.start);
            scene.text_middle(start.offset(-10.0, -distance), tr!("run" => "start"), SMALL.bold());
            let (side, x) = (if at.y < start.y - 1.0 { -1.0 } else { 1.0 }, at.x - 10.0);
            let x = x.max(start.x + 4.0).min(self.bands.field.right() - 18.0);
            self.label_playhead(scene, Point::new(x, at.y + side * distance));
            if self.ring_length() > 0 && taken.len() == self.track.len() {
                self.name_ring(scene, run.turns[now as usize - 1].by, size);
            }
            for (edge, turn) in names.into_iter().filter(|_| self.ring_length() > 0) {
                self.name_delivery(scene, edge, turn);
            }
        }
    }

    /// Labels the current state, if there is room. The label's ground hides dots and arrows.
    fn label_playhead(&self, scene: &mut Scene, at: Point) {
        let (text, style) = (tr!("run" => "now"), SMALL.bold().middle());
        let rect = extent(at, text, style);
        if self.bands.field.covers(rect) && is_free(scene, rect) {
            scene.rect(rect.inset(-2.0, 0.0), 3.0, Style::fill(Color::Surface));
            scene.text_middle(at, text, style);
        }
    }

    /// Draws the arrow of a delivery. It bends around the states that it skips on a straight track.
    fn draw_delivery(&self, scene: &mut Scene, edge: (u32, u32), chooser: Chooser, size: f32) {
        let (from, to) = (self.position(edge.0), self.position(edge.1));
        let is_next = self.track.windows(2).any(|pair| (pair[0], pair[1]) == edge);
        let rise =
            if is_next || self.ring_length() > 0 { 0.0 } else { (to.x - from.x).abs() * 0.2 };
        let bend = from.lerp(to, 0.5).offset(0.0, -rise.min(self.ring_height()));
        let (style, tip) = (taken_style(chooser), to.toward(bend, size * 1.3));
        let has_head = from.distance(to) > ARROW_MIN;
        let end = if has_head { tip.toward(bend, size * 0.7) } else { to };
        scene.path().move_to(from).cubic_to(bend, bend, end).draw(style);
        if has_head {
            let head = Style::fill(style.stroke.unwrap_or(Color::Red));
            scene.arrow_head(bend, tip, 2.0 + size * 0.4, head);
        }
    }

    /// Names a delivery of the ring on its outer side, if there is room.
    fn name_delivery(&self, scene: &mut Scene, edge: (u32, u32), turn: &Turn) {
        let (from, to) = (self.position(edge.0), self.position(edge.1));
        let (name, length) =
            (message_name(turn.delivery.to, turn.delivery.from), from.distance(to).max(1.0));
        let color = taken_style(turn.by).stroke.unwrap_or(Color::Red);
        let style = TextStyle::new(self.bands.text_size - 1.0).middle().color(color);
        let (x, y) = ((to.y - from.y) / length, (from.x - to.x) / length);
        let distance = x.abs() * metrics::text_width(&name, style.font) / 2.0 + 12.0;
        let at = from.lerp(to, 0.5).offset(x * distance, y * distance);
        try_fit(scene, self.bands.field, at, &[&name], style);
    }

    /// Draws a branch from a state of the ring into the band of `valency`.
    fn draw_exit(&self, scene: &mut Scene, state: u32, valency: Valency) {
        let Picture { state_graph, layers, .. } = self.picture;
        let Some((_, reached)) = state_graph.nearest(state, valency) else { return };
        let (from, band) = (self.position(state), self.bands.of(valency));
        let to = Point::new(from.x, band.center().y);
        let tip = to.toward(from, 17.0);
        scene.line(from, tip.toward(from, 4.0), EXIT);
        scene.arrow_head(from, tip, 4.5, Style::fill(Color::Gray));
        draw_node(scene, to, state_graph.status(reached), 15.0);
        let states = layers.count(valency);
        let number = number::integer(states as i64);
        let note =
            tr!("{number} state, with no way back" | "{number} states, with no way back" % states);
        let x = (self.view.x(self.dots_width()) + 14.0).max(to.x - 22.0 - 180.0);
        let room = Rect { x, w: to.x - 22.0 - x, ..band.inset(0.0, 6.0) };
        scene.fit_text(room, &[&note], SMALL.muted().end());
    }

    /// Names the ring, which the run has closed. `size` is that of the configurations on it.
    fn name_ring(&self, scene: &mut Scene, chooser: Chooser, size: f32) {
        let label =
            if self.picture.is_endless() { tr!("Endless loop") } else { tr!("The run repeats") };
        let y = self.bands.of(Valency::Bivalent).center().y;
        let middle = Point::new(self.view.x(1.0 - self.ring_radius), y);
        let half_width = self.ring_radius * self.view.body.w * 0.74 - size;
        let room = Rect::around(middle, half_width.min(75.0), self.ring_height() * 0.55);
        let color = taken_style(chooser).stroke.unwrap_or(Color::Red);
        let style = TextStyle::new(self.bands.text_size).bold().middle().color(color);
        scene.fit_text(room, &[label], style);
    }
}
