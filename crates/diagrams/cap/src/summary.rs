//! The summary: a partition that nobody chooses, and below it the two choices with their outcomes.

use super::params::Mode;
use super::sides::{self, REFUSED, SIDES, SideOutcome};
use super::target::CapTarget;
use diagram_kit::cast;
use diagram_kit::parts::text::attributes;
use diagram_kit::summary::{self, CORNER_RADIUS, draw_box, draw_label, draw_name_and_note};
use figure::panes::Label;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, Typography};
use store_kit::cluster::{ClusterReport, draw_fault_note};

const PARTITION: Label = Label { id: "partition", text: tr!(const "A partition happens") };
const FORCED: Label = Label { id: "partition-note", text: tr!(const "It is not a choice.") };
/// The name of the consistent choice, its rule and its products.
const CP: [Label; 3] = [
    Label { id: "cp", text: tr!(const "Consistency (CP)") },
    Label { id: "cp-rule", text: tr!(const "Never stale, but a minority refuses") },
    Label { id: "cp-products", text: tr!(const "Spanner, etcd") },
];
const AP: [Label; 3] = [
    Label { id: "ap", text: tr!(const "Availability (AP)") },
    Label { id: "ap-rule", text: tr!(const "Live replicas answer, but may be stale") },
    Label { id: "ap-products", text: tr!(const "Dynamo, Cassandra at ONE") },
];

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[
    PARTITION, FORCED, CP[0], CP[1], CP[2], AP[0], AP[1], AP[2], SIDES[0], SIDES[1], SIDES[2],
    SIDES[3], SIDES[4], REFUSED[0], REFUSED[1],
];

/// The smallest width of a card in which the sides of the partition are next to each other.
const WIDE_CARD_MIN: f32 = 250.0;
/// The width of a rule in a narrow zone.
const RULE_WIDTH: f32 = 136.0;

