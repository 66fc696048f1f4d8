//! The main picture: a circuit from left to right, in which the assumptions are switches. They turn
//! limits, design patterns and protocols on and off.
//!
//! A node's *level* is 1 if it applies and 0 if it does not. After a change of the assumptions, the
//! levels fade to their new values, one column after another.

use super::{MapView, OFF, TITLES, edge_style, faded, frame, node_box, status, wire};
use crate::layers::focus::Settings;
use crate::layers::map::{EDGES, Layer, MapNode, Relation};
use crate::layers::overview::{Overview, SWITCHES, Switch};
use crate::layers::params::assumption_label;
use crate::layers::path::Path;
use crate::layers::route::{applies, assumptions};
use crate::layers::summary::{short_title, title};
use crate::layers::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Anchor, Hit, Point, Rect, Scene, Style, TextStyle, Token};

const SMALL: TextStyle = TextStyle::new(13.0);
/// The height that a node needs at least, with the gap to the next.
const ROW_MIN: f32 = 44.0;
/// The room below the switches for the note that invites the first click.
const NOTE_HEIGHT: f32 = 24.0;
/// The size of a switch.
const SWITCH_WIDTH: f32 = 48.0;
const SWITCH_HEIGHT: f32 = 20.0;

/// The main picture's data and positions.
struct Circuit<'a> {
    map: &'a MapView<'a>,
    /// The settings before the last change.
    earlier: &'a Settings,
    /// The share of that change that is still to be shown.
    change: f32,
    /// The box of each node.
    boxes: Vec<(&'static MapNode, Rect)>,
    /// The style of a name.
    name: TextStyle,
}

fn left(rect: Rect) -> Point {
    Point::new(rect.x, rect.center().y)
}

fn right(rect: Rect) -> Point {
    Point::new(rect.right(), rect.center().y)
}

/// Draws the background of a switch, and returns the colour of its text.
fn draw_track(scene: &mut Scene, rect: Rect, radius: f32, level: f32) -> Token {
    scene.rect(rect, radius, OFF);
    scene.rect(rect, radius, faded(Style::fill(Token::Ink).outlined(Token::Ink, 1.25), level));
    if level > 0.5 { Token::Surface } else { Token::Muted }
}

impl MapView<'_> {
    /// Draws the main picture. `earlier` holds the settings before the last change.
    pub fn draw_overview(&self, earlier: &Settings, scene: &mut Scene) {
        let is_narrow = scene.is_narrow();
        let (margin, size) = match scene.width {
            _ if is_narrow => (4.0, 13.0),
            ..680.0 => (8.0, 13.0),
            ..800.0 => (10.0, 14.0),
            _ => (16.0, 15.0),
        };
        let [heading, titles, body] = scene.bounds().inset(margin, 4.0).rows(
            [Fixed(if is_narrow { 16.0 } else { size * 1.7 }), Fixed(size + 6.0), Share(1.0)],
            3.0,
        );
        let name = TextStyle::new(size).bold();
        let claim = [
            "The assumptions decide which limits apply, and which protocols work",
            "Assumptions switch limits and protocols on and off",
            "Assumptions select limits and protocols",
        ];
        scene.fit_text(
            heading,
            &claim,
            TextStyle::new(if is_narrow { size } else { size + 2.0 }).bold().middle(),
        );
        let spans = [1.12, if is_narrow { 1.0 } else { 1.1 }, 1.0, 1.0].map(Share);
        let gap = if is_narrow { 17.0 } else { scene.width * 0.045 };
        let [switches, columns @ ..] = body.columns(spans, gap);
        let current = self.route.nodes[self.route.step_at(self.now)];
        let overview = Overview::new(self.params, current, (body.h / ROW_MIN) as usize);
        let mut boxes = Vec::new();
        let style = TextStyle::new(size.min(14.0)).muted();
        let title_room = |column: Rect| Rect { y: titles.y, h: titles.h, ..column };
        scene.fit_text(title_room(switches), &["Assumptions", "Assume"], style.middle());
        let switches = switches.split_top(switches.h - NOTE_HEIGHT).0;
        for ((nodes, column), wordings) in overview.columns.iter().zip(columns).zip(TITLES) {
            scene.fit_text(title_room(column), wordings, style.middle());
            for (row, node) in nodes.iter().enumerate() {
                let cell = column.row(row, nodes.len(), 0.0).inset(0.0, size * 0.25);
                let height = if node.layer == Layer::Limit { 76.0 } else { 66.0 };
                boxes.push((*node, cell.centered(cell.w, height)));
            }
        }
        let target = LayersTarget::More(Path::new(self.params).limit.id);
        scene.add_hit(Hit::new(target, "All protocols for this limit", title_room(columns[2])));
        let circuit = Circuit { map: self, earlier, change: scene.glide.change, boxes, name };
        for (row, switch) in SWITCHES.iter().enumerate() {
            circuit.draw_switch(scene, switch, switches.row(row, SWITCHES.len(), 0.0));
        }
        circuit.draw_edges(scene, &overview);
        for &(node, rect) in &circuit.boxes {
            circuit.draw_node(scene, node, rect);
        }
        circuit.draw_playhead(scene);
    }
}

