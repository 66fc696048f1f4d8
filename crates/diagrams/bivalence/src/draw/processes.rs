//! The process view: each process's state, beside the messages that are on their way to it.

use super::Picture;
use crate::execution::{PendingMessage, ProcessSummary};
use crate::game::name;
use crate::target::BivalenceTarget;
use crate::text;
use diagram_kit::parts::label::{first_fit, labelled_box};
use figure::RunTarget;
use i18n::tr;
use machine::NodeId;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The width from which the view uses larger text and longer arrows.
const WIDE: f32 = 560.0;

/// The size limits of a message's cell in an inbox.
const CELL_WIDTH_MIN: f32 = 270.0;
const CELL_HEIGHT_MIN: f32 = 19.0;
const CELL_HEIGHT_MAX: f32 = 66.0;

/// The height of the column headings.
const HEADER_HEIGHT: f32 = 26.0;
/// The space for a message's mark, at the left of its cell.
const MARK_WIDTH: f32 = 16.0;

/// Draws one row for each process into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let snapshot = picture.snapshot;
    let (header, body) = area.inset(12.0, 6.0).split_top(HEADER_HEIGHT);
    let card_width = (body.w * 0.36).min(230.0);
    let (cards, inboxes) = body.split_left(card_width);
    let arrow_width = if area.w >= WIDE { 44.0 } else { 16.0 };
    let (_, inboxes) = inboxes.split_left(arrow_width);
    let style = TextStyle::new(if area.w >= WIDE { 15.0 } else { 13.0 });
    for (x, titles) in [
        (cards.x, [tr!("Process"), ""]),
        (inboxes.x, [tr!("Messages on their way to it"), tr!("Messages")]),
    ] {
        first_fit(scene, header, Point::new(x, header.center().y), &titles, style.bold());
    }
    let height = body.h / snapshot.summaries.len().max(1) as f32;
    for (index, summary) in snapshot.summaries.iter().enumerate() {
        let row = |column: Rect| {
            Rect { y: body.y + index as f32 * height, h: height, ..column }
                .inset(0.0, height / 16.0)
        };
        let (node, card, inbox) = (NodeId(index as u8), row(cards), row(inboxes));
        let idle_for = (snapshot.step > 0).then_some(snapshot.waits[index]);
        draw_card(scene, (card, style), (node, summary), idle_for);
        let messages: Vec<_> =
            snapshot.messages.iter().filter(|message| message.to == node).collect();
        if !messages.is_empty() {
            let [from, to] =
                [inbox.x - 3.0, card.right() + 3.0].map(|x| Point::new(x, card.center().y));
            scene.line(from, to, Style::stroke(Color::Gray, 1.5));
            scene.arrow_head(from, to, 4.5, Style::stroke(Color::Gray, 1.5));
        }
        draw_inbox(scene, (inbox, style), &messages, snapshot.step);
    }
}

fn draw_card(
    scene: &mut Scene,
    (card, style): (Rect, TextStyle),
    (node, summary): (NodeId, &ProcessSummary),
    idle_for: Option<u32>,
) {
    let (process, activity) = (name(node), activity(idle_for));
    let brief = summary.value.map_or(process.clone(), |value| tr!("{process} prefers {value}"));
    let (title, fill, style) = match (summary.decided, summary.value.zip(summary.since)) {
        _ if summary.dead => (tr!("{process} has crashed"), Color::Surface, style.muted()),
        (Some(value), _) => {
            (tr!("{process} decided {value}"), Color::Yellow, style.color(Color::Night))
        }
        (None, Some((value, round))) => {
            (tr!("{process} prefers {value} since round {round}"), Color::Surface, style)
        }
        (None, None) => (brief.clone(), Color::Surface, style),
    };
    let brief = if summary.decided.is_some() { &process } else { &brief };
    let small = TextStyle::new(13.0).color(style.color);
    let round = summary.round.map_or(summary.phase.clone(), |round| tr!("round {round}"));
    // Each line lists its alternative texts, longest first.
    let lines: [(&[&str], _); 3] =
        [(&[&title, brief, &process], style.bold()), (&[&round], style), (&[&activity], small)];
    let line_count = if summary.dead { 1 } else { 3 };
    labelled_box(scene, card, Style::stroke(Color::Ink, 1.5).filled(fill), &lines[..line_count]);
    let label = if summary.dead {
        title
    } else {
        tr!("{process}: {phase}, {activity}", phase = summary.phase)
    };
    scene.add_hit(Hit::pointer_only(BivalenceTarget::Process(node.0), label, card));
}

