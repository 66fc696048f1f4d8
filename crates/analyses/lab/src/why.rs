//! The causal past of an event: all events that happened before it (Lamport, CACM 21(7), 1978).
//!
//! The past is computed from a run's trace, so this module works for any diagram. As in
//! [`crate::trace`], a message for a paused process counts from its arrival.
//!
//! A *target* is the id of something that a reader can point at, such as a message or a process. A
//! *step* is an input to a process (an arrival, a timeout, an invocation or a fault) together with
//! the events that handling it produces. An event's *trigger* is its direct cause: the start of its
//! step, the sending of its message, or the step that set its timer.

use figure::names::{Names, node};
use figure::{Figure, image};
use figure::{HistoryEventKind, RunTarget, TraceEvent, TraceKind, TraceMessage, Verdict};
use i18n::tr;
use machine::Time;
use scene::Target;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The reason why a causal past cannot be computed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The query is malformed.
    #[error("{}", tr!(
        "invalid target {query}; expected a target and a time in seconds, such as o:3@1.5",
        query = format!("{:?}", .0)
    ))]
    Unreadable(String),
    /// The run has no event for the target up to that time.
    #[error("{}", tr!("this run has no event for {target} up to {time} s", target = .0, time = .1))]
    NoEvent(String, Time),
    /// No event has caused the verdict with this label yet.
    #[error("{}", tr!(
        "no event has caused {label} so far; it follows from the settings",
        label = format!("{:?}", .0)
    ))]
    NoCause(String),
}

/// The causal past of an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Past"))]
pub struct CausalPast {
    /// The number of events that happened before the event.
    pub events: usize,
    /// The targets of their processes, operations and messages, each with its earliest time in
    /// microseconds.
    pub targets: Vec<(u64, String)>,
    /// The event, the event that triggered it, and so on back to the first cause.
    pub path: Vec<Cause>,
}

/// A step on the path to the first cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Cause {
    /// The time in microseconds.
    pub at: u64,
    /// The description of the event, in whole sentences.
    pub words: String,
    /// The target of the event's message, operation or process.
    pub target: String,
}

/// Returns the causal past for a query such as `o:3@1.5`, which is a target and a time in seconds.
///
/// The target is a message (`m:ID`), an operation (`o:INDEX`), the state of a process (`n:NAME`) or
/// a verdict (`verdict:ID`).
///
/// # Errors
/// Fails if the query is malformed, or if its target has no event up to that time.
pub fn causal_past(figure: &mut Figure, query: &str) -> Result<CausalPast, Error> {
    let (target, time) = parse_query(query).ok_or_else(|| Error::Unreadable(query.to_owned()))?;
    let target = &target;
    while figure.work(image::SLICE) {}
    figure.seek(time.min(figure.computed_until()));
    let graph = CausalGraph::of(figure, time);
    let event = graph.find(figure, target);
    let event = event.ok_or_else(|| match verdict(figure, target) {
        Some(verdict) => Error::NoCause(verdict.label),
        None => Error::NoEvent(target.to_string(), time),
    })?;
    let past = graph.past(event);
    let triggers = std::iter::successors(Some(event), |index| graph.trigger(*index)).collect();
    let is_undecided = verdict(figure, target).is_some_and(|verdict| verdict.since.is_none());
    let mut path = graph.describe_path(figure, &triggers);
    if is_undecided {
        path[0].words.push(' ');
        path[0].words +=
            tr!("No single event decided this verdict; this is only the latest event.");
    }
    // `past` includes the event itself.
    Ok(CausalPast { events: past.len() - 1, targets: graph.targets(&past), path })
}

fn verdict(figure: &Figure, target: &Target) -> Option<Verdict> {
    let RunTarget::Verdict(id) = target.decode()? else { return None };
    figure.report().verdicts.into_iter().find(|verdict| verdict.id == id)
}

fn parse_query(query: &str) -> Option<(Target, Time)> {
    let (target, seconds) = query.split_once('@')?;
    Some((Target::parse(target), Time::us(params::parse_duration_us(seconds).ok()?)))
}

/// An event at a process, with its two direct predecessors.
struct Event {
    at: Time,
    kind: TraceKind,
    /// The target of its process.
    process: Target,
    /// The id of its process.
    node: String,
    /// For a message, the id of the process at its other end.
    peer: Option<String>,
    /// The target of its message or operation.
    subject: Option<Target>,
    /// Other targets that show the event.
    targets: Vec<Target>,
    /// True for a client's invocation, which no other event triggers.
    is_invocation: bool,
    /// The previous event at the same process.
    previous: Option<usize>,
    /// For an arrival, the event that sent the message.
    sent: Option<usize>,
    /// For a timeout, the time at which its timer was set.
    timer_set_at: Option<Time>,
}

