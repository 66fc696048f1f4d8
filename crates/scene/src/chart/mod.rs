//! Charts as scene items: line charts with confidence bands, row charts, heat maps and legends.
//!
//! The plotters library maps values to positions, chooses ticks and draws grids, series and cells.
//! The module `backend` turns its output into scene items. Glyphs, tokens, legends and hit regions
//! come from this crate.
//!
//! Axis titles name the quantity and its unit. Colour is never the only cue: series have glyphs,
//! and the cells of a heat map show their numbers.

mod axis;
mod lines;
mod rows;
mod series;

mod heat;
mod legend;

mod backend;
mod plane;

#[cfg(test)]
mod tests;

pub use axis::{Axis, Tick, format_short};
pub use heat::{Cell, HeatMap};
pub use lines::{LineChart, Rule};
pub use rows::{Row, RowChart, RowMarker, Span};
pub use series::{Sample, Series, SeriesStyle};

use crate::builder::TextStyle;
use crate::item::{Shape, Style, Token};

/// Ticks, notes and cells.
const SMALL: TextStyle = TextStyle::new(11.5);

/// What a chart shows.
const HEAD: TextStyle = TextStyle::new(13.0).bold();

/// How a point is drawn: of what is only lines there is nothing to fill.
fn glyph(shape: Shape, token: Token) -> Style {
    match shape {
        Shape::Cross | Shape::Check | Shape::Tick | Shape::Arrow => Style::stroke(token, 2.0),
        _ => Style::fill(token).outlined(Token::Surface, 1.25),
    }
}
