//! Draws the compact state diagram for the layout that shows all views together.

use super::{ModePeriod, NAMES, TITLES, bar};
use crate::kit::parts::symbols::arrow;
use crate::modes::target::ModesTarget;
use machine::{NodeSet, Time};
use scene::metrics::ellipsize;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The height that it needs.
pub const HEIGHT: f32 = 152.0;

/// Draws it into `area`: target and minority above, recovery and floor below.
pub fn draw(spans: &[ModePeriod], now: Time, area: Rect, scene: &mut Scene) {
    scene.heading(area, "Replicas in each mode");
    let (w, h) = ((area.w * 0.28).round(), 34.0);
    let (left, right) = (area.x + 16.0, area.right() - 16.0 - w);
    let (top, low) = (area.y + 36.0, area.y + (area.h - 10.0 - h).min(150.0));
    for (mode, (x, y)) in
        [(left, top), (right, top), (left, low), (right, low)].into_iter().enumerate()
    {
        let current = spans.iter().filter(|span| span.times.1 == now && span.majority.is_some());
        let who = current.filter(|span| span.shown() == mode).map(|span| span.server).collect();
        draw_mode(scene, Rect::new(x, y, w, h), mode, who);
    }
    let (inner, under, far) = (left + w, top + h, right + w);
    for [x, y, to_x, to_y] in [
        [inner, top + 12.0, right, top + 12.0],
        [right, under, inner, low + 10.0],
        [inner, low + 2.0, right, under - 8.0],
        [left + 8.0, low, left + 8.0, under],
        [far - 14.0, under, far - 14.0, low],
        [far - 6.0, low, far - 6.0, under],
        [right, low + 28.0, inner, low + 28.0],
    ] {
        arrow(scene, Point::new(x, y), Point::new(to_x, to_y));
    }
    let (small, between) = (TextStyle::new(11.0).muted(), under.midpoint(low) + 4.0);
    scene.text(Point::new(area.center().x, top + 7.0), "hears no majority", small.middle());
    scene.text(Point::new(area.center().x, low + 23.0), "hears a majority", small.middle());
    scene.text(Point::new(left + 14.0, between), "majority stays", small);
    scene.text(Point::new(far - 20.0, between), "no majority exists", small.end());
}

fn draw_mode(scene: &mut Scene, rect: Rect, mode: usize, who: NodeSet) {
    let (name, plain) = (NAMES[mode], TextStyle::new(11.0));
    let (outline, who) = match who.is_empty() {
        true => (Style::stroke(Token::Line, 1.25), "none".to_owned()),
        false => (Style::stroke(Token::Ink, 2.0), who.to_string()),
    };
    scene.rect(rect, 4.0, outline);
    bar(scene, Rect::new(rect.x + 5.0, rect.y + 6.0, 8.0, 22.0), mode, false);
    scene.text(Point::new(rect.x + 18.0, rect.y + 14.0), TITLES[mode], plain.bold());
    scene.text(
        Point::new(rect.x + 18.0, rect.y + 28.0),
        ellipsize(&who, plain.font, rect.w - 20.0),
        plain.muted(),
    );
    scene.add_hit(
        Hit::pointer_only(ModesTarget::State(name), format!("{}: {who}", TITLES[mode]), rect)
            .symbol(name),
    );
}
