//! The [`Figure`], which all diagrams share.
//!
//! A [`Diagram`] supplies the behaviour that is specific to it. The figure does the rest: it
//! opens the link, drives the run and applies the reader's actions.
//!
//! The run is computed in slices, ahead of the *playhead* (the time that is shown). A seek beyond
//! the computed part can stay *pending* until the computation gets there. The run's *inputs* are
//! the interventions, such as crashes, which a link lists under the key `ev`.

mod adjust;
mod any_params;
mod chosen_metric;
mod comparison;
mod decisive_faults;
mod experiment;
mod extension;
mod fault_test;
mod harmless_faults;
mod incomplete;
mod instance;
mod labels;
mod migration;
mod network_effect;
mod notes;
mod pair;
mod pane_choice;
mod pending_seek;
mod permalink;
mod picture;
mod reaction;
mod replay;
mod results;
mod scenario;
mod script;
mod settings;
mod sliders;
mod start;
mod stretch;
mod timing;
mod unchanged;

pub use self::fault_test::{FaultReport, FaultTest, Removal, SufficientFault};
pub use self::migration::{FIRST_VERSION, Former};
pub use self::pair::second_link;
pub use self::reaction::{Change, Director, PlaybackCommand, PlaybackState, Reaction};

use self::any_params::{Params, TypedParams};
use self::comparison::Comparison;
use self::instance::Instance;
use self::notes::NotedRun;
use self::pane_choice::PaneState;
use self::script::Plan;
use self::sliders::Sliders;
use self::start::Start;
use self::timing::Timing;
use crate::Fingerprint;
use crate::action::{Action, ActionId, Adjustment, InterventionRecord, MenuItem};
use crate::diagram::{Diagram, TimeJump};
use crate::entry::Entry;
use crate::link_inputs::{describe_time, unmarked, warning};
use crate::names::Names;
use crate::report::LogLine;
use crate::sketch::Sheet;
use crate::work_items::WorkItems;
use i18n::tr;
use machine::Time;
use params::{Detail, Link, ShortHash, Warning, WarningKind};
use scene::{Point, Target};
use std::cell::{OnceCell, RefCell};

/// The number of events in one slice of computation.
const SLICE: u32 = 4_096;

/// The state of the event log just before a forward step.
struct StepStart {
    /// One microsecond before the playhead. Log intervals exclude their start, and the step may
    /// reach another event of the same instant.
    after: Time,
    /// The routine lines of that instant that precede the step, and so do not belong to it.
    earlier_lines: Vec<LogLine>,
}

/// The facts about a run that any change of the run discards.
#[derive(Default)]
struct RunStatus {
    /// The time in the link, until the run changes. It causes a warning if it is after the end.
    link_time: Option<Time>,
    /// True once the warnings about times after the end of the run have been added.
    is_end_checked: bool,
    /// True once the run is fully computed and its warnings have been added.
    is_complete: bool,
    /// True once the run's script has been compared with its intended outcome, if that is needed.
    is_judged: bool,
    /// True once the run and its auxiliary runs are computed and checked.
    is_checked: bool,
    /// The fingerprint in the link, until the reader changes the run.
    link_fingerprint: Option<ShortHash>,
    /// The last time for which the random faults were tested, with the harmless ones.
    fault_note: RefCell<Option<(Time, Option<harmless_faults::FaultEffect>)>>,
    /// The contents of the sketch, from their first use until a run changes or is checked.
    sheet: OnceCell<Result<Sheet, String>>,
}

