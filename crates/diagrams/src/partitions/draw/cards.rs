//! The five kinds of network fault, as a row of small pictures that the reader can choose from.

use crate::partitions::ground_truth::FaultKind;
use crate::partitions::target::DetectorTarget;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The title and description of each kind, in the order of [`FaultKind::ALL`].
const TEXTS: [(&str, &str); 5] = [
    ("Healthy", "messages arrive"),
    ("Degraded", "late or lost"),
    ("Flapping", "fails on and off"),
    ("One-way", "one direction fails"),
    ("Full", "both directions fail"),
];

/// The height from which a card has room for its description.
const DESCRIBED_HEIGHT: f32 = 60.0;
/// The corner radius of a card.
const CORNER_RADIUS: f32 = 7.0;

/// Draws the five cards into `area`, and emphasizes the kind of the current run.
pub fn draw(current: FaultKind, area: Rect, scene: &mut Scene) {
    let gap = if area.is_narrow() { 2.0 } else { 10.0 };
    for (index, (kind, (title, description))) in FaultKind::ALL.into_iter().zip(TEXTS).enumerate() {
        let rect = area.column(index, FaultKind::ALL.len(), gap);
        let mut style = TextStyle::new(13.0).middle();
        if kind == current {
            scene.rect(rect, CORNER_RADIUS, Style::stroke(Token::Ink, 2.0));
        } else {
            scene.rect(rect, CORNER_RADIUS, Style::stroke(Token::Line, 1.0));
            style = style.muted();
        }
        let is_described = area.h >= DESCRIBED_HEIGHT;
        let rows = [Fixed(16.0), Share(1.0), Fixed(if is_described { 16.0 } else { 0.0 })];
        let [top, link, bottom] = rect.inset(1.0, 3.0).rows(rows, 0.0);
        scene.fit_text(
            top,
            &[if kind == FaultKind::Full { "Full partition" } else { title }, title],
            if kind == current || is_described { style.bold() } else { style },
        );
        if is_described {
            scene.fit_text(bottom, &[description], style);
        }
        draw_link(kind, link.centered(72.0_f32.min(link.w - 14.0), 10.0), scene);
        let label = format!("{title}: {description}");
        scene.add_hit(Hit::new(DetectorTarget::Fault(kind.label()), label, rect));
    }
}

/// Draws the two directions of a link along the top and the bottom of `rect`.
fn draw_link(kind: FaultKind, rect: Rect, scene: &mut Scene) {
    let (left, right) = (Point::new(rect.x, rect.y), Point::new(rect.right(), rect.y));
    let outward = if kind == FaultKind::Asymmetric { FaultKind::Healthy } else { kind };
    draw_arrow(outward, left, right, scene);
    draw_arrow(kind, right.offset(0.0, rect.h), left.offset(0.0, rect.h), scene);
}

/// Draws one direction of a link.
fn draw_arrow(kind: FaultKind, from: Point, to: Point, scene: &mut Scene) {
    let style = Style::stroke(kind.colour(), 2.0);
    let mut head = style;
    match kind {
        FaultKind::Healthy => scene.line(from, to, style),
        FaultKind::Degraded => {
            head = Style::stroke(Token::Ink, 1.25);
            scene.line(from, from.lerp(to, 0.94), Style::stroke(Token::Yellow, 5.0));
            scene.line(from, to, Style::stroke(Token::Night, 1.25).dashed());
        }
        FaultKind::Flapping => {
            // A square wave: the link alternates between working and failing.
            let (period, half, depth) = (0.32, 0.16, 4.0);
            let corners = [(0.0, 0.0), (half, 0.0), (half, depth), (period, depth), (period, 0.0)];
            let wave = [0.0, period].into_iter().flat_map(|start| {
                corners.map(|(along, down)| from.lerp(to, start + along).offset(0.0, down))
            });
            scene.path().polyline(wave).line_to(to).draw(style);
        }
        FaultKind::Asymmetric | FaultKind::Full => {
            let end = from.lerp(to, 0.6);
            scene.line(from, end.toward(from, 7.0), style);
            scene.mark(end, Shape::Cross, 4.0, style);
            return;
        }
    }
    scene.arrow_head(from, to, 4.5, head);
}
