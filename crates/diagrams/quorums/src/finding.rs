//! Decides the result of a run, and puts it into words.

use super::diagram::{OVERLAP, Register};
use super::narration::{crash_remark, read_result};
use super::params::QuorumKind;
use super::replies::UsedQuorums;
use super::target::QuorumTarget;
use diagram_kit::remarks;
use figure::{
    Cause, Cure, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, VerdictStatus,
    sentences,
};
use i18n::tr;
use machine::Time;
use protocols::store::client::{self, Op};
use protocols::store::register::invariants::NOTHING_FORGED;
use scene::number;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClientOperation, ClusterAt, StoreFinding};

/// The number of the latest requests among which the picture's read is chosen.
const RECENT_REQUESTS: usize = 48;

/// The result of a run up to some time.
#[derive(Clone, Copy)]
enum Finding<'a> {
    /// A replica accepted a forged value at this time.
    Forged(Time),
    /// The quorums need not overlap, and this read has missed a completed write.
    Missed(&'a ClientOperation),
    /// No read was stale up to this one. Any two quorums share at least this many replicas.
    Fresh(&'a ClientOperation, usize),
    /// The overlap of the quorums does not explain the store's result.
    Store,
}

/// A finding with its run.
pub struct QuorumOutcome<'a> {
    at: ClusterAt<'a, Register>,
    store: StoreFinding,
    finding: Finding<'a>,
}

impl<'a> QuorumOutcome<'a> {
    /// Decides the result.
    pub fn of(at: ClusterAt<'a, Register>) -> Self {
        let (report, store) = (at.report, StoreFinding::of(&at.report));
        let forged = report
            .invariants()
            .find(|it| it.id == NOTHING_FORGED.id && it.status == VerdictStatus::Violated);
        let shared = at.params.texts.analysis().smallest_overlap.map(|it| it.intersection().len());
        let finding = match (forged, store, shared) {
            (Some(verdict), ..) => Finding::Forged(verdict.since.unwrap_or(report.now)),
            (_, StoreFinding::NotLinearizable { read: Some(read), .. }, Some(0))
                if report.has_stale_read() =>
            {
                Finding::Missed(&report.operations()[read])
            }
            (_, StoreFinding::Linearizable(read), Some(shared)) => {
                Finding::Fresh(&report.operations()[read], shared)
            }
            _ => Finding::Store,
        };
        Self { at, store, finding }
    }

    fn fresh_headline(&self, read: &ClientOperation, shared: usize) -> Headline {
        let report = &self.at.report;
        let reads = report.latencies(|_, op| matches!(op, Op::Read(_))).len();
        let time = number::duration((read.ended.unwrap_or(report.now) - read.invoked).as_us());
        let summary = sentences(
            &tr!("Stale reads: 0 of {reads} answered."),
            &tr!("The last read took {time}."),
        );
        let headline = if shared == 0 {
            let rule = tr!("Two quorums may share no replica.");
            Headline::new(Tone::Violated, tr!("A read can miss a write"), sentences(rule, &summary))
                .termed(tr!("Disjoint quorums"))
        } else {
            let rule = tr!("The quorums share at least {count} replica."
                | "The quorums share at least {count} replicas." % shared);
            Headline::new(
                Tone::Holds,
                tr!("Reads see completed writes"),
                sentences(&rule, &summary),
            )
            .termed(tr!("Overlapping quorums"))
        };
        headline.explained_by(OVERLAP.0)
    }

    /// Returns the rule by which a read chooses its value.
    fn read_rule(&self) -> String {
        match self.at.run.setup().machine.server.tolerates {
            0 => tr!("A read takes the newest version among its answers.").to_owned(),
            f => tr!("A read accepts a version only if at least {count} replica reports it."
                | "A read accepts a version only if at least {count} replicas report it." % f + 1),
        }
    }

    /// Returns the overlap through which a read has found a completed write, if it has.
    fn overlap(&self, read: &ClientOperation) -> Option<Cause> {
        let used = UsedQuorums::of(&self.at.report, read)?;
        let (count, shared) = (used.shared().len(), self.at.report.group(used.shared()));
        let text =
            tr!("For the last read and the write that it returned, {shared} was in both quorums."
                | "For the last read and the write that it returned, {shared} were in both quorums."
                    % count);
        let [written, answered] = used.times;
        (count > 0).then(|| Cause::new(used.fact, text).rests_on(written).rests_on(answered))
    }

    /// Returns the end of a recent read that no write has overlapped. The replicas and both quorums
    /// in the picture are then about one value, although the traffic is steady.
    fn last_undisturbed_read(&self) -> Option<Time> {
        let report = &self.at.report;
        let operations = report.operations();
        let begun = &operations[..operations.partition_point(|it| it.invoked <= report.now)];
        let recent = &begun[begun.len().saturating_sub(RECENT_REQUESTS)..];
        let undisturbed_end = |read: &ClientOperation| {
            let (Op::Read(key), Some(client::Outcome::Read(value, _))) =
                (read.op, read.ended_by(report.now))
            else {
                return None;
            };
            let ended = read.ended?;
            let is_write = |it: &&ClientOperation| matches!(it.op, Op::Write(..));
            let mut writes = begun.iter().rev().filter(is_write).filter(|it| it.invoked <= ended);
            let latest = writes.next()?;
            let is_alone = latest.op == Op::Write(key, value)
                && latest.answered_by(read.invoked)
                && writes.all(|it| it.ended_by(read.invoked).is_some());
            is_alone.then_some(ended)
        };
        recent.iter().filter_map(undisturbed_end).max()
    }

