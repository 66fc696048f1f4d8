//! Statistics of the leader elections in a run.

use super::record::{EventKind, Record};
use machine::Time;

/// The election statistics of a run up to some time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Elections {
    /// The number of times that a server became a candidate.
    pub stood: u64,
    /// The number of elections won.
    pub won: u64,
    /// The number of terms that had a candidate.
    pub terms: u64,
    /// The number of terms that ended without a leader, because of a split vote or a missing
    /// majority.
    pub fruitless: u64,
    /// The total time from each leader's crash to the next election that was won.
    pub leaderless: Time,
    /// The number of leader crashes that `leaderless` covers.
    pub crashes: u64,
}

impl Elections {
    /// Computes the statistics of a run up to `now`.
    pub fn of(record: &Record, now: Time) -> Self {
        let mut found = Self::default();
        // By term: 1 if somebody stood for it, 2 if somebody won it.
        let mut terms = Vec::new();
        let (mut leader, mut crashed) = (None, None);
        for moment in record.moments.iter().take_while(|moment| moment.at <= now) {
            match moment.what {
                EventKind::Stood(term) => {
                    found.stood += 1;
                    *of_term(&mut terms, term) |= 1;
                }
                EventKind::Led(term) => {
                    found.won += 1;
                    *of_term(&mut terms, term) |= 2;
                    leader = Some(moment.node);
                    if let Some(at) = crashed.take() {
                        found.leaderless += moment.at - at;
                        found.crashes += 1;
                    }
                }
                EventKind::Crashed if leader == Some(moment.node) => {
                    leader = None;
                    crashed = Some(moment.at);
                }
                EventKind::SteppedDown | EventKind::Deposed(..) if leader == Some(moment.node) => {
                    leader = None;
                }
                _ => {}
            }
        }
        found.terms = terms.iter().filter(|term| **term > 0).count() as u64;
        // The last term may yet be won.
        let over = terms.iter().rev().skip(1);
        found.fruitless = over.filter(|term| **term == 1).count() as u64;
        found
    }
}

fn of_term(terms: &mut Vec<u8>, term: u32) -> &mut u8 {
    let index = term as usize;
    while terms.len() <= index {
        terms.push(0);
    }
    &mut terms[index]
}

#[cfg(test)]
mod tests {
    use super::super::record::RecordedEvent;
    use super::*;
    use machine::NodeId;

    /// What happened at so many milliseconds to server `node`.
    fn record(moments: &[(u64, u8, EventKind)]) -> Record {
        let moment = |(at, node, what): &(u64, u8, EventKind)| RecordedEvent {
            at: Time::ms(*at),
            node: NodeId(*node),
            what: what.clone(),
        };
        Record { moments: moments.iter().map(moment).collect(), ..Record::default() }
    }

    #[test]
    fn a_split_vote_is_a_term_without_a_leader() {
        let run = record(&[
            (100, 0, EventKind::Stood(1)),
            (101, 1, EventKind::Stood(1)),
            (300, 2, EventKind::Stood(2)),
            (320, 2, EventKind::Led(2)),
            (900, 4, EventKind::Stood(3)),
        ]);
        let all = Elections::of(&run, Time::s(1));
        assert_eq!((all.stood, all.won, all.terms, all.fruitless), (4, 1, 3, 1));
        let early = Elections::of(&run, Time::ms(200));
        assert_eq!((early.stood, early.fruitless), (2, 0), "term 1 is not over yet");
    }

    #[test]
    fn only_the_crash_of_a_leader_leaves_none() {
        let run = record(&[
            (100, 0, EventKind::Led(1)),
            (200, 1, EventKind::Crashed),
            (300, 0, EventKind::Crashed),
            (550, 2, EventKind::Led(2)),
            (600, 2, EventKind::SteppedDown),
            (700, 2, EventKind::Crashed),
            (800, 1, EventKind::Led(3)),
            (900, 1, EventKind::Crashed),
        ]);
        let all = Elections::of(&run, Time::s(1));
        assert_eq!((all.leaderless, all.crashes), (Time::ms(250), 1), "the last has no end yet");
    }
}
