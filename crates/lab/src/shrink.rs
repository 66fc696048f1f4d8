//! Shrinks a run to a minimal counterexample: fewer fault types, fewer interventions and a shorter
//! length, with the same verdict still violated.
//!
//! Interventions are removed by delta debugging. It removes half of them first and then ever
//! smaller groups, until each remaining intervention is necessary (Zeller and Hildebrandt 2002,
//! "Simplifying and isolating failure-inducing input", sec. 3).

use crate::open::{self, UnknownDiagram};
use figure::{Clock, TraceKind, Verdict, VerdictStatus};
use figure::{Figure, image};
use machine::Time;
use params::{Kind, Link, Spec, Warning};
use std::collections::BTreeMap;

/// Seeds that are tried for a run without a kind of fault that chance has made so far.
pub const SEEDS: u64 = 40;

/// The least chance of a loss there is, in millionths: as good as none.
const HARDLY: u64 = 1;

/// A run ends with the first of these after its verdict has fallen, in microseconds.
const TENTH: u64 = 100_000;

/// The reason why a run cannot be shrunk.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The link names no known diagram.
    #[error(transparent)]
    NoDiagram(#[from] UnknownDiagram),
    /// No verdict is violated.
    #[error("no verdict is violated in this run")]
    Sound,
    /// The requested verdict is not violated, but others are.
    #[error("the verdict {0:?} is not violated in this run; violated verdicts: {1}")]
    Other(String, String),
}

/// A fully computed run in which the verdict is violated.
struct ViolatingRun {
    figure: Box<dyn Figure>,
    /// The time of the violation.
    since: Time,
}

impl ViolatingRun {
    fn of(mut figure: Box<dyn Figure>, verdict: &str) -> Option<Self> {
        let found = violated(figure.as_mut()).into_iter().find(|found| found.id == verdict)?;
        let since = found.since.unwrap_or_else(|| figure.end());
        Some(Self { figure, since })
    }

    fn size(&self) -> Size {
        let faults = faults(self.figure.as_ref()).len();
        let interventions = self.figure.interventions().len();
        Size { faults, interventions, length: self.figure.end() }
    }
}

/// The measures of a run that shrinking reduces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// The number of enabled fault types.
    pub faults: usize,
    /// The number of interventions.
    pub interventions: usize,
    /// The duration of the run.
    pub length: Time,
}

/// The next reduction to try.
enum Step {
    /// Disabling the fault type at index `kind`, in attempt number `seed`. Attempt 0 uses the run's
    /// own seed. `less` is true if this pass has disabled a fault type, so that another pass
    /// follows.
    Fault { kind: usize, seed: u64, less: bool },
    /// Removing `count` interventions, starting at index `from`. `less` is true if removing a group
    /// of this size has already succeeded.
    Leave { from: usize, count: usize, less: bool },
    /// No reduction is left.
    Done,
}

/// An incremental search for a minimal counterexample.
pub struct Shrinker {
    verdict: &'static str,
    faults: Vec<&'static Spec>,
    first: Size,
    best: ViolatingRun,
    step: Step,
    tried: u32,
}

impl Shrinker {
    /// Starts from a link's run and the id of a violated verdict, by default the first. Also
    /// returns the warnings about the link.
    ///
    /// # Errors
    /// Fails if the link names no known diagram, or if the verdict is not violated.
    pub fn new(link: &str, verdict: Option<&str>) -> Result<(Self, Vec<Warning>), Error> {
        let (mut figure, mut issues) = open::link(link)?;
        let ids: Vec<_> = violated(figure.as_mut()).iter().map(|verdict| verdict.id).collect();
        issues.extend(figure.replay_warning().cloned());
        let asked = ids.iter().find(|id| verdict.is_none_or(|verdict| verdict == **id));
        let verdict = *asked.ok_or_else(|| match verdict {
            Some(verdict) if !ids.is_empty() => Error::Other(verdict.to_owned(), ids.join(", ")),
            _ => Error::Sound,
        })?;
        let faults = faults(figure.as_ref());
        let best = ViolatingRun::of(figure, verdict).ok_or(Error::Sound)?;
        let (first, step) = (best.size(), Step::Fault { kind: 0, seed: 0, less: false });
        let mut shrink = Self { verdict, faults, first, best, step, tried: 1 };
        shrink.shorten();
        Ok((shrink, issues))
    }

