//! Draws the main picture: the PACELC decision tree, with requests flowing to its leaves.

use super::auxiliary::Auxiliary;
use super::leaf;
use super::params::Settings;
use super::requests::{Phase, Phases, Tally};
use super::target::PacelcTarget;
use crate::kit::cluster::ClientOperation;
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::MIDDLE;
use figure::{LegendSymbol, SAMPLE, words};
use machine::Time;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The legend symbols of the tree.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol {
        id: "question",
        name: words("decision"),
        draw: |scene| scene.mark(MIDDLE, Shape::Diamond, 7.0, OUTLINE.filled(Token::Yellow)),
    },
    LegendSymbol {
        id: "leaf",
        name: words("choice and its measured cost"),
        draw: |scene| {
            let rect = Rect::new(2.0, 3.0, SAMPLE.0 - 4.0, SAMPLE.1 - 6.0);
            scene.rect(rect, 3.0, Style::stroke(Token::Blue, 1.5));
        },
    },
    LegendSymbol {
        id: "tree-request",
        name: words("recent request"),
        draw: |scene| scene.circle(MIDDLE, 6.0, REQUEST),
    },
];

const OUTLINE: Style = Style::stroke(Token::Ink, 1.5);
const REQUEST: Style = Style::fill(Token::Ink).outlined(Token::Surface, 1.0);

/// The time that a request's dot takes from the root to its leaf.
const TRAVEL: Time = Time::ms(700);
/// The least distance between two dots, in pixels. A dot that would be closer is left out.
const DOT_SPACING: f32 = 40.0;

/// The positions of the parts of the tree.
struct Layout {
    /// True if the two leaves of a branch are stacked.
    narrow: bool,
    root: Rect,
    /// The decisions during a partition and otherwise.
    decisions: [Rect; 2],
    cards: [Rect; 4],
}

impl Layout {
    fn new(area: Rect) -> Self {
        let narrow = area.w < 640.0;
        let inner = if narrow { area.inset(17.0, 4.0) } else { area.inset(16.0, 10.0) };
        let (gap, middle) = if narrow { (8.0, 10.0) } else { (inner.w * 0.014, inner.w * 0.034) };
        let (top, foot) = inner.split_top(inner.h * if narrow { 0.42 } else { 0.53 });
        let half = (inner.w - middle) / 2.0;
        let cards = [(0.0, 0.0), (0.0, 1.0), (1.0, 0.0), (1.0, 1.0)].map(|(side, second)| {
            let x = foot.x + side * (half + middle);
            if narrow {
                let height = (foot.h - gap) / 2.0;
                Rect::new(x, foot.y + second * (height + gap), half, height)
            } else {
                let width = (half - gap) / 2.0;
                Rect::new(x + second * (width + gap), foot.y, width, foot.h)
            }
        });
        let (dx, dy) = ((inner.w * 0.098).max(72.0), top.h * if narrow { 0.23 } else { 0.2 });
        let diamond = |x: f32, y: f32| Rect::around(Point::new(x, y), dx, dy);
        let level = top.y + top.h * if narrow { 0.66 } else { 0.6 };
        let decisions =
            [inner.x + half / 2.0, inner.right() - half / 2.0].map(|x| diamond(x, level));
        Self { narrow, root: diamond(inner.center().x, top.y + dy), decisions, cards }
    }

    /// Returns the line from the root to the decision on one side, where 0 is the left.
    fn branch(&self, side: usize) -> Vec<Point> {
        let (from, to) = (self.root, self.decisions[side]);
        let start = Point::new([from.x, from.right()][side], from.center().y);
        vec![start, Point::new(to.center().x, start.y), Point::new(to.center().x, to.y)]
    }

    /// Returns the line from a decision to the leaf with this index.
    fn twig(&self, index: usize) -> Vec<Point> {
        let (side, second) = (index / 2, index % 2);
        let (from, card) = (self.decisions[side], self.cards[index]);
        let corner = |which: usize| Point::new([from.x, from.right()][which], from.center().y);
        if !self.narrow {
            let (start, outward) = (corner(second), [-1.0, 1.0][second]);
            let x = start.x + outward * ((card.center().x - start.x) * outward).max(14.0);
            return vec![start, Point::new(x, start.y), Point::new(x, card.y)];
        }
        if second == 0 {
            return [from.bottom(), card.y].map(|y| Point::new(from.center().x, y)).to_vec();
        }
        let end = Point::new([card.x, card.right()][side], card.center().y);
        let (start, outward) = (corner(side), [-9.0, 9.0][side]);
        vec![start, Point::new(end.x + outward, start.y), end.offset(outward, 0.0), end]
    }
}

/// The data for the decision tree.
pub struct Tree<'a> {
    /// The settings.
    pub set: &'a Settings,
    /// The results of the runs with the other choices.
    pub auxiliary: &'a Auxiliary,
    /// The operations of the main run.
    pub operations: &'a [ClientOperation],
    /// The phases of the main run.
    pub phases: &'a Phases,
    /// The time of the playhead.
    pub now: Time,
}