/// A running instance of a diagram: its parameters, its run and a playhead on that run.
///
/// The run is computed ahead of the playhead, one slice at a time ([`Figure::work`]). The playhead
/// moves freely over the computed part. An intervention, such as a crash, happens at the playhead,
/// and everything after it is computed again.
pub struct Figure {
    entry: &'static Entry,
    params: Params,
    start: Start,
    /// The warnings about the link, followed by those about the run.
    warnings: Vec<Warning>,
    /// The number of warnings that concern the link.
    link_warning_count: usize,
    /// The warnings that [`Figure::take_warnings`] has returned.
    taken_warnings: Vec<Warning>,
    instance: Box<dyn Instance>,
    /// The maximum number of events in a run.
    events: u64,
    /// The time up to which event log lines have been returned.
    logged_until: Time,
    /// The last forward step, until its log lines are taken.
    last_step: Option<StepStart>,
    /// The highlighted targets.
    highlights: Vec<Target>,
    /// The time that the playhead moves to as soon as the run is computed that far.
    pending_seek: Option<Time>,
    status: RunStatus,
    /// The author's names, which replace the ids in every text for the reader.
    names: Names,
    pane_state: PaneState,
    /// The author's notes, if the link has any.
    noted_run: Option<NotedRun>,
    /// The id of the metric that the link has chosen as the title of the result.
    chosen_metric: Option<String>,
    /// The link's level of detail for the sketch and the sequence.
    detail: Option<Detail>,
    /// True if the sketch leaves out the clients without a request.
    hides_idle_clients: bool,
    /// True if the figure has a latency slider, so that the sketch states durations.
    shows_durations: bool,
    /// True if an author has given the figure a control.
    has_controls: bool,
    /// The time at which the link starts the sketch and the sequence.
    since: Option<Time>,
    /// The effect of a change of settings on the times of the interventions.
    timing: Timing,
    /// True if no change of settings may stretch the script, because the author's point is a race.
    keeps_times: bool,
    /// The comparison of the shown script with its intended outcome, once there is one. A run with
    /// random faults has one whatever its timing is.
    plan: Option<Plan>,
    /// True if the reader has chosen the run in the view "Many runs".
    is_sampled: bool,
    sliders: Sliders,
    comparison: Comparison,
    /// True once the reader has changed a setting, so that the report explains its effects.
    is_adjusted: bool,
    /// True if the reader's last change continued a gesture, such as a slider's drag.
    is_dragged: bool,
    /// True if the last picture was the view "Many runs".
    shows_curve: bool,
    /// True if the last picture was the sketch or the sequence.
    shows_sketch: bool,
    /// The narration that gives the pictures their emphasis, from its first use until a run changes.
    beats: OnceCell<crate::Narration>,
    /// The outcomes before the reader's last change of settings, with which a replay compares the run.
    earlier_outcomes: Option<Vec<crate::CueKind>>,
}

impl Figure {
    /// Opens a link to the diagram `D`, and limits the run to `events` events. See [`Entry::start`].
    #[must_use]
    pub fn start<D: Diagram>(link: &Link, events: u64) -> Self {
        let defaults: Params = Box::new(TypedParams::<D>(Default::default()));
        let link = settings::repaired(link, D::ENTRY, &defaults, events);
        Self::resolve(D::ENTRY, &defaults, &link, events).performed_if_edited(&link, &defaults)
    }

    /// Creates the figure of a run, and adds a warning for each invalid intervention in `ev`.
    fn with_run(
        entry: &'static Entry,
        params: Params,
        ev: &str,
        events: u64,
        warnings: &mut Vec<Warning>,
    ) -> Self {
        let mut instance = params.start(ev, events, warnings);
        instance.sync_to_playhead();
        Self {
            entry,
            instance,
            events,
            params,
            start: Start::default(),
            link_warning_count: 0,
            warnings: Vec::new(),
            taken_warnings: Vec::new(),
            logged_until: Time::ZERO,
            last_step: None,
            highlights: Vec::new(),
            pending_seek: None,
            status: RunStatus::default(),
            names: Names::default(),
            pane_state: PaneState::new(Vec::new()),
            noted_run: None,
            chosen_metric: None,
            detail: None,
            hides_idle_clients: false,
            since: None,
            timing: Timing::default(),
            keeps_times: false,
            plan: None,
            is_sampled: false,
            sliders: Sliders::default(),
            comparison: Comparison::default(),
            is_adjusted: false,
            is_dragged: false,
            shows_curve: false,
            shows_sketch: false,
            shows_durations: false,
            has_controls: false,
            beats: OnceCell::new(),
            earlier_outcomes: None,
        }
    }

    /// Applies a link's keys for the display to the new figure. `warnings` are those about its run.
    fn show(&mut self, link: &Link, mut warnings: Vec<Warning>) {
        let entry = self.entry;
        self.reset_run_status();
        warnings.extend(entry.view_index(link.view.as_deref()).err());
        let names = Names::parse(&link.names, &mut warnings).with_aliases(entry.process);
        let is_retired = |id: &str| entry.has_retired_label(id);
        self.names = names.with_known_labels(entry.labels, &is_retired, &mut warnings);
        self.pane_state = PaneState::new(crate::panes::parse(&link.panes, entry, &mut warnings));
        let notes = crate::notes::parse(&link.notes, &mut warnings);
        let is_late = link.moment.is_some_and(|moment| link.since > Some(moment));
        if is_late {
            let message =
                tr!("since is later than t, so the picture cannot start there.").to_owned();
            warnings.push(Warning::adjustment("since", message));
        }
        warnings.extend(self.missing_panes_warning());
        self.add_warnings(warnings);
        self.link_warning_count = self.warnings.len();
        self.since = link.since.filter(|_| !is_late).map(Time::us);
        self.status.link_time = link.moment.map(Time::us);
        self.status.link_fingerprint = link.fingerprint;
        self.chosen_metric.clone_from(&link.metric);
        self.detail = link.detail;
        self.hides_idle_clients = link.scenario.is_some()
            || self.since.is_some()
            || link.detail.is_some_and(Detail::is_brief);
        self.set_notes(notes);
        self.sliders.enlarged.clone_from(&link.curve);
        self.request_seek(self.status.link_time.or(self.since).unwrap_or(Time::ZERO));
    }

