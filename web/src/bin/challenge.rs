//! The WebAssembly module of the page `try/`. It holds the script interpreter and the adversary,
//! and does not use the library of this package.
//!
//! A reader writes a protocol as a *script* for a *challenge*, and an *attack* searches for a run
//! that breaks it. The page calls `start`, `advance` repeatedly, and `finish`. For a shared link,
//! it calls `open`, and then `replay` if the link has a run. It calls `play` after each step that
//! the reader chooses. A challenge is passed as JSON.

use challenge_format::Challenge;
use i18n::tr;
use js_sys::Date;
use machine::Progress;
use script_adversary::{Attack, Network, Replay, Report, ScriptError, ScriptLink};
use wasm_bindgen::prelude::*;

#[path = "../catalogue.rs"]
pub mod catalogue;
#[path = "../js.rs"]
mod js;

/// The target time between two reports of progress, in milliseconds.
const SLICE_MS: f64 = 40.0;

/// One script for one challenge, with the runs that the page shows.
#[wasm_bindgen]
pub struct Attempt {
    /// The challenges of the site.
    built_in: Vec<Challenge>,
    attack: Option<Attack>,
    /// The report on a script whose search could not start.
    failure: Option<Report>,
    replays: Vec<Replay>,
}

fn parse<T: serde::de::DeserializeOwned>(json: &str) -> Result<T, JsError> {
    serde_json::from_str(json).map_err(|error| invalid(error.to_string()))
}

fn invalid(message: impl AsRef<str>) -> JsError {
    JsError::new(message.as_ref())
}

impl Attempt {
    /// Returns the index of the site's challenge that equals this one in every stored field.
    fn find_built_in(&self, challenge: &Challenge) -> Option<usize> {
        let marked = Challenge { is_built_in: true, ..challenge.clone() };
        self.built_in.iter().position(|it| *it == marked)
    }

    fn challenge(&self, json: &str) -> Result<Challenge, JsError> {
        let challenge: Challenge = parse(json)?;
        let is_built_in = self.find_built_in(&challenge).is_some();
        challenge.check().map_err(|mistake| invalid(mistake.to_string()))?;
        Ok(Challenge { is_built_in, ..challenge })
    }

    /// Reports on the run of a link, or on the error that keeps its script from running.
    fn report_on(&mut self, link: &ScriptLink) -> Option<Report> {
        let Some(replay) = Replay::of_link(link) else {
            let error = Attack::new(&link.challenge, &link.script).err()?;
            return Some(Report::of_error(&link.challenge, error));
        };
        let report = Report::of_replay(&replay);
        self.replays = vec![replay];
        Some(report)
    }
}

