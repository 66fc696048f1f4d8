//! The panes of a scene: parts of a picture that each draw themselves into a rectangle.

use crate::item::{Rect, Scene};

/// A pane with its place in the scene.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlacedPane {
    /// The pane's id.
    pub id: &'static str,
    /// The rectangle inside its margin.
    pub area: Rect,
    /// True if it is a low band above or below the other panes.
    pub is_band: bool,
}

impl Scene {
    /// Calls `draw` for each of the [panes](Scene::panes). During that call, [`Scene::bounds`] is the
    /// pane's area, so that sizes and labels depend on the pane and not on the whole picture.
    pub fn draw_panes(&mut self, draw: &mut dyn FnMut(PlacedPane, &mut Self)) {
        for pane in self.panes.clone() {
            self.pane_area = Some(pane.area);
            draw(pane, self);
        }
        self.pane_area = None;
    }

    /// Returns the area of the pane with this id, if the picture shows it.
    #[must_use]
    pub fn pane(&self, id: &str) -> Option<Rect> {
        self.panes.iter().find(|pane| pane.id == id).map(|pane| pane.area)
    }
}
