//! Layouts: rows and columns, rings of nodes, lanes over time, and non-overlapping labels.

mod boxes;
mod labels;
mod lanes;
mod ring;

pub use boxes::Span;
pub use labels::LabelRequest;
pub use lanes::{Lanes, TimeTick};
pub use ring::{Ring, ring};
