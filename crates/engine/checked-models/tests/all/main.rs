//! The integration tests of `models`, built as one program.

mod stores;
mod valency;
