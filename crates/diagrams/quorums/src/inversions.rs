//! New-old inversions, in which a read returns an older value than an earlier read did.
//!
//! This module counts them in the main run and searches for them in auxiliary runs.

use super::diagram::cluster_config;
use super::params::{Params, QuorumKind};
use diagram_kit::batch::Batch;
use figure::{Action, ActionId, MenuItem, Metric};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use params::Parameters;
use protocols::store::client::{Op, Outcome, Value};
use protocols::store::register::Abd;
use store_kit::cluster::{ClientOperation, Cluster, ClusterReport, HistoryRecorder};

/// Settings that make inversions likely: many concurrent operations, reordered messages, and no
/// write-back.
const STRESS_SETTINGS: &str = "wb=never&net=even&part=none&loss=0%&liars=0&single=off&shape=exp&jitter=100%&\
                     lat=20ms&clients=4&pace=rate&rate=40&reads=70%&len=1s&thrifty=off";

/// Settings for a scripted run: manual requests, no random faults, and a fixed message delay.
const SCRIPTED_SETTINGS: &str = "wb=never&net=even&part=none&loss=0%&liars=0&single=off&shape=fixed&lat=20ms&\
                     clients=3&pace=manual&len=1s&thrifty=off&stored=off";

/// The number of runs in a search.
const RUNS: u64 = 100;

/// A search for inversions in many short runs that use the same quorums without write-back.
#[derive(Default)]
pub struct InversionSearch {
    /// The user's latest parameters.
    user_params: Option<Params>,
    /// The result of [`stress_params`] for them. Many changes by the user leave it the same.
    search_params: Option<Params>,
    runs: Option<Batch<u64, Cluster<Abd>, HistoryRecorder>>,
    /// The number of finished runs that were not linearizable.
    violations: u64,
}

impl InversionSearch {
    /// Simulates about `events` more events. Returns true while work remains.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        if self.user_params.as_ref() != Some(params) {
            self.user_params = Some(params.clone());
            self.restart(stress_params(params));
        }
        let Some(runs) = &mut self.runs else { return false };
        if let Some(finished) = runs.work(events) {
            self.violations += u64::from(finished.record.violation_time().is_some());
        }
        runs.remaining() > 0
    }

    /// Restarts the search, unless its parameters are unchanged.
    fn restart(&mut self, stressed: Params) {
        if self.search_params.as_ref() == Some(&stressed) {
            return;
        }
        let run = |seed| {
            let mut config = cluster_config(&stressed);
            config.seed = seed;
            config.trial(seed, stressed.values.length)
        };
        (self.runs, self.violations) = (Some(Batch::new((1..=RUNS).map(run))), 0);
        self.search_params = Some(stressed);
    }

    /// Returns the share of runs that were not linearizable, once the search has finished.
    pub fn metrics(&self) -> Option<Metric> {
        self.runs.as_ref().filter(|runs| runs.remaining() == 0)?;
        let label = tr!("non-linearizable runs without write-back");
        Some(Metric::percent("contradicted", label, (self.violations, RUNS)))
    }
}

/// Returns a menu item that opens a minimal run with an inversion, if these quorums allow one.
pub fn menu_item(params: &Params) -> Option<MenuItem> {
    let open =
        |query| MenuItem::in_menu(Action::Set(query), tr!("Show a read that goes back in time"));
    Some(open(counterexample_query(params)?).with_id(ActionId::ShowInversion))
}

