//! Bindings for sweeps. One object plans the sweep and summarizes it, while objects in other
//! workers compute the runs.
//!
//! A *sweep* runs a diagram with many seeds for each *setting*, which is one combination of
//! parameter values. Every object makes the same plan. [`Sweep::run`] encodes outcomes as a flat
//! array of numbers, and [`Sweep::take`] decodes them in the object that summarizes.

use super::field_error;
use bivalent_web::to_js;
use figure::metric::Amount;
use i18n::{tr, translate};
use lab::sweep::{
    self, Outcome, Outcomes, Plan, PlotOptions, ResultOptions, Row, SuggestedParam, SweepRequest,
    WorstCriterion,
};
use params::{Link, Spec};
use svg::Coloring;
use wasm_bindgen::prelude::*;

/// The maximum number of runs. A larger sweep would take hours in a browser.
const RUNS_MAX: u64 = 100_000;

/// The plan of a sweep and its outcomes so far.
#[wasm_bindgen]
#[derive(Default)]
pub struct Sweep {
    plan: Option<Plan>,
    /// The outcome of each run by its index, or `None` until it arrives.
    outcomes: Outcomes,
    incomplete: u32,
}

#[wasm_bindgen]
impl Sweep {
    /// Creates a sweep without a plan.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Sweep {
        Self::default()
    }

    /// Returns the parameters that can be varied, each with suggested values. Parameters that do
    /// not apply to the link's run are omitted. The parameter of the diagram's first chart comes
    /// first.
    ///
    /// # Errors
    /// Fails if the link names no known diagram.
    #[wasm_bindgen(unchecked_return_type = "wire.Offer[]")]
    pub fn parameters(&self, link: &str) -> Result<JsValue, JsError> {
        let (figure, warnings) = lab::open::link(link)?;
        // A value that causes a new warning conflicts with the run's other settings.
        let is_compatible = |id: &str, value: &String| {
            let mut link = figure.link(false);
            link.pairs.retain(|(key, _)| key != id);
            link.pairs.push((id.to_owned(), value.clone()));
            let opened = lab::open::link(&link.to_string());
            opened.is_ok_and(|(_, new_warnings)| new_warnings.len() <= warnings.len())
        };
        let specs =
            figure.entry().specs.iter().filter(|spec| spec.applies(|id| figure.param_value(id)));
        let suggest = |spec: &Spec| {
            let Spec { id, label, .. } = *spec;
            let mut values = sweep::suggested_values(spec);
            values.retain(|value| is_compatible(id, value));
            SuggestedParam {
                id,
                label: translate(label),
                unit: spec.unit(),
                values: values.join(", "),
            }
        };
        let mut suggestions: Vec<SuggestedParam> = specs.map(suggest).collect();
        suggestions.retain(|suggestion| !suggestion.values.is_empty());
        if let Some(chart) = figure.entry().charts.first() {
            let (chart_param, chart_values) = chart.over;
            if let Some(index) =
                suggestions.iter().position(|suggestion| suggestion.id == chart_param)
            {
                suggestions[index].values = chart_values.to_owned();
                // Move it to the front, and keep the order of the others.
                suggestions[..=index].rotate_right(1);
            }
        }
        Ok(to_js(&suggestions))
    }

    /// Plans a sweep and discards earlier outcomes. Every combination of the values in `vary` runs
    /// with `seeds` seeds, from 0. `vary` has the syntax of `bivalent sweep --vary`.
    ///
    /// # Errors
    /// Fails if the sweep is invalid. If one field is at fault, the error's property `field` is
    /// its parameter id, or `seeds`.
    #[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot borrow a string array")]
    #[wasm_bindgen(unchecked_return_type = "wire.Planned")]
    pub fn plan(&mut self, link: &str, seeds: &str, vary: Vec<String>) -> Result<JsValue, JsValue> {
        let count: Option<u64> = seeds.trim().parse().ok();
        let Some(count) = count.filter(|count| (1..=params::LARGEST).contains(count)) else {
            let text = format!("{seeds:?}");
            let problem = tr!("{text} is not a number of seeds, like 40");
            return Err(field_error("seeds", &problem));
        };
        let vary = vary.iter().filter_map(|text| SweepRequest::parse_vary(text)).collect();
        let request = SweepRequest { seeds: 0..count, vary, runs_max: RUNS_MAX };
        let plan = Plan::new(&Link::parse(link).0, request).map_err(|error| match error {
            sweep::Error::Value { key, problem } => field_error(key, &problem),
            other => JsValue::from(JsError::from(other)),
        })?;
        let plan = self.plan.insert(plan);
        self.outcomes = vec![None; plan.run_count()];
        self.incomplete = 0;
        Ok(to_js(&plan.summary()))
    }

    /// Computes `count` runs, starting at position `from` of the execution order. For each run, the
    /// result holds its index, a flag for reaching its end, its values (NaN if nothing was
    /// measured) and its verdict codes.
    ///
    /// # Errors
    /// Fails if there is no plan.
    pub fn run(&self, from: u32, count: u32) -> Result<Vec<f64>, JsError> {
        let plan = self.current_plan()?;
        let mut out = Vec::new();
        for position in from as usize..(from + count) as usize {
            let index = plan.interleaved_index(position);
            let run = sweep::run(plan, index)?;
            out.extend([index as f64, f64::from(u8::from(run.complete))]);
            out.extend(run.values.iter().map(|value| value.map_or(f64::NAN, Amount::get)));
            out.extend(run.verdicts.iter().map(|status| sweep::status_code(*status) as f64));
        }
        Ok(out)
    }

    /// Stores outcomes that [`Sweep::run`] returned for the same plan.
    ///
    /// # Errors
    /// Fails if there is no plan, or if the outcomes do not fit the plan.
    pub fn take(&mut self, mut runs: &[f64]) -> Result<(), JsError> {
        while let [index, complete_flag, rest @ ..] = runs {
            let plan = self.plan.as_ref().ok_or_else(plan_mismatch)?;
            let index = *index as usize;
            if index >= plan.run_count() {
                return Err(plan_mismatch());
            }
            let (setting, _) = plan.setting_and_seed(index);
            // A record has no length field. Its setting determines the size of both lists.
            let (values, rest) =
                rest.split_at_checked(setting.metrics.len()).ok_or_else(plan_mismatch)?;
            let (verdicts, rest) =
                rest.split_at_checked(setting.verdicts.len()).ok_or_else(plan_mismatch)?;
            let complete = *complete_flag != 0.0;
            self.incomplete += u32::from(!complete);
            self.outcomes[index] = Some(Outcome {
                values: values.iter().map(|value| Amount::new(*value)).collect(),
                verdicts: verdicts
                    .iter()
                    .filter_map(|code| sweep::status_from_code(*code as i64))
                    .collect(),
                complete,
                link: None,
            });
            runs = rest;
        }
        Ok(())
    }

    /// Returns the number of stored runs that a limit stopped before their end.
    #[must_use]
    pub fn incomplete(&self) -> u32 {
        self.incomplete
    }

    /// Returns the result, as `bivalent sweep --json` prints it. `worst` has the syntax of
    /// `--worst`.
    ///
    /// # Errors
    /// Fails if there is no plan, or if `worst` is invalid for these runs.
    #[wasm_bindgen(unchecked_return_type = "wire.Swept")]
    pub fn rows(&self, worst: &str) -> Result<JsValue, JsError> {
        self.with_rows(worst, |options, plan, rows| Ok(to_js(&options.result(plan, rows))))
    }

    /// Returns the result, as `bivalent sweep --csv` prints it.
    ///
    /// # Errors
    /// Fails in the same cases as [`Sweep::rows`].
    pub fn csv(&self, worst: &str) -> Result<String, JsError> {
        self.with_rows(worst, |options, plan, rows| Ok(options.csv(plan, rows)))
    }

    /// Returns the command line that runs this sweep.
    ///
    /// # Errors
    /// Fails if there is no plan.
    pub fn command(&self, worst: &str) -> Result<String, JsError> {
        Ok(format!("{} --worst {worst}", self.current_plan()?.command()))
    }

    /// Plots a metric's mean, or the share of runs in which a verdict holds, as inline SVG.
    ///
    /// # Errors
    /// Fails in the same cases as [`Sweep::rows`], or if `quantity` cannot be plotted.
    pub fn plot(&self, quantity: &str, worst: &str, width: f32) -> Result<String, JsError> {
        self.with_rows(worst, |_, plan, rows| {
            let scene = sweep::plot(plan, rows, PlotOptions { quantity, width })?;
            let options = svg::Options { theme: Coloring::Auto, ..svg::Options::default() };
            Ok(svg::to_svg(&scene, &options))
        })
    }

    /// Renders the same plot as a standalone SVG file, in the light or dark theme.
    ///
    /// # Errors
    /// Fails in the same cases as [`Sweep::plot`].
    pub fn picture(
        &self,
        quantity: &str,
        worst: &str,
        width: f32,
        dark: bool,
    ) -> Result<String, JsError> {
        self.with_rows(worst, |_, plan, rows| {
            let scene = sweep::plot(plan, rows, PlotOptions { quantity, width })?;
            let theme = if dark { Coloring::Dark } else { Coloring::Light };
            let (title, description) = ("Sweep", &*plan.command());
            Ok(svg::to_svg(&scene, &svg::Options { theme, title, description, standalone: true }))
        })
    }

    /// Summarizes the outcomes so far, and passes the rows to `format`.
    fn with_rows<T>(
        &self,
        worst: &str,
        format: impl FnOnce(&ResultOptions, &Plan, &[Row<'_>]) -> Result<T, sweep::Error>,
    ) -> Result<T, JsError> {
        let plan = self.current_plan()?;
        let options = ResultOptions { metrics: None, worst: Some(WorstCriterion::parse(worst)) };
        options.check(plan)?;
        let rows = options.rows(plan, &self.outcomes)?;
        Ok(format(&options, plan, &rows)?)
    }

    fn current_plan(&self) -> Result<&Plan, JsError> {
        self.plan.as_ref().ok_or_else(plan_mismatch)
    }
}

fn plan_mismatch() -> JsError {
    JsError::new("the sweep has no plan, or these runs do not match its plan")
}
