//! The causes that `guardian` states.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::cluster_replay::{Past, ends, fact, has_word, is_at, says};
use crate::lessons;
use crate::random_runs::bounded_run;
use catalogue::guardian::ENTRY;
use figure::TraceKind::{Arrived, Crash, Restart, Resume, Sent};
use figure::{Cue, Fact, Figure, TraceEvent};
use machine::Time;
use std::collections::BTreeSet;

/// Runs in which a server resumes, votes, and then refuses a request.
const VOTES_AFTER_PAUSE: [&str; 2] = [
    "guardian?guard=dedup&n=3&jitter=0%&pace=manual&values=ordered&len=2s&seed=542&ev=zC@0.041,\
     pA@0.34,ic1-1@0.6,kAc1@0.65,ic3-0@0.69,mAc1@0.8,ic2-1@0.81,ic3-0@0.95,aC@1.334",
    "guardian?on=on&jitter=0%&crash=2&clients=2&pace=manual&values=ordered&len=2.5s&seed=416&\
     ev=zA@0.258,pE@0.531,ic1-1@0.6,pAB@0.8,aA@1.597,ic1-1@1.6",
];

/// A claim about an action, with the trace up to that action.
struct Action<'a> {
    claim: &'a Claim<'a>,
    node: &'a str,
    at: Time,
    past: Past<'a>,
}

fn number(figure: &Figure, key: &str) -> usize {
    figure.param_value(key).and_then(|it| it.parse().ok()).expect(key)
}

/// Returns the assignments in a message of the lazy store, such as `x=1`.
fn entries(message: &TraceEvent) -> impl Iterator<Item = (&str, &str)> {
    message.body().unwrap_or_default().split([' ', ',', ';']).filter_map(|it| it.split_once('='))
}

fn carries(message: &TraceEvent, value: &str) -> bool {
    entries(message).any(|(_, it)| it == value)
}

/// Returns the number after a message's `prefix`.
fn index_after(message: &TraceEvent, prefix: &str) -> Option<u32> {
    message.body()?.strip_prefix(prefix)?.split(':').next()?.parse().ok()
}

fn own(claim: &Claim<'_>) -> Option<bool> {
    if claim.cause.kind.id() == "too-many-byzantine" {
        let (faulty, replicas) = (number(claim.figure, "f"), number(claim.figure, "n"));
        return Some(claim.field("peers").split(',').count() == faulty && 3 * faulty >= replicas);
    }
    let at = claim.cause.field("at")?;
    let at = claim.past().iter().rfind(|event| event.at.to_string() == at)?.at;
    let past = Past(claim.trace).until(at);
    let action = Action { claim, node: claim.cause.field("node")?, at, past };
    [Action::election, Action::log, Action::read, Action::update]
        .into_iter()
        .find_map(|check| check(&action, claim.cause.kind.id()))
}

