//! Records the inputs of one process, by repeating a run on the real state machines.

use super::execution::{Execution, Observed, PendingMessage};
use super::game::{self, suspected};
use super::params::{Params, Protocol};
use super::play::Run;
use super::protocol::Msg;
use super::sketch::{name, target};
use super::text;
use diagram_kit::agreement::notation::bit;
use figure::knowledge::{Incomparable, Input, InputKind, Knowledge, Typed};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::{ben_or, chandra_toueg};

/// Returns the record of the process `id`, such as `B` or `p2`, after `end` deliveries.
pub fn knowledge(
    params: &Params,
    run: &Run,
    id: &str,
    end: u32,
) -> Result<Knowledge, Incomparable> {
    let node = game::process(id).ok_or_else(|| Incomparable::UnknownNode(id.to_owned()))?;
    let mut execution = run.executions[0].clone();
    let mut record = initial(params, &mut execution, node, run.input(node));
    for (step, turn) in (1..=end).zip(&run.turns) {
        turn.execute(&mut execution, run.shift(step - 1), step);
        let is_listed = step > run.annotations.start;
        add_inputs(&mut record, &mut execution, turn.delivery.from, (step, is_listed));
    }
    Ok(record)
}

/// Returns the record of a process of the voting protocol after exactly these deliveries, of which
/// an inbox omits the first `unlisted`.
pub fn after_messages(
    params: &Params,
    start: &Execution,
    node: NodeId,
    messages: &[PendingMessage],
    unlisted: usize,
) -> Knowledge {
    let mut execution = start.clone();
    let proposal = start.summaries()[node.index()].value.unwrap_or_default();
    let mut record = initial(params, &mut execution, node, proposal);
    for (step, message) in (1..).zip(messages) {
        execution.deliver_exactly(message, 0, step);
        add_inputs(&mut record, &mut execution, message.from, (step, step as usize > unlisted));
    }
    record
}

/// Starts to observe a process, and returns its record before the first delivery.
fn initial(params: &Params, execution: &mut Execution, node: NodeId, proposal: u8) -> Knowledge {
    let state = execution.observe(node);
    let text = match state {
        Some(_) => tr!("starts with {value}", value = bit(proposal)),
        None => tr!("crashed").to_owned(),
    };
    let (kind, value) = (InputKind::Start, Typed::new(state));
    let inputs = vec![Input { at: Time::ZERO, kind, value, clock: None, text, is_listed: false }];
    let rules = (params.protocol == Protocol::BenOr).then_some((params.toss, params.clocks));
    let program = Typed::new((params.protocol, rules));
    Knowledge { target: target(node), name: name(node), program, inputs, full_at: None }
}

/// Adds the inputs that the observed process has received in one delivery from `sender`.
fn add_inputs(
    record: &mut Knowledge,
    execution: &mut Execution,
    sender: NodeId,
    (step, is_listed): (u32, bool),
) {
    record.inputs.extend(execution.take_observed().into_iter().map(|observed| {
        let (kind, text) = match &observed {
            Observed::Message(from, message) => (InputKind::Message, describe(*from, message)),
            Observed::Coin(value) => (InputKind::Choice, tr!("the coin shows {value}")),
            Observed::Suspicion(_) => {
                let suspect = suspected(sender).map_or_default(name);
                (InputKind::Timeout, tr!("suspects {suspect}"))
            }
            Observed::Clock { .. } => (InputKind::Timeout, tr!("reliable timeouts").to_owned()),
        };
        let (at, value) = (Time::s(step.into()), Typed::new(observed));
        Input { at, kind, value, clock: None, text, is_listed }
    }));
}

/// Describes a message for an inbox. Ben-Or's two phases are called votes and reports here.
fn describe(from: NodeId, message: &Msg) -> String {
    use ben_or::Payload::{Coin, CoinRequest, Proposal, Report};
    use chandra_toueg::Message::{Ack, Alive, Decide, Estimate, Nack, Propose};
    let sender = name(from);
    match *message {
        Msg::Naive(input) => tr!("{value}, from {sender}", value = bit(input.0)),
        Msg::BenOr(ben_or::Msg { payload, .. }) => match payload {
            Report(value) => tr!("{sender} votes {value}", value = bit(value)),
            Proposal(Some(value)) => tr!("{sender} reports {value}", value = bit(value)),
            Proposal(None) => tr!("{sender}: no majority"),
            Coin(_) | CoinRequest => text::paraphrase(message),
        },
        Msg::ChandraToueg(payload) => match payload {
            Estimate(_, value, _) => tr!("{sender} votes {value}", value = bit(value)),
            Propose(_, value) => tr!("{sender} proposes {value}", value = bit(value)),
            Decide(value) => tr!("{process} decides {value}", process = sender, value = bit(value)),
            Ack(_) => tr!("{sender} accepts"),
            Nack(_) => tr!("{sender} refuses"),
            Alive => text::paraphrase(message),
        },
    }
}
