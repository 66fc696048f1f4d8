//! The phrases for deliveries, valencies and explanations. The event log, the drawing and the
//! tables share them, so that they use the same terms.

use super::game::{event, name, suspected};
use super::params::Player;
use super::play::{Chooser, Run, UserChoice};
use super::probability::{CurveUnit, UndecidedCurves};
use super::snapshot::{BOTH_DECIDED, Branch, ConfigStatus, DelayExplanation, Endpoints};
use super::state_graph::StateGraph;
use explore::valency::Valency;
use protocols::consensus::Note;
use scene::number;

/// Formats an input vector: `1 1 0`.
#[must_use]
pub fn inputs(start: u32) -> String {
    let digit = |at: u32| if start >> (2 - at) & 1 == 1 { "1" } else { "0" };
    (0..3).map(digit).collect::<Vec<_>>().join(" ")
}

/// Formats a count: `9 deliveries`.
#[must_use]
pub fn deliveries(count: u32) -> String {
    if count == 1 { "1 delivery".to_owned() } else { format!("{count} deliveries") }
}

/// Describes a valency in a few words.
#[must_use]
pub fn possible_decisions(valency: Valency) -> &'static str {
    match valency {
        Valency::Bivalent => "0 or 1 possible",
        Valency::Zero => "only 0 possible",
        Valency::One => "only 1 possible",
        Valency::Undecidable => "no decision possible",
        Valency::Unknown => "unknown",
    }
}

/// Describes a valency in one or two words.
#[must_use]
pub fn short(valency: Valency) -> &'static str {
    match valency {
        Valency::Bivalent => "both",
        Valency::Zero => "only 0",
        Valency::One => "only 1",
        Valency::Undecidable => "none",
        Valency::Unknown => "unknown",
    }
}

/// Describes the valency and the decisions of a configuration.
#[must_use]
pub fn status(status: ConfigStatus) -> String {
    match status.decided {
        0 => possible_decisions(status.valency).to_owned(),
        BOTH_DECIDED => "two decided differently".to_owned(),
        decided => format!("{} is decided, {}", decided >> 1, possible_decisions(status.valency)),
    }
}

/// Describes the effect of a pending delivery.
#[must_use]
pub fn effect(branch: &Branch) -> String {
    if branch.tossed && branch.status.valency == Valency::Bivalent {
        return "a coin is tossed, and the outcome depends on it".to_owned();
    }
    let coin = if branch.tossed { "a coin is tossed, and " } else { "" };
    let does = match (branch.status.decided, branch.status.valency) {
        (BOTH_DECIDED, _) => "two processes decide differently",
        (1, _) => "0 is decided",
        (2, _) => "1 is decided",
        (_, Valency::Bivalent) => "both decisions stay possible",
        (_, Valency::Zero) => "only 0 stays possible",
        (_, Valency::One) => "only 1 stays possible",
        (_, Valency::Undecidable) => "no decision stays possible",
        (_, Valency::Unknown) => "unknown",
    };
    [coin, does].concat()
}

/// Returns a noun phrase for a pending event: `p2 → p1` or `p2's suspicion`.
#[must_use]
pub fn noun((to, from): Endpoints) -> String {
    match suspected(from) {
        Some(_) => format!("{}'s suspicion", name(to)),
        None => event(to, from),
    }
}

/// Returns a two-line caption on why an event must be delayed, or on its effect.
#[must_use]
pub fn delay_caption(delay: &DelayExplanation, now: ConfigStatus) -> [String; 2] {
    let name = event(delay.pair.0, delay.pair.1);
    let verb = if suspected(delay.pair.1).is_some() { "Made" } else { "Delivered" };
    let only = short(delay.now.valency);
    match (now.valency, delay.now.valency) {
        _ if delay.now.decided != 0 && delay.path.is_empty() => {
            [format!("{verb} now, {name} decides {}.", delay.now.decided >> 1), String::new()]
        }
        (Valency::Bivalent, Valency::Bivalent) => {
            [format!("{verb} now, both decisions stay possible:"), "no delay is needed.".to_owned()]
        }
        (Valency::Bivalent, _) if delay.path.is_empty() => {
            [format!("{verb} now, it leaves {only} possible."), String::new()]
        }
        (Valency::Bivalent, _) => {
            let first: Vec<String> =
                delay.path.iter().map(|((to, from), _)| event(*to, *from)).collect();
            let first = if delay.late { &first[..] } else { &first[..first.len() - 1] };
            let first = match first {
                [] => "Another message".to_owned(),
                [earliest] => earliest.clone(),
                [earliest, rest @ ..] => format!("{earliest} and {} more", rest.len()),
            };
            [
                format!("{verb} now, {only} can be decided."),
                format!("With {first} first, both can."),
            ]
        }
        (valency, _) => [
            format!("The outcome is settled: {}.", possible_decisions(valency)),
            "The order of messages cannot change that.".to_owned(),
        ],
    }
}

/// Returns a two-line caption for the chain of input vectors.
#[must_use]
pub fn chain(order: &[u32], valencies: &[Valency], turning: Option<usize>) -> [String; 2] {
    let bivalent = valencies.iter().filter(|valency| **valency == Valency::Bivalent).count();
    let Some(at) = turning else {
        return [
            "All inputs have the same valency:".to_owned(),
            "the decision does not depend on them.".to_owned(),
        ];
    };
    let (a, b) = (order[at], order[at + 1]);
    let process = 3 - (a ^ b).trailing_zeros();
    let first = format!("{} and {} differ only in p{process}.", inputs(a), inputs(b));
    let second = match bivalent {
        0 => format!("If p{process} crashes, they look the same."),
        1 => "1 set of inputs is bivalent.".to_owned(),
        many => format!("{many} of 8 sets of inputs are bivalent."),
    };
    [first, second]
}

