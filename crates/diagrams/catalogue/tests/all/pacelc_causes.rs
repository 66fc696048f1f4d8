//! The causes that `pacelc` states.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::cluster_replay::{Past, ends, fact, has_word, is_at, says};
use crate::random_runs::bounded_run;
use figure::TraceKind::{Arrived, Client, Crash, Restart, Sent, Timeout};
use figure::{Cue, TraceEvent};
use std::collections::BTreeSet;

/// The leader acknowledges writes before it commits them.
const ACKS_1: &str = "pacelc?store=kafka&acks=1&lead=iad";
/// That leader gets a read just after it has acknowledged a write.
const UNCOMMITTED: &str = "pacelc?store=kafka&acks=1&lead=iad&pace=manual&ev=ic4-1@3,ic4-0@3.01";
/// A is elected with entries that it cannot commit, because its only follower has crashed.
const INHERITED: &str = "pacelc?store=kafka&acks=1&lead=lon&pace=manual&at=60s&keys=1&\
                         ev=xE@2.9,ic1-1@3,xB@3.1,xD@3.1,ic1-0@6";

fn cues(link: &str) -> Vec<Cue> {
    bounded_run(&catalogue::pacelc::ENTRY, link).narration().cues
}

/// Returns the trace up to the event that a cause rests on, and the part since its request began.
fn request_trace<'a>(claim: &'a Claim<'_>) -> Option<(Past<'a>, Past<'a>)> {
    let at =
        claim.trace.iter().rfind(|it| Some(&*it.at.to_string()) == claim.cause.field("at"))?.at;
    let past = Past(claim.trace).until(at);
    let suffix = format!("(operation {})", claim.cause.field("operation")?);
    let is_start =
        |it: &&TraceEvent| is_at(it, claim.field("client")) && it.text.ends_with(&suffix);
    Some((past, past.since(past.of_kind(Client).find(is_start)?.at)))
}

/// Returns the number that follows `prefix` in a message.
fn number_after(message: &TraceEvent, prefix: &str) -> Option<u32> {
    message.body()?.split_once(prefix)?.1.split([' ', ',']).next()?.parse().ok()
}

fn confinement(claim: &Claim<'_>) -> Option<bool> {
    (claim.cause.kind.id() == "confined").then(|| {
        let (past, servers) = (Past(claim.past()), Past(claim.trace).servers());
        let mut side = past.side(claim.field("node")).unwrap_or_default();
        let is_split = side.len() < servers.len();
        side.retain(|server| !past.is_in_state(server, Crash));
        is_split && side == claim.field("peers").split(',').collect::<BTreeSet<_>>()
    })
}

/// Checks that no later read returns a lost write, and that the named leader has replaced it.
fn lost_write(claim: &Claim<'_>) -> Option<bool> {
    let loss =
        claim.past().iter().rfind(|it| Some(&*it.at.to_string()) == claim.cause.field("at"))?;
    (claim.cause.kind.id() == "write-lost" && claim.cause.field("operation").is_none()).then(|| {
        let (past, value) = (Past(claim.trace).until(loss.at), claim.field("value"));
        // A standalone server keeps serving the write, but sends it to no other server.
        if let Some(node) = claim.cause.field("node") {
            let shares = |it: &TraceEvent| {
                ends(it).0 == node && Past(claim.trace).servers().contains(&ends(it).1)
            };
            return past.has_logged(node, "gives up joining")
                && !Past(claim.trace).since(loss.at).of_kind(Sent).any(shares);
        }
        // A read that was in progress at the loss ends within its timeout.
        let later = Past(claim.trace).since(loss.at + machine::Time::s(1)).0;
        let is_read = later
            .iter()
            .filter_map(|it| fact(it, "read"))
            .any(|it| it.field("value") == Some(value));
        if let Some(primary) = claim.cause.field("primary") {
            let promoted = past.0.iter().rfind(|it| fact(it, "leader").is_some());
            let is_primary = promoted.is_some_and(|it| is_at(it, primary));
            return past.write_of(value).is_some() && !is_read && is_primary;
        }
        // In Raft, the leader's entries replace the last copy. Kafka's controller records its choice.
        let truncation = past.0.iter().rposition(|it| it.text.contains("truncates its log"));
        let append = truncation.and_then(|index| {
            // A server that was paused handles the entries after other messages have arrived.
            let arrivals = Past(&past.0[..index]).of_kind(Arrived);
            arrivals
                .filter(|it| it.process == past.0[index].process)
                .rfind(|it| says(it, &["append"]))
        });
        let recorded = past.0.iter().rev().find_map(|it| fact(it, "leader")?.field("node"));
        let leader = recorded.or(append.map(|it| ends(it).0));
        past.write_of(value).is_some() && !is_read && leader == claim.cause.field("leader")
    })
}

