//! The world map: coastlines, their projection, and great-circle routes between places.

use geo::Coordinates;
use scene::{Point, Rect, Scene, Style, Token};

/// The coast lines of Natural Earth in quarters of a degree, from 169 degrees west and 84 north.
const LAND: &str = include_str!("../../../../../static/map/land.svg");
/// West of here, the map goes on in the east: the Bering Strait.
const WEST: f32 = -169.0;
const NORTH: f32 = 84.0;
/// From here to the pole ways are drawn ever flatter, so that they stay on the map.
const ARCTIC: f32 = 66.0;
/// The pole is drawn here.
const NORTHMOST: f32 = 79.0;
/// Ways that come so near to the north of the map are drawn as arcs up to there.
const POLAR: f32 = 10.0;
/// Units of the coast lines in a degree.
const UNITS: f32 = 4.0;
/// How much narrower a degree of longitude is drawn than one of latitude: as at 37 degrees.
const SQUEEZE: f32 = 0.8;
/// The least part of the earth that is shown, in degrees of latitude.
const DEGREES_MIN: f32 = 14.0;

/// The coastlines, in degrees east of [`WEST`] and south of [`NORTH`].
pub struct Map {
    coasts: Vec<Vec<Point>>,
}

impl Default for Map {
    fn default() -> Self {
        let path = LAND.split('"').find(|part| part.starts_with('M')).unwrap_or_default();
        let coasts = path.split('M').filter(|part| !part.is_empty()).map(coast).collect();
        Self { coasts }
    }
}

