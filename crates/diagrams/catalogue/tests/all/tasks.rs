//! Every task can be completed from its start with the controls that it shows, and not by watching.

use crate::helpers::{achieved, assert_none, finish, open, selected};
use crate::lessons::{self, Move, Task};
use figure::{Entry, Figure, Frame, MenuItem};
use machine::Time;
use params::Link;
use scene::{Scene, Target};
use std::collections::BTreeSet;

/// The number of evenly spaced moments at which a run that is only watched is checked.
const WATCHED_MOMENTS: u64 = 60;

/// The longest goal, hint or success message that fits the caption, in characters.
const TEXT_MAX: usize = 190;

/// A diagram's page during a task.
struct Page<'a> {
    task: &'a Task,
    figure: Figure,
    view: usize,
}

impl<'a> Page<'a> {
    fn start(task: &'a Task) -> Result<Self, String> {
        let link = Link::parse_stored(&task.start).0;
        let mut page = Self { task, figure: open(&task.start), view: 0 };
        page.compute(link.moment.map_or(Time::ZERO, Time::us));
        if let Some(warning) = page.figure.warnings().first() {
            return Err(format!("the start has a warning: {}", warning.message));
        }
        page.open_view(link.view.as_deref())?;
        Ok(page)
    }

    fn compute(&mut self, playhead: Time) {
        finish(&mut self.figure);
        self.figure.seek(playhead);
    }

    fn open_view(&mut self, id: Option<&str>) -> Result<(), String> {
        let index = self.figure.entry().view_index(id).map_err(|warning| warning.message)?;
        self.view = index;
        Ok(())
    }

    fn is_completed(&self) -> bool {
        achieved(&self.figure, &self.task.id)
    }

    fn apply_move(&mut self, step: &Move) -> Result<(), String> {
        match step {
            Move::Set(id, value) => self.set(id, value),
            Move::Play(to) => {
                self.figure.seek(*to.min(&self.figure.end()));
                Ok(())
            }
            Move::Choose(target, label) => {
                let target = self.find(target)?;
                self.choose(self.figure.menu(&target), label)
            }
            Move::Press(label) => self.choose(self.figure.menu(&Target::default()), label),
            Move::View(id) => self.open_view(Some(id)),
        }
    }

    fn set(&mut self, id: &str, value: &str) -> Result<(), String> {
        let spec = self.figure.entry().specs.iter().find(|spec| spec.id == id);
        let applies = spec.is_none_or(|spec| spec.applies(|id| self.figure.param_value(id)));
        if !applies || !self.task.controls.iter().any(|shown| shown == id) {
            return Err(format!("the control {id} is not shown"));
        }
        let now = self.figure.now();
        self.figure.set_param(id, value).map_err(|warning| warning.message)?;
        self.compute(now);
        Ok(())
    }

    /// Finds a target among those that the picture shows now.
    fn find(&mut self, target: &str) -> Result<Target, String> {
        let mut scene = Scene::default();
        let frame = Frame { width: 900.0, height: 460.0, view: self.view, zoom: 1.0 };
        self.figure.draw(frame, &mut scene);
        let found = scene.hits.iter().find(|hit| hit.target.as_str() == target);
        found.map(|hit| hit.target.clone()).ok_or_else(|| {
            let clickable =
                scene.hits.iter().filter(|hit| !self.figure.menu(&hit.target).is_empty());
            let named: Vec<_> = clickable.map(|hit| (hit.target.as_str(), &hit.label)).collect();
            format!("the picture has no {target}, but {named:?}")
        })
    }

    fn choose(&mut self, mut menu: Vec<MenuItem>, label: &str) -> Result<(), String> {
        let Some(index) = menu.iter().position(|item| item.label == label) else {
            let labels: Vec<_> = menu.iter().map(|item| &item.label).collect();
            return Err(format!("there is no choice {label:?}, but {labels:?}"));
        };
        let action = menu.swap_remove(index).action;
        self.figure.apply_action(&action).map_err(|warning| warning.message)?;
        self.compute(self.figure.now());
        Ok(())
    }
}

fn check_solution(task: &Task) -> Result<(), String> {
    let mut page = Page::start(task)?;
    for step in &task.solution {
        page.apply_move(step).map_err(|problem| format!("{step:?}: {problem}"))?;
    }
    // After the last move, the page plays to the completion by itself.
    let now = page.figure.now();
    let completion = figure::guidance::completion(&mut page.figure, &task.id);
    assert_eq!(page.figure.now(), now, "the search moves the playhead");
    page.figure.seek(completion.unwrap_or(now));
    if page.is_completed() {
        return Ok(());
    }
    let (link, result) = (page.figure.link(true), page.figure.report().headline.sentence);
    Err(format!("the solution does not complete the task; it ends at {link} with: {result}"))
}

fn check_watching(task: &Task) -> Result<(), String> {
    let mut page = Page::start(task)?;
    let end = page.figure.end().as_us();
    let moments = (0..=WATCHED_MOMENTS).map(|part| Time::us(end * part / WATCHED_MOMENTS));
    for moment in std::iter::once(page.figure.now()).chain(moments) {
        page.figure.seek(moment);
        if page.is_completed() {
            return Err(format!("watching the start until {moment} completes the task"));
        }
    }
    Ok(())
}

fn check_form(entry: &Entry, task: &Task) -> Result<(), String> {
    if Link::parse_stored(&task.start).0.diagram != entry.id {
        return Err("the start is not a link to this diagram".to_owned());
    }
    let is_known = |id: &&String| entry.specs.iter().any(|spec| spec.id == **id);
    if let Some(unknown) = task.controls.iter().find(|id| !is_known(id)) {
        let known: Vec<_> = entry.specs.iter().map(|spec| (spec.id, spec.label)).collect();
        return Err(format!("there is no control {unknown}, but {known:?}"));
    }
    if let Some(Move::Play(_)) = task.solution.last() {
        return Err("the solution must end with a move that changes the run".to_owned());
    }
    let mut texts = [&task.goal, &task.success].into_iter().chain(&task.hints);
    match texts.find(|text| !(1..=TEXT_MAX).contains(&text.chars().count())) {
        Some(text) => Err(format!("a text is empty or too long: {text:?}")),
        None => Ok(()),
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_solution_completes_each_task_and_watching_its_start_does_not() {
    let mut problems = Vec::new();
    for entry in selected() {
        for task in &lessons::of(entry.id).tasks {
            let checked = check_form(entry, task)
                .and_then(|()| check_watching(task))
                .and_then(|()| check_solution(task));
            problems.extend(
                checked.err().map(|problem| format!("{}, {}: {problem}", entry.id, task.id)),
            );
        }
    }
    assert_none(&problems);
}

#[test]
fn the_lesson_and_the_diagram_have_the_same_tasks() {
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let links = lesson.examples.iter().map(|example| &*example.link).chain([entry.id]);
        let reported = links.flat_map(|link| open(link).report().tasks).map(|(id, _)| id);
        let written: BTreeSet<&str> = lesson.tasks.iter().map(|task| &*task.id).collect();
        assert_eq!(reported.collect::<BTreeSet<_>>(), written, "{}", entry.id);
        assert!(!written.is_empty(), "{}", entry.id);
    }
}
