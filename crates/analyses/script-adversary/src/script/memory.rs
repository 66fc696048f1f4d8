//! Limits the memory of one call of a handler.
//!
//! A handler holds values in two places. Its variables are measured while it runs, in each *frame*,
//! which is one running function. Its *operands* are the values inside unfinished expressions, such
//! as the first arguments of a call. Rhai does not reveal them, so their number is limited in the
//! script's text. Both limits count items and not bytes, so they are the same on every machine.
//!
//! Rhai reports each use of a variable, but no use of `this`. A handler that works for long without
//! a variable is therefore stopped, and repeated by a slower interpreter that reports every step.

use super::Outcome;
use super::errors::ScriptError;
use super::meter::Meter;
use super::outline::Outline;
use super::sizes::{self, Size};
use super::tokens::Kind;
use crate::limits;
use i18n::tr;
use rhai::debugger::DebuggerCommand;
use rhai::{Dynamic, Engine, EvalContext};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The operations of a handler before its variables are measured. Few operations cannot build many
/// values, and most handlers never pay for a measurement.
const UNMEASURED_OPERATIONS: u64 = 200;

/// The smallest number of operations between two measurements of one frame.
const INTERVAL: u64 = 8;

/// The latest measurement of a frame.
#[derive(Clone, Copy, Default)]
struct Frame {
    /// The items in its variables and in `this`.
    items: usize,
    /// The handler's operations at that time.
    measured_at: u64,
}

/// The variables of the running handler.
pub struct Memory {
    meter: Rc<Meter>,
    /// The frames, by the depth of their calls.
    frames: RefCell<Vec<Frame>>,
    /// The handler's operations at the interpreter's latest report.
    reported_at: Cell<u64>,
}

impl Memory {
    pub fn new(meter: &Rc<Meter>) -> Self {
        Self { meter: Rc::clone(meter), frames: RefCell::default(), reported_at: Cell::new(0) }
    }

    /// Makes an interpreter measure a frame when that frame defines or uses a variable. The interpreter
    /// stops a handler that is [out of sight](Self::is_out_of_sight).
    #[expect(deprecated, reason = "Rhai marks these functions as unstable, not as obsolete")]
    pub fn watch_variables(self: &Rc<Self>, engine: &mut Engine) {
        let shared = Rc::clone(self);
        engine.on_var(move |_, _, context| shared.measure(&context).map(|()| None));
        let shared = Rc::clone(self);
        engine.on_def_var(move |_, _, context| shared.measure(&context).map(|()| true));
        let shared = Rc::clone(self);
        engine.on_progress(move |count| {
            (!shared.meter.record(count) || shared.is_out_of_sight()).then_some(Dynamic::UNIT)
        });
    }

    /// Makes an interpreter measure a frame at its steps, which slows every handler.
    #[expect(deprecated, reason = "Rhai marks this function as unstable, not as obsolete")]
    pub fn watch_steps(self: &Rc<Self>, engine: &mut Engine) {
        let shared = Rc::clone(self);
        engine.register_debugger(
            |_, debugger| debugger,
            move |context, _, _, _, _| shared.measure(&context).map(|()| DebuggerCommand::StepInto),
        );
        let meter = Rc::clone(&self.meter);
        engine.on_progress(move |count| (!meter.record(count)).then_some(Dynamic::UNIT));
    }

    pub fn start_handler(&self) {
        self.frames.borrow_mut().clear();
        self.reported_at.set(0);
    }

    /// Returns true if the running handler has worked for too long without a measurement.
    pub fn is_out_of_sight(&self) -> bool {
        self.meter.in_handler() > self.reported_at.get() + UNMEASURED_OPERATIONS
    }

    /// Measures the running frame if that is due. Fails if a value or the total is too large.
    fn measure(&self, context: &EvalContext<'_, '_, '_, '_, '_, '_>) -> Outcome<()> {
        let now = self.meter.in_handler();
        self.reported_at.set(now);
        if now <= UNMEASURED_OPERATIONS {
            return Ok(());
        }
        let (mut frames, depth) = (self.frames.borrow_mut(), context.call_level());
        // Every deeper call has returned.
        frames.resize(depth + 1, Frame::default());
        if now < frames[depth].measured_at + INTERVAL {
            return Ok(());
        }
        let variables = context.scope().iter_raw().map(|(_, _, value)| value);
        let sizes = variables.chain(context.this_ptr()).map(|value| Ok(Size::of(value)?.total()));
        frames[depth] = Frame { items: sizes.sum::<Outcome<_>>()?, measured_at: now };
        let total = frames.iter().map(|frame| frame.items).sum();
        sizes::ensure_at_most(total, limits::MEMORY_ITEMS, sizes::MEMORY)
    }
}

/// A bracket that is not yet closed.
struct Bracket {
    /// True for a parenthesis. Rhai limits the contents of an array or a map as one value.
    keeps_arguments: bool,
    /// The operands directly inside it, including the one that is being evaluated.
    operands: usize,
    /// The arguments and indices of a chain inside it, such as `a.f(x)[y]`. Rhai evaluates all of
    /// them first.
    chained: usize,
}

/// Checks the number of operands, and the length of names, which can become the keys of maps.
pub fn check_source(outline: &Outline<'_>) -> Result<(), ScriptError> {
    let mut open: Vec<Bracket> = Vec::new();
    for (index, token) in outline.tokens.iter().enumerate() {
        let error = |message: String| Err(ScriptError::new(token.line, message));
        match (token.kind, token.text) {
            (Kind::Word, name) if name.len() > limits::ITEMS => {
                let limit = limits::ITEMS;
                return error(tr!("A name exceeds the limit of {limit} bytes."));
            }
            (Kind::Symbol, text @ ("(" | "[" | "{" | "#{")) => {
                open.push(Bracket { keeps_arguments: text == "(", operands: 1, chained: 0 });
            }
            (Kind::Symbol, ")" | "]" | "}") => {
                let operands = open.pop().map_or(0, |closed| closed.operands);
                let continues = matches!(outline.text(index + 1), "." | "?." | "[" | "?");
                if let Some(outer) = open.last_mut() {
                    outer.chained = if continues { outer.chained + operands } else { 0 };
                }
            }
            (Kind::Symbol, text) if !matches!(text, "." | "?." | "?" | "!") => {
                if let Some(inner) = open.last_mut() {
                    inner.operands += usize::from(text == "," && inner.keeps_arguments);
                    inner.chained = 0;
                }
            }
            _ => {}
        }
        if open.iter().map(|it| it.operands + it.chained).sum::<usize>() > limits::OPERANDS {
            let limit = limits::OPERANDS;
            return error(tr!(
                "This line exceeds the limit of {limit} arguments and open brackets. Pass an array \
                 or a map, or move a part into a variable."
            ));
        }
    }
    Ok(())
}
