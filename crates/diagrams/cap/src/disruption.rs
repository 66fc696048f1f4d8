//! The result of a run that only writes, if a fault or an open request is its subject.

use super::diagram::Cap;
use super::params::Mode;
use figure::{Cause, Headline, Reason, Tone, sentences};
use i18n::tr;
use machine::NodeId;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClusterAt, ClusterReport, EventKind, StoreEvent, with_remark};

/// A leader and its term.
type Leader = (NodeId, u32);

/// An event that matters more than the cost of the writes. An earlier variant takes precedence.
/// Each `usize` is the index of a write that never ends.
#[derive(Clone, Copy)]
pub enum Disruption {
    /// The first leader has not stepped down, although the second has won a later term.
    TwoLeaders([Leader; 2], Option<usize>),
    /// A script's write stays open. If its replica was the leader, this one has replaced it.
    OpenWrite(usize, Option<Leader>),
    /// The second leader has succeeded the first.
    NewLeader([Leader; 2]),
    /// A link has been cut.
    Partition,
    /// A replica has crashed or paused.
    Outage,
    /// A message has been lost or held.
    MissingMessage,
}

/// Returns the winners of all elections so far, and those that still act as leaders.
fn leaders(report: &ClusterReport<'_>) -> [Vec<Leader>; 2] {
    let (mut elected, mut acting) = (Vec::new(), Vec::<Leader>::new());
    for event in report.record.events_until(report.now) {
        match event.kind {
            EventKind::Noted(StoreEvent::BecameLeader(term)) => {
                // Delayed votes can elect a leader after the leader of a later term.
                for list in [&mut elected, &mut acting] {
                    list.insert(list.partition_point(|it| it.1 < term), (event.node, term));
                }
            }
            EventKind::Crashed
            | EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..)) => {
                acting.retain(|it| it.0 != event.node);
            }
            _ => {}
        }
    }
    [elected, acting]
}

impl Disruption {
    /// Returns the main disruption so far, if there is one.
    pub fn of(at: ClusterAt<'_, Cap>) -> Option<Self> {
        let (report, now) = (&at.report, at.report.now);
        // Steady traffic always has some requests in progress when the run ends.
        let is_scripted = at.params.clients.pace == Pace::Manual;
        let mut writes = report.operations().iter();
        let open = writes.position(|it| is_scripted && it.invoked <= now && it.ended.is_none());
        let [elected, acting] = leaders(report);
        let successor = |index: usize| {
            let write = &report.operations()[index];
            let old =
                report.leader_before(write.invoked).filter(|it| *it == report.receiver(write))?;
            elected.last().copied().filter(|it| it.0 != old)
        };
        let mut changes = report.record.connectivity_changes.iter();
        let candidates = [
            acting.last_chunk().map(|pair| Self::TwoLeaders(*pair, open)),
            open.map(|it| Self::OpenWrite(it, successor(it))),
            elected
                .last_chunk::<2>()
                .filter(|[old, new]| old.0 != new.0)
                .copied()
                .map(Self::NewLeader),
            changes.any(|it| it.is_partitioned && it.at <= now).then_some(Self::Partition),
            report.has_crash_or_pause().then_some(Self::Outage),
            report.record.first_fault.filter(|at| *at <= now).map(|_| Self::MissingMessage),
        ];
        candidates.into_iter().flatten().next()
    }

    /// Returns true if the store has not recovered from the disruption.
    pub fn lasts(self) -> bool {
        matches!(self, Self::TwoLeaders(..) | Self::OpenWrite(..))
    }

