//! Divides a run into periods by each replica's mode and actual connectivity, and counts the
//! responses that clients got in each mode.
//!
//! `Mode::Target` is normal mode, and `Mode::Minority` is degraded mode. A replica is *cut off*
//! while it runs but cannot reach a majority. The *floor* is the state in which no side has a
//! majority and the replicas have degraded.

use super::params::Params;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Outcome;
use protocols::store::modes::Mode;
use store_kit::cluster::ClusterReport;

/// A period in which a replica's mode and its ability to reach a majority stay the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ModePeriod {
    /// The replica.
    pub server: NodeId,
    /// The start of the period.
    pub start: Time,
    /// The end of the period.
    pub end: Time,
    /// The replica's mode.
    pub mode: Mode,
    /// True if the replica could actually reach a majority, or `None` if it was down.
    pub majority: Option<bool>,
    /// True if the replica was in degraded mode while no replica at all could reach a majority.
    pub floor: bool,
}

/// The ids of the displayed modes: those of [`Mode`], and the floor.
pub const MODE_IDS: [&str; 4] = ["target", "minority", "recovery", "floor"];
/// The index of normal mode in [`MODE_IDS`].
pub const NORMAL: usize = Mode::Target as usize;
/// The index of degraded mode.
pub const DEGRADED: usize = Mode::Minority as usize;
/// The index of recovery mode.
pub const RECOVERY: usize = Mode::Recovery as usize;
/// The index of the floor: degraded mode while no side has a majority. Only an operator can
/// distinguish it from ordinary degraded mode.
pub const FLOOR: usize = 3;

/// Returns the title of a mode, given its index in [`MODE_IDS`].
pub fn title(mode: usize) -> &'static str {
    match mode {
        NORMAL => tr!("mode" => "Normal"),
        DEGRADED => tr!("mode" => "Degraded"),
        RECOVERY => tr!("mode" => "Recovery"),
        _ => tr!("mode" => "Degraded (floor)"),
    }
}

/// Returns the name of a mode within a sentence, given its index in [`MODE_IDS`].
pub fn mode_name(mode: usize) -> &'static str {
    match mode {
        NORMAL => tr!("normal mode"),
        DEGRADED => tr!("degraded mode"),
        RECOVERY => tr!("recovery mode"),
        _ => tr!("degraded (floor) mode"),
    }
}

impl ModePeriod {
    /// Returns the empty period with which a replica starts.
    pub fn initial(server: u8) -> Self {
        let (server, start, end) = (NodeId(server), Time::ZERO, Time::ZERO);
        Self { server, start, end, mode: Mode::Target, majority: Some(true), floor: false }
    }

    /// Returns the displayed mode, as an index into [`MODE_IDS`].
    pub fn displayed_mode(&self) -> usize {
        if self.floor { FLOOR } else { self.mode as usize }
    }

    /// Returns the duration of the period.
    pub fn length(&self) -> Time {
        self.end - self.start
    }

    /// Returns true if the replica was running.
    pub fn is_up(&self) -> bool {
        self.majority.is_some()
    }

    /// Returns true if the replica was running, but could not reach a majority.
    pub fn is_cut_off(&self) -> bool {
        self.majority == Some(false)
    }

    /// Returns true if the replica was cut off, but in normal or recovery mode.
    pub fn is_unaware(&self) -> bool {
        self.is_cut_off() && self.mode != Mode::Minority
    }

    /// Returns true if the replica was cut off, but in normal mode.
    pub fn is_cut_off_in_normal_mode(&self) -> bool {
        self.is_cut_off() && self.mode == Mode::Target
    }

    /// Returns true if the replica stays in the degraded mode of `previous`, although its fault has ended.
    pub fn outlasts(&self, previous: &Self) -> bool {
        [self.mode, previous.mode] == [Mode::Minority; 2]
            && previous.end == self.start
            && previous.is_cut_off()
            && self.is_wrong()
    }

    /// Returns true if the mode disagrees with the replica's actual connectivity.
    pub fn is_wrong(&self) -> bool {
        let assumes_majority = self.mode != Mode::Minority;
        self.majority.is_some_and(|has_majority| has_majority != assumes_majority)
    }
}

/// The whole system's state in relation to the floor. No replica can observe this state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Floor {
    /// One side has a majority.
    Above,
    /// No side has a majority, but a running replica is not in degraded mode yet.
    Unnoticed,
    /// No side has a majority, and every running replica is in degraded mode.
    Reached,
}

impl Floor {
    /// Returns the state at the end of `periods`.
    pub fn of(periods: &[ModePeriod]) -> Self {
        if periods.is_empty() || latest(periods).any(|period| period.majority == Some(true)) {
            Self::Above
        } else if latest(periods).any(ModePeriod::is_wrong) {
            Self::Unnoticed
        } else {
            Self::Reached
        }
    }
}

/// Returns the last period of each replica.
pub fn latest(periods: &[ModePeriod]) -> impl Iterator<Item = &ModePeriod> {
    periods.chunk_by(|a, b| a.server == b.server).filter_map(<[_]>::last)
}