impl<'a> Action<'a> {
    fn field(&self, name: &str) -> &'a str {
        self.claim.field(name)
    }

    fn is_minority(&self, count: usize) -> bool {
        2 * count <= number(self.claim.figure, "n")
    }

    /// Returns the messages that have arrived at `node` by the action.
    fn received(&self, node: &'a str) -> impl DoubleEndedIterator<Item = &'a TraceEvent> + Clone {
        self.past.of_kind(Arrived).filter(move |it| is_at(it, node))
    }

    /// Returns the messages that the actor sent at the time of the action.
    fn sent_now(&self) -> impl Iterator<Item = &'a TraceEvent> {
        let node = self.node;
        self.past.since(self.at).of_kind(Sent).filter(move |it| is_at(it, node))
    }

    /// Returns true if the actor acts on a queue, of which it may have handled only a part.
    fn resumes(&self) -> bool {
        self.past.since(self.at).of_kind(Resume).any(|it| is_at(it, self.node))
    }

    /// Returns a candidate and the servers whose votes in this term have reached it.
    fn voters(&self, candidate: &'a str, term: &str) -> BTreeSet<&'a str> {
        let vote = format!("vote granted in term {term}");
        let votes = self.received(candidate).filter(|it| it.body() == Some(&vote));
        votes.map(|it| ends(it).0).chain([candidate]).collect()
    }

    fn election(&self, kind: &str) -> Option<bool> {
        let both = || {
            let (a, b) = self.field("peers").split_once(',').expect("two leaders");
            let term = self.field("term");
            let has_won = |node| {
                let wins = self.past.0.iter().filter(|it| is_at(it, node));
                wins.filter_map(|it| fact(it, "leader")).any(|it| it.field("term") == Some(term))
            };
            (has_won(a) && has_won(b), &self.voters(a, term) & &self.voters(b, term))
        };
        Some(match kind {
            "minority-election" => {
                let (at, won) = self.past.last_fact(self.node, &["leader"])?;
                let vote = format!("vote granted in term {}", won.field("term")?);
                let earlier = self.received(self.node).filter(|it| it.at < at);
                let earlier = earlier.filter(|it| it.body() == Some(&vote));
                let voters: BTreeSet<_> = earlier.map(|it| ends(it).0).collect();
                let has_last_vote = self.voters(self.node, won.field("term")?).len() > 1;
                let count = 1 + voters.len() + usize::from(has_last_vote);
                at == self.at && (self.resumes() || self.is_minority(count))
            }
            "disjoint-voters" => {
                let (have_won, shared) = both();
                have_won && shared.is_empty()
            }
            "double-vote" => {
                let ((have_won, shared), voter) = (both(), self.field("voter"));
                let has_crashed = self.past.of_kind(Crash).any(|it| is_at(it, voter));
                have_won && shared.contains(voter) && has_crashed
            }
            "older-log" => {
                let (at, won) = self.past.last_fact(self.node, &["leader"])?;
                let voter = self.field("voter");
                let has_entries = self.received(voter).any(|it| says(it, &["append "]))
                    || self.past.last_fact(voter, &["leader"]).is_some();
                at == self.at
                    && has_entries
                    && self.voters(self.node, won.field("term")?).contains(voter)
            }
            _ => return None,
        })
    }

    /// Returns the indices of the entries that carry the claim's value from the actor. Each retry of
    /// a write adds one.
    fn entry_indices(&self) -> BTreeSet<u32> {
        let sent = self.past.of_kind(Sent).filter(|it| is_at(it, self.node));
        let sent = sent.filter(|it| carries(it, self.field("value")));
        sent.filter_map(|it| index_after(it, "append from entry ")).collect()
    }

    /// Returns the actor and the servers that have confirmed an entry to it since its election.
    fn holders(&self, index: u32, until: Time) -> Option<BTreeSet<&'a str>> {
        let (elected, _) = self.past.last_fact(self.node, &["leader"])?;
        let replies = self.received(self.node).filter(|it| (elected..=until).contains(&it.at));
        let matching =
            replies.filter(|it| index_after(it, "log matches up to entry ") >= Some(index));
        Some(matching.map(|it| ends(it).0).chain([self.node]).collect())
    }

    fn log(&self, kind: &str) -> Option<bool> {
        let peers = || self.field("peers").split(',').collect::<BTreeSet<_>>();
        Some(match kind {
            "minority-commit" => self.entry_indices().into_iter().any(|index| {
                let [before, after] = [self.at - Time::us(1), self.at]
                    .map(|at| self.holders(index, at).unwrap_or_default());
                self.is_minority(peers().len())
                    && peers().is_subset(&after)
                    && (self.resumes() || before.is_subset(&peers()))
            }),
            "unsaved-entry" => {
                let write = self.past.write_of(self.field("value"))?;
                let later = Past(self.claim.past()).since(write.at);
                let restarts = |peer| later.of_kind(Restart).any(|it| is_at(it, peer));
                let got_entry = |peer| {
                    let mut arrivals = later.of_kind(Arrived).filter(|it| is_at(it, peer));
                    arrivals.any(|it| says(it, &["append "]) && carries(it, self.field("value")))
                };
                peers().into_iter().all(|peer| got_entry(peer) && restarts(peer))
            }
            "old-entry-committed" | "early-change" => {
                let (elected, _) = self.past.last_fact(self.node, &["leader"])?;
                let mut sent =
                    self.past.since(elected).of_kind(Sent).filter(|it| is_at(it, self.node));
                let first = sent.find_map(|it| index_after(it, "append from entry "))?;
                let acts = if kind == "early-change" {
                    self.past.since(self.at).last_fact(self.node, &["change-start"]).is_some()
                } else {
                    !self.is_minority(self.holders(1, self.at)?.len())
                };
                let own_entry = self.holders(first, self.at - Time::us(1))?;
                acts && (self.resumes() || self.is_minority(own_entry.len()))
            }
            _ => return None,
        })
    }

    fn read(&self, kind: &str) -> Option<bool> {
        let answers = self.sent_now().any(|it| says(it, &["read "]));
        Some(match kind {
            "unconfirmed-leader" => {
                let asked = self.received(self.node).rfind(|it| says(it, &["r "]))?;
                answers && (asked.at == self.at || self.resumes())
            }
            "old-token" => {
                let [token, newer] = ["token", "newer"].map(|name| self.field(name));
                let mut locks = self.past.0.iter().filter(|it| is_at(it, self.node));
                let held = locks.rfind(|it| fact(it, "lock-acquire").is_some())?;
                let suffix = format!("with token {newer}");
                let reaches_storage = |it: &TraceEvent| {
                    !says(it, &["lock "]) && it.body().is_some_and(|it| it.ends_with(&suffix))
                };
                answers
                    && fact(held, "lock-acquire")?.field("token") == Some(token)
                    && token.parse::<u32>().ok() < newer.parse().ok()
                    && self.past.of_kind(Arrived).any(reaches_storage)
            }
            "no-write-back" => {
                let value = self.field("value");
                let own_write =
                    self.received(self.node).any(|it| says(it, &["w "]) && carries(it, value));
                let mut sent = self.past.of_kind(Sent).filter(|it| is_at(it, self.node));
                let stores = sent
                    .any(|it| says(it, &["store "]) && (has_word(it, value) || carries(it, value)));
                self.sent_now().any(|it| it.body() == Some(&format!("read {value}")))
                    && (own_write || !stores)
            }
            "small-quorum" => {
                let (value, votes) =
                    (self.field("value"), self.field("votes").parse::<usize>().ok()?);
                let (at, decision) = self.past.last_fact(self.node, &["decide"])?;
                let commit = format!("commit {value}");
                let senders = self.received(self.node).filter(|it| it.body() == Some(&commit));
                let senders: BTreeSet<_> =
                    senders.map(|it| ends(it).0).chain([self.node]).collect();
                // Two sets of this size need not share an honest replica.
                let replicas = number(self.claim.figure, "n");
                (at, decision.field("value")) == (self.at, Some(value))
                    && (number(self.claim.figure, "q")..=senders.len()).contains(&votes)
                    && 2 * votes <= replicas + (replicas - 1) / 3
            }
            _ => return None,
        })
    }

    fn update(&self, kind: &str) -> Option<bool> {
        let value = || self.field("value");
        let arrivals = || self.received(self.node).filter(|it| carries(it, value()));
        Some(match kind {
            "missing-dependency" => {
                let asked = self.past.of_kind(Sent).find(|it| carries(it, value()))?;
                let (writer, key) = (ends(asked).1, entries(asked).next()?.0);
                let spread =
                    self.past.of_kind(Sent).find(|it| is_at(it, writer) && carries(it, value()))?;
                let arrival = arrivals().next()?;
                let seen = self.received(writer).filter(|it| it.at <= spread.at).flat_map(entries);
                let known = || self.received(self.node).filter(|it| it.at < arrival.at);
                seen.filter(|(other, _)| *other != key)
                    .any(|(_, cause)| !known().any(|it| carries(it, cause)))
            }
            "forgotten-deletion" => {
                let first = arrivals().next()?;
                let between = self.past.since(first.at);
                let deletes = |it: &TraceEvent| {
                    is_at(it, self.node)
                        && (fact(it, "delete").is_some() || it.kind == Arrived && carries(it, "–"))
                };
                // A paused replica handles the message when it resumes.
                (arrivals().any(|it| it.at == self.at) || self.resumes())
                    && between.0.iter().any(deletes)
            }
            "early-confirmation" => {
                // The latest time that a slow clock allows for is the true time.
                let stamp: u64 = self.field("timestamp").parse().ok()?;
                self.sent_now().any(|it| says(it, &["written"]))
                    && arrivals().any(|it| says(it, &["w "]))
                    && self.at < Time::ms(stamp + 1)
            }
            _ => return None,
        })
    }
}

