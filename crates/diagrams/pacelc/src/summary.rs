//! Draws the pane `summary`: the two levels of questions, and plain leaves unless it is a band above
//! the four leaf panes.

use super::annotations::duration;
use super::leaf::{self, Card};
use super::meter::Quantity;
use super::moment::Moment;
use super::products;
use super::requests::PARTITIONED;
use super::target::PacelcTarget;
use super::tree::Tree;
use diagram_kit::summary::{draw_label, draw_wordings, mark_this_run, this_run_size};
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::draw_fault_note;

const ROOT: Label = Label { id: "partition", text: tr!(const "Partition?") };
const ANSWERS: [Label; 2] = [
    Label { id: "yes", text: tr!(const "Yes (P)") },
    Label { id: "else", text: tr!(const "Else (E)") },
];
const QUESTIONS: [Label; 2] = [
    Label { id: "p-question", text: tr!(const "Available or consistent?") },
    Label { id: "e-question", text: tr!(const "Fast or consistent?") },
];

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
];

/// The result of a leaf that has none yet.
const NO_RESULT: &str = "\u{2013}";

/// The largest size of the whole tree.
const SIZE_MAX: (f32, f32) = (860.0, 420.0);

/// Draws the questions, with arrows to the leaf panes below them.
pub fn draw_band(tree: &Tree<'_>, scene: &mut Scene) {
    let leaves = leaf::ALL.each_ref().map(|it| scene.pane(it.id).unwrap_or_default());
    let height = (scene.bounds().h * 0.34).min(30.0);
    draw_questions(tree, leaves, (scene.bounds().y + 1.0, height), scene);
}

/// Draws the whole tree.
pub fn draw_whole(tree: &Tree<'_>, cards: &[Card; 4], scene: &mut Scene) {
    let pane = scene.bounds();
    let area = pane.centered(pane.w.min(SIZE_MAX.0), pane.h.min(SIZE_MAX.1)).inset(1.0, 1.0);
    let area = draw_fault_note(&tree.at.report, area, scene);
    let overhang = this_run_size(scene).1 / 2.0;
    let is_narrow = area.w < 520.0;
    // The leaves of steady traffic have two measurements with their qualifiers.
    let leaf_share = if tree.at.params.values.is_steady() { 1.1 } else { 1.0 };
    let spans = [Share(if is_narrow { 0.66 } else { 0.95 }), Share(leaf_share), Fixed(overhang)];
    let [top, row, _] = area.rows(spans, 0.0);
    let gap = if is_narrow { 3.0 } else { 10.0 };
    let leaves = [0, 1, 2, 3].map(|it| row.column(it / 2, 2, gap * 2.5).column(it % 2, 2, gap));
    draw_questions(tree, leaves, (top.y, (top.h * 0.33).clamp(33.0, 50.0)), scene);
    for (index, card) in cards.iter().enumerate() {
        draw_leaf(tree, (index, card), leaves[index], scene);
    }
}

