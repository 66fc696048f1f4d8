//! Describes the states of a heartbeat and of a timeout. The node `by` monitors the node `of`.

use super::params::Topic;
use super::report::ReportInput;
use super::stages::Stage::{Absent, Active, Cancelled, Expired, Expiring, Lost, Renewed, Sent};
use super::text;
use diagram_kit::state_diagram::{Lifecycle, LifecycleState};
use figure::{Headline, Metric, Tone};
use i18n::tr;
use scene::Color::{Gray, Green, Red, Yellow};

/// Returns the state diagram of the run's topic.
pub fn diagram(input: &ReportInput<'_>) -> Lifecycle {
    let ((by, of), log) = (text::ids(input.params.pair()), &input.record.stages);
    let state = |stage, cells, color, name, meaning: &str| {
        let (entries, is_current) = (log.times(stage, input.now), log.current(input.now) == stage);
        LifecycleState { name, meaning: meaning.to_owned(), color, cells, entries, is_current }
    };
    let (expiring, expired) = (tr!("state" => "Expiring"), tr!("state" => "Expired"));
    let (arrival, silence) = (tr!("arrival"), tr!("silence"));
    if input.params.topic == Topic::Timeout {
        let cancelled = tr!("a heartbeat arrived in time");
        return Lifecycle {
            subject: tr!("{by}'s timeouts for the heartbeats of {of}"),
            states: vec![
                state(Active, [0, 0], Gray, tr!("state" => "Started"), &tr!("{by} waits for {of}")),
                state(Expiring, [1, 1], Yellow, expiring, tr!("under 25 % is left")),
                state(Expired, [2, 2], Red, expired, &tr!("{by} suspects {of}")),
                state(Cancelled, [3, 4], Green, tr!("state" => "Cancelled"), cancelled),
            ],
            arrows: vec![(0, 1, silence), (1, 2, silence), (0, 3, arrival), (1, 4, arrival)],
        };
    }
    Lifecycle {
        subject: tr!("Heartbeats from {of} to {by}"),
        states: vec![
            state(Sent, [0, 0], Gray, tr!("state" => "Sent"), tr!("on its way")),
            state(Active, [1, 1], Green, tr!("state" => "Active"), tr!("received recently")),
            state(Expiring, [2, 2], Yellow, expiring, tr!("the next is overdue")),
            state(Expired, [5, 5], Red, expired, &tr!("{by} suspects {of}")),
            state(Renewed, [4, 4], Green, tr!("state" => "Renewed"), &tr!("{by} hears {of} again")),
            state(Lost, [3, 3], Gray, tr!("state" => "Lost"), tr!("never received")),
        ],
        arrows: vec![
            (0, 1, arrival),
            (0, 3, tr!("loss")),
            (1, 2, silence),
            (2, 1, arrival),
            (2, 5, tr!("timeout")),
            (5, 4, arrival),
            (4, 1, arrival),
        ],
    }
}

/// Counts the expiries, and the renewals or cancellations.
pub fn metrics(input: &ReportInput<'_>) -> Vec<Metric> {
    let count = |stage| input.record.stages.times(stage, input.now).len() as u64;
    let other = match input.params.topic {
        Topic::Timeout => Metric::count("cancelled", tr!("cancelled timeouts"), count(Cancelled)),
        Topic::Faults | Topic::Classes | Topic::Heartbeat => {
            Metric::count("renewed", tr!("renewals after an expiry"), count(Renewed))
        }
    };
    vec![Metric::count("expired", tr!("expiries"), count(Expired)), other]
}

/// Returns the result.
pub fn headline(input: &ReportInput<'_>) -> Headline {
    let ((by, of), log) = (text::ids(input.params.pair()), &input.record.stages);
    let count = |stage| log.times(stage, input.now).len();
    let (title, sentence) = match (input.params.topic, log.current(input.now)) {
        (_, Absent) => (
            tr!("No heartbeat is timed").to_owned(),
            tr!("The detector of {by} holds no heartbeat from {of} at this moment."),
        ),
        (Topic::Timeout, _) => (
            tr!("{count} timeout has expired" | "{count} timeouts have expired" % count(Expired)),
            tr!("Heartbeats have cancelled {count} timeout. Each heartbeat starts a new timeout."
                | "Heartbeats have cancelled {count} timeouts. Each heartbeat starts a new timeout."
                    % count(Cancelled)),
        ),
        (_, Expired) => (
            tr!("No heartbeat came in time").to_owned(),
            tr!("Node {by} suspects {of}. Later heartbeats can reverse that suspicion."),
        ),
        _ if count(Renewed) > 0 => (
            tr!("A suspicion was reversed").to_owned(),
            tr!("Node {by} suspected {of}, and heartbeats have renewed its trust once."
                | "Node {by} suspected {of}, and heartbeats have renewed its trust {count} times."
                    % count(Renewed)),
        ),
        _ => (
            tr!("The heartbeat is still valid").to_owned(),
            tr!("The last heartbeat shows only that {of} was up when it sent that heartbeat."),
        ),
    };
    Headline::new(Tone::Measured, title, sentence)
}
