//! Repairs the settings of a link, and applies a change of settings to a figure's run.
//!
//! `ev` is a list of interventions in link syntax. Where it is optional, `Some` replaces the run's
//! interventions, and `None` keeps those that the new settings allow.

use super::adjust::ChangeSource;
use super::any_params::Params;
use super::{Figure, migration};
use crate::diagram::Preserved;
use crate::fault::Fault;
use crate::link_inputs::{removal_warning, unmarked};
use crate::names::Names;
use crate::{Action, Entry, FaultKind, FaultSetting, NO_EXAMPLE};
use i18n::tr;
use machine::Time;
use params::{Link, Spec, Warning, WarningKind};

/// Undoes the changes of mail and chat programs. `params` are any parameters of the link's diagram.
pub fn repaired(link: &Link, entry: &Entry, params: &Params, events: u64) -> Link {
    link.repaired(&|link| {
        let (mut params, mut warnings) = migration::read(entry, params, link);
        warnings.extend(params.normalize());
        params.start(&link.ev, events, &mut warnings);
        Names::parse(&link.names, &mut warnings);
        crate::panes::parse(&link.panes, entry, &mut warnings);
        crate::notes::parse(&link.notes, &mut warnings);
        let is_unknown = |id: &&String| *id != NO_EXAMPLE && entry.example(id).is_none();
        warnings.len() + link.example.iter().filter(is_unknown).count()
    })
}

/// Normalizes the settings of a link. Correcting a setting that cannot affect the run is only a remark.
pub fn normalize(params: &mut Params, entry: &Entry) -> Vec<Warning> {
    let mut warnings = params.normalize();
    let is_unused = |spec: &Spec| !spec.affects_run(|id| params.text(id));
    for warning in &mut warnings {
        if entry.specs.iter().any(|spec| spec.id == warning.key && is_unused(spec)) {
            warning.kind = WarningKind::Remark;
        }
    }
    warnings
}

/// Returns true if the query of a change replaces the interventions. An empty `ev=` removes them all,
/// but parses like a missing one.
pub fn replaces_inputs(query: &str) -> bool {
    query.split('&').any(|pair| pair.starts_with("ev="))
}

