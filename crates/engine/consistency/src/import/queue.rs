//! Loads the history of a queue, chooses its checker, and adds the notes that only queues need.

use super::interner::Interner;
use super::linearizability::complete;
use super::linearizer::Linearizer;
use super::loader::{ConvertedOp, Loader};
use super::ops::{self, describe_parts};
use super::workload::{abbreviated, key_and_value, require_same_key};
use super::{
    CheckResult, HistoryChecker, Interface, LoadError, OpDescription, Operation, Operations, Value,
};
use crate::history::model::{Queue, QueueOp, UnorderedQueue};
use crate::history::queues::{Discipline, QueueChecker, QueueHistory};
use crate::{LinearizabilityChecker, OpStatus, Status};
use i18n::tr;
use machine::Progress;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) fn load(
    loader: &mut Loader<'_, '_>,
    discipline: Discipline,
) -> Result<Box<dyn HistoryChecker>, LoadError> {
    loader.refuse_init()?;
    let (mut names, mut drains) = (Interner::default(), BTreeMap::new());
    let history = loader.history(|op| {
        if op.f() == "drain" {
            drains.insert(op.index as u32, drained(op, discipline, &mut names)?);
        }
        convert(op, &mut names)
    })?;
    let source = QueueHistory { discipline, history, drains };
    let (undelivered, budget) = (undelivered(&source), loader.options.budget);
    let checker: Box<dyn Linearizer<QueueOp>> = match (source.repeated_enqueue(), discipline) {
        (None, _) => Box::new(QueueChecker::new(source, budget)),
        (Some(repeat), _) if !source.drains.is_empty() => {
            let op = loader.operations.get(repeat as usize);
            let value = abbreviated(op.invoke().keyed().1);
            let message = tr!(
                "{value} is enqueued a second time, but a history with drain needs distinct values"
            );
            return Err(op.error(message).into());
        }
        (Some(_), Discipline::Fifo) => Box::new(
            LinearizabilityChecker::from_history(Queue, source.history).with_budget(budget),
        ),
        (Some(_), Discipline::Unordered) => Box::new(
            LinearizabilityChecker::from_history(UnorderedQueue, source.history)
                .with_budget(budget),
        ),
    };
    let check = match discipline {
        Discipline::Fifo => complete(loader, Queue, checker, names.keys, text),
        Discipline::Unordered => complete(loader, UnorderedQueue, checker, names.keys, text),
    };
    let operations = Rc::clone(loader.operations);
    let interface = loader.options.interface;
    Ok(Box::new(QueueCheck { check, operations, discipline, undelivered, interface }))
}

fn convert(op: Operation<'_>, names: &mut Interner) -> ConvertedOp<QueueOp> {
    let (key, argument) = op.invoke().keyed();
    let data = match (op.f(), op.ok()) {
        ("enqueue", _) if argument == Value::Nil => {
            return Err(tr!("an enqueue needs a value").into());
        }
        ("enqueue", _) => QueueOp::Enqueue(names.intern_value(argument)?),
        ("dequeue", Some(ok)) => QueueOp::Dequeue(names.intern_value(ok.keyed().1)?),
        ("drain", Some(_)) => QueueHistory::EMPTY,
        // The search ignores an empty dequeue that failed, even while it is still running.
        ("dequeue" | "drain", None) if op.status() == OpStatus::Failed => QueueHistory::EMPTY,
        ("dequeue" | "drain", None) => QueueOp::UnknownDequeue,
        _ => return Err(ops::unknown(op, "enqueue, dequeue, drain")),
    };
    Ok((names.intern_key(key), data))
}

/// Returns the elements that a drain returned.
fn drained(
    op: Operation<'_>,
    discipline: Discipline,
    names: &mut Interner,
) -> Result<Vec<u32>, String> {
    require_same_key(op)?;
    let items = match key_and_value(op).1 {
        None | Some(Value::Nil) => return Ok(Vec::new()),
        Some(Value::Set(items)) if discipline == Discipline::Fifo && items.count() > 1 => {
            return Err(tr!(
                "a drain of a fifo-queue must return a list, because a set has no order; if the \
                 queue promises no order, use the model unordered-queue"
            )
            .into());
        }
        Some(Value::Seq(items) | Value::Set(items)) => items,
        Some(found) => {
            let found = abbreviated(found);
            return Err(tr!("expected the elements that the drain returned, found {found}"));
        }
    };
    let intern = |item| match item {
        Value::Nil => Err(tr!("a drain cannot return nil as an element").to_owned()),
        item => names.intern_value(item),
    };
    items.map(intern).collect()
}

fn text(op: Operation<'_>) -> String {
    if op.f() != "drain" {
        return ops::keyed_text(op);
    }
    let (key, elements) = key_and_value(op);
    describe_parts(op.f(), key, &elements.map_or_else(|| "?".to_owned(), abbreviated))
}

/// Returns the number of successful enqueues whose element no operation returned.
fn undelivered(source: &QueueHistory) -> usize {
    let mut changes: Vec<((u32, u32), isize)> = Vec::new();
    for (op, id) in source.history.ops().iter().zip(0..).filter(|(op, _)| op.end == OpStatus::Ok) {
        match op.data {
            QueueOp::Enqueue(value) => changes.push(((op.key, value), 1)),
            _ => changes.extend(source.returned(id).map(|value| ((op.key, value), -1))),
        }
    }
    changes.sort_unstable();
    let balances = changes.chunk_by(|a, b| a.0 == b.0).map(|same| same.iter().map(|c| c.1).sum());
    balances.map(|balance: isize| balance.max(0).unsigned_abs()).sum()
}

