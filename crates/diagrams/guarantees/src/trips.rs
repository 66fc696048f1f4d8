//! The trip of a request through the chain: the service that answered it, and when.
//!
//! The history does not name that service. A cache that answers and a service that fails each emit
//! a note, which must agree with the recorded origin or failure of the request.

use super::compose::Graph;
use super::diagram::Guarantees;
use super::params::Params;
use super::text::content;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::reason::{self, Obstacle};
use protocols::store::services::{Note, Services};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{
    Circumstance, ClientOperation, ClusterDiagram, ClusterReport, Episode, Narrator,
    ObservableStore, SHOWN_KEY, newest_value, text,
};

/// The origin of a reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// A store executed the request.
    Store,
    /// A cache had a valid entry.
    Cache,
    /// A cache fell back on an old entry.
    Fallback,
    /// A service failed the call.
    Error,
    /// No service answered, or the record does not single one out.
    Unknown,
}

/// The trip of one finished request.
pub struct Trip<'a> {
    /// The request.
    pub request: &'a ClientOperation,
    /// The service that answered the request.
    pub service: u8,
    /// The origin of the reply.
    pub source: Source,
    /// The time at which the reply left. Without a reply, it equals `ended`.
    pub answered: Time,
    /// The time at which the client got the reply, or gave up.
    pub ended: Time,
    /// The time that a message takes between the client and its replica.
    pub delay: Time,
}

impl<'a> Trip<'a> {
    /// Returns the trip of a request, if it has ended. A reply takes `delay` to reach its client.
    pub fn of(
        request: &'a ClientOperation,
        graph: &Graph,
        report: &ClusterReport<'_>,
        delay: Time,
    ) -> Option<Self> {
        let (ended, outcome) = (request.ended?, request.outcome?);
        let sent = ended.saturating_sub(delay);
        let is_error = service_failure(report, request) == Some(sent);
        let answered = if outcome == Outcome::Unknown && !is_error { ended } else { sent };
        let emitters = if is_error || matches!(outcome, Outcome::Read(..)) {
            emitters(graph, report, (report.receiver(request), answered), is_error)
        } else {
            Vec::new()
        };
        let cached = report.origin(request).filter(|it| it.source == reason::Source::Cache);
        let is_confirmed = is_error || cached.is_some_and(|origin| origin.at == answered);
        // Of several stores, any may have answered first, so the reply is their caller's.
        let key = request.op.key();
        let has_one_store = graph.reachable_stores(0, key, 0).is_power_of_two();
        let fans_out =
            |service: &u8| !has_one_store && graph.service(*service).callees(key).len() > 1;
        let last = || path(graph, request).find(fans_out).or(path(graph, request).last());
        let store = last().unwrap_or_default();
        let (service, source) = match emitters[..] {
            [emitter] if is_confirmed => emitter,
            [(first, _), ..] if is_confirmed => (first, Source::Unknown),
            [] if cached.is_none() && request.answered_by(ended) => (store, Source::Store),
            _ => (store, Source::Unknown),
        };
        Some(Self { request, service, source, answered, ended, delay })
    }

    /// Returns the expiry of the request's credential, if a gateway on its only path rejected it.
    pub fn expiry(&self, graph: &Graph) -> Option<Time> {
        let is_only_path = graph.reachable_stores(0, self.request.op.key(), 1 << self.service) == 0;
        let expiry = graph.service(self.service).expiry?;
        (self.source == Source::Error && is_only_path && expiry <= self.answered).then_some(expiry)
    }

    /// Returns the label of the request at `now`, or of its reply.
    pub fn label(&self, now: Time) -> String {
        match self.request.outcome.filter(|_| now >= self.answered) {
            None => text::request_label(self.request.op),
            Some(Outcome::Read(value, _)) => content(self.request.op.key(), value),
            Some(outcome) => text::outcome_label(outcome),
        }
    }
}

/// Returns the services that failed a call (`is_error`) or answered a read, at one replica and time.
pub fn emitters(
    graph: &Graph,
    report: &ClusterReport<'_>,
    (replica, at): (NodeId, Time),
    is_error: bool,
) -> Vec<(u8, Source)> {
    let events = report.record.events_at(at);
    let mut emitters = Vec::new();
    let mut collect = |note: fn(u8) -> Note, source| {
        for service in 0..graph.standalone.len() as u8 {
            let kind = Services::event_kind(&note(service));
            if events.iter().any(|it| it.node == replica && it.kind.note() == kind.as_ref()) {
                emitters.push((service, source));
            }
        }
    };
    if is_error {
        collect(Note::Failed, Source::Error);
    } else {
        collect(Note::Hit, Source::Cache);
        collect(Note::Degraded, Source::Fallback);
    }
    emitters
}

