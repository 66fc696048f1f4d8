//! The table `[incident]`, which ties a story file to a real event and its sources.

use i18n::{tr, translate};
use serde::Deserialize;
use std::fmt;

/// The facts about a real event, and the differences between the event and its simulation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Account {
    /// The event's name.
    pub title: String,
    /// The date of the event or of its publication.
    pub date: Date,
    /// The kind of event.
    pub kind: Kind,
    /// A short description of the event.
    pub summary: String,
    /// The id of the diagram whose result explains the event.
    pub result: String,
    /// That result, and the reason why it applies.
    pub explanation: String,
    /// The label of the switch that applies the fix.
    pub fix: String,
    /// The ids of the verdicts that the figures show instead of the diagram's result.
    #[serde(default)]
    pub verdicts: Vec<String>,
    /// The facts and numbers that come from the sources.
    pub reported: Vec<String>,
    /// The numbers and choices that belong to the model.
    pub modelled: Vec<String>,
    /// The parts of the event that the model leaves out.
    pub omitted: Vec<String>,
    /// The publications that describe the event.
    pub sources: Vec<Source>,
}

/// A publication that describes an incident.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    /// The publication's title.
    pub title: String,
    /// The person or organisation that wrote it.
    pub author: String,
    /// Its address.
    pub url: String,
}

/// The kind of an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// A failure of a service in production.
    Outage,
    /// A failure that a Jepsen analysis found.
    Test,
    /// A flaw in a published algorithm or program.
    Bug,
    /// A failure that an author derived by reasoning.
    Argument,
}

impl Kind {
    /// Returns the name that readers see.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Outage => tr!("kind of incident" => "Outage"),
            Self::Test => tr!("kind of incident" => "Jepsen test"),
            Self::Bug => tr!("kind of incident" => "Bug"),
            Self::Argument => tr!("kind of incident" => "Published argument"),
        }
    }
}

/// A year, a month or a day. Files write it as `2018`, `2018-10` or `2018-10-21`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub struct Date {
    year: usize,
    month: Option<usize>,
    day: Option<usize>,
}

const MONTHS: [&str; 12] = [
    tr!(const "January"),
    tr!(const "February"),
    tr!(const "March"),
    tr!(const "April"),
    tr!(const "May"),
    tr!(const "June"),
    tr!(const "July"),
    tr!(const "August"),
    tr!(const "September"),
    tr!(const "October"),
    tr!(const "November"),
    tr!(const "December"),
];

impl TryFrom<String> for Date {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let numbers: Result<Vec<usize>, _> = text.split('-').map(str::parse).collect();
        let (year, month, day) = match numbers.unwrap_or_default()[..] {
            [year @ 1000..=9999] => (year, None, None),
            [year @ 1000..=9999, month @ 1..=12] => (year, Some(month), None),
            [year @ 1000..=9999, month @ 1..=12, day @ 1..=31] => (year, Some(month), Some(day)),
            _ => return Err(format!("{text:?} is not a date such as \"2018\" or \"2018-10-21\"")),
        };
        Ok(Self { year, month, day })
    }
}

/// Writes the date with the name of its month, as in `21 October 2018`.
impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let year = self.year;
        f.write_str(&match (self.month.map(|month| translate(MONTHS[month - 1])), self.day) {
            (Some(month), Some(day)) => tr!("date" => "{day} {month} {year}"),
            (Some(month), None) => tr!("date" => "{month} {year}"),
            (None, _) => tr!("date" => "{year}"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn formatted(text: &str) -> Option<String> {
        Date::try_from(text.to_owned()).ok().map(|date| date.to_string())
    }

    #[test]
    fn a_date_is_a_year_a_month_or_a_day() {
        assert_eq!(formatted("2014").as_deref(), Some("2014"));
        assert_eq!(formatted("2015-07").as_deref(), Some("July 2015"));
        assert_eq!(formatted("2020-11-02").as_deref(), Some("2 November 2020"));
        for invalid in ["", "21-10-2018", "2018-00", "2018-13-01", "2018-10-32", "October 2018"] {
            assert_eq!(formatted(invalid), None, "{invalid}");
        }
    }
}
