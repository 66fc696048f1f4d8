//! The player's methods for a reader's changes. Each also decides the playback that follows.

use super::{Player, from_micros, to_micros};
use crate::js::{to_js, to_js_or_undefined};
use figure::{Action, Change, Director, PlaybackState};
use js_sys::Reflect;
use machine::Time;
use wasm_bindgen::prelude::*;

/// Reads the state of a page's playback. A deserializer would add its code to every page's module.
fn playback_state(state: &JsValue) -> PlaybackState {
    let field = |name: &str| Reflect::get(state, &name.into()).unwrap_or(JsValue::UNDEFINED);
    let flag = |name| field(name).is_truthy();
    // The time may return to the page, so it must stay within the integers of a double.
    let time =
        |name| from_micros(field(name).as_f64().unwrap_or(0.0)).min(Time::us(params::LARGEST));
    PlaybackState {
        moment: time("moment"),
        intended_moment: time("intended_moment"),
        is_playing: flag("is_playing"),
        is_preview: flag("is_preview"),
        is_timeless: flag("is_timeless"),
        director: match field("director").as_string().as_deref() {
            Some("author") => Director::Author,
            Some("task") => Director::Task,
            Some("cycle") => Director::Cycle,
            _ => Director::Reader,
        },
        reduces_motion: flag("reduces_motion"),
        continues_gesture: flag("continues_gesture"),
    }
}

#[wasm_bindgen]
impl Player {
    /// Returns the time at which playback from the beginning starts, after any preparation.
    #[must_use]
    pub fn episode_start(&self) -> f64 {
        to_micros(self.figure.episode_start())
    }

    /// Returns the time from which a replay of the computed run leads to the time `result`.
    #[must_use]
    pub fn replay_start(&self, result: f64) -> f64 {
        to_micros(self.figure.replay_start(from_micros(result)))
    }

    /// Returns the narration that plays the shown view from `from` to `to` within `ms` milliseconds.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Narration")]
    pub fn abridged_narration(&self, from: f64, to: f64, ms: u32) -> JsValue {
        let part = from_micros(from)..from_micros(to);
        to_js(&self.figure.abridged_narration(self.frame.view, part, ms))
    }

    /// Sets a parameter. The interventions keep their times, unless the run has a scenario.
    #[wasm_bindgen(unchecked_return_type = "wire.Reaction")]
    pub fn react_to_setting(
        &mut self,
        id: &str,
        text: &str,
        #[wasm_bindgen(unchecked_param_type = "wire.PlaybackState")] state: &JsValue,
    ) -> JsValue {
        to_js(&self.figure.react(Change::Setting(id, text), playback_state(state)))
    }

    /// Sets a parameter for one of the figure's own controls, which keeps the scene.
    #[wasm_bindgen(unchecked_return_type = "wire.Reaction")]
    pub fn react_to_control(
        &mut self,
        id: &str,
        text: &str,
        #[wasm_bindgen(unchecked_param_type = "wire.PlaybackState")] state: &JsValue,
    ) -> JsValue {
        to_js(&self.figure.react(Change::Control(id, text), playback_state(state)))
    }

    /// Applies the settings of a phrase in an author's prose.
    #[wasm_bindgen(unchecked_return_type = "wire.Reaction")]
    pub fn react_to_phrase(
        &mut self,
        query: &str,
        #[wasm_bindgen(unchecked_param_type = "wire.PlaybackState")] state: &JsValue,
    ) -> JsValue {
        to_js(&self.figure.react(Change::Phrase(query), playback_state(state)))
    }

    /// Applies an action, given its kind and its code. An unknown kind has no reaction.
    #[wasm_bindgen(unchecked_return_type = "wire.Reaction | undefined")]
    pub fn react_to_action(
        &mut self,
        kind: &str,
        code: &str,
        #[wasm_bindgen(unchecked_param_type = "wire.PlaybackState")] state: &JsValue,
    ) -> JsValue {
        let react = |action| self.figure.react(Change::Action(&action), playback_state(state));
        to_js_or_undefined(Action::from_kind(kind, code).map(react).as_ref())
    }
}