fn example(id: &str, on: bool) -> String {
    let example = lessons::of(ENTRY.id).examples.iter().find(|it| it.id == id).expect(id);
    format!("{}&on={}", example.link, if on { "on" } else { "off" })
}

fn kinds(causes: &[Fact]) -> String {
    causes.iter().map(|cause| cause.kind.id()).collect::<Vec<_>>().join(" ")
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let examples = lessons::of(ENTRY.id).examples.iter();
    let mut extra: Vec<_> = examples.map(|it| example(&it.id, true)).collect();
    extra.push(example("pbft", true) + "&f=2");
    extra.push("guardian?n=3&pace=manual&jitter=0%&len=3s&ev=pA@0.5,pC@1.5".to_owned());
    extra.push("guardian?pace=manual&lat=310ms&len=4s&ev=ic1-0@2".to_owned());
    extra.push("guardian?seed=60&ev=pB@0.91,h@1.37,xB@1.9,rB@2.11".to_owned());
    // A commits the write's first entry after it has sent the entry of a retry.
    extra.push(
        "guardian?et=auto&lat=32ms&jitter=0%&pace=manual&timeout=200ms&tries=5&values=ordered&seed=151&\
         homes=A.E&ev=tA@0.02,xB@0.079,ic1-1@0.45,pAB@0.65,tE@0.66,ic1-1@0.8,rB@0.839,ic2-0@1.9".to_owned());
    let extra: Vec<_> = extra.iter().map(String::as_str).chain(VOTES_AFTER_PAUSE).collect();
    let kinds = [
        "minority-election",
        "disjoint-voters",
        "double-vote",
        "minority-commit",
        "unsaved-entry",
        "old-entry-committed",
        "early-change",
        "older-log",
        "unconfirmed-leader",
        "old-token",
        "no-write-back",
        "small-quorum",
        "too-many-byzantine",
        "missing-dependency",
        "forgotten-deletion",
        "early-confirmation",
        "votes-slow",
    ];
    check_causes(ENTRY.id, &extra, &kinds, &[confirms, own]);
}

