//! The *tally* of a process: the messages that it has counted in one phase, and their result.
//!
//! A process resets its counters as soon as a phase is complete. The complete tally stays visible
//! until the next message travels to that process, or until all processes have left its round.

use super::game::{PROCESSES, Payload, name, suspected};
use super::motion::Motion;
use super::params::{CoinRule, Params, Protocol};
use super::play::Run;
use super::protocol::{Msg, State, awaited};
use diagram_kit::agreement::notation::tint;
use diagram_kit::cast::{Fill, Value};
use i18n::tr;
use machine::NodeId;
use protocols::consensus::Note;
use protocols::consensus::ben_or::{self, Phase};

/// The messages that a process has counted.
#[derive(Default)]
pub struct Tally {
    /// The name of the messages, such as "votes".
    pub label: String,
    /// The number of messages that the process waits for, including its own.
    pub needed: usize,
    /// The counted messages.
    pub counted: Vec<Value>,
    /// The conclusion that the process has drawn, if it has finished counting.
    pub result: String,
}

/// Returns the circle of a value. It keeps its digit under an author's names, as the valencies do.
pub fn digit(value: u8, fill: Fill) -> Value {
    Value { tint: tint(value), ..Value::new(value.to_string(), fill) }
}

/// Returns the token of a message.
pub fn token(message: &Msg) -> Value {
    let mut value = match message {
        Msg::BenOr(ben_or::Msg { payload: ben_or::Payload::Coin(value), .. }) => {
            digit(*value, Fill::Hollow)
        }
        _ => super::sketch::message_look(message)
            .map_or_else(|| Value::new(tr!("coin request" => "ask"), Fill::Hollow), |it| it.0),
    };
    scene::id_marks::unmark(&mut value.text);
    value
}

impl Tally {
    /// Returns the tally that a process shows at one moment.
    pub fn of(run: &Run, params: &Params, node: NodeId, motion: Motion) -> Self {
        let execution = &run.executions[motion.shown as usize];
        let Some(process) = execution.process(node) else {
            return Self { result: tr!("crashed").to_owned(), ..Self::default() };
        };
        let summary = process.state.summary(false);
        let turns = &run.turns[..motion.shown as usize];
        let last = turns.iter().rposition(|it| it.delivery.to == node && !it.is_ignored());
        let mut tally = match &process.state {
            State::Naive(state) => {
                let others = state.heard().iter().filter(|it| *it != node);
                let vote = |voter| digit(run.input(voter), Fill::Hollow);
                let (label, needed) = match params.protocol {
                    Protocol::WaitAll => (tr!("votes"), PROCESSES.into()),
                    Protocol::WaitOne => (tr!("votes"), 2),
                    _ => ("", 0),
                };
                let counted = std::iter::once(node).chain(others).take(needed).map(vote).collect();
                Self { label: label.to_owned(), needed, counted, ..Self::default() }
            }
            State::BenOr(state) => {
                let waits_for_all = process.synchronous && params.crashed_process().is_none();
                last.and_then(|step| Self::completed(run, params, step, motion))
                    .unwrap_or_else(|| Self::counting(state, 2 + usize::from(waits_for_all)))
            }
            State::ChandraToueg(state) => {
                let suspect = last.and_then(|step| suspected(turns[step].delivery.from));
                match suspect.filter(|_| last == turns.len().checked_sub(1)).map(name) {
                    Some(suspect) => Self { result: tr!("suspected {suspect}"), ..Self::default() },
                    None if summary.decided.is_some() => Self::default(),
                    None => Self { label: awaited(state).to_owned(), ..Self::default() },
                }
            }
        };
        if let Some(value) = summary.decided {
            tally.result = tr!("decided {value}");
        }
        tally
    }

    /// Returns the counters of the present phase of Ben-Or's protocol.
    fn counting(state: &ben_or::State, needed: usize) -> Self {
        let (label, fill, needed) = match state.phase {
            Phase::Report => (tr!("votes"), Fill::Hollow, needed),
            Phase::Propose => (tr!("reports"), Fill::Pale, needed),
            Phase::Flip => (tr!("phase" => "coin"), Fill::Hollow, 1),
            Phase::Stop => return Self::default(),
        };
        let mut counted = Vec::new();
        // The third counter has the reports of no majority.
        for value in [state.value, 1 - state.value, 2] {
            let look = if value < 2 { digit(value, fill) } else { Value::new("?", Fill::Hollow) };
            counted.resize(counted.len() + usize::from(state.counts[usize::from(value)]), look);
        }
        Self { label: label.to_owned(), needed, counted, ..Self::default() }
    }

    /// Returns the tally that delivery `step + 1` has completed, while it is still visible.
    fn completed(run: &Run, params: &Params, step: usize, motion: Motion) -> Option<Self> {
        let (delivery, execution) = (&run.turns[step].delivery, &run.executions[step + 1]);
        let earlier = &run.executions[step].process(delivery.to)?.state;
        let (State::BenOr(before), State::BenOr(after), Payload::Message(message)) =
            (earlier, &execution.process(delivery.to)?.state, &delivery.payload)
        else {
            return None;
        };
        let is_next =
            motion.travel > 0.0 && run.turns[motion.step as usize].delivery.to == delivery.to;
        let is_past =
            after.decided.is_none() && run.slowest_round(motion.step) > Some(before.round);
        if before.phase == after.phase || step < motion.step as usize && (is_next || is_past) {
            return None;
        }
        let mut tally = Self::counting(before, 0);
        tally.counted.push(token(message));
        tally.needed = tally.counted.len();
        let value = after.value;
        let has_flipped = execution.notes().contains(&(delivery.to, Note::Flipped(value)));
        tally.result = match after.phase {
            Phase::Propose if after.counts[..2] == [0, 0] => tr!("no majority").to_owned(),
            Phase::Propose => tr!("majority").to_owned(),
            Phase::Flip => tr!("needs the coin").to_owned(),
            _ if !has_flipped || before.phase == Phase::Flip => tr!("adopts {value}"),
            _ => match params.toss {
                CoinRule::Local | CoinRule::Common | CoinRule::Early => tr!("coin: {value}"),
                CoinRule::Own => tr!("keeps {value}"),
                CoinRule::Zero | CoinRule::Parity | CoinRule::Pid => tr!("default: {value}"),
            },
        };
        Some(tally)
    }
}
