//! SVG output, against golden files.

mod golden;
mod text;
