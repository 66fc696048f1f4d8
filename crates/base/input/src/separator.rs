//! The separators between the cells of a table.

use i18n::tr;

/// The separator between the cells of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Separator {
    /// One tab.
    Tab,
    /// A semicolon.
    Semicolon,
    /// A comma.
    Comma,
    /// A vertical bar, as in Markdown or the output of a database shell.
    Bar,
    /// Two or more spaces, so that a header cell may have several words.
    Gaps,
    /// One or more spaces.
    Spaces,
}

impl Separator {
    /// All separators, in the order in which [`crate::table::Table::find`] prefers them.
    pub const ALL: [Self; 6] =
        [Self::Tab, Self::Semicolon, Self::Comma, Self::Bar, Self::Gaps, Self::Spaces];

    /// Returns true if an empty cell shows only in the positions of the other cells.
    pub const fn is_aligned(self) -> bool {
        matches!(self, Self::Gaps | Self::Spaces)
    }

    /// Returns the name of the format: "comma-separated".
    pub fn name(self) -> &'static str {
        match self {
            Self::Tab => tr!("tab-separated"),
            Self::Semicolon => tr!("semicolon-separated"),
            Self::Comma => tr!("comma-separated"),
            Self::Bar => "Markdown",
            Self::Gaps | Self::Spaces => tr!("space-separated"),
        }
    }
}