fn read_path(claim: &Claim<'_>) -> Option<bool> {
    let (past, during) = request_trace(claim)?;
    let (home, peers) = (claim.field("node"), claim.cause.field("peers")?);
    let has_arrived = |from: &str, to: &str, prefixes: &[&str]| {
        during.of_kind(Arrived).any(|it| ends(it) == (from, to) && says(it, prefixes))
    };
    let answers = |from: &str, to: &str| {
        let mut now = past.since(past.0[past.0.len() - 1].at).of_kind(Sent);
        now.any(|it| ends(it) == (from, to) && says(it, &["read "]))
    };
    let is_forwarded = || has_arrived(home, peers, &["r ", "read "]) && answers(peers, home);
    let has_read_index = || has_arrived(peers, home, &["committed up to"]);
    let was_asked = has_arrived(claim.field("client"), home, &["r "]);
    let holds = match claim.cause.kind.id() {
        "local-read" => answers(home, claim.field("client")),
        "commit-wait" => {
            let served = past.0.last()?.at;
            let wait = 2 * params::parse_duration_us(&claim.figure.param_value("eps")?).ok()?;
            let starts_wait = |it: &TraceEvent| {
                ends(it).1 == peers
                    && says(it, &["w ", "write "])
                    && (served - it.at).as_us().abs_diff(wait) <= 1
            };
            past.since(served).of_kind(Timeout).any(|it| is_at(it, peers))
                && past.of_kind(Arrived).any(starts_wait)
        }
        "forwarded-read" => is_forwarded(),
        "quorum-read" => {
            has_read_index() || peers.split(',').all(|peer| has_arrived(peer, home, &["has "]))
        }
        "confirmed-read" => {
            let servers = Past(claim.trace).servers();
            let follows = |peer: &&&str| has_arrived(peer, peers, &["log matches", "log differs"]);
            (peers == home || is_forwarded() || has_read_index())
                && 2 * (servers.iter().filter(follows).count() + 1) > servers.len()
        }
        _ => return None,
    };
    Some(was_asked && holds)
}

/// Checks that a replica of a log had neither served a value nor announced its commit.
fn commits(claim: &Claim<'_>) -> Option<bool> {
    let (past, during) = request_trace(claim)?;
    let node = claim.field("node");
    let restart = past.of_kind(Restart).rfind(|it| is_at(it, node));
    let life = restart.map_or(past, |restart| past.since(restart.at));
    let sent = |past: Past<'_>| -> Vec<TraceEvent> {
        past.of_kind(Sent).filter(|it| is_at(it, node)).cloned().collect()
    };
    Some(match claim.cause.kind.id() {
        "not-committed" => {
            let (newer, old) = (claim.field("newer"), claim.field("value"));
            // A home also relays the answers of a leader.
            let is_relayed = |answer: &TraceEvent| {
                let mut now = past.until(answer.at).since(answer.at).of_kind(Arrived);
                now.any(|it| is_at(it, node) && says(it, &["read "]))
            };
            let serves = |it: &TraceEvent, value| says(it, &["read "]) && has_word(it, value);
            let before = sent(life.until(during.0[0].at));
            past.write_of(newer).is_some()
                && (old == "0" || sent(during).iter().any(|it| serves(it, old)))
                && !before.iter().any(|it| serves(it, newer) && !is_relayed(it))
        }
        "inherited-entries" => {
            let elects = |it: &&TraceEvent| {
                fact(it, "leader").is_some_and(|it| it.field("node") == Some(node))
            };
            let elected = past.0.iter().rfind(elects)?.at;
            let entries = past.0.iter().filter(|it| is_at(it, node) && it.kind == Arrived);
            let stored = entries.filter_map(|it| number_after(it, "log up to offset ")).max();
            let own = sent(past);
            let committed = own.iter().rev().find_map(|it| number_after(it, "high watermark "));
            let has_led = own.iter().any(|it| says(it, &["log up to", "written"]));
            let has_refused = sent(during).iter().any(|it| says(it, &["refused"]));
            has_refused && elected <= claim.at && (has_led || committed < stored)
        }
        _ => return None,
    })
}

