//! Chooses the one request of a run that the main picture follows.
//!
//! The followed request is the slowest request that has ended by the [usual moment](MOMENT), unless
//! a later request is much slower. As in the chart, a request that fails counts as taking the whole
//! timeout.

use super::measurement::Measurement;
use super::params::{Axis, Params};
use super::plans::Plan;
use super::trials;
use figure::run::Run as _;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use scene::chart::format_short;
use scene::number::duration;
use store_kit::cluster::{ClientOperation, ClusterMonitor, ClusterReport, LoggedMessage, Purpose};

/// The time at which the playhead rests, unless the followed request ends later.
pub const MOMENT: Time = Time::s(3);
/// The latency, in percent of that of the early followed request, above which a later request
/// replaces it.
const MUCH_SLOWER_PERCENT: u64 = 130;
/// The largest relative difference at which a followed request stands for its design's value in the
/// chart.
const SIMILAR_SHARE: f64 = 0.1;
/// The largest number of messages in a followed request.
const MESSAGES_MAX: usize = 32;
/// The limit of events for the run of another design, which is computed within one frame.
const PREVIEW_EVENTS: u32 = 10_000;

/// A request that has ended, with its messages.
pub struct FollowedRequest {
    /// The request.
    pub request: ClientOperation,
    /// The time of its answer or failure.
    pub ended: Time,
    /// The messages that explain its outcome and have ended by then, in the order of sending.
    pub messages: Vec<LoggedMessage>,
}

/// The followed requests of one run: that of a read, and that of a write.
#[derive(Default)]
pub struct FollowedRequests([Option<FollowedRequest>; 2]);

impl FollowedRequests {
    /// Finds the followed requests of a checked run.
    pub fn of(params: &Params, report: &ClusterReport<'_>) -> Self {
        Self([false, true].map(|is_write| FollowedRequest::find(params, report, is_write)))
    }

    /// Runs another design, and finds its followed requests.
    pub fn of_design(params: &Params, plan: &Plan) -> Self {
        let mut run = trials::preview_run(params, plan, PREVIEW_EVENTS.into());
        let mut monitor = ClusterMonitor::new(plan.regions.len() as u64);
        while run.work(PREVIEW_EVENTS) {}
        while monitor.check_run(&run, true) {}
        Self::of(params, &monitor.report(&run, Time::MAX))
    }

    /// Returns the read, unless only the write has an axis or the run has no read.
    pub fn shown(&self, params: &Params) -> Option<&FollowedRequest> {
        let (axes, [read, write]) = (params.values.axes(), self.0.each_ref().map(Option::as_ref));
        let prefers_write = axes.contains(&Axis::Write) && !axes.contains(&Axis::Read);
        if prefers_write { write.or(read) } else { read.or(write) }
    }
}

impl FollowedRequest {
    fn find(params: &Params, report: &ClusterReport<'_>, is_write: bool) -> Option<Self> {
        let cost = |it: &&ClientOperation| match it.ended {
            Some(ended) if it.answered_by(ended) => ended - it.invoked,
            _ => params.values.clients.timeout,
        };
        // Of equally slow requests, the earliest is chosen.
        let slowest_by = |until: Time| {
            let ended = report.operations().iter().rev().filter(|it| it.ended_by(until).is_some());
            ended.filter(|it| matches!(it.op, Op::Write(..)) == is_write).max_by_key(cost)
        };
        let slowest = slowest_by(Time::MAX)?;
        let is_typical = |it: &&ClientOperation| {
            cost(it) * MUCH_SLOWER_PERCENT / 100 >= cost(&slowest)
                && it.answered_by(Time::MAX) == slowest.answered_by(Time::MAX)
        };
        let request = slowest_by(MOMENT).filter(is_typical).unwrap_or(slowest);
        let ended = request.ended?;
        let is_cast = |node: NodeId| node.0 < report.names.servers || node == request.id.client;
        let messages = report.request_messages(request).into_iter().filter(|it| {
            it.from != it.to
                && is_cast(it.from)
                && is_cast(it.to)
                && it.ended.is_some_and(|at| at <= ended)
        });
        let messages = messages.take(MESSAGES_MAX).copied().collect();
        Some(Self { request: request.clone(), ended, messages })
    }

    /// Returns true if the request is a write.
    pub fn is_write(&self) -> bool {
        matches!(self.request.op, Op::Write(..))
    }

    /// Returns the axis on which the chart has such requests.
    pub fn axis(&self) -> Axis {
        if self.is_write() { Axis::Write } else { Axis::Read }
    }

    /// Returns the time for which the user has waited by `now`.
    pub fn waited(&self, now: Time) -> Time {
        now.min(self.ended).saturating_sub(self.request.invoked)
    }

    /// Returns true if the request has failed by `now`.
    pub fn has_failed(&self, now: Time) -> bool {
        now >= self.ended && !self.request.answered_by(now)
    }

    /// Returns true if a message is one replica's reply to another.
    pub fn is_reply(&self, message: &LoggedMessage) -> bool {
        // The messages of some stores have no purpose. There, the user's replica asks the others.
        let home = self.messages.first().map(|it| it.to);
        let answers = |it: &LoggedMessage| Some(it.id) == message.cause && it.from == message.to;
        message.purpose.is_reply()
            || (message.purpose == Purpose::Unnamed
                && Some(message.to) == home
                && self.messages.iter().any(answers))
    }

    /// Returns the word on the token of a message. The values do not matter in this diagram.
    pub fn word(&self, message: &LoggedMessage) -> &'static str {
        match message.purpose {
            Purpose::Response(Outcome::Refused) => tr!("refused"),
            Purpose::Response(_) => tr!("message" => "answer"),
            _ if self.is_reply(message) => tr!("message" => "reply"),
            Purpose::Query => tr!("request" => "read"),
            Purpose::Write(_) | Purpose::Copy(_) => tr!("request" => "write"),
            _ => "",
        }
    }

    /// Returns the wordings of a design's value on one of the chart's `axes`, if the followed
    /// request took about that long. At rest they replace the stopwatch, because two nearly equal
    /// numbers look like a contradiction.
    pub fn charted_time(&self, design: &Measurement, axes: [Axis; 2]) -> Option<[String; 2]> {
        let axis = axes.into_iter().find(|axis| *axis == self.axis())?;
        let waited = self.waited(self.ended).as_ms_f64();
        let mean =
            design.value_or_bound(axis).filter(|it| (it - waited).abs() <= it * SIMILAR_SHARE)?;
        let is_plain = !self.has_failed(self.ended) && self.request.stale.is_none();
        let (value, unit) = (format_short(mean), axis.unit());
        (is_plain && !design.is_lower_bound(axis))
            .then(|| [tr!("in the chart: {value} {unit}"), format!("{value} {unit}")])
    }

    /// Returns the wordings of the stopwatch at `now`, longest first.
    pub fn stopwatch(&self, now: Time) -> [String; 2] {
        let time = duration(self.waited(now).as_us());
        let long = match self.request.ended_by(now) {
            Some(Outcome::Refused) => tr!("refused after {time}"),
            Some(Outcome::Unknown) => tr!("no answer after {time}"),
            Some(_) if self.request.stale.is_some() => tr!("stale read: {time}"),
            _ if self.is_write() => tr!("this write: {time}"),
            _ => tr!("this read: {time}"),
        };
        [long, time]
    }
}