    /// Adds warnings, except those about keys that the link has inherited from its example.
    fn add_warnings(&mut self, warnings: impl IntoIterator<Item = Warning>) {
        let is_own = |it: &Warning| !self.start.has_inherited(it, || self.instance.ev());
        let own = warnings.into_iter().filter(is_own);
        self.warnings.extend(own.map(|it| unmarked(self.entry.explain_unknown_key(it))));
    }

    /// Warns about interventions and a link time after the end of the run, and clamps the pending
    /// seek to that end. It acts once per run, as soon as the end is known.
    fn check_against_end(&mut self) {
        let Some(end) = self.instance.known_end().filter(|_| !self.status.is_end_checked) else {
            return;
        };
        self.status.is_end_checked = true;
        let clock = self.clock();
        let needs_late_warning =
            |input: &InterventionRecord| !self.instance.warns_of_late_inputs() && input.at > end;
        let late: Vec<_> = self.instance.inputs().into_iter().filter(needs_late_warning).collect();
        for InterventionRecord { code, at, .. } in late {
            let end = describe_time(clock, end);
            let code = format!("{code}@{at}");
            let message = tr!("{code} is after the end of the run at {end}.");
            self.add_warnings([Warning::remark("ev", message)]);
        }
        if let Some(at) =
            self.pending_seek.filter(|at| self.status.link_time.is_some() && *at > end)
        {
            let (at, end) = (describe_time(clock, at), describe_time(clock, end));
            let message = tr!("{at} is after the end of the run: {end} is shown.");
            self.add_warnings([Warning::adjustment("t", message)]);
        }
        if self.since.is_some_and(|since| since >= end) {
            let end = describe_time(clock, end);
            let message = tr!("since must be before the end of the run at {end}.");
            self.warnings.push(Warning::adjustment("since", message));
        }
        self.pending_seek = self.pending_seek.map(|at| at.min(end));
    }

    /// Discards the warnings, the progress flags and the link's fingerprint after the run changes.
    fn reset_run_status(&mut self) {
        self.warnings.truncate(self.link_warning_count);
        self.comparison = Comparison::default();
        self.status = RunStatus::default();
    }

    fn intervene(&mut self, code: &str) -> Result<(), String> {
        let now = self.instance.now();
        self.instance.intervene(code)?;
        // An intervention may move the playhead. Its immediate effects must still be logged.
        self.logged_until = self.logged_until.min(now);
        self.follow_changed_inputs();
        self.instance.on_intervention();
        self.instance.sync_to_playhead();
        self.finish_pending_seek();
        Ok(())
    }

