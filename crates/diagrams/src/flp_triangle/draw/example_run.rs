//! The example run next to the triangle. Three processes are drawn with their messages in motion.
//! More processes get a table of their values in each round, or one row if there is little room.
//!
//! A *tag* is a small box with a process's value, decision or crash. The *witness* is the protocol
//! that the example runs.

use super::round::{self, History};
use super::{LINE_GAP, Picture, WRAP_WIDTH_MIN, inboxes, write_lines};
use crate::flp_triangle::claim::Witness;
use crate::flp_triangle::report::ReportInput;
use crate::flp_triangle::text;
use crate::kit::parts::label::first_fit;
use figure::RunTarget;
use machine::{NodeId, NodeSet};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};

/// The rule of the protocol that the adversary keeps from deciding.
const RULE: &str =
    "To decide, two processes must each hear a majority: two equal votes of the three.";

/// The width of the ellipsis that stands for the rounds that are left out.
const ELLIPSIS_WIDTH: f32 = 20.0;

/// The height above which the example uses larger text.
const LARGE_HEIGHT: f32 = 380.0;

/// The width that the table also needs for larger text.
const LARGE_TABLE_WIDTH: f32 = 250.0;
/// The corner radius of a box.
const TAG_RADIUS: f32 = 6.0;
/// The number of early rounds in the table. One more column shows the latest round.
const EARLY_ROUNDS: usize = 3;

/// Draws the box with this legend symbol.
pub fn draw_tag(scene: &mut Scene, rect: Rect, symbol: &str) {
    let plain = Style::stroke(Token::Ink, 1.5).filled(Token::Surface);
    let style = match symbol {
        "decision" => plain.filled(Token::Yellow),
        "crash" => plain.outlined(Token::Gray, 1.5).dashed(),
        _ => plain,
    };
    scene.rect(rect, TAG_RADIUS, style);
}

/// The tag that shows the status of a process.
pub struct StatusTag {
    /// The full text.
    pub long: String,
    /// The text for a narrow tag.
    pub short: String,
    /// The id of the legend symbol.
    pub symbol: &'static str,
    /// The colour of the text.
    pub ink: Token,
}

/// Returns the tag of a process that has decided or crashed.
pub fn outcome(history: &History) -> Option<StatusTag> {
    match history.decision {
        Some(bit) => Some(StatusTag {
            long: format!("decides {bit}"),
            short: bit.to_string(),
            symbol: "decision",
            ink: Token::Night,
        }),
        None if history.crashed => Some(StatusTag {
            long: "crashed".to_owned(),
            short: "×".to_owned(),
            symbol: "crash",
            ink: Token::Ink,
        }),
        None => None,
    }
}

fn report<'a>(picture: &Picture<'a>) -> ReportInput<'a> {
    ReportInput { params: picture.params, run: picture.run, now: picture.run.playhead().now() }
}

/// Returns the hit region of a process.
pub fn process_hit(picture: &Picture<'_>, node: NodeId, rect: Rect) -> Hit {
    let label = text::narrator(picture.params, picture.run).describe_process(node);
    Hit::new(RunTarget::Process(&node.to_string()), label, rect)
}

/// Draws the current state of each process in one row, with the run's outcome below it.
pub fn draw_summary(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let count = picture.params.processes as usize;
    let pitch = area.w / count as f32;
    let (tags_y, outcome_y) = (area.y + 18.0, area.y + 44.0);
    let (half_width, half_height) = ((pitch / 2.0 - 4.0).clamp(1.0, 46.0), 11.0);
    for node in NodeSet::first(count).iter() {
        let history = round::history(picture, node);
        let StatusTag { long, short, symbol, ink } = outcome(&history).unwrap_or_else(|| {
            let value = history.values.last().map_or_else(String::new, u8::to_string);
            StatusTag {
                long: format!("value {value}"),
                short: value,
                symbol: "value",
                ink: Token::Ink,
            }
        });
        let at = Point::new(area.x + pitch * (node.index() as f32 + 0.5), tags_y);
        let rect = Rect::around(at, half_width, half_height);
        draw_tag(scene, rect, symbol);
        let (long, style) = (format!("{node}: {long}"), TextStyle::new(13.0).token(ink).middle());
        first_fit(scene, rect.inset(1.0, -2.0), at, &[long.as_str(), short.as_str()], style);
        scene.add_hit(process_hit(picture, node, rect).symbol(symbol));
    }
    let (at, bold) = (Point::new(area.center().x, outcome_y), TextStyle::new(13.0).bold());
    write_lines(scene, at, &report(picture).annotation(), bold.middle(), area.w);
}

