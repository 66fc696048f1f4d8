//! Loads the history of an eventually consistent counter, and describes the findings.

use super::{Context, Findings, Started, WorkloadCheck, counted, integer, is_final, key_and_value};
use crate::Status;
use crate::history::workload::Workload;
use crate::history::workload::counter::{Counter, CounterOp, WrongValue};
use crate::import::interner::Interner;
use crate::import::loader::{Loader, invalid_init};
use crate::import::{Value, ops};
use std::rc::Rc;

/// Loads a counter. A counter that `only_grows` accepts no negative add.
pub(in crate::import) fn load(loader: &mut Loader<'_, '_>, only_grows: bool) -> Started {
    let init = match loader.init {
        Value::Nil => 0,
        init => integer(init, "the counter's value").map_err(|message| invalid_init(&message))?,
    };
    let mut names = Interner::default();
    let history = loader.history(|op| {
        super::require_same_key(op)?;
        let (key, value) = key_and_value(op);
        let data = match (op.f(), value) {
            ("add", Some(amount)) => match integer(amount, "the amount of an add")? {
                ..0 if only_grows => {
                    return Err(format!(
                        "a g-counter cannot add {amount}; use the model pn-counter"
                    ));
                }
                amount => CounterOp::Add(amount),
            },
            ("read", value) => CounterOp::Read {
                value: value.map_or(Ok(0), |value| integer(value, "the result of a read"))?,
                is_final: is_final(op),
            },
            _ => return Err(ops::unknown(op, "add, read")),
        };
        Ok((names.intern_key(key), data))
    })?;
    let context = Context { operations: Rc::clone(loader.operations), names };
    let criterion = match only_grows {
        true => "eventually consistent (g-counter)",
        false => "eventually consistent (pn-counter)",
    };
    Ok(WorkloadCheck::start((Counter::new(init), history), context, criterion, explain))
}

fn explain(counter: &Counter, context: &Context) -> Findings {
    let mut findings = Findings::default();
    if let Some(wrong) = counter.violation {
        (findings.witness, findings.explanation) = (vec![wrong.read], mismatch(wrong, context));
    } else if counter.is_too_hard {
        findings.explanation =
            "the adds with an unknown outcome have too many possible sums".to_owned();
    } else if let Some(wrong) = counter.undecided {
        findings.explanation = mismatch(wrong, context)
            + "; no read is marked as a final read with :final? true, so this one may only be stale";
    } else if counter.status() != Status::Holds {
        findings.explanation = "no final read succeeded after the last add".to_owned();
    } else if counter.is_unmarked {
        let note = "no read has :final? true, so each process's last read after all adds counted as \
                    final";
        findings.notes.push(note.to_owned());
    }
    findings
}

/// Compares the value of a read with the values that it could have returned.
fn mismatch(wrong: WrongValue, context: &Context) -> String {
    let (low, high) = wrong.bounds;
    let value = key_and_value(context.operations.get(wrong.read as usize)).1.unwrap_or(Value::Nil);
    let expected = match wrong.expected {
        None => format!("the adds that had begun allow only values from {low} to {high}"),
        Some((sum, 0)) => format!("the successful adds bring the counter to {sum}"),
        Some((sum, unknown)) => format!(
            "the successful adds bring the counter to {sum}, and no subset of the {} with an \
             unknown outcome makes up the difference",
            counted(unknown, "add")
        ),
    };
    format!("{} returned {value}, but {expected}", context.mention(wrong.read))
}
