//! The sentences that narrate the trips of requests, and the answer to "Why?".
//!
//! A *trip* is the path of a request to the service that answers it, and back. A *cue* is one timed
//! sentence. Each trip has a cue for its departure, and most have another for the reply. A stale
//! read has a third, once its reply has arrived.
//! Every replica runs its own caches. The sentences refer to those that the picture shows.

use super::chain::ServiceKind;
use super::compose::Graph;
use super::lattice::Axis;
use super::legs::Leg;
use super::params::Params;
use super::target::ChainTarget;
use super::trips::{self, Source, Trip};
use diagram_kit::parts::text::key;
use figure::{Cause, Cue, CueKind, Fact, FactKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome, Value};
use protocols::store::services::{Flag, Role};
use scene::number::duration;
use store_kit::cluster::text::{self, assignment};
use store_kit::cluster::{ClusterReport, Episode, Narrator};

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
    let introduction = Cue::new(CueKind::Introduction, Time::ZERO, text);
    let mut cues = vec![introduction.about([ChainTarget::Service(0)])];
    if let Episode { start, initial: Some((key, value)) } = trips::episode(report)
        && let Some(write) = report.operations().first()
    {
        let text = tr!("The store holds {value}.", value = assignment(key, value));
        let store = trips::path(graph, write).last().map(ChainTarget::Service);
        cues.push(Cue::new(CueKind::Introduction, start, text).about(store).starting_episode());
    }
    cues.extend(narrator.faults());
    let mut has_read = false;
    for trip in trips {
        let wording = TripNarrator { graph, report, trip };
        let departure = if let Op::Write(_, value) = trip.request.op {
            wording.write(value, has_read)
        } else {
            has_read = true;
            wording.read(params.values.clients.timeout)
        };
        let (reply, mut outward) = (wording.reply(), trip.key_messages(graph, report));
        let first_reply = outward.iter().position(|it| it.sent >= trip.answered && reply.is_some());
        let back = outward.split_off(first_reply.unwrap_or(outward.len()));
        let mut own = vec![departure.showing(outward)];
        let verdict = wording.stale_verdict();
        own.extend(reply.map(|cue| Cue {
            is_outcome: verdict.is_none(),
            ..cue.until(trip.ended).showing(back)
        }));
        own.extend(verdict);
        let mut actors = vec![ChainTarget::Service(trip.service).into()];
        actors.extend(wording.passed_cache().map(|(cache, _)| ChainTarget::Service(cache).into()));
        actors.push(report.actor(trip.request.id.client));
        cues.extend(own.into_iter().map(|cue| cue.about(actors.clone())));
        cues.extend(narrator.retries(trip.request));
    }
    cues
}

/// A trip, with the data that its sentences need.
pub struct TripNarrator<'a> {
    pub graph: &'a Graph,
    pub report: &'a ClusterReport<'a>,
    pub trip: &'a Trip<'a>,
}