/// Draws the messages in motion under one line of text, for a narrow picture.
pub fn draw_compact(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let heading_height = 24.0;
    let (top, rows) = area.split_top(heading_height);
    let (report, style) = (report(picture), TextStyle::new(13.0).bold().middle());
    let is_undecided = picture.run.record().record.decisions(report.now).next().is_none();
    let heading = if is_undecided { inboxes::heading(picture) } else { report.annotation() };
    let has_held_messages = is_undecided && Witness::of(picture.params).has_adversary();
    let long =
        if has_held_messages { format!("{heading} (red: held back)") } else { String::new() };
    first_fit(scene, top, top.center(), &[&long, &heading], style);
    inboxes::draw(picture, rows, scene);
}

/// Draws the example run into `area`. From the top: the title, a note on the protocol, the current
/// round, the processes and the outcome.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    if picture.params.processes as usize != inboxes::PROCESSES {
        return draw_table(picture, area, scene);
    }
    let (witness, report) = (Witness::of(picture.params), report(picture));
    let is_large = area.h > LARGE_HEIGHT;
    let text_size = if is_large { 15.0 } else { 13.0 };
    let (plain, middle) = (TextStyle::new(text_size).middle(), area.center().x);
    let has_rule = matches!(witness, Witness::Impossible | Witness::Undecided);
    let note = report.outside_model().unwrap_or(if has_rule { RULE } else { witness.method() });
    let title = format!("Example: {}", witness.protocol_name());
    let y = write_lines(scene, Point::new(middle, area.y + 9.0), &title, plain.bold(), area.w);
    write_lines(scene, Point::new(middle, y + 1.0), note, plain, area.w);
    let note_height = text_size * if is_large { 3.6 } else { 3.1 };
    let y = y + note_height;
    scene.text_middle(Point::new(middle, y), inboxes::heading(picture), plain.bold().muted());
    let (heading_gap, text_height) = (text_size * 0.8, text_size * 2.6);
    let rows = Rect { y: y + heading_gap, h: area.bottom() - y - text_height, ..area };
    inboxes::draw(picture, rows, scene);
    let style = if report.repeats() { plain.bold().token(Token::Red) } else { plain.bold() };
    let at = Point::new(middle, rows.bottom() + text_size);
    first_fit(scene, scene.bounds(), at, &[&report.annotation()], style);
}

/// Draws the rows of the processes between an explanation and the run's outcome.
fn draw_table(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (witness, report) = (Witness::of(picture.params), report(picture));
    let text_size = if area.w > LARGE_TABLE_WIDTH && area.h > LARGE_HEIGHT { 15.0 } else { 13.0 };
    let (plain, middle) = (TextStyle::new(text_size).middle(), area.center().x);
    let note = report.outside_model().unwrap_or(witness.method());
    let count = picture.params.processes as f32;
    let lines = metrics::wrap(note, plain.font, area.w.max(WRAP_WIDTH_MIN)).len() as f32;
    let headings_and_outcome = text_size * 8.4;
    let text_height = (lines + 1.0) * (text_size + LINE_GAP) + headings_and_outcome;
    let height_max = count * text_size * 3.6;
    let height = (area.h - text_height).clamp(count, height_max);
    let top = Point::new(middle, area.center().y - (text_height + height) / 2.0 + text_size);
    let title = format!("Example: {}", witness.protocol_name());
    let y = write_lines(scene, top, &title, plain.bold(), area.w);
    let y = write_lines(scene, Point::new(middle, y + LINE_GAP), note, plain, area.w);
    let (headings_height, outcome_gap) = (text_size * 3.4, text_size * 1.6);
    let rows = Rect { y: y + headings_height, h: height, ..area };
    draw_rows(picture, rows, text_size, scene);
    let style = if report.repeats() { plain.bold().token(Token::Red) } else { plain.bold() };
    let at = Point::new(middle, rows.bottom() + outcome_gap);
    write_lines(scene, at, &report.annotation(), style, area.w);
}

