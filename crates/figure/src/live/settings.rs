//! Applies a change of settings to a figure's run.
//!
//! `ev` is a list of interventions in link syntax. Where it is optional, `Some` replaces the run's
//! interventions, and `None` keeps those that the new settings allow.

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
        self.link_fingerprint = None;
        self.sliders.invalidate();
        let preserved = D::preserved_on_change(&before, &self.params);
        if preserved == Preserved::Run && ev.is_none() {
            self.sync_diagram();
            return None;
        }
        // Interventions that the caller replaces do not count as removed.
        let old_count = if ev.is_none() { self.run.inputs().len() } else { 0 };
        let (now, ev) = if preserved == Preserved::Nothing || ev.is_some() {
            (Time::ZERO, ev.unwrap_or_default())
        } else {
            let ev = D::notation(&before).write_all(self.run.inputs());
            (self.requested_time(), ev)
        };
        // Drop the interventions that the new parameters rule out, such as those on removed
        // processes.
        let inputs = valid_inputs::<D>(&self.params, &ev, &mut Vec::new());
        let removed = old_count.saturating_sub(inputs.len());
        D::rebuild_run(
            RunPlan { params: &self.params, inputs, events: self.events },
            &mut self.run,
        );
        self.reset_run_status();
        self.diagram.on_new_run(&self.params);
        self.sync_diagram();
        self.request_seek(self.run.known_end().map_or(now, |end| now.min(end)));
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
            self.request_seek(now);
        }
    }

    /// Returns the parameters after a change, and the first warning about that change.
    pub(super) fn params_after(
        before: &D::Params,
        pairs: &[(String, String)],
    ) -> (D::Params, Option<Warning>) {
        let mut params = before.clone();
        let mut parse_warning = None;
        for (id, text) in pairs {
            parse_warning = parse_warning.or(params.set_text(id, text).err());
        }
        D::propagate_change(before, &mut params);
        let warnings_after = D::normalize(&mut params);
        let warnings_before = D::normalize(&mut before.clone());
        let new_warning = warnings_after.into_iter().find(|it| !warnings_before.contains(it));
        (params, parse_warning.or(new_warning))
    }

    /// Sets several parameters at once, and the interventions if they are given. An invalid value does
    /// not prevent the other changes.
    pub(super) fn change(
        &mut self,
        pairs: &[(String, String)],
        ev: Option<String>,
    ) -> Result<(), Warning> {
        let (params, warning) = Self::params_after(&self.params, pairs);
        let is_changed = params != self.params || ev.is_some();
        let removal_warning = if is_changed { self.rerun(params, ev) } else { None };
        warning.or(removal_warning).map_or(Ok(()), Err)
    }
}
