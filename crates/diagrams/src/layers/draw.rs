//! Three bands of places, the way through them, and what the place that is stood at says.

use super::bench;
use super::figure::in_full;
use super::params::Params;
use super::way::{Way, applies};
use crate::agreement::glyph;
use crate::figure::{SAMPLE, Sign, words};
use crate::parts::signs::MIDDLE;
use chapter::layers::{Layer, PLACES, Place};
use machine::Time;
use scene::metrics::{ellipsize, wrap};
use scene::{Hit, Lettering, Point, Rect, Scene, Style, Token};

/// The signs of the map, and of a protocol's messages and liars.
pub const SIGNS: &[Sign] = &[
    Sign {
        id: "truth",
        name: words("truth: theorem, physics or definition"),
        draw: |s| plate(s, BOX, Layer::Truth, 255),
    },
    Sign {
        id: "design",
        name: words("design that lives with it"),
        draw: |s| plate(s, BOX, Layer::Design, 255),
    },
    Sign { id: "running", name: words("what runs"), draw: |s| plate(s, BOX, Layer::Running, 255) },
    Sign {
        id: "gone",
        name: words("does not apply as things are assumed"),
        draw: |s| plate(s, BOX, Layer::Truth, GONE),
    },
    Sign {
        id: "leads",
        name: words("leads to"),
        draw: |s| s.line(Point::new(2.0, MIDDLE.y), Point::new(SAMPLE.0 - 2.0, MIDDLE.y), LINK),
    },
    Sign {
        id: "way",
        name: words("the way from truth to code"),
        draw: |s| s.line(Point::new(2.0, MIDDLE.y), Point::new(SAMPLE.0 - 2.0, MIDDLE.y), WAY),
    },
    Sign { id: "liar", name: words("lies"), draw: |s| glyph::liar(s, MIDDLE) },
    Sign {
        id: "more",
        name: words("holds 2 or 3; at the left: began with it"),
        draw: |s| glyph::held(s, MIDDLE, 2),
    },
    Sign { id: "proposal", name: words("proposal, or news"), draw: |s| bench::PROPOSAL.sample(s) },
    Sign {
        id: "checkpoint",
        name: words("stable checkpoint: the log up to this request is discarded"),
        draw: |s| glyph::checkpoint(s, MIDDLE, 2),
    },
    Sign { id: "vote", name: words("vote"), draw: |s| bench::VOTE.sample(s) },
    Sign { id: "proof", name: words("votes, shown to others"), draw: |s| bench::PROOF.sample(s) },
    Sign {
        id: "ask",
        name: words("asks for another leader, or for the coin"),
        draw: |s| bench::OTHER.sample(s),
    },
];

const BOX: Rect = Rect { x: 2.0, y: 2.0, w: SAMPLE.0 - 4.0, h: SAMPLE.1 - 4.0 };
const WAY: Style = Style::stroke(Token::Ink, 2.0);
const LINK: Style = Style::stroke(Token::Line, 1.25);
const GONE: u8 = 70;

fn plate(scene: &mut Scene, rect: Rect, layer: Layer, alpha: u8) {
    let token = [Token::Purple, Token::Blue, Token::Green][layer as usize];
    // Ways that lead on behind it are hidden, however faint it is.
    scene.rect(rect, 4.0, Style::fill(Token::Surface));
    scene.rect(rect, 4.0, Style::stroke(token, 1.5).alpha(alpha));
    let stripe = Rect { w: 4.0, ..rect };
    scene.rect(stripe, 1.0, Style::fill(token).alpha(alpha));
}

/// The map at a moment of the way.
pub struct Map<'a> {
    /// What is assumed.
    pub params: &'a Params,
    /// The way.
    pub way: &'a Way,
    /// How far along it is.
    pub now: Time,
}

/// How high the words under the map are.
const FOOT: f32 = 92.0;
const GAP: f32 = 8.0;

