//! The summary: three coloured corners, three edges that each give up the opposite corner, and the
//! impossible middle.

use super::{EDGE, Picture, glyph};
use crate::claim::{Assumption, Witness};
use crate::corners::{CORNERS, KeptCorners};
use crate::finding::{Finding, Progress, Safety};
use crate::params::GivenUp;
use crate::target::TriangleTarget;
use diagram_kit::summary::{draw_label, draw_wordings, mark_this_run, this_run_size};
use figure::panes::Label;
use i18n::tr;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Shape, Style};

/// The labels of one corner, and of the edge that gives it up.
struct Corner {
    color: Color,
    name: Label,
    meaning: Label,
    edge: Label,
    price: Label,
}

/// The top, left and right corners.
const TEXTS: [Corner; 3] = [
    Corner {
        color: Color::Blue,
        name: Label { id: "safety", text: tr!(const "Safety") },
        meaning: Label { id: "safety-note", text: tr!(const "valid agreement") },
        edge: Label { id: "no-safety", text: tr!(const "No safety") },
        price: Label { id: "no-safety-note", text: tr!(const "may disagree") },
    },
    Corner {
        color: Color::Green,
        name: Label { id: "liveness", text: tr!(const "Liveness") },
        meaning: Label { id: "liveness-note", text: tr!(const "termination") },
        edge: Label { id: "no-liveness", text: tr!(const "No liveness") },
        price: Label { id: "no-liveness-note", text: tr!(const "may never decide") },
    },
    Corner {
        color: Color::Red,
        name: Label { id: "asynchrony", text: tr!(const "Asynchrony") },
        meaning: Label { id: "asynchrony-note", text: tr!(const "no delay limit") },
        edge: Label { id: "no-asynchrony", text: tr!(const "No asynchrony") },
        price: Label { id: "no-asynchrony-note", text: tr!(const "needs timeouts") },
    },
];
/// The price of safety for a protocol that keeps agreement, and gives up validity.
const NO_VALIDITY: Label = Label { text: tr!(const "not valid"), ..TEXTS[0].price };
const MIDDLE: Label = Label { id: "impossible", text: tr!(const "all three: impossible") };
const CONDITIONS: Label =
    Label { id: "impossible-note", text: tr!(const "if deterministic and crash-tolerant") };

/// The labels that an author can rename.
pub const LABELS: &[Label] = &{
    let mut labels = [MIDDLE; 4 * TEXTS.len() + 2];
    let mut index = 0;
    while index < TEXTS.len() {
        let Corner { name, meaning, edge, price, .. } = TEXTS[index];
        (labels[4 * index], labels[4 * index + 1]) = (name, meaning);
        (labels[4 * index + 2], labels[4 * index + 3]) = (edge, price);
        index += 1;
    }
    labels[4 * index + 1] = CONDITIONS;
    labels
};

/// The largest size of the drawing.
const SIZE_MAX: (f32, f32) = (640.0, 430.0);
/// The share of a slope, from the top, at which its label ends.
const LABEL_SHARE: f32 = 0.3;

struct Summary<'a> {
    picture: &'a Picture<'a>,
    area: Rect,
    /// The boxes of the corners.
    boxes: [Rect; 3],
    /// The property that the protocol of the run gives up.
    given_up: GivenUp,
    /// True if the run happens to have all three corners, which its protocol does not guarantee.
    is_lucky: bool,
    /// The height of a line of ordinary text.
    line: f32,
}

/// Draws the triangle into the present pane.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene) {
    let (text, area) =
        (scene.typography(), scene.bounds().inset(2.0, 2.0).centered(SIZE_MAX.0, SIZE_MAX.1));
    let line = text.label.font.line_height();
    let (w, h) = ((area.w * 0.27).max(108.0), text.heading.font.line_height() + line + 8.0);
    let bottom = area.bottom() - h.max(h / 2.0 + 2.0 * line + 3.0);
    let boxes = [
        Rect::new(area.center().x - w / 2.0, area.y, w, h),
        Rect::new(area.x, bottom, w, h),
        Rect::new(area.right() - w, bottom, w, h),
    ];
    // A protocol that tries to keep everything is one that may never decide.
    let given_up = match GivenUp::of(picture.params) {
        GivenUp::Nothing => GivenUp::Liveness,
        given_up => given_up,
    };
    let finding = Finding::of(&picture.report());
    let is_lucky = finding.is_lucky(picture.params);
    let summary = Summary { picture, area, boxes, given_up, is_lucky, line };
    (0..CORNERS.len()).for_each(|corner| summary.draw_edge(scene, corner));
    summary.draw_middle(scene);
    (0..CORNERS.len()).for_each(|corner| summary.draw_corner(scene, corner, &finding));
}

