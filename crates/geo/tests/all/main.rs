//! The integration tests of `geo`, built as one program.

mod paste;
