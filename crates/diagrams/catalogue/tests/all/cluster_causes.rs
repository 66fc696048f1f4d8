//! Checks the causes that all store diagrams share. It uses only the trace, which contains none of
//! the reasons that the servers report.

use crate::cause_claims::Claim;
use crate::cluster_replay::{Past, ends, fact, has_word, is_at, says};
use figure::TraceEvent;
use figure::TraceKind::{self, Arrived, Crash, Lost, Pause, Restart, Sent, Server, Timeout};
use machine::Time;
use sim::LossReason;
use std::collections::BTreeSet;

/// The messages with which a server asks for a quorum, and the positive replies to them.
const QUESTIONS: [&str; 8] =
    ["put ", "get ", "query ", "store ", "append ", "heartbeat in", "snapshot ", "log up to"];
const REPLIES: [&str; 4] = ["stored", "has ", "log matches", "fetch "];
/// The replies with which a follower accepts a leader, and the messages that carry a newer term.
const FOLLOWS: [&str; 2] = ["log matches", "log differs"];
const UNSEATS: [&str; 3] = ["request a vote", "vote refused", "refused: term"];

/// A claim, with the trace up to the event that it rests on.
struct Case<'a> {
    claim: &'a Claim<'a>,
    at: Time,
    node: &'a str,
    peers: BTreeSet<&'a str>,
    past: Past<'a>,
    /// The part of `past` since the start of the request, if the cause is about one.
    during: Past<'a>,
}

/// Returns whether the trace confirms a shared cause, or `None` for any other kind.
pub fn confirms(claim: &Claim<'_>) -> Option<bool> {
    let field = |name| claim.cause.field(name);
    let is_named_time = |event: &&TraceEvent| Some(&*event.at.to_string()) == field("at");
    let at = claim.past().iter().rfind(is_named_time).map_or(claim.at, |event| event.at);
    let past = Past(claim.trace).until(at);
    let suffix = format!("(operation {})", field("operation").unwrap_or_default());
    let is_start = |it: &&TraceEvent| {
        is_at(it, field("client").unwrap_or_default()) && it.text.ends_with(&suffix)
    };
    let start = past.of_kind(TraceKind::Client).find(is_start).map_or(at, |event| event.at);
    let peers = field("peers").map_or_else(BTreeSet::new, |peers| peers.split(',').collect());
    let case = Case { claim, at, node: field("node")?, peers, past, during: past.since(start) };
    let checkers = [Case::election, Case::network, Case::refusal, Case::gate, Case::read];
    checkers.into_iter().find_map(|check| check(&case, claim.cause.kind.id()))
}

