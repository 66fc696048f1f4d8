//! The labels, menu entries, legend symbols and text that several diagrams share.

pub mod label;
pub mod menu;
pub mod pill;
pub mod symbols;
pub mod text;
