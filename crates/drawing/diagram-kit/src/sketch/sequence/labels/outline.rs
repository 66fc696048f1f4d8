//! The outline of a symbol's label, and the *tie*: a thin line that joins the two if they are apart.

use super::{LINE_HEIGHT, Label, Line, PADDING, Placer, inside};
use scene::metrics::{text_width, wrap};
use scene::{Point, Rect};

/// The largest gap between a symbol and a label that needs no tie.
const GAP_MAX: f32 = 9.0;

impl Label {
    /// Returns the boxes that no line may cross.
    pub fn outline(&self) -> &[Rect] {
        if self.line_boxes.is_empty() { self.rect.as_slice() } else { &self.line_boxes }
    }

    /// Returns the label's tie, unless the label or another one of its symbol is close to that symbol.
    pub fn tie<'a>(&self, labels: impl Iterator<Item = &'a Self>) -> Option<Line> {
        let (length, line) = self.gap()?;
        let mut others = labels.filter(|it| it.rect != self.rect);
        let is_nearer =
            |it: &Self| it.owner == self.owner && it.gap().is_some_and(|it| it.0 < length);
        let is_crossed = |it: &Self| it.outline().iter().any(|it| inside(line, *it).is_some());
        (length > GAP_MAX && !others.any(|it| is_nearer(it) || is_crossed(it))).then_some(line)
    }

    /// Returns the shortest line from a label to the round edge of its symbol, after its length.
    fn gap(&self) -> Option<(f32, Line)> {
        let owner = self.owner.filter(|_| !self.is_note)?;
        let radius = owner.w.min(owner.h) / 2.0;
        let gaps = self.outline().iter().map(|rect| {
            let start = rect.nearest(owner.center());
            let core = owner.inset(radius, radius).nearest(start);
            (start.distance(core) - radius, (start, core.toward(start, radius)))
        });
        gaps.min_by(|a, b| a.0.total_cmp(&b.0))
    }
}

impl Placer<'_> {
    /// Returns half the width of each line of a symbol's only label. The list is empty for other
    /// labels, and for one with a duration, whose width must not change the layout.
    pub(super) fn line_halves(stack: &[Label], width: f32) -> Vec<f32> {
        let [label] = stack else { return Vec::new() };
        if label.owner.is_none() || label.result.is_some() || label.text.contains('\u{a0}') {
            return Vec::new();
        }
        let lines = wrap(&label.text, label.style.font, width);
        lines.iter().map(|it| text_width(it, label.style.font) / 2.0 + PADDING).collect()
    }

    /// Returns the boxes of such lines around a point.
    pub(super) fn line_boxes(&self, halves: &[f32], center: Point) -> Vec<Rect> {
        let line_box = |(index, half): (usize, &f32)| {
            let down = (index as f32 + 0.5 - halves.len() as f32 / 2.0) * LINE_HEIGHT;
            let [shift, half] = [Point::new(0.0, down), Point::new(*half, LINE_HEIGHT / 2.0)]
                .map(|it| self.grid.turn(it));
            Rect::around(center.offset(shift.x, shift.y), half.x, half.y)
        };
        halves.iter().enumerate().map(line_box).collect()
    }
}
