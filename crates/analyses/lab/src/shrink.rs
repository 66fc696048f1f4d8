//! Shrinks a run to a minimal counterexample: fewer fault types, fewer interventions and a shorter
//! length, with the same verdict still violated.
//!
//! A *fault type* is a parameter that causes faults, such as the message loss. An *intervention* is
//! a single timed action. A link lists its interventions as codes in `ev`: `xA@1.2` crashes node A
//! at 1.2 s, `rA@2` restarts it, and `d7@0.5` drops message 7.
//!
//! The search first disables one fault type at a time. That changes the run, so it also tries other
//! seeds. Each candidate that still violates the verdict is kept, and cut off after its violation.
//!
//! Interventions are then removed by delta debugging. It removes half of them first and then ever
//! smaller groups, until each remaining intervention is necessary (Zeller and Hildebrandt 2002,
//! "Simplifying and isolating failure-inducing input", sec. 3).

use crate::open::{self, LinkError};
use figure::export::LossReason;
use figure::{Clock, TraceKind, Verdict, VerdictStatus};
use figure::{Figure, image};
use i18n::tr;
use machine::{Ratio, Time};
use params::{Kind, Link, Spec, Warning};
use std::collections::BTreeMap;

/// The number of seeds that are tried after a fault type is disabled.
pub const SEEDS: u64 = 40;

/// The ids of the fault types that are probabilities of message loss.
const LOSS_PARAMS: [&str; 3] = ["loss", "base", "drop"];

/// The smallest positive loss probability, in millionths. It counts as no loss.
const NEGLIGIBLE_LOSS: u64 = 1;

/// A shortened run ends at the first multiple of this time after its violation.
const LENGTH_STEP_US: u64 = 100_000;

/// The reason why a run cannot be shrunk.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The link names no known diagram.
    #[error(transparent)]
    NoDiagram(#[from] LinkError),
    /// No verdict is violated.
    #[error("{}", tr!("no verdict is violated in this run"))]
    NoViolation,
    /// The requested verdict is not violated, but others are.
    #[error("{}", tr!(
        "the verdict {id} is not violated in this run; violated verdicts: {violated}",
        id = format!("{:?}", .0),
        violated = .1
    ))]
    NotViolated(String, String),
}

/// A fully computed run in which the verdict is violated.
struct ViolatingRun {
    figure: Figure,
    /// The time of the violation.
    since: Time,
}

impl ViolatingRun {
    /// Computes the run. Returns `None` if it does not violate the verdict.
    fn of(mut figure: Figure, verdict: &str) -> Option<Self> {
        let violation =
            violated_verdicts(&mut figure).into_iter().find(|violation| violation.id == verdict)?;
        let since = violation.since.unwrap_or_else(|| figure.end());
        Some(Self { figure, since })
    }

    fn size(&self) -> Size {
        let faults = enabled_faults(&self.figure).len();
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
    /// Disabling the fault type at `index`. Attempt 0 uses the run's own seed, and attempt n uses
    /// seed n - 1. If a pass over all fault types has `progressed`, another pass follows.
    DisableFault { index: usize, attempt: u64, progressed: bool },
    /// Removing `count` interventions, starting at index `from`. `progressed` is true if removing a
    /// group of this size has already succeeded.
    RemoveInterventions { from: usize, count: usize, progressed: bool },
    /// No reduction is left.
    Done,
}

/// An incremental search for a minimal counterexample.
pub struct Shrinker {
    verdict: &'static str,
    /// The fault types that were enabled at the start of the current pass.
    faults: Vec<&'static Spec>,
    original_size: Size,
    best: ViolatingRun,
    step: Step,
    runs_tried: u32,
}

impl Shrinker {
    /// Starts from a link's run and the id of a violated verdict, by default the first. Also
    /// returns the warnings about the link.
    ///
    /// # Errors
    /// Fails if the link names no known diagram, or if the verdict is not violated.
    pub fn new(link: &str, verdict: Option<&str>) -> Result<(Self, Vec<Warning>), Error> {
        let (mut figure, mut warnings) = open::link(link)?;
        let violated_ids: Vec<_> =
            violated_verdicts(&mut figure).iter().map(|verdict| verdict.id).collect();
        warnings.extend(figure.take_warnings());
        let requested =
            violated_ids.iter().find(|id| verdict.is_none_or(|verdict| verdict == **id));
        let verdict = *requested.ok_or_else(|| match verdict {
            Some(verdict) if !violated_ids.is_empty() => {
                Error::NotViolated(verdict.to_owned(), violated_ids.join(", "))
            }
            _ => Error::NoViolation,
        })?;
        let faults = enabled_faults(&figure);
        let best = ViolatingRun::of(figure, verdict).ok_or(Error::NoViolation)?;
        let original_size = best.size();
        let step = Step::DisableFault { index: 0, attempt: 0, progressed: false };
        let mut shrinker = Self { verdict, faults, original_size, best, step, runs_tried: 1 };
        shrinker.shorten();
        Ok((shrinker, warnings))
    }

