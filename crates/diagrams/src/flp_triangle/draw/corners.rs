//! The corners of the triangle. Each names a property, and gives its verdict at the playhead.

use super::{Picture, glyph};
use crate::flp_triangle::claim::Assumption;
use crate::flp_triangle::params::{Params, Timing};
use crate::flp_triangle::report::{AGREEMENT, TERMINATION, VALIDITY};
use crate::flp_triangle::target::TriangleTarget;
use figure::Verdict;
use figure::VerdictStatus::{self, Holds, Unknown, Violated};
use scene::layout::Span::Share;
use scene::number::duration;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The width of a verdict's tick or cross, with the gap after it.
const MARK_WIDTH: f32 = 15.0;

/// The status of a corner, and its description in a long and a short wording.
type Finding = (VerdictStatus, String, &'static str);

/// Draws safety, liveness and asynchrony into `boxes`.
pub fn draw(picture: &Picture<'_>, boxes: [Rect; 3], text: TextStyle, scene: &mut Scene) {
    let verdicts = picture.report().verdicts();
    let corners = [
        (Assumption::Safety, safety(picture, &verdicts)),
        (Assumption::Liveness, liveness(picture, &verdicts[TERMINATION])),
        (Assumption::Asynchrony, asynchrony(picture)),
    ];
    for ((corner, (status, long, short)), rect) in corners.into_iter().zip(boxes) {
        let (token, mark) = match status {
            Holds => (Token::Blue, Some(Shape::Check)),
            Violated => (Token::Red, Some(Shape::Cross)),
            Unknown => (Token::Ink, None),
        };
        draw_box(picture.params, corner, (rect, token), scene);
        let [title, line] = rect.inset(3.0, rect.h * 0.1).rows([Share(1.1), Share(1.0)], 0.0);
        let name = corner.label();
        let given_up = [&*format!("{name}: given up"), &format!("No {}", name.to_lowercase())];
        let kept = match status {
            Holds => format!("{name} holds"),
            Violated => format!("{name} fails"),
            Unknown if corner == Assumption::Asynchrony => format!("{name} assumed"),
            Unknown => name.to_owned(),
        };
        let names: &[&str] = if corner.holds(picture.params) { &[&kept, name] } else { &given_up };
        scene.fit_text(title, names, TextStyle::new(text.font.size + 2.0).bold().middle());
        let (_, room) = line.split_left(if mark.is_some() { MARK_WIDTH } else { 0.0 });
        let drawn = scene.fit_text(room, &[&long, short], text.middle().token(token));
        if let Some(shape) = mark {
            let at = Point::new(drawn.x - MARK_WIDTH * 0.6, line.center().y);
            scene.mark(at, shape, 4.0, Style::stroke(token, 2.0));
        }
    }
}

/// Draws the empty box of an assumption, which the reader can click.
pub fn draw_box(
    params: &Params,
    assumption: Assumption,
    (rect, token): (Rect, Token),
    scene: &mut Scene,
) {
    let kept = assumption.holds(params);
    glyph::property(scene, rect, (kept, token));
    let (state, symbol) = if kept { ("kept", "assumed") } else { ("given up", "dropped") };
    let label = format!("{}, {}: {state}", assumption.label(), assumption.short_meaning());
    scene.add_hit(Hit::new(TriangleTarget::Assumption(assumption), label, rect).symbol(symbol));
}

fn safety(picture: &Picture<'_>, verdicts: &[Verdict]) -> Finding {
    let first_decision = picture.record().decisions(picture.now()).next();
    match (verdicts[AGREEMENT].status, verdicts[VALIDITY].status, first_decision) {
        (Violated, ..) => (Violated, "two decisions differ".to_owned(), "they disagree"),
        (_, Violated, Some((.., value))) => {
            (Violated, format!("no process proposed {value}"), "invalid decision")
        }
        _ => (Holds, "no two decisions differ".to_owned(), "no disagreement"),
    }
}

fn liveness(picture: &Picture<'_>, termination: &Verdict) -> Finding {
    let (record, now) = (picture.record(), picture.now());
    let (status, long, short) = match termination.status {
        _ if record.running(now).is_empty() => {
            (Unknown, "every process has crashed", "all crashed")
        }
        Holds if record.down_at(now).is_empty() => (Holds, "every process decided", "all decided"),
        Holds => (Holds, "every survivor decided", "all decided"),
        Violated => (Violated, "no process ever decides", "never decides"),
        Unknown if picture.report().is_stalled() => {
            (Unknown, "stalled without a decision", "stalled")
        }
        Unknown if record.decisions(now).next().is_some() => {
            (Unknown, "some have not decided yet", "some undecided")
        }
        Unknown => (Unknown, "no process has decided yet", "no decision yet"),
    };
    (status, long.to_owned(), short)
}

/// Describes the delays. Asynchrony is an assumption about the network, so it has no verdict.
fn asynchrony(picture: &Picture<'_>) -> Finding {
    let params = picture.params;
    let is_synchronous = params.timing == Timing::Always;
    if params.asynchrony {
        (Unknown, "any message can be late".to_owned(), "no delay limit")
    } else if is_synchronous || picture.now() >= params.gst {
        (
            Unknown,
            format!("delays are at most {}", duration(params.latency.as_us())),
            "limited delays",
        )
    } else {
        (Unknown, format!("no delay limit until {}", duration(params.gst.as_us())), "no limit yet")
    }
}