/// Returns the last time span in which one replica was cut off and unaware, until it detected that
/// in normal mode. The span starts with the fault, even if the replica was still recovering then.
pub fn last_detection_period<'a>(
    periods: impl Iterator<Item = &'a ModePeriod>,
) -> Option<ModePeriod> {
    // The span up to the previous period, if the replica was unaware during that period.
    let mut span: Option<ModePeriod> = None;
    let mut found = None;
    for period in periods.copied() {
        if period.is_cut_off() && period.mode == Mode::Minority {
            found = span.filter(ModePeriod::is_cut_off_in_normal_mode).or(found);
        }
        let start = span.map_or(period.start, |it| it.start);
        span = period.is_unaware().then_some(ModePeriod { start, ..period });
    }
    found
}

/// Returns the late detection that the result names. The main picture follows the same replica.
pub fn main_detection(report: &ClusterReport<'_>, periods: &[ModePeriod]) -> Option<ModePeriod> {
    let by_replica = periods.chunk_by(|a, b| a.server == b.server);
    let delays = by_replica.filter_map(|periods| last_detection_period(periods.iter()));
    delays.min_by_key(|period| (!is_in_minority(report, period), period.server))
}

/// Returns the periods that a replica began by entering degraded mode although it could reach a
/// majority. Every other period in the wrong mode is a late reaction to a real change.
pub fn needless_degradations(periods: &[ModePeriod]) -> impl Iterator<Item = &ModePeriod> {
    let is_needless = |index: &usize| {
        let (before, period) = (periods[index - 1], periods[*index]);
        let was_right = before.majority == Some(true) && before.mode != Mode::Minority;
        // A timeout that expires just after a partition has healed is a late reaction to it. In
        // that case, `earlier` is the unnoticed partition, and `before` is the shorter time since
        // the heal.
        let is_late = periods[..index - 1].last().is_some_and(|earlier| {
            earlier.server == period.server
                && earlier.is_unaware()
                && earlier.length() > before.length()
        });
        let is_mistaken = period.mode == Mode::Minority && period.is_wrong();
        before.server == period.server && was_right && is_mistaken && !is_late
    };
    (1..periods.len()).filter(is_needless).map(|index| &periods[index])
}

/// Returns the longest period in which a replica was cut off but not in degraded mode.
pub fn longest_unaware(periods: &[ModePeriod]) -> Option<&ModePeriod> {
    let unaware = periods.iter().filter(|period| period.is_unaware());
    // `max_by_key` returns the last maximum, so the reversal makes the first one win a tie.
    unaware.rev().max_by_key(|period| period.length())
}

/// Returns all periods so far, ordered by replica and then by time.
pub fn of_replicas(report: &ClusterReport<'_>) -> Vec<ModePeriod> {
    let mut periods = Vec::new();
    for server in (0..report.servers() as u8).map(NodeId) {
        let changes: Vec<(Time, Mode)> = report
            .mode_changes()
            .filter_map(|(at, node, mode, _)| (node == server).then_some((at, mode)))
            .collect();
        let mut boundaries: Vec<Time> =
            report.reachability_changes().chain(changes.iter().map(|&(at, _)| at)).collect();
        boundaries.extend([Time::ZERO, report.now]);
        machine::sort(&mut boundaries);
        boundaries.dedup();
        for pair in boundaries.windows(2) {
            let mode = changes
                .iter()
                .rfind(|(at, _)| *at <= pair[0])
                .map_or(Mode::Target, |&(_, mode)| mode);
            let period = ModePeriod { end: pair[1], ..starting_at(report, server, pair[0], mode) };
            match periods.last_mut() {
                Some(last) if has_same_state(last, &period) => last.end = period.end,
                _ => periods.push(period),
            }
        }
    }
    periods
}

/// Returns the periods up to `until` in which a replica's connectivity stays the same. They ignore
/// its mode.
pub fn connectivity(report: &ClusterReport<'_>, server: NodeId, until: Time) -> Vec<ModePeriod> {
    let changes = report.reachability_changes().take_while(|at| *at < until);
    let mut periods: Vec<ModePeriod> = Vec::new();
    for start in [Time::ZERO].into_iter().chain(changes) {
        let period = ModePeriod { end: until, ..starting_at(report, server, start, Mode::Target) };
        match periods.last_mut() {
            Some(last) if last.majority == period.majority => continue,
            Some(last) => last.end = start,
            None => {}
        }
        periods.push(period);
    }
    periods
}

/// Returns the empty period that a replica in `mode` begins at the time `start`.
fn starting_at(report: &ClusterReport<'_>, server: NodeId, start: Time, mode: Mode) -> ModePeriod {
    let reachable = report.reachable_servers(server, start).len();
    let is_up = reachable > 0;
    let majority = is_up.then_some(2 * reachable > report.servers());
    let lacks_majority =
        |other| 2 * report.reachable_servers(NodeId(other), start).len() <= report.servers();
    let floor = mode == Mode::Minority && (0..report.servers() as u8).all(lacks_majority);
    ModePeriod { server, start, end: start, mode, majority, floor }
}

