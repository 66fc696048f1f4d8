//! Guesses the order in which transactions took effect (the *agenda*), as the starting point of a
//! search. A version is *loose* if its position in its key's version order is not known.

use super::graph::DependencyKind::{Wr, Ww};
use super::graph::{Facts, Rule};
use super::level::Timing;
use super::meter::Meter;
use super::schedule::{Reads, Schedule};
use super::tables::Lists;
use machine::Limit;

/// Returns the transactions in a likely order of their commits, which is mostly that of their
/// returns.
///
/// A writer may be hastened, so that it comes as early as its readers allow. For single reads and
/// writes of registers, that order is right if any order is (Gibbons and Korach 1997). Successive
/// rounds hasten the writers that read no loose version, then all writers, and then none.
pub(super) async fn agenda(
    facts: &Facts<'_>,
    round: u32,
    meter: &Meter,
) -> Result<Vec<u32>, Limit> {
    let (table, history_end) = (&facts.table, facts.history.log().len() as u32);
    let mut times = Vec::with_capacity(table.txns.len());
    for txn in 0..table.txns.len() as u32 {
        let mut commit_time = facts.op(txn).ret;
        let mut last_call = facts.op(txn).call;
        let mut steps = 1;
        let is_hastened = match round % 3 {
            0 => table.reads.get(txn).iter().all(|&version| !table.is_loose(version)),
            1 => true,
            _ => false,
        };
        if is_hastened && !table.writes.get(txn).is_empty() {
            // Among the writer and its readers, take the first return or, if it is earlier, the
            // last invocation.
            for &reader in
                table.writes.get(txn).iter().flat_map(|&version| table.readers.get(version))
            {
                commit_time = commit_time.min(facts.op(reader).ret);
                last_call = last_call.max(facts.op(reader).call);
                steps += 1;
            }
            commit_time = commit_time.min(last_call);
        }
        times.push((commit_time.min(history_end), txn));
        meter.spend(steps).await?;
    }
    // Grouping by time is a counting sort.
    Ok(Lists::group(history_end as usize + 1, &times, meter).await?.into_items())
}

/// Returns an order of the transactions in which most reads return the latest version.
pub(super) async fn likely_order(
    facts: &Facts<'_>,
    agenda: Vec<u32>,
    meter: &Meter,
) -> Result<Vec<u32>, Limit> {
    for timing in [Timing::RealTime, Timing::Free] {
        let schedule = Schedule::new(
            &facts.table,
            &facts.graph,
            Rule::only(&[Ww, Wr], timing),
            Reads::BestEffort,
        );
        if let Ok(order) = schedule.run(&agenda, meter).await? {
            return Ok(order);
        }
    }
    Ok(agenda)
}
