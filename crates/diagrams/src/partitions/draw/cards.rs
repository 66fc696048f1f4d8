//! The five kinds of network fault, as a row of small pictures that the reader can choose from.

use crate::partitions::ground_truth::FaultKind;
use crate::partitions::target::DetectorTarget;
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The title and description of each kind, in the order of [`FaultKind::ALL`].
const TEXTS: [(&str, &str); 5] = [
    ("Healthy", "messages arrive"),
    ("Degraded", "adds loss or delay"),
    ("Flapping", "fails on and off"),
    ("One-way", "one direction fails"),
    ("Full", "both directions fail"),
];

/// The row's width above which the cards are further apart.
const WIDE_ROW: f32 = 700.0;
/// The size from which a card has a larger picture and a description.
const WIDE_CARD_WIDTH: f32 = 120.0;
const WIDE_CARD_HEIGHT: f32 = 80.0;
/// The card's width from which its description uses larger text.
const LARGE_TEXT_WIDTH: f32 = 150.0;
/// The corner radius of a card.
const CORNER_RADIUS: f32 = 8.0;

/// Draws the five cards into `area`, and emphasizes the kind of the current run.
pub fn draw(current: FaultKind, area: Rect, scene: &mut Scene) {
    let gap = if area.w > WIDE_ROW { 12.0 } else { 3.0 };
    let count = FaultKind::ALL.len() as f32;
    let width = ((area.w - (count - 1.0) * gap) / count).max(1.0);
    let (top_padding, bottom_padding) = (7.0, 9.0);
    for (index, kind) in FaultKind::ALL.into_iter().enumerate() {
        let rect = Rect { x: area.x + index as f32 * (width + gap), w: width, ..area };
        if kind == current {
            scene.rect(rect, CORNER_RADIUS, Style::fill(kind.colour()).alpha(28));
            scene.rect(rect, CORNER_RADIUS, Style::stroke(Token::Ink, 2.0));
        } else {
            scene.rect(rect, CORNER_RADIUS, Style::stroke(Token::Line, 1.25));
        }
        let (title, description) = TEXTS[index];
        let wide = width >= WIDE_CARD_WIDTH && area.h >= WIDE_CARD_HEIGHT;
        let x = rect.center().x;
        let style = TextStyle::new(if wide { 16.0 } else { 13.0 }).bold().middle();
        let title = if wide && kind == FaultKind::Full { "Full partition" } else { title };
        scene.text(Point::new(x, rect.y + style.font.size + top_padding), title, style);
        let small = TextStyle::new(if width >= LARGE_TEXT_WIDTH { 14.0 } else { 13.0 }).middle();
        if wide && text_width(description, small.font) < width {
            scene.text(Point::new(x, rect.bottom() - bottom_padding), description, small);
        }
        let y = rect.center().y + if wide { 2.0 } else { 10.0 };
        draw_nodes(kind, Rect::new(rect.x, y, width, 0.0), wide, scene);
        let label = format!("{title}: {description}");
        scene.add_hit(Hit::new(DetectorTarget::Fault(kind.label()), label, rect));
    }
}

/// Draws the nodes A and B at the ends of `line`, and both directions of their link.
fn draw_nodes(kind: FaultKind, line: Rect, wide: bool, scene: &mut Scene) {
    let (radius, margin) = if wide { (13.0, 11.0) } else { (8.5, 3.0) };
    let a = Point::new(line.x + margin + radius, line.y);
    let b = Point::new(line.right() - margin - radius, line.y);
    for (at, name) in [(a, "A"), (b, "B")] {
        scene.circle(at, radius, Style::fill(Token::Surface).outlined(Token::Ink, 1.5));
        scene.text_middle(at, name, TextStyle::new(radius.max(13.0)).bold().middle());
    }
    let (dx, dy) = (radius + 1.0, radius * 0.2 + 5.0);
    let outward = if kind == FaultKind::Asymmetric { FaultKind::Healthy } else { kind };
    draw_arrow(outward, a.offset(dx, -dy), b.offset(-dx, -dy), scene);
    draw_arrow(kind, b.offset(-dx, dy), a.offset(dx, dy), scene);
}

/// Draws one direction of a link.
fn draw_arrow(kind: FaultKind, from: Point, to: Point, scene: &mut Scene) {
    let style = Style::stroke(kind.colour(), 2.5);
    let mut head = style;
    match kind {
        FaultKind::Healthy => scene.line(from, to, style),
        FaultKind::Degraded => {
            head = Style::stroke(Token::Ink, 1.25);
            scene.line(from, from.lerp(to, 0.94), Style::stroke(Token::Yellow, 6.0));
            scene.line(from, to, Style::stroke(Token::Night, 1.25).dashed());
        }
        FaultKind::Flapping => {
            // A square wave: the link alternates between working and failing.
            let (period, half, depth) = (0.32, 0.16, 6.0);
            let corners = [(0.0, 0.0), (half, 0.0), (half, depth), (period, depth), (period, 0.0)];
            let wave = [0.0, period].into_iter().flat_map(|start| {
                corners.map(|(along, down)| from.lerp(to, start + along).offset(0.0, down))
            });
            scene.path().polyline(wave).line_to(to).draw(Style { width: 2.0, ..style });
        }
        FaultKind::Asymmetric | FaultKind::Full => {
            let end = from.lerp(to, 0.6);
            scene.line(from, end.toward(from, 7.0), style);
            scene.mark(end, Shape::Cross, 5.0, style);
            return;
        }
    }
    scene.arrow_head(from, to, 4.5, head);
}