/// Describes the number of deliveries since a process's last step: `None` before the run begins.
fn activity(idle_for: Option<u32>) -> String {
    match idle_for {
        None => tr!("has not taken a step yet").to_owned(),
        Some(0) => tr!("received the last delivery").to_owned(),
        Some(count) => tr!("has been idle for {deliveries}", deliveries = text::deliveries(count)),
    }
}

/// Draws the messages to one process, oldest first. The last cell counts any that do not fit.
fn draw_inbox(
    scene: &mut Scene,
    (area, style): (Rect, TextStyle),
    messages: &[&PendingMessage],
    step: u32,
) {
    let columns = ((area.w / CELL_WIDTH_MIN) as usize).max(1);
    let rows_max = (area.h / CELL_HEIGHT_MIN) as usize;
    let rows = messages.len().div_ceil(columns).min(rows_max).max(1);
    let (width, height) = (area.w / columns as f32, (area.h / rows as f32).min(CELL_HEIGHT_MAX));
    let top = area.center().y - height * rows as f32 / 2.0;
    let cell = |index: usize| {
        let (column, row) = ((index % columns) as f32, (index / columns) as f32);
        Rect::new(area.x + column * width, top + row * height, width, height).inset(2.0, 1.5)
    };
    let capacity = rows * columns;
    let listed = if messages.len() > capacity { capacity - 1 } else { messages.len() };
    if listed < messages.len() {
        let (more, rect) = (tr!("and {count} more", count = messages.len() - listed), cell(listed));
        first_fit(scene, area, rect.center(), &[&more], style.middle().muted());
    }
    for (index, message) in messages.iter().take(listed).enumerate() {
        let (rect, from, to) = (cell(index), name(message.from), name(message.to));
        let sender = tr!("From {from}");
        let content = tr!("From {from}: {content}", content = text::paraphrase(&message.payload));
        let age = match step - message.since {
            0 => tr!("just sent").to_owned(),
            age => tr!("delayed for {deliveries}", deliveries = text::deliveries(age)),
        };
        let style = if message.is_ready { style } else { style.muted() };
        let lines: [(&[&str], _); 2] =
            [(&[&content, &sender], style), (&[&age], TextStyle::new(13.0).muted())];
        let (mark, text_area) = rect.split_left(MARK_WIDTH);
        scene.rect(
            rect,
            6.0,
            Style::fill(Color::Blue).alpha(if message.is_ready { 28 } else { 10 }),
        );
        labelled_box(scene, text_area, Style::fill(Color::Surface).alpha(0), &lines);
        draw_message_mark(scene, mark.center().offset(2.0, 0.0), message.is_ready);
        let label = tr!("Message from {from} to {to}");
        let symbol = if message.is_ready { "ready" } else { "later" };
        scene
            .add_hit(Hit::pointer_only(RunTarget::Message(message.id), label, rect).symbol(symbol));
    }
}

/// Draws the mark of a message, filled if the message can be processed now.
pub fn draw_message_mark(scene: &mut Scene, at: Point, is_ready: bool) {
    let style = Style::stroke(Color::Ink, 1.25);
    let style = if is_ready { style.filled(Color::Ink) } else { style };
    scene.mark(at, Shape::Circle, 3.0, style);
}
