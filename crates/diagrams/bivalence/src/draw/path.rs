//! The main picture: the run's path through the configuration tree, from left to right.
//!
//! Each recent configuration of the run lies in the band of its valency. The current one is always
//! in the last column, and earlier ones leave to the left. Thick arrows are the run's deliveries.
//! Thin *exits* lead out of the bivalent band, as other orders of messages would. They are dotted
//! if they take several deliveries. The *pending* deliveries, which can happen next, are
//! listed right of the bands, and the module `oldest` adds a row below them.

use super::bands::{Bands, TINT, band_of};
use super::{PENDING, Picture, glyph, oldest, taken_style};
use crate::game::{PROCESSES, detector, suspected};
use crate::params::Protocol;
use crate::play::Chooser;
use crate::snapshot::{BOTH_DECIDED, Branch, ConfigStatus, Level, ONE_DECIDED, ZERO_DECIDED};
use crate::target::{BivalenceTarget, Deliverable};
use crate::text::{self, message_name};
use i18n::tr;
use machine::NodeId;
use model_checker::valency::Valency;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics, tokens};

/// The style of a branch that the run did not take.
pub const EXIT: Style = Style::stroke(Token::Gray, 1.5);

const SMALL: TextStyle = TextStyle::new(13.0);
/// The largest row height of a pending delivery.
const PENDING_ROW_MAX: f32 = 32.0;

/// Names the decisions in a configuration, if it has any.
fn decision(status: ConfigStatus) -> Option<&'static str> {
    match status.decided {
        ZERO_DECIDED => Some(tr!("0 is decided")),
        ONE_DECIDED => Some(tr!("1 is decided")),
        BOTH_DECIDED => Some(tr!("0 and 1 are decided")),
        _ => None,
    }
}

struct PathView<'a> {
    picture: &'a Picture<'a>,
    bands: Bands,
    /// The horizontal position of the current configuration, and the distance between two.
    now_x: f32,
    pitch: f32,
    /// The radius of a configuration on the path.
    radius: f32,
}

/// Draws the main picture into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let Some(current) = picture.snapshot.levels.last() else { return };
    let (pitch_min, radius, gap) = match area.w {
        // The long names of suspicions leave less room for the path.
        _ if area.is_narrow() && picture.params.protocol == Protocol::ChandraToueg => {
            (60.0, 16.0, 12.0)
        }
        _ if area.is_narrow() => (90.0, 24.0, 14.0),
        ..800.0 => (104.0, 24.0, 22.0),
        _ => (116.0, 31.0, 30.0),
    };
    let longest_sender = match picture.params.protocol {
        Protocol::ChandraToueg => detector(NodeId(0)),
        _ if picture.state_graph.tosses_coins() => NodeId(PROCESSES),
        _ => NodeId(0),
    };
    let name_width = metrics::text_width(&message_name(NodeId(1), longest_sender), SMALL.font);
    let pending_width = name_width + if area.is_narrow() { 25.0 } else { 44.0 };
    let (above, queue) = area.split_top(area.h - oldest::height(picture, area));
    let [body, axis] = above.inset(4.0, 2.0).rows([Share(1.0), Fixed(20.0)], 3.0);
    let [body, pending] = body.columns([Share(1.0), Fixed(pending_width)], gap);
    let bands = Bands::draw(picture, scene, body, area.w, false);
    let (now_x, first_x) = (body.right() - radius * 1.4, bands.field.x + radius * 1.9);
    let earlier = ((now_x - first_x) / pitch_min).max(1.0).floor();
    let view = PathView { picture, bands, now_x, pitch: (now_x - first_x) / earlier, radius };
    // Pending deliveries come first among the hits, so that the number keys reach them.
    view.draw_pending(scene, pending, &current.branches);
    let columns = view.columns(earlier as u32, scene.glide.steps);
    scene.clip(Rect { h: axis.bottom() - body.y, ..view.bands.field }, |scene| {
        view.draw_path(scene, &columns, axis);
    });
    let axis_title = Rect { x: axis.x + 6.0, w: first_x - axis.x - 16.0, ..axis };
    scene.fit_text(axis_title, &[tr!("Messages delivered"), tr!("Deliveries")], SMALL.muted());
    if queue.h > 0.0 {
        let (title, row) = queue.split_left(view.bands.field.x - queue.x);
        let title = Rect { x: axis_title.x, w: title.right() - axis_title.x, ..title };
        scene.fit_text(title, &[tr!("Oldest message")], SMALL.muted());
        scene.clip(row, |scene| oldest::draw(picture.run, scene, row, (&columns, view.pitch)));
    }
}