impl<'a> Case<'a> {
    /// Returns the messages that `node` sent at the time of the cause.
    fn sent_now(&self) -> impl Iterator<Item = &'a TraceEvent> {
        let node = self.node;
        self.past.since(self.at).of_kind(Sent).filter(move |it| is_at(it, node))
    }

    /// Returns true if the request reached `node`, from its client or through another server.
    fn was_asked(&self) -> bool {
        let is_request = |it: &TraceEvent| {
            ends(it).0 == self.claim.field("client") || it.text.contains("for a client")
        };
        self.during.of_kind(Arrived).any(|it| is_at(it, self.node) && is_request(it))
    }

    fn has_refused(&self) -> bool {
        self.was_asked() && self.sent_now().any(|it| says(it, &["refused", "unknown"]))
    }

    /// Returns true if facts do not show the leader, because there are several Raft groups or none.
    fn lacks_leader_facts(&self) -> bool {
        self.claim.trace.iter().any(|it| {
            it.text.ends_with(" store)")
                || fact(it, "in-sync").is_some()
                || says(it, &["no leader"])
        })
    }

    fn all_peers(&self, check: impl Fn(&str) -> bool) -> bool {
        !self.peers.is_empty() && self.peers.iter().all(|peer| check(peer))
    }

    fn election(&self, kind: &str) -> Option<bool> {
        let (past, node) = (self.past, self.node);
        let servers = || Past(self.claim.trace).servers();
        Some(match kind {
            "higher-term" => {
                let term = |fact: &figure::Fact| fact.field("term")?.parse::<u32>().ok();
                let led = past.last_fact(node, &["leader"]).and_then(|(_, fact)| term(fact));
                let mut started = past.0.iter().filter_map(|it| term(fact(it, "candidate")?));
                let higher = term(self.claim.cause);
                led < higher
                    && started.any(|it| Some(it) == higher)
                    && self
                        .all_peers(|peer| past.of_kind(Arrived).any(|it| ends(it) == (peer, node)))
            }
            "no-quorum" => {
                let timers = past.since(self.at).of_kind(Timeout).filter(|it| is_at(it, node));
                let period =
                    past.since(timers.filter_map(|it| it.timer_set_at).max().unwrap_or(self.at));
                let replies =
                    period.of_kind(Arrived).filter(|it| is_at(it, node) && says(it, &FOLLOWS));
                let mut replies =
                    replies.filter(|it| it.at < self.at && !it.text.ends_with(" store)"));
                let was_paused = period.of_kind(TraceKind::Resume).any(|it| is_at(it, node));
                2 * self.peers.len() <= servers().len()
                    && (was_paused || replies.all(|it| self.peers.contains(ends(it).0)))
            }
            "no-majority" => {
                let mut running = past.side(node).unwrap_or_else(servers);
                running.retain(|server| !past.is_in_state(server, Crash));
                running == self.peers && 2 * running.len() <= servers().len()
            }
            "log-behind" => self.all_peers(|voter| {
                let mut now = past.since(self.at).of_kind(Sent);
                let mut sent = past.of_kind(Sent).filter(|it| is_at(it, voter));
                now.any(|it| ends(it) == (voter, node) && says(it, &["vote refused"]))
                    && sent.any(|it| says(it, &["log matches", "append "]))
            }),
            "majority-stored" => {
                let write = past.write_of(self.claim.field("value"))?;
                let since = past.since(write.at);
                let has_confirmed = |peer: &str| {
                    since
                        .of_kind(Arrived)
                        .any(|it| ends(it) == (peer, node) && says(it, &["log matches"]))
                        && since
                            .of_kind(Arrived)
                            .any(|it| is_at(it, peer) && says(it, &["append ", "snapshot "]))
                };
                past.leads(node)
                    && 2 * self.peers.len() > servers().len()
                    && self.all_peers(|peer| peer == node || has_confirmed(peer))
            }
            _ => return None,
        })
    }

    fn network(&self, kind: &str) -> Option<bool> {
        let (past, node) = (self.past, self.node);
        let is_lost = |it: &TraceEvent| match it.loss_reason {
            Some(LossReason::Down) => kind.ends_with("down"),
            _ if kind.ends_with("down") => past.until(it.at).is_in_state(ends(it).1, Crash),
            Some(LossReason::Cut) => kind.ends_with("blocked"),
            _ => kind.ends_with("lost"),
        };
        let losses = || self.during.of_kind(Lost).filter(|it| is_lost(it));
        // A server may resume at the very time at which the client gives up.
        let before = past.until(self.at.saturating_sub(Time::us(1)));
        let is_paused =
            |server: &str| [before, past].iter().any(|it| it.is_in_state(server, Pause));
        let is_hop = |it: &TraceEvent| ends(it) == (node, self.claim.field("to"));
        Some(match kind {
            "request-blocked" | "receiver-down" | "request-lost" => {
                losses().any(|it| it.at == self.at && is_hop(it))
            }
            // The messages that keep a leader in office belong to no request.
            "messages-lost" if self.peers.is_empty() => {
                past.of_kind(Lost).any(is_lost) && past.of_kind(Crash).next().is_none()
            }
            "peers-blocked" | "messages-lost" => self.all_peers(|peer| {
                // An election is blocked even if no message is lost during the request.
                let is_apart = past.side(node).is_some_and(|side| !side.contains(peer));
                kind == "peers-blocked"
                    && is_apart
                    && (self.lacks_leader_facts() || self.knows_no_leader())
                    || losses().any(|it| [(node, peer), (peer, node)].contains(&ends(it)))
            }),
            "peers-down" => self.all_peers(|peer| {
                past.is_in_state(peer, Crash) || losses().any(|it| ends(it) == (node, peer))
            }),
            "peers-slow" => self.all_peers(|peer| self.is_slow(peer)),
            "votes-slow" => self.are_votes_slow(),
            "peers-paused" => self.all_peers(is_paused),
            "server-paused" => {
                is_paused(node) && self.during.of_kind(Arrived).any(|it| is_at(it, node))
            }
            "server-crashed" => {
                past.since(self.at).of_kind(Crash).any(|it| is_at(it, node))
                    && self.during.of_kind(Arrived).any(|it| is_at(it, node))
            }
            "in-flight" => {
                let is_end = |it: &&TraceEvent| {
                    is_at(it, self.claim.field("client")) && fact(it, "no-answer").is_some()
                };
                // The cause describes one attempt, which ends at the client's next timeout.
                let is_timeout =
                    |it: &TraceEvent| it.kind == Timeout && is_at(it, self.claim.field("client"));
                let later = Past(self.claim.trace).since(self.at).0;
                let end =
                    later.iter().position(|it| is_end(&it) || is_timeout(it) && it.at > self.at);
                let until_end = Past(&later[..end?]);
                self.sent_now().any(|it| is_hop(it) && until_end.arrival(it).is_none())
            }
            "too-few-replies" => self.was_asked() && self.all_peers(|peer| self.awaits(peer)),
            _ => return None,
        })
    }

    /// Returns true if no server has led, and a message took over half the election timeout.
    fn are_votes_slow(&self) -> bool {
        let (timeout, whole) =
            (self.claim.field("timeout").parse().unwrap(), Past(self.claim.trace));
        let is_slow =
            |sent| whole.arrival(sent).is_some_and(|it| (it.at - sent.at) * 2 > Time::us(timeout));
        self.past.0.iter().all(|it| fact(it, "leader").is_none())
            && whole.of_kind(Sent).any(is_slow)
    }

    /// Returns true if three round trips to `peer` can outlast the wait for a write or a reply.
    fn is_slow(&self, peer: &str) -> bool {
        let write = self.claim.cause.field("newer").and_then(|value| self.past.write_of(value));
        let asked = self.during.of_kind(Sent).find(|it| ends(it) == (self.node, peer));
        let waited = self.at - write.or(asked).map_or(self.at, |it| it.at);
        // Each attempt of a request waits for one timeout.
        let timeout = self.claim.figure.param_value("timeout").filter(|_| write.is_none());
        let timeout = timeout.and_then(|it| params::parse_duration_us(&it).ok());
        let waited = timeout.map_or(waited, |it| waited.min(Time::us(it)));
        let whole = Past(self.claim.trace);
        whole.of_kind(Sent).filter(|it| ends(it).1 == peer).any(|sent| {
            let id = |it: &TraceEvent| it.message.as_ref().map(|message| message.id);
            let end =
                whole.since(sent.at).0.iter().find(|it| it.kind != Sent && id(it) == id(sent));
            // A lost message ends halfway.
            end.is_none_or(|it| (it.at - sent.at) * if it.kind == Lost { 12 } else { 6 } >= waited)
        })
    }

    /// Returns true if `node` has asked `peer` during the request, and has no positive reply.
    fn awaits(&self, peer: &str) -> bool {
        let (during, node) = (self.during, self.node);
        let is_answered = |question: &TraceEvent| {
            during.arrival(question).is_some_and(|arrival| {
                let replies = during.until(arrival.at).since(arrival.at).of_kind(Sent);
                let mut replies =
                    replies.filter(|it| ends(it) == (peer, node) && says(it, &REPLIES));
                replies.any(|reply| during.arrival(reply).is_some_and(|it| it.at < self.at))
            })
        };
        let mut questions =
            during.of_kind(Sent).filter(|it| ends(it) == (node, peer) && says(it, &QUESTIONS));
        // A follower with an in-sync set asks for entries itself.
        let has_fetched =
            || during.of_kind(Arrived).any(|it| ends(it) == (peer, node) && says(it, &["fetch "]));
        if questions.clone().next().is_none() {
            return self.lacks_leader_facts() && !has_fetched();
        }
        questions.any(|question| !is_answered(question))
    }

    /// Returns true if `node` has not accepted a leader since it last had reason to forget one.
    fn knows_no_leader(&self) -> bool {
        let mut own = self.past.0.iter().rev().filter(|it| is_at(it, self.node));
        let is_removed = || self.past.0.iter().any(|it| fact(it, "change-start").is_some());
        let forgets = |it: &TraceEvent| {
            ["candidate", "pre-vote", "step-down"].iter().any(|kind| fact(it, kind).is_some())
                || it.kind == Restart
                || it.kind == Arrived && says(it, &UNSEATS)
                // A paused server handles a request for its vote later than it arrives.
                || it.kind == Sent && says(it, &["vote "])
                || it.kind == Timeout && is_removed()
        };
        // A server that resumes handles its whole backlog at one time.
        let learns = |it: &TraceEvent| {
            it.at < self.at
                && (fact(it, "leader").is_some() || it.kind == Sent && says(it, &FOLLOWS))
        };
        own.find(|it| forgets(it) || learns(it)).is_none_or(forgets)
    }

    /// Returns true if the node got the read, and no answer from it has reached the client.
    fn was_unanswered(&self) -> bool {
        let node = self.node;
        let answers =
            |it: &TraceEvent| ends(it).1 == self.claim.field("client") && says(it, &["read "]);
        let waiting = self.during.until(self.at.saturating_sub(Time::us(1)));
        let mut sent = waiting.of_kind(Sent).filter(|it| is_at(it, node) && answers(it));
        self.was_asked() && !sent.any(|it| waiting.arrival(it).is_some())
    }

    fn refusal(&self, kind: &str) -> Option<bool> {
        let (past, node) = (self.past, self.node);
        Some(match kind {
            "no-leader" => {
                self.was_asked() && (self.lacks_leader_facts() || self.knows_no_leader())
            }
            "not-leader" => self.was_asked() && (self.lacks_leader_facts() || !past.leads(node)),
            "lost-leadership" => {
                let has_stepped_down =
                    past.since(self.at).last_fact(node, &["step-down"]).is_some();
                self.was_asked() && (has_stepped_down || self.lacks_leader_facts())
            }
            "transfer" => {
                let change = past.last_fact(node, &["change-start"]);
                self.was_asked()
                    && change.is_some_and(|(_, it)| it.field("action") == Some("transfer"))
            }
            "suspected" => {
                let is_suspicion = |it: &TraceEvent, peer: &str| {
                    is_at(it, node)
                        && fact(it, "suspected").is_some_and(|it| it.field("peer") == Some(peer))
                };
                self.has_refused()
                    && self.all_peers(|peer| past.0.iter().any(|it| is_suspicion(it, peer)))
            }
            "master-silent" => {
                // The master is suspected after three rotations, each with a timeout of `node`.
                let is_silent = |peer: &str| {
                    let heard = past
                        .of_kind(Arrived)
                        .rfind(|it| ends(it) == (peer, node) && it.at < self.at);
                    let silence = past.since(heard.map_or(Time::ZERO, |it| it.at));
                    silence.of_kind(Timeout).filter(|it| is_at(it, node)).count() > 3
                };
                self.was_asked() && self.all_peers(is_silent)
            }
            "throttled" => {
                self.was_asked() && self.claim.figure.param_value("cosmos-level")? == "bounded"
            }
            "too-few-in-sync" => {
                let minimum =
                    self.claim.figure.param_value("min-isr").and_then(|it| it.parse().ok());
                let sizes = past.0.iter().filter_map(|it| fact(it, "in-sync")?.field("nodes"));
                self.was_asked()
                    && sizes.map(|it| it.split(',').count()).any(|size| size < minimum.unwrap_or(2))
            }
            "no-lease" => {
                let lock = past.last_fact(node, &["lock-acquire", "lock-release"]);
                let has_restarted = |at| past.since(at).of_kind(Restart).any(|it| is_at(it, node));
                self.was_asked()
                    && lock.is_none_or(|(at, it)| {
                        it.kind.id() == "lock-release" || at == self.at || has_restarted(at)
                    })
            }
            "fenced" => past.since(self.at).last_fact(node, &["lock-fence"]).is_some(),
            "behind" | "unconfirmed" | "compacted" => self.was_unanswered(),
            "not-writer" => {
                self.has_refused() && past.since(self.at).has_logged(node, "only one replica")
            }
            "inconclusive" => {
                let replies = self
                    .during
                    .of_kind(Arrived)
                    .filter(|it| is_at(it, node) && says(it, &["has "]));
                self.was_asked() && replies.count() > 0
            }
            "aborted" => {
                self.has_refused()
                    && self.during.of_kind(Server).any(|it| it.text.contains("to recover"))
            }
            _ => return None,
        })
    }

    /// Checks the causes at the modes and the services in front of a store.
    fn gate(&self, kind: &str) -> Option<bool> {
        let mode = || {
            let before = self.past.until(self.at.saturating_sub(Time::us(1)));
            let modes = [before, self.past].map(|past| past.last_fact(self.node, &["mode"]));
            modes.map(|mode| mode.and_then(|(_, it)| it.field("mode")))
        };
        let has_logged = |text| self.past.since(self.at).has_logged(self.node, text);
        let holds = match kind {
            "minority-mode" => mode().contains(&Some("minority")),
            "recovery-mode" => mode().contains(&Some("recovery")),
            "breaker-open" => has_logged("a breaker is open"),
            "load-shed" => has_logged("sheds a call"),
            "retry-budget" => has_logged("the budget is spent"),
            "open-batch" => {
                self.claim.figure.param_value("flush")?.contains(|it| ('1'..='9').contains(&it))
            }
            "credential-expired" => {
                has_logged("an error from service")
                    && self.claim.figure.param_value("chain")?.contains("expires-")
            }
            "service-down" => has_logged("an error from service"),
            "cached" => has_logged("answers from cache"),
            _ => return None,
        };
        Some(holds && self.was_asked())
    }

    fn read(&self, kind: &str) -> Option<bool> {
        let past = self.past;
        let value = |name| self.claim.field(name);
        let whole = Past(self.claim.trace);
        Some(match kind {
            "forged" => {
                let reports = |it: &TraceEvent| says(it, &["has "]) && has_word(it, value("value"));
                whole.write_of(value("value")).is_none() && past.of_kind(Sent).any(reports)
            }
            "snapshot" => {
                let mut reads =
                    past.of_kind(TraceKind::Client).filter(|it| fact(it, "read").is_some());
                self.was_asked() && reads.any(|it| is_at(it, value("client")))
            }
            "restart" => self.have_lost_disks(past.write_of(value("newer"))?.at),
            "answered-by" => self.have_answered(),
            "missed-write" => {
                self.have_answered() && self.all_peers(|peer| !self.shows(peer, value("newer")))
            }
            "partitioned" => {
                let write = past.write_of(value("newer"))?;
                let since = past.since(write.at);
                let home = ends(since.of_kind(Sent).find(|it| it.process == write.process)?).1;
                let side = past.until(write.at).side(home).unwrap_or_default();
                let crosses =
                    |it: &TraceEvent| side.contains(ends(it).0) && self.peers.contains(ends(it).1);
                !side.is_empty()
                    && side.is_disjoint(&self.peers)
                    && !since.of_kind(Arrived).any(|it| it.at > write.at && crosses(it))
            }
            "lower-timestamp" => {
                // A replica that has shown the winner shows the loser only if it loses its disk.
                let shown = whole.of_kind(Sent).filter(|it| shows_value(it, value("value")));
                let mut first = BTreeSet::new();
                let mut shown = shown.filter(|it| first.insert(ends(it).0));
                let returns = |it: &TraceEvent| {
                    let later = whole.since(it.at + Time::us(1));
                    !later.of_kind(Restart).any(|it| it.text.contains("disk lost"))
                        && later.of_kind(Sent).any(|next| {
                            next.process == it.process && shows_value(next, value("newer"))
                        })
                };
                whole.write_of(value("value")).is_some()
                    && past.write_of(value("newer")).is_some()
                    && !shown.any(returns)
            }
            "retry-overwrote" => {
                let (old, new) = (past.write_of(value("value"))?, past.write_of(value("newer"))?);
                let attempts =
                    past.of_kind(Sent).filter(|it| it.process == old.process && says(it, &["w "]));
                let suffix = format!("={}", value("value"));
                attempts.filter(|it| it.body().unwrap_or_default().ends_with(&suffix)).count() > 1
                    && new.at < self.at
            }
            "write-lost" => {
                let later = Past(self.claim.trace).since(self.claim.at);
                let is_read = |it: &TraceEvent| {
                    fact(it, "read").is_some_and(|it| it.field("value") == Some(value("newer")))
                };
                let is_possible =
                    past.0.iter().any(|it| matches!(it.kind, Restart | Lost | Pause | Server));
                past.write_of(value("newer")).is_some()
                    && is_possible
                    && !later.0.iter().any(is_read)
            }
            _ => return None,
        })
    }

    /// Returns true if the named replicas have answered, and have each lost their disk since `from`.
    fn have_lost_disks(&self, from: Time) -> bool {
        let since = self.past.since(from);
        self.have_answered()
            && self.all_peers(|peer| {
                since.of_kind(Restart).any(|it| is_at(it, peer) && it.text.contains("disk lost"))
            })
    }

    /// Returns true if `node` was asked, and if every other named replica has replied to it.
    fn have_answered(&self) -> bool {
        let has_replied = |peer: &str| {
            self.during
                .of_kind(Arrived)
                .any(|it| ends(it) == (peer, self.node) && says(it, &["has "]))
        };
        self.was_asked() && self.all_peers(|peer| peer == self.node || has_replied(peer))
    }

    /// Returns true if `peer` has shown `value` before the read began, and has kept it since.
    fn shows(&self, peer: &str, value: &str) -> bool {
        let before = &self.past.0[..self.past.0.len() - self.during.0.len()];
        let drops = |it: &TraceEvent| it.kind == Restart || it.text.contains("hands off");
        let mut own = before.iter().rev().filter(|it| is_at(it, peer)).take_while(|it| !drops(it));
        !self.during.0.iter().any(|it| is_at(it, peer) && drops(it))
            && own.any(|it| it.kind == Sent && shows_value(it, value))
    }
}

/// Returns true if a message shows that its sender's own copy has `value`.
fn shows_value(message: &TraceEvent, value: &str) -> bool {
    let is_comparison = message.text.ends_with("requests a comparison");
    let entry = format!("={value}");
    says(message, &["has "]) && has_word(message, value)
        || is_comparison
            && message.body().unwrap_or_default().split([',', ';']).any(|it| it.ends_with(&entry))
}
