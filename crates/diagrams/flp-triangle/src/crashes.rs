//! Keeps the parameter `crashes` equal to the number of crashes that the other settings schedule.
//!
//! That total is the example's *own* crash, which `victim` selects, plus `extra_crashes`.

use super::claim::Witness;
use super::params::{Params, Victim};
use i18n::tr;
use params::Warning;

/// The largest number of additional crashes.
const EXTRA_MAX: u64 = 2;

/// Returns true if the example crashes a process to show that its protocol tolerates the crash. The
/// adversary's runs of Ben-Or's protocol and of Paxos need no crash, and manual runs have none.
/// Neither has any choice on a page with the four voters.
pub fn has_own_crash(params: &Params) -> bool {
    let witness = Witness::of(params);
    params.crash
        && !params.keeps_adversary
        && !params.voters
        && !witness.is_tied()
        && !witness.is_leaderless()
}

/// Returns the number of scheduled crashes. One process always stays up.
fn count(params: &Params) -> u64 {
    let own = has_own_crash(params) && params.victim != Victim::None;
    (u64::from(own) + params.extra_crashes).min(params.processes - 1)
}

/// Schedules `total` crashes, of which the example's own crash is the first.
fn schedule(params: &mut Params, total: u64) {
    let has_own = has_own_crash(params);
    if has_own && total == 0 {
        params.victim = Victim::None;
    } else if has_own && params.victim == Victim::None {
        params.victim = Victim::WorstCase;
    }
    params.extra_crashes = total.saturating_sub(has_own.into()).min(EXTRA_MAX);
    // "Wait for all" blocks only if the crash comes before the process has sent its input.
    params.silent_crashes = total > 0 && Witness::of(params) == Witness::WaitAll;
}

/// Applies a move of the slider. A change of protocol keeps the total that the reader has chosen.
pub fn follow_change(before: &Params, after: &mut Params) {
    let is_new_protocol = Witness::of(before) != Witness::of(after);
    let keeps_total =
        is_new_protocol && before.extra_crashes > 0 && after.extra_crashes == before.extra_crashes;
    if after.crashes != before.crashes || keeps_total {
        schedule(after, after.crashes);
    }
    after.crashes = count(after);
}

/// Keeps a run without crashes from gaining the own crash of the protocol that a reader has chosen.
pub fn keep_at_zero(before: &Params, after: &mut Params) {
    let is_new_protocol = Witness::of(before) != Witness::of(after);
    let has_same_crashes = (after.victim, after.extra_crashes) == (before.victim, 0);
    if is_new_protocol && before.crashes == 0 && has_same_crashes {
        schedule(after, 0);
        after.crashes = 0;
    }
}

/// Adds the crashes that a link asks for, and then counts them all. Returns a warning if the run
/// cannot have that many.
pub fn normalize(params: &mut Params) -> Option<Warning> {
    let asked = params.crashes;
    if asked > count(params) {
        schedule(params, asked);
    }
    params.crashes = count(params);
    (params.crashes < asked).then(|| {
        let max = params.crashes;
        let message = tr!("With these settings, the number of crashes is at most {max}.");
        Warning::adjustment("crashes", message)
    })
}
