//! The separators between the cells of a table.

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

    /// Describes the format, for a message: "comma-separated".
    pub const fn name(self) -> &'static str {
        match self {
            Self::Tab => "tab-separated",
            Self::Semicolon => "semicolon-separated",
            Self::Comma => "comma-separated",
            Self::Bar => "Markdown",
            Self::Gaps | Self::Spaces => "space-separated",
        }
    }
}
