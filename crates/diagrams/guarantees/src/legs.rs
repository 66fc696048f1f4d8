//! The *legs* of a trip: each attempt of its request, and each reply.
//!
//! A leg is one message between a client and its replica. Calls between services take no time, so
//! the picture spreads that message's flight over all the services that it passes.

use super::compose::Graph;
use super::target::ChainTarget;
use super::trips::{Source, Trip, emitters};
use figure::{KeyMessage, RunTarget};
use machine::Time;
use protocols::store::client::{Key, Outcome};
use scene::Target;
use sim::LossReason;
use store_kit::cluster::{ClusterReport, LoggedMessage, Purpose};

/// The largest number of key messages into which a leg is divided, which limits its playing time.
const PARTS_MAX: usize = 3;

/// One message between a client and the services.
pub struct Leg {
    pub target: Target,
    pub sent: Time,
    /// The time of arrival or loss.
    pub ended: Time,
    /// The outcome that a reply carries. A request has none.
    pub reply: Option<Outcome>,
    /// The reason why the message does not reach the other end of the client's link.
    pub loss: Option<LossReason>,
    /// The services that the message passes, from the client's side, for each parallel branch.
    pub routes: Vec<Vec<u8>>,
}

/// Returns the paths of a key from the service `from` to the service `to`, or else to the stores.
fn routes(graph: &Graph, key: Key, from: u8, to: Option<u8>) -> Vec<Vec<u8>> {
    let callees = graph.service(from).callees(key);
    if to.map_or(callees.is_empty(), |to| to == from) {
        return vec![vec![from]];
    }
    let rests = callees.iter().flat_map(|callee| routes(graph, key, *callee, to));
    rests.map(|rest| [vec![from], rest].concat()).collect()
}

impl Trip<'_> {
    /// Returns the legs in the order of sending. Steady traffic has no log of messages, so its
    /// legs omit the retries.
    pub fn legs(&self, graph: &Graph, report: &ClusterReport<'_>) -> Vec<Leg> {
        let (request, client) = (self.request, self.request.id.client);
        let to = |service| routes(graph, request.op.key(), 0, service);
        // A request goes on to the stores, unless a service answers it at once.
        let stop =
            |(service, source)| matches!(source, Source::Cache | Source::Error).then_some(service);
        let period = report.record.messages.sent_during(request.invoked, self.ended).iter();
        let own: Vec<_> = period
            .filter(|it| it.operation == Some(request.id) && (it.from == client || it.to == client))
            .collect();
        let answerer = |reply: &LoggedMessage| match reply.purpose {
            _ if reply.sent == self.answered => Some((self.service, self.source)),
            Purpose::Response(Outcome::Written) => None,
            purpose => {
                let is_error = !matches!(purpose, Purpose::Response(Outcome::Read(..)));
                emitters(graph, report, (reply.from, reply.sent), is_error).first().copied()
            }
        };
        let logged = |it: &&LoggedMessage| {
            let (reply, service) = match it.purpose {
                Purpose::Response(outcome) => (Some(outcome), answerer(it).map(|it| it.0)),
                _ if it.loss.is_some() => (None, Some(0)),
                _ => {
                    let reply = own.iter().find(|to| to.to == client && Some(to.sent) == it.ended);
                    (None, reply.and_then(|reply| answerer(reply)).and_then(stop))
                }
            };
            let (target, loss) = (RunTarget::Message(it.id).into(), it.loss);
            Some(Leg { target, sent: it.sent, ended: it.ended?, reply, loss, routes: to(service) })
        };
        if !own.is_empty() {
            return own.iter().filter_map(logged).collect();
        }
        let leg = |sent, ended, reply, service| {
            let target = ChainTarget::Trip.into();
            Leg { target, sent, ended, reply, loss: None, routes: to(service) }
        };
        let arrival = self.answered.min(request.invoked + self.delay);
        let mut first = leg(request.invoked, arrival, None, stop((self.service, self.source)));
        let outages = report.record.outages(self.ended);
        if outages.iter().any(|it| it.is_crash && it.covers(report.receiver(request), arrival)) {
            (first.loss, first.routes) = (Some(LossReason::Down), to(Some(0)));
        }
        vec![first, leg(self.answered, self.ended, request.outcome, Some(self.service))]
    }

    /// Returns the key messages of the trip. A leg has one for each link, so that it is slow enough
    /// to follow. Repeated attempts and acknowledgements pass faster.
    pub fn key_messages(&self, graph: &Graph, report: &ClusterReport<'_>) -> Vec<KeyMessage> {
        let (legs, mut messages) = (self.legs(graph, report), Vec::new());
        let last_attempt = legs.iter().rposition(|leg| leg.reply.is_none()).unwrap_or_default();
        for (index, leg) in legs.iter().enumerate() {
            let parts_max = match leg.reply {
                _ if index < last_attempt => 1,
                None | Some(Outcome::Read(..)) if last_attempt == 0 => PARTS_MAX,
                _ => PARTS_MAX - 1,
            };
            let parts = leg.routes.first().map_or(0, Vec::len).min(parts_max) as u64;
            let time = |part| leg.sent + leg.ended.saturating_sub(leg.sent) * part / parts;
            messages.extend((0..parts).map(|part| KeyMessage {
                target: leg.target.clone(),
                sent: time(part),
                ended: time(part + 1),
            }));
        }
        messages
    }
}
