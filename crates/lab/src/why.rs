//! The causal past of an event: all events that happened before it (Lamport, CACM 21(7), 1978).
//!
//! The past is computed from a run's trace, so this module works for any diagram. As in
//! [`crate::trace`], a message for a paused process counts from its arrival.

use figure::{Figure, image};
use figure::{HistoryEventKind, RunTarget, TraceEvent, TraceKind, Verdict};
use machine::Time;
use scene::Target;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The reason why a causal past cannot be computed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The query is malformed.
    #[error("invalid target {0:?}; expected a target and a time in seconds, such as o:3@1.5")]
    Unreadable(String),
    /// The run has no event for the target up to that time.
    #[error("this run has no event for {0} up to {1} s")]
    NoEvent(String, Time),
    /// No event has caused the verdict with this label yet.
    #[error("no event has caused {0:?} so far; it follows from the settings")]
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
    /// The description of the event.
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
pub fn causal_past(figure: &mut dyn Figure, question: &str) -> Result<CausalPast, Error> {
    let (target, moment) = read(question).ok_or_else(|| Error::Unreadable(question.to_owned()))?;
    let target = &target;
    while figure.work(image::SLICE) {}
    figure.seek(moment.min(figure.computed_until()));
    let order = CausalGraph::of(figure, moment);
    let event = order.find(figure, target);
    let event = event.ok_or_else(|| match verdict(figure, target) {
        Some(verdict) => Error::NoCause(verdict.label),
        None => Error::NoEvent(target.to_string(), moment),
    })?;
    let past = order.past(event);
    let path = std::iter::successors(Some(event), |at| order.trigger(*at)).collect();
    let mut path = order.tell(figure, &path);
    if verdict(figure, target).is_some_and(|verdict| verdict.since.is_none()) {
        path[0].words += ". No single event decided this verdict; this is only the latest event";
    }
    Ok(CausalPast { events: past.len() - 1, targets: order.targets(&past), path })
}

fn verdict(figure: &dyn Figure, target: &Target) -> Option<Verdict> {
    let RunTarget::Verdict(id) = target.decode()? else { return None };
    figure.report().verdicts.into_iter().find(|verdict| verdict.id == id)
}

fn read(question: &str) -> Option<(Target, Time)> {
    let (target, seconds) = question.split_once('@')?;
    Some((Target::parse(target), Time::us(params::parse_duration_us(seconds).ok()?)))
}

/// An event at a process, with its two direct predecessors.
struct Event {
    at: Time,
    kind: TraceKind,
    /// The target of its process.
    process: Target,
    /// The target of its message or operation.
    about: Option<Target>,
    /// Other targets that show the event.
    targets: Vec<Target>,
    /// True for a client's invocation, which no other event triggers.
    is_call: bool,
    /// The previous event at the same process.
    previous: Option<usize>,
    /// For an arrival, the event that sent the message.
    sent: Option<usize>,
    /// For a timeout, the time at which its timer was set.
    set: Option<Time>,
}

impl Event {
    fn begins_step(&self) -> bool {
        use TraceKind::{Arrived, Crash, Pause, Restart, Resume, Timeout};
        self.is_call || matches!(self.kind, Arrived | Timeout | Crash | Restart | Pause | Resume)
    }
}

/// The happened-before relation as a graph. Each event comes after its predecessors in the list.
struct CausalGraph(Vec<Event>);

impl CausalGraph {
    fn of(figure: &dyn Figure, until: Time) -> Self {
        let (mut events, mut last, mut sent) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        let mut operations = operations(figure);
        figure.trace(&mut |traced| {
            let &TraceEvent { at, kind, ref process, ref message, ref targets, set, .. } = traced;
            let Some(process) = process.as_ref().filter(|_| at <= until) else { return };
            let message = message.as_ref().map(|message| message.id);
            let operation = if kind == TraceKind::Client { operations.next() } else { None };
            let about = message.and_then(|id| id.try_into().ok()).map(RunTarget::Message);
            let about = about.or(operation.map(|(index, _)| RunTarget::Operation(index)));
            let event = Event {
                at,
                kind,
                process: RunTarget::Process(process).into(),
                about: about.map(Target::from),
                targets: targets.clone(),
                is_call: operation.is_some_and(|(_, told)| told == HistoryEventKind::Invoke),
                set,
                previous: last.insert(process.clone(), events.len()),
                sent: message.and_then(|id| sent.remove(&id)),
            };
            sent.extend(message.filter(|_| kind == TraceKind::Sent).map(|id| (id, events.len())));
            events.push(event);
        });
        Self(events)
    }

