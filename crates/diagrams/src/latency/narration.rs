//! The sentences that narrate the races, and the answer to "Why?".
//!
//! A *race* is a pair of reads that start together, at a weak and at a strong consistency level. A
//! *cue* is one sentence with the time that it describes.

use super::diagram::Store;
use super::params::{AckPolicy, ConsistencyLevel, Params};
use super::race::{Race, RacingRead};
use super::target::LatencyTarget;
use crate::kit::cluster::text::assignment;
use crate::kit::cluster::{ClientOperation, ClusterReport, Narrator, Run};
use crate::kit::geography::Sites;
use figure::{Cue, Reason};
use machine::{NodeId, Time};
use protocols::store::client::Op;
use scene::number::duration;

/// Returns the cues of a run.
pub fn narrate(
    params: &Params,
    run: &Run<Store>,
    report: &ClusterReport<'_>,
    races: &[Race],
) -> Vec<Cue> {
    let (sites, narrator) = (params.texts.sites(), Narrator::new(run, report));
    let text = format!(
        "{} replicas store the data. You are in {}.",
        sites.servers.len(),
        sites.own_region_name()
    );
    let mut cues = vec![Cue::new(Time::ZERO, text)];
    cues.extend(narrator.faults());
    // The first election is part of the configuration.
    cues.extend(narrator.elections().into_iter().skip(1));
    let mut has_written = false;
    for operation in report.operations().iter().filter(|operation| narrator.is_requested(operation))
    {
        match operation.op {
            Op::Write(key, value) if operation.answered_by(report.now) => {
                cues.push(write_cue(params, operation, &assignment(key, value), has_written));
                has_written = true;
            }
            // The loop below narrates the reads that take part in a race.
            Op::Read(_) if races.iter().any(|race| race.start() == operation.invoked) => {}
            _ => cues.extend(narrator.request(operation)),
        }
    }
    for race in races {
        cues.extend(narrate_race(race, sites, report));
    }
    cues
}

/// Returns the cue for a successful write. The first one is brief.
fn write_cue(
    params: &Params,
    operation: &ClientOperation,
    value: &str,
    follows_write: bool,
) -> Cue {
    let (sites, client) = (params.texts.sites(), operation.id.client);
    let ended = operation.ended.unwrap_or(operation.invoked);
    let subject = match client == sites.own_client() {
        true => "You write".to_owned(),
        false => format!("A client in {} writes", sites.region_name_of(client)),
    };
    let detail = match params.values.acknowledge {
        _ if !follows_write => String::new(),
        _ if !params.values.level.has_leader() => {
            format!(", which takes {}", duration((ended - operation.invoked).as_us()))
        }
        AckPolicy::Majority => ", and waits for a majority".to_owned(),
        AckPolicy::Leader => ", and only the leader must store it".to_owned(),
    };
    let cue = Cue::new(operation.invoked, format!("{subject} {value}{detail}."));
    cue.until(ended).named(if follows_write { "" } else { "write" }).outcome()
}

