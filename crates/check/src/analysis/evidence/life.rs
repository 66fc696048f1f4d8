//! The states that evidence goes through.

use super::Ledger;
use machine::Time;

/// A state of evidence. The last three are ends, each reached from evidence that was still good.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Issued; its holder does not rely on it yet.
    Made,
    /// Its holder has found it good, and has not acted on it yet.
    Checked,
    /// Its holder acts on it.
    Active,
    /// A warning: still good, and not renewed for most of its life.
    Expiring,
    /// Prolonged, which takes no time: it is active again.
    Renewed,
    /// Its time has run out.
    Expired,
    /// Its issuer has recalled it, and its holder has given it back.
    Revoked,
    /// A later term has begun.
    Superseded,
}

/// A state, from when, and until when.
pub type Stretch = (State, Time, Time);

impl Ledger {
    /// The states of evidence number `on` up to `now`, in order; it is expiring `warning` after a renewal. An end
    /// lasts while holder and issuer disagree about it.
    #[must_use]
    pub fn life(&self, on: usize, warning: Time, now: Time) -> Vec<Stretch> {
        let it = &self.evidence[on];
        debug_assert!(it.made <= now, "the ledger is of that moment");
        let (ended, end) = it.ends.unwrap_or((now, State::Expired));
        let warned = (it.renewed + warning.min(now)).min(ended);
        let mut life = Vec::new();
        let mut add = |state, from, to| {
            if from < to {
                life.push((state, from, to));
            }
        };
        let spans = self.relied.iter().filter(|span| span.on == on);
        add(State::Made, it.made, spans.clone().next().map_or(ended, |span| span.from.min(ended)));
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
        life
    }
}
