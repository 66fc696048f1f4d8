//! The causes that `flp-triangle` states, checked against the messages in its traces.

use crate::agreement_causes;
use crate::cause_claims::{Claim, check_causes};
use figure::{TraceEvent, TraceKind};
use machine::Time;
use std::collections::BTreeSet;

/// A message event. The payload `1b(4,0@3)` has the name `1b` and the numbers 4, 0 and 3.
pub struct Payload<'a> {
    pub at: Time,
    pub from: &'a str,
    pub to: &'a str,
    pub numbers: Vec<u32>,
}

/// Returns the events of one kind for the messages with this name.
pub fn messages<'a>(events: &'a [TraceEvent], kind: TraceKind, name: &str) -> Vec<Payload<'a>> {
    let parse = |event: &'a TraceEvent| {
        let (message, (found, rest)) = (event.message.as_ref()?, event.body()?.split_once('(')?);
        let numbers = rest.split(|c: char| !c.is_ascii_digit()).flat_map(str::parse).collect();
        let payload = Payload { at: event.at, from: &message.from, to: &message.to, numbers };
        (event.kind == kind && found == name).then_some(payload)
    };
    events.iter().filter_map(parse).collect()
}

fn sent<'a>(claim: &'a Claim<'_>, name: &str) -> Vec<Payload<'a>> {
    messages(claim.past(), TraceKind::Sent, name)
}

fn arrived<'a>(claim: &'a Claim<'_>, name: &str) -> Vec<Payload<'a>> {
    messages(claim.past(), TraceKind::Arrived, name)
}

fn number(claim: &Claim<'_>, name: &str) -> u32 {
    claim.field(name).parse().expect("a number")
}

fn processes(claim: &Claim<'_>) -> usize {
    claim.figure.param_value("n").and_then(|it| it.parse().ok()).expect("a count")
}

/// Returns the votes that a process counts in a round: its own, and the first ones to arrive.
fn counted_votes(claim: &Claim<'_>, node: &str, round: u32) -> Vec<u32> {
    let own = messages(claim.trace, TraceKind::Sent, "R").into_iter().filter(|it| it.from == node);
    let own = own.filter(|it| it.numbers[0] == round).take(1);
    let others = messages(claim.trace, TraceKind::Arrived, "R").into_iter();
    let votes = own.chain(others.filter(|it| it.to == node && it.numbers[0] == round));
    votes.map(|it| it.numbers[1]).take(processes(claim) - 1).collect()
}

fn has_majority(claim: &Claim<'_>, votes: &[u32]) -> bool {
    let count = |value| votes.iter().filter(|vote| **vote == value).count();
    2 * count(0).max(count(1)) > processes(claim)
}

/// Checks that the vote comes too late in every round so far, and would have made a majority.
fn is_vote_delayed(claim: &Claim<'_>) -> bool {
    let (from, to) = (claim.field("from"), claim.field("to"));
    let proposals = messages(claim.trace, TraceKind::Sent, "P");
    let votes = sent(claim, "R").into_iter().filter(|it| (it.from, it.to) == (from, to));
    let arrivals = messages(claim.trace, TraceKind::Arrived, "R");
    let results: Vec<bool> = votes
        .take(5)
        .filter_map(|vote| {
            let round = vote.numbers[0];
            let proposal = proposals.iter().find(|it| it.from == to && it.numbers[0] == round)?;
            let is_in_time = |it: &Payload<'_>| {
                (it.from, it.to, it.numbers[0]) == (from, to, round) && it.at <= proposal.at
            };
            let counted = counted_votes(claim, to, round);
            let with_vote = [&counted[..], &vote.numbers[1..]].concat();
            let matters = !has_majority(claim, &counted) && has_majority(claim, &with_vote);
            Some(matters && !arrivals.iter().any(is_in_time))
        })
        .collect();
    !results.is_empty() && !results.contains(&false)
}

fn confirms_ben_or(claim: &Claim<'_>) -> Option<bool> {
    let votes = || counted_votes(claim, claim.field("node"), number(claim, "round"));
    let has_value = |it: &Payload<'_>| it.numbers.len() == 2 && it.numbers[0] == 1;
    Some(match claim.cause.kind.id() {
        "crash-allowed" => claim.figure.param_value("crash").as_deref() == Some("on"),
        "vote-delayed" => is_vote_delayed(claim),
        "votes-equal" => has_majority(claim, &votes()),
        "votes-split" => [0, 1].iter().all(|value| votes().contains(value)),
        "lone-majority" => {
            let proposers = sent(claim, "P").into_iter().filter(has_value).map(|it| it.from);
            proposers.collect::<BTreeSet<_>>() == BTreeSet::from([claim.field("node")])
        }
        "no-proposal-heard" => {
            let node = claim.field("node");
            let heard: Vec<_> =
                arrived(claim, "P").into_iter().filter(|it| it.to == node).collect();
            heard.len() == processes(claim) - 2 && !heard.iter().any(has_value)
        }
        _ => return None,
    })
}

/// Returns the highest ballot that a process has started, promised or accepted by `at`.
fn promised(claim: &Claim<'_>, node: &str, at: Time) -> u32 {
    let all = ["1a", "1b", "2b"].into_iter().flat_map(|name| sent(claim, name));
    all.filter(|it| it.from == node && it.at <= at).map(|it| it.numbers[0]).max().unwrap_or(0)
}

