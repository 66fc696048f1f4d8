//! Draws a sketch's nodes and clients, with their names, states and remarks.

use super::LABEL;
use super::layout::{HALO, Layout, NAME_HEIGHT, Place, REMARK_HEIGHT};
use super::space::{FAR, Space};
use crate::parts::replica;
use crate::target::SketchTarget;
use figure::sketch::{Fill, Look, Status, Value};
use machine::Time;
use scene::metrics::{text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The opacity of the fill of an unconfirmed value.
const PALE_ALPHA: u8 = 72;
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
        scene.circle(center, radius + HALO - 3.0, Style::stroke(Token::Yellow, 5.0));
        scene.circle(center, radius + HALO - 0.5, Style::stroke(Token::Muted, 0.5));
    }
    let body = Rect::around(center, radius, radius);
    let mut texts = Vec::new();
    if actor.home.is_some() {
        draw_person(scene, center, radius * 0.75, look.status);
    } else {
        texts.extend(draw_node(scene, body, look));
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
    let details = look.details();
    let state = has_room_for_state(place, look).then_some((&*details, LABEL));
    let mut offset = if state.is_some() { -STACK_EXTRA } else { 0.0 };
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

fn remark(look: &Look) -> Option<(&str, TextStyle)> {
    let (text, token) = look.remark.as_ref()?;
    Some((text, TextStyle::new(15.0).middle().bold().token(*token)))
}

/// Returns true if an actor has a state that fits between it and its remark.
fn has_room_for_state(place: &Place, look: &Look) -> bool {
    let details = look.details();
    let texts = remark(look).into_iter().chain([(&*details, LABEL)]);
    let heights = texts.map(|(text, style)| text_room(place, text, style).0.h);
    !details.is_empty() && heights.sum::<f32>() <= REMARK_HEIGHT + STACK_EXTRA
}

/// Draws each state that [`draw`] had no room for. It goes on the side that is opposite to the
/// remark, or else in the nearest free place.
pub fn draw_long_states(scene: &mut Scene, space: &mut Space, now: Time) {
    for (actor, place) in space.layout.sketch.actors.iter().zip(&space.layout.places) {
        let body = Rect::around(place.center, place.radius, place.radius);
        let is_long = |it: &&Look| !it.details().is_empty() && !has_room_for_state(place, it);
        let Some(look) = actor.look(now).filter(is_long) else { continue };
        let details = look.details();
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

/// Draws the symbol of a client.
pub fn draw_person(scene: &mut Scene, center: Point, size: f32, status: Status) {
    let (style, _) = replica::Look::of(status == Status::Crashed, false).styles();
    let at = |x: f32, y: f32| center.offset(x * size, y * size);
    scene.circle(at(0.0, -0.5), 0.46 * size, style);
    let body = scene.path().move_to(at(-0.82, 1.0));
    body.cubic_to(at(-0.78, -0.15), at(0.78, -0.15), at(0.82, 1.0)).close().draw(style);
}

/// Draws a node, and returns the rectangle of its value.
fn draw_node(scene: &mut Scene, body: Rect, look: &Look) -> Option<Rect> {
    let (center, radius) = (body.center(), body.w / 2.0);
    if look.status == Status::Crashed {
        scene.circle(center, radius, replica::Look::Crashed.styles().0);
        scene.mark(center, Shape::Cross, radius * 0.36, Style::stroke(Token::Red, 3.0));
        return None;
    }
    // A long value has no room for its key.
    let is_narrow = |name: &&str| text_width(name, LABEL.font) <= 1.8 * radius;
    let text = look.value.names().find(is_narrow).or(look.value.names().last()).unwrap_or_default();
    let large = TextStyle::new((radius * 0.78).round().max(13.0)).middle().bold();
    let is_short = text_width(text, large.font) <= 1.35 * radius;
    let style = if is_short { large } else { TextStyle::new(13.0).middle() };
    // A small node widens for a word that its circle cannot hold.
    let lines =
        if radius >= 19.0 { wrap(text, style.font, 1.8 * radius) } else { vec![text.to_owned()] };
    let width = lines.iter().map(|line| text_width(line, style.font)).fold(0.0, f32::max);
    let body = Rect::around(center, (width / 2.0 + 2.5).min(36.0).max(radius), radius);
    for value in &look.other_values {
        add_value_hits(scene, body, value);
    }
    let ink = draw_disc(scene, body, &look.value);
    let text = scene.fit_text(
        body.centered((width + 0.5).min(body.w - 4.0), body.h - 4.0),
        &[text],
        style.token(ink),
    );
    if look.status == Status::Byzantine {
        scene.rect(body, radius, Style::stroke(Token::Red, 3.0));
        for side in [-1.0, 1.0] {
            let at = |x: f32, y: f32| center.offset(side * x * radius, -y * radius);
            let horn = [at(0.45, 0.89), at(0.98, 1.15), at(0.85, 0.53)];
            scene.path().polyline(horn).close().draw(Style::fill(Token::Red));
        }
    } else if look.status == Status::Paused {
        let corner = Point::new(body.right() + 2.0, body.y + 2.0);
        scene.mark(corner, Shape::Bars, 5.0, Style::stroke(Token::Red, 3.0));
    }
    Some(text)
}

fn add_value_hits(scene: &mut Scene, body: Rect, value: &Value) {
    for name in value.names() {
        scene.add_hit(Hit::pointer_only(SketchTarget::Value(name), &value.text, body));
    }
}

/// Draws the shape of a node or a message, and returns the colour for the text in it.
pub fn draw_disc(scene: &mut Scene, body: Rect, value: &Value) -> Token {
    add_value_hits(scene, body, value);
    let (token, radius) = (value.token(), body.h / 2.0);
    let (outline, fill) = match value.fill {
        Fill::Hollow => (Token::Ink, Token::Surface),
        Fill::Pale => (token, Token::Day),
        Fill::Solid => (token, token),
    };
    scene.rect(body, radius, Style::stroke(outline, 1.5).filled(fill));
    if value.fill == Fill::Pale {
        scene.rect(body, radius, Style::fill(token).alpha(PALE_ALPHA));
    } else if fill == Token::Orange {
        // Orange and green are the same grey in print, so orange also has a ring.
        let inset = radius / 8.0;
        scene.rect(
            body.inset(inset, inset),
            radius - inset,
            Style::stroke(Token::Surface, inset / 2.0),
        );
    }
    scene::tokens::text_on(fill)
}
