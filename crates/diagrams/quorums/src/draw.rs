//! Lays out the other views side by side, and defines the legend.

use super::diagram::Register;
use super::staleness::Staleness;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::LegendSymbol;
use i18n::tr;
use scene::layout::Span::Share;
use scene::{Point, Rect, Scene, Style, Token};
use store_kit::cluster::{DrawContext, shared_view};

/// The outline of a read quorum.
pub const READ: Style = Style::stroke(Token::Cyan, 2.0).dashed();
/// The outline of a write quorum.
pub const WRITE: Style = Style::stroke(Token::Blue, 2.0);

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

/// Draws the cluster and the staleness chart on the left, and the messages and the client history
/// on the right.
pub fn all_views(
    context: &mut DrawContext<'_, Register>,
    staleness: &Staleness,
    zoom: f32,
    scene: &mut Scene,
) {
    let bounds = scene.bounds();
    let [[cluster, chart], [messages, history]] =
        bounds.columns([Share(1.0); 2], 0.0).map(|column| column.rows([Share(1.0); 2], 0.0));
    for (view, area) in [
        (shared_view::CLUSTER, cluster),
        (shared_view::MESSAGES, messages),
        (shared_view::HISTORY, history),
    ] {
        context.monitor.draw_view(context.run, (view, area, zoom), scene);
    }
    staleness.draw(&context.params.values, chart, scene);
    let hairline = Style::stroke(Token::Line, 1.25);
    scene.line(Point::new(history.x, 0.0), Point::new(history.x, bounds.h), hairline);
    scene.line(Point::new(0.0, history.y), Point::new(bounds.w, history.y), hairline);
}
