//! Pasted tables of round-trip times.

mod paste;
