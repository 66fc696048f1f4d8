//! Finds the latencies in a log whose numbers have names, such as `took=12` or `"latency_ms": 12`.

use super::cells::{Cells, lines};
use super::column::{Column, preferred};
use super::skipped::SkipReason;
use super::vocabulary::{TIME, is_among};
use crate::number::{Unit, is_number};
use crate::{quote, words};
use i18n::tr;

/// The number of lines with digits from which the fields are decided.
const INSPECTED_LINES: usize = 60;
/// The largest number of different names that are considered.
const FIELDS_MAX: usize = 200;
/// The longest name or value of a field, in bytes.
const TOKEN_BYTES_MAX: usize = 80;

/// The names of a whole request's duration in nginx, which also logs the durations of its parts.
const NGINX_REQUEST: [&str; 2] = ["request_time", "rt"];

/// A log in which most lines share at least one field with a number.
pub(super) struct Log<'a> {
    text: &'a str,
    fields: Vec<Column>,
}

impl<'a> Log<'a> {
    pub fn find(text: &'a str) -> Option<Self> {
        let has_digit = |(_, line): &(usize, &str)| line.contains(|c: char| c.is_ascii_digit());
        let inspected: Vec<_> = lines(text).filter(has_digit).take(INSPECTED_LINES).collect();
        let mut fields: Vec<Column> = Vec::new();
        for (name, number) in inspected.iter().flat_map(|(_, line)| numeric_fields(line)) {
            let index = fields.iter().position(|field| field.name == name).unwrap_or(fields.len());
            if index == fields.len() && index < FIELDS_MAX {
                let name = name.to_owned();
                fields.push(Column { index, words: words(&name), name, numbers: Vec::new() });
            }
            if let Some(field) =
                fields.get_mut(index).filter(|it| it.numbers.len() < INSPECTED_LINES)
            {
                field.numbers.push(number.to_owned());
            }
        }
        fields.retain(|field| field.numbers.len() * 2 > inspected.len());
        (!fields.is_empty()).then_some(Self { text, fields })
    }

    /// Returns the fields whose name or unit shows that they hold durations, with their indices.
    fn candidates(&self) -> impl Iterator<Item = (usize, &Column)> {
        self.fields.iter().enumerate().filter(|(_, field)| {
            let is_duration = field.is_latency() || field.is_time() || is_nginx_request(field);
            is_duration && field.may_be_latency() && !field.may_be_status()
        })
    }

    /// Returns the names of the fields that could be the latency.
    pub fn durations(&self) -> impl Iterator<Item = &str> {
        self.candidates().map(|(_, field)| field.name.as_str())
    }

    /// Describes each field.
    pub fn options(&self) -> Vec<String> {
        let describe = |field: &Column| {
            tr!(
                "Field \"{name}\": {numbers} …",
                name = quote(&field.name),
                numbers = field.preview()
            )
        };
        self.fields.iter().map(describe).collect()
    }

    /// Returns the field that holds the latencies, unless none or several could.
    pub fn likely_option(&self) -> Option<usize> {
        // A field such as `upstream_response_time` names a latency, but only of a part.
        let option =
            preferred(self.candidates().collect(), &[is_nginx_request, Column::is_latency])?;
        // A rising `time` beside other measurements may be the time at which they were taken.
        let field = &self.fields[option];
        let has_rival = self.fields.iter().filter(|field| field.may_be_latency()).count() > 1;
        let may_be_clock = is_among(&field.name, TIME) && field.is_sorted() && has_rival;
        (!may_be_clock).then_some(option)
    }

    /// Returns the cells of one of the options. Without an option, the error asks the user to
    /// choose one.
    pub fn cells(&self, option: Option<usize>) -> Result<Cells<'a>, String> {
        let field = &self.fields
            [option.ok_or(tr!("It is unclear which field is the latency. Choose one."))?];
        let mut cells = Cells::new(tr!("the field \"{name}\"", name = quote(&field.name)));
        cells.are_round_trips = super::vocabulary::names_round_trip(&field.name);
        // nginx writes seconds with three decimals.
        let has_three_decimals =
            |cell: &String| cell.split_once('.').is_some_and(|(_, end)| end.len() == 3);
        let is_nginx = is_nginx_request(field) && field.numbers.iter().all(has_three_decimals);
        cells.unit = field.unit().or(is_nginx.then_some(Unit::Second));
        for (line_number, line) in lines(self.text) {
            let count = cells.values.len();
            let numbers = numeric_fields(line).filter(|(name, _)| *name == field.name);
            cells.values.extend(numbers.map(|(_, number)| (line_number, number.into())));
            if cells.values.len() == count {
                cells.skip(line_number, line, SkipReason::NoValue);
            }
        }
        Ok(cells)
    }
}

fn is_nginx_request(field: &Column) -> bool {
    NGINX_REQUEST.contains(&field.name.as_str())
}

/// Returns the name and the value of each field of a line whose value is a number.
fn numeric_fields(line: &str) -> impl Iterator<Item = (&str, &str)> {
    line.match_indices(['=', ':'])
        .filter_map(|(offset, _)| Some((name(&line[..offset])?, number(&line[offset + 1..])?)))
}

/// Returns the name with which `before` ends. The parameters of a URL are not fields.
fn name(before: &str) -> Option<&str> {
    let before = before[before.ceil_char_boundary(before.len().saturating_sub(TOKEN_BYTES_MAX))..]
        .trim_end()
        .trim_end_matches(['"', '\'']);
    let rest = before.trim_end_matches(|c: char| c.is_alphanumeric() || "_-.".contains(c));
    let name = &before[rest.len()..];
    (name.starts_with(char::is_alphabetic) && !rest.ends_with(['?', '&', '/'])).then_some(name)
}

/// Returns the number with which `after` starts, together with its unit.
fn number(after: &str) -> Option<&str> {
    let after = after[..after.floor_char_boundary(TOKEN_BYTES_MAX)].trim_start();
    let after = after.trim_start_matches(['"', '\'']);
    let token_len = |text: &str| {
        let ends_token = |&(offset, c): &(usize, char)| match c {
            // A comma before a digit is a decimal sign or separates thousands.
            ',' => !text[offset + 1..].starts_with(|next: char| next.is_ascii_digit()),
            _ => c.is_whitespace() || ";|\"')]}".contains(c),
        };
        text.char_indices().find(ends_token).map_or(text.len(), |(offset, _)| offset)
    };
    let (value, rest) = after.split_at(token_len(after));
    let unit = rest.strip_prefix(' ').map(|rest| &rest[..token_len(rest)]);
    let unit_len = unit.filter(|unit| Unit::parse(unit).is_some()).map_or(0, |unit| 1 + unit.len());
    Some(&after[..value.len() + unit_len]).filter(|number| is_number(number))
}
