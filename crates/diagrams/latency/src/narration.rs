//! The sentences that narrate the races.
//!
//! A *race* is a pair of reads that start together, at a weak and at a strong consistency level. A
//! *cue* is one sentence with the time that it describes. A *hop* is a message that a read needs.

use super::diagram::{Store, is_scripted};
use super::journey::{Arrival, LastWrite};
use super::params::{AckPolicy, ConsistencyLevel, Params};
use super::race::{Race, RacingRead};
use super::reason::fact;
use figure::run::Run as _;
use figure::{Cause, Cue, CueKind, Fact, FactKind, KeyMessage, sentences};
use i18n::tr;
use machine::command::Request;
use machine::{NodeSet, Time};
use protocols::store::client::Op;
use scene::number::duration;
use sim::{Input, Intervention, LossReason};
use store_kit::cluster::text::assignment;
use store_kit::cluster::{
    ClientOperation, ClusterReport, Episode, LoggedMessage, NEVER_WRITTEN, Narrator, Purpose, Run,
    ids,
};
use store_kit::geography::Sites;

/// Returns the cues of a run.
pub fn narrate(
    params: &Params,
    run: &Run<Store>,
    report: &ClusterReport<'_>,
    races: &[Race],
) -> Vec<Cue> {
    let (sites, narrator) = (params.texts.sites(), Narrator::new(run, report));
    let text = tr!(
        "One replica stores the data. You are in {region}."
            | "{count} replicas store the data. You are in {region}." % sites.servers.len(),
        region = sites.own_region_name()
    );
    let start = episode(params, run, report).start;
    let actors = NodeSet::first(report.servers()).iter().chain([sites.own_client()]);
    let opening =
        Cue::new(CueKind::Introduction, start, text).about(actors.map(|it| report.actor(it)));
    let mut cues = vec![if start > Time::ZERO { opening.starting_episode() } else { opening }];
    cues.extend(narrator.faults());
    // The first election is part of the configuration.
    cues.extend(narrator.elections().into_iter().skip(1));
    let mut has_written = false;
    for operation in report.operations().iter().filter(|operation| narrator.is_requested(operation))
    {
        let is_racing = |race: &Race| {
            race.start() == operation.invoked && operation.id.client == sites.own_client()
        };
        match operation.op {
            Op::Write(key, value) if operation.answered_by(report.now) => {
                let (client, value) = (operation.id.client, assignment(key, value));
                let text = match client == sites.own_client() {
                    true => tr!("You write {value}."),
                    false => tr!(
                        "A client in {region} writes {value}.",
                        region = sites.region_name_of(client)
                    ),
                };
                // The first write is brief.
                let cue = match has_written {
                    true => write_cue(params, &narrator, operation, &text),
                    false => Cue::new(CueKind::Write, operation.invoked, text),
                };
                let is_first = !has_written || operation.invoked == start;
                let cue = if is_first { cue.named(tr!("request" => "write")) } else { cue };
                let cue = cue.about([report.actor(client)]).showing(report.key_messages(operation));
                cues.push(cue.until(operation.ended.unwrap_or_default()).outcome());
                let retries = narrator.retries(operation);
                cues.extend(resent_request(report, operation).filter(|_| retries.is_empty()));
                cues.extend(retries);
                cues.extend(replication_loss(sites, report, operation));
                has_written = true;
            }
            // The loop below narrates the reads that take part in a race.
            Op::Read(_) if races.iter().any(is_racing) => {}
            _ => cues.extend(narrator.request(operation)),
        }
    }
    for race in races {
        cues.extend(narrate_race(race, params, report));
    }
    // Random crashes go on after a script has ended, but they are no part of its episode.
    if is_scripted(params) && params.values.has_random_faults() {
        let last_input = run.inputs().last().map(|input| input.at);
        let answers = report.operations().iter().map(|it| it.ended.unwrap_or(run.end()));
        let end = answers.chain(races.iter().map(|race| race.by_arrival()[1].read.ended)).max();
        if let Some(end) = end.filter(|_| end >= last_input) {
            cues.iter_mut().for_each(|cue| cue.is_optional |= cue.at > end);
        }
    }
    cues
}

