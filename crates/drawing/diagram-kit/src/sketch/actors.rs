//! Draws a sketch's nodes and clients, with their names, states and remarks.

use super::LABEL;
use super::layout::{HALO, Layout, NAME_HEIGHT, Place, REMARK_HEIGHT};
use super::log_row::{self, BOX_HEIGHT, LogRow};
use super::space::{FAR, Space};
use crate::cast;
use crate::target::SketchTarget;
use figure::sketch::{Log, Look, Value};
use i18n::tr;
use machine::Time;
use scene::metrics::{text_width, wrap};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The height that a state and a remark of one line each take from the space around them.
const STACK_EXTRA: f32 = 2.0;

/// Draws the actor at `index`, and returns the rectangles of its texts.
pub fn draw(
    scene: &mut Scene,
    layout: &Layout,
    index: usize,
    now: Time,
    is_observer: bool,
) -> Vec<Rect> {
    let (actor, place) = (&layout.sketch.actors[index], &layout.places[index]);
    let Some(look) = actor.look(now) else { return Vec::new() };
    let Place { center, radius, .. } = *place;
    if is_observer {
        scene.circle(center, radius + HALO - 3.0, Style::stroke(Color::Yellow, 5.0));
        scene.circle(center, radius + HALO - 0.5, Style::stroke(Color::Muted, 0.5));
    }
    let body = Rect::around(center, radius, radius);
    let mut texts = Vec::new();
    if actor.home.is_some() {
        cast::person(scene, center, radius * 0.75, look.status);
    } else if let Some((outline, text)) = cast::node_body(scene, body, &look.value, look.status) {
        for value in look.other_values.iter().chain([&look.value]) {
            add_value_hits(scene, outline, value);
        }
        texts.push(text);
    }
    let name_top = body.bottom() + HALO;
    let (room, style) = text_room(place, &actor.name, TextStyle::new(14.0).middle().muted());
    // In a square, the names of A and B make way for the vertical links.
    let x = match (layout.sketch.node_count(), index) {
        (4, 0) => (center.x - room.w - 14.0).max(place.room.0),
        (4, 1) => (center.x + 14.0).min(place.room.1 - room.w),
        _ => room.x,
    };
    texts.push(scene.fit_text(Rect::new(x, name_top, room.w, NAME_HEIGHT), &[&actor.name], style));
    let details = details(layout, look);
    let state = has_room_for_state(place, look, &details).then_some((&*details, LABEL));
    let mut offset = if state.is_some() { -STACK_EXTRA } else { 0.0 };
    if !look.log.is_empty() && layout.log_height > 0.0 {
        texts.push(draw_log(scene, place, &look.log));
        offset += layout.log_height;
    }
    for (text, style) in state.into_iter().chain(remark(look)) {
        let (room, style) = text_room(place, text, style);
        let h = room.h.min(REMARK_HEIGHT);
        let (above, below) = (body.y - HALO - offset - h, name_top + NAME_HEIGHT + offset);
        let y = if place.has_remark_below { below } else { above };
        texts.push(scene.fit_text(Rect { y, h, ..room }, &[text], style));
        offset += h;
    }
    scene.add_hit(Hit::new(actor.target.clone(), actor.description(now), body));
    texts
}

/// Draws a node's log on the side of its remark, and returns its area.
fn draw_log(scene: &mut Scene, place: &Place, log: &Log) -> Rect {
    let (left, right) = (place.room.0 + 2.0, place.room.1 - 2.0);
    let row = LogRow::single_line(log, right - left);
    let x = place.center.x.min(right - row.size.x / 2.0).max(left + row.size.x / 2.0);
    let reach = place.radius + HALO + BOX_HEIGHT / 2.0;
    let y = place.center.y + if place.has_remark_below { reach + NAME_HEIGHT } else { -reach };
    row.draw(scene, Point::new(x, y))
}

/// Returns an actor's state, followed by its log if the layout has no room for boxes.
fn details(layout: &Layout, look: &Look) -> String {
    let state = look.details();
    if look.log.is_empty() || layout.log_height > 0.0 {
        return state;
    }
    let log = log_row::terms(&look.log);
    if state.is_empty() { log } else { tr!("{node}, {details}", node = state, details = log) }
}

fn remark(look: &Look) -> Option<(&str, TextStyle)> {
    let (text, color) = look.remark.as_ref()?;
    Some((text, TextStyle::new(15.0).middle().bold().color(*color)))
}

/// Returns true if an actor has a state that fits between it and its remark.
fn has_room_for_state(place: &Place, look: &Look, details: &str) -> bool {
    let texts = remark(look).into_iter().chain([(details, LABEL)]);
    let heights = texts.map(|(text, style)| text_room(place, text, style).0.h);
    !details.is_empty() && heights.sum::<f32>() <= REMARK_HEIGHT + STACK_EXTRA
}

/// Draws each state that [`draw`] had no room for. It goes on the side that is opposite to the
/// remark, or else in the nearest free place.
pub fn draw_long_states(scene: &mut Scene, space: &mut Space, now: Time) {
    for (actor, place) in space.layout.sketch.actors.iter().zip(&space.layout.places) {
        let body = Rect::around(place.center, place.radius, place.radius);
        let Some(look) = actor.look(now) else { continue };
        let details = details(space.layout, look);
        if details.is_empty() || has_room_for_state(place, look, &details) {
            continue;
        }
        let (mut room, style) = text_room(place, &details, LABEL);
        let (above, below) = (body.y - HALO - room.h, body.bottom() + HALO + NAME_HEIGHT);
        room.y = if place.has_remark_below { above } else { below };
        if space.is_free(room, 0.0) {
            space.texts.push(scene.fit_text(room, &[&details], style));
        } else if !space.label(scene, body, (&details, style), FAR) {
            scene.report_dropped(&[&details]);
        }
    }
}

/// Returns the box of a text that is centred on an actor as far as its room allows, and the text's
/// style, which is smaller if one line is not enough. The caller sets the top of the box.
fn text_room(place: &Place, text: &str, mut style: TextStyle) -> (Rect, TextStyle) {
    let (left, right) = (place.room.0 + 1.0, place.room.1 - 1.0);
    let width_max = (right - left).max(0.0);
    if text_width(text, style.font) > width_max || place.radius < 20.0 {
        style.font.size = 13.0;
    }
    let lines = wrap(text, style.font, width_max);
    let w = lines.iter().map(|line| text_width(line, style.font)).fold(0.0, f32::max);
    let w = (w + 0.5).min(width_max);
    let margin = ((width_max - w) / 2.0).min(6.0);
    let x = (place.center.x - w / 2.0).min(right - margin - w).max(left + margin);
    (Rect::new(x, 0.0, w, lines.len() as f32 * style.font.line_height()), style)
}

/// Lets linked words find a value in an area.
pub fn add_value_hits(scene: &mut Scene, body: Rect, value: &Value) {
    for name in value.names() {
        scene.add_hit(Hit::pointer_only(SketchTarget::Value(name), &value.text, body));
    }
}

/// Draws a [`cast::disc`] that linked words can find, and returns the colour for the text in it.
pub fn draw_disc(scene: &mut Scene, body: Rect, value: &Value) -> Color {
    add_value_hits(scene, body, value);
    cast::disc(scene, body, value)
}