impl Figure {
    /// Returns a remark for a setting whose value alone would mislead the reader about this run.
    pub fn setting_note(&self, spec: &Spec) -> Option<&'static str> {
        if spec.is_idle(|id| self.params.text(id)) {
            return Some(tr!("This setting has no effect on the present run."));
        }
        let is_partition = |kind| kind == FaultKind::Partition;
        let is_own = |it: &FaultSetting| it.key == spec.id && is_partition(it.kind);
        if !self.entry.faults.iter().any(is_own) {
            return None;
        }
        let (inputs, _) = self.params.node_names()?.read_inputs(&self.instance.ev());
        let has_partition = Fault::among(&inputs).iter().any(|fault| is_partition(fault.kind));
        has_partition.then(|| tr!("The run already has a partition. This setting adds another."))
    }

    /// Computes the run again with other parameters, and keeps the playhead's time. If `ev` replaces
    /// the interventions, the playhead returns to the start.
    ///
    /// Returns a warning if the new parameters rule out an intervention, which is then removed.
    pub(super) fn rerun(&mut self, params: Params, ev: Option<String>) -> Option<Warning> {
        let (before, ev_before) = (std::mem::replace(&mut self.params, params), self.instance.ev());
        self.instance.set_params(&*self.params);
        self.status.link_fingerprint = None;
        self.sliders.invalidate();
        self.status.sheet.take();
        self.beats.take();
        self.comparison = super::Comparison::default();
        self.status.fault_note.take();
        let preserved = self.params.preserved_since(&*before);
        if preserved == Preserved::Run && ev.is_none() {
            self.instance.sync_to_playhead();
            return None;
        }
        // Interventions that the caller replaces do not count as removed.
        let old_count = if ev.is_none() { self.instance.input_count() } else { 0 };
        let (now, ev) = if preserved == Preserved::Nothing || ev.is_some() {
            (Time::ZERO, ev.unwrap_or_default())
        } else {
            (self.requested_time(), ev_before)
        };
        // Drop the interventions that the new parameters rule out, such as those on removed
        // processes.
        self.instance.rebuild(Some(&ev), self.events);
        let removed = old_count.saturating_sub(self.instance.input_count());
        self.reset_run_status();
        self.instance.sync_to_playhead();
        self.request_seek(self.instance.known_end().map_or(now, |end| now.min(end)));
        removal_warning(removed)
    }

    /// Updates the figure after the interventions have changed. The run is built again if its
    /// configuration depends on them.
    pub(super) fn follow_changed_inputs(&mut self) {
        if self.params.depends_on_inputs() {
            let now = self.instance.now();
            self.instance.rebuild(None, self.events);
            self.request_seek(now);
        }
        self.forget_scenario();
        self.reset_run_status();
    }

    /// Like [`Self::params_after`], for a control whose earlier changes have led from `origin` to
    /// `current`. A value that is refused keeps the current one, and not that of the origin.
    pub(super) fn params_after_further_change(
        origin: &Params,
        current: &Params,
        pairs: &[(String, String)],
    ) -> (Params, Option<Warning>) {
        let (mut pairs, mut refusal) = (pairs.to_vec(), None);
        for (id, text) in &mut pairs {
            let mut probe = current.clone();
            if let Err(warning) = probe.set_text(id, text)
                && *probe == **current
                && let Some(kept) = current.text(id)
            {
                refusal.get_or_insert_with(|| unmarked(warning));
                *text = kept;
            }
        }
        let (params, warning) = Self::params_after(origin, &pairs);
        (params, refusal.or(warning))
    }

    /// Returns the parameters after a change, and the first warning about that change.
    pub(super) fn params_after(
        before: &Params,
        pairs: &[(String, String)],
    ) -> (Params, Option<Warning>) {
        let (mut params, parse_warnings) = Self::params_before_normalizing(before, pairs);
        let warnings_after = params.normalize();
        let warnings_before = before.clone().normalize();
        let new_warnings = warnings_after.into_iter().filter(|it| !warnings_before.contains(it));
        (params, parse_warnings.into_iter().chain(new_warnings).next().map(unmarked))
    }

    /// Returns the parameters after a reader has made a change with the controls.
    pub(super) fn params_after_control(before: &Params, pairs: &[(String, String)]) -> Params {
        if pairs.is_empty() {
            return before.clone();
        }
        let (mut params, _) = Self::params_after(before, pairs);
        params.follow_control(&**before);
        params
    }

    /// Returns the parameters with the values of a change and with those that follow from them, and
    /// a warning for each invalid value.
    pub(super) fn params_before_normalizing(
        before: &Params,
        pairs: &[(String, String)],
    ) -> (Params, Vec<Warning>) {
        let mut params = before.clone();
        let warnings = pairs.iter().filter_map(|(id, text)| params.set_text(id, text).err());
        let warnings = warnings.collect();
        params.propagate_change(&**before);
        params.fix_derived(&**before, pairs);
        // Among several values, one that equals the old value is given too, and must not be derived.
        for (id, text) in pairs.iter().filter(|_| pairs.len() > 1) {
            let mut probe = before.clone();
            if probe.set_text(id, text).is_ok() && *probe == **before {
                _ = params.set_text(id, text);
            }
        }
        (params, warnings)
    }

    /// Applies the settings of `link`, replaces the interventions with its own, and moves the
    /// playhead to its time.
    pub(super) fn replace_inputs(&mut self, link: Link) -> Result<(), Warning> {
        self.forget_script();
        let result = self.change(&link.pairs, Some(link.ev));
        if let Some(moment) = link.moment {
            self.request_seek(Time::us(moment));
        }
        result
    }

    /// Makes all later changes of settings keep the times of the interventions.
    pub fn keep_times(&mut self) {
        self.keeps_times = true;
        self.timing.scenario = None;
        if let Some(pair) = &mut self.timing.pair {
            pair.figure.keep_times();
        }
    }

    /// Applies the query of a phrase in an author's prose, as the figure's controls would. Unlike a
    /// control, a phrase gives its values to both runs of a pair.
    ///
    /// # Errors
    /// Returns a warning about a value, as [`Figure::set_param`] does.
    pub fn apply_phrase(&mut self, query: &str) -> Result<(), Warning> {
        if self.follow_panes_in(query)? {
            return Ok(());
        } else if self.timing.allows_stretching() && !replaces_inputs(query) {
            // The ampersand protects the last value, from which parsing would strip punctuation.
            let (link, _) = Link::parse(&format!("{query}&ev="));
            if self.keeps_times {
                return self.replace_inputs(Link { ev: self.instance.ev(), ..link });
            }
            let adjustment = self.adjust_settings(&link.pairs, ChangeSource::Control);
            if let Some(moment) = link.moment {
                self.request_seek(Time::us(moment));
            }
            return adjustment.warning.map_or(Ok(()), Err);
        }
        if let Some(overrides) = self.partner_overrides() {
            overrides.retain(|(id, _)| Link::keys_in(query).all(|key| key != *id));
        }
        self.apply_action(&Action::Set(query.to_owned()))
    }

    /// Sets several parameters at once, and the interventions if they are given. An invalid value does
    /// not prevent the other changes.
    pub(super) fn change_run(
        &mut self,
        pairs: &[(String, String)],
        ev: Option<String>,
    ) -> Result<(), Warning> {
        let scenario = self.timing.scenario.take().filter(|_| ev.is_none());
        let damage = match scenario.map(|it| self.change_scenario(it, pairs)) {
            Some(Ok(warning)) => return warning.map_or(Ok(()), Err),
            Some(Err(damage)) => Some(damage),
            None => None,
        };
        let (params, warning) = Self::params_after(&self.params, pairs);
        let is_changed = *params != *self.params || ev.is_some();
        let removal_warning = if is_changed { self.rerun(params, ev) } else { None };
        damage.or(warning).or(removal_warning).map_or(Ok(()), Err)
    }
}