/// Returns true if a script opens with two equal writes of another client.
pub fn has_preparation(params: &Params, inputs: &[Input]) -> bool {
    let [first, second, ..] = inputs else { return false };
    let Intervention::Command { node, code } = first.intervention else { return false };
    first.intervention == second.intervention
        && Request::from_code(code).is_write
        && node != params.texts.sites().own_client()
}

/// Returns the episode. If a script opens with two writes of another
/// client, the first is preparation: it only stores the value that the second replaces.
pub fn episode(params: &Params, run: &Run<Store>, report: &ClusterReport<'_>) -> Episode {
    let ([first, second, ..], [a, b, ..]) = (report.operations(), run.inputs()) else {
        return Episode::default();
    };
    let is_preparation = matches!((first.op, second.op), (Op::Write(key, _), Op::Write(other, _)) if key == other)
        && (first.invoked, second.invoked) == (a.at, b.at)
        && first.id.client == second.id.client
        && first.id.client != params.texts.sites().own_client();
    Episode::after_first_write(report, b.at).filter(|_| is_preparation).unwrap_or_default()
}

/// Returns the cue for a successful write, which adds its wait to the sentence `text`.
fn write_cue(params: &Params, narrator: &Narrator<'_>, write: &ClientOperation, text: &str) -> Cue {
    let cue = |detail: &str| Cue::new(CueKind::Write, write.invoked, sentences(text, detail));
    match (params.values.acknowledge, narrator.majority_commit(write)) {
        (AckPolicy::Leader, _) if params.values.has_leader() => {
            cue(tr!("Only the leader must store the write."))
        }
        (_, Some((at, leader, holders))) => {
            let fact =
                Fact::new(FactKind::MajorityWait).with("node", leader).with("peers", ids(holders));
            let cause = Cause::new(fact.with("at", at), tr!("The write waits for a majority."));
            cue("").because(Some(cause.rests_on(at)))
        }
        (_, None) => {
            let latency = write.ended.unwrap_or(write.invoked) - write.invoked;
            cue(&tr!("The write takes {time}.", time = duration(latency.as_us())))
        }
    }
}

/// Returns a cue for the retry of a write whose first request is randomly lost. If a heartbeat
/// completes the write, that retry is not among the causes of the answer.
fn resent_request(report: &ClusterReport<'_>, write: &ClientOperation) -> Option<Cue> {
    let (client, sent) =
        (write.id.client, report.record.messages.sent_during(write.invoked, write.ended?));
    let mut attempts = sent.iter().filter(|it| (it.from, it.operation) == (client, Some(write.id)));
    let lost = attempts.next().filter(|it| it.loss == Some(LossReason::Random))?;
    let retry = attempts.find(|it| it.loss.is_none())?;
    let text = tr!("The request is lost. {name} waits, and retries.", name = report.name(client));
    let cue = Cue::new(CueKind::ClientsRetrying, lost.ended?, text);
    Some(cue.about([report.actor(client)]).showing(retry.key_message()))
}

/// Returns a cue for the first message of a write that is randomly lost between two replicas.
fn replication_loss(
    sites: &Sites,
    report: &ClusterReport<'_>,
    write: &ClientOperation,
) -> Option<Cue> {
    let lost = report.request_messages(write).into_iter().find(|it| {
        it.loss == Some(LossReason::Random) && it.from.max(it.to).index() < report.servers()
    })?;
    let [from, to] = [lost.from, lost.to].map(|it| sites.region_name_of(it));
    let mut sent = report.record.messages.sent_during(lost.sent, write.ended?).iter();
    let has_successor = sent.any(|it| {
        (it.from, it.to, it.loss) == (lost.from, lost.to, None)
            && it.ended.is_some()
            && it.ended <= write.ended
    });
    let text = match has_successor {
        true => tr!("One message from {from} to {to} is lost, but another gets through."),
        false => tr!("The message from {from} to {to} is lost."),
    };
    let cue = Cue::new(CueKind::Write, lost.ended?, text);
    Some(cue.about([lost.from, lost.to].map(|it| report.actor(it))))
}

