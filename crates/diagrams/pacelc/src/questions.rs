//! Draws the questions of the decision tree, its arrows and the letters of the name PACELC.

use super::requests::PARTITIONED;
use super::target::PacelcTarget;
use super::tree::Tree;
use diagram_kit::summary::{draw_label, draw_wordings};
use figure::panes::Label;
use i18n::{tr, translate};
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The first question.
pub const ROOT: Label = Label { id: "partition", text: tr!(const "Partition?") };
/// The answers to the first question.
pub const ANSWERS: [Label; 2] = [
    Label { id: "yes", text: tr!(const "Yes (P)") },
    Label { id: "else", text: tr!(const "Else (E)") },
];
/// The question of each branch.
pub const QUESTIONS: [Label; 2] = [
    Label { id: "p-question", text: tr!(const "Available or consistent?") },
    Label { id: "e-question", text: tr!(const "Fast or consistent?") },
];

/// The questions above the leaves.
pub struct Questions<'a> {
    /// The data of the whole picture.
    pub tree: &'a Tree<'a>,
    /// The area between the top of the picture and the leaves.
    pub area: Rect,
    /// The height of a question.
    pub height: f32,
    /// True in the summary, which has its letters in words, and may not mark the choice.
    pub is_summary: bool,
}

impl Questions<'_> {
    /// Draws the root, and below it the question of each pair of `leaves`.
    pub fn draw(&self, leaves: [Rect; 4], scene: &mut Scene) {
        let Self { area, height, .. } = *self;
        let y = area.y + 1.5 * height + (area.h - 2.0 * height) * 0.42;
        let reach = if scene.is_roomy() { 112.0 } else { 100.0 };
        let questions = [0, 2].map(|first| {
            let span = leaves[first].union(leaves[first + 1]);
            Rect::around(Point::new(span.center().x, y), (span.w * 0.47).min(reach), height / 2.0)
        });
        self.draw_root(questions, scene);
        for (index, leaf) in leaves.iter().enumerate() {
            let (question, tip) = (questions[index / 2], Point::new(leaf.center().x, leaf.y));
            let is_dark =
                self.is_summary && !scene.marks_choice || self.tree.leaf_runs.is_chosen(index);
            let side = question.nearest(Point { y, ..tip });
            // An arrow leaves the tip of its question if it has room, and otherwise the lower edge.
            if (side.x - tip.x).abs() >= 10.0 {
                draw_arrow(&[side, Point { y, ..tip }, tip], is_dark, scene);
            } else {
                let start = question.inset(height * 0.6, 0.0).nearest(tip);
                draw_arrow(&[start, Point { x: start.x, ..tip }], is_dark, scene);
            }
        }
        for (question, label) in questions.into_iter().zip(&QUESTIONS) {
            draw_question(question, label, scene);
        }
    }

    /// Draws the root, with an arrow to the top of each of its two `branches`.
    pub fn draw_root(&self, branches: [Rect; 2], scene: &mut Scene) {
        let (row, text) = (self.area.split_top(self.height).0, scene.typography().label);
        let root = row.centered((row.w * 0.18).max(104.0), row.h);
        draw_question(root, &ROOT, scene);
        for (branch, target) in branches.into_iter().enumerate() {
            let (is_left, label) = (branch == PARTITIONED, &ANSWERS[branch]);
            let corner = Point::new(target.center().x, row.center().y);
            draw_arrow(
                &[root.nearest(corner), corner, Point { y: target.y, ..corner }],
                true,
                scene,
            );
            let (mut wording, mut gap) = (translate(label.text), 6.0);
            if !self.is_summary {
                let size = text.font.size + 7.0;
                draw_letters(
                    Rect::around(corner, size / 2.0, size / 2.0),
                    if is_left { "P" } else { "E" },
                    true,
                    scene,
                );
                wording = if is_left { tr!("Yes") } else { tr!("Else") };
                gap += size / 2.0;
            }
            let (left, right) = row.split_left(corner.x - row.x);
            let (room, anchor) = match is_left {
                true => (left.split_left(left.w - gap).0, Anchor::End),
                false => (right.split_left(gap).1, Anchor::Start),
            };
            draw_wordings(scene, room, (label, &[wording]), text.anchor(anchor));
        }
    }
}

/// Draws letters of the name on a rectangle, so that they do not look like a replica. The letters
/// of the reader's class are dark.
pub fn draw_letters(area: Rect, letters: &str, is_dark: bool, scene: &mut Scene) {
    let (fill, ink) =
        if is_dark { (Color::Ink, Color::Surface) } else { (Color::Line, Color::Ink) };
    scene.rect(area, 4.0, Style::fill(fill));
    let style = TextStyle::new((area.h - 7.0).max(13.0)).middle().bold();
    scene.text_middle(area.center(), letters, style.color(ink));
}

fn draw_question(area: Rect, label: &Label, scene: &mut Scene) {
    draw_decision(area, &label.shown(scene), scene);
    let style = scene.typography().label.bold();
    draw_label(scene, area.inset(area.h * 0.28, 0.0), (label, &[]), style);
}

/// Draws an arrow through the points of `line`.
pub fn draw_arrow(line: &[Point], is_dark: bool, scene: &mut Scene) {
    let [ref first @ .., from, tip] = *line else { return };
    let shaft = first.iter().copied().chain([from, tip.toward(from, 6.0)]);
    let color = if is_dark { Color::Ink } else { Color::Line };
    scene.path().polyline(shaft).draw(Style::stroke(color, 1.5));
    scene.arrow_head(from, tip.toward(from, 1.0), 6.5, Style::fill(color));
}

/// Draws the shape of a decision: a diamond that is stretched to hold text.
pub fn draw_decision(area: Rect, label: &str, scene: &mut Scene) {
    let tip = area.h * 0.45;
    let (center, dx, dy) = (area.center(), area.w / 2.0, area.h / 2.0);
    let right = [(dx - tip, -dy), (dx, 0.0), (dx - tip, dy)];
    for style in [Style::fill(Color::Yellow).alpha(60), Style::stroke(Color::Ink, 1.25)] {
        let corners = [1.0, -1.0]
            .into_iter()
            .flat_map(|sign| right.map(|(x, y)| center.offset(sign * x, sign * y)));
        scene.path().polyline(corners).close().draw(style);
    }
    scene.add_hit(Hit::pointer_only(PacelcTarget::Question, label, area).symbol("question"));
}
