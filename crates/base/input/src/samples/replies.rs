//! Finds the round-trip times in the output of `ping` and similar tools.
//!
//! A *reply* is a line with exactly one time, usually in a field such as `time=1.21 ms`. If any
//! reply comes from a ping tool, only those replies count. Any other log qualifies if most of its
//! lines are replies. The lists of fping and the timings of psql are tried last.

use super::cells::{Cells, lines};
use super::skipped::SkipReason;
use super::summaries::is_statistic;
use super::vocabulary::names_round_trip;
use crate::number::{Unit, is_missing, is_number};
use crate::quote;
use i18n::tr;

/// The names of the time field in the translations of `ping`. A line with a TTL or a sequence
/// number is a reply whatever its field is called.
const TIME_FIELDS: &str = "time rtt zeit temps tiempo tempo durata tijd tid aika czas čas idő süre \
                           время час 时间 時間 시간";

/// The translations of `ms`.
const MILLISECONDS: [&str; 4] = ["мс", "мсек", "毫秒", "ミリ秒"];

/// The number of bytes at the start of a line that are searched for ping's other fields. The search
/// is repeated for each `=`, so a long line would otherwise take quadratic time.
const SEARCHED_BYTES: usize = 300;

/// The time in one line.
struct Reply<'a> {
    /// The name of the field.
    field: &'a str,
    number: &'a str,
    unit: Unit,
    /// True for `time<1ms`.
    is_bound: bool,
    /// True if the line comes from a ping tool, and not from some other log.
    is_ping: bool,
}

/// Returns the times of the replies, or `None` if the text is not a log of replies.
/// `durations` are the names of all fields that could be the latency, with or without a unit.
pub(super) fn find<'a>(text: &'a str, durations: &[&str]) -> Option<Result<Cells<'a>, String>> {
    let parsed_lines: Vec<_> =
        lines(text).map(|(line_number, line)| (line_number, line, reply(line))).collect();
    let replies =
        || parsed_lines.iter().filter_map(|(line, _, reply)| Some((line, reply.as_ref()?)));
    let is_ping = replies().any(|(_, reply)| reply.is_ping);
    if !is_ping {
        if replies().count() * 2 <= parsed_lines.len() {
            return fping_lists(text).or_else(|| psql_timings(text)).map(Ok);
        }
        let (_, first) = replies().next()?;
        if durations.iter().any(|name| !first.field.ends_with(name)) {
            return None;
        }
        if let Some((line, other)) = replies().find(|(_, reply)| reply.field != first.field) {
            let [first, other] = [first.field, other.field].map(quote);
            return Some(Err(tr!(
                "Line {line} has the time \"{other}\", but earlier lines have \"{first}\". Keep \
                 only the lines of one measurement."
            )));
        }
    }
    let mut cells = Cells::new(if is_ping { tr!("ping replies") } else { tr!("log lines") });
    cells.are_round_trips = is_ping || replies().any(|(_, reply)| names_round_trip(reply.field));
    let mut bound_lines = Vec::new();
    for (line_number, line, reply) in parsed_lines {
        match reply.filter(|reply| reply.is_ping == is_ping) {
            None => cells.skip(line_number, line, SkipReason::NoReplyTime),
            Some(_) if line.contains("DUP!") || line.contains("duplicate for") => {
                cells.skip(line_number, line, SkipReason::DuplicateReply);
            }
            Some(Reply { number: digits, unit, is_bound, .. }) => {
                let mut digits = digits.to_owned();
                if is_ping && digits.contains(['.', ',']) {
                    // Ping never groups thousands. Trailing zeros rule out that reading of `1,210`.
                    digits = digits.replace(',', ".") + "0000";
                }
                cells.values.push((line_number, format!("{digits} {}", unit.symbol()).into()));
                bound_lines.extend(is_bound.then_some(line_number));
            }
        }
    }
    if let Some(first) = bound_lines.first() {
        cells.notes.push(tr!(
            "Replies with only an upper bound, such as \"<1ms\", count as that bound ({bounded} \
             of {total}, first at line {first}). The real latencies are lower.",
            bounded = bound_lines.len(),
            total = cells.values.len()
        ));
    }
    Some(Ok(cells))
}

fn reply(line: &str) -> Option<Reply<'_>> {
    let mut fields = line
        .match_indices(['=', '<'])
        .filter_map(|(offset, operator)| field(line, offset, operator));
    match (fields.next(), fields.next()) {
        (Some(reply), None) => Some(reply).filter(|reply| !is_statistic(reply.field)),
        (None, _) => unnamed_time(line),
        // The summary of Windows has three times in one line.
        _ => None,
    }
}

