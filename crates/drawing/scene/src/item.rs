//! The scene: a list of items to paint in order, with the regions that the reader can point at.

use crate::target::Target;

/// A position in CSS pixels from the top left corner of the scene.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f32,
    /// The distance from the top edge.
    pub y: f32,
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// Left side.
    pub x: f32,
    /// Top side.
    pub y: f32,
    /// Width.
    pub w: f32,
    /// Height.
    pub h: f32,
}

/// A colour, named by its role. Each theme gives it a value. The comment on each hue
/// lists the concepts that the diagrams draw in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Color {
    /// The page background.
    Ground,
    /// The background of panels.
    Surface,
    /// Text.
    Ink,
    /// Secondary text.
    Muted,
    /// Hairlines.
    Line,
    /// Safety, consistency, C+P, invariants, normal operation.
    Blue,
    /// Liveness, availability, A+P, valid, 0-valent, recovery.
    Green,
    /// Asynchrony, partition, threat, invalid, the adversary.
    Red,
    /// 1-valent, flapping.
    Orange,
    /// Decision, warning, expiring, waiting, lower bound. It is used as a fill with an ink outline.
    Yellow,
    /// Bivalent, one-way.
    Purple,
    /// Authorised action.
    Cyan,
    /// Mechanism, absent, crashed.
    Gray,
    /// Text on green, orange and yellow. It is dark in both themes (see `tokens::text_on`).
    Night,
    /// The base of a pale fill. It is light in both themes.
    Day,
}

/// The dash pattern of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Dash {
    /// Unbroken.
    #[default]
    Solid,
    /// 4 on, 3 off.
    Dashed,
    /// 1 on, 3 off.
    Dotted,
}

/// A fill and a stroke. `alpha` applies to both.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Style {
    /// The fill colour.
    pub fill: Option<Color>,
    /// The outline colour.
    pub stroke: Option<Color>,
    /// Width of the outline.
    pub width: f32,
    /// The dash pattern of the outline.
    pub dash: Dash,
    /// The opacity, where 255 is opaque.
    pub alpha: u8,
}

/// The shape of a mark. Shapes ensure that colour is never the only cue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Shape {
    /// A disc or a ring, depending on the style.
    Circle,
    /// A square.
    Square,
    /// A square on its corner.
    Diamond,
    /// A triangle, point up.
    Triangle,
    /// A triangle, point down.
    TriangleDown,
    /// An x.
    Cross,
    /// Two vertical bars.
    Bars,
    /// A check mark, which means valid.
    Check,
    /// A short vertical line.
    Tick,
    /// An arrowhead pointing right. `Item::Mark` can rotate it.
    Arrow,
}

/// A segment of a path.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Segment {
    /// The start of a new subpath.
    Move(Point),
    /// A straight line.
    Line(Point),
    /// A cubic curve through two control points.
    Cubic(Point, Point, Point),
    /// A straight line back to the last `Move`.
    Close,
}

/// A range of [`Scene::segments`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Path {
    /// First segment.
    pub start: u32,
    /// One past the last.
    pub end: u32,
}

/// The horizontal position of a text relative to its point.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Anchor {
    /// The text starts at the point.
    #[default]
    Start,
    /// The text is centred on the point.
    Middle,
    /// The text ends at the point.
    End,
}

/// A font size and weight. All text uses one sans-serif family.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    /// Height in CSS pixels, never under 11.
    pub size: f32,
    /// True for semibold.
    pub bold: bool,
}