/// Draws a row for each process in `area`, and the headings of the columns above it.
///
/// A row has the process's name, its values in the early rounds, an ellipsis if rounds are left
/// out, its value in the last round, and its status. A protocol without rounds has a single value.
fn draw_rows(picture: &Picture<'_>, area: Rect, text_size: f32, scene: &mut Scene) {
    let last_round = round::last_shown(picture);
    let count = picture.params.processes as usize;
    let columns = EARLY_ROUNDS as u32 + 1;
    let mut rounds: Vec<u32> = (1..last_round.unwrap_or(1).min(columns)).collect();
    rounds.push(last_round.unwrap_or(1));
    let ellipsis_width =
        if last_round.is_some_and(|round| round > columns) { ELLIPSIS_WIDTH } else { 0.0 };
    let (name_width, status_width) = (text_size * 1.4, text_size * 5.4);
    let column_width =
        ((area.w - name_width - status_width - ELLIPSIS_WIDTH) / columns as f32).clamp(4.0, 48.0);
    let boxes_width = column_width * rounds.len() as f32 + ellipsis_width;
    let left = area.center().x - (name_width + boxes_width + status_width) / 2.0 + name_width;
    let column_x = |index: usize| {
        let skipped = if index == EARLY_ROUNDS { ellipsis_width } else { 0.0 };
        left + column_width * (index as f32 + 0.5) + skipped
    };
    let (plain, pitch) = (TextStyle::new(text_size).middle(), area.h / count as f32);
    let (heading, heading_rise) =
        if last_round.is_some() { ("Vote in round", 1.9) } else { ("Input", 0.5) };
    scene.text_middle(
        Point::new(left + boxes_width / 2.0, area.y - text_size * heading_rise),
        heading,
        plain.muted(),
    );
    for (index, round) in rounds.iter().enumerate().filter(|_| last_round.is_some()) {
        let at = Point::new(column_x(index), area.y - text_size * 0.5);
        scene.text_middle(at, round.to_string(), plain.muted());
    }
    let half_width = column_width / 2.0 - 2.5;
    let half_height = (pitch / 2.0 - 2.0).min(half_width).max(1.0);
    for node in NodeSet::first(count).iter() {
        let y = area.y + pitch * (node.index() as f32 + 0.5);
        let header = Rect::around(Point::new(left - name_width / 2.0 - 2.0, y), 12.0, half_height);
        scene.text_middle(header.center(), node.to_string(), plain.bold());
        scene.add_hit(process_hit(picture, node, header).symbol("process"));
        let history = round::history(picture, node);
        let hit = |rect| Hit { focusable: false, ..process_hit(picture, node, rect) };
        for (index, round) in rounds.iter().enumerate() {
            let Some(value) = history.values.get(*round as usize - 1) else { break };
            let rect = Rect::around(Point::new(column_x(index), y), half_width, half_height);
            draw_tag(scene, rect, "value");
            if *value == 1 {
                scene.rect(rect, TAG_RADIUS, Style::fill(Token::Gray).alpha(45));
            }
            scene.text_middle(rect.center(), value.to_string(), plain.bold());
            scene.add_hit(hit(rect).symbol("value"));
            if index == EARLY_ROUNDS && ellipsis_width > 0.0 {
                scene.text_middle(
                    Point::new(left + column_width * EARLY_ROUNDS as f32 + ellipsis_width / 2.0, y),
                    "…",
                    plain.muted(),
                );
            }
        }
        let at = Point::new(left + boxes_width + status_width / 2.0 + 3.0, y);
        if let Some(StatusTag { long: text, symbol, ink, .. }) = outcome(&history) {
            let rect = Rect::around(at, status_width / 2.0 - 2.0, half_height);
            draw_tag(scene, rect, symbol);
            scene.text_middle(at, text, plain.token(ink));
            scene.add_hit(hit(rect).symbol(symbol));
        } else {
            scene.text_middle(at, "undecided", plain);
        }
    }
}
