//! The axes and the direct labels of a large chart that needs no legend.

use scene::chart::Axis;
use scene::layout::LabelRequest;
use scene::metrics::text_width;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// A chart below either of these dimensions has smaller text and margins.
const SMALL_WIDTH: f32 = 560.0;
const SMALL_HEIGHT: f32 = 380.0;
/// The distance between the small squares that keep labels clear of a line.
const OBSTACLE_SPACING: f32 = 10.0;
/// The largest number of tick intervals on an axis.
const TICK_STEPS_MAX: usize = 6;
/// The smallest distance between two ticks of the y axis. Those of the x axis need twice as much.
const TICK_SPACING_MIN: f32 = 20.0;
const AXIS: Style = Style::stroke(Color::Muted, 1.25);

/// The data area of a chart, and the parts of it that labels must keep clear of.
pub struct Plot {
    /// The data area.
    pub rect: Rect,
    /// The regular text style.
    pub text: TextStyle,
    /// True if each label has a backdrop that covers the marks behind it.
    pub has_backdrops: bool,
    /// The marks, lines and labels that have been drawn.
    pub occupied: Vec<Rect>,
}

impl Plot {
    /// Creates a chart in `area`, with margins for the ticks and titles of its axes.
    pub fn new(area: Rect) -> Self {
        if area.w < SMALL_WIDTH || area.h < SMALL_HEIGHT {
            return Self::compact(area);
        }
        Self::with_margins(area, 15.0, 68.0, 44.0)
    }

    /// Creates a chart with small text and margins, whatever the size of `area`.
    pub fn compact(area: Rect) -> Self {
        Self::with_margins(area, 13.0, 50.0, 32.0)
    }

    fn with_margins(area: Rect, font_size: f32, left: f32, top: f32) -> Self {
        let (right, bottom) = (20.0, 3.6 * font_size);
        let (width, height) = (area.w - left - right, area.h - top - bottom);
        let rect = Rect::new(area.x + left, area.y + top, width.max(1.0), height.max(1.0));
        Self { rect, text: TextStyle::new(font_size), has_backdrops: false, occupied: Vec::new() }
    }

    /// Creates the room for labels over a picture without axes, such as a map.
    pub fn over(rect: Rect) -> Self {
        Self { rect, text: TextStyle::new(13.0), has_backdrops: false, occupied: Vec::new() }
    }

    /// Returns the point at these fractions of the x and y axes, which are limited to 0..=1.
    pub fn point(&self, right: f64, up: f64) -> Point {
        let [right, up] = [right, up].map(|share| share.clamp(0.0, 1.0) as f32);
        Point::new(self.rect.x + self.rect.w * right, self.rect.bottom() - self.rect.h * up)
    }

    /// Draws both axes and their titles.
    pub fn draw_axes(&self, scene: &mut Scene, x_title: &str, y_title: &str) {
        let corners = [self.point(0.0, 1.0), self.point(0.0, 0.0), self.point(1.0, 0.0)];
        scene.path().polyline(corners).draw(AXIS);
        let font_size = self.text.font.size;
        scene.text(
            self.point(0.5, 0.0).offset(-14.0, 3.0 * font_size),
            x_title,
            self.text.middle(),
        );
        scene.text(corners[0].offset(-3.2 * font_size, -1.1 * font_size), y_title, self.text);
    }

    /// Draws round ticks along the x axis, or else the y axis, which runs from 0 to `end`.
    pub fn draw_ticks(&self, scene: &mut Scene, is_x: bool, end: f64) {
        let length = if is_x { self.rect.w / 2.0 } else { self.rect.h };
        let steps_max = ((length / TICK_SPACING_MIN) as usize).min(TICK_STEPS_MAX);
        let axis = Axis::window("", (0.0, end), steps_max);
        for tick in axis.ticks() {
            self.draw_tick(scene, is_x, axis.share(tick.value), tick.label.clone());
        }
    }