    /// Returns the result at the end of a run in which no write has failed or been lost.
    pub fn headline(self, report: &ClusterReport<'_>) -> Headline {
        let acknowledged = tr!("{count} write acknowledged"
            | "{count} writes acknowledged" % report.shown_total().writes);
        let (title, sentence) = match self {
            Self::TwoLeaders([(old, old_term), (new, new_term)], open) => {
                let (old, new) = (report.name(old), report.name(new));
                let rivals =
                    tr!("{old} still leads term {old_term}, but {new} leads term {new_term}.");
                let wait = open.map(|it| report.describe_wait(&report.operations()[it]));
                let sentence = with_remark(rivals, &wait.unwrap_or_default());
                return Headline::new(Tone::Measured, tr!("Two leaders"), sentence);
            }
            Self::OpenWrite(index, Some((new, _))) => {
                let write = &report.operations()[index];
                let (old, new) = (report.name(report.receiver(write)), report.name(new));
                let change = tr!("It went to {old}, but {new} has become the leader.");
                let sentence = sentences(&report.describe_wait(write), &change);
                return Headline::new(
                    Tone::Measured,
                    tr!("Write stuck at an old leader"),
                    sentence,
                );
            }
            Self::OpenWrite(write, None) => {
                let total = report.shown_total();
                let counts = tr!(
                    "The store answered {answered} of {count} request."
                        | "The store answered {answered} of {count} requests." % total.begun(),
                    answered = total.answered
                );
                let sentence =
                    sentences(&report.describe_wait(&report.operations()[write]), &counts);
                return Headline::new(Tone::Measured, tr!("A write is still waiting"), sentence);
            }
            Self::NewLeader([(old, _), (new, _)]) => {
                let (old, new) = (report.name(old), report.name(new));
                let sentence = tr!("{new} took over from {old}, and no write failed or was lost.");
                (tr!("The leader changed"), sentence)
            }
            Self::Partition => (
                &*acknowledged,
                tr!("The network was partitioned, but no write failed or was lost.").to_owned(),
            ),
            Self::Outage => (
                &*acknowledged,
                tr!("The run had a crash or a pause, but no write failed or was lost.").to_owned(),
            ),
            Self::MissingMessage => (
                &*acknowledged,
                tr!("The network lost or held messages, but no write failed or was lost.")
                    .to_owned(),
            ),
        };
        Headline::new(Tone::Measured, title, report.noting_open_requests(sentence))
    }

    /// Returns the answer to "Why?".
    pub fn reason(self, at: ClusterAt<'_, Cap>) -> Option<Reason> {
        let report = &at.report;
        match self {
            Self::TwoLeaders([(old, _), new], _) => {
                let targets = vec![report.actor(old), report.actor(new.0)];
                let stale = tr!(
                    "{name} has not stepped down yet, but it can commit no new write.",
                    name = report.name(old)
                );
                let text = sentences(&election(report, new), &stale);
                Some(Reason::new("two-leaders", text, targets).because(minority(at, old)))
            }
            Self::OpenWrite(index, successor) => {
                let write = &report.operations()[index];
                let home = report.receiver(write);
                let wait = tr!(
                    "The run ends before the write at {name} is answered.",
                    name = report.name(home)
                );
                let text = sentences(&wait, &report.describe_effect(write));
                let mut reason = Reason::new("open-write", text, report.operation_targets(index));
                if let Some(leader) = successor {
                    reason.text = sentences(&reason.text, &election(report, leader));
                }
                if let Some(cause) = minority(at, home) {
                    let obstacle = tr!("{name} can commit no new write.", name = report.name(home));
                    reason.text = sentences(&reason.text, &obstacle);
                    reason = reason.because(Some(cause));
                }
                Some(reason)
            }
            Self::NewLeader(_) | Self::Partition | Self::Outage | Self::MissingMessage => None,
        }
    }
}

fn election(report: &ClusterReport<'_>, (leader, term): Leader) -> String {
    tr!("A majority has elected {name} for term {term}.", name = report.name(leader))
}

/// Returns the fault that keeps a running Raft replica from a majority, unless the membership varies.
fn minority(at: ClusterAt<'_, Cap>, node: NodeId) -> Option<Cause> {
    let (report, now) = (&at.report, at.report.now);
    let is_fixed = at.params.spare == 0
        && !report
            .record
            .events
            .iter()
            .any(|it| matches!(it.kind.note(), Some(StoreEvent::Admin(_))));
    let is_running = !report.record.outages(now).iter().any(|it| it.node == node && it.to == now);
    let votes = (report.servers() / 2 + 1) as u8;
    report
        .minority_cause(node, now, votes)
        .filter(|_| at.params.mode == Mode::Cp && is_fixed && is_running)
}
