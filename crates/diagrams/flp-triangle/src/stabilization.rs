//! The states of the assumption that delays are bounded after the global stabilization time (GST).
//! The run's own messages are checked against the bound.

use super::params::Params;
use super::run::Run;
use diagram_kit::state_diagram::{Lifecycle, LifecycleState};
use figure::Metric;
use i18n::tr;
use machine::Time;
use scene::Color::{Green, Red, Yellow};
use scene::number::duration;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Unstable,
    /// Every message that was sent since GST, and whose outcome is known, has met the bound.
    Stable,
    Violated,
    /// A message that was sent after the last violation has met the bound.
    Recovering,
}

/// The history of the bound on delays.
pub struct Stabilization {
    bound: Time,
    entries: Vec<(Time, Stage)>,
    /// The numbers of late or lost messages among those sent before GST, and among the others.
    missed: [u64; 2],
}

impl Stabilization {
    /// Returns the history up to `now`, if the link asks for it and the network has a GST.
    pub fn of(params: &Params, run: &Run, now: Time) -> Option<Self> {
        let log = params.shows_stabilization.then_some(&run.record().record.messages)?;
        let (gst, bound) = (run.setup().network.unstable.as_ref()?.until, params.latency);
        let mut entries = vec![(Time::ZERO, Stage::Unstable)];
        entries.extend((now >= gst).then_some((gst, Stage::Stable)));
        let (mut missed, mut violation) = ([0; 2], None);
        // A loss to a crash or to an intervention is no failure of the bound.
        let is_checked = |loss| matches!(loss, None | Some(sim::LossReason::Random));
        for message in log.ended_during(Time::ZERO, now).filter(|it| is_checked(it.loss)) {
            let (sent, ended, is_lost) = (message.sent, message.due, message.loss.is_some());
            if is_lost || ended - sent > bound {
                missed[usize::from(sent >= gst)] += 1;
                if sent >= gst && violation.replace(ended).is_none() {
                    entries.push((ended, Stage::Violated));
                }
            } else if violation.take_if(|at| sent >= *at).is_some() {
                entries.push((ended, Stage::Recovering));
            }
        }
        Some(Self { bound, entries, missed })
    }

    /// Counts the messages that have missed the bound.
    pub fn metrics(&self) -> [Metric; 2] {
        [
            Metric::count(
                "missed-before",
                tr!("late or lost before stabilization"),
                self.missed[0],
            ),
            Metric::count("missed-after", tr!("late or lost after stabilization"), self.missed[1]),
        ]
    }

    /// Returns the state diagram.
    pub fn diagram(&self) -> Lifecycle {
        let state = |stage, cells, color, name, meaning| {
            let entries = self.entries.iter().filter(|it| it.1 == stage).map(|it| it.0).collect();
            let is_current = self.entries.last().is_some_and(|it| it.1 == stage);
            LifecycleState { name, meaning, color, cells, entries, is_current }
        };
        let before =
            tr!("{count} message late or lost" | "{count} messages late or lost" % self.missed[0]);
        // The network delays no message beyond the bound after GST.
        let after = tr!("{count} message lost" | "{count} messages lost" % self.missed[1]);
        let (bound, again) = (duration(self.bound.as_us()), tr!("on time again").to_owned());
        Lifecycle {
            subject: tr!("The network's state, which no process can observe").to_owned(),
            states: vec![
                state(Stage::Unstable, [0, 3], Yellow, tr!("state" => "Unstable"), before),
                state(
                    Stage::Stable,
                    [1, 4],
                    Green,
                    tr!("state" => "Stable"),
                    tr!("delays of at most {bound}"),
                ),
                state(Stage::Violated, [2, 2], Red, tr!("state" => "Bound violated"), after),
                state(Stage::Recovering, [5, 5], Green, tr!("state" => "Recovering"), again),
            ],
            arrows: vec![
                (0, 1, tr!("network" => "settles")),
                (1, 2, tr!("loss")),
                (2, 5, tr!("arrival")),
                (5, 2, tr!("loss")),
            ],
        }
    }
}
