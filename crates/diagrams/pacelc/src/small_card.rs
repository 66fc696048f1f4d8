//! Draws a leaf that shows only its outcome: one that is not chosen, or any leaf of the summary.

use super::annotations::duration;
use super::class::{PA_EC, PA_EL, PC_EC, PC_EL};
use super::layout::typography;
use super::leaf::{self, Card};
use super::meter::Quantity;
use super::moment::Moment;
use super::tree::Tree;
use diagram_kit::cast::{self, Fill, Status, Value};
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};
use sim::LossReason;
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::text;

/// The height of a card beside a stage, without the cause of a stale read.
const HEIGHT: f32 = 88.0;
/// The height of a card above or below a stage.
pub const STRIP_HEIGHT: f32 = 44.0;

/// The result of a leaf that has none yet.
const NO_RESULT: &str = "\u{2013}";

/// The height of the drawing and the words that explain a stale read.
const CAUSE_HEIGHT: f32 = 48.0;

/// The style of a unit or a duration.
const DETAIL: TextStyle = TextStyle::new(13.0).middle();

/// Returns the height of the leaf with an index beside a stage. It has room for the cause of a
/// stale read if it expects one, and for two measurements under steady traffic.
pub fn height(tree: &Tree<'_>, index: usize) -> f32 {
    let is_low = leaf::ALL[index].consistent && !tree.at.params.values.is_steady();
    if is_low { HEIGHT } else { HEIGHT + CAUSE_HEIGHT }
}

/// Draws the card of the leaf with an index.
pub fn draw(tree: &Tree<'_>, (index, card): (usize, &Card), area: Rect, scene: &mut Scene) {
    let (settings, mut text) = (&tree.at.params.values, typography(area));
    let moment = Moment::new(tree.leaf_runs, index, tree.at.report.now);
    let is_strip = area.h <= STRIP_HEIGHT;
    let has_cause = area.h > HEIGHT && !settings.is_steady() && !card.awaits_read;
    let has_cause = has_cause && moment.missed_copy().is_some();
    card.draw_frame(area, true, scene);
    card.add_hits(area, "", settings, scene);
    let spans = [
        Fixed(if is_strip { 21.0 } else { 34.0 }),
        Share(1.0),
        Fixed(if has_cause { CAUSE_HEIGHT } else { 0.0 }),
    ];
    let [title, result, cause] = area.inset(4.0, if is_strip { 3.0 } else { 5.0 }).rows(spans, 0.0);
    text.outcome.font.size += if is_strip { 0.0 } else { 1.0 };
    card.draw_title(title, (text.label, true), settings, scene);
    match card.awaits_read {
        true => draw_result(result, (NO_RESULT, &[]), text.note, scene),
        false => draw_outcome(tree, (index, card), result, text.outcome, scene),
    }
    if has_cause {
        draw_missed_copy(&moment, cause, scene);
    }
}

/// Draws the copy that a stale read has missed, on its way to the replica that answered.
fn draw_missed_copy(moment: &Moment<'_>, area: Rect, scene: &mut Scene) {
    let (Some((value, copy)), Some(read)) = (moment.missed_copy(), moment.read()) else { return };
    let (row, line) = area.split_top(area.h - 20.0);
    let at = |share: f32| Point::new(row.x + row.w * share, row.center().y);
    let (value, radius) = (text::value(value), cast::MESSAGE_RADIUS);
    let held = moment.replay.value(read.home, read.request.invoked).map_or_default(text::value);
    scene.line(at(0.08), at(0.8), Style::stroke(Color::Line, 1.25));
    let replica = Rect::around(at(0.8), radius + 1.5, radius + 1.5);
    cast::node_body(scene, replica, &Value::new(held, Fill::Hollow), Status::Running);
    let token = Value::new(&*value, Fill::Solid);
    cast::trail(scene, (at(0.34), at(0.08)), &token);
    cast::token(scene, Rect::around(at(0.34), cast::half_width(&token), radius), &token);
    let words = match copy.loss {
        None => tr!("{value} is on its way"),
        Some(LossReason::Cut) => tr!("{value} is blocked"),
        Some(_) => tr!("{value} was lost"),
    };
    if copy.loss.is_some() {
        cast::cross(scene, at(0.56));
    }
    scene::label::try_fit(scene, line.inset(-3.0, 0.0), line.center(), &[&words], DETAIL.muted());
}

