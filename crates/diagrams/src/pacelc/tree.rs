//! Draws the main picture: the PACELC decision tree, with requests flowing to its leaves.
//!
//! The root asks whether the network is partitioned. Each answer leads to one *side* of the tree,
//! which has a diamond for its decision and two *cards* as its leaves. The reader chooses one leaf
//! on each side. Recent requests travel to the chosen leaves as dots, and a few *followed* requests
//! also have a label.

use super::auxiliary::Auxiliary;
use super::followed;
use super::leaf;
use super::network::Network;
use super::params::Settings;
use super::requests::{Phase, Phases, Tally};
use super::target::PacelcTarget;
use crate::kit::cluster::ClientOperation;
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use crate::kit::parts::traveller::{progress, traveller};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use machine::Time;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The legend symbols of the tree.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("question", "decision", |scene| {
        scene.mark(MIDDLE, Shape::Diamond, 7.0, OUTLINE.filled(Token::Yellow));
    }),
    symbol("leaf", "choice and its measured cost", |scene| {
        let rect = Rect::new(2.0, 3.0, LEGEND_SAMPLE_SIZE.0 - 4.0, LEGEND_SAMPLE_SIZE.1 - 6.0);
        scene.rect(rect, 3.0, Style::stroke(Token::Blue, 1.5));
    }),
    symbol("tree-request", "recent request", |scene| scene.circle(MIDDLE, 6.0, REQUEST)),
];

const OUTLINE: Style = Style::stroke(Token::Ink, 1.5);
const REQUEST: Style = Style::fill(Token::Gray).outlined(Token::Surface, 1.0);

/// The time that a request's dot takes from the root to its leaf.
const TRAVEL_TIME: Time = Time::ms(700);
/// The least distance between two dots, in pixels. A dot that would be closer is left out.
const DOT_SPACING: f32 = 40.0;
/// The width below which the two leaves of a branch are stacked.
const NARROW_WIDTH: f32 = 640.0;
/// The width from which the edges to the leaves have labels.
const EDGE_LABELS_WIDTH: f32 = 800.0;
/// The distance from its leaf at which a followed request stops.
const STOP_DISTANCE: f32 = 14.0;

/// The index of the left side, which requests take during a partition.
const LEFT: usize = 0;
/// The index of the right side, which requests take otherwise.
const RIGHT: usize = 1;

/// The path of a request: the line from the root to a decision, and the line from there to a leaf.
type Route = [Vec<Point>; 2];

/// Returns the side of the leaf with this index.
fn side_of(leaf: usize) -> usize {
    leaf / 2
}

/// The positions of the parts of the tree.
struct Layout {
    /// True if the two leaves of a branch are stacked.
    narrow: bool,
    root: Rect,
    /// The decisions during a partition and otherwise.
    decisions: [Rect; 2],
    /// The two leaves of the left side, and then those of the right side.
    cards: [Rect; 4],
}

impl Layout {
    fn new(area: Rect) -> Self {
        let narrow = area.w < NARROW_WIDTH;
        let inner = if narrow { area.inset(17.0, 4.0) } else { area.inset(16.0, 10.0) };
        let (card_gap, branch_gap) =
            if narrow { (8.0, 10.0) } else { (inner.w * 0.014, inner.w * 0.034) };
        let (top, bottom) = inner.split_top(inner.h * if narrow { 0.5 } else { 0.53 });
        let branch_width = (inner.w - branch_gap) / 2.0;
        // `side` is 0 for the left branch, and `sibling` is 0 for the first leaf of a branch.
        let cards = [(0.0, 0.0), (0.0, 1.0), (1.0, 0.0), (1.0, 1.0)].map(|(side, sibling)| {
            let x = bottom.x + side * (branch_width + branch_gap);
            if narrow {
                let height = (bottom.h - card_gap) / 2.0;
                Rect::new(x, bottom.y + sibling * (height + card_gap), branch_width, height)
            } else {
                let width = (branch_width - card_gap) / 2.0;
                Rect::new(x + sibling * (width + card_gap), bottom.y, width, bottom.h)
            }
        });
        let half_width = (inner.w * 0.098).max(72.0);
        let half_height = top.h * if narrow { 0.19 } else { 0.2 };
        let diamond = |x: f32, y: f32| Rect::around(Point::new(x, y), half_width, half_height);
        let decisions_y = top.y + top.h * if narrow { 0.68 } else { 0.64 };
        let decisions = [inner.x + branch_width / 2.0, inner.right() - branch_width / 2.0]
            .map(|x| diamond(x, decisions_y));
        let (width, height) =
            if narrow { (168.0, top.h * 0.47) } else { (inner.w * 0.3, top.h * 0.45) };
        let root = Rect::new(inner.center().x - width / 2.0, top.y, width, height);
        Self { narrow, root, decisions, cards }
    }