    /// Tries the next reduction, which takes a few runs at most. Returns false if none is left.
    pub fn work(&mut self) -> bool {
        match self.step {
            Step::DisableFault { index, attempt, progressed } => {
                self.disable_fault(index, attempt, progressed);
            }
            Step::RemoveInterventions { from, count, progressed } => {
                self.remove_interventions(from, count, progressed);
            }
            Step::Done => return false,
        }
        true
    }

    /// Returns the permalink of the smallest counterexample so far.
    #[must_use]
    pub fn link(&self) -> Link {
        self.best.figure.short_link(false)
    }

    /// Returns the same link with all its settings and interventions, so that they can be edited.
    fn full_link(&self) -> Link {
        self.best.figure.link(false)
    }

    /// Returns the size of the original run and of the smallest counterexample so far.
    #[must_use]
    pub fn sizes(&self) -> [Size; 2] {
        [self.original_size, self.best.size()]
    }

    /// Returns a text that compares the smallest counterexample with the original run.
    #[must_use]
    pub fn summary(&self) -> String {
        let [before, after] = self.sizes();
        let mut sentences = Vec::new();
        if after.faults + before.faults > 0 {
            sentences.push(tr!(
                "Fault types: {after} (was {before}).",
                after = after.faults,
                before = before.faults
            ));
        }
        if after.interventions + before.interventions > 0 {
            let (after, before) = (after.interventions, before.interventions);
            sentences.push(tr!("Interventions: {after} (was {before})."));
        }
        if self.best.figure.entry().clock == Clock::Time {
            let (after, before) = (after.length, before.length);
            sentences.push(tr!("Length: {after} s (was {before} s)."));
        }
        sentences.push(tr!("Runs tried: {runs}.", runs = self.runs_tried));
        sentences.join(" ")
    }

    fn disable_fault(&mut self, index: usize, attempt: u64, progressed: bool) {
        let Some(&spec) = self.faults.get(index) else {
            // This pass over the fault types is complete.
            self.faults = enabled_faults(&self.best.figure);
            let count = self.best.figure.interventions().len().div_ceil(2);
            self.step = match progressed {
                true => Step::DisableFault { index: 0, attempt: 0, progressed: false },
                false => Step::RemoveInterventions { from: 0, count, progressed: false },
            };
            return;
        };
        let seed_spec = self.best.figure.entry().seed();
        let mut link = self.full_link();
        set_param(&mut link, spec, spec.min);
        // The first attempt keeps the run's own seed.
        if let Some((seed_spec, seed)) = seed_spec.zip(attempt.checked_sub(1)) {
            set_param(&mut link, seed_spec, seed);
        }
        // A fault with a rate causes random crashes. Interventions at the same times replace them.
        if matches!(spec.kind, Kind::Rate { .. }) {
            link.ev = self.with_crashes(link.ev);
        }
        let mut accepted = self.try_candidate(self.open(&link));
        let is_last_attempt = accepted || seed_spec.is_none() || attempt + 1 == SEEDS;
        if is_last_attempt && !accepted && LOSS_PARAMS.contains(&spec.id) {
            accepted = self.replace_random_losses(spec);
        }
        let (index, attempt) = if is_last_attempt { (index + 1, 0) } else { (index, attempt + 1) };
        self.step = Step::DisableFault { index, attempt, progressed: progressed || accepted };
    }

    /// Tries to replace each random message loss with an intervention that drops the message. The
    /// loss probability stays positive, so that the simulator draws the same random numbers.
    fn replace_random_losses(&mut self, spec: &Spec) -> bool {
        // A link that loses every message draws no random numbers.
        let certain = spec.text(Ratio::ONE.as_ppm().into());
        if self.best.figure.param_value(spec.id) == Some(certain) {
            return false;
        }
        self.end_at_first_violation();
        // Two transports can lose the same packet, which takes only one intervention.
        let (mut send_times, mut drops) = (BTreeMap::new(), BTreeMap::new());
        self.best.figure.trace(&mut |event| match (event.kind, &event.message) {
            (TraceKind::Sent, Some(message)) => _ = send_times.insert(message.id, event.at),
            (TraceKind::Lost, Some(message)) if event.loss_reason == Some(LossReason::Random) => {
                if let Some((id, at)) = event.drop_id.zip(send_times.get(&message.id)) {
                    drops.entry(id).or_insert(*at);
                }
            }
            _ => {}
        });
        let mut link = self.full_link();
        set_param(&mut link, spec, NEGLIGIBLE_LOSS);
        let drops = drops.iter().map(|(id, at)| format!("d{id}@{at}"));
        let codes: Vec<String> = drops.chain(Some(link.ev).filter(|ev| !ev.is_empty())).collect();
        link.ev = codes.join(",");
        self.try_candidate(self.open(&link))
    }

