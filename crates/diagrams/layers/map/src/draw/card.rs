//! The card for the selected node or chosen limit: its assumptions, statement, source and links.

use super::{MapView, ROW_HEIGHT, SMALL, button};
use crate::latency_choice::worded;
use crate::map::Relation;
use crate::route::{applies, assumptions, listed};
use crate::summary::title;
use i18n::tr;
use layers_shared::target::LayersTarget;
use scene::metrics::{text_width, wrap};
use scene::{Point, Rect, Scene, TextStyle};

/// A layout that places boxes from left to right and wraps them into rows.
pub struct FlowLayout {
    area: Rect,
    /// The box that was placed last.
    pub last: Rect,
}

impl FlowLayout {
    /// Starts at the top left corner of `area`.
    pub fn new(area: Rect) -> Self {
        Self { area, last: Rect { h: 0.0, ..area } }
    }

    /// Returns the next box, or `None` if the area is full.
    fn next(&mut self, w: f32, h: f32) -> Option<Rect> {
        let (area, last) = (self.area, self.last);
        let right = Rect::new(last.right() + 4.0, last.y, w.min(area.w), h);
        self.last = if right.right() > area.right() {
            Rect { x: area.x, y: last.bottom(), ..right }
        } else {
            right
        };
        (self.last.bottom() <= area.bottom()).then_some(self.last)
    }

    /// Writes one line of text into the next box.
    pub fn text(&mut self, scene: &mut Scene, text: String, (w, h): (f32, f32), style: TextStyle) {
        if let Some(cell) = self.next(w, h) {
            scene.text_middle(Point::new(cell.x, cell.center().y), text, style);
        }
    }
}

impl MapView<'_> {
    /// Draws the card of the current node. If it is shown `alone`, its edges become buttons.
    pub(super) fn draw_card(&self, scene: &mut Scene, area: Rect, alone: bool) {
        let (node, area) = (self.route.nodes[0], area.inset(3.0, 0.0));
        let mut flow = FlowLayout::new(area);
        let plain = TextStyle::new(13.0);
        let (name, needs) = (title(node), listed(&assumptions(self.params, node)));
        let title = match (needs.is_empty(), applies(self.params, node)) {
            (true, _) => tr!("{name}: needs no assumption"),
            (false, true) => tr!("{name}: needs {needs}"),
            (false, false) => tr!("{name}: switched off, needs {needs}"),
        };
        for line in wrap(&title, plain.bold().font, area.w) {
            let width = text_width(&line, plain.bold().font) + 6.0;
            flow.text(scene, line, (width, 18.0), plain.bold());
        }
        for line in wrap(&node.cited_statement(), plain.font, area.w) {
            flow.text(scene, line, (area.w, 17.0), plain);
        }
        if scene.print {
            return;
        }
        // Leaves a gap above the buttons.
        flow.last.h += 4.0;
        self.draw_choices(scene, flow, alone);
    }

    /// Adds the buttons of the current node to `flow`, as far as it has room.
    pub(super) fn draw_choices(&self, scene: &mut Scene, mut flow: FlowLayout, alone: bool) {
        let (node, height) = (self.route.nodes[0], if alone { 30.0 } else { ROW_HEIGHT });
        let mut add_button = |target, label: &str| {
            if let Some(cell) = flow.next(text_width(label, SMALL.font) + 18.0, height) {
                button(scene, cell, target, label);
            }
        };
        // A choice is an index into the node's menu: first its example, and then its mentions.
        add_button(LayersTarget::Choice(node.id, 0), tr!("Run the example"));
        for edge in node.edges().filter(|_| alone) {
            let name = worded(self.params, edge.to()).label();
            let label = match edge.relation {
                Relation::Forces => tr!("forces {name}"),
                Relation::Enables => tr!("enables {name}"),
                Relation::Escapes => tr!("escaped by {name}"),
                Relation::Classifies => tr!("classifies {name}"),
            };
            add_button(LayersTarget::Node(edge.to().id), &label);
        }
        for (index, row) in (1..).zip(node.mentions()) {
            add_button(LayersTarget::Choice(node.id, index), &row.label());
        }
    }
}
