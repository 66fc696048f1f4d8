//! Divides the main picture between the map and the sketch of one protocol.
//!
//! A wide picture always has the sketch. A smaller one has it once a protocol is selected, and a
//! phone then keeps only the path to that protocol.

use super::circuit::{Circuit, PLAIN, wire};
use super::{MapView, node_box};
use crate::focus::Settings;
use crate::map::{Edge, Layer, MapNode};
use crate::path::reaches;
use crate::preview::Preview;
use crate::summary::title;
use diagram_kit::sketch::draw_within;
use i18n::{tr, translate};
use layers_shared::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, Token};

/// The smallest width that has room for the whole map and the sketch.
const WIDE: f32 = 880.0;
/// The smallest width that has room for the narrow map and the sketch.
const MEDIUM: f32 = 670.0;
/// The smallest width of the whole map.
const MAP_WIDTH_MIN: f32 = 600.0;
/// The sketch's share of a wide picture, and its width in a smaller one.
const PANEL_SHARE: f32 = 0.35;
const PANEL_WIDTH: f32 = 300.0;
/// The width at which the sentence above a sketch wraps into two similar lines.
const SENTENCE_WIDTH: f32 = 240.0;
const LINE: Style = Style::stroke(Token::Ink, 2.25);

impl MapView<'_> {
    /// Draws the main picture. `earlier` holds the settings before the last change.
    pub fn draw_main(&self, earlier: &Settings, scene: &mut Scene) {
        let bounds = scene.bounds();
        let is_wanted = bounds.w >= WIDE || self.route.has_selected_protocol();
        let preview = is_wanted.then(|| self.route.preview(self.params)).flatten();
        match preview {
            None if bounds.w < WIDE => _ = self.draw_overview(earlier, scene),
            Some(preview) if bounds.w < MEDIUM => {
                let [path, rest] = bounds.inset(4.0, 4.0).rows([Fixed(40.0), Share(1.0)], 4.0);
                self.draw_path(preview.protocol, path, scene);
                self.draw_sketch(preview, rest, scene);
            }
            _ => {
                let width = if bounds.w < WIDE {
                    bounds.w - PANEL_WIDTH
                } else {
                    (bounds.w * (1.0 - PANEL_SHARE)).max(MAP_WIDTH_MIN)
                };
                let (map, panel) = bounds.split_left(width);
                // The map chooses its layout and its wordings by the scene's width.
                scene.width = map.w;
                let circuit = self.draw_overview(earlier, scene);
                let source = preview.and_then(|it| circuit.box_of(it.protocol));
                if let Some(source) = source.filter(|_| !scene.is_narrow()) {
                    let y = source.center().y;
                    scene.line(Point::new(source.right(), y), Point::new(panel.x + 3.0, y), LINE);
                }
                scene.width = bounds.w;
                self.draw_panel(preview, panel.inset(3.0, 8.0), scene);
            }
        }
    }

    /// Draws a protocol after its limit and its pattern, which lead back to the map.
    fn draw_path(&self, protocol: &'static MapNode, area: Rect, scene: &mut Scene) {
        const GAP: f32 = 14.0;
        let circuit = Circuit::new(self, scene);
        let pattern = circuit.limit.edges().map(Edge::to).find(|it| reaches(it, protocol));
        for (index, node) in
            [circuit.limit].into_iter().chain(pattern).chain([protocol]).enumerate()
        {
            let rect = area.column(index, 3, GAP);
            circuit.draw_node(scene, node, rect);
            if index > 0 {
                let tip = Point::new(rect.x, rect.center().y);
                wire(scene, [tip.offset(-GAP, 0.0), tip], false, (LINE, 1.0));
            }
        }
    }

    fn draw_panel(&self, preview: Option<&Preview>, area: Rect, scene: &mut Scene) {
        let outline = if preview.is_some() { Token::Ink } else { Token::Line };
        scene.rect(area, 5.0, Style::stroke(outline, 1.25));
        let Some(preview) = preview else {
            let text = if self.route.has_selected_protocol() {
                tr!("This protocol needs a larger picture. Run its example to see it.")
            } else {
                tr!("Select a protocol to see it run.")
            };
            scene.fit_text(area.inset(24.0, 0.0), &[text], PLAIN.middle().muted());
            return;
        };
        let [header, body] = area.rows([Fixed(28.0), Share(1.0)], 6.0);
        let ink = node_box(scene, header, Layer::Implementation, 1.0, true);
        let name = title(preview.protocol);
        scene.fit_text(
            header,
            &[&tr!("One run of {name}"), name],
            PLAIN.bold().middle().token(ink),
        );
        self.draw_sketch(preview, body, scene);
    }

    fn draw_sketch(&self, preview: &Preview, area: Rect, scene: &mut Scene) {
        let [words, picture] = area.rows([Fixed(36.0), Share(1.0)], 0.0);
        let situation = translate(preview.situation);
        scene.fit_text(words.centered(SENTENCE_WIDTH, words.h), &[situation], PLAIN.middle());
        // The sketch's nodes and messages are not in the link's run, so they offer no actions.
        let hit_count = scene.hits.len();
        let now = preview.time_at(self.route.progress(self.now));
        draw_within(&preview.sheet, now, picture, scene);
        scene.hits.truncate(hit_count);
        scene.add_hit(Hit::pointer_only(LayersTarget::Preview, situation, area));
    }
}