impl PathView<'_> {
    /// Returns the step and the position of each configuration to draw, oldest first. The picture
    /// has room for `earlier` configurations before the current one, and is `lag` steps behind.
    fn columns(&self, earlier: u32, lag: f32) -> Vec<(u32, Point)> {
        let (now, trail) = (self.picture.snapshot.step, &self.picture.snapshot.trail);
        let column = |step: u32, age: f32| {
            let band = self.bands.of(trail[step as usize]);
            (step, Point::new(self.now_x - self.pitch * age, band.center().y))
        };
        let moving = |step| column(step, (now - step) as f32 - lag);
        let first = now.saturating_sub(earlier);
        // The configuration in which the outcome was last open stays in the first column. The one
        // that settled it stays in the second, unless the current one needs that column.
        match trail.iter().rposition(|valency| *valency == Valency::Bivalent) {
            Some(last_open) if (last_open as u32) < first => {
                let count = earlier.min(2);
                let kept =
                    (0..count).map(|it| column(last_open as u32 + it, (earlier - it) as f32));
                kept.chain((first + count..=now).map(moving)).collect()
            }
            _ => (first.saturating_sub(1)..=now).map(moving).collect(),
        }
    }

    /// Returns the radius of a configuration. A diamond is larger, because its label is longer.
    fn radius_of(&self, valency: Valency) -> f32 {
        if valency == Valency::Bivalent { self.radius } else { (self.radius * 0.68).max(13.0) }
    }

    fn draw_path(&self, scene: &mut Scene, columns: &[(u32, Point)], axis: Rect) {
        let (now, field) = (self.picture.snapshot.step, self.bands.field);
        let first_hit = scene.hits.len();
        for pair in columns.windows(2) {
            self.draw_delivery(scene, pair[0], pair[1]);
        }
        for &(step, at) in columns.iter().filter(|(_, at)| at.x > field.x - self.radius) {
            let status = self.picture.status(step);
            if status.valency == Valency::Bivalent && status.decided == 0 {
                self.draw_exit(scene, (step, at), Valency::Zero);
                self.draw_exit(scene, (step, at), Valency::One);
            }
            let radius = self.radius_of(status.valency);
            draw_node(scene, at, status, radius);
            let label = text::after(step, &text::status(status));
            let reach = radius * glyph::DIAMOND_SCALE;
            let target = BivalenceTarget::Configuration(step);
            scene.add_hit(Hit::new(target, label, Rect::around(at, reach, reach)));
            let style = if step == now { SMALL.bold() } else { SMALL.muted() };
            scene.text_middle(Point::new(at.x, axis.center().y), step.to_string(), style.middle());
            self.draw_notes(scene, (step, at), status);
        }
        // An object that glides out of the field can no longer be pointed at.
        let mut hits = scene.hits.split_off(first_hit);
        hits.retain(|hit| field.contains(hit.rect.center()));
        scene.hits.append(&mut hits);
    }

    /// Names the start of the run, and a decision after which the run continues.
    fn draw_notes(&self, scene: &mut Scene, (step, at): (u32, Point), status: ConfigStatus) {
        let (band, style) = (self.bands.of(status.valency), TextStyle::new(self.bands.text_size));
        let left = Rect { w: at.x - self.radius * 1.5 - band.x, ..band };
        if step == 0 && left.w > self.pitch * 0.9 {
            let inputs = text::inputs(self.picture.run.inputs);
            let start = tr!("inputs {inputs}");
            let room = left.centered(left.w, style.font.line_height() * 3.0);
            scene.fit_text(room, &[&start, tr!("run" => "Start")], style.end());
        }
        let continues = |level: &Level| level.step == step && !level.branches.is_empty();
        if let Some(label) = decision(status)
            && self.picture.snapshot.levels.last().is_some_and(continues)
        {
            let y = match status.valency {
                Valency::Zero if band.h < self.radius * 5.0 => band.bottom() + 11.0,
                Valency::One if band.h < self.radius * 5.0 => band.y - 11.0,
                _ => at.y + self.radius * glyph::DIAMOND_SCALE + 12.0,
            };
            scene.text_middle(Point::new(at.x + self.radius * 1.3, y), label, style.bold().end());
        }
    }

    /// Draws the arrow between two configurations. It is dotted if it skips deliveries.
    fn draw_delivery(&self, scene: &mut Scene, (before, from): (u32, Point), next: (u32, Point)) {
        let (step, to) = next;
        let turn = &self.picture.run.turns[step as usize - 1];
        let radius = self.radius_of(self.picture.status(step).valency);
        let (line, tip) = (taken_style(turn.by), to.toward(from, radius * 1.25));
        let (token, width) = (line.stroke.unwrap_or(Token::Red), 2.0 + self.radius / 12.0);
        let line = if step > before + 1 { line.dotted() } else { Style { width, ..line } };
        scene.line(from, tip.toward(from, width * 2.0), line);
        scene.arrow_head(from, tip, width * 1.7, Style::fill(token));
        let is_level = (from.y - to.y).abs() < 1.0;
        if is_level && step == before + 1 && from.x > self.bands.field.x {
            // A long name rises until it clears the diamonds.
            let name = message_name(turn.delivery.to, turn.delivery.from);
            let margin = (self.pitch - metrics::text_width(&name, SMALL.font)) / 2.0;
            let bottom = from.y - (radius * 1.3 - margin).max(radius * 0.4).min(radius * 0.9);
            let room = Rect::new(from.x, bottom - 16.0, self.pitch, 16.0);
            let short = suspected(turn.delivery.from).map_or("", |_| tr!("suspicion"));
            scene.fit_text(room, &[&name, short], SMALL.middle().token(token));
        }
        let label = tr!("Delivery {step}");
        let hit =
            Hit::pointer_only(BivalenceTarget::Turn(step), label, Rect::around(tip, 4.0, 4.0));
        let symbol = if turn.by == Chooser::Random { "drawn" } else { "taken" };
        scene.add_hit(hit.along(self.bands.field.nearest(from), tip).symbol(symbol));
    }

    /// Draws the shortest branch from a bivalent configuration to one with the given valency.
    fn draw_exit(&self, scene: &mut Scene, (step, from): (u32, Point), valency: Valency) {
        let Picture { state_graph, run, .. } = self.picture;
        let Some((length, state)) = state_graph.nearest(run.state(step), valency) else { return };
        let to = Point::new(from.x, self.bands.of(valency).center().y);
        let radius = self.radius_of(valency);
        let tip = to.toward(from, radius * glyph::DIAMOND_SCALE);
        scene.line(from, tip.toward(from, 4.0), if length > 1 { EXIT.dotted() } else { EXIT });
        scene.arrow_head(from, tip, 4.5, Style::fill(Token::Gray));
        let label = text::after(length, text::possible_decisions(valency));
        let hit = Hit::pointer_only(BivalenceTarget::Trail, label, Rect::around(tip, 4.0, 4.0));
        scene.add_hit(hit.along(from, tip).symbol("avoided"));
        draw_node(scene, to, state_graph.status(state), radius);
    }

    /// Returns the top of each pending delivery's row, as near as possible to the band that it
    /// leads to.
    fn pending_rows(&self, area: Rect, branches: &[Branch], height: f32) -> Vec<f32> {
        let mut order: Vec<usize> = (0..branches.len()).collect();
        let valency = |index: usize| branches[index].status.valency;
        machine::sort_by_key(&mut order, |index| band_of(valency(*index)));
        let (mut rows, mut free, mut remaining) = (vec![0.0; order.len()], area.y, order.len());
        for group in order.chunk_by(|a, b| valency(*a) == valency(*b)) {
            let middle = self.bands.of(valency(group[0])).center().y;
            let top = middle - height * group.len() as f32 / 2.0;
            free = top.min(area.bottom() - height * remaining as f32).max(free);
            for index in group {
                rows[*index] = free;
                free += height;
            }
            remaining -= group.len();
        }
        rows
    }

    /// Draws the deliveries that can happen next, each with the valency that it leads to.
    fn draw_pending(&self, scene: &mut Scene, area: Rect, branches: &[Branch]) {
        let status = self.picture.status(self.picture.snapshot.step);
        let band = self.bands.of(status.valency);
        let from = Point::new(self.now_x + self.radius, band.center().y);
        if branches.is_empty() {
            let room = Rect { y: band.y, h: band.h, ..area };
            scene.fit_text(
                room,
                &[decision(status).unwrap_or(tr!("All wait forever"))],
                SMALL.bold(),
            );
            return;
        }
        let (title, area) = area.split_top(22.0);
        let height = (area.h / branches.len() as f32).min(PENDING_ROW_MAX).min(area.w * 0.38);
        let rows = self.pending_rows(area, branches, height);
        let y = rows.iter().fold(area.bottom(), |top, y| top.min(*y)) - title.h;
        scene.fit_text(
            Rect { y, h: 16.0, ..title },
            &[tr!("Next message"), tr!("message" => "Next")],
            SMALL.bold().middle(),
        );
        let Picture { run, snapshot, is_users_turn, .. } = self.picture;
        let next = run.turns.get(snapshot.step as usize);
        let pick = next.filter(|turn| turn.by == Chooser::Adversary && !is_users_turn);
        for (branch, y) in branches.iter().zip(rows) {
            let row = Rect { y, h: height, ..area };
            let (to, card) = (Point::new(row.x, row.center().y), row.inset(0.0, 1.5));
            let is_picked =
                pick.is_some_and(|turn| (turn.delivery.to, turn.delivery.from) == branch.pair());
            scene.line(from, to, if is_picked { taken_style(Chooser::Adversary) } else { PENDING });
            if is_picked {
                scene.rect(card, 6.0, taken_style(Chooser::Adversary));
            }
            scene.rect(card, 6.0, Style::fill(glyph::of(branch.status.valency).1).alpha(TINT));
            let (mark, name) = card.split_left(if scene.is_narrow() { 20.0 } else { 32.0 });
            draw_node(scene, mark.center(), branch.status, mark.w * 0.26);
            scene.fit_text(name, &[&message_name(branch.delivery.to, branch.delivery.from)], SMALL);
            let (receiver, sender) = branch.pair();
            let target = BivalenceTarget::Pending(Deliverable(receiver, sender));
            let label = text::pending(branch);
            let line = Hit::pointer_only(target, &*label, Rect::around(to, 4.0, 4.0));
            scene.add_hit(line.along(from, to).symbol("pending"));
            scene.add_hit(Hit::new(target, label, row));
        }
    }
}

