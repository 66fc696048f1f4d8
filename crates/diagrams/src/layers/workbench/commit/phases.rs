//! The phases that the processes of two-phase commit pass through, derived from the run's record.

use crate::kit::agreement::{ConsensusRun, EventKind};
use crate::layers::atomic_commit::{COMMIT, COORDINATOR, Message, YES};
use crate::layers::protocol::{Msg, Protocol};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Note;
use scene::{Style, Token};

/// The phase of a running process. A participant has none before it votes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// The coordinator waits for votes.
    Collecting,
    /// A participant has voted yes, and waits for the decision.
    Prepared,
    /// A participant is prepared, the coordinator is down, and no decision is on its way.
    Blocked,
    /// The process has committed.
    Committed,
    /// The process has aborted.
    Aborted,
}

impl Phase {
    /// Returns the id of the phase's legend symbol.
    pub const fn symbol_id(self) -> &'static str {
        match self {
            Self::Collecting => "coordinator",
            Self::Prepared => "prepared",
            Self::Blocked => "blocked",
            Self::Committed => "committed",
            Self::Aborted => "aborted",
        }
    }

    /// Returns the wordings of the phase's label, longest first.
    pub fn labels(self) -> &'static [&'static str] {
        match self {
            Self::Collecting => &["coordinator collects votes", "coordinator"],
            Self::Prepared => &["prepared"],
            Self::Blocked => &["blocked: can neither commit nor abort", "blocked"],
            Self::Committed => &["committed"],
            Self::Aborted => &["aborted"],
        }
    }

    /// Returns the outline of the phase's band.
    pub fn outline(self) -> Style {
        match self {
            Self::Collecting => Style::stroke(Token::Purple, 1.25),
            Self::Prepared => Style::stroke(Token::Blue, 1.25),
            Self::Blocked => Style::stroke(Token::Red, 2.5),
            Self::Committed => Style::stroke(Token::Green, 1.25),
            Self::Aborted => Style::stroke(Token::Orange, 1.25),
        }
    }
}

/// The time that a process spends in one phase.
#[derive(Clone, Copy)]
pub struct Period {
    /// The process.
    pub node: NodeId,
    /// The phase.
    pub phase: Phase,
    /// The time at which the process enters the phase.
    pub start: Time,
    /// The time at which it leaves the phase or crashes, if it ever does.
    pub end: Option<Time>,
}

impl Period {
    /// Returns true if the process is in the phase at this time.
    pub fn contains(&self, time: Time) -> bool {
        self.start <= time && self.end.is_none_or(|end| time < end)
    }
}

/// Returns the periods of the whole computed run, process by process and in time order.
pub fn periods(run: &ConsensusRun<Protocol>) -> Vec<Period> {
    let all = NodeSet::first(run.setup().nodes);
    all.iter().flat_map(|node| periods_of(run, node)).collect()
}

/// Replays the events of `node` and of the coordinator. A prepared participant is first taken to be
/// blocked whenever the coordinator is down. [`unblock`] corrects that if it learns the decision
/// anyway.
fn periods_of(run: &ConsensusRun<Protocol>, node: NodeId) -> Vec<Period> {
    let record = &run.record().record;
    // The phase that the process keeps across a crash. It is never `Blocked`.
    let mut stored = (node == COORDINATOR).then_some(Phase::Collecting);
    let open = |phase, start| Period { node, phase, start, end: None };
    let mut periods: Vec<Period> =
        stored.map(|phase| open(phase, Time::ZERO)).into_iter().collect();
    let mut down = NodeSet::default();
    for event in record.events.iter().filter(|event| [node, COORDINATOR].contains(&event.node)) {
        match event.kind {
            EventKind::Crashed => _ = down.insert(event.node),
            EventKind::Restarted => down.remove(event.node),
            EventKind::Noted(_) if event.node != node => {}
            EventKind::Noted(Note::Adopted(YES)) => stored = Some(Phase::Prepared),
            EventKind::Noted(Note::Decided(value)) => {
                unblock(&mut periods);
                stored = Some(if value == COMMIT { Phase::Committed } else { Phase::Aborted });
            }
            EventKind::Noted(_) => {}
        }
        let phase = match stored {
            _ if down.contains(node) => None,
            Some(Phase::Prepared) if down.contains(COORDINATOR) => Some(Phase::Blocked),
            phase => phase,
        };
        let current = periods.last_mut().filter(|period| period.end.is_none());
        if current.as_ref().map(|period| period.phase) != phase {
            if let Some(period) = current {
                period.end = Some(event.at);
            }
            periods.extend(phase.map(|phase| open(phase, event.at)));
        }
    }
    if may_still_learn(run, node) {
        unblock(&mut periods);
    }
    periods
}

/// Corrects the current period of a participant that seemed blocked, although the decision was on
/// its way.
fn unblock(periods: &mut Vec<Period>) {
    let Some(last) =
        periods.pop_if(|period| period.phase == Phase::Blocked && period.end.is_none())
    else {
        return;
    };
    // The period is merged into the one that it directly follows, if there is one.
    match periods.last_mut().filter(|before| before.end == Some(last.start)) {
        Some(before) => before.end = None,
        None => periods.push(Period { phase: Phase::Prepared, ..last }),
    }
}

/// Returns true if, at the end of the computed run, a decision may still be on its way to `node`.
fn may_still_learn(run: &ConsensusRun<Protocol>, node: NodeId) -> bool {
    let world = run.frontier();
    let has_decided =
        run.record().record.decisions(Time::MAX).any(|(_, decider, _)| decider == COORDINATOR);
    let is_in_flight = world.in_flight_messages().any(|flight| {
        flight.to == node && matches!(flight.msg, Msg::Commit(Message::Commit | Message::Abort))
    });
    // A paused process may have the decision among its queued messages.
    is_in_flight || (has_decided && world.paused(node))
}
