//! Replaces every function of Rhai's arrays and maps that takes a callback.
//!
//! The replacements give the same results. They differ in that the callback's operations count
//! toward the limit, and that its errors reach the script's author. Rhai's `sort` and `dedup`
//! ignore errors, its other functions let `try` catch an exceeded limit, and its `sort` can panic.

#![expect(clippy::needless_pass_by_value, reason = "the functions of an array share one signature")]

use super::Outcome;
use super::callback::{Callback, number};
use super::meter::Meter;
use i18n::tr;
use rhai::{
    Array, Dynamic, Engine, EvalAltResult, FnPtr, FuncRegistration, ImmutableString, Map,
    NativeCallContext,
};
use std::rc::Rc;

/// A function of an array. Its last argument is `()` unless the script has passed one more.
type ArrayFunction = fn(&Callback<'_>, &mut Array, Dynamic) -> Outcome<Dynamic>;
type MapFunction = fn(&Callback<'_>, &mut Map) -> Outcome<Map>;

/// The argument that may follow a callback.
#[derive(Clone, Copy)]
enum Extra {
    None,
    /// The index at which a search starts.
    Start,
    /// The initial value of a reduction.
    Initial,
}

/// Each function's name and extra argument, its implementation for a function pointer, and its
/// implementation for a function's name in a text, if Rhai accepts one.
const ARRAY_FUNCTIONS: [(&str, Extra, ArrayFunction, Option<ArrayFunction>); 17] = [
    ("for_each", Extra::None, for_each, None),
    ("map", Extra::None, map, Some(map)),
    ("filter", Extra::None, filter, Some(filter)),
    ("index_of", Extra::Start, index_of, Some(index_of_name)),
    ("find", Extra::Start, find, None),
    ("find_map", Extra::Start, find_map, None),
    ("some", Extra::None, some, Some(some)),
    ("all", Extra::None, all, Some(all)),
    ("reduce", Extra::Initial, reduce, Some(reduce)),
    ("reduce_rev", Extra::Initial, reduce_rev, Some(reduce_rev)),
    ("drain", Extra::None, drain, Some(drain)),
    ("retain", Extra::None, retain, Some(retain)),
    ("dedup", Extra::None, dedup, Some(dedup)),
    ("sort", Extra::None, sort, Some(sort)),
    ("sort_by", Extra::None, sort, None),
    ("order", Extra::None, order, None),
    ("order_by", Extra::None, order, None),
];

const MAP_FUNCTIONS: [(&str, MapFunction); 4] = [
    ("map", map_fields),
    ("filter", filter_fields),
    ("drain", |callback, fields| remove_fields(callback, fields, true)),
    ("retain", |callback, fields| remove_fields(callback, fields, false)),
];

/// The functions that change their array or map, and therefore refuse a constant.
const MUTATING: [&str; 6] = ["for_each", "drain", "retain", "dedup", "sort", "sort_by"];

/// The length up to which `sorted` uses insertion sort. Rhai's `sort` does the same, so both put
/// equal items in the same order even if the comparator never reports equality.
const INSERTION_SORT_MAX: usize = 20;

/// Adds the functions to an interpreter.
pub fn register(engine: &mut Engine, meter: &Rc<Meter>) {
    for (name, extra, with_pointer, with_name) in ARRAY_FUNCTIONS {
        let shared = Rc::clone(meter);
        register_forms(engine, name, extra, move |context, items, function: FnPtr, last| {
            with_pointer(&Callback { context, function, meter: &shared }, items, last)
        });
        let Some(with_name) = with_name else { continue };
        let shared = Rc::clone(meter);
        register_forms(engine, name, extra, move |context, items, text: ImmutableString, last| {
            match FnPtr::new(text.clone()) {
                Ok(function) => {
                    with_name(&Callback { context, function, meter: &shared }, items, last)
                }
                Err(_) if name == "index_of" => index_of_text(context, items, &text, &last),
                Err(error) => Err(error),
            }
        });
    }
    for (name, run) in MAP_FUNCTIONS {
        let shared = Rc::clone(meter);
        registration(name).register_into_engine(
            engine,
            move |context: NativeCallContext<'_>, fields: &mut Map, function: FnPtr| {
                run(&Callback { context: &context, function, meter: &shared }, fields)
            },
        );
    }
    let shared = Rc::clone(meter);
    engine.register_fn(
        "zip",
        move |context: NativeCallContext<'_>, left: &mut Array, right: Array, function: FnPtr| {
            zip(&Callback { context: &context, function, meter: &shared }, left, right)
        },
    );
}

fn registration(name: &str) -> FuncRegistration {
    FuncRegistration::new(name).with_purity(!MUTATING.contains(&name))
}

