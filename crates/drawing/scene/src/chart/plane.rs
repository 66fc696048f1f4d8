//! The plot area: a plotters coordinate system over a rectangle of a scene.

use super::Axis;
use super::backend::{self, DrawResult, SceneBackend, assert_drawn, units};
use crate::item::{Point, Rect, Scene};
use plotters::coord::CoordTranslate;
use plotters::coord::cartesian::{self, Cartesian2d};
use plotters::coord::ranged1d::{KeyPointHint, KeyPointWeight, NoDefaultFormatting, Ranged};
use plotters::drawing::{DrawingArea, IntoDrawingArea};
use plotters::element::{Drawable, PointCollection};
use std::ops::Range;

/// An axis as a plotters coordinate along one side of the plot area.
#[derive(Clone, Copy)]
pub struct AxisCoord<'a> {
    axis: &'a Axis,
    /// The margin between each end of the axis and the end of the side, in plotters units.
    inset: i32,
    /// The values of the reference lines.
    reference_values: &'a [f64],
}

impl<'a> AxisCoord<'a> {
    /// Creates a coordinate with margins of `inset` pixels and reference lines at
    /// `reference_values`.
    pub fn new(axis: &'a Axis, inset: f32, reference_values: &'a [f64]) -> Self {
        Self { axis, inset: units(inset), reference_values }
    }
}

impl Ranged for AxisCoord<'_> {
    type FormatOption = NoDefaultFormatting;
    type ValueType = f64;

    fn map(&self, value: &f64, (from, to): (i32, i32)) -> i32 {
        let inset = if from < to { self.inset } else { -self.inset };
        self.axis.map(*value, (from + inset, to - inset))
    }

    /// Returns the values of the grid lines. `hint` is a [`Mesh`].
    fn key_points<Hint: KeyPointHint>(&self, hint: Hint) -> Vec<f64> {
        match hint.weight() {
            KeyPointWeight::Bold => self.axis.ticks().iter().map(|tick| tick.value).collect(),
            KeyPointWeight::Any => self.reference_values.to_vec(),
        }
    }

    fn range(&self) -> Range<f64> {
        self.axis.range()
    }
}

/// The set of grid lines to draw.
#[derive(Clone, Copy)]
pub enum Mesh {
    /// The lines at the ticks.
    Ticks,
    /// The reference lines.
    ReferenceLines,
}

/// Plotters passes only a hint to an axis, so the hint's weight carries the choice of lines.
impl KeyPointHint for Mesh {
    fn max_num_points(&self) -> usize {
        usize::MAX
    }

    fn weight(&self) -> KeyPointWeight {
        match self {
            Mesh::Ticks => KeyPointWeight::Bold,
            Mesh::ReferenceLines => KeyPointWeight::Any,
        }
    }
}

/// A grid line, which starts at the bottom edge or the left edge.
pub type MeshLine<'v, 'a> = cartesian::MeshLine<'v, AxisCoord<'a>, AxisCoord<'a>>;

/// A plot area: two axes over a rectangle of a scene.
pub struct Plane<'a> {
    rect: Rect,
    coordinates: Coordinates<'a>,
}

type Coordinates<'a> = Cartesian2d<AxisCoord<'a>, AxisCoord<'a>>;

impl<'a> Plane<'a> {
    /// Creates a plot area over `rect` whose y axis points up.
    pub fn upwards(rect: Rect, x: AxisCoord<'a>, y: AxisCoord<'a>) -> Self {
        let (x_range, y_range) = unit_ranges(rect);
        Self { rect, coordinates: Cartesian2d::new(x, y, (x_range, y_range.end..y_range.start)) }
    }

    /// Creates a plot area over `rect` whose y axis points down.
    pub fn downwards(rect: Rect, x: AxisCoord<'a>, y: AxisCoord<'a>) -> Self {
        Self { rect, coordinates: Cartesian2d::new(x, y, unit_ranges(rect)) }
    }

    /// Returns the position of a data point.
    pub fn point(&self, x: f64, y: f64) -> Point {
        backend::point(self.coordinates.translate(&(x, y)))
    }

    /// Draws plotters elements, such as the points of a series.
    pub fn draw<'s, E>(&self, scene: &'s mut Scene, elements: impl IntoIterator<Item = E>)
    where
        E: Drawable<SceneBackend<'s>>,
        for<'e> &'e E: PointCollection<'e, (f64, f64)>,
    {
        let area = self.drawing_area(scene);
        for element in elements {
            assert_drawn(&area.draw(&element));
        }
    }

    /// Calls `draw` for each grid line, first for the x axis and then for the y axis.
    pub fn mesh(
        &self,
        scene: &mut Scene,
        mesh: Mesh,
        draw: &mut dyn FnMut(&mut SceneBackend<'_>, MeshLine<'_, 'a>) -> DrawResult,
    ) {
        assert_drawn(&self.drawing_area(scene).draw_mesh(draw, mesh, mesh));
    }

    fn drawing_area<'s>(
        &self,
        scene: &'s mut Scene,
    ) -> DrawingArea<SceneBackend<'s>, Coordinates<'a>> {
        let (x_range, y_range) = unit_ranges(self.rect);
        let whole = SceneBackend(scene).into_drawing_area();
        let (width, height) = whole.dim_in_pixel();
        let (right, bottom) = (width as i32 - x_range.end, height as i32 - y_range.end);
        let area = whole.margin(y_range.start, bottom, x_range.start, right);
        area.apply_coord_spec(self.coordinates.clone())
    }
}

/// Returns the x range and the y range of a rectangle, in plotters units.
fn unit_ranges(rect: Rect) -> (Range<i32>, Range<i32>) {
    (units(rect.x)..units(rect.right()), units(rect.y)..units(rect.bottom()))
}
