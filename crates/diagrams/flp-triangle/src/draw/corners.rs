//! The corners of the triangle. Each names a property, and gives its verdict at the playhead.

use super::{Picture, glyph};
use crate::claim::{Assumption, Witness};
use crate::finding::{Finding, Progress, Safety};
use crate::params::{Params, Timing};
use crate::target::TriangleTarget;
use figure::VerdictStatus::{self, Holds, Unknown, Violated};
use i18n::tr;
use scene::layout::Span::Share;
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The width of a verdict's tick or cross, with the gap after it.
const MARK_WIDTH: f32 = 15.0;

/// The status of a corner, and its description in a long and a short wording.
type Status = (VerdictStatus, String, &'static str);

/// Draws safety, liveness and asynchrony into `boxes`.
pub fn draw(picture: &Picture<'_>, boxes: [Rect; 3], text: TextStyle, scene: &mut Scene) {
    let report = picture.report();
    let finding = Finding::of(&report);
    let corners = [
        (Assumption::Safety, safety(&finding)),
        (Assumption::Liveness, liveness(picture, &finding)),
        (Assumption::Asynchrony, asynchrony(picture)),
    ];
    for ((corner, (status, long, short)), rect) in corners.into_iter().zip(boxes) {
        let is_lucky = match corner {
            Assumption::Liveness => finding.is_lucky(picture.params) || report.voids_guarantees(),
            // The other protocols are safe under any loss and any crash.
            _ => report.witness() == Witness::Rounds && report.voids_guarantees(),
        };
        let (color, mark) = match status {
            Holds if is_lucky => (Color::Ink, None),
            Holds => (Color::Blue, Some(Shape::Check)),
            Violated => (Color::Red, Some(Shape::Cross)),
            Unknown => (Color::Ink, None),
        };
        draw_box(picture.params, corner, (rect, color), scene);
        let [title, line] =
            rect.inset(3.0, ((rect.h - 32.0) / 4.0).max(0.0)).rows([Share(1.1), Share(1.0)], 0.0);
        let name = corner.label();
        let given_up = [&*tr!("{name}: given up"), corner.absence_label()];
        let kept = match status {
            Holds if is_lucky && corner == Assumption::Safety => {
                tr!("Safety in this run").to_owned()
            }
            Holds if is_lucky => tr!("Liveness in this run").to_owned(),
            Holds => tr!("{name} holds"),
            Violated => tr!("{name} fails"),
            Unknown if corner == Assumption::Asynchrony => tr!("Asynchrony assumed").to_owned(),
            Unknown => name.to_owned(),
        };
        let names: &[&str] = if corner.holds(picture.params) { &[&kept, name] } else { &given_up };
        scene.fit_text(title, names, TextStyle::new(text.font.size + 2.0).bold().middle());
        let (_, room) = line.split_left(if mark.is_some() { MARK_WIDTH } else { 0.0 });
        let drawn = scene.fit_text(room, &[&long, short], text.middle().color(color));
        if let Some(shape) = mark {
            let at = Point::new(drawn.x - MARK_WIDTH * 0.6, line.center().y);
            scene.mark(at, shape, 4.0, Style::stroke(color, 2.0));
        }
    }
}

/// Draws the empty box of an assumption, which the reader can click.
pub fn draw_box(
    params: &Params,
    assumption: Assumption,
    (rect, color): (Rect, Color),
    scene: &mut Scene,
) {
    let kept = assumption.holds(params);
    glyph::property(scene, rect, (kept, color));
    let (name, meaning) = (assumption.label(), assumption.short_meaning());
    let (label, symbol) = match kept {
        true => (tr!("{name}, {meaning}: kept"), "assumed"),
        false => (tr!("{name}, {meaning}: given up"), "dropped"),
    };
    scene.add_hit(Hit::new(TriangleTarget::Assumption(assumption), label, rect).symbol(symbol));
}

/// Describes briefly how the run has failed a corner's property, if it has.
pub fn failure(
    corner: Assumption,
    picture: &Picture<'_>,
    finding: &Finding,
) -> Option<&'static str> {
    let is_stalled = matches!(finding.progress, Progress::Stalled | Progress::NoMajority);
    let (status, _, text) = match corner {
        Assumption::Safety => safety(finding),
        Assumption::Liveness => liveness(picture, finding),
        _ => return None,
    };
    (status == Violated || corner == Assumption::Liveness && is_stalled).then_some(text)
}

fn safety(finding: &Finding) -> Status {
    match (&finding.safety, finding.value) {
        (Safety::Disagreement(_), _) => {
            (Violated, tr!("two decisions differ").to_owned(), tr!("they disagree"))
        }
        (Safety::DoubleChoice(_), _) => {
            (Violated, tr!("two values are chosen").to_owned(), tr!("both chosen"))
        }
        (Safety::Invalid(_), Some(value)) => {
            (Violated, tr!("no process proposed {value}"), tr!("invalid decision"))
        }
        _ => (Holds, tr!("no two decisions differ").to_owned(), tr!("no disagreement")),
    }
}

fn liveness(picture: &Picture<'_>, finding: &Finding) -> Status {
    let are_all_up = picture.record().down_at(picture.now()).is_empty();
    let (status, long, short) = match (finding.progress, finding.value) {
        (Progress::AllCrashed, _) => {
            (Unknown, tr!("every process has crashed"), tr!("all crashed"))
        }
        (Progress::Decided(_), _) if are_all_up => {
            (Holds, tr!("every process decided"), tr!("all decided"))
        }
        (Progress::Decided(_), _) => (Holds, tr!("every survivor decided"), tr!("all decided")),
        (Progress::Endless(_), _) => {
            (Violated, tr!("no process ever decides"), tr!("never decides"))
        }
        (Progress::Stalled | Progress::NoMajority, Some(_)) => {
            (Unknown, tr!("stalled before all decided"), tr!("stalled"))
        }
        (Progress::Stalled | Progress::NoMajority, None) => {
            (Unknown, tr!("stalled without a decision"), tr!("stalled"))
        }
        (_, Some(_)) => (Unknown, tr!("some have not decided yet"), tr!("some undecided")),
        (_, None) => (Unknown, tr!("no process has decided yet"), tr!("no decision yet")),
    };
    (status, long.to_owned(), short)
}

/// Describes the delays. Asynchrony is an assumption about the network, so it has no verdict.
fn asynchrony(picture: &Picture<'_>) -> Status {
    let params = picture.params;
    let is_synchronous = params.timing == Timing::Always || params.keeps_adversary;
    // The adversary adds half a latency.
    let bound = if params.keeps_adversary { params.latency * 3 / 2 } else { params.latency };
    if params.asynchrony {
        (Unknown, tr!("any message can be late").to_owned(), tr!("no delay limit"))
    } else if is_synchronous || picture.now() >= params.gst {
        (
            Unknown,
            tr!("delays are at most {time}", time = duration(bound.as_us())),
            tr!("limited delays"),
        )
    } else {
        (
            Unknown,
            tr!("delay limit starts at {time}", time = duration(params.gst.as_us())),
            tr!("limit starts later"),
        )
    }
}