/// Registers a function of an array and a callback of type `F`, with and without its extra argument.
fn register_forms<F: Clone + 'static>(
    engine: &mut Engine,
    name: &str,
    extra: Extra,
    run: impl for<'a> Fn(&'a NativeCallContext<'a>, &mut Array, F, Dynamic) -> Outcome<Dynamic>
    + Clone
    + 'static,
) {
    let short = run.clone();
    registration(name).register_into_engine(
        engine,
        move |context: NativeCallContext<'_>, items: &mut Array, function: F| {
            short(&context, items, function, Dynamic::UNIT)
        },
    );
    match extra {
        Extra::None => {}
        Extra::Start => {
            registration(name).register_into_engine(
                engine,
                move |context: NativeCallContext<'_>,
                      items: &mut Array,
                      function: F,
                      start: i64| { run(&context, items, function, start.into()) },
            );
        }
        Extra::Initial => {
            registration(name).register_into_engine(
                engine,
                move |context: NativeCallContext<'_>,
                      items: &mut Array,
                      function: F,
                      it: Dynamic| { run(&context, items, function, it) },
            );
        }
    }
}

/// Returns the items with their indices, from `start` on. A negative start counts from the end.
fn items_from<'a>(
    items: &'a mut Array,
    start: &Dynamic,
) -> impl Iterator<Item = (usize, &'a mut Dynamic)> + use<'a> {
    let start = start.as_int().unwrap_or(0);
    let distance = usize::try_from(start.unsigned_abs()).unwrap_or(usize::MAX);
    let skipped = if start < 0 { items.len().saturating_sub(distance) } else { distance };
    items.iter_mut().enumerate().skip(skipped)
}

/// Returns the index of the first item from `start` on for which the callback's answer is `wanted`.
fn position(
    callback: &Callback<'_>,
    items: &mut Array,
    start: &Dynamic,
    wanted: bool,
) -> Outcome<Option<usize>> {
    for (index, item) in items_from(items, start) {
        if callback.accepts(item, index)? == wanted {
            return Ok(Some(index));
        }
    }
    Ok(None)
}

fn for_each(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    for (index, item) in items.iter_mut().enumerate() {
        _ = callback.call_with_index(Some(item), Vec::new(), index)?;
    }
    Ok(Dynamic::UNIT)
}

fn map(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    let convert = |(index, item)| callback.call_on_item(item, None, Some(index));
    items.iter_mut().enumerate().map(convert).collect::<Outcome<_>>().map(Dynamic::from_array)
}

fn zip(callback: &Callback<'_>, left: &Array, right: Array) -> Outcome<Array> {
    let pairs = left.iter().cloned().zip(right).enumerate();
    pairs.map(|(index, (a, b))| callback.call_with_index(None, vec![a, b], index)).collect()
}

fn filter(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    let mut accepted = Array::new();
    for (index, item) in items.iter_mut().enumerate() {
        if callback.accepts(item, index)? {
            accepted.push(item.clone());
        }
    }
    Ok(accepted.into())
}

fn index_of(callback: &Callback<'_>, items: &mut Array, start: Dynamic) -> Outcome<Dynamic> {
    Ok(position(callback, items, &start, true)?.map_or(Dynamic::NEGATIVE_ONE, number))
}

/// Uses the named function as the test. If there is no such function, searches for the name itself.
fn index_of_name(callback: &Callback<'_>, items: &mut Array, start: Dynamic) -> Outcome<Dynamic> {
    index_of(callback, items, start.clone()).or_else(|error| match &*error {
        EvalAltResult::ErrorInFunctionCall(_, _, inner, _) if callback.is_not_found(inner) => {
            index_of_text(callback.context, items, callback.function.fn_name(), &start)
        }
        _ => Err(error),
    })
}

fn index_of_text(
    context: &NativeCallContext<'_>,
    items: &mut Array,
    text: &str,
    start: &Dynamic,
) -> Outcome<Dynamic> {
    for (index, item) in items_from(items, start) {
        let is_equal = context.call_native_fn_raw("==", true, &mut [item, &mut text.into()])?;
        if is_equal.as_bool() == Ok(true) {
            return Ok(number(index));
        }
    }
    Ok(Dynamic::NEGATIVE_ONE)
}

fn find(callback: &Callback<'_>, items: &mut Array, start: Dynamic) -> Outcome<Dynamic> {
    Ok(position(callback, items, &start, true)?.map_or(Dynamic::UNIT, |index| items[index].clone()))
}

fn find_map(callback: &Callback<'_>, items: &mut Array, start: Dynamic) -> Outcome<Dynamic> {
    let mut results = items_from(items, &start)
        .map(|(index, item)| callback.call_on_item(item, None, Some(index)));
    results.find(|result| !result.as_ref().is_ok_and(Dynamic::is_unit)).unwrap_or(Ok(Dynamic::UNIT))
}

fn some(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    Ok(position(callback, items, &Dynamic::ZERO, true)?.is_some().into())
}

fn all(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    Ok(position(callback, items, &Dynamic::ZERO, false)?.is_none().into())
}

fn reduce(callback: &Callback<'_>, items: &mut Array, initial: Dynamic) -> Outcome<Dynamic> {
    let add = |sum, (index, item)| callback.call_on_item(item, Some(sum), Some(index));
    items.iter_mut().enumerate().try_fold(initial, add)
}

fn reduce_rev(callback: &Callback<'_>, items: &mut Array, initial: Dynamic) -> Outcome<Dynamic> {
    let add = |sum, (index, item)| callback.call_on_item(item, Some(sum), Some(index));
    items.iter_mut().enumerate().try_rfold(initial, add)
}

fn drain(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    remove_items(callback, items, true)
}

fn retain(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    remove_items(callback, items, false)
}

/// Removes and returns the items for which the callback's answer is `unwanted`.
fn remove_items(callback: &Callback<'_>, items: &mut Array, unwanted: bool) -> Outcome<Dynamic> {
    let mut removed = Array::new();
    for index in 0..items.len() {
        let place = index - removed.len();
        if callback.accepts(&mut items[place], index)? == unwanted {
            removed.push(items.remove(place));
        }
    }
    Ok(removed.into())
}

fn dedup(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    let mut kept = Array::new();
    for item in items.iter() {
        let answer = kept.last().map(|last| callback.call([last.clone(), item.clone()]));
        if answer.transpose()?.is_none_or(|is_equal| is_equal.as_bool() != Ok(true)) {
            kept.push(item.clone());
        }
    }
    *items = kept;
    Ok(Dynamic::UNIT)
}

fn sort(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    *items = sorted(callback, items)?;
    Ok(Dynamic::UNIT)
}

fn order(callback: &Callback<'_>, items: &mut Array, _: Dynamic) -> Outcome<Dynamic> {
    sorted(callback, items).map(Dynamic::from_array)
}

/// A stable merge sort. A comparator that contradicts itself gives some order of the same items,
/// where the standard library's sort may panic.
fn sorted(callback: &Callback<'_>, items: &[Dynamic]) -> Outcome<Array> {
    let mut result = Array::with_capacity(items.len());
    if items.len() <= INSERTION_SORT_MAX {
        for item in items {
            let mut place = result.len();
            while place > 0 && precedes(callback, item, &result[place - 1])? {
                place -= 1;
            }
            result.insert(place, item.clone());
        }
        return Ok(result);
    }
    let (left, right) = items.split_at(items.len() / 2);
    let mut left = sorted(callback, left)?.into_iter().peekable();
    let mut right = sorted(callback, right)?.into_iter().peekable();
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        result.extend(if precedes(callback, b, a)? { right.next() } else { left.next() });
    }
    result.extend(left.chain(right));
    Ok(result)
}