/// Draws a configuration, with the values that can still be decided if it is large enough.
pub fn draw_node(scene: &mut Scene, at: Point, status: ConfigStatus, radius: f32) {
    let (shape, token, label) = glyph::of(status.valency);
    if status.decided != 0 {
        scene.circle(at, radius * glyph::DIAMOND_SCALE, glyph::DECIDED);
    }
    let is_diamond = shape == Shape::Diamond;
    let size = if is_diamond { radius } else { radius * glyph::NON_DIAMOND_SCALE };
    // Dark digits need a pale ground.
    let is_hollow = !is_diamond && radius >= 13.0;
    let hollow = Style::stroke(token, 3.0).filled(Token::Surface);
    scene.mark(at, shape, size, if is_hollow { hollow } else { Style::fill(token) });
    if radius >= 13.0 {
        let style = TextStyle::new(if scene.width > 800.0 { 15.0 } else { 13.0 }).bold().middle();
        let ink = if is_hollow { Token::Ink } else { tokens::text_on(token) };
        scene.text_middle(
            at,
            if is_diamond && radius >= 24.0 { tr!("0 or 1") } else { label },
            style.token(ink),
        );
    }
    let (symbol, reach) = (glyph::symbol_id(status), radius * glyph::DIAMOND_SCALE);
    let rect = Rect::around(at, reach, reach);
    let hit = Hit::pointer_only(BivalenceTarget::Valency(symbol), text::status(status), rect);
    scene.add_hit(hit.symbol(symbol));
}