/// Returns each vote as its ballot, value and process. A proposer votes for its own request, unless
/// it has promised a higher ballot.
fn votes<'a>(claim: &'a Claim<'_>) -> BTreeSet<(u32, u32, &'a str)> {
    let own = sent(claim, "2a").into_iter();
    let own = own.filter(|it| promised(claim, it.from, it.at) == it.numbers[0]);
    own.chain(sent(claim, "2b")).map(|it| (it.numbers[0], it.numbers[1], it.from)).collect()
}

/// Returns the first promises for the proposer's ballot, if they complete a majority.
fn promises<'a>(claim: &'a Claim<'_>) -> Option<Vec<Payload<'a>>> {
    let key = (claim.field("node"), number(claim, "ballot"));
    let mut promises = arrived(claim, "1b");
    promises.retain(|it| (it.to, it.numbers[0]) == key);
    promises.truncate(processes(claim) / 2);
    (promises.len() == processes(claim) / 2).then_some(promises)
}

/// Returns the highest earlier vote in the proposer's majority, if it has one.
fn highest_votes(claim: &Claim<'_>) -> Option<Vec<(u32, u32)>> {
    let reported = promises(claim)?.into_iter().filter(|it| it.numbers.len() == 3);
    let reported = reported.map(|it| (it.numbers[2], it.numbers[1]));
    let own = votes(claim).into_iter().filter(|(ballot, _, node)| {
        *node == claim.field("node") && *ballot < number(claim, "ballot")
    });
    Some(own.map(|(ballot, value, _)| (ballot, value)).chain(reported).max().into_iter().collect())
}

fn confirms_paxos(claim: &Claim<'_>) -> Option<bool> {
    let node = || claim.field("node");
    let requests_now = || {
        let all = arrived(claim, "1a").into_iter().chain(arrived(claim, "2a"));
        all.filter(|it| it.to == node() && it.at == claim.at).map(|it| it.numbers[0])
    };
    Some(match claim.cause.kind.id() {
        "majority-promised" => promises(claim).is_some(),
        "no-higher-promise" => promised(claim, node(), claim.at) == number(claim, "ballot"),
        "higher-promise" => {
            let ballot = number(claim, "ballot");
            promised(claim, node(), claim.at) == ballot && requests_now().any(|it| it < ballot)
        }
        "no-vote-reported" => highest_votes(claim) == Some(vec![]),
        "highest-vote" => {
            highest_votes(claim) == Some(vec![(number(claim, "voted"), number(claim, "value"))])
        }
        "majority-accepted" => {
            let (votes, value) = (votes(claim), number(claim, "value"));
            let is_named =
                |it: u32| claim.cause.field("ballot").is_none_or(|b| b == it.to_string());
            votes.iter().filter(|(ballot, ..)| is_named(*ballot)).any(|&(ballot, ..)| {
                let voters = votes.iter().filter(|(b, v, _)| (*b, *v) == (ballot, value));
                2 * voters.count() > processes(claim)
            })
        }
        "accepts-rejected" => {
            let requests: Vec<_> =
                arrived(claim, "2a").into_iter().filter(|it| it.to == node()).collect();
            let is_overtaken = |it: &Payload<'_>| promised(claim, node(), it.at) > it.numbers[0];
            let has_accepted = !sent(claim, "2b").is_empty();
            requests.len() >= 2 && requests.iter().take(8).all(is_overtaken) && !has_accepted
        }
        "minority-running" => {
            let count = |kind| claim.past().iter().filter(|it| it.kind == kind).count();
            let down = count(TraceKind::Crash) - count(TraceKind::Restart);
            let running = processes(claim) - down;
            running == number(claim, "count") as usize && 2 * running <= processes(claim)
        }
        _ => return None,
    })
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra = [
        "flp-triangle?n=4&len=200ms",
        "flp-triangle?n=7&len=200ms",
        "flp-triangle?loss=40%",
        "flp-triangle?down=2",
        "flp-triangle?async=off&n=5&ev=xB@0.001,xC@0.001",
        "flp-triangle?async=off&n=5&seed=2&who=none",
        "flp-triangle?async=off&gst=0",
        "flp-triangle?paxos=duel&ev=xB@0.13,rB@0.205",
        "flp-triangle?paxos=turns",
        "flp-triangle?protocol=paxos&ev=qAC@0,iA-1@0.02",
        "flp-triangle?protocol=paxos&ev=pC@0,iA-1@0.02",
        "flp-triangle?protocol=paxos&ev=iA-1@0.02,d5@0.07,d6@0.07",
        "flp-triangle?protocol=paxos&ev=iA-1@0.02,iC-2@0.2",
        "flp-triangle?protocol=paxos&ev=iA-1@0.02,iC-2@0.035",
        "flp-triangle?protocol=paxos&n=5&ev=pABC@0,iA-1@0.02,h@0.2,pCDE@0.2,iE-2@0.22",
        "flp-triangle?paxos=turns&without=adoption",
        "flp-triangle?paxos=adopt&without=promise",
        "flp-triangle?paxos=adopt&loss=20%",
        "flp-triangle?paxos=duel&lat=31ms&seed=475&loss=8%&ev=xC@0.138,rC@0.16",
    ];
    let kinds = [
        "crashed",
        "crash-allowed",
        "vote-delayed",
        "votes-equal",
        "votes-split",
        "lone-majority",
        "no-proposal-heard",
        "majority-promised",
        "no-higher-promise",
        "higher-promise",
        "no-vote-reported",
        "highest-vote",
        "majority-accepted",
        "accepts-rejected",
        "minority-running",
        "messages-lost",
        "messages-held",
        "partitioned",
    ];
    let checkers = [agreement_causes::confirms, confirms_ben_or, confirms_paxos];
    check_causes("flp-triangle", &extra, &kinds, &checkers);
}
