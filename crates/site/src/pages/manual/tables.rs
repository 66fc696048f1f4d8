//! Prepares the manual's wide tables for a phone, where the style sheet stacks each row's cells.

/// The length in bytes from which a cell's text is prose. Tables without prose hold short values,
/// which a reader compares by column, so they stay tables.
const PROSE_MIN: usize = 40;

/// Gives the class `wide` to each table that has prose and more than two columns, and gives each of
/// its cells the column's heading as `data-label`. `html` is the output of the Markdown converter,
/// whose tables have no attributes.
pub fn with_labels(html: &str) -> String {
    let mut parts = html.split("<table>");
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (labels, cells) = (texts(part, "th"), texts(part, "td"));
        if labels.len() <= 2 || cells.iter().all(|cell| cell.len() < PROSE_MIN) {
            page.extend(["<table>", part]);
            continue;
        }
        let mut pieces = part.split("<td>");
        page.extend(["<table class=\"wide\">", pieces.next().unwrap_or_default()]);
        for (piece, label) in pieces.zip(labels.iter().cycle()) {
            page.extend(["<td data-label=\"", &label.replace('"', "&quot;"), "\">", piece]);
        }
    }
    page
}

/// Returns the content of each element with this tag, without any markup.
fn texts(html: &str, tag: &str) -> Vec<String> {
    let (start, end) = (format!("<{tag}>"), format!("</{tag}>"));
    let contents = html.split(&start).skip(1).filter_map(|rest| rest.split(&end).next());
    let text = |content: &str| {
        content.split('<').map(|piece| piece.split_once('>').map_or(piece, |it| it.1)).collect()
    };
    contents.map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::markdown::{Target, convert};

    fn labelled(table: &str) -> String {
        let page = convert(&format!("# T\n\n{table}"), |link| Target::Url(link.to_owned()));
        with_labels(&page.unwrap().html)
    }

    #[test]
    fn only_a_wide_table_with_prose_gets_labels() {
        let prose = "word ".repeat(10);
        let html = labelled(&format!("|a|`\"b\"`|c|\n|-|-|-|\n|1||{prose}|\n|4|5|6|"));
        for part in [
            "<table class=\"wide\">",
            "<td data-label=\"&quot;b&quot;\"></td>",
            "<td data-label=\"a\">4</td>",
            "<td data-label=\"c\">6</td>",
        ] {
            assert!(html.contains(part), "{html}");
        }
        for table in [format!("|a|b|\n|-|-|\n|1|{prose}|"), "|a|b|c|\n|-|-|-|\n|1|2|3|".into()] {
            assert!(labelled(&table).contains("<table><thead>"), "{table}");
        }
    }
}
