//! The triangle view. It draws the chapter's triangle of safety, liveness and asynchrony on two
//! supports, which are the assumptions that the chapter leaves implicit: one crash and determinism.

use super::{EDGE, Picture, glyph, inside};
use crate::flp_triangle::claim::{Assumption, Witness};
use crate::flp_triangle::params::Params;
use crate::flp_triangle::target::TriangleTarget;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};

/// The knob's radius.
const KNOB: f32 = 14.0;

/// From farther the knob goes back to where it was.
const REACH: f32 = 56.0;

/// The positions of the knob and of its possible destinations, as last drawn.
#[derive(Clone, Default)]
pub struct TriangleLayout {
    /// Each position that the knob can take, with its coordinates.
    pub spots: Vec<(KnobPosition, Point)>,
    /// The coordinates of the knob.
    pub handle: Point,
}

/// A position of the knob: the set of corners that are kept, as bits in the order of [`CORNERS`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KnobPosition(pub u8);

/// The corners, from the top on.
const CORNERS: [Assumption; 3] = [Assumption::Safety, Assumption::Liveness, Assumption::Asynchrony];

/// What it stands on.
const PROPS: [Assumption; 2] = [Assumption::Crash, Assumption::Determinism];

impl KnobPosition {
    /// The parameters with the knob there: each corner has a bit.
    pub fn of(self, params: &Params) -> Params {
        let mut params = params.clone();
        for (bit, corner) in CORNERS.into_iter().enumerate() {
            corner.put(&mut params, self.0 >> bit & 1 == 1);
        }
        params
    }

    /// In words, as something to do.
    pub fn label(self) -> &'static str {
        match self.0 {
            0b111 => "Keep all three corners",
            0b011 => "Drop asynchrony",
            0b101 => "Drop liveness",
            0b110 => "Drop safety",
            0b001 => "Keep safety alone",
            0b010 => "Keep liveness alone",
            0b100 => "Keep asynchrony alone",
            _ => "Drop all three corners",
        }
    }
}

impl KnobPosition {
    /// On the places inside the triangle.
    fn inner(self) -> Option<&'static str> {
        Some(match self.0 {
            0b111 => "all three",
            0b001 => "safety alone",
            0b010 => "liveness alone",
            0b100 => "asynchrony alone",
            _ => return None,
        })
    }

    /// What is known where two corners are kept.
    fn outcome(self) -> &'static str {
        match self.0 {
            0b011 => "drop asynchrony: time helps",
            0b101 => "drop liveness: may never decide",
            _ => "drop safety: may decide wrongly",
        }
    }
}

impl TriangleLayout {
    /// The spot nearest to a place, if one is near.
    pub fn nearest(&self, to: Point) -> Option<KnobPosition> {
        let near = self.spots.iter().filter(|(_, at)| at.distance(to) < REACH);
        let nearest = near.min_by(|(_, a), (_, b)| a.distance(to).total_cmp(&b.distance(to)));
        nearest.map(|(spot, _)| *spot)
    }
}

/// Draws the plate into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> TriangleLayout {
    scene.heading(area, "FIVE DEMANDS: CLICK ONE TO DROP IT");
    let lines = claim_lines(picture.params, area.w - 32.0);
    let text = lines.iter().map(|line| line.1).sum::<f32>() + 12.0;
    let top = Point::new(area.center().x, area.y + 54.0);
    let height = (area.bottom() - text - 94.0 - top.y).max(60.0);
    let half = (height * 0.72).min(area.w / 2.0 - 34.0);
    let base = top.y + height;
    let corners = [top, Point::new(top.x - half, base), Point::new(top.x + half, base)];
    let drawing = Drawing { picture, corners, area };
    let plate = drawing.plate();
    drawing.draw_triangle(scene);
    drawing.draw_props(scene);
    drawing.draw_corners(scene);
    drawing.draw_spots(scene, &plate);
    let mut at = Point::new(area.x + 16.0, area.bottom() - text);
    for (line, height, lettering) in lines {
        at.y += height;
        scene.text(at, line, lettering);
    }
    drawing.draw_knob(scene, &plate);
    plate
}

