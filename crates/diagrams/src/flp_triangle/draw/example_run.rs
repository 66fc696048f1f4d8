//! The example run next to the triangle: a table with a column for each process and a row for each
//! step. Where there is no room for it, one row shows the current state of each process.

use super::round::{self, Part};
use super::{Picture, write_lines};
use crate::flp_triangle::claim::Witness;
use crate::flp_triangle::report::ReportInput;
use crate::flp_triangle::text;
use crate::kit::parts::label::first_fit;
use figure::RunTarget;
use machine::{NodeId, NodeSet};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};

/// The rules of Ben-Or's protocol that explain the rows.
const RULE: &str =
    "A process proposes a value if it sees a majority. Deciding takes two proposals.";

/// A row of the table.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    Start,
    Seen,
    Senders,
    Delayed,
    Proposal,
    Ballot,
    End,
}

impl Step {
    fn all(witness: Witness) -> &'static [Self] {
        use Step::{Ballot, Delayed, End, Proposal, Seen, Senders, Start};
        match witness {
            Witness::Undecided | Witness::Middle => &[Start, Delayed, Seen, Proposal, End],
            Witness::Coin => &[Start, Seen, Proposal, End],
            Witness::WaitOne => &[Start, Delayed, Seen, End],
            Witness::WaitAll => &[Start, Seen, End],
            Witness::AfterGst => &[Start, Ballot, Senders, End],
            Witness::Rounds => &[Start, Senders, End],
            Witness::AlwaysZero => &[Start, End],
        }
    }

    fn label(self) -> &'static str {
        match self {
            Self::Start => "Starts with",
            Self::Seen => "Values it sees",
            Self::Senders => "Hears from",
            Self::Delayed => "An adversary delays",
            Self::Proposal => "Proposes",
            Self::Ballot => "Latest ballot",
            Self::End => "Ends with",
        }
    }

    /// Returns the long and the short text of a cell, and the legend symbol of its box, if any.
    fn cell(self, part: &Part) -> Option<(String, String, &'static str)> {
        let value = |value: u8| (value.to_string(), value.to_string(), "value");
        let plain = |long: String, short: String| (!long.is_empty()).then_some((long, short, ""));
        match self {
            Self::Start => part.start.map(value),
            Self::Seen => {
                let all: Vec<String> = part.seen.iter().map(u8::to_string).collect();
                let ones = part.seen.iter().filter(|it| **it == 1).count();
                let counts = format!("{ones}×1 {}×0", all.len() - ones);
                plain(all.join(if all.len() == 2 { " and " } else { ", " }), counts)
            }
            Self::Senders => {
                let all: Vec<String> = part.senders.iter().map(|it| it.to_string()).collect();
                plain(all.join(", "), all.len().to_string())
            }
            Self::Delayed if part.start.is_none() => None,
            Self::Delayed => match part.delayed[..] {
                [] => None,
                [(from, bit)] => Some((format!("{from}'s {bit}"), bit.to_string(), "delayed")),
                [(_, bit), ..] => Some((format!("every {bit}"), bit.to_string(), "delayed")),
            },
            Self::Proposal => match part.proposal {
                Some(bit) => plain(bit.to_string(), bit.to_string()),
                None => plain("nothing".to_owned(), "no".to_owned()).filter(|_| part.has_proposed),
            },
            Self::Ballot => part.began.and_then(|it| plain(it.to_string(), it.to_string())),
            Self::End => match part.decision {
                Some(bit) => Some((format!("decides {bit}"), format!("decides {bit}"), "decision")),
                None if part.crashed => Some(("crashes".to_owned(), "×".to_owned(), "crash")),
                None => part.next.map(value),
            },
        }
    }
}

/// Draws the box with this legend symbol.
pub fn draw_tag(scene: &mut Scene, rect: Rect, symbol: &str) {
    let plain = Style::stroke(Token::Ink, 1.5).filled(Token::Surface);
    let style = match symbol {
        "decision" => plain.filled(Token::Yellow),
        "crash" => plain.outlined(Token::Gray, 1.5).dashed(),
        "delayed" => Style::stroke(Token::Orange, 1.5),
        _ => plain,
    };
    if symbol == "delayed" {
        scene.rect(rect, 6.0, Style::fill(Token::Orange).alpha(36));
    }
    scene.rect(rect, 6.0, style);
}

/// Draws a cell with the longest text that fits. A short text has one line for each word.
fn draw_cell(scene: &mut Scene, rect: Rect, (long, short, symbol): (&str, &str, &str), size: f32) {
    let style = match symbol {
        "value" => TextStyle::new(size + if long.len() == 1 { 5.0 } else { 0.0 }).bold(),
        "decision" => TextStyle::new(13.0).token(Token::Night),
        _ => TextStyle::new(size),
    };
    if !symbol.is_empty() {
        draw_tag(scene, rect, symbol);
    }
    if first_fit(scene, rect.inset(1.0, -2.0), rect.center(), &[long], style.middle()).is_none() {
        let cramped = symbol == "decision" && (rect.w < 46.0 || rect.h < 26.0);
        let short = if cramped { short.trim_start_matches("decides ") } else { short };
        let top = rect.center().y - 7.0 * short.matches(' ').count() as f32;
        for (line, word) in short.split(' ').enumerate() {
            let at = Point::new(rect.center().x, top + 14.0 * line as f32);
            let style = TextStyle::new(13.0).token(style.token).middle();
            first_fit(scene, rect.inset(-2.0, -12.0), at, &[word], style);
        }
    }
}

fn report<'a>(picture: &Picture<'a>) -> ReportInput<'a> {
    ReportInput { params: picture.params, run: picture.run, now: picture.run.playhead().now() }
}

