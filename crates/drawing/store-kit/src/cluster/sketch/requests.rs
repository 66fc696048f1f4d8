//! The words for the clients' requests: a bar in a sequence, and a remark in a sketch.

use super::detail::Detail;
use super::values::Values;
use crate::cluster::record::Circumstance;
use crate::cluster::store::{NEVER_WRITTEN, SHOWN_KEY};
use crate::cluster::{ClientOperation, ClusterReport, text};
use figure::RunTarget;
use figure::sketch::{Fill, Request, RequestResult, duration_text};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome, Value};
use protocols::store::reason::Obstacle;
use scene::Color;

/// The duration from which a product's sketch states a request's wait, which its bar does not show.
const LONG_WAIT: Time = Time::s(1);

/// The wording of one run's requests.
pub struct Wording<'a> {
    pub report: ClusterReport<'a>,
    pub values: Values,
    /// True if a successful request states its duration.
    pub shows_durations: bool,
    pub detail: Detail,
}

/// The words for a request that has ended.
pub struct Ended {
    /// The label of its bar, such as "reads 1: stale".
    label: String,
    /// The remark of its client, such as "got 1: stale".
    pub remark: String,
    pub color: Color,
}

impl Wording<'_> {
    /// Returns the requests that have begun by `end`.
    pub fn requests(&self, end: Time) -> Vec<Request> {
        let begun = self.report.operations().iter().take_while(|it| it.invoked <= end);
        let request = |(index, operation): (usize, &ClientOperation)| {
            let result = operation.ended.filter(|at| *at <= end).map(|at| {
                let Ended { label, color, .. } = self.ended(operation);
                RequestResult { at, text: label, color }
            });
            Request {
                target: RunTarget::Operation(index).into(),
                client: operation.id.client.index(),
                server: self.report.receiver(operation).index(),
                begun: operation.invoked,
                text: self.pending(operation.op),
                result,
            }
        };
        begun.enumerate().map(request).collect()
    }

    fn pending(&self, op: Op) -> String {
        match op {
            Op::Read(SHOWN_KEY) => tr!("request" => "reads").into(),
            Op::Read(key) => tr!("reads {value}", value = text::key(key)),
            Op::Write(_, value) => tr!("writes {value}", value = self.values.word(value)),
        }
    }

    pub fn ended(&self, operation: &ClientOperation) -> Ended {
        let request = self.pending(operation.op);
        let ([label, remark], color) = match (operation.op, operation.outcome) {
            (_, Some(Outcome::Read(value, _))) => self.read(operation, value),
            (Op::Write(_, written), Some(Outcome::Written)) => {
                let value = self.values.word(written);
                let words = match self.duration(operation) {
                    Some(time) => [tr!("writes {value} in {time}"), tr!("wrote {value} in {time}")],
                    None if self.detail.is_product() => {
                        [tr!("{request}: confirmed"), tr!("wrote {value}")]
                    }
                    None => [request, tr!("wrote {value}")],
                };
                (words, self.color(operation, written))
            }
            (_, Some(Outcome::Refused)) => {
                // The rejection of an old token is the purpose of fencing, and no fault.
                let is_fenced = matches!(self.obstacle(operation), Some(Obstacle::Fenced(_)));
                let color = if is_fenced { Color::Muted } else { Color::Red };
                ([self.refusal(operation, &request), tr!("refused").into()], color)
            }
            // A product's server can also end a write with an error, as when it steps down.
            (Op::Write(..), _) if self.detail.is_product() => {
                ([tr!("{request}: not confirmed"), tr!("not confirmed").into()], Color::Red)
            }
            _ => ([tr!("{request}: timed out"), tr!("timed out").into()], Color::Red),
        };
        Ended { label, remark, color }
    }

    /// Returns the recorded obstacle at which a request has failed.
    fn obstacle(&self, operation: &ClientOperation) -> Option<Obstacle> {
        match self.report.record.request(operation, operation.ended?).blamed()?.1.circumstance {
            Circumstance::Obstacle(obstacle, _) => Some(obstacle),
            _ => None,
        }
    }

    /// Returns the label of a refused request. A brief sketch adds the commonest recorded reasons.
    fn refusal(&self, operation: &ClientOperation, request: &str) -> String {
        let obstacle = self.obstacle(operation).filter(|_| self.detail.is_brief_protocol());
        let Some(obstacle) = obstacle else {
            return tr!("{request}: refused");
        };
        match obstacle {
            Obstacle::NoLeader(_) => tr!("{request}: refused, no leader"),
            Obstacle::NoLease => tr!("{request}: refused, no lease"),
            Obstacle::Behind => tr!("{request}: refused, not caught up"),
            Obstacle::Fenced(_) => tr!("{request}: refused, old token"),
            _ => tr!("{request}: refused"),
        }
    }

    /// Returns the label, the remark and the colour of a read that has returned `result`.
    fn read(&self, operation: &ClientOperation, result: Value) -> ([String; 2], Color) {
        let value = match (operation.outcome, operation.op.key()) {
            (Some(Outcome::Read(_, 2..)), _) => {
                let written = operation.siblings.into_iter().filter(|it| *it != NEVER_WRITTEN);
                self.values.siblings(&written.collect::<Vec<_>>())
            }
            (_, SHOWN_KEY) if !self.values.has_other_keys() => self.values.word(result),
            (_, key) if result == NEVER_WRITTEN => {
                tr!("{key} ({value})", key = text::key(key), value = self.values.word(result))
            }
            (_, key) => text::register(key, result),
        };
        if self.values.is_forged(result) {
            ([tr!("reads {value}: forged"), tr!("got {value}: forged")], Color::Red)
        } else if let Some(lost) = self.lost_value(operation) {
            ([tr!("reads {value}: {lost} is lost"), tr!("got {value}: stale")], Color::Red)
        } else if operation.stale.is_some() {
            ([tr!("reads {value}: stale"), tr!("got {value}: stale")], Color::Red)
        } else if operation.inversion.is_some() {
            ([tr!("reads {value}: older"), tr!("got {value}: older")], Color::Red)
        } else if let Some(time) = self.duration(operation) {
            (
                [tr!("reads {value} in {time}"), tr!("got {value} in {time}")],
                self.color(operation, result),
            )
        } else {
            ([tr!("reads {value}"), tr!("got {value}")], self.color(operation, result))
        }
    }

    /// Returns the value that a stale read has missed, if no replica has it any more.
    fn lost_value(&self, read: &ClientOperation) -> Option<String> {
        read.stale.as_ref().filter(|_| self.detail.is_product())?;
        let (_, missed) = self.report.newer_value(read)?;
        let mut losses = self.report.record.lost_writes.iter();
        losses
            .any(|&(at, _, value)| value == missed && Some(at) <= read.ended)
            .then(|| self.values.word(missed))
    }

    fn duration(&self, operation: &ClientOperation) -> Option<String> {
        let is_long = |ended| self.detail.is_product() && ended >= operation.invoked + LONG_WAIT;
        let ended = operation.ended.filter(|at| self.shows_durations || is_long(*at))?;
        Some(duration_text(ended - operation.invoked))
    }

    /// Returns the colour of the words about a value. The other tints are too light for text.
    fn color(&self, operation: &ClientOperation, value: Value) -> Color {
        let ended = operation.ended.unwrap_or(operation.invoked);
        let sibling = self.values.latest(&operation.siblings).filter(|it| *it != NEVER_WRITTEN);
        let value = sibling.unwrap_or(value);
        let circle = self.values.faded(self.values.circle(value), Some(value), ended);
        if circle.fill == Fill::Solid && circle.tint.is_none() { Color::Blue } else { Color::Ink }
    }
}
