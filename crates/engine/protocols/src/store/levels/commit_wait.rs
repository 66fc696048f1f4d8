//! Commit wait, as in Spanner (Corbett et al., OSDI 2012, section 4.1.2).
//!
//! The leader gives each new log entry the latest time that its clock allows as a timestamp. No
//! client learns of the entry, from an acknowledgement or from a read, until that time has certainly
//! passed. The wait overlaps with replication, and its length depends only on the clock
//! uncertainty, so a timer measures it.

use super::{Levels, LevelsEffects, State, Timer};
use crate::store::client::{OpId, Outcome};
use crate::store::raft::Index;
use crate::store::txn::{Clocks, Timestamp};
use machine::{ClockReading, NodeId, Time};

/// A log entry whose timestamp may still be in the future.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Wait {
    index: Index,
    /// The entry's write. A new leader's first entry has none, and stands for all inherited writes.
    write: Option<OpId>,
    /// The recipient and the operation of each acknowledgement that is held back.
    held: Vec<(NodeId, OpId)>,
}

impl State {
    /// Returns the last log position before the entries that are in their commit wait.
    pub(super) fn revealed_position(&self) -> Index {
        self.commit_waits.iter().map(|wait| wait.index - 1).min().unwrap_or(Index::MAX)
    }

    /// Holds back the acknowledgement of a write that is in its commit wait, and returns true if so.
    pub(super) fn hold_acknowledgement(&mut self, reply_to: NodeId, id: OpId) -> bool {
        let covers = |wait: &&mut Wait| wait.write.is_none_or(|write| write == id);
        let wait = self.commit_waits.iter_mut().rfind(covers);
        wait.map(|wait| wait.held.push((reply_to, id))).is_some()
    }
}

impl Levels {
    /// Returns the length of the commit wait, if the store has one.
    pub(super) fn commit_wait(&self) -> Option<Time> {
        let (clocks, uncertainty) =
            (Clocks::TrueTime { commit_wait: true }, self.clock_uncertainty?);
        // Every reading gives the same result, unless its earliest time would be before zero.
        let clock = ClockReading { time: uncertainty, uncertainty };
        Some(clocks.commit_wait(Timestamp::at(clocks.time(clock)), clock))
    }

    /// Starts the commit wait of the entry that a leader has just appended.
    pub(super) fn start_commit_wait(
        &self,
        state: &mut State,
        write: Option<OpId>,
        out: &mut LevelsEffects,
    ) {
        let Some(length) = self.commit_wait() else { return };
        let index = state.raft.last_index();
        state.commit_waits.push(Wait { index, write, held: Vec::new() });
        out.set_timer(Timer::CommitWait(index), length..=length);
    }

    /// Ends the commit wait of an entry, and sends the acknowledgements that it has held back.
    pub(super) fn end_commit_wait(&self, state: &mut State, index: Index, out: &mut LevelsEffects) {
        let ended = state.commit_waits.extract_if(.., |wait| wait.index == index);
        let held: Vec<_> = ended.flat_map(|wait| wait.held).collect();
        for recipient in held {
            self.reply(state, recipient, (Outcome::Written, index), out);
        }
    }
}