/// Returns the cues for the start of a race, for both results, and for each message between regions
/// that the slower read still needs after the faster read has ended.
fn narrate_race(race: &Race, sites: &Sites, report: &ClusterReport<'_>) -> Vec<Cue> {
    let [weak, strong] = &race.reads;
    let [faster, slower] = race.by_arrival();
    let text = format!("Your {} races a {}.", weak.name(), strong.name());
    let mut cues = vec![Cue::new(race.start(), text).until(faster.read.ended).named("reads start")];
    let hops =
        slower.read.hops.iter().filter(|hop| sites.region_of(hop.from) != sites.region_of(hop.to));
    let hops: Vec<_> = hops.filter(|hop| hop.ended > faster.read.ended).collect();
    let home = sites.region_of(sites.home(sites.own_client_index));
    let mut first_result =
        Cue::new(faster.read.ended, describe_result(faster)).until(slower.read.ended);
    for (index, hop) in hops.iter().enumerate() {
        let (from, to) = (sites.region_name_of(hop.from), sites.region_name_of(hop.to));
        let leader = report.leader_before(hop.sent).filter(|_| slower.level.has_leader());
        let is_outbound = sites.region_of(hop.from) == home;
        let text = match slower.level {
            _ if hop.is_lost => format!("The message from {from} to {to} is lost."),
            // A message that is already in flight joins the sentence about the faster read.
            _ if index == 0 && hop.sent <= faster.read.ended => {
                let destination = if leader == Some(hop.to) { "the leader" } else { to };
                first_result.text =
                    format!("{} The other must ask {destination}.", first_result.text);
                continue;
            }
            _ if sites.region_of(hop.to) == home => {
                format!("The reply travels back to {to}.")
            }
            _ if is_outbound => format!("{from} needs a round trip to {to}."),
            // Of the messages between two remote regions, only the leader's get a cue.
            _ if leader != Some(hop.from) => continue,
            ConsistencyLevel::Log => {
                format!("The leader logs the read, and waits for {to}.")
            }
            _ => format!("The leader checks with {to} that it still leads."),
        };
        cues.push(Cue::new(hop.sent.max(faster.read.ended), text).until(slower.read.ended));
    }
    let name = if slower.read.value.is_some() { "last answer" } else { "read failed" };
    cues.extend([
        first_result,
        Cue::new(slower.read.ended, describe_result(slower)).named(name).outcome(),
    ]);
    cues
}

/// Describes how a read ended.
fn describe_result(racer: &RacingRead) -> String {
    let (name, time) = (racer.name(), duration(racer.read.latency().as_us()));
    match racer.value() {
        _ if racer.read.is_refused => format!("The {name} is refused after {time}."),
        _ if racer.read.value.is_none() => format!("The {name} fails after {time}."),
        Some(value) if racer.read.is_stale => {
            format!("The {name} takes {time}, but returns the stale {value}.")
        }
        Some(value) if racer.level == ConsistencyLevel::Bounded && racer.read.waits_one_way() => {
            format!("The {name} waits {time} for a one-way update, and returns {value}.")
        }
        Some(value) => format!("The {name} returns {value} after {time}."),
        // The read succeeded, but at another time than its rival, so its value is left out.
        None => format!("The {name} takes {time}."),
    }
}

/// Returns the reason for the latency of the reader's reads at the selected level.
pub fn reason(params: &Params, report: &ClusterReport<'_>) -> Reason {
    use ConsistencyLevel as L;
    let (sites, level) = (params.texts.sites(), params.values.level);
    let leader = report.leader_before(report.now).unwrap_or(NodeId(sites.leader as u8));
    let trip = duration(
        sites
            .region_round_trip(sites.clients[sites.own_client_index], sites.region_of(leader))
            .as_us(),
    );
    let route = format!(
        "Your read goes to the leader in {}, a round trip of {trip}.",
        sites.region_name_of(leader)
    );
    let text = match level {
        L::ReadIndex => format!("{route} The leader then waits for a majority to confirm that no newer leader exists."),
        L::Log => format!("{route} The leader then waits until a majority has logged the read."),
        L::Lease => format!("{route} The leader answers alone, because a majority has promised to elect no other leader for a while."),
        L::Primary => format!("{route} The leader answers alone, without checking that it still leads."),
        L::Register | L::EPaxos => "Your replica cannot know by itself whether a newer write has finished elsewhere. It therefore waits for a quorum, at least one round trip away.".to_owned(),
        L::Bounded => format!(
            "The nearest replica answers only if it knows that its copy is at most {} old. Otherwise, the read needs news from the leader.",
            duration(params.values.age.as_us())
        ),
        L::Eventual => "The nearest replica answers from its own copy, without asking any other. That is fast, but the copy can miss a finished write.".to_owned(),
        L::Sequential => "The nearest replica answers from its own copy of the one order of writes. Reads can be this fast only because every write waits for the leader and a majority.".to_owned(),
        L::MonotonicReads | L::ReadYourWrites | L::Prefix | L::Causal | L::Snapshot => "The nearest replica answers from its own copy. It waits only if that copy lacks a write that this level requires.".to_owned(),
    };
    Reason::new(text, vec![LatencyTarget::Strategy(level.id()).into()])
}