/// Returns the cues for the start of a race, for both results, and for each message between regions
/// that the slower read still needs after the faster read has ended. A control read is not on the
/// map, so only the last of its messages has a cue.
fn narrate_race(race: &Race, params: &Params, report: &ClusterReport<'_>) -> Vec<Cue> {
    let (sites, own) = (params.texts.sites(), race.own());
    let [faster, slower] = race.by_arrival();
    let (first_end, last_end) = (faster.read.ended, slower.read.ended);
    let text = tr!("You start a {name}.", name = own.name());
    let start =
        Cue::new(CueKind::Race, race.start(), text).until(first_end).named(tr!("reads start"));
    let start = start.about([report.actor(sites.own_client())]);
    let mut cues = vec![start, result_cue(faster, params, report).until(last_end)];
    let mut waits = Vec::new();
    for (index, hop) in slower.read.hops.iter().enumerate() {
        if hop.due > first_end
            && sites.is_between_regions((hop.from, hop.to))
            && let Some((kind, text)) = describe_hop(slower, index, sites, hop.sent <= first_end)
        {
            let failed =
                slower.failed_check(hop, report.record).filter(|_| kind == FactKind::LeaderCheck);
            let text = failed.map_or(text, |[check, lost]| {
                let [other, to] = [check.to, hop.to].map(|it| sites.region_name_of(it));
                match (lost.id, lost.loss) == (check.id, Some(LossReason::Down)) {
                    true => tr!("The leader checks that it still leads. Its check finds {other} \
                                 down, and it waits for {to}."),
                    false => {
                        tr!("The leader checks that it still leads. Its check with {other} is \
                                  lost, and it waits for {to}.")
                    }
                }
            });
            let mut lost: Vec<_> =
                failed.into_iter().flatten().filter_map(LoggedMessage::key_message).collect();
            lost.dedup();
            let fact = fact(kind, report, (slower.level, &slower.read), std::slice::from_ref(hop));
            let at = if hop.loss.is_some() { hop.due } else { hop.sent.max(first_end) };
            let cue = Cue::new(CueKind::ReadMessage, at, text).stating(fact).until(last_end);
            let cue = cue.about([hop.from, hop.to].map(|it| report.actor(it)));
            waits.extend((at < last_end).then_some(cue.showing(lost)));
        }
    }
    let skipped = if slower.is_control { waits.len().saturating_sub(1) } else { 0 };
    cues.extend(waits.into_iter().skip(skipped));
    if let Some(lost) = own.read.lost.first().filter(|_| own.read.timeouts.is_some()) {
        let text = match lost.loss == Some(LossReason::Down) {
            true => tr!("A message of your read finds a replica down. You wait, and retry."),
            false => tr!("A message of your read is lost. You wait, and retry."),
        };
        cues.push(
            Cue::new(CueKind::ClientsRetrying, lost.due, text)
                .about([report.actor(own.read.id.client)]),
        );
    }
    // Each message belongs to the sentence during which it sets off.
    for (target, hop) in own.messages() {
        let cue = cues.iter_mut().filter(|cue| cue.at <= hop.sent).max_by_key(|cue| cue.at);
        if let Some(cue) = cue.filter(|_| hop.from != hop.to && hop.due <= last_end) {
            *cue = cue.clone().showing([KeyMessage { target, sent: hop.sent, ended: hop.due }]);
        }
    }
    let name = if slower.read.value.is_some() { tr!("last answer") } else { tr!("read failed") };
    let mut last = result_cue(slower, params, report);
    // The result is about the reader's own read, so the episode ends with it.
    if slower.is_control && own.read.value.is_some() && first_end < last_end {
        let time = duration(own.read.latency().as_us());
        last.text = sentences(&last.text, &tr!("Your read took {time}."));
    }
    cues.push(last.named(name).outcome());
    cues
}

