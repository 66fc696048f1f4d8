//! Evaluates gettext's plural formulas: C expressions of the unsigned count `n`.
//!
//! web/js/language/plural-formula.js has the same job. tests/plural-formulas.json has cases for both.

/// The maximum length of a formula, in bytes.
const LENGTH_MAX: usize = 2_000;

/// The maximum nesting of parentheses, negations and conditions. A formula may come from a link.
const DEPTH_MAX: usize = 32;

/// The binary operators, from the lowest precedence to the highest.
const LEVELS: [&[&str]; 6] =
    [&["||"], &["&&"], &["==", "!="], &["<=", ">=", "<", ">"], &["+", "-"], &["*", "/", "%"]];

/// A number, or `None` after a division by zero. That is harmless in a branch that is not taken.
type Value = Option<u64>;

/// Returns the index of a count's plural form, unless the formula is malformed or divides by zero.
#[must_use]
pub fn plural_form(formula: &str, count: u64) -> Option<u64> {
    let mut parser = Parser { rest: (formula.len() <= LENGTH_MAX).then_some(formula)?, count };
    parser.condition(0)?.filter(|_| parser.rest.trim_ascii_start().is_empty())
}

/// Computes a value while it parses. Its methods return `None` for a syntax error.
struct Parser<'a> {
    rest: &'a str,
    count: u64,
}

impl Parser<'_> {
    fn take(&mut self, token: &str) -> bool {
        self.rest = self.rest.trim_ascii_start();
        self.rest.strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn condition(&mut self, depth: usize) -> Option<Value> {
        let test = self.binary(0, depth)?;
        if !self.take("?") {
            return Some(test);
        }
        let if_true = self.condition(depth + 1).filter(|_| self.take(":"))?;
        let if_false = self.condition(depth + 1)?;
        Some(test.and_then(|test| if test == 0 { if_false } else { if_true }))
    }

    fn binary(&mut self, level: usize, depth: usize) -> Option<Value> {
        let Some(operators) = LEVELS.get(level) else { return self.operand(depth) };
        let mut left = self.binary(level + 1, depth)?;
        while let Some(operator) = operators.iter().find(|operator| self.take(operator)) {
            left = apply(operator, left, self.binary(level + 1, depth)?);
        }
        Some(left)
    }

    fn operand(&mut self, depth: usize) -> Option<Value> {
        if depth > DEPTH_MAX {
            None
        } else if self.take("!") {
            Some(self.operand(depth + 1)?.map(|value| u64::from(value == 0)))
        } else if self.take("(") {
            self.condition(depth + 1).filter(|_| self.take(")"))
        } else if self.take("n") {
            Some(Some(self.count))
        } else {
            let length = self.rest.bytes().take_while(u8::is_ascii_digit).count();
            let (digits, rest) = self.rest.split_at_checked(length)?;
            self.rest = rest;
            digits.parse().ok().map(Some)
        }
    }
}

fn apply(operator: &str, left: Value, right: Value) -> Value {
    let left = left?;
    Some(match operator {
        "||" => u64::from(left != 0 || right? != 0),
        "&&" => u64::from(left != 0 && right? != 0),
        "==" => u64::from(left == right?),
        "!=" => u64::from(left != right?),
        "<=" => u64::from(left <= right?),
        ">=" => u64::from(left >= right?),
        "<" => u64::from(left < right?),
        ">" => u64::from(left > right?),
        "+" => left.wrapping_add(right?),
        "-" => left.wrapping_sub(right?),
        "*" => left.wrapping_mul(right?),
        "/" => left.checked_div(right?)?,
        _ => left.checked_rem(right?)?,
    })
}