/// Reads a field such as `time=1.21 ms`, whose `operator` is at the byte offset `offset`.
fn field<'a>(line: &'a str, offset: usize, operator: &str) -> Option<Reply<'a>> {
    let value = &line[offset + 1..];
    let (number, word) = number_and_word(value)?;
    let start = line[..line.floor_char_boundary(SEARCHED_BYTES)].to_ascii_lowercase();
    let has_ping_field =
        ["ttl=", "hlim=", "seq=", "icmp_req="].iter().any(|marker| start.contains(marker));
    // A console's code page can garble a translated `ms`. In a line with a TTL, any non-ASCII word
    // that is attached to the number therefore counts as `ms`.
    let is_attached = value.strip_prefix(number).is_some_and(|rest| rest.starts_with(word));
    let is_garbled = is_attached && !word.is_ascii() && start.contains("ttl=");
    let is_translated = is_garbled || MILLISECONDS.contains(&word);
    let unit = Unit::parse(word).or(is_translated.then_some(Unit::Millisecond))?;
    let before = line[..offset].trim_end();
    let name = before.rsplit(|c: char| c.is_whitespace() || ",;:\"=".contains(c)).next()?;
    let is_time = TIME_FIELDS.split(' ').any(|known| known == name.to_lowercase());
    // A reply may lack the other fields, as in `Reply from ::1: time<1ms`.
    let is_ping = has_ping_field || (is_time && before.contains([':', '：']));
    Some(Reply { field: name, number, unit, is_bound: operator == "<", is_ping })
}

/// Reads the lines of fping, psping and arping, whose times have no name.
fn unnamed_time(line: &str) -> Option<Reply<'_>> {
    let after = |marker: &str| line.rsplit_once(marker).map(|(_, rest)| rest);
    let begins = |start: &str| line.trim_start().starts_with(start);
    let time = if line.contains("], ") {
        // fping -c: `host : [0], 64 bytes, 1.21 ms`
        after(" bytes, ")?
    } else if begins("Unicast reply from ") {
        // arping: `Unicast reply from ADDRESS [MAC]  1.21ms`
        after("]")?
    } else if (begins("Reply from ") || begins("Connecting to ")) && !line.contains("(warmup)") {
        // psping: `Reply from ADDRESS: 1.21ms`
        after(": ")?
    } else {
        // fping -e: `host is alive (1.21 ms)`
        after(" is alive (")?
    };
    let (number, word) = number_and_word(time)?;
    Some(Reply { field: "", number, unit: Unit::parse(word)?, is_bound: false, is_ping: true })
}

/// Splits the start of `text` into a number and the word after it.
fn number_and_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || matches!(c, '.' | ','));
    let number = &text[..text.len() - rest.len()];
    // A slash stays in the word, so that a rate such as `ms/op` is not a unit of time.
    let ends_word = |c: char| c == ' ' || c == '\t' || (c.is_ascii_punctuation() && c != '/');
    let word = rest.trim_start().split(ends_word).next()?;
    (is_number(number) && !word.is_empty()).then_some((number, word))
}

/// Reads the output of `fping -C N -q`: `host : 1.21 - 1.35`, where a dash is a lost packet.
fn fping_lists(text: &str) -> Option<Cells<'_>> {
    let mut cells = Cells::new(tr!("ping replies"));
    cells.are_round_trips = true;
    let mut lost = 0;
    for (line_number, line) in lines(text) {
        let (host, times) = line.split_once(" : ")?;
        let times: Vec<_> = times.split_whitespace().collect();
        let is_time =
            |token: &&str| *token == "-" || (token.ends_with(char::is_numeric) && is_number(token));
        if times.len() < 2 || host.trim().contains(' ') || !times.iter().all(is_time) {
            return None;
        }
        for time in times {
            if is_missing(time) {
                lost += 1;
            } else {
                cells.values.push((line_number, time.into()));
            }
        }
    }
    cells.unit = Some(Unit::Millisecond);
    if lost > 0 {
        cells.notes.push(tr!("Lost packets have no time, and are left out: {lost}."));
    }
    Some(cells).filter(|cells| !cells.values.is_empty())
}

/// Reads the lines of psql's `\timing`: `Time: 1.210 ms`, or `Time: 1210.000 ms (00:01.210)` from
/// one second on.
fn psql_timings(text: &str) -> Option<Cells<'_>> {
    let timing = |line: &str| {
        let (name, rest) = line.split_once(':')?;
        let (number, word) = number_and_word(rest)?;
        let is_time = TIME_FIELDS.split(' ').any(|known| known == name.trim().to_lowercase());
        let (_, decimals) = number.split_once(['.', ','])?;
        (is_time && word == "ms" && decimals.len() == 3).then(|| format!("{number} ms"))
    };
    let mut cells = Cells::new(tr!("psql's timings"));
    cells.are_round_trips = true;
    for (line_number, line) in lines(text) {
        match timing(line) {
            Some(time) => cells.values.push((line_number, time.into())),
            // Other precisions show that another program wrote the text.
            None if line.starts_with("Time:") => return None,
            None => cells.skip(line_number, line, SkipReason::NoTime),
        }
    }
    Some(cells).filter(|cells| !cells.values.is_empty())
}