impl Circuit<'_> {
    /// Returns the level of something in one of the four columns. `is_on` evaluates it.
    fn level(&self, column: usize, is_on: &dyn Fn(&Settings) -> bool) -> f32 {
        let progress = ((1.0 - self.change) * 4.0 - column as f32).clamp(0.0, 1.0);
        match (progress < 1.0 && is_on(self.earlier), progress > 0.0 && is_on(self.map.params)) {
            (true, true) => 1.0,
            (true, false) => 1.0 - progress,
            (false, true) => progress,
            (false, false) => 0.0,
        }
    }

    fn box_of(&self, node: &MapNode) -> Option<Rect> {
        self.boxes.iter().find(|(other, _)| other.id == node.id).map(|(_, rect)| *rect)
    }

    /// Draws an assumption with its switch, and its lines to the limits that depend on it.
    fn draw_switch(&self, scene: &mut Scene, switch: &Switch, cell: Rect) {
        let assumes = |params: &Settings| params.values.assumes(switch.assumption);
        let (level, cell) = (self.level(0, &assumes), cell.inset(0.0, 3.5).centered(cell.w, 48.0));
        let labels = [true, false].map(|holds| assumption_label(switch.assumption, holds));
        for &(limit, rect) in self.boxes.iter().filter(|(node, _)| node.layer == Layer::Limit) {
            let needs = assumptions(self.map.params, limit);
            let Some(need) = needs.iter().find(|need| labels.contains(&need.label)) else {
                continue;
            };
            let is_met = |params: &Settings| assumes(params) == (need.label == labels[0]);
            let line = (edge_style(Relation::Enables), self.level(0, &is_met));
            // Each line has its own input, on the side from which it comes.
            let input =
                ((cell.center().y - rect.center().y) * 0.22).max(-rect.h * 0.4).min(rect.h * 0.4);
            wire(scene, [right(cell), left(rect).offset(0.0, input)], (cell.right(), rect.x), line);
        }
        if scene.is_narrow() {
            let ink = draw_track(scene, cell, 5.0, level);
            scene.fit_text(cell.inset(3.0, 0.0), &[switch.name], SMALL.middle().token(ink));
        } else {
            let [words, track] = cell.columns([Share(1.0), Fixed(SWITCH_WIDTH)], 4.0);
            let term = if scene.width > 800.0 { switch.term } else { "" };
            let ink = if level > 0.5 { Token::Ink } else { Token::Muted };
            self.draw_words(scene, words, (&[switch.name], term), SMALL.token(ink));
            let track = track.centered(SWITCH_WIDTH, SWITCH_HEIGHT);
            let ink = draw_track(scene, track, SWITCH_HEIGHT / 2.0, level);
            // A printed switch has no knob, because it cannot be moved.
            let travel = if scene.print { 0.0 } else { (track.w - track.h) * (level - 0.5) };
            let (middle, answer) = (track.center(), if level > 0.5 { "yes" } else { "no" });
            scene.text_middle(
                middle.offset(-travel * 0.55, 0.0),
                answer,
                SMALL.middle().token(ink),
            );
            if !scene.print {
                scene.circle(middle.offset(travel, 0.0), 6.5, Style::fill(ink));
            }
        }
        let not = if assumes(self.map.params) { "" } else { "not " };
        let (target, label) = (LayersTarget::Assumption(labels[0]), labels[0]);
        let hit = Hit::pointer_only(target, format!("{label}: {not}assumed"), cell);
        scene.add_hit(hit.symbol("assumed"));
    }

    fn draw_edges(&self, scene: &mut Scene, overview: &Overview) {
        let is_shown =
            |index: &usize| overview.edges.iter().any(|it| it.ends == EDGES[*index].ends);
        for (index, edge) in (0..EDGES.len()).filter(is_shown).map(|index| (index, &EDGES[index])) {
            let (Some(from), Some(to)) = (self.box_of(edge.from()), self.box_of(edge.to())) else {
                continue;
            };
            let level = self.level(edge.to().layer as usize + 1, &|params| edge.is_live(params));
            let line = (edge_style(Relation::Enables), level);
            wire(scene, [right(from), left(to)], (from.right(), to.x), line);
            let rect = Rect::around(left(to), 4.0, 4.0);
            let hit = Hit::pointer_only(LayersTarget::Edge(index), edge.sentence(), rect);
            scene.add_hit(hit.along(right(from), left(to)));
        }
    }

    fn draw_node(&self, scene: &mut Scene, node: &MapNode, rect: Rect) {
        let level = self.level(node.layer as usize + 1, &|params| applies(params, node));
        let ink = node_box(scene, rect, node.layer, level);
        let room = rect.inset(if scene.is_narrow() { 1.0 } else { 4.0 }, 1.0);
        let detail = if scene.is_narrow() { String::new() } else { status(self.map.params, node) };
        let (long, short) = (title(node), short_title(node));
        let names = [&long, short];
        let names = &names[usize::from(scene.is_narrow() && !short.is_empty())..];
        self.draw_words(scene, room, (names, &detail), SMALL.middle().token(ink));
        self.map.finish_node(scene, node, rect, rect);
    }

    /// Writes a name in the middle of `room`, with its detail below it if both fit.
    fn draw_words(&self, scene: &mut Scene, room: Rect, words: (&[&str], &str), style: TextStyle) {
        let ((names, detail), name) = (words, words.0[0]);
        let mut large = TextStyle { font: self.name.font, ..style };
        if text_width(name, large.font) > room.w && style.anchor == Anchor::Middle {
            large.font.size = SMALL.font.size;
            large.font.bold = name.split(' ').all(|word| text_width(word, large.font) <= room.w);
        }
        let name_height = large.font.wrapped_height(name, room.w);
        let height = name_height + style.font.wrapped_height(detail, room.w);
        if detail.is_empty() || height > room.h {
            scene.fit_text(room, names, large);
        } else {
            let (above, below) = room.centered(room.w, height).split_top(name_height);
            scene.fit_text(above, &[name], large);
            scene.fit_text(below, &[detail], style);
        }
    }

    /// Frames the node that is selected or narrated. The frame glides from node to node, and fades
    /// at the end of the route.
    fn draw_playhead(&self, scene: &mut Scene) {
        let (route, lag) = (self.map.route, scene.glide.steps);
        let step = route.step_at(self.map.now);
        let Some(to) = self.box_of(route.nodes[step]) else { return };
        let previous = route.nodes.get(step.saturating_add_signed(-lag.signum() as isize));
        let from = previous.and_then(|node| self.box_of(node)).unwrap_or(to);
        let mix = |to: f32, from: f32| to + (from - to) * lag.abs();
        let middle = to.center().lerp(from.center(), lag.abs());
        let rect = Rect::around(middle, mix(to.w, from.w) / 2.0, mix(to.h, from.h) / 2.0);
        let is_over = step + 1 == route.nodes.len() && self.map.params.texts.node().is_none();
        let opacity = if is_over { lag.max(0.0) } else { 1.0 };
        if opacity > 0.0 && !(scene.print && self.map.params.texts.node().is_none()) {
            frame(scene, rect, opacity);
        }
    }
}
