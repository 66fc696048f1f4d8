//! The integration tests of `params`: examples, property tests and a large set of malformed links.

mod declared;
mod derived;
mod flood;
mod group;
mod link;
mod permalink;
mod reference;
mod sample;
mod text;
