//! The functions through which a script acts: `send`, `reply`, `decide` and the others.

use super::errors::InvalidDuration;
use crate::limits;
use crate::value::Value;
use challenge_format::{SystemModel, Workload};
use i18n::{tr, translate};
use rhai::{Dynamic, Engine, EvalAltResult, NativeCallContext};
use std::cell::RefCell;
use std::rc::Rc;

/// An action that a handler has requested. `V` is a value or the id of an interned value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect<V> {
    Send { to: u8, message: V },
    SetTimer { name: V, ms: u32 },
    CancelTimer { name: V },
    Reply { request: i64, value: Option<V> },
    Decide(i64),
}

/// The effects of a handler, each with its line.
pub type Effects<V> = Vec<(Effect<V>, u32)>;

/// The node whose handler is running, and its effects so far.
#[derive(Default)]
pub struct Context {
    pub node: u8,
    pub effects: Effects<Value>,
    /// The output of `print` and `debug`.
    pub prints: Vec<String>,
}

type CallResult = Result<(), Box<EvalAltResult>>;

/// Adds the functions to an interpreter.
pub fn register(engine: &mut Engine, context: &Rc<RefCell<Context>>, model: SystemModel) {
    let shared = Rc::clone(context);
    engine.register_fn("me", move || i64::from(shared.borrow().node));
    engine.register_fn("nodes", move || i64::from(model.nodes));
    engine.register_fn("majority", move || i64::from(model.nodes / 2 + 1));
    // This replaces the interpreter's own function, which would block the search.
    engine.register_fn("sleep", |_: i64| -> CallResult {
        Err(tr!("A handler cannot wait. Use set_timer(name, ms) and on_timer(name).").into())
    });
    let shared = Rc::clone(context);
    engine.on_print(move |text| print(&shared, text));
    let shared = Rc::clone(context);
    engine.on_debug(move |text, _, _| print(&shared, text));

    let shared = Rc::clone(context);
    engine.register_fn("broadcast", move |call: NativeCallContext<'_>, message: Dynamic| {
        let node = shared.borrow().node;
        let mut others = (0..model.nodes).filter(|to| *to != node).map(i64::from);
        others.try_for_each(|to| record(&shared, &call, send(model, &to.into(), &message)?))
    });
    let unary: [(&str, Unary); 3] = [
        ("reply", |model, request| reply(model, request, &Dynamic::UNIT)),
        ("decide", |_, value| Ok(Effect::Decide(integer(value, tr!(const "A decision"))?))),
        ("cancel_timer", |_, name| Ok(Effect::CancelTimer { name: timer_name(name)? })),
    ];
    for (name, effect) in unary {
        let shared = Rc::clone(context);
        engine.register_fn(name, move |call: NativeCallContext<'_>, first: Dynamic| {
            record(&shared, &call, effect(model, &first)?)
        });
    }
    let binary: [(&str, Binary); 3] = [("send", send), ("reply", reply), ("set_timer", set_timer)];
    for (name, effect) in binary {
        let shared = Rc::clone(context);
        engine.register_fn(name, move |call: NativeCallContext<'_>, a: Dynamic, b: Dynamic| {
            record(&shared, &call, effect(model, &a, &b)?)
        });
    }
}

/// An effect, or the reason why its arguments are invalid.
type EffectResult = Result<Effect<Value>, Box<EvalAltResult>>;
type Unary = fn(SystemModel, &Dynamic) -> EffectResult;
type Binary = fn(SystemModel, &Dynamic, &Dynamic) -> EffectResult;

fn print(context: &RefCell<Context>, text: &str) {
    let prints = &mut context.borrow_mut().prints;
    match prints.len() {
        ..limits::PRINTS => prints.push(text.to_owned()),
        limits::PRINTS => prints.push("\u{2026}".to_owned()),
        _ => {}
    }
}

fn record(
    context: &RefCell<Context>,
    call: &NativeCallContext<'_>,
    effect: Effect<Value>,
) -> CallResult {
    let effects = &mut context.borrow_mut().effects;
    if effects.len() == limits::EFFECTS {
        let limit = limits::EFFECTS;
        return Err(tr!("One handler exceeds the limit of {limit} messages and timers.").into());
    }
    effects.push((effect, call.call_position().line().unwrap_or(1) as u32));
    Ok(())
}

/// Returns the integer that `value` is. `subject` is the key of the message that names the value.
fn integer(value: &Dynamic, subject: &'static str) -> Result<i64, String> {
    value.as_int().map_err(|kind| {
        let subject = translate(subject);
        match kind {
            "()" => tr!("{subject} must be an integer, but it is (). A missing field gives ()."),
            kind => tr!("{subject} must be an integer, but its type is {kind}."),
        }
    })
}

fn send(model: SystemModel, to: &Dynamic, message: &Dynamic) -> EffectResult {
    let (number, last) = (integer(to, tr!(const "The receiver"))?, model.nodes - 1);
    let to = u8::try_from(number).ok().filter(|to| *to <= last);
    Ok(Effect::Send {
        to: to.ok_or_else(|| tr!("There is no node {number}. The nodes are 0 to {last}."))?,
        message: Value::of(message, tr!(const "The message"))?,
    })
}

fn reply(model: SystemModel, request: &Dynamic, value: &Dynamic) -> EffectResult {
    let subject = tr!(const "The value of a reply");
    let value = match model.workload {
        _ if value.is_unit() => None,
        Workload::Set => Some(Value::of(value, subject)?),
        _ => Some(Value::Int(integer(value, subject)?)),
    };
    Ok(Effect::Reply { request: integer(request, tr!(const "The request"))?, value })
}

fn timer_name(name: &Dynamic) -> Result<Value, String> {
    Value::of(name, tr!(const "The timer's name"))
}

fn set_timer(_: SystemModel, name: &Dynamic, ms: &Dynamic) -> EffectResult {
    let ms = integer(ms, tr!(const "The duration of a timer"))?;
    if !(1..=limits::TIMER_MS).contains(&ms) {
        return Err(InvalidDuration(ms).into());
    }
    Ok(Effect::SetTimer { name: timer_name(name)?, ms: ms as u32 })
}
