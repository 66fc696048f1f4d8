//! The recorded causes of a suspicion, and the sentences that state them.
//!
//! In a pair of nodes, `by` monitors `of`. The causes come from that pair's own heartbeats, or from
//! the message that carried the suspicion, and never from the settings.

use super::clocks::NORMAL;
use super::heartbeats::{Loss, Silence};
use super::params::{HeartbeatChoice, Params};
use super::record::{ProcessEventKind, Record, SuspicionChange};
use super::text;
use figure::{Cause, Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use scene::chart::format_short;
use scene::number::duration;

/// One reason why a suspicion began.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A message from this node carried the suspicion.
    Adopted(NodeId),
    /// The monitoring node resumed, and its timer expired before it read a waiting heartbeat.
    MonitorPaused,
    /// Heartbeats were not sent, because the monitored node had crashed.
    SenderCrashed,
    /// Heartbeats were not sent, because the monitored node was paused.
    SenderPaused,
    /// This many heartbeats were lost.
    Lost(Loss, u32),
    /// This many heartbeats were due, but still on their way.
    Late(u32),
    /// This node's clock ran at this percentage of its speed. A fast clock shortens the monitoring
    /// node's timeout, and a slow clock spreads out the monitored node's heartbeats.
    Clock(NodeId, u16),
    /// The detector waited for less than one heartbeat interval.
    Early,
    /// The monitoring node has restarted, and no heartbeat has reached it since.
    MonitorRestarted,
}

/// The start of a suspicion, with its recorded causes.
pub struct Diagnosis {
    change: SuspicionChange,
    /// The heartbeat interval.
    interval: Time,
    /// The length of the silence, if the detector timed the suspect's own periodic heartbeats.
    pub silence: Option<Time>,
    /// The causes, with the most important first. Each has the time of an event that shows it.
    pub origins: Vec<(Origin, Time)>,
}

/// Returns true if the selected detector of `by` gets periodic heartbeats from `of` itself.
pub fn has_heartbeats(params: &Params, (by, of): (NodeId, NodeId)) -> bool {
    let is_predecessor = (of.0 + 1) % params.nodes() as u8 == by.0;
    params.method() != Method::Swim && (params.topology == HeartbeatChoice::All || is_predecessor)
}

/// Creates a fact about a monitoring and a monitored node.
pub fn pair_fact(kind: FactKind, (by, of): (NodeId, NodeId)) -> Fact {
    Fact::new(kind).with("node", by).with("peer", of)
}

impl Diagnosis {
    /// Finds the causes of the suspicion that `change` starts.
    pub fn of(params: &Params, record: &Record, change: &SuspicionChange) -> Self {
        let (pair @ (by, of), at) = (change.pair(), change.at);
        let interval = params.heartbeat;
        let mut diagnosis = Self { change: *change, interval, silence: None, origins: Vec::new() };
        let origins = &mut diagnosis.origins;
        origins.extend(change.informant.map(|informant| (Origin::Adopted(informant), at)));
        if !origins.is_empty() || !has_heartbeats(params, pair) {
            return diagnosis;
        }
        let started = record.last_event(by, &ProcessEventKind::Restarted(false), at);
        let silence = record.silence(pair, started.unwrap_or_default(), at);
        let has_just_resumed = record.last_event(by, &ProcessEventKind::Resumed, at) == Some(at);
        let paused = record.last_event(by, &ProcessEventKind::Paused, at);
        if has_just_resumed && silence.has_heard && paused <= Some(silence.since) {
            origins.push((Origin::MonitorPaused, silence.since));
            return diagnosis;
        }
        let expected = (at - silence.since).as_us() / interval.as_us();
        if silence.sent < expected {
            origins.extend(interruption(record, of, &silence));
            let slow = record.clocks.speeds(of, silence.due).min().filter(|it| *it < NORMAL);
            origins.extend(slow.map(|percent| (Origin::Clock(of, percent), at)));
        }
        for (loss, (count, last)) in Loss::ALL.into_iter().zip(silence.lost) {
            origins.extend((count > 0).then_some((Origin::Lost(loss, count), last)));
        }
        let fast = record.clocks.speeds(by, (silence.since, at)).max().filter(|it| *it > NORMAL);
        origins.extend(fast.map(|percent| (Origin::Clock(by, percent), at)));
        if expected == 0 {
            let own_wait =
                (at - silence.since) * u64::from(fast.unwrap_or(NORMAL)) / u64::from(NORMAL);
            origins.extend((own_wait < interval).then_some((Origin::Early, silence.since)));
        } else if let Some(sent) = silence.late.first() {
            origins.push((Origin::Late(silence.late.len() as u32), *sent));
        }
        if !silence.has_heard {
            origins.extend(started.map(|started| (Origin::MonitorRestarted, started)));
        }
        let length = at - silence.since;
        // A node's clock ticks 32 times per heartbeat, which blurs the end of a timeout. After a
        // start or a pause, the detector has timed only a part of the silence.
        let is_timeout = length.as_us().abs_diff(params.timeout.as_us()) <= interval.as_us() / 16;
        diagnosis.silence = match params.method() {
            Method::Fixed => is_timeout.then_some(params.timeout),
            _ => silence.has_heard.then_some(length),
        };
        diagnosis
    }

