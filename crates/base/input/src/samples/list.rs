//! Finds the samples in a plain list, which has one or more numbers in each line.

use super::cells::{Cells, lines};
use super::skipped::SkipReason;
use super::vocabulary::names_round_trip;
use crate::number::{Unit, is_missing, is_number};
use crate::quote;
use crate::table::unquote;
use i18n::tr;

/// Returns the cells of every line that has only numbers.
pub(super) fn cells(text: &str) -> Result<Cells<'_>, String> {
    let split_lines: Vec<_> =
        lines(text).map(|(line_number, line)| (line_number, line, tokenize(line))).collect();
    let starts_with_digit =
        |token: &&str| token.trim_start_matches('"').starts_with(char::is_numeric);
    let numeric_lines = || {
        split_lines
            .iter()
            .map(|(_, _, tokens)| tokens)
            .filter(|tokens| tokens.first().is_some_and(starts_with_digit))
    };
    let commas_separate =
        commas_separate(numeric_lines().flatten().copied(), numeric_lines().count() == 1);
    let is_one_per_line =
        numeric_lines().filter(|tokens| tokens.len() == 1).count() * 2 > numeric_lines().count();
    let mut cells = Cells::new(tr!("the list"));
    cells.are_round_trips = split_lines.first().is_some_and(|(_, line, _)| names_round_trip(line));
    for (line_number, line, mut tokens) in split_lines {
        if commas_separate {
            tokens = tokens.iter().flat_map(|token| token.split(',')).map(unquote).collect();
        } else if is_one_per_line && tokens.len() > 1 && is_number(line) {
            // In a line such as `1 250`, the space could separate thousands.
            return Err(tr!(
                "Line {line_number}: \"{text}\" could be one number or several; remove the space, \
                 or put each number on its own line.",
                text = quote(line.trim())
            ));
        }
        if !tokens.is_empty() && tokens.iter().all(|token| is_number(token)) {
            cells.values.extend(tokens.into_iter().map(|token| (line_number, token.into())));
        } else if let Some(unit) = Unit::in_label(unquote(line.trim())) {
            if cells.values.is_empty() {
                cells.unit = Some(unit);
            } else if cells.unit.unwrap_or(Unit::Millisecond) != unit {
                return Err(tr!(
                    "Line {line_number}: \"{text}\" names another unit than the lines above it. \
                     State one unit above the list, or after each number.",
                    text = quote(line.trim())
                ));
            }
            cells.skip(line_number, line, SkipReason::Heading);
        } else {
            let is_empty = tokens.iter().all(|token| is_missing(token));
            cells.skip(
                line_number,
                line,
                if is_empty { SkipReason::NoValue } else { SkipReason::NoNumber },
            );
        }
    }
    Ok(cells)
}

/// Returns true if the commas inside the tokens separate numbers, as in `10,20,30` or `1.5,2.5`,
/// at least as often as they can belong to a number, as in `12,4`.
fn commas_separate<'a>(tokens: impl Iterator<Item = &'a str>, is_one_line: bool) -> bool {
    let (mut between, mut within) = (0, 0);
    for token in tokens.filter(|token| token.contains(',')) {
        // `100,200,300` is a valid number, but as the only line it is a list, unless it has a unit.
        let is_series = is_one_line && token.matches(',').count() > 1;
        if is_number(token) && (!is_series || token.ends_with(char::is_alphabetic)) {
            within += 1;
        } else if token.split(',').map(unquote).all(is_number) {
            between += 1;
        }
    }
    between > 0 && between >= within
}

/// Splits a line at spaces, semicolons and bars, and at commas that no digit follows. A unit stays
/// with its number. The brackets of a JSON array are dropped.
fn tokenize(line: &str) -> Vec<&str> {
    // The start and the end of each token, in bytes.
    let mut spans: Vec<(usize, usize)> = Vec::new();
    let mut offset = 0;
    for part in line.split([' ', '\t', ';', '|', '[', ']']) {
        let word = part.trim_matches(',');
        let start = offset + part.find(word).unwrap_or(0);
        let is_unit = Unit::parse(word.split([',', '"']).next().unwrap_or_default()).is_some();
        match spans.last_mut() {
            Some((_, previous_end)) if is_unit => *previous_end = start + word.len(),
            _ if word.is_empty() => {}
            _ => spans.push((start, start + word.len())),
        }
        offset += part.len() + 1;
    }
    let token = |(start, end): (usize, usize)| {
        let token: &str = &line[start..end];
        // The outer quotes of `"1","2"` are not a pair. The caller unquotes each part.
        if token.contains("\",\"") { token } else { unquote(token) }
    };
    spans.into_iter().map(token).collect()
}
