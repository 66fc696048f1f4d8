//! The causes that `evidence` states. The checker uses the trace, and not the ledger of leases.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::cluster_replay::{Past, ends, fact, is_at, says};
use crate::random_runs::bounded_run;
use crate::request_sentences::confirms_lost_preparation;
use figure::TraceKind::{Arrived, Crash, Pause, Resume, Sent};
use figure::{Cue, Figure, TraceEvent};
use machine::Time;

const PAUSED_READ: &str = "evidence?pace=manual&values=ordered&jitter=0%&len=3500ms&\
                           ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8";
const LATE_WRITE: &str = "evidence?clock=monotonic&buffer=200ms&pause=2s&pace=manual&\
                          values=ordered&jitter=0%&timeout=3s&len=4s&ev=ic1-1@0.7,ic3-1@2";
/// A has no link to the lock service, and B and C have none to the storage. The storage therefore
/// never sees a second token.
const ONLY_ONE_TOKEN: &str = "evidence?check=storage&pace=manual&jitter=0%&len=3500ms&\
                              ev=kAD@0.7,kBE@0.7,kCE@0.7,zA@0.8,ic1-0@2.5,aA@2.8";
/// The network loses C's write, and C sends it again.
const RESENT: &str = "evidence?clock=monotonic&buffer=250ms&resend=on&lease=380ms&pause=2s&\
                      renew=100ms&loss=35%&jitter=0%&down=100ms&pace=manual&timeout=100ms&tries=5&\
                      values=ordered&len=4s&seed=5&ev=ic1-1@0.56,ic3-1@2";
/// A resumes after its term has ended, and sends a write to its successor.
const OLD_TERM: &str = "evidence?check=majority&seed=2&pause=3.5s&pace=manual&values=ordered&\
                        jitter=0%&timeout=5s&tries=1&len=5.5s&ev=ic1-1@0.81,ic3-1@3.5";

fn run(link: &str) -> Figure {
    bounded_run(&catalogue::evidence::ENTRY, link)
}

fn cues(link: &str) -> Vec<Cue> {
    run(link).narration().cues
}

fn kinds(causes: &[figure::Fact]) -> Vec<&'static str> {
    causes.iter().map(|cause| cause.kind.id()).collect()
}

/// Returns a setting that is a duration in microseconds, or a share in parts per million.
pub fn setting(figure: &Figure, id: &str) -> f64 {
    let text = figure.param_value(id).expect(id);
    let (number, unit) = text.split_at(text.find(['u', 'm', 's', '%']).unwrap_or(text.len()));
    let units = [("ms", 1e3), ("s", 1e6), ("%", 1e4)];
    let scale = units.iter().find(|(name, _)| *name == unit).map_or(1.0, |(_, scale)| *scale);
    number.parse::<f64>().expect(&text) * scale
}

/// Returns the token of a request to the storage.
fn request_token(event: &TraceEvent) -> Option<u32> {
    let (_, rest) = event.body()?.split_once("token ")?;
    let is_request = says(event, &["write ", "read all", "is token "]);
    rest.split(' ').next()?.parse().ok().filter(|_| is_request)
}

/// A claim about one lease, with the trace up to the time of its cause.
struct Case<'a> {
    claim: &'a Claim<'a>,
    past: Past<'a>,
    at: Time,
    token: u32,
}

