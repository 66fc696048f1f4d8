//! The summary: three coloured corners, and three edges that each give up the opposite corner. A card
//! on each edge shows its run, and the middle is impossible. A run that keeps all three corners, with
//! coins or without crashes, has its card below the triangle.

use super::card::{self, Seats};
use super::labels::{self, CONDITIONS, CORNER_TEXTS, LUCKY, MIDDLE};
use super::{CHOSEN_EDGE, EDGE, Picture, glyph};
use crate::claim::{Assumption, Witness};
use crate::corners::{CORNERS, KeptCorners};
use crate::edges::{EdgeRun, chosen_corner};
use crate::finding::{Progress, Safety};
use crate::params::GivenUp;
use crate::target::TriangleTarget;
use diagram_kit::summary::{draw_label, draw_wordings};
use figure::Measurement;
use i18n::tr;
use machine::Ratio;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style};

/// The largest size of the drawing.
const SIZE_MAX: (f32, f32) = (900.0, 500.0);

/// The sizes of a card and of its parts.
#[derive(Clone, Copy)]
struct CardSize {
    /// The usual width, and that of the chosen card.
    widths: [f32; 2],
    padding: f32,
    /// The heights of a line of text, of the processes, and of the room for their messages.
    line: f32,
    row: f32,
    air: f32,
}

impl CardSize {
    fn new(area: Rect, line: f32) -> Self {
        let widths = [(area.w * 0.29).max(124.0), (area.w * 0.375 - 6.0).max(124.0)];
        let row = (area.h / 12.0).min(widths[0] / 5.5).clamp(22.0, 40.0);
        let air = (area.h * 0.155).min(row * 2.2);
        Self { widths, padding: row * 0.4 - 4.0, line, row, air }
    }

    fn height(self, has_rule: bool, is_chosen: bool) -> f32 {
        let lines = if has_rule { 3.0 } else { 2.0 };
        let air = if is_chosen { self.air } else { self.padding };
        lines * self.line + air + self.row + 2.5 * self.padding
    }
}

struct Summary<'a> {
    picture: &'a Picture<'a>,
    /// The figure's own run.
    own: EdgeRun,
    /// The index of the corner that this run gives up, unless all three cards are alike.
    chosen: Option<usize>,
    area: Rect,
    /// The boxes of the corners.
    boxes: [Rect; 3],
    size: CardSize,
    /// The bottom of the cards on the two slopes.
    cards_bottom: f32,
}

/// Draws the triangle into the present pane.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene) {
    let (text, own) = (scene.typography(), EdgeRun::of(&picture.report()));
    let is_escape = chosen_corner(picture.params).is_none();
    let is_moving = picture.play.is_playing || own.finding.progress == Progress::Running;
    let is_live = scene.marks_choice || !scene.print || is_moving;
    let chosen = chosen_corner(picture.params).filter(|_| is_live);
    let whole = scene.bounds().inset(1.5, 1.5).centered(SIZE_MAX.0, SIZE_MAX.1);
    let line = text.label.font.line_height();
    let mut size = CardSize::new(whole, line);
    // An author's word does not fit between the late votes, and needs a line above them.
    if whole.h > 360.0 && labels::LATE_VOTE.renamed(scene).is_some_and(|it| !it.is_empty()) {
        size.air += line;
    }
    // A small triangle has no room for the conditions in its middle, and its faults replace them.
    let faults = describe_faults(picture, scene);
    let footer = Fixed(if scene.is_roomy() && faults.is_none() { 0.0 } else { line + 1.0 });
    let escape = Fixed(if is_escape { size.row * 1.9 + 18.0 } else { 0.0 });
    let [area, footer, escape] = whole.rows([Share(1.0), footer, escape], 0.0);
    let w = (area.w * 0.21).max(92.0);
    let h = text.heading.font.line_height() + line + size.padding + 2.0;
    let base = area.bottom() - size.height(!is_live && !is_escape, false) / 2.0 - h / 2.0;
    // A chosen card may reach up beside the top corner.
    let top = w.min(area.w - 2.0 * size.widths[1] - 4.0);
    let boxes = [
        Rect::new(area.center().x - top / 2.0, area.y, top, h),
        Rect::new(area.x, base, w, h),
        Rect::new(area.right() - w, base, w, h),
    ];
    // A card grows upwards when it is chosen, so the slopes leave room above and below theirs.
    let tallest = size.height(true, chosen.is_some());
    let lowest = area.bottom() - tallest - 4.0;
    let cards_bottom = (area.y + h + tallest).midpoint(lowest).min(lowest);
    let summary = Summary { picture, own, chosen, area, boxes, size, cards_bottom };
    (0..CORNERS.len()).for_each(|corner| summary.draw_line(scene, corner));
    (0..CORNERS.len()).for_each(|corner| summary.draw_card(scene, corner));
    (0..CORNERS.len()).for_each(|corner| summary.draw_corner(scene, corner));
    summary.draw_middle(scene, footer, faults);
    if is_escape {
        summary.draw_escape(scene, escape.split_top(8.0).1);
    }
}