#[test]
fn each_example_names_the_action_that_its_mechanism_prevents() {
    for (id, expected) in [
        ("majority", "minority-commit"),
        ("vote", "double-vote"),
        ("flush", "unsaved-entry"),
        ("own-term", "old-entry-committed"),
        ("five-servers", "old-entry-committed"),
        ("read-index", "unconfirmed-leader"),
        ("dedup", "retry-overwrote"),
        ("dedup-atomic", "retry-overwrote"),
        ("fencing", "old-token"),
        ("write-back", "no-write-back"),
        ("masking", "forged"),
        ("pbft", "small-quorum"),
        ("causes", "missing-dependency"),
        ("commit-wait", "early-confirmation"),
        ("tombstones", "forgotten-deletion"),
        ("membership", "early-change"),
        ("up-to-date", "older-log"),
    ] {
        let reason = bounded_run(&ENTRY, &example(id, false)).reason().expect(id);
        assert_eq!(reason.basis.causes.last().map(|it| it.kind.id()), Some(expected), "{id}");
        let cues = bounded_run(&ENTRY, &example(id, false)).narration().cues;
        let mut causes = cues.iter().flat_map(|it| &it.basis.causes);
        assert!(causes.any(|it| it.kind.id() == expected), "{id}: {cues:?}");
    }
}

#[test]
fn the_last_response_of_an_example_has_its_recorded_cause() {
    for (id, on, kind, causes) in [
        ("dedup", false, "stale-read", "retry-overwrote"),
        ("commit-wait", false, "stale-read", "lower-timestamp"),
        ("masking", false, "forged-read", "forged"),
        ("tombstones", true, "read-result", ""),
        ("fencing", true, "request-refused", "fenced"),
        ("read-index", true, "request-refused", "lost-leadership"),
    ] {
        let cues = bounded_run(&ENTRY, &example(id, on)).narration().cues;
        let is_response =
            |it: &&Cue| it.kind.id().contains("read") || it.kind.id().contains("request");
        let cue = cues.iter().rfind(is_response).expect(id);
        assert_eq!((cue.kind.id(), &*kinds(&cue.basis.causes)), (kind, causes), "{id}");
    }
}

#[test]
fn a_run_with_too_many_byzantine_replicas_does_not_blame_the_quorums() {
    for on in [false, true] {
        let reason =
            bounded_run(&ENTRY, &(example("pbft", on) + "&f=2")).reason().expect("a reason");
        assert_eq!(kinds(&reason.basis.causes), "too-many-byzantine");
        assert!(!reason.text.contains("mechanism"), "{}", reason.text);
    }
}

#[test]
fn split_brain_has_this_narration() {
    let cues = bounded_run(&ENTRY, &example("majority", false)).narration().cues;
    let texts: Vec<_> = cues.iter().map(|cue| &cue.text).collect();
    let expected = [
        "A partition separates A and B from C, D and E.",
        "A is elected by a minority.",
        "Client 1 writes x = 2.",
        "Without the mechanism, A confirms with only 2 of 5 copies.",
        "Client 2 asks C for x.",
        "Client 2 gets the old value x = 1. x = 2 was committed with only 2 of 5 copies.",
    ];
    assert_eq!(texts, expected);
}