/// Returns true if the comparator puts `a` before `b`. The answer `()` means that they are equal.
fn precedes(callback: &Callback<'_>, a: &Dynamic, b: &Dynamic) -> Outcome<bool> {
    let answer = callback.call([a.clone(), b.clone()])?;
    let precedes = answer.as_int().map(|order| order < 0).or_else(|_| answer.as_bool());
    precedes.or_else(|_| answer.as_unit().map(|()| false)).map_err(|kind| {
        let kind = callback.context.engine().map_type_name(kind);
        tr!("A comparator must return an integer or a boolean, but its type is {kind}.").into()
    })
}

fn map_fields(callback: &Callback<'_>, fields: &mut Map) -> Outcome<Map> {
    let mut converted = Map::new();
    for (name, value) in fields {
        converted.insert(name.clone(), callback.call_on_item(value, Some(name.into()), None)?);
    }
    Ok(converted)
}

fn accepts_field(callback: &Callback<'_>, name: &str, value: &mut Dynamic) -> Outcome<bool> {
    Ok(callback.call_on_item(value, Some(name.into()), None)?.as_bool() == Ok(true))
}

fn filter_fields(callback: &Callback<'_>, fields: &mut Map) -> Outcome<Map> {
    let mut accepted = Map::new();
    for (name, value) in fields {
        if accepts_field(callback, name, value)? {
            accepted.insert(name.clone(), value.clone());
        }
    }
    Ok(accepted)
}

/// Removes and returns the fields for which the callback's answer is `unwanted`.
fn remove_fields(callback: &Callback<'_>, fields: &mut Map, unwanted: bool) -> Outcome<Map> {
    let mut removed = Map::new();
    for name in Vec::from_iter(fields.keys().cloned()) {
        let Some(value) = fields.get_mut(&name) else { continue };
        if accepts_field(callback, &name, value)? == unwanted {
            removed.extend(fields.remove_entry(&name));
        }
    }
    Ok(removed)
}
