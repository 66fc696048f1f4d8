//! Replays a run, and works out its outcome and its explanation.
//!
//! A *script* is a reader's protocol, and a *run* is a list of the adversary's steps. A *line* is a
//! line number in the script.

use crate::explanation::{self, Explanation};
use crate::link::ScriptLink;
use crate::moves::{Move, moves};
use crate::protocol::Protocol;
use crate::recording::{Moment, Recording};
use crate::script::Meter;
use crate::stall::{Evidence, Stall};
use crate::step::{Origin, Step};
use crate::valency::{self, Delay};
use crate::world::Violation;
use challenge_format::{Challenge, Goal};

/// The way in which a run ends.
pub(crate) enum Outcome {
    /// The run breaks the script, or leads to an error.
    Violated(Violation),
    /// The run has not met a goal. Its last `period` steps repeat, except for their counters.
    Stalled { period: usize, evidence: Evidence, delays: Vec<Delay> },
    /// The run has broken nothing so far.
    Played,
}

/// A run of a script, with its explanation.
pub struct Replay {
    /// The script and the steps.
    pub link: ScriptLink,
    /// The start, and the system after each step.
    pub moments: Vec<Moment>,
    /// The reason why the run is lost, or the state that it has reached.
    pub cause: String,
    /// The line that is responsible, or 0 if the run violates nothing.
    pub line: u32,
    /// If two nodes disagree, the step after which the other value could be decided.
    pub turning_point: Option<usize>,
    pub(crate) outcome: Outcome,
    pub(crate) recording: Recording,
    pub(crate) proof: Option<&'static str>,
    /// The messages and timers that the explanation names.
    pub(crate) decisive: Vec<Origin>,
    pub(crate) moves: Vec<Move>,
}

impl Replay {
    /// Replays the run of a link. Returns `None` unless its steps are legal, and unless it stalls
    /// if the link says so.
    #[must_use]
    pub fn of_link(link: &ScriptLink) -> Option<Self> {
        let steps = link.run.split_terminator('.').map(Step::parse).collect::<Option<Vec<_>>>()?;
        Self::new(&link.challenge, &link.script, &steps, link.stall)
    }

    /// Replays a stalled run. Returns `None` unless it passes [`Stall::check`].
    pub(crate) fn of_stall(challenge: &Challenge, source: &str, stall: &Stall) -> Option<Self> {
        Self::new(challenge, source, &stall.steps, Some(stall.period))
    }

    /// Replays `steps`. Returns `None` unless they are legal and end in a violation.
    pub(crate) fn of(challenge: &Challenge, source: &str, steps: &[Step]) -> Option<Self> {
        Self::new(challenge, source, steps, None).filter(|replay| replay.violation().is_some())
    }

    fn new(
        challenge: &Challenge,
        source: &str,
        steps: &[Step],
        period: Option<usize>,
    ) -> Option<Self> {
        let model = challenge.model();
        let protocol = &mut Protocol::compile(source, model, Meter::default()).ok()?;
        // A stored run replays even if a handler of its script is misnamed.
        if steps.is_empty() {
            protocol.script.check_handlers(model).ok()?;
        }
        let mut recording = Recording::of(protocol, steps)?;
        let outcome = match (recording.run.violation(), period) {
            (Some(Violation::Error(_)), Some(_)) => return None,
            (Some(violation), _) => Outcome::Violated(violation),
            (None, Some(period)) => {
                let stall = Stall { steps: steps.to_vec(), period };
                let evidence = stall.check(protocol, &recording.worlds[0])?;
                let is_asynchronous = model.is_consensus() && model.timing.max_delay_ms.is_none();
                let delays = is_asynchronous.then(|| valency::annotate(protocol, &mut recording));
                Outcome::Stalled { period, evidence, delays: delays.unwrap_or_default() }
            }
            (None, None) => Outcome::Played,
        };
        let Explanation { cause, line, proof, decisive, turning_point } = match &outcome {
            Outcome::Violated(violation) => explanation::violation(protocol, &recording, violation),
            Outcome::Stalled { period, evidence, delays } => {
                explanation::stall(protocol, &recording, *period, evidence, delays)
            }
            Outcome::Played => explanation::played(&recording.run),
        };
        let is_over = matches!(outcome, Outcome::Violated(_));
        Some(Self {
            link: ScriptLink {
                challenge: challenge.clone(),
                script: source.to_owned(),
                run: steps.iter().map(Step::to_string).collect::<Vec<_>>().join("."),
                stall: period.filter(|_| !is_over),
            },
            moments: std::mem::take(&mut recording.moments),
            moves: if is_over { Vec::new() } else { moves(protocol, &recording.run) },
            cause,
            line,
            turning_point,
            outcome,
            recording,
            proof,
            decisive,
        })
    }

    /// Returns the goal that the run violates. An error of the script and a stalled run violate
    /// none.
    #[must_use]
    pub fn goal(&self) -> Option<Goal> {
        self.violation()?.goal(self.link.challenge.model())
    }

    pub(crate) fn violation(&self) -> Option<&Violation> {
        let Outcome::Violated(violation) = &self.outcome else { return None };
        Some(violation)
    }

    /// Returns the first step of the part with which the run ends, and which repeats.
    pub(crate) fn repeats_from(&self) -> Option<usize> {
        match self.outcome {
            Outcome::Violated(Violation::Stuck { cycle: length @ 1.., .. })
            | Outcome::Stalled { period: length @ 1.., .. } => {
                Some(self.recording.end() + 1 - length)
            }
            _ => None,
        }
    }
}
