//! Writes the rows as the table, which groups them by message, and as a listing with their links.

use super::reader::{PICTURE, Row, Series};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

const HEADER: &str = "\
The texts at every stop of every control. Generated: see \"The table of stops\" in docs/contributing.md.
Each line below a message has the starts, the moves, the places of the message and its arguments.
A label of the picture has its arguments only at a start.
";

/// The text before a diagram's id, at the beginning of its section.
const HEADING: &str = "\n# ";

/// Returns the sections of a table by their diagrams' ids.
pub fn sections(table: &str) -> BTreeMap<String, String> {
    let sections = table.split(HEADING).skip(1).filter_map(|it| it.split_once('\n'));
    sections.map(|(id, body)| (id.to_owned(), body.to_owned())).collect()
}

/// Returns the table with these sections.
pub fn join(sections: &BTreeMap<String, String>) -> String {
    let section = |id| Some(format!("{HEADING}{id}\n{}", sections.get(id)?));
    let sections = catalogue::ENTRIES.iter().filter_map(|entry| section(entry.id));
    [HEADER.to_owned()].into_iter().chain(sections).collect()
}

/// Returns the move to some rows of a series, such as `lat=1ms,8ms`. `*` stands for all its stops,
/// and `-` for the start itself.
pub fn moves(series: &Series, rows: &[&Row]) -> String {
    let Some(spec) = series.control else { return "-".to_owned() };
    let values: Vec<_> = rows.iter().map(|row| spec.text(row.value)).collect();
    let is_all = rows.len() > 2 && rows.len() == series.rows.len();
    format!("{}={}", spec.id, if is_all { "*".to_owned() } else { values.join(",") })
}

/// Adds a value to the group of a key. The groups keep the order of their first use.
fn add<K: PartialEq, V>(groups: &mut Vec<(K, Vec<V>)>, key: K, value: V) {
    match groups.iter_mut().find(|(known, _)| *known == key) {
        Some((_, values)) => values.push(value),
        None => groups.push((key, vec![value])),
    }
}

/// Returns the section of one diagram.
pub fn section(all: &[Series]) -> String {
    // For each template: the moves that show it, by their start, its places and its arguments.
    let mut messages = BTreeMap::<_, Vec<_>>::new();
    for series in all {
        let mut groups = Vec::new();
        for row in &series.rows {
            let mut places = Vec::new();
            for text in &row.texts {
                text.messages.iter().for_each(|message| add(&mut places, message, text.place));
            }
            for (message, mut places) in places {
                places.dedup();
                add(&mut groups, (message, places.join(",")), row);
            }
        }
        for ((message, places), rows) in groups {
            let lines = messages.entry(&message.template).or_default();
            add(lines, (series.start.as_str(), places, &message.arguments), moves(series, &rows));
        }
    }
    let mut section = String::new();
    for (template, lines) in messages {
        _ = writeln!(section, "\n{template}");
        let mut merged = Vec::new();
        for ((start, places, arguments), moves) in lines {
            add(&mut merged, (moves.join(" "), places, arguments.join(" | ")), start);
        }
        for ((moves, places, arguments), starts) in merged {
            let line = format!("\t{}\t{moves}\t{places}\t{arguments}", starts.join(" "));
            _ = writeln!(section, "{}", line.trim_end());
        }
    }
    section
}

/// Returns the violations of the rules, and then each row with its link and its whole texts. `+`
/// marks a text with a message that no earlier row has.
pub fn listing(all: &[Series], violations: &[String]) -> String {
    let mut listing: String = violations.iter().flat_map(|it| ["! ", it, "\n"]).collect();
    let mut seen = BTreeSet::new();
    for series in all {
        for row in &series.rows {
            _ = writeln!(listing, "\n{} {}\t{}", series.start, moves(series, &[row]), row.link);
            // The picture's labels share one line.
            for texts in row.texts.chunk_by(|a, b| [a.place, b.place] == [PICTURE; 2]) {
                let messages = texts.iter().flat_map(|text| &text.messages);
                let new = messages.filter(|it| seen.insert(&it.template)).count();
                let mark = if new > 0 { '+' } else { ' ' };
                let english: Vec<_> = texts.iter().map(|text| text.english.as_str()).collect();
                _ = writeln!(listing, "{mark} {}: {}", texts[0].place, english.join(" | "));
            }
        }
    }
    listing
}