impl TripNarrator<'_> {
    fn client(&self) -> String {
        self.report.name(self.trip.request.id.client)
    }

    /// Returns the fact of a cause at one of these services. `at` is the time of the reply.
    fn fact(&self, kind: FactKind, service: u8) -> Fact {
        let (id, names) = (self.trip.request.id, self.report.names);
        let fact =
            Fact::new(kind).with("client", names.name(id.client)).with("operation", id.number);
        let fact =
            fact.with("node", self.report.receiver(self.trip.request)).with("service", service + 1);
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
                let cache = graph.noun(cache);
                let text = tr!(
                    "{client} writes {value}, which updates {cache}, but only on its own replica."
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
        let service = graph.noun(trip.service);
        let cue = |text| Cue::new(CueKind::Read, trip.request.invoked, text).until(trip.answered);
        let plain = cue(tr!("{client} reads {key}."));
        match self.passed_cache() {
            _ if trip.ended - trip.request.invoked >= timeout => plain,
            Some((index, _)) => {
                let cache = graph.subject(index);
                let text = tr!("{cache} passes the read on to {service}.");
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
        let client = self.client();
        let is_refusal = |leg: &Leg| {
            leg.reply == Some(Outcome::Refused) && leg.loss.is_none() && leg.ended == trip.ended
        };
        let failure = match (trip.request.op, trip.request.outcome?) {
            (_, Outcome::Written) => return None,
            (_, Outcome::Read(value, _)) => return Some(self.read_result(value)),
            _ if trip.source == Source::Error && self.is_unavoidable(trip.service) => {
                let service = graph.subject(trip.service);
                let text = match trip.expiry(graph) {
                    Some(_) => {
                        tr!("{service} rejects the request, because its credential has expired.")
                    }
                    None => tr!("{service} is unavailable, so the request fails."),
                };
                let fact = self.fact(FactKind::ServiceError, trip.service);
                return Some(cue(CueKind::RequestFailed, &text).stating(fact));
            }
            (Op::Read(_), Outcome::Refused) => {
                cue(CueKind::RequestRefused, &tr!("{client}'s read is refused."))
            }
            (Op::Write(..), Outcome::Refused) => {
                cue(CueKind::RequestRefused, &tr!("{client}'s write is refused."))
            }
            // The client reports no answer if any of its attempts has timed out.
            (Op::Read(_), _) if trip.legs(graph, report).last().is_some_and(is_refusal) => cue(
                CueKind::RequestTimedOut,
                &tr!("{client}'s read has timed out, and its retry is refused."),
            ),
            (Op::Read(_), _) => cue(CueKind::RequestTimedOut, &tr!("{client}'s read times out.")),
            // A service that fails a write reports an unknown outcome at once.
            (Op::Write(..), _) => {
                cue(CueKind::WriteUnconfirmed, &tr!("{client}'s write is not confirmed."))
            }
        };
        // A service that was down is no cause if the request went on along another branch.
        let is_final =
            trips::service_failure(report, trip.request).is_none_or(|at| at == trip.answered);
        Some(failure.because(report.cause(trip.request).filter(|_| is_final)))
    }

    /// Returns the cue for the reply to a read that returned `value`.
    fn read_result(&self, value: Value) -> Cue {
        let Self { graph, trip, .. } = *self;
        let (request, service) = (trip.request, graph.subject(trip.service));
        let is_empty = text::found_empty(request);
        let key = key(request.op.key());
        let empty = text::empty();
        let value = assignment(request.op.key(), value);
        let newer = self.stale_remark();
        let kept = self.passed_cache().filter(|_| newer.is_none());
        let text = match (trip.source, kept) {
            (Source::Cache, _) if is_empty => {
                tr!("{service} returns its copy, in which {key} is {empty}.")
            }
            (Source::Cache, _) => tr!("{service} returns its copy, {value}."),
            (Source::Fallback, _) if is_empty => {
                tr!("{service} falls back on its old copy, in which {key} is {empty}.")
            }
            (Source::Fallback, _) => {
                tr!("{service} gets no value, and falls back on its old copy, {value}.")
            }
            (Source::Store, Some((cache, lifetime))) => {
                let (cache, lifetime) = (graph.noun(cache), duration(lifetime.as_us()));
                match is_empty {
                    true => {
                        tr!("{service} finds {key} {empty}, and {cache} keeps that for up to \
                             {lifetime}.")
                    }
                    false => tr!("{service} returns {value}, and {cache} keeps it for up to \
                                  {lifetime}."),
                }
            }
            (Source::Store, None) if is_empty => tr!("{service} replies that {key} is {empty}."),
            (Source::Store, None) => tr!("{service} returns {value}."),
            (Source::Error | Source::Unknown, _) => self.arrival(&value),
        };
        let name = match newer {
            Some(_) => "",
            None if kept.is_some() => tr!("cached"),
            None => tr!("request" => "read"),
        };
        let is_arrival = matches!(trip.source, Source::Error | Source::Unknown);
        let at = if is_arrival { trip.ended } else { trip.answered };
        let cue = Cue::new(CueKind::ReadResult, at, text).named(name);
        match trip.source {
            Source::Cache => cue.stating(self.fact(FactKind::CacheHit, trip.service)),
            Source::Fallback => cue.stating(self.fact(FactKind::CacheFallback, trip.service)),
            _ => cue,
        }
    }

    /// Returns the sentence in which the client gets the result of its read, `value`.
    fn arrival(&self, value: &str) -> String {
        let client = self.client();
        let key = key(self.trip.request.op.key());
        match text::found_empty(self.trip.request) {
            true => tr!("{client} finds {key} {empty}.", empty = text::empty()),
            false => tr!("{client} gets {value}."),
        }
    }

    /// Returns the sentence that names the value which a stale read has missed.
    fn stale_remark(&self) -> Option<String> {
        let request = self.trip.request;
        let (_, newer) = request.stale.and_then(|_| self.report.newer_value(request))?;
        let newer = assignment(request.op.key(), newer);
        Some(tr!("That is stale: {newer} is already written."))
    }

    /// Returns the cue for the arrival of a stale value.
    fn stale_verdict(&self) -> Option<Cue> {
        let Self { graph, trip, .. } = *self;
        let Outcome::Read(value, _) = trip.request.outcome? else { return None };
        let (client, remark) = (self.client(), self.stale_remark()?);
        let is_fresh =
            |store: u8| graph.standalone[usize::from(store)].0 == ServiceKind::Linearizable;
        let text = match (trip.source, &graph.service(trip.service).calls[..]) {
            (Source::Cache, &[store]) if is_fresh(store) => tr!(
                "{client}'s read is stale. The store guarantees recency, but {cache} weakens it.",
                cache = graph.noun(trip.service),
            ),
            _ => {
                let value = assignment(trip.request.op.key(), value);
                sentences(&self.arrival(&value), &remark)
            }
        };
        let cue = Cue::new(CueKind::StaleRead, trip.ended, text).named(tr!("stale read"));
        Some(
            cue.about([self.recency_lane().unwrap_or(ChainTarget::Service(trip.service))])
                .outcome(),
        )
    }

    /// Returns the lane of recency, if the chain weakens that guarantee.
    fn recency_lane(&self) -> Option<ChainTarget> {
        let (whole, axis) = (self.graph.compose(0), Axis::Recency);
        (whole.vector[axis] < whole.offered[axis]).then_some(ChainTarget::Row(axis as u8))
    }

    /// Returns the caption of an answered read. `is_store_fresh` is true if the store is never
    /// stale.
    pub fn read_caption(&self, is_store_fresh: bool) -> Option<String> {
        let Self { graph, report, trip } = *self;
        let Outcome::Read(read, _) = trip.request.outcome? else { return None };
        let (client, service, register) =
            (self.client(), graph.noun(trip.service), trip.request.op.key());
        let value = assignment(register, read);
        let is_empty = text::found_empty(trip.request);
        let newer = trip.request.stale.and_then(|_| report.newer_value(trip.request));
        Some(match (trip.source, graph.service(trip.service).role, newer) {
            (Source::Cache, Role::Cache(lifetime), Some((_, newer))) => {
                let (lifetime, newer) = (duration(lifetime.as_us()), assignment(register, newer));
                let text = match is_empty {
                    true => tr!(
                        "{client} finds {key} {empty} after the write of {newer}, because \
                         {service} keeps each answer for {lifetime}.",
                        key = key(register),
                        empty = text::empty(),
                    ),
                    false => {
                        tr!("{client} reads {value} after the write of {newer}, because {service} \
                             keeps each value for {lifetime}.")
                    }
                };
                let store = match is_store_fresh {
                    true => tr!("The store alone is never stale."),
                    false => tr!("This store can be stale even without a cache."),
                };
                sentences(&text, store)
            }
            (Source::Store, _, None) if !is_empty && self.passed_cache().is_some() => {
                tr!("No cache had a valid copy left, so {client} reads the latest value, {value}, \
                     from {service}.")
            }
            (Source::Store, _, None) if !is_empty => {
                tr!("No cache answers the read, so {client} gets the latest value, {value}, from \
                     {service}.")
            }
            _ => sentences(&self.read_result(read).text, &self.stale_remark().unwrap_or_default()),
        })
    }

    /// Answers "Why?" about a read that was stale by `age`.
    pub fn stale_reason(&self, age: Time) -> Reason {
        let client = self.client();
        let text = if age == Time::ZERO {
            tr!("{client} read a value that had been overwritten just before.")
        } else {
            let age = duration(age.as_us());
            tr!("{client} read a value that had been overwritten at least {age} earlier.")
        };
        let targets =
            [ChainTarget::Service(self.trip.service)].into_iter().chain(self.recency_lane());
        let reason = Reason::new("stale-read", text, targets.map(Into::into).collect());
        reason.because(self.stale_cause()).because(self.other_replica_cause())
    }

    /// Returns the recorded cause of a stale read.
    fn stale_cause(&self) -> Option<Cause> {
        let Self { graph, report, trip } = *self;
        let service = graph.subject(trip.service);
        let (kind, text) = match trip.source {
            Source::Cache => (
                FactKind::CacheHit,
                tr!("{service} answered from its own copy, and did not ask the store."),
            ),
            Source::Fallback => (
                FactKind::CacheFallback,
                tr!("{service} got no value, and fell back on its old copy."),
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
        let writer = report.receiver(write);
        let applies = graph.services.writes_through
            && !graph.service(trip.service).has(Flag::Token)
            && trip.source == Source::Cache
            && matches!(write.op, Op::Write(..))
            && writer != report.receiver(trip.request);
        let text = tr!(
            "The write {newer} went through another replica, and each replica has its own caches.",
            newer = assignment(write.op.key(), newer),
        );
        let fact = self
            .fact(FactKind::OtherReplica, trip.service)
            .with("newer", newer)
            .with("peers", writer);
        applies.then(|| Cause::new(fact, text).rests_on(write.invoked))
    }
}
