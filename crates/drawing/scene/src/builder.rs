//! Methods that add items and hit regions to a scene, and builders for their styles.
//!
//! A *scene* is a display list. A *hit region* is an area that the reader can point at, and its
//! *target* identifies the object there.

use crate::item::{
    Anchor, Color, Dash, Font, Hit, Item, Path, Point, Rect, Scene, Segment, SeriesId, Shape, Style,
};
use crate::metrics::ellipsize;
use crate::target::{LegendTarget, Target};

/// The style of a lane or a link. It is fainter than the events on it, but visible in both themes.
pub const HAIRLINE: Style = Style { alpha: 110, ..Style::stroke(Color::Muted, 1.25) };

/// The style of the text in a sequence diagram.
pub const TEXT: TextStyle = TextStyle::new(13.0);

impl Scene {
    /// Empties the scene and sets its size. It keeps the buffers, so that a frame allocates little,
    /// and it keeps [`Scene::pointed`] and [`Scene::print`].
    pub fn clear(&mut self, width: f32, height: f32) {
        self.width = width;
        self.height = height;
        self.items.clear();
        self.segments.clear();
        self.hits.clear();
        self.is_provisional = false;
        self.is_excerpt = false;
        self.spare_height = 0.0;
        self.time_axis = None;
        self.time_bands.clear();
        self.names.clear();
        self.labels.clear();
        self.panes.clear();
        self.highlights.clear();
        self.reserved.clear();
        self.unfitted.clear();
        self.text_rooms.clear();
        self.abbreviations.clear();
    }

    /// Returns the rectangle of the pane that is being drawn, or else of the whole scene.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        self.pane_area.unwrap_or(Rect::new(0.0, 0.0, self.width, self.height))
    }

    /// Adds a rectangle with its corners rounded by `radius` pixels.
    pub fn rect(&mut self, rect: Rect, radius: f32, style: Style) {
        self.items.push(Item::Rect { rect, radius, style });
    }

    /// Adds a circle.
    pub fn circle(&mut self, center: Point, radius: f32, style: Style) {
        self.items.push(Item::Circle { center, radius, style });
    }

    /// Adds a straight line.
    pub fn line(&mut self, from: Point, to: Point, style: Style) {
        self.items.push(Item::Line { from, to, style });
    }

    /// Starts a path; [`PathBuilder::draw`] adds it.
    pub fn path(&mut self) -> PathBuilder<'_> {
        let start = self.segments.len();
        PathBuilder { scene: self, start }
    }

    /// Adds one line of text with its baseline at `at`.
    pub fn text(&mut self, at: Point, text: impl Into<String>, style: TextStyle) {
        let TextStyle { font, anchor, color } = style;
        self.items.push(Item::Text { at, text: text.into(), font, anchor, color });
    }

    /// Adds one line of text, with its capital letters vertically centred on `at`.
    pub fn text_middle(&mut self, at: Point, text: impl Into<String>, style: TextStyle) {
        let at = Point::new(at.x, at.y + style.font.baseline_offset());
        self.text(at, text, style);
    }

    /// Adds the heading of a view: small and muted, in the top left corner of its area.
    pub fn heading(&mut self, area: Rect, text: &str) {
        const LEFT_MARGIN: f32 = 16.0;
        const RIGHT_MARGIN: f32 = 4.0;
        const BASELINE: f32 = 25.0;
        let style = TextStyle::new(11.0).muted();
        let text = ellipsize(text, style.font, area.w - (LEFT_MARGIN + RIGHT_MARGIN));
        self.text(Point::new(area.x + LEFT_MARGIN, area.y + BASELINE), text, style);
    }

    /// Adds a glyph that extends `size` pixels from `at` in each direction.
    pub fn mark(&mut self, at: Point, shape: Shape, size: f32, style: Style) {
        self.items.push(Item::Mark { at, shape, size, turn: 0.0, style });
    }

    /// Adds an arrowhead with its tip at `tip`, pointing away from `from`.
    pub fn arrow_head(&mut self, from: Point, tip: Point, size: f32, style: Style) {
        let turn = libm::atan2f(tip.y - from.y, tip.x - from.x);
        let at = tip.toward(from, size);
        self.items.push(Item::Mark { at, shape: Shape::Arrow, size, turn, style });
    }

    /// Clips everything that `draw` adds to `rect`.
    pub fn clip(&mut self, rect: Rect, draw: impl FnOnce(&mut Scene)) {
        self.items.push(Item::Clip(rect));
        draw(self);
        self.items.push(Item::EndClip);
    }

    /// Assigns everything that `draw` adds to a chart series.
    pub fn series(&mut self, id: SeriesId, draw: impl FnOnce(&mut Scene)) {
        self.items.push(Item::Series(id));
        draw(self);
        self.items.push(Item::EndSeries);
    }

    /// Returns true if the series is dimmed because the reader points at another in its chart.
    #[must_use]
    pub fn is_dimmed(&self, id: SeriesId) -> bool {
        self.pointed.is_some_and(|pointed| pointed.chart == id.chart && pointed != id)
    }

    /// Returns the index for the next chart in the scene.
    pub(crate) fn next_chart(&self) -> u8 {
        let after_last_chart = self.items.iter().rev().find_map(|item| match item {
            Item::Series(id) => Some(id.chart + 1),
            _ => None,
        });
        after_last_chart.unwrap_or_default()
    }

    /// Adds a hit region on top of the existing ones.
    pub fn add_hit(&mut self, hit: Hit) {
        self.hits.push(hit);
    }
}

