//! Loads the history of an eventually consistent set, and describes the findings.

use super::{Context, Findings, Started, WorkloadCheck, abbreviated, is_final, key_and_value};
use crate::Status;
use crate::history::workload::Workload;
use crate::history::workload::set::{BadRead, ElementFault, GSet, GSetOp};
use crate::import::interner::Interner;
use crate::import::loader::Loader;
use crate::import::{Value, ops};
use i18n::tr;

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
                return Err(
                    tr!("expected the elements that the read returned, found {found}").into()
                );
            }
            _ => return Err(ops::unknown(op, operation_names)),
        };
        Ok((names.intern_key(key), data))
    })?;
    let context = Context::new(loader, names);
    // A detected g-set is also checked as a linearizable set, which finds every stale read.
    let set = GSet::new(is_broadcast && loader.detection.is_some());
    Ok(WorkloadCheck::start((set, history), context, criterion, explain))
}

fn explain(set: &GSet, context: &Context) -> Findings {
    if let Some(bad) = set.violation {
        let mut findings = violation(bad, context);
        if let (ElementFault::Missing { .. }, Some(read)) = (bad.fault, set.later_read) {
            findings.notes.push(tr!(
                "Maelstrom's own checker may accept this history, because {reader} returned the \
                 element later; this check requires the element in every final read",
                reader = context.mention(read)
            ));
        }
        return findings;
    }
    let names = |bad: BadRead| {
        (context.mention(bad.read), abbreviated(context.names.value_name(bad.element)))
    };
    let explanation = match set.undecided {
        _ if set.status() == Status::Holds => String::new(),
        _ if set.lacks_final_read => tr!("no final read succeeded").to_owned(),
        Some(bad) => {
            let (reader, element) = names(bad);
            tr!("{reader} lacks the element {element}, but no final read follows the last add, so \
                 the element may be late rather than lost")
        }
        None if let Some(bad) = set.doubtful_read() => {
            let (reader, element) = names(bad);
            tr!(
                "{reader} lacks the element {element}, and that process did not read again; mark \
                 the final reads with :final? true, or use {choice} to count only the last read \
                 of the history as final",
                choice = context.interface.model("broadcast")
            )
        }
        None => tr!("no final read returned an element, so there was nothing to check").to_owned(),
    };
    let mut notes = Vec::new();
    if explanation.is_empty() && set.stale > 0 {
        notes.push(tr!(
            "stale reads missed {count} element that had already been added; eventual consistency \
             allows this, but linearizability ({choice}) does not"
                | "stale reads missed {count} elements that had already been added; eventual \
                   consistency allows this, but linearizability ({choice}) does not"
                    % set.stale,
            choice = context.interface.model("set")
        ));
    }
    if let Some(bad) = set.lagging.filter(|_| explanation.is_empty()) {
        let (reader, element) = names(bad);
        notes.push(tr!(
            "{reader} lacks the element {element}, and that process did not read again; only the \
             last read of the history counted as final, because no read has :final? true"
        ));
    }
    if explanation.is_empty() && set.unread > 0 {
        notes.push(tr!("{count} element could not be checked, because no read followed the add"
            | "{count} elements could not be checked, because no read followed the add"
                % set.unread));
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
                notes.push(tr!("that read lacks {count} element in all"
                    | "that read lacks {count} elements in all" % count));
            }
            if !is_final(context.operations.get(read as usize)) {
                let note = tr!("no read has :final? true, so the last read counted as final");
                notes.push(note.to_owned());
            }
            let was_read = context.operations.get(known_by as usize).f() == "read";
            let earlier = context.mention(known_by);
            if was_read {
                tr!("the element {element} is lost: {earlier} had returned it, but {reader} is \
                     final and lacks it")
            } else {
                tr!("the element {element} is lost: {earlier} had inserted it, but {reader} is \
                     final and lacks it")
            }
        }
        ElementFault::Unexpected { failed_add: Some(add) } => {
            witness.push(add);
            notes.push(tr!("a request that timed out must end in :info, not in :fail").to_owned());
            let add = context.mention(add);
            tr!("the element {element} is unexpected: {reader} returned it, but {add} failed")
        }
        ElementFault::Unexpected { failed_add: None } => {
            tr!("the element {element} is unexpected: {reader} returned it before any process had \
                 tried to add it")
        }
        ElementFault::Duplicate => {
            notes.push(tr!("Maelstrom's own checker may accept a read with duplicates").to_owned());
            tr!("{reader} returned the element {element} twice")
        }
    };
    Findings { witness, explanation, notes }
}
