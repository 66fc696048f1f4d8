//! The implementation of [`Figure`] that all diagrams share.
//!
//! A [`Diagram`] supplies the behaviour that is specific to it. [`LiveFigure`] does the rest: it
//! opens the link, drives the run and applies the reader's actions.
//!
//! The run is computed in slices, ahead of the *playhead* (the time that is shown). A seek beyond
//! the computed part can stay *pending* until the computation gets there. The run's *inputs* are
//! the interventions, such as crashes, which a link lists under the key `ev`.

mod pending_seek;
mod script;
mod settings;
mod sliders;

use self::script::{Sampled, Script};
use self::sliders::Sliders;
use crate::action::{Action, Adjustment, InterventionRecord, MenuItem};
use crate::curves::{Curves, draw_chart};
use crate::diagram::{Diagram, RunAt, RunPlan, TimeJump};
use crate::entry::{Clock, Entry};
#[cfg(feature = "files")]
use crate::export::{HistoryEvent, TraceEvent};
use crate::highlight::highlight;
use crate::link_inputs::{describe_time, valid_inputs};
use crate::names::Names;
use crate::report::{LogLine, Mark, MarkKind, Report, TextAlternative, VerdictStatus};
use crate::run::{InputOf, Notation, Run};
use crate::work_items::WorkItems;
use crate::{Figure, Fingerprint, Frame, Narration, Reason};
use machine::Time;
use params::{Link, Parameters, ShortHash, Warning};
use scene::{Point, Scene, Target};
use sim::INPUTS_MAX;

/// The number of events in one slice of computation.
const SLICE: u32 = 4_096;

/// Returns the run as of the playhead. Unlike [`LiveFigure::at_playhead`], it does not borrow the
/// whole figure, so the caller can still borrow the diagram mutably.
fn run_at_playhead<'a, D: Diagram>(params: &'a D::Params, run: &'a D::Run) -> RunAt<'a, D> {
    RunAt { params, run, now: run.now() }
}

/// The state of the event log just before a forward step.
struct StepStart {
    /// One microsecond before the playhead. Log intervals exclude their start, and the step may
    /// reach another event of the same instant.
    after: Time,
    /// The routine lines of that instant that precede the step, and so do not belong to it.
    earlier_lines: Vec<LogLine>,
}

/// A running instance of the diagram `D`.
pub struct LiveFigure<D: Diagram> {
    params: D::Params,
    /// The warnings about the link, followed by those about the run.
    warnings: Vec<Warning>,
    /// The number of warnings that concern the link.
    link_warning_count: usize,
    run: D::Run,
    /// The maximum number of events in a run.
    events: u64,
    diagram: D,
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
    /// True once the run and its auxiliary runs are computed and checked.
    is_checked: bool,
    /// The fingerprint in the link, until the reader changes the run.
    link_fingerprint: Option<ShortHash>,
    /// The author's names, which replace the ids in every text for the reader.
    names: Names,
    /// The opened link's timed requests, until the reader intervenes.
    script: Option<Script<D>>,
    /// The reason why a sampled run is shown, if one is.
    sampled: Option<Sampled>,
    sliders: Sliders,
    /// True once the reader has changed a setting, so that the report explains its effects.
    is_adjusted: bool,
    /// True if the last picture was the view "Many runs".
    shows_curve: bool,
}

impl<D: Diagram> LiveFigure<D> {
    /// Opens a link, and limits the run to `events` events. See [`Entry::start`].
    #[must_use]
    pub fn start(link: &Link, events: u64) -> Box<dyn Figure> {
        let (mut params, mut warnings) = D::Params::from_pairs(&link.pairs);
        warnings.extend(D::normalize(&mut params));
        warnings.extend(D::ENTRY.view_index(link.view.as_deref()).err());
        let inputs = valid_inputs::<D>(&params, &link.ev, &mut warnings);
        let names = Names::parse(&link.names, &mut warnings);
        let script = Script::of(&params, D::notation(&params).write_all(&inputs));
        let mut live = Self {
            run: D::build_run(RunPlan { params: &params, inputs, events }),
            events,
            diagram: D::new(&params),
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
            is_checked: false,
            link_fingerprint: link.fingerprint,
            names,
            script,
            sampled: None,
            sliders: Sliders::default(),
            is_adjusted: false,
            shows_curve: false,
        };
        live.sliders.enlarged.clone_from(&link.curve);
        live.sync_diagram();
        live.request_seek(link.moment.map_or(Time::ZERO, Time::us));
        Box::new(live)
    }

