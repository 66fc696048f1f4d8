//! Draws two schematic timelines that explain the ends of the cost curve. In each, a holder renews
//! its evidence until it crashes, and the others then wait for that evidence to expire.

use super::params::EvidenceKind;
use super::target::CostTarget;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The height of the sketches.
pub const HEIGHT: f32 = 50.0;
/// The share of a timeline that precedes the crash.
const CRASH: f32 = 0.5;

/// Draws the mark of the crash.
pub fn draw_crash(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Cross, 5.0, Style::stroke(Token::Ink, 2.5));
}

/// Draws a short lifetime on the left of `area`, and a long one on its right.
pub fn draw(scene: &mut Scene, area: Rect, kind: EvidenceKind) {
    let names = match kind {
        EvidenceKind::Lease => [tr!("Short lease"), tr!("Long lease")],
        _ => [tr!("Short lifetime"), tr!("Long lifetime")],
    };
    let short_wait = [tr!("crash, short wait"), tr!("short wait")];
    let long_wait = [tr!("crash, long wait"), tr!("long wait")];
    let sketches = [(14_u8, tr!("many renewals"), short_wait), (2, tr!("few renewals"), long_wait)];
    let text = TextStyle::new(13.0);
    for (index, (renewals, left, waits)) in sketches.into_iter().enumerate() {
        let sketch = area.column(index, 2, area.w * 0.06).inset(0.0, 4.0);
        let [name, graphic] =
            sketch.columns([Fixed(if area.w > 700.0 { 88.0 } else { 52.0 }), Share(1.0)], 6.0);
        scene.fit_text_top(Rect { y: name.y + 2.0, ..name }, &[names[index]], text.bold());
        let (line, labels) = graphic.split_top(20.0);
        let at = |share: f32| Point::new(line.x + line.w * share, line.center().y);
        let interval = CRASH / f32::from(renewals);
        scene.line(at(0.0), at(1.0), Style::stroke(Token::Line, 1.25));
        for tick in (0..renewals).map(|renewal| at(interval * f32::from(renewal))) {
            scene.line(
                tick.offset(0.0, -7.0),
                tick.offset(0.0, 7.0),
                Style::stroke(Token::Blue, 2.0),
            );
        }
        let (start, end) =
            (at(CRASH).offset(9.0, 0.0), at(CRASH + 1.6 * interval).offset(9.0, 0.0));
        scene.line(start, end, Style::stroke(Token::Red, 10.0));
        draw_crash(scene, at(CRASH));
        let [before, after] = labels.columns([Share(CRASH), Share(1.0 - CRASH)], 0.0);
        scene.fit_text(before, &[left, tr!("renewals")], text.token(Token::Blue));
        scene.fit_text(after.inset(-4.0, 0.0), &waits, text.token(Token::Red));
        let name = names[index];
        let label = match index {
            0 => tr!("{name}: many renewals, and after a crash a short wait"),
            _ => tr!("{name}: few renewals, and after a crash a long wait"),
        };
        scene.add_hit(Hit::pointer_only(CostTarget::Sketch(index), label, sketch).symbol("sketch"));
    }
}