    /// Returns the line from the root to the decision on one side.
    fn branch(&self, side: usize) -> Vec<Point> {
        let (from, to) = (self.root, self.decisions[side]);
        let start = Point::new(edge_x(from, side), from.y + from.h * 0.45);
        // In a narrow picture, the line ends on the diamond's outer slope instead of its tip.
        let outward = if self.narrow { 16.0 * direction(side) } else { 0.0 };
        let end = Point::new(to.center().x + outward, to.y + outward.abs() * to.h / to.w);
        vec![start, Point::new(end.x, start.y), end]
    }

    /// Returns the line from a decision to the leaf with this index.
    fn leaf_edge(&self, index: usize) -> Vec<Point> {
        let (side, sibling) = (side_of(index), index % 2);
        let (from, card) = (self.decisions[side], self.cards[index]);
        let corner = |corner_side: usize| Point::new(edge_x(from, corner_side), from.center().y);
        if !self.narrow {
            // The line leaves the diamond sideways, and turns down above the card's centre.
            let (start, outward) = (corner(sibling), direction(sibling));
            let distance_to_center = (card.center().x - start.x) * outward;
            let distance_min = 14.0;
            let x = start.x + outward * distance_to_center.max(distance_min);
            return vec![start, Point::new(x, start.y), Point::new(x, card.y)];
        }
        // The upper of two stacked cards is straight below. The line to the lower goes around it.
        if sibling == 0 {
            return [from.bottom(), card.y].map(|y| Point::new(from.center().x, y)).to_vec();
        }
        let end = Point::new(edge_x(card, side), card.center().y);
        let (start, outward) = (corner(side), 9.0 * direction(side));
        vec![start, Point::new(end.x + outward, start.y), end.offset(outward, 0.0), end]
    }
}

/// Returns the position of a rectangle's left or right edge.
fn edge_x(rect: Rect, side: usize) -> f32 {
    if side == LEFT { rect.x } else { rect.right() }
}

/// Returns the sign of a horizontal step towards a side.
fn direction(side: usize) -> f32 {
    if side == LEFT { -1.0 } else { 1.0 }
}

/// The data for the decision tree.
pub struct Tree<'a> {
    /// The settings.
    pub settings: &'a Settings,
    /// The results of the runs with the other choices.
    pub auxiliary: &'a Auxiliary,
    /// The operations of the main run.
    pub operations: &'a [ClientOperation],
    /// The requests that the picture follows, in time order.
    pub followed: &'a [&'a ClientOperation],
    /// The replicas, which the first decision shows.
    pub network: Network<'a>,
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
        let has_large_diamonds =
            layout.decisions[LEFT].h >= 84.0 && layout.decisions[LEFT].w >= 160.0;
        let text = TextStyle::new(if has_large_diamonds { 15.0 } else { 13.0 });
        let main_requests = self.phases.requests(self.operations);
        // Each side has exactly one chosen leaf, so the index of a route is its side.
        let mut routes = Vec::new();
        for (index, leaf) in leaf::ALL.iter().enumerate() {
            let class = leaf.applied_to(self.settings.switches());
            let chosen = class == self.settings.switches();
            let (card, leaf_edge) = (layout.cards[index], layout.leaf_edge(index));
            if let [.., from, tip] = leaf_edge[..] {
                let token = if chosen { Token::Ink } else { Token::Gray };
                scene.arrow_head(from, tip.toward(from, 1.0), 5.0, Style::fill(token));
            }
            if chosen {
                self.draw_branch(&layout, index, scene);
                routes.push([layout.branch(side_of(index)), leaf_edge]);
            } else {
                scene.path().polyline(leaf_edge).draw(Style::stroke(Token::Gray, 1.25).dashed());
            }
            // A leaf that is not chosen shows a repetition of the run with that choice.
            let requests =
                if chosen { Some(&*main_requests) } else { self.auxiliary.repeated(class) };
            let tally = requests.map(|requests| Tally::of(requests, leaf.partitioned, self.now));
            leaf.draw(card, tally, self.settings.switches(), scene);
            leaf.draw_products(card, self.settings.store, scene);
        }
        let pending = self
            .followed
            .iter()
            .rfind(|request| request.invoked <= self.now && request.ended_by(self.now).is_none());
        self.network.draw(
            layout.root,
            pending.map(|request| request.id.client),
            text.bold(),
            scene,
        );
        draw_decision(layout.decisions[LEFT], ["Consistent", "or available?"], text, scene);
        draw_decision(layout.decisions[RIGHT], ["Consistent", "or fast?"], text, scene);
        for (side, route) in routes.iter().enumerate() {
            self.draw_requests(side, route, scene);
        }
        self.label_branches(&layout, text, scene);
        for (side, route) in routes.iter().enumerate() {
            self.draw_followed(side, route, scene);
        }
        if area.w >= EDGE_LABELS_WIDTH {
            label_leaf_edges(&layout, text, scene);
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
        if self.phases.at(time) == Phase::Partitioned { LEFT } else { RIGHT }
    }

    /// Draws the lines from the root to the chosen leaf with this index.
    fn draw_branch(&self, layout: &Layout, index: usize, scene: &mut Scene) {
        let side = side_of(index);
        let width = if self.side_at(self.now) == side { 3.0 } else { 1.5 };
        let path = scene.path().polyline(layout.branch(side)).polyline(layout.leaf_edge(index));
        path.draw(Style::stroke(Token::Ink, width));
    }

    /// Writes the two answers to the first question.
    fn label_branches(&self, layout: &Layout, text: TextStyle, scene: &mut Scene) {
        for (side, answer) in ["Yes (P)", "No, else (E)"].into_iter().enumerate() {
            let style = match (self.side_at(self.now) == side, side) {
                (false, _) => text,
                (true, LEFT) => text.bold().token(Token::Red),
                (true, _) => text.bold(),
            };
            let (dx, style) = if side == LEFT { (-10.0, style.end()) } else { (10.0, style) };
            scene.text_middle(layout.branch(side)[0].offset(dx, -21.0), answer, style);
        }
    }

    /// Draws the latest followed request of this side. It travels from the root to the leaf while
    /// its client waits, and then stays there with its outcome.
    fn draw_followed(&self, side: usize, route: &Route, scene: &mut Scene) {
        let mut started = self.followed.iter().filter(|request| request.invoked <= self.now);
        let Some(request) = started.rfind(|request| self.side_at(request.invoked) == side) else {
            return;
        };
        let share = progress(request.invoked, request.ended.unwrap_or(Time::MAX), self.now);
        let at = point_along(route, share * (length(route) - STOP_DISTANCE));
        let (label, token) = followed::label(request, self.now);
        let full = format!("{}: {label}", self.network.sites.region_name_of(request.id.client));
        let texts: &[&str] = if scene.width < NARROW_WIDTH { &[&label] } else { &[&full, &label] };
        let is_waiting = share < 1.0;
        let rect = traveller(scene, at, texts, token, is_waiting);
        scene.add_hit(
            Hit::pointer_only(PacelcTarget::Followed(side), full, rect).symbol("tree-request"),
        );
    }

    /// Draws a dot for each recent request that took this side, farther along the older it is.
    fn draw_requests(&self, side: usize, route: &Route, scene: &mut Scene) {
        let length = length(route);
        let started = self.operations.iter().filter(|op| op.invoked <= self.now);
        let recent = started.filter(|op| self.now - op.invoked < TRAVEL_TIME);
        let mut previous_distance = f32::MAX;
        for op in recent.filter(|op| self.side_at(op.invoked) == side) {
            let distance =
                length * (self.now - op.invoked).as_us() as f32 / TRAVEL_TIME.as_us() as f32;
            if previous_distance - distance < DOT_SPACING {
                continue;
            }
            previous_distance = distance;
            let at = point_along(route, distance);
            scene.circle(at, 4.0, REQUEST);
            let rect = Rect::around(at, 5.0, 5.0);
            let hit = Hit::pointer_only(PacelcTarget::Request, "A recent request", rect);
            scene.add_hit(hit.symbol("tree-request"));
        }
    }
}

