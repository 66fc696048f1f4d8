//! Round-trip times between regions.

use crate::{City, Medium, OneWay, Place, Rtt};

/// The round-trip times between some regions, and where they come from.
#[derive(Clone, Debug, PartialEq)]
pub struct Matrix {
    regions: Vec<Region>,
    /// Row after row; in row `i` stand the round trips begun in region `i`.
    rtts: Vec<Rtt>,
    source: Source,
}

/// A place where replicas and clients may stand.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// Its name in small letters with `-` between words; a measured region's is its city's: `dub`.
    pub id: String,
    /// For people.
    pub name: String,
    /// The coordinates of its city, if it is known.
    pub place: Option<Place>,
}

/// Where the round-trip times of a matrix come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// Between the regions of one provider.
    Measured,
    /// Of the usual size, and measured nowhere.
    Illustrative,
    /// The reader's own.
    Pasted,
}

/// The round trip between two machines of one region where nothing else is said: illustrative.
pub(crate) const IN_REGION: Rtt = Rtt::us(1_000);

impl Source {
    /// What was measured, which percentile, when, and under which licence it is shown.
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::Measured => {
                "Round-trip times between Azure regions: median (P50) of the 30 days to 9 April 2024. \
                 Microsoft, azure-docs, CC BY 4.0. Within a region: 1 ms, illustrative. Places are \
                 cities, not data centres."
            }
            Self::Illustrative => "Illustrative round-trip times, not measured.",
            Self::Pasted => "Round-trip times that you provided.",
        }
    }
}

impl Region {
    /// A region that is named after a city.
    pub(crate) fn of(city: &City) -> Self {
        let (id, name) = (city.id.to_owned(), city.name.to_owned());
        Self { id, name, place: Some(city.place) }
    }

    /// A region of any name; it has a place if the name is that of a known city or region.
    pub(crate) fn named(name: &str) -> Self {
        let mut id = String::new();
        for letter in name.chars() {
            if letter.is_ascii_alphanumeric() || !letter.is_ascii() {
                id.push(letter.to_ascii_lowercase());
            } else if !id.is_empty() && !id.ends_with('-') {
                id.push('-');
            }
        }
        let place = City::find(name).map(|city| city.place);
        Self { id: id.trim_end_matches('-').to_owned(), name: name.to_owned(), place }
    }
}

impl Matrix {
    /// A matrix from the round trip of each ordered pair, those within a region included.
    pub(crate) fn new(
        regions: Vec<Region>,
        source: Source,
        rtt: impl Fn(usize, usize) -> Rtt,
    ) -> Self {
        let count = regions.len();
        let rtts = (0..count * count).map(|at| rtt(at / count, at % count)).collect();
        Self { regions, rtts, source }
    }

    /// The regions; everything else is asked by their places in this list.
    #[must_use]
    pub fn regions(&self) -> &[Region] {
        &self.regions
    }

    /// Where the round-trip times come from.
    #[must_use]
    pub const fn source(&self) -> Source {
        self.source
    }

    /// The region of this id or name, or one in the city of this name.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<usize> {
        let name = name.trim();
        let is = |region: &Region| {
            region.id.eq_ignore_ascii_case(name) || region.name.eq_ignore_ascii_case(name)
        };
        self.regions.iter().position(is).or_else(|| {
            let place = City::find(name)?.place;
            self.regions.iter().position(|region| region.place == Some(place))
        })
    }

    /// The round trip begun in `from`, as it was measured or given. The one begun in `to` may differ.
    #[must_use]
    pub fn rtt(&self, from: usize, to: usize) -> Rtt {
        self.rtts[from * self.regions.len() + to]
    }

    /// The delay of one message: half the round trip begun where it is sent.
    #[must_use]
    pub fn one_way(&self, from: usize, to: usize) -> OneWay {
        self.rtt(from, to).one_way()
    }

    /// What a request and its answer take in a run: one way there, and one way back.
    #[must_use]
    pub fn round_trip(&self, from: usize, to: usize) -> Rtt {
        let both = self.one_way(from, to).as_us() + self.one_way(to, from).as_us();
        Rtt::us(both as u32)
    }

    /// The regions of `to` with the shortest round trip from `from` first; equals keep their order.
    ///
    /// A region may be listed more than once, as when two replicas stand in it.
    #[must_use]
    pub fn nearest(&self, from: usize, to: &[usize]) -> Vec<usize> {
        let mut sorted = Vec::with_capacity(to.len());
        for &region in to {
            let far = self.round_trip(from, region);
            let at = sorted.partition_point(|&other| self.round_trip(from, other) <= far);
            sorted.insert(at, region);
        }
        sorted
    }

    /// The least one-way delay that physics allows; none if a region's place is not known.
    #[must_use]
    pub fn floor(&self, from: usize, to: usize, medium: Medium) -> Option<OneWay> {
        Some(medium.floor(self.regions[from].place?, self.regions[to].place?))
    }

    /// The same regions, as near to each other as physics allows; none if a region's place is not known.
    #[must_use]
    pub fn floors(&self, medium: Medium) -> Option<Self> {
        let floor = |from, to| self.floor(from, to, medium).map_or(Rtt::us(0), OneWay::rtt);
        self.has_places().then(|| Self::new(self.regions.clone(), self.source, floor))
    }

    /// Whether every region can be put on a map.
    #[must_use]
    pub fn has_places(&self) -> bool {
        self.regions.iter().all(|region| region.place.is_some())
    }

    /// These regions alone, in this order.
    #[must_use]
    pub fn only(&self, keep: &[usize]) -> Self {
        let regions = keep.iter().map(|&at| self.regions[at].clone()).collect();
        Self::new(regions, self.source, |from, to| self.rtt(keep[from], keep[to]))
    }
}