    /// The last event of a target; of a verdict the last thing that a process noted before it turned.
    fn find(&self, figure: &dyn Figure, target: &Target) -> Option<usize> {
        let shows = |event: &Event| event.targets.contains(target);
        let Some(verdict) = verdict(figure, target) else {
            // A message has the past of its sender, not that of its receiver.
            let about =
                |event: &Event| event.about.as_ref() == Some(target) && event.sent.is_none();
            return self
                .0
                .iter()
                .rposition(|event| event.process == *target || about(event) || shows(event));
        };
        let turned = verdict.since.unwrap_or(figure.now());
        // A verdict that no event names is of the whole run.
        let is_of_all = !self.0.iter().any(shows);
        self.0.iter().rposition(|event| {
            let is_note =
                !matches!(event.kind, TraceKind::Sent | TraceKind::Arrived | TraceKind::Timeout);
            (is_of_all || shows(event))
                && !event.is_call
                && (event.at < turned && is_note
                    || event.at == turned && event.kind != TraceKind::Sent)
        })
    }

    /// An event and all that happened before it.
    fn past(&self, event: usize) -> BTreeSet<usize> {
        let (mut past, mut open) = (BTreeSet::new(), vec![event]);
        while let Some(at) = open.pop() {
            if past.insert(at) {
                open.extend(self.0[at].previous.into_iter().chain(self.0[at].sent));
            }
        }
        past
    }

    /// What shows these events. A message counts where it arrived among them, or is the last of them.
    fn targets(&self, past: &BTreeSet<usize>) -> Vec<(u64, String)> {
        let (mut seen, mut targets) = (BTreeSet::new(), Vec::new());
        for at in past {
            let event = &self.0[*at];
            let counts = event.kind != TraceKind::Sent || past.last() == Some(at);
            let since = self.0[event.sent.unwrap_or(*at)].at.as_us();
            for target in
                event.about.iter().filter(|_| counts).chain([&event.process]).chain(&event.targets)
            {
                if seen.insert(target) {
                    targets.push((since, target.to_string()));
                }
            }
        }
        targets
    }

    /// The event that made a process take the step which an event belongs to; none for a first cause.
    fn trigger(&self, at: usize) -> Option<usize> {
        let event = &self.0[at];
        if !event.begins_step() {
            return self.step_before(at, event.at);
        }
        // A timeout goes back to what set its timer, past the ticks of a timer that sets itself.
        let setter = |at: &usize| self.step_before(*at, self.0[*at].set?);
        let mut setters = std::iter::successors(setter(&at), setter);
        event.sent.or_else(|| setters.find(|at| self.0[*at].set.is_none()))
    }

    /// The beginning of the last step that an event's process took at a moment, before that event.
    fn step_before(&self, at: usize, moment: Time) -> Option<usize> {
        let earlier = std::iter::successors(self.0[at].previous, |at| self.0[*at].previous);
        let mut since = earlier.take_while(|at| self.0[*at].at >= moment);
        since.find(|at| self.0[*at].at == moment && self.0[*at].begins_step())
    }

    /// Some events in words, the last first. The trace is read again, so that no other texts are kept.
    fn tell(&self, figure: &dyn Figure, path: &BTreeSet<usize>) -> Vec<Cause> {
        let (mut index, mut causes) = (0, Vec::new());
        figure.trace(&mut |traced| {
            if traced.process.is_some() && path.contains(&index) {
                let event = &self.0[index];
                let target = event
                    .targets
                    .first()
                    .or(event.about.as_ref())
                    .unwrap_or(&event.process)
                    .to_string();
                causes.push(Cause { at: event.at.as_us(), words: words(traced), target });
            }
            index += usize::from(traced.process.is_some());
        });
        causes.reverse();
        causes
    }
}

/// For each call and return of the history, the index of its operation.
fn operations(figure: &dyn Figure) -> impl Iterator<Item = (usize, HistoryEventKind)> {
    let (mut count, mut open) = (0, BTreeMap::new());
    figure.history().into_iter().map(move |event| {
        if event.told == HistoryEventKind::Invoke {
            open.insert(event.process, count);
            count += 1;
        }
        (open.get(&event.process).copied().unwrap_or_default(), event.told)
    })
}

