//! Draws the pane `summary`: the two levels of questions above four plain leaves.

use super::leaf::{self, Card, LIMITS};
use super::questions::{ANSWERS, QUESTIONS, Questions, ROOT, draw_arrow, draw_letters};
use super::tree::Tree;
use super::{class, products, small_card};
use diagram_kit::summary::{self, draw_wordings};
use figure::panes::Label;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Point, Rect, Scene, Style};
use store_kit::cluster::draw_fault_note;

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[
    ROOT,
    ANSWERS[0],
    ANSWERS[1],
    QUESTIONS[0],
    QUESTIONS[1],
    leaf::ALL[0].title,
    leaf::ALL[1].title,
    leaf::ALL[2].title,
    leaf::ALL[3].title,
    leaf::ALL[0].examples,
    leaf::ALL[1].examples,
    leaf::ALL[2].examples,
    leaf::ALL[3].examples,
    LIMITS[0],
    LIMITS[1],
    LIMITS[2],
    LIMITS[3],
    LIMITS[4],
];

/// Draws the whole tree.
pub fn draw(tree: &Tree<'_>, cards: &[Card; 4], scene: &mut Scene) {
    let area = draw_fault_note(&tree.at.report, summary::area(scene), scene);
    let is_narrow = area.w < 520.0;
    // The leaves of steady traffic have two measurements with their qualifiers.
    let leaf_share = if tree.at.params.values.is_steady() { 1.1 } else { 1.0 };
    let footer = Fixed(if scene.marks_choice { 30.0 } else { 0.0 });
    let spans = [Share(if is_narrow { 0.66 } else { 0.95 }), Share(leaf_share), footer];
    let [top, row, footer] = area.rows(spans, 0.0);
    let gap = if is_narrow { 3.0 } else { 10.0 };
    let leaves = [0, 1, 2, 3].map(|it| row.column(it / 2, 2, gap * 2.5).column(it % 2, 2, gap));
    let height = (top.h * 0.33).clamp(33.0, 50.0);
    Questions { tree, area: top, height, is_summary: true }.draw(leaves, scene);
    for (index, card) in cards.iter().enumerate() {
        draw_leaf(tree, (index, card), leaves[index], scene);
        // The two chosen leaves lead to the name of their class.
        if card.is_chosen() && scene.marks_choice {
            let name = Rect::around(footer.center().offset(0.0, 4.0), 30.0, 11.0);
            let corner = Point::new(leaves[index].center().x, name.center().y);
            draw_arrow(
                &[Point { y: row.bottom(), ..corner }, corner, name.nearest(corner)],
                true,
                scene,
            );
            if card.leaf.partitioned {
                draw_letters(name, class::name(card.class), true, scene);
            }
        }
    }
}

/// Draws a plain leaf: the choice, its outcome in this run, and products that make it.
fn draw_leaf(tree: &Tree<'_>, (index, card): (usize, &Card), area: Rect, scene: &mut Scene) {
    let (settings, text) = (&tree.at.params.values, scene.typography());
    let color = if card.leaf.consistent { Color::Blue } else { Color::Green };
    scene.rect(area, 8.0, Style::fill(color).alpha(30));
    scene.rect(area, 8.0, Style::stroke(color, 1.5));
    card.add_hits(area, "", settings, scene);
    let is_narrow = area.w < 150.0;
    let names = products::HEIGHT * if area.w < 185.0 { 2.0 } else { 1.5 };
    let names = if card.leaf.examples.is_hidden(scene) { 0.0 } else { names };
    let share = if settings.is_steady() { 1.9 } else { 1.1 };
    let spans = [Share(1.0), Share(share), Fixed(names + 2.0)];
    let [title, result, names] = area.inset(1.5, 3.0).rows(spans, 1.0);
    let heading = if is_narrow { text.label.bold() } else { text.outcome };
    let [long, short] = card.titles(true, settings);
    draw_wordings(scene, title, (card.label(settings), &[&long, &short]), heading);
    let result = result.inset(if is_narrow { 1.5 } else { 8.0 }, 0.0);
    scene.rect(result, 6.0, Style::fill(Color::Surface));
    small_card::draw_outcome(tree, (index, card), result, heading, scene);
    products::draw(card, names, false, settings, scene);
    if card.is_chosen() {
        summary::outline_choice(scene, area, 8.0);
    }
}
