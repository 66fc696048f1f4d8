//! The built-in topologies, from a single zone to the whole planet.

use crate::matrix::IN_REGION;
use crate::{City, Matrix, Region, Rtt, Source};
use i18n::tr;

/// A built-in set of regions with known round-trip times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topology {
    /// Five racks in one zone, with an illustrative round-trip time of 0.3 ms.
    Zone,
    /// Three zones in one region, with an illustrative round-trip time of 1 ms. Azure aims at
    /// [less than about 2 ms](https://learn.microsoft.com/azure/reliability/availability-zones-overview).
    Region,
    /// Dublin, London and Frankfurt.
    Continent,
    /// Three regions in Europe and two in North America.
    Continents,
    /// Eleven regions on six continents.
    Planet,
}

/// The measurements as published. The header has the provider's names for the regions.
const MEASURED: &str = include_str!("../../../../static/rtt/azure-p50-2024-04-09.csv");

impl Topology {
    /// All topologies, from the smallest area to the largest.
    pub const ALL: [Self; 5] =
        [Self::Zone, Self::Region, Self::Continent, Self::Continents, Self::Planet];

    /// Returns the topology's regions and round-trip times.
    #[must_use]
    pub fn matrix(self) -> Matrix {
        match self {
            Self::Zone => uniform(
                &[
                    tr!(const "Rack 1"),
                    tr!(const "Rack 2"),
                    tr!(const "Rack 3"),
                    tr!(const "Rack 4"),
                    tr!(const "Rack 5"),
                ],
                Rtt::us(300),
                Rtt::us(100),
            ),
            Self::Region => uniform(
                &[tr!(const "Zone 1"), tr!(const "Zone 2"), tr!(const "Zone 3")],
                IN_REGION,
                Rtt::us(300),
            ),
            Self::Continent => measured_subset(&["dub", "lon", "fra"]),
            Self::Continents => measured_subset(&["dub", "lon", "fra", "iad", "sea"]),
            Self::Planet => measured(),
        }
    }
}

/// Returns a matrix with one round-trip time `between` any two regions, and another `within` each.
fn uniform(names: &[&'static str], between: Rtt, within: Rtt) -> Matrix {
    let regions = names.iter().map(|name| Region::built_in(name)).collect();
    Matrix::new(regions, Source::Illustrative, |from, to| if from == to { within } else { between })
}

fn measured_subset(ids: &[&str]) -> Matrix {
    let planet = measured();
    let indices: Vec<_> = ids.iter().filter_map(|id| planet.find(id)).collect();
    planet.submatrix(&indices)
}

/// Returns the measured matrix, whose regions are named after their cities.
fn measured() -> Matrix {
    // The matrix is cached, because reports request it several times a second.
    static MATRIX: std::sync::LazyLock<Matrix> = std::sync::LazyLock::new(parse_measured);
    MATRIX.clone()
}

/// Reads the embedded file, which is a square table of whole milliseconds. The reader of users'
/// tables is not used here, because it would add over 20 KB (3 %) to the pages with this matrix.
fn parse_measured() -> Matrix {
    let (mut regions, mut rtts) = (Vec::new(), Vec::new());
    for line in MEASURED.split('\n').skip(1) {
        let mut cells = line.split(',').map(str::trim);
        regions.extend(cells.next().and_then(City::find).map(Region::of));
        // The cells on the diagonal hold no number.
        rtts.extend(
            cells.map(|cell| cell.parse().map_or(IN_REGION, |ms: u32| Rtt::us(ms * 1_000))),
        );
    }
    let count = regions.len();
    Matrix::new(regions, Source::Measured, |from, to| rtts[from * count + to])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Medium;

    #[test]
    fn no_measured_time_is_faster_than_light_in_fibre() {
        let planet = Topology::Planet.matrix();
        assert!(planet.has_coordinates());
        assert_eq!(planet.regions().len(), 11);
        for (from, to) in
            (0..121).map(|index| (index / 11, index % 11)).filter(|(from, to)| from != to)
        {
            let lower_bound = planet.min_delay(from, to, Medium::Fibre).expect("coordinates").rtt();
            assert!(
                planet.rtt(from, to) > lower_bound,
                "{from} to {to}: {lower_bound} ms in fibre"
            );
        }
    }

    #[test]
    fn the_general_reader_gives_the_same_measurements() {
        let (table, planet) = (crate::RttTable::read(MEASURED).expect("a table"), measured());
        for (from, to) in (0..121).map(|index| (index / 11, index % 11)) {
            assert_eq!(planet.find(&table.names()[from]), Some(from));
            assert_eq!(table.round_trip(from, to), Some(planet.round_trip(from, to)));
            assert_eq!(table.rtt(from, to).unwrap_or(IN_REGION), planet.rtt(from, to));
        }
    }

    #[test]
    fn each_direction_keeps_its_own_time() {
        let planet = Topology::Planet.matrix();
        let [virginia, dublin] = ["iad", "North Europe"].map(|name| planet.find(name).expect(name));
        assert_eq!(planet.rtt(virginia, dublin), Rtt::us(68_000));
        assert_eq!(planet.rtt(dublin, virginia), Rtt::us(70_000));
        assert_eq!(planet.one_way(dublin, virginia).as_us(), 35_000);
        assert_eq!(planet.round_trip(dublin, virginia), Rtt::us(69_000));
    }

    #[test]
    fn every_topology_has_its_regions() {
        let counts = Topology::ALL.map(|topology| topology.matrix().regions().len());
        assert_eq!(counts, [5, 3, 3, 5, 11]);
    }
}
