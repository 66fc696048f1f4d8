//! The example run next to the triangle. Three processes are drawn with their messages in motion.
//! More processes get a table of their values in each round, or one row if there is little room.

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

/// Returns the status of a process that has decided or crashed: a long text, a short text, the
/// legend symbol and the colour of the text.
pub fn outcome(history: &History) -> Option<(String, String, &'static str, Token)> {
    match history.decision {
        Some(bit) => Some((format!("decides {bit}"), bit.to_string(), "decision", Token::Night)),
        None if history.crashed => {
            Some(("crashed".to_owned(), "×".to_owned(), "crash", Token::Ink))
        }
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
        let (long, short, symbol, ink) = outcome(&history).unwrap_or_else(|| {
            let value = history.values.last().map_or_else(String::new, u8::to_string);
            (format!("value {value}"), value, "value", Token::Ink)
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
    let is_open = picture.run.record().record.decisions(report.now).next().is_none();
    let heading = if is_open { inboxes::heading(picture) } else { report.annotation() };
    let is_held = is_open && Witness::of(picture.params).has_adversary();
    let long = if is_held { format!("{heading} (red: held back)") } else { String::new() };
    first_fit(scene, top, top.center(), &[&long, &heading], style);
    inboxes::draw(picture, rows, scene);
}

/// Draws the example run into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    if picture.params.processes as usize != inboxes::PROCESSES {
        return draw_table(picture, area, scene);
    }
    let (witness, report) = (Witness::of(picture.params), report(picture));
    let is_large = area.h > LARGE_HEIGHT;
    let size = if is_large { 15.0 } else { 13.0 };
    let (plain, middle) = (TextStyle::new(size).middle(), area.center().x);
    let has_rule = matches!(witness, Witness::Middle | Witness::Undecided);
    let note = report.outside_model().unwrap_or(if has_rule { RULE } else { witness.method() });
    let title = format!("Example: {}", witness.protocol_name());
    let y = write_lines(scene, Point::new(middle, area.y + 9.0), &title, plain.bold(), area.w);
    write_lines(scene, Point::new(middle, y + 1.0), note, plain, area.w);
    let note_height = size * if is_large { 3.6 } else { 3.1 };
    let y = y + note_height;
    scene.text_middle(Point::new(middle, y), inboxes::heading(picture), plain.bold().muted());
    let (heading_gap, text_height) = (size * 0.8, size * 2.6);
    let rows = Rect { y: y + heading_gap, h: area.bottom() - y - text_height, ..area };
    inboxes::draw(picture, rows, scene);
    let style = if report.repeats() { plain.bold().token(Token::Red) } else { plain.bold() };
    let at = Point::new(middle, rows.bottom() + size);
    first_fit(scene, scene.bounds(), at, &[&report.annotation()], style);
}

/// Draws the rows of the processes between an explanation and the run's outcome.
fn draw_table(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (witness, report) = (Witness::of(picture.params), report(picture));
    let size = if area.w > LARGE_TABLE_WIDTH && area.h > LARGE_HEIGHT { 15.0 } else { 13.0 };
    let (plain, middle) = (TextStyle::new(size).middle(), area.center().x);
    let note = report.outside_model().unwrap_or(witness.method());
    let count = picture.params.processes as f32;
    let lines = metrics::wrap(note, plain.font, area.w.max(WRAP_WIDTH_MIN)).len() as f32;
    let headings_and_outcome = size * 8.4;
    let text_height = (lines + 1.0) * (size + LINE_GAP) + headings_and_outcome;
    let height_max = count * size * 3.6;
    let height = (area.h - text_height).clamp(count, height_max);
    let top = Point::new(middle, area.center().y - (text_height + height) / 2.0 + size);
    let title = format!("Example: {}", witness.protocol_name());
    let y = write_lines(scene, top, &title, plain.bold(), area.w);
    let y = write_lines(scene, Point::new(middle, y + LINE_GAP), note, plain, area.w);
    let (headings_height, outcome_gap) = (size * 3.4, size * 1.6);
    let rows = Rect { y: y + headings_height, h: height, ..area };
    draw_rows(picture, rows, size, scene);
    let style = if report.repeats() { plain.bold().token(Token::Red) } else { plain.bold() };
    let at = Point::new(middle, rows.bottom() + outcome_gap);
    write_lines(scene, at, &report.annotation(), style, area.w);
}

/// Draws a row for each process in `area`, and the headings of the columns above it.
fn draw_rows(picture: &Picture<'_>, area: Rect, size: f32, scene: &mut Scene) {
    let (last, count) = (round::last_shown(picture), picture.params.processes as usize);
    let columns = EARLY_ROUNDS as u32 + 1;
    let mut rounds: Vec<u32> = (1..last.unwrap_or(1).min(columns)).collect();
    rounds.push(last.unwrap_or(1));
    let gap = if last.is_some_and(|it| it > columns) { ELLIPSIS_WIDTH } else { 0.0 };
    let (name_width, status_width) = (size * 1.4, size * 5.4);
    let column_width =
        ((area.w - name_width - status_width - ELLIPSIS_WIDTH) / columns as f32).clamp(4.0, 48.0);
    let boxes_width = column_width * rounds.len() as f32 + gap;
    let left = area.center().x - (name_width + boxes_width + status_width) / 2.0 + name_width;
    let column = |index: usize| {
        left + column_width * (index as f32 + 0.5) + gap * (index / EARLY_ROUNDS) as f32
    };
    let (plain, pitch) = (TextStyle::new(size).middle(), area.h / count as f32);
    let (heading, heading_rise) =
        if last.is_some() { ("Vote in round", 1.9) } else { ("Input", 0.5) };
    scene.text_middle(
        Point::new(left + boxes_width / 2.0, area.y - size * heading_rise),
        heading,
        plain.muted(),
    );
    for (index, round) in rounds.iter().enumerate().filter(|_| last.is_some()) {
        let at = Point::new(column(index), area.y - size * 0.5);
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
            let rect = Rect::around(Point::new(column(index), y), half_width, half_height);
            draw_tag(scene, rect, "value");
            if *value == 1 {
                scene.rect(rect, TAG_RADIUS, Style::fill(Token::Gray).alpha(45));
            }
            scene.text_middle(rect.center(), value.to_string(), plain.bold());
            scene.add_hit(hit(rect).symbol("value"));
            if index == EARLY_ROUNDS && gap > 0.0 {
                scene.text_middle(
                    Point::new(left + column_width * EARLY_ROUNDS as f32 + gap / 2.0, y),
                    "…",
                    plain.muted(),
                );
            }
        }
        let at = Point::new(left + boxes_width + status_width / 2.0 + 3.0, y);
        if let Some((text, _, symbol, ink)) = outcome(&history) {
            let rect = Rect::around(at, status_width / 2.0 - 2.0, half_height);
            draw_tag(scene, rect, symbol);
            scene.text_middle(at, text, plain.token(ink));
            scene.add_hit(hit(rect).symbol(symbol));
        } else {
            scene.text_middle(at, "undecided", plain);
        }
    }
}
