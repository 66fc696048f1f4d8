//! The *waits* of a run: long periods without a visible event. A sequence has no scale, so each wait
//! has a column of its own, in which the lanes have a gap with its duration.

use super::grid::Grid;
use super::labels::{LINE_HEIGHT, Label};
use super::panel::Builder;
use figure::sketch::{Sketch, duration_text};
use machine::Time;
use scene::metrics::text_width;
use scene::{Point, Rect, TEXT, TextStyle};

/// The shortest wait during a request, and the shortest at any other time.
const PENDING_MIN: Time = Time::s(2);
const IDLE_MIN: Time = Time::s(10);
const STYLE: TextStyle = TEXT.bold();
/// The space between a duration and each edge of its gap.
const PADDING: f32 = 6.0;

/// One wait.
pub struct Wait {
    /// The middle of the period, which is the time of its column.
    pub at: Time,
    text: String,
}

impl Wait {
    /// Returns the waits between the times of a run's events. A request that is pending when the
    /// figure `rests` has waited until then.
    pub fn between(sketch: &Sketch, mut times: Vec<Time>, rests: Option<Time>) -> Vec<Self> {
        let is_pending = |at: Time| {
            let mut begun = sketch.requests.iter().filter(|it| it.begun <= at);
            begun.any(|it| it.result.as_ref().is_none_or(|result| result.at > at))
        };
        times
            .extend(rests.filter(|at| (sketch.start..=sketch.end).contains(at) && is_pending(*at)));
        machine::sort(&mut times);
        let wait = |&[from, to]: &[Time; 2]| {
            let length = to - from;
            let is_long = length >= IDLE_MIN || (length >= PENDING_MIN && is_pending(from));
            let rounded = Time::s((length + Time::ms(500)).as_us() / 1_000_000);
            is_long.then(|| Self { at: from + length / 2, text: duration_text(rounded) })
        };
        times.array_windows().filter_map(wait).collect()
    }

    /// Returns half the size of the duration in a panel.
    fn half_text(&self, grid: &Grid) -> Point {
        grid.turn(Point::new(text_width(&self.text, STYLE.font) / 2.0 + 1.0, LINE_HEIGHT / 2.0))
    }

    /// Returns half the length of the gap.
    pub fn half_length(&self, grid: &Grid) -> f32 {
        self.half_text(grid).x + PADDING
    }
}

impl Builder<'_> {
    /// Returns the gap of each wait in the row, and its duration between the two middle lanes.
    pub fn waits(&self) -> (Vec<(Time, Rect)>, Vec<Label>) {
        let (grid, middle) = (self.grid, (self.run_lanes.lanes.len() / 2).max(1));
        let place = |wait: &Wait| {
            let (x, half) = (self.axis.x(wait.at)?, wait.half_text(grid));
            let center = Point::new(x, grid.y(middle) - grid.pitch / 2.0);
            let mut label = Label::new(&wait.text, STYLE, [wait.at; 2]);
            (label.rect, label.is_clear) = (Some(Rect::around(center, half.x, half.y)), true);
            let (along, across) = (wait.half_length(grid), grid.breadth() / 2.0);
            Some(((wait.at, Rect::around(Point::new(x, across), along, across - PADDING)), label))
        };
        self.run_lanes.waits.iter().filter_map(place).unzip()
    }
}
