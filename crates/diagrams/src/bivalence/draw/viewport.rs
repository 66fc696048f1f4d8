//! Dragging and zooming. The schedule tree scrolls by rows, and the graph pans when it is zoomed
//! in.

use scene::{Point, Rect};

/// The largest zoom factor.
const ZOOM_MAX: u8 = 16;

/// The distance by which a mark may extend beyond the graph's rectangle.
const OVERHANG: f32 = 8.0;

/// The zoom and centre that the user has chosen for the graph view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// The zoom factor. At 1, the whole graph fits the view.
    pub zoom: u8,
    /// The centre of the view, in fractions of the graph's width and height. With `None`, the view
    /// follows the current configuration.
    pub middle: Option<Point>,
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
    pub fn view(self, body: Rect, current: Point) -> Viewport {
        let zoom = f32::from(self.zoom);
        let half_extent = 0.5 / zoom;
        // Keep the view within the graph.
        let clamp = |at: f32| at.max(half_extent).min(1.0 - half_extent);
        let middle = self.middle.unwrap_or(current);
        Viewport { body, zoom, middle: Point::new(clamp(middle.x), clamp(middle.y)) }
    }
}

/// The mapping from graph coordinates to the rectangle in which the graph is drawn.
#[derive(Clone, Copy, Debug)]
pub struct Viewport {
    /// The rectangle in which the graph is drawn.
    pub body: Rect,
    /// The zoom factor.
    pub zoom: f32,
    middle: Point,
}

impl Viewport {
    /// Returns the rectangle in which marks are visible.
    #[must_use]
    pub fn visible(&self) -> Rect {
        self.body.inset(-OVERHANG, -OVERHANG)
    }

    /// Converts graph coordinates to canvas coordinates.
    #[must_use]
    pub fn at(&self, position: Point) -> Point {
        let (body, zoom) = (self.body, self.zoom);
        let from_middle = Point::new(position.x - self.middle.x, position.y - self.middle.y);
        body.center().offset(from_middle.x * zoom * body.w, from_middle.y * zoom * body.h)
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
        if !pans_graph {
            return None;
        }
        let x = moved(to.x, previous.x, from.x, 1.0);
        let y = moved(to.y, previous.y, from.y, 1.0);
        Some(format!("pan:{x},{y}"))
    }

    /// Pans the camera by a pixel offset such as `12,-3`.
    #[must_use]
    pub fn panned(&self, camera: Camera, by: &str) -> Camera {
        let offset = by.split_once(',').and_then(|(x, y)| Some((x.parse().ok()?, y.parse().ok()?)));
        let (Some(view), Some((x, y))) = (self.graph, offset) else { return camera };
        let (x, y): (i32, i32) = (x, y);
        let graph_size = Point::new(view.body.w * view.zoom, view.body.h * view.zoom);
        let middle = view.middle.offset(-x as f32 / graph_size.x, -y as f32 / graph_size.y);
        Camera { middle: Some(middle), ..camera }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BODY: Rect = Rect::new(100.0, 50.0, 200.0, 400.0);
    const CURRENT: Point = Point { x: 0.5, y: 0.25 };

    fn drag_regions(camera: Camera) -> DragRegions {
        let tree = Some((Rect::new(0.0, 0.0, 90.0, 500.0), 40.0));
        DragRegions { tree, graph: Some(camera.view(BODY, CURRENT)) }
    }

    #[test]
    fn unzoomed_graph_fills_the_view_and_cannot_pan() {
        let whole = Camera::default();
        let view = whole.view(BODY, CURRENT);
        assert_eq!(view.at(Point::new(0.0, 0.0)), Point::new(100.0, 50.0));
        assert_eq!(view.at(Point::new(1.0, 1.0)), Point::new(300.0, 450.0));
        let trail = [BODY.center(), BODY.center().offset(30.0, 0.0)];
        assert_eq!(drag_regions(whole).dragged(5, &trail), None);
    }

    #[test]
    fn zoom_centres_on_the_current_state_within_the_graph() {
        let zoomed = Camera::default().zoomed(true);
        assert_eq!(zoomed.view(BODY, CURRENT).at(CURRENT), BODY.center());
        let first = zoomed.view(BODY, Point::new(0.5, 0.0));
        assert_eq!(first.at(Point::new(0.5, 0.0)), Point::new(200.0, 50.0));
    }

    #[test]
    fn dragging_pans_a_zoomed_graph() {
        let zoomed = Camera::default().zoomed(true).zoomed(true);
        let trail = [BODY.center(), BODY.center().offset(12.0, 24.0)];
        assert_eq!(drag_regions(zoomed).dragged(5, &trail).as_deref(), Some("pan:12,24"));
        // A touch captures the graph before it moves.
        assert_eq!(drag_regions(zoomed).dragged(5, &[trail[0]; 2]).as_deref(), Some("pan:0,0"));
        let moved = drag_regions(zoomed).panned(zoomed, "12,24");
        let shown = moved.view(BODY, CURRENT).at(CURRENT);
        assert!(shown.distance(BODY.center().offset(12.0, 24.0)) < 0.01, "{shown:?}");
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
            let at = |part: u8| from.offset(0.0, f32::from(part) * 0.7);
            let moves = (1..=200)
                .filter_map(|part| drag_regions.dragged(99, &[from, at(part - 1), at(part)]));
            let distance: i32 = moves
                .map(|code| match code.strip_prefix("pan:0,") {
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
        for by in ["", "1", "a,b", "1,99999999999"] {
            assert_eq!(drag_regions(zoomed).panned(zoomed, by), zoomed);
        }
    }
}
