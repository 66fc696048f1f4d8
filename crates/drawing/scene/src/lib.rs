//! Scenes: display lists whose colours are named by their role.
//!
//! Layouts and charts add items to a scene, and the SVG and canvas painters read them. This crate
//! never depends on a painter, a protocol or a parameter. It never asks a browser to measure text.

mod batches;
mod beat;
mod builder;
pub mod chart;
mod compose;
mod damage;
mod drawn_network;
mod emphasis;
mod fitting;
mod geometry;
mod ghosts;
pub mod history;
mod hit;
pub mod id_marks;
mod item;
pub mod label;
pub mod layout;
pub mod metrics;
pub mod number;
mod panes;
mod playback;
mod rewording;
mod shape;
pub mod space_time;
pub mod target;
pub mod tokens;
mod typography;

pub use beat::Beat;
pub use builder::{HAIRLINE, PathBuilder, TEXT, TextStyle};
pub use compose::{append_scene, scale_scene};
pub use drawn_network::{DrawnNetwork, DrawnNode};
pub use fitting::Unfitted;
pub use geometry::sin_cos;
pub use ghosts::Ghosts;
pub use hit::{REACH_MOUSE, REACH_TOUCH};
pub use item::{
    Anchor, Color, Dash, Font, Hit, Item, Path, Point, Rect, Scene, Segment, SeriesId, Shape, Style,
};
pub use panes::PlacedPane;
pub use playback::{Glide, Playback};
pub use shape::Pose;
pub use target::{Address, LegendTarget, Target};
pub use typography::Typography;

// A dev-dependency would check the `Scene` of a second build of this crate, which is another type.
#[cfg(test)]
extern crate self as scene;
#[cfg(test)]
#[path = "../../../../tests/scene-checks/src/validate.rs"]
mod validate;