    /// Tries the next reduction, which takes a few runs at most. Returns false if none is left.
    pub fn work(&mut self) -> bool {
        match self.step {
            Step::Fault { kind, seed, less } => self.switch_off(kind, seed, less),
            Step::Leave { from, count, less } => self.leave_out(from, count, less),
            Step::Done => return false,
        }
        true
    }

    /// Returns the link to the smallest counterexample so far.
    #[must_use]
    pub fn link(&self) -> Link {
        self.best.figure.link(false)
    }

    /// Returns the number of runs tried.
    #[must_use]
    pub fn runs_tried(&self) -> u32 {
        self.tried
    }

    /// Returns the size of the original run and of the smallest counterexample so far.
    #[must_use]
    pub fn sizes(&self) -> [Size; 2] {
        [self.first, self.best.size()]
    }

    /// Returns a text that compares the smallest counterexample with the original run.
    #[must_use]
    pub fn summary(&self) -> String {
        let [was, is] = self.sizes();
        let mut words = String::new();
        let counts = [
            ("Fault types", is.faults, was.faults),
            ("Interventions", is.interventions, was.interventions),
        ];
        for (what, is, was) in counts.into_iter().filter(|(_, is, was)| is + was > 0) {
            words.push_str(&format!("{what}: {is} (was {was}). "));
        }
        if self.best.figure.entry().clock == Clock::Time {
            words.push_str(&format!("Length: {} s (was {} s). ", is.length, was.length));
        }
        words + &format!("Runs tried: {}.", self.tried)
    }

    fn switch_off(&mut self, kind: usize, seed: u64, less: bool) {
        let Some(&spec) = self.faults.get(kind) else {
            self.faults = faults(self.best.figure.as_ref());
            let count = self.best.figure.interventions().len().div_ceil(2);
            self.step = match less {
                true => Step::Fault { kind: 0, seed: 0, less: false },
                false => Step::Leave { from: 0, count, less: false },
            };
            return;
        };
        let seeds = self.best.figure.entry().seed();
        let mut link = self.link();
        put(&mut link, spec, spec.min);
        if let Some((seeds, seed)) = seeds.zip(seed.checked_sub(1)) {
            put(&mut link, seeds, seed);
        }
        // What goes wrong at a rate is that processes crash: they do so by hand now, at the same moments.
        if matches!(spec.kind, Kind::Rate { .. }) {
            link.ev = self.with_crashes(link.ev);
        }
        let mut found = self.take(self.open(&link));
        let is_last = found || seeds.is_none() || seed + 1 == SEEDS;
        if is_last && !found && spec.id == "loss" {
            found = self.lose_by_hand(spec);
        }
        let (kind, seed) = if is_last { (kind + 1, 0) } else { (kind, seed + 1) };
        self.step = Step::Fault { kind, seed, less: less || found };
    }

    /// Has the messages that chance has lost be lost by hand. What chance draws stays the same as long as it
    /// may lose any.
    fn lose_by_hand(&mut self, spec: &Spec) -> bool {
        let (mut sent, mut codes) = (BTreeMap::new(), Vec::new());
        self.best.figure.trace(&mut |event| match (event.kind, &event.message) {
            (TraceKind::Sent, Some(message)) => _ = sent.insert(message.id, event.at),
            (TraceKind::Lost, Some(message)) if event.text.ends_with("(by chance)") => {
                codes.extend(sent.get(&message.id).map(|at| format!("d{}@{at}", message.id)));
            }
            _ => {}
        });
        let mut link = self.link();
        put(&mut link, spec, HARDLY);
        codes.extend(Some(link.ev).filter(|ev| !ev.is_empty()));
        link.ev = codes.join(",");
        self.take(self.open(&link))
    }