impl Tree<'_> {
    /// Draws the tree into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        scene.rect(area, 0.0, Style::fill(Token::Surface));
        let layout = Layout::new(area);
        let size = if layout.root.h >= 84.0 && layout.root.w >= 160.0 { 15.0 } else { 13.0 };
        let text = TextStyle::new(size);
        let own = self.phases.requests(self.operations);
        let mut routes = Vec::new();
        for (index, leaf) in leaf::ALL.iter().enumerate() {
            let class = leaf.applied_to(self.set.switches());
            let chosen = class == self.set.switches();
            let (card, twig) = (layout.cards[index], layout.twig(index));
            if area.w >= 800.0 {
                let answer = ["consistent", "available", "consistent", "fast"][index];
                let (dx, style) = if index % 2 == 0 { (-12.0, text.end()) } else { (12.0, text) };
                scene.text_middle(twig[1].offset(dx, 22.0), answer, style);
            }
            if let [.., from, tip] = twig[..] {
                let token = if chosen { Token::Ink } else { Token::Gray };
                scene.arrow_head(from, tip.toward(from, 1.0), 5.0, Style::fill(token));
            }
            if chosen {
                self.draw_branch(&layout, index, text, scene);
                routes.push([layout.branch(index / 2), twig]);
            } else {
                scene.path().polyline(twig).draw(Style::stroke(Token::Gray, 1.25).dashed());
            }
            let requests = if chosen { Some(&*own) } else { self.auxiliary.repeated(class) };
            let tally = requests.map(|all| Tally::of(all, leaf.partitioned, self.now));
            leaf.draw(card, tally, self.set.switches(), scene);
            leaf.draw_products(card, self.set.store, scene);
        }
        decision(layout.root, ["Network", "partitioned?"], text.bold(), scene);
        decision(layout.decisions[0], ["Consistent", "or available?"], text, scene);
        decision(layout.decisions[1], ["Consistent", "or fast?"], text, scene);
        for (side, route) in routes.iter().enumerate() {
            self.draw_requests(side, route, scene);
        }
        if !layout.narrow {
            let corner = Rect { w: layout.root.x - area.x, ..area };
            let notes = ["Simulated. No product was measured.", "Simulated"];
            let at = Point::new(area.x + 14.0, area.y + 14.0);
            first_fit(scene, corner, at, &notes, TextStyle::new(13.0).muted());
        }
    }

    /// Returns the side of the tree that a request takes if it starts at `time`.
    fn side_at(&self, time: Time) -> usize {
        usize::from(self.phases.at(time) != Phase::Partitioned)
    }

    /// Draws and labels the lines from the root to the chosen leaf with this index.
    fn draw_branch(&self, layout: &Layout, index: usize, text: TextStyle, scene: &mut Scene) {
        let side = index / 2;
        let active = self.side_at(self.now) == side;
        let (branch, twig) = (layout.branch(side), layout.twig(index));
        let beyond = branch[1].offset([-30.0, 30.0][side], 0.0);
        let middle = if layout.narrow { beyond } else { branch[0].lerp(beyond, 0.5) };
        let answer = ["Yes (P)", "No, else (E)"][side];
        let style = match (active, side) {
            (false, _) => text,
            (true, 0) => text.bold().token(Token::Red),
            (true, _) => text.bold(),
        };
        scene.text_middle(middle.offset(0.0, -18.0), answer, style.middle());
        let beside = |at: Point, left: bool, label: &str, style: TextStyle, scene: &mut Scene| {
            let (dx, style) = if left { (-13.0, style.end()) } else { (13.0, style) };
            scene.text_middle(at.offset(dx, 0.0), label, style);
        };
        if active && self.operations.first().is_some_and(|first| first.invoked <= self.now) {
            beside(branch[1].lerp(branch[2], 0.4), side == 0, "requests", text.muted(), scene);
        }
        let stroke = Style::stroke(Token::Ink, if active { 3.0 } else { 1.5 });
        scene.path().polyline(branch).polyline(twig).draw(stroke);
    }

    /// Draws a dot for each recent request that took this side, farther along the older it is.
    fn draw_requests(&self, side: usize, route: &[Vec<Point>; 2], scene: &mut Scene) {
        let segments = || route.iter().flat_map(|line| line.windows(2));
        let length: f32 = segments().map(|ends| ends[0].distance(ends[1])).sum();
        let started = self.operations.iter().filter(|op| op.invoked <= self.now);
        let recent = started.filter(|op| self.now - op.invoked < TRAVEL);
        let mut ahead = f32::MAX;
        for op in recent.filter(|op| self.side_at(op.invoked) == side) {
            let mut rest = length * (self.now - op.invoked).as_us() as f32 / TRAVEL.as_us() as f32;
            if ahead - rest < DOT_SPACING {
                continue;
            }
            ahead = rest;
            for ends in segments() {
                let part = ends[0].distance(ends[1]);
                if rest < part {
                    let at = ends[0].lerp(ends[1], rest / part);
                    scene.circle(at, 4.5, REQUEST);
                    let place = Rect::around(at, 5.0, 5.0);
                    let hit = Hit::pointer_only(PacelcTarget::Request, "A recent request", place);
                    scene.add_hit(hit.symbol("tree-request"));
                    break;
                }
                rest -= part;
            }
        }
    }
}

/// Draws a diamond with a question of two lines.
fn decision(place: Rect, lines: [&str; 2], text: TextStyle, scene: &mut Scene) {
    let center = place.center();
    let (dx, dy) = (place.w / 2.0, place.h / 2.0);
    let corners = [(-dx, 0.0), (0.0, -dy), (dx, 0.0), (0.0, dy)].map(|(x, y)| center.offset(x, y));
    scene.path().polyline(corners).close().draw(Style::fill(Token::Yellow).alpha(60));
    scene.path().polyline(corners).close().draw(OUTLINE);
    for (line, shift) in lines.into_iter().zip([-0.7, 0.5]) {
        scene.text_middle(center.offset(0.0, shift * text.font.size), line, text.middle());
    }
    let hit = Hit::pointer_only(PacelcTarget::Question, lines.join(" "), place);
    scene.add_hit(hit.symbol("question"));
}
