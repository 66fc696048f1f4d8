//! The state of a playback, which a figure lends to its diagram for one frame.

use crate::{Beat, DrawnNetwork, Ghosts};
use std::cell::RefCell;

/// The distance by which an animated picture trails its figure. It is zero in every static image.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Glide {
    /// The steps by which the picture is behind the playhead, from -1 after a step back to 1.
    pub steps: f32,
    /// The share of the last change of settings that the picture has yet to show, from 0 to 1.
    pub change: f32,
}

/// The state of the playback in one frame.
#[derive(Clone, Copy, Debug)]
pub struct Playback<'a> {
    /// True for a moving frame. New objects then grow instead of appearing.
    pub is_playing: bool,
    /// The state of the animation, for a diagram whose clock counts steps.
    pub glide: Glide,
    /// The emphasis of the narration's present sentence.
    pub beat: &'a Beat,
    /// The values and the scales from before the reader's last change.
    pub ghosts: Option<&'a RefCell<Ghosts>>,
    /// The list to which the painters add each network, if a test has asked for them.
    pub networks: Option<&'a RefCell<Vec<DrawnNetwork>>>,
}

impl Playback<'_> {
    /// The state of a paused picture that has no emphasis and no ghosts.
    pub const PAUSED: Self = Self {
        is_playing: false,
        glide: Glide { steps: 0.0, change: 0.0 },
        beat: Beat::NONE,
        ghosts: None,
        networks: None,
    };

    /// Lets `write` add to the list of drawn networks, if there is one.
    pub fn record(self, write: impl FnOnce(&mut Vec<DrawnNetwork>)) {
        if let Some(networks) = self.networks {
            write(&mut networks.borrow_mut());
        }
    }

    /// Changes the record of the network that was drawn last.
    pub fn amend_record(self, change: fn(&mut DrawnNetwork)) {
        self.record(|all| all.last_mut().into_iter().for_each(change));
    }
}
