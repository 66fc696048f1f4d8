//! Narrates Paxos without a leader from the recorded steps of its processes.

use super::{Chosen, chosen, conflicting_choices, label, paxos_state, steps_until, touches_middle};
use crate::params::MissingRule;
use crate::protocol::{Msg, Protocol};
use crate::report::ReportInput;
use diagram_kit::agreement::notation::bit;
use diagram_kit::agreement::{Step, actor};
use diagram_kit::parts::text::series;
use figure::names::node::marked;
use figure::{Cue, CueKind, Fact, FactKind, sentences};
use i18n::tr;
use protocols::consensus::paxos::{Ballot, Message, Vote};

/// The number of ballots whose steps are narrated.
const BALLOTS_MAX: usize = 4;
/// The same number for a manual run, in which the author has chosen every ballot.
const MANUAL_BALLOTS_MAX: usize = 12;

/// Returns the cues about ballots, the chosen value and an endless duel.
pub fn cues(report: &ReportInput<'_>) -> Vec<Cue> {
    let latency = report.params.latency;
    let conflict = conflicting_choices(report.run, report.now).map(|[_, second]| second);
    let choices = [chosen(report.run, report.now), conflict];
    let is_manual = report.witness().is_manual();
    let (mut cues, mut ballots) = (Vec::new(), 0);
    let mut previous = None;
    for step in steps_until(report.run, report.now) {
        let is_prepare = |msg: &Msg| matches!(msg, Msg::Paxos(Message::Prepare(_)));
        ballots += usize::from(step.sent.iter().any(|flight| is_prepare(&flight.msg)));
        if ballots > if is_manual { MANUAL_BALLOTS_MAX } else { BALLOTS_MAX } {
            break;
        }
        let late = step.received.as_ref().filter(|flight| step.at - flight.sent > latency);
        if let Some(flight) = late.filter(|_| !is_manual) {
            // The answers to late requests on the slow link would only distract.
            let is_proposal = |msg: &Msg| matches!(msg, Msg::Paxos(Message::Accept(..)));
            if touches_middle(flight.from, flight.to) {
                let (message, name) = (label(&flight.msg), marked(flight.from));
                let text = tr!("An adversary delays {name}'s “{message}”.");
                cues.push(
                    Cue::new(CueKind::MessageDelayed, flight.sent + latency * 3 / 4, text)
                        .about([actor(flight.from)]),
                );
            } else if !step.sent.iter().any(|flight| is_proposal(&flight.msg)) {
                continue;
            }
        }
        let is_choice = |cue: &Cue| {
            cue.kind == CueKind::Accepted && choices.iter().flatten().any(|it| it.at == cue.at)
        };
        let Some(cue) = step_cue(step, report.params.missing_rule) else { continue };
        let cue = report.sent_by(cue, step.node);
        // Several processes give the same answer to one broadcast.
        let answer = (step.at, step.sent.first().map(|flight| &flight.msg));
        let is_echo = previous.replace(answer) == Some(answer) && is_manual;
        if breach(step).is_some() || !is_choice(&cue) {
            cues.push(if is_echo { cue.optional() } else { cue });
        }
    }
    for choice in choices.into_iter().flatten() {
        let (text, fact) = choice_cause(choice);
        let cue = Cue::new(CueKind::Chosen, choice.at, text).stating(fact).named(tr!("chosen"));
        cues.push(cue.about(choice.acceptors.iter().map(actor)));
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

/// Returns the vote of a step, if its ballot is below the one that the process has promised.
pub fn breaks_promise(step: &Step<Protocol>) -> Option<Vote> {
    let state = paxos_state(&step.state)?;
    let vote = match step.sent.first()?.msg {
        Msg::Paxos(Message::Accepted(ballot, value)) => (ballot, value),
        // A proposer answers its own request without a message.
        Msg::Paxos(Message::Accept(ballot, _)) => state.vote().filter(|it| it.0 == ballot)?,
        _ => return None,
    };
    (vote.0 < state.promised()).then_some(vote)
}

/// Describes a step that a disabled rule would have prevented.
pub fn breach(step: &Step<Protocol>) -> Option<String> {
    let (name, state) = (marked(step.node), paxos_state(&step.state)?);
    if let Some((ballot, value)) = breaks_promise(step) {
        let (promised, value) = (state.promised(), bit(value));
        return Some(tr!(
            "{name} accepts {value} in ballot {ballot}, although it has promised ballot {promised}."
        ));
    }
    let Msg::Paxos(Message::Accept(_, value)) = step.sent.first()?.msg else { return None };
    let (voted, reported) = state.reported_vote().filter(|(_, it)| *it != value)?;
    let [value, reported] = [value, reported].map(bit);
    Some(tr!(
        "{name} proposes {value}, although it knows that {reported} was accepted in ballot {voted}."
    ))
}

/// Describes a step by the message that the process sends.
fn step_cue(step: &Step<Protocol>, missing_rule: MissingRule) -> Option<Cue> {
    let (at, name, flight) = (step.at, marked(step.node), step.sent.first()?);
    let Msg::Paxos(msg) = flight.msg else { return None };
    // A held message has no time of arrival yet.
    let due = if flight.is_held() { at } else { flight.due };
    if let Some(text) = breach(step) {
        let kind =
            if matches!(msg, Message::Accept(..)) { CueKind::Propose } else { CueKind::Accepted };
        return Some(Cue::new(kind, at, text).until(due));
    }
    let cue = match msg {
        Message::Prepare(ballot) => {
            let text = match paxos_state(&step.state)?.commanded().map(bit) {
                Some(value) => tr!(
                    "{name} wants {value}. It starts ballot {ballot}, and asks the others for a \
                     promise."
                ),
                None => tr!("{name} starts ballot {ballot}, and asks the others for a promise."),
            };
            Cue::new(CueKind::Prepare, at, text).named(tr!("ballot {number}", number = ballot))
        }
        Message::Promise(ballot, vote) => {
            let report = match vote {
                Some((voted, value)) => {
                    tr!(
                        "It reports that it accepted {value} in ballot {voted}.",
                        value = bit(value)
                    )
                }
                None => tr!("It has accepted no value yet.").to_owned(),
            };
            let text = tr!("{name} promises to reject every ballot below {ballot}.");
            Cue::new(CueKind::Promise, at, sentences(&text, &report))
        }
        Message::Accept(ballot, value) => proposal_cue(step, (ballot, value), missing_rule)?,
        Message::Accepted(ballot, value) => {
            let value = bit(value);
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
            Cue::new(CueKind::Rejected, at, text).stating(fact(
                FactKind::HigherPromise,
                step,
                promised,
            ))
        }
        Message::Chosen(_) | Message::Query | Message::Alive => return None,
    };
    Some(cue.until(due))
}

/// Explains the value of an accept request.
fn proposal_cue(step: &Step<Protocol>, request: Vote, missing_rule: MissingRule) -> Option<Cue> {
    let (at, name, (ballot, number)) = (step.at, marked(step.node), request);
    let value = bit(number);
    Some(match paxos_state(&step.state)?.reported_vote() {
        _ if missing_rule == MissingRule::Adoption => {
            let text = tr!("{name} proposes its own value, {value}, in ballot {ballot}.");
            Cue::new(CueKind::Propose, at, text)
        }
        Some((voted, _)) => {
            let text =
                tr!("{name} must propose {value}, because {value} is the reported value with the \
                 highest ballot, which is ballot {voted}.");
            let fact = fact(FactKind::HighestVote, step, ballot).with("voted", voted);
            Cue::new(CueKind::Adopt, at, text).stating(fact.with("value", number))
        }
        None => {
            let text = tr!(
                "No promise reported an accepted value, so {name} asks the others to accept its \
                 own value, {value}."
            );
            let fact = fact(FactKind::NoVoteReported, step, ballot);
            Cue::new(CueKind::Propose, at, text).stating(fact)
        }
    })
}

/// Returns a fact about a step's process and a ballot.
fn fact(kind: FactKind, step: &Step<Protocol>, ballot: Ballot) -> Fact {
    Fact::new(kind).with("node", step.node).with("ballot", ballot)
}

/// Returns the sentence that explains a choice, and its fact.
pub fn choice_cause(Chosen { ballot, value, acceptors, .. }: Chosen) -> (String, Fact) {
    let names = series(acceptors.iter().map(marked).collect());
    let text = tr!(
        "{names} have accepted {value} in ballot {ballot}. They are a majority, so {value} is \
         chosen.",
        value = bit(value)
    );
    (text, Fact::new(FactKind::MajorityAccepted).with("value", value).with("ballot", ballot))
}

/// States that two ballots have chosen different values.
pub fn describe_choices([first, Chosen { ballot, value, .. }]: [Chosen; 2]) -> String {
    tr!(
        "Ballot {first} chooses {first_value}, and ballot {ballot} chooses {value}.",
        first = first.ballot,
        first_value = bit(first.value),
        value = bit(value)
    )
}
