//! Tests of the crate `input`.

mod encoding;
mod number;
mod samples;
mod table;