/// Draws the summary into the present pane. `reports` has the runs of the CP and the AP
/// store, unless a run is too long.
pub fn draw(chosen: Mode, reports: [Option<ClusterReport<'_>>; 2], scene: &mut Scene) {
    let (area, text) = (summary::area(scene), scene.typography());
    let own = reports.iter().flatten().next();
    let area = own.map_or(area, |report| draw_fault_note(report, area, scene));
    let cause_height = (area.h * 0.16).max(text.heading.font.size + text.label.font.size + 15.0);
    let [top, _, zones] =
        area.rows([Fixed(cause_height), Fixed((area.h * 0.12).max(30.0)), Share(1.0)], 0.0);
    let cause = Rect::around(top.center(), (area.w * 0.22).clamp(150.0, 175.0), top.h / 2.0);
    draw_box(scene, cause, Color::Red);
    draw_name_and_note(scene, cause.inset(6.0, 2.0), &PARTITION, &FORCED);
    for (index, (mode, report)) in [Mode::Cp, Mode::Ap].into_iter().zip(reports).enumerate() {
        let zone = zones.column(index, 2, (area.w * 0.04).min(32.0));
        draw_branch(scene, Point::new(top.center().x, top.bottom()), zone);
        draw_zone(scene, zone, mode, report.as_ref());
        if mode == chosen {
            summary::outline_choice(scene, zone, CORNER_RADIUS);
        }
    }
}

/// Draws one branch of the fork, from `start` down to a zone.
fn draw_branch(scene: &mut Scene, start: Point, zone: Rect) {
    let (tip, y) = (Point::new(zone.center().x, zone.y - 1.0), start.y + (zone.y - start.y) * 0.4);
    let bend = Point::new(tip.x, y);
    let corners = [start, Point::new(start.x, y), bend, tip.offset(0.0, -6.0)];
    scene.path().polyline(corners).draw(Style::stroke(Color::Ink, 1.5));
    scene.arrow_head(bend, tip, 8.0, Style::fill(Color::Ink));
}

fn draw_zone(scene: &mut Scene, zone: Rect, mode: Mode, report: Option<&ClusterReport<'_>>) {
    let (color, [name, rule, products]) =
        if mode == Mode::Cp { (Color::Blue, CP) } else { (Color::Green, AP) };
    draw_box(scene, zone, color);
    let (text, padding) = (scene.typography(), (zone.w * 0.045).min(18.0));
    let (inner, line) =
        (zone.inset(padding, (zone.h * 0.04).min(14.0)), text.label.font.line_height());
    // A wide zone has more room than its texts need.
    let air =
        if inner.w >= WIDE_CARD_MIN { ((inner.h - 170.0) / 8.0).clamp(0.0, 14.0) } else { 0.0 };
    let rule_lines = if inner.w >= WIDE_CARD_MIN { 1.0 } else { 2.0 };
    let room = |label: Label, height| Fixed(if label.is_hidden(scene) { 0.0 } else { height });
    let [name_room, rule_room, card, products_room] = inner.rows(
        [
            Fixed(text.heading.font.line_height() + air),
            room(rule, rule_lines * line + air),
            Share(1.0),
            room(products, line + air),
        ],
        3.0,
    );
    let card = card.inset(0.0, air / 2.0);
    draw_label(scene, name_room, (&name, &[]), text.heading);
    // The built-in rule reads best in two lines of equal length.
    let is_balanced = inner.w < WIDE_CARD_MIN && rule.renamed(scene).is_none();
    let spare = if is_balanced { (inner.w - RULE_WIDTH).max(0.0) } else { 0.0 };
    draw_label(scene, rule_room.inset(spare / 2.0, 0.0), (&rule, &[]), text.label);
    let fewer: &[&str] = if mode == Mode::Ap { &[tr!("Cassandra at ONE")] } else { &[] };
    draw_label(scene, products_room, (&products, fewer), text.label);
    scene.rect(card, CORNER_RADIUS - 3.0, Style::fill(Color::Surface));
    let outcomes = report.map_or_default(|report| sides::outcomes(report, scene));
    draw_card(scene, card, &outcomes, text);
    let mut parts = vec![name.shown(scene)];
    parts.extend(
        outcomes.iter().map(|it| tr!("{label}: {value}", label = it.side, value = it.result)),
    );
    let label = attributes(&parts.iter().map(String::as_str).collect::<Vec<_>>());
    scene.add_hit(Hit::new(
        CapTarget::Choice(if mode == Mode::Cp { "cp" } else { "ap" }),
        label,
        zone,
    ));
}

/// Draws the outcomes on the sides of the partition, with the zigzag between them.
fn draw_card(scene: &mut Scene, card: Rect, outcomes: &[SideOutcome], text: Typography) {
    let (is_wide, count) = (card.w >= WIDE_CARD_MIN, outcomes.len());
    if count == 0 {
        scene.fit_text(card.inset(6.0, 2.0), &[tr!("This run is too long to compare.")], text.note);
    } else if count == 2 {
        let half = if is_wide { (0.0, card.h / 2.0 - 8.0) } else { (card.w / 2.0 - 8.0, 0.0) };
        let ends = (card.center().offset(-half.0, -half.1), card.center().offset(half.0, half.1));
        cast::zigzag(scene, ends, 1.0, &[]);
    }
    for (index, outcome) in outcomes.iter().enumerate() {
        let cell =
            if is_wide { card.column(index, count, 16.0) } else { card.row(index, count, 14.0) };
        let cell = cell.inset(3.0, 1.0);
        let line = text.heading.font.line_height();
        // A low cell and a thumbnail do without the detail.
        let rows = if cell.h >= 3.0 * line && !FORCED.is_hidden(scene) { 3 } else { 2 };
        let height = cell.h.min(rows as f32 * (line + 6.0));
        let room = Rect::around(cell.center(), cell.w / 2.0, height / 2.0);
        let lines = [
            ([&*outcome.side, ""], text.label),
            ([&outcome.result, &outcome.short_result], text.heading.color(outcome.color)),
            ([&outcome.detail, ""], text.note),
        ];
        for (row, (wordings, style)) in lines.into_iter().take(rows).enumerate() {
            scene.fit_text(room.row(row, rows, 0.0), &wordings, style);
        }
    }
}
