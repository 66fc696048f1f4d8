//! Computes a story's runs, and compares its steps with them.
//!
//! A story is a list of steps, each a captioned moment in the run that its link identifies.
//! Consecutive steps with the same link share one computed run, which a [`Figure`] holds.

use super::{Problem, ProblemKind, Story, locale};
use crate::lessons::{Observed, Step, Unmet};
use figure::image::{self, BOOK_SIZE};
use figure::{Entry, Figure, FocusTarget, Frame, LogLine};
use machine::Time;
use params::Link;
use scene::metrics::without_line_breaks;
use scene::{Scene, Target};
use std::collections::BTreeSet;

/// The size of the picture in which a step's highlights are looked for, as on a desktop.
const PICTURE_SIZE: (f32, f32) = (902.0, 460.0);

/// A step, and its figure at the step's moment.
pub struct ReachedStep<'a> {
    /// The step's number, starting at 1.
    pub number: usize,
    /// The step.
    pub step: &'a Step,
    /// The figure, with the story's names and the step's highlights.
    pub figure: &'a mut Figure,
    /// The step's view, as the value of [`Frame::view`].
    pub view: usize,
    /// The moment of the previous step if it is earlier in the same run, or else the run's start.
    pub since: Time,
    /// The event log since that moment.
    pub log: Vec<LogLine>,
}

impl ReachedStep<'_> {
    /// Returns the alt text of the step's picture: the author's, or else a description of the run.
    #[must_use]
    pub fn alt_text(&self) -> String {
        let own = self.step.alt.clone().filter(|alt| !alt.trim().is_empty());
        own.unwrap_or_else(|| {
            without_line_breaks(&figure::alt_text(
                self.figure,
                self.view,
                self.step.question.is_none(),
            ))
        })
    }
}

