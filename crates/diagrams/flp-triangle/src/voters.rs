//! The four voters, who replace the witnesses of the triangle's three edges and of its middle.
//!
//! Each edge is one edit of their rule, and the same adversary plays against all of them.

use super::claim::{Claim, Witness};
use super::params::Params;
use super::protocol::{Msg, Protocol};
use super::report::ReportInput;
use diagram_kit::voters::{self, Chooser, Rounds};
use figure::Cue;
use i18n::tr;
use machine::Time;
use params::Warning;
use protocols::consensus::voters::{Rule, VOTERS, Vote};
use sim::{Intervention, PlannedIntervention, Setup, World};

/// Returns the voters' rule, unless another protocol runs.
pub fn rule(params: &Params) -> Option<Rule> {
    match Witness::of(params) {
        _ if !params.voters => None,
        Witness::Impossible | Witness::Undecided => Some(Rule::FirstThree),
        Witness::WaitOne => Some(Rule::AtOnce),
        Witness::Timeouts => Some(Rule::Timeout(params.latency * 2)),
        _ => None,
    }
}

/// Fixes four processes. Paxos without a leader has its own number, and so excludes the voters.
pub fn normalize(params: &mut Params) -> Option<Warning> {
    let warning = |key: &str, text: &str| Warning::adjustment(key, text);
    if !params.voters {
        return None;
    } else if params.has_leaderless_paxos() {
        params.voters = false;
        return Some(warning("voters", tr!("Paxos replaces the four voters.")));
    }
    let asked = std::mem::replace(&mut params.processes, VOTERS as u64);
    let is_kept = [Params::default().processes, params.processes].contains(&asked);
    (!is_kept).then(|| warning("n", tr!("The four voters need four processes.")))
}

/// Lets the setting that the reader has changed last win: the voters, or one that excludes them.
pub fn follow_change(before: &Params, after: &mut Params) {
    let usual = Params::default();
    if after.voters && !before.voters {
        (after.competition, after.selection) = (usual.competition, usual.selection);
        after.processes = VOTERS as u64;
    } else if before.voters && after.processes != before.processes {
        after.voters = false;
    } else if before.voters && (!after.voters || after.has_leaderless_paxos()) {
        (after.voters, after.processes) = (false, usual.processes);
    }
}

/// Plans the adversary's move at the start of each round.
pub fn plan(rule: Rule, params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    let waits = matches!(rule, Rule::Timeout(_));
    let period = params.latency + if waits { voters::lateness(params.latency) } else { Time::ZERO };
    let rounds = 0..=params.length.as_us() / period.as_us().max(1);
    rounds.map(|index| PlannedIntervention { at: period * index, choose: delay_votes }).collect()
}

/// Makes one vote late for each voter. The adversary rests unless all four have just begun one round.
fn delay_votes(world: &World<Protocol>, _: &Setup<Protocol>) -> Vec<Intervention> {
    let just_sent = || world.in_flight_messages().filter(|it| it.sent == world.now());
    let vote_of = |voter| match just_sent().find(|it| it.from == voter)?.msg {
        Msg::Voters(vote) => Some(vote),
        _ => None,
    };
    let sent: Vec<Vote> = voters::all().filter_map(vote_of).collect();
    if sent.len() < VOTERS || sent.iter().any(|it| it.round != sent[0].round) {
        return Vec::new();
    }
    let votes = std::array::from_fn(|index| sent[index].value);
    let late = just_sent().filter(|it| voters::adversarys_choice(votes, it.to) == it.from);
    late.map(|it| Intervention::Delay { id: it.id, by: voters::lateness(it.due - it.sent) })
        .collect()
}

/// Returns the result that the run demonstrates, in the voters' terms if they run.
pub fn claim(params: &Params) -> Claim {
    let (witness, usual) = (Witness::of(params), Witness::of(params).claim());
    match witness {
        _ if !params.voters => usual,
        Witness::Impossible => Claim {
            sentence: tr!(
                "Any protocol with the other four properties has a run that never decides. Here an \
                 adversary produces that run for four voters, only by delaying votes."
            ),
            ..usual
        },
        Witness::Undecided => {
            Claim { title: tr!("Possible without liveness: vote until three agree"), ..usual }
        }
        Witness::WaitOne => Claim {
            title: tr!("Possible without agreement: decide at once"),
            sentence: tr!(
                "Each voter decides the majority of its first three votes. They decide despite a \
                 crash, but may disagree."
            ),
            ..usual
        },
        _ => usual,
    }
}

/// Returns the name of the protocol that runs.
pub fn protocol_name(params: &Params) -> &'static str {
    if rule(params).is_some() { tr!("Four voters") } else { Witness::of(params).protocol_name() }
}

impl ReportInput<'_> {
    /// Returns the rounds of the computed run, if the voters run.
    pub fn rounds(&self) -> Option<Rounds> {
        Some(Rounds::of::<Protocol>(self.record(), rule(self.params)?, self.params.latency))
    }

    /// Returns the cues up to `self.now`, if the voters run.
    pub fn voters_cues(&self) -> Option<Vec<Cue>> {
        Some(voters::cues(&self.rounds()?, Chooser::Adversary, None, self.now))
    }
}
