//! Finds out why a printed sequence shows only a part of its run.

use super::{PrintOptions, print_scene};
use crate::Figure;
use crate::sketch::PRINT_HEIGHT_MAX;
use i18n::tr;
use machine::Time;

/// The reason why a picture shows only a part of its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Excerpt {
    /// The whole run needs this height in CSS pixels, and the picture is lower.
    TooLow(u32),
    /// The whole run exceeds the limit of a picture.
    TooLong,
    /// The run has more events than a sketch records, so the picture ends at this time.
    Truncated(Time),
}

impl Excerpt {
    /// Returns the warning for the user.
    #[must_use]
    pub fn warning(self) -> String {
        match self {
            Self::TooLow(height) => tr!(
                "The picture shows only a part of the run. The whole run needs a height of {height} pixels."
            ),
            Self::Truncated(time) => tr!(
                "The picture ends at {time} s, because the run has too many events. Shorten the \
                 waits, or end the picture earlier."
            ),
            Self::TooLong => tr!(
                "The picture shows only a part of the run, because the whole run needs a height of \
                 more than {limit} pixels. Shorten the run, or end the picture earlier.",
                limit = PRINT_HEIGHT_MAX as u32
            ),
        }
    }
}

/// Returns the reason, if the picture is a sequence that omits a part of its run.
pub fn excerpt(figure: &mut Figure, options: &PrintOptions) -> Option<Excerpt> {
    let is_excerpt = |figure: &mut Figure, options| print_scene(figure, options).is_excerpt;
    let sheet = figure.entry().is_sequence(options.view).then(|| figure.sheet())?.ok()?;
    // Without requests, a sequence ends with its outcome, however long the run is.
    let is_truncated = sheet.runs.iter().any(|(_, it)| it.is_truncated && !it.requests.is_empty());
    if is_truncated && sheet.chosen_time.is_none_or(|at| at > sheet.end()) {
        return Some(Excerpt::Truncated(sheet.end()));
    }
    if !is_excerpt(figure, options) {
        return None;
    }
    let mut whole = PrintOptions { is_size_exact: false, ..options.clone() };
    whole.fit_height(figure);
    let height = whole.size.1 as u32;
    Some(if is_excerpt(figure, &whole) { Excerpt::TooLong } else { Excerpt::TooLow(height) })
}
