//! The sentences that narrate the trips of requests, and the answer to "Why?".
//!
//! A *trip* is the path of a request to the service that answers it, and back. A *cue* is one timed
//! sentence. Each trip has a cue for its departure, and most have another for the reply.
//! Every replica runs its own caches, so a sentence about a cache names the replica.

use super::compose::{Composition, Graph};
use super::lattice::{Axis, SEQUENTIAL};
use super::order;
use super::params::Params;
use super::target::ChainTarget;
use super::trips::{self, Source, Trip};
use super::violations::Findings;
use crate::kit::cluster::text::assignment;
use crate::kit::cluster::{ClusterReport, Narrator};
use crate::kit::parts::text::{key, series};
use figure::{Cause, Cue, CueKind, Fact, FactKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome, Value};
use protocols::store::services::{Flag, Role};
use scene::number::duration;

/// Returns the cues of a run.
pub fn narrate(
    (params, graph): (&Params, &Graph),
    narrator: &Narrator<'_>,
    report: &ClusterReport<'_>,
    trips: &[Trip<'_>],
) -> Vec<Cue> {
    let text = match graph.standalone.len() {
        1 => tr!("The clients call the store directly.").to_owned(),
        count => tr!("The clients call a chain of {count} service."
            | "The clients call a chain of {count} services." % count),
    };
    let mut cues = vec![Cue::new(CueKind::Introduction, Time::ZERO, text)];
    cues.extend(narrator.faults());
    let mut has_read = false;
    for trip in trips {
        let wording = TripNarrator { graph, report, trip };
        if let Op::Write(_, value) = trip.request.op {
            cues.push(wording.write(value, has_read));
        } else {
            has_read = true;
            cues.push(wording.read(params.values.clients.timeout));
        }
        cues.extend(wording.reply().map(|cue| cue.until(trip.ended).outcome()));
    }
    cues
}

/// A trip, with the data that its sentences need.
struct TripNarrator<'a> {
    graph: &'a Graph,
    report: &'a ClusterReport<'a>,
    trip: &'a Trip<'a>,
}