/// Confirms the causes of a product's request that waits where a generic store would refuse it.
fn long_wait(claim: &Claim<'_>) -> Option<bool> {
    claim.figure.param_value("db").filter(|db| db != "none")?;
    let ((_, during), node) = (request_trace(claim)?, claim.cause.field("node")?);
    let is_confirmed = match claim.cause.kind.id() {
        "lost-leadership" => during.last_fact(node, &["step-down"]).is_some(),
        "leader-changed" => {
            // The server gives the read up in the step in which another server's message arrives.
            let (now, servers) = (during.since(during.0.last()?.at), Past(claim.trace).servers());
            let is_from_peer =
                |it: &TraceEvent| ends(it).1 == node && servers.contains(&ends(it).0);
            let has_resumed = now.of_kind(figure::TraceKind::Resume).any(|it| is_at(it, node));
            claim.figure.param_value("db")? == "etcd"
                && (has_resumed || now.of_kind(Arrived).any(is_from_peer))
        }
        "too-few-replies" => {
            let leader = claim.field("peers");
            let forwards =
                |it: &TraceEvent| ends(it) == (node, leader) && it.text.contains("for a client");
            let answers = |it: &TraceEvent| {
                ends(it) == (leader, node) && says(it, &["written", "read ", "committed up to"])
            };
            during.of_kind(Sent).any(forwards) && !during.of_kind(Arrived).any(answers)
        }
        _ => false,
    };
    is_confirmed.then_some(true)
}

/// Checks that a primary without usable standbys has heard from no server for two heartbeats, or has
/// had no acknowledgement since it took its role.
fn standbys(claim: &Claim<'_>) -> Option<bool> {
    claim.figure.param_value("db").filter(|db| db == "postgres" || db == "redis")?;
    let ((past, _), node) = (request_trace(claim)?, claim.cause.field("node")?);
    (claim.cause.kind.id() == "too-few-in-sync").then(|| {
        let (servers, now) = (Past(claim.trace).servers(), past.0[past.0.len() - 1].at);
        let has_heard = |since, prefix| {
            past.since(since).of_kind(Arrived).any(|it| {
                ends(it).1 == node && servers.contains(&ends(it).0) && says(it, &[prefix])
            })
        };
        let begins_role = |it: &&TraceEvent| {
            is_at(it, node) && (it.kind == Restart || fact(it, "leader").is_some())
        };
        let has_resumed =
            past.of_kind(figure::TraceKind::Resume).any(|it| is_at(it, node) && it.at == now);
        // B is the one named standby, so it has none once it is the primary itself.
        let is_own_standby = node == "B"
            && claim.figure.param_value("pg-names").is_some_and(|it| it == "one")
            && past.has_logged(node, "becomes the primary");
        has_resumed
            || is_own_standby
            || !has_heard(now.saturating_sub(machine::Time::s(2)), "heartbeat")
            || past.0.iter().rfind(begins_role).is_some_and(|it| !has_heard(it.at, "received"))
    })
}

/// Checks the causes about Kafka's leader against the controller's messages to that server.
fn controller(claim: &Claim<'_>) -> Option<bool> {
    let kind = claim.cause.kind.id();
    if claim.figure.param_value("store")? != "kafka"
        || !["no-leader", "not-leader", "lost-leadership", "no-lease"].contains(&kind)
    {
        return None;
    }
    let ((past, _), node) = (request_trace(claim)?, claim.field("node"));
    let is_record = |it: &&TraceEvent| says(it, &["leader ", "no leader"]) && ends(it).1 == node;
    // The newest record is the one that was sent last. The controller itself receives none.
    let mut records = past.of_kind(Sent).filter(is_record);
    let newest = records.rfind(|it| past.arrival(it).is_some());
    let leads = newest.is_some_and(|it| says(it, &[&format!("leader {node} ")]));
    let is_controller = past.of_kind(Sent).any(|it| is_at(it, node) && says(it, &["no leader"]));
    // A paused server has received records that it has not handled yet.
    let was_paused = past.of_kind(figure::TraceKind::Pause).any(|it| is_at(it, node));
    let holds = match kind {
        "no-leader" if is_controller => {
            let decides = |it: &&TraceEvent| {
                fact(it, "leader").is_some() || it.text.contains("no replica that")
            };
            past.0.iter().rfind(decides).is_none_or(|it| fact(it, "leader").is_none())
        }
        "no-leader" => newest.is_none_or(|it| says(it, &["no leader"])),
        "no-lease" => {
            // A lease lasts six heartbeats from the one that the controller has answered.
            let answer = newest?;
            let mut heartbeats = past.until(answer.at).of_kind(Sent).filter(|it| is_at(it, node));
            let asked =
                heartbeats.rfind(|it| past.arrival(it).is_some_and(|it| it.at == answer.at));
            let since = past.since(asked.map_or(answer.at, |it| it.at));
            let count = |kind| since.of_kind(kind).filter(|it| is_at(it, node)).count();
            leads && (count(Timeout) >= 6 || count(Restart) > 0)
        }
        _ => !leads,
    };
    Some(confirms(claim)? && (holds || was_paused))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let stores = ["session", "bounded", "downgrade", "strict", "sloppy", "one", "kafka"];
    let links = stores.map(|store| format!("pacelc?store={store}&crash=20&len=8s"));
    let mut extra = vec![ACKS_1, INHERITED, "pacelc?store=kafka&min-isr=1&unclean=on&lead=iad"];
    extra.push(UNCOMMITTED);
    extra.push("pacelc?store=spanner&eps=100ms&rate=8&keys=1");
    extra.push(
        "pacelc?db=mongodb&mongo-w=1&mongo-from=nearest&for=17s&crash=2&rate=4&values=increasing&\
         len=25s&seed=941&ev=zA@7.77,h@11.005,aA@14.95",
    );
    extra.push(
        "pacelc?db=mysql&mysql-model=detailed&mysql-consistency=before&pace=manual&part=none&\
         keys=1&homes=A.C&len=90s&ev=pC@2,xC@3,ic1-1@4,rC@5,ic2-0@6,ic2-1@7,ic2-1@80,ic1-0@82",
    );
    extra.push("pacelc?db=postgres&pg-mode=on&pg-from=standby&crash=2");
    extra.push("pacelc?db=postgres&pg-names=one&values=increasing&seed=171&ev=xA@9.257,rA@36.902");
    extra.push("pacelc?db=redis&redis-min=1&redis-wait=1&crash=2");
    let products = ["etcd", "kafka", "mongodb", "mysql", "postgres", "redis", "riak", "spanner"];
    let products = products.map(|product| format!("pacelc?db={product}"));
    extra.extend(links.iter().chain(&products).map(String::as_str));
    let kinds = [
        "commit-wait",
        "write-lost",
        "confined",
        "local-read",
        "forwarded-read",
        "quorum-read",
        "confirmed-read",
        "not-committed",
        "inherited-entries",
        "no-leader",
        "no-lease",
        "partitioned",
        "request-blocked",
    ];
    check_causes(
        "pacelc",
        &extra,
        &kinds,
        &[confinement, lost_write, read_path, commits, controller, long_wait, standbys, confirms],
    );
}

