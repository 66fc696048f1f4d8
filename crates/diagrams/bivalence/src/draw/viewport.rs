//! Dragging and zooming. The schedule tree scrolls by rows, and the graph pans sideways when it is
//! zoomed in.

use scene::{Point, Rect};

/// The largest zoom factor.
const ZOOM_MAX: u8 = 16;

/// The zoom and centre that the user has chosen for the graph view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// The zoom factor. At 1, the whole graph fits the view.
    pub zoom: u8,
    /// The centre of the view, as a share of the graph's width. With `None`, the view follows the
    /// current configuration.
    pub middle: Option<f32>,
}

impl Default for Camera {
    fn default() -> Self {
        Self { zoom: 1, middle: None }
    }
}

impl Camera {
    /// Doubles or halves the zoom factor.
    #[must_use]
    pub fn zoomed(self, zoom_in: bool) -> Self {
        let zoom = if zoom_in { (self.zoom * 2).min(ZOOM_MAX) } else { (self.zoom / 2).max(1) };
        Self { zoom, middle: self.middle.filter(|_| zoom > 1) }
    }

    /// Returns the viewport for `body`. `current` is the position of the current configuration.
    #[must_use]
    pub fn view(self, body: Rect, current: f32) -> Viewport {
        let zoom = f32::from(self.zoom);
        // Keep the view within the graph.
        let middle = self.middle.unwrap_or(current).max(0.5 / zoom).min(1.0 - 0.5 / zoom);
        Viewport { body, zoom, middle }
    }
}

/// The mapping from graph coordinates to the rectangle in which the graph is drawn.
#[derive(Clone, Copy, Debug)]
pub struct Viewport {
    /// The rectangle in which the graph is drawn.
    pub body: Rect,
    /// The zoom factor.
    pub zoom: f32,
    middle: f32,
}

impl Viewport {
    /// Converts a share of the graph's width to a position on the canvas.
    #[must_use]
    pub fn x(&self, share: f32) -> f32 {
        self.body.center().x + (share - self.middle) * self.zoom * self.body.w
    }
}

/// The positions of the views that the user can drag, as last drawn.
#[derive(Clone, Copy, Debug, Default)]
pub struct DragRegions {
    /// The area of the schedule tree, and its row height.
    pub tree: Option<(Rect, f32)>,
    /// The viewport of the graph.
    pub graph: Option<Viewport>,
}

impl DragRegions {
    /// Returns the view command for the last move of a drag. `trail` holds the pointer's positions
    /// since the drag began, and `step` is the playhead, in deliveries.
    ///
    /// The tree scrolls through the deliveries by whole rows. A zoomed graph pans by whole pixels,
    /// possibly zero. Distances are measured from the start, so that rounding loses no movement.
    #[must_use]
    pub fn dragged(&self, step: u32, trail: &[Point]) -> Option<String> {
        let [from, .., to] = *trail else { return None };
        let previous = trail[trail.len() - 2];
        // The whole units that the last move adds to the drag, along one axis.
        let moved = |to: f32, previous: f32, from: f32, unit: f32| {
            ((to - from) / unit) as i32 - ((previous - from) / unit) as i32
        };
        if let Some((_, row_height)) = self.tree.filter(|(area, _)| area.contains(from)) {
            let rows = moved(to.y, previous.y, from.y, row_height);
            // Dragging down reveals earlier deliveries.
            let target_step = (i64::from(step) - i64::from(rows)).max(0);
            return (rows != 0).then(|| format!("at:{target_step}"));
        }
        let pans_graph = self.graph.is_some_and(|view| view.zoom > 1.0 && view.body.contains(from));
        pans_graph.then(|| format!("pan:{}", moved(to.x, previous.x, from.x, 1.0)))
    }