impl TripNarrator<'_> {
    fn client(&self) -> String {
        self.report.name(self.trip.request.id.client)
    }

    /// Returns the name of the replica whose services handled the request.
    fn home(&self) -> String {
        self.report.name(self.report.home(self.trip.request.id.client))
    }

    /// Returns the fact of a cause at one of these services. `at` is the time of the reply.
    fn fact(&self, kind: FactKind, service: u8) -> Fact {
        let (id, names) = (self.trip.request.id, self.report.names);
        let fact =
            Fact::new(kind).with("client", names.name(id.client)).with("operation", id.number);
        let fact = fact.with("node", self.report.home(id.client)).with("service", service + 1);
        fact.with("at", self.trip.answered)
    }

    /// Returns true if every path of the request leads through this service.
    fn is_unavoidable(&self, service: u8) -> bool {
        self.graph.reachable_stores(0, self.trip.request.op.key(), 1 << service) == 0
    }

    /// Returns the index and the lifetime of the first enabled cache that a store's reply has
    /// certainly passed.
    fn passed_cache(&self) -> Option<(u8, Time)> {
        let Self { graph, trip, .. } = *self;
        let passed = trips::path(graph, trip.request).take_while(|index| *index != trip.service);
        let mut passed =
            passed.filter(|it| trip.source == Source::Store && self.is_unavoidable(*it));
        passed.find_map(|index| match graph.service(index).role {
            Role::Cache(lifetime) if lifetime > Time::ZERO => Some((index, lifetime)),
            _ => None,
        })
    }

    /// Returns the cue for a write that enters the chain. It mentions a cache only after the first
    /// read, which may have filled that cache.
    fn write(&self, value: Value, has_read: bool) -> Cue {
        let Self { graph, trip, .. } = *self;
        let (client, value) = (self.client(), assignment(trip.request.op.key(), value));
        let (kind, text) = match self.passed_cache().filter(|_| has_read) {
            // A cache that checks tokens is filled only by reads.
            Some((cache, _))
                if graph.services.writes_through && !graph.service(cache).has(Flag::Token) =>
            {
                let (cache, home) = (graph.noun(cache), self.home());
                let text = tr!(
                    "{client} writes {value}, which updates {cache} at {home}, but not at other \
                     replicas."
                );
                (CueKind::WriteThrough, text)
            }
            Some((cache, _)) => {
                let (cache, service) = (graph.noun(cache), graph.noun(trip.service));
                let text = tr!("{client} writes {value} to {service}, but {cache} is not updated.");
                (CueKind::WriteAround, text)
            }
            None => (CueKind::Write, tr!("{client} writes {value}.")),
        };
        let cue = Cue::new(kind, trip.request.invoked, text);
        match trip.request.outcome {
            Some(Outcome::Written) => {
                cue.until(trip.ended).named(tr!("request" => "write")).outcome()
            }
            _ => cue.until(trip.answered),
        }
    }

    /// Returns the cue for a read that enters the chain. After a `timeout`, the reply may belong to
    /// a retry, and then shows nothing about the first attempt.
    fn read(&self, timeout: Time) -> Cue {
        let Self { graph, trip, .. } = *self;
        let (client, key) = (self.client(), key(trip.request.op.key()));
        let (service, home) = (graph.noun(trip.service), self.home());
        let cue = |text| Cue::new(CueKind::Read, trip.request.invoked, text).until(trip.answered);
        let plain = cue(tr!("{client} reads {key}."));
        match self.passed_cache() {
            _ if trip.ended - trip.request.invoked >= timeout => plain,
            Some((index, _)) => {
                let cache = graph.subject(index);
                let text = tr!("{cache} at {home} passes the read on to {service}.");
                let miss = Cause::new(self.fact(FactKind::CacheMiss, index), text);
                plain.because(Some(miss.rests_on(trip.answered)))
            }
            None if trip.source == Source::Cache => {
                cue(tr!("{client} reads {key}, and gets only as far as {service}."))
            }
            None => plain,
        }
    }

    /// Returns the cue for the reply. A successful write has none.
    fn reply(&self) -> Option<Cue> {
        let Self { graph, report, trip } = *self;
        let cue = |kind, text: &str| Cue::new(kind, trip.answered, text).named(tr!("failure"));
        let failure = match (trip.request.op, trip.request.outcome?) {
            (_, Outcome::Written) => return None,
            (_, Outcome::Read(value, _)) => return Some(self.read_result(value)),
            _ if trip.source == Source::Error && self.is_unavoidable(trip.service) => {
                let service = graph.subject(trip.service);
                let text = tr!("{service} is unavailable, so the request fails.");
                let fact = self.fact(FactKind::ServiceError, trip.service);
                return Some(cue(CueKind::RequestFailed, &text).stating(fact));
            }
            (_, Outcome::Refused) => cue(CueKind::RequestRefused, tr!("The request is refused.")),
            (Op::Read(_), _) => cue(CueKind::RequestTimedOut, tr!("The request times out.")),
            // A service that fails a write reports an unknown outcome at once.
            (Op::Write(..), _) => {
                cue(CueKind::WriteUnconfirmed, tr!("The write is not confirmed."))
            }
        };
        // A service that was down is no cause if the request went on along another branch.
        let is_final =
            trips::service_failure(report, trip.request).is_none_or(|at| at == trip.answered);
        Some(failure.because(report.cause(trip.request).filter(|_| is_final)))
    }

    /// Returns the cue for the reply to a read that returned `value`.
    fn read_result(&self, value: Value) -> Cue {
        let Self { graph, report, trip } = *self;
        let (request, service, home) = (trip.request, graph.subject(trip.service), self.home());
        let value = assignment(request.op.key(), value);
        let newer = report.newer_value(request).filter(|_| request.stale.is_some());
        let kept = self.passed_cache().filter(|_| newer.is_none());
        let text = match (trip.source, kept) {
            (Source::Cache, _) => tr!("{service} at {home} returns its copy, {value}."),
            (Source::Fallback, _) => {
                tr!("{service} at {home} gets no value, and falls back on its old copy, {value}.")
            }
            (Source::Store, Some((cache, lifetime))) => {
                let (cache, lifetime) = (graph.noun(cache), duration(lifetime.as_us()));
                tr!("{service} returns {value}, and {cache} at {home} keeps it for up to \
                     {lifetime}.")
            }
            (Source::Store, None) => tr!("{service} returns {value}."),
            (Source::Error | Source::Unknown, _) => {
                tr!("{client} gets {value}.", client = self.client())
            }
        };
        let (kind, text, name) = match newer {
            Some((_, newer)) => {
                let newer = assignment(request.op.key(), newer);
                let remark = tr!("That is stale: {newer} is already written.");
                (CueKind::StaleRead, sentences(&text, &remark), tr!("stale read"))
            }
            None if kept.is_some() => (CueKind::ReadResult, text, tr!("cached")),
            None => (CueKind::ReadResult, text, tr!("request" => "read")),
        };
        let cue = Cue::new(kind, trip.answered, text).named(name);
        match trip.source {
            Source::Cache => cue.stating(self.fact(FactKind::CacheHit, trip.service)),
            Source::Fallback => cue.stating(self.fact(FactKind::CacheFallback, trip.service)),
            _ => cue,
        }
    }

    /// Returns the recorded cause of a stale read.
    fn stale_cause(&self) -> Option<Cause> {
        let Self { graph, report, trip } = *self;
        let (service, home) = (graph.subject(trip.service), self.home());
        let (kind, text) = match trip.source {
            Source::Cache => (
                FactKind::CacheHit,
                tr!("{service} at {home} answered from its own copy, and did not ask the store."),
            ),
            Source::Fallback => (
                FactKind::CacheFallback,
                tr!("{service} at {home} got no value, and fell back on its old copy."),
            ),
            Source::Store => return report.cause(trip.request),
            Source::Error | Source::Unknown => return None,
        };
        Some(Cause::new(self.fact(kind, trip.service), text).rests_on(trip.answered))
    }

    /// Returns a cause if a write-through cache was stale, and the newer write went through another
    /// replica.
    fn other_replica_cause(&self) -> Option<Cause> {
        let Self { graph, report, trip } = *self;
        let (index, newer) = report.newer_value(trip.request)?;
        let write = &report.operations()[index];
        let writer = report.home(write.id.client);
        let applies = graph.services.writes_through
            && !graph.service(trip.service).has(Flag::Token)
            && trip.source == Source::Cache
            && matches!(write.op, Op::Write(..))
            && writer != report.home(trip.request.id.client);
        let text = tr!(
            "The write {newer} went through {writer}, and each replica has its own caches.",
            newer = assignment(write.op.key(), newer),
            writer = report.name(writer),
        );
        let fact = self
            .fact(FactKind::OtherReplica, trip.service)
            .with("newer", newer)
            .with("peers", writer);
        applies.then(|| Cause::new(fact, text).rests_on(write.invoked))
    }
}

