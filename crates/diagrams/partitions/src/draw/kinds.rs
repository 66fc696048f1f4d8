//! The summary: the five kinds of fault, each with its colour and its sign for a detector.

use super::cards::draw_link;
use crate::ground_truth::FaultKind;
use crate::target::DetectorTarget;
use diagram_kit::summary::{self, draw_box, draw_label, mark_this_run, this_run_size};
use figure::panes::Label;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Rect, Scene, Style};

/// The labels that an author can rename. Each kind has its name and then its sign, in the order of
/// [`FaultKind::ALL`].
pub const LABELS: &[Label] = &[
    Label { id: "healthy", text: tr!(const "Healthy") },
    Label { id: "healthy-sign", text: tr!(const "steady heartbeats") },
    Label { id: "degraded", text: tr!(const "Degraded") },
    Label { id: "degraded-sign", text: tr!(const "late or missing heartbeats") },
    Label { id: "flapping", text: tr!(const "Flapping") },
    Label { id: "flapping-sign", text: tr!(const "timeouts that come and go") },
    Label { id: "one-way", text: tr!(const "One-way (Asymmetric)") },
    Label { id: "one-way-sign", text: tr!(const "timeouts on one side only") },
    Label { id: "full", text: tr!(const "Full partition") },
    Label { id: "full-sign", text: tr!(const "timeouts on both sides") },
    HEADING,
];

const HEADING: Label = Label { id: "heading", text: tr!(const "What the two ends of a link see") };

/// The smallest width at which the kinds are side by side.
const COLUMNS_WIDTH_MIN: f32 = 620.0;
const COLORS: [Color; 5] = [Color::Green, Color::Yellow, Color::Orange, Color::Purple, Color::Red];
const RADIUS: f32 = 10.0;

/// Draws the summary into the present pane.
pub fn draw(current: FaultKind, scene: &mut Scene) {
    let (area, text, mark) = (summary::area(scene), scene.typography(), this_run_size(scene));
    let is_wide = area.w >= COLUMNS_WIDTH_MIN;
    let area = area.centered(area.w, if is_wide { area.h.min(290.0) } else { area.h });
    let heading = if HEADING.is_hidden(scene) { 0.0 } else { text.label.font.line_height() };
    let [heading, cards] = area.rows([Fixed(heading), Share(1.0)], 5.0);
    draw_label(scene, heading, (&HEADING, &[]), text.label);
    let (count, name_style) = (FaultKind::ALL.len(), text.label.bold());
    for (index, (kind, labels)) in FaultKind::ALL.into_iter().zip(LABELS.chunks(2)).enumerate() {
        let card =
            if is_wide { cards.column(index, count, 8.0) } else { cards.row(index, count, 4.0) };
        let (inner, line) = (card.inset(4.0, if is_wide { 8.0 } else { 2.0 }), Fixed(mark.1));
        let [name, link, sign, run] = if is_wide {
            inner.rows([Share(1.0), Share(1.3), Share(1.4), line], 4.0)
        } else if labels[1].is_hidden(scene) {
            inner.columns([Share(1.0), Share(1.0), Fixed(0.0), Fixed(0.0)], 0.0)
        } else {
            let [name, middle, sign] = inner.columns([Share(1.0), Share(0.95), Share(1.15)], 4.0);
            let [link, run] =
                middle.rows([Share(1.0), Fixed(if kind == current { mark.1 } else { 0.0 })], 0.0);
            [name, link, sign, run]
        };
        draw_box(scene, card, COLORS[index]);
        draw_label(scene, name, (&labels[0], &[]), name_style);
        draw_pair(kind, link.centered(link.w.min(120.0), 2.0 * RADIUS), scene);
        draw_label(scene, sign, (&labels[1], &[]), text.label);
        if kind == current {
            mark_this_run(scene, run.center());
        }
        scene.add_hit(Hit::pointer_only(DetectorTarget::Fault(kind.id()), kind.meaning(), card));
    }
}

/// Draws two nodes, and the two directions of their link.
fn draw_pair(kind: FaultKind, area: Rect, scene: &mut Scene) {
    let [left, link, right] = area.columns([Fixed(area.h), Share(1.0), Fixed(area.h)], 3.0);
    for node in [left, right] {
        scene.circle(node.center(), RADIUS, Style::stroke(Color::Ink, 1.5).filled(Color::Surface));
    }
    draw_link(kind, true, link.centered(link.w, 10.0), scene);
}