/// Names the faults, and says if the theorem does not cover them.
fn describe_faults(picture: &Picture<'_>, scene: &Scene) -> Option<String> {
    let count = picture.record().down_at(picture.now()).len().max(picture.params.crashes as usize);
    let loss = Measurement::share(picture.params.loss.as_f64());
    let text = match (picture.params.loss > Ratio::ZERO, count) {
        (false, 0) => return None,
        (false, 1) => labels::ONE_CRASH.shown(scene),
        (false, _) => tr!("These crashes are outside FLP's model").to_owned(),
        (true, 0) => tr!("{loss} message loss is outside FLP's model"),
        (true, _) => tr!("With crashes and {loss} loss, outside FLP's model"),
    };
    Some(text).filter(|it| !it.is_empty())
}

impl Summary<'_> {
    /// Returns the run on the edge opposite a corner.
    fn run(&self, corner: usize) -> &EdgeRun {
        self.picture.other_edges.runs[corner].as_ref().unwrap_or(&self.own)
    }

    /// Returns the ends of the edge opposite a corner.
    fn ends(&self, corner: usize) -> (Point, Point) {
        let [top, left, right] = self.boxes.map(Rect::center);
        [(left, right), (top, right), (top, left)][corner]
    }

    fn draw_line(&self, scene: &mut Scene, corner: usize) {
        let (from, to) = self.ends(corner);
        let is_marked = self.chosen == Some(corner) && scene.marks_choice;
        scene.line(from, to, if is_marked { CHOSEN_EDGE } else { EDGE });
        let (position, rect) =
            (KeptCorners::without(corner), Rect::around(from.lerp(to, 0.5), 4.0, 4.0));
        let hit = Hit::pointer_only(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.along(from, to).symbol("edge"));
    }

    /// Returns the card on the edge opposite a corner.
    fn card(&self, corner: usize, height: f32) -> Rect {
        let (area, width) = (self.area, self.size.widths[usize::from(self.chosen == Some(corner))]);
        let shift = area.w * 0.125 + width / 2.0 + 6.0;
        let bottom = if corner == 0 { area.bottom() } else { self.cards_bottom };
        let x = area.center().x + [0.0, 1.0, -1.0][corner] * shift.min((area.w - width) / 2.0);
        Rect::new(x - width / 2.0, bottom - height, width, height)
    }

    /// Draws the card on the edge opposite a corner. A card beside the chosen one omits the voters' rule.
    fn draw_card(&self, scene: &mut Scene, corner: usize) {
        let ([_, _, name, rule_label], text) = (CORNER_TEXTS[corner], scene.typography());
        let (is_chosen, run) = (self.chosen == Some(corner), self.run(corner));
        let is_plain = self.chosen.is_none() && chosen_corner(self.picture.params).is_some();
        let usual = (is_chosen || is_plain) && run.has_voters;
        let has_rule = rule_label.renamed(scene).map_or(usual, |it| !it.is_empty());
        let CardSize { padding, line, row, .. } = self.size;
        let rect = self.card(corner, self.size.height(has_rule, is_chosen));
        card::draw_outline(scene, rect, is_chosen);
        let position = KeptCorners::without(corner);
        let hit = Hit::new(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.symbol("edge"));
        let rule = Fixed(if has_rule { line } else { 0.0 });
        let rows = [Fixed(line), rule, Share(1.0), Fixed(row), Fixed(padding / 2.0), Fixed(line)];
        let [title, rule, air, row, _, outcome] = rect.inset(3.0, padding).rows(rows, 0.0);
        let shorter = [tr!("No safety"), tr!("No liveness"), tr!("Limit delays")][corner];
        draw_label(scene, title, (&name, &[shorter]), text.label.bold());
        if has_rule {
            draw_label(scene, rule, (&rule_label, &[]), text.note);
        }
        let seats = Seats { row, air, count: run.processes.len() };
        match is_chosen {
            true => card::draw_playing(scene, self.picture, run, (seats, outcome)),
            false => card::draw_ended(scene, run, seats, outcome),
        }
    }

    /// Draws a corner, which is dashed if the reader has given it up.
    fn draw_corner(&self, scene: &mut Scene, corner: usize) {
        let (rect, [title, gloss, ..], text) =
            (self.boxes[corner], CORNER_TEXTS[corner], scene.typography());
        let (property, color) = (CORNERS[corner], [Color::Blue, Color::Green, Color::Red][corner]);
        let is_kept = property.holds(self.picture.params) && self.chosen != Some(corner);
        let is_kept = is_kept || !scene.marks_choice;
        glyph::property(scene, rect, (is_kept, color));
        let (name, meaning) = (property.label(), property.short_meaning());
        let (label, symbol) = match is_kept {
            true => (tr!("{name}, {meaning}: kept"), "assumed"),
            false => (tr!("{name}, {meaning}: given up"), "dropped"),
        };
        scene.add_hit(Hit::new(TriangleTarget::Assumption(property), label, rect).symbol(symbol));
        if is_kept {
            scene.rect(rect, 7.0, Style::fill(color).alpha(32));
        }
        let room = rect.inset(2.0, self.size.padding / 2.0 + 1.0);
        let (name, note) = room.split_top(text.heading.font.line_height());
        let shorter = [tr!("all agree"), tr!("all decide"), tr!("any delay")][corner];
        let name = if gloss.is_hidden(scene) { room } else { name };
        draw_label(scene, name, (&title, &[]), text.heading);
        draw_label(scene, note, (&gloss, &[shorter]), text.label);
    }

    /// Draws the verdict on keeping all three corners. The faults, or else the conditions, may be in `footer`.
    fn draw_middle(&self, scene: &mut Scene, footer: Rect, faults: Option<String>) {
        let (text, CardSize { line, row, .. }) = (scene.typography(), self.size);
        let (left, right) = (self.card(2, 0.0).right() + 3.0, self.card(1, 0.0).x - 3.0);
        let bottom = self.cards_bottom;
        let lines = |bottom: f32, count: f32| {
            Rect::new(left, bottom - count * line, right - left, count * line)
        };
        let verdict =
            if scene.is_roomy() { lines(bottom - 2.0 * line, 1.0) } else { lines(bottom, 2.0) };
        let size = row / 3.0;
        let at = Point::new(verdict.center().x, verdict.y - size - 5.0);
        scene.mark(at, Shape::Cross, size, Style::stroke(Color::Red, 3.0));
        // The protocol that gives up liveness has all three corners in a run that happens to end.
        let waiting = CORNERS.iter().position(|it| *it == Assumption::Liveness);
        let finding = &self.run(waiting.unwrap_or_default()).finding;
        let style = text.label.bold().color(Color::Red);
        let rect = match (&finding.safety, finding.progress) {
            (Safety::Holds, Progress::Decided(_)) => {
                draw_label(scene, verdict, (&LUCKY, &[tr!("not guaranteed")]), style)
            }
            _ => draw_label(scene, verdict, (&MIDDLE, &[tr!("impossible")]), style),
        };
        if scene.is_roomy() {
            draw_label(
                scene,
                lines(bottom, 2.0).centered(165.0, 2.0 * line),
                (&CONDITIONS, &[]),
                text.note,
            );
        } else if faults.is_none() {
            let whole = tr!("No deterministic, crash-tolerant protocol has all three");
            draw_wordings(scene, footer, (&CONDITIONS, &[whole]), text.note);
        }
        faults.inspect(|it| _ = scene.fit_text(footer, &[it], text.label));
        let rect = rect.union(Rect::around(at, size, size));
        let all = KeptCorners::ALL;
        let hit = match Witness::of(self.picture.params) {
            Witness::Impossible => {
                Hit::pointer_only(TriangleTarget::Claim, tr!("impossible"), rect)
            }
            _ => Hit::new(TriangleTarget::Position(all.0), all.label(), rect),
        };
        scene.add_hit(hit.symbol("impossible"));
    }

    /// Draws the card of a run that keeps all three corners, because it gives up another assumption.
    fn draw_escape(&self, scene: &mut Scene, area: Rect) {
        let (text, rect) = (scene.typography(), area.centered(640.0, area.h));
        let has_coins = GivenUp::of(self.picture.params) == GivenUp::Determinism;
        let title = if has_coins { labels::COINS } else { labels::NO_CRASH };
        let (verdict, shorter) = match self.picture.report().voids_guarantees() {
            true => (labels::VOID, tr!("No guarantee")),
            false => (labels::POSSIBLE, tr!("possible")),
        };
        card::draw_outline(scene, rect, true);
        scene.add_hit(
            Hit::pointer_only(TriangleTarget::Claim, i18n::translate(title.text), rect)
                .symbol("possible"),
        );
        let [words, stage, outcome] =
            rect.inset(5.0, 4.0).columns([Share(1.15), Share(1.1), Share(0.9)], 2.0);
        let (name, note) = words.centered(words.w, 2.0 * self.size.line).split_top(self.size.line);
        draw_label(scene, name, (&title, &[]), text.label.bold());
        draw_label(scene, note, (&verdict, &[shorter]), text.label);
        let (air, row) = stage.split_top(stage.h - self.size.row);
        let seats = Seats { row, air, count: self.own.processes.len() };
        card::draw_playing(scene, self.picture, &self.own, (seats, outcome));
    }
}