    /// Shortens the run to the first time that the verdict is violated. A verdict about the present,
    /// such as a detector's accuracy, may have been violated long before its last change. The run
    /// could then have more losses than a link has room for.
    fn end_at_first_violation(&mut self) {
        let Some(spec) = self.length_spec() else { return };
        let figure = &mut self.best.figure;
        let mut times = (spec.min..self.best.since.as_us()).step_by(LENGTH_STEP_US as usize);
        let first = times.find(|&time| {
            figure.seek(Time::us(time));
            figure.report().verdicts.iter().any(|verdict| {
                verdict.id == self.verdict && verdict.status == VerdictStatus::Violated
            })
        });
        figure.seek(figure.end());
        if let Some(end) = first {
            self.try_length(spec, end);
        }
    }

    fn remove_interventions(&mut self, from: usize, count: usize, progressed: bool) {
        let total = self.best.figure.interventions().len();
        if from >= total {
            // This pass is complete. The search ends once no single intervention can be removed.
            self.step = match count {
                0 | 1 if !progressed => Step::Done,
                _ => Step::RemoveInterventions {
                    from: 0,
                    count: (count / 2).max(1),
                    progressed: false,
                },
            };
            return;
        }
        let mut figure = self.open(&self.full_link());
        (from..total.min(from + count)).rev().for_each(|index| figure.remove_intervention(index));
        let accepted = self.try_candidate(figure);
        // After a removal, the next group has moved up to `from`.
        let from = if accepted { from } else { from + count };
        self.step = Step::RemoveInterventions { from, count, progressed: progressed || accepted };
    }

    fn open(&self, link: &Link) -> Figure {
        self.best.figure.entry().open(link)
    }

    /// Computes a candidate run. If it violates the verdict, keeps it as the best and returns true.
    fn try_candidate(&mut self, figure: Figure) -> bool {
        self.runs_tried += 1;
        let Some(run) = ViolatingRun::of(figure, self.verdict) else { return false };
        self.best = run;
        self.shorten();
        true
    }

    /// Ends the run soon after the violation, provided that the shorter run still violates the
    /// verdict.
    fn shorten(&mut self) {
        let Some(spec) = self.length_spec() else { return };
        let steps = self.best.since.as_us() / LENGTH_STEP_US + 1;
        self.try_length(spec, spec.clamp(steps * LENGTH_STEP_US));
    }

    /// Returns the parameter for the length of the run, if the diagram has one.
    fn length_spec(&self) -> Option<&'static Spec> {
        let mut specs = self.best.figure.entry().specs.iter();
        specs.find(|spec| spec.id == "len" && spec.kind == Kind::Duration)
    }

    /// Keeps the run that ends at `end` microseconds, if it is shorter and violates the verdict.
    fn try_length(&mut self, spec: &Spec, end: u64) {
        if end >= self.best.figure.end().as_us() {
            return;
        }
        let mut link = self.full_link();
        set_param(&mut link, spec, end);
        self.runs_tried += 1;
        if let Some(run) = ViolatingRun::of(self.open(&link), self.verdict) {
            self.best = run;
        }
    }

    /// Returns the intervention codes `ev`, extended with the run's random crashes and restarts.
    fn with_crashes(&self, ev: String) -> String {
        let known = self.best.figure.interventions();
        let mut codes: Vec<String> = Some(ev).into_iter().filter(|ev| !ev.is_empty()).collect();
        self.best.figure.trace(&mut |event| {
            let prefix = match event.kind {
                TraceKind::Crash => 'x',
                TraceKind::Restart => 'r',
                _ => return,
            };
            let Some(process) = &event.process else { return };
            let code = format!("{prefix}{process}");
            if !known.iter().any(|known| known.at == event.at && known.code == code) {
                codes.push(format!("{code}@{}", event.at));
            }
        });
        codes.join(",")
    }
}

/// Sets a parameter in a link.
fn set_param(link: &mut Link, spec: &Spec, value: u64) {
    link.pairs.retain(|(key, _)| key != spec.id);
    link.pairs.push((spec.id.to_owned(), spec.text(value)));
}

/// Returns the parameters of the enabled fault types.
fn enabled_faults(figure: &Figure) -> Vec<&'static Spec> {
    let is_enabled = |spec: &&Spec| {
        let Some(value) = figure.param_value(spec.id) else { return false };
        let is_negligible = LOSS_PARAMS.contains(&spec.id) && value == spec.text(NEGLIGIBLE_LOSS);
        value != spec.text(spec.min) && !is_negligible
    };
    figure.entry().specs.iter().filter(|spec| spec.fault).filter(is_enabled).collect()
}

/// Computes the run, and returns the verdicts that are violated at its end.
fn violated_verdicts(figure: &mut Figure) -> Vec<Verdict> {
    while figure.work(image::SLICE) {}
    figure.seek(figure.end());
    let mut verdicts = figure.report().verdicts;
    verdicts.retain(|verdict| verdict.status == VerdictStatus::Violated);
    verdicts
}
