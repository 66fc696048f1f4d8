//! A *callback* is a function that a script passes to a function such as `map` or `sort`.

use super::Outcome;
use super::meter::Meter;
use rhai::{Dynamic, EvalAltResult, FnPtr, NativeCallContext, Position};

/// A callback, with the call that has received it.
pub struct Callback<'a> {
    pub context: &'a NativeCallContext<'a>,
    pub function: FnPtr,
    pub meter: &'a Meter,
}

impl Callback<'_> {
    /// Calls the function with exactly these arguments.
    pub fn call(&self, mut arguments: [Dynamic; 2]) -> Outcome<Dynamic> {
        self.attempt(None, &mut arguments).map_err(|error| self.wrap(error))
    }

    /// Calls the function for an item of an array or a map, in the first form that it accepts.
    ///
    /// The item is either `this`, or the argument after `first`. Only in the second form may the
    /// item's `index` follow.
    pub fn call_on_item(
        &self,
        item: &mut Dynamic,
        first: Option<Dynamic>,
        index: Option<usize>,
    ) -> Outcome<Dynamic> {
        let mut arguments = Vec::from_iter(first);
        let mut result = self.attempt(Some(item), &mut arguments.clone());
        if self.has_no_such_form(&result) {
            arguments.push(item.clone());
            result = self.attempt(None, &mut arguments.clone());
        }
        if self.has_no_such_form(&result) {
            arguments.extend(index.map(number));
            result = self.attempt(None, &mut arguments);
        }
        result.map_err(|error| self.wrap(error))
    }

    /// Like `call_on_item`, but returns true only if the function does.
    pub fn accepts(&self, item: &mut Dynamic, index: usize) -> Outcome<bool> {
        Ok(self.call_on_item(item, None, Some(index))?.as_bool() == Ok(true))
    }

    /// Calls the function with `arguments`, followed by `index` if it takes one more argument.
    pub fn call_with_index(
        &self,
        mut this: Option<&mut Dynamic>,
        mut arguments: Vec<Dynamic>,
        index: usize,
    ) -> Outcome<Dynamic> {
        let mut result = self.attempt(this.as_deref_mut(), &mut arguments.clone());
        if self.has_no_such_form(&result) {
            arguments.push(number(index));
            result = self.attempt(this, &mut arguments);
        }
        result.map_err(|error| self.wrap(error))
    }

    /// Returns true if an error means that no function with this name takes the arguments.
    pub fn is_not_found(&self, error: &EvalAltResult) -> bool {
        matches!(error, EvalAltResult::ErrorFunctionNotFound(signature, _)
            if signature.starts_with(self.function.fn_name()))
    }

    fn has_no_such_form(&self, result: &Outcome<Dynamic>) -> bool {
        result.as_ref().is_err_and(|error| self.is_not_found(error))
    }

    fn attempt(&self, this: Option<&mut Dynamic>, arguments: &mut [Dynamic]) -> Outcome<Dynamic> {
        self.meter.charge(|| self.function.call_raw(self.context, this, arguments))
    }

    /// Adds the calling function to an error, unless the error is an exceeded limit. A script can
    /// catch any wrapped error, and could then continue with a value that is too large.
    fn wrap(&self, error: Box<EvalAltResult>) -> Box<EvalAltResult> {
        if error.is_system_exception() && !matches!(*error, EvalAltResult::ErrorParsing(..)) {
            return error;
        }
        let caller = self.context.fn_name().to_owned();
        EvalAltResult::ErrorInFunctionCall(caller, String::new(), error, Position::NONE).into()
    }
}

/// Converts an index to a script's integer.
pub fn number(index: usize) -> Dynamic {
    Dynamic::from_int(index as i64)
}