/// A linearizability check with the notes of a queue.
struct QueueCheck {
    check: Box<dyn HistoryChecker>,
    operations: Rc<Operations>,
    discipline: Discipline,
    /// See [`undelivered`].
    undelivered: usize,
    interface: Interface,
}

/// Returns true for a dequeue or a drain whose outcome is unknown.
fn is_unknown_removal(op: Operation<'_>) -> bool {
    op.f() != "enqueue" && matches!(op.status(), OpStatus::Unknown | OpStatus::Pending)
}

impl QueueCheck {
    /// Returns the notes on the elements that a linearizable history may have lost.
    fn delivery_notes(&self) -> Vec<String> {
        if self.undelivered == 0 {
            return Vec::new();
        }
        let count = self.undelivered;
        let mut notes = vec![if self.operations.iter().any(is_unknown_removal) {
            tr!("no operation returned some of the enqueued elements ({count} in all); a dequeue \
                 or a drain with an unknown outcome may have removed them, so the check cannot \
                 tell whether they were lost")
        } else {
            tr!("some enqueued elements were never dequeued ({count} in all); they may be lost, \
                 or still in the queue, and only a final drain or an empty dequeue can tell")
        }];
        if self.operations.iter().any(|op| op.f() == "dequeue" && op.status() == OpStatus::Failed) {
            notes.push(
                tr!("a dequeue that ends in :fail does not show that the queue was empty; record \
                     an empty queue as :ok with the value nil")
                .into(),
            );
        }
        notes
    }

    /// Returns the notes on the assumptions behind a violation.
    fn violation_notes(&self, witness: &[OpDescription]) -> Vec<String> {
        let mut notes = Vec::new();
        let members = || witness.iter().map(|op| self.operations.of_event(op.event));
        let enqueues = members().filter(|op| op.f() == "enqueue").count();
        let end = members().filter_map(Operation::end).max().unwrap_or(0);
        let begun = self.operations.iter().take_while(|op| op.start() < end);
        let unknown = begun.filter(|op| is_unknown_removal(*op)).count();
        if enqueues > 0 && unknown > 0 {
            notes.push(tr!(
                "the check allowed each dequeue with an unknown outcome to remove one element, \
                 and each such drain to remove any number ({unknown} in all), but that does not \
                 explain the violation"
            ));
        }
        let returns_element = |op: Operation<'_>| op.ok().is_some() && !finds_only_emptiness(op);
        let has_delivery = members().any(|op| op.f() != "enqueue" && returns_element(op));
        if self.discipline == Discipline::Fifo && enqueues > 1 && has_delivery {
            notes.push(tr!(
                "this model requires elements to leave in the order in which they were \
                     enqueued; if the queue does not promise that order, use {choice}",
                choice = self.interface.model("unordered-queue")
            ));
        }
        notes
    }
}

/// Returns true for a successful dequeue or drain that returned no element.
fn finds_only_emptiness(op: Operation<'_>) -> bool {
    let result =
        if op.f() == "drain" { key_and_value(op).1 } else { op.ok().map(|ok| ok.keyed().1) };
    match result {
        Some(Value::Seq(mut items) | Value::Set(mut items)) => items.next().is_none(),
        result => result == Some(Value::Nil),
    }
}

impl HistoryChecker for QueueCheck {
    fn advance(&mut self, steps: u64) -> Progress {
        self.check.advance(steps)
    }

    fn steps(&self) -> u64 {
        self.check.steps()
    }

    fn status(&self) -> Status {
        self.check.status()
    }

    fn criterion(&self) -> &'static str {
        self.check.criterion()
    }

    fn report(&self) -> CheckResult {
        let mut result = self.check.report();
        match result.status {
            Status::Holds => result.notes.extend(self.delivery_notes()),
            Status::Violated => result.notes.extend(self.violation_notes(&result.witness)),
            Status::Unknown(_) => {}
        }
        result
    }

    fn operation(&self, index: usize) -> OpDescription {
        self.check.operation(index)
    }

    /// In an unordered queue, the order does not show which element an unknown dequeue removed. Such
    /// a dequeue is therefore postponed until the queue must be empty, when the choice is immaterial.
    fn linearization(&self) -> Vec<u32> {
        let found = self.check.linearization();
        if self.discipline == Discipline::Fifo {
            return found;
        }
        let (mut order, mut postponed) = (Vec::new(), BTreeMap::<_, Vec<u32>>::new());
        for id in found {
            let op = self.operations.get(id as usize);
            let key = || op.invoke().keyed().0.map(Value::key_name);
            if op.f() == "dequeue" && is_unknown_removal(op) {
                postponed.entry(key()).or_default().push(id);
                continue;
            }
            if op.ok().is_some()
                && (op.f() == "drain" || finds_only_emptiness(op) && op.f() == "dequeue")
            {
                order.extend(postponed.remove(&key()).into_iter().flatten());
            }
            order.push(id);
        }
        order
    }
}
