//! The world map: coastlines and their projection.
//!
//! A location is first converted to *map coordinates*, in degrees from the map's upper left corner.
//! A [`Projection`] then shifts and scales those to pixels.

use geo::Coordinates;
use scene::{Color, Point, Rect, Scene, Style};

/// The coastlines from Natural Earth, in quarter degrees from 169° west and 84° north.
const LAND: &str = include_str!("../../../../../static/map/land.svg");
/// The longitude of the left edge, where the map wraps around: the Bering Strait.
const WEST: f32 = -169.0;
/// The latitude of the top edge.
const NORTH: f32 = 84.0;
/// The resolution of [`LAND`].
const UNITS_PER_DEGREE: f32 = 4.0;
/// The width of a degree of longitude relative to one of latitude. It is exact at 37°.
const LONGITUDE_SCALE: f32 = 0.8;
/// The factor by which a map may be stretched in one direction, to fill its area.
const STRETCH_MAX: f32 = 1.35;
/// The size of the visible region relative to the extent of the locations in it.
const MARGIN_FACTOR: f32 = 1.15;
/// The smallest height of the visible region, in degrees of latitude.
const DEGREES_MIN: f32 = 14.0;

/// The coastlines, in degrees east of `WEST` and south of `NORTH`.
pub struct Map {
    coasts: Vec<Vec<Point>>,
}

impl Default for Map {
    fn default() -> Self {
        // The path data is the quoted attribute that starts with a move command, `M`.
        let path = LAND.split('"').find(|part| part.starts_with('M')).unwrap_or_default();
        let coasts = path.split('M').filter(|part| !part.is_empty()).map(parse_coast).collect();
        Self { coasts }
    }
}

/// Parses an SVG subpath, which has a starting point and then the offset to each further point.
fn parse_coast(path: &str) -> Vec<Point> {
    let numbers = path.split([' ', 'l', 'z', '\n']).filter_map(|number| number.parse::<i16>().ok());
    let numbers: Vec<i16> = numbers.collect();
    let (mut x, mut y) = (0, 0);
    let step = |[dx, dy]: &[i16; 2]| {
        x += dx;
        y += dy;
        Point::new(f32::from(x) / UNITS_PER_DEGREE, f32::from(y) / UNITS_PER_DEGREE)
    };
    numbers.as_chunks::<2>().0.iter().map(step).collect()
}

/// The projection of a part of the map onto a rectangle of the scene.
#[derive(Clone, Copy, Debug)]
pub struct Projection {
    area: Rect,
    /// The map coordinates of the rectangle's upper left corner.
    corner: Point,
    /// Pixels per degree of longitude and of latitude.
    scale: (f32, f32),
}

/// Converts a location to degrees east of `WEST` and south of `NORTH`.
fn to_map(location: Coordinates) -> Point {
    let east = location.longitude as f32 - WEST;
    let east = if east < 0.0 { east + 360.0 } else { east };
    Point::new(east, NORTH - location.latitude as f32)
}

impl Projection {
    /// Returns the largest projection that shows all `locations` within `area`.
    pub fn of(locations: &[Coordinates], area: Rect) -> Self {
        // An empty area would give a scale of zero, and no position would be a number.
        let area = Rect { w: area.w.max(1.0), h: area.h.max(1.0), ..area };
        let points: Vec<Point> = locations.iter().map(|location| to_map(*location)).collect();
        // The centre and the extent of the visible region along one axis.
        let range = |coordinate: fn(&Point) -> f32| {
            let low = points.iter().map(coordinate).fold(f32::MAX, f32::min);
            let high = points.iter().map(coordinate).fold(f32::MIN, f32::max);
            (f32::midpoint(low, high), (high - low) * MARGIN_FACTOR)
        };
        let (x, width) = range(|point| point.x);
        let (y, height) = range(|point| point.y);
        let scale_for_width = area.w / (width * LONGITUDE_SCALE).max(1.0);
        let scale_for_height = area.h / height.max(DEGREES_MIN);
        let scale = (
            scale_for_width.min(scale_for_height * STRETCH_MAX) * LONGITUDE_SCALE,
            scale_for_height.min(scale_for_width * STRETCH_MAX),
        );
        let corner = Point::new(x - area.w / scale.0 / 2.0, y - area.h / scale.1 / 2.0);
        Self { area, corner, scale }
    }

    fn project(&self, at: Point) -> Point {
        let (x, y) = (at.x - self.corner.x, at.y - self.corner.y);
        Point::new(self.area.x + x * self.scale.0, self.area.y + y * self.scale.1)
    }

    /// Returns the position of a location in the scene.
    pub fn point(&self, location: Coordinates) -> Point {
        self.project(to_map(location))
    }

    /// Draws the land.
    pub fn draw(&self, map: &Map, scene: &mut Scene) {
        let mut path = scene.path();
        for coast in &map.coasts {
            let mut points = coast.iter().map(|point| self.project(*point));
            let Some(first) = points.next() else { continue };
            path = path.move_to(first);
            for point in points {
                path = path.line_to(point);
            }
            path = path.close();
        }
        path.draw(Style::fill(Color::Line).alpha(90));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WORLD: Rect = Rect { x: 0.0, y: 0.0, w: 800.0, h: 400.0 };
    const TOKYO: Coordinates = Coordinates::new(35.7, 139.7);
    const SEATTLE: Coordinates = Coordinates::new(47.6, -122.3);

    #[test]
    fn all_coastlines_are_parsed() {
        let map = Map::default();
        let points: usize = map.coasts.iter().map(Vec::len).sum();
        assert!(map.coasts.len() > 50 && points > 1_500, "{} coasts, {points}", map.coasts.len());
        let all = map.coasts.iter().flatten();
        assert!(all.clone().all(|at| at.x >= 0.0 && at.x <= 360.0 && at.y >= 0.0 && at.y < 145.0));
    }

    #[test]
    fn nearby_locations_get_a_larger_scale() {
        let near =
            Projection::of(&[Coordinates::new(53.3, -6.3), Coordinates::new(51.5, -0.1)], WORLD);
        let far = Projection::of(&[TOKYO, SEATTLE], WORLD);
        assert!(near.scale.0 > far.scale.0 * 5.0);
    }
}
