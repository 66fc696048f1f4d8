//! The phrases for deliveries, valencies and explanations. The event log, the drawing and the
//! tables share them, so that they use the same terms.

use super::execution::ProcessSummary;
use super::game::{Payload, event, name, suspected};
use super::params::Player;
use super::play::{Chooser, Run, UserChoice, only_value};
use super::probability::{CurveUnit, UndecidedCurves};
use super::protocol::Msg;
use super::snapshot::{
    BOTH_DECIDED, Branch, ConfigStatus, DelayExplanation, Endpoints, ONE_DECIDED, ZERO_DECIDED,
    decided_value,
};
use super::state_graph::StateGraph;
use i18n::tr;
use machine::NodeId;
use model_checker::valency::Valency;
use protocols::consensus::{Note, ben_or, chandra_toueg};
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
    tr!("{count} delivery" | "{count} deliveries" % count)
}

/// Labels the configuration after `step` deliveries with its status.
#[must_use]
pub fn after(step: u32, status: &str) -> String {
    tr!("After {deliveries}: {status}", deliveries = deliveries(step))
}

/// Joins the items of a log line or of a label.
#[must_use]
pub fn joined(items: Vec<String>) -> String {
    items.into_iter().reduce(|others, next| tr!("list" => "{others}; {next}")).unwrap_or_default()
}

/// Describes a valency in a few words.
#[must_use]
pub fn possible_decisions(valency: Valency) -> &'static str {
    match valency {
        Valency::Bivalent => tr!("0 or 1 possible"),
        Valency::Zero => tr!("only 0 possible"),
        Valency::One => tr!("only 1 possible"),
        Valency::Undecidable => tr!("no decision possible"),
        Valency::Unknown => tr!("unknown"),
    }
}

/// Describes a valency in one or two words.
#[must_use]
pub fn short(valency: Valency) -> &'static str {
    match valency {
        Valency::Bivalent => tr!("possible decisions" => "both"),
        Valency::Zero => tr!("only 0"),
        Valency::One => tr!("only 1"),
        Valency::Undecidable => tr!("possible decisions" => "none"),
        Valency::Unknown => tr!("unknown"),
    }
}

/// Describes the valency and the decisions of a configuration.
#[must_use]
pub fn status(status: ConfigStatus) -> String {
    match status.decided {
        0 => possible_decisions(status.valency).to_owned(),
        BOTH_DECIDED => tr!("two decided differently").to_owned(),
        decided => {
            let (value, possible) = (decided_value(decided), possible_decisions(status.valency));
            tr!("{value} is decided, {possible}")
        }
    }
}

/// Describes the effect of a pending delivery.
#[must_use]
pub fn effect(branch: &Branch) -> String {
    let ConfigStatus { valency, decided } = branch.status;
    let text = match (decided, only_value(valency)) {
        (BOTH_DECIDED, _) => tr!("two processes decide differently"),
        (ZERO_DECIDED, _) => tr!("0 is decided"),
        (ONE_DECIDED, _) => tr!("1 is decided"),
        (_, Some(value)) if branch.tossed => {
            return tr!("a coin is tossed, and only {value} stays possible");
        }
        (_, Some(value)) => return tr!("only {value} stays possible"),
        _ if valency != Valency::Bivalent => tr!("no decision stays possible"),
        // Each outcome of the toss may still be bivalent, so the toss need not settle anything.
        _ if branch.tossed => tr!("a coin is tossed, and the outcome may depend on it"),
        _ => tr!("both decisions stay possible"),
    };
    text.to_owned()
}

/// Labels a pending delivery with its effect.
#[must_use]
pub fn pending(branch: &Branch) -> String {
    let (to, from) = branch.pair();
    tr!("{event}: {effect}", event = event(to, from), effect = effect(branch))
}

