//! Reads a user's table of round-trip times, and selects regions from it.
//!
//! A table is either a matrix, which `grid` reads, or a list with one pair of regions per line,
//! which `pairs` reads. `cells` turns the cells of both layouts into times. A page stores the
//! selected regions in its link, which limits their number and the length of their names.

mod cells;
mod grid;
mod one_way;
mod pairs;

use crate::link::{self, NAME_MAX};
use crate::matrix::IN_REGION;
use crate::partial::{PartialMatrix, REGIONS_MAX};
use crate::{City, Matrix, Medium, Region, Rtt};
use cells::{Times, join_limited, name_key};
use i18n::{tr, translate};
use input::quote;

/// The maximum number of notes about one table. Further notes are only counted.
const NOTES_MAX: usize = 8;
/// The maximum number of regions that an error message lists.
const LISTED_NAMES_MAX: usize = 20;

const NOT_A_TABLE: &str = tr!(
    const "This is not a table of round-trip times. The first row and the first column must name \
           the same regions, or each line must name two regions and a time."
);

/// All regions and times of a user's table. Regions are identified by their index in
/// [`RttTable::names`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RttTable {
    names: Vec<String>,
    times: Times,
    summary: String,
    notes: Vec<String>,
}

impl RttTable {
    /// Reads a full or triangular matrix, or one pair of regions per line. Times without a unit are
    /// milliseconds. `docs/histories.md` describes the accepted forms.
    ///
    /// # Errors
    /// The text is not such a table, or it is ambiguous. The message names the line or cell.
    pub fn read(text: &str) -> Result<Self, String> {
        let text = input::normalize(text);
        // A reader returns `None` if the text does not have its layout. A matrix of one region
        // counts as no matrix, because it arises when a title happens to name a row.
        let grid = grid::read(&text)
            .filter(|result| !result.as_ref().is_ok_and(|cells| cells.names.len() < 2));
        let Some(result) = grid.or_else(|| pairs::read(&text)) else {
            return Err(translate(NOT_A_TABLE).to_owned());
        };
        let mut cells = result?;
        if cells.names.len() < 2 {
            return Err(tr!("A table needs at least 2 regions.").to_owned());
        }
        let (times, summary) = cells.times()?;
        let mut notes = cells.notes;
        if notes.len() > NOTES_MAX {
            let more = notes.len() - NOTES_MAX;
            notes.truncate(NOTES_MAX);
            notes.push(tr!("Further problems that are not listed: {more}."));
        }
        if times.keys().all(|(from, to)| from == to) {
            notes.insert(0, tr!("The table has no time between two regions.").to_owned());
            return Err(notes.join(" "));
        }
        Ok(Self { names: cells.names, times, summary, notes })
    }

    /// Returns the names of all regions, as the table spells them.
    #[must_use]
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// Describes what was read: the layout, the counts, the unit and the skipped lines.
    #[must_use]
    pub fn summary(&self) -> &str {
        &self.summary
    }

    /// Returns a warning for each cell, row or column that was not used.
    #[must_use]
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// Returns the time that the table gives for a round trip that starts in `from`.
    #[must_use]
    pub fn rtt(&self, from: usize, to: usize) -> Option<Rtt> {
        self.times.get(&(from, to)).map(|(rtt, _line)| *rtt)
    }

    /// Returns the time of a request and its response, as [`Matrix::round_trip`] does, or `None` if
    /// the table has neither direction.
    #[must_use]
    pub fn round_trip(&self, from: usize, to: usize) -> Option<Rtt> {
        let (forward, reverse) = (self.rtt(from, to), self.rtt(to, from));
        let forward = forward.or(reverse).or((from == to).then_some(IN_REGION))?;
        let total_us = forward.one_way().as_us() + reverse.unwrap_or(forward).one_way().as_us();
        Some(Rtt::us(total_us as u32))
    }

    /// Finds a region by its name. Failing that, it tries other letter case, accents and
    /// punctuation, one word of a longer name, and another name of the same city.
    ///
    /// # Errors
    /// No region matches, or several match equally well.
    pub fn find(&self, name: &str) -> Result<usize, String> {
        let name = name.trim();
        let id = |name: &str| Region::named(name).id;
        let alphanumeric_key =
            |name: &str| name_key(name).chars().filter_map(strip_accent).collect::<String>();
        let city =
            |name: &str| City::find(name).or_else(|| City::find(&id(name))).map(|city| city.id);
        let has_word = |known: &str| {
            let mut words = known.split(|c: char| c.is_whitespace() || "(),".contains(c));
            !name.is_empty() && words.any(|word| word.eq_ignore_ascii_case(name))
        };
        // The first matcher that finds any region decides.
        let matchers: [&dyn Fn(&str) -> bool; 6] = [
            &|known| name_key(known) == name_key(name),
            &|known| id(known) == id(name),
            &|known| alphanumeric_key(known) == alphanumeric_key(name),
            // The name may have been truncated for a link.
            &|known| id(&link::normalize_name(known)) == id(name),
            // Only a code such as `us-east-1` identifies a region; `east` does not.
            &|known| name.contains(['-', '_']) && has_word(known),
            &|known| city(name).is_some() && city(known) == city(name),
        ];
        let names = |indices: &[usize]| {
            join_limited(indices.iter().map(|&index| quote(&self.names[index])), LISTED_NAMES_MAX)
        };
        let all: Vec<_> = (0..self.names.len()).collect();
        // The looser matchers ignore punctuation, which tells 10.0.1.11 from 10.0.11.1.
        let address = |name: &str| name.parse::<core::net::IpAddr>().ok();
        let has_address = |known: &str| address(known) == address(name) || has_word(known);
        let address_matchers: [&dyn Fn(&str) -> bool; 1] = [&has_address];
        for matcher in if address(name).is_some() { &address_matchers[..] } else { &matchers } {
            let found: Vec<_> =
                all.iter().copied().filter(|&index| matcher(&self.names[index])).collect();
            match found[..] {
                [] => {}
                [only] => return Ok(only),
                _ => {
                    return Err(tr!(
                        "\"{name}\" could be {regions}",
                        name = quote(name),
                        regions = names(&found)
                    ));
                }
            }
        }
        Err(tr!(
            "unknown region \"{name}\"; expected one of {regions}",
            name = quote(name),
            regions = names(&all)
        ))
    }

