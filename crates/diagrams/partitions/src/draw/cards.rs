//! The five kinds of network fault, as a row of buttons that the reader can choose from.

use crate::ground_truth::FaultKind;
use crate::target::DetectorTarget;
use i18n::{tr, translate};
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TEXT, TextStyle};

/// The title of each kind, and its title with a description, in the order of [`FaultKind::ALL`].
const TEXTS: [(&str, &str); 5] = [
    (tr!(const "Healthy"), tr!(const "Healthy: messages arrive")),
    (tr!(const "Degraded"), tr!(const "Degraded: late or lost")),
    (tr!(const "Flapping"), tr!(const "Flapping: fails on and off")),
    (tr!(const "One-way"), tr!(const "One-way: one direction fails")),
    (tr!(const "Full"), tr!(const "Full: both directions fail")),
];

/// The corner radius of a card.
const CORNER_RADIUS: f32 = 7.0;

/// Draws the five cards into `area`, and emphasizes the kind of the current run.
pub fn draw(current: FaultKind, area: Rect, scene: &mut Scene) {
    let gap = (area.w / 60.0 - 6.0).clamp(2.0, 10.0);
    // In a narrow row, each card is as wide as its title needs.
    let share =
        |title| if area.is_narrow() { text_width(translate(title), TEXT.font) + 8.0 } else { 1.0 };
    let rects = area.columns(TEXTS.map(|(title, _)| Share(share(title))), gap);
    for ((kind, (title, description)), rect) in FaultKind::ALL.into_iter().zip(TEXTS).zip(rects) {
        let is_current = kind == current;
        let style = TextStyle::new(13.0).middle();
        let (style, outline) = match is_current {
            true => (style.bold(), Style::stroke(Color::Ink, 1.5)),
            false => (style.muted(), Style::stroke(Color::Line, 1.0)),
        };
        if is_current || !area.is_narrow() {
            scene.rect(rect, CORNER_RADIUS, outline);
        }
        let link_width = if area.is_narrow() { 0.0 } else { rect.w * 0.28 };
        let [link, name] = rect.inset(1.0, 0.0).columns([Fixed(link_width), Share(1.0)], 0.0);
        let title = translate(title);
        let long = if kind == FaultKind::Full { tr!("Full partition") } else { title };
        scene.fit_text(name.centered(name.w, 16.0), &[long, title], style);
        if !area.is_narrow() {
            let link = link.centered(link.w - 6.0, 9.0);
            draw_link(kind, is_current, Rect { x: link.x + 2.0, ..link }, scene);
        }
        scene.add_hit(Hit::new(DetectorTarget::Fault(kind.id()), translate(description), rect));
    }
}

/// Draws the two directions of a link along the top and the bottom of `rect`.
pub fn draw_link(kind: FaultKind, is_current: bool, rect: Rect, scene: &mut Scene) {
    let (left, right) = (Point::new(rect.x, rect.y), Point::new(rect.right(), rect.y));
    let outward = if kind == FaultKind::Asymmetric { FaultKind::Healthy } else { kind };
    let style = Style::stroke(if is_current { Color::Ink } else { Color::Gray }, 1.25);
    draw_arrow(outward, (left, right), style, scene);
    draw_arrow(kind, (right.offset(0.0, rect.h), left.offset(0.0, rect.h)), style, scene);
}

/// Draws one direction of a link.
fn draw_arrow(kind: FaultKind, (from, to): (Point, Point), style: Style, scene: &mut Scene) {
    match kind {
        FaultKind::Healthy => scene.line(from, to, style),
        FaultKind::Degraded => scene.line(from, to, style.dashed()),
        FaultKind::Flapping => {
            // A square wave: the link alternates between working and failing.
            let (period, half, depth) = (0.32, 0.16, 3.0);
            let corners = [(0.0, 0.0), (half, 0.0), (half, depth), (period, depth), (period, 0.0)];
            let wave = [0.0, period].into_iter().flat_map(|start| {
                corners.map(|(along, down)| from.lerp(to, start + along).offset(0.0, down))
            });
            scene.path().polyline(wave).line_to(to).draw(style);
        }
        FaultKind::Asymmetric | FaultKind::Full => {
            let end = from.lerp(to, 0.6);
            scene.line(from, end.toward(from, 5.0), style);
            scene.mark(end, Shape::Cross, 3.0, style);
            return;
        }
    }
    scene.arrow_head(from, to, 3.0, style);
}
