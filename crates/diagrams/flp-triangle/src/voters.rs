//! The four voters, who replace the witnesses of the triangle's three edges and of its middle.
//!
//! Each edge is one edit of their rule, and the same adversary plays against all of them.

use super::claim::{Claim, Witness};
use super::finding::{Finding, Progress, Safety};
use super::params::Params;
use super::protocol::{Msg, Protocol};
use super::report::ReportInput;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::text::series;
use diagram_kit::voters::{self, Chooser, Rounds};
use figure::Cue;
use figure::names::node::marked;
use i18n::tr;
use machine::Time;
use params::Warning;
use protocols::consensus::voters::{Rule, VOTERS, Vote};
use scene::number::duration;
use sim::{Intervention, PlannedIntervention, Setup, World};

/// The number of latencies in which the voters decide with a timeout, despite a crash.
const ROUNDS_MIN: u64 = 5;

/// The length of the start's run, to which a lower latency returns.
const START_LENGTH: Time = Time::ms(206);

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
    if !params.voters {
        return None;
    } else if params.has_leaderless_paxos() {
        params.voters = false;
        return Some(Warning::adjustment("voters", tr!("Paxos replaces the four voters.")));
    }
    let asked = std::mem::replace(&mut params.processes, VOTERS as u64);
    let is_kept = [Params::default().processes, params.processes].contains(&asked);
    (!is_kept).then(|| Warning::adjustment("n", tr!("The four voters need four processes.")))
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

/// Lengthens the run after a change of the latency, so that every edge has time to decide. A
/// length that an earlier latency has required is taken back.
pub fn follow_latency(before: &Params, after: &mut Params) {
    if after.voters && after.latency != before.latency && after.length == before.length {
        let needed = |latency| latency * ROUNDS_MIN + voters::rest(latency);
        let is_derived = before.length == needed(before.latency);
        let own = if is_derived { before.length.min(START_LENGTH) } else { before.length };
        after.length = own.max(needed(after.latency));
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

    /// Returns the caption of a finished run of the voters, unless it needs a general explanation.
    pub fn voters_caption(&self, finding: &Finding) -> Option<String> {
        let (losses, crashes) =
            (self.record().random_losses(self.now), self.record().crashes(self.now));
        let (value, latency) = (finding.value.map_or_default(bit), self.params.latency);
        Some(match (rule(self.params)?, &finding.safety, finding.progress) {
            (_, Safety::Disagreement(_), _) => tr!(
                "Each voter decides at once, by the majority of its first three votes. They hear \
                 different votes, so some decide 0 and others decide 1."
            )
            .to_owned(),
            (_, _, Progress::Endless(_)) => tr!(
                "Four voters must agree on 0 or 1. None waits for a late vote, whose sender may have \
                 crashed, so delays of {delay} can keep them tied forever.",
                delay = duration(voters::lateness(latency).as_us())
            ),
            (Rule::Timeout(timeout), _, Progress::Decided(_)) => tr!(
                "With a limit on delays, a voter can wait up to {timeout} for a late vote. The \
                 adversary can no longer keep the tie, and the voters decide {value}.",
                timeout = duration(timeout.as_us())
            ),
            (Rule::FirstThree, _, Progress::Decided(_)) if losses == 0 && crashes == 1 => tr!(
                "After the crash, the other three need each other's votes, so none can be left out. \
                 They decide {value}, but FLP needs only one run that never ends."
            ),
            (_, _, Progress::Stalled) if losses > 0 && crashes < 2 => tr!(
                "The network has lost one vote, and {names} can no longer finish a round. This stall is \
                 outside FLP's model, in which every message arrives."
                    | "The network has lost {count} votes, and {names} can no longer finish a round. \
                       This stall is outside FLP's model, in which every message arrives."
                        % losses,
                names = series(finding.waiting.iter().map(marked).collect())
            ),
            _ => return None,
        })
    }

    /// Returns the cues up to `self.now`, if the voters run.
    pub fn voters_cues(&self) -> Option<Vec<Cue>> {
        Some(voters::cues(&self.rounds()?, Chooser::Adversary, None, self.now))
    }
}
