//! The panes, the outlines of the quorums, and the legend.

use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::panes::SUMMARY;
use figure::{LegendSymbol, Pane};
use i18n::tr;
use scene::{Color, Rect, Scene, Style};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    Pane::new("stage", tr!(const "Quorums"), (290.0, 290.0))
        .about(tr!(const "A write and a read each gather their quorum from a row of replicas.")),
    Pane {
        is_default: false,
        controls: &["w", "r", "n"],
        moves: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 270.0))
            .about(tr!(const "A write quorum and a read quorum overlap, or miss each other."))
    },
];

/// The outline of a read quorum.
pub const READ: Style = Style::stroke(Color::Cyan, 2.0).dashed();
/// The outline of a write quorum.
pub const WRITE: Style = Style::stroke(Color::Blue, 2.0);

/// The legend symbols that only this diagram uses.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("read-quorum", tr!(const "read quorum"), |scene| draw_legend_outline(scene, READ)),
    symbol("write-quorum", tr!(const "write quorum"), |scene| draw_legend_outline(scene, WRITE)),
    symbol("shared", tr!(const "replicas in both quorums"), |scene| draw_legend_pair(scene, 4.0)),
    symbol("missed", tr!(const "no replica in common"), |scene| draw_legend_pair(scene, 7.5)),
];

fn draw_legend_outline(scene: &mut Scene, style: Style) {
    scene.rect(Rect::around(MIDDLE, 11.0, 6.0), 6.0, style);
}

/// Draws two quorums, each at this distance from the middle.
fn draw_legend_pair(scene: &mut Scene, distance: f32) {
    for (dx, style) in [(-distance, READ), (distance, WRITE)] {
        scene.circle(MIDDLE.offset(dx, 0.0), 5.5, style);
    }
}