/// One item of a display list. Lengths are CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    /// A rectangle.
    Rect {
        /// The position and size.
        rect: Rect,
        /// The corner radius.
        radius: f32,
        /// Fill and stroke.
        style: Style,
    },
    /// A circle.
    Circle {
        /// The centre.
        center: Point,
        /// The radius.
        radius: f32,
        /// Fill and stroke.
        style: Style,
    },
    /// A straight line.
    Line {
        /// The start point.
        from: Point,
        /// The end point.
        to: Point,
        /// The stroke. The fill is ignored.
        style: Style,
    },
    /// A path.
    Path {
        /// The segments.
        path: Path,
        /// Fill (non-zero winding) and stroke.
        style: Style,
    },
    /// One line of text.
    Text {
        /// The anchor point on the baseline.
        at: Point,
        /// The text.
        text: String,
        /// Size and weight.
        font: Font,
        /// The position of the text relative to `at`.
        anchor: Anchor,
        /// The colour.
        color: Color,
    },
    /// A small glyph. Painters batch consecutive marks of the same shape, size and style.
    Mark {
        /// The centre.
        at: Point,
        /// The shape.
        shape: Shape,
        /// The distance from `at` to each side.
        size: f32,
        /// The clockwise rotation in radians.
        turn: f32,
        /// Fill and stroke.
        style: Style,
    },
    /// The start of a clip. Items up to the matching `EndClip` are clipped to the rectangle.
    Clip(Rect),
    /// The end of a clip.
    EndClip,
    /// The start of a chart series. Items up to the matching `EndSeries` are dimmed while the
    /// reader points at another series of the same chart.
    Series(SeriesId),
    /// The end of a series.
    EndSeries,
}

/// The identity of a chart series within a scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeriesId {
    /// The index of the chart in the scene.
    pub chart: u8,
    /// The index of the series in the chart.
    pub series: u8,
}

/// A hit region: an area that the reader can point at, with its accessible name.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    /// The identity of the object, such as `n:A`, `l:AB` or `m:4711`.
    pub target: Target,
    /// The accessible name.
    pub label: String,
    /// The area of the region. For a line, it is the area of the line's button.
    pub rect: Rect,
    /// The endpoints, if the region is a line.
    pub line: Option<(Point, Point)>,
    /// True if the region can receive keyboard focus. A message in flight cannot.
    pub focusable: bool,
    /// The id of the object's legend symbol. It is empty for a button.
    pub symbol: &'static str,
}

/// A display list.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// Width in CSS pixels.
    pub width: f32,
    /// Height in CSS pixels.
    pub height: f32,
    /// The items in painting order.
    pub items: Vec<Item>,
    /// The segments of all paths.
    pub segments: Vec<Segment>,
    /// The hit regions, topmost last.
    pub hits: Vec<Hit>,
    /// The chart series that the reader points at, if any.
    pub pointed: Option<SeriesId>,
    /// The targets that the reader points at or that an author highlights, while a diagram draws.
    pub highlights: Vec<Target>,
    /// True if the scene is for print. Views then omit their controls and instructions.
    pub print: bool,
    /// True if a control or another pane is beside a summary, which then outlines the reader's choice.
    pub marks_choice: bool,
    /// True if the picture lacks a result that is still being computed. A page then shows progress.
    pub is_provisional: bool,
    /// True if a sequence has room for only a part of its run.
    pub is_excerpt: bool,
    /// The height that the picture leaves blank, and that an export can therefore omit.
    pub spare_height: f32,
    /// Each id that has an author's name, with that name. It replaces the id in the finished scene.
    pub names: Vec<(String, String)>,
    /// Each fixed label that has an author's text, with that text.
    pub labels: Vec<(String, String)>,
    /// The panes of a main picture. A figure sets them before its diagram draws.
    pub panes: Vec<crate::PlacedPane>,
    /// The area of the pane that is being drawn.
    pub pane_area: Option<Rect>,
    /// The areas that the author's names will take. Later labels and tokens avoid them.
    pub reserved: Vec<Rect>,
    /// The start and end of the time axis drawn last, in microseconds, if the scene has one.
    pub time_axis: Option<(u64, u64)>,
    /// The area of each event time in microseconds, in order, if the picture is not to scale.
    pub time_bands: Vec<(u64, Rect)>,
    /// The texts that had to be cut short or left out.
    pub unfitted: Vec<crate::Unfitted>,
    /// For each line of a fitted text: its index in `items`, and the left and right edges of its box.
    pub text_rooms: Vec<(usize, f32, f32)>,
    /// The index in `items` of each text that has a short form for [`Scene::reword`], with that form.
    pub abbreviations: Vec<(usize, String)>,
}