/// Returns the sentences of a caption on why an event must be delayed, or on its effect.
#[must_use]
pub fn delay_caption(
    delay: &DelayExplanation,
    current: ConfigStatus,
    event_name: &dyn Fn(Endpoints) -> String,
) -> Vec<String> {
    let ConfigStatus { valency, decided } = delay.if_delivered;
    if decided != 0 && delay.path.is_empty() || current.valency == Valency::Bivalent {
        let mut sentences = vec![match (decided, only_value(valency)) {
            (BOTH_DECIDED, _) => tr!("If it happens now, two processes disagree.").to_owned(),
            (1.., _) if delay.path.is_empty() => {
                tr!("If it happens now, {value} is decided.", value = decided_value(decided))
            }
            (_, Some(value)) => tr!("If it happens now, only {value} can be decided."),
            _ if valency == Valency::Bivalent => {
                tr!("No delay is needed: both decisions stay possible.").to_owned()
            }
            _ => tr!("If it happens now, no decision is possible.").to_owned(),
        }];
        // The path ends with the delayed event itself, unless that arrives too late.
        let earlier = delay.path.len().saturating_sub(usize::from(!delay.late));
        if let Some(&(pair, _)) = delay.path[..earlier].first() {
            let first = event_name(pair);
            sentences.push(match earlier - 1 {
                0 => tr!("With {first} first, both values can."),
                count => tr!("With {first} and {count} more first, both values can."),
            });
        }
        return sentences;
    }
    vec![
        tr!("The outcome is settled: {status}.", status = possible_decisions(current.valency)),
        tr!("The order of messages cannot change that.").to_owned(),
    ]
}

/// Returns the sentences of a caption for a chain of input vectors, in which neighbours differ in
/// one process. The valency first changes between `order[first_change]` and the next vector.
#[must_use]
pub fn chain(order: &[u32], valencies: &[Valency], first_change: Option<usize>) -> Vec<String> {
    let bivalent = valencies.iter().filter(|valency| **valency == Valency::Bivalent).count();
    let Some(index) = first_change else {
        return vec![
            tr!("All inputs have the same valency.").to_owned(),
            tr!("The decision does not depend on them.").to_owned(),
        ];
    };
    let (a, b) = (order[index], order[index + 1]);
    // Bit 0 belongs to p3, and bit 2 to p1.
    let process = name(NodeId(2 - (a ^ b).trailing_zeros() as u8));
    let first = tr!("{a} and {b} differ only in {process}.", a = inputs(a), b = inputs(b));
    let second = match bivalent {
        0 => tr!("If {process} crashes, they look the same."),
        _ => tr!("{count} set of inputs is bivalent."
            | "{count} of 8 sets of inputs are bivalent." % bivalent),
    };
    vec![first, second]
}

/// Returns the sentences of a caption for the probability curves.
#[must_use]
pub fn probability_caption(curves: &UndecidedCurves) -> Vec<String> {
    let last = curves.adversary.len() - 1;
    let (half, end) = (curves.adversary[last / 2], curves.adversary[last]);
    let (random, share) = (percent(curves.random[last]), percent(end));
    let first = match (curves.unit, curves.at_most()) {
        (CurveUnit::SinceStabilization, Some((worst_case, measured))) => {
            let deliveries = deliveries(worst_case as u32);
            return vec![
                tr!("Every schedule decides within {deliveries}."),
                tr!("The only run took {measured}."
                    | "Of {count} runs the longest took {measured}." % curves.runs()),
            ];
        }
        (CurveUnit::SinceStabilization, None) => tr!(
            "In random order, {random} are undecided after {deliveries}.",
            deliveries = deliveries(last as u32)
        ),
        (CurveUnit::Rounds, _) => {
            tr!("In random order, {random} are undecided after {count} round."
                | "In random order, {random} are undecided after {count} rounds." % last)
        }
    };
    let second = if end >= 1.0 {
        tr!("With an adversary, all runs are.").to_owned()
    } else if end >= half {
        tr!("With an adversary, {share} are, and no longer falling.")
    } else {
        tr!("With an adversary, {share} are, and falling.")
    };
    vec![first, second]
}

/// Paraphrases a message. Omits the round, because rounds are renumbered when a configuration
/// repeats.
#[must_use]
pub fn paraphrase(message: &Msg) -> String {
    use ben_or::Payload::{Coin, CoinRequest, Proposal, Report};
    use chandra_toueg::Message::{Ack, Alive, Decide, Estimate, Nack, Propose};
    match *message {
        Msg::Naive(input) => tr!("its input is {value}", value = input.0),
        Msg::BenOr(message) => match message.payload {
            Report(value) => tr!("its value is {value}"),
            Proposal(Some(value)) => tr!("it proposes {value}"),
            Proposal(None) => tr!("it proposes nothing").to_owned(),
            CoinRequest => tr!("it asks for the coin").to_owned(),
            Coin(value) => tr!("the coin shows {value}"),
        },
        Msg::ChandraToueg(message) => match message {
            Estimate(_, value, _) => tr!("its estimate is {value}"),
            Propose(_, value) => tr!("it proposes {value}"),
            Ack(_) => tr!("it accepts the proposal").to_owned(),
            Nack(_) => tr!("it refuses the proposal").to_owned(),
            Decide(value) => tr!("{value} is decided"),
            Alive => tr!("heartbeat").to_owned(),
        },
    }
}

