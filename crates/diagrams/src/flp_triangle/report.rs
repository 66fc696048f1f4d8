//! The verdicts, metrics, task results and timeline marks of a run.

use super::claim::{Assumption, Witness};
use super::params::Params;
use super::run::Run;
use super::text;
use crate::kit::agreement::{DECIDED, EventKind, Record};
use figure::metric::us;
use figure::run::Run as _;
use figure::{Mark, MarkKind, Metric, Verdict, VerdictStatus};
use machine::Time;

/// The data from which verdicts, metrics, task results and marks are computed.
pub struct ReportInput<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run.
    pub run: &'a Run,
    /// The time to report on: the playhead or a later time.
    pub now: Time,
}

impl ReportInput<'_> {
    fn record(&self) -> &Record {
        &self.run.record().record
    }

    fn witness(&self) -> Witness {
        Witness::of(self.params)
    }

    /// The three monitors, in the order of [`super::claim::Claim::run`].
    pub fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = vec![
            self.record().agreement(self.now),
            self.record().validity(self.now, &self.record().proposals),
            self.termination(),
        ];
        let (safe, live) = (self.params.safety, self.params.termination);
        for (verdict, asked) in verdicts.iter_mut().zip([safe, safe, live]) {
            verdict.asked = asked;
            if !asked {
                verdict.why.push_str(" This protocol gives that up on purpose.");
                if verdict.standing == VerdictStatus::Violated {
                    verdict.label.insert_str(0, "given up: ");
                }
            }
        }
        verdicts
    }

    fn termination(&self) -> Verdict {
        let verdict = |label: String, standing, why, since| {
            Verdict::new(DECIDED.0, label, standing, why).since(since)
        };
        if let Some(at) = self.record().last_decision_time(self.now) {
            let why = "Every process that has not crashed has decided.".to_owned();
            return verdict(DECIDED.1.to_owned(), VerdictStatus::Holds, why, Some(at));
        }
        let delivered = self.record().arrivals_until(self.now).len();
        let messages = if delivered == 1 { "message" } else { "messages" };
        let label = format!("undecided after {delivered} {messages}");
        let returned = self.record().returned.filter(|returned| returned.at <= self.now);
        if let Some(returned) = returned.filter(|_| self.goes_on()) {
            let (a, b) = returned.rounds;
            let why = format!(
                "Round {b} begins as round {a} began: every process holds the same value and waits for the same. The protocol has no coin and the adversary does the same again, so this run goes on for ever, though every message arrives."
            );
            return verdict(
                "never decided".to_owned(),
                VerdictStatus::Violated,
                why,
                Some(returned.at),
            );
        }
        let names: Vec<String> =
            self.record().undecided(self.now).iter().map(|node| node.to_string()).collect();
        let why = format!(
            "{} may still decide: a run that is cut here refutes nothing.",
            names.join(", ")
        );
        verdict(label, VerdictStatus::Unknown, why, None)
    }

    /// Whether nothing but the adversary touches the run, now or later.
    fn goes_on(&self) -> bool {
        self.witness().is_adversarys() && self.run.inputs().is_empty()
    }

    /// What was measured.
    pub fn readout(&self) -> Vec<Metric> {
        let (record, ended) = (self.record(), self.record().last_decision_time(self.now));
        let arrived = record.arrivals_until(self.now);
        let open = record.arrivals_until(ended.map_or(self.now, |ended| ended.min(self.now)));
        let slowest = arrived.iter().map(|(_, took)| us(*took)).reduce(f64::max);
        let rounds = record.rounds(ended.unwrap_or(self.now)).map(f64::from);
        let crashes = Metric::count("crashes", "crashes", record.crashes(self.now) as u64);
        vec![
            Metric::count("delivered", "messages delivered", arrived.len() as u64),
            crashes.note(if self.params.crash { "1 assumed" } else { "none assumed" }),
            Metric::new("rounds", "latest round or ballot", rounds),
            Metric::ms("decided", "all decided after", ended.map(us)).decimals(1),
            Metric::ms("slowest", "slowest message", slowest).decimals(1),
            Metric::count("undecided", "delivered while some were undecided", open.len() as u64),
        ]
    }

    /// What was achieved.
    pub fn tasks(&self) -> Vec<(&'static str, bool)> {
        let middle = self.witness() == Witness::Middle;
        let delivered = self.record().arrivals_until(self.now).len();
        let mut tasks = vec![
            (
                "fifty",
                middle && self.record().last_decision_time(self.now).is_none() && delivered >= 50,
            ),
            ("end", middle && self.record().last_decision_time(self.now).is_some()),
        ];
        let ways = Assumption::ALL.into_iter();
        tasks.extend(ways.map(|way| (way.task(), self.is_dropped_alone(way) && self.shows())));
        tasks
    }

    /// Whether one demand is dropped, and no other.
    fn is_dropped_alone(&self, way: Assumption) -> bool {
        Assumption::ALL.into_iter().all(|one| one.holds(self.params) == (one != way))
    }

    /// Whether the monitors show what is claimed of the witness.
    fn shows(&self) -> bool {
        let verdicts = self.verdicts();
        verdicts.iter().zip(self.witness().claim().run).all(|(verdict, holds)| {
            verdict.standing == if holds { VerdictStatus::Holds } else { VerdictStatus::Violated }
        })
    }

    /// What is marked on the timeline.
    pub fn marks(&self) -> Vec<Mark> {
        let record = self.record();
        let mut marks = Vec::new();
        for moment in &record.moments {
            let kind = match moment.what {
                EventKind::Crashed => MarkKind::Crash,
                EventKind::Restarted => MarkKind::Restart,
                _ => continue,
            };
            marks.push(Mark {
                at: moment.at,
                kind,
                label: text::story(self.params, self.run).describe_event(moment.node, &moment.what),
            });
        }
        marks
    }
}