impl Event {
    /// Describes the event from its kind alone, because the text of a trace is not translated.
    fn sentence(&self) -> String {
        let node = node::marked(&self.node);
        match (self.kind, self.peer.as_ref().map(node::marked)) {
            (TraceKind::Sent, Some(peer)) => tr!("{node} sends a message to {peer}."),
            (TraceKind::Arrived, Some(peer)) => tr!("{node} receives a message from {peer}."),
            (TraceKind::Timeout, _) => tr!("A timer of {node} runs out."),
            (TraceKind::Suspected, _) => tr!("{node} begins to suspect a process."),
            (TraceKind::Trusted, _) => tr!("{node} stops suspecting a process."),
            (TraceKind::Client, _) if self.is_invocation => tr!("{node} begins an operation."),
            (TraceKind::Client, _) if self.subject.is_some() => tr!("An operation of {node} ends."),
            (TraceKind::Crash, _) => tr!("{node} crashes."),
            (TraceKind::Restart, _) => tr!("{node} restarts."),
            (TraceKind::Pause, _) => tr!("{node} is paused."),
            (TraceKind::Resume, _) => tr!("{node} resumes."),
            _ => tr!("{node} takes a step."),
        }
    }

    fn begins_step(&self) -> bool {
        use TraceKind::{Arrived, Crash, Pause, Restart, Resume, Timeout};
        self.is_invocation
            || matches!(self.kind, Arrived | Timeout | Crash | Restart | Pause | Resume)
    }
}

/// The happened-before relation as a graph. Each event comes after its predecessors in the list.
struct CausalGraph {
    events: Vec<Event>,
}

impl CausalGraph {
    /// Builds the graph from the events up to `until` that belong to a process.
    fn of(figure: &Figure, until: Time) -> Self {
        let mut events = Vec::new();
        // Both maps hold indices into `events`.
        let (mut last_by_process, mut send_by_message) = (BTreeMap::new(), BTreeMap::new());
        let mut operations = operations(figure);
        figure.trace(&mut |traced| {
            let &TraceEvent {
                at, kind, ref process, ref message, ref targets, timer_set_at, ..
            } = traced;
            let Some(process) = process.as_ref().filter(|_| at <= until) else { return };
            let peer = message.as_ref().map(|TraceMessage { from, to, .. }| {
                if kind == TraceKind::Sent { to.clone() } else { from.clone() }
            });
            let message = message.as_ref().map(|message| message.id);
            // The trace's client events correspond, in order, to the events of the history.
            let operation = if kind == TraceKind::Client { operations.next() } else { None };
            let subject = message.and_then(|id| id.try_into().ok()).map(RunTarget::Message);
            let subject = subject.or(operation.map(|(index, _)| RunTarget::Operation(index)));
            let event = Event {
                at,
                kind,
                process: RunTarget::Process(process).into(),
                node: process.clone(),
                peer,
                subject: subject.map(Target::from),
                targets: targets.clone(),
                is_invocation: operation.is_some_and(|(_, kind)| kind == HistoryEventKind::Invoke),
                timer_set_at,
                previous: last_by_process.insert(process.clone(), events.len()),
                sent: message.and_then(|id| send_by_message.remove(&id)),
            };
            if let (TraceKind::Sent, Some(id)) = (kind, message) {
                send_by_message.insert(id, events.len());
            }
            events.push(event);
        });
        Self { events }
    }

    /// Returns the index of the last event that concerns a target. For a verdict, this is the last
    /// event that could have decided it.
    fn find(&self, figure: &Figure, target: &Target) -> Option<usize> {
        let shows = |event: &Event| event.targets.contains(target);
        let Some(verdict) = verdict(figure, target) else {
            // A message has the past of its sender, not that of its receiver.
            let is_subject =
                |event: &Event| event.subject.as_ref() == Some(target) && event.sent.is_none();
            return self
                .events
                .iter()
                .rposition(|event| event.process == *target || is_subject(event) || shows(event));
        };
        let decided_at = verdict.since.unwrap_or(figure.now());
        // If no event has the verdict as a target, any event may have decided it.
        let is_global = !self.events.iter().any(shows);
        let could_decide = |event: &Event| match event.kind {
            _ if event.is_invocation => false,
            TraceKind::Sent => false,
            TraceKind::Arrived | TraceKind::Timeout => event.at == decided_at,
            _ => event.at <= decided_at,
        };
        self.events.iter().rposition(|event| (is_global || shows(event)) && could_decide(event))
    }

