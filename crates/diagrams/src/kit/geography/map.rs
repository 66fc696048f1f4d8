//! The world map: coastlines, their projection, and great-circle routes between places.
//!
//! A location is first converted to *map coordinates*, in degrees from the map's upper left corner.
//! A [`Projection`] then shifts and scales those to pixels.

use geo::Coordinates;
use scene::{Point, Rect, Scene, Style, Token};

/// The coastlines from Natural Earth, in quarter degrees from 169° west and 84° north.
const LAND: &str = include_str!("../../../../../static/map/land.svg");
/// The longitude of the left edge, where the map wraps around: the Bering Strait.
const WEST: f32 = -169.0;
/// The latitude of the top edge.
const NORTH: f32 = 84.0;
/// The latitude above which distances are compressed, so that routes stay on the map.
const ARCTIC: f32 = 66.0;
/// The latitude at which the pole is drawn.
const POLE_LATITUDE: f32 = 79.0;
/// A route that comes within this many degrees of the top edge is drawn as an arc below them.
const POLAR_MARGIN: f32 = 10.0;
/// The resolution of [`LAND`].
const UNITS_PER_DEGREE: f32 = 4.0;
/// The width of a degree of longitude relative to one of latitude. It is exact at 37°.
const LONGITUDE_SCALE: f32 = 0.8;
/// The size of the visible region relative to the extent of the locations in it.
const MARGIN_FACTOR: f32 = 1.3;
/// The smallest height of the visible region, in degrees of latitude.
const DEGREES_MIN: f32 = 14.0;

/// The coastlines, in degrees east of [`WEST`] and south of [`NORTH`].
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
    let step = |offset: &[i16]| {
        x += offset[0];
        y += offset[1];
        Point::new(f32::from(x) / UNITS_PER_DEGREE, f32::from(y) / UNITS_PER_DEGREE)
    };
    numbers.chunks_exact(2).map(step).collect()
}

/// The projection of a part of the map onto a rectangle of the scene.
#[derive(Clone, Copy, Debug)]
pub struct Projection {
    area: Rect,
    /// The map coordinates of the rectangle's upper left corner.
    corner: Point,
    /// Pixels per degree of latitude.
    scale: f32,
}

/// Converts a location to degrees east of [`WEST`] and south of [`NORTH`].
fn to_map(location: Coordinates) -> Point {
    let east = location.longitude as f32 - WEST;
    let east = if east < 0.0 { east + 360.0 } else { east };
    let north = location.latitude as f32;
    let arctic_fraction = ((north - ARCTIC) / (90.0 - ARCTIC)).max(0.0);
    // This parabola starts with about the map's own slope, and is flat at the pole.
    let compressed = ARCTIC + (POLE_LATITUDE - ARCTIC) * arctic_fraction * (2.0 - arctic_fraction);
    Point::new(east, NORTH - if arctic_fraction > 0.0 { compressed } else { north })
}

impl Projection {
    /// Returns the largest projection that shows all `locations` within `area`.
    pub fn of(locations: &[Coordinates], area: Rect) -> Self {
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
        let scale = scale_for_width.min(scale_for_height);
        let corner =
            Point::new(x - area.w / scale / LONGITUDE_SCALE / 2.0, y - area.h / scale / 2.0);
        Self { area, corner, scale }
    }

    fn project(&self, at: Point) -> Point {
        let (x, y) = (at.x - self.corner.x, at.y - self.corner.y);
        Point::new(self.area.x + x * self.scale * LONGITUDE_SCALE, self.area.y + y * self.scale)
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
        path.draw(Style::fill(Token::Line).alpha(120));
    }

    /// Returns the point at `fraction` of the route between two locations.
    pub fn along(&self, ends: (Coordinates, Coordinates), fraction: f32) -> Point {
        self.project(route_curve(ends)(fraction))
    }

    /// Returns the route between two places as polylines. A route that leaves one edge of the map
    /// continues from the opposite edge in a new polyline.
    pub fn route(&self, ends: (Coordinates, Coordinates)) -> Vec<Vec<Point>> {
        let (mut parts, mut last) = (vec![Vec::new()], to_map(ends.0));
        for at in sample_fractions().map(route_curve(ends)) {
            let wraps_around = (at.x - last.x).abs() > 180.0;
            if wraps_around {
                parts.push(Vec::new());
            }
            last = at;
            if let Some(part) = parts.last_mut() {
                part.push(self.project(at));
            }
        }
        parts
    }

    /// Draws the route between two places and returns its polylines.
    pub fn draw_route(
        &self,
        scene: &mut Scene,
        ends: (Coordinates, Coordinates),
        style: Style,
    ) -> Vec<Vec<Point>> {
        let polylines = self.route(ends);
        for part in &polylines {
            scene.path().polyline(part.iter().copied()).draw(style);
        }
        polylines
    }
}

/// Returns the fractions of a route at which its polyline has a vertex.
fn sample_fractions() -> impl Iterator<Item = f32> {
    const STEPS: u8 = 24;
    (0..=STEPS).map(|step| f32::from(step) / f32::from(STEPS))
}

/// Returns a function from a fraction of a route to its point on the map. The route is a great
/// circle. A parabola replaces it near the pole, which the map stretches to its full width.
fn route_curve((from, to): (Coordinates, Coordinates)) -> impl Fn(f32) -> Point {
    let (circle, start, end) = (from.great_circle_to(to), to_map(from), to_map(to));
    let great_circle = move |fraction: f32| to_map(circle(f64::from(fraction)));
    let is_polar = sample_fractions().any(|fraction| great_circle(fraction).y < POLAR_MARGIN);
    let rise = f32::midpoint(start.y, end.y) - POLAR_MARGIN;
    move |fraction| {
        if is_polar {
            // 4t(1 - t) is 0 at both ends and 1 in the middle.
            start.lerp(end, fraction).offset(0.0, -4.0 * fraction * (1.0 - fraction) * rise)
        } else {
            great_circle(fraction)
        }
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
    fn a_pacific_route_wraps_around_the_edge() {
        let projection = Projection::of(&[TOKYO, SEATTLE], WORLD);
        let parts = projection.route((TOKYO, SEATTLE));
        assert_eq!(parts.len(), 2);
        let ends = [projection.point(TOKYO), projection.point(SEATTLE)];
        assert!(ends.iter().all(|end| WORLD.contains(*end)), "{ends:?}");
        assert!(parts[0][0].distance(ends[0]) < 0.01, "it begins in Tokyo");
    }

    #[test]
    fn a_polar_route_is_one_polyline() {
        let ends = (Coordinates::new(37.4, -78.2), Coordinates::new(1.3, 103.8));
        let parts = Projection::of(&[ends.0, ends.1, TOKYO], WORLD).route(ends);
        assert_eq!(parts.len(), 1, "from Virginia to Singapore");
    }

    #[test]
    fn nearby_locations_get_a_larger_scale() {
        let near =
            Projection::of(&[Coordinates::new(53.3, -6.3), Coordinates::new(51.5, -0.1)], WORLD);
        let far = Projection::of(&[TOKYO, SEATTLE], WORLD);
        assert!(near.scale > far.scale * 5.0);
    }
}
