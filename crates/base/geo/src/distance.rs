//! Distances on the earth, and the time that light needs to travel them.
//!
//! Distances use Vincenty's inverse formula. It maps both points from the ellipsoid to an auxiliary
//! sphere, and iterates until their difference in longitude there (`lambda`) converges. A series
//! then converts the arc between them to a length. Symbols and coefficients follow his paper.

use crate::OneWayDelay;
use libm::{asin, atan, atan2, cos, hypot, sin, tan};

/// A point on the earth, in degrees.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Coordinates {
    /// The latitude. North is positive.
    pub latitude: f64,
    /// The longitude. East is positive.
    pub longitude: f64,
}

/// The medium that light travels through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Medium {
    /// A vacuum, which gives the lower bound for any signal.
    Vacuum,
    /// Optical fibre with refractive index 1.468 along the shortest path. Real cables are longer.
    Fibre,
}

/// The speed of light in a vacuum, in kilometres per second.
const LIGHT_KM_S: f64 = 299_792.458;
/// The group index of common fibre.
const FIBRE_INDEX: f64 = 1.468;

/// The equatorial radius of the ellipsoid WGS-84, in kilometres.
const EQUATORIAL_RADIUS_KM: f64 = 6_378.137;
/// The flattening of WGS-84.
const FLATTENING: f64 = 1.0 / 298.257_223_563;
/// The earth's mean radius, in kilometres.
const MEAN_RADIUS_KM: f64 = 6_371.008_8;
/// The number of steps after which Vincenty's iteration counts as not converging.
const ITERATIONS_MAX: usize = 50;

impl Medium {
    /// Returns the time that light needs in this medium along the geodesic between two points.
    #[must_use]
    pub fn min_delay(self, from: Coordinates, to: Coordinates) -> OneWayDelay {
        let index = match self {
            Self::Vacuum => 1.0,
            Self::Fibre => FIBRE_INDEX,
        };
        OneWayDelay::us((from.km_to(to) * index / LIGHT_KM_S * 1e6) as u32)
    }
}

impl Coordinates {
    /// Creates a point from its latitude and longitude in degrees.
    #[must_use]
    pub const fn new(latitude: f64, longitude: f64) -> Self {
        Self { latitude, longitude }
    }

    /// Returns the geodesic distance on the WGS-84 ellipsoid, in kilometres. [Vincenty 1975]
    ///
    /// Vincenty's iteration does not converge for nearly antipodal points. The result is then the
    /// distance on a sphere, with an error below 0.6 %.
    #[must_use]
    pub fn km_to(self, to: Self) -> f64 {
        vincenty(self, to).unwrap_or_else(|| self.angle_to(to) * MEAN_RADIUS_KM)
    }

    /// Returns the angle between two points at the earth's centre, in radians.
    fn angle_to(self, to: Self) -> f64 {
        let (from, to) = (self.unit_vector(), to.unit_vector());
        let [dx, dy, dz] = [0, 1, 2].map(|axis| from[axis] - to[axis]);
        let chord = hypot(hypot(dx, dy), dz);
        2.0 * asin((chord / 2.0).min(1.0))
    }

    /// Returns the point's position on the unit sphere.
    fn unit_vector(self) -> [f64; 3] {
        let (latitude, longitude) = (self.latitude.to_radians(), self.longitude.to_radians());
        [cos(latitude) * cos(longitude), cos(latitude) * sin(longitude), sin(latitude)]
    }
}

/// The arc between the two points on the auxiliary sphere.
struct Arc {
    sin_sigma: f64,
    cos_sigma: f64,
    /// The arc's length in radians.
    sigma: f64,
    /// cos²(α), where α is the azimuth at which the arc's great circle crosses the equator.
    cos2_alpha: f64,
    /// cos(2σₘ), where σₘ is the angle from that crossing to the arc's midpoint.
    cos_2_sigma_m: f64,
}

/// Returns the distance in kilometres by Vincenty's inverse formula, or `None` if it does not
/// converge or the points determine no arc.
fn vincenty(from: Coordinates, to: Coordinates) -> Option<f64> {
    let reduced_latitude =
        |point: Coordinates| atan((1.0 - FLATTENING) * tan(point.latitude.to_radians()));
    let (u1, u2) = (reduced_latitude(from), reduced_latitude(to));
    let longitude_difference = (to.longitude - from.longitude).to_radians();
    let mut lambda = longitude_difference;
    for _ in 0..ITERATIONS_MAX {
        let (arc, sin_alpha) = arc(u1, u2, lambda)?;
        let c =
            FLATTENING / 16.0 * arc.cos2_alpha * (4.0 + FLATTENING * (4.0 - 3.0 * arc.cos2_alpha));
        let cos_4_sigma_m = 2.0 * arc.cos_2_sigma_m * arc.cos_2_sigma_m - 1.0;
        let inner = arc.cos_2_sigma_m + c * arc.cos_sigma * cos_4_sigma_m;
        let correction =
            (1.0 - c) * FLATTENING * sin_alpha * (arc.sigma + c * arc.sin_sigma * inner);
        let next = longitude_difference + correction;
        if (next - lambda).abs() < 1e-12 {
            return Some(arc.km());
        }
        lambda = next;
    }
    None
}