    /// Returns the indices of an event and of all events that happened before it.
    fn past(&self, event: usize) -> BTreeSet<usize> {
        let (mut past, mut stack) = (BTreeSet::new(), vec![event]);
        while let Some(index) = stack.pop() {
            if past.insert(index) {
                stack
                    .extend(self.events[index].previous.into_iter().chain(self.events[index].sent));
            }
        }
        past
    }

    /// Returns the targets of the events in `past`, each with its earliest time. A message is
    /// included only if its arrival is in `past`, or if its sending is the last event.
    fn targets(&self, past: &BTreeSet<usize>) -> Vec<(u64, String)> {
        let (mut seen, mut targets) = (BTreeSet::new(), Vec::new());
        for index in past {
            let event = &self.events[*index];
            let includes_subject = event.kind != TraceKind::Sent || past.last() == Some(index);
            // An arrival counts from the time at which its message was sent.
            let since = self.events[event.sent.unwrap_or(*index)].at.as_us();
            let subject = event.subject.iter().filter(|_| includes_subject);
            for target in subject.chain([&event.process]).chain(&event.targets) {
                if seen.insert(target) {
                    targets.push((since, target.to_string()));
                }
            }
        }
        targets
    }

    /// Returns the event that triggered the event at `index`, or `None` for a first cause.
    fn trigger(&self, index: usize) -> Option<usize> {
        let event = &self.events[index];
        if !event.begins_step() {
            return self.step_before(index, event.at);
        }
        // An arrival's trigger is the sending, and a timeout's is the step that set its timer. If
        // that step is itself a timeout, as with a periodic timer, the search goes further back.
        let setter = |index: &usize| self.step_before(*index, self.events[*index].timer_set_at?);
        let mut setters = std::iter::successors(setter(&index), setter);
        event.sent.or_else(|| setters.find(|index| self.events[*index].timer_set_at.is_none()))
    }

    /// Returns the first event of the last step that the process took at `time`, before its event
    /// at `index`.
    fn step_before(&self, index: usize, time: Time) -> Option<usize> {
        let earlier = std::iter::successors(self.events[index].previous, |index| {
            self.events[*index].previous
        });
        let mut not_before_time = earlier.take_while(|index| self.events[*index].at >= time);
        not_before_time
            .find(|index| self.events[*index].at == time && self.events[*index].begins_step())
    }

    /// Describes the events of `path`, latest first.
    fn describe_path(&self, figure: &mut Figure, path: &BTreeSet<usize>) -> Vec<Cause> {
        let names = Names::parse(&figure.link(false).names, &mut Vec::new())
            .with_aliases(figure.entry().process);
        let playhead = figure.now();
        let mut causes = Vec::new();
        for event in path.iter().map(|index| &self.events[*index]) {
            let mut words = names.applied(event.sentence());
            // The figure describes the event's message, operation or other object as it was then.
            figure.seek(event.at);
            let process = (event.kind == TraceKind::Server).then_some(&event.process);
            let mut objects = event.subject.iter().chain(event.targets.first()).chain(process);
            if let Some(details) = objects.find_map(|object| figure.describe(object)) {
                words = format!("{words} {details}");
            }
            let target = event.targets.first().or(event.subject.as_ref()).unwrap_or(&event.process);
            causes.push(Cause { at: event.at.as_us(), words, target: target.to_string() });
        }
        figure.seek(playhead);
        causes.reverse();
        causes
    }
}