/// A builder for a path in a scene: `scene.path().move_to(a).line_to(b).draw(style)`.
#[must_use = "a path is added by `draw`"]
pub struct PathBuilder<'a> {
    scene: &'a mut Scene,
    /// The index of the path's first segment in the scene.
    start: usize,
}

impl PathBuilder<'_> {
    /// Starts a new subpath at `to`.
    pub fn move_to(self, to: Point) -> Self {
        self.push(Segment::Move(to))
    }

    /// Draws a straight line to `to`.
    pub fn line_to(self, to: Point) -> Self {
        self.push(Segment::Line(to))
    }

    /// Draws a cubic curve to `to` through the control points `a` and `b`.
    pub fn cubic_to(self, a: Point, b: Point, to: Point) -> Self {
        self.push(Segment::Cubic(a, b, to))
    }

    /// Draws a straight line back to the start of the subpath.
    pub fn close(self) -> Self {
        self.push(Segment::Close)
    }

    /// Starts a subpath at the first of `points` and draws straight lines through the others.
    pub fn polyline(mut self, points: impl IntoIterator<Item = Point>) -> Self {
        for (index, point) in points.into_iter().enumerate() {
            self = if index == 0 { self.move_to(point) } else { self.line_to(point) };
        }
        self
    }

    /// Adds the path to the scene; a path without a segment adds nothing.
    pub fn draw(self, style: Style) {
        let (start, end) = (self.start as u32, self.scene.segments.len() as u32);
        if start < end {
            self.scene.items.push(Item::Path { path: Path { start, end }, style });
        }
    }

    fn push(self, segment: Segment) -> Self {
        self.scene.segments.push(segment);
        self
    }
}

/// The font, anchor and colour of a text: `TextStyle::new(12.0).bold().middle()`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TextStyle {
    /// Size and weight.
    pub font: Font,
    /// The position of the text relative to its point.
    pub anchor: Anchor,
    /// Colour.
    pub color: Color,
}

impl TextStyle {
    /// Creates a style for regular text in the ink colour, `size` pixels high, starting at its
    /// point.
    #[must_use]
    pub const fn new(size: f32) -> Self {
        Self { font: Font { size, bold: false }, anchor: Anchor::Start, color: Color::Ink }
    }

    /// Makes the text semibold.
    #[must_use]
    pub const fn bold(mut self) -> Self {
        self.font.bold = true;
        self
    }

    /// Sets the anchor.
    #[must_use]
    pub const fn anchor(mut self, anchor: Anchor) -> Self {
        self.anchor = anchor;
        self
    }

