//! The summary: a table of each service's vector, with their meet and the run's outcome.

use super::draw::Preservation;
use super::lanes::Lanes;
use super::lattice::{
    Axis, LINEARIZABLE, READ_ATOMIC, SEQUENTIAL, SERIALIZABLE, SNAPSHOT, TRANSACTION, Vector,
};
use super::result;
use super::target::ChainTarget;
use diagram_kit::summary::{self, describe_this_run, draw_label, draw_wordings, this_run_size};
use figure::panes::Label;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Color, Hit, Rect, Scene, Style};

/// The labels that an author can rename. The first ones name the rows, in the order of [`Axis::ALL`].
pub const LABELS: &[Label] = &[
    Label { id: "scope", text: tr!(const "Scope") },
    Label { id: "order", text: tr!(const "Order") },
    Label { id: "visibility", text: tr!(const "Visibility") },
    Label { id: "recency", text: tr!(const "Recency") },
    Label { id: "idempotence", text: tr!(const "Idempotence") },
    Label { id: "authentication", text: tr!(const "Authentication") },
    Label { id: "availability", text: tr!(const "Availability") },
    SERVICES[0],
    SERVICES[1],
    SERVICES[2],
    MEET,
    RULE,
];

const SERVICES: [Label; 3] = [
    Label { id: "first-service", text: tr!(const "Store") },
    Label { id: "second-service", text: tr!(const "Cache") },
    Label { id: "third-service", text: tr!(const "Gateway") },
];
const MEET: Label = Label { id: "meet", text: tr!(const "Weakest") };
const RULE: Label = Label {
    id: "meet-rule",
    text: tr!(const "The chain is no stronger than its weakest service. It can be weaker: staleness adds up."),
};

/// The smallest width of a column. The services that have no column of their own share the last one.
const COLUMN_WIDTH_MIN: f32 = 56.0;

/// Draws the summary into the present pane.
pub fn draw(picture: &Lanes<'_>, scene: &mut Scene) {
    let (area, text, whole) =
        (summary::area(scene), scene.typography(), &picture.canvas.composed[0]);
    let (line, mark_height) = (text.label.font.line_height(), this_run_size(scene).1);
    let spans = [Share(1.0), Fixed(line), Fixed(2.0 * line), Fixed(mark_height)];
    let [table, key, rule, run] = area.rows(spans, 2.0);
    let colors = [
        (Color::Green, tr!("state of a guarantee" => "kept")),
        (Color::Yellow, tr!("state of a guarantee" => "weakened")),
        (Color::Red, tr!("state of a guarantee" => "lost")),
    ];
    let table = if RULE.is_hidden(scene) {
        area
    } else {
        summary::draw_key(scene, key, &colors);
        table
    };
    let (names, grid) = table.split_left(7.3 * text.label.font.size);
    let columns = services(picture, (grid.w / COLUMN_WIDTH_MIN) as usize - 1);
    let has_row = |it: &Axis| whole.offers(*it) && !LABELS[*it as usize].is_hidden(scene);
    let axes: Vec<_> = Axis::ALL.into_iter().filter(has_row).collect();
    let row = |area: Rect, index| area.row(index, axes.len() + 1, table.h * 0.012);
    let column = |index| grid.column(index, columns.len() + 1, grid.w * 0.012);
    for (index, &axis) in axes.iter().enumerate() {
        let style = text.label.anchor(Anchor::Start);
        draw_wordings(
            scene,
            row(names, index + 1),
            (&LABELS[axis as usize], &[axis.title()]),
            style,
        );
        let target = ChainTarget::Row(axis as u8);
        scene.add_hit(Hit::pointer_only(target, axis.title(), row(table, index + 1)));
    }
    let meet = (MEET.shown(scene), whole.upper_bound);
    for (index, (name, vector)) in columns.iter().chain([&meet]).enumerate() {
        let (heading, is_meet) = (row(column(index), 0), index == columns.len());
        match if is_meet { Some(&MEET) } else { SERVICES.get(index) } {
            Some(label) => draw_wordings(scene, heading, (label, &[name]), text.label.bold()),
            None => scene.fit_text(heading, &[name], text.label.bold()),
        };
        for (number, &axis) in (1..).zip(&axes) {
            let state = Preservation::of(whole.offered[axis], vector[axis], axis);
            draw_cell(row(column(index), number), (axis, vector[axis]), state, is_meet, scene);
        }
    }
    draw_label(scene, rule, (&RULE, &[]), text.label);
    draw_outcome(picture, run, scene);
}

/// Returns the name and the vector of at most `count_max` columns, starting with the stores.
fn services(picture: &Lanes<'_>, count_max: usize) -> Vec<(String, Vector)> {
    let graph = picture.canvas.graph;
    let column = |index: usize| (graph.box_label(index as u8, 1), graph.standalone[index].1);
    let mut columns: Vec<_> = (0..graph.standalone.len()).rev().map(column).collect();
    if columns.len() > count_max {
        let rest = columns.split_off(count_max.saturating_sub(1));
        let meet = rest.iter().fold(Vector::TOP, |meet, (_, vector)| meet.meet(*vector));
        columns.push((tr!("{count} more", count = rest.len()), meet));
    }
    columns
}

fn draw_cell(
    cell: Rect,
    (axis, value): (Axis, u32),
    state: Preservation,
    is_meet: bool,
    scene: &mut Scene,
) {
    let color = match state {
        Preservation::Preserved => Color::Green,
        Preservation::Degraded => Color::Yellow,
        Preservation::Lost => Color::Red,
    };
    scene.rect(cell, 5.0, Style::fill(color).alpha(if color == Color::Yellow { 90 } else { 36 }));
    scene.rect(cell, 5.0, Style::stroke(color, 1.0));
    let short = match (axis, value) {
        (Axis::Scope, TRANSACTION) => tr!("short for transaction" => "txn"),
        (Axis::Order, LINEARIZABLE) => tr!("short for linearizable" => "1 copy"),
        (Axis::Order, SEQUENTIAL) => tr!("short for sequential" => "SC"),
        (Axis::Visibility, SERIALIZABLE) => tr!("short for serializable" => "SER"),
        (Axis::Visibility, SNAPSHOT) => tr!("short for snapshot isolation" => "SI"),
        (Axis::Visibility, READ_ATOMIC) => tr!("short for read atomic" => "RA"),
        (Axis::Visibility | Axis::Recency, 0) => tr!("level of a guarantee" => "none"),
        _ => "",
    };
    let style = scene.typography().label;
    scene.fit_text(
        cell.inset(2.0, 0.0),
        &[&axis.text(value), short],
        if is_meet { style.bold() } else { style },
    );
}

/// Draws the worst that the clients have observed so far.
fn draw_outcome(picture: &Lanes<'_>, area: Rect, scene: &mut Scene) {
    let whole = &picture.canvas.composed[0];
    let shortfall = |axis| result::shortfall(picture.diagram, whole, picture.report, axis);
    match [Axis::Recency].into_iter().chain(Axis::ALL).find_map(shortfall) {
        Some(shown) => describe_this_run(scene, area, &[&shown.text, &shown.brief]),
        None => describe_this_run(scene, area, &[&result::staleness_text(picture.report)]),
    }
}
