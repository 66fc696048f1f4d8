//! Narrates a competition from the recorded steps of its processes.

use super::{Chosen, chosen, conflicting_choices, label, paxos_state, steps_until, touches_middle};
use crate::params::MissingRule;
use crate::protocol::{Msg, Protocol};
use crate::report::ReportInput;
use diagram_kit::agreement::Step;
use diagram_kit::parts::text::series;
use figure::names::node::marked;
use figure::{Cue, CueKind, Fact, FactKind, sentences};
use i18n::tr;
use protocols::consensus::paxos::Message;

/// The number of ballots whose steps are narrated.
const BALLOTS_MAX: usize = 4;

/// Returns the cues about ballots, the chosen value and an endless duel.
pub fn cues(report: &ReportInput<'_>) -> Vec<Cue> {
    let latency = report.params.latency;
    let conflict = conflicting_choices(report.run, report.now).map(|[_, second]| second);
    let choices = [chosen(report.run, report.now), conflict];
    let (mut cues, mut ballots) = (Vec::new(), 0);
    for step in steps_until(report.run, report.now) {
        let is_prepare = |msg: &Msg| matches!(msg, Msg::Paxos(Message::Prepare(_)));
        ballots += usize::from(step.sent.iter().any(|flight| is_prepare(&flight.msg)));
        if ballots > BALLOTS_MAX {
            break;
        }
        let late = step.received.as_ref().filter(|flight| step.at - flight.sent > latency);
        if let Some(flight) = late {
            // The answers to late requests on the slow link would only distract.
            let is_proposal = |msg: &Msg| matches!(msg, Msg::Paxos(Message::Accept(..)));
            if touches_middle(flight.from, flight.to) {
                let (message, name) = (label(&flight.msg), marked(flight.from));
                let text = tr!("An adversary delays {name}'s “{message}”.");
                cues.push(Cue::new(CueKind::MessageDelayed, flight.sent + latency * 3 / 4, text));
            } else if !step.sent.iter().any(|flight| is_proposal(&flight.msg)) {
                continue;
            }
        }
        let is_choice = |cue: &Cue| {
            cue.kind == CueKind::Accepted && choices.iter().flatten().any(|it| it.at == cue.at)
        };
        cues.extend(
            step_cue(step, report.params.missing_rule)
                .filter(|cue| !is_choice(cue) || breach(step).is_some()),
        );
    }
    for choice in choices.into_iter().flatten() {
        let (text, fact) = choice_cause(choice);
        cues.push(Cue::new(CueKind::Chosen, choice.at, text).stating(fact).named(tr!("chosen")));
    }
    if let Some(recurrence) = report.endless_recurrence() {
        let ((earlier, later), at) = (recurrence.rounds, recurrence.at);
        let text = tr!(
            "Ballot {later} begins just as ballot {earlier} began. The adversary can repeat this \
             duel forever."
        );
        cues.push(
            Cue::new(CueKind::EndlessRun, at, text)
                .until(at + latency * 8)
                .named(tr!("no decision")),
        );
    }
    cues
}

/// Describes a step that a disabled rule would have prevented.
pub fn breach(step: &Step<Protocol>) -> Option<String> {
    let (name, state) = (marked(step.node), paxos_state(&step.state)?);
    let promised = state.promised();
    match step.sent.first()?.msg {
        Msg::Paxos(Message::Accepted(ballot, value)) if ballot < promised => Some(tr!(
            "{name} accepts {value} in ballot {ballot}, although it has promised ballot {promised}."
        )),
        Msg::Paxos(Message::Accept(_, value)) => {
            let (voted, reported) = state.reported_vote().filter(|(_, it)| *it != value)?;
            Some(tr!(
                "{name} proposes {value}, although it knows that {reported} was accepted in ballot \
                 {voted}."
            ))
        }
        _ => None,
    }
}

/// Describes a step by the message that the process sends.
fn step_cue(step: &Step<Protocol>, missing_rule: MissingRule) -> Option<Cue> {
    let (at, name, flight) = (step.at, marked(step.node), step.sent.first()?);
    let Msg::Paxos(msg) = flight.msg else { return None };
    let fact = |kind, ballot: u32| Fact::new(kind).with("node", step.node).with("ballot", ballot);
    if let Some(text) = breach(step) {
        let kind =
            if matches!(msg, Message::Accept(..)) { CueKind::Propose } else { CueKind::Accepted };
        return Some(Cue::new(kind, at, text).until(flight.due));
    }
    let cue = match msg {
        Message::Accept(ballot, value) if missing_rule == MissingRule::Adoption => {
            let text = tr!("{name} proposes its own value, {value}, in ballot {ballot}.");
            Cue::new(CueKind::Propose, at, text)
        }
        Message::Prepare(ballot) => {
            let text = tr!("{name} starts ballot {ballot}, and asks the others for a promise.");
            Cue::new(CueKind::Prepare, at, text).named(tr!("ballot {number}", number = ballot))
        }
        Message::Promise(ballot, vote) => {
            let report = match vote {
                Some((voted, value)) => {
                    tr!("It reports that it accepted {value} in ballot {voted}.")
                }
                None => tr!("It has accepted no value yet.").to_owned(),
            };
            let text = tr!("{name} promises to reject every ballot below {ballot}.");
            Cue::new(CueKind::Promise, at, sentences(&text, &report))
        }
        Message::Accept(ballot, value) => match paxos_state(&step.state)?.reported_vote() {
            Some((voted, _)) => {
                let text = tr!(
                    "{name} must propose {value}, because {value} is the reported value with the \
                     highest ballot, which is ballot {voted}."
                );
                let fact =
                    fact(FactKind::HighestVote, ballot).with("voted", voted).with("value", value);
                Cue::new(CueKind::Adopt, at, text).stating(fact)
            }
            None => {
                let text = tr!(
                    "No promise reported an accepted value, so {name} asks the others to accept \
                     its own value, {value}."
                );
                Cue::new(CueKind::Propose, at, text).stating(fact(FactKind::NoVoteReported, ballot))
            }
        },
        Message::Accepted(ballot, value) => {
            Cue::new(CueKind::Accepted, at, tr!("{name} accepts {value} in ballot {ballot}."))
        }
        Message::Nack(promised) => {
            let request = step.received.as_ref()?;
            let Msg::Paxos(Message::Prepare(ballot) | Message::Accept(ballot, _)) = request.msg
            else {
                return None;
            };
            let text =
                tr!("{name} rejects ballot {ballot}, because it has promised the higher ballot \
                 {promised}.");
            Cue::new(CueKind::Rejected, at, text).stating(fact(FactKind::HigherPromise, promised))
        }
        Message::Chosen(_) | Message::Query | Message::Alive => return None,
    };
    Some(cue.until(flight.due))
}

/// Returns the sentence that explains a choice, and its fact.
pub fn choice_cause(Chosen { ballot, value, acceptors, .. }: Chosen) -> (String, Fact) {
    let names = series(acceptors.iter().map(marked).collect());
    let text = tr!(
        "{names} have accepted {value} in ballot {ballot}. They are a majority, so {value} is \
         chosen."
    );
    (text, Fact::new(FactKind::MajorityAccepted).with("value", value).with("ballot", ballot))
}

/// States that two ballots have chosen different values.
pub fn describe_choices([first, Chosen { ballot, value, .. }]: [Chosen; 2]) -> String {
    tr!(
        "Ballot {first} chooses {first_value}, and ballot {ballot} chooses {value}.",
        first = first.ballot,
        first_value = first.value
    )
}
