//! Round-trip times between regions.

use crate::{City, Coordinates, Medium, OneWayDelay, Rtt};
use i18n::{tr, translate};

/// The round-trip times between a set of regions, and the source of those times.
#[derive(Clone, Debug, PartialEq)]
pub struct Matrix {
    regions: Vec<Region>,
    /// The times in row-major order. Row `i` holds the round trips that start in region `i`.
    rtts: Vec<Rtt>,
    source: Source,
}

/// A location that can host replicas and clients.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// The name in lower case with `-` between words. A measured region has its city's id: `dub`.
    pub id: String,
    /// The name in links and lookups. A page shows [`Region::label`].
    pub name: String,
    /// The coordinates of the region's city, if known.
    pub coordinates: Option<Coordinates>,
    /// The name as the key of a message, unless the user chose the name.
    key: Option<&'static str>,
}

/// The origin of a matrix's round-trip times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// Measurements between the regions of one cloud provider.
    Measured,
    /// Typical values that were not measured.
    Illustrative,
    /// Values that the user provided.
    Pasted,
}

/// The default round-trip time between two machines in one region. The value is illustrative.
pub(crate) const IN_REGION: Rtt = Rtt::us(1_000);

impl Source {
    /// Returns the attribution to show with the times. For measurements, it names the provider,
    /// percentile, date and licence.
    #[must_use]
    pub fn text(self) -> &'static str {
        match self {
            Self::Measured => {
                tr!("Round-trip times between Azure regions: median (P50) of the 30 days to 9 \
                     April 2024. Microsoft, azure-docs, CC BY 4.0. Within a region: 1 ms, \
                     illustrative. Places are cities, not data centres.")
            }
            Self::Illustrative => tr!("Illustrative round-trip times, not measured."),
            Self::Pasted => tr!("Round-trip times that you provided."),
        }
    }
}

impl Region {
    /// Returns the name in the reader's language. A name that the user chose stays as it is.
    #[must_use]
    pub fn label(&self) -> &str {
        self.key.map_or(&self.name, |key| translate(key))
    }

    /// Creates a built-in region without coordinates. `key` is its English name.
    pub(crate) fn built_in(key: &'static str) -> Self {
        Self { key: Some(key), ..Self::named(key) }
    }

    /// Creates a region that is named after a city.
    pub(crate) fn of(city: &City) -> Self {
        let (id, name) = (city.id.to_owned(), city.name.to_owned());
        Self { id, name, coordinates: Some(city.coordinates), key: Some(city.name) }
    }

    /// Creates a region with any name. It has coordinates if the name is a known city or region.
    pub(crate) fn named(name: &str) -> Self {
        // Each run of ASCII spaces and punctuation inside the name becomes one hyphen.
        let mut id = String::new();
        for c in name.chars() {
            if c.is_ascii_alphanumeric() || !c.is_ascii() {
                id.push(c.to_ascii_lowercase());
            } else if !id.is_empty() && !id.ends_with('-') {
                id.push('-');
            }
        }
        Self {
            id: id.trim_end_matches('-').to_owned(),
            name: name.to_owned(),
            coordinates: City::find(name).map(|city| city.coordinates),
            key: None,
        }
    }
}

impl Matrix {
    /// Creates a matrix by calling `rtt` for every ordered pair of regions, including the diagonal.
    pub(crate) fn new(
        regions: Vec<Region>,
        source: Source,
        rtt: impl Fn(usize, usize) -> Rtt,
    ) -> Self {
        let count = regions.len();
        let rtts = (0..count * count).map(|index| rtt(index / count, index % count)).collect();
        Self { regions, rtts, source }
    }

    /// Returns the regions. The other methods identify a region by its index in this list.
    #[must_use]
    pub fn regions(&self) -> &[Region] {
        &self.regions
    }

    /// Returns the origin of the round-trip times.
    #[must_use]
    pub const fn source(&self) -> Source {
        self.source
    }

    /// Returns the index of the region with this id or name, or else of a region in the named city.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<usize> {
        let name = name.trim();
        let matches_name = |region: &Region| {
            region.id.eq_ignore_ascii_case(name) || region.name.eq_ignore_ascii_case(name)
        };
        self.regions.iter().position(matches_name).or_else(|| {
            let coordinates = City::find(name)?.coordinates;
            self.regions.iter().position(|region| region.coordinates == Some(coordinates))
        })
    }

    /// Returns the measured or given time of a round trip that starts in `from`. A round trip that
    /// starts in `to` may take a different time.
    #[must_use]
    pub fn rtt(&self, from: usize, to: usize) -> Rtt {
        self.rtts[from * self.regions.len() + to]
    }

    /// Returns the delay of one message: half the time of a round trip that starts in `from`.
    #[must_use]
    pub fn one_way(&self, from: usize, to: usize) -> OneWayDelay {
        self.rtt(from, to).one_way()
    }

    /// Returns the time that a request and its response take in a simulation: the sum of the
    /// one-way delays in both directions.
    #[must_use]
    pub fn round_trip(&self, from: usize, to: usize) -> Rtt {
        let total_us = self.one_way(from, to).as_us() + self.one_way(to, from).as_us();
        Rtt::us(total_us as u32)
    }

    /// Returns the regions in `to`, sorted by round-trip time from `from`. The sort is stable.
    ///
    /// A region may appear more than once, for example if it hosts two replicas.
    #[must_use]
    pub fn nearest(&self, from: usize, to: &[usize]) -> Vec<usize> {
        let mut sorted = Vec::with_capacity(to.len());
        for &region in to {
            let rtt = self.round_trip(from, region);
            let index = sorted.partition_point(|&other| self.round_trip(from, other) <= rtt);
            sorted.insert(index, region);
        }
        sorted
    }

    /// Returns the one-way delay of light in `medium` between two regions, or `None` if either
    /// region has no coordinates.
    #[must_use]
    pub fn min_delay(&self, from: usize, to: usize, medium: Medium) -> Option<OneWayDelay> {
        Some(medium.min_delay(self.regions[from].coordinates?, self.regions[to].coordinates?))
    }

    /// Returns a matrix of the same regions with the round-trip times of light in `medium`, or
    /// `None` if any region has no coordinates.
    #[must_use]
    pub fn at_light_speed(&self, medium: Medium) -> Option<Self> {
        let lower_bound =
            |from, to| self.min_delay(from, to, medium).map_or(Rtt::us(0), OneWayDelay::rtt);
        self.has_coordinates().then(|| Self::new(self.regions.clone(), self.source, lower_bound))
    }

    /// Returns true if every region has coordinates and can therefore be drawn on a map.
    #[must_use]
    pub fn has_coordinates(&self) -> bool {
        self.regions.iter().all(|region| region.coordinates.is_some())
    }

    /// Returns the submatrix of the regions in `indices`, in that order.
    #[must_use]
    pub fn submatrix(&self, indices: &[usize]) -> Self {
        let regions = indices.iter().map(|&index| self.regions[index].clone()).collect();
        Self::new(regions, self.source, |from, to| self.rtt(indices[from], indices[to]))
    }
}
