//! The menu entries, legend symbols and text that several diagrams share.

pub mod menu;
pub mod symbols;
pub mod text;