/// Returns the reason for a missing order, or for the stalest read that bears on the result, or else
/// for the guarantees that the chain keeps.
pub fn reason(
    params: &Params,
    (graph, composition): (&Graph, &Composition),
    findings: Option<&Findings>,
    report: &ClusterReport<'_>,
) -> Option<Reason> {
    let witness = match findings.and_then(|findings| findings.reported(composition, report.now)) {
        Some(
            (axis @ Axis::Order, SEQUENTIAL, violation) | (axis @ Axis::Visibility, _, violation),
        ) => {
            return Some(order::reason(axis, violation, report));
        }
        None | Some((Axis::Recency, ..)) => None,
        // A stale read explains another violation only if it takes part in it.
        Some((.., violation)) => Some(&violation.ops),
    };
    let reads = (0..).zip(report.operations()).filter(|(index, operation)| {
        operation.answered_by(report.now) && witness.is_none_or(|ops| ops.contains(index))
    });
    let stale_reads = reads.filter_map(|(_, read)| Some((read.stale?.lag, read)));
    let stalest = stale_reads.max_by_key(|(age, _)| *age);
    if let Some((age, read)) = stalest {
        let trip = &Trip::of(read, graph, report, trips::client_delay(params))?;
        let wording = TripNarrator { graph, report, trip };
        let client = wording.client();
        let text = if age == Time::ZERO {
            tr!("{client} read a value that had been overwritten just before.")
        } else {
            let age = duration(age.as_us());
            tr!("{client} read a value that had been overwritten {age} earlier.")
        };
        let targets = [ChainTarget::Service(trip.service), ChainTarget::Row(Axis::Recency as u8)];
        let reason = Reason::new("stale-read", text, targets.map(Into::into).to_vec());
        return Some(reason.because(wording.stale_cause()).because(wording.other_replica_cause()));
    }
    let mut weakened = Axis::ALL.to_vec();
    weakened.retain(|axis| !axis.at_most(composition.offered[*axis], composition.vector[*axis]));
    let guarantees = series(weakened.iter().map(|axis| axis.label().to_owned()).collect());
    let scope = tr!("That is computed from its services, and is not a diagnosis of this run.");
    let text = if weakened.is_empty() {
        sentences(tr!("This chain weakens none of the store's guarantees."), scope)
    } else {
        sentences(&tr!("This chain weakens {guarantees}."), scope)
    };
    let targets = weakened.iter().map(|axis| ChainTarget::Row(*axis as u8).into()).collect();
    report.has_answered_read().then(|| Reason::new("composition", text, targets))
}