/// Returns the link query of a minimal inversion: a write that only its coordinator stores, a read
/// whose quorum includes that replica, and a later read whose quorum does not.
fn counterexample_query(params: &Params) -> Option<String> {
    let reads = &params.texts.analysis().reads;
    let replicas = params.values.replicas as u8;
    let others = NodeSet::first(replicas.into()).without(NodeId(0));
    // The home replicas of the first two of the three clients.
    let [writer, first_reader] = [0, replicas / 3].map(NodeId);
    // The replicas that answer the first read. They form a quorum only together with the writer.
    let first_quorum = reads.minimal_quorums()?.into_iter().find_map(|mut quorum| {
        quorum.insert(first_reader);
        let needed = quorum.contains(writer) && !reads.is_quorum(quorum.without(writer));
        needed.then_some(quorum)
    })?;
    // The second read needs a quorum without the writer.
    if params.values.system == QuorumKind::Masking || !reads.is_quorum(others) {
        return None;
    }
    let link_failures: String = others
        .minus(first_quorum)
        .iter()
        .map(|outsider| format!("k{first_reader}{outsider}@0.37,"))
        .collect();
    // The setting `stored` implies ordered values, which the counterexample keeps.
    let values = if params.values.is_stored { "&values=ordered" } else { "" };
    // Client 1 writes twice, and a partition interrupts its second write. Client 2 reads from
    // `first_quorum`. The writer is then isolated again, and client 3 reads.
    //
    // In the link, `icN-1` is a write by client N and `icN-0` a read. `pA` isolates A, `kAB` cuts
    // the link between A and B, and `h` heals the network. The time in seconds follows `@`.
    // Playback starts at `t`, between the two reads, and pauses at the result of the second one.
    Some(format!(
        "{SCRIPTED_SETTINGS}{values}&ev=ic1-1@0.05,ic1-1@0.3,p{writer}@0.345,h@0.37,{link_failures}ic2-0@0.4,h@0.5,p{writer}@0.5,ic3-0@0.55,h@0.7&t=0.45"
    ))
}

/// Returns parameters with the same quorums and the [`STRESS_SETTINGS`].
fn stress_params(params: &Params) -> Params {
    let mut stressed = params.clone();
    for (id, text) in &params::Link::parse(STRESS_SETTINGS).0.pairs {
        let result = stressed.set_text(id, text);
        figure::debug_assert_ok(&result);
    }
    // The search has its own seeds, so a change of the user's seed must not restart it.
    stressed.values.seed = 0;
    super::system::normalize(&mut stressed);
    stressed
}

/// A completed read, with the times of the write whose value it returned.
struct CompletedRead {
    began: Time,
    ended: Time,
    value: Value,
    write_began: Time,
    write_ended: Time,
}

/// The number of earlier reads with which each read is compared.
const LOOKBACK: usize = 64;

/// Counts the reads that returned an older value than a read that had ended before they began.
///
/// A value is older than another if its write had ended before the other's began, or if it had been
/// read before the read of the other one began. A value never counts as newer if its write had
/// ended before the other's began.
pub fn count(report: &ClusterReport<'_>) -> u64 {
    let write = |operation: &ClientOperation| match operation.op {
        Op::Write(_, value) => {
            Some((value, operation.invoked, operation.ended.unwrap_or(Time::MAX)))
        }
        Op::Read(_) => None,
    };
    let mut writes: Vec<_> = report.operations().iter().filter_map(write).collect();
    machine::sort_by_key(&mut writes, |(value, ..)| *value);
    let write_times = |value: Value| {
        let index = writes.binary_search_by_key(&value, |(value, ..)| *value);
        // A value that no client wrote, such as the initial one, counts as written at time zero.
        index.map_or((Time::ZERO, Time::ZERO), |index| {
            let (_, began, ended) = writes[index];
            (began, ended)
        })
    };
    let read = |operation: &ClientOperation| match operation.ended_by(report.now)? {
        Outcome::Read(value, _) => {
            let (began, ended) = (operation.invoked, operation.ended?);
            let (write_began, write_ended) = write_times(value);
            Some(CompletedRead { began, ended, value, write_began, write_ended })
        }
        _ => None,
    };
    let reads: Vec<_> = report.operations().iter().filter_map(read).collect();
    let is_inversion = |index: &usize| {
        let read = &reads[*index];
        let earlier_reads = &reads[index.saturating_sub(LOOKBACK)..*index];
        let reads_of_same_value = earlier_reads.iter().filter(|other| other.value == read.value);
        let first_read_ended =
            reads_of_same_value.map(|other| other.ended).min().unwrap_or(Time::MAX);
        // The time by which the value of `read` had certainly taken effect.
        let visible_since = first_read_ended.min(read.write_ended);
        let is_newer = |other: &CompletedRead| {
            let written_later = read.write_ended < other.write_began;
            let read_later = visible_since < other.began && other.write_ended >= read.write_began;
            written_later || read_later
        };
        earlier_reads
            .iter()
            .filter(|other| other.ended < read.began && other.value != read.value)
            .any(is_newer)
    };
    (0..reads.len()).filter(is_inversion).count() as u64
}
