//! The items of the menu "Inspect". A link can open every view, but the menu *offers* only those that
//! suit the present run.

use crate::Figure;
use i18n::{tr, translate};
use serde::Serialize;

/// A view in the menu "Inspect".
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ViewOffer"))]
pub struct Offer {
    /// The view's id.
    pub view: &'static str,
    /// One line that says what the view shows.
    pub summary: &'static str,
    /// True if the view is too dense for a phone, so that only a wide figure offers it.
    pub needs_width: bool,
    /// The test of a figure's settings that decides if the menu has the view.
    #[serde(skip)]
    pub suits: fn(&Figure) -> bool,
}

impl Offer {
    /// The sequence of a script. With steady traffic, it would have hundreds of arrows.
    pub const SEQUENCE: Self =
        Self::new("sequence", tr!(const "The requests and their messages, in order"))
            .when(Figure::has_short_sequence);

    /// Creates an offer that suits every run.
    #[must_use]
    pub const fn new(view: &'static str, summary: &'static str) -> Self {
        Self { view, summary, needs_width: false, suits: |_| true }
    }

    /// Limits the offer to the runs that it [suits](Self::suits).
    #[must_use]
    pub const fn when(self, suits: fn(&Figure) -> bool) -> Self {
        Self { suits, ..self }
    }

    /// Limits the offer to [wide figures](Self::needs_width).
    #[must_use]
    pub const fn when_wide(self) -> Self {
        Self { needs_width: true, ..self }
    }

    /// Returns the offer with its summary, which is a message key, in the reader's language.
    #[must_use]
    pub fn translated(&self) -> Self {
        Self { summary: translate(self.summary), ..*self }
    }
}
