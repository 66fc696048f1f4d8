//! The WebAssembly module of the page `try/`. It holds the script interpreter and the adversary,
//! and does not use the library of this package.
//!
//! A reader writes a protocol as a *script* for a *challenge*, and an *attack* searches for a run
//! that breaks it. The page calls `start`, `advance` repeatedly, and `finish`. For a shared link,
//! which can hold a run, it calls `open`, `replay` and `finish`.

use adversary::{Attack, Replay, Report, ScriptLink};
use challenges::Challenge;
use i18n::tr;
use js_sys::Date;
use machine::Progress;
use wasm_bindgen::prelude::*;

#[expect(dead_code, reason = "the library uses the rest of this file")]
#[path = "../js.rs"]
mod js;

/// The target time between two reports of progress, in milliseconds.
const SLICE_MS: f64 = 40.0;

/// A smaller allocator than the standard library's.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// One script for one challenge, with the runs that break it.
#[wasm_bindgen]
#[derive(Default)]
pub struct Attempt {
    link: Option<ScriptLink>,
    attack: Option<Attack>,
    report: Option<Report>,
    replays: Vec<Replay>,
}

fn parse<T: serde::de::DeserializeOwned>(json: &str) -> Result<T, JsError> {
    serde_json::from_str(json).map_err(|error| invalid(error.to_string()))
}

fn invalid(message: impl AsRef<str>) -> JsError {
    JsError::new(message.as_ref())
}

#[wasm_bindgen]
impl Attempt {
    /// Creates an attempt without a script.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Attempt {
        Self::default()
    }

    /// Starts to search for a run that breaks a script.
    ///
    /// # Errors
    /// Fails if the challenge is unknown.
    pub fn start(&mut self, challenge: &str, script: &str) -> Result<(), JsError> {
        let challenge: Challenge = parse(challenge)?;
        *self = Self::default();
        match Attack::new(&challenge, script) {
            Ok(attack) => self.attack = Some(attack),
            Err(error) => self.report = Some(Report::of_error(&challenge, error)),
        }
        Ok(())
    }

    /// Continues the search. Returns the share of the budget that is used, or `undefined` at its end.
    pub fn advance(&mut self) -> Option<f64> {
        let attack = self.attack.as_mut()?;
        let start = Date::now();
        while attack.work() == Progress::Working {
            if Date::now() - start >= SLICE_MS {
                return Some(attack.progress());
            }
        }
        None
    }

    /// Ends the search. Returns its result or that of the opened link, if there is one.
    #[wasm_bindgen(unchecked_return_type = "wire.ChallengeReport | undefined")]
    pub fn finish(&mut self) -> JsValue {
        if let Some((report, replays)) = self.attack.take().map(Attack::finish) {
            (self.report, self.replays) = (Some(report), replays);
        }
        self.report.as_ref().map_or(JsValue::UNDEFINED, js::to_js)
    }

    /// Opens a script link. Returns its challenge, its script and its steps.
    ///
    /// # Errors
    /// Fails if the link is damaged.
    pub fn open(&mut self, fragment: &str, built_in: &str) -> Result<Vec<String>, JsError> {
        let link = ScriptLink::parse(fragment, &parse::<Vec<Challenge>>(built_in)?).map_err(invalid)?;
        let parts = vec![link.challenge.id.clone(), link.script.clone(), link.run.clone()];
        *self = Self { link: Some(link), ..Self::default() };
        Ok(parts)
    }

    /// Replays the run of the opened link. Returns false if that run does not break its script.
    pub fn replay(&mut self) -> bool {
        self.replays = self.link.iter().filter_map(Replay::of_link).collect();
        self.report = self.replays.first().map(Report::of_replay);
        self.report.is_some()
    }

    /// Returns the fragment of a link to a script without a run.
    ///
    /// # Errors
    /// Fails if the challenge is unknown, or if the script is too long for a link.
    pub fn link(&self, challenge: &str, script: String) -> Result<String, JsError> {
        let challenge = Challenge { is_built_in: true, ..parse(challenge)? };
        if script.len() > adversary::limits::SOURCE_BYTES {
            return Err(invalid(tr!("The script is too long for a link.")));
        }
        Ok(ScriptLink { challenge, script, run: String::new(), stall: None }.to_string())
    }

    /// Draws a run up to a step as SVG.
    #[must_use]
    pub fn draw(&self, run: usize, step: usize, width: f32, height: f32) -> Option<String> {
        let scene = self.replays.get(run)?.draw(step, (width, height));
        Some(svg::to_svg(&scene, &svg::Options::default()))
    }
}

fn main() {
    console_error_panic_hook::set_once();
}