impl Case<'_> {
    fn has_check(&self, checks: &[&str]) -> bool {
        self.claim.figure.param_value("check").is_some_and(|it| checks.contains(&&*it))
    }

    /// Returns the tokens or terms of the facts of one kind.
    fn numbers(&self, kind: &'static str) -> impl Iterator<Item = u32> {
        let facts = self.past.0.iter().filter_map(move |it| fact(it, kind));
        facts.filter_map(|it| it.field("token").or(it.field("term"))?.parse().ok())
    }

    /// Returns true if the holder believed in its lease or term at some step at the cause's time.
    fn is_relied_on(&self) -> bool {
        let (node, token) = (self.claim.field("node"), self.token.to_string());
        let first = self.past.0.partition_point(|it| it.at < self.at);
        (first..=self.past.0.len()).any(|end| {
            let past = Past(&self.past.0[..end]);
            let kinds = ["lock-acquire", "lock-release", "leader", "step-down"];
            past.last_fact(node, &kinds).is_some_and(|(at, it)| {
                ["lock-acquire", "leader"].contains(&it.kind.id())
                    && it.field("token").or(it.field("term")) == Some(&token)
                    && !past.since(at).of_kind(Crash).any(|it| is_at(it, node))
            })
        })
    }

    /// Returns true if the lock service has ended the lease, or a later term has a leader.
    fn is_replaced(&self) -> bool {
        self.numbers("lock-expire").chain(self.numbers("lock-return")).any(|it| it == self.token)
            || self.numbers("leader").any(|term| term > self.token)
    }

    /// Returns true if too few followers have accepted the leader within the shortest promise.
    fn lacks_promises(&self) -> bool {
        let figure = self.claim.figure;
        let promise = setting(figure, "lease") / (1.0 + setting(figure, "drift") / 1e6);
        let since = self.at.saturating_sub(Time::us(promise as u64)) + Time::ms(1);
        let replies = self.past.since(since).of_kind(Sent).filter(|it| {
            ends(it).1 == self.claim.field("node") && says(it, &["log matches", "log differs"])
        });
        // A follower can accept the leader again in the very instant of the cause.
        let followers: std::collections::BTreeSet<_> =
            replies.filter(|it| it.at < self.at).map(|it| ends(it).0).collect();
        self.has_check(&["leader"]) && followers.len() < setting(figure, "n") as usize / 2
    }

    /// Returns the highest token that the storage had seen when the request with the token arrived,
    /// and the storage's replies at that time.
    fn at_storage(&self) -> Option<(u32, Vec<&TraceEvent>)> {
        // A storage that resumes handles the whole backlog of its pause at one time.
        let now = self.past.since(self.at);
        let is_in_backlog = |request: &TraceEvent| {
            let storage = ends(request).1;
            let mut resumptions = self.past.since(request.at).of_kind(Resume);
            self.past.until(request.at).is_in_state(storage, Pause)
                && resumptions.find(|it| is_at(it, storage)).is_some_and(|it| it.at == self.at)
        };
        let is_request = |it: &TraceEvent| {
            it.kind == Arrived
                && request_token(it) == Some(self.token)
                && (it.at == self.at || is_in_backlog(it))
        };
        let index = match self.claim.cause.kind.id() {
            "higher-token" => self.past.0.iter().rposition(is_request)?,
            _ => self.past.0.iter().position(is_request)?,
        };
        let (before, after) = self.past.0.split_at(index);
        let highest = Past(before).of_kind(Arrived).filter_map(request_token).max().unwrap_or(0);
        let (holder, storage) = ends(&after[0]);
        let replies = now.of_kind(Sent).filter(|it| ends(it) == (storage, holder));
        Some((highest, replies.collect()))
    }

    /// Returns true if a write left at the cause's time, in the stated circumstances.
    fn confirms_send(&self) -> bool {
        let is_write =
            |it: &&TraceEvent| says(it, &["write "]) && request_token(it) == Some(self.token);
        let mut sends = self.past.since(self.at).of_kind(Sent).filter(is_write);
        sends.any(|send| match self.claim.field("stage") {
            "in-transit" => !self.is_replaced(),
            "unaware" => self.is_replaced() && self.is_relied_on(),
            "resent" => {
                self.is_replaced()
                    && self.past.0.iter().any(|it| {
                        it.loss_reason.is_some()
                            && send.body().is_some_and(|body| it.text.contains(body))
                    })
            }
            _ => self.is_replaced() && setting(self.claim.figure, "buffer") > 0.0,
        })
    }

    /// Returns true if the storage's answer and its highest token fit the cause.
    fn storage_confirms(&self, kind: &str) -> bool {
        let Some((highest, replies)) = self.at_storage() else { return false };
        let has_replied = |texts: &[&str]| replies.iter().any(|it| says(it, texts));
        let is_late = has_replied(&["done", "all stored"]) && self.is_replaced();
        match kind {
            "higher-token" => highest > self.token && has_replied(&["refused"]),
            "no-higher-token" => is_late && highest <= self.token && self.has_check(&["storage"]),
            _ => is_late && self.has_check(&["holder"]),
        }
    }
}

fn confirms_lease(claim: &Claim<'_>) -> Option<bool> {
    if claim.cause.kind.id() == "messages-lost" && claim.cause.field("count").is_some() {
        return Some(confirms_lost_preparation(claim.cause, claim.trace));
    }
    let at = claim.cause.field("at").map_or(claim.at, |seconds| {
        Time::us((seconds.parse::<f64>().expect("a time") * 1e6).round() as u64)
    });
    let token = claim.cause.field("token")?.parse().ok()?;
    let case = Case { claim, past: Past(claim.trace).until(at), at, token };
    let is_true = match claim.cause.kind.id() {
        "holder-paused" => {
            let before = Case { past: case.past.until(at.saturating_sub(Time::us(1))), ..case };
            case.past.since(at).of_kind(Pause).any(|it| is_at(it, claim.field("node")))
                && case.is_relied_on()
                && !before.is_replaced()
        }
        "sent-to-storage" => case.confirms_send(),
        "unaware-holder" => case.is_relied_on() && (case.is_replaced() || case.lacks_promises()),
        kind @ ("higher-token" | "no-higher-token" | "no-fencing") => case.storage_confirms(kind),
        _ => return None,
    };
    Some(is_true && at <= claim.at)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let drifting = "evidence?check=leader&part=leader&drift=20%&reads=90%";
    let extra = [RESENT, ONLY_ONE_TOKEN, OLD_TERM, drifting];
    let kinds = [
        "holder-paused",
        "unaware-holder",
        "no-fencing",
        "no-higher-token",
        "higher-token",
        "no-lease",
        "sent-to-storage",
    ];
    check_causes("evidence", &extra, &kinds, &[confirms_lease, confirms]);
}

