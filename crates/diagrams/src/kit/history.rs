//! Drawing of simulated and imported client histories. Each client has a lane and each operation a
//! bar. A line connects the operations that witness a violation.

use crate::kit::lanes::HAIR;
use crate::kit::parts::label::first_fit;
use crate::kit::target::HistoryTarget;
use scene::layout::Lanes;
use scene::{Font, Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The status of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationStatus {
    /// The operation has not ended.
    Open,
    /// The operation took effect.
    Done,
    /// The operation certainly did not take effect.
    Refused,
    /// The operation may or may not have taken effect.
    Unknown,
}

/// The bar of one operation.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// The bar's rectangle, from [`bar_rect`].
    pub rect: Rect,
    /// The label, such as `w x=7`.
    pub text: String,
    /// The short label, such as `w7`, for when `text` does not fit. If the short label does not fit
    /// either, its first letter is used.
    pub brief: String,
    /// The free x ranges after the bar and before it. A label that is too wide
    /// for the bar goes there.
    pub beside: [(f32, f32); 2],
    /// True if the operation is a write.
    pub write: bool,
    /// The status of the operation.
    pub fate: OperationStatus,
    /// True if the operation is part of the witness of a violation.
    pub witness: bool,
}

/// Draws the line of each lane, and as many lane names as fit.
pub fn draw_lanes(scene: &mut Scene, lanes: &Lanes, name: &dyn Fn(usize) -> String) {
    let every = (14.0 / lanes.height()).ceil().max(1.0) as usize;
    for lane in 0..lanes.count {
        let y = lanes.y(lane);
        scene.line(Point::new(lanes.rect.x, y), Point::new(lanes.rect.right(), y), HAIR);
        if lane % every == 0 {
            let at = Point::new(lanes.rect.x - 16.0, y);
            scene.text_middle(at, name(lane), TextStyle::new(13.0).bold().middle());
        }
    }
}

/// Returns the rectangle of an operation in `lane` between two times in microseconds.
#[must_use]
pub fn bar_rect(lanes: &Lanes, lane: usize, (from_us, to_us): (u64, u64)) -> Rect {
    let (left, right) = (lanes.x(from_us), lanes.x(to_us));
    let height = (lanes.height() * 0.62).min(26.0);
    Rect::new(left, lanes.y(lane) - height / 2.0, (right - left).max(3.0), height)
}

/// Draws the bar of an operation. The label is placed within the visible area `seen`.
pub fn draw_bar(scene: &mut Scene, seen: Rect, bar: Bar) {
    let Bar { rect, text, brief, beside, write, fate, witness } = bar;
    let style = Style::stroke(Token::Ink, 1.25).filled(Token::Surface);
    let style = match fate {
        _ if witness => Style::stroke(Token::Red, 2.25).filled(Token::Surface),
        OperationStatus::Open => style.dotted(),
        OperationStatus::Unknown => style.dashed(),
        OperationStatus::Refused => Style::stroke(Token::Gray, 1.25).filled(Token::Surface),
        OperationStatus::Done => style,
    };
    scene.rect(rect, 3.0, style);
    let font = Font { size: 11.5, bold: write };
    let lettering = TextStyle { font, ..TextStyle::new(font.size) };
    // The label of a bar that began before the window goes into the visible part.
    let (left, right) = (rect.x.max(seen.x), rect.right().min(seen.right()));
    let rect = Rect { x: left, w: (right - left).max(0.0), ..rect };
    let inside = Rect { y: seen.y, h: seen.h, ..rect }.inset(2.0, 0.0);
    // A label beside the bar goes above the lane's line, if the lane is high enough.
    let y = rect.center().y - if rect.h >= 14.0 { 7.0 } else { 0.0 };
    let [after, before] = beside.map(|(from, to)| {
        let from = from.max(seen.x);
        Rect { x: from, w: to.min(seen.right()) - from, ..seen }.inset(4.0, 0.0)
    });
    let first = brief.chars().next().map(String::from).unwrap_or_default();
    let places: [(Rect, Point, &[&str], TextStyle); 4] = [
        (inside, rect.center(), &[&text], lettering.middle()),
        (after, Point::new(after.x + 1.0, y), &[&text], lettering),
        (before, Point::new(before.right() - 1.0, y), &[&text], lettering.end()),
        (inside, rect.center(), &[&brief, &first], lettering.middle()),
    ];
    let labelled = places
        .into_iter()
        .any(|(bounds, at, texts, style)| first_fit(scene, bounds, at, texts, style).is_some());
    if !labelled && fate == OperationStatus::Refused {
        scene.mark(rect.center(), Shape::Cross, 3.5, Style::stroke(Token::Gray, 1.75));
    }
}

/// Draws an operation's linearization point under its bar.
pub fn draw_linearization_point(scene: &mut Scene, x: f32, bar: Rect) {
    let at = Point::new(x, bar.bottom() + 3.0);
    scene.mark(at, Shape::Tick, 3.5, Style::stroke(Token::Blue, 2.0));
}

/// Draws a line from the end of one bar to the start of another, and returns its corners. The line
/// runs between the lanes, so that it strikes no label, unless the first bar's lane is `empty`.
pub fn order_line(scene: &mut Scene, from: Rect, to: Rect, empty: bool) -> [Point; 4] {
    let down = to.y >= from.y;
    let (edge, outside) = if down { (from.bottom(), 3.0) } else { (from.y, -3.0) };
    let x = to.x + (to.w / 2.0).min(12.0);
    let tip = Point::new(x, if to.y <= from.y { to.bottom() } else { to.y });
    let (start, y) = if empty {
        (Point::new(from.right(), from.center().y), from.center().y)
    } else {
        (Point::new(from.right() - (from.w / 2.0).min(4.0), edge), edge + outside)
    };
    let corners = [start, Point::new(start.x, y), Point::new(x, y), tip];
    scene.path().polyline(corners).draw(Style::stroke(Token::Red, 1.75));
    corners
}

/// Connects the bars of the operations in a witness.
pub fn connect_witness(scene: &mut Scene, rects: &[Rect]) {
    for pair in rects.windows(2) {
        let [_, from, to, _] = order_line(scene, pair[0], pair[1], false);
        if from.x.min(to.x) >= 0.0 && from.x.max(to.x) <= scene.width {
            let label = "No valid order of these operations respects real time.";
            let place = Rect::around(from.lerp(to, 0.5), 4.0, 4.0);
            let hit = Hit::pointer_only(HistoryTarget::Explanation, label, place);
            scene.add_hit(hit.along(from, to).symbol("thread"));
        }
    }
}
