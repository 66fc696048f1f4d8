//! Computes the verdicts, metrics and task results at the playhead, and the timeline marks.
//!
//! A detector is *complete* if it suspects every crashed node, and *accurate* if it suspects no
//! live node. In a pair of nodes, `by` monitors `of`. A [`Claim`] is a verdict's id and its label.

use super::cause::Diagnosis;
use super::ground_truth::{FaultKind, GroundTruth, LinkState};
use super::params::Params;
use super::record::{ProcessEvent, ProcessEventKind, RaftEvent, Record};
use super::text;
use consistency::analysis::quality::{DetectorTrace, QualityOfService, is_suspected_at};
use consistency::analysis::statistics::mean;
use figure::metric::us;
use figure::{Claim, Mark, MarkKind, Metric, Verdict, VerdictStatus};
use i18n::{tr, translate};
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::detector::estimate::Method;
use scene::number;

/// The completeness claim: every crash is detected.
pub const COMPLETE: Claim = ("complete", tr!(const "every crash is suspected"));
/// The claim that Raft keeps its first leader.
pub const STABLE_LEADER: Claim = ("leader", tr!(const "one leader kept"));

/// The data from which verdicts and metrics are computed.
pub struct ReportInput<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The record of the run.
    pub record: &'a Record,
    /// The actual state of the links and processes.
    pub truth: GroundTruth<'a>,
    /// The time at the playhead.
    pub now: Time,
}

