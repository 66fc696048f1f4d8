//! The boxes of a Raft log in a sketch.
//!
//! A leader begins its term with an empty entry, the *no-op*. A sketch hides the no-ops until one
//! matters: it changes which log is more up to date in an election, it follows a write that its
//! leader has not committed, or it conflicts with another applied entry. From that term on, all
//! no-ops are visible. The run alone decides this, so its logs are the same at every level of detail.

use super::values::Values;
use crate::cluster::store::{EntryContent, LogEntry, LogView};
use crate::cluster::text;
use figure::sketch::{self, Fill, Log, Sketch};
use i18n::tr;
use std::collections::BTreeMap;

/// The largest number of boxes in a log, and the largest number that spell out "term".
const BOXES_MAX: usize = 3;
const SPELLED_BOXES_MAX: usize = 2;

/// Returns the boxes of a log, with the no-ops from the term `first_no_op` on.
pub fn boxes(log: &LogView, first_no_op: Option<u32>, values: &Values) -> Log {
    let draw = |entry: &LogEntry| {
        let word = |text: String| sketch::Value::new(text, Fill::Hollow);
        let value = match entry.content {
            EntryContent::Write(_, value) => values.circle(value),
            EntryContent::Membership(id) => word(tr!("member {node}", node = text::server(id.0))),
            EntryContent::Empty => {
                first_no_op.filter(|term| *term <= entry.term)?;
                word(tr!("no-op").to_owned())
            }
        };
        Some(sketch::LogEntry { value, term: entry.term, is_committed: entry.index <= log.commit })
    };
    let mut entries = Vec::from_iter(log.entries.iter().filter_map(draw));
    let omitted = entries.drain(..entries.len().saturating_sub(BOXES_MAX)).count();
    let is_cut = log.entries.first().is_some_and(|it| it.index > 1);
    Log { has_earlier: omitted > 0 || (is_cut && !entries.is_empty()), entries, ..Log::default() }
}

/// Returns the term of the no-op without which a reader would misjudge a vote between a
/// candidate and a voter with these logs.
pub fn no_op_in_election(candidate: &LogView, voter: &LogView) -> Option<u32> {
    let is_behind = |counts: fn(&&LogEntry) -> bool| {
        let end = |log: &LogView| log.entries.iter().rfind(counts).map(|it| (it.term, it.index));
        end(candidate) < end(voter)
    };
    let is_misleading = is_behind(|_| true) != is_behind(|it| it.content != EntryContent::Empty);
    let no_ops = [candidate, voter].into_iter().filter_map(final_no_op);
    no_ops.max().filter(|_| is_misleading)
}

/// Returns the term of the no-op that ends a leader's log, if an earlier write is not committed yet.
pub fn no_op_after_open_write(leader: &LogView) -> Option<u32> {
    let is_open = |it: &LogEntry| it.index > leader.commit && it.content != EntryContent::Empty;
    final_no_op(leader).filter(|_| leader.entries.iter().any(is_open))
}

/// The first entry that any server has applied at each index.
#[derive(Default)]
pub struct AppliedEntries(BTreeMap<u32, LogEntry>);

impl AppliedEntries {
    /// Records a log's committed entries. Returns the term of the first no-op on either side of a
    /// conflict between those and the entries that were applied earlier.
    pub fn conflicting_no_op(&mut self, log: &LogView) -> Option<u32> {
        let applied = log.entries.iter().filter(|it| it.index <= log.commit);
        let pairs = applied.map(|it| [*self.0.entry(it.index).or_insert(*it), *it]);
        let conflicting = pairs.filter(|[first, own]| first != own).flatten();
        conflicting.filter(|it| it.content == EntryContent::Empty).map(|it| it.term).min()
    }
}

fn final_no_op(log: &LogView) -> Option<u32> {
    log.entries.last().filter(|it| it.content == EntryContent::Empty).map(|it| it.term)
}

/// Abbreviates the terms in all logs of a sketch, if any log is long.
pub fn abbreviate_terms(sketch: &mut Sketch) {
    let mut looks = sketch.actors.iter().flat_map(|actor| &actor.looks);
    if looks.any(|(_, look)| look.log.entries.len() > SPELLED_BOXES_MAX) {
        let looks = sketch.actors.iter_mut().flat_map(|actor| &mut actor.looks);
        looks.for_each(|(_, look)| look.log.has_short_terms = !look.log.is_empty());
    }
}
