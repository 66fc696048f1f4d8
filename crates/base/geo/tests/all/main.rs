//! The integration tests of `geo`, built as one program.

mod layouts;
mod paste;
