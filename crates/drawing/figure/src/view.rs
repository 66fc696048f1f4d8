//! The description of one view of a diagram.

use i18n::translate;
use serde::Serialize;

/// The index of the main picture among a diagram's views.
pub const MAIN_VIEW: usize = 0;

/// One view of a run.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct View {
    /// Stable id.
    pub id: &'static str,
    /// The view's name, on its tab or in the menu "Inspect".
    pub label: &'static str,
    /// One or two sentences on how to read the view. They are the caption when it is opened.
    pub about: &'static str,
    /// True if the picture does not depend on the playhead, so that it has no playback bar.
    pub timeless: bool,
    /// True if the view has a tab beside that of the main picture. The menu "Inspect" offers some of the others.
    pub tab: bool,
}

impl View {
    /// Creates a view that follows the playhead.
    #[must_use]
    pub const fn new(id: &'static str, label: &'static str) -> Self {
        Self { id, label, about: "", timeless: false, tab: false }
    }

    /// Sets the view's [description](Self::about).
    #[must_use]
    pub const fn about(self, about: &'static str) -> Self {
        Self { about, ..self }
    }

    /// Gives the view a [tab](Self::tab). A diagram has at most two such views.
    #[must_use]
    pub const fn with_tab(self) -> Self {
        Self { tab: true, ..self }
    }

    /// Marks the view as [timeless](Self::timeless).
    #[must_use]
    pub const fn timeless(self) -> Self {
        Self { timeless: true, ..self }
    }

    /// Returns the view with its texts, which are message keys, in the reader's language.
    #[must_use]
    pub fn translated(&self) -> Self {
        Self { label: translate(self.label), about: translate(self.about), ..*self }
    }
}
