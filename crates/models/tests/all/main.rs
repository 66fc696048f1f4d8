//! The tests of the models, in one program.

mod stores;
mod valency;
