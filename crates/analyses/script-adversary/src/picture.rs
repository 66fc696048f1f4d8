//! Draws a whole replay as a sequence diagram, up to the step that is shown.
//!
//! Each node has a horizontal *lane*, and each step has a column. The `layout` depends only on the
//! whole run, so nothing moves while the reader steps through it. The `frame` surrounds the lanes,
//! `events` are drawn on them, and `messages` between them. All of them give their positions to
//! [`scene::space_time`], which paints them and places their labels.

mod events;
mod frame;
mod layout;
mod messages;

use crate::replay::{Outcome, Replay};
use crate::step::Step;
use layout::Layout;
use scene::Scene;
use scene::space_time::Painter;
use serde::Serialize;

/// The point of a picture at which a reader can deliver a message or fire a timer.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Handle {
    /// The step, as a link writes it.
    pub step: String,
    /// The distance from the left edge, in CSS pixels.
    pub x: f32,
    /// The distance from the top edge, in CSS pixels.
    pub y: f32,
}

/// A picture that is being drawn.
struct Picture<'a> {
    replay: &'a Replay,
    layout: Layout,
    /// The last step that is drawn.
    shown: usize,
    scene: Scene,
    painter: Painter,
}

impl Replay {
    /// Draws the run up to a step.
    #[must_use]
    pub fn draw(&self, shown_step: usize, size: (f32, f32)) -> Scene {
        let layout = Layout::of(self, size);
        let mut picture = Picture {
            replay: self,
            painter: Painter::new(layout.lanes),
            layout,
            shown: shown_step.min(self.recording.end()),
            scene: Scene::default(),
        };
        picture.scene.clear(size.0, size.1);
        picture.draw_frame();
        picture.draw_periods();
        picture.add_messages();
        picture.painter.draw_arrows_and_bands(&mut picture.scene);
        picture.draw_timers_and_slots();
        picture.draw_events();
        picture.painter.draw_labels(&mut picture.scene, picture.layout.label_area());
        picture.scene
    }

    /// Returns the points of the messages and timers that can be delivered, in the picture of the
    /// last step. Only a played run has any.
    #[must_use]
    pub fn handles(&self, size: (f32, f32)) -> Vec<Handle> {
        let slots = Layout::of(self, size).slots.into_iter();
        let deliveries = slots.map(|(origin, at)| (Step::Deliver(origin), at));
        let legal = deliveries.filter(|(step, _)| self.recording.run.allows(*step));
        legal.map(|(step, at)| Handle { step: step.to_string(), x: at.x, y: at.y }).collect()
    }

    fn is_played(&self) -> bool {
        matches!(self.outcome, Outcome::Played)
    }
}