    fn at_playhead(&self) -> RunAt<'_, D> {
        run_at_playhead(&self.params, &self.run)
    }

    fn sync_diagram(&mut self) {
        self.diagram.sync_to_playhead(&self.params, &mut self.run);
    }

    /// Returns the timeline marks of the computed part of the run, in time order.
    fn marks(&self) -> Vec<Mark> {
        let whole = RunAt { now: self.run.computed_until(), ..self.at_playhead() };
        let mut marks = self.diagram.marks(whole);
        for verdict in self.diagram.verdicts(whole) {
            if let Some(at) = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated) {
                marks.push(Mark { at, kind: MarkKind::Verdict, label: verdict.label });
            }
        }
        marks.extend(self.diagram.intervention_marks(whole));
        machine::sort_by_key(&mut marks, |mark| mark.at);
        marks
    }

    /// Warns about interventions and a link time after the end of the run, and clamps the pending
    /// seek to that end. It acts once per run, as soon as the end is known.
    fn check_against_end(&mut self) {
        let Some(end) = self.run.known_end().filter(|_| !self.is_end_checked) else { return };
        self.is_end_checked = true;
        let notation = D::notation(&self.params);
        let needs_late_warning = |input: &&InputOf<D::Run>| {
            !self.run.warns_of_late_inputs() && notation.time_of(input) > end
        };
        for input in self.run.inputs().iter().filter(needs_late_warning) {
            let (code, at) = (notation.write(input), notation.time_of(input));
            let end = describe_time::<D>(end);
            let message = format!("{code}@{at} is after the end of the run at {end}.");
            self.warnings.push(Warning { key: "ev".to_owned(), message });
        }
        if let Some(at) = self.pending_seek.filter(|at| self.link_has_time && *at > end) {
            let (at, end) = (describe_time::<D>(at), describe_time::<D>(end));
            let message = format!("{at} is after the end of the run: {end} is shown.");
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
        self.is_checked = false;
        self.link_fingerprint = None;
    }

    fn intervene(&mut self, code: &str) -> Result<(), String> {
        let now = self.run.now();
        let input =
            D::notation(&self.params).read(code, now).map_err(|error| format!("{error}."))?;
        D::check_intervention(&self.params, &input)?;
        if self.run.inputs().len() >= INPUTS_MAX {
            return Err(format!("A run holds at most {INPUTS_MAX} interventions."));
        }
        // An intervention may move the playhead. Its immediate effects must still be logged.
        self.logged_until = self.logged_until.min(now);
        self.run.intervene(input)?;
        self.rebuild_for_inputs();
        self.forget_script();
        self.reset_run_status();
        self.diagram.on_intervention();
        self.sync_diagram();
        self.finish_pending_seek();
        Ok(())
    }
}

