//! The player's methods for the link that it has opened, and for the links to its run.

use super::{Player, entry};
use params::Link;
use wasm_bindgen::prelude::*;

/// Returns the link that the option `opening` shows. See [`figure::Entry::on_start`].
///
/// # Errors
/// Fails if this module does not contain the diagram.
#[wasm_bindgen]
pub fn with_opening(text: &str) -> Result<String, JsError> {
    Ok(entry(&Link::parse(text).0)?.text_on_start(text))
}

#[wasm_bindgen]
impl Player {
    /// Returns the index of the view that a retired id opens, or nothing for any other id.
    #[must_use]
    pub fn successor_view(diagram: &str, id: &str) -> Option<usize> {
        let entry = entry(&Link::parse(diagram).0).ok()?;
        entry.retired_view(Some(id)).and(entry.view_index(Some(id)).ok())
    }

    /// Returns true if a link has a scenario, and its checksum shows an edit.
    #[must_use]
    pub fn is_edited(link: &str) -> bool {
        Link::parse(link).0.is_edited()
    }

    /// Returns the opened link after it was resolved. See [`figure::Figure::opened`].
    #[must_use]
    pub fn opened(&self) -> String {
        self.figure.opened().to_string()
    }

    /// Returns the id of the example from which the opened link has started.
    #[must_use]
    pub fn example(&self) -> Option<String> {
        self.figure.example().map(|example| example.id.to_owned())
    }

    /// Returns true if the link asks for playback to start at once.
    #[must_use]
    pub fn plays(&self) -> bool {
        self.figure.opened().autoplays()
    }

    /// Returns true if the link or its example names a playhead time.
    #[must_use]
    pub fn has_moment(&self) -> bool {
        self.figure.opened().moment.is_some()
    }

    /// Returns the full link to this run. With `with_moment`, it includes the playhead time.
    #[must_use]
    pub fn link(&self, with_moment: bool) -> String {
        self.figure.link(with_moment).to_string()
    }

    /// Returns the link to this run for people to keep. It names the start if that is shorter.
    #[must_use]
    pub fn short_link(&self, with_moment: bool) -> String {
        self.figure.short_link(with_moment).to_string()
    }

    /// Returns the link to share. It carries the run's fingerprint once the run is computed.
    #[must_use]
    pub fn permalink(&self, with_moment: bool) -> String {
        self.figure.permalink(with_moment).to_string()
    }

    /// Returns the link to open in place of a change, if that change picks another subject.
    #[must_use]
    pub fn subject_link(&self, query: &str) -> Option<String> {
        self.figure.subject_link(query).map(|link| link.to_string())
    }

    /// Makes all later changes of settings keep the times of the interventions.
    pub fn keep_times(&mut self) {
        self.figure.keep_times();
    }

    /// Returns true once the run is computed, so that it has a fingerprint.
    #[must_use]
    pub fn has_fingerprint(&self) -> bool {
        self.figure.fingerprint().is_some()
    }

    /// Returns true if a link can hold all of the figure's settings.
    #[must_use]
    pub fn fits_in_link(&self) -> bool {
        self.figure.fits_in_link()
    }
}