/// Returns the straight pieces of a route, which skips the diamond between its two lines.
fn segments(route: &Route) -> impl Iterator<Item = &[Point]> {
    route.iter().flat_map(|line| line.windows(2))
}

fn length(route: &Route) -> f32 {
    segments(route).map(|ends| ends[0].distance(ends[1])).sum()
}

/// Returns the point at a distance from the start of a route.
fn point_along(route: &Route, mut distance: f32) -> Point {
    let mut at = route[0][0];
    for ends in segments(route) {
        let segment_length = ends[0].distance(ends[1]);
        if distance >= 0.0 && segment_length > 0.0 {
            at = ends[0].lerp(ends[1], (distance / segment_length).min(1.0));
        }
        distance -= segment_length;
    }
    at
}

/// Writes the answers to the second questions, unless a request covers them.
fn label_leaf_edges(layout: &Layout, text: TextStyle, scene: &mut Scene) {
    for (index, answer) in ["consistent", "available", "consistent", "fast"].into_iter().enumerate()
    {
        let (dx, style) = if index % 2 == 0 { (-12.0, text.end()) } else { (12.0, text) };
        let bend = layout.leaf_edge(index)[1];
        first_fit(scene, scene.bounds(), bend.offset(dx, 16.0), &[answer], style);
    }
}

/// Draws a diamond with a question of two lines.
fn draw_decision(rect: Rect, lines: [&str; 2], text: TextStyle, scene: &mut Scene) {
    let center = rect.center();
    let (dx, dy) = (rect.w / 2.0, rect.h / 2.0);
    let corners = [(-dx, 0.0), (0.0, -dy), (dx, 0.0), (0.0, dy)].map(|(x, y)| center.offset(x, y));
    scene.path().polyline(corners).close().draw(Style::fill(Token::Yellow).alpha(60));
    scene.path().polyline(corners).close().draw(OUTLINE);
    for (line, shift) in lines.into_iter().zip([-0.7, 0.5]) {
        scene.text_middle(center.offset(0.0, shift * text.font.size), line, text.middle());
    }
    let hit = Hit::pointer_only(PacelcTarget::Question, lines.join(" "), rect);
    scene.add_hit(hit.symbol("question"));
}
