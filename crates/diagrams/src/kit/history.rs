//! Drawing of simulated and imported client histories. Each client has a lane and each operation a
//! bar. A curve connects the operations that witness a violation.

use crate::kit::lanes::HAIR;
use crate::kit::target::HistoryTarget;
use scene::layout::Lanes;
use scene::{Font, Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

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
    /// The free x ranges next to the bar, before and after the playhead. A label that is too wide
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
    let width = |text: &str| metrics::text_width(text, font);
    // What is written on a bar that began before is written where it can be read.
    let (left, right) = (rect.x.max(seen.x), rect.right().min(seen.right()));
    let rect = Rect { x: left, w: (right - left).max(0.0), ..rect };
    let first = brief.chars().next().map(String::from).unwrap_or_default();
    if width(&text) + 6.0 <= rect.w {
        scene.text_middle(rect.center(), text, lettering.middle());
    } else if let Some((from, _)) =
        beside.iter().find(|free| width(&text) + 10.0 <= free.1 - free.0)
    {
        // Above the lane's line, where the lane is high enough.
        let lift = if rect.h >= 18.0 { 9.0 } else { 0.0 };
        scene.text_middle(Point::new(from + 5.0, rect.center().y - lift), text, lettering);
    } else if let Some(short) = [brief, first].into_iter().find(|text| width(text) + 4.0 <= rect.w)
    {
        scene.text_middle(rect.center(), short, lettering.middle());
    } else if fate == OperationStatus::Refused {
        scene.mark(rect.center(), Shape::Cross, 3.5, Style::stroke(Token::Gray, 1.75));
    }
}

/// Draws an operation's linearization point under its bar.
pub fn draw_linearization_point(scene: &mut Scene, x: f32, bar: Rect) {
    let at = Point::new(x, bar.bottom() + 3.0);
    scene.mark(at, Shape::Tick, 3.5, Style::stroke(Token::Blue, 2.0));
}

/// Draws curves that connect the bars of the operations in a witness.
pub fn connect_witness(scene: &mut Scene, rects: &[Rect]) {
    for pair in rects.windows(2) {
        let from = Point::new(pair[0].right(), pair[0].center().y);
        let to = Point::new(pair[1].x, pair[1].center().y);
        let reach = ((to.x - from.x) * 0.5).abs().clamp(8.0, 60.0);
        let curve = scene.path().move_to(from).cubic_to(
            from.offset(reach, 0.0),
            to.offset(-reach, 0.0),
            to,
        );
        curve.draw(Style::stroke(Token::Red, 1.75));
        let middle = from.lerp(to, 0.5);
        if from.x.min(to.x) >= 0.0 && from.x.max(to.x) <= scene.width {
            let label = "In every order one comes after the other, and together they contradict.";
            let hit = Hit::pointer_only(
                HistoryTarget::Explanation,
                label,
                Rect::around(middle, 4.0, 4.0),
            );
            scene.add_hit(hit.along(from, to).symbol("thread"));
        }
    }
}
