//! The implementation of [`Figure`] that all diagrams share.
//!
//! A [`Diagram`] supplies the behaviour that is specific to it. [`LiveFigure`] does the rest: it
//! opens the link, drives the run and applies the reader's actions.
//!
//! The run is computed in slices, ahead of the *playhead* (the time that is shown). A seek beyond
//! the computed part can stay *pending* until the computation gets there. The run's *inputs* are
//! the interventions, such as crashes, which a link lists under the key `ev`.

mod adjust;
mod any_params;
mod experiment;
mod instance;
mod pending_seek;
mod script;
mod settings;
mod sliders;
mod stretch;

use self::adjust::Playhead;
use self::any_params::{Params, TypedParams};
use self::instance::Instance;
use self::script::{Plan, Script};
use self::sliders::Sliders;
use crate::action::{Action, Adjustment, InterventionRecord, MenuItem};
use crate::curves::{Curves, draw_chart};
use crate::diagram::{Diagram, TimeJump};
use crate::entry::{Clock, Entry};
#[cfg(feature = "files")]
use crate::export::{HistoryEvent, TraceEvent};
use crate::highlight::highlight;
use crate::link_inputs::{describe_time, unmarked, warning};
use crate::names::Names;
use crate::report::{LogLine, Mark, MarkKind, Report, TextAlternative, VerdictStatus};
use crate::work_items::WorkItems;
use crate::{Figure, Fingerprint, Frame, Headline, Metric, Narration, Reason, Verdict};
use i18n::tr;
use machine::Time;
use params::{Link, ShortHash, Warning};
use scene::{Point, Scene, Target};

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

/// A running instance of any diagram.
pub struct LiveFigure {
    entry: &'static Entry,
    params: Params,
    /// The warnings about the link, followed by those about the run.
    warnings: Vec<Warning>,
    /// The number of warnings that concern the link.
    link_warning_count: usize,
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
    /// True if the link named that time, so that a time after the end causes a warning.
    link_has_time: bool,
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
    /// The author's names, which replace the ids in every text for the reader.
    names: Names,
    /// The script with its original times, from the first change of settings to an intervention.
    script: Option<Script>,
    /// The comparison of the shown script with its intended outcome, once there is one.
    plan: Option<Plan>,
    /// The playhead after the last change to a script's settings.
    playhead: Option<Playhead>,
    /// True if the reader has chosen the run in the view "Many runs".
    is_sampled: bool,
    sliders: Sliders,
    /// True once the reader has changed a setting, so that the report explains its effects.
    is_adjusted: bool,
    /// True if the last picture was the view "Many runs".
    shows_curve: bool,
}

impl LiveFigure {
    /// Opens a link to the diagram `D`, and limits the run to `events` events. See [`Entry::start`].
    #[must_use]
    pub fn start<D: Diagram>(link: &Link, events: u64) -> Box<dyn Figure> {
        let defaults: Params = Box::new(TypedParams::<D>(Default::default()));
        Self::open(D::ENTRY, &defaults, link, events)
    }

    fn open(entry: &'static Entry, defaults: &Params, link: &Link, events: u64) -> Box<dyn Figure> {
        let (mut params, mut warnings) = defaults.read_pairs(&link.pairs);
        warnings.extend(params.normalize());
        warnings.extend(entry.view_index(link.view.as_deref()).err());
        let instance = params.start(&link.ev, events, &mut warnings);
        let names = Names::parse(&link.names, &mut warnings);
        let warnings: Vec<Warning> = warnings.into_iter().map(unmarked).collect();
        let mut live = Self {
            entry,
            instance,
            events,
            params,
            link_warning_count: warnings.len(),
            warnings,
            logged_until: Time::ZERO,
            last_step: None,
            highlights: Vec::new(),
            pending_seek: None,
            link_has_time: link.moment.is_some(),
            is_end_checked: false,
            is_complete: false,
            is_judged: false,
            is_checked: false,
            link_fingerprint: link.fingerprint,
            names,
            script: None,
            plan: None,
            playhead: None,
            is_sampled: false,
            sliders: Sliders::default(),
            is_adjusted: false,
            shows_curve: false,
        };
        live.sliders.enlarged.clone_from(&link.curve);
        live.instance.sync_to_playhead();
        live.request_seek(link.moment.map_or(Time::ZERO, Time::us));
        Box::new(live)
    }