/// One coast line: where it begins, and the way from each point to the next.
fn coast(path: &str) -> Vec<Point> {
    let numbers = path.split([' ', 'l', 'z', '\n']).filter_map(|number| number.parse::<i16>().ok());
    let numbers: Vec<i16> = numbers.collect();
    let mut at = (0, 0);
    let step = |pair: &[i16]| {
        at = (at.0 + pair[0], at.1 + pair[1]);
        Point::new(f32::from(at.0) / UNITS, f32::from(at.1) / UNITS)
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

/// A place on the map.
fn on_map(place: Coordinates) -> Point {
    let east = place.longitude as f32 - WEST;
    let east = if east < 0.0 { east + 360.0 } else { east };
    let north = place.latitude as f32;
    let beyond = ((north - ARCTIC) / (90.0 - ARCTIC)).max(0.0);
    // As steep as the map where it begins, level at the pole.
    let bent = ARCTIC + (NORTHMOST - ARCTIC) * beyond * (2.0 - beyond);
    Point::new(east, NORTH - if beyond > 0.0 { bent } else { north })
}

impl Projection {
    /// Returns the largest projection that shows all `places` within `area`.
    pub fn of(places: &[Coordinates], area: Rect) -> Self {
        let points: Vec<Point> = places.iter().map(|place| on_map(*place)).collect();
        let range = |of: fn(&Point) -> f32| {
            let low = points.iter().map(of).fold(f32::MAX, f32::min);
            let high = points.iter().map(of).fold(f32::MIN, f32::max);
            (f32::midpoint(low, high), (high - low) * 1.3)
        };
        let ((x, w), (y, h)) = (range(|point| point.x), range(|point| point.y));
        let scale = (area.w / (w * SQUEEZE).max(1.0)).min(area.h / h.max(DEGREES_MIN));
        let corner = Point::new(x - area.w / scale / SQUEEZE / 2.0, y - area.h / scale / 2.0);
        Self { area, corner, scale }
    }

    fn place(&self, at: Point) -> Point {
        let (x, y) = (at.x - self.corner.x, at.y - self.corner.y);
        Point::new(self.area.x + x * self.scale * SQUEEZE, self.area.y + y * self.scale)
    }

    /// Returns the position of a place in the scene.
    pub fn point(&self, place: Coordinates) -> Point {
        self.place(on_map(place))
    }

    /// Draws the land.
    pub fn draw(&self, map: &Map, scene: &mut Scene) {
        let mut path = scene.path();
        for coast in &map.coasts {
            let mut points = coast.iter().map(|point| self.place(*point));
            let Some(first) = points.next() else { continue };
            path = path.move_to(first);
            for point in points {
                path = path.line_to(point);
            }
            path = path.close();
        }
        path.draw(Style::fill(Token::Line).alpha(120));
    }

    /// Returns the point at the fraction `share` of the route between two places.
    pub fn along(&self, ends: (Coordinates, Coordinates), share: f32) -> Point {
        self.place(course(ends)(share))
    }

    /// Returns the route between two places as polylines. A route that leaves one edge of the map
    /// continues from the opposite edge in a new polyline.
    pub fn route(&self, ends: (Coordinates, Coordinates)) -> Vec<Vec<Point>> {
        let (mut parts, mut last) = (vec![Vec::new()], on_map(ends.0));
        for at in shares().map(course(ends)) {
            if (at.x - last.x).abs() > 180.0 {
                parts.push(Vec::new());
            }
            last = at;
            if let Some(part) = parts.last_mut() {
                part.push(self.place(at));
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
        let way = self.route(ends);
        for part in &way {
            scene.path().polyline(part.iter().copied()).draw(style);
        }
        way
    }
}

/// The shares of a way at which it is drawn.
fn shares() -> impl Iterator<Item = f32> {
    const STEPS: u8 = 24;
    (0..=STEPS).map(|step| f32::from(step) / f32::from(STEPS))
}

/// A great circle on the map, by the share of it. Near the pole, which is as wide as the map, an arc stands for it.
fn course((from, to): (Coordinates, Coordinates)) -> impl Fn(f32) -> Point {
    let (circle, start, end) = (from.great_circle_to(to), on_map(from), on_map(to));
    let great = move |share: f32| on_map(circle(f64::from(share)));
    let over = shares().any(|share| great(share).y < POLAR);
    let rise = f32::midpoint(start.y, end.y) - POLAR;
    move |share| {
        if over {
            start.lerp(end, share).offset(0.0, -4.0 * share * (1.0 - share) * rise)
        } else {
            great(share)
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
    fn the_land_is_read_whole() {
        let map = Map::default();
        let points: usize = map.coasts.iter().map(Vec::len).sum();
        assert!(map.coasts.len() > 50 && points > 1_500, "{} coasts, {points}", map.coasts.len());
        let all = map.coasts.iter().flatten();
        assert!(all.clone().all(|at| at.x >= 0.0 && at.x <= 360.0 && at.y >= 0.0 && at.y < 145.0));
    }

    #[test]
    fn a_way_over_the_pacific_goes_round_the_edge() {
        let chart = Projection::of(&[TOKYO, SEATTLE], WORLD);
        let parts = chart.route((TOKYO, SEATTLE));
        assert_eq!(parts.len(), 2);
        let ends = [chart.point(TOKYO), chart.point(SEATTLE)];
        assert!(ends.iter().all(|end| WORLD.contains(*end)), "{ends:?}");
        assert!(parts[0][0].distance(ends[0]) < 0.01, "it begins in Tokyo");
    }

    #[test]
    fn a_way_over_the_pole_stays_whole() {
        let ends = (Coordinates::new(37.4, -78.2), Coordinates::new(1.3, 103.8));
        let parts = Projection::of(&[ends.0, ends.1, TOKYO], WORLD).route(ends);
        assert_eq!(parts.len(), 1, "from Virginia to Singapore");
    }

    #[test]
    fn near_places_are_shown_large() {
        let near =
            Projection::of(&[Coordinates::new(53.3, -6.3), Coordinates::new(51.5, -0.1)], WORLD);
        let far = Projection::of(&[TOKYO, SEATTLE], WORLD);
        assert!(near.scale > far.scale * 5.0);
    }
}