impl Story {
    /// Computes the story with the diagrams in `entries`, and calls `visit` at each step. Returns
    /// the expectations that are not met and the warnings, in the order of their lines.
    ///
    /// `visit` gets the figure in the story's language. Expectations are checked in English.
    ///
    /// # Errors
    /// Fails at the first step whose link, moment or view is invalid.
    pub fn play(
        &self,
        entries: &[&Entry],
        visit: impl FnMut(ReachedStep<'_>),
    ) -> Result<Vec<Problem>, Problem> {
        self.localized(|| {
            if !locale::is_translating() {
                return self.play_once(entries, visit);
            }
            let problems = locale::in_english(|| self.play_once(entries, |_| {}))?;
            self.play_once(entries, visit).map(|_| problems)
        })
    }

    /// Plays the story in the present language. Expected wording is found only in English.
    ///
    /// # Errors
    /// Fails as [`Story::play`] does.
    pub fn play_once(
        &self,
        entries: &[&Entry],
        visit: impl FnMut(ReachedStep<'_>),
    ) -> Result<Vec<Problem>, Problem> {
        // A step may be invalid only because the file lacks its version.
        self.play_steps(entries, visit).map_err(|error| match &self.version_warning {
            Some(it) => Problem { message: format!("{}; {}", error.message, it.message), ..error },
            None => error,
        })
    }

    fn play_steps(
        &self,
        entries: &[&Entry],
        mut visit: impl FnMut(ReachedStep<'_>),
    ) -> Result<Vec<Problem>, Problem> {
        let mut problems = [self.warnings.clone(), self.static_warnings()].concat();
        problems.extend(self.version_warning.clone());
        let mut step_index = 0;
        for steps in self.steps.chunk_by(|a, b| a.shares_figure_with(b, entries)) {
            let line = self.lines[step_index];
            let mut figure =
                self.compute(entries, &steps[0]).map_err(|message| Problem::new(line, message))?;
            let figure = &mut figure;
            if step_index == 0 {
                self.check_choices(figure)?;
                problems.extend(self.unused_names(figure.entry()));
            }
            for step in steps {
                let line = self.lines[step_index];
                let previous = self.steps[..step_index].last();
                let previous = previous.filter(|it| it.link == step.link && it.at < step.at);
                let since = previous.map_or(Time::ZERO, |it| it.at);
                // Discard the log up to `since`, so that `log` has only this step's events.
                figure.seek(since);
                figure.take_log_lines();
                let view = show(figure, step).map_err(|message| Problem::new(line, message))?;
                for message in self.highlight(figure, step, view) {
                    problems.push(Problem { line, message, kind: ProblemKind::Highlight });
                }
                self.check_labels(figure, view, &mut problems);
                let log = figure.take_log_lines();
                let observed = Observed { figure, since, log: &log };
                for Unmet { message, is_warning } in step.expect.unmet(observed) {
                    let kind = if is_warning { ProblemKind::Warning } else { ProblemKind::Error };
                    problems.push(Problem { line, message, kind });
                }
                visit(ReachedStep { number: step_index + 1, step, figure, view, since, log });
                step_index += 1;
            }
        }
        problems.sort_by_key(|problem| problem.line);
        Ok(problems)
    }

    /// Computes the whole run of a step, with the story's names.
    ///
    /// # Errors
    /// Returns a message if the link names no diagram in `entries`, or causes a warning.
    pub fn compute(&self, entries: &[&Entry], step: &Step) -> Result<Figure, String> {
        let link = self.named_link(step);
        let Some(entry) = entries.iter().find(|entry| entry.id == link.diagram) else {
            return Err(figure::unknown_diagram(entries, &link.diagram));
        };
        let mut figure = entry.open(&entry.link_for_view(link, step.view.as_deref()));
        while figure.work(image::SLICE) || figure.work_auxiliary(image::SLICE) {}
        let (_, syntax_warnings) = Link::parse(&step.link);
        match syntax_warnings.iter().chain(figure.warnings()).next() {
            Some(warning) => Err(format!("link: {}", warning.message)),
            None => Ok(figure),
        }
    }

    /// Checks that the first step's figure has the story's verdicts and controls.
    fn check_choices(&self, figure: &Figure) -> Result<(), Problem> {
        let verdicts: Vec<_> = figure.report().verdicts.iter().map(|verdict| verdict.id).collect();
        let controls: Vec<_> = figure.entry().specs.iter().map(|spec| spec.id).collect();
        let choices = [
            ("verdicts", self.verdict_ids(), verdicts),
            ("controls", self.control_ids(), controls),
        ];
        for (key, chosen, valid) in choices {
            if let Some(id) = chosen.into_iter().flatten().find(|id| !valid.contains(id)) {
                let valid = listed(&valid);
                let message = format!("{key}: unknown id {id:?}; the first step's run has {valid}");
                return Err(Problem::new(self.line_of(key), message));
            }
        }
        Ok(())
    }

    /// Adds the warnings about a step's labels, unless an earlier step has caused the same ones.
    fn check_labels(&self, figure: &mut Figure, view: usize, problems: &mut Vec<Problem>) {
        let (width, height) = BOOK_SIZE;
        for warning in figure.label_warnings(Frame { width, height, view, zoom: 1.0 }) {
            let problem = Problem::hint(self.line_of(&warning.key), warning.message);
            if !problems.contains(&problem) {
                problems.push(problem);
            }
        }
    }

    /// Returns each step's resolved link, with the step's moment and view.
    #[must_use]
    pub fn step_links(&self, entry: &Entry) -> Vec<Link> {
        let link = |step: &Step| {
            let opened = entry.open(&self.named_link(step)).opened().clone();
            Link { moment: Some(step.at.as_us()), view: step.view.clone(), ..opened }
        };
        self.steps.iter().map(link).collect()
    }

    /// Returns a warning for each of the story's controls that changes no step's chosen panes.
    #[must_use]
    pub fn idle_controls(&self, entries: &[&Entry]) -> Vec<Problem> {
        let diagram = Link::parse(&self.steps[0].link).0.diagram;
        let entry = entries.iter().find(|entry| entry.id == diagram);
        let Some((entry, words)) = entry.zip(self.params.as_deref()) else { return Vec::new() };
        let warnings = image::idle_controls(entry, &self.step_links(entry), &super::ids_in(words));
        let hint = |it: &String| Problem::hint(self.line_of("controls"), format!("controls: {it}"));
        warnings.iter().map(hint).collect()
    }

    /// Highlights a step's items. Returns messages about the items that are not shown.
    fn highlight(&self, figure: &mut Figure, step: &Step, view: usize) -> Vec<String> {
        let mut scene = Scene::default();
        let (width, height) = PICTURE_SIZE;
        figure.draw_for_export(Frame { width, height, view, zoom: 1.0 }, &mut scene);
        let controls = self.control_ids().unwrap_or_else(|| figure.entry().controls.to_vec());
        let (mut targets, mut undrawn, mut messages) = (Vec::new(), Vec::new(), Vec::new());
        // A highlight names the result, which is always shown, or an object that was just drawn
        // (a hit region of the scene), or a visible control.
        for item in step.highlight.iter().filter(|item| *item != "result") {
            let target = Target::parse(item);
            match item.strip_prefix("control:") {
                _ if scene.hits.iter().any(|hit| hit.matches(&target)) => {
                    targets.push(FocusTarget::Focus(target).into());
                }
                Some(id) if controls.contains(&id) => {}
                Some(_) => messages.push(format!(
                    "highlight: {item:?} is not shown; the controls are {}",
                    listed(&controls)
                )),
                None => undrawn.push(format!("{item:?}")),
            }
        }
        if !undrawn.is_empty() {
            let drawn: BTreeSet<_> = scene.hits.iter().map(|hit| hit.target.as_str()).collect();
            let (undrawn, drawn) = (undrawn.join(", "), Vec::from_iter(drawn).join(" "));
            messages
                .push(format!("highlight: this picture does not have {undrawn}; it has: {drawn}"));
        }
        figure.set_highlights(targets);
        messages
    }
}

fn listed(ids: &[&str]) -> String {
    if ids.is_empty() { "none".to_owned() } else { ids.join(", ") }
}

/// Moves a figure to a step's moment, and returns the step's view.
fn show(figure: &mut Figure, step: &Step) -> Result<usize, String> {
    if step.at > figure.end() {
        return Err(format!("at: {} s is after the end of the run at {} s", step.at, figure.end()));
    }
    let entry = figure.entry();
    let view = entry.view_index(step.view.as_deref()).map_err(|_| {
        let ids = entry.view_ids().collect::<Vec<_>>().join(", ");
        format!("view: {} has only the views {ids}", entry.id)
    })?;
    figure.seek(step.at);
    Ok(view)
}
