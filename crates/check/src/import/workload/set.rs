//! Loads the history of an eventually consistent set, and describes the findings.

use super::{
    Context, Findings, Started, WorkloadCheck, abbreviated, counted, is_final, key_and_value,
};
use crate::Status;
use crate::history::workload::Workload;
use crate::history::workload::set::{BadRead, ElementFault, GSet, GSetOp};
use crate::import::interner::Interner;
use crate::import::loader::Loader;
use crate::import::{Value, ops};
use std::rc::Rc;

pub(in crate::import) fn load(loader: &mut Loader<'_, '_>, is_broadcast: bool) -> Started {
    let (operation_names, criterion) = match is_broadcast {
        true => ("broadcast, read", "eventually consistent (broadcast)"),
        false => ("add, read", "eventually consistent (g-set)"),
    };
    loader.refuse_init()?;
    let mut names = Interner::default();
    let history = loader.history(|op| {
        super::require_same_key(op)?;
        let (key, value) = key_and_value(op);
        let read = |elements| GSetOp::Read { elements, is_final: is_final(op) };
        let data = match (op.f(), value) {
            (f, Some(element)) if ops::is_add(f) => GSetOp::Add(names.intern_value(element)?),
            // A node written in Go sends nil for an empty list.
            ("read", None | Some(Value::Nil)) => read(Vec::new()),
            ("read", Some(Value::Seq(items) | Value::Set(items))) => {
                read(items.map(|item| names.intern_value(item)).collect::<Result<_, _>>()?)
            }
            ("read", Some(found)) => {
                let found = abbreviated(found);
                return Err(format!("expected the elements that the read returned, found {found}"));
            }
            _ => return Err(ops::unknown(op, operation_names)),
        };
        Ok((names.intern_key(key), data))
    })?;
    let context = Context { operations: Rc::clone(loader.operations), names };
    Ok(WorkloadCheck::start((GSet::default(), history), context, criterion, explain))
}

fn explain(set: &GSet, context: &Context) -> Findings {
    if let Some(bad) = set.violation {
        let mut findings = violation(bad, context);
        if let (ElementFault::Missing { .. }, Some(read)) = (bad.fault, set.later_read) {
            findings.notes.push(format!(
                "Maelstrom's own checker may accept this history, because {reader} returned the \
                 element later; this check requires the element in every final read",
                reader = context.mention(read)
            ));
        }
        return findings;
    }
    let lacks = |bad: BadRead| {
        let element = abbreviated(context.names.value_name(bad.element));
        format!("{} lacks the element {element}", context.mention(bad.read))
    };
    let explanation = match set.undecided {
        _ if set.status() == Status::Holds => String::new(),
        _ if set.lacks_final_read => "no final read succeeded".to_owned(),
        Some(bad) => format!(
            "{}, but no final read follows the last add, so the element may be late rather than lost",
            lacks(bad)
        ),
        None => "no final read returned an element, so there was nothing to check".to_owned(),
    };
    let mut notes = Vec::new();
    if explanation.is_empty() && set.stale > 0 {
        notes.push(format!(
            "stale reads missed {} that had already been added; eventual consistency allows this, \
             but linearizability (--model set) does not",
            counted(set.stale, "element")
        ));
    }
    if let Some(bad) = set.lagging.filter(|_| explanation.is_empty()) {
        notes.push(format!(
            "{}, and that process did not read again; only the last read of the history counted as \
             final, because no read has :final? true",
            lacks(bad)
        ));
    }
    if explanation.is_empty() && set.unread > 0 {
        let elements = counted(set.unread, "element");
        notes.push(format!("{elements} could not be checked, because no read followed the add"));
    }
    Findings { witness: Vec::new(), explanation, notes }
}

fn violation(BadRead { read, element, fault }: BadRead, context: &Context) -> Findings {
    let (element, reader) = (abbreviated(context.names.value_name(element)), context.mention(read));
    let (mut witness, mut notes) = (vec![read], Vec::new());
    let explanation = match fault {
        ElementFault::Missing { known_by, count } => {
            witness.push(known_by);
            if count > 1 {
                notes.push(format!("that read lacks {count} elements in all"));
            }
            if !is_final(context.operations.get(read as usize)) {
                let note = "no read has :final? true, so the last read counted as final";
                notes.push(note.to_owned());
            }
            let was_read = context.operations.get(known_by as usize).f() == "read";
            let verb = if was_read { "returned" } else { "inserted" };
            format!(
                "the element {element} is lost: {} had {verb} it, but {reader} is final and lacks it",
                context.mention(known_by)
            )
        }
        ElementFault::Unexpected { failed_add: Some(add) } => {
            witness.push(add);
            notes.push("a request that timed out must end in :info, not in :fail".to_owned());
            let add = context.mention(add);
            format!("the element {element} is unexpected: {reader} returned it, but {add} failed")
        }
        ElementFault::Unexpected { failed_add: None } => format!(
            "the element {element} is unexpected: {reader} returned it before any process had tried \
             to add it"
        ),
        ElementFault::Duplicate => {
            notes.push("Maelstrom's own checker may accept a read with duplicates".to_owned());
            format!("{reader} returned the element {element} twice")
        }
    };
    Findings { witness, explanation, notes }
}
