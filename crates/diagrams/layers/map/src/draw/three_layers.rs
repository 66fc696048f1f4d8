//! The summary: three bands, joined by "constrains" and "enables".

use super::COLOURS;
use crate::branch::Branch;
use crate::focus::Settings;
use crate::route::applies;
use crate::summary::title;
use diagram_kit::summary::{
    self, describe_this_run, draw_arrow, draw_box, draw_label, this_run_size,
};
use figure::panes::Label;
use i18n::tr;
use layers_shared::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Hit, Point, Rect, Scene};

/// The labels that an author can rename. Each band has its name, its examples, and the arrow below it.
pub const LABELS: &[Label] = &[
    Label { id: "limits", text: tr!(const "Limits (Laws)") },
    Label {
        id: "limit-examples",
        text: tr!(const "The speed of light always holds. FLP, CAP and PACELC depend on assumptions."),
    },
    Label { id: "constrains", text: tr!(const "constrains") },
    Label { id: "patterns", text: tr!(const "Design patterns (Strategies)") },
    Label { id: "pattern-examples", text: tr!(const "Timeouts, majorities, leases, CP or AP") },
    Label { id: "enables", text: tr!(const "enables") },
    Label { id: "protocols", text: tr!(const "Protocols (Implementation)") },
    Label { id: "protocol-examples", text: tr!(const "Raft, Paxos, vector clocks, CRDTs") },
];

/// The largest width of a band.
const WIDTH_MAX: f32 = 640.0;

/// Draws the summary into the present pane, and marks the `branch` that the picture is about.
pub fn draw(params: &Settings, branch: Option<&Branch>, scene: &mut Scene) {
    let (area, text) = (summary::area(scene), scene.typography());
    let area = area.centered(area.w.min(WIDTH_MAX), area.h);
    let rows = area.rows([86.0, 28.0, 72.0, 28.0, 72.0].map(Share), 0.0);
    let mark_height = this_run_size(scene).1;
    for (layer, labels) in LABELS.chunks(3).enumerate() {
        let band = rows[2 * layer];
        draw_box(scene, band, COLOURS[layer]);
        let heading = Fixed(text.heading.font.line_height());
        let [name, examples, run] =
            band.inset(8.0, band.h * 0.07).rows([heading, Share(1.0), Fixed(mark_height)], 1.0);
        let name = if labels[1].is_hidden(scene) { band } else { name };
        draw_label(scene, name, (&labels[0], &[]), text.heading);
        draw_label(scene, examples, (&labels[1], &[]), text.label);
        if let Some(node) = branch.map(|branch| branch[layer]) {
            let name = match applies(params, node) {
                true => title(node).to_owned(),
                false => tr!("{name} (does not apply)", name = title(node)),
            };
            describe_this_run(scene, run, &[&name]);
            scene.add_hit(Hit::pointer_only(LayersTarget::Node(node.id), name, run));
        }
        if let Some(label) = labels.get(2) {
            let gap = rows[2 * layer + 1];
            let [tail, tip] = [gap.y, gap.bottom()].map(|y| Point::new(gap.center().x, y));
            draw_arrow(scene, tail, tip);
            let room = Rect { x: tip.x + 10.0, w: gap.w / 2.0 - 10.0, ..gap };
            draw_label(scene, room, (label, &[]), text.label.anchor(Anchor::Start));
        }
    }
}