    /// Returns the catalogue entry of the diagram.
    pub fn entry(&self) -> &'static Entry {
        self.entry
    }

    /// Returns the unit in which the playhead moves under the present settings.
    pub fn clock(&self) -> crate::Clock {
        match self.entry.timed_when {
            Some((id, value)) if self.params.text(id).is_some_and(|it| it == value) => {
                crate::Clock::Time
            }
            _ => self.entry.clock,
        }
    }

    /// Returns the value of the parameter `id` in link syntax, or `None` for an unknown id.
    pub fn param_value(&self, id: &str) -> Option<String> {
        self.params.text(id)
    }

    /// Returns the parameters' specs, with the defaults that apply under the current settings.
    pub fn current_specs(&self) -> Vec<params::Spec> {
        self.params.current_specs()
    }

    /// Sets one parameter from text in link syntax and recomputes the run. Unreadable text changes
    /// nothing.
    ///
    /// # Errors
    /// Returns a warning if the value is invalid, if it was replaced by the nearest valid value, or
    /// if the change removed interventions.
    pub fn set_param(&mut self, id: &str, text: &str) -> Result<(), Warning> {
        self.forget_script();
        self.change(&[(id.to_owned(), text.to_owned())], None)
    }

    /// Sets one parameter as a reader's control does. Unlike [`Figure::set_param`], it keeps the
    /// scene: the steps of a script wait for each other, and the playhead follows the outcome.
    pub fn adjust(&mut self, id: &str, text: &str) -> Adjustment {
        self.adjust_settings(&[(id.to_owned(), text.to_owned())], adjust::ChangeSource::Control)
    }

    /// Returns the warning that the computed run differs from its link's fingerprint, if any.
    pub fn replay_warning(&self) -> Option<&Warning> {
        self.warnings().iter().find(|warning| warning.kind == WarningKind::Mismatch)
    }

    /// Returns the warnings about the opened link, followed by those about the run.
    pub fn warnings(&self) -> &[Warning] {
        &self.warnings
    }

    /// Returns the warnings that no earlier call has returned. A program that prints them after
    /// opening a link, and again after computing its run, prints each warning of the page once.
    pub fn take_warnings(&mut self) -> Vec<Warning> {
        let mut new = self.warnings.clone();
        new.retain(|warning| !self.taken_warnings.contains(warning));
        self.taken_warnings.extend_from_slice(&new);
        new
    }

    /// Computes and checks about `events` more events. Returns true while work remains.
    pub fn work(&mut self, events: u32) -> bool {
        let running = self.instance.work(events);
        self.finish_pending_seek();
        if !running && !self.status.is_complete {
            self.status.is_complete = true;
            self.add_warnings(self.instance.warnings());
            self.warnings.extend(self.overflow_warnings());
            self.warnings.extend(self.note_warnings());
            let compare = |link_fingerprint| self.instance.fingerprint().compare(link_fingerprint);
            self.warnings.extend(self.status.link_fingerprint.and_then(compare));
        }
        let checking = self.instance.check_run(!running)
            || self.timing.pair.as_mut().is_some_and(|pair| pair.figure.work(events));
        if !running && !checking && !self.status.is_judged {
            self.status.is_judged = true;
            self.status.sheet.take();
            self.beats.take();
            self.judge_linked_script();
        }
        checking || running
    }

    /// Advances the auxiliary runs, whose measurements appear next to the main run, by about
    /// `events` events. Returns true while work remains.
    ///
    /// Call this after [`Figure::work`] has finished. Sweeps skip it.
    pub fn work_auxiliary(&mut self, events: u32) -> bool {
        let more = self.instance.work_auxiliary(events);
        let was_checked =
            std::mem::replace(&mut self.status.is_checked, self.status.is_complete && !more);
        if self.status.is_checked && !was_checked {
            self.beats.take();
            self.status.fault_note.take();
            self.check_chosen_metric();
        }
        more
    }

    /// Returns the auxiliary work as items that workers can compute from the link alone. Returns
    /// `None` if there is no such work, or if the settings do not fit in a link.
    pub fn work_items(&mut self) -> Option<&mut dyn WorkItems> {
        // Workers receive only the link. Most diagrams have no work items, and skip the link check.
        self.instance.work_items()?;
        if self.fits_in_link() { self.instance.work_items() } else { None }
    }

    /// Returns the time of the playhead.
    pub fn now(&self) -> Time {
        self.instance.now()
    }

    /// Returns the end time of the run, or the playhead time while the end is unknown.
    pub fn end(&self) -> Time {
        self.instance.known_end().unwrap_or_else(|| self.instance.now())
    }

    /// Returns the time up to which the run is computed.
    pub fn computed_until(&self) -> Time {
        self.instance.computed_until()
    }

    /// Moves the playhead to `to`, but not past [`Figure::computed_until`].
    pub fn seek(&mut self, to: Time) {
        self.pending_seek = None;
        self.instance.seek(to);
        self.logged_until = self.logged_until.min(to);
        self.instance.sync_to_playhead();
    }

    /// Moves the playhead forward or backward by one event.
    pub fn step(&mut self, forward: bool) {
        self.pending_seek = None;
        self.last_step = forward.then(|| {
            let after = Time::us(self.now().as_us().saturating_sub(1));
            let earlier_lines = self.account().detail_log_lines((after, self.now()));
            StepStart { after, earlier_lines }
        });
        self.instance.step(forward);
        self.logged_until = self.logged_until.min(self.now());
        self.instance.sync_to_playhead();
    }

    /// Computes the rest of the run and returns its hash, which is the same on every machine.
    pub fn hash(&mut self) -> u64 {
        while self.instance.work(SLICE) {}
        self.finish_pending_seek();
        self.instance.hash()
    }

    /// Returns the fingerprint of the whole run, once [`Figure::work`] has computed all of it.
    pub fn fingerprint(&self) -> Option<Fingerprint> {
        self.status.is_complete.then(|| self.instance.fingerprint())
    }

    /// Returns the number of events computed so far.
    pub fn event_count(&self) -> u64 {
        self.instance.event_count()
    }

    /// Applies a reader's action at the playhead.
    ///
    /// # Errors
    /// Returns a warning, and changes nothing, if an intervention is not possible now. Also returns
    /// a warning for an invalid view code, or for a value as in [`Figure::set_param`].
    pub fn apply_action(&mut self, action: &Action) -> Result<(), Warning> {
        match action {
            Action::Intervene(code) => self.intervene_in_both(code).map_err(warning),
            Action::Set(query) => {
                let (link, _) = Link::parse(query);
                if self.follow_panes_in(query)? {
                    return Ok(());
                } else if settings::replaces_inputs(query) {
                    return self.replace_inputs(link);
                }
                let adjustment = self.adjust_settings(&link.pairs, adjust::ChangeSource::Action);
                adjustment.warning.map_or(Ok(()), Err)
            }
            Action::Sample(code) => self.show_chosen_run(code),
            // The page handles these actions.
            Action::Open(_) | Action::Example(_) => Ok(()),
            Action::Seek(to) => {
                self.seek(to.parse().map_or(self.now(), Time::us));
                Ok(())
            }
            Action::ChangeView(code) => {
                let result = self.instance.change_view(code);
                self.beats.take();
                self.logged_until = self.logged_until.min(self.now());
                self.instance.sync_to_playhead();
                result.map_err(warning)
            }
        }
    }

    /// Returns the run's interventions in time order.
    pub fn interventions(&self) -> Vec<InterventionRecord> {
        let mut inputs = self.instance.inputs();
        inputs.iter_mut().for_each(|input| self.names.apply(&mut input.label));
        inputs
    }

    /// Removes the intervention at `index` and recomputes the run without it.
    pub fn remove_intervention(&mut self, index: usize) {
        let now = self.requested_time();
        self.remove_from_partner(index);
        self.instance.remove_input(index);
        self.follow_changed_inputs();
        self.instance.sync_to_playhead();
        self.request_seek(now);
    }

    /// Returns a full description of a target, such as a message's content and its operation.
    pub fn describe(&self, target: &Target) -> Option<String> {
        self.instance.objects().describe(target).map(|text| self.names.applied(text))
    }

    /// Sets the targets to highlight in later scenes. Related targets are highlighted too.
    ///
    /// The target `sign:ID` selects everything drawn with that legend symbol. If any target has the
    /// form `past:TARGET`, everything except those targets is dimmed. The form `focus:TARGET` gives
    /// a target a frame, but not its related targets.
    pub fn set_highlights(&mut self, targets: Vec<Target>) {
        self.highlights = targets;
    }

    /// Returns the actions that a reader can take on a target. At most three of them are on the
    /// menu's first level.
    pub fn menu(&self, target: &Target) -> Vec<MenuItem> {
        if let Some(item) = self.sliders.menu(target) {
            return vec![item];
        }
        let computed = self.instance.computed_until();
        let jumps = self.instance.objects().time_jumps(target).into_iter();
        let to_item = |(to, label): TimeJump| {
            MenuItem::in_menu(Action::Seek(to.as_us().to_string()), label).under_more()
        };
        let mut items: Vec<_> = jumps.filter(|(to, _)| *to <= computed).map(to_item).collect();
        items.extend(self.instance.objects().menu(target));
        // A sketch has no gestures, so a click on its zigzag does not heal the partition.
        items.retain(|it| !(self.shows_sketch && it.direct && it.id == Some(ActionId::Heal)));
        crate::action::limit_first_level(&mut items);
        items.iter_mut().for_each(|item| self.names.apply(&mut item.label));
        items
    }

    /// Returns the action for a pointer trail over the most recently drawn scene, if any.
    ///
    /// The trail is a loop around replicas, a line between them, the path of a drag, or the latest
    /// move of a pan ([`crate::Gesture::Pan`]). If a trail of a single point gives an action, a touch
    /// at that point grabs the object under it.
    pub fn gesture_action(&self, trail: &[Point]) -> Option<Action> {
        let has_gestures = !self.shows_curve && !self.shows_sketch;
        let scale = self.pane_state.scale;
        let trail: Vec<Point> =
            trail.iter().map(|it| Point::new(it.x / scale, it.y / scale)).collect();
        has_gestures.then(|| self.instance.objects().gesture_action(&trail))?
    }
}