impl<D: Diagram> Figure for LiveFigure<D> {
    fn entry(&self) -> &'static Entry {
        D::ENTRY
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
        self.sliders.enlarged = Some(id.to_owned());
    }

    fn enlarged_curve(&mut self) -> Option<&'static str> {
        self.current_curves()?;
        self.sliders.enlarged_curve().map(|(_, curve)| curve.spec.id)
    }

    fn confirm_typical_run(&mut self) -> bool {
        self.replace_untypical_run()
    }

    fn link(&self, with_moment: bool) -> Link {
        Link {
            diagram: D::ENTRY.id.to_owned(),
            pairs: self.params.to_pairs(),
            ev: D::notation(&self.params).write_all(self.run.inputs()),
            names: self.names.to_link_value(),
            moment: with_moment.then(|| self.now().as_us()),
            ..Link::default()
        }
    }

    fn fits_in_link(&self) -> bool {
        let (link, warnings) = Link::parse(&self.permalink(true).to_string());
        let (mut params, _) = D::Params::from_pairs(&link.pairs);
        D::normalize(&mut params);
        warnings.is_empty() && params == self.params
    }

    fn warnings(&self) -> &[Warning] {
        &self.warnings
    }

    fn work(&mut self, events: u32) -> bool {
        let running = self.run.work(events);
        self.finish_pending_seek();
        if !running && !self.is_complete {
            self.is_complete = true;
            self.warnings.extend(self.run.warnings(&D::notation(&self.params)));
            let compare = |link_fingerprint| {
                D::fingerprint(&self.params, &self.run).compare(link_fingerprint)
            };
            self.warnings.extend(self.link_fingerprint.and_then(compare));
        }
        let checking = self.diagram.check_run(run_at_playhead(&self.params, &self.run), !running);
        checking || running
    }

    fn work_auxiliary(&mut self, events: u32) -> bool {
        let more = self.diagram.work_auxiliary(&self.params, &mut self.run, events);
        self.is_checked = self.is_complete && !more;
        more
    }

    fn work_items(&mut self) -> Option<&mut dyn WorkItems> {
        // Workers receive only the link. Most diagrams have no work items, and skip the link check.
        self.diagram.work_items(&self.params)?;
        if self.fits_in_link() { self.diagram.work_items(&self.params) } else { None }
    }

    fn now(&self) -> Time {
        self.run.now()
    }

    fn end(&self) -> Time {
        self.run.known_end().unwrap_or_else(|| self.run.now())
    }

    fn computed_until(&self) -> Time {
        self.run.computed_until()
    }

    fn seek(&mut self, to: Time) {
        self.pending_seek = None;
        self.run.seek(to);
        self.logged_until = self.logged_until.min(to);
        self.sync_diagram();
    }

    fn step(&mut self, forward: bool) {
        self.pending_seek = None;
        self.last_step = forward.then(|| {
            let after = Time::us(self.now().as_us().saturating_sub(1));
            let earlier_lines =
                self.diagram.detail_log_lines(self.at_playhead(), (after, self.now()));
            StepStart { after, earlier_lines }
        });
        self.run.step(forward);
        self.logged_until = self.logged_until.min(self.now());
        self.sync_diagram();
    }

    fn hash(&mut self) -> u64 {
        while self.run.work(SLICE) {}
        self.finish_pending_seek();
        self.run.hash()
    }

    fn fingerprint(&self) -> Option<Fingerprint> {
        self.is_complete.then(|| D::fingerprint(&self.params, &self.run))
    }

    fn event_count(&self) -> u64 {
        self.run.event_count()
    }

    fn apply_action(&mut self, action: &Action) -> Result<(), Warning> {
        let to_warning = |message| Warning { key: "ev".to_owned(), message };
        match action {
            Action::Intervene(code) => self.intervene(code).map_err(to_warning),
            Action::Set(query) => {
                let (link, _) = Link::parse(query);
                // An empty `ev=` removes all interventions, but parses like a missing one.
                let replaces_inputs = query.split('&').any(|pair| pair.starts_with("ev="));
                if !replaces_inputs {
                    return self.adjust_settings(&link.pairs).warning.map_or(Ok(()), Err);
                }
                self.forget_script();
                self.change(&link.pairs, Some(link.ev))
            }
            Action::Sample(code) => self.show_chosen_run(code),
            // The page handles these actions.
            Action::Open(_) | Action::Example(_) => Ok(()),
            Action::Seek(to) => {
                self.seek(to.parse().map_or(self.now(), Time::us));
                Ok(())
            }
            Action::ChangeView(code) => {
                let result = self.diagram.change_view(&mut self.run, code);
                self.logged_until = self.logged_until.min(self.now());
                self.sync_diagram();
                result.map_err(to_warning)
            }
        }
    }

    fn interventions(&self) -> Vec<InterventionRecord> {
        let notation = D::notation(&self.params);
        let record = |input: &InputOf<D::Run>| InterventionRecord {
            at: notation.time_of(input),
            code: notation.write(input),
            label: self.names.applied(D::intervention_label(&self.params, input)),
        };
        self.run.inputs().iter().map(record).collect()
    }

    fn remove_intervention(&mut self, index: usize) {
        let now = self.requested_time();
        self.run.remove_input(index);
        self.rebuild_for_inputs();
        self.forget_script();
        self.reset_run_status();
        self.sync_diagram();
        self.request_seek(now);
    }

    fn describe(&self, target: &Target) -> Option<String> {
        self.diagram.describe(self.at_playhead(), target).map(|text| self.names.applied(text))
    }

    fn set_highlights(&mut self, targets: Vec<Target>) {
        self.highlights = targets;
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        if let Some(item) = self.sliders.menu(target) {
            return vec![item];
        }
        let computed = self.run.computed_until();
        let jumps = self.diagram.time_jumps(self.at_playhead(), target).into_iter();
        let to_item =
            |(to, label): TimeJump| MenuItem::in_menu(Action::Seek(to.as_us().to_string()), label);
        let mut items: Vec<_> = jumps.filter(|(to, _)| *to <= computed).map(to_item).collect();
        items.extend(self.diagram.menu(self.at_playhead(), target));
        items.iter_mut().for_each(|item| self.names.apply(&mut item.label));
        items
    }

    fn gesture_action(&self, trail: &[Point]) -> Option<Action> {
        if self.shows_curve { None } else { self.diagram.gesture_action(self.at_playhead(), trail) }
    }

    fn draw(&mut self, frame: Frame, into: &mut Scene) {
        into.clear(frame.width, frame.height);
        self.shows_curve = D::ENTRY.is_many_runs(frame.view);
        if self.shows_curve {
            // Called for its side effect of updating the curves.
            self.current_curves();
            return draw_chart(self.sliders.enlarged_curve(), into);
        }
        self.diagram.draw(run_at_playhead(&self.params, &self.run), frame, into);
        self.names.apply_to_scene(into);
        highlight(into, &self.highlights, &|target| {
            self.diagram.related_targets(self.at_playhead(), target)
        });
    }

    fn report(&self) -> Report {
        let (verdicts, metrics) =
            (self.diagram.verdicts(self.at_playhead()), self.diagram.metrics(self.at_playhead()));
        let whole = RunAt { now: self.run.computed_until(), ..self.at_playhead() };
        let headline = self.diagram.headline(self.at_playhead(), &verdicts, &metrics);
        // A run that counts steps can always be continued by the reader.
        let is_over = D::ENTRY.clock == Clock::Time && self.is_checked && self.now() >= self.end();
        self.names.in_report(Report {
            headline: if is_over { headline.at_end() } else { headline },
            explanation: self.is_adjusted.then(|| self.diagram.explanation(whole)).flatten(),
            note: self.sampled.map(Sampled::note),
            verdicts,
            metrics,
            tasks: self.diagram.tasks(self.at_playhead()),
            marks: self.marks(),
        })
    }

    fn narration(&self) -> Narration {
        let whole = RunAt { now: self.run.computed_until(), ..self.at_playhead() };
        let mut cues = self.diagram.narrate(whole);
        for cue in &mut cues {
            self.names.apply(&mut cue.text);
            self.names.apply(&mut cue.name);
        }
        Narration::new(cues, self.run.known_end().unwrap_or(whole.now))
    }

    fn reason(&self) -> Option<Reason> {
        let at = self.at_playhead();
        let (verdicts, metrics) = (self.diagram.verdicts(at), self.diagram.metrics(at));
        let reason = self.diagram.reason(at, &self.diagram.headline(at, &verdicts, &metrics))?;
        Some(Reason { text: self.names.applied(reason.text), ..reason })
    }

    fn take_log_lines(&mut self) -> Vec<LogLine> {
        let (from, until) = (self.logged_until, self.now());
        self.logged_until = until;
        let is_new = |at: Time| at > from && at <= until;
        let mut lines = self.diagram.log_lines(self.at_playhead(), (from, until));
        if let Some(step) = self.last_step.take() {
            let routine = self.diagram.detail_log_lines(self.at_playhead(), (step.after, until));
            lines.extend(routine.into_iter().filter(|line| !step.earlier_lines.contains(line)));
        }
        let notation = D::notation(&self.params);
        for input in
            self.run.ineffective_inputs().iter().filter(|input| is_new(notation.time_of(input)))
        {
            let label = D::intervention_label(&self.params, input);
            lines
                .push(LogLine::new(notation.time_of(input), format!("not possible then: {label}")));
        }
        if from < until {
            for verdict in self.diagram.verdicts(self.at_playhead()) {
                if let Some(at) = verdict.since.filter(|at| is_new(*at)) {
                    lines.push(LogLine::new(
                        at,
                        format!("{}: {}", verdict.label, verdict.explanation),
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
            Some((curves, curve)) => curves.table(curve),
            None => self.names.in_table(self.diagram.text_alternative(self.at_playhead())),
        }
    }

    #[cfg(feature = "files")]
    fn trace(&self, each: &mut dyn FnMut(&TraceEvent)) {
        self.diagram.trace(self.at_playhead(), each);
    }

    #[cfg(feature = "files")]
    fn history(&self) -> Vec<HistoryEvent> {
        self.diagram.history(self.at_playhead())
    }
}
