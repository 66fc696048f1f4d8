//! Finds the late write of a replaced Raft leader. It never takes effect, so the ledger lacks it.

use consistency::analysis::evidence::{Evidence, Ledger};
use machine::Time;
use protocols::store::client::Value;
use store_kit::cluster::{ClusterReport, Purpose};

/// A write that a replaced leader has sent to its successor, which rejects the old term.
#[derive(Clone, Copy)]
pub struct LateAppend {
    /// The sender's term.
    pub term: Evidence,
    pub value: Value,
    /// The time at which the write is sent.
    pub sent: Time,
    /// The time at which the successor rejects the write.
    pub at: Time,
}

impl LateAppend {
    /// Returns the last such write of a script, up to the time of `report`. A write that an earlier
    /// message has brought to any server does not count, because it may still be committed.
    pub fn of(report: &ClusterReport<'_>, ledger: &Ledger) -> Option<Self> {
        let messages = report.record.messages.sent_during(Time::ZERO, report.now);
        messages.iter().rev().find_map(|message| {
            let Purpose::Copy(value) = message.purpose else { return None };
            let at = message.arrival().filter(|at| *at <= report.now)?;
            let mut terms = ledger.evidence.iter().filter(|it| it.granted_at <= message.sent);
            let latest = terms.next_back().filter(|it| it.holder == message.to)?;
            let term = *terms.rfind(|it| it.holder == message.from && it.epoch < latest.epoch)?;
            let first = messages.iter().find(|it| it.purpose == message.purpose)?;
            (first.sent == message.sent).then_some(Self { term, value, sent: first.sent, at })
        })
    }
}
