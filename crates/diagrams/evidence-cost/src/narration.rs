//! Narrates the [`Excerpt`]: the renewals and their cost, and then the crash and its cost.

use super::costs::{Cost, dollar_parts, dollars, rounded};
use super::excerpt::Excerpt;
use super::log::{Change, Flight, Purpose};
use super::params::{EvidenceKind, Params};
use super::reason::lifetime;
use super::target::CostTarget;
use figure::curves::Unit;
use figure::names::node::marked;
use figure::{Cue, CueKind, KeyMessage, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::attestation::SUBJECT;

/// The largest number of key messages that spread a suspicion.
const CARRIERS_MAX: usize = 3;

/// Formats a time with two significant digits, so that no line break precedes its unit.
pub fn short_duration(time: Time) -> String {
    scene::number::duration(rounded(time.as_us() as f64).0 as u64).replace(' ', "\u{a0}")
}

/// The selected measurement, with its run and its prices.
#[derive(Clone, Copy)]
pub struct MeasuredRun<'a> {
    pub params: &'a Params,
    pub cost: Cost,
    pub run: &'a Excerpt,
}

impl MeasuredRun<'_> {
    /// Returns the cues, on the playhead's clock.
    pub fn cues(&self) -> Vec<Cue> {
        let (renewal, renewed) = self.renewal();
        // The losses of the main run do not concern this measured run.
        let renewal = Cue { has_fault_remark: true, ..renewal };
        let mut cues = vec![renewal, self.crash(), self.result()];
        let detection = if self.is_lease() { self.expiry() } else { self.first_detection() };
        let others = [self.trial(), self.traffic(renewed), self.failed_request(), detection];
        cues.extend(others.into_iter().flatten());
        cues
    }

    /// Returns true if the evidence is a lease.
    pub fn is_lease(&self) -> bool {
        self.params.kind == EvidenceKind::Lease
    }

    /// Returns the yearly cost of the renewals, and true if false suspicions visibly raise it.
    pub fn renewal_cost(&self) -> (String, bool) {
        let messages = self.cost.message_cost(self.params);
        let parts = self.cost.yearly(self.params).unwrap_or([messages, 0.0]);
        let [all, _] = dollar_parts(parts);
        (all, dollars(parts[0]) != dollars(messages))
    }

    /// Returns the yearly cost of the waits, if the lifetime has a cost.
    pub fn wait_cost(&self) -> Option<String> {
        self.cost.yearly(self.params).map(dollar_parts).map(|[_, downtime]| downtime)
    }

    /// Returns the number of all nodes' messages in one renewal interval.
    pub fn message_count(&self) -> u64 {
        libm::round(self.cost.rate * self.run.interval.as_s_f64()) as u64
    }

    /// Returns the measured run as a row of the text alternative.
    pub fn table_row(&self) -> Vec<String> {
        let (renewal, renewed) = self.renewal();
        let traffic = self.traffic(renewed).map_or_default(|cue| cue.text);
        vec![
            tr!("Measured run").to_owned(),
            lifetime(self.params),
            sentences(&renewal.text, &traffic),
            sentences(&self.crash().text, &self.result().text),
            self.cost.total(self.params).map_or_else(|| "\u{2013}".to_owned(), dollars),
        ]
    }

    /// Creates a cue about a node and some messages, at a time of the measurement.
    fn cue(&self, kind: CueKind, (at, node): (Time, NodeId), text: String, keys: &[Flight]) -> Cue {
        let run = self.run;
        let keys = keys.iter().filter(|it| run.shows(it) && it.due <= run.end);
        let keys = keys.map(|it| KeyMessage {
            target: CostTarget::Message(it.id).into(),
            sent: run.playhead(it.sent),
            ended: run.playhead(it.due),
        });
        Cue::new(kind, run.playhead(at), text).about([CostTarget::Node(node.0)]).showing(keys)
    }

    /// Returns the first drawn message that `starts` accepts, together with its sender's other
    /// messages of that instant and all the replies that follow.
    fn exchange(&self, starts: &dyn Fn(&Flight) -> bool) -> Vec<Flight> {
        let (flights, mut found) = (&self.run.flights, Vec::<Flight>::new());
        let Some(first) = flights.iter().find(|it| self.run.shows(it) && starts(it)) else {
            return found;
        };
        for flight in flights {
            let is_reply = |to: &Flight| {
                flight.cause == Some(to.id)
                    && (to.from == flight.to || flight.purpose == Purpose::Certificate)
            };
            if (flight.from, flight.sent) == (first.from, first.sent) || found.iter().any(is_reply)
            {
                found.push(*flight);
            }
        }
        found
    }

    fn trial(&self) -> Option<Cue> {
        let trial = self.run.trial.as_ref().filter(|trial| !trial.losses.is_empty())?;
        let loss = Unit::Percent.format(self.params.network.loss.as_f64() * 100.0);
        let (lost, sent, node) = (trial.lost, trial.sent, marked(SUBJECT));
        let text = match trial.mistaken.map(marked) {
            Some(_) if self.is_lease() => {
                tr!(
                    "In a separate trial at {loss} loss, {node}'s lease lapses without a crash. Another run follows, without loss."
                )
            }
            Some(other) => {
                tr!(
                    "In a separate trial at {loss} loss, {other} wrongly suspects {node}. Another run follows, without loss."
                )
            }
            None => tr!(
                "A separate trial at {loss} loss drops {lost} of {sent} messages. The measured run drops none."
            ),
        };
        let keys = trial.losses.iter().map(|it| KeyMessage {
            target: CostTarget::Loss(it.id).into(),
            sent: Time::ZERO,
            ended: self.run.trial_loss_time(),
        });
        let cue = Cue::new(CueKind::PacketLost, Time::ZERO, text).about([CostTarget::RENEWALS]);
        Some(cue.showing(keys).until(self.run.lead))
    }

    /// Returns the cue of the subject's first renewal, and the time at which that renewal ends.
    fn renewal(&self) -> (Cue, Time) {
        let (run, node, interval) = (self.run, marked(SUBJECT), short_duration(self.run.interval));
        let text = match self.params.kind {
            EvidenceKind::Lease if self.cost.usable => {
                let lifetime = lifetime(self.params);
                tr!("{node}'s lease lasts {lifetime}, and {node} renews it every {interval}.")
            }
            EvidenceKind::Lease => {
                tr!("{node} asks for a renewal every {interval}, but the replies are slow.")
            }
            EvidenceKind::All | EvidenceKind::Reads => {
                tr!("{node} sends every node a heartbeat every {interval}.")
            }
            EvidenceKind::Ring => tr!("{node} sends its successor a heartbeat every {interval}."),
            EvidenceKind::Swim => tr!("Each node pings one other node every {interval}."),
            EvidenceKind::Certificate => {
                tr!("Every {interval}, {node} collects signatures and sends out a certificate.")
            }
        };
        let keys = self.exchange(&|it| match it.purpose {
            Purpose::Renew | Purpose::Heartbeat => it.from == SUBJECT && it.sent >= run.start,
            Purpose::Ping => (run.start..run.crash).contains(&it.sent),
            _ => false,
        });
        let end = keys.iter().map(|it| it.due).fold(run.start, Time::max);
        let cue = self.cue(CueKind::Introduction, (run.start, SUBJECT), text, &keys);
        (cue.until(run.playhead(run.start + run.interval)), end)
    }

    /// Returns the cue of a later exchange before the crash, which states the cost of all messages.
    fn traffic(&self, after: Time) -> Option<Cue> {
        let (run, (cost, has_suspicions)) = (self.run, self.renewal_cost());
        let others = self.params.replicas - 1;
        let polls = tr!("{count} other replica polls for the lock."
            | "{count} other replicas poll for the lock." % others);
        let (purpose, text) = match self.params.kind {
            EvidenceKind::Lease => (Purpose::Acquire, polls.as_str()),
            EvidenceKind::All | EvidenceKind::Ring => {
                (Purpose::Heartbeat, tr!("The others do the same."))
            }
            EvidenceKind::Swim => (Purpose::Ping, ""),
            EvidenceKind::Reads => (Purpose::Read, tr!("The others read it from a majority.")),
            EvidenceKind::Certificate => (Purpose::Heartbeat, ""),
        };
        let mut keys = self.exchange(&|it| {
            let is_other = it.from != SUBJECT || self.params.kind == EvidenceKind::Certificate;
            it.purpose == purpose && is_other && after < it.sent && it.sent < run.crash
        });
        let Flight { sent, from, .. } = *keys.first()?;
        keys.extend(self.exchange(&|it| it.purpose == Purpose::Renew && it.sent == sent));
        let price = match has_suspicions {
            false => tr!("All messages cost {cost} a year (blue)."),
            true => tr!("Messages and false suspicions cost {cost} a year (blue)."),
        };
        let text = sentences(text, &price);
        let cue = self.cue(CueKind::RoundRepeats, (sent, from), text, &keys);
        Some(cue.about([CostTarget::RENEWALS]).until(run.playhead(run.crash)))
    }

    fn crash(&self) -> Cue {
        let (run, node) = (self.run, marked(SUBJECT));
        let mut others = run.nodes[1..].iter().map(|it| run.state(*it, run.crash));
        let text = if !self.is_lease() && others.all(|it| !it.suspects) {
            tr!("{node} crashes, but the others still trust it. Clients must wait.")
        } else if self.is_lease() && others.any(|it| matches!(it.evidence, Some((SUBJECT, _)))) {
            tr!("{node} crashes, but its lease is still valid. Clients must wait.")
        } else {
            tr!("{node} crashes.")
        };
        let cue = self.cue(CueKind::Crash, (run.crash, SUBJECT), text, &[]);
        cue.about([CostTarget::Client]).until(run.playhead(run.end)).named(tr!("event" => "crash"))
    }

    /// Returns the cue of the first request that fails after the crash.
    fn failed_request(&self) -> Option<Cue> {
        let run = self.run;
        let detected = run.detections.first().map_or(run.end, |(at, _)| *at);
        let keys = self.exchange(&|it| {
            let is_probe = it.purpose == Purpose::Ping && it.to == SUBJECT;
            (is_probe || it.purpose == Purpose::Acquire) && run.crash < it.sent && it.due < detected
        });
        let Flight { sent, from, .. } = *keys.first()?;
        let node = marked(from);
        let text = match keys.last()?.purpose {
            Purpose::Deny => tr!("{node} asks for the lock while the lease is still valid."),
            Purpose::Ping => {
                tr!("{node} pings {other}, which is down.", other = marked(SUBJECT))
            }
            _ => return None,
        };
        Some(self.cue(CueKind::Blocked, (sent, from), text, &keys).until(run.playhead(detected)))
    }

    fn expiry(&self) -> Option<Cue> {
        let run = self.run;
        let &(at, service, _) = run.log.changes.iter().find(|(at, _, change)| {
            *change == Change::Expired && (run.crash..run.end).contains(at)
        })?;
        let keys = self.exchange(&|it| it.purpose == Purpose::Grant && it.sent == at);
        let text = match keys.first() {
            Some(grant) => {
                tr!("The lease expires, and {node} is granted a new one.", node = marked(grant.to))
            }
            None => tr!("The lease expires.").to_owned(),
        };
        Some(self.cue(CueKind::LockExpire, (at, service), text, &keys).until(run.playhead(run.end)))
    }

    /// Returns the cue of the first detection, if messages then spread it.
    fn first_detection(&self) -> Option<Cue> {
        let run = self.run;
        let &(at, node) = run.detections.first()?;
        let carriers = run
            .flights
            .iter()
            .copied()
            .filter(|it| it.sent >= at && run.shows(it) && run.carries_suspicion(it));
        let keys: Vec<_> = carriers.take(CARRIERS_MAX).collect();
        let text = tr!(
            "{node} detects the crash first. Its messages now carry the news.",
            node = marked(node)
        );
        let cue = self.cue(CueKind::Suspicion, (at, node), text, &keys);
        (!keys.is_empty()).then(|| cue.until(run.playhead(run.end)))
    }

    /// Returns the sentence about the end of the wait.
    fn ending(&self) -> String {
        let wait = short_duration(self.run.end - self.run.crash);
        match self.run.detections.last() {
            Some((_, node)) if self.is_lease() => {
                tr!("{node} takes over after {wait}.", node = marked(node))
            }
            Some(_) => tr!("The last detection takes {wait}."),
            None => tr!("Clients are still waiting after {wait}."),
        }
    }

    fn result(&self) -> Cue {
        let run = self.run;
        let price = self
            .wait_cost()
            .map_or_else(String::new, |cost| tr!("Such waits cost about {cost} a year."));
        let (node, name) = match run.detections.last() {
            Some((_, node)) if self.is_lease() => (*node, tr!("event" => "takeover")),
            Some((_, node)) => (*node, tr!("event" => "detection")),
            None => (SUBJECT, ""),
        };
        let cue = self.cue(CueKind::Done, (run.end, node), sentences(&self.ending(), &price), &[]);
        cue.about([CostTarget::WAIT]).named(name).outcome()
    }
}
