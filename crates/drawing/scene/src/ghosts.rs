//! The values and the scales that a picture keeps from before a reader's change.
//!
//! A *ghost* is the earlier value of a bar. A picture reports each value and each scale under an id
//! while it draws, and receives the ghost and the scale to use.

use crate::{Color, Playback, Rect, Scene, Style};
use std::cell::RefCell;

/// A new comparison drops a scale that is more than this many times as long as its values need.
const EXCESS_MAX: u64 = 8;

/// The length of a scale, and the part of it that the last picture needed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Scale {
    id: &'static str,
    end: u64,
    needed: u64,
}

/// The memory of a picture's bars. A figure lends it to its diagram for each frame.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ghosts {
    earlier: Vec<(&'static str, u64)>,
    drawn: Vec<(&'static str, u64)>,
    scales: Vec<Scale>,
    is_comparing: bool,
}

impl Ghosts {
    /// Turns the values that were drawn last into ghosts, and keeps their scales from now on.
    pub fn start_comparison(&mut self) {
        self.earlier = std::mem::take(&mut self.drawn);
        for scale in self.scales.iter_mut().filter(|it| it.end / EXCESS_MAX > it.needed) {
            scale.end = scale.needed;
        }
        self.is_comparing = true;
    }
}

impl Playback<'_> {
    /// Records the present value of the bar `id`, if it has one. Returns its earlier value.
    #[must_use]
    pub fn ghost(self, id: &'static str, value: Option<u64>) -> Option<u64> {
        let mut ghosts = self.ghosts?.borrow_mut();
        ghosts.drawn.retain(|(other, _)| *other != id);
        ghosts.drawn.extend(value.map(|value| (id, value)));
        ghosts.earlier.iter().find(|(other, _)| *other == id).map(|(_, value)| *value)
    }

    /// Returns the end of the scale `id`, whose largest value is `needed`. During a comparison, the
    /// scale doubles when a value leaves it, because an exact fit would hide that value's growth.
    #[must_use]
    pub fn scale(self, id: &'static str, needed: u64) -> u64 {
        let Some(mut ghosts) = self.ghosts.map(RefCell::borrow_mut) else { return needed };
        let kept = ghosts.scales.iter().find(|it| ghosts.is_comparing && it.id == id && it.end > 0);
        let mut end = kept.map_or(needed, |scale| scale.end);
        while end < needed {
            end = end.saturating_mul(2);
        }
        ghosts.scales.retain(|scale| scale.id != id);
        ghosts.scales.push(Scale { id, end, needed });
        end
    }
}

impl Scene {
    /// Adds the ghost of a bar. It is an outline, so that it is also visible on a longer bar.
    pub fn ghost_bar(&mut self, rect: Rect) {
        self.rect(rect, 0.0, Style::stroke(Color::Muted, 1.25).dashed());
    }
}
