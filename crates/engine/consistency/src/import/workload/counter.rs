//! Loads the history of a counter, and describes the findings.

use super::{Context, Findings, Started, WorkloadCheck, integer, is_final, key_and_value};
use crate::Status;
use crate::history::workload::Workload;
use crate::history::workload::counter::{Counter, CounterOp, WrongValue};
use crate::import::interner::Interner;
use crate::import::loader::{Loader, invalid_init};
use crate::import::{ModelName, NilReads, Value, ops};
use i18n::tr;

/// Loads a counter of one of the three models. A g-counter accepts no negative add.
pub(in crate::import) fn load(loader: &mut Loader<'_, '_>, model: ModelName) -> Started {
    let init = match loader.init {
        Value::Nil => 0,
        init => integer(init, tr!(const "the counter's value"))
            .map_err(|message| invalid_init(&message))?,
    };
    // A database returns nil for a counter that nobody has touched.
    let nil = if loader.options.nil_reads == NilReads::Check { 0 } else { init };
    let mut names = Interner::default();
    let history = loader.history(|op| {
        super::require_same_key(op)?;
        let (key, value) = key_and_value(op);
        let data = match (op.f(), value) {
            ("add", Some(amount)) => match integer(amount, tr!(const "the amount of an add"))? {
                ..0 if model == ModelName::GCounter => {
                    return Err(
                        tr!("a g-counter cannot add {amount}; use the model pn-counter").into()
                    );
                }
                amount => CounterOp::Add(amount),
            },
            ("read", value) => CounterOp::Read {
                value: value
                    .filter(|value| *value != Value::Nil)
                    .map_or(Ok(nil), |value| integer(value, tr!(const "the result of a read")))?,
                is_final: is_final(op),
            },
            _ => return Err(ops::unknown(op, "add, read")),
        };
        Ok((names.intern_key(key), data))
    })?;
    let context = Context::new(loader, names);
    let (counter, criterion) = match model {
        ModelName::Counter => (Counter::strict(init), "within bounds (counter)"),
        ModelName::GCounter => (Counter::new(init), "eventually consistent (g-counter)"),
        _ => (Counter::new(init), "eventually consistent (pn-counter)"),
    };
    let explain = if counter.is_strict { explain_strict } else { explain };
    Ok(WorkloadCheck::start((counter, history), context, criterion, explain))
}

fn explain_strict(counter: &Counter, context: &Context) -> Findings {
    let (witness, explanation) = match counter.violation {
        Some(wrong) => (vec![wrong.read], strict_mismatch(wrong, context)),
        None if counter.reads == 0 => (Vec::new(), tr!("no read succeeded").to_owned()),
        None => return Findings::default(),
    };
    Findings { witness, explanation, notes: Vec::new() }
}

fn strict_mismatch(
    WrongValue { read, bounds: (low, high), .. }: WrongValue,
    context: &Context,
) -> String {
    let (reader, value) = (context.mention(read), result(read, context));
    if low == high {
        return tr!("{reader} returned {value}, but the adds before it bring the counter to {low}");
    }
    tr!("{reader} returned {value}, but the adds that had succeeded before it, and those that may \
         have taken effect, allow only values from {low} to {high}")
}

fn result(read: u32, context: &Context) -> Value<'_> {
    key_and_value(context.operations.get(read as usize)).1.unwrap_or(Value::Nil)
}

/// Returns the notes on results that only an eventually consistent counter may have.
fn leniency_notes(counter: &Counter, context: &Context) -> Vec<String> {
    let stale = counter.first_stale.map(|stale| {
        tr!(
            "some reads were stale ({count} in all): {example}; eventual consistency allows this, \
             but Jepsen's counter test ({choice}) does not",
            choice = context.interface.model("counter"),
            count = counter.stale_reads,
            example = strict_mismatch(stale, context)
        )
    });
    let disagreement = counter.disagreement.filter(|_| counter.status() == Status::Holds);
    let disagreement = disagreement.map(|reads| {
        let [first, second] = reads.map(|read| context.mention(read));
        let [first_value, second_value] = reads.map(|read| result(read, context));
        tr!("the counter had not converged: {first} returned {first_value}, but {second} returned \
             {second_value}; both values are possible, because some adds have an unknown outcome")
    });
    stale.into_iter().chain(disagreement).collect()
}

fn explain(counter: &Counter, context: &Context) -> Findings {
    let mut findings = Findings::default();
    if let Some(wrong) = counter.violation {
        (findings.witness, findings.explanation) = (vec![wrong.read], mismatch(wrong, context));
    } else if counter.is_too_hard {
        findings.explanation =
            tr!("the adds with an unknown outcome have too many possible sums").to_owned();
    } else if let Some(wrong) = counter.undecided {
        findings.explanation = mismatch(wrong, context)
            + "; "
            + tr!(
                "no read is marked as a final read with :final? true, so this one may only be stale"
            );
    } else if counter.status() != Status::Holds {
        findings.explanation = tr!("no final read succeeded after the last add").to_owned();
    } else if counter.is_unmarked {
        let note =
            tr!("no read has :final? true, so each process's last read after all adds counted as \
                 final");
        findings.notes.push(note.to_owned());
    }
    if counter.violation.is_none() {
        findings.notes.extend(leniency_notes(counter, context));
    }
    findings
}

/// Compares the value of a read with the values that it could have returned.
fn mismatch(wrong: WrongValue, context: &Context) -> String {
    let (low, high) = wrong.bounds;
    let value = result(wrong.read, context);
    let reader = context.mention(wrong.read);
    match wrong.expected {
        None => tr!(
            "{reader} returned {value}, but the adds that had begun allow only values from {low} \
             to {high}"
        ),
        Some((sum, 0)) => {
            tr!("{reader} returned {value}, but the successful adds bring the counter to {sum}")
        }
        Some((sum, unknown)) => tr!(
            "{reader} returned {value}, but the successful adds bring the counter to {sum}, and \
             no subset of the {count} add with an unknown outcome makes up the difference"
                | "{reader} returned {value}, but the successful adds bring the counter to {sum}, \
                   and no subset of the {count} adds with an unknown outcome makes up the \
                   difference"
                    % unknown
        ),
    }
}
