//! The trace of a run of the busy server. Programs read traces, so the wording is fixed and always
//! English.

use super::change::{Change, SERVER};
use super::event::Event;
use super::run::LoadRun;
use super::sample::{self, Total};
use figure::{TraceEvent, TraceKind};
use machine::Time;
use protocols::store::modes::Mode;

/// Calls `emit` for the lines of the event log and for the totals after each second, in time order.
pub fn trace(run: &LoadRun, emit: &mut dyn FnMut(&TraceEvent)) {
    let mut lines: Vec<_> = run.log().iter().map(|&(at, event)| (at, describe(event))).collect();
    for sample in run.samples(Time::MAX).iter().step_by(sample::SAMPLES_PER_SECOND) {
        let [sent, succeeded, failed] =
            [Total::Sent, Total::Succeeded, Total::Failed].map(|total| sample.total(total));
        let queued = sample.queued;
        let text = format!("{sent} sent, {succeeded} succeeded, {failed} failed, {queued} queued");
        lines.push((sample.at, text));
    }
    machine::sort_by_key(&mut lines, |(at, _)| *at);
    for (at, text) in lines {
        let process = Some(SERVER.to_string());
        emit(&TraceEvent::new(at, TraceKind::Server, process, text));
    }
}

fn describe(event: Event) -> String {
    let text = match event {
        Event::Changed(Change::Outage(true)) => "the outage starts",
        Event::Changed(Change::Outage(false)) => "the outage ends, and the delayed messages arrive",
        Event::Changed(Change::Down(true)) => "the server crashes and loses its queue",
        Event::Changed(Change::Down(false)) => "the server restarts",
        Event::Changed(Change::Load(rate)) => {
            return format!("the load changes to {rate} requests/s");
        }
        Event::Changed(Change::Capacity(rate)) => {
            return format!("the capacity changes to {rate} requests/s");
        }
        Event::Failing(true) => "requests start to fail",
        Event::Failing(false) => "requests succeed again",
        Event::Breaker(Mode::Target) => "the circuit breaker closes",
        Event::Breaker(Mode::Minority) => "the circuit breaker opens",
        Event::Breaker(Mode::Recovery) => "the circuit breaker is half-open",
    };
    text.to_owned()
}
