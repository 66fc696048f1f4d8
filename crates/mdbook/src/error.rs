//! The error that an invalid block causes.

/// An error in a block, with its position in the chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockError {
    /// The line number, starting at 1.
    pub line: usize,
    /// The error message.
    pub message: String,
}

impl BlockError {
    /// Creates an error at a line.
    pub fn new(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into() }
    }
}
