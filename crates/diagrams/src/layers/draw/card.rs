//! The card for the selected node or the chosen limit: its assumptions, statement, source and links.

use super::{MapView, ROW, button, chip, chip_width};
use crate::layers::route::{applies, assumptions};
use crate::layers::target::LayersTarget;
use chapter::layers::Relation;
use scene::metrics::{text_width, wrap};
use scene::{Point, Rect, Scene, TextStyle};

/// A layout that places boxes from left to right and wraps them into rows.
struct FlowLayout {
    area: Rect,
    last: Rect,
}

impl FlowLayout {
    /// The next box, unless the area is full.
    fn next(&mut self, w: f32, h: f32) -> Option<Rect> {
        let (area, last) = (self.area, self.last);
        let beside = Rect::new(last.right() + 4.0, last.y, w.min(area.w), h);
        self.last = if beside.right() > area.right() {
            Rect { x: area.x, y: last.bottom(), ..beside }
        } else {
            beside
        };
        (self.last.bottom() <= area.bottom()).then_some(self.last)
    }

    fn text(&mut self, scene: &mut Scene, text: String, (w, h): (f32, f32), lettering: TextStyle) {
        if let Some(cell) = self.next(w, h) {
            scene.text_middle(Point::new(cell.x, cell.center().y), text, lettering);
        }
    }
}

impl MapView<'_> {
    /// Draws the card of the current node. If it is shown `alone`, its edges become buttons.
    pub(super) fn draw_card(&self, scene: &mut Scene, area: Rect, alone: bool) {
        let (place, area) = (self.way.places[0], area.inset(3.0, 0.0));
        let mut flow = FlowLayout { area, last: Rect { h: 0.0, ..area } };
        let (plain, gone) = (
            TextStyle::new(13.0),
            if applies(self.params, place) { "" } else { ": does not apply" },
        );
        let title = format!("{}, {}{gone}", place.name, place.kind);
        for line in wrap(&title, plain.bold().font, area.w) {
            let width = text_width(&line, plain.bold().font) + 6.0;
            flow.text(scene, line, (width, ROW), plain.bold());
        }
        for one in assumptions(self.params, place) {
            if let Some(cell) = flow.next(chip_width(one.0), ROW) {
                chip(scene, Point::new(cell.x, cell.center().y), one);
            }
        }
        for line in wrap(&format!("{} ({})", place.words, place.source), plain.font, area.w) {
            flow.text(scene, line, (area.w, 17.0), plain);
        }
        if scene.print {
            return;
        }
        flow.last.h += 4.0;
        let mut offer = |target, label: &str| {
            if let Some(cell) = flow.next(chip_width(label) + 8.0, if alone { 30.0 } else { ROW }) {
                button(scene, cell, target, label);
            }
        };
        offer(LayersTarget::Choice(place.id, 0), "Run the example");
        for edge in place.edges().filter(|_| alone) {
            let verb = if edge.relation == Relation::Escapes {
                "escaped by"
            } else {
                edge.relation.verb()
            };
            offer(LayersTarget::Place(edge.to().id), &format!("{verb} {}", edge.to().name));
        }
        for (at, row) in (1..).zip(place.mentions()) {
            offer(LayersTarget::Choice(place.id, at), &row.label());
        }
    }
}
