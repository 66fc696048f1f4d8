//! Compiles a script, and calls its handlers within the limits.
//!
//! A *script* is a reader's protocol in the language Rhai. A *handler* is a function that the
//! script defines for one kind of event. It sees its node's state as `this`.
//!
//! Some functions of Rhai's library evade its limits, so `collections` and `sizes` replace them.
//! The test `library.rs` names the version of Rhai whose functions were checked. Rhai limits only
//! single values, so `memory` limits their total.
//!
//! `paste` repairs copied code. `handlers` and `warnings` check the script's `outline`, which is
//! built from its `tokens`. `messages` words the interpreter's errors, with advice from `habits`
//! and `names`.

mod callback;
mod calls;
mod collections;
mod errors;
mod habits;
mod handlers;
mod memory;
mod messages;
mod meter;
mod names;
mod outline;
mod paste;
mod sizes;
mod tokens;
mod warnings;

pub use calls::{Effect, Effects};
pub(crate) use errors::ErrorKind;
pub use errors::ScriptError;
pub use meter::Meter;

use crate::limits;
use crate::value::Value;
use calls::Context;
use challenge_format::SystemModel;
use i18n::tr;
use memory::Memory;
use outline::Outline;
use rhai::packages::{
    BasicArrayPackage, BasicMapPackage, BasicMathPackage, CorePackage, LogicPackage,
    MoreStringPackage, Package,
};
use rhai::{AST, CallFnOptions, Dynamic, Engine, EvalAltResult, Scope};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// The result of a function that a script calls.
type Outcome<T> = Result<T, Box<EvalAltResult>>;

/// Returns the likely mistakes in a script that do not keep it from running, in the order of their
/// lines. A script that does not compile has none.
#[must_use]
pub fn warnings(source: &str, model: SystemModel) -> Vec<ScriptError> {
    let find = |(source, _): (String, AST)| warnings::find(&Outline::of(&source), model);
    parse(&engine_without_functions(), source).map_or_default(find)
}

/// Parses a script. Returns the text that was parsed, with its tree.
fn parse(engine: &Engine, source: &str) -> Result<(String, AST), ScriptError> {
    if source.len() > limits::SOURCE_BYTES {
        let limit = limits::SOURCE_BYTES;
        return Err(ScriptError::new(1, tr!("The script exceeds the limit of {limit} bytes.")));
    }
    let (source, ast) = paste::parse(engine, source);
    let ast = ast.map_err(|error| messages::from_parse_error(&error, &source))?;
    Ok((source, ast))
}

/// A compiled script.
pub struct Script {
    source: String,
    engine: Engine,
    /// The interpreter for the few handlers whose memory `engine` cannot measure.
    stepping_engine: OnceCell<Engine>,
    model: SystemModel,
    ast: AST,
    /// The running handler's node and effects, shared with the functions that a script calls.
    context: Rc<RefCell<Context>>,
    meter: Rc<Meter>,
    memory: Rc<Memory>,
}

impl Script {
    /// Compiles a script.
    pub fn compile(source: &str, model: SystemModel, meter: Meter) -> Result<Self, ScriptError> {
        let (context, meter) = (Rc::default(), Rc::new(meter));
        let mut engine = engine(&context, &meter, model);
        let memory = Rc::new(Memory::new(&meter));
        memory.watch_variables(&mut engine);
        let (source, ast) = parse(&engine, source)?;
        memory::check_source(&Outline::of(&source))?;
        Ok(Self {
            source,
            engine,
            stepping_engine: OnceCell::new(),
            model,
            ast,
            context,
            meter,
            memory,
        })
    }

    /// Checks the names and the parameters of the handlers.
    pub fn check_handlers(&self, model: SystemModel) -> Result<(), ScriptError> {
        handlers::check(&Outline::of(&self.source), model)
    }

    /// Returns the line that defines a function, or 1 if there is none.
    pub fn line_of(&self, function: &str) -> u32 {
        let defines = |line: &str| {
            let code = line.split("//").next().unwrap_or_default();
            let mut names = code.split("fn ").skip(1).filter_map(|rest| rest.split('(').next());
            names.any(|name| name.trim() == function)
        };
        self.source.lines().position(defines).map_or(1, |index| index as u32 + 1)
    }

    /// Returns the number of operations that all calls have performed.
    pub fn operations(&self) -> u64 {
        self.meter.total()
    }

