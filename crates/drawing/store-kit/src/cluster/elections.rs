//! Statistics of the leader elections in a run.

use super::record::{EventKind, Record, StoreEvent};
use machine::Time;

/// The flags of a term.
const HAD_CANDIDATE: u8 = 1;
const HAD_LEADER: u8 = 2;

/// The election statistics of a run up to some time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Elections {
    /// The number of times that a server became a candidate.
    pub candidacies: u64,
    /// The number of elections won.
    pub won: u64,
    /// The number of terms that had a candidate.
    pub terms: u64,
    /// The number of terms that ended without a leader, because of a split vote or a missing
    /// majority.
    pub failed_terms: u64,
    /// The total time from each leader's crash to the next election that was won.
    pub leaderless: Time,
    /// The number of leader crashes that `leaderless` covers.
    pub crashes: u64,
}

impl Elections {
    /// Computes the statistics of a run up to `now`.
    pub fn of(record: &Record, now: Time) -> Self {
        let mut statistics = Self::default();
        // The flags of each term, indexed by its number.
        let mut terms = Vec::new();
        let (mut leader, mut leader_crashed_at) = (None, None);
        for event in record.events_until(now) {
            match event.kind {
                EventKind::Noted(StoreEvent::StartedElection(term)) => {
                    statistics.candidacies += 1;
                    *term_flags(&mut terms, term) |= HAD_CANDIDATE;
                }
                EventKind::Noted(StoreEvent::BecameLeader(term)) => {
                    statistics.won += 1;
                    *term_flags(&mut terms, term) |= HAD_LEADER;
                    leader = Some(event.node);
                    if let Some(at) = leader_crashed_at.take() {
                        statistics.leaderless += event.at - at;
                        statistics.crashes += 1;
                    }
                }
                EventKind::Crashed if leader == Some(event.node) => {
                    leader = None;
                    leader_crashed_at = Some(event.at);
                }
                EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..))
                    if leader == Some(event.node) =>
                {
                    leader = None;
                }
                _ => {}
            }
        }
        statistics.terms = terms.iter().filter(|flags| **flags != 0).count() as u64;
        // The last term may yet be won.
        let finished = terms.iter().rev().skip(1);
        statistics.failed_terms = finished.filter(|flags| **flags == HAD_CANDIDATE).count() as u64;
        statistics
    }
}

/// Returns the flags of `term`, extending the list if necessary.
fn term_flags(terms: &mut Vec<u8>, term: u32) -> &mut u8 {
    let index = term as usize;
    terms.resize(terms.len().max(index + 1), 0);
    &mut terms[index]
}

#[cfg(test)]
mod tests {
    use super::super::record::RecordedEvent;
    use super::*;
    use machine::NodeId;

    /// Builds a record from events given as (time in milliseconds, server, kind).
    fn record(events: &[(u64, u8, EventKind)]) -> Record {
        let event = |(at, node, kind): &(u64, u8, EventKind)| RecordedEvent {
            at: Time::ms(*at),
            node: NodeId(*node),
            kind: kind.clone(),
        };
        let mut record = Record::default();
        record.shared.events.extend(events.iter().map(event));
        record
    }

    #[test]
    fn a_split_vote_is_a_term_without_a_leader() {
        let run = record(&[
            (100, 0, EventKind::Noted(StoreEvent::StartedElection(1))),
            (101, 1, EventKind::Noted(StoreEvent::StartedElection(1))),
            (300, 2, EventKind::Noted(StoreEvent::StartedElection(2))),
            (320, 2, EventKind::Noted(StoreEvent::BecameLeader(2))),
            (900, 4, EventKind::Noted(StoreEvent::StartedElection(3))),
        ]);
        let all = Elections::of(&run, Time::s(1));
        assert_eq!((all.candidacies, all.won, all.terms, all.failed_terms), (4, 1, 3, 1));
        let early = Elections::of(&run, Time::ms(200));
        assert_eq!((early.candidacies, early.failed_terms), (2, 0), "term 1 is not over yet");
    }

    #[test]
    fn leaderless_time_counts_only_leader_crashes() {
        let run = record(&[
            (100, 0, EventKind::Noted(StoreEvent::BecameLeader(1))),
            (200, 1, EventKind::Crashed),
            (300, 0, EventKind::Crashed),
            (550, 2, EventKind::Noted(StoreEvent::BecameLeader(2))),
            (600, 2, EventKind::Noted(StoreEvent::SteppedDown)),
            (700, 2, EventKind::Crashed),
            (800, 1, EventKind::Noted(StoreEvent::BecameLeader(3))),
            (900, 1, EventKind::Crashed),
        ]);
        let all = Elections::of(&run, Time::s(1));
        assert_eq!(
            (all.leaderless, all.crashes),
            (Time::ms(250), 1),
            "no election has followed the last crash"
        );
    }
}
