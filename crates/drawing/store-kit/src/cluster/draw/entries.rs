//! The words and the legend symbol of log entries, which the cluster and the view "Logs" share.

use crate::cluster::store::{EntryContent, LogView};
use crate::cluster::text;
use diagram_kit::cast::entry_box;
use diagram_kit::parts::symbols::MIDDLE;
use diagram_kit::parts::text::name;
use i18n::tr;
use scene::{Color, Rect, Scene};
use sim::NodeNames;

/// Returns a long and a short label for the content of an entry.
pub fn entry_labels(names: NodeNames, content: EntryContent) -> [String; 2] {
    match content {
        EntryContent::Write(key, value) => [text::assignment(key, value), text::value(value)],
        EntryContent::Membership(node) => {
            [tr!("member {node}", node = name(names, node)), names.name(node)]
        }
        EntryContent::Empty => [tr!("no-op").to_owned(), String::new()],
    }
}

/// Returns the label of a term, in the words of the log's protocol: `term 2` or `epoch 2`.
pub fn term_label(log: &LogView, number: u32) -> String {
    tr!("numbered term" => "{term} {number}", term = log.term_name)
}

/// Describes the length of a log.
pub fn describe_log(log: &LogView) -> String {
    tr!(
        "Log: {count} entry, {committed} known to be committed"
            | "Log: {count} entries, {committed} known to be committed" % log.last,
        committed = log.commit
    )
}

/// Draws the legend symbol of a log.
pub fn draw_log_sample(scene: &mut Scene) {
    for (x, committed) in [(-7.0, true), (7.0, false)] {
        entry_box(scene, Rect::around(MIDDLE.offset(x, 0.0), 6.0, 5.0), Color::Blue, committed);
    }
}
