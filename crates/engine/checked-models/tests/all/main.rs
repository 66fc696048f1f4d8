//! The integration tests of `checked-models`, built as one program.

mod stores;
mod valency;
mod voters;