/// Returns the arc on the auxiliary sphere and the sine of its azimuth at the equator, or `None` if
/// its ends are identical or antipodal. `u1` and `u2` are the latitudes of the ends on that sphere.
fn arc(u1: f64, u2: f64, lambda: f64) -> Option<(Arc, f64)> {
    let (sin1, cos1, sin2, cos2) = (sin(u1), cos(u1), sin(u2), cos(u2));
    let sin_sigma = hypot(cos2 * sin(lambda), cos1 * sin2 - sin1 * cos2 * cos(lambda));
    if sin_sigma < 1e-12 {
        return None;
    }
    let cos_sigma = sin1 * sin2 + cos1 * cos2 * cos(lambda);
    let sin_alpha = cos1 * cos2 * sin(lambda) / sin_sigma;
    let cos2_alpha = 1.0 - sin_alpha * sin_alpha;
    // Along the equator, `cos2_alpha` is 0 and the correction term vanishes.
    let on_equator = cos2_alpha < 1e-12;
    let cos_2_sigma_m = if on_equator { 0.0 } else { cos_sigma - 2.0 * sin1 * sin2 / cos2_alpha };
    let sigma = atan2(sin_sigma, cos_sigma);
    Some((Arc { sin_sigma, cos_sigma, sigma, cos2_alpha, cos_2_sigma_m }, sin_alpha))
}

impl Arc {
    /// Returns the arc's length on the ellipsoid.
    fn km(&self) -> f64 {
        let polar_radius = EQUATORIAL_RADIUS_KM * (1.0 - FLATTENING);
        let u_sq = self.cos2_alpha
            * (EQUATORIAL_RADIUS_KM * EQUATORIAL_RADIUS_KM - polar_radius * polar_radius)
            / (polar_radius * polar_radius);
        let a = 1.0 + u_sq / 16_384.0 * (4_096.0 + u_sq * (-768.0 + u_sq * (320.0 - 175.0 * u_sq)));
        let b = u_sq / 1_024.0 * (256.0 + u_sq * (-128.0 + u_sq * (74.0 - 47.0 * u_sq)));
        let m = self.cos_2_sigma_m;
        let m_sq = m * m;
        let sin_sigma = self.sin_sigma;
        let third_term = b / 6.0 * m * (4.0 * sin_sigma * sin_sigma - 3.0) * (4.0 * m_sq - 3.0);
        let delta_sigma =
            b * sin_sigma * (m + b / 4.0 * (self.cos_sigma * (2.0 * m_sq - 1.0) - third_term));
        polar_radius * a * (self.sigma - delta_sigma)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::City;

    fn coordinates(id: &str) -> Coordinates {
        City::find(id).unwrap_or_else(|| panic!("no city {id}")).coordinates
    }

    #[test]
    fn distances_and_latency_bounds_match_reference_values() {
        // Kilometres, and round trips in milliseconds in vacuum and in fibre.
        for (from, to, km, vacuum, fibre) in [
            ("nyc", "lon", 5585.0, 37.3, 54.7),
            ("sfo", "sin", 13594.0, 90.7, 133.1),
            ("iad", "pdx", 3519.0, 23.5, 34.5),
            ("iad", "dub", 5480.0, 36.6, 53.7),
            ("iad", "fra", 6570.0, 43.8, 64.3),
            ("iad", "tyo", 10906.0, 72.8, 106.8),
            ("iad", "sin", 15540.0, 103.7, 152.2),
            ("iad", "syd", 15675.0, 104.6, 153.5),
            ("iad", "sao", 7628.0, 50.9, 74.7),
            ("iad", "bom", 12880.0, 85.9, 126.1),
            ("iad", "cpt", 12736.0, 85.0, 124.7),
            ("pdx", "tyo", 7990.0, 53.3, 78.3),
            ("dub", "lon", 464.0, 3.1, 4.5),
            ("dub", "fra", 1091.0, 7.3, 10.7),
            ("fra", "bom", 6570.0, 43.8, 64.3),
            ("fra", "sin", 10262.0, 68.5, 100.5),
            ("bom", "sin", 3902.0, 26.0, 38.2),
            ("sin", "tyo", 5307.0, 35.4, 52.0),
            ("sin", "syd", 6301.0, 42.0, 61.7),
            ("tyo", "syd", 7792.0, 52.0, 76.3),
            ("sao", "syd", 13377.0, 89.2, 131.0),
        ] {
            let (a, b) = (coordinates(from), coordinates(to));
            assert!((a.km_to(b) - km).abs() < 1.0, "{from}-{to}: {} km", a.km_to(b));
            for (medium, ms) in [(Medium::Vacuum, vacuum), (Medium::Fibre, fibre)] {
                let lower_bound = medium.min_delay(a, b).rtt().as_us() as f64 / 1e3;
                assert!(
                    (lower_bound - ms).abs() < 0.06,
                    "{from}-{to}, {medium:?}: {lower_bound} ms"
                );
            }
        }
    }

    #[test]
    fn identical_polar_and_antipodal_points_have_a_distance() {
        let here = Coordinates::new(10.0, 20.0);
        assert!(here.km_to(here) < 1e-6);
        // A quarter of the equator, and the distance from the equator to a pole.
        let (origin, pole) = (Coordinates::new(0.0, 0.0), Coordinates::new(90.0, 0.0));
        assert!((origin.km_to(Coordinates::new(0.0, 90.0)) - 10_018.754).abs() < 0.001);
        assert!((origin.km_to(pole) - 10_001.966).abs() < 0.001);
        // These points are nearly antipodal: the longest possible geodesic is 20,004 km.
        let opposite = origin.km_to(Coordinates::new(0.5, 179.7));
        assert!((opposite / 19_936.3 - 1.0).abs() < 0.006, "{opposite}");
        for point in [origin, here, pole] {
            let km = point.km_to(Coordinates::new(-point.latitude, point.longitude - 180.0));
            assert!((km / 20_003.9 - 1.0).abs() < 0.006, "{point:?}: {km} km to its antipode");
        }
    }
}