    /// Returns true if the deadline has stopped a handler. From then on, every call fails, and its
    /// error is not the script's fault.
    pub fn is_interrupted(&self) -> bool {
        self.meter.is_interrupted()
    }

    /// Calls a handler of a node. Returns the node's next state, and each effect with its line. A
    /// handler that the script does not define changes nothing.
    pub fn call(
        &self,
        (node, state): (u8, &Value),
        handler: &str,
        arguments: impl Fn() -> Vec<Dynamic>,
    ) -> Result<(Value, Effects<Value>), ScriptError> {
        self.context.replace(Context { node, ..Context::default() });
        if !self.ast.iter_functions().any(|function| function.name == handler) {
            return Ok((state.clone(), Vec::new()));
        }
        let run = |engine: &Engine, arguments: Vec<Dynamic>| {
            self.meter.start_handler();
            self.memory.start_handler();
            let mut this = state.to_dynamic();
            let options = CallFnOptions::new().eval_ast(false).bind_this_ptr(&mut this);
            let scope = &mut Scope::new();
            let result = engine.call_fn_with_options(options, scope, &self.ast, handler, arguments);
            result.map(|result: Dynamic| (result, this))
        };
        let work_before = self.meter.total();
        let mut outcome = run(&self.engine, arguments());
        if outcome.is_err() && self.memory.is_out_of_sight() {
            self.meter.rewind_to(work_before);
            self.context.replace(Context { node, ..Context::default() });
            outcome = run(self.stepping_engine(), arguments());
        }
        let (result, this) = outcome.map_err(|error| {
            messages::from_call_error(&error, self.line_of(handler), &self.source)
                .of(ErrorKind::of(&error, state.size()))
        })?;
        // `start` may return the initial state instead of assigning it to `this`.
        let next = if handler == "start" && !result.is_unit() { result } else { this };
        let next = Value::of(&next, tr!(const "The node's state")).map_err(|message| {
            let is_large = state.size() > limits::ITEMS / 2;
            let kind = if is_large { ErrorKind::Growth } else { ErrorKind::Mistake };
            ScriptError::new(self.line_of(handler), message).of(kind)
        })?;
        Ok((next, std::mem::take(&mut self.context.borrow_mut().effects)))
    }

    fn stepping_engine(&self) -> &Engine {
        self.stepping_engine.get_or_init(|| {
            let mut engine = engine(&self.context, &self.meter, self.model);
            self.memory.watch_steps(&mut engine);
            engine
        })
    }

    /// Returns the output of the latest call, even if that call has failed.
    pub fn take_prints(&self) -> Vec<String> {
        std::mem::take(&mut self.context.borrow_mut().prints)
    }
}

fn engine(context: &Rc<RefCell<Context>>, meter: &Rc<Meter>, model: SystemModel) -> Engine {
    let mut engine = engine_without_functions();
    CorePackage::new().register_into_engine(&mut engine);
    LogicPackage::new().register_into_engine(&mut engine);
    BasicMathPackage::new().register_into_engine(&mut engine);
    BasicArrayPackage::new().register_into_engine(&mut engine);
    BasicMapPackage::new().register_into_engine(&mut engine);
    MoreStringPackage::new().register_into_engine(&mut engine);
    calls::register(&mut engine, context, model);
    collections::register(&mut engine, meter);
    sizes::register(&mut engine);

    // Rhai evaluates JSON as an expression, with a new count of operations and of nested calls.
    // Without functions, that expression can neither loop nor recurse.
    let (mut json_engine, shared) = (engine_without_functions(), Rc::clone(meter));
    json_engine.on_progress(move |_| {
        shared.record_work();
        None
    });
    engine.register_fn("parse_json", move |json: &str| {
        // A position in the JSON text is not a line of the script.
        json_engine.parse_json(json, true).map_err(|mut error| {
            error.clear_position();
            error
        })
    });
    engine
}

fn engine_without_functions() -> Engine {
    let mut engine = Engine::new_raw();
    engine
        .set_strict_variables(true)
        .set_max_operations(limits::OPERATIONS)
        .set_max_call_levels(limits::CALL_DEPTH)
        .set_max_expr_depths(limits::EXPRESSION_DEPTH, limits::EXPRESSION_DEPTH)
        .set_max_array_size(limits::ITEMS)
        .set_max_map_size(limits::ITEMS)
        .set_max_string_size(limits::ITEMS);
    // The size limits do not count the arguments that `curry` stores in a function pointer.
    engine.disable_symbol("eval").disable_symbol("curry");
    engine
}
