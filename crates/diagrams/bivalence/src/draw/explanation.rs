//! The explanation view, which illustrates the steps of the FLP proof in four panels:
//!
//! - *Inputs*: the eight initial configurations in a row, some of which are bivalent.
//! - *Diamond*: two deliveries that commute, as two paths from the top to the bottom.
//! - *Delay*: a delivery that would end bivalence now, beside a *detour* that delivers other
//!   messages first and stays bivalent.
//! - *Probability*: a chart, which the module `probability` draws.
//!
//! The key `proof` can also select a picture of the modules `round`, `futures` and `chain`.

use super::{ExplanationTab, MARGIN, Picture, glyph, heading};
use crate::game::{self, event};
use crate::snapshot::{ConfigStatus, DelayExplanation, Diamond, Endpoints};
use crate::target::BivalenceTarget;
use crate::text;
use figure::sentences;
use i18n::{tr, translate};
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, metrics};

/// The smallest area that shows all steps in a grid instead of in tabs.
const GRID_WIDTH: f32 = 760.0;
const GRID_HEIGHT: f32 = 420.0;

/// The line height of a caption.
const LINE_HEIGHT: f32 = 15.0;

/// The space above and below an illustration.
const HEADING_HEIGHT: f32 = 40.0;
const CAPTION_HEIGHT: f32 = 40.0;
/// The height that the heading, the caption and their padding take together.
const RESERVED_HEIGHT: f32 = 90.0;
/// The gap between the end of an edge and a configuration.
const EDGE_GAP: f32 = 3.0;
/// The offset of a label from the middle of a sloping edge.
const LABEL_DX: f32 = 10.0;
const LABEL_RISE: f32 = 3.0;
/// The vertical distance between configurations above which every edge has a label.
const LABELLED_ROW_MIN: f32 = 24.0;

/// Draws all steps side by side if `area` is large enough, and otherwise the chosen step.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    if area.w >= GRID_WIDTH && area.h >= GRID_HEIGHT && !picture.is_tab_fixed {
        return draw_all(picture, area, scene);
    }
    let has_tabs = !scene.print && !picture.is_tab_fixed;
    let tabs_height = if has_tabs { 30.0 } else { 6.0 };
    let (body, tabs) = area.split_top(area.h - tabs_height);
    if has_tabs {
        draw_tabs(picture, scene, tabs);
    }
    match picture.tab {
        ExplanationTab::Delay => draw_delay(picture, scene, body),
        ExplanationTab::Diamond => draw_commuting(picture, scene, body),
        ExplanationTab::Inputs => draw_inputs(picture, scene, body),
        ExplanationTab::Probability => super::probability::draw(picture, scene, body),
        ExplanationTab::Round => super::round::draw(picture, scene, body),
        ExplanationTab::Futures => super::futures::draw_tree(picture, scene, body),
        ExplanationTab::Chain => super::chain::draw(picture, scene, body),
        ExplanationTab::Moments => super::futures::draw_moments(picture, scene, body),
        ExplanationTab::Flip => super::futures::draw_flip(scene, body),
        // A puzzle draws itself, in place of every view.
        ExplanationTab::Starts
        | ExplanationTab::Column
        | ExplanationTab::Orders
        | ExplanationTab::Wall(_) => {}
    }
}

fn draw_all(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let top_share = 0.45;
    let (top, bottom) = area.split_top((area.h * top_share).round());
    let [(inputs, commuting), (delay, probability)] =
        [top, bottom].map(|row| row.inset(0.0, 3.0).split_left(area.w / 2.0));
    draw_inputs(picture, scene, inputs);
    draw_commuting(picture, scene, commuting);
    draw_delay(picture, scene, delay);
    super::probability::draw(picture, scene, probability);
    let hairline = Style::stroke(Color::Line, 1.25);
    scene.line(
        Point::new(probability.x, area.y),
        Point::new(probability.x, area.bottom()),
        hairline,
    );
    scene.line(Point::new(area.x, bottom.y), Point::new(area.right(), bottom.y), hairline);
}