/// What is true of these assumptions and who showed it, in lines with their heights.
fn claim_lines(params: &Params, width: f32) -> Vec<(String, f32, TextStyle)> {
    let claim = Witness::of(params).claim();
    let parts = [
        (claim.title, 17.0, TextStyle::new(13.0).bold()),
        (claim.sentence, 16.0, TextStyle::new(12.0)),
        (Witness::rule(params), 16.0, TextStyle::new(12.0).muted()),
        (claim.source, 17.0, TextStyle::new(11.0).muted()),
    ];
    let broken = parts.into_iter().flat_map(|(text, height, lettering)| {
        let lines = metrics::wrap(text, lettering.font, width);
        lines.into_iter().map(move |line| (line, height, lettering))
    });
    broken.collect()
}

struct Drawing<'a> {
    picture: &'a Picture<'a>,
    /// The coordinates of the corners, in the order of [`CORNERS`].
    corners: [Point; 3],
    area: Rect,
}

impl Drawing<'_> {
    fn keeps(&self, assumption: Assumption) -> bool {
        assumption.holds(self.picture.params)
    }

    fn witness(&self) -> Witness {
        Witness::of(self.picture.params)
    }

    fn spot(&self) -> KnobPosition {
        let kept =
            CORNERS.iter().enumerate().map(|(bit, corner)| u8::from(self.keeps(*corner)) << bit);
        KnobPosition(kept.sum())
    }

    fn middle(&self) -> Point {
        let [a, b, c] = self.corners;
        Point::new((a.x + b.x + c.x) / 3.0, (a.y + b.y + c.y) / 3.0)
    }

    /// Where the handle is for each choice of corners: in the middle, on an edge, near a corner, or
    /// outside.
    fn plate(&self) -> TriangleLayout {
        let place = |spot: u8| {
            let kept = (0..3).filter(|bit| spot >> bit & 1 == 1).map(|bit| self.corners[bit]);
            let kept: Vec<Point> = kept.collect();
            match kept[..] {
                [corner] => corner.lerp(self.middle(), 0.42),
                [a, b] => a.lerp(b, 0.5),
                [_, _, _] => self.middle(),
                _ => Point::new(self.area.x + 34.0, self.corners[0].y),
            }
        };
        let spots: Vec<(KnobPosition, Point)> =
            (0..8).map(|spot| (KnobPosition(spot), place(spot))).collect();
        let handle = place(self.spot().0);
        TriangleLayout { spots, handle }
    }

    /// The two props under the base, each whole or broken, on the ground.
    fn draw_props(&self, scene: &mut Scene) {
        let [_, left, right] = self.corners;
        let ground = left.y + 46.0;
        for (prop, share) in PROPS.into_iter().zip([0.3, 0.7]) {
            let top = left.lerp(right, share);
            let foot = Point::new(top.x, ground);
            if self.keeps(prop) {
                scene.line(top, foot, Style::stroke(Token::Ink, 4.0));
                let target = TriangleTarget::Assumption(prop);
                let hit = Hit::pointer_only(target, prop.label(), Rect::around(top, 3.0, 3.0));
                scene.add_hit(hit.along(top, foot).symbol("assumed"));
            } else {
                scene.line(top, top.offset(0.0, 10.0), Style::stroke(Token::Muted, 1.25).dashed());
            }
            self.draw_toggle(scene, prop, foot);
            // Apart from each other, however narrow the plate.
            let font = scene::Font { size: 13.0, bold: true };
            let apart = metrics::text_width(prop.label(), font) / 2.0 + 5.0;
            let middle = left.lerp(right, 0.5).x;
            let x =
                if share < 0.5 { foot.x.min(middle - apart) } else { foot.x.max(middle + apart) };
            self.write(scene, Point::new(x, foot.y + 26.0), prop);
        }
    }

    /// The name of an assumption under its mark, and its sense, within the plate.
    fn write(&self, scene: &mut Scene, at: Point, assumption: Assumption) {
        let name = TextStyle::new(13.0).bold().middle();
        let sense = TextStyle::new(11.0).muted().middle();
        let lines = [(assumption.label(), name, 0.0), (assumption.sense(), sense, 14.0)];
        for (text, lettering, below) in lines {
            let reach = metrics::text_width(text, lettering.font) / 2.0 + 8.0;
            let x = at.x.max(self.area.x + reach).min(self.area.right() - reach);
            scene.text(Point::new(x, at.y + below), text, lettering);
        }
    }

    fn draw_triangle(&self, scene: &mut Scene) {
        let impossible = self.witness() == Witness::Middle;
        scene.path().polyline(self.corners).close().draw(inside(impossible));
        let sign = if impossible { "impossible" } else { "possible" };
        let [top, left, right] = self.corners;
        let core = Rect::around(self.middle(), (right.x - left.x) * 0.15, (left.y - top.y) * 0.15);
        scene.add_hit(
            Hit::pointer_only(TriangleTarget::Claim, self.witness().claim().title, core)
                .symbol(sign),
        );
        for missing in 0..3 {
            self.draw_edge(scene, missing);
        }
    }

    /// The edge on which one corner is missing, and what is known there.
    fn draw_edge(&self, scene: &mut Scene, missing: usize) {
        let ends = [(missing + 1) % 3, (missing + 2) % 3];
        let [a, b] = ends.map(|end| self.corners[end]);
        let whole = ends.iter().all(|end| self.keeps(CORNERS[*end]));
        let used = whole && !self.keeps(CORNERS[missing]);
        let style = match (used, whole) {
            (true, _) => Style::stroke(Token::Ink, 3.0),
            (_, true) => EDGE,
            _ => Style::stroke(Token::Muted, 1.25).dashed(),
        };
        scene.line(a, b, style);
        let spot = KnobPosition(0b111 ^ 1 << missing);
        let at = a.lerp(b, 0.5);
        let hit = Hit::pointer_only(
            TriangleTarget::Spot(spot.0),
            spot.label(),
            Rect::around(at, 3.0, 3.0),
        );
        scene.add_hit(hit.along(a, b).symbol("edge"));
        let lettering = TextStyle::new(11.0).muted();
        match missing {
            0 => self.write_above(scene, at.offset(0.0, -9.0), (spot, lettering.middle())),
            1 => self.write_beside(scene, at.offset(20.0, 0.0), (spot, lettering)),
            _ => self.write_beside(scene, at.offset(-20.0, 0.0), (spot, lettering.end())),
        }
    }

    /// What is known on the base, in as many lines as it takes between the places in the corners.
    fn write_above(
        &self,
        scene: &mut Scene,
        at: Point,
        (spot, lettering): (KnobPosition, TextStyle),
    ) {
        let room = (self.corners[2].x - self.corners[1].x) * 0.58 - 24.0;
        let lines = metrics::wrap(spot.outcome(), lettering.font, room.max(60.0));
        for (line, text) in lines.into_iter().rev().enumerate() {
            scene.text(at.offset(0.0, -14.0 * line as f32), text, lettering);
        }
    }

    /// What is known on an edge, in as many lines as it takes between it and the plate's border.
    fn write_beside(
        &self,
        scene: &mut Scene,
        at: Point,
        (spot, lettering): (KnobPosition, TextStyle),
    ) {
        let room = (at.x - self.area.x).min(self.area.right() - at.x) - 8.0;
        let lines = metrics::wrap(spot.outcome(), lettering.font, room.max(60.0));
        let top = at.y - 7.0 * (lines.len() as f32 - 1.0);
        for (line, text) in lines.into_iter().enumerate() {
            scene.text_middle(Point::new(at.x, top + 14.0 * line as f32), text, lettering);
        }
    }

    fn draw_corners(&self, scene: &mut Scene) {
        for (bit, corner) in CORNERS.into_iter().enumerate() {
            let at = self.corners[bit];
            self.draw_toggle(scene, corner, at);
            if bit == 0 {
                let (label, sense) = (TextStyle::new(13.0).bold(), TextStyle::new(11.0).muted());
                scene.text(at.offset(18.0, -2.0), corner.label(), label);
                scene.text(at.offset(18.0, 12.0), corner.sense(), sense);
            } else {
                self.write(scene, at.offset(0.0, 27.0), corner);
            }
        }
    }

    fn draw_toggle(&self, scene: &mut Scene, assumption: Assumption, at: Point) {
        let on = self.keeps(assumption);
        glyph::toggle(scene, (at, 11.0), (on, token(assumption)));
        let state = if on { "assumed" } else { "dropped" };
        let demand = matches!(assumption, Assumption::Safety | Assumption::Liveness);
        let word = if on && demand { "demanded" } else { state };
        let label = format!("{}, {}: {word}", assumption.label(), assumption.sense());
        let target = TriangleTarget::Assumption(assumption);
        scene.add_hit(Hit::new(target, label, Rect::around(at, 14.0, 14.0)).symbol(state));
    }

    /// Where the knob can be put.
    fn draw_spots(&self, scene: &mut Scene, plate: &TriangleLayout) {
        let here = self.spot();
        for (spot, at) in plate.spots.iter().filter(|(spot, _)| *spot != here) {
            glyph::spot(scene, *at);
            let rect = Rect::around(*at, 14.0, 14.0);
            let target = TriangleTarget::Spot(spot.0);
            let hit = if spot.0.count_ones() == 2 || spot.0 == 7 {
                Hit::new(target, spot.label(), rect)
            } else {
                Hit::pointer_only(target, spot.label(), rect)
            };
            scene.add_hit(hit.symbol("spot"));
            let roomy = self.corners[2].x - self.corners[1].x > 300.0;
            if let Some(inner) = spot.inner().filter(|_| roomy) {
                // Where the triangle is wide.
                let lettering = TextStyle::new(11.0).muted();
                let (place, lettering) = match spot.0 {
                    0b010 => (at.offset(9.0, 0.0), lettering),
                    0b100 => (at.offset(-9.0, 0.0), lettering.end()),
                    _ => (at.offset(0.0, 13.0), lettering.middle()),
                };
                scene.text_middle(place, inner, lettering);
            }
        }
        if here.0 != 0 {
            let outside = plate.spots[0].1.offset(9.0, 0.0);
            scene.text_middle(outside, "drop all three", TextStyle::new(11.0).muted());
        }
    }

    /// The knob where it is; while it is held, where the hand is, and what each place would mean.
    fn draw_knob(&self, scene: &mut Scene, plate: &TriangleLayout) {
        let impossible = self.witness() == Witness::Middle;
        let at = self.picture.held.unwrap_or(plate.handle);
        if self.picture.held.is_some() {
            self.draw_targets(scene, plate, at);
        }
        glyph::knob(scene, at, (KNOB, impossible));
        let label = "The knob: drag it to what is to be kept";
        scene.add_hit(
            Hit::pointer_only(TriangleTarget::Knob, label, Rect::around(at, KNOB, KNOB))
                .symbol("knob"),
        );
    }

    /// The places for the knob, and of the nearest what would be true there.
    fn draw_targets(&self, scene: &mut Scene, plate: &TriangleLayout, held: Point) {
        let near = plate.nearest(held);
        for (_, at) in &plate.spots {
            scene.circle(
                *at,
                9.0,
                Style::fill(Token::Yellow).alpha(120).outlined(Token::Ink, 1.25),
            );
        }
        let Some(spot) = near else { return };
        let at = plate.spots[usize::from(spot.0)].1;
        scene.circle(at, KNOB + 4.0, Style::stroke(Token::Ink, 2.0).filled(Token::Yellow));
        let title = Witness::of(&spot.of(self.picture.params)).claim().title;
        let lettering = TextStyle::new(12.0).bold().middle();
        let reach = metrics::text_width(title, lettering.font) / 2.0 + 6.0;
        let x = held.x.max(self.area.x + reach + 4.0).min(self.area.right() - reach - 4.0);
        let place = Point::new(x, (held.y - 34.0).max(self.area.y + 14.0));
        let card = Style::fill(Token::Surface).outlined(Token::Ink, 1.25);
        scene.rect(Rect::around(place, reach, 12.0), 4.0, card);
        scene.text_middle(place, title, lettering);
    }
}

fn token(assumption: Assumption) -> Token {
    match assumption {
        Assumption::Safety => Token::Blue,
        Assumption::Liveness => Token::Green,
        Assumption::Asynchrony => Token::Red,
        Assumption::Crash | Assumption::Determinism => Token::Gray,
    }
}