impl ReportInput<'_> {
    /// Returns the verdicts on completeness, on accuracy and, if Raft runs, on leadership.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = vec![self.completeness_verdict(), self.accuracy_verdict()];
        verdicts.extend(self.params.raft.then(|| self.leader_verdict()));
        verdicts
    }

    /// Returns the time at which the current suspicion of a pair began.
    fn suspected_since(&self, pair: (NodeId, NodeId)) -> Option<Time> {
        let change = self.record.last_change(pair, self.params.method(), self.now)?;
        change.note.suspects.then_some(change.at)
    }

    /// Returns true if the current suspicion of a pair began while the suspect was down.
    pub fn predates_restart(&self, (by, of): (NodeId, NodeId)) -> bool {
        self.suspected_since((by, of)).is_some_and(|at| self.truth.down(at).contains(of))
    }

    /// Returns the id of each task, with true if the task is complete.
    pub fn tasks(&self) -> Vec<(&'static str, bool)> {
        let first_false_alarm = self.record.first_false_alarm[self.params.method() as usize];
        vec![
            ("wrong", first_false_alarm.is_some_and(|at| at <= self.now)),
            ("unseen", self.has_undetected_one_way_fault()),
            ("calm", self.leader_survives_flapping()),
        ]
    }

    fn nodes(&self) -> usize {
        self.params.nodes() as usize
    }

    /// Returns the suspects of each process at the playhead, according to the selected detector.
    pub fn suspects(&self) -> Vec<NodeSet> {
        suspects(self.record, self.nodes(), self.params.method(), self.now)
    }

    /// Checks that every live node suspects every crashed node.
    pub fn completeness_verdict(&self) -> Verdict {
        let (id, complete_label) = COMPLETE;
        let down = self.truth.down(self.now);
        let suspects = self.suspects();
        let up = NodeSet::first(self.nodes()).minus(down);
        let mut missing = up
            .iter()
            .flat_map(|by| down.minus(suspects[by.index()]).iter().map(move |of| (by, of)));
        let (label, status, reason) = match missing.next().map(text::ids) {
            _ if down.is_empty() => (
                tr!("no crash to detect yet"),
                VerdictStatus::Unknown,
                tr!("No node is down, so there is no crash to detect.").to_owned(),
            ),
            None => (
                translate(complete_label),
                VerdictStatus::Holds,
                tr!("Every live node suspects every crashed node.").to_owned(),
            ),
            Some((by, of)) => (
                tr!("a crash is not suspected yet"),
                VerdictStatus::Unknown,
                tr!("{of} has crashed, and {by} does not suspect it."),
            ),
        };
        Verdict::new(id, label, status, reason)
    }

    /// Checks that no live node suspects another live node.
    pub fn accuracy_verdict(&self) -> Verdict {
        let (down, suspects) = (self.truth.down(self.now), self.suspects());
        let up = NodeSet::first(self.nodes()).minus(down);
        let wrong = up
            .iter()
            .flat_map(|by| suspects[by.index()].minus(down).iter().map(move |of| (by, of)));
        // A suspicion is not false before its suspect has started.
        let since = |(by, of)| {
            let starts = self.record.up_periods(of).into_iter().map(|(start, _)| start);
            self.suspected_since((by, of)).max(starts.filter(|start| *start <= self.now).max())
        };
        // Report the oldest false suspicion.
        match wrong.min_by_key(|pair| since(*pair)) {
            None => Verdict::new(
                "accurate",
                tr!("no live node is suspected now"),
                VerdictStatus::Holds,
                tr!("No live node suspects another live node."),
            )
            .waiting_unless(
                self.now >= self.params.heartbeat,
                tr!("The first heartbeat interval has not passed yet."),
            ),
            Some(pair) => {
                let (by, of) = text::ids(pair);
                let mut explanation = match self.predates_restart(pair) {
                    true => tr!("{by} suspects {of}, which is up again after a crash."),
                    false => tr!("{by} suspects {of}, which is up."),
                };
                if let Some(diagnosis) =
                    Diagnosis::current(self.params, self.record, pair, self.now)
                {
                    diagnosis.explain(&mut explanation);
                }
                Verdict::new(
                    "accurate",
                    tr!("a live node is suspected now"),
                    VerdictStatus::Violated,
                    explanation,
                )
                .since(since(pair))
            }
        }
    }

    /// Checks that Raft has kept its first leader.
    pub fn leader_verdict(&self) -> Verdict {
        let (id, stable_label) = STABLE_LEADER;
        let leaders = self.won_elections();
        let loss = self.leader_loss();
        // The time is that of the event that the label reports.
        let since = leaders.get(1).copied().or(loss).map(|event| event.at);
        let count = leaders.len();
        let (status, label) = match count {
            0 => (VerdictStatus::Unknown, tr!("no leader yet").to_owned()),
            1 if loss.is_some() => (VerdictStatus::Violated, tr!("leader lost").to_owned()),
            1 => (VerdictStatus::Holds, translate(stable_label).to_owned()),
            _ => (
                VerdictStatus::Violated,
                tr!("{count} successive leader" | "{count} successive leaders" % count),
            ),
        };
        let reason = leaders.last().map_or_else(
            || tr!("No leader has been elected.").to_owned(),
            |event| {
                let elections = self.elections_since(Time::ZERO);
                tr!(
                    "{node} became leader at {time}, and the run has had {count} election."
                        | "{node} became leader at {time}, and the run has had {count} \
                           elections."
                            % elections,
                    node = text::id(event.node),
                    time = number::duration(event.at.as_us())
                )
            },
        );
        let reason = loss.map_or(reason, text::leader_loss);
        Verdict::new(id, label, status, reason).since(since)
    }

    /// Returns the event in which the latest leader crashed or stepped down.
    pub fn leader_loss(&self) -> Option<&ProcessEvent> {
        use diagram_kit::record::EventKind::{Crashed, Noted};
        let events = self.record.events_until(self.now);
        let won =
            events.iter().rposition(|it| matches!(it.kind, Noted(RaftEvent::BecameLeader(_))))?;
        let mut own = events[won..].iter().filter(|it| it.node == events[won].node);
        own.find(|it| matches!(it.kind, Crashed | Noted(RaftEvent::SteppedDown(_))))
    }

    /// Returns the events up to the playhead in which a node became the leader.
    pub fn won_elections(&self) -> Vec<&ProcessEvent> {
        let events = self.record.events_until(self.now).iter();
        events.filter(|it| matches!(it.kind.note(), Some(RaftEvent::BecameLeader(_)))).collect()
    }

    /// Counts the elections that started between `from` and the playhead.
    fn elections_since(&self, from: Time) -> usize {
        let notes = self.record.notes_until(self.now);
        notes.filter(|it| it.0 >= from && matches!(it.2, RaftEvent::StartedElection(_))).count()
    }

    /// Returns the metrics.
    pub fn metrics(&self) -> Vec<Metric> {
        let quality = self.record.quality(self.nodes(), self.params.method(), self.now);
        let mean = |times: &[Time]| mean(&times.iter().copied().map(us).collect::<Vec<_>>());
        let rate = Metric::new("rate", tr!("false suspicions per pair"), quality.mistake_rate());
        let accuracy =
            Metric::percent("accuracy", tr!("time correctly trusted"), quality.query_accuracy());
        let mut out = vec![
            Metric::ms("detect", tr!("time to detect a crash"), self.detection().map(us)),
            Metric::ms(
                "detects",
                tr!("mean detection time of all nodes"),
                mean(&quality.detections),
            ),
            Metric::count("mistakes", tr!("false suspicions"), quality.mistakes.into()),
            rate.unit(tr!("per minute")).decimals(2),
            Metric::ms(
                "recurrence",
                tr!("time between false suspicions"),
                quality.mistake_recurrence_time(),
            ),
            Metric::ms("duration", tr!("duration of a false suspicion"), mean(&quality.durations)),
            accuracy.decimals(2),
        ];
        let [beats, probes, _] = self.record.sent_until(self.now);
        let per_s = |id, label, count: u64| {
            Metric::new(id, label, Some(count as f64 / self.now.as_s_f64())).unit("/s")
        };
        out.push(per_s("beats", tr!("heartbeats sent"), beats));
        out.push(per_s("probes", tr!("SWIM messages sent"), probes));
        if self.params.raft {
            let elections = self.elections_since(Time::ZERO) as u64;
            out.push(Metric::count("elections", tr!("elections started"), elections));
        }
        out
    }

    /// Returns the time that one live node took to detect the first crash: the selected monitoring
    /// node, or the next that did not suspect the victim already. A run gives only one sample,
    /// because detections of the same crash are correlated and percentiles over them would
    /// overstate the evidence.
    fn detection(&self) -> Option<Time> {
        let crashed = |event: &&ProcessEvent| event.kind == ProcessEventKind::Crashed;
        let crash = self.record.events_until(self.now).iter().find(crashed)?;
        let of = crash.node;
        let (selected, _) = self.params.pair();
        let down = self.truth.down(self.now);
        let mut candidates = (0..self.nodes() as u8)
            .map(|offset| NodeId((selected.0 + offset) % self.nodes() as u8));
        let outputs = |by| self.record.outputs((by, of), self.params.method(), self.now);
        let by = candidates.find(|&by| {
            by != of && !down.contains(by) && !is_suspected_at(&outputs(by), crash.at)
        })?;
        // Only the first crash counts, so the trace ends when the node restarts.
        let up_periods = self.record.up_periods(of);
        let until = up_periods.get(1).map_or(self.now, |(restart, _)| self.now.min(*restart));
        let mut quality = QualityOfService::default();
        quality.add(&DetectorTrace {
            transitions: &outputs(by),
            up_intervals: &up_periods[..1],
            until,
        });
        quality.detections.first().copied()
    }

    /// Returns true if a link has been down in one direction for twenty heartbeat intervals, and no
    /// heartbeat-based detector has a lasting suspicion of either end.
    fn has_undetected_one_way_fault(&self) -> bool {
        let span = self.params.heartbeat * 20;
        let Some(from) = self.now.0.checked_sub(span.as_us()).map(Time) else { return false };
        let dead = |link, at| self.truth.link_state(link, at) == LinkState::Dead;
        let suspected = |at| {
            let suspects_under = |method| suspects(self.record, self.nodes(), method, at);
            let all = Method::HEARTBEAT_BASED.into_iter().flat_map(suspects_under);
            all.fold(NodeSet::default(), NodeSet::union)
        };
        // A suspicion that the fault causes persists, so ignore those that last only a few
        // heartbeats.
        let suspected_now = suspected(self.now);
        let suspected_earlier = suspected(self.now.saturating_sub(self.params.heartbeat * 5));
        let is_lasting_suspect =
            |node| suspected_now.contains(node) && suspected_earlier.contains(node);
        let nodes = NodeSet::first(self.nodes());
        nodes.iter().any(|a| {
            nodes.iter().any(|b| {
                let one_way =
                    [from, self.now].iter().all(|at| dead((a, b), *at) && !dead((b, a), *at));
                a != b && one_way && !is_lasting_suspect(a) && !is_lasting_suspect(b)
            })
        })
    }

    /// Returns true if Raft has had no election since the fault began, after at least three periods
    /// of severe flapping.
    fn leader_survives_flapping(&self) -> bool {
        let params = self.params;
        let fault_start = params.fault_start;
        let three_periods = params.period * 3;
        let is_severe = params.raft
            && params.flap
            && params.loss >= Ratio::percent(90)
            && params.fault_duration >= three_periods;
        is_severe
            && self.won_elections().first().is_some_and(|won| won.at <= fault_start)
            && self.now >= fault_start + three_periods
            && self.elections_since(fault_start) == 0
    }

    /// Returns the timeline marks.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        let mut mark = |at, kind, label: String| marks.push(Mark { at, kind, label });
        if self.params.has_fault() {
            let fault = self.params.fault_span();
            mark(
                fault.start,
                MarkKind::Cut,
                tr!("the fault begins: {fault}", fault = FaultKind::of(self.params).label()),
            );
            mark(fault.end, MarkKind::Heal, tr!("the fault ends").to_owned());
        }
        for (at, blocked) in &self.record.blocked_links {
            let kind = if blocked.any() { MarkKind::Cut } else { MarkKind::Heal };
            mark(*at, kind, tr!("links changed manually").to_owned());
        }
        // If leader marks would overlap, keep only the first.
        let min_gap = self.params.length / 400;
        let mut next_mark_from = Time::ZERO;
        for event in &self.record.events {
            let kind = match event.kind {
                ProcessEventKind::Crashed => MarkKind::Crash,
                ProcessEventKind::Restarted(_) => MarkKind::Restart,
                ProcessEventKind::Noted(RaftEvent::BecameLeader(_))
                    if event.at >= next_mark_from =>
                {
                    next_mark_from = event.at + min_gap;
                    MarkKind::Election
                }
                _ => continue,
            };
            mark(event.at, kind, text::process_event(event.node, &event.kind));
        }
        marks
    }
}

/// Returns the suspects of each process at `now`, according to the detector `method`.
pub fn suspects(record: &Record, nodes: usize, method: Method, now: Time) -> Vec<NodeSet> {
    NodeSet::first(nodes).iter().map(|by| record.suspects(by, method, (nodes, now))).collect()
}
