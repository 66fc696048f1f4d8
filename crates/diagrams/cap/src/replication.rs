//! The result of a run that only writes. No read tests its consistency, so the result describes how
//! the writes were replicated: in batches, by a snapshot, or by a comparison of Merkle trees.
//! If the run has a fault or an open request, its [`Disruption`] replaces the cost of the writes.

use super::diagram::Cap;
use super::disruption::Disruption;
use figure::metric::us;
use figure::run::Run as _;
use figure::{
    CueKind, Headline, Metric, Outcome, OutcomeKind, Reason, Tone, VerdictStatus, sentences,
};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::Op;
use scene::number::duration;
use store_kit::cluster::{CONVERGED, ClusterAt, ClusterReport, EventKind, StoreEvent};

/// The cost of the acknowledged writes.
#[derive(Clone, Copy)]
struct Cost {
    /// Raft's appends that had carried writes at the time of the last acknowledgement.
    appends: u32,
    writes: usize,
    /// The latency of the write that began first.
    first_latency: Time,
}

impl Cost {
    fn of(report: &ClusterReport<'_>) -> Option<Self> {
        let answered = report.operations().iter().filter(|it| it.answered_by(report.now));
        let writes = answered.filter(|it| matches!(it.op, Op::Write(..)));
        let first = writes.clone().next()?;
        let counted = report.record.appends.iter().rfind(|(at, _)| *at <= report.now);
        let appends = counted.map_or(0, |(_, appends)| *appends);
        Some(Self { appends, writes: writes.count(), first_latency: first.ended? - first.invoked })
    }

    fn first_wait(self) -> String {
        tr!("The first write took {time}.", time = duration(self.first_latency.as_us()))
    }
}

fn appends_per_write(cost: Option<Cost>) -> Metric {
    let ratio = cost.map(|it| f64::from(it.appends) / it.writes as f64);
    Metric::new("appends-per-write", tr!("appends per write"), ratio).decimals(2)
}

/// Returns the two quantities that batching trades against each other.
pub fn metrics(report: &ClusterReport<'_>) -> [Metric; 2] {
    let cost = Cost::of(report);
    let latency = cost.map(|it| us(it.first_latency));
    [appends_per_write(cost), Metric::ms("first-write", tr!("latency of the first write"), latency)]
}

#[derive(Clone, Copy)]
enum Finding {
    /// This follower has installed a snapshot up to this index.
    Snapshot(NodeId, u32),
    /// These replicas were the first to find a difference, and all converged this long after a heal.
    Compared([NodeId; 2], Time),
    /// Raft has sent its writes to the followers, with or without batching.
    Appended(Cost),
    /// The run is over, and its writes needed no appends.
    Acknowledged(Cost),
    /// The run is over, and this has disturbed it.
    Disrupted(Disruption),
}

fn snapshot(report: &ClusterReport<'_>) -> Option<(Finding, Time)> {
    let mut notes = report.record.notes_until(report.now);
    notes.find_map(|(at, node, note)| {
        Some((Finding::Snapshot(node, note.installed_snapshot()?), at))
    })
}

fn comparison(report: &ClusterReport<'_>) -> Option<(Finding, Time)> {
    let &(healed, converged) = report.record.heals.iter().rfind(|it| it.0 <= report.now)?;
    let converged = converged.filter(|at| *at <= report.now)?;
    let mut events = report.record.events.iter().filter(|it| (healed..=converged).contains(&it.at));
    let pair = events.find_map(|event| match event.kind {
        EventKind::Noted(StoreEvent::Routine(notice)) if notice.kind == CueKind::AntiEntropy => {
            Some([event.node, NodeId(notice.values[0] as u8)])
        }
        _ => None,
    })?;
    Some((Finding::Compared(pair, converged - healed), converged))
}

fn appends(at: ClusterAt<'_, Cap>) -> Option<(Finding, Time)> {
    let (report, writes) = (&at.report, at.report.operations());
    let overlap = writes.array_windows().any(|[first, next]| first.ended > Some(next.invoked));
    let cost = Cost::of(report)
        .filter(|it| it.appends > 0 && (overlap || at.params.flush > Time::ZERO))?;
    let last = writes[report.last_ended(&|_| true)?].ended?;
    Some((Finding::Appended(cost), report.settled_after(last)))
}

/// Reports writes that offered no chance of batching, at the `end` of the run.
fn acknowledgements(at: ClusterAt<'_, Cap>, end: Time) -> Option<(Finding, Time)> {
    let cost = Cost::of(&at.report)?;
    Some((
        if cost.appends > 0 { Finding::Appended(cost) } else { Finding::Acknowledged(cost) },
        end,
    ))
}