    /// Pans the camera by a number of pixels, such as `-12`.
    #[must_use]
    pub fn panned(&self, camera: Camera, by: &str) -> Camera {
        let (Some(view), Ok(x)) = (self.graph, by.parse::<i32>()) else { return camera };
        Camera { middle: Some(view.middle - x as f32 / (view.body.w * view.zoom)), ..camera }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BODY: Rect = Rect::new(100.0, 50.0, 200.0, 400.0);
    const CURRENT: f32 = 0.25;

    fn drag_regions(camera: Camera) -> DragRegions {
        let tree = Some((Rect::new(0.0, 0.0, 90.0, 500.0), 40.0));
        DragRegions { tree, graph: Some(camera.view(BODY, CURRENT)) }
    }

    #[test]
    fn unzoomed_graph_fills_the_view_and_cannot_pan() {
        let whole = Camera::default();
        let view = whole.view(BODY, CURRENT);
        assert_eq!([0.0, 1.0].map(|share| view.x(share) as i32), [100, 300]);
        let trail = [BODY.center(), BODY.center().offset(30.0, 0.0)];
        assert_eq!(drag_regions(whole).dragged(5, &trail), None);
    }

    #[test]
    fn zoom_centres_on_the_current_state_within_the_graph() {
        let zoomed = Camera::default().zoomed(true);
        assert_eq!(zoomed.view(BODY, CURRENT).x(CURRENT) as i32, 200);
        assert_eq!(zoomed.view(BODY, 0.0).x(0.0) as i32, 100);
    }

    #[test]
    fn dragging_pans_a_zoomed_graph() {
        let zoomed = Camera::default().zoomed(true).zoomed(true);
        let trail = [BODY.center(), BODY.center().offset(12.0, 24.0)];
        assert_eq!(drag_regions(zoomed).dragged(5, &trail).as_deref(), Some("pan:12"));
        // A touch captures the graph before it moves.
        assert_eq!(drag_regions(zoomed).dragged(5, &[trail[0]; 2]).as_deref(), Some("pan:0"));
        let moved = drag_regions(zoomed).panned(zoomed, "12");
        assert_eq!(moved.view(BODY, CURRENT).x(CURRENT).round() as i32, 212);
        // Zooming out fully resets the centre.
        assert_eq!(moved.zoomed(false).zoomed(false), Camera::default());
    }

    #[test]
    fn the_path_moves_by_rows_and_not_before_its_beginning() {
        let (whole, from) = (Camera::default(), Point::new(10.0, 100.0));
        let dragged = |by| drag_regions(whole).dragged(5, &[from, from.offset(0.0, by)]);
        assert_eq!(dragged(39.0), None);
        assert_eq!(dragged(85.0).as_deref(), Some("at:3"));
        assert_eq!(dragged(-45.0).as_deref(), Some("at:6"));
        assert_eq!(dragged(400.0).as_deref(), Some("at:0"));
    }

    #[test]
    fn small_moves_add_up() {
        let whole = Camera::default();
        for (camera, from) in
            [(whole, Point::new(10.0, 100.0)), (whole.zoomed(true), BODY.center())]
        {
            let drag_regions = drag_regions(camera);
            let at = |part: u8| from.offset(f32::from(part) * 0.7, f32::from(part) * 0.7);
            let moves = (1..=200)
                .filter_map(|part| drag_regions.dragged(99, &[from, at(part - 1), at(part)]));
            let distance: i32 = moves
                .map(|code| match code.strip_prefix("pan:") {
                    Some(by) => by.parse().expect("pixels"),
                    None => {
                        40 * (99
                            - code.strip_prefix("at:").map_or(0, |to| to.parse().expect("a step")))
                    }
                })
                .sum();
            assert!((120..=140).contains(&distance), "{distance} of 140 pixels");
        }
    }

    #[test]
    fn invalid_offsets_do_not_pan() {
        let zoomed = Camera::default().zoomed(true);
        for by in ["", "a", "1,2", "99999999999"] {
            assert_eq!(drag_regions(zoomed).panned(zoomed, by), zoomed);
        }
    }
}