impl Summary<'_> {
    /// Returns the ends of the edge opposite a corner.
    fn edge(&self, corner: usize) -> (Point, Point) {
        let [top, left, right] = self.boxes;
        let apex = Point::new(top.center().x, top.bottom());
        let foot = |rect: Rect, share: f32| Point::new(rect.x + rect.w * share, rect.y);
        match CORNERS[corner] {
            Assumption::Safety => {
                (Point::new(left.right(), left.center().y), Point::new(right.x, left.center().y))
            }
            Assumption::Liveness => (apex.offset(8.0, 0.0), foot(right, 0.7)),
            _ => (apex.offset(-8.0, 0.0), foot(left, 0.3)),
        }
    }

    /// Draws the edge opposite a corner, with the price of giving that corner up.
    fn draw_edge(&self, scene: &mut Scene, corner: usize) {
        let ((from, to), text, line) = (self.edge(corner), scene.typography(), self.line);
        scene.line(from, to, EDGE);
        let (at, top) = (from.lerp(to, LABEL_SHARE), from.lerp(to, LABEL_SHARE).y - 2.0 * line);
        let top = top.max(from.y + 2.0);
        let (room, anchor, given_up) = match CORNERS[corner] {
            Assumption::Safety => {
                let room = Rect::new(from.x, from.y + 3.0, to.x - from.x, 2.0 * line);
                (room.inset(2.0, 0.0), Anchor::Middle, GivenUp::Safety)
            }
            Assumption::Liveness => {
                let room = Rect::new(at.x + 5.0, top, self.area.right() - at.x - 5.0, 2.0 * line);
                (room, Anchor::Start, GivenUp::Liveness)
            }
            _ => {
                let room = Rect::new(self.area.x, top, at.x - 5.0 - self.area.x, 2.0 * line);
                (room, Anchor::End, GivenUp::Asynchrony)
            }
        };
        let ((name, note), texts) = (room.split_top(line), &TEXTS[corner]);
        let rect = draw_label(scene, name, (&texts.edge, &[]), text.label.bold().anchor(anchor));
        let price = match (given_up, Witness::of(self.picture.params)) {
            (GivenUp::Safety, Witness::AlwaysZero) => &NO_VALIDITY,
            _ => &texts.price,
        };
        let rect = rect.union(draw_label(scene, note, (price, &[]), text.label.anchor(anchor)));
        let position = KeptCorners::without(corner);
        let hit = Hit::new(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.along(from, to).symbol("edge"));
        if given_up == self.given_up && !self.is_lucky {
            mark_this_run(scene, from.lerp(to, 0.5).offset(0.0, self.mark_shift(scene, corner)));
        }
    }

    /// Returns the distance by which "this run" moves down from an edge's middle, away from its label.
    fn mark_shift(&self, scene: &Scene, corner: usize) -> f32 {
        let is_base = CORNERS[corner] == Assumption::Safety;
        if is_base { 2.0 - this_run_size(scene).1 / 2.0 } else { 0.0 }
    }

    /// Draws the verdict on keeping all three corners, which two other assumptions decide.
    fn draw_middle(&self, scene: &mut Scene) {
        let ([top, left, _], text, line) = (self.boxes, scene.typography(), self.line);
        let (verdict, conditions, shape, color) = match self.given_up {
            GivenUp::Determinism | GivenUp::Crash if self.picture.report().voids_guarantees() => {
                (tr!("No guarantee"), tr!("with these faults"), Shape::Cross, Color::Ink)
            }
            GivenUp::Determinism => (tr!("possible"), tr!("with coins"), Shape::Check, Color::Ink),
            GivenUp::Crash => (tr!("possible"), tr!("without crashes"), Shape::Check, Color::Ink),
            _ => (
                tr!("impossible"),
                tr!("if deterministic and crash-tolerant"),
                Shape::Cross,
                Color::Red,
            ),
        };
        let is_possible = matches!(self.given_up, GivenUp::Determinism | GivenUp::Crash);
        let has_conditions = is_possible || scene.panes.len() == 1;
        let at = Point::new(top.center().x, top.bottom() + (left.y - top.bottom()) * 0.5);
        let size = (self.area.h / 28.0).clamp(8.0, 13.0);
        scene.mark(at, shape, size, Style::stroke(color, 3.0));
        let room =
            Rect::around(at.offset(0.0, size + 5.0 + line / 2.0), self.area.w * 0.18, line / 2.0);
        let style = text.label.bold().middle().color(color);
        let rect = match is_possible {
            true => scene.fit_text(room, &[verdict], style),
            false if self.is_lucky => scene.fit_text(room, &[tr!("Not in every run")], style),
            false => draw_label(scene, room, (&MIDDLE, &[verdict]), style),
        };
        let room = Rect { y: room.bottom(), h: 2.0 * line, ..room.inset(-self.area.w * 0.04, 0.0) };
        if is_possible {
            scene.fit_text(room.split_top(line).0, &[conditions], text.note.middle());
            let height = this_run_size(scene).1;
            mark_this_run(scene, Point::new(at.x, room.y + line + 2.0 + height / 2.0));
        } else if self.is_lucky {
            mark_this_run(scene, Point::new(at.x, room.y + 2.0 + this_run_size(scene).1 / 2.0));
        } else if has_conditions {
            draw_wordings(scene, room, (&CONDITIONS, &[conditions]), text.note.middle());
        }
        let rect = rect.union(Rect::around(at, size, size));
        let is_chosen = Witness::of(self.picture.params) == Witness::Impossible;
        let hit = match is_chosen || is_possible {
            true => Hit::pointer_only(TriangleTarget::Claim, verdict, rect),
            false => Hit::new(
                TriangleTarget::Position(KeptCorners::ALL.0),
                KeptCorners::ALL.label(),
                rect,
            ),
        };
        scene.add_hit(hit.symbol(if shape == Shape::Check { "possible" } else { "impossible" }));
    }

    /// Draws a corner. Beside the stage, it also says if the run has violated its property.
    fn draw_corner(&self, scene: &mut Scene, corner: usize, finding: &Finding) {
        let (rect, texts, text) = (self.boxes[corner], &TEXTS[corner], scene.typography());
        let (property, is_kept) = (CORNERS[corner], CORNERS[corner].holds(self.picture.params));
        glyph::property(scene, rect, (is_kept, texts.color));
        let (name, meaning) = (property.label(), property.short_meaning());
        let (label, symbol) = match is_kept {
            true => (tr!("{name}, {meaning}: kept"), "assumed"),
            false => (tr!("{name}, {meaning}: given up"), "dropped"),
        };
        scene.add_hit(Hit::new(TriangleTarget::Assumption(property), label, rect).symbol(symbol));
        if is_kept {
            scene.rect(rect, 7.0, Style::fill(texts.color).alpha(32));
        }
        let (name, note) = rect.inset(4.0, 4.0).split_top(text.heading.font.line_height());
        draw_label(scene, name, (&texts.name, &[]), text.heading);
        match failure(property, finding) {
            Some(failure) if scene.panes.len() > 1 => {
                scene.fit_text(note, &[failure], text.label.bold().middle().color(Color::Red))
            }
            _ => draw_label(scene, note, (&texts.meaning, &[]), text.label.middle()),
        };
    }
}

/// Describes briefly how the run has failed a corner's property, if it has.
fn failure(corner: Assumption, finding: &Finding) -> Option<&'static str> {
    match corner {
        Assumption::Safety => match (&finding.safety, finding.value) {
            (Safety::Disagreement(_), _) => Some(tr!("they disagree")),
            (Safety::DoubleChoice(_), _) => Some(tr!("both chosen")),
            (Safety::Invalid(_), Some(_)) => Some(tr!("not valid")),
            _ => None,
        },
        Assumption::Liveness => match finding.progress {
            Progress::Endless(_) => Some(tr!("never decides")),
            Progress::Stalled | Progress::NoMajority => Some(tr!("stalled")),
            _ => None,
        },
        _ => None,
    }
}
