//! Lays out the views other than the main picture, and defines the legend.

use super::diagram::Register;
use super::params::QuorumKind;
use super::staleness::Staleness;
use crate::kit::cluster::DrawContext;
use crate::kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use figure::{Frame, LegendSymbol};
use scene::{Point, Rect, Scene, Style, Token};

/// The outline of a read quorum.
pub const READ: Style = Style::stroke(Token::Blue, 2.0).dashed();
/// The outline of a write quorum.
pub const WRITE: Style = Style::stroke(Token::Orange, 2.0);

/// The index of the staleness chart among this diagram's views.
pub const STALENESS_VIEW: usize = 3;
/// The index of that chart among the panels, after the shared cluster, messages and history.
const STALENESS_PANEL: usize = 3;

/// The legend symbols that only this diagram uses.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("read-quorum", "read quorum", |scene| draw_legend_outline(scene, READ)),
    symbol("write-quorum", "write quorum", |scene| draw_legend_outline(scene, WRITE)),
    symbol("shared", "replicas in both quorums", |scene| check_or_cross(scene, MIDDLE, true)),
    symbol("missed", "no replica in common", |scene| check_or_cross(scene, MIDDLE, false)),
];

fn draw_legend_outline(scene: &mut Scene, style: Style) {
    scene.rect(Rect::around(MIDDLE, 11.0, 6.0), 6.0, style);
}

/// The data that the views draw.
pub struct Picture<'a> {
    /// The run and the views that all cluster diagrams share.
    pub context: DrawContext<'a, Register>,
    /// The estimate of how soon reads see a write.
    pub staleness: &'a Staleness,
}

impl Picture<'_> {
    /// Draws the views that `frame` asks for, other than the main picture.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Token::Surface));
        match frame.view {
            Some(STALENESS_VIEW) => self.draw_panel(STALENESS_PANEL, bounds, frame.zoom, scene),
            // The list of views starts with the main picture, which is not a panel.
            Some(view) => self.draw_panel(view.saturating_sub(1), bounds, frame.zoom, scene),
            None => {
                let cluster_width = (bounds.w * 0.45).round();
                let (left, right) = bounds.split_left(cluster_width);
                // Without a staleness curve, the other two views share its space.
                let has_curve = self.context.params.values.system == QuorumKind::Counts;
                let (messages_share, history_share) =
                    if has_curve { (0.3, 0.32) } else { (0.5, 0.5) };
                let (top, below) = right.split_top((bounds.h * messages_share).round());
                let (middle, bottom) = below.split_top((bounds.h * history_share).round());
                let areas: &[Rect] =
                    if has_curve { &[left, top, middle, bottom] } else { &[left, top, middle] };
                for (panel, &area) in areas.iter().enumerate() {
                    self.draw_panel(panel, area, frame.zoom, scene);
                }
                let hairline = Style::stroke(Token::Line, 1.25);
                scene.line(
                    Point::new(left.right(), 0.0),
                    Point::new(left.right(), bounds.h),
                    hairline,
                );
                // Each panel below `top` has a line above it.
                for area in &areas[2..] {
                    scene.line(Point::new(area.x, area.y), Point::new(bounds.w, area.y), hairline);
                }
            }
        }
    }

    fn draw_panel(&mut self, panel: usize, area: Rect, zoom: f32, scene: &mut Scene) {
        if panel == STALENESS_PANEL {
            return self.staleness.draw(&self.context.params.values, area, scene);
        }
        self.context.monitor.draw_view(self.context.run, (panel, area, zoom), scene);
    }
}