    /// Returns the main result at the playhead, given the verdicts and metrics there.
    fn headline(&self, verdicts: &[Verdict], metrics: &[Metric]) -> Headline {
        let headline = self.instance.headline(self.now(), verdicts, metrics);
        match &self.plan {
            Some(plan) => plan.result(headline, self.now()),
            None => headline,
        }
    }

    /// Returns the timeline marks of the computed part of the run, in time order.
    fn marks(&self) -> Vec<Mark> {
        let whole = self.instance.computed_until();
        let mut marks = self.instance.marks(whole);
        for verdict in self.instance.verdicts(whole) {
            if let Some(at) = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated) {
                marks.push(Mark { at, kind: MarkKind::Verdict, label: verdict.label });
            }
        }
        marks.extend(self.instance.intervention_marks(whole));
        machine::sort_by_key(&mut marks, |mark| mark.at);
        marks
    }

    /// Warns about interventions and a link time after the end of the run, and clamps the pending
    /// seek to that end. It acts once per run, as soon as the end is known.
    fn check_against_end(&mut self) {
        let Some(end) = self.instance.known_end().filter(|_| !self.is_end_checked) else { return };
        self.is_end_checked = true;
        let clock = self.entry.clock;
        let needs_late_warning =
            |input: &InterventionRecord| !self.instance.warns_of_late_inputs() && input.at > end;
        for InterventionRecord { code, at, .. } in
            self.instance.inputs().into_iter().filter(needs_late_warning)
        {
            let end = describe_time(clock, end);
            let code = format!("{code}@{at}");
            self.warnings.push(warning(tr!("{code} is after the end of the run at {end}.")));
        }
        if let Some(at) = self.pending_seek.filter(|at| self.link_has_time && *at > end) {
            let (at, end) = (describe_time(clock, at), describe_time(clock, end));
            let message = tr!("{at} is after the end of the run: {end} is shown.");
            self.warnings.push(Warning { key: "t".to_owned(), message });
        }
        self.pending_seek = self.pending_seek.map(|at| at.min(end));
    }

    /// Discards the warnings, the progress flags and the link's fingerprint after the run changes.
    fn reset_run_status(&mut self) {
        self.warnings.truncate(self.link_warning_count);
        self.link_has_time = false;
        self.is_end_checked = false;
        self.is_complete = false;
        self.is_judged = false;
        self.is_checked = false;
        self.link_fingerprint = None;
    }

    fn intervene(&mut self, code: &str) -> Result<(), String> {
        let now = self.instance.now();
        self.instance.intervene(code)?;
        // An intervention may move the playhead. Its immediate effects must still be logged.
        self.logged_until = self.logged_until.min(now);
        self.rebuild_for_inputs();
        self.forget_script();
        self.reset_run_status();
        self.instance.on_intervention();
        self.instance.sync_to_playhead();
        self.finish_pending_seek();
        Ok(())
    }
}