    /// Finds the causes of the suspicion that a pair has at `now`, if it has one.
    pub fn current(
        params: &Params,
        record: &Record,
        pair: (NodeId, NodeId),
        now: Time,
    ) -> Option<Self> {
        let change = record.last_change(pair, params.method(), now)?;
        change.note.suspects.then(|| Self::of(params, record, change))
    }

    /// Returns each cause with its sentence.
    pub fn causes(&self) -> Vec<Cause> {
        self.origins.iter().map(|&(origin, at)| self.cause(origin).rests_on(at)).collect()
    }

    /// Appends the sentence of each cause to a text.
    pub fn explain(&self, text: &mut String) {
        for cause in self.causes() {
            *text = sentences(text, &cause.sentence);
        }
    }

    fn cause(&self, origin: Origin) -> Cause {
        let fact = |kind| pair_fact(kind, self.change.pair()).with("at", self.change.at);
        let (by, of) = text::ids(self.change.pair());
        let (fact, sentence) = match origin {
            Origin::Adopted(informant) => (
                fact(FactKind::SuspicionAdopted).with("from", informant),
                tr!("The suspicion came in a message from {node}.", node = text::id(informant)),
            ),
            Origin::MonitorPaused => (
                fact(FactKind::MonitorPaused),
                tr!(
                    "Node {by} had been paused, and had not yet read a heartbeat that was waiting."
                ),
            ),
            Origin::SenderCrashed => {
                (fact(FactKind::SenderCrashed), tr!("The crash of {of} stopped its heartbeats."))
            }
            Origin::SenderPaused => {
                (fact(FactKind::SenderPaused), tr!("The pause of {of} stopped its heartbeats."))
            }
            Origin::Lost(loss, count) => {
                let (reason, sentence) = describe_loss(loss, count);
                (
                    fact(FactKind::HeartbeatsLost).with("reason", reason).with("count", count),
                    sentence,
                )
            }
            Origin::Late(count) => (
                fact(FactKind::HeartbeatsLate).with("count", count),
                tr!("One heartbeat was late." | "{count} heartbeats were late." % count),
            ),
            Origin::Clock(node, percent) => (
                fact(FactKind::ClockRate).with("clock", node).with("percent", percent),
                tr!(
                    "{node}'s clock ran at {factor} times its normal speed.",
                    node = text::id(node),
                    factor = format_short(f64::from(percent) / f64::from(NORMAL))
                ),
            ),
            Origin::Early => (
                fact(FactKind::HeartbeatNotDue),
                tr!(
                    "Heartbeats are sent only every {interval}.",
                    interval = duration(self.interval.as_us())
                ),
            ),
            Origin::MonitorRestarted => (
                fact(FactKind::MonitorRestarted),
                tr!("Since its restart, {by} had not heard {of}."),
            ),
        };
        Cause::new(fact, sentence)
    }
}

/// Returns the last crash or pause of the sender that lasted into the period of the due heartbeats.
fn interruption(record: &Record, sender: NodeId, silence: &Silence) -> Option<(Origin, Time)> {
    let (from, to) = silence.due;
    let mut last = None;
    for event in record.events_until(to).iter().filter(|event| event.node == sender) {
        match event.kind {
            ProcessEventKind::Crashed => last = Some((Origin::SenderCrashed, event.at)),
            ProcessEventKind::Paused => last = Some((Origin::SenderPaused, event.at)),
            ProcessEventKind::Restarted(_) | ProcessEventKind::Resumed if event.at <= from => {
                last = None;
            }
            _ => {}
        }
    }
    last
}

/// Returns the id of a reason for lost heartbeats, and its sentence.
fn describe_loss(loss: Loss, count: u32) -> (&'static str, String) {
    match loss {
        Loss::FailedLink => (
            "failed-link",
            tr!("The link had lost a heartbeat by then."
                | "The link had lost {count} heartbeats by then." % count),
        ),
        Loss::DegradedLink => (
            "degraded-link",
            tr!("The degraded link lost a heartbeat in that silence."
                | "The degraded link lost {count} heartbeats in that silence." % count),
        ),
        Loss::Random => (
            "random",
            tr!("One heartbeat was lost at random."
                | "{count} heartbeats were lost at random." % count),
        ),
        Loss::Dropped => (
            "dropped",
            tr!("One heartbeat was dropped on purpose."
                | "{count} heartbeats were dropped on purpose." % count),
        ),
        Loss::Overflow => (
            "overflow",
            tr!("A full queue lost a heartbeat." | "A full queue lost {count} heartbeats." % count),
        ),
    }
}
