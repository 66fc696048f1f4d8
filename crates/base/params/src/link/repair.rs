//! Restores the values that a mail or chat program has made invalid.
//!
//! A name may contain any character, so only the diagram can tell whether a value is damaged.

use super::{Link, appended};
use percent_encoding::percent_decode_str;

/// The largest number of values that are tried without their endings.
const ENDINGS_MAX: usize = 8;

impl Link {
    /// Returns the link decoded once more, or without text that follows a value, if it then has
    /// fewer warnings. A valid link therefore stays as it is.
    #[must_use]
    pub fn repaired(&self, count_warnings: &dyn Fn(&Self) -> usize) -> Self {
        let shortened = self.clone().without_endings(count_warnings);
        let Some(decoded) = self.decoded_again() else { return shortened };
        let decoded = decoded.without_endings(count_warnings);
        if count_warnings(&decoded) < count_warnings(&shortened) { decoded } else { shortened }
    }

    /// Undoes a second percent-encoding. Returns `None` if that changes no value.
    pub(super) fn decoded_again(&self) -> Option<Self> {
        let mut link = self.clone();
        for value in link.values_mut() {
            if let Ok(decoded) = percent_decode_str(value).decode_utf8() {
                *value = decoded.into_owned();
            }
        }
        (link != *self).then_some(link)
    }

    fn without_endings(mut self, count_warnings: &dyn Fn(&Self) -> usize) -> Self {
        let values = self.values_mut().enumerate();
        let shortened = values.filter_map(|(index, it)| Some((index, before_ending(it)?.len())));
        let shortened: Vec<_> = shortened.take(ENDINGS_MAX).collect();
        for (index, length) in shortened {
            let mut candidate = self.clone();
            candidate.values_mut().nth(index).expect("the same values").truncate(length);
            if count_warnings(&candidate) < count_warnings(&self) {
                self = candidate;
            }
        }
        self
    }

    /// Returns the values that only a diagram can check.
    fn values_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let own = [&mut self.ev, &mut self.names, &mut self.panes, &mut self.notes];
        self.pairs.iter_mut().map(|(_, value)| value).chain(own).chain(&mut self.example)
    }
}

/// Returns a value without the name of a panel, as in `cp#lanes`, or without the rest of a sentence.
fn before_ending(value: &str) -> Option<&str> {
    let before_mark = appended::before_mark(value);
    let is_panel = |name: &str| name.chars().all(|it| it.is_ascii_lowercase() || it == '-');
    match before_mark.unwrap_or(value).rsplit_once('#') {
        Some((before, panel)) if !before.is_empty() && is_panel(panel) => Some(before),
        _ => before_mark,
    }
}