    /// Draws a labelled tick at a fraction of the x axis, or else of the y axis.
    pub fn draw_tick(&self, scene: &mut Scene, is_x: bool, share: f64, label: String) {
        let style = TextStyle::new(13.0).muted();
        if is_x {
            let at = self.point(share, 0.0);
            scene.line(at, at.offset(0.0, 5.0), AXIS);
            scene.text(at.offset(0.0, 20.0), label, style.middle());
        } else {
            let at = self.point(0.0, share);
            scene.line(at, at.offset(-4.0, 0.0), AXIS);
            scene.text_middle(at.offset(-7.0, 0.0), label, style.end());
        }
    }

    /// Draws a line through `points`, and keeps later labels clear of it.
    pub fn draw_line(&mut self, scene: &mut Scene, points: &[Point], style: Style) {
        scene.path().polyline(points.iter().copied()).draw(style);
        points.windows(2).for_each(|pair| self.keep_clear(pair[0], pair[1]));
    }

    /// Keeps later labels clear of the texts that the scene already has.
    pub fn avoid_texts(&mut self, scene: &Scene) {
        self.occupied.extend(scene.items.iter().filter_map(|item| match item {
            scene::Item::Text { at, text, font, anchor, color } => {
                let style = TextStyle { font: *font, anchor: *anchor, color: *color };
                Some(scene::label::extent(at.offset(0.0, -font.baseline_offset()), text, style))
            }
            _ => None,
        }));
    }

    /// Keeps later labels clear of the line between two points.
    pub fn keep_clear(&mut self, from: Point, to: Point) {
        let steps = (from.distance(to) / OBSTACLE_SPACING) as u32 + 1;
        let along = (0..steps).map(|step| from.lerp(to, step as f32 / steps as f32));
        self.occupied.extend(along.map(|at| Rect::around(at, 3.0, 3.0)));
    }

    /// Draws a label next to the first of `anchors` that has room for it, preferably at the offset
    /// `toward`. The first line of `text` is bold and has the colour `token`. Returns the label's
    /// rectangle, or `None` if there is no room.
    pub fn draw_label(
        &mut self,
        scene: &mut Scene,
        (text, color): (&str, Color),
        anchors: &[Point],
        toward: Point,
    ) -> Option<Rect> {
        let title = self.text.bold().color(color);
        let lines = || {
            let styles = [title].into_iter().chain(std::iter::repeat(self.text));
            text.split('\n').zip(styles)
        };
        let line_height = 1.25 * title.font.size;
        let width = lines().map(|(line, style)| text_width(line, style.font)).fold(0.0, f32::max);
        let (width, height) = (width + 6.0, lines().count() as f32 * line_height);
        let gap = toward.distance(Point::new(0.0, 0.0));
        let toward = Point::new(toward.x / gap, toward.y / gap);
        let label_rect = anchors.iter().find_map(|at| {
            let request = LabelRequest { at: *at, gap, toward, width, height };
            request.place(self.rect.inset(3.0, 3.0), &self.occupied)
        })?;
        if self.has_backdrops {
            scene.rect(label_rect, 4.0, Style::fill(Color::Surface));
        }
        let mut at = Point::new(label_rect.center().x, label_rect.y + line_height / 2.0);
        for (line, style) in lines() {
            scene.text_middle(at, line, style.middle());
            at.y += line_height;
        }
        self.occupied.push(label_rect);
        Some(label_rect)
    }

    /// Draws a label for the mark at `at`, with a thin line that leads to the mark. Draw the mark
    /// afterwards.
    pub fn draw_callout(
        &mut self,
        scene: &mut Scene,
        text: (&str, Color),
        at: Point,
        toward: Point,
    ) {
        // Try positions at increasing distances from the mark.
        let label_rect = [1.0, 2.2, 4.0].into_iter().find_map(|distance_factor| {
            let toward = Point::new(toward.x * distance_factor, toward.y * distance_factor);
            self.draw_label(scene, text, &[at], toward)
        });
        if let Some(end) = label_rect.map(|label_rect| label_rect.nearest(at)) {
            self.draw_line(scene, &[at, end], AXIS);
        }
    }
}
