//! Narrates a run: each fault, and the suspicions that follow from it.
//!
//! A *cue* is one sentence with the period that it describes. A *trigger* is the start of the run,
//! or a change to a link or a process. Its *reactions* are the changes in the detector's output up
//! to the next trigger. In a pair of nodes, `by` monitors `of`.

use super::beats::actors;
use super::cause::{Diagnosis, has_heartbeats, pair_fact};
use super::ground_truth::{Degradation, FaultKind, LinkState};
use super::params::HeartbeatChoice;
use super::record::{ProcessEvent, ProcessEventKind, RaftEvent, SuspicionChange};
use super::report::ReportInput;
use super::text;
use diagram_kit::parts::text::list;
use figure::{Cue, CueKind, Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::detector::estimate::Method;
use scene::number::duration;
use sim::{Input, Intervention};

/// The number of heartbeats that travel while a sentence about them is read.
const BEATS_SHOWN: u64 = 4;
/// The number of causes that fit into the caption of a suspicion.
const CAUSES_MAX: usize = 2;
/// The number of Raft leaders whose sentences are not optional.
const LEADERS_REQUIRED: usize = 2;
/// The number of Raft leaders that get a sentence each.
const LEADERS_MAX: usize = 4;

impl ReportInput<'_> {
    /// Returns the narration of the run up to `self.now`, given the reader's interventions.
    pub fn narration(&self, inputs: &[Input]) -> Vec<Cue> {
        let mut triggers = vec![self.introduction()];
        let pair: [_; 2] = self.params.pair().into();
        triggers.extend(self.link_changes(inputs).into_iter().map(|cue| cue.about(actors(pair))));
        triggers.extend(self.process_changes());
        triggers.retain(|cue| cue.at <= self.now);
        machine::sort_by_key(&mut triggers, |cue| cue.at);
        let mut cues = self.leaders();
        for (index, trigger) in triggers.iter().enumerate() {
            let end = triggers.get(index + 1).map_or(self.now, |next| next.at);
            let reactions = self.reactions(trigger.at, end);
            let is_introduction = index == 0;
            let until = match reactions.first() {
                Some(reaction) if !is_introduction => reaction.at,
                _ => trigger.at + self.params.heartbeat * BEATS_SHOWN,
            };
            let first = cues.len();
            let next = reactions.first().map_or(end, |reaction| reaction.at);
            cues.push(trigger.clone().until(until).showing(self.affected_messages(trigger, next)));
            cues.extend(reactions);
            // Among many random crashes, the episode follows the selected nodes and the
            // interventions.
            if self.params.crashes > 0 && inputs.iter().all(|input| input.at != trigger.at) {
                for cue in &mut cues[first..] {
                    cue.is_optional = !cue.actors.iter().all(|actor| actors(pair).contains(actor));
                }
            }
        }
        cues.extend(self.leader_loss().map(|loss| {
            let text = tr!("Raft has lost its leader, {node}.", node = text::id(loss.node));
            let kind = if loss.kind == ProcessEventKind::Crashed {
                CueKind::Crash
            } else {
                CueKind::StepDown
            };
            Cue::new(kind, loss.at, text).about(actors([loss.node])).outcome()
        }));
        cues
    }

    fn introduction(&self) -> Cue {
        let params = self.params;
        let ((by, of), beat) = (text::ids(params.pair()), duration(params.heartbeat.as_us()));
        let sending = match params.topology {
            _ if params.method() == Method::Swim => tr!(
                "Each node probes another every {period}.",
                period = duration(params.swim_period.as_us())
            ),
            HeartbeatChoice::All => {
                tr!("Node {of} sends {by} a heartbeat every {beat} to show that it is up.")
            }
            HeartbeatChoice::Ring => {
                tr!("Each node sends a heartbeat to the next node in a ring every {beat}.")
            }
        };
        let timeout = duration(params.timeout.as_us());
        let rule = match params.method() {
            Method::Fixed => tr!("The timeout is {timeout}."),
            Method::Adaptive | Method::Additive => {
                tr!("The timeout starts at {timeout}, and adapts.")
            }
            Method::Normal | Method::Exponential => {
                tr!("An unusually long silence counts as a crash.").to_owned()
            }
            Method::Swim => tr!("An unanswered probe raises a suspicion.").to_owned(),
        };
        Cue::new(CueKind::Introduction, Time::ZERO, sentences(&sending, &rule))
            .about(actors(params.pair().into()))
    }

    /// Returns the cues for the scheduled fault and for the links that the reader changes.
    fn link_changes(&self, inputs: &[Input]) -> Vec<Cue> {
        let params = self.params;
        let mut cues = Vec::new();
        if params.has_fault() {
            let (fault, (by, of)) = (params.fault_span(), text::ids(params.pair()));
            let [faulty, period] =
                [params.duty.of(params.period), params.period].map(|time| duration(time.as_us()));
            let fails = params.loss == Ratio::ONE;
            let text = match self.link_change(fault.start) {
                Some(_) if params.flap && self.is_unreachable(params.pair().0, fault.start) => tr!(
                    "The links to {by} start to flap: they fail for {faulty} in every {period}."
                ),
                Some(_) if params.flap && fails => tr!(
                    "The link between {by} and {of} starts to flap: it fails for {faulty} in every \
                     {period}."
                ),
                Some(_) if params.flap => tr!(
                    "The link between {by} and {of} starts to flap: it is degraded for {faulty} in \
                     every {period}."
                ),
                Some(text) => text,
                None => tr!("The fault begins: {fault}.", fault = FaultKind::describe(params)),
            };
            let name = if fails { tr!("link fails") } else { tr!("link degrades") };
            cues.push(Cue::new(CueKind::FaultBegins, fault.start, text).named(name));
            let end = Cue::new(CueKind::FaultEnds, fault.end, tr!("The network fault ends."));
            cues.push(end.named(tr!("fault ends")));
        }
        cues.extend(diagram_kit::holds::cues(self.params.names(), inputs, self.now));
        for (at, blocked) in &self.record.blocked_links {
            let mut simultaneous = inputs.iter().rev().filter(|input| input.at == *at);
            let action = simultaneous.find_map(|input| self.link_action(&input.intervention));
            let name = if blocked.any() { tr!("links change") } else { tr!("healed") };
            let text = self.link_change(*at).or(action);
            cues.extend(text.map(|text| Cue::new(CueKind::LinksChange, *at, text).named(name)));
        }
        cues
    }

    /// Describes an intervention, if it changes links.
    fn link_action(&self, intervention: &Intervention) -> Option<String> {
        Some(match *intervention {
            Intervention::Partition(ref groups) => match groups[..] {
                [side] => tr!(
                    "You partition {names} from the others.",
                    names = list(self.params.names(), side)
                ),
                _ => tr!("You partition the network.").to_owned(),
            },
            Intervention::CutOneWay(from, to) => {
                let (from, to) = text::ids((from, to));
                tr!("You block messages from {from} to {to}.")
            }
            Intervention::CutLink(first, second) => {
                let (first, second) = text::ids((first, second));
                tr!("You cut the link between {first} and {second}.")
            }
            Intervention::HealLink(first, second) => {
                let (first, second) = text::ids((first, second));
                tr!("You heal the link between {first} and {second}.")
            }
            Intervention::Heal => tr!("You heal the partition.").to_owned(),
            _ => return None,
        })
    }

    /// Returns true if a node has several incoming links, and all of them have failed.
    fn is_unreachable(&self, node: NodeId, at: Time) -> bool {
        let peers = NodeSet::first(self.params.nodes() as usize).without(node);
        peers.len() > 1
            && peers.iter().all(|peer| self.truth.link_state((peer, node), at) == LinkState::Dead)
    }

    /// Describes the link between the selected nodes, if its state changes at `at`.
    fn link_change(&self, at: Time) -> Option<String> {
        let (by, of) = self.params.pair();
        let states = |at| [(of, by), (by, of)].map(|link| self.truth.link_state(link, at));
        let before = if at == Time::ZERO { [LinkState::Good; 2] } else { states(at - Time::us(1)) };
        let is_unreachable = self.is_unreachable(by, at);
        let (by, of) = text::ids((by, of));
        let one_way = |from: &str, to: &str| {
            tr!("The link fails in one direction: every message from {from} to {to} is lost.")
        };
        Some(match states(at) {
            after if after == before => return None,
            [LinkState::Dead, LinkState::Dead] => tr!(
                "The link between {by} and {of} fails in both directions: every message on it is \
                 lost."
            ),
            [LinkState::Dead, _] if is_unreachable => {
                tr!("The network fails in one direction: every node's messages to {by} are lost.")
            }
            [LinkState::Dead, _] => one_way(&of, &by),
            [_, LinkState::Dead] => one_way(&by, &of),
            [LinkState::Poor, _] | [_, LinkState::Poor] => match Degradation::of(self.params) {
                Degradation::Loss => {
                    tr!("The link between {by} and {of} is degraded: it loses some messages.")
                }
                Degradation::Delay => {
                    tr!("The link between {by} and {of} is degraded: it delays messages.")
                }
                Degradation::Both => tr!(
                    "The link between {by} and {of} is degraded: it delays messages, and loses some."
                ),
            },
            _ => tr!("The link between {by} and {of} works again."),
        })
    }

    fn process_changes(&self) -> impl Iterator<Item = Cue> {
        self.record.events.iter().filter_map(|event| {
            let node = text::id(event.node);
            let (kind, text) = match event.kind {
                ProcessEventKind::Crashed => {
                    (CueKind::Crash, tr!("Node {node} crashes and falls silent."))
                }
                ProcessEventKind::Paused => {
                    (CueKind::Pause, tr!("Node {node} pauses and falls silent."))
                }
                ProcessEventKind::Restarted(_) => (CueKind::Restart, tr!("Node {node} restarts.")),
                ProcessEventKind::Resumed => (CueKind::Resume, tr!("Node {node} resumes.")),
                _ => return None,
            };
            let name = match event.kind {
                ProcessEventKind::Paused => tr!("{node} pauses"),
                _ => text::process_event(event.node, &event.kind),
            };
            Some(Cue::new(kind, event.at, text).about(actors([event.node])).named(name))
        })
    }

    /// Returns the cues for the detector's output between two faults. They follow the selected pair
    /// of nodes, or else the first pair whose output changes.
    fn reactions(&self, from: Time, to: Time) -> Vec<Cue> {
        let pair = SuspicionChange::pair;
        let all_changes = self.record.changes_between(from + Time::us(1), to).iter();
        let all_changes = all_changes
            .filter(|change| change.note.method == self.params.method() && !change.reset_by_crash);
        let selected = all_changes.clone().find(|change| pair(change) == self.params.pair());
        // Random losses between other nodes would only delay the episode of the selected pair.
        let is_distraction = from == Time::ZERO
            && self.params.background_loss > Ratio::ZERO
            && self
                .record
                .last_change(self.params.pair(), self.params.method(), self.now)
                .is_some();
        let other = all_changes.clone().next().filter(|_| !is_distraction);
        let Some(first) = selected.or(other) else {
            return Vec::new();
        };
        let changes: Vec<_> = all_changes.filter(|change| pair(change) == pair(first)).collect();
        // The first two changes get a cue each, and one more cue covers all the others.
        let mut cues: Vec<_> = changes.iter().take(2).map(|change| self.reaction(change)).collect();
        if let [suspicion, trust, ..] = changes[..] {
            let message = self.reassuring_message(trust);
            if let Some(recovery) = self.recovery(suspicion).filter(|cue| cue.at < trust.at) {
                cues[0].until = cues[0].until.min(recovery.at);
                cues.insert(1, recovery.showing(message));
            } else if trust.at <= suspicion.at + self.params.heartbeat * BEATS_SHOWN {
                cues[0] = cues[0].clone().showing(message);
            }
        }
        match changes[..] {
            [only] => cues.extend(self.disagreement(only).filter(|cue| cue.until <= to)),
            [_, second, third, ..] => {
                let ((by, of), last) = (text::ids(pair(first)), changes[changes.len() - 1].at);
                let text = tr!("This repeats: {by} keeps changing its mind about {of}.");
                // The sentence about the recovery must not stay while the link fails again.
                let next_flap = self.flap_start(third.at).filter(|at| *at > second.at);
                let at = next_flap.unwrap_or(third.at);
                let cue = Cue::new(CueKind::SuspicionsRepeat, at, text).until(last);
                cues.push(cue.about(actors(pair(first).into())));
            }
            _ => {}
        }
        cues
    }

    /// Returns the start of the flapping link's period that contains `at`.
    fn flap_start(&self, at: Time) -> Option<Time> {
        let (params, start) = (self.params, self.params.fault_span().start);
        let flaps = at.saturating_sub(start).as_us().checked_div(params.period.as_us())?;
        (params.flap && start <= at).then(|| start + params.period * flaps)
    }

    /// Returns the cue for the end of the flap during which the selected pair's suspicion began.
    fn recovery(&self, suspicion: &SuspicionChange) -> Option<Cue> {
        let params = self.params;
        let at = self.flap_start(suspicion.at)? + params.duty.of(params.period);
        let applies = suspicion.pair() == params.pair() && suspicion.at < at;
        let text = self.link_change(at).filter(|_| applies)?;
        Some(Cue::new(CueKind::LinksChange, at, text).about(actors(params.pair().into())))
    }

    fn reaction(&self, change: &SuspicionChange) -> Cue {
        let cue = if change.note.suspects {
            self.suspicion(change, CAUSES_MAX)
        } else {
            self.trust(change)
        };
        cue.about(actors(change.pair().into()))
            .until(change.at + self.params.heartbeat * 2)
            .outcome()
    }

    fn trust(&self, change: &SuspicionChange) -> Cue {
        let (at, pair) = (change.at, change.pair());
        let (by, of) = text::ids(pair);
        // A list of suspects can also end a suspicion of its sender.
        let has_arrived = self.record.arrived_heartbeats(pair, at, at).next().is_some();
        if has_arrived
            && has_heartbeats(self.params, pair)
            && change.informant == Some(change.note.node)
        {
            let text = tr!("Node {by} hears of {of} again, and stops suspecting it.");
            let arrival = pair_fact(FactKind::HeartbeatArrived, pair).with("at", at);
            return Cue::new(CueKind::Trust, at, text).stating(arrival);
        }
        Cue::new(CueKind::Trust, at, tr!("Node {by} stops suspecting {of}."))
    }

    /// Returns the cue for the start of a suspicion, with at most `causes_max` of its causes.
    pub fn suspicion(&self, change: &SuspicionChange, causes_max: usize) -> Cue {
        let (params, at, suspect) = (self.params, change.at, change.note.node);
        let (by, of) = text::ids(change.pair());
        let diagnosis = Diagnosis::of(params, self.record, change);
        let belief = match diagnosis.silence {
            Some(silence) => {
                let silence = duration(silence.as_us());
                tr!("After {silence} of silence, {by} suspects that {of} has crashed.")
            }
            None => tr!("Node {by} suspects that {of} has crashed."),
        };
        let (kind, truth) = if self.truth.down(at).contains(suspect) {
            (CueKind::CorrectSuspicion, tr!("Node {of} is really down."))
        } else if self.record.paused_at(at).contains(suspect) {
            (CueKind::FalseSuspicion, tr!("But {of} is only paused."))
        } else {
            (CueKind::FalseSuspicion, tr!("But {of} is up."))
        };
        let cue = Cue::new(kind, at, sentences(&belief, &truth)).named(tr!("{by} suspects {of}"));
        let causes = diagnosis.causes().into_iter().take(causes_max);
        causes.fold(cue, |cue, cause| cue.because(Some(cause)))
    }

    /// Returns a cue if the suspected node still hears the node that suspects it, and trusts it
    /// throughout the run.
    fn disagreement(&self, change: &SuspicionChange) -> Option<Cue> {
        let (params, record, (by, of)) = (self.params, self.record, change.pair());
        // The cue follows that of the suspicion itself, which lasts for two heartbeats.
        let at = change.at + params.heartbeat * 3;
        let is_one_way = self.truth.link_state((of, by), at) == LinkState::Dead
            && self.truth.link_state((by, of), at) == LinkState::Good;
        let is_trusted = record.last_change((of, by), params.method(), params.length).is_none()
            && !self.truth.down(at).contains(of)
            && !record.paused_at(at).contains(of);
        let arrived = record.arrived_heartbeats((of, by), change.at, at).next_back()?.due;
        let applies = change.note.suspects && is_one_way && is_trusted;
        (applies && has_heartbeats(params, (of, by))).then(|| {
            let arrival = pair_fact(FactKind::HeartbeatArrived, (of, by)).with("at", arrived);
            let until = at + params.heartbeat * BEATS_SHOWN;
            let heartbeats = self.key_messages((of, by), (at, until));
            let (by, of) = text::ids((by, of));
            let text = tr!("The heartbeats from {by} still arrive, so {of} trusts {by}.");
            let cue = Cue::new(CueKind::OneWayTrust, at, text).stating(arrival).rests_on(arrived);
            cue.about(actors(change.pair().into())).until(until).showing(heartbeats)
        })
    }

    /// Returns the cues for Raft's leaders.
    fn leaders(&self) -> Vec<Cue> {
        let cue = |(index, won): (usize, &ProcessEvent)| match index {
            ..LEADERS_REQUIRED => self.leader(won),
            LEADERS_MAX => {
                let text = tr!("The elections continue, and Raft elects yet another leader.");
                Some(
                    Cue::new(CueKind::ElectionsContinue, won.at, text)
                        .about(actors([won.node]))
                        .until(self.now),
                )
            }
            _ => self.leader(won).map(Cue::optional),
        };
        self.won_elections().into_iter().enumerate().take(LEADERS_MAX + 1).filter_map(cue).collect()
    }

    /// Returns the cue for an election that a node has `won`. It starts from the first election
    /// since the previous leader's, which may be that of another node.
    pub fn leader(&self, won: &ProcessEvent) -> Option<Cue> {
        use RaftEvent::{BecameLeader, StartedElection, SteppedDown};
        let (Some(BecameLeader(term)), node) = (won.kind.note(), text::id(won.node)) else {
            return None;
        };
        let earlier = self.record.events_until(won.at.saturating_sub(Time::us(1)));
        let since = earlier.rsplit(|it| matches!(it.kind.note(), Some(BecameLeader(_)))).next()?;
        let cue = |text| {
            Cue::new(CueKind::LeaderElected, won.at, text)
                .about(actors([won.node]))
                .named(tr!("{node} leads"))
        };
        let Some(start) =
            since.iter().find(|it| matches!(it.kind.note(), Some(StartedElection(_))))
        else {
            return Some(cue(tr!("Now {node} leads term {term}.")));
        };
        let first = text::id(start.node);
        let deposed =
            since.iter().find(|it| it.kind.note() == Some(&SteppedDown(Some(start.node))));
        let outcome = match deposed.map(|it| text::id(it.node)) {
            _ if start.node == won.node => tr!("Now {node} leads term {term}."),
            Some(leader) => tr!(
                "Its higher term deposed {leader}, but {first} did not win. Node {node} won its \
                 own election in term {term}."
            ),
            None => tr!("It did not win. Node {node} won its own election in term {term}."),
        };
        let waiting_since = start.at.saturating_sub(self.params.election);
        let cue = if self.record.has_heard_leader(start.node, waiting_since, start.at) {
            cue(sentences(&tr!("Node {first} started an election."), &outcome))
        } else {
            let text = tr!("Node {first} heard no Raft leader and started an election.");
            let silence = Fact::new(FactKind::LeaderNotHeard).with("node", start.node);
            cue(sentences(&text, &outcome)).stating(silence.with("at", start.at))
        };
        Some(cue.rests_on(start.at))
    }
}
