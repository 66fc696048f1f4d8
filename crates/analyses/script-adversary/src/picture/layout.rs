//! The positions of the lanes, the steps and the rows around them. Sizes are in CSS pixels.

use crate::replay::Replay;
use crate::step::{Origin, Step};
use crate::world::World;
use scene::layout::Lanes;
use scene::{Point, Rect};

/// The height of a row of text above or below the lanes.
pub const ROW: f32 = 18.0;
/// The height of the strip of configurations, with its key.
const VALENCY_HEIGHT: f32 = 46.0;
/// The smallest width of a picture that names the nodes with their numbers.
const WIDE: f32 = 480.0;
const MARGIN_RIGHT: f32 = 8.0;
/// The distance between two pending events of a played run.
const SLOT: f32 = 26.0;
/// The largest share of the width that those events may take.
const SLOTS_SHARE: f32 = 0.55;

/// The geometry of a run's picture.
pub struct Layout {
    /// The lanes, including the pending events of a played run. Steps take the place of times.
    pub lanes: Lanes,
    pub step_width: f32,
    pub is_wide: bool,
    /// True if a row below the steps shows the milliseconds.
    pub has_clock: bool,
    /// The point of each message and timer that is pending at the end of a played run.
    pub slots: Vec<(Origin, Point)>,
}

impl Layout {
    pub fn of(replay: &Replay, (width, height): (f32, f32)) -> Self {
        let (world, steps) = (&replay.recording.run.world, &replay.recording.run.steps);
        let has_clock = steps.iter().any(|step| matches!(step, Step::Wait(_)));
        let has_valency = replay.moments.iter().any(|moment| moment.valency.is_some());
        let is_wide = width >= WIDE;
        let left = if is_wide { 56.0 } else { 36.0 };
        let top = ROW + 2.0 + if has_valency { VALENCY_HEIGHT } else { 0.0 };
        let bottom = 2.0 + if has_clock { 2.0 * ROW } else { ROW };
        let (width, height) = (width - left - MARGIN_RIGHT, height - top - bottom);
        let rect = Rect::new(left, top, width.max(SLOT), height.max(SLOT));
        let lanes = Lanes { rect, count: world.model.nodes.into(), from_us: 0, to_us: 0 };
        let mut layout = Self { lanes, step_width: 0.0, is_wide, has_clock, slots: Vec::new() };
        let slots_width = if replay.is_played() { layout.place_pending(world) } else { 0.0 };
        layout.step_width = (rect.w - slots_width) / (steps.len() + 1) as f32;
        layout
    }

    /// Puts the pending events into columns at the end of their receivers' lanes. Returns the width
    /// that they take.
    fn place_pending(&mut self, world: &World) -> f32 {
        let rows_max = ((self.lanes.height() / SLOT) as usize).max(1);
        let inbox = |node: u8| world.pending.iter().filter(move |it| it.event.to == node);
        let fullest = world.nodes().map(|node| inbox(node).count()).max().unwrap_or(0);
        let columns = fullest.div_ceil(rows_max).max(1) as f32;
        let pitch = SLOT.min(self.lanes.rect.w * SLOTS_SHARE / columns);
        let left = self.lanes.rect.right() - columns * pitch;
        for node in world.nodes() {
            let rows = inbox(node).count().min(rows_max);
            for (index, pending) in inbox(node).enumerate() {
                let row = (index % rows) as f32 - (rows - 1) as f32 / 2.0;
                let x = left + ((index / rows) as f32 + 0.5) * pitch;
                self.slots.push((pending.origin, Point::new(x, self.y(node) + row * SLOT)));
            }
        }
        columns * pitch
    }

    /// Returns the middle of a step's column.
    pub fn x(&self, step: usize) -> f32 {
        self.lanes.rect.x + (step as f32 + 0.5) * self.step_width
    }

    /// Returns the left edge of a step's column.
    pub fn left(&self, step: usize) -> f32 {
        self.lanes.rect.x + step as f32 * self.step_width
    }

    pub fn y(&self, node: u8) -> f32 {
        self.lanes.y(node.into())
    }

    pub fn point(&self, node: u8, step: usize) -> Point {
        Point::new(self.x(step), self.y(node))
    }

    /// Returns the area in which labels may lie.
    pub fn label_area(&self) -> Rect {
        let rect = self.lanes.rect;
        Rect { x: rect.x - 4.0, w: rect.w + 3.0 + MARGIN_RIGHT, ..rect }
    }
}
