//! The boxes of nodes and the wires between them, which the main picture and the full map share.
//!
//! A node's *level* is 1 if it applies and 0 if it does not. After a change of the assumptions, the
//! levels fade to their new values, one layer after another.

use super::{FOUND, MapView, OFF, TITLES, faded, node_box, status};
use crate::focus::Settings;
use crate::map::{EDGES, Edge, Layer, MapNode, NODES};
use crate::overview::Overview;
use crate::path::{Path, is_unneeded, reaches};
use crate::route::applies;
use crate::summary::{short_title, title};
use diagram_kit::parts::text::series;
use i18n::{tr, translate};
use layers_shared::target::LayersTarget;
use scene::layout::Span::Share;
use scene::metrics::{text_width, wrap};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The style of everything but a name.
pub const PLAIN: TextStyle = TextStyle::new(13.0);
/// The width that downward wires leave free at the left, for the titles of the layers.
const TITLE_WIDTH: f32 = 74.0;

/// The nodes of a picture, with their positions.
pub struct Circuit<'a> {
    /// The map at the playhead.
    pub map: &'a MapView<'a>,
    /// The settings before the last change, and the share of that change that is still to be shown.
    pub change: (&'a Settings, f32),
    /// The chosen limit.
    pub limit: &'static MapNode,
    /// The box of each node.
    pub boxes: Vec<(&'static MapNode, Rect)>,
    /// The style of a name.
    pub name: TextStyle,
    /// True if the wires lead downwards.
    pub is_down: bool,
    /// The nodes that stand out, if not all consequences of the chosen limit do.
    pub lit: Option<Vec<&'static MapNode>>,
    /// The nodes whose boxes omit their meaning.
    pub terse: Vec<&'static MapNode>,
    /// A protocol, and another that shares its box.
    pub companion: Option<(&'static MapNode, &'static MapNode)>,
}

/// Draws a wire that leads rightwards or downwards, from off at `level` 0 to `style` at 1.
fn wire(scene: &mut Scene, [from, tip]: [Point; 2], is_down: bool, (style, level): (Style, f32)) {
    let along = |at: Point, by: f32| {
        if is_down { at.offset(0.0, by) } else { at.offset(by, 0.0) }
    };
    let to = along(tip, -6.0);
    let reach = if is_down { to.y - from.y } else { to.x - from.x } * 0.55;
    for (style, opacity) in [(OFF, 1.0 - level), (style, level)] {
        if opacity > 0.0 {
            let path =
                scene.path().move_to(from).cubic_to(along(from, reach), along(to, -reach), to);
            path.line_to(along(tip, -3.0)).draw(faded(style, opacity));
        }
    }
    if level > 0.5 {
        let head = Style::fill(style.stroke.unwrap_or(Color::Ink));
        scene.arrow_head(to, tip, 2.5 + style.width, head);
    }
}

impl<'a> Circuit<'a> {
    /// Starts a picture without boxes, in which nothing fades.
    pub fn new(map: &'a MapView<'a>, scene: &Scene) -> Self {
        let size = if scene.width < 800.0 { 13.0 } else { 15.0 };
        let (limit, name) = (Path::new(map.params).limit, TextStyle::new(size).bold());
        let (change, is_down) = ((map.params, 0.0), scene.is_narrow());
        let (boxes, terse) = (Vec::new(), Vec::new());
        Self { map, change, limit, boxes, name, is_down, lit: None, terse, companion: None }
    }

    /// Places nodes below each other.
    pub fn add_column(&mut self, nodes: &[&'static MapNode], area: Rect) {
        for (row, node) in nodes.iter().enumerate() {
            let cell = area.row(row, nodes.len(), (area.h * 0.04).min(12.0));
            self.boxes.push((node, cell.centered(cell.w, 62.0)));
        }
    }

    /// Places the patterns in one row and the protocols in another, each under its title.
    pub fn add_rows(&mut self, scene: &mut Scene, overview: &Overview, area: Rect) {
        let [_, patterns, _, protocols] = area.rows([0.85, 1.1, 0.8, 1.1].map(Share), 0.0);
        for (layer, row) in [(1, patterns), (2, protocols)] {
            let room = Rect::new(row.x, row.y - 18.0, TITLE_WIDTH, 16.0);
            scene.fit_text(room, &[translate(TITLES[layer])], PLAIN.muted());
            let nodes = &overview.columns[layer];
            let gap = if layer == 1 && self.limit.forces_either_or() { 28.0 } else { 7.0 };
            for (column, node) in nodes.iter().enumerate() {
                self.boxes.push((node, row.column(column, nodes.len(), gap)));
            }
        }
    }

    /// Returns true if a node stands out.
    pub fn is_highlighted(&self, node: &MapNode) -> bool {
        if let Some(lit) = &self.lit {
            return lit.iter().any(|it| it.id == node.id);
        }
        reaches(self.limit, node) && !is_unneeded(self.map.params, self.limit, node)
    }

    /// Returns the level of something in one of the four columns. `is_on` evaluates it.
    pub fn level(&self, column: usize, is_on: &dyn Fn(&Settings) -> bool) -> f32 {
        let progress = ((1.0 - self.change.1) * 4.0 - column as f32).clamp(0.0, 1.0);
        match (progress < 1.0 && is_on(self.change.0), progress > 0.0 && is_on(self.map.params)) {
            (true, true) => 1.0,
            (true, false) => 1.0 - progress,
            (false, true) => progress,
            (false, false) => 0.0,
        }
    }

    /// Returns the box of a node, if the picture shows it.
    pub fn box_of(&self, node: &MapNode) -> Option<Rect> {
        self.boxes.iter().find(|(other, _)| other.id == node.id).map(|(_, rect)| *rect)
    }

    /// Lets a highlight of a node or an edge that is not drawn frame the button of its layer. The
    /// button hides these regions from the pointer.
    pub fn add_folded_hits(&self, scene: &mut Scene, edges: &[&Edge], buttons: [Rect; 3]) {
        let place = |node: &'static MapNode| {
            let host = self.companion.filter(|(_, it)| it.id == node.id).map_or(node, |it| it.0);
            self.box_of(host).unwrap_or(buttons[node.layer as usize])
        };
        for (index, edge) in EDGES.iter().enumerate() {
            if edges.iter().all(|shown| shown.ends != edge.ends) {
                let hit =
                    Hit::pointer_only(LayersTarget::Edge(index), edge.sentence(), place(edge.to()));
                scene.add_hit(hit.symbol(edge.relation.symbol_id()));
            }
        }
        for node in NODES.iter().filter(|node| self.box_of(node).is_none()) {
            scene.add_hit(Hit::pointer_only(
                LayersTarget::Node(node.id),
                node.label(),
                place(node),
            ));
            if self.map.params.texts.matches_search(node) {
                scene.rect(place(node), 5.0, FOUND);
            }
        }
    }

    /// Returns the start and the tip of the wire between two boxes.
    pub fn wire_ends(&self, from: Rect, to: Rect) -> [Point; 2] {
        if self.lit.is_some() {
            // The wire passes to the right of its band's title.
            let tip = Point::new(to.center().x.max(TITLE_WIDTH), to.y);
            [Point::new(tip.x, from.bottom()), tip]
        } else if self.is_down {
            let x = from.center().x.max(TITLE_WIDTH + 4.0);
            let margin = (to.w - TITLE_WIDTH).clamp(8.0, 30.0);
            let tip = Point::new(x.min(to.right() - margin).max(to.x + margin), to.y);
            [Point::new(x, from.bottom()), tip]
        } else {
            [Point::new(from.right(), from.center().y), Point::new(to.x, to.center().y)]
        }
    }

    /// Draws `edges`, each in the style that `style_of` returns.
    pub fn draw_edges(
        &self,
        scene: &mut Scene,
        edges: &[&Edge],
        style_of: &dyn Fn(&Edge) -> Style,
    ) {
        let (is_down, mut tips) = (self.is_down, Vec::new());
        let is_shown = |edge: &Edge| edges.iter().any(|it| it.ends == edge.ends);
        for (index, edge) in EDGES.iter().enumerate().filter(|(_, edge)| is_shown(edge)) {
            let (Some(from), Some(to)) = (self.box_of(edge.from()), self.box_of(edge.to())) else {
                continue;
            };
            let [start, tip] = self.wire_ends(from, to);
            let level = self.level(edge.to().layer as usize + 1, &|params| edge.is_live(params));
            wire(scene, [start, tip], is_down, (style_of(edge), level));
            let rect = Rect::around(tip, 4.0, 4.0);
            let hit = Hit::pointer_only(LayersTarget::Edge(index), edge.sentence(), rect);
            scene.add_hit(hit.along(start, tip).symbol(edge.relation.symbol_id()));
            tips.extend((edge.from().id == self.limit.id).then_some(to));
        }
        if let ([first, second], true) =
            (&tips[..], self.limit.forces_either_or() && applies(self.map.params, self.limit))
        {
            let [near, far] = [first.nearest(second.center()), second.nearest(first.center())];
            let middle = near.lerp(far, 0.5);
            let has_gap = is_down || second.y - first.bottom() > 20.0;
            let at = if has_gap { middle } else { Point::new(first.x - 10.0, middle.y) };
            scene.text_middle(at, tr!("or"), PLAIN.bold().middle());
        }
    }

    /// Draws a node with its name, and its meaning or the assumption that it lacks.
    pub fn draw_node(&self, scene: &mut Scene, node: &MapNode, rect: Rect) {
        let level = self.level(node.layer as usize + 1, &|params| applies(params, node));
        let is_highlighted = self.is_highlighted(node);
        // A pale box would vanish in a band of its own colour.
        let ink = if self.lit.is_some() && !is_highlighted && level >= 1.0 {
            scene.rect(rect, 5.0, Style::stroke(Color::Gray, 1.0));
            Color::Ink
        } else {
            node_box(scene, rect, node.layer, level, is_highlighted)
        };
        let params = self.map.params;
        let companion = self.companion.filter(|it| it.0.id == node.id).map(|it| title(it.1));
        // A box that is switched off needs its second line for the missing assumption.
        let both = companion
            .filter(|_| !applies(params, node))
            .map(|it| series(vec![title(node).to_owned(), it.to_owned()]));
        let (long, short) = (both.as_deref().unwrap_or(title(node)), short_title(node));
        let is_long = rect.w < 150.0 && !short.is_empty();
        let names = &[long, short][usize::from(is_long)..];
        let room = rect.inset(4.0, 1.0);
        let detail = match (node.layer, companion) {
            _ if !applies(params, node) => status(params, node),
            (Layer::Pattern, _) if is_unneeded(params, self.limit, node) => {
                tr!("Not forced here").to_owned()
            }
            (_, Some(name)) => tr!("also {name}"),
            _ if self.terse.iter().any(|it| it.id == node.id) => String::new(),
            _ => status(params, node),
        };
        self.draw_words(scene, room, (names, &detail), PLAIN.middle().color(ink));
        self.map.finish_node(scene, node, rect, rect);
    }

    /// Writes a name in the middle of `room`, with its detail below it if both fit.
    fn draw_words(&self, scene: &mut Scene, room: Rect, words: (&[&str], &str), style: TextStyle) {
        let ((names, detail), name) = (words, words.0[0]);
        let words_fit = |text: &str, style: TextStyle| {
            let lines = wrap(text, style.font, room.w);
            lines.iter().all(|line| text_width(line, style.font) <= room.w)
        };
        let mut large = TextStyle { font: self.name.font, ..style };
        if text_width(name, large.font) > room.w {
            large.font.size = PLAIN.font.size;
            large.font.bold = words_fit(name, large);
        }
        let name_height = large.font.wrapped_height(name, room.w);
        let height = name_height + style.font.wrapped_height(detail, room.w);
        if detail.is_empty() || height > room.h || !words_fit(detail, style) {
            scene.fit_text(room, names, large);
        } else {
            let (above, below) = room.centered(room.w, height).split_top(name_height);
            scene.fit_text(above, &[name], large);
            scene.fit_text(below, &[detail], style);
        }
    }
}