/// Draws the root at the height `top`, and below it the question of each pair of `leaves`.
fn draw_questions(
    tree: &Tree<'_>,
    leaves: [Rect; 4],
    (top, height): (f32, f32),
    scene: &mut Scene,
) {
    let (text, whole) = (scene.typography().label, leaves[0].union(leaves[3]));
    let center = Point::new(whole.center().x, top + height / 2.0);
    let root = Rect::around(center, (whole.w * 0.11).max(56.0), height / 2.0);
    draw_question(root, true, &ROOT, scene);
    for (branch, pair) in leaves.chunks(2).enumerate() {
        let (span, bottom) = (pair[0].union(pair[1]), pair[0].y + 1.0);
        let y = top + height + (bottom - top - 2.0 * height) * 0.42 + height / 2.0;
        // An arrow leaves the tip of its question if it has room, and otherwise the lower edge. Such a
        // question moves inwards, which leaves room for an invitation above the outer leaf.
        let (has_elbows, is_left) = (span.w >= 400.0, branch == PARTITIONED);
        let half = if has_elbows { span.w * 0.25 - 12.0 } else { (span.w * 0.47).min(100.0) };
        let shift = if has_elbows || span.w < 330.0 { 0.0 } else { 22.0 };
        let x = span.center().x + if is_left { shift } else { -shift };
        let question = Rect::around(Point::new(x, y), half, height / 2.0);
        let is_current = tree.leaf_runs.takes(branch, tree.at.report.now);
        draw_question(question, is_current, &QUESTIONS[branch], scene);
        let start = Point::new(if is_left { root.x } else { root.right() }, center.y);
        draw_arrow(&[start, Point::new(x, center.y), Point::new(x, question.y)], scene);
        let (left, right) = Rect { y: top, h: height, ..span }.split_left(x - span.x);
        let room = if is_left { left } else { right }.inset(6.0, 0.0);
        let style = if is_left { text.end() } else { text.anchor(scene::Anchor::Start) };
        draw_label(scene, room, (&ANSWERS[branch], &[]), style);
        for (leaf, side) in pair.iter().zip([question.x, question.right()]) {
            let tip = Point::new(leaf.center().x, bottom);
            match has_elbows {
                true => draw_arrow(&[Point::new(side, y), Point { y, ..tip }, tip], scene),
                false => {
                    let reach = half - height * 0.6;
                    let x = tip.x.max(x - reach).min(x + reach);
                    draw_arrow(&[Point::new(x, question.bottom()), Point { x, ..tip }], scene);
                }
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
    let (is_narrow, overhang) = (area.w < 150.0, this_run_size(scene).1 / 2.0);
    let chips = products::HEIGHT * if area.w < 185.0 { 2.0 } else { 1.5 };
    let share = if settings.is_steady() { 1.9 } else { 1.1 };
    let spans = [Share(1.0), Share(share), Fixed(chips + 2.0), Fixed(overhang - 2.0)];
    let [title, result, chips, _] = area.inset(1.5, 3.0).rows(spans, 1.0);
    let heading = if is_narrow { text.label.bold() } else { text.outcome };
    let [long, short] = card.titles(true, settings);
    draw_wordings(scene, title, (&card.leaf.title, &[&long, &short]), heading);
    let result = result.inset(if is_narrow { 1.5 } else { 8.0 }, 0.0);
    scene.rect(result, 6.0, Style::fill(Color::Surface));
    if !settings.is_steady() {
        let moment = Moment::new(tree.leaf_runs, index, tree.at.report.now);
        if let Some(exchange) = moment.read().or(moment.begun().last().copied()) {
            let ClientBox { activity: [long, _], color } = moment.outcome(&exchange.request);
            let took = duration(&exchange.request, index / 2, moment.time);
            draw_result(result, (&long, took.as_deref().as_slice()), heading.color(color), scene);
        } else {
            draw_result(result, (NO_RESULT, &[]), heading, scene);
        }
    } else if card.tally.requests > 0 && !card.hides_meters {
        draw_measurements(card, result, heading, scene);
    } else {
        draw_result(result, (NO_RESULT, &[]), heading, scene);
    }
    products::draw(card, chips, true, settings, scene);
    if card.is_chosen() {
        mark_this_run(scene, Point::new(area.center().x, area.bottom()));
    }
}

/// Writes the price of a choice as its card does, and the other measurement unless that is zero.
fn draw_measurements(card: &Card, area: Rect, style: TextStyle, scene: &mut Scene) {
    let (tally, [price, other]) = (card.tally, card.quantities(Time::ZERO));
    let is_harm = |quantity| match quantity {
        Quantity::Failed => tally.failed > 0,
        Quantity::Latency(_) => tally.median_fails,
        Quantity::Stale => tally.stale > 0,
    };
    let color = if is_harm(price) { Color::Red } else { Color::Ink };
    if !is_harm(other) {
        let (number, units) = price.texts(tally);
        let units = units.each_ref().map(String::as_str);
        return draw_result(area, (&number, &units), style.color(color), scene);
    }
    let text = scene.typography().label;
    for (row, quantity, style) in [(0, price, text.bold().color(color)), (1, other, text)] {
        let (number, [_, units @ ..]) = quantity.texts(tally);
        let wordings = units.map(|unit| tr!("number and unit" => "{number} {unit}"));
        scene.fit_text(area.row(row, 2, 0.0), &wordings.each_ref().map(String::as_str), style);
    }
}

/// Writes a result, and below it a detail in the first of its wordings that fits.
fn draw_result(area: Rect, (main, detail): (&str, &[&str]), style: TextStyle, scene: &mut Scene) {
    let (text, line) = (scene.typography().label, 1.35 * style.font.size);
    let Some(longest) = detail.first() else {
        scene.fit_text(area.centered(area.w, area.h.min(2.0 * line)), &[main], style);
        return;
    };
    let lines = if text_width(longest, text.font) > area.w { 3.0 } else { 2.0 };
    let room = area.centered(area.w, area.h.min(lines * line));
    let (first, second) = room.split_top(line.min(room.h / 2.0));
    scene.fit_text(first, &[main], style);
    scene.fit_text(second.inset(-1.0, 0.0), detail, text);
}

/// Draws a decision with its question.
fn draw_question(area: Rect, is_current: bool, label: &Label, scene: &mut Scene) {
    draw_decision(area, is_current, &label.shown(scene), scene);
    let style = scene.typography().label.bold();
    draw_label(scene, area.inset(area.h * 0.28, 0.0), (label, &[]), style);
}

fn draw_arrow(line: &[Point], scene: &mut Scene) {
    let [ref first @ .., from, tip] = *line else { return };
    let shaft = first.iter().copied().chain([from, tip.toward(from, 6.0)]);
    scene.path().polyline(shaft).draw(Style::stroke(Color::Muted, 1.5));
    scene.arrow_head(from, tip.toward(from, 1.0), 6.5, Style::fill(Color::Muted));
}

/// Draws the shape of a decision: a diamond that is stretched to hold text. It is pale unless
/// requests pass through it.
pub fn draw_decision(area: Rect, is_current: bool, label: &str, scene: &mut Scene) {
    let (tip, alpha) = (area.h * 0.45, if is_current { 70 } else { 30 });
    let (center, dx, dy) = (area.center(), area.w / 2.0, area.h / 2.0);
    let right = [(dx - tip, -dy), (dx, 0.0), (dx - tip, dy)];
    for style in [Style::fill(Color::Yellow).alpha(alpha), Style::stroke(Color::Ink, 1.25)] {
        let corners = [1.0, -1.0]
            .into_iter()
            .flat_map(|sign| right.map(|(x, y)| center.offset(sign * x, sign * y)));
        scene.path().polyline(corners).close().draw(style);
    }
    scene.add_hit(Hit::pointer_only(PacelcTarget::Question, label, area).symbol("question"));
}
