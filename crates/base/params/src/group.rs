//! Compile-time helpers that let `params!` embed one struct of parameters in another as a group.
//!
//! A *line* of a declaration has the specs of one field: a single spec, or all specs of a group.
//! The loops use `while`, because iterators are not available at compile time.

use crate::spec::str_eq;
use crate::{Kind, Spec};

/// Copies the specs of a group, and gives the heading `group` to each spec that has no heading.
#[doc(hidden)]
#[must_use]
pub const fn with_heading<const N: usize>(specs: &[Spec], group: &'static str) -> [Spec; N] {
    let mut out = [EMPTY; N];
    let mut index = 0;
    while index < N {
        out[index] = specs[index];
        if out[index].group.is_empty() {
            out[index].group = group;
        }
        index += 1;
    }
    out
}

/// Returns the index of the spec with this id.
///
/// # Panics
/// Panics if there is no such spec. The compiler reports this at the line that embeds the group.
#[doc(hidden)]
#[must_use]
pub const fn index_of(specs: &[Spec], id: &str) -> usize {
    let mut index = 0;
    while index < specs.len() {
        if str_eq(specs[index].id, id) {
            return index;
        }
        index += 1;
    }
    panic!("the group has no parameter with this id")
}

/// Returns the number of specs that are not hidden, over all lines of a declaration.
#[doc(hidden)]
#[must_use]
pub const fn visible_count(lines: &[&[Spec]]) -> usize {
    let (mut count, mut line) = (0, 0);
    while line < lines.len() {
        let mut index = 0;
        while index < lines[line].len() {
            if !lines[line][index].hidden {
                count += 1;
            }
            index += 1;
        }
        line += 1;
    }
    count
}

/// Returns the specs that are not hidden, in declaration order.
#[doc(hidden)]
#[must_use]
pub const fn visible_specs<const N: usize>(lines: &[&[Spec]]) -> [Spec; N] {
    let mut out = [EMPTY; N];
    let (mut count, mut line) = (0, 0);
    while line < lines.len() {
        let mut index = 0;
        while index < lines[line].len() {
            if !lines[line][index].hidden {
                out[count] = lines[line][index];
                count += 1;
            }
            index += 1;
        }
        line += 1;
    }
    out
}

/// Returns the position of each visible spec among all specs, including the hidden specs.
#[doc(hidden)]
#[must_use]
pub const fn visible_positions<const N: usize>(lines: &[&[Spec]]) -> [usize; N] {
    let mut out = [0; N];
    let (mut count, mut position, mut line) = (0, 0, 0);
    while line < lines.len() {
        let mut index = 0;
        while index < lines[line].len() {
            if !lines[line][index].hidden {
                out[count] = position;
                count += 1;
            }
            position += 1;
            index += 1;
        }
        line += 1;
    }
    out
}

/// The placeholder in an array of specs that is not filled yet.
const EMPTY: Spec = Spec::new("", "", Kind::Switch, 0);