    /// Builds the matrix of the regions in `selection` for a page, with warnings about the
    /// selection.
    ///
    /// It takes the first [`REGIONS_MAX`] of them, and leaves out regions until every pair has a
    /// time. Names are adapted to a link and stay distinct. The matrix is `None` if fewer than two
    /// regions remain.
    #[must_use]
    pub fn select(&self, selection: &[usize]) -> (Option<Matrix>, Vec<String>) {
        let mut notes = Vec::new();
        if selection.len() > REGIONS_MAX {
            let count = selection.len();
            notes.push(tr!(
                "The table has {count} regions; only the first {limit} are used.",
                limit = REGIONS_MAX
            ));
        }
        let selection = &selection[..selection.len().min(REGIONS_MAX)];
        let mut names = Vec::new();
        for &index in selection {
            let name = name_for_link(&self.names[index], &names);
            if name_key(&name) != name_key(&self.names[index]) {
                notes.push(tr!(
                    "{original} is shown as {name}.",
                    original = quote(&self.names[index])
                ));
            }
            names.push(name);
        }
        let row = |&from: &usize| selection.iter().map(|&to| self.rtt(from, to)).collect();
        let rtts = selection.iter().map(row).collect();
        let matrix = PartialMatrix { names, rtts }.complete(&mut notes);
        notes.extend(matrix.as_ref().and_then(first_faster_than_light));
        (matrix, notes)
    }

    /// Returns a warning if the time between two regions is less than light needs.
    #[must_use]
    pub fn implausible(&self, from: usize, to: usize) -> Option<String> {
        let regions = [from, to].map(|index| Region::named(&self.names[index].replace('_', " ")));
        faster_than_light(regions.each_ref(), self.rtt(from, to).or(self.rtt(to, from))?)
    }
}

/// Returns a lower-case letter or digit without its accent, or `None` for any other character.
fn strip_accent(letter: char) -> Option<char> {
    let mut replacements =
        "àáâãäåçèéêëìíîïñòóôõöùúûüý".chars().zip("aaaaaaceeeeiiiinooooouuuuy".chars());
    let letter =
        replacements.find(|(accented, _)| *accented == letter).map_or(letter, |(_, base)| base);
    letter.is_alphanumeric().then_some(letter)
}

/// Returns a warning about the first time in the matrix that is less than light needs.
fn first_faster_than_light(matrix: &Matrix) -> Option<String> {
    let regions = matrix.regions();
    let indices = || 0..regions.len();
    let mut pairs = indices().flat_map(|from| indices().map(move |to| (from, to)));
    pairs.find_map(|(from, to)| {
        faster_than_light([&regions[from], &regions[to]], matrix.rtt(from, to))
    })
}

fn faster_than_light([from, to]: [&Region; 2], rtt: Rtt) -> Option<String> {
    let lower_bound = Medium::Vacuum.min_delay(from.coordinates?, to.coordinates?).rtt();
    (rtt < lower_bound).then(|| {
        tr!(
            "{from} to {to}: {rtt} ms is less than the {minimum} ms that light needs for the \
             round trip. Are these one-way delays?",
            from = from.name,
            to = to.name,
            minimum = lower_bound.as_us() / 1_000
        )
    })
}

/// Returns a name that survives a link, and whose id differs from the ids of `taken`. A long name
/// loses its middle, because similar regions differ at the end.
fn name_for_link(name: &str, taken: &[String]) -> String {
    let words = name.split(link::is_name_separator).filter(|word| !word.is_empty());
    let chars: Vec<char> = words.collect::<Vec<_>>().join(" ").chars().collect();
    let id = |name: &str| Region::named(name).id;
    // The first attempt has no suffix. The next ones end with " 2", " 3" and so on.
    let mut suffix = String::new();
    for number in 2.. {
        let max_length = NAME_MAX - suffix.len();
        let mut short: String = if chars.len() <= max_length {
            chars.iter().collect()
        } else {
            // The two halves leave one character for the ellipsis.
            let start = &chars[..max_length / 2];
            let end = &chars[chars.len() - (max_length - 1) / 2..];
            start.iter().chain(&['…']).chain(end).collect()
        };
        short = link::normalize_name(&(short + &suffix));
        if !id(&short).is_empty() && taken.iter().all(|other| id(other) != id(&short)) {
            return short;
        }
        suffix = format!(" {number}");
    }
    unreachable!("only a few names are taken")
}