fn draw_tabs(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let (tab_gap, hit_padding, hit_height) = (16.0, 6.0, 26.0);
    let mut x = area.x + MARGIN;
    for (tab, id, label) in ExplanationTab::ALL {
        let label = translate(label);
        let width = metrics::text_width(label, TEXT.font);
        let at = Point::new(x, area.y + 13.0);
        let is_selected = picture.tab == tab;
        scene.text_middle(at, label, if is_selected { TEXT } else { TEXT.muted() });
        if is_selected {
            let underline = at.offset(0.0, 9.0);
            scene.line(underline, underline.offset(width, 0.0), Style::stroke(Color::Ink, 1.5));
        }
        let rect = Rect::new(x - hit_padding, area.y + 1.0, width + 2.0 * hit_padding, hit_height);
        scene.add_hit(Hit::new(BivalenceTarget::Lens(id), tr!("Proof step: {label}"), rect));
        x += width + tab_gap;
    }
}

/// Draws a caption at the bottom of `area`. Each sentence has its own line, unless one is too long.
pub(super) fn draw_caption(scene: &mut Scene, area: Rect, mut lines: Vec<String>) {
    let text_style = TEXT.middle();
    let room = area.w - 16.0;
    let fits = |text: &String| metrics::text_width(text, text_style.font) <= room;
    if !lines.iter().all(fits) {
        let caption = lines.iter().fold(String::new(), |text, next| sentences(&text, next));
        lines = metrics::wrap(&caption, text_style.font, room);
    }
    let last_line_y = area.bottom() - 9.0;
    let top = last_line_y - LINE_HEIGHT * (lines.len() as f32 - 1.0);
    for (line, text) in lines.into_iter().enumerate() {
        let y = top + LINE_HEIGHT * line as f32;
        scene.text_middle(Point::new(area.center().x, y), text, text_style);
    }
}

/// Returns the radius of a configuration, which grows with the height of the illustration.
fn glyph_radius(area: Rect) -> f32 {
    ((area.h - RESERVED_HEIGHT) * 0.1).clamp(14.0, 18.0)
}

/// Names an event that is possible now, by the author's letter if its message has one.
fn pending_name(picture: &Picture<'_>, (to, from): Endpoints) -> String {
    let message = picture.run.ready(picture.snapshot.step, (to, from));
    let letter = message.and_then(|message| picture.run.annotations.letter(&message));
    letter.map_or_else(|| event(to, from), String::from)
}

fn draw_delay(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let current = picture.status(picture.snapshot.step);
    let Some(delay) = &picture.snapshot.delay else {
        heading(scene, area, tr!("Delaying a message"));
        let lines = vec![tr!("No message is left to deliver.").to_owned()];
        return draw_caption(scene, area, lines);
    };
    let (receiver, sender) = delay.pair;
    let name = pending_name(picture, delay.pair);
    let must_wait = !delay.path.is_empty();
    let process = game::name(receiver);
    let title = match (must_wait, game::suspected(sender).is_some()) {
        (true, true) => tr!("Why {process}'s suspicion must wait"),
        (true, false) => tr!("Why {message} must wait", message = name),
        (false, true) => tr!("Must {process}'s suspicion be delayed?"),
        (false, false) => tr!("Must {message} be delayed?", message = name),
    };
    heading(scene, area, &title);
    let radius = glyph_radius(area);
    let top = Point::new(area.center().x, area.y + HEADING_HEIGHT + radius);
    if must_wait {
        draw_detour(picture, scene, area, (top, current, radius), delay);
    } else {
        let end = Point::new(top.x, area.y + area.h * 0.62);
        draw_edge(scene, (top, end, radius), (&name, true));
        glyph::draw(scene, end, delay.if_delivered, radius);
    }
    glyph::draw(scene, top, current, radius);
    draw_caption(
        scene,
        area,
        text::delay_caption(delay, current, &|pair| pending_name(picture, pair)),
    );
}

