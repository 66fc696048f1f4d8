//! The lifecycle of a piece of evidence.

use super::Ledger;
use machine::Time;

/// A state in the lifecycle of evidence. The last three states are final, and each is reached from
/// evidence that was still valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// The evidence was issued, but its holder does not rely on it yet.
    Issued,
    /// The holder has validated the evidence, but has not acted on it yet.
    Checked,
    /// The holder acts on the evidence.
    Active,
    /// A warning state: the evidence is still valid, but most of its duration has passed without a
    /// renewal.
    Expiring,
    /// The evidence was renewed. This state has no duration, and the evidence becomes active again.
    Renewed,
    /// The evidence has expired.
    Expired,
    /// The issuer has recalled the evidence, and the holder has returned it.
    Revoked,
    /// A later term has begun.
    Superseded,
}

/// A state with its start time and end time.
pub type StateInterval = (State, Time, Time);

impl Ledger {
    /// Returns the states of the evidence with index `on` up to `now`, in order.
    ///
    /// The evidence counts as expiring once `warning` has passed since its last renewal. A final
    /// state lasts as long as the holder and the issuer disagree about it.
    #[must_use]
    pub fn lifecycle(&self, on: usize, warning: Time, now: Time) -> Vec<StateInterval> {
        let evidence = &self.evidence[on];
        debug_assert!(evidence.granted_at <= now, "the evidence was issued by now");
        let (ended, end) = evidence.ends.unwrap_or((now, State::Expired));
        let warned = (evidence.renewed + warning.min(now)).min(ended);
        let mut intervals = Vec::new();
        let mut add = |state, from, to| {
            if from < to {
                intervals.push((state, from, to));
            }
        };
        let spans = self.reliances.iter().filter(|span| span.evidence == on);
        add(
            State::Issued,
            evidence.granted_at,
            spans.clone().next().map_or(ended, |span| span.from.min(ended)),
        );
        let mut until = ended;
        for span in spans {
            until = span.until.min(now);
            add(State::Checked, span.from, span.used.min(warned).min(until));
            add(State::Active, span.used, warned.min(until));
            add(State::Expiring, span.from.max(warned), ended.min(until));
            add(end, span.from.max(ended), until);
        }
        if end == State::Revoked {
            add(end, until, ended);
        }
        intervals
    }
}