impl Map<'_> {
    /// Draws it.
    pub fn draw(&self, all: Rect, scene: &mut Scene) {
        let (map, foot) = all.split_top((all.h - FOOT).max(all.h * 0.5));
        let places = places(map);
        let at = |id: &str| PLACES.iter().position(|place| place.id == id).map(|at| places[at]);
        self.draw_ways(scene, &places, &at);
        for (place, rect) in PLACES.iter().zip(&places) {
            self.draw_place(scene, place, *rect);
        }
        self.draw_words(scene, foot);
    }

    /// Whether the way leads through a place, and has come there.
    fn is_passed(&self, place: &Place) -> bool {
        let passed = (self.now.as_us() / Time::s(1).as_us()) as usize + 1;
        self.way.places.iter().take(passed).any(|one| one.id == place.id)
    }

    fn draw_ways(&self, scene: &mut Scene, places: &[Rect], at: &dyn Fn(&str) -> Option<Rect>) {
        for from in PLACES {
            for (to, id) in from.to.iter().filter_map(|id| Some((at(id)?, id))) {
                let Some(start) = at(from.id) else { continue };
                let passed =
                    |id: &str| PLACES.iter().any(|one| one.id == id && self.is_passed(one));
                let on_way = passed(from.id) && passed(id) && applies(self.params, from);
                let (style, sign) = if on_way { (WAY, "way") } else { (LINK, "leads") };
                let (a, b) =
                    (Point::new(start.center().x, start.bottom()), Point::new(to.center().x, to.y));
                // A place in a second row is reached through the gap beside the one above it.
                let above = places.iter().find(|one| {
                    one.bottom() < b.y
                        && b.y - one.bottom() < 2.0 * GAP
                        && one.x < b.x
                        && b.x < one.right()
                });
                draw_way(scene, (a, b), above, style);
                let words = format!("{} leads to {id}", from.name);
                let hit = Hit::pointer(
                    format!("{}-{id}", from.id),
                    words,
                    Rect::around(a.lerp(b, 0.5), 4.0, 4.0),
                );
                scene.add_hit(hit.along(a, b).sign(sign));
            }
        }
    }

    fn draw_place(&self, scene: &mut Scene, place: &Place, rect: Rect) {
        let stands = applies(self.params, place);
        plate(scene, rect, place.layer, if stands { 255 } else { GONE });
        let here = self.way.at(self.now).id == place.id;
        if here {
            scene.rect(rect, 4.0, Style::fill(Token::Yellow).alpha(110));
            scene.rect(rect, 4.0, Style::stroke(Token::Ink, 2.0));
        }
        let lettering = Lettering::new(12.0).middle();
        let lettering = if here { lettering.bold() } else { lettering };
        let lettering = if stands { lettering } else { lettering.muted() };
        let mut lines = wrap(place.name, lettering.font, rect.w - 12.0);
        if 14.0 * lines.len() as f32 > rect.h {
            lines = vec![ellipsize(place.name, lettering.font, rect.w - 12.0)];
        }
        let top = rect.center().y - (lines.len() as f32 - 1.0) * 7.0;
        for (line, text) in lines.into_iter().enumerate() {
            scene.text_middle(
                Point::new(rect.center().x + 2.0, top + 14.0 * line as f32),
                text,
                lettering,
            );
        }
        let sign =
            if stands { ["truth", "design", "running"][place.layer as usize] } else { "gone" };
        let hit = Hit::new(
            format!("place:{}", place.id),
            format!("{}: {}", place.name, place.words),
            rect,
        );
        scene.add_hit(hit.sign(sign));
    }

    /// What the place that is stood at says.
    fn draw_words(&self, scene: &mut Scene, area: Rect) {
        let hairline = Style::stroke(Token::Line, 1.25);
        scene.line(Point::new(area.x, area.y), Point::new(area.right(), area.y), hairline);
        let lettering = Lettering::new(13.0);
        let words = in_full(self.params, self.way.at(self.now));
        for (line, text) in wrap(&words, lettering.font, area.w - 32.0).into_iter().enumerate() {
            let y = area.y + 24.0 + 18.0 * line as f32;
            if y < area.bottom() - 4.0 {
                scene.text(Point::new(area.x + 16.0, y), text, lettering);
            }
        }
    }
}

/// A line from place to place, through the gap beside one that stands in the way.
fn draw_way(scene: &mut Scene, (a, b): (Point, Point), above: Option<&Rect>, style: Style) {
    let end = above.map_or(b, |above| Point::new(above.x - GAP / 2.0, above.y));
    let bend = (end.y - a.y) / 2.0;
    let path = scene.path().move_to(a);
    let mut path = path.cubic_to(a.offset(0.0, bend), end.offset(0.0, -bend), end);
    if above.is_some() {
        let gutter = b.y - GAP / 2.0;
        path = path.line_to(Point::new(end.x, gutter)).line_to(Point::new(b.x, gutter)).line_to(b);
    }
    path.draw(style);
}

/// Where each place stands: a band for each layer, in as many rows as it takes.
fn places(area: Rect) -> Vec<Rect> {
    let columns = if area.w > 620.0 { 9 } else { 3 };
    let count = |layer: Layer| PLACES.iter().filter(|place| place.layer == layer).count();
    let layers = [Layer::Truth, Layer::Design, Layer::Running];
    let rows: usize = layers.iter().map(|layer| count(*layer).div_ceil(columns)).sum();
    // Between bands there is room for the ways.
    let between = if columns == 9 { 78.0 } else { 22.0 };
    let height =
        ((area.h - 24.0 - 2.0 * between - GAP * (rows - 3) as f32) / rows as f32).min(72.0);
    let width = (area.w - 24.0 - GAP * (columns - 1) as f32) / columns as f32;
    let used = rows as f32 * height + 2.0 * between + GAP * (rows - 3) as f32;
    let mut y = area.y + ((area.h - used) / 2.0).max(12.0);
    let mut places = Vec::new();
    for layer in layers {
        let count = count(layer);
        // As many in each row, or one more.
        let columns = count.div_ceil(count.div_ceil(columns));
        for at in 0..count {
            let (row, column) = (at / columns, at % columns);
            let in_row = (count - row * columns).min(columns) as f32;
            let left = area.x + (area.w - in_row * width - (in_row - 1.0) * GAP) / 2.0;
            let x = left + column as f32 * (width + GAP);
            places.push(Rect::new(x, y + row as f32 * (height + GAP), width, height));
        }
        let rows = count.div_ceil(columns) as f32;
        y += rows * height + (rows - 1.0) * GAP + between;
    }
    places
}