/// Draws the immediate delivery on the right, and the path that stays bivalent on the left.
fn draw_detour(
    picture: &Picture<'_>,
    scene: &mut Scene,
    area: Rect,
    (top, current, radius): (Point, ConfigStatus, f32),
    delay: &DelayExplanation,
) {
    let name = pending_name(picture, delay.pair);
    let bottom = area.bottom() - CAPTION_HEIGHT - radius;
    let (detour_share, immediate_share) = (0.27, 0.74);
    let right = Point::new(area.x + area.w * immediate_share, top.y + (bottom - top.y) * 0.5);
    draw_edge(scene, (top, right, radius), (&name, false));
    glyph::draw(scene, right, delay.if_delivered, radius);
    let text = text::short(delay.if_delivered.valency);
    scene.text_middle(right.offset(radius + 8.0, 0.0), text, TEXT);
    // A message that arrives too late is drawn as an extra step that changes nothing.
    let mut path: Vec<(String, ConfigStatus)> =
        delay.path.iter().map(|((to, from), status)| (event(*to, *from), *status)).collect();
    path[0].0 = pending_name(picture, delay.path[0].0);
    if delay.late {
        let last = path.last().map_or(current, |(_, status)| *status);
        path.push((tr!("{name}, late, ignored"), last));
    }
    let row_height = (bottom - top.y) / path.len() as f32;
    let fitting_radius = (row_height * 0.42).max(5.0);
    let radius = radius.min(fitting_radius);
    let x = area.x + area.w * detour_share;
    let mut from = top;
    let length = path.len();
    for (index, (label, status)) in path.into_iter().enumerate() {
        let to = Point::new(x, top.y + row_height * (index as f32 + 1.0));
        let style = Style::stroke(Color::Red, 2.25);
        scene.line(from.toward(to, radius + EDGE_GAP), to.toward(from, radius + EDGE_GAP), style);
        let at = from.lerp(to, 0.5);
        let text_style = TEXT.bold().color(Color::Red);
        if index == 0 {
            scene.text_middle(at.offset(-LABEL_DX, -LABEL_RISE), label, text_style.end());
        } else if row_height > LABELLED_ROW_MIN || index + 1 == length {
            scene.text_middle(at.offset(12.0, 0.0), label, text_style);
        }
        glyph::draw(scene, to, status, radius);
        from = to;
    }
}

/// Draws a labelled edge between two configurations: red if chosen, and otherwise dashed.
fn draw_edge(
    scene: &mut Scene,
    (from, to, radius): (Point, Point, f32),
    (name, is_chosen): (&str, bool),
) {
    let (style, text_style) = if is_chosen {
        (Style::stroke(Color::Red, 2.25), TEXT.bold().color(Color::Red))
    } else {
        (Style::stroke(Color::Gray, 1.5).dashed(), TEXT.muted())
    };
    scene.line(from.toward(to, radius + EDGE_GAP), to.toward(from, radius + EDGE_GAP), style);
    let (dx, text_style) =
        if to.x < from.x { (-LABEL_DX, text_style.end()) } else { (LABEL_DX, text_style) };
    scene.text_middle(from.lerp(to, 0.5).offset(dx, -LABEL_RISE), name, text_style);
}

