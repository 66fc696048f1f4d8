//! The emphasis that the present sentence of a narration gives to the objects of a picture.

use crate::target::Target;

/// The emphasis of one frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Beat {
    /// The objects that the present sentence is about.
    pub actors: Vec<Target>,
    /// The messages that the reader should follow. If there are any, all others are faint.
    pub key_messages: Vec<Target>,
    /// The time in microseconds at which the present sentence began, and the grown share of the
    /// objects that appeared then. A paused picture has none, so that it is always complete.
    pub growth: Option<(u64, f32)>,
}

impl Beat {
    /// No emphasis.
    pub const NONE: &Self = &Self { actors: Vec::new(), key_messages: Vec::new(), growth: None };

    /// Returns true if the reader should follow a message.
    pub fn is_key(&self, message: impl Into<Target>) -> bool {
        !self.key_messages.is_empty() && self.key_messages.contains(&message.into())
    }

    /// Returns true if a message would distract the reader from the key messages.
    #[must_use]
    pub fn is_faint(&self, message: &Target) -> bool {
        !self.key_messages.is_empty() && !self.key_messages.contains(message)
    }

    /// Returns the share to draw, from 0 to 1, of an object that appeared at `since_us`.
    #[must_use]
    pub fn grown_share(&self, since_us: u64) -> f32 {
        self.growth.filter(|(start, _)| *start == since_us).map_or(1.0, |(_, share)| share)
    }
}
