//! The cues for elections, and for leaders that step down.

use super::Narrator;
use crate::cluster::record::{EventKind, RecordedEvent, StoreEvent};
use crate::cluster::{LoggedMessage, Purpose, ids};
use figure::{Cue, CueKind, Fact, FactKind};
use i18n::tr;
use machine::{NodeSet, Time};
use protocols::store::reason::Reason;
use sim::{Input, Intervention};

impl Narrator<'_> {
    /// Returns the cues for elections and for leaders that step down. A series of failed elections
    /// has one cue, but each election that an intervention starts has its own.
    pub fn elections(&self) -> Vec<Cue> {
        let events = &self.report.record.events;
        let mut cues = Vec::new();
        // The introduction already covers the time before the first leader.
        let mut had_leader = false;
        let mut in_election_series = false;
        for (index, event) in events.iter().enumerate() {
            let timeout = Input { at: event.at, intervention: Intervention::Timeout(event.node) };
            match event.kind {
                EventKind::Noted(StoreEvent::StartedElection(term))
                    if self.inputs.contains(&timeout) =>
                {
                    cues.push(self.candidacy(event, term, &events[index + 1..]));
                }
                EventKind::Noted(StoreEvent::StartedElection(term))
                    if had_leader && !in_election_series =>
                {
                    in_election_series = true;
                    cues.push(self.candidacy(event, term, &events[index + 1..]).optional());
                }
                EventKind::Noted(StoreEvent::BecameLeader(term)) => {
                    (in_election_series, had_leader) = (false, true);
                    cues.push(self.election_won(event, term));
                }
                EventKind::Noted(StoreEvent::Deposed(..) | StoreEvent::SteppedDown) => {
                    cues.push(self.step_down(event));
                }
                // After a crash or a change of the network, the next election gets its own cue.
                EventKind::ConnectivityChanged | EventKind::Crashed => in_election_series = false,
                _ => {}
            }
        }
        cues
    }

    /// Returns a cue for the first vote after each leader's crash that is refused because of the
    /// candidate's log. Such refusals let a committed write survive its leader.
    pub fn refused_votes(&self) -> Vec<Cue> {
        let (record, mut cues) = (self.report.record, Vec::new());
        for (index, crash) in record.events.iter().enumerate() {
            if crash.kind != EventKind::Crashed
                || self.report.leader_before(crash.at) != Some(crash.node)
            {
                continue;
            }
            let won = record.events[index..]
                .iter()
                .find(|it| matches!(it.kind, EventKind::Noted(StoreEvent::BecameLeader(_))));
            let leaderless = record.reasons_during(crash.at, won.map_or(Time::MAX, |won| won.at));
            let mut refusals = leaderless.iter().filter_map(|&(at, voter, reason)| match reason {
                Reason::LogBehind(candidate) => Some(((at, candidate), voter)),
                _ => None,
            });
            let Some((first @ (at, candidate), voter)) = refusals.next() else { continue };
            let others = refusals.take_while(|(refusal, _)| *refusal == first);
            let voters: NodeSet = others.map(|(_, voter)| voter).chain([voter]).collect();
            let text = tr!(
                "{voters} refuses to vote for {name}, because the log of {name} is less up to date."
                    | "{voters} refuse to vote for {name}, because the log of {name} is less up to \
                       date."
                        % voters.len(),
                voters = self.report.group(voters),
                name = self.name(candidate),
            );
            let fact =
                Fact::new(FactKind::LogBehind).with("node", candidate).with("peers", ids(voters));
            let votes = self.key_messages((at, at), &|it| matches!(it.purpose, Purpose::Vote(_)));
            let cue = Cue::new(CueKind::VoteRefused, at, text).about(self.actors(voters.iter()));
            cues.push(cue.showing(votes).stating(fact));
        }
        cues
    }

    fn candidacy(&self, event: &RecordedEvent, term: u32, later: &[RecordedEvent]) -> Cue {
        let text = tr!("{name} asks for votes to lead term {term}.", name = self.name(event.node));
        let requests = self.key_messages((event.at, event.at), &|it| it.from == event.node);
        let cue = Cue::new(CueKind::Candidacy, event.at, text)
            .about(self.actors([event.node]))
            .showing(requests);
        let is_own_victory = |it: &&RecordedEvent| {
            it.node == event.node && it.kind == EventKind::Noted(StoreEvent::BecameLeader(term))
        };
        if let Some(won) = later.iter().find(is_own_victory) {
            let is_vote =
                |it: &LoggedMessage| it.to == event.node && matches!(it.purpose, Purpose::Vote(_));
            return cue.until(won.at).showing(self.key_messages((event.at, won.at), &is_vote));
        }
        cue.because(self.reasons_of(event).find_map(|reason| match reason {
            Reason::NeedsVotes(votes) => self.report.minority_cause(event.node, event.at, votes),
            _ => None,
        }))
    }

    fn election_won(&self, event: &RecordedEvent, term: u32) -> Cue {
        let (at, name) = (event.at, self.name(event.node));
        let text = tr!("{name} wins a majority of the votes, and leads term {term}.");
        let cue = Cue::new(CueKind::Elected, at, text)
            .about(self.actors([event.node]))
            .named(tr!("{name} elected"));
        // After a heal, the outcome is that the replicas catch up.
        let is_healing = self.report.record.heals.iter().any(|&(healed, converged)| {
            healed <= at && converged.is_some_and(|converged| at < converged)
        });
        if is_healing { cue } else { cue.outcome() }
    }

    fn step_down(&self, event: &RecordedEvent) -> Cue {
        let name = self.name(event.node);
        let cue = |text| {
            Cue::new(CueKind::StepDown, event.at, text)
                .about(self.actors([event.node]))
                .named(tr!("{name} steps down"))
        };
        let fact = |kind, peers| Fact::new(kind).with("node", event.node).with("peers", ids(peers));
        if let EventKind::Noted(StoreEvent::Deposed(by, term)) = event.kind {
            let text =
                tr!("{name} steps down, because {other} has a higher term.", other = self.name(by));
            return cue(text)
                .stating(fact(FactKind::HigherTerm, NodeSet::from_iter([by])).with("term", term));
        }
        let heard = self.reasons_of(event).find_map(|reason| match reason {
            Reason::NoQuorum(heard) => Some(heard),
            _ => None,
        });
        match heard {
            Some(heard) => cue(tr!("{name} steps down, because too few replicas have replied."))
                .stating(fact(FactKind::NoQuorum, heard)),
            None => cue(tr!("{name} steps down.")),
        }
    }

    /// Returns the reasons that a server reported together with one of its events.
    fn reasons_of(&self, event: &RecordedEvent) -> impl Iterator<Item = Reason> {
        let (node, reasons) = (event.node, self.report.record.reasons_during(event.at, event.at));
        reasons.iter().filter(move |it| it.1 == node).map(|it| it.2)
    }
}