/// Returns a replica's mode at the time `at`.
pub fn mode_at(report: &ClusterReport<'_>, server: NodeId, at: Time) -> Mode {
    let earlier = report.mode_changes().take_while(|&(time, ..)| time <= at);
    let latest = earlier.filter(|&(_, node, ..)| node == server).last();
    latest.map_or(Mode::Target, |(_, _, mode, _)| mode)
}

/// Returns each replica's state as an empty period. Unlike [`latest`], it includes a change that
/// happens exactly at the time of the report.
pub fn current(report: &ClusterReport<'_>) -> Vec<ModePeriod> {
    let state = |server| match report.now {
        Time::ZERO => ModePeriod::initial(server),
        now => starting_at(report, NodeId(server), now, mode_at(report, NodeId(server), now)),
    };
    (0..report.servers() as u8).map(state).collect()
}

/// Returns the running replicas whose `current` state has this mode.
pub fn members(current: &[ModePeriod], mode: usize) -> NodeSet {
    current.iter().filter(|it| it.is_up() && it.mode as usize == mode).map(|it| it.server).collect()
}

/// Returns true if a partition alone cut the replica off when the period began. Otherwise, a
/// replica that is cut off has lost its majority to crashes.
pub fn is_in_minority(report: &ClusterReport<'_>, period: &ModePeriod) -> bool {
    period.is_cut_off() && 2 * report.side_of(period.server, period.start).len() <= report.servers()
}

/// A period in which the circuit breaker of a calling service stays in one state.
pub struct BreakerPeriod {
    /// The replica at the end of the chain of services.
    pub server: NodeId,
    /// The service's index in that chain, where 0 is next to the replica.
    pub service: u8,
    /// The start of the period.
    pub start: Time,
    /// The end of the period.
    pub end: Time,
    /// The breaker's state. The three modes stand for closed, open and half-open.
    pub mode: Mode,
}

/// Returns the periods of all circuit breakers so far, given the number of services per replica.
pub fn of_breakers(report: &ClusterReport<'_>, services: u8) -> Vec<BreakerPeriod> {
    let mut periods = Vec::new();
    for server in (0..report.servers() as u8).map(NodeId) {
        for service in 0..services {
            let (mut start, mut mode) = (Time::ZERO, Mode::Target);
            for (at, node, index, next_mode) in report.service_mode_changes() {
                if (node, index) == (server, service) {
                    periods.push(BreakerPeriod { server, service, start, end: at, mode });
                    (start, mode) = (at, next_mode);
                }
            }
            periods.push(BreakerPeriod { server, service, start, end: report.now, mode });
        }
    }
    periods
}

fn has_same_state(period: &ModePeriod, next: &ModePeriod) -> bool {
    (period.server, period.displayed_mode(), period.majority)
        == (next.server, next.displayed_mode(), next.majority)
}

/// The outcomes of the requests that reached replicas in one mode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ResponseCounts {
    /// The number of successful requests.
    pub answered: u32,
    /// The number of successful requests that returned a stale value.
    pub stale: u32,
    /// The number of refused requests.
    pub refused: u32,
    /// The number of requests that timed out.
    pub unanswered: u32,
}

/// Counts the responses by the mode that the replica was in when the request arrived. A crashed
/// replica is in no mode, and a failure counts only if it also counts against availability.
pub fn count_responses(
    report: &ClusterReport<'_>,
    periods: &[ModePeriod],
    params: &Params,
) -> [ResponseCounts; 4] {
    let mut by_mode = [ResponseCounts::default(); 4];
    let answered = report.operations().iter().filter(|it| it.answered_by(report.now));
    for operation in answered.chain(report.failures_at_live_replicas()) {
        let Some(outcome) = operation.ended_by(report.now) else { continue };
        let home = report.receiver(operation);
        let period_at = |at: Time| {
            periods
                .iter()
                .find(|it| it.server == home && it.is_up() && (it.start..it.end).contains(&at))
        };
        let arrived = operation.invoked + params.client_delay();
        // An answer may belong to a retry that found the replica back in normal mode.
        let attempts =
            std::iter::successors(Some(arrived), |at| Some(*at + params.clients.timeout));
        let served = attempts
            .take(params.clients.tries as usize)
            .take_while(|at| operation.answered_by(report.now) && Some(*at) < operation.ended)
            .filter_map(period_at)
            .find(|period| period.mode == Mode::Target);
        let Some(period) = served.or_else(|| period_at(arrived)) else { continue };
        let counts = &mut by_mode[period.displayed_mode()];
        match outcome {
            Outcome::Refused => counts.refused += 1,
            Outcome::Unknown => counts.unanswered += 1,
            Outcome::Written | Outcome::Read(..) => {
                counts.answered += 1;
                counts.stale += u32::from(operation.stale.is_some());
            }
        }
    }
    by_mode
}