/// Writes the outcome of a leaf's latest read, or under steady traffic its measurements.
pub fn draw_outcome(
    tree: &Tree<'_>,
    (index, card): (usize, &Card),
    area: Rect,
    style: TextStyle,
    scene: &mut Scene,
) {
    let moment = Moment::new(tree.leaf_runs, index, tree.at.report.now);
    let is_hidden = card.awaits_read && tree.play.is_playing;
    match (tree.at.params.values.is_steady(), moment.read().or(moment.begun().last().copied())) {
        (true, _) if card.tally.requests > 0 && !is_hidden => {
            draw_measurements(card, area, style, scene);
        }
        (false, Some(exchange)) => {
            let ClientBox { activity: [long, _], color } = moment.outcome(&exchange.request);
            let took = duration(&exchange.request, index / 2, moment.time);
            // The choice for partitions selects the store, and so changes this time too.
            let is_generic = !card.is_chosen() || tree.at.params.values.is_generic();
            let explained = took.as_ref().filter(|_| is_generic).map(|time| match card.class {
                PC_EC => tr!("{time} via leader"),
                PA_EC => tr!("{time} via quorum"),
                PC_EL | PA_EL => time.clone(),
            });
            let details: Vec<&str> = explained.iter().chain(&took).map(String::as_str).collect();
            draw_result(area, (&long, &details), style.color(color), scene);
        }
        _ => draw_result(area, (NO_RESULT, &[]), style, scene),
    }
}

/// Writes the price of a choice as its card does, and the other measurement unless that is zero.
fn draw_measurements(card: &Card, area: Rect, style: TextStyle, scene: &mut Scene) {
    let (tally, [price, other]) = (card.tally, card.quantities(Time::ZERO));
    let is_harm = |quantity| match quantity {
        Quantity::Failed => tally.failed > 0,
        Quantity::Latency(_) => tally.median_fails,
        Quantity::Stale => tally.stale > 0,
    };
    let color = if is_harm(price) { Color::Red } else { Color::Ink };
    if !is_harm(other) || area.h < 2.0 * DETAIL.font.line_height() {
        let (number, [_, units @ ..]) = price.texts(tally);
        let units = units.each_ref().map(String::as_str);
        return draw_result(area, (&number, &units), style.color(color), scene);
    }
    let text = detail(style);
    for (row, quantity, style) in [(0, price, text.bold().color(color)), (1, other, text)] {
        let (number, [_, units @ ..]) = quantity.texts(tally);
        let wordings = units.map(|unit| tr!("number and unit" => "{number} {unit}"));
        scene.fit_text(area.row(row, 2, 0.0), &wordings.each_ref().map(String::as_str), style);
    }
}

/// Writes a result, and a detail in the first of its wordings that fits. The detail is below the
/// result, or beside it in a low area.
fn draw_result(area: Rect, (main, details): (&str, &[&str]), style: TextStyle, scene: &mut Scene) {
    let (text, line) = (detail(style), 1.35 * style.font.size);
    let Some(longest) = details.first() else {
        scene.fit_text(area.centered(area.w, area.h.min(2.0 * line)), &[main], style);
        return;
    };
    if area.h < 1.6 * line {
        let (width, room) = (text_width(main, style.font), area.w - 6.0);
        let mut widths = details.iter().map(|it| text_width(it, text.font));
        let rest = widths.find(|it| width + it <= room).unwrap_or(room - width);
        let (first, second) = area.centered(width + 6.0 + rest, area.h).split_left(width);
        scene.fit_text(first, &[main], style);
        scene.fit_text(second.split_left(5.0).1, details, text);
        return;
    }
    let lines = if text_width(longest, text.font) > area.w { 3.0 } else { 2.0 };
    let room = area.centered(area.w, area.h.min(lines * line));
    let (first, second) = room.split_top(line.min(room.h / 2.0));
    scene.fit_text(first, &[main], style);
    scene.fit_text(second.inset(-1.0, 0.0), details, text);
}

/// Returns the style of the detail that follows a result.
fn detail(result: TextStyle) -> TextStyle {
    TextStyle::new((result.font.size - 2.0).max(DETAIL.font.size)).middle()
}