#[test]
fn a_leader_that_stores_an_uncommitted_write_is_not_said_to_lack_it() {
    let stale =
        cues(UNCOMMITTED).into_iter().find(|cue| cue.kind.id() == "stale-read").expect("a read");
    let kinds: Vec<_> = stale.basis.causes.iter().map(|cause| cause.kind.id()).collect();
    assert_eq!(kinds, ["not-committed"]);
}

#[test]
fn a_request_reaches_no_crashed_replica_and_a_one_way_fault_confines_none() {
    let reached = |link: &str| -> BTreeSet<String> {
        let causes = cues(link).into_iter().flat_map(|cue| cue.basis.causes);
        let confined = causes.filter(|cause| cause.kind.id() == "confined");
        confined.filter_map(|cause| cause.field("peers").map(str::to_owned)).collect()
    };
    let script = "pacelc?pace=manual&at=60s&ev=";
    assert_eq!(reached(&format!("{script}pDE@1,xC@1.5,ic1-1@3")), ["A,B".to_owned()].into());
    assert_eq!(reached(&format!("{script}oDE@1,ic4-1@3")), BTreeSet::new());
}

#[test]
fn the_opening_example_has_this_narration() {
    let link = "pacelc?store=log&rate=8&keys=1&values=increasing";
    let texts: Vec<_> = cues(link).into_iter().map(|cue| cue.text.replace('\u{a0}', " ")).collect();
    let expected = [
        "A client in Europe writes x = 21.",
        "The read from America (D) waits for other replicas.",
        "The read from America returns a fresh value after 96 ms.",
        "A partition separates D and E from A, B and C.",
        "A client in Europe writes x = 61.",
        "The read from America (D) can reach 2 of 5 replicas.",
        "The read from America is refused. D did not know of a leader. Its side of the partition \
         (D and E) is not a majority.",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn the_start_narrates_one_write_and_one_read_on_each_branch() {
    let cues = crate::helpers::opening("pacelc").narration().cues;
    let texts: Vec<_> = cues.into_iter().map(|cue| cue.text.replace('\u{a0}', " ")).collect();
    let expected = [
        "With no partition, a client in Europe writes x = 2.",
        "A client in America reads at C, which first asks another server.",
        "The read is fresh, and takes 96 ms.",
        "A partition separates C from A and B.",
        "A client in Europe writes x = 2.",
        "The read from America (C) can reach 1 of 3 replicas.",
        "The read from America is refused. C did not know of a leader. Its side of the partition \
         (C) is not a majority.",
    ];
    assert_eq!(texts, expected);
}
