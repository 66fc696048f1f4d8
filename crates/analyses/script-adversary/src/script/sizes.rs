//! Enforces the limits on the size of values where Rhai does not.
//!
//! Rhai checks a function's result only after it has allocated that result. It never checks the
//! container in an assignment such as `table[key] = list`, and it does not count a map's keys.

use super::Outcome;
use crate::limits;
use i18n::tr;
use rhai::{
    Array, Dynamic, Engine, EvalAltResult, FuncRegistration, ImmutableString, Map,
    NativeCallContext, Position,
};

/// The subject of a size error about texts. Rhai's own errors use the same words.
pub const TEXT: &str = "Length of string";
/// The subject of a size error about nesting.
pub const NESTING: &str = "Nesting";
/// The subject of a size error about the keys of maps.
pub const KEYS: &str = "Keys";
/// The subject of a size error about all variables together.
pub const MEMORY: &str = "Memory";
const ITEMS: &str = "Items";

/// Replaces `pad`, `replace` and `to_debug`.
pub fn register(engine: &mut Engine) {
    let mutating = |name| FuncRegistration::new(name).with_purity(false);
    mutating("pad").register_into_engine(engine, pad_array);
    mutating("pad").register_into_engine(engine, pad_text);
    mutating("replace").register_into_engine(engine, replace);
    mutating("replace")
        .register_into_engine(engine, |text: &mut ImmutableString, old: char, new: &str| {
            replace(text, &old.to_string(), new)
        });
    // Every conversion to text calls `to_debug` for nested values. Rhai's own function ignores
    // their errors and formats them again, which takes many seconds for a deeply nested value.
    engine.register_fn("to_debug", |context: NativeCallContext<'_>, items: &mut Array| {
        let items = items.iter_mut().map(|item| describe(&context, item));
        items.collect::<Outcome<Vec<_>>>().map(|items| format!("[{}]", items.join(", ")))
    });
    engine.register_fn("to_debug", |context: NativeCallContext<'_>, fields: &mut Map| {
        let field = |(name, value)| Ok(format!("{name:?}: {}", describe(&context, value)?));
        let fields = fields.iter_mut().map(field).collect::<Outcome<Vec<_>>>();
        fields.map(|fields| format!("#{{{}}}", fields.join(", ")))
    });
}

/// Fails with an error that `try` cannot catch if a size exceeds its limit.
pub fn ensure_at_most(size: usize, limit: usize, subject: &str) -> Outcome<()> {
    if size > limit {
        return Err(EvalAltResult::ErrorDataTooLarge(subject.to_owned(), Position::NONE).into());
    }
    Ok(())
}

/// The size of a value. As in Rhai, the items of arrays and the fields of maps count separately.
#[derive(Default)]
pub struct Size {
    items: usize,
    fields: usize,
    key_bytes: usize,
    text_bytes: usize,
}

impl Size {
    /// Measures a value. Fails if it exceeds a limit.
    pub fn of(value: &Dynamic) -> Outcome<Self> {
        let mut size = Self::default();
        size.add(value, 0).map(|()| size)
    }

    /// Returns the number of items, counted as in a state.
    pub fn total(&self) -> usize {
        1 + self.items + self.fields + (self.key_bytes + self.text_bytes) / limits::BYTES_PER_ITEM
    }

    /// Adds a value at a depth of nesting. Fails as soon as a limit is exceeded.
    fn add(&mut self, value: &Dynamic, depth: usize) -> Outcome<()> {
        ensure_at_most(depth, limits::VARIABLE_DEPTH, NESTING)?;
        if let Ok(items) = value.as_array_ref() {
            self.items += items.len();
            ensure_at_most(self.items, limits::ITEMS, ITEMS)?;
            items.iter().try_for_each(|item| self.add(item, depth + 1))
        } else if let Ok(fields) = value.as_map_ref() {
            self.fields += fields.len();
            ensure_at_most(self.fields, limits::ITEMS, ITEMS)?;
            fields.iter().try_for_each(|(key, field)| {
                self.key_bytes += key.len();
                ensure_at_most(self.key_bytes, limits::KEY_BYTES, KEYS)?;
                self.add(field, depth + 1)
            })
        } else {
            let bytes = value.as_immutable_string_ref().map_or(0, |text| text.len());
            self.text_bytes += bytes;
            ensure_at_most(bytes, limits::ITEMS, TEXT)
        }
    }
}

fn describe(context: &NativeCallContext<'_>, value: &mut Dynamic) -> Outcome<String> {
    Size::default().add(value, 1)?;
    Ok(context.call_native_fn_raw("to_debug", true, &mut [value])?.to_string())
}

/// Converts a script's length. A negative length is 0.
fn length_of(length: i64) -> usize {
    usize::try_from(length.max(0)).unwrap_or(usize::MAX)
}

/// Rhai's own function overflows when it computes the size of a very long result.
#[expect(clippy::needless_pass_by_value, reason = "Rhai passes the context by value")]
fn pad_array(
    context: NativeCallContext<'_>,
    items: &mut Array,
    length: i64,
    item: Dynamic,
) -> Outcome<()> {
    let length = length_of(length);
    if length > items.len() {
        ensure_at_most(length, limits::ITEMS, ITEMS)?;
        context.engine().ensure_data_size_within_limits(&item)?;
        let mut size = Size { items: length, ..Size::default() };
        (items.len()..length).try_for_each(|_| size.add(&item, 0))?;
        items.resize(length, item);
    }
    Ok(())
}

/// Rhai's own function never returns if `padding` is empty.
fn pad_text(text: &mut ImmutableString, length: i64, padding: &str) -> Outcome<()> {
    let length = length_of(length);
    ensure_at_most(length, limits::ITEMS, TEXT)?;
    let missing = length.saturating_sub(text.chars().count());
    if missing > 0 && padding.is_empty() {
        return Err(tr!("A text cannot be padded with an empty text.").into());
    }
    *text += padding.chars().cycle().take(missing).collect::<String>();
    ensure_at_most(text.len(), limits::ITEMS, TEXT)
}

/// Rhai's own function allocates the product of two lengths before any check.
fn replace(text: &mut ImmutableString, old: &str, new: &str) -> Outcome<()> {
    if !text.is_empty() {
        ensure_at_most(text.matches(old).count().saturating_mul(new.len()), limits::ITEMS, TEXT)?;
        *text = text.replace(old, new).into();
    }
    Ok(())
}
