//! Random sequences of setting changes, seeks, interventions and partial background work.
//!
//! A figure must draw after every action, and must end in the same state as its link opened afresh.

use crate::lessons;
use figure::{Action, Entry, Figure, Frame};
use machine::Time;
use params::{Kind, Link, Spec};
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use sampling::scaled;
use scene::{Scene, Target};
use scene_checks::Validate;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The number of sequences for each diagram, with all seeds.
const SEQUENCES: u32 = 4;
const ACTIONS: usize = 30;
/// The limit on a run's events, which keeps unlucky settings cheap.
const EVENTS: u64 = 30_000;

/// A figure and the random reader who uses it.
struct Session {
    figure: Figure,
    random: TestRng,
    scene: Scene,
    /// The actions so far, for the failure message.
    log: Vec<String>,
}

impl Session {
    fn new(entry: &Entry, seed: u8) -> Self {
        let mut bytes = [seed; 32];
        bytes[0] = entry.number;
        let random = TestRng::from_seed(RngAlgorithm::ChaCha, &bytes);
        let example = lessons::of(entry.id).examples
            [usize::from(seed) % lessons::of(entry.id).examples.len()]
        .query();
        let link = Link::parse_stored(&format!("{}?{example}", entry.id)).0;
        let figure = entry.open_with_limit(EVENTS, &link);
        Self { figure, random, scene: Scene::default(), log: vec![link.to_string()] }
    }

    fn below(&mut self, end: u64) -> u64 {
        self.random.next_u64() % end.max(1)
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.below(items.len() as u64) as usize).cloned()
    }

    fn set(&mut self, id: &str, text: &str) {
        self.log.push(format!("set {id}={text}"));
        // A value may be adjusted, with a warning.
        drop(self.figure.set_param(id, text));
    }

    /// Sets a parameter. Choices change the most state, so they are half of the changes.
    fn change_a_setting(&mut self) {
        let choices_only = self.below(2) == 0;
        let fits = |spec: &&Spec| !choices_only || matches!(spec.kind, Kind::Choice(_));
        let specs: Vec<&Spec> = self.figure.entry().specs.iter().filter(fits).collect();
        let Some(spec) = self.pick(&specs) else { return };
        let largest = match spec.kind {
            Kind::Choice(_) | Kind::Switch => spec.max,
            _ => spec.max.min(2 * spec.default + 10 * spec.step),
        };
        let value = spec.min + self.below((largest - spec.min) / spec.step + 1) * spec.step;
        self.set(spec.id, &spec.text(value));
    }

    /// Takes an action from the menu of something in the picture.
    fn use_a_menu(&mut self) {
        let drawn = self.scene.hits.iter().map(|hit| hit.target.clone());
        let targets: Vec<Target> = drawn.chain([Target::default()]).collect();
        let items: Vec<_> = targets.iter().flat_map(|target| self.figure.menu(target)).collect();
        let Some(item) = self.pick(&items) else { return };
        // A change of view is not part of the link.
        if !matches!(item.action, Action::ChangeView(_)) {
            self.log.push(format!("at {} s: {:?}", self.figure.now(), item.action));
            drop(self.figure.apply_action(&item.action));
        }
    }

    /// Plays the part of a worker, which knows only the link.
    fn work_in_a_worker(&mut self) {
        let link = self.figure.link(false);
        let mut worker = self.figure.entry().open_with_limit(EVENTS, &link);
        if let (Some(items), Some(worker)) = (self.figure.work_items(), worker.work_items()) {
            let pending = items.next_pending(3);
            items.add_results(&worker.run(&pending));
        }
    }

    fn act(&mut self) {
        match self.below(10) {
            0..=2 => self.change_a_setting(),
            3 | 4 => self.use_a_menu(),
            5 => {
                let to = Time::us(self.below(self.figure.end().as_us() + 1));
                self.log.push(format!("seek {to}"));
                self.figure.seek(to);
            }
            6 if !self.figure.interventions().is_empty() => {
                let index = self.below(self.figure.interventions().len() as u64);
                self.log.push(format!("remove intervention {index}"));
                self.figure.remove_intervention(index as usize);
            }
            6 | 7 => {
                let events = 1 << self.below(14);
                self.log.push(format!("work {events}"));
                self.figure.work(events);
            }
            _ => {
                let events = 1 << self.below(16);
                self.log.push(format!("finish the run, then auxiliary work {events}"));
                while self.figure.work(10_000) {}
                self.figure.work_auxiliary(events);
                self.work_in_a_worker();
            }
        }
    }

    /// Asks for everything that a page shows.
    fn draw(&mut self) {
        let views = self.figure.entry().views.len() as u64;
        let view = self.below(views) as usize;
        let width = if self.below(2) == 0 { 366.0 } else { 900.0 };
        let frame = Frame { width, height: 460.0, view, zoom: 1.0 };
        self.figure.draw(frame, &mut self.scene);
        assert_eq!(self.scene.validate(), Ok(()));
        assert!(!self.figure.report().verdicts.is_empty());
        self.figure.text_alternative();
        self.figure.take_log_lines();
    }

    fn run(&mut self) {
        for _ in 0..ACTIONS {
            self.act();
            self.draw();
        }
        // Measuring every design of a large network takes minutes.
        if self.figure.entry().id == "frontier" {
            self.set("net", "continents");
            self.set("runs", "1");
            self.draw();
        }
        let link = Link::parse_stored(&self.figure.link(false).to_string()).0;
        let mut fresh = self.figure.entry().open_with_limit(EVENTS, &link);
        assert_eq!(final_state(&mut self.figure), final_state(&mut fresh), "{link}");
    }
}

/// Finishes all work, and returns the link, the run's hash and every result.
fn final_state(figure: &mut Figure) -> Vec<String> {
    while figure.work(10_000) || figure.work_auxiliary(100_000) {}
    figure.seek(figure.end());
    let report = figure.report();
    let mut lines = vec![figure.link(false).to_string(), figure.hash().to_string()];
    lines.extend(report.verdicts.iter().map(|verdict| format!("{verdict:?}")));
    // `escapes` is counted over a reader's visit, not over one run.
    let metrics = report.metrics.iter().filter(|metric| metric.id != "escapes");
    lines.extend(metrics.map(|metric| format!("{}: {}", metric.id, metric.text())));
    lines.extend(figure.text_alternative().rows.iter().map(|row| row.join(" ")));
    lines
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn any_sequence_of_actions_draws_and_equals_its_link() {
    let mut failures = Vec::new();
    for entry in crate::helpers::selected() {
        for seed in 0..scaled(SEQUENCES) {
            let mut session = Session::new(entry, seed);
            if catch_unwind(AssertUnwindSafe(|| session.run())).is_err() {
                failures.push(session.log.join("; "));
            }
        }
    }
    assert!(failures.is_empty(), "these sequences failed:\n{}", failures.join("\n\n"));
}

#[test]
fn a_change_that_removes_interventions_is_reported() {
    let mut figure = crate::helpers::run("cap?n=5&ev=xE@0.5,xA@0.6");
    let warning = figure.set_param("n", "3").expect_err("E no longer exists");
    assert_eq!(warning.message, "One intervention does not fit the new settings, and was removed.");
    assert_eq!(figure.link(false).ev, "xA@0.6");
    assert_eq!(figure.set_param("n", "4"), Ok(()));
}
