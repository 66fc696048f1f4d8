//! Charts as scene items: line charts with confidence bands, heat maps and legends.
//!
//! The plotters library chooses linear ticks, and draws grids, series and cells.
//! The module `backend` turns its output into scene items. Glyphs, colours, legends and hit regions
//! come from this crate.
//!
//! Axis titles name the quantity and its unit. Colour is never the only cue: series have glyphs,
//! and the cells of a heat map show their numbers.

mod axis;
mod lines;
mod series;

mod heat;
mod legend;

mod backend;
mod plane;

#[cfg(test)]
mod tests;

pub use axis::{Axis, Tick, format_short, min_max};
pub use heat::{Cell, HeatMap};
pub use lines::{LineChart, Rule};
pub use series::{Sample, Series, SeriesStyle};

use crate::builder::TextStyle;
use crate::item::{Color, Shape, Style};

/// The text style of tick labels, notes and cells.
const SMALL: TextStyle = TextStyle::new(11.5);

/// The text style of a chart's title.
const TITLE: TextStyle = TextStyle::new(13.0).bold();

/// The distance from the baseline of a chart's title to that of its note.
const NOTE_OFFSET: f32 = 17.0;

/// Returns the style of a point's glyph. A shape that consists only of lines is stroked, and any
/// other is filled.
fn glyph(shape: Shape, color: Color) -> Style {
    match shape {
        Shape::Cross | Shape::Check | Shape::Tick | Shape::Arrow => Style::stroke(color, 2.0),
        _ => Style::fill(color).outlined(Color::Surface, 1.25),
    }
}
