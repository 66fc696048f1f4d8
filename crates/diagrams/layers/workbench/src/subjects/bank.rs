//! A bank whose branches share one balance, which must not fall below zero.

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::narration::unsafe_setting;
use crate::protocol::{Disk, Protocol, State};
use diagram_kit::agreement::{DecisionTerm, RoundTerm};
use figure::sketch::{Detail, Fill, Look, Sketch, Value};
use figure::{Claim, Headline, Metric, Verdict, VerdictStatus};
use i18n::{tr, translate};
use layers_shared::STEP;
use layers_shared::params::{Params, PaymentRule};
use machine::NodeSet;
use protocols::consensus::Bit;
use protocols::crdt::escrow::{self, Bank, Rule};
use scene::{Color, number};
use sim::ProcessState;

/// The claim that the bank's balance is not negative.
pub const COVERED: Claim = ("covered", tr!(const "not overdrawn"));

/// The opening balance of the bank, for each branch.
const SHARE: u32 = 2;

/// The bank, with any payment rule.
pub static BANK: Descriptor = Descriptor {
    node_count: |params| if params.has_two_branches { 2 } else { params.processes },
    proposal: |_, _| None,
    sketch,
    verdicts,
    metrics: |bench, _| bench.withdrawals(),
    round_term: RoundTerm::Withdrawal,
    decision_term: DecisionTerm::HasAnsweredAll,
    shows_values: false,
    unsafe_settings: |bench, _| {
        let sentence = tr!("Each branch checked only its own replica of the balance.");
        let is_unsafe = bench.params.pays == PaymentRule::Merge;
        Vec::from_iter(is_unsafe.then(|| unsafe_setting("pay", sentence)))
    },
    violation_headline: |_, verdict| {
        Headline::of(verdict, tr!("Overdrawn"), verdict.explanation.clone())
    },
    completion_title: tr!(const "Not overdrawn"),
    completion: |time, messages, _| {
        tr!("All running processes had served their customers after {time} and {messages}.")
    },
    ..Descriptor::new(tr!(const "Bank balance"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let rule = match params.pays {
        PaymentRule::Merge => Rule::Merge,
        PaymentRule::Escrow => Rule::Escrow,
        PaymentRule::Central => Rule::Central,
    };
    let share = if params.has_two_branches { 1 } else { SHARE };
    Protocol::Bank(Bank { inputs, share, rule, round: STEP })
}

fn verdicts(bench: Workbench<'_>) -> Vec<Verdict> {
    let Protocol::Bank(bank) = &bench.run.setup().machine else { return Vec::new() };
    let paid = bench.branches().any(|branch| branch.paid > 0);
    let covered = covered(bank.balance(bench.branches()))
        .waiting_unless(paid, tr!("No branch has paid a withdrawal yet."));
    vec![covered, bench.termination()]
}

/// Checks that the bank is not overdrawn.
fn covered(balance: i64) -> Verdict {
    let (label, status) = if balance < 0 {
        (tr!("overdrawn"), VerdictStatus::Violated)
    } else {
        (translate(COVERED.1), VerdictStatus::Holds)
    };
    let explanation = tr!("After all payments, the balance is {balance}.");
    Verdict::new(COVERED.0, label, status, explanation)
}

fn sketch(bench: Workbench<'_>, detail: Detail) -> Sketch {
    bench.refined_sketch(detail, 1, &|at, look| {
        if let (Protocol::Bank(bank), State::Bank(state)) = (&bench.run.setup().machine, at.state) {
            *look = branch_look(bank, state);
        }
    })
}

/// Shows the amount that a branch believes it can pay, and the withdrawals that it has answered.
fn branch_look(bank: &Bank, state: &escrow::State) -> Look {
    let (amount, total, refused) = (bank.known_funds(state), state.paid, state.refused);
    let remark = match (amount, total, refused) {
        (..0, ..) => Some((tr!("overdrawn").to_owned(), Color::Red)),
        (_, 0, 0) => None,
        (_, 1, 0) => Some((tr!("paid {total}"), Color::Ink)),
        (_, _, 0) => Some((tr!("paid {total} in all"), Color::Ink)),
        _ => Some((tr!("paid {total}, refused {refused}"), Color::Ink)),
    };
    Look { value: Value::new(number::integer(amount), Fill::Hollow), remark, ..Look::default() }
}

impl<'a> Workbench<'a> {
    /// Returns the state of each branch of the bank, including the crashed branches.
    fn branches(self) -> impl Iterator<Item = &'a escrow::State> {
        let world = self.run.playhead();
        NodeSet::first(world.size()).iter().filter_map(|node| match world.process_state(node) {
            ProcessState::Up(State::Bank(state)) | ProcessState::Down(Disk::Bank(Some(state))) => {
                Some(state)
            }
            _ => None,
        })
    }

    fn withdrawals(self) -> Vec<Metric> {
        let sum = |id, label, count: fn(&escrow::State) -> u32| {
            Metric::count(id, label, self.branches().map(count).sum::<u32>().into())
        };
        vec![
            sum("paid", tr!("withdrawals paid"), |branch| branch.paid),
            sum("refused", tr!("withdrawals refused"), |branch| branch.refused),
            sum("waited", tr!("withdrawals that waited"), |branch| branch.waited),
        ]
    }
}