    /// Centres the text on its point.
    #[must_use]
    pub const fn middle(self) -> Self {
        self.anchor(Anchor::Middle)
    }

    /// Makes the text end at its point.
    #[must_use]
    pub const fn end(self) -> Self {
        self.anchor(Anchor::End)
    }

    /// Sets the colour. Use ink, muted or surface for text, and other colours only for short labels.
    #[must_use]
    pub const fn color(mut self, color: Color) -> Self {
        self.color = color;
        self
    }

    /// Uses the colour for secondary text.
    #[must_use]
    pub const fn muted(self) -> Self {
        self.color(Color::Muted)
    }
}

impl Style {
    /// Creates a style with a fill and no outline.
    #[must_use]
    pub const fn fill(color: Color) -> Self {
        Self { fill: Some(color), stroke: None, width: 0.0, dash: Dash::Solid, alpha: 255 }
    }

    /// Creates a style with an outline `width` pixels wide and no fill. Use 1.25 for hairlines and
    /// 2 for emphasis.
    #[must_use]
    pub const fn stroke(color: Color, width: f32) -> Self {
        Self { fill: None, stroke: Some(color), width, dash: Dash::Solid, alpha: 255 }
    }

    /// Adds a fill.
    #[must_use]
    pub const fn filled(mut self, color: Color) -> Self {
        self.fill = Some(color);
        self
    }

    /// Adds an outline.
    #[must_use]
    pub const fn outlined(mut self, color: Color, width: f32) -> Self {
        self.stroke = Some(color);
        self.width = width;
        self
    }

    /// Sets the opacity, from 0 to 255.
    #[must_use]
    pub const fn alpha(mut self, alpha: u8) -> Self {
        self.alpha = alpha;
        self
    }

    /// Makes the outline dashed.
    #[must_use]
    pub const fn dashed(mut self) -> Self {
        self.dash = Dash::Dashed;
        self
    }

    /// Makes the outline dotted.
    #[must_use]
    pub const fn dotted(mut self) -> Self {
        self.dash = Dash::Dotted;
        self
    }
}

impl Font {
    /// Returns the distance from the middle of capitals and digits down to the baseline. That is
    /// half their height, which is 0.716 em in Arial and metric-compatible fonts.
    #[must_use]
    pub fn baseline_offset(self) -> f32 {
        self.size * 0.358
    }
}

impl SeriesId {
    /// Returns the target of the series' legend entry, such as `key:0:1`.
    #[must_use]
    pub fn target(self) -> Target {
        LegendTarget::Series(self.chart, self.series).into()
    }

    /// Returns the series if `target` is the legend entry of a series.
    #[must_use]
    pub fn from_target(target: &Target) -> Option<Self> {
        let LegendTarget::Series(chart, series) = target.decode()? else { return None };
        Some(Self { chart, series })
    }
}

impl Hit {
    /// Creates a hit region that can receive keyboard focus.
    pub fn new(target: impl Into<Target>, label: impl Into<String>, rect: Rect) -> Self {
        Self {
            target: target.into(),
            label: label.into(),
            rect,
            line: None,
            focusable: true,
            symbol: "",
        }
    }

    /// Sets the id of the legend symbol that the object is drawn with.
    #[must_use]
    pub fn symbol(mut self, id: &'static str) -> Self {
        self.symbol = id;
        self
    }

    /// Returns true if `target` is this region's target, or names its legend symbol (`sign:ID`).
    #[must_use]
    pub fn matches(&self, target: &Target) -> bool {
        self.target == *target || target.decode() == Some(LegendTarget::Symbol(self.symbol))
    }

    /// Makes the region a line from `from` to `to`.
    #[must_use]
    pub fn along(mut self, from: Point, to: Point) -> Self {
        self.line = Some((from, to));
        self
    }

    /// Creates a hit region without keyboard focus, for objects such as a message in flight.
    pub fn pointer_only(target: impl Into<Target>, label: impl Into<String>, rect: Rect) -> Self {
        Self { focusable: false, ..Self::new(target, label, rect) }
    }
}
