//! The phrases for deliveries, valencies and explanations. The event log, the drawing and the
//! tables share them, so that they use the same terms.

use super::game::{event, name, suspected};
use super::params::Player;
use super::play::{Chooser, Run, UserChoice};
use super::probability::{CurveUnit, UndecidedCurves};
use super::snapshot::{
    BOTH_DECIDED, Branch, ConfigStatus, DelayExplanation, Endpoints, ONE_DECIDED, ZERO_DECIDED,
    decided_value,
};
use super::state_graph::StateGraph;
use explore::valency::Valency;
use protocols::consensus::Note;
use scene::number;

/// Formats an input vector, whose highest of three bits belongs to p1: `0b110` is `1 1 0`.
#[must_use]
pub fn inputs(vector: u32) -> String {
    let digit = |process: u32| if (vector >> (2 - process)) & 1 == 1 { "1" } else { "0" };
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
        decided => {
            format!("{} is decided, {}", decided_value(decided), possible_decisions(status.valency))
        }
    }
}

/// Describes the effect of a pending delivery.
#[must_use]
pub fn effect(branch: &Branch) -> String {
    if branch.tossed && branch.status.valency == Valency::Bivalent {
        return "a coin is tossed, and the outcome depends on it".to_owned();
    }
    let coin = if branch.tossed { "a coin is tossed, and " } else { "" };
    let result = match (branch.status.decided, branch.status.valency) {
        (BOTH_DECIDED, _) => "two processes decide differently",
        (ZERO_DECIDED, _) => "0 is decided",
        (ONE_DECIDED, _) => "1 is decided",
        (_, Valency::Bivalent) => "both decisions stay possible",
        (_, Valency::Zero) => "only 0 stays possible",
        (_, Valency::One) => "only 1 stays possible",
        (_, Valency::Undecidable) => "no decision stays possible",
        (_, Valency::Unknown) => "unknown",
    };
    [coin, result].concat()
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
pub fn delay_caption(delay: &DelayExplanation, current: ConfigStatus) -> [String; 2] {
    let (to, from) = delay.pair;
    let name = event(to, from);
    let verb = if suspected(from).is_some() { "Made" } else { "Delivered" };
    let only = short(delay.if_delivered.valency);
    match (current.valency, delay.if_delivered.valency) {
        _ if delay.if_delivered.decided != 0 && delay.path.is_empty() => {
            let value = decided_value(delay.if_delivered.decided);
            [format!("{verb} now, {name} decides {value}."), String::new()]
        }
        (Valency::Bivalent, Valency::Bivalent) => {
            [format!("{verb} now, both decisions stay possible:"), "no delay is needed.".to_owned()]
        }
        (Valency::Bivalent, _) if delay.path.is_empty() => {
            [format!("{verb} now, it leaves {only} possible."), String::new()]
        }
        (Valency::Bivalent, _) => {
            let path: Vec<String> =
                delay.path.iter().map(|((to, from), _)| event(*to, *from)).collect();
            // The path ends with the delayed event itself, unless that arrives too late.
            let earlier = if delay.late { &path[..] } else { &path[..path.len() - 1] };
            let first = match earlier {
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

/// Returns a two-line caption for a chain of input vectors, in which neighbours differ in one
/// process. The valency first changes between `order[first_change]` and the next vector.
#[must_use]
pub fn chain(order: &[u32], valencies: &[Valency], first_change: Option<usize>) -> [String; 2] {
    let bivalent = valencies.iter().filter(|valency| **valency == Valency::Bivalent).count();
    let Some(index) = first_change else {
        return [
            "All inputs have the same valency:".to_owned(),
            "the decision does not depend on them.".to_owned(),
        ];
    };
    let (a, b) = (order[index], order[index + 1]);
    // Bit 0 belongs to p3, and bit 2 to p1.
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
    match (curves.unit, curves.at_most()) {
        (CurveUnit::SinceStabilization, Some((worst_case, measured))) => [
            format!("Every schedule decides within {}.", deliveries(worst_case as u32)),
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
                share if end >= half => {
                    format!("With an adversary, {share} are, as many as after {} rounds.", last / 2)
                }
                share => format!("With an adversary, {share} are, and falling."),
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
    let (first_argument, value) = rest.split_once(',').map_or((rest, ""), |(a, b)| (a, b.trim()));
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
        // A decision has no round, so its first argument is the value.
        ("D", _) => format!("{first_argument} is decided"),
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
        UserChoice::Play(Player::Random) => "deliver the rest in random order".to_owned(),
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
