//! Splits a line at commas, semicolons, tabs or bars.

use std::borrow::Cow;

/// The bar of Markdown, and the bars of box drawings.
pub(super) const BARS: [char; 4] = ['|', '│', '┃', '┆'];

/// Splits a line of CSV into about `width` cells. Returns `None` if a quote is not closed.
pub(super) fn split(line: &str, delimiter: u8, width: usize) -> Option<Vec<Cow<'_, str>>> {
    let end_of_cell =
        |text: &str| text.bytes().position(|byte| byte == delimiter).unwrap_or(text.len());
    let mut cells = Vec::with_capacity(width.min(line.len() + 1));
    let mut rest = line;
    loop {
        let opened = rest.trim_start_matches(' ').strip_prefix('"');
        // After a space, quotes belong to the value, unless they are there to protect a separator.
        let quoted = match opened.map(quoted_cell) {
            Some(quoted) if rest.starts_with('"') => Some(quoted?),
            Some(quoted) => quoted.filter(|(inside, _)| inside.as_bytes().contains(&delimiter)),
            None => None,
        };
        let after = quoted.map_or(rest, |(_, after)| after);
        // `plain` is the whole of an unquoted cell, or any text after the closing quote.
        let (plain, next) = after.split_at(end_of_cell(after));
        cells.push(match quoted {
            None => plain.trim().into(),
            Some((inside, _)) if plain.is_empty() && !inside.contains('"') => inside.trim().into(),
            Some((inside, _)) => (inside.replace("\"\"", "\"") + plain).trim().to_owned().into(),
        });
        // `next` starts with the delimiter, or is empty at the end of the line.
        match next.get(1..) {
            Some(next) => rest = next,
            None => return Some(cells),
        }
    }
}

/// Returns the text before and after the closing quote. Two quotes in a row do not close a cell.
fn quoted_cell(text: &str) -> Option<(&str, &str)> {
    let mut offset = 0;
    loop {
        offset += text[offset..].find('"')?;
        if !text[offset + 1..].starts_with('"') {
            return Some((&text[..offset], &text[offset + 1..]));
        }
        offset += 2;
    }
}

/// Splits a row of a Markdown table. `\|` is a bar within a cell.
pub(super) fn split_at_bars(line: &str, has_border: bool) -> Vec<Cow<'_, str>> {
    let mut line = line.trim();
    if has_border {
        line = line.strip_prefix(BARS).unwrap_or(line);
        line = line.strip_suffix(BARS).filter(|rest| !rest.ends_with('\\')).unwrap_or(line);
    }
    let (mut cells, mut start) = (Vec::new(), 0);
    for (offset, bar) in
        line.match_indices(BARS).filter(|(offset, _)| !line[..*offset].ends_with('\\'))
    {
        cells.push(without_markup(&line[start..offset]));
        start = offset + bar.len();
    }
    cells.push(without_markup(&line[start..]));
    cells
}

fn without_markup(cell: &str) -> Cow<'_, str> {
    let mut cell = cell.trim();
    for mark in ["**", "`"] {
        let inside = cell.strip_prefix(mark).and_then(|rest| rest.strip_suffix(mark));
        cell = inside.filter(|rest| !rest.is_empty()).unwrap_or(cell);
    }
    if cell.contains('\\') {
        cell.replace("\\|", "|").replace("\\_", "_").into()
    } else {
        cell.into()
    }
}
