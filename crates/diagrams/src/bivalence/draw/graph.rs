//! The graph view: all configurations reachable from the run's initial state. Each *layer* is a
//! centred row of the states at one distance from the initial state, which is at the top. Edges are
//! drawn first, then a mark for each state, and then the run's path in red.

use super::viewport::Viewport;
use super::{MARGIN, Picture, glyph, heading};
use crate::bivalence::snapshot::ConfigStatus;
use crate::bivalence::target::BivalenceTarget;
use crate::bivalence::text;
use explore::valency::Valency;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics, number};

/// The edge limit at zoom 1. Above it, only edges between bivalent states are drawn.
const EDGES_MAX: f32 = 900.0;

/// The text style and line height of the caption below the graph.
const CAPTION: TextStyle = TextStyle::new(13.0).muted();
const LINE_HEIGHT: f32 = 16.0;

/// The space beside and above the graph.
const SIDE_MARGIN: f32 = 12.0;
const HEADING_HEIGHT: f32 = 40.0;
/// The largest distance between two states of a layer, at zoom 1.
const STATE_PITCH_MAX: f32 = 12.0;

/// Draws the visible part of the graph into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> Viewport {
    heading(scene, area, "Configurations");
    let layers = &picture.layers.layers;
    let caption = caption(picture, area.w - 2.0 * SIDE_MARGIN);
    let (caption_padding, caption_lines) = (14.0, caption.len().max(3));
    let caption_height = caption_padding + LINE_HEIGHT * caption_lines as f32;
    let body = Rect::new(
        area.x + SIDE_MARGIN,
        area.y + HEADING_HEIGHT,
        area.w - 2.0 * SIDE_MARGIN,
        area.h - HEADING_HEIGHT - caption_height,
    );
    // The position of a state, in fractions of the graph's width and height.
    let relative_position = |state: u32| {
        let (layer, index) = picture.layers.position(state)?;
        let count = layers[layer as usize].len() as f32;
        let pitch = (1.0 / count).min(STATE_PITCH_MAX / body.w);
        let y = (layer as f32 + 0.5) / layers.len() as f32;
        Some(Point::new(0.5 + pitch * (index as f32 + 0.5 - count / 2.0), y))
    };
    let current = picture.snapshot.levels.last().and_then(|level| relative_position(level.state));
    let view = picture.camera.view(body, current.unwrap_or(Point::new(0.5, 0.5)));
    let position = |state| Some(view.at(relative_position(state)?));
    let label = "All reachable configurations, starting at the top. The red line is this run.";
    scene.add_hit(Hit::pointer_only(BivalenceTarget::Graph, label, view.visible()));
    scene.clip(view.visible(), |scene| draw_graph(picture, scene, view, &position));
    if !scene.print {
        draw_zoom(picture, scene, area);
    }
    let mut at = Point::new(area.x + MARGIN, body.bottom() + LINE_HEIGHT);
    for text in caption {
        scene.text_middle(at, text, CAPTION);
        at = at.offset(0.0, LINE_HEIGHT);
    }
    view
}

fn draw_graph(
    picture: &Picture<'_>,
    scene: &mut Scene,
    view: Viewport,
    position: &impl Fn(u32) -> Option<Point>,
) {
    let layers = &picture.layers.layers;
    let visible = view.visible();
    draw_edges(picture, scene, view, position);
    let widest = layers.iter().map(Vec::len).max().unwrap_or(1) as f32;
    let (size_min, size_max) = (1.3, (3.0 + view.zoom).min(6.0));
    let fitting_size = view.body.w * view.zoom / widest * 0.5;
    let size = fitting_size.max(size_min).min(size_max);
    // Draw one colour at a time, so that equal marks can be painted in one batch.
    let order =
        [Valency::Zero, Valency::One, Valency::Undecidable, Valency::Unknown, Valency::Bivalent];
    for valency in order {
        // At zoom 1, only one state of each valency has a hit region.
        let mut has_hit = false;
        for state in
            layers.iter().flatten().filter(|state| picture.state_graph.valency(**state) == valency)
        {
            if let Some(at) = position(*state).filter(|at| visible.contains(*at)) {
                if view.zoom > 1.0 || !has_hit {
                    has_hit = true;
                    let rect = Rect::around(at, size + 3.0, size + 3.0);
                    let hit = Hit::pointer_only(
                        BivalenceTarget::State(*state),
                        text::possible_decisions(valency),
                        rect,
                    );
                    scene.add_hit(
                        hit.symbol(glyph::symbol_id(ConfigStatus { valency, decided: 0 })),
                    );
                }
                glyph::dot(
                    scene,
                    at,
                    valency,
                    if valency == Valency::Bivalent { size * 1.2 } else { size },
                );
            }
        }
    }
    draw_path(picture, scene, position);
}

