//! The phases that the processes of two-phase commit pass through, derived from the run's record.

use super::atomic_commit::{COMMIT, COORDINATOR, Message, STARTED, YES};
use crate::protocol::{Msg, Protocol};
use diagram_kit::agreement::{ConsensusRun, EventKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Note;
use scene::{Color, Style};

/// The phase of a running process. A participant has none before it votes, and the coordinator has
/// none before the transaction starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// The coordinator waits for votes.
    Collecting,
    /// A participant has voted yes, and waits for the decision.
    Prepared,
    /// A participant is prepared, cannot reach the coordinator, and no decision is on its way.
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

    /// Returns the message keys of the phase's label, longest first.
    pub fn labels(self) -> &'static [&'static str] {
        match self {
            Self::Collecting => {
                &[tr!(const "coordinator collects votes"), tr!(const "coordinator")]
            }
            Self::Prepared => &[tr!(const "prepared")],
            Self::Blocked => {
                &[tr!(const "blocked: can neither commit nor abort"), tr!(const "blocked")]
            }
            Self::Committed => &[tr!(const "committed")],
            Self::Aborted => &[tr!(const "aborted")],
        }
    }

    /// Returns the outline of the phase's band.
    pub fn outline(self) -> Style {
        match self {
            Self::Collecting => Style::stroke(Color::Purple, 1.25),
            Self::Prepared => Style::stroke(Color::Blue, 1.25),
            Self::Blocked => Style::stroke(Color::Red, 2.5),
            Self::Committed => Style::stroke(Color::Green, 1.25),
            Self::Aborted => Style::stroke(Color::Gray, 1.25),
        }
    }
}

/// The reason why a participant cannot reach the coordinator. An earlier variant takes precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    /// The coordinator is down.
    Crash,
    /// The coordinator is paused.
    Pause,
    /// The link between the two is cut, in one direction or in both.
    Partition,
}

/// The time that a process spends in one phase.
#[derive(Clone, Copy)]
pub struct Period {
    /// The process.
    pub node: NodeId,
    /// The phase.
    pub phase: Phase,
    /// The cause of the phase [`Phase::Blocked`]. A new cause starts a new period.
    pub obstacle: Option<Obstacle>,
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

/// Replays the events that concern `node`. A prepared participant is first taken to be blocked
/// whenever it cannot reach the coordinator. [`unblock`] corrects that if it learns the decision
/// anyway.
fn periods_of(run: &ConsensusRun<Protocol>, node: NodeId) -> Vec<Period> {
    // The phase that the process keeps across a crash. It is never `Blocked`.
    let is_manual = matches!(&run.setup().machine, Protocol::Commit(it) if it.is_manual);
    let mut stored = (node == COORDINATOR && !is_manual).then_some(Phase::Collecting);
    let open = |(phase, obstacle), start| Period { node, phase, obstacle, start, end: None };
    let mut periods: Vec<Period> =
        stored.map(|phase| open((phase, None), Time::ZERO)).into_iter().collect();
    let (mut down, mut is_paused, mut is_cut) = (NodeSet::default(), false, false);
    let record = &run.record().record;
    let mut cuts = record.blocked_links.iter().map(|(_, links)| {
        links.is_blocked(node, COORDINATOR) || links.is_blocked(COORDINATOR, node)
    });
    for event in &record.events {
        let (at, is_coordinator) = (event.at, event.node == COORDINATOR);
        match event.kind {
            EventKind::ConnectivityChanged => is_cut = cuts.next() == Some(true),
            EventKind::Paused => is_paused |= is_coordinator,
            EventKind::Resumed => is_paused &= !is_coordinator,
            EventKind::Crashed => _ = down.insert(event.node),
            EventKind::Restarted(_) => {
                down.remove(event.node);
                is_paused &= !is_coordinator;
            }
            EventKind::Noted(_) if event.node != node => {}
            EventKind::Noted(STARTED) => stored = Some(Phase::Collecting),
            EventKind::Noted(Note::Adopted(YES)) => stored = Some(Phase::Prepared),
            EventKind::Noted(Note::Decided(value)) => {
                unblock(&mut periods);
                stored = Some(if value == COMMIT { Phase::Committed } else { Phase::Aborted });
            }
            EventKind::Noted(_) | EventKind::Held(_) | EventKind::Released(_) => {}
        }
        let obstacle = down
            .contains(COORDINATOR)
            .then_some(Obstacle::Crash)
            .or(is_paused.then_some(Obstacle::Pause))
            .or(is_cut.then_some(Obstacle::Partition));
        let state = match stored {
            _ if down.contains(node) => None,
            Some(Phase::Prepared) if obstacle.is_some() => Some((Phase::Blocked, obstacle)),
            phase => phase.map(|phase| (phase, None)),
        };
        let current = periods.last_mut().filter(|period| period.end.is_none());
        if current.as_ref().map(|period| (period.phase, period.obstacle)) != state {
            if let Some(period) = current {
                period.end = Some(at);
            }
            periods.extend(state.map(|state| open(state, at)));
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
    while let Some(last) =
        periods.pop_if(|period| period.phase == Phase::Blocked && period.end.is_none())
    {
        // The period is merged into the one that it directly follows, if there is one.
        match periods.last_mut().filter(|before| before.end == Some(last.start)) {
            Some(before) => before.end = None,
            None => periods.push(Period { phase: Phase::Prepared, obstacle: None, ..last }),
        }
    }
}

/// Returns true if, at the end of the computed run, a decision may still be on its way to `node`.
fn may_still_learn(run: &ConsensusRun<Protocol>, node: NodeId) -> bool {
    let world = run.frontier();
    let has_decided =
        run.record().record.decisions(Time::MAX).any(|(_, decider, _)| decider == COORDINATOR);
    let is_in_flight = world.in_flight_messages().any(|flight| {
        let is_decision = matches!(flight.msg, Msg::Commit(Message::Commit | Message::Abort));
        let is_lost = flight.loss.is_some() || world.blocked_links().is_blocked(flight.from, node);
        flight.to == node && is_decision && !is_lost
    });
    // A paused process may have the decision among its queued messages.
    is_in_flight || (has_decided && world.paused(node))
}