    fn leave_out(&mut self, from: usize, count: usize, less: bool) {
        let all = self.best.figure.interventions().len();
        if from >= all {
            self.step = match count {
                0 | 1 if !less => Step::Done,
                _ => Step::Leave { from: 0, count: (count / 2).max(1), less: false },
            };
            return;
        }
        let mut figure = self.open(&self.link());
        (from..all.min(from + count)).rev().for_each(|index| figure.remove_intervention(index));
        let found = self.take(figure);
        let from = if found { from } else { from + count };
        self.step = Step::Leave { from, count, less: less || found };
    }

    fn open(&self, link: &Link) -> Box<dyn Figure> {
        self.best.figure.entry().open(link)
    }

    /// Runs it; from now on it is the smallest, if the verdict is violated in it.
    fn take(&mut self, figure: Box<dyn Figure>) -> bool {
        self.tried += 1;
        let Some(run) = ViolatingRun::of(figure, self.verdict) else { return false };
        self.best = run;
        self.shorten();
        true
    }

    /// Has the run end soon after the verdict has fallen, if it falls then too.
    fn shorten(&mut self) {
        let ViolatingRun { figure, since } = &self.best;
        let mut specs = figure.entry().specs.iter();
        let length = specs.find(|spec| spec.id == "len" && spec.kind == Kind::Duration);
        let Some(spec) = length else { return };
        let end = spec.clamp((since.as_us() / TENTH + 1) * TENTH);
        if end >= figure.end().as_us() {
            return;
        }
        let mut link = self.link();
        put(&mut link, spec, end);
        self.tried += 1;
        if let Some(run) = ViolatingRun::of(self.open(&link), self.verdict) {
            self.best = run;
        }
    }

    /// The interventions of `ev`, and all crashes and restarts of the run that are not among them.
    fn with_crashes(&self, ev: String) -> String {
        let known = self.best.figure.interventions();
        let mut codes: Vec<String> = Some(ev).into_iter().filter(|ev| !ev.is_empty()).collect();
        self.best.figure.trace(&mut |event| {
            let sign = match event.kind {
                TraceKind::Crash => 'x',
                TraceKind::Restart => 'r',
                _ => return,
            };
            let Some(process) = &event.process else { return };
            let code = format!("{sign}{process}");
            if !known.iter().any(|known| known.at == event.at && known.code == code) {
                codes.push(format!("{code}@{}", event.at));
            }
        });
        codes.join(",")
    }
}

/// Sets a parameter in a link.
fn put(link: &mut Link, spec: &Spec, value: u64) {
    link.pairs.retain(|(key, _)| key != spec.id);
    link.pairs.push((spec.id.to_owned(), spec.text(value)));
}

/// The kinds of fault that are switched on.
fn faults(figure: &dyn Figure) -> Vec<&'static Spec> {
    let specs = figure.entry().specs.iter().filter(|spec| spec.fault);
    specs
        .filter(|spec| {
            let off = [Some(spec.min), Some(HARDLY).filter(|_| spec.id == "loss")];
            let is_off = |now: String| off.iter().flatten().any(|off| now == spec.text(*off));
            figure.param_value(spec.id).is_some_and(|now| !is_off(now))
        })
        .collect()
}

/// What is violated at the end of a run.
fn violated(figure: &mut dyn Figure) -> Vec<Verdict> {
    while figure.work(image::SLICE) {}
    figure.seek(figure.end());
    let mut verdicts = figure.report().verdicts;
    verdicts.retain(|verdict| verdict.standing == VerdictStatus::Violated);
    verdicts
}
