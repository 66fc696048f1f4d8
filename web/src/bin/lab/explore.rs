//! Bindings for the model checker, which explores every schedule of a model.

use super::field_error;
use bivalent_web::to_js;
use checked_models::{Exploration, SpecError, Violation, WorkStatus};
use i18n::tr;
use machine::Progress;
use wasm_bindgen::prelude::*;

/// The maximum number of states, of about 100 bytes each. A page has less memory than the native
/// command.
const BUDGET_MAX: u32 = 5_000_000;

/// An incremental search of a model's states, or an incremental count of its executions.
#[wasm_bindgen]
#[derive(Default)]
pub struct Exploring {
    exploration: Option<Exploration>,
    /// The violations in the latest report.
    violations: Vec<Violation>,
}

#[wasm_bindgen]
impl Exploring {
    /// Creates an explorer without a model.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Exploring {
        Self::default()
    }

    /// Returns the models, as `bivalent explore --list --json` prints them.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.ListedModel[]")]
    pub fn models(&self) -> JsValue {
        to_js(&checked_models::catalogue())
    }

    /// Starts to explore a model and discards the previous one. `spec` has the command line's
    /// syntax. Processes are named as in the diagram with the id `diagram`.
    ///
    /// # Errors
    /// Fails if an argument is invalid. If one field is at fault, the error's property `field` is
    /// its key, or `budget`.
    pub fn begin(&mut self, spec: &str, budget: &str, diagram: &str) -> Result<(), JsValue> {
        *self = Self::default();
        let count = budget.trim().parse().ok().filter(|count| (1..=BUDGET_MAX).contains(count));
        let count = count.ok_or_else(|| {
            let problem = tr!(
                "{text} is not a whole number from 1 to {limit}",
                text = format!("{budget:?}"),
                limit = BUDGET_MAX
            );
            field_error("budget", &problem)
        })?;
        let exploration = checked_models::start(spec, count).map_err(|error| spec_error(&error))?;
        let entry = lab::open::entry(diagram).map_err(JsError::from)?;
        self.exploration = Some(exploration.with_node_names(entry.process));
        Ok(())
    }

    /// Expands `steps` more states, or checks that many executions. Returns the progress.
    ///
    /// # Errors
    /// Fails if no exploration has been started.
    #[wasm_bindgen(unchecked_return_type = "wire.Worked")]
    pub fn work(&mut self, steps: u32) -> Result<JsValue, JsError> {
        let exploration = self.current_exploration()?;
        let done = exploration.work(steps) == Progress::Done;
        Ok(to_js(&WorkStatus { stats: exploration.stats(), done }))
    }

    /// Returns the results so far, as `bivalent explore --json` prints them. `seconds` is the
    /// elapsed time to report.
    ///
    /// # Errors
    /// Fails if no exploration has been started.
    #[wasm_bindgen(unchecked_return_type = "wire.Explored")]
    pub fn report(&mut self, seconds: f64) -> Result<JsValue, JsError> {
        let report =
            self.current_exploration()?.report().with_links(catalogue::counterexample_link);
        let json = to_js(&report.as_json(seconds));
        self.violations = report.violations;
        Ok(json)
    }

    /// Renders the counterexample of the reported violation at index `at` as inline SVG.
    ///
    /// # Errors
    /// Fails if there is no such violation.
    pub fn picture(&self, at: usize) -> Result<String, JsError> {
        let violation = self.violations.get(at).ok_or_else(|| JsError::new("no such violation"))?;
        Ok(lab::counterexample::render_svg(&violation.run))
    }

    fn current_exploration(&mut self) -> Result<&mut Exploration, JsError> {
        self.exploration.as_mut().ok_or_else(|| JsError::new("no exploration has been started"))
    }
}

/// Converts an error. For an invalid value, the result names the field.
fn spec_error(error: &SpecError) -> JsValue {
    let message = match error {
        SpecError::Value(_, spec, value) => {
            let (text, values) = (format!("{value:?}"), checked_models::allowed_values(spec));
            return field_error(spec.id, &tr!("{text} is not one of {values}"));
        }
        SpecError::Conflict(_, reason) => (*reason).to_owned(),
        SpecError::Model(_) | SpecError::Key(..) | SpecError::Duplicate(..) => error.to_string(),
    };
    JsError::new(&message).into()
}