#[wasm_bindgen]
impl Attempt {
    /// Creates an attempt without a script. `built_in` is the array of the site's challenges.
    ///
    /// # Errors
    /// Fails if that array is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(built_in: &str) -> Result<Attempt, JsError> {
        let mut built_in: Vec<Challenge> = parse(built_in)?;
        for challenge in &mut built_in {
            challenge.is_built_in = true;
        }
        Ok(Self { built_in, attack: None, failure: None, replays: Vec::new() })
    }

    /// Starts to search for a run that breaks a script. `budget` multiplies the search's work.
    ///
    /// # Errors
    /// Fails if the challenge is invalid.
    pub fn start(&mut self, challenge: &str, script: &str, budget: u32) -> Result<(), JsError> {
        let challenge = self.challenge(challenge)?;
        (self.attack, self.failure) = match Attack::new(&challenge, script) {
            Ok(attack) => (Some(attack.with_budget(budget)), None),
            Err(error) => (None, Some(Report::of_error(&challenge, error))),
        };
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

    /// Ends the search, and returns its result.
    #[wasm_bindgen(unchecked_return_type = "wire.ChallengeReport | undefined")]
    pub fn finish(&mut self) -> JsValue {
        let Some((report, replays)) = self.attack.take().map(Attack::finish) else {
            return js::to_js_or_undefined(self.failure.take().as_ref());
        };
        self.replays = replays;
        js::to_js(&report)
    }

    /// Reads a script link. Returns its challenge, which is an index if it is one of the site's,
    /// its script and its steps. Returns `undefined` for a fragment that is not a script link.
    ///
    /// # Errors
    /// Fails if the link is damaged.
    #[wasm_bindgen(
        unchecked_return_type = "[number | wire.ChallengeText, string, string] | undefined"
    )]
    pub fn open(&self, fragment: &str) -> Result<JsValue, JsError> {
        if !ScriptLink::is_link(fragment) {
            return Ok(JsValue::UNDEFINED);
        }
        let link = ScriptLink::parse(fragment, &self.built_in).map_err(invalid)?;
        Ok(match self.find_built_in(&link.challenge) {
            Some(index) => js::to_js(&(index, link.script, link.run)),
            None => js::to_js(&(link.challenge, link.script, link.run)),
        })
    }

    /// Replays the run of a link. Returns `undefined` if the rules do not allow that run.
    ///
    /// # Errors
    /// Fails if the link is damaged.
    #[wasm_bindgen(unchecked_return_type = "wire.ChallengeReport | undefined")]
    pub fn replay(&mut self, fragment: &str) -> Result<JsValue, JsError> {
        let link = ScriptLink::parse(fragment, &self.built_in).map_err(invalid)?;
        Ok(js::to_js_or_undefined(self.report_on(&link).as_ref()))
    }

    /// Plays steps that are separated by full stops. Returns `undefined` if the rules do not allow
    /// them.
    ///
    /// # Errors
    /// Fails if the challenge is invalid.
    #[wasm_bindgen(unchecked_return_type = "wire.ChallengeReport | undefined")]
    pub fn play(
        &mut self,
        challenge: &str,
        script: String,
        run: String,
    ) -> Result<JsValue, JsError> {
        let link = ScriptLink { challenge: self.challenge(challenge)?, script, run, stall: None };
        Ok(js::to_js_or_undefined(self.report_on(&link).as_ref()))
    }

    /// Returns the fragment of a link to a script without a run.
    ///
    /// # Errors
    /// Fails if the challenge is invalid, or if the script is too long for a link.
    pub fn link(&self, challenge: &str, script: String) -> Result<String, JsError> {
        let challenge = self.challenge(challenge)?;
        if script.len() > script_adversary::limits::SOURCE_BYTES {
            return Err(invalid(tr!("The script is too long for a link.")));
        }
        Ok(ScriptLink { challenge, script, run: String::new(), stall: None }.to_string())
    }

    /// Measures the messages and the latency of a script on a simulated network.
    ///
    /// # Errors
    /// Fails if the challenge is invalid, or if the script has an error.
    #[wasm_bindgen(unchecked_return_type = "wire.Costs")]
    pub fn measure(
        &self,
        challenge: &str,
        script: &str,
        latency_ms: u32,
        loss_percent: u32,
    ) -> Result<JsValue, JsError> {
        let model = self.challenge(challenge)?.model();
        match script_adversary::measure_costs(model, script, Network { latency_ms, loss_percent }) {
            Ok(costs) => Ok(js::to_js(&costs)),
            Err(ScriptError { line, message, .. }) => Err(invalid(tr!("Line {line}: {message}"))),
        }
    }

    /// Draws a run up to a step as SVG.
    #[must_use]
    pub fn draw(&self, run: usize, step: usize, width: f32, height: f32) -> Option<String> {
        let scene = self.replays.get(run)?.draw(step, (width, height));
        Some(svg::to_svg(&scene, &svg::Options::default()))
    }

    /// Returns the positions of the messages and timers that can be delivered after a played run.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Handle[]")]
    pub fn handles(&self, width: f32, height: f32) -> JsValue {
        let handles = self.replays.first().map(|replay| replay.handles((width, height)));
        js::to_js(&handles.unwrap_or_default())
    }
}

fn main() {
    console_error_panic_hook::set_once();
}