/// Draws the zoom buttons.
fn draw_zoom(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let (half_button, button_pitch) = (10.0, 26.0);
    let mut at = Point::new(area.right() - 20.0, area.y + 21.0);
    for (direction, symbol, label) in
        [("in", "+", "Zoom in on the graph"), ("out", "−", "Zoom out of the graph")]
    {
        if direction == "in" || picture.camera.zoom > 1 {
            let button = Rect::around(at, half_button, half_button);
            scene.rect(button, 5.0, Style::stroke(Token::Line, 1.0));
            scene.text_middle(at, symbol, TextStyle::new(13.0).middle());
            scene.add_hit(Hit::new(BivalenceTarget::Zoom(direction), label, button));
            at = at.offset(-button_pitch, 0.0);
        }
    }
}

fn draw_edges(
    picture: &Picture<'_>,
    scene: &mut Scene,
    view: Viewport,
    position: &impl Fn(u32) -> Option<Point>,
) {
    let graph = picture.state_graph.search().graph();
    let draws_all = picture.layers.edges as f32 <= EDGES_MAX * view.zoom * view.zoom;
    let bivalent = |state: u32| picture.state_graph.valency(state) == Valency::Bivalent;
    for (layer, states) in picture.layers.layers.iter().enumerate() {
        for (state, edge) in
            states.iter().flat_map(|state| graph.actions(*state).map(move |edge| (*state, edge)))
        {
            let both_bivalent = bivalent(state) && bivalent(edge.to);
            if !draws_all && !both_bivalent {
                continue;
            }
            let (Some(from), Some(to)) = (position(state), position(edge.to)) else { continue };
            if !view.visible().contains(from) && !view.visible().contains(to) {
                continue;
            }
            let is_back_edge = picture
                .layers
                .position(edge.to)
                .is_some_and(|(to_layer, _)| to_layer as usize <= layer);
            let style = if both_bivalent {
                Style::stroke(Token::Purple, 1.0).alpha(70)
            } else {
                Style::stroke(Token::Line, 0.75).alpha(110)
            };
            if is_back_edge {
                // An edge to the same or an earlier layer is curved.
                let bend = if from.x + to.x > 2.0 * scene.width { -16.0 } else { 16.0 };
                let path = scene.path().move_to(from);
                path.cubic_to(from.offset(bend, -6.0), to.offset(bend, 6.0), to).draw(style);
            } else {
                scene.line(from, to, style);
            }
        }
    }
}

/// Draws the recent path of the run, and marks the current state.
fn draw_path(picture: &Picture<'_>, scene: &mut Scene, position: &impl Fn(u32) -> Option<Point>) {
    let states: Vec<u32> = picture.snapshot.levels.iter().map(|level| level.state).collect();
    for pair in states.windows(2) {
        if let (Some(from), Some(to)) = (position(pair[0]), position(pair[1])) {
            scene.line(from, to, Style::stroke(Token::Red, 1.75));
        }
    }
    if let Some(at) = states.last().and_then(|state| position(*state)) {
        scene.circle(at, 6.5, Style::stroke(Token::Ink, 2.0).filled(Token::Surface));
        glyph::dot(scene, at, picture.state_graph.valency(states[states.len() - 1]), 3.6);
    }
}

/// Returns the lines of the caption, each at most `room` wide.
fn caption(picture: &Picture<'_>, room: f32) -> Vec<String> {
    let layers = picture.layers;
    let reached = layers.layers.iter().flatten();
    let bivalent =
        reached.filter(|state| picture.state_graph.valency(**state) == Valency::Bivalent).count();
    let counts = [layers.states() as i64, bivalent as i64, layers.back_edges.into()];
    let [total, bivalent, back_edges] = counts.map(number::integer);
    let mut lines = vec![format!("{total} configurations, {bivalent} bivalent")];
    if metrics::text_width(&lines[0], CAPTION.font) > room {
        lines = vec![format!("{total} configurations,"), format!("{bivalent} of them bivalent")];
    }
    lines.push(format!("{back_edges} edges to earlier rows"));
    if picture.snapshot.fair_cycle_length.is_some() && !picture.state_graph.has_clocks() {
        lines.push("a run can loop forever".to_owned());
    }
    lines.iter().map(|line| metrics::ellipsize(line, CAPTION.font, room)).collect()
}