fn process_hit(picture: &Picture<'_>, node: NodeId, rect: Rect) -> Hit {
    let label = text::story(picture.params, picture.run).describe_process(node);
    Hit::new(RunTarget::Process(&node.to_string()), label, rect)
}

/// Draws the current state of each process in one row, with the run's outcome below it.
pub fn draw_summary(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (count, round) = (picture.params.processes as usize, round::shown(picture));
    let room = area.w / count as f32;
    for node in NodeSet::first(count).iter() {
        let part = round::part(picture, node, round);
        let cell = Step::End.cell(&part).or_else(|| Step::Start.cell(&part));
        let (long, short, symbol) = cell.unwrap_or_default();
        let long = format!("{node}: {}{long}", if symbol == "value" { "value " } else { "" });
        let at = Point::new(area.x + room * (node.index() as f32 + 0.5), area.y + 18.0);
        let rect = Rect::around(at, (room / 2.0 - 4.0).clamp(1.0, 46.0), 11.0);
        draw_cell(scene, rect, (&long, &short, symbol), 13.0);
        scene.add_hit(process_hit(picture, node, rect).symbol(symbol));
    }
    let (at, bold) = (Point::new(area.center().x, area.y + 44.0), TextStyle::new(13.0).bold());
    write_lines(scene, at, &report(picture).annotation(), bold.middle(), area.w);
}

/// Draws the table with its title and the run's outcome.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (witness, report) = (Witness::of(picture.params), report(picture));
    let (size, round) = (if area.w > 300.0 { 15.0 } else { 13.0 }, round::shown(picture));
    let (plain, middle) = (TextStyle::new(size), area.center().x);
    let part = round.map_or_else(|| "One run".to_owned(), |round| format!("Round {round}"));
    let title = format!("{part} of {}", witness.protocol_name());
    let (top, bold) = (Point::new(middle, area.y + 10.0), plain.bold().middle());
    let mut y = write_lines(scene, top, &title, bold, area.w);
    let rule = if round.is_some() { RULE } else { witness.method() };
    let (note, small) = (report.outside_model().unwrap_or(rule), TextStyle::new(size.min(14.0)));
    y = write_lines(scene, Point::new(middle, y), note, small.muted().middle(), area.w);
    let repeats = report.repeats();
    let (left, right) = (size * 6.4, if repeats { 22.0 } else { 0.0 });
    let (mut steps, count) = (Step::all(witness).to_vec(), picture.params.processes as usize);
    let (room, top) = ((area.w - left - right) / count as f32, y + size * 2.2);
    steps.retain(|step| *step != Step::Seen || room >= 26.0);
    let pitch = (area.bottom() - 38.0 - top) / steps.len() as f32;
    let row = |index: usize| top + pitch * (index as f32 + 0.5);
    scene.text_middle(Point::new(area.x, top - 12.0), "Process", small);
    for (index, step) in steps.iter().enumerate() {
        let y = top + pitch * index as f32;
        let ends = [area.x, area.right() - right].map(|x| Point::new(x, y));
        scene.line(ends[0], ends[1], Style::stroke(Token::Line, 1.0));
        if repeats && matches!(step, Step::Start | Step::End) {
            let band =
                Rect::new(area.x + left, y + 3.0, room * count as f32, (pitch - 6.0).max(1.0));
            scene.rect(band, 6.0, Style::fill(Token::Red).alpha(22));
        }
        let lines = metrics::wrap(step.label(), small.font, left).len() as f32;
        let at = Point::new(area.x, row(index) - (lines - 1.0) * (small.font.size + 4.0) / 2.0);
        write_lines(scene, at, step.label(), small, left);
    }
    for node in NodeSet::first(count).iter() {
        let x = area.x + left + room * (node.index() as f32 + 0.5);
        let half = (room / 2.0 - 2.0).max(1.0);
        let head = Rect::around(Point::new(x, top - 12.0), half, 12.0);
        scene.text_middle(head.center(), node.to_string(), bold);
        scene.add_hit(process_hit(picture, node, head).symbol("process"));
        let part = round::part(picture, node, round);
        for (index, step) in steps.iter().enumerate() {
            let Some((long, short, symbol)) = step.cell(&part) else { continue };
            let half = half.min(if symbol == "value" { 20.0 } else { 36.0 });
            let rect = Rect::around(Point::new(x, row(index)), half, (pitch * 0.34).min(19.0));
            draw_cell(scene, rect, (&long, &short, symbol), size);
            let hit = Hit { focusable: false, ..process_hit(picture, node, rect) };
            scene.add_hit(hit.symbol(symbol));
        }
    }
    if repeats {
        let x = area.right() - right;
        draw_loop(scene, Point::new(x, row(steps.len() - 1)), Point::new(area.right(), row(0)));
    }
    let style = if repeats { bold.token(Token::Red) } else { bold };
    let at = Point::new(middle, area.bottom() - 16.0);
    write_lines(scene, at, &report.annotation(), style, area.w + 20.0);
}

/// Draws an arrow that leaves the last row at `from`, and returns to the first around `corner`.
fn draw_loop(scene: &mut Scene, from: Point, corner: Point) {
    let (turn, tip) = (Point::new(corner.x, from.y), Point::new(from.x, corner.y));
    let path = scene.path().move_to(from).line_to(turn.offset(-10.0, 0.0));
    path.cubic_to(turn, turn, turn.offset(0.0, -10.0))
        .line_to(corner.offset(0.0, 10.0))
        .cubic_to(corner, corner, corner.offset(-10.0, 0.0))
        .line_to(tip.offset(8.0, 0.0))
        .draw(Style::stroke(Token::Red, 2.5));
    let head = [tip, tip.offset(11.0, -6.5), tip.offset(11.0, 6.5)];
    scene.path().polyline(head).close().draw(Style::fill(Token::Red));
}