/// Paraphrases a message from `from`, or says whether a suspicion is correct.
#[must_use]
pub fn payload(from: NodeId, payload: &Payload) -> String {
    let process = name(suspected(from).unwrap_or(from));
    match payload {
        Payload::Message(message) => paraphrase(message),
        Payload::Suspicion { is_correct: true } => tr!("{process} has crashed"),
        Payload::Suspicion { is_correct: false } => tr!("{process} has not crashed"),
        Payload::Clock => String::new(),
    }
}

/// Describes the phase and the preferred value of a process.
#[must_use]
pub fn process_state(summary: &ProcessSummary) -> String {
    let phase = &summary.phase;
    match (summary.value, summary.since) {
        _ if summary.dead => tr!("crashed").to_owned(),
        (Some(value), Some(round)) => tr!("{phase}, prefers {value} since round {round}"),
        (Some(value), None) => tr!("{phase}, prefers {value}"),
        (None, _) => phase.clone(),
    }
}

/// Explains the legend symbol of a configuration.
#[must_use]
pub fn meaning(symbol: &str) -> &'static str {
    match symbol {
        "both" => {
            tr!("Some schedules from here decide 0, others 1: the configuration is bivalent.")
        }
        "zero" => tr!("Whatever arrives next, only 0 can be decided from here."),
        "one" => tr!("Whatever arrives next, only 1 can be decided from here."),
        "decided" => tr!("A process has decided in this configuration."),
        "split" => tr!("One process has decided 0 here, and another 1."),
        _ => tr!("No schedule from here leads to a decision."),
    }
}

/// Describes an explanation tab.
#[must_use]
pub fn tab_description(tab: &str) -> &'static str {
    match tab {
        "diamond" => {
            tr!("Two deliveries to different processes commute: both orders give the same \
             configuration.")
        }
        "inputs" => {
            tr!("For some inputs, the decision depends on the order of messages. (Lemma 2)")
        }
        "odds" => {
            tr!("The probability that a run is still undecided, in random order and against an \
             adversary.")
        }
        _ => tr!("Delaying a message can keep the run bivalent. (Lemma 3)"),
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
            Some(suspect) => {
                tr!("let {process} suspect {suspect}", process = name(to), suspect = name(suspect))
            }
            None => tr!("deliver {message}", message = event(to, from)),
        },
        UserChoice::Play(Player::Adversary) => tr!("let the adversary play").to_owned(),
        UserChoice::Play(Player::Random) => tr!("deliver the rest in random order").to_owned(),
        UserChoice::Play(Player::User) => tr!("choose each delivery yourself").to_owned(),
        UserChoice::Decide(value) => tr!("take the shortest path to deciding {value}"),
    }
}

/// Describes a delivery of a run and its result.
#[must_use]
pub fn turn(state_graph: &StateGraph, run: &Run, step: u32) -> String {
    let turn = &run.turns[step as usize];
    let (number, from) = (step + 1, turn.delivery.from);
    let event = event(turn.delivery.to, from);
    let mut items = vec![match turn.by {
        Chooser::User | Chooser::Shortcut => tr!("you, delivery {number}: {event}"),
        Chooser::Adversary => tr!("the adversary, delivery {number}: {event}"),
        Chooser::Order => tr!("given order, delivery {number}: {event}"),
        Chooser::Random => tr!("random order, delivery {number}: {event}"),
    }];
    items.extend(turn.is_ignored().then(|| tr!("ignored").to_owned()));
    items.extend(suspected(from).map(|_| payload(from, &turn.delivery.payload)));
    for &(node, note) in run.executions[number as usize].notes() {
        let process = name(node);
        match note {
            Note::Decided(value) => items.push(tr!("{process} decides {value}")),
            Note::Flipped(value) if state_graph.tosses_coins() => {
                items.push(tr!("the coin of {process} shows {value}"));
            }
            _ => {}
        }
    }
    if turn.stabilized {
        items.push(match state_graph.game().trusted().map(name) {
            Some(process) => tr!("from here failure detection of {process} can be trusted"),
            None => tr!("from here clocks can be trusted").to_owned(),
        });
    }
    items.push(status(state_graph.status(turn.to)));
    joined(items)
}

/// Names a delivery without symbols: `p2 to p1`.
pub fn message_name(to: NodeId, from: NodeId) -> String {
    match suspected(from) {
        Some(_) => event(to, from),
        None => tr!("message" => "{from} to {to}", from = name(from), to = name(to)),
    }
}
