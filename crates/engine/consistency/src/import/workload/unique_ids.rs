//! Loads the history of an ID generator, and describes the findings.

use super::{Context, Findings, Started, WorkloadCheck, abbreviated};
use crate::history::workload::unique_ids::UniqueIds;
use crate::import::interner::{Interner, NameTable};
use crate::import::loader::Loader;
use crate::import::{Items, Value, ops};
use i18n::tr;

pub(in crate::import) fn load(loader: &mut Loader<'_, '_>) -> Started {
    loader.refuse_init()?;
    let (mut names, mut ids) = (Interner::default(), NameTable::default());
    let history = loader.history(|op| {
        if op.f() != "generate" {
            return Err(ops::unknown(op, "generate"));
        }
        Ok((names.intern_key(op.invoke().key), op.ok().map_or(0, |ok| ids.id(&identity(ok.value)))))
    })?;
    let context = Context::new(loader, names);
    Ok(WorkloadCheck::start((UniqueIds::default(), history), context, "globally unique", explain))
}

/// Returns a text that is the same for equal IDs. An ID may be any value. Numbers are compared as
/// written, because rounding would merge large IDs.
fn identity(value: Value<'_>) -> String {
    let each = |items: Items<'_>| items.map(identity).collect::<Vec<_>>();
    let unordered = |mut parts: Vec<String>| {
        parts.sort_unstable();
        parts.join(" ")
    };
    match value {
        Value::Text(word) | Value::Keyword(word) => format!("{word:?}"),
        Value::Seq(items) => format!("[{}]", each(items).join(" ")),
        Value::Set(items) => format!("#{{{}}}", unordered(each(items))),
        Value::Map(items) => {
            let entries = each(items).chunks(2).map(|entry| entry.join(" ")).collect();
            format!("{{{}}}", unordered(entries))
        }
        Value::Nil | Value::Integer(_) | Value::Symbol(_) => value.to_string(),
    }
}

fn explain(ids: &UniqueIds, context: &Context) -> Findings {
    let Some([first, second]) = ids.violation else { return Findings::default() };
    let id = context.operations.get(second as usize).ok().map_or(Value::Nil, |ok| ok.value);
    let [earlier, later] = [first, second].map(|op| context.mention(op));
    let explanation = tr!("{earlier} and {later} both returned the ID {id}", id = abbreviated(id));
    let note = (ids.repeats > 1).then(|| {
        tr!("{count} later request also returned a duplicate ID"
            | "{count} later requests also returned a duplicate ID" % ids.repeats - 1)
    });
    Findings { witness: vec![first, second], explanation, notes: note.into_iter().collect() }
}
