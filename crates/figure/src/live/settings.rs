//! Applies a change of settings to a figure's run.

use super::LiveFigure;
use crate::diagram::{Diagram, Preserved, RunPlan};
use crate::link_inputs::{removal_warning, valid_inputs};
use crate::run::{Notation, Run};
use machine::Time;
use params::{Parameters, Warning};

impl<D: Diagram> LiveFigure<D> {
    /// Computes the run again with other parameters, and keeps the playhead's time. If `ev` replaces
    /// the interventions, the playhead returns to the start.
    ///
    /// Returns a warning if the new parameters rule out an intervention, which is then removed.
    pub(super) fn rerun(&mut self, params: D::Params, ev: Option<String>) -> Option<Warning> {
        let before = std::mem::replace(&mut self.params, params);
        self.shared = None;
        self.sliders.invalidate();
        let keeps = D::preserved_on_change(&before, &self.params);
        if keeps == Preserved::Run && ev.is_none() {
            self.look();
            return None;
        }
        let old = if ev.is_none() { self.run.inputs().len() } else { 0 };
        let (now, ev) = if keeps == Preserved::Nothing || ev.is_some() {
            (Time::ZERO, ev.unwrap_or_default())
        } else {
            let ev = D::notation(&before).write_all(self.run.inputs());
            (self.wanted.unwrap_or_else(|| self.run.now()), ev)
        };
        // Processes that are gone take their interventions with them.
        let inputs = valid_inputs::<D>(&self.params, &ev, &mut Vec::new());
        let removed = old.saturating_sub(inputs.len());
        D::rebuild_run(
            RunPlan { params: &self.params, inputs, events: self.events },
            &mut self.run,
        );
        self.unsay();
        self.diagram.on_new_run(&self.params);
        self.look();
        self.want(self.run.known_end().map_or(now, |end| now.min(end)));
        removal_warning(removed)
    }

    /// Builds the run again after its interventions have changed, if its configuration depends on
    /// them.
    pub(super) fn rebuild_for_inputs(&mut self) {
        if D::depends_on_inputs(&self.params) {
            let (now, inputs) = (self.run.now(), self.run.inputs().to_vec());
            let plan = RunPlan { params: &self.params, inputs, events: self.events };
            D::rebuild_run(plan, &mut self.run);
            self.diagram.on_new_run(&self.params);
            self.want(now);
        }
    }

    /// Returns the parameters after a change, and the first warning about that change.
    pub(super) fn changed(
        before: &D::Params,
        pairs: &[(String, String)],
    ) -> (D::Params, Option<Warning>) {
        let mut params = before.clone();
        let mut wrong = None;
        for (id, text) in pairs {
            wrong = wrong.or(params.set_text(id, text).err());
        }
        D::propagate_change(before, &mut params);
        let settled = D::normalize(&mut params);
        let unsettled_before = D::normalize(&mut before.clone());
        let new = settled.into_iter().find(|issue| !unsettled_before.contains(issue));
        (params, wrong.or(new))
    }

    /// Sets several parameters at once, and the interventions if they are given. An invalid value does
    /// not prevent the other changes.
    pub(super) fn change(
        &mut self,
        pairs: &[(String, String)],
        ev: Option<String>,
    ) -> Result<(), Warning> {
        let (params, warning) = Self::changed(&self.params, pairs);
        let changed = params != self.params || ev.is_some();
        let removed = if changed { self.rerun(params, ev) } else { None };
        warning.or(removed).map_or(Ok(()), Err)
    }
}