/// Returns a two-line caption for the probability curves.
#[must_use]
pub fn probability_caption(curves: &UndecidedCurves) -> [String; 2] {
    let last = curves.adversary.len() - 1;
    match (curves.after, curves.at_most()) {
        (CurveUnit::SinceStabilization, Some((most, measured))) => [
            format!("Every schedule decides within {}.", deliveries(most as u32)),
            format!("Of {} runs the longest took {measured}.", curves.runs()),
        ],
        _ => {
            let (half, end) = (curves.adversary[last / 2], curves.adversary[last]);
            let first = format!(
                "In random order, {} are undecided after {last} rounds.",
                percent(curves.random[last])
            );
            let second = match percent(end) {
                _ if end >= 1.0 => "With an adversary, all runs are.".to_owned(),
                kept if end >= half => {
                    format!("With an adversary, {kept} are, as many as after {} rounds.", last / 2)
                }
                kept => format!("With an adversary, {kept} are, and falling."),
            };
            [first, second]
        }
    }
}

/// Paraphrases a message's notation: `P(2, 1)` is a proposal of 1. Omits the round, because rounds
/// are renumbered when a configuration repeats.
#[must_use]
pub fn paraphrase(payload: &str) -> String {
    let parts = payload.strip_suffix(')').and_then(|rest| rest.split_once('('));
    let Some((kind, rest)) = parts else { return payload.to_owned() };
    let (round, value) = rest.split_once(',').map_or((rest, ""), |(a, b)| (a, b.trim()));
    match (kind, value) {
        ("R", _) => format!("its value is {value}"),
        ("P", "\u{22a5}") => "it proposes nothing".to_owned(),
        ("P", _) => format!("it proposes {value}"),
        ("E", _) => {
            let value = value.split_once('@').map_or(value, |(value, _)| value);
            format!("its estimate is {value}")
        }
        ("ack", _) => "it accepts the proposal".to_owned(),
        ("nack", _) => "it refuses the proposal".to_owned(),
        ("D", _) => format!("{round} is decided"),
        _ => payload.to_owned(),
    }
}

/// Explains the legend symbol of a configuration.
#[must_use]
pub fn meaning(symbol: &str) -> &'static str {
    match symbol {
        "both" => "Some schedules from here decide 0, others 1: the configuration is bivalent.",
        "zero" => "Whatever arrives next, only 0 can be decided from here.",
        "one" => "Whatever arrives next, only 1 can be decided from here.",
        "decided" => "A process has decided in this configuration.",
        "split" => "One process has decided 0 here, and another 1.",
        _ => "No schedule from here leads to a decision.",
    }
}

/// Describes an explanation tab.
#[must_use]
pub fn tab_description(tab: &str) -> &'static str {
    match tab {
        "diamond" => {
            "Two deliveries to different processes commute: both orders give the same configuration."
        }
        "inputs" => "For some inputs, the decision depends on the order of messages. (Lemma 2)",
        "odds" => {
            "The probability that a run is still undecided, in random order and against an adversary."
        }
        _ => "Delaying a message can keep the run bivalent. (Lemma 3)",
    }
}

/// Formats a fraction as a percentage: `5.2 %`.
#[must_use]
pub fn percent(share: f64) -> String {
    [&number::decimal(share * 100.0, 1), "\u{202f}%"].concat()
}

/// Describes a choice of the user.
#[must_use]
pub fn choice(choice: UserChoice) -> String {
    match choice {
        UserChoice::Deliver(to, from) => match suspected(from) {
            Some(suspect) => format!("let {} suspect {}", name(to), name(suspect)),
            None => format!("deliver {}", event(to, from)),
        },
        UserChoice::Play(Player::Adversary) => "let the adversary play".to_owned(),
        UserChoice::Play(Player::Random) => "deliver in random order".to_owned(),
        UserChoice::Play(Player::User) => "choose each delivery yourself".to_owned(),
        UserChoice::Decide(value) => format!("take the shortest path to deciding {value}"),
    }
}

/// Describes a delivery of a run and its result.
#[must_use]
pub fn turn(state_graph: &StateGraph, run: &Run, step: u32) -> String {
    let turn = &run.turns[step as usize];
    let execution = &run.executions[step as usize + 1];
    let scheduler = match turn.by {
        Chooser::User | Chooser::Shortcut => "you",
        Chooser::Adversary => "the adversary",
        Chooser::Random => "random order",
    };
    let mut line = format!(
        "{scheduler}, delivery {}: {}",
        step + 1,
        event(turn.delivery.to, turn.delivery.from)
    );
    if suspected(turn.delivery.from).is_some() {
        line.push_str("; ");
        line.push_str(&turn.delivery.payload);
    }
    for (node, note) in execution.notes() {
        let outcome = match note {
            Note::Decided(value) => format!("{} decides {value}", name(*node)),
            Note::Flipped(value) if state_graph.tosses_coins() => {
                format!("the coin of {} shows {value}", name(*node))
            }
            _ => continue,
        };
        line.push_str("; ");
        line.push_str(&outcome);
    }
    if turn.stabilized {
        line.push_str("; from here ");
        line.push_str(&state_graph.game().oracle_name());
        line.push_str(" can be trusted");
    }
    line.push_str("; ");
    line.push_str(&status(state_graph.status(turn.to)));
    line
}