/// A finding about replication, with its run.
pub struct ReplicationOutcome<'a> {
    at: ClusterAt<'a, Cap>,
    finding: Finding,
    moment: Time,
}

impl<'a> ReplicationOutcome<'a> {
    /// Returns the finding, unless the run has a read, a failed request or a violation.
    pub fn of(at: ClusterAt<'a, Cap>) -> Option<Self> {
        let (report, now) = (&at.report, at.report.now);
        let only_writes = report.operations().iter().all(|it| {
            matches!(it.op, Op::Write(..)) && (it.answered_by(now) || it.ended_by(now).is_none())
        });
        if !only_writes
            || report.overdue_request().is_some()
            || report.verdicts().iter().any(|it| it.status == VerdictStatus::Violated)
        {
            return None;
        }
        // Until the run is over, the store's finding describes the latest write.
        let end = at.run.known_end().filter(|end| *end <= now);
        let repair = || snapshot(report).or_else(|| comparison(report));
        let (finding, moment) = match Disruption::of(at) {
            Some(disruption) => {
                let disrupted = end.map(|end| (Finding::Disrupted(disruption), end));
                disrupted.filter(|_| disruption.lasts()).or_else(repair).or(disrupted)
            }
            None => repair().or_else(|| appends(at)).or_else(|| acknowledgements(at, end?)),
        }?;
        Some(Self { at, finding, moment })
    }
}

impl Outcome for ReplicationOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        // The name keeps these variants apart from those of the store's finding.
        let kind = OutcomeKind::of(&self.finding).with("replication");
        match &self.finding {
            Finding::Disrupted(disruption) => kind.and(disruption),
            _ => kind,
        }
    }

    fn headline(&self) -> Headline {
        let report = &self.at.report;
        match self.finding {
            Finding::Snapshot(node, index) => {
                let sentence = tr!(
                    "{name} installed the leader's snapshot, which replaces the log up to entry \
                     {index}.",
                    name = report.name(node)
                );
                Headline::new(Tone::Measured, tr!("Snapshot installed"), sentence)
            }
            Finding::Compared(pair, time) => {
                let title = tr!("Converged in {time}", time = duration(time.as_us()));
                let sentence = tr!(
                    "After the heal, {pair} found a difference by comparing their Merkle trees.",
                    pair = report.group(pair.into_iter().collect())
                );
                Headline::new(Tone::Measured, title, sentence).explained_by(CONVERGED.0)
            }
            Finding::Appended(cost @ Cost { appends, writes, .. }) => {
                let title =
                    tr!("{ratio} appends per write", ratio = appends_per_write(Some(cost)).text());
                let sent = tr!("Appends to followers: {appends} for {count} write."
                    | "Appends to followers: {appends} for {count} writes." % writes);
                Headline::new(Tone::Measured, title, sentences(&sent, &cost.first_wait()))
            }
            Finding::Disrupted(disruption) => disruption.headline(report),
            Finding::Acknowledged(cost) => {
                let title =
                    tr!("{count} write acknowledged" | "{count} writes acknowledged" % cost.writes);
                let caveat = tr!("No read has tested the store's consistency.");
                Headline::new(Tone::Measured, title, sentences(&cost.first_wait(), caveat))
            }
        }
    }

    fn moment(&self) -> Option<Time> {
        Some(self.moment)
    }

    fn reason(&self) -> Option<Reason> {
        let (report, flush) = (&self.at.report, self.at.params.flush);
        let (kind, text, node) = match self.finding {
            Finding::Snapshot(node, _) => {
                let text = tr!(
                    "A leader compacts its old log entries into a snapshot. A follower that still \
                     needs those entries gets the snapshot instead."
                );
                ("snapshot", text.to_owned(), Some(node))
            }
            Finding::Compared([node, _], _) => {
                let text =
                    tr!("Replicas compare their root hashes, and descend only where the hashes \
                     differ. They then exchange just the keys of the differing leaves.");
                ("anti-entropy", text.to_owned(), Some(node))
            }
            Finding::Appended(_) => {
                let text = if flush > Time::ZERO {
                    tr!(
                        "The leader collects writes for up to {time}, and sends each follower one \
                         append for the whole batch. The first write of a batch waits longest.",
                        time = duration(flush.as_us())
                    )
                } else {
                    tr!(
                        "Batching is off. The leader sends each write at once, in a separate append \
                         to every follower that is up to date."
                    )
                    .to_owned()
                };
                ("batching", text, report.leader_before(report.now))
            }
            Finding::Acknowledged(_) => return None,
            Finding::Disrupted(disruption) => return disruption.reason(self.at),
        };
        Some(Reason::new(kind, text, node.map(|it| report.actor(it)).into_iter().collect()))
    }
}