#[test]
fn a_refusal_after_a_pause_is_blamed_on_the_token_or_the_lease_and_not_on_the_pause() {
    for (setting, expected) in [("check=storage", "higher-token"), ("clock=monotonic", "no-lease")]
    {
        let cues = cues(&format!("{PAUSED_READ}&{setting}"));
        let later = cues.iter().filter(|cue| cue.at >= Time::ms(2_800));
        let causes: Vec<_> = later.flat_map(|cue| kinds(&cue.basis.causes)).collect();
        assert_eq!(causes, [expected], "{setting}");
    }
}

#[test]
fn a_storage_with_fencing_accepts_a_late_request_only_for_lack_of_a_higher_token() {
    for (link, expected) in [
        (ONLY_ONE_TOKEN, vec!["no-higher-token"]),
        (LATE_WRITE, vec!["no-fencing", "sent-to-storage"]),
    ] {
        let reason = run(link).reason().expect("a reason");
        assert_eq!((reason.kind, kinds(&reason.basis.causes)), ("late-action", expected));
    }
}

#[test]
fn raft_rejects_a_late_write_because_its_sender_relied_on_an_old_term() {
    let reason = run(OLD_TERM).reason().expect("a reason");
    assert_eq!((reason.kind, kinds(&reason.basis.causes)), ("in-time", vec!["unaware-holder"]));
}

#[test]
fn of_two_simultaneous_pauses_only_the_holder_s_prevents_a_renewal() {
    let cues = cues("evidence?pace=manual&jitter=0%&len=1s&ev=zB@0.8,zA@0.8");
    let pause = cues.iter().find(|cue| cue.kind.id() == "pause").expect("a pause");
    assert_eq!(
        pause.text,
        "B pauses, and its messages wait. A pauses, so it cannot renew its lease."
    );
}

#[test]
fn a_replica_that_has_not_received_its_grant_checks_no_lease() {
    let has_check = |latency: &str| {
        cues(&format!("{LATE_WRITE}&lat={latency}"))
            .iter()
            .any(|cue| cue.kind.id() == "lease-check")
    };
    assert_eq!(["20ms", "500ms"].map(has_check), [true, false]);
}

#[test]
fn a_fault_is_not_explained_by_an_unrelated_setting() {
    for query in [
        // The lock service is down, which latency and loss do not explain.
        "lat=130ms&ev=xD@0.5",
        "loss=0.01%&ev=xD@0.5",
        // The scheduled pause was over before the crash.
        "pause=2s&ev=aA@0.85,xA@0.9",
    ] {
        let figure = run(&format!("evidence?pace=manual&jitter=0%&len=4s&{query}"));
        assert_eq!(figure.report().explanation, None, "{query}");
    }
}

#[test]
fn a_late_write_has_this_narration() {
    let texts: Vec<_> = cues(LATE_WRITE).into_iter().map(|cue| cue.text).collect();
    let expected = [
        "A is granted a lease of 1 s. Only A may write.",
        "A checks its lease, and prepares to write x = 1.",
        "A pauses, so it cannot renew its lease.",
        "A's lease expires. C is granted a lease of 1 s (token 2).",
        "The storage accepts x = 2 from C.",
        "A resumes, and sends its prepared write.",
        "The storage cannot know that A's lease has ended, so it accepts x = 1, and overwrites \
         newer data.",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn the_reason_and_the_caption_say_that_a_late_write_was_resent() {
    let mut figure = run(RESENT);
    figure.seek(Time::ms(3_102));
    let why = figure.reason().expect("a reason").text;
    assert!(why.contains("The write was lost, and C resent it after giving up the lock."), "{why}");
    assert!(figure.report().caption.expect("a caption").starts_with("C resends a lost write."));
}

#[test]
fn the_reason_for_an_untested_run_is_about_its_failed_request() {
    let figure = run(&format!("{LATE_WRITE}&lat=500ms"));
    assert_eq!(figure.report().headline.title, "The lease is too short");
    let why = figure.reason().expect("a reason").text;
    assert!(
        why.replace('\u{a0}', " ").starts_with("The write of x = 1 at A was refused."),
        "{why}"
    );
}
