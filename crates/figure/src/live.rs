//! The implementation of [`Figure`] that all diagrams share.
//!
//! A [`Diagram`] supplies the behaviour that is specific to it. [`LiveFigure`] does the rest: it
//! opens the link, drives the run and applies the reader's actions.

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

/// Events computed in one go.
const SLICE: u32 = 4_096;
/// Slices computed at once for a moment that is wanted: a tenth of a second or so.
const AT_ONCE: u32 = 25;

/// The moment at the playhead. A function of what it needs, so that the diagram stays free.
fn at<'a, D: Diagram>(params: &'a D::Params, run: &'a D::Run) -> RunAt<'a, D> {
    RunAt { params, run, now: run.now() }
}

/// A running instance of the diagram `D`.
pub struct LiveFigure<D: Diagram> {
    params: D::Params,
    /// The warnings about the link, followed by those about the run.
    issues: Vec<Warning>,
    /// The number of warnings that concern the link.
    link_issues: usize,
    run: D::Run,
    /// The maximum number of events in a run.
    events: u64,
    diagram: D,
    /// The time up to which event log lines have been returned.
    said: Time,
    /// The start time of the last forward step, and the routine log lines that preceded the step.
    stepped: Option<(Time, Vec<LogLine>)>,
    /// The highlighted targets.
    lit: Vec<Target>,
    /// The time that the playhead moves to as soon as the run is computed that far.
    wanted: Option<Time>,
    /// True if the link named that time, so that a time after the end causes a warning.
    named: bool,
    /// True once the warnings about times after the end of the run have been added.
    bounded: bool,
    /// True once the run is fully computed and its warnings have been added.
    complete: bool,
    /// True once the run and its auxiliary runs are computed and checked.
    is_checked: bool,
    /// The fingerprint in the link, until the reader changes the run.
    shared: Option<ShortHash>,
    /// The author's names, which replace the ids in every text for the reader.
    names: Names,
    /// The opened link's script, until the reader intervenes.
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
        let (mut params, mut issues) = D::Params::from_pairs(&link.pairs);
        issues.extend(D::normalize(&mut params));
        issues.extend(D::ENTRY.view_index(link.view.as_deref()).err());
        let inputs = valid_inputs::<D>(&params, &link.ev, &mut issues);
        let names = Names::parse(&link.names, &mut issues);
        let script = Script::of(&params, D::notation(&params).write_all(&inputs));
        let mut live = Self {
            run: D::build_run(RunPlan { params: &params, inputs, events }),
            events,
            diagram: D::new(&params),
            params,
            link_issues: issues.len(),
            issues,
            said: Time::ZERO,
            stepped: None,
            lit: Vec::new(),
            wanted: None,
            named: link.moment.is_some(),
            bounded: false,
            complete: false,
            is_checked: false,
            shared: link.fingerprint,
            names,
            script,
            sampled: None,
            sliders: Sliders::default(),
            is_adjusted: false,
            shows_curve: false,
        };
        live.sliders.enlarged.clone_from(&link.curve);
        live.look();
        live.want(link.moment.map_or(Time::ZERO, Time::us));
        Box::new(live)
    }

    fn at(&self) -> RunAt<'_, D> {
        at(&self.params, &self.run)
    }

    fn look(&mut self) {
        self.diagram.sync_to_playhead(&self.params, &mut self.run);
    }

    /// The marks of the whole run, as far as it is computed.
    fn marks(&self) -> Vec<Mark> {
        let whole = RunAt { now: self.run.computed_until(), ..self.at() };
        let mut marks = self.diagram.marks(whole);
        for verdict in self.diagram.verdicts(whole) {
            if let Some(at) = verdict.since.filter(|_| verdict.standing == VerdictStatus::Violated)
            {
                marks.push(Mark { at, kind: MarkKind::Verdict, label: verdict.label });
            }
        }
        marks.extend(self.diagram.intervention_marks(whole));
        machine::sort_by_key(&mut marks, |mark| mark.at);
        marks
    }

    /// Puts the playhead at `moment`: at once if that is computed soon, otherwise as soon as it is.
    fn want(&mut self, moment: Time) {
        self.wanted = Some(moment);
        self.arrive();
        for _ in 0..AT_ONCE {
            if self.wanted.is_none() || !self.run.work(SLICE) {
                break;
            }
            self.arrive();
        }
        self.arrive();
    }

    /// Goes to the wanted moment if it is computed, or if it never will be.
    fn arrive(&mut self) {
        self.bound();
        let (computed, stopped) = (self.run.computed_until(), self.run.hit_limit());
        let there = |wanted: &Time| self.bounded && (*wanted <= computed || stopped);
        if let Some(wanted) = self.wanted.filter(there) {
            self.wanted = None;
            self.run.seek(wanted);
            // What came before it is told as well.
            self.said = Time::ZERO;
            self.look();
        }
    }

    /// Once the end of the run is known, says what was asked for after it.
    fn bound(&mut self) {
        let Some(end) = self.run.known_end().filter(|_| !self.bounded) else { return };
        self.bounded = true;
        let notation = D::notation(&self.params);
        let late = |input: &&InputOf<D::Run>| {
            !self.run.warns_of_late_inputs() && notation.time_of(input) > end
        };
        for input in self.run.inputs().iter().filter(late) {
            let (code, at) = (notation.write(input), notation.time_of(input));
            let end = describe_time::<D>(end);
            let message = format!("{code}@{at} is after the end of the run at {end}.");
            self.issues.push(Warning { key: "ev".to_owned(), message });
        }
        if let Some(at) = self.wanted.filter(|at| self.named && *at > end) {
            let (at, end) = (describe_time::<D>(at), describe_time::<D>(end));
            let message = format!("{at} is after the end of the run: {end} is shown.");
            self.issues.push(Warning { key: "t".to_owned(), message });
        }
        self.wanted = self.wanted.map(|at| at.min(end));
    }

    /// What was said of the run is of another one now.
    fn unsay(&mut self) {
        self.issues.truncate(self.link_issues);
        (self.named, self.bounded, self.complete) = (false, false, false);
        self.is_checked = false;
        self.shared = None;
    }

    fn intervene(&mut self, code: &str) -> Result<(), String> {
        let now = self.run.now();
        let input = D::notation(&self.params).read(code, now).map_err(|bad| format!("{bad}."))?;
        D::check_intervention(&self.params, &input)?;
        if self.run.inputs().len() >= INPUTS_MAX {
            return Err(format!("A run holds at most {INPUTS_MAX} interventions."));
        }
        // What follows the intervention at once is told, where the playhead moves with it.
        self.said = self.said.min(now);
        self.run.intervene(input)?;
        self.rebuild_for_inputs();
        self.forget_script();
        self.unsay();
        self.diagram.on_intervention();
        self.look();
        self.arrive();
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
        let (link, issues) = Link::parse(&self.permalink(true).to_string());
        let (mut params, _) = D::Params::from_pairs(&link.pairs);
        D::normalize(&mut params);
        issues.is_empty() && params == self.params
    }

    fn warnings(&self) -> &[Warning] {
        &self.issues
    }

    fn work(&mut self, events: u32) -> bool {
        let running = self.run.work(events);
        self.arrive();
        if !running && !self.complete {
            self.complete = true;
            self.issues.extend(self.run.warnings(&D::notation(&self.params)));
            let compare = |shared| D::fingerprint(&self.params, &self.run).compare(shared);
            self.issues.extend(self.shared.and_then(compare));
        }
        self.diagram.check_run(at(&self.params, &self.run), !running) || running
    }

    fn work_auxiliary(&mut self, events: u32) -> bool {
        let more = self.diagram.work_auxiliary(&self.params, &mut self.run, events);
        self.is_checked = self.complete && !more;
        more
    }

    fn work_items(&mut self) -> Option<&mut dyn WorkItems> {
        // Workers know only the link. Most diagrams have no units, and skip the check.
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
        self.wanted = None;
        self.run.seek(to);
        self.said = self.said.min(to);
        self.look();
    }

    fn step(&mut self, forward: bool) {
        self.wanted = None;
        self.stepped = forward.then(|| {
            let before = Time::us(self.now().as_us().saturating_sub(1));
            (before, self.diagram.detail_log_lines(self.at(), (before, self.now())))
        });
        self.run.step(forward);
        self.said = self.said.min(self.now());
        self.look();
    }

    fn hash(&mut self) -> u64 {
        while self.run.work(SLICE) {}
        self.arrive();
        self.run.hash()
    }

    fn fingerprint(&self) -> Option<Fingerprint> {
        self.complete.then(|| D::fingerprint(&self.params, &self.run))
    }

    fn event_count(&self) -> u64 {
        self.run.event_count()
    }

    fn apply_action(&mut self, action: &Action) -> Result<(), Warning> {
        let issue = |message| Warning { key: "ev".to_owned(), message };
        match action {
            Action::Intervene(code) => self.intervene(code).map_err(issue),
            Action::Set(query) => {
                let (link, _) = Link::parse(query);
                if !query.split('&').any(|pair| pair.starts_with("ev=")) {
                    return self.adjust_settings(&link.pairs).warning.map_or(Ok(()), Err);
                }
                self.forget_script();
                self.change(&link.pairs, Some(link.ev))
            }
            Action::Sample(code) => self.show_chosen_run(code),
            Action::Open(_) | Action::Example(_) => Ok(()),
            Action::Seek(to) => {
                self.seek(to.parse().map_or(self.now(), Time::us));
                Ok(())
            }
            Action::Look(code) => {
                let turned = self.diagram.change_view(&mut self.run, code);
                self.said = self.said.min(self.now());
                self.look();
                turned.map_err(issue)
            }
        }
    }

    fn interventions(&self) -> Vec<InterventionRecord> {
        let notation = D::notation(&self.params);
        let one = |input: &InputOf<D::Run>| InterventionRecord {
            at: notation.time_of(input),
            code: notation.write(input),
            label: self.names.applied(D::intervention_label(&self.params, input)),
        };
        self.run.inputs().iter().map(one).collect()
    }

    fn remove_intervention(&mut self, index: usize) {
        let now = self.wanted.unwrap_or_else(|| self.now());
        self.run.remove_input(index);
        self.rebuild_for_inputs();
        self.forget_script();
        self.unsay();
        self.look();
        self.want(now);
    }

    fn describe(&self, target: &Target) -> Option<String> {
        self.diagram.describe(self.at(), target).map(|text| self.names.applied(text))
    }

    fn set_highlights(&mut self, targets: Vec<Target>) {
        self.lit = targets;
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        if let Some(item) = self.sliders.menu(target) {
            return vec![item];
        }
        let computed = self.run.computed_until();
        let moments = self.diagram.time_jumps(self.at(), target).into_iter();
        let go =
            |(to, words): TimeJump| MenuItem::in_menu(Action::Seek(to.as_us().to_string()), words);
        let mut choices: Vec<_> = moments.filter(|(to, _)| *to <= computed).map(go).collect();
        choices.extend(self.diagram.menu(self.at(), target));
        choices.iter_mut().for_each(|choice| self.names.apply(&mut choice.label));
        choices
    }

    fn gesture_action(&self, trail: &[Point]) -> Option<Action> {
        if self.shows_curve { None } else { self.diagram.gesture_action(self.at(), trail) }
    }

    fn draw(&mut self, frame: Frame, into: &mut Scene) {
        into.clear(frame.width, frame.height);
        self.shows_curve = D::ENTRY.is_many_runs(frame.view);
        if self.shows_curve {
            self.current_curves();
            return draw_chart(self.sliders.enlarged_curve(), into);
        }
        self.diagram.draw(at(&self.params, &self.run), frame, into);
        self.names.apply_to_scene(into);
        highlight(into, &self.lit, &|target| self.diagram.related_targets(self.at(), target));
    }

    fn report(&self) -> Report {
        let (verdicts, readout) =
            (self.diagram.verdicts(self.at()), self.diagram.metrics(self.at()));
        let whole = RunAt { now: self.run.computed_until(), ..self.at() };
        let headline = self.diagram.headline(self.at(), &verdicts, &readout);
        // A run that counts steps can always be continued by the reader.
        let is_over = D::ENTRY.clock == Clock::Time && self.is_checked && self.now() >= self.end();
        self.names.in_report(Report {
            headline: if is_over { headline.at_end() } else { headline },
            explanation: self.is_adjusted.then(|| self.diagram.explanation(whole)).flatten(),
            note: self.sampled.map(Sampled::note),
            verdicts,
            readout,
            tasks: self.diagram.tasks(self.at()),
            marks: self.marks(),
        })
    }

    fn narration(&self) -> Narration {
        let whole = RunAt { now: self.run.computed_until(), ..self.at() };
        let mut cues = self.diagram.narrate(whole);
        for cue in &mut cues {
            self.names.apply(&mut cue.text);
            self.names.apply(&mut cue.name);
        }
        Narration::new(cues, self.run.known_end().unwrap_or(whole.now))
    }

    fn reason(&self) -> Option<Reason> {
        let at = self.at();
        let (verdicts, metrics) = (self.diagram.verdicts(at), self.diagram.metrics(at));
        let reason = self.diagram.reason(at, &self.diagram.headline(at, &verdicts, &metrics))?;
        Some(Reason { text: self.names.applied(reason.text), ..reason })
    }

    fn take_log_lines(&mut self) -> Vec<LogLine> {
        let between = (self.said, self.now());
        self.said = between.1;
        let new = |at: Time| at > between.0 && at <= between.1;
        let mut lines = self.diagram.log_lines(self.at(), between);
        if let Some((from, told)) = self.stepped.take() {
            let since = self.diagram.detail_log_lines(self.at(), (from, between.1));
            lines.extend(since.into_iter().filter(|line| !told.contains(line)));
        }
        let notation = D::notation(&self.params);
        for input in
            self.run.ineffective_inputs().iter().filter(|input| new(notation.time_of(input)))
        {
            let label = D::intervention_label(&self.params, input);
            lines
                .push(LogLine::new(notation.time_of(input), format!("not possible then: {label}")));
        }
        if between.0 < between.1 {
            for verdict in self.diagram.verdicts(self.at()) {
                if let Some(at) = verdict.since.filter(|at| new(*at)) {
                    lines.push(LogLine::new(at, format!("{}: {}", verdict.label, verdict.why)));
                }
            }
        }
        machine::sort_by_key(&mut lines, |line| line.at);
        lines.dedup();
        lines.iter_mut().for_each(|line| self.names.apply(&mut line.words));
        lines
    }

    fn text_alternative(&self) -> TextAlternative {
        match self.sliders.enlarged_curve().filter(|_| self.shows_curve) {
            Some((curves, curve)) => curves.table(curve),
            None => self.names.in_table(self.diagram.text_alternative(self.at())),
        }
    }

    #[cfg(feature = "files")]
    fn trace(&self, each: &mut dyn FnMut(&TraceEvent)) {
        self.diagram.trace(self.at(), each);
    }

    #[cfg(feature = "files")]
    fn history(&self) -> Vec<HistoryEvent> {
        self.diagram.history(self.at())
    }
}