fn draw_commuting(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    heading(scene, area, tr!("Two deliveries commute"));
    let current = picture.status(picture.snapshot.step);
    let Some(diamond) = &picture.snapshot.diamond else {
        let lines =
            vec![tr!("No two pending deliveries go to different processes here.").to_owned()];
        return draw_caption(scene, area, lines);
    };
    let Diamond { events, sides, end, same } = diamond;
    let radius = glyph_radius(area);
    let (top, bottom) = (area.y + 38.0 + radius, area.bottom() - CAPTION_HEIGHT - radius);
    let middle = (top + bottom) / 2.0;
    let x = area.center().x;
    let half_width = (area.w * 0.25).min(110.0);
    let (up, down) = (Point::new(x, top), Point::new(x, bottom));
    let (left, right) = (Point::new(x - half_width, middle), Point::new(x + half_width, middle));
    let names = events.map(|pair| pending_name(picture, pair));
    for (from, to, name) in [
        (up, left, &names[0]),
        (up, right, &names[1]),
        (left, down, &names[1]),
        (right, down, &names[0]),
    ] {
        let style = Style::stroke(Color::Gray, 1.75);
        let tip = to.toward(from, radius + EDGE_GAP);
        scene.line(from.toward(to, radius + EDGE_GAP), tip, style);
        scene.arrow_head(from, tip, 4.5, style);
        let at = from.lerp(to, 0.5);
        let (outside, text_style) = if at.x < x { (-9.0, TEXT.end()) } else { (9.0, TEXT) };
        let away_from_middle = if at.y < middle { -4.0 } else { 4.0 };
        scene.text_middle(at.offset(outside, away_from_middle), name.as_str(), text_style);
    }
    for (at, status) in [(up, current), (left, sides[0]), (right, sides[1]), (down, *end)] {
        glyph::draw(scene, at, status, radius);
    }
    let lines = if *same {
        vec![
            tr!("Both orders lead to the same configuration.").to_owned(),
            tr!("No process can tell which came first.").to_owned(),
        ]
    } else {
        vec![tr!("Here the two orders lead to different configurations of the graph.").to_owned()]
    };
    draw_caption(scene, area, lines);
}

/// The input vectors, one bit per process, ordered so that neighbours differ in one process.
const CHAIN: [u32; 8] = [0, 1, 3, 2, 6, 4, 5, 7];

/// Draws the initial configurations as a chain. The first link that changes the valency is bold,
/// and a ring marks this run's inputs.
fn draw_inputs(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    heading(scene, area, tr!("Some inputs are bivalent"));
    let graph = picture.state_graph;
    let valencies: Vec<_> =
        (0..1 << game::PROCESSES).map(|it| graph.valency(graph.start(it))).collect();
    let margin = 20.0;
    let pitch = (area.w - 2.0 * margin) / CHAIN.len() as f32;
    let radius = (pitch * 0.36).min(17.0);
    let body_top = area.y + 36.0;
    let y = body_top + (area.h - RESERVED_HEIGHT) * 0.42;
    let x = |index: usize| area.x + margin + pitch * (index as f32 + 0.5);
    let valency = |index: usize| valencies[CHAIN[index] as usize];
    let first_change = (0..CHAIN.len() - 1).find(|index| valency(*index) != valency(index + 1));
    for index in 0..CHAIN.len() - 1 {
        let (from, to) =
            (Point::new(x(index) + radius + 2.0, y), Point::new(x(index + 1) - radius - 2.0, y));
        let changes_valency = first_change == Some(index);
        let style = if changes_valency {
            Style::stroke(Color::Ink, 2.25)
        } else {
            Style::stroke(Color::Line, 1.25)
        };
        scene.line(from, to, style);
    }
    let (ring_gap, digits_gap) = (5.0, 18.0);
    for (index, inputs) in CHAIN.into_iter().enumerate() {
        let position = Point::new(x(index), y);
        if inputs == picture.run.inputs {
            let ring_radius = radius * glyph::DIAMOND_SCALE + ring_gap;
            scene.circle(position, ring_radius, Style::stroke(Color::Ink, 1.5));
        }
        let status = ConfigStatus { valency: valency(index), decided: 0 };
        glyph::draw(scene, position, status, radius.max(glyph::LABELLED_SIZE));
        let digits = format!("{inputs:03b}");
        let below = position.offset(0.0, radius * glyph::DIAMOND_SCALE + digits_gap);
        scene.text_middle(below, digits.clone(), TEXT.middle());
        let label = tr!(
            "Inputs {inputs}: {status}",
            inputs = text::inputs(inputs),
            status = text::possible_decisions(valency(index))
        );
        // The hit region covers the symbol and the digits below it.
        let rect = Rect::around(position.offset(0.0, 8.0), (pitch / 2.0 - 1.0).min(22.0), 26.0);
        scene.add_hit(Hit::new(BivalenceTarget::Inputs(&digits), label, rect));
    }
    draw_caption(scene, area, text::chain(&CHAIN, &valencies, first_change));
}