impl Figure for LiveFigure {
    fn entry(&self) -> &'static Entry {
        self.entry
    }

    fn param_value(&self, id: &str) -> Option<String> {
        self.params.text(id)
    }

    fn set_param(&mut self, id: &str, text: &str) -> Result<(), Warning> {
        self.forget_script();
        self.change(&[(id.to_owned(), text.to_owned())], None)
    }

    fn adjust(&mut self, id: &str, text: &str) -> Adjustment {
        self.adjust_settings(&[(id.to_owned(), text.to_owned())])
    }

    fn curves(&mut self) -> Option<&mut Curves> {
        self.current_curves()
    }

    fn choose_curves(&mut self, ids: Vec<String>) {
        self.sliders.choose(ids);
    }

    fn enlarge_curve(&mut self, id: &str) {
        self.sliders.select(id);
    }

    fn enlarged_curve(&mut self) -> Option<&'static str> {
        self.current_curves()?;
        self.sliders.enlarged_curve().map(|(_, curve)| curve.spec.id)
    }

    fn link(&self, with_moment: bool) -> Link {
        Link {
            diagram: self.entry.id.to_owned(),
            pairs: self.params.to_pairs(),
            ev: self.instance.ev(),
            names: self.names.to_link_value(),
            moment: with_moment.then(|| self.now().as_us()),
            ..Link::default()
        }
    }

    fn fits_in_link(&self) -> bool {
        let (link, warnings) = Link::parse(&self.permalink(true).to_string());
        let (mut params, _) = self.params.read_pairs(&link.pairs);
        params.normalize();
        warnings.is_empty() && *params == *self.params
    }

    fn warnings(&self) -> &[Warning] {
        &self.warnings
    }

    fn work(&mut self, events: u32) -> bool {
        let running = self.instance.work(events);
        self.finish_pending_seek();
        if !running && !self.is_complete {
            self.is_complete = true;
            self.warnings.extend(self.instance.warnings().into_iter().map(unmarked));
            let compare = |link_fingerprint| self.instance.fingerprint().compare(link_fingerprint);
            self.warnings.extend(self.link_fingerprint.and_then(compare));
        }
        let checking = self.instance.check_run(!running);
        if !running && !checking && !self.is_judged {
            self.is_judged = true;
            self.judge_linked_script();
        }
        checking || running
    }

    fn work_auxiliary(&mut self, events: u32) -> bool {
        let more = self.instance.work_auxiliary(events);
        self.is_checked = self.is_complete && !more;
        more
    }

    fn work_items(&mut self) -> Option<&mut dyn WorkItems> {
        // Workers receive only the link. Most diagrams have no work items, and skip the link check.
        self.instance.work_items()?;
        if self.fits_in_link() { self.instance.work_items() } else { None }
    }

    fn now(&self) -> Time {
        self.instance.now()
    }

    fn end(&self) -> Time {
        self.instance.known_end().unwrap_or_else(|| self.instance.now())
    }

    fn computed_until(&self) -> Time {
        self.instance.computed_until()
    }

    fn seek(&mut self, to: Time) {
        self.pending_seek = None;
        self.instance.seek(to);
        self.logged_until = self.logged_until.min(to);
        self.instance.sync_to_playhead();
    }

    fn step(&mut self, forward: bool) {
        self.pending_seek = None;
        self.last_step = forward.then(|| {
            let after = Time::us(self.now().as_us().saturating_sub(1));
            let earlier_lines = self.instance.detail_log_lines((after, self.now()));
            StepStart { after, earlier_lines }
        });
        self.instance.step(forward);
        self.logged_until = self.logged_until.min(self.now());
        self.instance.sync_to_playhead();
    }

    fn hash(&mut self) -> u64 {
        while self.instance.work(SLICE) {}
        self.finish_pending_seek();
        self.instance.hash()
    }

    fn fingerprint(&self) -> Option<Fingerprint> {
        self.is_complete.then(|| self.instance.fingerprint())
    }

    fn event_count(&self) -> u64 {
        self.instance.event_count()
    }

    fn apply_action(&mut self, action: &Action) -> Result<(), Warning> {
        match action {
            Action::Intervene(code) => self.intervene(code).map_err(warning),
            Action::Set(query) => {
                let (link, _) = Link::parse(query);
                // An empty `ev=` removes all interventions, but parses like a missing one.
                let replaces_inputs = query.split('&').any(|pair| pair.starts_with("ev="));
                if !replaces_inputs {
                    return self.adjust_settings(&link.pairs).warning.map_or(Ok(()), Err);
                }
                self.forget_script();
                let result = self.change(&link.pairs, Some(link.ev));
                if let Some(moment) = link.moment {
                    self.request_seek(Time::us(moment));
                }
                result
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
                self.logged_until = self.logged_until.min(self.now());
                self.instance.sync_to_playhead();
                result.map_err(warning)
            }
        }
    }

    fn interventions(&self) -> Vec<InterventionRecord> {
        let mut inputs = self.instance.inputs();
        inputs.iter_mut().for_each(|input| self.names.apply(&mut input.label));
        inputs
    }

    fn remove_intervention(&mut self, index: usize) {
        let now = self.requested_time();
        self.instance.remove_input(index);
        self.rebuild_for_inputs();
        self.forget_script();
        self.reset_run_status();
        self.instance.sync_to_playhead();
        self.request_seek(now);
    }

    fn describe(&self, target: &Target) -> Option<String> {
        self.instance.describe(target).map(|text| self.names.applied(text))
    }

    fn set_highlights(&mut self, targets: Vec<Target>) {
        self.highlights = targets;
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        if let Some(item) = self.sliders.menu(target) {
            return vec![item];
        }
        let computed = self.instance.computed_until();
        let jumps = self.instance.time_jumps(target).into_iter();
        let to_item = |(to, label): TimeJump| {
            MenuItem::in_menu(Action::Seek(to.as_us().to_string()), label).under_more()
        };
        let mut items: Vec<_> = jumps.filter(|(to, _)| *to <= computed).map(to_item).collect();
        items.extend(self.instance.menu(target));
        crate::action::limit_first_level(&mut items);
        items.iter_mut().for_each(|item| self.names.apply(&mut item.label));
        items
    }

    fn gesture_action(&self, trail: &[Point]) -> Option<Action> {
        if self.shows_curve { None } else { self.instance.gesture_action(trail) }
    }

    fn draw(&mut self, frame: Frame, into: &mut Scene) {
        into.clear(frame.width, frame.height);
        self.shows_curve = self.entry.is_many_runs(frame.view);
        if self.shows_curve {
            // Called for its side effect of updating the curves.
            self.current_curves();
            return draw_chart(self.sliders.enlarged_curve(), into);
        }
        self.instance.draw(frame, into);
        self.names.apply_to_scene(into);
        highlight(into, &self.highlights, &|target| self.instance.related_targets(target));
    }

    fn report(&self) -> Report {
        let (verdicts, metrics) =
            (self.instance.verdicts(self.now()), self.instance.metrics(self.now()));
        let headline = self.headline(&verdicts, &metrics);
        let explain = || match &self.plan {
            Some(plan) => plan.explanation(&*self.instance),
            None => self.instance.explanation(self.instance.computed_until()),
        };
        // A run that counts steps can always be continued by the reader.
        let is_over =
            self.entry.clock == Clock::Time && self.is_checked && self.now() >= self.end();
        self.names.in_report(Report {
            headline: if is_over { headline.at_end() } else { headline },
            explanation: self.is_adjusted.then(explain).flatten(),
            note: self
                .is_sampled
                .then_some(tr!("This is one of the runs that were sampled for the chart.")),
            earlier_outcome: self
                .plan
                .as_ref()
                .filter(|_| self.script.is_some())
                .and_then(Plan::earlier_outcome),
            values: self.instance.colored_values(),
            verdicts,
            metrics,
            tasks: self.instance.tasks(),
            marks: self.marks(),
        })
    }

    fn narration(&self) -> Narration {
        let whole = self.instance.computed_until();
        let mut cues = self.instance.narrate(whole);
        for cue in &mut cues {
            self.names.apply(&mut cue.text);
            self.names.apply(&mut cue.name);
        }
        Narration::new(cues, self.instance.known_end().unwrap_or(whole))
    }

    fn reason(&self) -> Option<Reason> {
        let at = self.now();
        let (verdicts, metrics) = (self.instance.verdicts(at), self.instance.metrics(at));
        let reason = self.instance.reason(&self.headline(&verdicts, &metrics))?;
        Some(Reason { text: self.names.applied(reason.text), ..reason })
    }

    fn take_log_lines(&mut self) -> Vec<LogLine> {
        let (from, until) = (self.logged_until, self.now());
        self.logged_until = until;
        let is_new = |at: Time| at > from && at <= until;
        let mut lines = self.instance.log_lines((from, until));
        if let Some(step) = self.last_step.take() {
            let routine = self.instance.detail_log_lines((step.after, until));
            lines.extend(routine.into_iter().filter(|line| !step.earlier_lines.contains(line)));
        }
        for InterventionRecord { at, label, .. } in self.instance.ineffective_inputs() {
            if is_new(at) {
                lines.push(LogLine::new(at, tr!("not possible then: {label}")));
            }
        }
        if from < until {
            for verdict in self.instance.verdicts(self.now()) {
                if let Some(at) = verdict.since.filter(|at| is_new(*at)) {
                    lines.push(LogLine::new(
                        at,
                        tr!(
                            "{name}: {meaning}",
                            name = verdict.label,
                            meaning = verdict.explanation
                        ),
                    ));
                }
            }
        }
        machine::sort_by_key(&mut lines, |line| line.at);
        lines.dedup();
        lines.iter_mut().for_each(|line| self.names.apply(&mut line.text));
        lines
    }

    fn text_alternative(&self) -> TextAlternative {
        match self.sliders.enlarged_curve().filter(|_| self.shows_curve) {
            Some((curves, curve)) => curves.table(curve, &curves.enlarged_series(curve)),
            None => self.names.in_table(self.instance.text_alternative()),
        }
    }

    #[cfg(feature = "files")]
    fn trace(&self, each: &mut dyn FnMut(&TraceEvent)) {
        self.instance.trace(each);
    }

    #[cfg(feature = "files")]
    fn history(&self) -> Vec<HistoryEvent> {
        self.instance.history()
    }
}