/// Returns the kind of fact and the sentence for a read's hop number `index`. If the hop
/// `is_in_flight` when the rival read ends, the sentence follows the one about that read.
fn describe_hop(
    racer: &RacingRead,
    index: usize,
    sites: &Sites,
    is_in_flight: bool,
) -> Option<(FactKind, String)> {
    let (read, (earlier, later)) = (&racer.read, racer.read.hops.split_at(index));
    let hop = &later[0];
    let (from, to) = (sites.region_name_of(hop.from), sites.region_name_of(hop.to));
    let is_reverse = |other: &LoggedMessage| (other.from, other.to) == (hop.to, hop.from);
    // The client's end of the route is the client and the replica that it asks.
    let is_own_end = |node| {
        let is_asked = |it: &LoggedMessage| {
            [(it.from, it.to), (it.to, it.from)].contains(&(read.id.client, node))
        };
        node == read.id.client || read.hops.iter().any(is_asked)
    };
    // A leader sends these messages in the same step in which it receives the read.
    let is_first_round = read.is_complete()
        && earlier.last().is_some_and(|it| it.operation == Some(read.id))
        && later.get(1).is_some_and(is_reverse);
    let is_append = matches!(hop.purpose, Purpose::Copy(_) | Purpose::Control(_));
    let is_reply = match hop.purpose {
        // A leader's round may use the link on which the forwarded read still awaits its reply.
        purpose if racer.level.has_leader() && (is_append || purpose == Purpose::Heartbeat) => {
            false
        }
        Purpose::Ack | Purpose::Rejection(_) if racer.level.has_leader() => true,
        _ => {
            earlier.iter().filter(|it| is_reverse(it)).count()
                > earlier.iter().filter(|it| (it.from, it.to) == (hop.from, hop.to)).count()
        }
    };
    let is_forwarded = racer.level.has_leader() && read.is_forwarded_by(hop);
    let is_question = !is_reply
        && is_own_end(hop.from)
        && (later.iter().any(is_reverse)
            || is_forwarded
            || index == 0 && hop.from == read.id.client);
    let finds_down = hop.loss == Some(LossReason::Down);
    Some(match (racer.level, hop.purpose) {
        _ if racer.is_control && finds_down => {
            (FactKind::MessageLost, tr!("A {name} would find {to} down.", name = racer.name()))
        }
        _ if racer.is_control && hop.loss.is_some() => (
            FactKind::MessageLost,
            tr!("A {name} would lose a message to {to}.", name = racer.name()),
        ),
        _ if racer.is_control => {
            (FactKind::WaitedFor, tr!("A {name} would still be waiting.", name = racer.name()))
        }
        _ if finds_down => (FactKind::MessageLost, tr!("The message from {from} finds {to} down.")),
        _ if hop.loss.is_some() => {
            (FactKind::MessageLost, tr!("The message from {from} to {to} is lost."))
        }
        _ if is_in_flight && is_forwarded && read.value.is_some() => {
            (FactKind::AskedLeader, tr!("Your read must ask the leader.").to_owned())
        }
        _ if is_in_flight && is_question => {
            (FactKind::AskedReplica, tr!("Your read must ask {to}."))
        }
        (ConsistencyLevel::Log, _) if is_append && is_first_round => {
            (FactKind::ReadLogged, tr!("The leader logs the read, and waits for {to}."))
        }
        (ConsistencyLevel::ReadIndex, Purpose::Heartbeat) if is_first_round => {
            (FactKind::LeaderCheck, tr!("The leader checks with {to} that it still leads."))
        }
        _ if is_question => (FactKind::AskedReplica, tr!("{from} needs a round trip to {to}.")),
        _ if is_reply && is_own_end(hop.to) && earlier.iter().any(is_reverse) => {
            (FactKind::WaitedFor, tr!("The reply travels back to {to}."))
        }
        // The sentence about a question between two remote regions also covers its reply.
        _ if is_reply && earlier.iter().any(is_reverse) => return None,
        _ => (
            FactKind::WaitedFor,
            tr!("The {name} waits for a message from {from} to {to}.", name = racer.name()),
        ),
    })
}