/// Returns the operation index and the kind of each event in the client history.
fn operations(figure: &Figure) -> impl Iterator<Item = (usize, HistoryEventKind)> {
    let (mut count, mut open_by_process) = (0, BTreeMap::new());
    figure.history().into_iter().map(move |event| {
        if event.kind == HistoryEventKind::Invoke {
            open_by_process.insert(event.process, count);
            count += 1;
        }
        (open_by_process.get(&event.process).copied().unwrap_or_default(), event.kind)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{open, trace};

    /// c1 writes before and during a partition. Then c2 reads on the other side of the partition.
    const PROOF: &str = "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=3s\
                         &ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6,h@2.6";

    fn past_of(link: &str, query: &str) -> Result<CausalPast, Error> {
        causal_past(&mut open::link(&params::Link::stored_text(link)).expect("a run").0, query)
    }

    #[test]
    fn a_stale_read_has_the_first_write_in_its_past_and_not_the_second() {
        let past = past_of(PROOF, "o:2@3").expect("the read");
        let operations =
            past.targets.iter().map(|(_, target)| target).filter(|target| target.starts_with("o:"));
        assert_eq!(operations.collect::<Vec<_>>(), ["o:0", "o:2"]);
        assert_eq!(past_of(PROOF, "verdict:linearizable@3"), Ok(past));
    }

    #[test]
    fn a_path_leads_from_a_response_to_its_invocation() {
        let path = past_of(PROOF, "o:0@3").expect("the write").path;
        assert!(
            path[0].words.starts_with("An operation of c1 ends. ") && path.len() > 4,
            "{path:?}"
        );
        assert_eq!(path.last().map(|first| (first.at, &*first.target)), Some((450_000, "o:0")));
    }

    #[test]
    fn a_path_leads_from_a_timeout_to_the_step_that_set_the_timer() {
        let path = past_of(PROOF, "o:2@3").expect("the read").path;
        assert!(path.iter().any(|cause| cause.words == "A timer of C runs out."), "{path:?}");
        assert_eq!(path.last().map(|first| (first.at, &*first.target)), Some((1_600_000, "o:2")));
    }

    #[test]
    fn a_path_uses_the_names_of_the_link_and_no_text_of_the_trace() {
        let path = past_of(&format!("{PROOF}&names=c1:Alice"), "o:0@3").expect("the write").path;
        assert!(path[0].words.starts_with("An operation of Alice ends."), "{path:?}");
        let path = i18n::with_translator(|_, _| Some("…"), || past_of(PROOF, "o:0@3"))
            .expect("the write")
            .path;
        let has_word = |cause: &Cause| {
            cause.words.as_bytes().windows(3).any(|it| it.iter().all(u8::is_ascii_lowercase))
        };
        assert!(!path.iter().any(has_word), "{path:?}");
    }

    #[test]
    fn an_unchanged_verdict_is_not_attributed_to_one_event() {
        let path = past_of(PROOF, "verdict:linearizable@0.7").expect("the verdict").path;
        assert!(path[0].words.contains("No single event"), "{path:?}");
    }

    #[test]
    fn the_causal_past_agrees_with_vector_clocks() {
        for link in [
            "cap?mode=cp&len=1s&loss=5%&dup=5%&crash=60",
            "layers?show=pbft",
            "bivalence",
            "hol?n=30",
        ] {
            let (mut figure, _) = open::link(&params::Link::stored_text(link)).expect("a run");
            image::run_to_end(&mut figure);
            let log = crate::collect_lines(|line| {
                trace::write(&figure, trace::TraceFormat::Shiviz, line);
            });
            let clock = |line: &str| serde_json::from_str(line.split_once(' ')?.1).ok();
            let clocks: Vec<BTreeMap<String, u64>> = log.lines().filter_map(clock).collect();
            let graph = CausalGraph::of(&figure, figure.end());
            assert!(clocks.len() == graph.events.len() && clocks.len() > 30, "{link}");
            for (event, clock) in clocks.iter().enumerate().step_by(7) {
                let before = |index: &usize| {
                    clocks[*index].iter().all(|(process, count)| Some(count) <= clock.get(process))
                };
                assert_eq!(graph.past(event), (0..clocks.len()).filter(before).collect(), "{link}");
            }
        }
    }

    #[test]
    fn invalid_queries_return_specific_errors() {
        assert!(matches!(past_of("layers", "verdict:possible@0"), Err(Error::NoCause(_))));
        assert_eq!(past_of(PROOF, "o:2"), Err(Error::Unreadable("o:2".into())));
        assert_eq!(past_of(PROOF, "o:2@1"), Err(Error::NoEvent("o:2".into(), Time::s(1))));
    }

    #[test]
    fn the_past_of_a_late_frame_has_an_acknowledgement_and_only_one_transport() {
        let link = "hol?mode=window&loss=0%&ev=d3@0";
        let past = past_of(link, "d:TCP:3@9").expect("the frame");
        // Every message that the sender, TCP.A, receives is an acknowledgement.
        assert!(
            past.path.iter().any(|cause| cause.words.starts_with("TCP.A receives")),
            "{:?}",
            past.path
        );
        assert!(past.targets.iter().any(|target| target.1 == "p:TCP:3"), "the lost packet");
        for past in [past, past_of(link, "verdict:tcp-held@9").expect("the verdict")] {
            assert!(past.targets.iter().all(|target| !target.1.contains("QUIC")));
        }
    }

    #[test]
    fn a_delivery_of_the_undecided_run_goes_back_to_a_first_message() {
        let past = past_of("bivalence", "turn:9@9").expect("the delivery");
        assert_eq!(
            (&*past.path[0].target, past.path.last().map(|cause| cause.at)),
            ("turn:9", Some(0))
        );
        assert!(past.path.len() > 2, "{:?}", past.path);
    }
}