/// Returns true if the run is a script, whose messages are logged.
pub fn is_scripted(report: &ClusterReport<'_>) -> bool {
    !report.record.messages.all().is_empty()
}

/// Returns the episode. Its preparation is a script's first write, if a client reads that value
/// from a healthy cluster before a second write replaces it.
pub fn episode(report: &ClusterReport<'_>) -> Episode {
    let [write, read, overwrite, ..] = report.operations() else { return Episode::default() };
    let mut changes = report.record.connectivity_changes.iter();
    let is_preparation = is_scripted(report)
        && matches!((read.op, overwrite.op), (Op::Read(_), Op::Write(..)))
        && [read.op.key(), overwrite.op.key()] == [write.op.key(); 2]
        && !changes.any(|it| it.is_partitioned && it.at <= read.invoked)
        && report.record.outages(read.invoked).iter().all(|it| it.to < read.invoked);
    Episode::after_first_write(report, read.invoked).filter(|_| is_preparation).unwrap_or_default()
}

/// Returns true if no replica has stored a later value than that of the preparation.
pub fn is_initial_newest(report: &ClusterReport<'_>) -> bool {
    let newest = newest_value(report.operations(), report.now);
    episode(report)
        .initial
        .is_some_and(|initial| newest.is_none_or(|it| initial == (SHOWN_KEY, it)))
}

/// Returns the time at which a failed request met a service that was down or rejected its
/// credential, if that is its recorded circumstance.
pub fn service_failure(report: &ClusterReport<'_>, request: &ClientOperation) -> Option<Time> {
    let (_, failure) = report.record.request(request, request.ended?).blamed()?;
    matches!(
        failure.circumstance,
        Circumstance::Obstacle(Obstacle::ServiceDown | Obstacle::CredentialExpired, _)
    )
    .then_some(failure.at)
}

/// Returns the services between the clients and the store of a request's key. Of parallel
/// branches, it takes the first.
pub fn path<'a>(graph: &'a Graph, request: &ClientOperation) -> impl Iterator<Item = u8> + use<'a> {
    let key = request.op.key();
    let mut callers = graph.services.direct_callers.iter();
    let entry = callers.find(|(client, _)| *client == request.id.client).map_or(0, |it| it.1);
    std::iter::successors(Some(entry), move |service| {
        graph.service(*service).callees(key).first().copied()
    })
}

/// Returns the time that a message takes between a client and its replica.
pub fn client_delay(params: &Params) -> Time {
    Guarantees::config(params)
        .round_trips()
        .first()
        .map_or(Time::ZERO, |(round_trip, _)| *round_trip / 2)
}

/// Returns the time for which the reply to a request of the steady traffic stays in the picture.
fn linger_time(params: &Params) -> Time {
    params.values.length / 25
}

/// Returns the trips that the picture follows, in time order: those that the reader requested, and
/// from the steady traffic the first write, fresh read, stale read and failure.
pub fn followed<'a>(
    params: &Params,
    graph: &Graph,
    narrator: &Narrator<'_>,
    report: &'a ClusterReport<'_>,
) -> Vec<Trip<'a>> {
    let (mut trips, mut seen_kinds) = (Vec::new(), Vec::new());
    // The time at which the previous trip leaves the picture.
    let mut free_from = Time::ZERO;
    let delay = client_delay(params);
    for request in report.operations() {
        // `None` for a failure, and otherwise the pair (is a read, is stale).
        let kind = request
            .answered_by(Time::MAX)
            .then(|| (matches!(request.op, Op::Read(_)), request.stale.is_some()));
        let is_new = request.invoked >= free_from && !seen_kinds.contains(&kind);
        if (is_new || narrator.is_requested(request))
            && let Some(trip) = Trip::of(request, graph, report, delay)
        {
            seen_kinds.push(kind);
            free_from = trip.ended + linger_time(params);
            trips.push(trip);
        }
    }
    trips
}

/// Returns the trip that the picture shows at `now`.
pub fn shown<'a>(params: &Params, trips: &'a [Trip<'a>], now: Time) -> Option<&'a Trip<'a>> {
    let latest = trips.iter().rfind(|trip| trip.request.invoked <= now)?;
    (params.values.clients.pace == Pace::Manual || now < latest.ended + linger_time(params))
        .then_some(latest)
}