/// Returns the cue for the end of a read. A failed read of the run on screen has its cause.
pub fn result_cue(racer: &RacingRead, params: &Params, report: &ClusterReport<'_>) -> Cue {
    let read = &racer.read;
    let (name, time) = (racer.name(), duration(read.latency().as_us()));
    let cue = |kind, text| Cue::new(kind, read.ended, text).about([report.actor(read.id.client)]);
    let cause = || {
        let operation = report.operations().iter().find(|it| it.id == read.id);
        report.cause(operation.filter(|_| racer.level == params.values.level)?)
    };
    // Faults shift the requests in time, and so can seem to cure a weak read.
    let is_lucky = params.values.has_random_faults() && !racer.level.is_linearizable();
    let result = match racer.value() {
        _ if read.is_refused => {
            cue(CueKind::RequestRefused, tr!("The {name} is refused after {time}."))
                .because(cause())
        }
        _ if read.value.is_none() => {
            cue(CueKind::RequestTimedOut, tr!("The {name} fails after {time}.")).because(cause())
        }
        Some(_) if read.is_stale && read.value == Some(NEVER_WRITTEN) => cue(
            CueKind::StaleRead,
            tr!("The {name} takes {time}, but is stale: it finds no value."),
        ),
        Some(value) if read.is_stale => {
            cue(CueKind::StaleRead, tr!("The {name} takes {time}, but returns the stale {value}."))
        }
        Some(value) => {
            let is_empty = read.value == Some(NEVER_WRITTEN);
            let text = match read.last_write.filter(|_| is_lucky) {
                Some(write) if is_empty && !write.is_finished => tr!(
                    "The {name} finds no value; {newer} was unconfirmed.",
                    newer = assignment(read.key, write.value)
                ),
                _ if is_empty => tr!("The {name} takes {time}, and finds no value."),
                Some(LastWrite { arrival: Some(Arrival::Carried(age)), .. }) => tr!(
                    "The {name} is fresh: {value} had {age} to arrive.",
                    age = duration(age.as_us())
                ),
                Some(LastWrite { arrival: Some(Arrival::Written), .. }) => {
                    tr!("The {name} is fresh: the replica that answers wrote {value}.")
                }
                Some(write) if !write.is_finished && read.value != Some(write.value) => tr!(
                    "The {name} returns {value}; {newer} was unconfirmed.",
                    newer = assignment(read.key, write.value)
                ),
                _ => tr!("The {name} returns {value} after {time}."),
            };
            cue(CueKind::ReadResult, text)
        }
        // The read succeeded, but its value is not comparable with its rival's.
        None => cue(CueKind::ReadResult, tr!("The {name} takes {time}.")),
    };
    if racer.is_control { Cue { text: comparison(racer, is_lucky), ..result } } else { result }
}

/// Words the result of a control read, which the reader did not request, as a comparison.
fn comparison(racer: &RacingRead, is_lucky: bool) -> String {
    let (read, name) = (&racer.read, racer.name());
    let time = duration(read.latency().as_us());
    match (racer.value(), read.last_write.filter(|_| is_lucky)) {
        _ if read.value.is_none() => tr!("A {name} would fail after {time}."),
        (Some(_), _) if read.value == Some(NEVER_WRITTEN) => {
            tr!("A {name} would find no value after {time}.")
        }
        (Some(value), _) if read.is_stale => {
            tr!("A {name} would return the stale {value} after {time}.")
        }
        (Some(value), Some(LastWrite { arrival: Some(Arrival::Carried(age)), .. })) => tr!(
            "A {name} would be fresh: {value} had {age} to arrive.",
            age = duration(age.as_us())
        ),
        (Some(value), Some(LastWrite { arrival: Some(Arrival::Written), .. })) => {
            tr!("A {name} would be fresh: the replica that answers wrote {value}.")
        }
        (Some(value), Some(write)) if !write.is_finished && read.value != Some(write.value) => tr!(
            "A {name} would return {value}; {newer} was unconfirmed.",
            newer = assignment(read.key, write.value)
        ),
        (Some(value), _) => tr!("A {name} would return {value} after {time}."),
        (None, _) => tr!("A {name} would take {time}."),
    }
}