/// An event as a sentence without its moment.
pub(crate) fn words(TraceEvent { kind, process, message, text, .. }: &TraceEvent) -> String {
    let carried = |id| text.split_once(&format!("#{id} ")).map_or(text.as_str(), |(_, what)| what);
    match (kind, message) {
        (TraceKind::Sent, Some(it)) => {
            format!("{} sends to {}: {}", it.from, it.to, carried(it.id))
        }
        (TraceKind::Lost, Some(it)) => {
            format!("lost from {} to {}: {}", it.from, it.to, carried(it.id))
        }
        (_, Some(it)) if carried(it.id) != text => {
            format!("{} receives from {}: {}", it.to, it.from, carried(it.id))
        }
        (_, Some(it)) => format!("{} receives from {}", it.to, it.from),
        (TraceKind::Timeout, _) => {
            format!("a timer of {} runs out", process.as_deref().unwrap_or("?"))
        }
        _ => text.trim_start_matches("client ").trim_start_matches("server ").to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{open, trace};

    /// c1 writes twice, the second time behind a cut; then c2 reads on the other side.
    const PROOF: &str = "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=3s\
                         &ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6,h@2.6";

    fn ask(link: &str, question: &str) -> Result<CausalPast, Error> {
        causal_past(open::link(link).expect("a run").0.as_mut(), question)
    }

    #[test]
    fn a_stale_read_has_the_first_write_in_its_past_and_not_the_second() {
        let past = ask(PROOF, "o:2@3").expect("the read");
        let operations = past.targets.iter().map(|(_, it)| it).filter(|it| it.starts_with("o:"));
        assert_eq!(operations.collect::<Vec<_>>(), ["o:0", "o:2"]);
        assert_eq!(ask(PROOF, "verdict:linearizable@3"), Ok(past));
    }

    #[test]
    fn a_path_leads_from_an_answer_back_to_its_call() {
        let path = ask(PROOF, "o:0@3").expect("the write").path;
        assert!(path[0].words.starts_with("c1 is told") && path.len() > 4, "{path:?}");
        assert_eq!(path.last().map(|first| (first.at, &*first.target)), Some((450_000, "o:0")));
    }

    #[test]
    fn a_path_leads_through_a_timeout_to_what_set_the_timer() {
        let path = ask(PROOF, "o:2@3").expect("the read").path;
        assert!(path.iter().any(|it| it.words == "a timer of C runs out"), "{path:?}");
        assert_eq!(path.last().map(|first| (first.at, &*first.target)), Some((1_600_000, "o:2")));
    }

    #[test]
    fn a_verdict_that_never_turned_is_not_laid_to_one_event() {
        let path = ask(PROOF, "verdict:linearizable@0.7").expect("the verdict").path;
        assert!(path[0].words.contains("No single event"), "{path:?}");
    }

    #[test]
    fn the_past_is_what_vector_clocks_say() {
        for link in [
            "cap?mode=cp&len=1s&loss=5%&dup=5%&crash=60",
            "layers?show=pbft",
            "bivalence",
            "hol?n=30",
        ] {
            let (mut figure, _) = open::link(link).expect("a run");
            image::run_to_end(figure.as_mut());
            let log = crate::collect_lines(|line| {
                trace::write(figure.as_ref(), trace::TraceFormat::Shiviz, line);
            });
            let clock = |line: &str| serde_json::from_str(line.split_once(' ')?.1).ok();
            let clocks: Vec<BTreeMap<String, u64>> = log.lines().filter_map(clock).collect();
            let order = CausalGraph::of(figure.as_ref(), figure.end());
            assert!(clocks.len() == order.0.len() && clocks.len() > 30, "{link}");
            for (event, clock) in clocks.iter().enumerate().step_by(7) {
                let before =
                    |at: &usize| clocks[*at].iter().all(|(of, n)| Some(n) <= clock.get(of));
                assert_eq!(order.past(event), (0..clocks.len()).filter(before).collect(), "{link}");
            }
        }
    }

    #[test]
    fn a_question_without_an_answer_is_told_why() {
        assert!(matches!(ask("layers", "verdict:possible@0"), Err(Error::NoCause(_))));
        assert_eq!(ask(PROOF, "o:2"), Err(Error::Unreadable("o:2".into())));
        assert_eq!(ask(PROOF, "o:2@1"), Err(Error::NoEvent("o:2".into(), Time::s(1))));
    }

    #[test]
    fn a_late_frame_goes_back_to_an_acknowledgement_and_to_nothing_of_the_other_transport() {
        let link = "hol?mode=window&loss=0%&ev=d3@0";
        let past = ask(link, "d:TCP:3@9").expect("the frame");
        assert!(
            past.path.iter().any(|it| it.words.ends_with("acknowledgement")),
            "{:?}",
            past.path
        );
        assert!(past.targets.iter().any(|it| it.1 == "p:TCP:3"), "the lost packet");
        for past in [past, ask(link, "verdict:tcp-held@9").expect("the verdict")] {
            assert!(past.targets.iter().all(|it| !it.1.contains("QUIC")));
        }
    }

    #[test]
    fn a_delivery_of_the_undecided_run_goes_back_to_a_first_message() {
        let past = ask("bivalence", "turn:9@9").expect("the delivery");
        assert_eq!((&*past.path[0].target, past.path.last().map(|it| it.at)), ("turn:9", Some(0)));
        assert!(past.path.len() > 2, "{:?}", past.path);
    }
}
