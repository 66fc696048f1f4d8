//! The answer to "Why?": the messages that the median read waited for, and the rule of its level.

use super::journey::Journey;
use super::params::{ConsistencyLevel as L, Params, Settings};
use super::target::LatencyTarget;
use figure::{Cause, Fact, FactKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use scene::number::duration;
use store_kit::cluster::{ClusterReport, LoggedMessage};

/// The largest number of messages that the answer lists.
const HOPS_MAX: usize = 10;

/// Returns the fact that a read at `level` waited for a chain of messages, which is not empty. Its
/// `span` is the time from the first message to the end of the read.
pub fn fact(
    kind: FactKind,
    report: &ClusterReport<'_>,
    (level, read): (L, &Journey),
    hops: &[LoggedMessage],
) -> Fact {
    let mut route = report.names.name(hops[0].from);
    for hop in hops {
        route = format!("{route},{}", report.names.name(hop.to));
    }
    let fact = Fact::new(kind).with("level", level.id());
    let fact = fact.with("client", report.names.name(read.id.client));
    let fact = fact.with("operation", read.id.number).with("route", route);
    fact.with("span", read.ended - hops[0].sent)
}

/// Explains the latency `median` by the `journey` of a read that took that long, if it was traced.
pub fn reason(
    params: &Params,
    report: &ClusterReport<'_>,
    median: Time,
    journey: Option<&Journey>,
) -> Reason {
    // The result reports no median of too few reads, so the sentence claims none either.
    let (region, time) = (params.texts.sites().own_region_name(), duration(median.as_us()));
    let text = tr!("One read from {region} took {time}.");
    let text = sentences(&rule(&params.values), &text);
    let target = LatencyTarget::Strategy(params.values.level.id()).into();
    let reason = Reason::new("median-read", text, vec![target]);
    let Some(read) = journey else { return reason };
    with_timeouts(reason, params, report, read).because(cause(params, report, read))
}

/// Adds the attempts of a read that timed out, and the first message that they lost.
fn with_timeouts(
    mut reason: Reason,
    params: &Params,
    report: &ClusterReport<'_>,
    read: &Journey,
) -> Reason {
    let Some((wait, count)) = read.timeouts else { return reason };
    let time = duration(wait.as_us());
    let timeouts = tr!("Its client timed out, and sent the read again after {time}."
        | "Its client timed out {count} times, and sent the last attempt after {time}." % count);
    reason.text = sentences(&reason.text, &timeouts);
    reason.because(read.lost.iter().find(|it| it.sent < read.invoked + wait).map(|hop| {
        let sites = params.texts.sites();
        let (from, to) = (sites.region_name_of(hop.from), sites.region_name_of(hop.to));
        let sentence = match sites.is_between_regions((hop.from, hop.to)) {
            _ if hop.loss == Some(sim::LossReason::Down) => {
                tr!("A message had been lost, because its receiver in {to} had crashed.")
            }
            true => tr!("A message from {from} to {to} had been lost."),
            false => tr!("A message within {from} had been lost."),
        };
        let hops = std::slice::from_ref(hop);
        let fact = fact(FactKind::MessageLost, report, (params.values.level, read), hops);
        Cause::new(fact, sentence).rests_on(hop.sent)
    }))
}

/// Names the regions through which the last messages of a read went.
fn cause(params: &Params, report: &ClusterReport<'_>, read: &Journey) -> Option<Cause> {
    let (sites, hops) =
        (params.texts.sites(), &read.hops[read.hops.len().saturating_sub(HOPS_MAX)..]);
    let first = hops.first()?;
    let is_whole = read.is_complete() && read.hops.len() <= HOPS_MAX;
    let (mut route, mut is_local) = (sites.region_name_of(first.from).to_owned(), true);
    for hop in hops.iter().filter(|hop| sites.is_between_regions((hop.from, hop.to))) {
        (route, is_local) = (format!("{route} → {}", sites.region_name_of(hop.to)), false);
    }
    // A chain that began during an earlier attempt did not delay the read until the retry.
    let retried = read.invoked + read.timeouts.map_or(Time::ZERO, |(wait, _)| wait);
    let span = read.ended - first.sent.max(retried);
    // Among three replicas, one reply completes a majority.
    let needs_several_replies = report.servers() > 3
        && matches!(params.values.level, L::ReadIndex | L::Log | L::Register | L::EPaxos);
    let sentence = match (is_whole, is_local) {
        (true, false) if needs_several_replies => {
            tr!("It needed several replies, and this route shows only the slowest: {route}.")
        }
        (true, true) => tr!("It waited only for the replica in {region}.", region = route),
        (true, false) => tr!("It waited for messages along this route: {route}."),
        (false, false) => tr!(
            "For the last {time}, the read waited for messages along this route: {route}.",
            time = duration(span.as_us())
        ),
        (false, true) => return None,
    };
    let fact = fact(FactKind::WaitedFor, report, (params.values.level, read), hops);
    Some(Cause::new(fact, sentence).rests_on(first.sent).rests_on(read.ended))
}

/// Returns the condition on which the level answers any read.
pub fn rule(settings: &Settings) -> String {
    let text = match settings.level {
        L::ReadIndex => tr!(
            "At this level, the leader answers once a majority has confirmed that no newer leader \
             exists."
        ),
        L::Log => tr!("At this level, the leader answers once a majority has logged the read."),
        L::Lease => tr!(
            "At this level, the leader answers alone while a majority has promised to elect no \
             other leader."
        ),
        L::Primary => {
            tr!("At this level, the leader answers alone, without checking that it still leads.")
        }
        L::Register => tr!(
            "At this level, a replica asks a quorum for the newest value, and makes sure that a \
             quorum stores it before answering."
        ),
        L::EPaxos => tr!(
            "At this level, a replica asks a quorum whether a newer write has finished elsewhere."
        ),
        L::Bounded => {
            let age = duration(settings.age.as_us());
            return tr!(
                "At this level, a replica answers only if it knows that its copy was at most {age} \
                 old when the read began."
            );
        }
        L::Eventual => {
            tr!("At this level, a replica answers at once from its own copy, which can miss a \
             finished write.")
        }
        L::Sequential => tr!(
            "At this level, a replica answers from its own copy of the one order of writes. In \
             return, every write goes through the leader."
        ),
        L::MonotonicReads | L::ReadYourWrites | L::Prefix | L::Causal | L::Snapshot => {
            tr!("At this level, a replica answers once its own copy has the writes that the level \
             requires.")
        }
    };
    text.to_owned()
}