    /// Names the faults that a correct read has survived.
    fn survived_faults(&self, read: &ClientOperation) -> Option<String> {
        let ClusterAt { params, report, .. } = &self.at;
        let is_retried = |it: &ClientOperation| {
            it.ended <= read.ended && it.ended > Some(it.invoked + params.values.clients.timeout)
        };
        let retry = || tr!("A request timed out, and its retry went to all replicas.").to_owned();
        let has_spread = params.values.thrifty && report.operations().iter().any(is_retried);
        crash_remark(params, report, read).or_else(|| has_spread.then(retry))
    }
}

impl Outcome for QuorumOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        match self.finding {
            Finding::Store => OutcomeKind::of(&self.finding).and(&self.store),
            Finding::Fresh(..) => OutcomeKind::of(&self.finding).and(&self.headline().tone),
            _ => OutcomeKind::of(&self.finding),
        }
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let failures = StoreFinding::failures(&self.at.report);
        failures.iter().map(|it| OutcomeKind::of(&Finding::Store).and(it)).collect()
    }

    fn magnitude(&self) -> Option<f64> {
        let Finding::Fresh(read, _) = self.finding else { return None };
        Some((read.ended? - read.invoked).as_s_f64())
    }

    fn property(&self) -> Option<&'static str> {
        match self.finding {
            Finding::Store => self.store.property(),
            Finding::Forged(_) => Some(NOTHING_FORGED.id),
            // These results tell whether a read has missed a write.
            Finding::Missed(_) | Finding::Fresh(..) => Some("linearizable"),
        }
    }

    fn headline(&self) -> Headline {
        let report = &self.at.report;
        report.unless_forgery_untested(match self.finding {
            Finding::Forged(at) => {
                let at = number::seconds(at.as_us(), 2);
                let sentence = tr!("At {at} s, a replica accepted a value that no client wrote.");
                Headline::new(Tone::Violated, tr!("Forged value accepted"), sentence)
                    .explained_by(NOTHING_FORGED.id)
            }
            Finding::Missed(_) => self
                .store
                .headline(report)
                .retitled(tr!("A read missed a write"))
                .termed(tr!("Stale read")),
            Finding::Fresh(read, shared) => self.fresh_headline(read, shared),
            Finding::Store => self.store.headline(report),
        })
    }

    fn moment(&self) -> Option<Time> {
        let ClusterAt { params, run, report } = &self.at;
        let stored = self.store.moment(report);
        match (self.finding, self.store) {
            // The client gets a forged value a little after its replica has accepted it.
            (Finding::Forged(at), _) => stored.max(Some(report.settled_after(at))),
            _ if params.values.clients.pace == Pace::Manual => stored,
            // A moment later, the missed write has usually reached the replicas that were read.
            (Finding::Missed(_), StoreFinding::NotLinearizable { at, .. }) => Some(at),
            (Finding::Fresh(..), _) => self.last_undisturbed_read().or(stored),
            _ => self.store.moment_in_partition(*params, run, report),
        }
    }

    fn reason(&self) -> Option<Reason> {
        let report = &self.at.report;
        let reason = |kind, text: &str, captions: &[&str]| {
            let targets = captions.iter().map(|id| QuorumTarget::Caption(id).into());
            Reason::new(kind, text, targets.collect())
        };
        match self.finding {
            Finding::Forged(_) => {
                let accepted = tr!("A replica accepted a value that no client wrote.");
                let mut reads = report.operations().iter().filter(|it| it.answered_by(report.now));
                let cause = reads.find(|it| report.is_forged(it)).and_then(|it| report.cause(it));
                let reason = reason("forged-value", accepted, &["read-quorum"]).because(cause);
                Some(Reason { text: sentences(&reason.text, &self.read_rule()), ..reason })
            }
            Finding::Fresh(_, 0) => {
                let text = tr!(
                    "With these quorums, a read and a write may share no replica. Such a read can \
                     miss the write, and return an old value."
                );
                Some(reason("quorums-can-miss", text, &["rule"]))
            }
            // An overlap does not explain why no forgery was accepted.
            Finding::Fresh(..) if self.headline().tone != Tone::Holds => None,
            Finding::Fresh(read, _) => {
                let rule = tr!("Every read quorum includes a replica that stored the last \
                                completed write.");
                let text = sentences(rule, &self.read_rule());
                Some(
                    reason("quorums-overlap", &text, &["shared", "rule"])
                        .because(self.overlap(read)),
                )
            }
            Finding::Missed(_) => self.store.reason(report).map(|it| {
                let rule = tr!("A read is sure to see a write only if their quorums overlap.");
                Reason { text: sentences(&it.text, rule), ..it }
            }),
            Finding::Store => self.store.reason(report),
        }
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = self.at;
        let (Finding::Missed(read) | Finding::Fresh(read, 0)) = self.finding else {
            let failures = self.store.explanation(params, run, &report);
            return failures.or_else(|| report.explain_outranked_forgery());
        };
        let settings = Some(&params.values).filter(|it| it.system == QuorumKind::Counts)?;
        let enough = settings.replicas + 1 - settings.write_quorum;
        let cure = Cure {
            label: tr!("Make the quorums overlap"),
            settings: vec![("r", enough.to_string())],
        };
        Some(Explanation { cause: read_result(params, &report, read)?.text, cure: Some(cure) })
    }

    fn caption(&self) -> String {
        let ClusterAt { params, report, .. } = &self.at;
        let cue = match self.finding {
            Finding::Forged(_) => return self.headline().sentence,
            Finding::Missed(read) => read_result(params, report, read),
            Finding::Fresh(read, _) => read_result(params, report, read)
                .map(|cue| remarks::append(cue, self.survived_faults(read))),
            Finding::Store => self
                .store
                .request()
                .and_then(|it| read_result(params, report, &report.operations()[it])),
        };
        cue.map_or_else(|| self.store.caption(report), |cue| cue.text)
    }
}
