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
    /// Returns the states of the evidence with index `index` up to `now`, in order.
    ///
    /// The evidence counts as expiring once `warning` has passed since its last renewal. A final
    /// state lasts as long as the holder and the issuer disagree about it.
    #[must_use]
    pub fn lifecycle(&self, index: usize, warning: Time, now: Time) -> Vec<StateInterval> {
        let evidence = &self.evidence[index];
        debug_assert!(evidence.granted_at <= now, "the evidence was issued by now");
        // Evidence that is still valid counts as ending now, so its final interval is empty.
        let (ended, final_state) = evidence.ends.unwrap_or((now, State::Expired));
        // `min(now)` keeps a huge `warning` from overflowing the sum.
        let expiring_from = (evidence.renewed + warning.min(now)).min(ended);
        let mut intervals = Vec::new();
        let mut add = |state, from, to| {
            if from < to {
                intervals.push((state, from, to));
            }
        };
        let reliances = self.reliances.iter().filter(|reliance| reliance.evidence == index);
        add(
            State::Issued,
            evidence.granted_at,
            reliances.clone().next().map_or(ended, |reliance| reliance.from.min(ended)),
        );
        let mut until = ended;
        for reliance in reliances {
            until = reliance.until.min(now);
            add(State::Checked, reliance.from, reliance.used.min(expiring_from).min(until));
            add(State::Active, reliance.used, expiring_from.min(until));
            add(State::Expiring, reliance.from.max(expiring_from), ended.min(until));
            add(final_state, reliance.from.max(ended), until);
        }
        if final_state == State::Revoked {
            // The holder has stopped relying on the evidence, but the issuer has yet to learn that.
            add(final_state, until, ended);
        }
        intervals
    }
}
